//! Dynamic reconfiguration: the member list is changed by a transaction that both the old and the new members agree on.
//!
//! ```text
//!   leader                                        follower
//!      │ ────────── PROPOSAL (the new list) ───────► │   both note the list as pending
//!      │ ◄──────── ACK ───────────────────────────── │
//!      │   a quorum of each list: it becomes active  │
//!      │ ────────── COMMITANDACTIVATE next leader ─► │   it becomes active
//! ```
//! If the change gives a server another leader or another role, the server switches without an election. If the leader fails before
//! the commit and the next leader has seen the proposal, that leader completes the change, which needs a quorum of both lists. A
//! server that missed a change learns the new list from the election notifications of the others.
//!
//! One deliberate difference: a learner that joins an established leader while a change is pending keeps that change pending.
//! ZooKeeper activates it at UPTODATE, although it is not committed yet.
//!
//! In ZooKeeper: `PrepRequestProcessor`, `Leader.tryToCommit`, `QuorumPeer.processReconfig`.

use std::sync::Arc;

use super::election::Vote;
use super::packet::Packet;
use super::peer::{Cx, Peer, RoleState};
use super::state::Role;
use crate::protocol::decision::{Decision, LeaveReason};
use crate::protocol::machine::Effect;
use crate::protocol::membership::Membership;
use zablab_store::base::ServerId;
use zablab_store::model::{Ensemble, Epoch, ErrorCode, Members, Record, Request, TxnBody, Zxid};

/// A reconfiguration must keep at least this many voters, as in ZooKeeper with its default `standaloneEnabled=true`.
const VOTERS_MIN: usize = 2;

// --- every role ---

impl Peer {
    /// Notes the list in a proposed `reconfig` as pending. This happens before the record is logged, so a server never
    /// acknowledges a change that it could forget.
    pub(super) fn note_members_in(&mut self, cx: &mut Cx<'_>, record: &Record) {
        if let TxnBody::Reconfig {
            data: Some(data), ..
        } = &record.txn.body
            && self.config.reconfig
            && let Some(members) = Members::parse(data)
            && members.version > self.membership.active.version
            && self.config.has_room_for(&members.ensemble)
        {
            self.set_pending(cx, Some(Arc::new(members)));
        }
    }

    fn set_pending(&mut self, cx: &mut Cx<'_>, pending: Option<Arc<Members>>) {
        let decision = match (pending.clone(), self.membership.pending.clone()) {
            (Some(members), old) if old != pending => Decision::NotedMembers { members },
            (None, Some(members)) => Decision::DroppedMembers { members },
            _ => return,
        };
        self.membership.pending = pending;
        cx.out.push(Effect::SaveMembers(self.membership.clone()));
        cx.out.decide(decision);
    }

    /// Makes `members` the active list, unless the active list has the same or a higher version.
    fn activate(&mut self, cx: &mut Cx<'_>, members: Arc<Members>, from_vote: Option<ServerId>) {
        if members.version <= self.membership.active.version {
            return;
        }
        self.membership
            .pending
            .take_if(|it| it.version <= members.version);
        self.membership.active = Arc::clone(&members);
        self.show_members();
        cx.out.push(Effect::SaveMembers(self.membership.clone()));
        cx.out
            .decide(Decision::ActivatedMembers { members, from_vote });
    }

    /// Puts the active list into `/zookeeper/config`, where clients can read it.
    pub(super) fn show_members(&mut self) {
        if self.config.reconfig {
            self.db.show_members(&self.membership.active);
        }
    }

    /// Handles the member list in an election notification. A looking server adopts the list if it is newer than its own. If that
    /// changes the members, the votes counted so far are invalid, so the server restarts the election and returns true.
    pub(super) fn restarts_election_with(
        &mut self,
        cx: &mut Cx<'_>,
        from: ServerId,
        members: Arc<Members>,
    ) -> bool {
        if self.announced_role() != Role::Looking
            || members.version <= self.membership.active.version
        {
            return false;
        }
        let restarts = members.ensemble != *self.ensemble() && self.election.is_some();
        self.activate(cx, members, Some(from));
        if restarts {
            self.restart_election(cx);
        }
        restarts
    }

    /// Leads or follows without an election, because a reconfiguration has named `leader` as the next leader.
    pub(super) fn skip_election(&mut self, cx: &mut Cx<'_>, leader: ServerId) {
        cx.out.decide(Decision::SkippedElection { leader });
        let vote = Vote {
            leader,
            zxid: self.membership.active.version,
            peer_epoch: self.current,
        };
        self.take_role(cx, vote);
    }
}

// --- leader ---

impl Peer {
    /// The member list that a `reconfig` request asks for, or the error that rejects it. Returns `None` for any other request, or
    /// if reconfiguration is off.
    pub(super) fn check_reconfig(&self, request: &Request) -> Option<Result<Ensemble, ErrorCode>> {
        (request.is_reconfig() && self.config.reconfig).then(|| self.new_list(request))
    }

    /// Validates a `reconfig` and computes the new list. The checks run in ZooKeeper's order, so that the error is the same if
    /// several fail.
    fn new_list(&self, request: &Request) -> Result<Ensemble, ErrorCode> {
        let active = &self.membership.active;
        let change = match request {
            Request::ChangeMembers(change) => Arc::clone(change),
            _ => Arc::default(),
        };
        let (RoleState::Leading(leading), false) = (&self.part, self.is_standalone()) else {
            return Err(ErrorCode::Unimplemented);
        };
        if self.membership.pending.is_some() {
            return Err(ErrorCode::ReconfigInProgress);
        }
        if change.version.is_some_and(|it| it != active.version) {
            return Err(ErrorCode::BadVersion);
        }
        let list = change.applied_to(&active.ensemble);
        let list = list.filter(|it| it.voters.len() >= VOTERS_MIN && self.config.has_room_for(it));
        let list = list.ok_or(ErrorCode::BadArguments)?;
        let learners = leading.learners.iter();
        let followers = learners.filter(|(_, it)| it.participant && it.forwarding);
        match list.is_quorum(followers.map(|(id, _)| *id).chain([self.id])) {
            true => Ok(list),
            false => Err(ErrorCode::NewConfigNoQuorum),
        }
    }

    /// Proposes a first version number for the member list from `zoo.cfg`, which starts at version zero. The learners
    /// acknowledge it together with NEWLEADER. This is needed because a server that is waiting to be added has its own list
    /// of version zero, and the ensemble's list must count as newer (ZOOKEEPER-1783).
    pub(super) fn propose_first_version(&mut self, cx: &mut Cx<'_>, epoch: Epoch) {
        let Membership { active, pending } = &self.membership;
        if self.config.reconfig && active.version == Zxid::ZERO && pending.is_none() {
            let members = Members {
                ensemble: active.ensemble.clone(),
                version: Zxid::new(epoch, 0),
            };
            self.set_pending(cx, Some(Arc::new(members)));
        }
    }

    /// Activates the pending list, which the servers in `acks` have acknowledged, and returns the server that leads from now
    /// on. Returns `None` if no list is pending, or if neither this server nor any in `acks` is a voter in it.
    pub(super) fn activate_as_leader(
        &mut self,
        cx: &mut Cx<'_>,
        acks: &[ServerId],
    ) -> Option<ServerId> {
        let members = self.membership.pending.clone()?;
        self.activate(cx, members, None);
        if self.ensemble().is_voter(self.id) {
            return Some(self.id);
        }
        let successor = self.successor_among(acks)?;
        cx.out.decide(Decision::NamedSuccessor { successor });
        self.next_leader = Some(successor);
        Some(successor)
    }

    /// Chooses the next leader among the servers in `acks`: the voter of the new list that has acknowledged the most
    /// outstanding proposals, so that few of them are lost. The lowest id wins a tie. ZooKeeper:
    /// `Leader.getDesignatedLeader`.
    fn successor_among(&self, acks: &[ServerId]) -> Option<ServerId> {
        let RoleState::Leading(leading) = &self.part else {
            return None;
        };
        let later = || leading.outstanding.values();
        let acknowledged = |id: &ServerId| later().take_while(|it| it.acks.contains(id)).count();
        let candidates = acks
            .iter()
            .copied()
            .filter(|id| self.ensemble().is_voter(*id));
        candidates.rev().max_by_key(acknowledged)
    }
}

// --- learner ---

impl Peer {
    /// Handles COMMITANDACTIVATE or INFORMANDACTIVATE. `commit` is the same packet without the activation.
    pub(super) fn on_activation(&mut self, cx: &mut Cx<'_>, commit: Packet, leader: ServerId) {
        let pending = self.membership.pending.clone();
        if let Some(members) = pending.filter(|it| Some(it.version) == commit.zxid()) {
            self.activate(cx, members, None);
        }
        if self.keeps_role() {
            return self.on_leader_packet(cx, commit);
        }
        // Disconnect the clients before the commit. A real server that changes its role usually shuts down before it has sent the
        // reply, so the client that requested the `reconfig` does not learn the outcome.
        self.close_clients(cx);
        self.on_leader_packet(cx, commit);
        self.next_leader = Some(leader);
        self.leave(cx, LeaveReason::Reconfigured);
    }

    /// Adopts the leader's active and pending member lists, which came with NEWLEADER. A pending list that only this server has
    /// seen is dropped, as is the proposal that carried it.
    pub(super) fn adopt_members_of_leader(&mut self, cx: &mut Cx<'_>, theirs: Membership) {
        self.activate(cx, theirs.active, None);
        let active = self.membership.active.version;
        self.set_pending(cx, theirs.pending.filter(|it| it.version > active));
        self.leave_unless_role_is_kept(cx);
    }

    /// At UPTODATE, activates a member list that was pending when this epoch began. The leader is established by then, so quorums
    /// of both the old and the new list have agreed to it.
    pub(super) fn activate_recovered_members(&mut self, cx: &mut Cx<'_>) {
        if let (RoleState::Learning(learning), Some(members)) =
            (&self.part, &self.membership.pending)
            && members.version <= Zxid::new(learning.epoch, 0)
        {
            self.activate(cx, Arc::clone(members), None);
            self.leave_unless_role_is_kept(cx);
        }
    }

    fn leave_unless_role_is_kept(&mut self, cx: &mut Cx<'_>) {
        if !self.keeps_role() {
            self.leave(cx, LeaveReason::Reconfigured);
        }
    }

    /// True if, in the active list, this learner's leader is still a voter and the learner keeps its role (follower or observer).
    fn keeps_role(&self) -> bool {
        let list = self.ensemble();
        let is_observer = list.observers.contains(&self.id);
        matches!(&self.part, RoleState::Learning(it) if list.is_voter(it.leader) && it.observer == is_observer)
    }
}
