//! The broadcast phase: propose, log, acknowledge, commit in order, and apply.
//!
//! The leader assigns a zxid to a write, sends it to every follower and logs it. Its own ack comes after its
//! own fsync and counts like any other. A quorum of acks commits the write. Learners log each proposal, and
//! commit only the oldest pending one.
//!
//! In ZooKeeper: `PrepRequestProcessor`, `ProposalRequestProcessor`, `Leader.processAck`,
//! `Leader.tryToCommit`, `FollowerZooKeeperServer.commit`, `Leader.lead` (the tick loop).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use litemap::LiteMap;

use super::clients::sessions::Tracked;
use super::packet::{Caller, Packet};
use super::peer::{Cx, Peer, RoleState};
use super::state::Phase;
use super::synchronization::{LearnerState, REAPER_INTERVAL};
use crate::protocol::config::Config;
use crate::protocol::decision::{Decision, LeaveReason};
use crate::protocol::machine::{Effect, HaltReason, Timer};
use crate::protocol::membership::Membership;
use crate::protocol::quorum;
use crate::protocol::rules::Protocol;
use crate::protocol::switch::Switch;
use zablab_store::base::{Duration, Instant, Ordered, ServerId, SessionId};
use zablab_store::model::{
    Epoch, ErrorCode, Members, Record, Request, Txn, TxnBody, TxnHeader, Zxid,
};
use zablab_store::storage::codec;
use zablab_store::tree::{Database, NodeOwner, Prep, PrepContext, TreeRules};

/// A proposal that is not committed yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outstanding {
    pub record: Arc<Record>,
    /// The servers whose ACK of this proposal counts towards its quorum. This includes the leader once it has logged the
    /// proposal itself.
    pub acks: BTreeSet<ServerId>,
    /// The old and the new member list, if a reconfiguration was pending when this was proposed. The proposal then needs a quorum
    /// of each list.
    pub joint: Option<Membership>,
}

/// The state of a leader, from its election on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leading {
    pub phase: Phase,
    /// The acceptedEpoch of each server heard from, including the leader.
    pub announced: LiteMap<ServerId, Epoch>,
    /// The new epoch, once fixed.
    pub epoch: Option<Epoch>,
    /// Whether the new epoch has been written to acceptedEpoch.
    pub epoch_on_disk: bool,
    /// The servers that accepted the new epoch.
    pub epoch_acks: BTreeSet<ServerId>,
    /// Whether a quorum accepted the new epoch.
    pub epoch_agreed: bool,
    /// Whether the new epoch has been written to currentEpoch.
    pub epoch_agreed_on_disk: bool,
    /// The servers that acknowledged NEWLEADER.
    pub newleader_acks: BTreeSet<ServerId>,
    /// The learners that are connected.
    pub learners: LiteMap<ServerId, LearnerState>,
    /// Proposals not committed yet.
    pub outstanding: Ordered<Zxid, Outstanding>,
    pub last_proposed: Zxid,
    pub last_committed: Zxid,
    /// Validates requests against the tree and the outstanding proposals.
    pub prep: Prep,
    /// Toggles every half tick. It is true in the second half of a tick, when the next half-tick timer completes the tick.
    pub odd: bool,
    /// Sessions and when they expire.
    pub sessions: BTreeMap<SessionId, Tracked>,
    /// The SYNC requests that are waiting, keyed by the zxid whose commit they wait for. Each is stored as the server that
    /// asked, the session and the client's request number.
    pub pending_syncs: BTreeMap<Zxid, Vec<(ServerId, SessionId, i32)>>,
}

impl Leading {
    pub(super) fn new(id: ServerId, accepted: Epoch) -> Self {
        Self {
            phase: Phase::Discovery,
            announced: LiteMap::from_sorted_store_unchecked(vec![(id, accepted)]),
            epoch: None,
            epoch_on_disk: false,
            epoch_acks: BTreeSet::new(),
            epoch_agreed: false,
            epoch_agreed_on_disk: false,
            newleader_acks: BTreeSet::new(),
            learners: LiteMap::new(),
            outstanding: Ordered::new(),
            last_proposed: Zxid::ZERO,
            last_committed: Zxid::ZERO,
            prep: Prep::default(),
            odd: false,
            sessions: BTreeMap::new(),
            pending_syncs: BTreeMap::new(),
        }
    }

    /// Forgets the acks of a learner that reconnects. It will receive and acknowledge the outstanding
    /// proposals again.
    pub(super) fn forget_acks(&mut self, learner: ServerId) {
        for proposal in self.outstanding.values_mut() {
            proposal.acks.remove(&learner);
        }
    }
}

// --- leader ---

impl Peer {
    /// Turns a request into a transaction, assigns it a zxid and proposes it. For a client's request, `via`
    /// is the server that received it.
    ///
    /// Rule: Propose.
    /// Rule: Resign.
    pub(super) fn propose(
        &mut self,
        cx: &mut Cx<'_>,
        via: Option<ServerId>,
        caller: &Caller,
        request: &Request,
    ) {
        let guard = self.config.switches.on(Switch::RolloverGuard);
        let counter_max = self.config.counter_max;
        let new_list = self.check_reconfig(request);
        let may_be_local = self.accepts_as_local(caller.session, request);
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        if leading.phase != Phase::Broadcast {
            return;
        }
        let last = leading.last_proposed;
        let used_up = last.counter() >= counter_max;
        if used_up && guard {
            cx.out.decide(Decision::CounterUsedUp);
            self.leave(cx, LeaveReason::CounterUsedUp);
            return;
        }
        let zxid = if used_up {
            Zxid::new(Epoch(last.epoch().0 + 1), 0)
        } else {
            last.next()
        };
        let header = TxnHeader {
            session: caller.session,
            cxid: caller.cxid,
            zxid,
            time_ms: cx.wall_ms,
        };
        let context = context(
            leading,
            header,
            (via, caller),
            may_be_local,
            request,
            &self.config,
            self.rules,
        );
        let txn = match new_list {
            None => leading.prep.prepare(&self.db, context, request),
            Some(checked) => {
                let members = checked.map(|ensemble| Members {
                    ensemble,
                    version: zxid,
                });
                let members = members.as_ref().map_err(|error| *error);
                leading.prep.prepare_reconfig(&self.db, context, members)
            }
        };
        if let TxnBody::Error { code } = txn.body {
            let error = ErrorCode::from_code(code).unwrap_or(ErrorCode::SystemError);
            cx.out.decide(Decision::FailedRequest { zxid, error });
        }
        track(leading, via, &txn, cx.now, self.config.tick);
        let payload = codec::encode_txn(&txn);
        let record = Record::new(txn, payload);
        leading.last_proposed = zxid;
        self.note_members_in(cx, &record);
        let is_changing = self.membership.pending.is_some();
        let joint = is_changing.then(|| self.membership.clone());
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        leading.outstanding.insert(
            zxid,
            Outstanding {
                record: Arc::clone(&record),
                acks: BTreeSet::new(),
                joint,
            },
        );
        cx.out.push(Effect::Propose(Arc::clone(&record)));
        for (id, learner) in &mut leading.learners {
            if learner.forwarding && learner.participant {
                if learner.synced {
                    learner.unacked.push_back((zxid, cx.now));
                }
                cx.out.send(*id, Packet::Proposal(Arc::clone(&record)));
            }
        }
        self.log(cx, record, true);
    }

    /// An ack of a proposal arrived, or this server's own fsync finished.
    pub(super) fn on_ack(&mut self, cx: &mut Cx<'_>, from: ServerId, zxid: Zxid) {
        if zxid.is_epoch_start() && from != self.id {
            self.on_newleader_ack(cx, from, zxid);
            return;
        }
        let count_all = !self.config.switches.on(Switch::ObserversDoNotCount);
        let is_voter = self.membership.counts(from);
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        if let Some(learner) = leading.learners.get_mut(&from) {
            while learner.unacked.front().is_some_and(|(z, _)| *z <= zxid) {
                learner.unacked.pop_front();
            }
        }
        if zxid <= leading.last_committed {
            cx.out.decide(Decision::LateAck { from, zxid });
            return;
        }
        if let Some(proposal) = leading.outstanding.get_mut(&zxid)
            && (is_voter || count_all || proposal.joint.as_ref().is_some_and(|it| it.counts(from)))
        {
            proposal.acks.insert(from);
            self.try_to_commit(cx);
        }
    }

    /// Commits outstanding proposals in order, up to the first that lacks a quorum.
    ///
    /// Rule: Commit.
    fn try_to_commit(&mut self, cx: &mut Cx<'_>) {
        loop {
            // A leader that has handed over to a successor in a reconfiguration commits nothing more.
            let (RoleState::Leading(leading), None) = (&self.part, self.next_leader) else {
                return;
            };
            let Some((zxid, proposal)) = leading.outstanding.first() else {
                return;
            };
            let zxid = *zxid;
            let acks: Vec<ServerId> = proposal.acks.iter().copied().collect();
            if !self.may_carry_out(proposal, &acks) {
                return;
            }
            if self.config.protocol.has_leader() {
                cx.out.decide(Decision::QuorumOfAcks { zxid, acks });
            }
            self.commit_as_leader(cx, zxid);
        }
    }

    /// True if a write can be committed once these servers have acknowledged it.
    fn may_carry_out(&self, proposal: &Outstanding, have: &[ServerId]) -> bool {
        let is_enough = |list| quorum::may_commit(&self.config, list, have);
        match &proposal.joint {
            Some(joint) => joint.lists().all(is_enough),
            None => is_enough(self.ensemble()),
        }
    }

    /// Rule: Commit.
    fn commit_as_leader(&mut self, cx: &mut Cx<'_>, zxid: Zxid) {
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        let Some(proposal) = leading.outstanding.remove(&zxid) else {
            return;
        };
        let record = proposal.record;
        leading.last_committed = zxid;
        cx.out.push(Effect::Commit(zxid));
        let mut next_leader = None;
        if let TxnBody::Reconfig { .. } = record.txn.body {
            let acks: Vec<ServerId> = proposal.acks.into_iter().collect();
            next_leader = self.activate_as_leader(cx, &acks);
        }
        let RoleState::Leading(leading) = &self.part else {
            return;
        };
        for (id, learner) in leading.learners.iter().filter(|(_, l)| l.forwarding) {
            let packet = if learner.participant {
                Packet::Commit { zxid, next_leader }
            } else {
                Packet::Inform(Arc::clone(&record), next_leader)
            };
            cx.out.send(*id, packet);
        }
        self.apply_committed(cx, &record);
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        leading.prep.prune(zxid);
        if let TxnBody::CloseSession { .. } = record.txn.body {
            leading.sessions.remove(&record.txn.header.session);
        }
        for (server, session, cxid) in leading.pending_syncs.remove(&zxid).unwrap_or_default() {
            self.answer_sync(cx, server, session, cxid);
        }
        if self.config.protocol == Protocol::Gossip {
            self.spread(cx, &record);
        }
    }

    /// Every half tick, drops the learners that are silent or late with an ACK, and pings the others that have finished
    /// synchronising. Every second time, also steps down if no quorum remains.
    ///
    /// Rule: Ping.
    /// Rule: Resign.
    pub(super) fn on_half_tick(&mut self, cx: &mut Cx<'_>) {
        let half_tick = self.config.tick.divided_by(2);
        let (init_limit, sync_limit) = (self.init_limit(), self.sync_limit());
        let id = self.id;
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        cx.out.arm(Timer::HalfTick, half_tick);
        leading.odd = !leading.odd;
        let zxid = leading.last_proposed;
        let mut gone = Vec::new();
        for (learner_id, learner) in &leading.learners {
            let late = learner
                .unacked
                .front()
                .is_some_and(|(_, sent)| cx.now.since(*sent) > sync_limit);
            // The timeout is checked against the clock, so time that this leader spent paused also counts as the learner's
            // silence.
            let patience = match learner.synced {
                true => sync_limit,
                false => init_limit,
            };
            if cx.now.since(learner.heard) > patience {
                gone.push((*learner_id, LeaveReason::Silence));
            } else if late && learner.serving {
                gone.push((*learner_id, LeaveReason::SlowAck));
            } else if learner.synced {
                cx.out.send(*learner_id, Packet::Ping { zxid });
            }
        }
        for (learner, why) in gone {
            leading.learners.remove(&learner);
            cx.out.decide(Decision::DroppedLearner { learner, why });
            cx.out.push(Effect::Close(learner));
        }
        if leading.odd {
            return;
        }
        let there = |l: &LearnerState| l.synced || cx.now <= l.counts_until;
        let learners = leading.learners.iter();
        let voters = learners.filter(|(_, l)| l.participant && there(l));
        let present: Vec<ServerId> = voters.map(|(id, _)| *id).chain([id]).collect();
        // A proposal made during a reconfiguration still needs a quorum of the old list too. Without that quorum it would never
        // commit, so the leader must step down.
        let joint = leading
            .outstanding
            .first()
            .and_then(|(_, it)| it.joint.clone());
        let can_commit = |joint: Membership| {
            joint
                .lists()
                .all(|it| quorum::may_lead(&self.config, it, &present))
        };
        if !self.is_quorum(&present) || !joint.is_none_or(can_commit) {
            // If this leader has named a successor, its followers left because of the reconfiguration and did not fail.
            let why = self
                .next_leader
                .map_or(LeaveReason::NoQuorum, |_| LeaveReason::Reconfigured);
            self.leave(cx, why);
        }
    }

    /// Records that a learner is alive. Any packet from it counts.
    pub(super) fn heard_from(&mut self, now: Instant, from: ServerId) {
        if let RoleState::Leading(leading) = &mut self.part
            && let Some(learner) = leading.learners.get_mut(&from)
        {
            learner.heard = now;
        }
    }

    /// Proposes to delete unused containers and expired TTL nodes.
    pub(super) fn on_reaper(&mut self, cx: &mut Cx<'_>) {
        if !matches!(self.part, RoleState::Leading(_)) {
            return;
        }
        cx.out.arm(Timer::Reaper, REAPER_INTERVAL);
        for path in reapable(&self.db, cx.wall_ms) {
            let request = Request::DeleteContainer { path };
            self.propose(cx, None, &Caller::server(SessionId(0)), &request);
        }
    }
}

/// Checks the session of a request, and collects what is needed to turn it into a transaction.
fn context<'a>(
    leading: &mut Leading,
    header: TxnHeader,
    (via, caller): (Option<ServerId>, &'a Caller),
    may_be_local: bool,
    request: &Request,
    config: &Config,
    rules: TreeRules,
) -> PrepContext<'a> {
    let refused = match request {
        Request::CreateSession { .. } | Request::DeleteContainer { .. } => None,
        _ => match leading.sessions.get_mut(&header.session) {
            None => (!may_be_local).then_some(ErrorCode::SessionExpired),
            Some(tracked) => {
                tracked.owner = tracked.owner.or(via);
                tracked.refusal(via)
            }
        },
    };
    PrepContext {
        session: header.session,
        cxid: header.cxid,
        zxid: header.zxid,
        time_ms: header.time_ms,
        ids: &caller.ids,
        ttl_allowed: config.extended_types,
        enforce_quota: config.enforce_quota,
        refused,
        rules,
    }
}

/// The containers whose children have all been deleted, and the expired TTL nodes without children. A container that never
/// had a child is kept. ZooKeeper: `ContainerManager`.
fn reapable(db: &Database, wall_ms: i64) -> Vec<String> {
    let over = |path: &str| {
        db.tree
            .node(path)
            .is_some_and(|node| match node.stat.owner() {
                NodeOwner::Container => node.stat.cversion > 0 && node.children.is_empty(),
                NodeOwner::Ttl(ttl_ms) => {
                    node.children.is_empty() && wall_ms - node.stat.mtime > ttl_ms
                }
                _ => false,
            })
    };
    let candidates = db.tree.reapable().filter(|path| over(path));
    candidates.map(|path| path.to_string()).collect()
}

/// Updates the leader's session table for a proposed transaction.
fn track(leading: &mut Leading, via: Option<ServerId>, txn: &Txn, now: Instant, tick: Duration) {
    let session = txn.header.session;
    match txn.body {
        TxnBody::CreateSession { timeout_ms } => {
            let tracked = Tracked {
                owner: via,
                ..Tracked::new(timeout_ms, now, tick)
            };
            leading.sessions.insert(session, tracked);
        }
        TxnBody::CloseSession { .. } => {
            if let Some(tracked) = leading.sessions.get_mut(&session) {
                tracked.closing = true;
            }
        }
        _ => {}
    }
}

// --- learner ---

impl Peer {
    /// Handles a PROPOSAL during broadcast by queueing and logging it. A gap is not an error, since
    /// ZooKeeper only logs a warning.
    ///
    /// Rule: Log.
    pub(super) fn on_proposal(&mut self, cx: &mut Cx<'_>, record: Arc<Record>) {
        self.note_members_in(cx, &record);
        self.pend(&record);
        self.log(cx, record, true);
    }

    pub(super) fn pend(&mut self, record: &Arc<Record>) {
        if let RoleState::Learning(learning) = &mut self.part {
            learning.pending.push_back(Arc::clone(record));
        }
    }

    /// Tells the leader that a record is durable.
    pub(super) fn send_ack(&mut self, cx: &mut Cx<'_>, zxid: Zxid) {
        if let RoleState::Learning(learning) = &self.part {
            cx.out.send(learning.leader, Packet::Ack { zxid });
        }
    }

    /// Handles a COMMIT, which must match the oldest pending proposal. If none is pending, ZooKeeper only
    /// logs a warning.
    ///
    /// Rule: Apply.
    pub(super) fn on_commit(&mut self, cx: &mut Cx<'_>, zxid: Zxid) {
        let RoleState::Learning(learning) = &mut self.part else {
            return;
        };
        let head = learning.pending.front().map(|r| r.zxid());
        if head.is_some_and(|head| head != zxid) {
            cx.out.push(Effect::Halt(HaltReason::UnmatchedCommit {
                commit: zxid,
                pending: head,
            }));
            return;
        }
        if let Some(record) = learning.pending.pop_front() {
            self.commit_record(cx, &record);
        }
    }

    /// Handles INFORM, with which an observer receives a committed transaction. The observer logs and applies it, and sends
    /// no ACK.
    pub(super) fn on_inform(&mut self, cx: &mut Cx<'_>, record: Arc<Record>) {
        self.log(cx, Arc::clone(&record), false);
        self.commit_record(cx, &record);
    }

    /// Commits a record as a learner.
    pub(super) fn commit_record(&mut self, cx: &mut Cx<'_>, record: &Arc<Record>) {
        let zxid = record.zxid();
        if let RoleState::Learning(learning) = &mut self.part {
            learning.last_committed = zxid;
        }
        cx.out.push(Effect::Commit(zxid));
        self.apply_committed(cx, record);
    }
}
