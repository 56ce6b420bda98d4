//! What the stage shows of a restore: the tree that it builds from a backup, and its progress.
//!
//! Using `copy` or `admin-restore` on all servers also counts as a restore, but builds no tree.

use std::ops::{Range, RangeInclusive};
use std::sync::Arc;

use super::znodes::{self, ZNODES};
use crate::facts::servers::files::SnapshotFile;
use crate::facts::vault_events;
use crate::facts::writes::{WriteId, Writes};
use crate::telling::moves::RestorePart;
use crate::telling::moves::recovery::SINGLY;
use crate::telling::moves::restore::BackupReplay;
use zablab_sim::check::Monitor;
use zablab_sim::history::Timeline;
use zablab_sim::world::vault::Declared;
use zablab_sim::world::{Command, RequestOutcome, Step, VaultEvent, World};
use zablab_store::base::{Duration, Instant, Order, ServerId};
use zablab_store::model::{Epoch, ErrorCode, Record, Zxid};
use zablab_store::storage::backup::{NotRestorable, trial_options};
use zablab_store::storage::snapshot;
use zablab_store::tree::DataTree;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RestoreKind {
    /// `restore` replaces the files of all servers at once, and raises their epoch.
    Joint,
    /// `copy` has put the backup's files on each disk.
    Copied,
    /// `admin-restore` has loaded the backup into the memory of each running server.
    Loaded,
}

/// A restore that an operator carries out one server at a time.
pub(crate) struct ManualRestore<'a> {
    pub(crate) kind: RestoreKind,
    backup: &'a str,
    pub(crate) steps: RangeInclusive<u64>,
    finished_at: Instant,
}

#[derive(Clone, Debug)]
pub(crate) struct Restore {
    pub(crate) kind: RestoreKind,
    pub(crate) backup: Arc<str>,
    /// The zxid of the last write that the restore keeps.
    pub(crate) point: Zxid,
    /// The confirmed writes that the restored data lacks, oldest first.
    pub(crate) given_up: Arc<[Arc<Record>]>,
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
    /// The last zxid that the tree has, and the one at which the replay will end.
    pub(crate) reached: Zxid,
    pub(crate) point: Zxid,
    /// The znodes to show, most relevant first. They are the same throughout the replay.
    pub(crate) paths: Vec<Arc<str>>,
}

impl Restore {
    fn declared(it: &Declared, writes: &Writes<'_>) -> Self {
        let given_up = confirmed(writes, &|zxid, _| it.lost.binary_search(&zxid).is_ok());
        Self::finished(RestoreKind::Joint, &it.backup, it.zxid, given_up)
    }

    fn finished(kind: RestoreKind, backup: &str, point: Zxid, given_up: Vec<Arc<Record>>) -> Self {
        Self {
            kind,
            backup: backup.into(),
            point,
            given_up: given_up.into(),
            is_done: true,
            outage: None,
            output: None,
            staged: Vec::new(),
        }
    }

    pub(crate) fn running(writes: &Writes<'_>) -> Option<Self> {
        let world = writes.world();
        let restore = world.restoring()?;
        let (files, epoch) = restore.output();
        let (name, content) = files
            .iter()
            .find(|(it, _)| snapshot::zxid_of(it) >= Zxid::ZERO)?;
        Some(Self {
            is_done: false,
            output: Some((SnapshotFile::copied(name, content, world.config()), epoch)),
            staged: restore.staged().to_vec(),
            ..Self::declared(restore.declared(), writes)
        })
    }

    /// The restore that a step completes, if any. `writes` are those right after the step.
    pub(crate) fn done_in(
        step: &Step,
        by_hand: &[ManualRestore<'_>],
        writes: &Writes<'_>,
        monitor: &Monitor,
    ) -> Option<Self> {
        let Some(manual) = by_hand.iter().find(|it| *it.steps.end() == step.id.0) else {
            return vault_events(step).find_map(|event| match event {
                VaultEvent::Restored { declared, .. } => Some(Self::declared(declared, writes)),
                _ => None,
            });
        };
        let backup = writes.world().vault().get(manual.backup)?;
        // What an earlier restore has given up was gone already when this backup was taken.
        let earlier = by_hand.iter().rfind(|it| it.finished_at <= backup.taken_at);
        // A write that is younger than the backup may have a lower zxid, if a disk was wiped.
        let given_up = confirmed(writes, &|zxid, asked| {
            (asked >= backup.taken_at || !monitor.leads_to(zxid, backup.zxid))
                && !monitor.is_declared(zxid, step.id.0)
                && earlier.is_none_or(|it| asked >= it.finished_at)
        });
        Some(Self::finished(
            manual.kind,
            manual.backup,
            backup.zxid,
            given_up,
        ))
    }
}

/// The writes for which a client got OK, oldest first. `is_wanted` gets the zxid of
/// each, and the time of its request.
fn confirmed(writes: &Writes<'_>, is_wanted: &dyn Fn(Zxid, Instant) -> bool) -> Vec<Arc<Record>> {
    let mut records = Vec::new();
    for client in writes.world().clients() {
        for (entry, asked) in (0..).zip(client.history.iter()) {
            if let RequestOutcome::Told {
                reply,
                txn: Some(zxid),
                ..
            } = &asked.outcome
                && reply.error == ErrorCode::Ok
                && asked.request.is_write()
                && is_wanted(*zxid, asked.invoked)
            {
                records.extend(writes.record(WriteId::request(client.id, entry)).cloned());
            }
        }
    }
    // An operator stops the clients first, and nobody misses the ends of their sessions.
    records.retain(|it| !it.txn.body.is_of_session());
    records.order_by_key(|it| it.zxid());
    records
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
                (now.part, now.tree) = (part, Some(database.tree.clone()));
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

/// The restores in which the same backup goes to every server in the same way, and no server is
/// restarted or wiped between its own turn and the last one.
pub(crate) fn restores_by_hand(timeline: &Timeline) -> Vec<ManualRestore<'_>> {
    let servers = servers(timeline);
    let (mut all, mut turns) = (Vec::new(), Vec::new());
    for it in &timeline.recording().commands {
        let (kind, backup, to) = match &*it.command {
            Command::Copy { name, to } => (RestoreKind::Copied, name.as_str(), *to),
            Command::AdminRestore { name, to } => (RestoreKind::Loaded, name.as_str(), *to),
            Command::Restart(id) | Command::Wipe(id) => {
                turns.retain(|(_, server, _)| server != id);
                continue;
            }
            _ => continue,
        };
        turns.retain(|(what, server, _)| *what == (kind, backup) && *server != to);
        turns.push(((kind, backup), to, it.at_step));
        if turns.len() == servers {
            // A write between two turns survives on the servers whose turn is over, so they differ.
            let diverges =
                kind == RestoreKind::Loaded && commits_in(timeline, turns[0].2..it.at_step);
            all.extend((!diverges).then(|| ManualRestore {
                kind,
                backup,
                steps: turns[0].2..=it.at_step,
                finished_at: it.at,
            }));
            turns.clear();
        }
    }
    all
}

/// Whether a client's write is confirmed in these steps.
fn commits_in(timeline: &Timeline, steps: Range<u64>) -> bool {
    let count = |steps: u64| {
        let world = timeline.world_at(steps);
        let history = world.clients().iter().flat_map(|it| it.history.iter());
        let is_confirmed = |outcome: &RequestOutcome| match outcome {
            RequestOutcome::Told { reply, .. } => reply.error == ErrorCode::Ok,
            _ => false,
        };
        history
            .filter(|it| it.request.is_write() && is_confirmed(&it.outcome))
            .count()
    };
    count(steps.start) < count(steps.end)
}

/// The first step after `from` at which every server has been told to save a tree that a restore
/// had loaded into its memory.
pub(crate) fn loaded_tree_saved(timeline: &Timeline, from: u64) -> Option<u64> {
    let restores = restores_by_hand(timeline).into_iter();
    let mut loads = restores.filter(|it| it.kind == RestoreKind::Loaded && *it.steps.end() >= from);
    loads.find_map(|load| {
        let commands = timeline.recording().commands.iter();
        let mut saved = Vec::new();
        for it in commands.filter(|it| it.at_step > *load.steps.end()) {
            match &*it.command {
                Command::Snapshot(id, _) if !saved.contains(id) => saved.push(*id),
                Command::Restart(_) => break,
                _ => {}
            }
            if saved.len() == servers(timeline) {
                return Some(it.at_step);
            }
        }
        None
    })
}

fn servers(timeline: &Timeline) -> usize {
    let hosts = timeline.world().hosts().iter();
    hosts.filter(|it| !it.is_spare).count()
}

/// The time at which writes succeed again after the run's last restore, and the length of the
/// outage.
pub(crate) fn outage(timeline: &Timeline) -> Option<(Instant, Duration)> {
    timeline.world().vault().iter().next()?;
    let cost = timeline.monitor().disaster_cost()?;
    cost.first_after.zip(cost.rto())
}
