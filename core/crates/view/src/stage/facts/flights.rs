//! Follows every message from the move that sends it to the move in which it arrives or is lost.
//! Moves reorder the events of a run, so this compares moves and never times.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::world::{Cause, End, Message, Outcome, Payload, Step, World};
use zablab_store::base::{Gather, Order, ServerId};

use super::sends::{DeliveryState, Send, is_worth_drawing, joined};

/// Consecutive messages of one kind that are in flight in one direction of a link.
#[derive(Clone, Debug)]
pub(crate) struct InFlight {
    /// Describes the oldest of them.
    pub(crate) send: Send,
    pub(crate) count: usize,
    /// The id of the newest.
    pub(crate) last: u64,
    /// Whether they wait at a cut.
    pub(crate) is_held: bool,
    /// Whether the move has just sent or stopped them.
    pub(crate) is_new: bool,
    /// The server that a vote is for.
    pub(crate) candidate: Option<ServerId>,
}

#[derive(Debug)]
struct Flight {
    message: Arc<Message>,
    is_held: bool,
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
            self.end(message.id, index);
        }
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Sent(message) => self.begin(message, false, index),
                Outcome::Lost(message) => {
                    self.end(message.id, index);
                    if world.held_back().any(|it| it.id == message.id) {
                        self.begin(message, true, index);
                        self.held += 1;
                    }
                }
                // No outcome reports what a frozen process had not read when it died.
                Outcome::Died { server, .. } => {
                    self.end_all(&|it| it.message.to == End::Server(*server), index);
                }
                _ => {}
            }
        }
        // Nor does one report that a held message is given up, or sent again under a new id.
        if self.held != world.held_back().count() {
            let held: BTreeSet<u64> = world.held_back().map(|it| it.id).gather();
            self.end_all(&|it| it.is_held && !held.contains(&it.message.id), index);
            self.held = held.len();
        }
    }

    fn begin(&mut self, message: &Arc<Message>, is_held: bool, index: usize) {
        if is_worth_drawing(message) {
            let (message, moves) = (Arc::clone(message), index..usize::MAX);
            self.open.insert(
                message.id,
                Flight {
                    message,
                    is_held,
                    moves,
                },
            );
        }
    }

    fn end(&mut self, id: u64, index: usize) {
        if let Some(mut flight) = self.open.remove(&id).filter(|it| it.moves.start < index) {
            flight.moves.end = index;
            self.over.push(flight);
        }
    }

    fn end_all(&mut self, is_over: &dyn Fn(&Flight) -> bool, index: usize) {
        let ended = self.open.values().filter(|it| is_over(it));
        for id in Vec::from_iter(ended.map(|it| it.message.id)) {
            self.end(id, index);
        }
    }

    /// What is in flight after the move `index`, oldest first, except for the messages `drawn`.
    pub(crate) fn after(&self, index: usize, drawn: &dyn Fn(u64) -> bool) -> Vec<InFlight> {
        let all = self.over.iter().chain(self.open.values());
        let mut all =
            Vec::from_iter(all.filter(|it| it.moves.contains(&index) && !drawn(it.message.id)));
        all.order_by_key(|it| it.message.id);
        let mut groups: Vec<InFlight> = Vec::new();
        for Flight {
            message,
            is_held,
            moves,
        } in all
        {
            let ends = (message.from, message.to);
            match groups
                .iter_mut()
                .rfind(|it| (it.send.from, it.send.to) == ends)
            {
                Some(it)
                    if it.send.word == message.payload.word()
                        && it.is_held == *is_held
                        && it.send.round.is_none() =>
                {
                    (it.count, it.last) = (it.count + 1, message.id);
                }
                _ => groups.push(InFlight {
                    send: joined(&[(Arc::clone(message), DeliveryState::UnderWay, 0)], &[])
                        .remove(0),
                    count: 1,
                    last: message.id,
                    is_held: *is_held,
                    is_new: moves.start == index,
                    candidate: match message.payload {
                        Payload::Peer(Packet::Notification { vote, .. })
                            if vote != Vote::NOBODY =>
                        {
                            Some(vote.leader)
                        }
                        _ => None,
                    },
                }),
            }
        }
        groups
    }
}
