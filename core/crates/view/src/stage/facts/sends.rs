//! Chooses the messages to draw for each move: those that arrive, are lost or are still in flight.
//!
//! Every server sends its vote to every other, again and again, and the ballots already show who
//! votes for whom. So a vote is drawn only where a sentence tells of its arrival or its loss.

use std::collections::BTreeSet;
use std::sync::Arc;

use litemap::LiteMap;

use super::state::State;
use crate::Text;
use crate::facts::decisions;
use crate::facts::incidents::{Incident, MessageFault};
use crate::stage::words;
use crate::telling::moves::{Move, MoveKind};
use crate::words::names::wire_name;
use zablab_sim::history::classify::is_background_message;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::{ClientPacket, Decision, ServerPacket};
use zablab_sim::world::{Cause, End, Message, Outcome, Payload, Step};
use zablab_store::base::StepId;
use zablab_store::model::{ErrorCode, Zxid};
use zablab_store::phrase::{Phrase, ToPhrase};

/// Message types in order of priority. A move that summarizes many steps in one animation draws only one type of message:
/// the first in this list that was delivered. The types that best show the outcome of the steps come first.
const OUTCOMES: [&str; 13] = [
    "trunc",
    "snap",
    "diff",
    "newleader",
    "uptodate",
    "commit",
    "proposal",
    "leaderinfo",
    "followerinfo",
    "notification",
    "connected",
    "ack",
    "connect",
];
/// The maximum number of newly sent messages that one move draws as still in flight.
const UNDER_WAY_MAX: usize = 24;
const PATH_MAX: usize = 16;

/// One or more messages of the same kind between the same two endpoints, drawn as one arrow.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Send {
    /// The id of the first message.
    pub id: u64,
    /// The name of the message type in lower case, such as `proposal`.
    pub word: &'static str,
    pub from: End,
    pub to: End,
    /// Whether the messages arrive, are lost or stay in flight in this move.
    pub course: DeliveryState,
    /// Whether the messages were already in flight before this move.
    pub resumes: bool,
    /// Whether the messages arrived in an earlier move, and are still drawn because the next chapter refers to them.
    pub is_earlier: bool,
    /// The phase of the animation in which the messages travel: 1 if they respond to the move's first messages or its fsync, and
    /// 0 otherwise.
    pub phase: usize,
    pub(crate) name: Text,
    /// The detail shown after the name, such as zxids, an epoch or a candidate.
    pub(crate) about: Phrase,
    /// The znode of a request, or the zxid of the write that a reply confirms.
    pub(super) write: Phrase,
    /// The zxid range of the log records that are sent after a DIFF, TRUNC or SNAP message.
    pub(crate) cargo: Option<Phrase>,
    /// The election round, if the message is a vote.
    pub(crate) round: Option<u64>,
    pub(crate) is_bad_news: bool,
    /// Whether this is the answer to a read.
    pub(crate) is_answer: bool,
}

impl Send {
    /// What a label on the stage says after the name.
    pub(crate) fn detail(&self) -> &Phrase {
        if self.write == Phrase::default() {
            &self.about
        } else {
            &self.write
        }
    }

    /// Whether the detail is a zxid, or the range of them if several messages are joined.
    pub(crate) fn has_zxid(&self) -> bool {
        is_history(self.word) || self.word == "ack"
    }

    pub(crate) fn shares_link(&self, other: &Self) -> bool {
        [(self.from, self.to), (self.to, self.from)].contains(&(other.from, other.to))
    }

    pub(crate) const fn is_between_servers(&self) -> bool {
        matches!((self.from, self.to), (End::Server(_), End::Server(_)))
    }
}

/// What becomes of a message in a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryState {
    /// The message reaches its receiver.
    Arrives,
    /// The message never reaches its receiver, for example because the link is cut or the receiver is down.
    Lost,
    /// The message is still in flight after the move.
    UnderWay,
}

/// The messages of all moves. Only a later step shows whether a message arrives, so all steps are recorded first, and the
/// messages to draw are chosen afterwards.
#[derive(Debug, Default)]
pub(crate) struct Traffic {
    /// The messages that each step sent, without those that are never drawn, such as pings.
    sent: LiteMap<StepId, Vec<Arc<Message>>>,
    /// For each message id, the index of the move in which the message arrives.
    arrivals: LiteMap<u64, usize>,
    /// For each message id, the index of the move in which the message is found to be lost.
    losses: LiteMap<u64, usize>,
    /// The messages that were lost in flight when a link was cut, with the move of that cut.
    taken: Vec<(usize, Arc<Message>)>,
    /// The messages that a sentence calls lost or cut off, with the move of that sentence.
    told_losses: Vec<(usize, Arc<Message>)>,
    /// Each step that sent a message, with the index of its move.
    senders: Vec<(usize, StepId)>,
    /// The sending step and type of each message whose arrival is described in a move's caption.
    shown: BTreeSet<(StepId, &'static str)>,
    /// The ids of messages whose arrival is not described in any caption, such as repeats. They are not drawn while in flight
    /// either.
    untold: BTreeSet<u64>,
    /// Messages that have been drawn as lost.
    pub(super) drawn: BTreeSet<u64>,
    under_way: Vec<Arc<Message>>,
}

/// The data about a move that is needed to choose its messages.
pub(crate) struct MoveInput<'a> {
    pub(crate) index: usize,
    pub(crate) kind: MoveKind,
    pub(crate) told: &'a [Step],
    pub(crate) state: &'a State,
    /// The messages in flight after the move. Only set if playback stops after the move, or if the move is a fault or leads to
    /// one.
    pub(crate) in_flight: Option<&'a [Arc<Message>]>,
}

impl Traffic {
    pub(crate) fn note_incidents(&mut self, moves: &[Move]) {
        for (index, shown) in (1..).zip(moves) {
            for incident in &shown.incidents {
                if let Incident::Struck(fault, message) = incident
                    && (fault.is_loss() || *fault == MessageFault::Cut)
                {
                    self.told_losses.push((index, Arc::clone(message)));
                }
            }
        }
    }

    /// Records which messages this step sent and delivered. `index` is the position of the move that contains the step, and
    /// `is_told` says whether that move's caption describes the step.
    pub(crate) fn note(&mut self, step: &Step, index: usize, is_told: bool) {
        match &step.cause {
            Cause::Delivered(message) => {
                self.arrivals.insert(message.id, index);
                if is_told {
                    self.shown.insert((message.step, message.payload.word()));
                } else {
                    self.untold.insert(message.id);
                }
            }
            Cause::Dropped(message) => drop(self.losses.entry(message.id).or_insert(index)),
            _ => {}
        }
        for outcome in &step.outcomes {
            let (Outcome::Sent(message) | Outcome::Lost(message)) = outcome else {
                continue;
            };
            if matches!(outcome, Outcome::Lost(_)) {
                self.losses.entry(message.id).or_insert(index);
            }
            if message.step != step.id && matches!(outcome, Outcome::Lost(_)) {
                self.taken.push((index, Arc::clone(message)));
            }
            if message.step == step.id && is_worth_drawing(message) {
                self.sent
                    .entry(step.id)
                    .or_default()
                    .push(Arc::clone(message));
            }
        }
        if self.sent.contains_key(&step.id) {
            self.senders.push((index, step.id));
        }
    }

    /// Chooses the messages to draw for a move. It must be called for the moves in order.
    pub(crate) fn sends(&mut self, input: &MoveInput<'_>) -> Vec<Send> {
        let arrived = arrived(input);
        let mut all: Vec<(Arc<Message>, DeliveryState, usize)> = Vec::new();
        for (message, phase) in &arrived {
            all.push((Arc::clone(message), DeliveryState::Arrives, *phase));
            let siblings = self.sent.get(&message.step).into_iter().flatten();
            let siblings = siblings.filter(|it| it.payload.word() == message.payload.word());
            let lost = siblings.filter(|it| self.is_lost(it, input));
            all.extend(lost.map(|it| (Arc::clone(it), DeliveryState::Lost, *phase)));
        }
        let forces = input
            .told
            .iter()
            .any(|it| matches!(it.cause, Cause::Synced { .. }));
        let later = usize::from(!all.is_empty() || forces && input.kind != MoveKind::Fault);
        if matches!(input.kind, MoveKind::Plain | MoveKind::Fault) {
            let own = self
                .senders
                .iter()
                .filter(|(index, _)| *index == input.index);
            let alone = own.flat_map(|(_, step)| &self.sent[step]).filter(|it| {
                !self.shown.contains(&(it.step, it.payload.word())) && self.is_lost(it, input)
            });
            all.extend(alone.map(|it| (Arc::clone(it), DeliveryState::Lost, later)));
        }
        if input.kind == MoveKind::Fault {
            let taken = self
                .taken
                .iter()
                .filter(|(index, _)| *index == input.index)
                .map(|(_, it)| it);
            let hit = taken.chain(input.in_flight.unwrap_or_default());
            let hit = hit.filter(|it| is_worth_drawing(it) && self.is_lost(it, input));
            all.extend(hit.map(|it| (Arc::clone(it), DeliveryState::Lost, 0)));
        }
        let told = self.told_losses.iter().filter(|(index, it)| {
            *index == input.index && (input.kind == MoveKind::Plain || is_vote(it))
        });
        all.extend(told.map(|(_, it)| (Arc::clone(it), DeliveryState::Lost, later)));
        let before = std::mem::take(&mut self.under_way);
        let newly = input.in_flight.unwrap_or_default().iter();
        let newly = newly.filter(|it| {
            is_worth_drawing(it)
                && !is_vote(it)
                && !self.untold.contains(&it.id)
                && !before.iter().any(|old| old.id == it.id)
        });
        for message in before.iter().chain(newly.take(UNDER_WAY_MAX)) {
            let is_over = |moves: &LiteMap<u64, usize>| {
                moves.get(&message.id).is_some_and(|at| *at <= input.index)
            };
            let is_old = before.iter().any(|it| it.id == message.id);
            if is_over(&self.arrivals) || all.iter().any(|(it, ..)| it.id == message.id) {
                continue;
            }
            if is_old && (is_over(&self.losses) || input.state.is_down(message.to)) {
                all.push((Arc::clone(message), DeliveryState::Lost, 0));
            } else if !input.state.is_down(message.to) {
                all.push((
                    Arc::clone(message),
                    DeliveryState::UnderWay,
                    if is_old { 0 } else { later },
                ));
                self.under_way.push(Arc::clone(message));
            }
        }
        all.retain(|(message, course, _)| {
            *course != DeliveryState::Lost || self.drawn.insert(message.id)
        });
        let mut sends = joined(&all, &before);
        for send in sends.iter_mut().filter(|it| is_refused(it, input)) {
            (send.about, send.is_bad_news) = (phrase!("refused", "被拒绝"), true);
        }
        sends
    }

    /// Whether the last move has left this message among its [`Self::sends`] as under way.
    pub(crate) fn is_under_way(&self, message: u64) -> bool {
        self.under_way.iter().any(|it| it.id == message)
    }

    /// Whether a caption up to the move `index` has told of the same message at another server.
    pub(crate) fn completes_broadcast(&self, message: &Message, index: usize) -> bool {
        let word = message.payload.word();
        let mut siblings = self.sent.get(&message.step).into_iter().flatten();
        matches!(message.to, End::Server(_))
            && siblings.any(|it| {
                it.to != message.to
                    && it.payload.word() == word
                    && !self.untold.contains(&it.id)
                    && self.arrivals.get(&it.id).is_some_and(|at| *at <= index)
            })
    }

    /// Whether to draw a message as lost, although no sentence says so.
    fn is_lost(&self, message: &Message, input: &MoveInput<'_>) -> bool {
        let is_known = self
            .losses
            .get(&message.id)
            .is_some_and(|at| *at <= input.index);
        let has_arrived = self
            .arrivals
            .get(&message.id)
            .is_some_and(|at| *at <= input.index);
        match input.state.is_down(message.to) {
            _ if is_vote(message) => false,
            true => !self.arrivals.contains_key(&message.id),
            false => is_known && !has_arrived,
        }
    }
}

/// Whether a server refused this CONNECT because the client has seen a newer zxid than the server has. The server closes the
/// connection without a reply, so the refusal is shown on the CONNECT.
fn is_refused(send: &Send, input: &MoveInput<'_>) -> bool {
    let mut steps = input.told.iter();
    let step = steps.find(|it| matches!(&it.cause, Cause::Delivered(it) if it.id == send.id));
    step.is_some_and(|it| decisions(it).any(|it| matches!(it, Decision::RefusedStaleServer { .. })))
}

pub(crate) const fn is_vote(message: &Message) -> bool {
    matches!(&message.payload, Payload::Peer(packet) if packet.is_election())
}

pub(crate) fn is_worth_drawing(message: &Message) -> bool {
    let is_libraries = match &message.payload {
        Payload::ToServer(ClientPacket::Request { cxid, .. })
        | Payload::ToClient(ServerPacket::Reply { cxid, .. }) => *cxid < 0,
        _ => false,
    };
    !is_libraries && !is_background_message(&message.payload)
}

/// The delivered messages that the move's caption describes, each with the animation phase in which it travels.
fn arrived(input: &MoveInput<'_>) -> Vec<(Arc<Message>, usize)> {
    let all = input.told.iter().filter_map(|step| match &step.cause {
        Cause::Delivered(message) if is_worth_drawing(message) => Some(message),
        _ => None,
    });
    let of = |word: &'static str| all.clone().filter(move |it| it.payload.word() == word);
    let in_phase = |phase: usize| move |it: &Arc<Message>| (Arc::clone(it), phase);
    match input.kind {
        MoveKind::Plain | MoveKind::BeforeFault => all.map(in_phase(0)).collect(),
        MoveKind::Fault | MoveKind::Silence | MoveKind::Recovery(_) | MoveKind::Restore(_) => {
            Vec::new()
        }
        MoveKind::Folded => {
            let has_history = of("proposal").next().is_some();
            let mut words = OUTCOMES
                .into_iter()
                .filter(|word| *word != "diff" || has_history);
            let Some(word) = words.find(|word| of(word).next().is_some()) else {
                return Vec::new();
            };
            let is_of_writes = matches!(word, "commit" | "proposal");
            let asked =
                of("request").filter(|it| is_of_writes && matches!(it.from, End::Client(_)));
            let mut shown: Vec<_> = asked.map(in_phase(0)).collect();
            let phase = usize::from(!shown.is_empty());
            let along = match word {
                "trunc" | "snap" | "diff" => "proposal",
                "commit" => "inform",
                _ => "",
            };
            // If a whole election is summarized in one move, only the last vote that each server received is drawn.
            let is_last = |it: &&Arc<Message>| {
                word != "notification"
                    || of(word)
                        .rfind(|other| other.to == it.to)
                        .is_some_and(|last| last.id == it.id)
            };
            shown.extend(
                of(word)
                    .filter(is_last)
                    .chain(of(along))
                    .map(in_phase(phase)),
            );
            shown
        }
    }
}

/// Merges messages of the same kind between the same two endpoints. The records that follow a DIFF, TRUNC or SNAP are shown as
/// the `cargo` of that message.
pub(crate) fn joined(
    all: &[(Arc<Message>, DeliveryState, usize)],
    under_way: &[Arc<Message>],
) -> Vec<Send> {
    let mut sends: Vec<(Send, Option<(Zxid, Zxid)>)> = Vec::new();
    for (message, course, phase) in all {
        let (word, zxid) = (message.payload.word(), message.payload.zxid());
        let is_history = is_history(word);
        let carries = |it: &Send| is_history && matches!(it.word, "diff" | "trunc" | "snap");
        let mate = sends.iter_mut().find(|(it, _)| {
            (it.from, it.to, it.course) == (message.from, message.to, *course)
                && (it.word == word || carries(it))
        });
        let (name, about) = words::message(&message.payload);
        let round = match message.payload {
            Payload::Peer(Packet::Notification { round, .. }) => Some(round),
            _ => None,
        };
        let write = write_of(&message.payload);
        match (
            mate,
            zxid.filter(|it| (is_history || word == "ack") && !it.is_epoch_start()),
        ) {
            (Some((_, range)), Some(zxid)) => {
                *range =
                    Some(range.map_or((zxid, zxid), |(low, high)| (low.min(zxid), high.max(zxid))));
            }
            (Some((send, _)), None) if word == "notification" => {
                (send.name, send.about, send.round) = (name, about, round);
            }
            (Some((send, _)), None) if send.name != name => {
                (send.name, send.write) = (Text::same(wire_name(word)), Phrase::default());
            }
            (Some((send, _)), None) if send.write != write => {
                let first = all.iter().find(|(it, ..)| it.id == send.id);
                let first = first
                    .map(|(it, ..)| write_of(&it.payload))
                    .unwrap_or_default();
                send.write = match first == Phrase::default() || write == Phrase::default() {
                    true => Phrase::default(),
                    false => phrase!("{first} … {write}", "{first} … {write}"; first, write),
                };
            }
            (Some(_), None) => {}
            (None, zxid) => sends.push((
                Send {
                    id: message.id,
                    word,
                    round,
                    from: message.from,
                    to: message.to,
                    course: *course,
                    resumes: under_way.iter().any(|it| it.id == message.id),
                    is_earlier: false,
                    phase: *phase,
                    name,
                    about,
                    write,
                    cargo: None,
                    is_bad_news: is_bad_news(&message.payload),
                    is_answer: is_answer(&message.payload),
                },
                zxid.map(|it| (it, it)),
            )),
        }
    }
    let finish = |(mut send, range): (Send, Option<(Zxid, Zxid)>)| {
        match (range.map(words::range), send.word) {
            (Some(range), "diff" | "trunc" | "snap") => send.cargo = Some(range),
            (Some(range), _) => send.about = range,
            (None, _) => {}
        }
        send
    };
    sends.into_iter().map(finish).collect()
}

pub(crate) const fn is_answer(payload: &Payload) -> bool {
    matches!(
        payload,
        Payload::ToClient(ServerPacket::Reply { txn: None, .. })
    )
}

fn is_history(word: &str) -> bool {
    matches!(
        word,
        "proposal" | "commit" | "inform" | "commitandactivate" | "informandactivate"
    )
}

fn write_of(payload: &Payload) -> Phrase {
    match payload {
        Payload::ToServer(ClientPacket::Request { request, .. })
        | Payload::Peer(Packet::Request { request, .. }) => {
            // A long path would push the name off the label.
            let path = request.path().filter(|it| it.chars().count() <= PATH_MAX);
            path.map(|it| it.phrase()).unwrap_or_default()
        }
        Payload::ToClient(ServerPacket::Reply {
            txn: Some(zxid), ..
        }) if !is_bad_news(payload) => zxid.on_page().phrase(),
        _ => Phrase::default(),
    }
}

pub(crate) fn is_bad_news(payload: &Payload) -> bool {
    match payload {
        Payload::ToClient(ServerPacket::Reply { reply, .. }) => reply.outcome() != ErrorCode::Ok,
        Payload::ToClient(ServerPacket::Connected { timeout_ms, .. }) => *timeout_ms <= 0,
        _ => false,
    }
}
