//! What the stage shows of a restore: the tree that it builds from a backup, and its progress.
//!
//! Using `copy` to put one backup on all servers also counts as a restore, but builds no tree.

use std::ops::RangeInclusive;
use std::sync::Arc;

use super::files::SnapshotFile;
use super::znodes::{self, ZNODES};
use crate::telling::moves::RestorePart;
use crate::telling::moves::recovery::SINGLY;
use crate::telling::moves::restore::{BackupReplay, vault_events};
use zablab_sim::history::Timeline;
use zablab_sim::world::vault::Declared;
use zablab_sim::world::{Command, Step, VaultEvent, World};
use zablab_store::base::{Duration, Instant, ServerId};
use zablab_store::model::{Epoch, Record, Zxid};
use zablab_store::storage::backup::{NotRestorable, trial_options};
use zablab_store::storage::snapshot;
use zablab_store::tree::DataTree;

#[derive(Clone, Debug)]
pub(crate) struct Restore {
    pub(crate) backup: Arc<str>,
    /// The zxid of the last write that the restore keeps.
    pub(crate) point: Zxid,
    /// The confirmed writes after it, or `None` if the files were copied by hand.
    pub(crate) given_up: Option<Arc<[Zxid]>>,
    pub(crate) is_done: bool,
    /// The time between the last confirmed write before the restore and the first after it.
    pub(crate) outage: Option<Duration>,
    /// The new files, from when they are written until they replace the old ones.
    pub(crate) output: Option<(SnapshotFile, Epoch)>,
    /// The servers that have these files beside their own.
    pub(crate) staged: Vec<ServerId>,
}

/// The tree of a restore or a trial restore after one move.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rebuild {
    pub(crate) backup: Arc<str>,
    pub(crate) is_trial: bool,
    /// `None` in the move that gives the verdict of a trial.
    pub(crate) part: Option<RestorePart>,
    pub(crate) failure: Option<NotRestorable>,
    /// `None` if the trial fails without a tree, or if the tree is too large.
    pub(crate) tree: Option<DataTree>,
    pub(crate) tree_before: Option<DataTree>,
    /// The last zxid that the tree has, and the one at which the replay will end.
    pub(crate) reached: Zxid,
    pub(crate) point: Zxid,
    /// The znodes to show, most relevant first. They are the same throughout the replay.
    pub(crate) paths: Vec<Arc<str>>,
}

impl Restore {
    fn finished(backup: &Arc<str>, point: Zxid) -> Self {
        Self {
            backup: Arc::clone(backup),
            point,
            given_up: None,
            is_done: true,
            outage: None,
            output: None,
            staged: Vec::new(),
        }
    }

    fn declared(it: &Declared) -> Self {
        Self {
            given_up: Some(Arc::clone(&it.lost)),
            ..Self::finished(&it.backup, it.zxid)
        }
    }

    pub(crate) fn running(world: &World) -> Option<Self> {
        let restore = world.restoring()?;
        let (files, epoch) = restore.output();
        let (name, content) = files
            .iter()
            .find(|(it, _)| snapshot::zxid_of(it) >= Zxid::ZERO)?;
        Some(Self {
            is_done: false,
            output: Some((SnapshotFile::copied(name, content, world.config()), epoch)),
            staged: restore.staged().to_vec(),
            ..Self::declared(restore.declared())
        })
    }

    /// The restore that a step completes, if any.
    /// `is_last_copy` is true if the step ends a [manual restore](restores_by_hand).
    pub(crate) fn done_in(step: &Step, is_last_copy: bool, world: &World) -> Option<Self> {
        vault_events(step).find_map(|event| match event {
            VaultEvent::Restored { declared, .. } => Some(Self::declared(declared)),
            VaultEvent::CopiedBack { backup, .. } if is_last_copy => {
                Some(Self::finished(backup, world.vault().get(backup)?.zxid))
            }
            _ => None,
        })
    }
}

impl Rebuild {
    /// The tree after each of the step's `parts`, and for a trial also at its verdict. `world`
    /// must be the state right after the step.
    pub(crate) fn all(step: &Step, world: &World, parts: &[RestorePart]) -> Vec<Self> {
        let (backup, verdict) = match vault_events(step).next() {
            Some(VaultEvent::Verified { backup, verdict }) => (backup, Some(&verdict.restorable)),
            Some(VaultEvent::Declared(it)) => (&it.backup, None),
            _ => return Vec::new(),
        };
        let mut now = Self {
            backup: Arc::clone(backup),
            is_trial: verdict.is_some(),
            ..Self::default()
        };
        let mut all = Vec::new();
        if let Some(replay) = BackupReplay::of(step, world) {
            (now.point, now.paths) = (replay.point(), paths(&replay));
            let (mut database, mut records) = (replay.base, replay.records.iter().peekable());
            for part in parts.iter().copied().map(Some).chain([None]) {
                now.reached = match part {
                    Some(RestorePart::LoadsSnapshot) => database.last_zxid,
                    Some(RestorePart::Replays(_, last)) => last,
                    Some(RestorePart::WritesSnapshot) | None => now.point,
                };
                while let Some(record) = records.next_if(|it| it.zxid() <= now.reached) {
                    database.apply(&record.txn, trial_options(None).rules);
                }
                (now.part, now.tree_before) = (part, now.tree.replace(database.tree.clone()));
                all.extend(part.map(|_| now.clone()));
            }
        }
        all.extend(verdict.map(|verdict| match verdict {
            Ok(range) => Self {
                point: range.last,
                reached: range.last,
                ..now
            },
            Err(why) => Self {
                failure: Some(why.clone()),
                ..now
            },
        }));
        all
    }

    /// Adds znodes that no record has written, first those that the servers show.
    pub(crate) fn with_paths(mut self, on_servers: &[Arc<str>]) -> Self {
        if let Some(tree) = &self.tree {
            let shared = on_servers
                .iter()
                .filter(|it| tree.node(it).is_some())
                .cloned();
            fill(&mut self.paths, shared.chain(znodes::top_level(tree)));
        }
        self
    }

    /// Whether data rises from the vault into the tree in this move.
    pub(crate) const fn reads(&self) -> bool {
        matches!(
            self.part,
            Some(RestorePart::LoadsSnapshot | RestorePart::Replays(..))
        )
    }
}

/// The znodes of the records around the restore point, and then those of older records.
fn paths(replay: &BackupReplay) -> Vec<Arc<str>> {
    let tree = &replay.base.tree;
    let written = |record: &Arc<Record>| -> Vec<Arc<str>> { znodes::written_by(record).collect() };
    let newest_first = replay.records.iter().rev();
    let is_restored = |path: &Arc<str>| {
        tree.node(path).is_some() || replay.records.iter().any(|it| written(it).contains(path))
    };
    let spared = replay.left_out.iter().flat_map(written).filter(is_restored);
    let replayed = newest_first
        .clone()
        .take(SINGLY)
        .flat_map(written)
        .chain(spared)
        .chain(newest_first.flat_map(written));
    let mut paths = Vec::new();
    fill(&mut paths, replayed);
    paths
}

fn fill(paths: &mut Vec<Arc<str>>, mut more: impl Iterator<Item = Arc<str>>) {
    while paths.len() < ZNODES
        && let Some(path) = more.find(|it| !paths.contains(it))
    {
        paths.push(path);
    }
}

/// The step range of each manual restore. In a manual restore, the same backup is copied to every
/// server, and no server is restarted or wiped between its own copy and the last one. The writes
/// that this removes count as discarded on purpose.
pub(crate) fn restores_by_hand(timeline: &Timeline) -> Vec<RangeInclusive<u64>> {
    let servers = timeline
        .world()
        .hosts()
        .iter()
        .filter(|it| !it.is_spare)
        .count();
    let (mut all, mut copies) = (Vec::new(), Vec::<(&str, ServerId, u64)>::new());
    for it in &timeline.recording().commands {
        match &*it.command {
            Command::Copy { name, to } => {
                copies.retain(|(other, server, _)| other == name && server != to);
                copies.push((name, *to, it.at_step));
                if copies.len() == servers {
                    all.push(copies[0].2..=it.at_step);
                    copies.clear();
                }
            }
            Command::Restart(id) | Command::Wipe(id) => {
                copies.retain(|(_, server, _)| server != id)
            }
            _ => {}
        }
    }
    all
}

/// The time at which writes succeed again after the run's last restore, and the length of the
/// outage.
pub(crate) fn outage(timeline: &Timeline) -> Option<(Instant, Duration)> {
    timeline.world().vault().iter().next()?;
    let cost = timeline.monitor().disaster_cost()?;
    cost.first_after.zip(cost.rto())
}
