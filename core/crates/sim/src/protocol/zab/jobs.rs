//! Jobs: sequences of disk steps that wait for fsyncs, each with a continuation.
//!
//! Every fsync has an id, and belongs either to the log queue or to a job. A job's continuation
//! always updates memory to match the disk (file first, then memory: ZOOKEEPER-2307). It continues
//! the protocol only if the server still has the role in which the job started.

use std::collections::VecDeque;

use litemap::LiteMap;

use super::peer::{Cx, Peer};
use crate::protocol::machine::{Effect, HaltReason};
use zablab_store::base::FsyncId;
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::epochs::{EpochFile, EpochRefusal};
use zablab_store::storage::{DiskStep, SyncTarget};

/// The continuation of a job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Then {
    /// Recovered bytes are durable: look for a leader.
    Booted,
    /// Start-up has failed, and its writes to the epoch files have finished, so the process exits.
    Refuse(EpochRefusal),
    /// As leader: the new epoch is in acceptedEpoch.
    LeaderAccepted(Epoch),
    /// As leader: the new epoch is in currentEpoch.
    LeaderCurrent(Epoch),
    /// As learner: the offered epoch is in acceptedEpoch. Also used by a leader that steps down for
    /// a higher epoch.
    LearnerAccepted(Epoch),
    /// As learner: the log is truncated.
    Truncated(Zxid),
    /// As learner: the history is durable up to this zxid, so the next step of the response to NEWLEADER can run.
    HistorySynced(Zxid),
    /// As learner: the snapshot that begins the response to NEWLEADER is written, so the next step can run.
    NewLeaderStep,
    /// As learner: the new epoch is in currentEpoch, so the next step of the response to NEWLEADER can run.
    LearnerCurrent(Epoch),
    /// A snapshot is completely written, and also synced if the configuration requires that.
    SnapshotDone {
        /// The zxid in the snapshot's file name.
        zxid: Zxid,
        /// The last zxid that had been applied when the last node was copied.
        fuzzy_to: Zxid,
    },
    /// A restored tree is on disk, and the epoch files hold at least this epoch.
    Restored(Epoch),
    /// Nothing more to do.
    Nothing,
}

/// The remaining disk steps of a job, and its continuation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DiskJob {
    steps: VecDeque<DiskStep>,
    then: Then,
}

/// The suspended jobs, keyed by the fsync that each is waiting for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DiskJobs {
    waiting: LiteMap<FsyncId, DiskJob>,
    last_id: u64,
}

impl DiskJobs {
    /// True if there is no job that must finish before an election.
    pub(crate) fn is_idle(&self) -> bool {
        let background =
            |job: &DiskJob| matches!(job.then, Then::SnapshotDone { .. } | Then::Nothing);
        self.waiting.values().all(background)
    }

    /// True while the snapshot for zxid `name` is being made durable. Also true, for any `name`, while a learner writes the
    /// snapshot that begins its response to NEWLEADER.
    pub(super) fn is_sealing(&self, name: Zxid) -> bool {
        let seals = |job: &DiskJob| match job.then {
            Then::SnapshotDone { zxid, .. } => zxid == name,
            Then::NewLeaderStep => true,
            _ => false,
        };
        self.waiting.values().any(seals)
    }

    /// Cancels the background snapshots that are waiting for an fsync, because the server's history is about to be replaced.
    pub(super) fn drop_snapshots(&mut self) {
        let routine = |job: &DiskJob| matches!(job.then, Then::SnapshotDone { .. });
        self.waiting.retain(|_, job| !routine(job));
    }

    /// True if start-up has failed, and the process will exit as soon as a pending write finishes.
    pub(super) fn ends_in_refusal(&self) -> bool {
        let refuses = |job: &DiskJob| matches!(job.then, Then::Refuse(_));
        self.waiting.values().any(refuses)
    }

    pub(super) fn clear(&mut self) {
        self.waiting.clear();
    }
}

impl Peer {
    /// True while an fsync of this server is running, or records are waiting in the log queue.
    pub fn waits_for_disk(&self) -> bool {
        !self.pipeline.is_idle() || !self.jobs.waiting.is_empty()
    }

    /// Asks for an fsync.
    pub(super) fn sync(&mut self, cx: &mut Cx<'_>, target: SyncTarget) -> FsyncId {
        self.jobs.last_id += 1;
        let id = FsyncId(self.jobs.last_id);
        cx.out.push(Effect::Sync { id, target });
        id
    }

    /// Runs `steps`, waiting at each fsync, and then the continuation `then`.
    pub(super) fn start_job(&mut self, cx: &mut Cx<'_>, steps: Vec<DiskStep>, then: Then) {
        let job = DiskJob {
            steps: steps.into(),
            then,
        };
        self.run_job(cx, job);
    }

    fn run_job(&mut self, cx: &mut Cx<'_>, mut job: DiskJob) {
        while let Some(step) = job.steps.pop_front() {
            match step {
                DiskStep::Op(op) => cx.out.push(Effect::Write(op)),
                DiskStep::Sync(target) => {
                    let id = self.sync(cx, target);
                    self.jobs.waiting.insert(id, job);
                    return;
                }
            }
        }
        self.finish_job(cx, job.then);
    }

    /// Resumes the job that was waiting for this fsync.
    pub(super) fn on_job_synced(&mut self, cx: &mut Cx<'_>, id: FsyncId) {
        if let Some(job) = self.jobs.waiting.remove(&id) {
            self.run_job(cx, job);
        }
    }

    fn finish_job(&mut self, cx: &mut Cx<'_>, then: Then) {
        match then {
            Then::Booted | Then::Nothing => {}
            Then::Refuse(refusal) => cx.out.push(Effect::Halt(HaltReason::Epochs(refusal))),
            Then::LeaderAccepted(epoch) => {
                self.accepted = epoch;
                self.offer_epoch(cx, epoch);
            }
            Then::LeaderCurrent(epoch) => {
                self.current = epoch;
                self.begin_synchronization(cx);
            }
            Then::LearnerAccepted(epoch) => {
                self.accepted = epoch;
                self.unblock(cx, |peer, cx| peer.ack_epoch(cx, true));
            }
            Then::Truncated(zxid) => self.unblock(cx, |peer, cx| peer.reload_truncated(cx, zxid)),
            Then::HistorySynced(zxid) => {
                self.pipeline.durable = zxid;
                self.unblock(cx, Self::run_new_leader_plan);
            }
            Then::NewLeaderStep => self.unblock(cx, Self::run_new_leader_plan),
            Then::LearnerCurrent(epoch) => {
                self.current = epoch;
                self.unblock(cx, Self::run_new_leader_plan);
            }
            Then::Restored(epoch) => self.epochs_reach(epoch),
            Then::SnapshotDone { zxid, fuzzy_to } => self.snapshot_done(cx, zxid, fuzzy_to),
        }
    }

    /// Writes an epoch file, and then runs the continuation `then`.
    pub(super) fn write_epoch(
        &mut self,
        cx: &mut Cx<'_>,
        file: EpochFile,
        epoch: Epoch,
        then: Then,
    ) {
        let steps = zablab_store::storage::epochs::write_plan(file, epoch, self.sync_directory());
        self.start_job(cx, steps, then);
    }
}
