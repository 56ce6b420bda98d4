//! Collects the facts from which the sentence for a move (simulation steps of one kind that are shown together) is written: who
//! acts, which writes are involved, and what the protocol decides.

use std::sync::Arc;

use super::folding::Detail;
use crate::facts::decisions;
use crate::facts::incidents::{FaultyMessage, LeadersCopy, StepFacts, VoteComparison};
use crate::facts::lists::{ListChange, ListsInStep};
use crate::words::caption;
use crate::words::rules::ComparedPromise;
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::protocol::zab::state::{Role, Status};
use zablab_sim::protocol::zab::{Packet, Phase};
use zablab_sim::protocol::{ClientPacket, Decision, Effect, ServerPacket};
use zablab_sim::world::{Actor, Cause, End, Message, Outcome, Payload, Step};
use zablab_store::base::{Instant, Order, ServerId};
use zablab_store::model::{Ensemble, Epoch, ErrorCode, Record, Request, TxnBody, Zxid};

/// The facts from which the sentence that describes a move is made.
#[derive(Clone, Debug, Default)]
pub(super) struct MoveFacts {
    pub(super) steps: usize,
    /// The move's first step, for sentences that describe a single event.
    pub(super) first: Option<Step>,
    /// The time of the last step.
    pub(super) until: Instant,
    pub(super) actors: Vec<End>,
    pub(super) senders: Vec<End>,
    /// The lowest and the highest zxid that the messages are about.
    pub(super) zxids: Option<(Zxid, Zxid)>,
    /// The last request that arrived, from a client or forwarded.
    pub(super) request: Option<Arc<Request>>,
    /// Whether the move has a request or a reply other than for a write, such as a read.
    pub(super) has_reads: bool,
    /// The last proposal.
    pub(super) proposed: Option<Arc<Record>>,
    /// The leader that assigned zxids in this move, with the first and last of them.
    pub(super) numbered: Option<(ServerId, Zxid, Zxid)>,
    /// The first and last write that a leader commits, and the number of ACKs for the last.
    pub(super) committed: Option<(Zxid, Zxid, usize)>,
    pub(super) elected: Option<ServerId>,
    pub(super) promises: Vec<ComparedPromise>,
    pub(super) established: Option<Epoch>,
    /// The leader, as known by the last server in this move that knew one.
    pub(super) leader: Option<ServerId>,
    /// The followers and observers in this move that were not serving clients yet. `serving` lists those that begin to serve.
    pub(super) learners: Vec<End>,
    pub(super) serving: Vec<End>,
    /// The clients that get a session in this move.
    pub(super) connected: Vec<End>,
    /// Whether any step is by a server that is not in broadcast yet.
    pub(super) catches_up: bool,
    /// Whether a server gives up on another because a timeout expired.
    pub(super) timed_out: bool,
    /// The member lists of the last server that acts in this move.
    pub(super) lists: Option<ListsInStep>,
    /// How the move changes a member list (proposed, activated or dropped), and that list. `changed` has the servers that make
    /// this change.
    pub(super) list_change: Option<(ListChange, Ensemble)>,
    pub(super) changed: Vec<End>,
    /// Whether a commit's quorum includes ACKs from servers that have been removed from the member list. That happens for a
    /// write that was proposed during the reconfiguration.
    pub(super) counts_old_members: bool,
    /// Whether this move was merged from moves of servers with different member lists.
    pub(super) spans_lists: bool,
    /// The leaders that assign zxids in this move. `committers` has the leaders that commit.
    pub(super) proposers: Vec<End>,
    pub(super) committers: Vec<End>,
    /// The successor that a leader designates when a reconfiguration removes that leader from the voters.
    pub(super) successor: Option<ServerId>,
    /// Whether a restore of all servers has ended since the last other fault and the last chapter.
    pub(super) follows_restore: bool,
    pub(super) detail: Detail,
    /// Whether a phase that must have a move begins in this one.
    pub(super) begins_phase: bool,
    /// Whether the move is in the part of the run that the reader has made.
    pub(super) is_unplanned: bool,
    /// Whether an earlier move there has told the same of other servers.
    pub(super) is_remainder: bool,
    /// Whether the move adds too little for a sentence, so that its steps join a neighbour.
    pub(super) is_minor: bool,
    /// Whether a server that starts has to skip a snapshot or drop a part of its log.
    pub(super) meets_damage: bool,
    /// The last write for which a client gets OK, with that client.
    pub(super) confirmed: Option<(End, Zxid)>,
    /// The number of watch notifications that arrive, and the clients that get them.
    pub(super) notifications: usize,
    pub(super) notified: Vec<End>,
    /// The steps in which the `connected` clients learn of their sessions.
    pub(super) confirmations: Vec<Step>,
    pub(super) closes_session: bool,
    /// The number of sessions whose end is proposed in the move, and their ephemeral znodes.
    pub(super) ended_sessions: usize,
    pub(super) ephemerals: Vec<String>,
    /// The servers that report to a leader after it has chosen its epoch in this move.
    pub(super) late_reports: Vec<End>,
    has_chosen_epoch: bool,
    /// The servers that give up their role, because a new member list requires that.
    pub(super) reconfigured: Vec<End>,
    /// Whether a server becomes the leader, and writes the snapshot with which that begins.
    pub(super) has_leaders_snapshot: bool,
    /// Whether the move is a leader's own fsync, and no PROPOSAL of that write has arrived yet.
    pub(super) precedes_proposal: bool,
    /// Whether a DIFF, TRUNC or SNAP arrives, and not only the writes that follow it.
    pub(super) begins_sync: bool,
    pub(super) broken_by: Option<FaultyMessage>,
    pub(super) has_incidents: bool,
    /// Whether the move has an incident that keeps it from being folded.
    pub(super) is_decisive: bool,
    /// Whether an earlier sentence has told the sending of the messages that arrive.
    pub(super) is_sending_told: bool,
    pub(super) vote_change: Option<VoteComparison>,
    pub(super) leaders_copy: Option<LeadersCopy>,
    /// The servers whose elections end, each with its choice.
    pub(super) choices: Vec<(End, ServerId)>,
    /// The first few steps in which a client's request or its reply arrives.
    pub(super) exchanges: Vec<Step>,
    /// In a folded loop, the number of attempts.
    pub(super) repeats: usize,
    /// The `actors` that take part in an election.
    pub(super) looking: Vec<End>,
    /// In an election, the groups of servers that can reach each other.
    pub(super) sides: Vec<Vec<ServerId>>,
    /// The servers that refuse a client, because it has seen a later zxid than they have.
    pub(super) refusers: Vec<End>,
    /// In a move of an incremental backup, the last zxid of its parent.
    pub(super) parent_end: Option<Zxid>,
    /// In a move of a restore, whether no server has an empty disk.
    pub(super) has_old_files: bool,
    /// The first and last record that is proposed, fsynced or applied.
    records: Option<(Zxid, Zxid)>,
    /// Whether any of the `records` only opens or closes a session. `has_data` is true if any of them does something else.
    has_sessions: bool,
    has_data: bool,
}

/// The writes that a move is about.
#[derive(Clone, Copy, Debug)]
pub(super) struct MoveWrites {
    pub(super) first: Zxid,
    pub(super) last: Zxid,
    /// Whether all of these writes only open or close sessions.
    pub(super) are_of_sessions: bool,
}

impl MoveWrites {
    pub(super) fn contains(self, zxid: Zxid) -> bool {
        (self.first..=self.last).contains(&zxid)
    }
}

impl MoveFacts {
    pub(super) fn add(&mut self, step: &Step) {
        self.steps += 1;
        self.until = self.until.max(step.at);
        self.first.get_or_insert_with(|| step.clone());
        note(&mut self.actors, step.actor.end());
        if step
            .before
            .iter()
            .chain(&step.after)
            .any(|it| it.role == Role::Looking)
        {
            note(&mut self.looking, step.actor.end());
        }
        match &step.cause {
            Cause::Delivered(message) => {
                self.add_message(message, step);
                if !matches!(message.payload, Payload::Peer(_)) && self.steps <= caption::NAMED_MAX
                {
                    self.exchanges.push(step.clone());
                }
            }
            Cause::Synced { records, .. } => records.iter().for_each(|it| self.add_record(it)),
            _ => {}
        }
        if let Some(before) = step.before.filter(|it| it.phase != Phase::Broadcast) {
            self.catches_up = true;
            if matches!(before.role, Role::Following | Role::Observing) {
                note(&mut self.learners, step.actor.end());
                if step.after.is_some_and(|it| it.phase == Phase::Broadcast) {
                    note(&mut self.serving, step.actor.end());
                }
            }
        }
        self.leader = step.after.and_then(|it| it.leader).or(self.leader);
        for outcome in &step.outcomes {
            match (outcome, step.actor) {
                (Outcome::Effect(Effect::Propose(record)), Actor::Server(leader)) => {
                    let first = self.numbered.map_or(record.zxid(), |(_, first, _)| first);
                    self.numbered = Some((leader, first, record.zxid()));
                    note(&mut self.proposers, step.actor.end());
                    self.add_proposal(record);
                    if let TxnBody::CloseSession { paths: Some(paths) } = &record.txn.body {
                        self.ended_sessions += 1;
                        self.ephemerals.extend_from_slice(paths);
                    }
                }
                (Outcome::Effect(Effect::Apply(record)), _) => self.add_record(record),
                (Outcome::Notified { .. }, _) => {
                    self.notifications += 1;
                    note(&mut self.notified, step.actor.end());
                }
                _ => {}
            }
        }
        for decision in decisions(step) {
            self.add_decision(decision, step);
        }
    }

    pub(super) fn add_known(&mut self, step: &Step, known: &StepFacts) {
        self.vote_change = known.vote_change;
        self.leaders_copy = known.leaders_copy;
        if let Some(lists) = &known.lists {
            self.add_lists(step, lists);
        }
    }

    fn add_lists(&mut self, step: &Step, lists: &ListsInStep) {
        self.lists = Some(lists.clone());
        let has_left = |id: &ServerId| !lists.after.active.ensemble.contains(*id);
        self.counts_old_members |= decisions(step).any(
            |it| matches!(it, Decision::QuorumOfAcks { acks, .. } if acks.iter().any(has_left)),
        );
        let Some(change) = lists.change() else {
            return;
        };
        let members = match change {
            ListChange::Noted => lists.after.change(),
            ListChange::Activated => Some(&*lists.after.active),
            ListChange::Dropped => lists.before.change(),
        };
        let own = members.map(|it| (change, it.ensemble.clone()));
        if self.list_change.is_none() || self.list_change == own {
            self.list_change = own;
            note(&mut self.changed, step.actor.end());
        }
    }

    fn add_message(&mut self, message: &Message, step: &Step) {
        if self.has_chosen_epoch && !self.senders.contains(&message.from) {
            note(&mut self.late_reports, Some(message.from));
        }
        note(&mut self.senders, Some(message.from));
        self.zxids = widened(self.zxids, message.payload.zxid().map(|it| (it, it)));
        match &message.payload {
            Payload::ToServer(ClientPacket::Request { request, .. })
            | Payload::Peer(Packet::Request { request, .. }) => {
                self.has_reads |= !request.is_write();
                self.request = Some(Arc::clone(request));
            }
            Payload::ToClient(ServerPacket::Reply { txn, reply, .. }) => {
                self.has_reads |= txn.is_none();
                if let Some(zxid) = txn.filter(|_| reply.outcome() == ErrorCode::Ok) {
                    self.confirmed = Some((message.to, zxid));
                }
            }
            Payload::ToClient(ServerPacket::Connected { timeout_ms, .. }) if *timeout_ms > 0 => {
                note(&mut self.connected, Some(message.to));
                self.confirmations.push(step.clone());
            }
            Payload::Peer(Packet::Proposal(record)) => self.add_proposal(record),
            Payload::Peer(Packet::Diff { .. } | Packet::Trunc { .. } | Packet::Snap { .. }) => {
                self.begins_sync = true
            }
            _ => {}
        }
    }

    fn add_proposal(&mut self, record: &Arc<Record>) {
        self.proposed = Some(Arc::clone(record));
        self.add_record(record);
    }

    fn add_record(&mut self, record: &Record) {
        self.records = widened(self.records, Some((record.zxid(), record.zxid())));
        self.closes_session |= matches!(record.txn.body, TxnBody::CloseSession { .. });
        // Closing a session that owns ephemeral znodes counts as a data change.
        match record.txn.body.is_of_session() && record.txn.body.paths().is_empty() {
            true => self.has_sessions = true,
            false => self.has_data = true,
        }
    }

    fn add_decision(&mut self, decision: &Decision, step: &Step) {
        match decision {
            Decision::QuorumOfAcks { zxid, acks } => {
                let first = self.committed.map_or(*zxid, |(first, ..)| first);
                self.committed = Some((first, *zxid, acks.len()));
                note(&mut self.committers, step.actor.end());
            }
            Decision::Elected { leader, .. } | Decision::JoinedEstablished { leader, .. } => {
                self.elected = Some(*leader);
                self.choices
                    .extend(step.actor.end().map(|it| (it, *leader)));
            }
            Decision::RefusedStaleServer { .. } => note(&mut self.refusers, step.actor.end()),
            Decision::SnapshotBegun { walk: false, .. } => {
                let leads = |status: Option<Status>| status.map(|it| it.role == Role::Leading);
                self.has_leaders_snapshot |=
                    (leads(step.before), leads(step.after)) == (Some(false), Some(true));
            }
            Decision::ProposedEpoch { .. } => self.has_chosen_epoch = true,
            Decision::WentLooking {
                why: LeaveReason::Reconfigured,
            } => note(&mut self.reconfigured, step.actor.end()),
            Decision::NamedSuccessor { successor } => self.successor = Some(*successor),
            Decision::Established { epoch, .. } => self.established = Some(*epoch),
            Decision::WentLooking { why } | Decision::DroppedLearner { why, .. } => {
                let has_waited = matches!(
                    why,
                    LeaveReason::Silence | LeaveReason::NoQuorum | LeaveReason::SlowAck
                );
                self.timed_out |= has_waited && matches!(step.cause, Cause::Timer(_));
            }
            _ => {}
        }
    }

    /// Whether the move leads to a lesson's chapter, and no teacher has chosen that one's picture.
    pub(super) fn is_plain_chapter(&self) -> bool {
        !self.is_unplanned && self.detail == Detail::Lesson
    }

    /// The writes that the move's messages, records and fsyncs are about.
    pub(super) fn writes(&self) -> Option<MoveWrites> {
        let (first, last) = widened(self.zxids, self.records)?;
        Some(MoveWrites {
            first,
            last,
            are_of_sessions: self.has_sessions && !self.has_data,
        })
    }

    pub(super) fn is_at_clients(&self) -> bool {
        self.actors.iter().all(|it| matches!(it, End::Client(_)))
    }

    /// Whether a write to the tree is proposed, committed or notified in the move.
    pub(super) const fn changes_data(&self) -> bool {
        self.has_data && (self.numbered.is_some() || self.committed.is_some())
            || self.notifications > 0
    }

    /// Whether the move happens before the first write, when there is nothing to catch up on.
    pub(super) fn is_of_first_epoch(&self) -> bool {
        let status = self.first.as_ref().and_then(|it| it.after);
        status.is_some_and(|it| it.accepted <= Epoch(1) && it.logged.counter() == 0)
            && self.records.is_none()
    }

    /// Whether both moves have the same actors, senders and number of ACKs, and do the same to the member lists.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        let commits = |it: &Self| it.committed.map(|(.., acks)| acks);
        self.actors == other.actors
            && self.senders == other.senders
            && commits(self) == commits(other)
            && self.list_change == other.list_change
    }

    /// Adds the facts of a later move.
    pub(super) fn append(&mut self, later: &Self) {
        self.steps += later.steps;
        self.until = self.until.max(later.until);
        for end in &later.senders {
            let is_late = self.has_chosen_epoch || later.late_reports.contains(end);
            if is_late && !self.senders.contains(end) {
                note(&mut self.late_reports, Some(*end));
            }
        }
        self.has_chosen_epoch |= later.has_chosen_epoch;
        self.ended_sessions += later.ended_sessions;
        self.ephemerals.extend_from_slice(&later.ephemerals);
        for (ends, more) in [
            (&mut self.actors, &later.actors),
            (&mut self.senders, &later.senders),
            (&mut self.learners, &later.learners),
            (&mut self.serving, &later.serving),
            (&mut self.connected, &later.connected),
            (&mut self.proposers, &later.proposers),
            (&mut self.committers, &later.committers),
            (&mut self.refusers, &later.refusers),
            (&mut self.looking, &later.looking),
            (&mut self.notified, &later.notified),
        ] {
            more.iter().for_each(|end| note(ends, Some(*end)));
        }
        self.zxids = widened(self.zxids, later.zxids);
        self.records = widened(self.records, later.records);
        if let Some((first, last, acks)) = later.committed {
            self.committed = Some((self.committed.map_or(first, |it| it.0), last, acks));
        }
        if let Some((leader, first, last)) = later.numbered {
            self.numbered = Some((leader, self.numbered.map_or(first, |it| it.1), last));
            self.proposed.clone_from(&later.proposed);
        }
        self.elected = later.elected.or(self.elected);
        self.has_leaders_snapshot |= later.has_leaders_snapshot;
        let differ = |(own, other): (&ListsInStep, &ListsInStep)| {
            own.after.active.ensemble != other.after.active.ensemble
        };
        self.spans_lists |= later.spans_lists
            || self
                .lists
                .as_ref()
                .zip(later.lists.as_ref())
                .is_some_and(differ);
        self.lists = self.lists.take().or_else(|| later.lists.clone());
        if self.established.is_none() {
            self.established = later.established;
            // If the later move is by servers with a different member list, they may have a different leader. Keep the leader
            // that this move's followers and observers are synchronising with.
            let is_aside = self.spans_lists && !self.learners.is_empty() && !later.catches_up;
            self.leader = later.leader.filter(|_| !is_aside).or(self.leader);
        }
        if self.sides.is_empty() {
            self.sides.clone_from(&later.sides);
        }
        self.choices.extend(&later.choices);
        self.notifications += later.notifications;
        self.confirmed = later.confirmed.or(self.confirmed);
        self.confirmations.extend_from_slice(&later.confirmations);
        self.has_incidents |= later.has_incidents;
        self.is_decisive |= later.is_decisive;
        self.begins_phase |= later.begins_phase;
        self.has_sessions |= later.has_sessions;
        self.has_data |= later.has_data;
    }
}

fn widened(one: Option<(Zxid, Zxid)>, other: Option<(Zxid, Zxid)>) -> Option<(Zxid, Zxid)> {
    match (one, other) {
        (Some(one), Some(other)) => Some((one.0.min(other.0), one.1.max(other.1))),
        _ => one.or(other),
    }
}

fn note(ends: &mut Vec<End>, end: Option<End>) {
    if let Some(end) = end.filter(|it| !ends.contains(it)) {
        ends.push(end);
        ends.order();
    }
}
