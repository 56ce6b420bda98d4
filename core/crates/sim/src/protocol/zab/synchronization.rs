//! Synchronisation, the leader's side: every learner gets the leader's history before the epoch
//! begins.
//!
//! The leader sends DIFF, TRUNC or SNAP ([`super::sync_plan`]), then each missing transaction as PROPOSAL and COMMIT,
//! then the outstanding proposals, and finally NEWLEADER. A quorum of NEWLEADER acknowledgements, including the
//! leader's own, establishes the epoch. See [`super::learner`] for the learner's side.
//!
//! In ZooKeeper: `LearnerHandler.syncFollower`, `Leader.waitForNewLeaderAck`.

use std::sync::Arc;

use super::TimeoutStart;
use super::packet::Packet;
use super::peer::{Cx, Peer, RoleState};
use super::state::Phase;
use super::sync_plan::{self, NoDiskLog, SyncMode};
use crate::protocol::decision::Decision;
use crate::protocol::machine::{Effect, Timer};
use crate::protocol::quorum;
use crate::protocol::switch::{Switch, Switches};
use zablab_store::base::{Duration, Instant, Queue, ServerId};
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::{Disk, LastLog, ReadFiles};
use zablab_store::storage::{purge, scan, snapshot};

/// What the leader knows of one learner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LearnerState {
    /// True for a voter, false for an observer.
    pub participant: bool,
    /// Its last zxid, once it has sent ACKEPOCH.
    pub last_zxid: Option<Zxid>,
    /// True once the leader sends it each new proposal (or INFORM, for an observer).
    pub forwarding: bool,
    /// Whether it has acknowledged NEWLEADER.
    pub synced: bool,
    /// Whether UPTODATE was sent to it.
    pub serving: bool,
    /// When it was last heard from. The timeout restarts at UPTODATE, because the learner sends nothing before that.
    pub heard: Instant,
    /// Until this time, the learner counts as present when the leader checks that it still has a quorum, even if the learner is
    /// still synchronising. ZooKeeper: `LearnerHandler.tickOfNextAckDeadline`.
    pub counts_until: Instant,
    /// The unacknowledged proposals sent since its NEWLEADER ack, each with its send time.
    pub unacked: Queue<(Zxid, Instant)>,
}

impl LearnerState {
    pub(super) fn new(participant: bool, now: Instant, counts_until: Instant) -> Self {
        Self {
            participant,
            last_zxid: None,
            forwarding: false,
            synced: false,
            serving: false,
            heard: now,
            counts_until,
            unacked: Queue::new(),
        }
    }
}

impl Peer {
    /// Synchronises every learner that has acknowledged the epoch. This is called once the leader's currentEpoch is on disk.
    pub(super) fn begin_synchronization(&mut self, cx: &mut Cx<'_>) {
        let id = self.id;
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        leading.phase = Phase::Synchronization;
        leading.epoch_agreed_on_disk = true;
        leading.newleader_acks.insert(id);
        let ready: Vec<ServerId> = leading
            .learners
            .iter()
            .filter(|(_, l)| l.last_zxid.is_some())
            .map(|(id, _)| *id)
            .collect();
        self.arm_init_limit(cx);
        for learner in ready {
            self.sync_learner(cx, learner);
        }
        self.maybe_establish(cx);
    }

    /// Sends one learner all it lacks, then NEWLEADER.
    ///
    /// Rule: Align.
    pub(super) fn sync_learner(&mut self, cx: &mut Cx<'_>, id: ServerId) {
        let RoleState::Leading(leading) = &self.part else {
            return;
        };
        let Some(learner) = leading.learners.get(&id) else {
            return;
        };
        if !leading.epoch_agreed_on_disk || learner.forwarding {
            return;
        }
        let Some(peer) = learner.last_zxid else {
            return;
        };
        let epoch = leading.epoch.unwrap_or_default();
        let participant = learner.participant;
        let window: Vec<Arc<Record>> = self.committed_log.iter().cloned().collect();
        let planned = sync_plan::plan(peer, &window, self.db.last_zxid, || {
            disk_log(cx, peer, self.disk_log_floor, self.config.switches)
        });
        cx.out.decide(Decision::PlannedSync {
            learner: id,
            peer,
            plan: planned.plan,
        });
        let zxid = planned.plan.zxid;
        cx.out.send(
            id,
            match planned.plan.mode {
                SyncMode::Diff => Packet::Diff { zxid },
                SyncMode::Trunc => Packet::Trunc { zxid },
                SyncMode::Snap => Packet::Snap {
                    zxid,
                    image: snapshot::stream(&self.db).into(),
                },
            },
        );
        let early = !self.config.switches.on(Switch::QueueBeforeNewleader);
        let members = self.config.reconfig.then(|| self.membership.clone());
        let new_leader = Packet::NewLeader { epoch, members };
        if early {
            cx.out.send(id, new_leader.clone());
        }
        for record in planned.records {
            let zxid = record.zxid();
            cx.out.send(id, Packet::Proposal(record));
            cx.out.send(
                id,
                Packet::Commit {
                    zxid,
                    next_leader: None,
                },
            );
        }
        self.start_forwarding(cx, id, participant);
        if !early {
            cx.out.send(id, new_leader);
        }
    }

    /// Starts sending new proposals to a learner. A voter first gets all outstanding proposals.
    fn start_forwarding(&mut self, cx: &mut Cx<'_>, id: ServerId, participant: bool) {
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        let outstanding: Vec<Arc<Record>> = if participant {
            leading
                .outstanding
                .values()
                .map(|p| Arc::clone(&p.record))
                .collect()
        } else {
            Vec::new()
        };
        let Some(learner) = leading.learners.get_mut(&id) else {
            return;
        };
        learner.forwarding = true;
        for record in outstanding {
            cx.out.send(id, Packet::Proposal(record));
        }
    }

    /// A learner acknowledged NEWLEADER.
    pub(super) fn on_newleader_ack(&mut self, cx: &mut Cx<'_>, from: ServerId, zxid: Zxid) {
        let count_all = !self.config.switches.on(Switch::ObserversDoNotCount);
        let will_vote = self.membership.will_vote(from);
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        if leading.epoch != Some(zxid.epoch()) {
            return;
        }
        let Some(learner) = leading.learners.get_mut(&from) else {
            return;
        };
        if learner.serving {
            return;
        }
        learner.synced = true;
        if learner.participant || will_vote || count_all {
            leading.newleader_acks.insert(from);
        }
        if leading.phase == Phase::Broadcast {
            self.welcome(cx, from);
        } else {
            self.maybe_establish(cx);
        }
    }

    /// Rule: Establish.
    fn maybe_establish(&mut self, cx: &mut Cx<'_>) {
        let RoleState::Leading(leading) = &self.part else {
            return;
        };
        let Some(epoch) = leading.epoch else {
            return;
        };
        let acks: Vec<ServerId> = leading.newleader_acks.iter().copied().collect();
        let agrees = |list| quorum::has_answered(&self.config, list, &acks);
        if leading.phase != Phase::Synchronization || !self.membership.lists().all(agrees) {
            return;
        }
        let history = self.db.last_zxid;
        cx.out.decide(Decision::Established { epoch, history });
        self.activate_as_leader(cx, &acks);
        self.db.last_zxid = Zxid::new(epoch, 0);
        self.vote.peer_epoch = epoch;
        self.number_sessions(cx);
        let sessions = self.tracked_sessions(cx.now, TimeoutStart::NewLeader);
        let half_tick = self.config.tick.divided_by(2);
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        leading.phase = Phase::Broadcast;
        leading.last_committed = Zxid::new(epoch, 0);
        leading.sessions = sessions;
        if self.config.local_sessions {
            leading.prep.allow_local_sessions();
        }
        let ready: Vec<ServerId> = leading
            .learners
            .iter()
            .filter(|(_, l)| l.synced)
            .map(|(id, _)| *id)
            .collect();
        cx.out.push(Effect::Disarm(Timer::InitLimit));
        cx.out.arm(Timer::HalfTick, half_tick);
        cx.out.arm(Timer::Reaper, REAPER_INTERVAL);
        self.await_bucket(cx);
        for id in ready {
            self.welcome(cx, id);
        }
    }

    /// Handles progress in a SNAP transfer to or from `peer`, which restarts the timeout at both ends. ZooKeeper's
    /// timeout applies to each read, not to the whole transfer.
    pub(super) fn on_bytes(&mut self, cx: &mut Cx<'_>, peer: ServerId) {
        self.heard_from(cx.now, peer);
        if matches!(&self.part, RoleState::Learning(l) if l.leader == peer && !l.busy) {
            cx.out.arm(Timer::ReadTimeout, self.init_limit());
        }
    }

    /// Rule: Establish.
    fn welcome(&mut self, cx: &mut Cx<'_>, id: ServerId) {
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        if let Some(learner) = leading.learners.get_mut(&id) {
            learner.serving = true;
            learner.heard = cx.now;
            cx.out.send(id, Packet::UpToDate);
        }
    }

    /// Rule: Resign.
    pub(super) fn arm_init_limit(&self, cx: &mut Cx<'_>) {
        cx.out.arm(Timer::InitLimit, self.init_limit());
    }

    /// The last zxid of this leader's history.
    pub(super) fn history_end(&self) -> Zxid {
        self.db.last_zxid
    }
}

/// How often the leader looks for unused containers and expired TTL nodes.
pub(super) const REAPER_INTERVAL: Duration = Duration::from_s(60);

/// Reads the log on disk from the learner's last zxid (`peer`) on, or returns why that log cannot be used to synchronise it.
/// `floor` is the zxid of the snapshot that this server last loaded or received. Before it, the log may have a gap.
fn disk_log(
    cx: &Cx<'_>,
    peer: Zxid,
    floor: Zxid,
    switches: Switches,
) -> Result<Vec<Arc<Record>>, NoDiskLog> {
    // As in ZooKeeper, the first record is looked at before the size.
    let mut log = scan::records(cx.disk, peer, LastLog::MayBeTorn).peekable();
    match log.peek() {
        Some(Ok(first)) if first.record.zxid() <= peer => {}
        Some(Ok(_)) => return Err(NoDiskLog::BeginsLater),
        _ => return Err(NoDiskLog::Broken),
    }
    if switches.on(Switch::CheckDiskLog) && peer < floor {
        return Err(NoDiskLog::MayHaveGap);
    }
    // Without a snapshot the limit is 0, which ZooKeeper reads as no limit.
    let limit = newest_snapshot_size(cx.disk).unwrap_or(0) * 33 / 100;
    if limit > 0 && bytes_behind(cx.disk, peer) > limit {
        return Err(NoDiskLog::TooLong);
    }
    let mut records = Vec::new();
    for found in log {
        records.push(found.map_err(|_| NoDiskLog::Broken)?.record);
    }
    Ok(records)
}

/// The total length, including preallocation, of the log files after the one that contains `peer`. This decides whether the log
/// is too long to send. The file with `peer` is not counted, because it is read in any case. ZooKeeper:
/// `FileTxnIterator.getStorageSize`, `ZKDatabase.calculateTxnLogSizeLimit`.
fn bytes_behind(disk: &Disk, peer: Zxid) -> u64 {
    let files = scan::log_files(disk);
    let first = files.iter().rposition(|(zxid, _)| *zxid < peer);
    let behind = files.iter().skip(first.unwrap_or(0) + 1);
    behind
        .filter_map(|(_, name)| disk.content(name))
        .map(|content| content.len())
        .sum()
}

fn newest_snapshot_size(disk: &Disk) -> Option<u64> {
    let newest = purge::whole_snapshots(disk, true).into_iter().next()?;
    disk.content(&newest.1).map(|content| content.len())
}
