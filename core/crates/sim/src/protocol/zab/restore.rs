//! The admin command `restore`, with which an operator replaces a running server's tree.
//!
//! In 3.9 this only replaces the tree in memory. Nothing is written, and the leader's zxid counter is
//! unchanged. Clients keep their connections, but lose their watches, and their sessions may no longer
//! exist. A restart loads the old files and replays on top of them the later transactions, which were
//! prepared for the restored tree.
//!
//! With the switch `restore-is-durable`, the server stops serving, as it does for a SNAP. The restored tree gets the highest zxid
//! that this server or the tree has seen, so that no log on the disk extends past its snapshot. The server raises the epoch files
//! to match, writes and syncs that snapshot, and then starts an election. A crash at any point leaves either the complete old
//! history or the complete new one.
//!
//! One defect is not modelled: a real 3.9 server leaves the old session tracker running and never starts the new one. So the old
//! tracker's sessions expire although their clients are connected, and the new tracker's sessions never expire.
//!
//! In both modes the command affects only one server. The rest of an ensemble does not learn of it, and no
//! switch makes that safe. In ZooKeeper: `ZooKeeperServer.restoreFromSnapshot`.

use super::TimeoutStart;
use super::jobs::Then;
use super::peer::{Cx, Peer, RoleState};
use crate::protocol::decision::{Decision, LeaveReason};
use crate::protocol::switch::Switch;
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::epochs::{EpochFile, write_plan};
use zablab_store::storage::{DiskStep, SnapshotPolicy};
use zablab_store::tree::Database;

impl Peer {
    /// Replaces the server's database with `tree`.
    pub(super) fn restore(&mut self, cx: &mut Cx<'_>, tree: &Database) {
        if self.config.switches.on(Switch::RestoreIsDurable) {
            self.restore_durably(cx, tree);
        } else {
            self.restore_in_memory(cx, tree);
        }
    }

    fn restore_in_memory(&mut self, cx: &mut Cx<'_>, tree: &Database) {
        cx.out.decide(Decision::Restored {
            zxid: tree.last_zxid,
            at: self.db.last_zxid,
            durable: false,
        });
        self.abandon_walk(cx);
        self.db = tree.clone();
        self.committed_log.clear();
        self.service.forget_watches();
        let sessions = self.tracked_sessions(cx.now, TimeoutStart::Loaded);
        if let RoleState::Leading(leading) = &mut self.part {
            leading.sessions = sessions;
        }
    }

    fn restore_durably(&mut self, cx: &mut Cx<'_>, tree: &Database) {
        let at = self.last_number().max(tree.last_zxid);
        cx.out.decide(Decision::Restored {
            zxid: tree.last_zxid,
            at,
            durable: true,
        });
        self.drop_snapshots(cx);
        self.drop_part(cx, LeaveReason::Restored);
        self.adopt_image(tree.clone(), at);
        let mut steps = self.epoch_steps(at.epoch());
        steps.extend(self.whole_snapshot(SnapshotPolicy::DURABLE).1);
        self.settling = true;
        self.start_job(cx, steps, Then::Restored(at.epoch()));
        self.vote_when_settled(cx);
    }

    /// The highest zxid that this server knows to have been assigned.
    fn last_number(&self) -> Zxid {
        let proposed = match &self.part {
            RoleState::Leading(leading) => leading.last_proposed,
            _ => Zxid::ZERO,
        };
        let queued = self.pipeline.queued().map(|q| q.record.zxid());
        let queued = queued.max().unwrap_or(Zxid::ZERO);
        let own = self.db.last_zxid.max(self.pipeline.logged);
        own.max(proposed).max(queued)
    }

    /// The steps that raise the epoch files to `epoch` if they are lower. acceptedEpoch is written first,
    /// because it must never be below currentEpoch.
    fn epoch_steps(&self, epoch: Epoch) -> Vec<DiskStep> {
        let behind = [
            (EpochFile::Accepted, self.accepted),
            (EpochFile::Current, self.current),
        ];
        let behind = behind.into_iter().filter(|(_, known)| *known < epoch);
        let plans = behind.map(|(file, _)| write_plan(file, epoch, self.sync_directory()));
        plans.flatten().collect()
    }

    /// Raises the in-memory epochs to `epoch`, after the files were written.
    pub(super) fn epochs_reach(&mut self, epoch: Epoch) {
        self.accepted = self.accepted.max(epoch);
        self.current = self.current.max(epoch);
    }
}
