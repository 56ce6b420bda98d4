//! Reads from each step of a run what a chart draws of it. `placing` then finds the columns.

use std::collections::BTreeMap;
use std::sync::Arc;

use litemap::LiteMap;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::state;
use zablab_sim::protocol::{ClientPacket, Decision, Effect, ServerPacket};
use zablab_sim::world::client::{Client, ClientState};
use zablab_sim::world::{
    Actor, Cause, End, Host, Invocation, Message, Outcome, Payload, Step, World,
};
use zablab_store::base::{ClientId, ServerId, StepId};
use zablab_store::model::{Record, ReplyBody, Request, TxnBody, Zxid};

use super::history::History;
use super::model::{
    Action, Decided, Detail, Freshness, Lane, LaneLook, Quorum, SignKind, Subject, ValueAge,
    ZnodeValue,
};
use super::subjects;
use crate::facts::incidents::{Incident, MessageFault, is_stale_reply};
use crate::facts::members::quorum;
use crate::facts::servers::cover;
use crate::facts::votes::VoteComparison;
use crate::facts::writes::Writes;
use crate::facts::{commits, decisions};
use crate::stage::draw::StageIcon;
use crate::stage::facts::reader;
use crate::stage::facts::sends::{is_vote, is_worth_drawing};
use crate::stage::facts::state::ShownRole;
use crate::stage::facts::transfer;
use crate::telling::moves::acts;
use crate::words::value;

#[derive(Clone, Debug)]
pub(super) enum Event {
    Sends(Arc<Message>),
    Arrives(Arrival),
    /// A vote arrives that is drawn only if its move has nothing else to show.
    IdleVote(Arc<Message>),
    Held(Arc<Message>, MessageFault),
    Lost(Arc<Message>),
    /// Something happens that needs a column, on this lane if it is of one.
    Acts(Option<Lane>, Subject, Detail),
    /// The sign goes where the lane's last event is.
    Shows(Lane, SignKind),
    Becomes(Lane, LaneLook),
    Sides(Vec<Vec<ServerId>>),
    Calls(ClientId, u32, Arc<Invocation>),
    Ends(Ending),
    Copies(Lane, Lane, Action, Detail),
}

#[derive(Clone, Debug)]
pub(super) struct Arrival {
    pub(super) message: Arc<Message>,
    pub(super) subject: Subject,
    pub(super) detail: Detail,
    pub(super) weight: ArrivalWeight,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ArrivalWeight {
    Usual,
    Minor,
    /// The message is one of the records behind a DIFF, TRUNC or SNAP, and shares its arrow.
    Cargo,
}

#[derive(Clone, Debug)]
pub(super) struct Ending {
    pub(super) client: ClientId,
    pub(super) entry: u32,
    pub(super) answered: Arc<Invocation>,
    pub(super) freshness: Freshness,
    /// The client and entry of a write that had returned before the call, and that the answer
    /// lacks.
    pub(super) missed: Option<(ClientId, u32)>,
}

#[derive(Default)]
struct ServerNotes {
    vote: Option<Vote>,
    /// The last vote from each peer, if it has not been drawn.
    undrawn: Vec<Arc<Message>>,
    /// The word of the packet that began the catch-up, until NEWLEADER arrives.
    catch_up: Option<&'static str>,
    /// The newest record that no fsync has covered.
    unforced: Option<Zxid>,
    /// The step in which UPTODATE arrived. The ACK that answers it has no effect.
    up_to_date: Option<StepId>,
}

/// What has to be remembered between steps to tell what each one changes.
pub(super) struct EventReader {
    servers: LiteMap<ServerId, ServerNotes>,
    looks: LiteMap<Lane, LaneLook>,
    /// The length of each client's history.
    calls: LiteMap<ClientId, usize>,
    cuts: Vec<(End, End)>,
    /// The messages that a fault has hit, by their ids, until they arrive.
    held: BTreeMap<u64, Arc<Message>>,
    history: History,
    events: Vec<Event>,
}

impl EventReader {
    /// Also returns the events that describe `world`, the state before the first step.
    pub(super) fn new(world: &World) -> (Self, Vec<Event>) {
        let mut reader = Self {
            servers: LiteMap::new(),
            looks: LiteMap::new(),
            calls: LiteMap::new(),
            cuts: world.cuts().collect(),
            held: BTreeMap::new(),
            history: History::default(),
            events: vec![Event::Sides(cover::groups(world))],
        };
        for host in world.hosts() {
            let notes = reader.server(host.id);
            notes.unforced = world.unforced(host.id).map(|(_, last)| last);
            notes.vote = vote_of(host);
        }
        for client in world.clients() {
            reader.calls.insert(client.id, client.history.len());
        }
        reader.note_looks(None, world);
        let events = std::mem::take(&mut reader.events);
        (reader, events)
    }

    fn server(&mut self, id: ServerId) -> &mut ServerNotes {
        self.servers.entry(id).or_default()
    }

    /// The events of the step that led to the world of `writes`, in their order.
    pub(super) fn read(
        &mut self,
        step: &Step,
        incidents: &[Incident],
        writes: &Writes<'_>,
    ) -> Vec<Event> {
        let world = writes.world();
        let actor = acts(step, world);
        self.note_cause(step, world);
        if let Actor::Server(id) = step.actor {
            self.note_election(id, step, world);
        }
        // A recipe makes its next call after a request has ended. But a call in a session that has
        // expired ends in its own step.
        let (earlier, own): (Vec<_>, Vec<_>) = endings(step).partition(|(client, entry, _)| {
            self.calls
                .get(client)
                .is_some_and(|it| (*entry as usize) < *it)
        });

        self.note_endings(earlier, step, writes);
        let is_command = matches!(step.cause, Cause::Command(_));
        for client in world.clients() {
            if is_command || actor == Actor::Client(client.id) {
                self.note_calls(client, step);
            }
        }
        self.note_endings(own, step, writes);
        self.note_outcomes(step, incidents, writes);
        if let Some((server, backup, cargo)) = transfer::cargo(step) {
            let (server, detail) = (Lane::Server(server), Detail::Files(backup, cargo.clone()));
            self.events.push(match cargo.is_back() {
                true => Event::Copies(Lane::Vault, server, Action::Restore, detail),
                false => Event::Copies(server, Lane::Vault, Action::Backup, detail),
            });
        }
        let has_died = |it: &Outcome| matches!(it, Outcome::Died { .. });
        let is_global = actor == Actor::World || step.outcomes.iter().any(has_died);
        self.note_looks(actor.end().filter(|_| !is_global).map(Lane::from), world);
        if is_global || is_command {
            self.note_cuts(world);
        }
        // A fault comes before the losses that it causes.
        for outcome in &step.outcomes {
            if let Outcome::Lost(message) = outcome
                && self.has_fate_drawn(message)
            {
                self.events.push(Event::Lost(Arc::clone(message)));
            }
        }
        if let Cause::Delivered(message) = &step.cause {
            self.held.remove(&message.id);
        }
        if is_global {
            self.note_unread(world);
        }
        std::mem::take(&mut self.events)
    }

    /// What a frozen server has not read is lost when it stops, although no outcome says so.
    fn note_unread(&mut self, world: &World) {
        let unread = self.held.extract_if(.., |id, message| {
            matches!(message.to, End::Server(to) if !world.host(to).is_up())
                && !world.in_flight().any(|it| it.id == *id)
        });
        self.events.extend(unread.map(|(_, it)| Event::Lost(it)));
    }

    /// Votes and CONNECTs are repeated until one gets through, so the loss of one matters only if a
    /// fault was aimed at it.
    fn has_fate_drawn(&self, message: &Message) -> bool {
        let is_repeated = matches!(message.payload.word(), "notification" | "connect");
        self.held.contains_key(&message.id) || is_worth_drawing(message) && !is_repeated
    }

    fn note_cause(&mut self, step: &Step, world: &World) {
        let lane = step.actor.end().map(Lane::from);
        match &step.cause {
            Cause::Delivered(message) if !is_vote(message) => {
                self.note_arrival(message, step, world);
            }
            Cause::Dropped(message) if self.has_fate_drawn(message) => {
                self.events.push(Event::Lost(Arc::clone(message)));
            }
            Cause::Synced { records, .. } => {
                let (Some(lane @ Lane::Server(id)), Some(first), Some(last)) =
                    (lane, records.first(), records.last())
                else {
                    return;
                };
                let (first, last) = (first.zxid(), last.zxid());
                self.server(id).unforced.take_if(|it| *it <= last);
                let detail = Detail::Zxids(first, last);
                self.events.extend([
                    Event::Acts(Some(lane), Subject::Fsync, detail),
                    Event::Shows(lane, SignKind::Records(first, last)),
                ]);
            }
            Cause::Command(command) => {
                if let Some((action, server, detail)) = subjects::of_command(command) {
                    self.act(server.map(Lane::Server), action, detail);
                }
            }
            _ => {}
        }
    }

    fn act(&mut self, lane: Option<Lane>, action: Action, detail: Detail) {
        let detail = match (detail, lane) {
            (Detail::None, Some(lane)) => Detail::Lanes(vec![lane]),
            (detail, _) => detail,
        };
        let subject = Subject::Action(action);
        self.events.push(Event::Acts(lane, subject, detail));
        if let Some((lane, (icon, hue))) = lane.zip(action.icon()) {
            let sign = SignKind::Icon(icon, hue);
            self.events.push(Event::Shows(lane, sign));
        }
    }

    fn note_arrival(&mut self, message: &Arc<Message>, step: &Step, world: &World) {
        let word = message.payload.word();
        let is_turned_away = |id| {
            let peer = world.host(id).process.as_ref();
            word == "connect"
                && peer.is_none_or(|it| {
                    it.status().phase != state::Phase::Broadcast && !it.is_read_only()
                })
        };
        let answers_up_to_date = |id| {
            self.servers
                .get(&id)
                .is_some_and(|it| it.up_to_date == Some(message.step))
        };
        let is_noise = !is_worth_drawing(message)
            || word == "ack" && matches!(message.from, End::Server(id) if answers_up_to_date(id))
            || matches!(message.to, End::Server(id) if is_turned_away(id));
        if is_noise && !self.held.contains_key(&message.id) {
            return;
        }
        let (mut subject, detail) = subjects::of_message(message);
        let is_late = decisions(step).any(|it| matches!(it, Decision::LateAck { .. }));
        let mut weight = match is_late {
            true => ArrivalWeight::Minor,
            false => ArrivalWeight::Usual,
        };
        if let End::Server(id) = message.to {
            let notes = self.server(id);
            if word == "uptodate" {
                notes.up_to_date = Some(step.id);
            }
            let catch_up = &mut notes.catch_up;
            match (word, *catch_up) {
                ("diff" | "trunc" | "snap", _) => *catch_up = Some(word),
                ("proposal" | "commit" | "inform", Some(first)) => {
                    (subject, weight) = (Subject::Packet(first), ArrivalWeight::Cargo);
                }
                _ => *catch_up = None,
            }
        }
        self.events.push(Event::Arrives(Arrival {
            message: Arc::clone(message),
            subject,
            detail,
            weight,
        }));
    }

    /// An election shows each server's vote, and only the votes that change one or decide.
    fn note_election(&mut self, id: ServerId, step: &Step, world: &World) {
        let (lane, vote) = (Lane::Server(id), vote_of(world.host(id)));
        let earlier = std::mem::replace(&mut self.server(id).vote, vote);
        let changed = vote.filter(|it| earlier.map(|it| it.leader) != Some(it.leader));
        let arrived = match &step.cause {
            Cause::Delivered(it) if is_vote(it) => Some(it),
            _ => None,
        };
        let begins_round = decisions(step).any(|it| {
            matches!(
                it,
                Decision::StartedRound { .. } | Decision::JoinedRound { .. }
            )
        });
        if begins_round {
            self.server(id).undrawn.clear();
        }
        match arrived {
            Some(message) if changed.is_some() || self.held.contains_key(&message.id) => {
                let compared = changed.zip(earlier);
                let compared = compared.map(|(a, b)| VoteComparison::of(a, b, world.config()));
                let reason = compared.filter(|it| it.holds()).map(|it| it.by);
                self.events.push(Event::Arrives(Arrival {
                    message: Arc::clone(message),
                    subject: subjects::of_message(message).0,
                    detail: reason.map_or(Detail::None, Detail::Reason),
                    weight: ArrivalWeight::Usual,
                }));
            }
            Some(message) => {
                let undrawn = &mut self.server(id).undrawn;
                undrawn.retain(|it| it.from != message.from);
                undrawn.push(Arc::clone(message));
                self.events.push(Event::IdleVote(Arc::clone(message)));
            }
            None if changed.is_some() || begins_round => {
                let has_timed_out = matches!(step.cause, Cause::Timer(_));
                let subject = match step.cause {
                    Cause::Boot => Subject::Action(Action::Start),
                    _ => Subject::Looking { has_timed_out },
                };
                let event = Event::Acts(Some(lane), subject, Detail::None);
                self.events.push(event);
            }
            None => {}
        }
        if let Some(vote) = changed.or(vote.filter(|_| begins_round && arrived.is_none())) {
            let sign = SignKind::Vote(vote.leader);
            self.events.push(Event::Shows(lane, sign));
        }
        for decision in decisions(step) {
            match decision {
                Decision::QuorumOfVotes { vote } if vote.leader == id => {
                    self.draw_votes(id, Subject::Quorum(id), id);
                    let peer = world.host(id).process.as_ref();
                    let ballot = peer.and_then(reader::ballot);
                    let count = ballot.map(|it| count(&it.agreeing, id, world));
                    self.show_quorum(id, Decided::Votes, count);
                }
                Decision::JoinedEstablished { leader, .. } => {
                    self.draw_votes(id, Subject::Leads(*leader), *leader);
                }
                Decision::Elected { leader, .. } | Decision::SkippedElection { leader } => {
                    if arrived.is_some() && *leader != id {
                        self.draw_votes(id, Subject::Leads(*leader), *leader);
                    }
                    let subject = Subject::Elected(*leader);
                    let event = Event::Acts(Some(lane), subject, Detail::None);
                    self.events.push(event);
                    if *leader == id {
                        self.events.push(Event::Shows(lane, SignKind::Crown));
                    }
                }
                _ => {}
            }
        }
    }

    /// Draws the votes for `candidate` that a server has collected, now that they decide something.
    fn draw_votes(&mut self, id: ServerId, subject: Subject, candidate: ServerId) {
        let mut votes = std::mem::take(&mut self.server(id).undrawn);
        votes.retain(|it| subjects::candidate(it) == Some(candidate));
        if votes.is_empty() {
            let event = Event::Acts(Some(Lane::Server(id)), subject, Detail::None);
            self.events.push(event);
        }
        self.events.extend(votes.into_iter().map(|message| {
            Event::Arrives(Arrival {
                message,
                subject,
                detail: Detail::None,
                weight: ArrivalWeight::Usual,
            })
        }));
    }

    fn show_quorum(&mut self, id: ServerId, of: Decided, count: Option<(usize, usize)>) {
        let sign = SignKind::Quorum(Quorum { of, count });
        self.events.push(Event::Shows(Lane::Server(id), sign));
    }

    fn note_endings(&mut self, all: Vec<(ClientId, u32, bool)>, step: &Step, writes: &Writes<'_>) {
        for (client, entry, is_answered) in all {
            if !is_answered {
                let lane = Some(Lane::Client(client));
                self.events
                    .push(Event::Acts(lane, Subject::NoAnswer, Detail::None));
            }
            let ending = self.history.ending(client, entry, step, writes);
            self.events.extend(ending.map(Event::Ends));
        }
    }

    fn note_calls(&mut self, client: &Client, step: &Step) {
        let known = self.calls.insert(client.id, client.history.len());
        for index in known.unwrap_or(0)..client.history.len() {
            let (entry, asked) = (index as u32, Arc::clone(&client.history[index]));
            self.history.note_call(client.id, entry, step.id);
            self.events.push(Event::Calls(client.id, entry, asked));
        }
    }

    fn note_outcomes(&mut self, step: &Step, incidents: &[Incident], writes: &Writes<'_>) {
        let world = writes.world();
        let mut applied = step.outcomes.iter().enumerate().rev();
        let applied = applied.find_map(|(index, it)| match it {
            Outcome::Effect(Effect::Apply(record)) => Some((index, applied_value(record)?)),
            _ => None,
        });
        // The messages of a step leave behind all its signs.
        let mut sends = Vec::new();
        for (index, outcome) in step.outcomes.iter().enumerate() {
            match (outcome, step.actor) {
                (Outcome::Sent(message) | Outcome::Lost(message), _) if message.step == step.id => {
                    self.show_outdated_value(message, step, writes);
                    sends.push(Event::Sends(Arc::clone(message)));
                }
                (Outcome::Struck { message, .. }, _) => {
                    _ = self.held.insert(message.id, Arc::clone(message))
                }
                (
                    Outcome::Stored {
                        client, accepted, ..
                    },
                    _,
                ) => {
                    let lane = Lane::Client(*client);
                    self.act(Some(lane), Action::Store, Detail::None);
                    let sign = match accepted {
                        true => SignKind::Icon(StageIcon::Tick, "hue-committed"),
                        false => SignKind::Icon(StageIcon::Cross, "hue-loss"),
                    };
                    self.events.push(Event::Shows(lane, sign));
                }
                (Outcome::Effect(effect), Actor::Server(id)) => {
                    self.note_effect(id, effect, step, world);
                    if let Some((_, value)) = applied.as_ref().filter(|(at, _)| *at == index) {
                        let sign = SignKind::Value(value.clone());
                        self.events.push(Event::Shows(Lane::Server(id), sign));
                    }
                }
                _ => {}
            }
        }
        self.events.append(&mut sends);
        for incident in incidents {
            if let Incident::Struck(fault, message) = incident
                && !fault.is_loss()
                && *fault != MessageFault::Cut
            {
                self.held.insert(message.id, Arc::clone(message));
                self.events.push(Event::Held(Arc::clone(message), *fault));
            }
        }
    }

    fn note_effect(&mut self, id: ServerId, effect: &Effect, step: &Step, world: &World) {
        let lane = Lane::Server(id);
        let decision = match effect {
            Effect::Append { record, .. } => return self.server(id).unforced = Some(record.zxid()),
            Effect::Decide(decision) => decision,
            _ => return,
        };
        match decision {
            Decision::QuorumOfAcks { zxid, acks } if commits(step, *zxid) => {
                self.show_quorum(id, Decided::Commit(*zxid), Some(count(acks, id, world)));
            }
            Decision::ProposedEpoch { .. } | Decision::EpochAgreed { .. } => {
                self.show_quorum(id, Decided::Discovery, None);
            }
            Decision::Established { epoch, .. } => {
                self.show_quorum(id, Decided::Epoch(*epoch), None);
            }
            Decision::Truncated { .. } => {
                let sign = SignKind::Icon(StageIcon::Scissors, "hue-loss");
                self.events.push(Event::Shows(lane, sign));
            }
            Decision::DroppedLearner { learner, .. } => {
                self.act(
                    Some(lane),
                    Action::Drop,
                    Detail::Lanes(vec![Lane::Server(*learner)]),
                );
            }
            Decision::SnapshotBegun { walk: true, .. } => {
                self.act(Some(lane), Action::Snapshot, Detail::None);
            }
            Decision::ExpiredSession { session } => {
                let owner = world.clients().iter().find(|it| it.session == *session);
                let owner = owner.map(|it| Detail::Lanes(vec![Lane::Client(it.id)]));
                self.act(Some(lane), Action::Expiry, owner.unwrap_or(Detail::Mixed));
            }
            _ => {}
        }
    }

    fn show_outdated_value(&mut self, answer: &Message, step: &Step, writes: &Writes<'_>) {
        if let Payload::ToClient(ServerPacket::Reply { reply, .. }) = &answer.payload
            && let ReplyBody::Data { data, .. } = &reply.body
            && let Cause::Delivered(asked) = &step.cause
            && let Payload::ToServer(ClientPacket::Request { request, .. }) = &asked.payload
            && let Request::GetData { path, .. } = &**request
            && is_stale_reply(answer, writes)
        {
            let sign = SignKind::Value(ZnodeValue {
                path: path.as_str().into(),
                data: Some(value::label(data.as_deref().unwrap_or_default())),
                age: ValueAge::Outdated,
            });
            self.events.push(Event::Shows(answer.from.into(), sign));
        }
    }

    /// Notes how one lane has changed, or all of them.
    fn note_looks(&mut self, only: Option<Lane>, world: &World) {
        let is_wanted = |lane| only.is_none_or(|it| it == lane);
        for host in world.hosts() {
            if is_wanted(Lane::Server(host.id)) {
                let (role, notes) = (reader::role(host, world), self.server(host.id));
                if role.is_down() {
                    *notes = ServerNotes::default();
                }
                let look = LaneLook::Server {
                    role,
                    is_frozen: host.paused,
                    has_unforced: notes.unforced.is_some(),
                };
                self.note_look(Lane::Server(host.id), look);
            }
        }
        for client in world.clients() {
            let look = match client.state {
                _ if !is_wanted(Lane::Client(client.id)) => continue,
                _ if client.paused => LaneLook::Frozen,
                ClientState::Connected => LaneLook::Connected,
                ClientState::Connecting if client.session.0 != 0 => LaneLook::Disconnected,
                _ => LaneLook::Absent,
            };
            self.note_look(Lane::Client(client.id), look);
        }
    }

    fn note_look(&mut self, lane: Lane, look: LaneLook) {
        let before = self.looks.insert(lane, look);
        if before == Some(look) {
            return;
        }
        let parts = |look| match look {
            LaneLook::Server {
                role, is_frozen, ..
            } => (Some(role).filter(|it| it.is_down()), is_frozen),
            look => (None, look == LaneLook::Frozen),
        };
        match (before.map(parts), parts(look)) {
            (Some((was, _)), (Some(role), _)) if was != Some(role) => {
                let (icon, hue) = match role {
                    ShownRole::NoPower => (StageIcon::Bolt, "hue-loss"),
                    ShownRole::Refuses => (StageIcon::Cross, "hue-loss"),
                    _ => (StageIcon::Stop, "hue-loss"),
                };
                self.events.extend([
                    Event::Acts(Some(lane), Subject::Down(role), Detail::Lanes(vec![lane])),
                    Event::Shows(lane, SignKind::Icon(icon, hue)),
                ]);
            }
            (Some((Some(_), _)), (None, _)) => self.act(Some(lane), Action::Start, Detail::None),
            (Some((_, false)), (_, true)) => self.act(Some(lane), Action::Freeze, Detail::None),
            (Some((_, true)), (_, false)) => self.act(Some(lane), Action::Resume, Detail::None),
            _ => {}
        }
        self.events.push(Event::Becomes(lane, look));
    }

    fn note_cuts(&mut self, world: &World) {
        let cuts: Vec<(End, End)> = world.cuts().collect();
        let before = std::mem::replace(&mut self.cuts, cuts.clone());
        let new: Vec<_> = cuts.iter().filter(|it| !before.contains(it)).collect();
        let sides = cover::groups(world);
        let (action, detail) = match new[..] {
            [] if cuts.len() == before.len() => return,
            [] => (Action::Heal, Detail::None),
            [(a, b)] => (Action::Cut, Detail::Link((*a).into(), (*b).into())),
            _ if sides.len() > 1 => (Action::Split, Detail::None),
            _ => (Action::Cut, Detail::None),
        };
        self.act(None, action, detail);
        self.events.push(Event::Sides(sides));
    }
}

/// The client and the entry of each request that ends in a step, and whether it is answered.
fn endings(step: &Step) -> impl Iterator<Item = (ClientId, u32, bool)> {
    let ended = step.outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Told { client, entry, .. } => Some((*client, std::slice::from_ref(entry), true)),
        Outcome::Unknown { client, entries } | Outcome::Expired { client, entries } => {
            Some((*client, &entries[..], false))
        }
        _ => None,
    });
    ended.flat_map(|(client, entries, is_answered)| {
        entries.iter().map(move |it| (client, *it, is_answered))
    })
}

/// The vote of a server that takes part in an election.
fn vote_of(host: &Host) -> Option<Vote> {
    let vote = host.process.as_ref()?.election()?.vote;
    (vote != Vote::NOBODY).then_some(vote)
}

/// How many of `agreeing` count for a server's quorum, and how many may vote.
fn count(agreeing: &[ServerId], id: ServerId, world: &World) -> (usize, usize) {
    let list = quorum::weakest(quorum::lists_of(world, id), agreeing);
    (quorum::count_in(list, agreeing), list.voters.len())
}

fn applied_value(record: &Record) -> Option<ZnodeValue> {
    let body = &record.txn.body;
    let data = match body {
        TxnBody::Reconfig { .. } => return None,
        TxnBody::Delete { .. } | TxnBody::DeleteContainer { .. } => None,
        _ => Some(value::label(body.data()?.as_deref().unwrap_or_default())),
    };
    Some(ZnodeValue {
        path: body.path()?.into(),
        data,
        age: ValueAge::Applied,
    })
}
