//! Follows every message from the move that sends it to the move in which it arrives or is lost.
//! Moves reorder the events of a run, so they decide whether a message is in flight, and the time
//! only decides how far it has come.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use zablab_sim::world::{Cause, End, Message, Outcome, Step, World};
use zablab_store::base::{Gather, Instant, Order};

use super::replay::MoveFindings;
use super::sends::{DeliveryState, Send, is_vote, is_worth_drawing, joined};
use super::state::State;

/// No wire has room for more markers, so the last one takes all later messages.
const QUEUE_MAX: usize = 6;
/// Moves reorder events, so a message may be overdue before its move comes. It then waits at this
/// share of its way, where it does not seem to have arrived.
pub(crate) const PROGRESS_MAX: f32 = 0.85;

/// A message in flight, or all those at the end of a long queue.
#[derive(Clone, Debug)]
pub(crate) struct InFlight {
    /// Describes the oldest of them.
    pub(crate) send: Send,
    /// Its id when it was first sent. After a cut, a message is sent again under another.
    pub(crate) first_id: u64,
    pub(crate) messages: Vec<Arc<Message>>,
    /// The share of its way that it has come, which never decreases.
    pub(crate) progress: f32,
    /// Whether this is the end of a long queue, which waits at its sender.
    pub(crate) is_overflow: bool,
    /// A lesson's own chapters hide most messages, but these keep their place in the queue.
    pub(crate) is_shown: bool,
    /// Whether an earlier move has shown it, so that it must not set out a second time.
    pub(crate) was_shown: bool,
    /// Whether they wait at a cut.
    pub(crate) is_held: bool,
    /// Whether the move has just sent or stopped them.
    pub(crate) is_new: bool,
}

impl InFlight {
    /// Whether this is `old` after another move, or has come out of it at the end of a long queue.
    pub(crate) fn continues(&self, old: &Self) -> bool {
        old.first_id == self.first_id || old.messages.iter().any(|it| it.id == self.send.id)
    }

    /// Messages with the same value travel in one row.
    pub(crate) const fn queue(&self) -> (End, End) {
        (self.send.from, self.send.to)
    }
}

#[derive(Debug)]
struct Flight {
    message: Arc<Message>,
    first_id: u64,
    /// Whether it was on its wire before the move in which a cut stopped it.
    has_flown: bool,
    is_held: bool,
    is_lost: bool,
    /// The moves after which the message is on its wire.
    moves: Range<usize>,
}

#[derive(Debug, Default)]
pub(crate) struct Flights {
    open: BTreeMap<u64, Flight>,
    over: Vec<Flight>,
    /// How many messages waited at cuts after the last step.
    held: usize,
}

impl Flights {
    /// Begins with the messages that are already under way in `world`.
    pub(crate) fn at(world: &World) -> Self {
        let mut flights = Self::default();
        for message in world.in_flight().chain(world.unread()) {
            flights.begin(message, false, 0);
        }
        for message in world.held_back() {
            flights.begin(message, true, 0);
            flights.held += 1;
        }
        flights
    }

    /// Records a step of the move `index`. `world` is the state after that step.
    pub(crate) fn note(&mut self, step: &Step, index: usize, world: &World) {
        if let Cause::Delivered(message) | Cause::Dropped(message) = &step.cause {
            self.end(message.id, index, matches!(step.cause, Cause::Dropped(_)));
        }
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Sent(message) => self.begin(message, false, index),
                Outcome::Lost(message) => {
                    let is_held = world.held_back().any(|it| it.id == message.id);
                    let old = self.open.get(&message.id);
                    let past = old.map(|it| (it.first_id, it.moves.start < index));
                    self.end(message.id, index, !is_held);
                    if is_held {
                        self.begin(message, true, index);
                        if let Some((held, past)) = self.open.get_mut(&message.id).zip(past) {
                            (held.first_id, held.has_flown) = past;
                        }
                        self.held += 1;
                    }
                }
                // No outcome reports what a frozen process had not read when it died.
                Outcome::Died { server, .. } => {
                    self.end_all(&|it| it.message.to == End::Server(*server), (step, index));
                }
                _ => {}
            }
        }
        // Nor does one report that a held message is given up, or sent again under a new id.
        if self.held != world.held_back().count() {
            let held: BTreeSet<u64> = world.held_back().map(|it| it.id).gather();
            self.end_all(
                &|it| it.is_held && !held.contains(&it.message.id),
                (step, index),
            );
            self.held = held.len();
        }
    }

    fn begin(&mut self, message: &Arc<Message>, is_held: bool, index: usize) {
        if is_worth_drawing(message) {
            let (message, moves) = (Arc::clone(message), index..usize::MAX);
            self.open.insert(
                message.id,
                Flight {
                    first_id: message.id,
                    has_flown: false,
                    message,
                    is_held,
                    is_lost: false,
                    moves,
                },
            );
        }
    }

    fn end(&mut self, id: u64, index: usize, is_lost: bool) {
        if let Some(mut flight) = self.open.remove(&id).filter(|it| it.moves.start < index) {
            (flight.moves.end, flight.is_lost) = (index, is_lost);
            self.over.push(flight);
        }
    }

    /// Ends these flights. They are lost, unless `step` sends on their connection again.
    fn end_all(&mut self, is_over: &dyn Fn(&Flight) -> bool, (step, index): (&Step, usize)) {
        let ended = self.open.values().filter(|it| is_over(it));
        let ended = Vec::from_iter(ended.map(|it| (Arc::clone(&it.message), it.first_id)));
        let sent = step.outcomes.iter().filter_map(|outcome| match outcome {
            Outcome::Sent(message) => Some(message),
            _ => None,
        });
        let mut sent = Vec::from_iter(sent);
        let connections = Vec::from_iter(sent.iter().map(|it| (it.from, it.conn)));
        for (old, first_id) in ended {
            self.end(old.id, index, !connections.contains(&(old.from, old.conn)));
            let is_copy = |it: &&Arc<Message>| {
                (it.from, it.conn, it.step) == (old.from, old.conn, old.step)
                    && it.payload == old.payload
            };
            let copy = sent.iter().position(is_copy).map(|at| sent.remove(at).id);
            if let Some(copy) = copy.and_then(|id| self.open.get_mut(&id)) {
                copy.first_id = first_id;
            }
        }
    }

    /// Gives each move what it loses and what is in flight after it, oldest first. A message that
    /// waits behind a delay is drawn there instead. Votes are too many to draw, so they are only
    /// listed.
    pub(crate) fn hand_out(self, found: &mut [MoveFindings]) {
        let mut all = Vec::from_iter(self.over.iter().chain(self.open.values()));
        all.order_by_key(|it| it.first_id);
        let delayed = found
            .iter()
            .map(|it| it.waiting.iter().flat_map(|it| &it.ids).copied().gather());
        let delayed: Vec<BTreeSet<u64>> = delayed.collect();
        // The flight of a message also ends where a cut stops it, which is no arrival.
        let held = all.iter().filter(|it| it.is_held).map(|it| it.message.id);
        let held: BTreeSet<u64> = held.gather();
        for flight in all {
            let Range { start, end } = flight.moves;
            for index in start..=end.min(found.len() - 1) {
                match index < end {
                    _ if delayed[index].contains(&flight.message.id) => {}
                    true if is_vote(&flight.message) => {
                        let vote = (!flight.is_held).then(|| Arc::clone(&flight.message));
                        found[index].votes.extend(vote);
                    }
                    true => {
                        let progress = flight.progress(found, index);
                        let is_new = index == start && index > 0;
                        flight.join(&mut found[index].flights, progress, is_new);
                    }
                    false if flight.is_lost => found[index].lost.push(Arc::clone(&flight.message)),
                    false if flight.is_held || held.contains(&flight.message.id) => {}
                    false => found[index].arrived.push(flight.message.id),
                }
            }
        }
    }
}

impl Flight {
    /// The share of its travel time that has passed after the move `index`.
    fn progress(&self, found: &[MoveFindings], index: usize) -> f32 {
        let at = |now: Instant| {
            let Message { sent, due, .. } = *self.message;
            let (passed, whole) = (now.0.saturating_sub(sent.0), due.0.saturating_sub(sent.0));
            (passed as f32 / whole.max(1) as f32).min(PROGRESS_MAX)
        };
        match (self.is_held, self.has_flown) {
            // It has been due since before the cut healed.
            _ if self.first_id != self.message.id => PROGRESS_MAX,
            (true, true) => at(found[self.moves.start - 1].ends_at),
            (true, false) => 0.0,
            (false, _) => at(found[index].ends_at),
        }
    }

    fn join(&self, flights: &mut Vec<InFlight>, progress: f32, is_new: bool) {
        let message = &self.message;
        let queue = (message.from, message.to);
        let mut own = flights.iter_mut().filter(|it| it.queue() == queue);
        let ahead = own.by_ref().take(QUEUE_MAX - 1).count();
        if let Some(last) = own.next() {
            return last.messages.push(Arc::clone(message));
        }
        let is_overflow = ahead == QUEUE_MAX - 1;
        flights.push(InFlight {
            send: joined(&[(Arc::clone(message), DeliveryState::UnderWay, 0)], &[]).remove(0),
            first_id: self.first_id,
            messages: vec![Arc::clone(message)],
            progress: if is_overflow { 0.0 } else { progress },
            is_overflow,
            is_shown: true,
            was_shown: false,
            is_held: self.is_held,
            is_new,
        });
    }
}

/// Lets the held messages go on whose cut has healed, although they are sent again only later. A
/// second cut does not bring them back.
pub(crate) fn release(flights: &mut [InFlight], before: &[InFlight], state: &State) {
    for flight in flights
        .iter_mut()
        .filter(|it| it.is_held && !it.is_overflow)
    {
        let old = before.iter().find(|it| it.first_id == flight.first_id);
        flight.progress = match state.is_cut(flight.send.from, flight.send.to) {
            true => old.map_or(0.0, |it| it.progress).max(flight.progress),
            false => PROGRESS_MAX,
        };
    }
}

/// Gives a cross to each link on which a marker ends without arriving. Votes are repeated anyway.
pub(crate) fn add_losses(sends: &mut Vec<Send>, lost: &[Arc<Message>]) {
    let lost = Vec::from_iter(
        lost.iter()
            .map(|it| (Arc::clone(it), DeliveryState::Lost, 0)),
    );
    for send in joined(&lost, &[])
        .into_iter()
        .filter(|it| it.round.is_none())
    {
        sends.retain(|it| it.id != send.id || it.course == send.course);
        if !sends
            .iter()
            .any(|it| (it.from, it.to, it.course) == (send.from, send.to, send.course))
        {
            sends.push(send);
        }
    }
}
