//! Takes snapshots of a tree that keeps changing, and purges old files.
//!
//! A routine snapshot is named after the last zxid applied when it *began*. Nodes are copied a few at a
//! time while writes continue, so the file holds every effect up to that zxid and an arbitrary subset of
//! later ones. Replaying the log from that zxid makes it consistent.
//!
//! This copying is called the *walk*. With the switch `fsync-snapshot`, a finished walk waits until the log is durable up to the
//! last transaction that the snapshot may contain. Only then is the file *sealed* (its end is written) and synced. Real releases
//! neither wait nor sync.
//!
//! In ZooKeeper: `SyncRequestProcessor` (the thread it starts), `FileSnap`,
//! `ZooKeeperServer.takeSnapshot`, `PurgeTxnLog`.

use std::sync::Arc;

use super::jobs::Then;
use super::peer::{Cx, Peer, RoleState};
use super::sync_plan::SyncMode;
use crate::protocol::config::Config;
use crate::protocol::decision::{Decision, Purge};
use crate::protocol::machine::{Effect, Timer, WalkOptions};
use crate::protocol::switch::Profile;
use crate::protocol::switch::Switch;
use zablab_store::base::{Duration, Order};
use zablab_store::model::Zxid;
use zablab_store::storage::purge::{self, Trust};
use zablab_store::storage::{
    Disk, DiskStep, FileName, FileOp, ReadFiles, SnapshotPolicy, SnapshotWriter, SyncTarget, scan,
    snapshot,
};

/// The pause between two batches of nodes while a snapshot is written.
const PIECE_AFTER: Duration = Duration::from_ms(1);
/// A snapshot is written in about this many pieces, each of at least [`NODES_MIN`] nodes.
const PIECES: usize = 64;
const NODES_MIN: usize = 4;

/// A snapshot that is being taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotInProgress {
    writer: SnapshotWriter,
    pace: Option<Duration>,
    /// The zxid in the snapshot's file name.
    pub zxid: Zxid,
    /// Set once all nodes are copied: the last zxid whose effects may be in the snapshot.
    pub walked_to: Option<Zxid>,
}

impl SnapshotInProgress {
    /// Nodes copied so far.
    pub fn nodes_done(&self) -> u64 {
        self.writer.nodes_done()
    }
}

impl Peer {
    /// Starts a fuzzy snapshot, which copies a few nodes at a time while writes continue. Does nothing if one is already being
    /// written.
    ///
    /// Rule: Snapshot.
    pub(super) fn begin_walk(&mut self, cx: &mut Cx<'_>, options: WalkOptions) {
        let zxid = self.db.last_zxid;
        if self.walk.is_some() || self.jobs.is_sealing(zxid) {
            cx.out.decide(Decision::TooBusyToSnap);
            return;
        }
        cx.out.decide(Decision::SnapshotBegun { zxid, walk: true });
        let (mut writer, ops) = SnapshotWriter::begin(&self.db, policy(&self.config));
        writer.set_reversed(options.is_reversed);
        write_all(cx, ops);
        self.walk = Some(SnapshotInProgress {
            writer,
            pace: options.pace,
            zxid,
            walked_to: None,
        });
        cx.out
            .arm(Timer::SnapshotWalk, options.pace.unwrap_or(PIECE_AFTER));
    }

    /// Stops a running snapshot. Before an election, a server applies the uncommitted end of its log to the tree. A snapshot that
    /// continued would store those changes under an earlier zxid, and a later TRUNC could not remove them.
    pub(super) fn abandon_walk(&mut self, cx: &mut Cx<'_>) {
        self.walk = None;
        cx.out.push(Effect::Disarm(Timer::SnapshotWalk));
    }

    /// Cancels all unfinished snapshots, because they may contain transactions that the leader discards.
    pub(super) fn drop_snapshots(&mut self, cx: &mut Cx<'_>) {
        self.abandon_walk(cx);
        self.jobs.drop_snapshots();
    }

    /// Copies the next few nodes.
    pub(super) fn on_walk_timer(&mut self, cx: &mut Cx<'_>) {
        let nodes = (self.db.tree.len() / PIECES).max(NODES_MIN);
        let Some(walk) = &mut self.walk else {
            return;
        };
        if walk.walked_to.is_none() {
            let (nodes, pause) = walk.pace.map_or((nodes, PIECE_AFTER), |pace| (1, pace));
            let (ops, done) = walk.writer.step(&self.db, nodes);
            write_all(cx, ops);
            if !done {
                cx.out.arm(Timer::SnapshotWalk, pause);
                return;
            }
            walk.walked_to = Some(self.db.last_zxid);
        }
        self.seal_if_covered(cx);
    }

    /// Finishes the running snapshot if all its nodes are copied. With `Switch::FsyncSnapshot` and `forceSync` on, this also
    /// waits until every transaction that the snapshot may contain is durable in the log.
    ///
    /// Rule: Snapshot.
    pub(super) fn seal_if_covered(&mut self, cx: &mut Cx<'_>) {
        let careful = self.config.switches.on(Switch::FsyncSnapshot);
        let Some(fuzzy_to) = self.walk.as_ref().and_then(|w| w.walked_to) else {
            return;
        };
        if careful && !self.is_durable_to(fuzzy_to) && self.config.force_sync {
            return;
        }
        if let Some(walk) = self.walk.take() {
            let zxid = walk.zxid;
            let steps = walk.writer.finish();
            self.start_job(cx, steps, Then::SnapshotDone { zxid, fuzzy_to });
        }
    }

    /// True if the log is durable up to `zxid`. A fully synced log always qualifies, because `zxid` may be the start of an epoch,
    /// which has no log record.
    fn is_durable_to(&self, zxid: Zxid) -> bool {
        let settled = self.pipeline.is_idle() && self.pipeline.durable == self.pipeline.logged;
        settled || self.pipeline.durable >= zxid
    }

    pub(super) fn snapshot_done(&mut self, cx: &mut Cx<'_>, zxid: Zxid, fuzzy_to: Zxid) {
        cx.out.decide(Decision::SnapshotDone { zxid, fuzzy_to });
    }

    /// Writes the snapshot that a server takes before it serves. It is written all at once, so it is not
    /// fuzzy.
    pub(super) fn write_startup_snapshot(&mut self, cx: &mut Cx<'_>) {
        let zxid = self.db.last_zxid;
        if self.jobs.is_sealing(zxid) {
            return;
        }
        self.abandon_walk(cx);
        cx.out.decide(Decision::SnapshotBegun { zxid, walk: false });
        let (_, steps) = self.whole_snapshot(policy(&self.config));
        self.start_job(
            cx,
            steps,
            Then::SnapshotDone {
                zxid,
                fuzzy_to: zxid,
            },
        );
    }

    /// Writes the snapshot file that the admin command `snapshot` streams to its caller, unless a snapshot with this zxid
    /// exists or is being written. The file stays on the disk afterwards.
    pub(super) fn leave_streamed_snapshot(&mut self, cx: &mut Cx<'_>) {
        let zxid = self.db.last_zxid;
        let there = purge::whole_snapshots(cx.disk, false)
            .iter()
            .any(|(found, _)| *found == zxid);
        let coming = self.walk.as_ref().is_some_and(|walk| walk.zxid == zxid);
        if there || coming || self.jobs.is_sealing(zxid) {
            return;
        }
        cx.out.decide(Decision::SnapshotBegun { zxid, walk: false });
        let (_, steps) = self.whole_snapshot(policy(&self.config));
        let fuzzy_to = zxid;
        self.start_job(cx, steps, Then::SnapshotDone { zxid, fuzzy_to });
    }

    /// Writes a learner's snapshot after a SNAP or TRUNC: temporary name, fsync, rename. After a TRUNC, real releases write
    /// the snapshot like a periodic one instead: under its final name and without fsync.
    ///
    /// With `Switch::CheckDiskLog` on, the older logs and snapshots are deleted once this snapshot is durable, if there
    /// would be a gap between them and the next log.
    pub(super) fn write_synced_snapshot(&mut self, cx: &mut Cx<'_>) {
        let careful = self.config.switches.on(Switch::ForceTruncation) || !self.is_cutting();
        let usual = policy(&self.config);
        let policy = SnapshotPolicy {
            tmp: usual.tmp || careful,
            fsync: usual.fsync || careful,
            ..usual
        };
        let (name, mut steps) = self.whole_snapshot(policy);
        if self.config.switches.on(Switch::CheckDiskLog) && !self.log_reaches_the_tree() {
            let old = cx
                .disk
                .names()
                .into_iter()
                .filter(|n| *n != name && is_history(n));
            steps.extend(old.map(|name| DiskStep::Op(FileOp::Unlink { name })));
            steps.push(DiskStep::Sync(SyncTarget::Directory));
        }
        self.start_job(cx, steps, Then::NewLeaderStep);
    }

    /// True if the learner was synchronised by TRUNC and its log ends at the tree's last zxid. That is the case when no
    /// transactions followed the TRUNC.
    fn log_reaches_the_tree(&self) -> bool {
        self.is_cutting() && self.pipeline.logged == self.db.last_zxid
    }

    fn is_cutting(&self) -> bool {
        matches!(&self.part, RoleState::Learning(l) if l.mode == Some(SyncMode::Trunc))
    }

    /// The file name and the disk steps of a snapshot that is written all at once, and so is not fuzzy.
    pub(super) fn whole_snapshot(&self, policy: SnapshotPolicy) -> (FileName, Vec<DiskStep>) {
        let (mut writer, mut ops) = SnapshotWriter::begin(&self.db, policy);
        ops.extend(writer.step(&self.db, usize::MAX).0);
        let mut steps: Vec<DiskStep> = ops.into_iter().map(DiskStep::Op).collect();
        steps.extend(writer.finish());
        (writer.name().clone(), steps)
    }

    /// Removes files that the newest `retain` snapshots do not need.
    ///
    /// Rule: Purge.
    pub(super) fn purge(&mut self, cx: &mut Cx<'_>, retain: u32) {
        let trust = if self.config.switches.on(Switch::FsyncSnapshot) {
            Trust::Durable
        } else {
            Trust::Whole
        };
        let retain = (retain as usize).max(purge::RETAIN_MIN);
        let ops = purge::ops(cx.disk, retain, trust);
        let purge = Arc::new(summary(cx.disk, &ops, retain, trust));
        cx.out.decide(Decision::Purged { purge });
        let mut steps: Vec<DiskStep> = ops.into_iter().map(DiskStep::Op).collect();
        if self.sync_directory() {
            steps.push(DiskStep::Sync(SyncTarget::Directory));
        }
        self.start_job(cx, steps, Then::Nothing);
    }
}

/// Sorts the files of `disk` by what the purge with these operations does to them.
fn summary(disk: &Disk, ops: &[FileOp], retain: usize, trust: Trust) -> Purge {
    let mut deleted = Vec::from_iter(ops.iter().map(|op| op.name().clone()));
    deleted.retain(|name| name.starts_with("snapshot."));
    deleted.order_by_key(|name| snapshot::zxid_of(name));
    // A snapshot whose deletion is not durable yet is counted, but it is gone all the same.
    let kept = purge::retained(disk, retain, trust).into_iter().rev();
    let kept = kept.filter(|(_, name)| disk.content(name).is_some());
    let logs = scan::log_files(disk).into_iter().map(|(_, name)| name);
    let (deleted_logs, kept_logs) = logs.partition(|name| ops.iter().any(|op| op.name() == name));
    Purge {
        retain,
        kept_snapshots: kept.map(|(_, name)| name).collect(),
        kept_logs,
        deleted_snapshots: deleted,
        deleted_logs,
    }
}

/// How this server puts routine snapshots on its disk.
fn policy(config: &Config) -> SnapshotPolicy {
    let policy = if config.switches.on(Switch::FsyncSnapshot) {
        SnapshotPolicy::DURABLE
    } else {
        SnapshotPolicy::IN_PLACE
    };
    SnapshotPolicy {
        last_processed: config.profile != Profile::V3_8_0,
        ..policy
    }
}

/// True for the name of a log or a snapshot, finished or not.
fn is_history(name: &str) -> bool {
    name.starts_with("log.") || name.starts_with("snapshot.")
}

fn write_all(cx: &mut Cx<'_>, ops: Vec<FileOp>) {
    for op in ops {
        cx.out.push(Effect::Write(op));
    }
}
