//! The facts that one storage picture shows: a server at a moment, as the reader looks at it.

use std::sync::Arc;

use super::focus::{PartOfFile, ReplaySource, StorageFocus, UpperBox};
use super::history::{Disaster, DiskPast, StorageHistory};
use super::trial::{Trial, TrialInput};
use crate::facts::servers::disk::DiskFacts;
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::facts::servers::ranges::ZxidRanges;
use crate::stage::facts::scene::{Activity, Scene};
use crate::stage::facts::state::Server;
use crate::stage::facts::vault::BackupFacts;
use crate::stage::{Shot, StageLayout, Story};
use zablab_store::base::Order;
use zablab_store::model::{Record, Zx, Zxid};
use zablab_store::storage::snapshot;
use zablab_store::tree::DataTree;

/// How many records of a fuzzy range are compared with its snapshot.
const FUZZY_MAX: usize = 200;

#[derive(Clone, Copy)]
pub(super) struct Subject<'a> {
    pub(super) shot: &'a Shot,
    pub(super) history: &'a StorageHistory,
    /// The index of the moment.
    pub(super) at: usize,
    pub(super) scene: &'a Scene,
    pub(super) server: &'a Server,
    pub(super) activity: &'a Activity,
    pub(super) disk: &'a DiskFacts,
    pub(super) past: &'a DiskPast,
    pub(super) focus: &'a StorageFocus,
    pub(super) trial: Option<&'a Trial>,
}

/// A replay of any kind: of a starting server, of a restore, or the reader's trial.
#[derive(Clone, Debug)]
pub(super) struct Replay {
    pub(super) source: ReplaySource,
    /// The zxid of the snapshot, and the last one that the tree has.
    pub(super) from: Zxid,
    pub(super) reached: Zxid,
}

impl<'a> Subject<'a> {
    /// It is `None` unless the shot is presented in the storage view.
    pub(super) fn of(shot: &'a Shot) -> Option<Self> {
        let (history, at) = shot.storage.as_ref()?;
        Self::in_scene(shot, (history, *at), &shot.after)
    }

    /// The same server at another moment.
    pub(super) fn at(&self, at: usize) -> Option<Self> {
        let scene = &self.history.moments.get(at)?.scene;
        Self::in_scene(self.shot, (self.history, at), scene)
    }

    pub(super) fn before(&self) -> Option<Self> {
        self.at(self.at.checked_sub(1)?)
    }

    fn in_scene(
        shot: &'a Shot,
        (history, at): (&'a StorageHistory, usize),
        scene: &'a Scene,
    ) -> Option<Self> {
        let StageLayout::Storage(id) = shot.presentation.layout else {
            return None;
        };
        let (servers, id) = (&scene.state.servers, id.unwrap_or(history.default_server));
        let nth = servers.iter().position(|it| it.id == id).unwrap_or(0);
        let server = &**servers.get(nth)?;
        Some(Self {
            shot,
            history,
            at,
            scene,
            server,
            activity: &scene.activities[nth],
            disk: server.disk.as_ref()?,
            past: &history.moments[at].disks[nth],
            focus: &shot.focus,
            trial: shot.trial.as_deref().filter(|_| !shot.overlay.asks),
        })
    }

    pub(super) fn story(&self) -> &'a Story {
        &self.shot.outline.story
    }

    /// Whether the picture may draw conclusions, which an open question forbids.
    pub(super) const fn explains(&self) -> bool {
        !self.shot.overlay.asks
    }

    pub(super) const fn shows_data(&self) -> bool {
        !self.shot.overlay.is_quiet
    }

    /// Whether the chapter's own picture is shown, and its text points at this name.
    pub(super) fn points_at(&self, name: &str) -> bool {
        (self.scene.is_stop || self.scene.is_first)
            && self.story().points_at(self.scene.steps, name)
    }

    /// The name of one of this server's files in a lesson, and in the page's attributes.
    pub(super) fn id_of(&self, file: &str) -> String {
        format!("{}/{file}", self.server.id)
    }

    /// The records that the next chapter names.
    pub(super) fn named_records(&self) -> Vec<Zxid> {
        let highlighted = self.scene.named.iter().zip(&self.scene.named_zxids);
        let highlighted = highlighted
            .filter(|(id, _)| id.is_some_and(|it| self.scene.highlighted.contains(&it)))
            .filter_map(|(_, zxid)| *zxid);
        let mut all = self.pointed_records();
        all.extend(highlighted);
        all
    }

    /// The records that the chapter names, except those of other servers.
    fn pointed_records(&self) -> Vec<Zxid> {
        let own = self.id_of("");
        let words = self.story().pointed_at(self.scene.steps);
        let named = words.filter_map(|it| Zx::named(it.trim_prefix(&own)));
        named.map(Zxid::from).collect()
    }

    pub(super) fn trial_input(&self) -> TrialInput<'a> {
        TrialInput {
            server: self.server.id,
            disk: self.disk,
            vault: &self.scene.state.vault,
            config: self.history.world.config(),
            may_restore: self.shot.can_act,
        }
    }

    pub(super) fn upper(&self) -> UpperBox {
        let authored = || match () {
            () if self.points_at(Story::BYTES) => self.authored_bytes(),
            () => self.points_at(Story::CLOCK).then_some(UpperBox::Clock),
        };
        let is_allowed = |it: &UpperBox| match it {
            UpperBox::Tree => true,
            UpperBox::Clock => self.disaster().is_some(),
            UpperBox::Bytes(file, _) => self.shows_data() && self.disk.files.file(file).is_some(),
        };
        let wanted = self.focus.upper.clone().or_else(authored);
        wanted.filter(is_allowed).unwrap_or(UpperBox::Tree)
    }

    /// The record that a chapter names beside the word `bytes`.
    pub(super) fn authored_bytes(&self) -> Option<UpperBox> {
        self.pointed_records().into_iter().find_map(|zxid| {
            let (file, run) = self.disk.runs().rfind(|(_, it)| it.contains(zxid))?;
            let sound = self.disk.records((file, run.clone()), zxid).next();
            let offset = sound.map_or(run.offset_before(zxid).0, |it| it.0);
            Some(UpperBox::Bytes(file.clone(), PartOfFile::At(offset)))
        })
    }

    /// The run's disaster, once it is over.
    pub(super) fn disaster(&self) -> Option<&'a Disaster> {
        let now = self.history.moments[self.at].now;
        self.history
            .disaster
            .as_ref()
            .filter(|it| it.ends <= now && self.explains())
    }

    pub(super) fn replay(&self) -> Option<Replay> {
        if let Some(trial) = self.trial {
            let (source, from) = trial.base.clone()?;
            return Some(Replay {
                source,
                from,
                reached: trial.reached,
            });
        }
        if let Some(rebuild) = &self.scene.rebuild {
            let full = self.chain_of(&rebuild.backup).last()?;
            return rebuild.tree.as_ref().map(|_| Replay {
                source: ReplaySource::Backup(Arc::clone(&rebuild.backup)),
                from: full.contents.snapshot_end,
                reached: rebuild.reached,
            });
        }
        let (file, reached) = self.past.replay.clone()?;
        let from = snapshot::zxid_of(&file);
        Some(Replay {
            source: ReplaySource::Snapshot(file),
            from,
            reached,
        })
    }

    /// The zxid after which the head stands, or `None` if the upper box has no tree.
    pub(super) fn head(&self) -> Option<Zxid> {
        match (self.trial, self.focus.head) {
            (Some(_), Some(head)) if self.is_replay_postponed() => Some(head),
            (Some(trial), _) => Some(trial.reached),
            _ => self
                .replay()
                .map(|it| it.reached)
                .or(self.tree().and(self.disk.applied)),
        }
    }

    /// Whether the head is being dragged over more data than can be replayed at each movement.
    pub(super) fn is_replay_postponed(&self) -> bool {
        const LARGE: u64 = 10_000;
        let trees = [
            self.shot.trial.as_ref().and_then(|it| it.tree.as_ref()),
            self.server.tree.as_ref(),
        ];
        let znodes = trees
            .into_iter()
            .flatten()
            .map(DataTree::len)
            .max()
            .unwrap_or(0);
        self.focus.dragged_from.is_some() && self.disk.zxids().count().max(znodes as u64) > LARGE
    }

    pub(super) fn tree(&self) -> Option<&'a DataTree> {
        match (self.trial, &self.scene.rebuild) {
            (Some(trial), _) => trial.tree.as_ref(),
            (None, Some(rebuild)) => rebuild.tree.as_ref(),
            (None, None) if self.has_read_nothing() => None,
            (None, None) => self.server.tree.as_ref(),
        }
    }

    /// Whether the server's process has begun, but has not loaded a snapshot yet.
    fn has_read_nothing(&self) -> bool {
        self.server.role.is_starting()
            && self.past.replay.is_none()
            && self.disk.applied <= Some(Zxid::ZERO)
    }

    /// The snapshot from which the shown replay has begun.
    pub(super) fn replayed_snapshot(&self) -> Option<&'a SnapshotFile> {
        match self.replay()?.source {
            ReplaySource::Snapshot(name) => self.disk.snapshots.iter().find(|it| it.name == name),
            ReplaySource::Backup(name) => self.chain_of(&name).last()?.contents.snapshot.as_ref(),
        }
    }

    /// The snapshot whose znodes are drawn, if there is room.
    pub(super) fn discussed_snapshot(&self) -> Option<&'a SnapshotFile> {
        let all = || {
            self.disk
                .snapshots
                .iter()
                .rev()
                .filter(|it| it.tree.is_some())
        };
        let is_named = |it: &&SnapshotFile| {
            let id = self.id_of(it.name.trim_suffix(".tmp"));
            self.story().points_at(self.scene.steps, &id)
        };
        let replayed = self.replayed_snapshot();
        let found = all()
            .find(|it| it.state == SnapshotState::Writing)
            .or_else(|| all().find(|it| replayed.is_some_and(|own| std::ptr::eq(own, *it))))
            .or_else(|| all().find(is_named))
            .or_else(|| all().next());
        found.filter(|it| it.zxid.counter() > 0 || it.fuzzy_to.is_some() || it.zxid.epoch().0 > 1)
    }

    /// A backup and its ancestors, ending with the full one.
    pub(super) fn chain_of(&self, name: &str) -> impl Iterator<Item = &'a BackupFacts> + use<'a> {
        let vault = &*self.scene.state.vault;
        let chain = std::iter::successors(vault.get(name), |it| vault.get(it.parent.as_ref()?));
        chain.take(vault.backups.len())
    }

    /// The first records after a zxid, from the files that the shown replay reads.
    pub(super) fn records_after(&self, zxid: Zxid, most: usize) -> Vec<Arc<Record>> {
        let mut records = Vec::new();
        if let Some(ReplaySource::Backup(name)) = self.replay().map(|it| it.source) {
            for backup in self.chain_of(&name) {
                let later = backup.contents.records((zxid.next(), Zxid(i64::MAX)));
                records.extend(later.take(most).cloned());
            }
        }
        records.extend(self.disk.records_after(zxid).take(most));
        records.order_by_key(|it| it.zxid());
        records.dedup_by_key(|it| it.zxid());
        records.truncate(most);
        records
    }

    /// The writes that were applied while a snapshot was being written.
    pub(super) fn fuzzy_records(&self, file: &SnapshotFile) -> Vec<Arc<Record>> {
        let Some(end) = file.fuzzy_to else {
            return Vec::new();
        };
        let mut records = self.records_after(file.zxid, FUZZY_MAX);
        records.retain(|it| it.zxid() <= end && !it.txn.body.is_error());
        records
    }

    /// The zxids at which the head can stop.
    pub(super) fn stops(&self) -> ZxidRanges {
        let mut stops = ZxidRanges::default();
        for (_, run) in self.disk.runs().filter(|(_, it)| it.is_readable()) {
            stops.add((run.first, run.last));
        }
        for backup in self
            .scene
            .state
            .vault
            .backups
            .iter()
            .filter(|it| it.status.is_whole())
        {
            backup
                .contents
                .zxids
                .all()
                .iter()
                .for_each(|it| stops.add(*it));
            let end = Some(backup.contents.snapshot_end).filter(|it| it.counter() > 0);
            end.into_iter().for_each(|it| stops.add((it, it)));
        }
        // The start of an epoch is the same place as the record before it, unless a leader has
        // sent that snapshot in place of records.
        let logged = self.disk.zxids();
        for (nth, it) in self.disk.snapshots.iter().enumerate() {
            let has_later = logged.last() > Some(it.zxid);
            let newest = logged.without(&logged.after(it.zxid)).last();
            let writes = it
                .tree
                .iter()
                .flat_map(DataTree::iter)
                .map(|(_, node)| node.stat.mzxid.max(node.stat.pzxid));
            let is_news = || {
                writes
                    .max()
                    .map_or(!has_later, |last| last.counter() > 0 && Some(last) > newest)
            };
            if nth == 0 || it.zxid.counter() > 0 || is_news() {
                stops.add((it.zxid, it.zxid));
            }
        }
        stops
    }
}
