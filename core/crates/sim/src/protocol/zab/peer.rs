//! A server's in-memory state, its input dispatch, and all changes of its role.

use std::sync::Arc;

use litemap::LiteMap;

use super::boot::settle_steps;
use super::broadcast::Leading;
use super::clients::connections::Service;
use super::election::{Election, Heard, Vote};
use super::jobs::{DiskJobs, Then};
use super::leaderless::Leaderless;
use super::learner::{LearnStage, Learning};
use super::packet::Packet;
use super::pipeline::Pipeline;
use super::snapshots::SnapshotInProgress;
use super::state::{Phase, Role, Status};
use crate::protocol::config::Config;
use crate::protocol::decision::{Decision, LeaveReason};
use crate::protocol::machine::{Effect, HaltReason, Input, Outbox, Timer};
use crate::protocol::membership::Membership;
use crate::protocol::switch::Switch;
use zablab_store::base::{Duration, FsyncId, Instant, Queue, ServerId};
use zablab_store::model::{Ensemble, Epoch, Record, Zxid};
use zablab_store::storage::Disk;
use zablab_store::storage::report::Report;
use zablab_store::tree::{Database, TreeRules, is_poison};

/// How long a learner waits between attempts to reach the leader. It makes up to `RECONNECT_TRIES` attempts.
const RECONNECT_AFTER: Duration = Duration::from_ms(100);
const RECONNECT_TRIES: u32 = 5;
/// The longest pause of an observer before it looks for a leader. ZooKeeper: `observer.election.DelayMs`.
const OBSERVER_DELAY: Duration = Duration::from_ms(200);

/// The context that a server gets while it handles one input.
pub struct Cx<'a> {
    pub now: Instant,
    /// This server's wall clock, milliseconds since 1970.
    pub wall_ms: i64,
    /// Read access to this server's disk.
    pub disk: &'a Disk,
    /// Where the effects go.
    pub out: &'a mut Outbox,
}

/// A server's role, with the state that belongs to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RoleState {
    /// The server is in an election, or is about to start one.
    Looking,
    Leading(Box<Leading>),
    /// It is a follower or an observer.
    Learning(Box<Learning>),
}

/// A server's whole memory. A crash drops it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Peer {
    pub(super) id: ServerId,
    pub(super) config: Arc<Config>,
    pub(super) membership: Membership,
    /// The leader that a reconfiguration has named. When the server has left its role, it joins this leader without an election.
    pub(super) next_leader: Option<ServerId>,
    /// True while the server is in read-only mode: it has no leader, but serves reads.
    pub(super) read_only: bool,
    pub(super) accepted: Epoch,
    pub(super) current: Epoch,
    pub(super) db: Database,
    pub(super) trusted: bool,
    pub(super) rules: TreeRules,
    pub(super) committed_log: Queue<Arc<Record>>,
    pub(super) disk_log_floor: Zxid,
    pub(super) pipeline: Pipeline,
    pub(super) jobs: DiskJobs,
    pub(super) walk: Option<SnapshotInProgress>,
    pub(super) round: u64,
    pub(super) vote: Vote,
    /// The vote that the server held when the current election began. It names the previous leader, or the server itself in
    /// its first election.
    pub(super) last_vote: Vote,
    pub(super) election: Option<Election>,
    /// The newest notifications that arrived before the election began, during start-up or an observer's delay.
    pub(super) early_votes: LiteMap<ServerId, Heard>,
    pub(super) settling: bool,
    /// The role that the server is leaving. It still reports this role to other servers until its pending writes finish.
    pub(super) leaving: Option<Role>,
    /// True if the server must ask its leader for a SNAP, because a TRUNC would have left it without a snapshot to load.
    pub(super) needs_snap: bool,
    /// True if the server must discard its in-memory state and reload from disk once the pending writes finish.
    reload: bool,
    /// True if the server reloaded its database after a disk error, and has not found a leader since.
    reloaded: bool,
    pub(super) part: RoleState,
    pub(super) leaderless: Leaderless,
    pub(super) service: Service,
    pub(super) recovery: Option<Arc<Report>>,
}

impl Peer {
    /// Creates a server process that has not booted yet. It takes its member list from `config`.
    pub fn new(id: ServerId, config: Arc<Config>) -> Self {
        let membership = Membership::from_zoo_cfg(config.ensemble.clone());
        Self::with_membership(id, config, membership)
    }

    /// Like [`Self::new`], but with the member lists (active and pending) that the process finds in the files beside its `zoo.cfg`.
    pub(crate) fn with_membership(
        id: ServerId,
        config: Arc<Config>,
        membership: Membership,
    ) -> Self {
        Self {
            id,
            membership,
            next_leader: None,
            read_only: false,
            accepted: Epoch::default(),
            current: Epoch::default(),
            db: Database::new(),
            trusted: true,
            rules: config.tree_rules(),
            committed_log: Queue::new(),
            disk_log_floor: Zxid::ZERO,
            pipeline: Pipeline::new(config.pre_alloc, Zxid::ZERO),
            jobs: DiskJobs::default(),
            walk: None,
            round: 0,
            vote: Vote::NOBODY,
            last_vote: Vote::NOBODY,
            election: None,
            early_votes: LiteMap::new(),
            settling: false,
            leaving: None,
            needs_snap: false,
            reload: false,
            reloaded: false,
            part: RoleState::Looking,
            leaderless: Leaderless::default(),
            service: Service::default(),
            recovery: None,
            config,
        }
    }

    pub fn id(&self) -> ServerId {
        self.id
    }

    pub fn config(&self) -> &Config {
        &self.config
    }

    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// Its active member list.
    pub fn ensemble(&self) -> &Ensemble {
        &self.membership.active.ensemble
    }

    /// True if it runs without an ensemble.
    pub fn is_standalone(&self) -> bool {
        self.config.standalone && self.ensemble().servers().count() == 1
    }

    /// True while it has no leader and serves reads. [`Self::serves`] is false then.
    pub fn is_read_only(&self) -> bool {
        self.read_only
    }

    pub fn db(&self) -> &Database {
        &self.db
    }

    /// The server's current vote. Outside an election, this names its leader, and is sent in reply to looking servers.
    pub fn vote(&self) -> Vote {
        self.vote
    }

    pub fn round(&self) -> u64 {
        self.round
    }

    pub fn election(&self) -> Option<&Election> {
        self.election.as_ref()
    }

    /// Its role, with the state that belongs to it.
    pub fn part(&self) -> &RoleState {
        &self.part
    }

    pub fn service(&self) -> &Service {
        &self.service
    }

    pub fn pipeline(&self) -> &Pipeline {
        &self.pipeline
    }

    /// The fuzzy snapshot that is currently being written, if any.
    pub fn walk(&self) -> Option<&SnapshotInProgress> {
        self.walk.as_ref()
    }

    /// The last committed transactions in memory, oldest first.
    pub fn committed_log(&self) -> impl DoubleEndedIterator<Item = &Arc<Record>> {
        self.committed_log.iter()
    }

    /// What the last recovery of this process found.
    pub fn recovery(&self) -> Option<&Arc<Report>> {
        self.recovery.as_ref()
    }

    /// ZooKeeper's server state.
    pub fn role(&self) -> Role {
        match &self.part {
            RoleState::Looking => Role::Looking,
            RoleState::Leading(_) => Role::Leading,
            RoleState::Learning(l) if l.observer => Role::Observing,
            RoleState::Learning(_) => Role::Following,
        }
    }

    /// A summary of its state.
    pub fn status(&self) -> Status {
        let (phase, leader, committed) = match &self.part {
            RoleState::Looking => (Phase::Election, None, self.db.last_zxid),
            RoleState::Leading(l) => (l.phase, Some(self.id), l.last_committed),
            RoleState::Learning(l) => (l.phase, Some(l.leader), l.last_committed),
        };
        Status {
            role: self.role(),
            phase,
            leader,
            accepted: self.accepted,
            current: self.current,
            logged: self.pipeline.logged,
            committed,
            applied: self.db.last_zxid,
        }
    }

    /// True if it is an established leader, or a learner that has caught up, and so answers clients. False in read-only
    /// mode.
    pub fn serves(&self) -> bool {
        match &self.part {
            RoleState::Looking => false,
            RoleState::Leading(l) => l.phase == Phase::Broadcast,
            RoleState::Learning(l) => l.stage == LearnStage::Serving,
        }
    }

    /// True while it is receiving the leader's history, which may replace its in-memory state.
    fn is_replacing_history(&self) -> bool {
        matches!(&self.part, RoleState::Learning(l) if l.mode.is_some() && l.stage < LearnStage::Serving)
    }

    /// The zxid that the server puts in its vote: the last applied one, which at an election includes everything logged. It
    /// is `Zxid::UNTRUSTED` if the server found its disk unexpectedly empty.
    pub(super) fn last_zxid(&self) -> Zxid {
        if self.trusted {
            self.db.last_zxid
        } else {
            Zxid::UNTRUSTED
        }
    }

    pub(super) fn init_limit(&self) -> Duration {
        self.config.tick.times(u64::from(self.config.init_limit))
    }

    pub(super) fn sync_limit(&self) -> Duration {
        self.config.tick.times(u64::from(self.config.sync_limit))
    }

    pub(super) fn sync_directory(&self) -> bool {
        self.config.switches.on(Switch::SyncDirectory)
    }

    pub fn on(&mut self, cx: &mut Cx<'_>, input: Input) {
        match input {
            Input::Boot => self.boot(cx),
            Input::LinkUp(peer) => self.on_link_up(cx, peer),
            Input::Opened { peer, accepted } => self.on_opened(cx, peer, accepted),
            Input::Closed(peer) => self.on_closed(cx, peer),
            Input::Receive { from, packet } => self.on_packet(cx, from, packet),
            Input::Passes(peer) => self.on_bytes(cx, peer),
            Input::Fired(timer) => self.on_timer(cx, timer),
            Input::Synced(id) => self.on_synced(cx, id),
            Input::DiskFailed => self.on_disk_failed(cx),
            Input::Client {
                client,
                conn,
                packet,
            } => self.on_client(cx, client, conn, packet),
            Input::ClientGone { client, conn } => self.on_client_gone(client, conn),
            Input::TakeSnapshot(_) if self.is_replacing_history() => {
                cx.out.decide(Decision::TooBusyToSnap);
            }
            Input::TakeSnapshot(options) => self.begin_walk(cx, options),
            Input::Purge { retain } => self.purge(cx, retain),
            Input::Expire(session) => self.expire(cx, session),
            Input::RollLog => self.pipeline.roll_soon(),
            Input::StreamSnapshot => self.leave_streamed_snapshot(cx),
            Input::Restore(tree) => self.restore(cx, &tree),
        }
    }

    // --- dispatch ---

    fn on_packet(&mut self, cx: &mut Cx<'_>, from: ServerId, packet: Packet) {
        if let Packet::Notification {
            vote,
            round,
            state,
            members,
        } = packet
        {
            if !members.is_some_and(|members| self.restarts_election_with(cx, from, members)) {
                self.on_notification(cx, from, Heard { vote, round, state });
            }
            return;
        }
        match &mut self.part {
            RoleState::Looking => {}
            RoleState::Leading(_) => {
                self.heard_from(cx.now, from);
                self.on_learner_packet(cx, from, packet);
            }
            RoleState::Learning(learning) if learning.leader == from => {
                self.receive_from_leader(cx, packet);
            }
            RoleState::Learning(_) => {}
        }
    }

    fn on_learner_packet(&mut self, cx: &mut Cx<'_>, from: ServerId, packet: Packet) {
        match packet {
            Packet::FollowerInfo { version, .. } | Packet::ObserverInfo { version, .. }
                if self.config.reconfig && version > self.membership.active.version =>
            {
                let learner = from;
                cx.out
                    .decide(Decision::LearnerHasNewerMembers { learner, version });
                cx.out.push(Effect::Close(from));
            }
            Packet::FollowerInfo { accepted, .. } => self.on_learner_info(cx, from, accepted, true),
            Packet::ObserverInfo { accepted, .. } => {
                self.on_learner_info(cx, from, accepted, false)
            }
            Packet::AckEpoch { current, last_zxid } => {
                self.on_ack_epoch(cx, from, current, last_zxid);
            }
            Packet::Ack { zxid } => self.on_ack(cx, from, zxid),
            Packet::PingReply { touched } => self.touch_sessions(cx.now, &touched),
            Packet::Request { caller, request } => {
                self.propose(cx, Some(from), &caller, &request);
            }
            Packet::Revalidate {
                session,
                timeout_ms,
            } => self.on_revalidate(cx, from, session, timeout_ms),
            Packet::Sync { session, cxid } => self.on_sync_request(cx, from, session, cxid),
            Packet::Gossip(news) => self.hear_news(cx, &news),
            Packet::Stamped(write) => self.on_stamped(cx, &write),
            _ => {}
        }
    }

    pub(super) fn on_leader_packet(&mut self, cx: &mut Cx<'_>, packet: Packet) {
        let serving = self.serves();
        match packet {
            Packet::LeaderInfo { epoch } => self.on_leader_info(cx, epoch),
            Packet::Ping { .. } => self.answer_ping(cx),
            Packet::Revalidated { session, valid } => self.on_revalidated(cx, session, valid),
            Packet::Sync { session, cxid } => self.on_sync_answer(cx, session, cxid),
            Packet::Proposal(record) if serving => self.on_proposal(cx, record),
            Packet::Commit {
                next_leader: Some(leader),
                zxid,
            } => {
                self.on_activation(
                    cx,
                    Packet::Commit {
                        zxid,
                        next_leader: None,
                    },
                    leader,
                );
            }
            Packet::Inform(record, Some(leader)) => {
                self.note_members_in(cx, &record);
                self.on_activation(cx, Packet::Inform(record, None), leader);
            }
            Packet::Commit { zxid, .. } if serving => self.on_commit(cx, zxid),
            Packet::Inform(record, _) if serving => self.on_inform(cx, record),
            packet => self.on_sync_packet(cx, packet),
        }
    }

    fn on_timer(&mut self, cx: &mut Cx<'_>, timer: Timer) {
        match timer {
            Timer::Notify => self.on_notify_timer(cx),
            Timer::Finalize => self.on_finalize_timer(cx),
            Timer::Reconnect => self.connect_to_leader(cx),
            Timer::ReadTimeout => self.leave(cx, LeaveReason::Silence),
            Timer::HalfTick => self.on_half_tick(cx),
            Timer::InitLimit => self.leave(cx, LeaveReason::InitLimit),
            Timer::SnapshotWalk => self.on_walk_timer(cx),
            Timer::Reaper => self.on_reaper(cx),
            Timer::SessionBucket => self.expire_sessions(cx),
            Timer::Turn => self.on_turn(cx),
            Timer::ObserverDelay => self.start_election(cx),
            Timer::ReadOnly => self.begin_read_only(cx),
        }
    }

    fn on_synced(&mut self, cx: &mut Cx<'_>, id: FsyncId) {
        if !self.on_log_synced(cx, id) {
            self.on_job_synced(cx, id);
        }
        self.seal_if_covered(cx);
        self.vote_when_settled(cx);
    }

    /// Handles a new quorum connection. If a learner reconnects, its old connection is gone, even if the leader has not noticed.
    /// The leader then forgets what it knew about that learner, so that nothing meant for the old connection is sent on the new
    /// one.
    fn on_opened(&mut self, cx: &mut Cx<'_>, peer: ServerId, accepted: bool) {
        match &mut self.part {
            _ if !self.config.protocol.has_leader() => self.meet(cx, peer),
            RoleState::Leading(leading) if accepted => {
                if leading.learners.remove(&peer).is_some() {
                    cx.out.decide(Decision::DroppedLearner {
                        learner: peer,
                        why: LeaveReason::ConnectionLost,
                    });
                }
            }
            RoleState::Learning(l) if !accepted && l.leader == peer => {
                self.register_with_leader(cx)
            }
            _ => cx.out.push(Effect::Close(peer)),
        }
    }

    /// Handles a quorum connection that closed or was refused. A learner retries a refused connection, because the new leader
    /// accepts none until its own election has ended.
    ///
    /// Rule: Suspect.
    fn on_closed(&mut self, cx: &mut Cx<'_>, peer: ServerId) {
        match &mut self.part {
            _ if !self.config.protocol.has_leader() => self.lose_neighbour(cx, peer),
            RoleState::Leading(leading) if leading.learners.contains_key(&peer) => {
                leading.learners.remove(&peer);
                cx.out.decide(Decision::DroppedLearner {
                    learner: peer,
                    why: LeaveReason::ConnectionLost,
                });
            }
            RoleState::Learning(l) if l.leader == peer => match l.stage {
                LearnStage::Connecting if l.tries < RECONNECT_TRIES => {
                    cx.out.arm(Timer::Reconnect, RECONNECT_AFTER);
                }
                LearnStage::Connecting => self.leave(cx, LeaveReason::LeaderUnreachable),
                _ if l.busy => l.closed = true,
                _ => self.leave(cx, LeaveReason::ConnectionLost),
            },
            _ => {}
        }
    }

    /// Handles a failed disk write: the server leaves its role. Memory may now be ahead of the disk, so the database is
    /// reloaded, unless `Switch::ReloadAfterDiskError` is off. If another write fails after that reload, before the server
    /// has taken a role again, the process exits.
    ///
    /// Rule: Settle.
    fn on_disk_failed(&mut self, cx: &mut Cx<'_>) {
        cx.out.decide(Decision::DiskRefused);
        let reload = self.config.switches.on(Switch::ReloadAfterDiskError);
        // A real release exits if it cannot write its files during start-up. ZooKeeper:
        // `QuorumPeer.loadDataBase`.
        let is_starting = self.settling && self.round == 0 && self.leaving.is_none();
        if self.reloaded || self.jobs.ends_in_refusal() || is_starting && !reload {
            cx.out.push(Effect::Halt(HaltReason::DiskRefuses));
            return;
        }
        self.jobs.clear();
        self.walk = None;
        self.reload = false;
        if let RoleState::Learning(learning) = &mut self.part {
            learning.busy = false;
        }
        if reload && self.load(cx) {
            let steps = settle_steps(cx.disk);
            self.reloaded = true;
            self.drop_part(cx, LeaveReason::DiskError);
            self.settling = true;
            self.start_job(cx, steps, Then::Booted);
            self.vote_when_settled(cx);
        } else if !reload {
            self.reset_log();
            self.leave(cx, LeaveReason::DiskError);
            // If the server had already left its role, it was only waiting for the disk writes that were dropped above. It can
            // vote now.
            self.vote_when_settled(cx);
        }
    }

    // --- roles ---

    /// Takes the role that the election assigned.
    pub(super) fn take_role(&mut self, cx: &mut Cx<'_>, vote: Vote) {
        self.vote = vote;
        self.election = None;
        self.next_leader = None;
        self.early_votes.clear();
        self.reloaded = false;
        self.pipeline.take_up();
        cx.out.push(Effect::Disarm(Timer::Notify));
        cx.out.push(Effect::Disarm(Timer::Finalize));
        self.end_read_only(cx);
        if vote.leader == self.id {
            self.lead(cx);
        } else {
            // A server that is missing from its own member list acts as a follower, but counts in no quorum.
            let observer = self.ensemble().observers.contains(&self.id);
            let last = self.db.last_zxid;
            self.part = RoleState::Learning(Box::new(Learning::new(vote.leader, observer, last)));
            self.connect_to_leader(cx);
        }
    }

    /// Deletes the ephemerals of unknown sessions, as a leader or standalone server does before it serves.
    pub(super) fn drop_orphans(&mut self) {
        if self.config.extended_types {
            self.db.drop_orphan_ephemerals();
        } else {
            self.db.drop_extended_types();
        }
    }

    fn lead(&mut self, cx: &mut Cx<'_>) {
        self.needs_snap = false;
        self.drop_orphans();
        self.part = RoleState::Leading(Box::new(Leading::new(self.id, self.accepted)));
        self.write_startup_snapshot(cx);
        self.arm_init_limit(cx);
        self.maybe_fix_epoch(cx);
    }

    /// Leaves the current role, and starts an election once the pending writes finish.
    ///
    /// Rule: Settle.
    pub(super) fn leave(&mut self, cx: &mut Cx<'_>, why: LeaveReason) {
        if matches!(self.part, RoleState::Looking) {
            return;
        }
        let discard = self.holds_partial_sync();
        let waits = self.config.switches.on(Switch::SettleBeforeVote);
        let abandons = !waits && matches!(self.part, RoleState::Learning(_));
        let mut tail = self.drop_part(cx, why);
        if abandons {
            self.pipeline.abandon();
            tail.retain(|record| record.zxid() <= self.pipeline.logged);
        }
        if discard && self.config.switches.on(Switch::DiscardPartialSnap) {
            self.reload = true;
        } else if self.config.switches.on(Switch::FastForward) {
            for record in tail {
                self.apply_quietly(&record);
            }
        }
        self.settling = true;
        self.vote_when_settled(cx);
    }

    /// True if a SNAP or TRUNC from the leader has changed the in-memory tree, and no snapshot on disk holds the result yet.
    fn holds_partial_sync(&self) -> bool {
        matches!(&self.part, RoleState::Learning(l) if l.dirty)
    }

    /// Closes the role's connections and stops its timers. Returns the proposals that are not committed yet.
    pub(super) fn drop_part(&mut self, cx: &mut Cx<'_>, why: LeaveReason) -> Vec<Arc<Record>> {
        cx.out.decide(Decision::WentLooking { why });
        self.end_read_only(cx);
        let timers = [
            Timer::Reconnect,
            Timer::ReadTimeout,
            Timer::HalfTick,
            Timer::InitLimit,
            Timer::Reaper,
            Timer::SessionBucket,
            Timer::Turn,
            Timer::ObserverDelay,
        ];
        for timer in timers {
            cx.out.push(Effect::Disarm(timer));
        }
        if self.config.switches.on(Switch::TruncDropsSnapshots) {
            self.abandon_walk(cx);
        }
        self.close_clients(cx);
        self.leaving = Some(self.role()).filter(|role| *role != Role::Looking);
        match std::mem::replace(&mut self.part, RoleState::Looking) {
            RoleState::Looking => Vec::new(),
            RoleState::Leading(leading) => {
                for id in leading.learners.keys() {
                    cx.out.push(Effect::Close(*id));
                }
                let proposals = leading.outstanding.values();
                proposals.map(|p| Arc::clone(&p.record)).collect()
            }
            RoleState::Learning(learning) => {
                cx.out.push(Effect::Close(learning.leader));
                learning.pending.iter().cloned().collect()
            }
        }
    }

    /// Continues after start-up or after leaving a role, once the log queue and the disk jobs that must precede a vote have
    /// finished. Usually this starts an election. A standalone or leaderless server starts serving instead, and after a
    /// reconfiguration the server may join the named leader directly.
    ///
    /// Rule: Settle.
    pub(super) fn vote_when_settled(&mut self, cx: &mut Cx<'_>) {
        if !self.settling || !self.pipeline.is_settled() || !self.jobs.is_idle() {
            return;
        }
        if std::mem::take(&mut self.reload) {
            let log = self.log_that_stays_open();
            if !self.load(cx) {
                return;
            }
            self.continue_log(log);
        }
        self.settling = false;
        let observed = self.leaving.take() == Some(Role::Observing);
        let pauses = observed && self.config.profile.delays_observers();
        match self.config.protocol.has_leader() {
            _ if self.is_standalone() => self.serve_alone(cx),
            true if let Some(leader) = self.next_leader.take() => self.skip_election(cx, leader),
            true if pauses => cx.out.push(Effect::Arm {
                timer: Timer::ObserverDelay,
                at_least: Duration::ZERO,
                at_most: OBSERVER_DELAY,
            }),
            true => self.start_election(cx),
            false => self.serve_among_equals(cx),
        }
    }

    // --- state machine ---

    /// Applies a committed transaction, adds it to the committed log, and replies to any waiting client.
    ///
    /// Rule: Apply.
    pub(super) fn apply_committed(&mut self, cx: &mut Cx<'_>, record: &Arc<Record>) {
        if is_poison(&record.txn, self.rules) {
            cx.out.push(Effect::Halt(HaltReason::Poison(record.zxid())));
            return;
        }
        cx.out.push(Effect::Apply(Arc::clone(record)));
        let applied = self.db.apply(&record.txn, self.rules);
        if applied.list_missing && !self.rules.survives_missing_list {
            cx.out.push(Effect::Halt(HaltReason::Poison(record.zxid())));
            return;
        }
        self.remember(record);
        self.on_applied(cx, record, applied);
    }

    /// Applies a transaction without effects, replies or watch events. This is used to catch up on history.
    pub(super) fn apply_quietly(&mut self, record: &Arc<Record>) {
        self.db.apply(&record.txn, self.rules);
        self.remember(record);
    }

    fn remember(&mut self, record: &Arc<Record>) {
        self.committed_log.push_back(Arc::clone(record));
        while self.committed_log.len() > self.config.commit_log as usize {
            self.committed_log.pop_front();
        }
    }
}
