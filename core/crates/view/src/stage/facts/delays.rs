//! Follows each delayed message, and those behind it on its connection, from move to move.

use std::sync::Arc;

use super::sends::{DeliveryState, Send, is_worth_drawing, joined};
use crate::words::describe::wire::{MessageFate, pace};
use zablab_sim::world::{Cause, Command, End, Message, Outcome, Step, World};
use zablab_store::base::{Duration, Instant};

/// The messages that a delay holds up in one direction of a connection.
#[derive(Clone, Debug)]
pub(crate) struct WaitingLine {
    pub(crate) ends: (End, End),
    /// In the order of sending, and never empty.
    pub(crate) sends: Vec<Send>,
    /// Every message, including those that share a label or have none.
    pub(crate) ids: Vec<u64>,
    /// Those of them that are worth a label.
    pub(crate) labelled: Vec<u64>,
    pub(crate) heartbeats: usize,
    /// The time until the first message is due, or `None` if the move loses them all.
    pub(crate) left: Option<Duration>,
}

#[derive(Default)]
pub(crate) struct Delays {
    waiting: Vec<Wait>,
    over: Vec<Wait>,
}

struct Wait {
    message: Arc<Message>,
    /// Whether the fault struck this message, rather than one before it.
    is_delayed: bool,
    /// The moves after which the message is on its wire.
    moves: std::ops::Range<usize>,
    is_lost: bool,
    /// When it was first overdue without lying unread at its receiver.
    left_wire: Option<Instant>,
}

impl Delays {
    /// Begins with the messages that already wait in `world`.
    pub(crate) fn at(world: &World) -> Self {
        let mut delays = Self::default();
        for message in world.in_flight() {
            delays.note_sent(message, 0, world);
        }
        delays
    }

    /// Records a step of the move `index`. `world` is the state after that step.
    pub(crate) fn note(&mut self, step: &Step, index: usize, world: &World) {
        // A frozen receiver takes a message off the wire without a step. It reads it at the instant
        // at which it resumes, or never.
        for wait in &mut self.waiting {
            let is_unread = || world.unread().any(|it| it.id == wait.message.id);
            if wait.message.due < step.at && !is_unread() {
                wait.left_wire.get_or_insert(step.at);
            }
        }
        let gone = self
            .waiting
            .iter()
            .filter(|it| it.left_wire.is_some_and(|at| at < step.at));
        let gone = Vec::from_iter(gone.map(|it| it.message.id));
        self.end(&|it| gone.contains(&it.id), index, false);
        if let Cause::Delivered(message) | Cause::Dropped(message) = &step.cause {
            self.end(
                &|it| it.id == message.id,
                index,
                matches!(step.cause, Cause::Dropped(_)),
            );
        }
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Sent(message) => self.note_sent(message, index, world),
                Outcome::Died { server, .. } => {
                    let was_unread =
                        |it: &Message| it.to == End::Server(*server) && it.due < step.at;
                    self.end(&was_unread, index, true);
                }
                Outcome::Lost(message) if !self.waiting.is_empty() => {
                    let is_held = world.held_back().any(|it| it.id == message.id);
                    self.end(&|it| it.id == message.id, index, !is_held);
                }
                _ => {}
            }
        }
    }

    fn note_sent(&mut self, message: &Arc<Message>, index: usize, world: &World) {
        let is_delayed = is_delayed(message, world);
        let is_ahead = |it: &Wait| it.is_delayed && share_wire(&it.message, message);
        if is_delayed || self.waiting.iter().any(is_ahead) {
            self.waiting.push(Wait {
                message: Arc::clone(message),
                is_delayed,
                moves: index..usize::MAX,
                is_lost: false,
                left_wire: None,
            });
        }
    }

    fn end(&mut self, is_over: &dyn Fn(&Message) -> bool, index: usize, is_lost: bool) {
        while let Some(at) = self.waiting.iter().position(|it| is_over(&it.message)) {
            let wait = self.over.push_mut(self.waiting.remove(at));
            (wait.moves.end, wait.is_lost) = (index, is_lost);
        }
    }

    /// What waits after the move `index`, which ends at the time `now`, and what that move loses.
    pub(crate) fn lines(&self, index: usize, now: Instant) -> Vec<WaitingLine> {
        let is_lost = |it: &Wait| it.is_lost && it.moves.end == index;
        let all = self.over.iter().chain(&self.waiting);
        let mut rest: Vec<&Wait> = all
            .filter(|it| it.moves.contains(&index) || is_lost(it))
            .collect();
        let mut lines = Vec::new();
        while let Some(&first) = rest.first() {
            let (mut ids, mut labelled, mut heartbeats) = (Vec::new(), Vec::new(), 0);
            rest.retain(|it| {
                if !share_wire(&it.message, &first.message) || is_lost(it) != is_lost(first) {
                    return true;
                }
                ids.push(it.message.id);
                if it.is_delayed && ids.len() == 1 || is_worth_drawing(&it.message) {
                    labelled.push((Arc::clone(&it.message), DeliveryState::UnderWay, 0));
                } else {
                    heartbeats += usize::from(it.message.payload.word() == "ping");
                }
                false
            });
            if !labelled.is_empty() {
                lines.push(WaitingLine {
                    ends: (first.message.from, first.message.to),
                    sends: joined(&labelled, &[]),
                    labelled: labelled.iter().map(|it| it.0.id).collect(),
                    ids,
                    heartbeats,
                    left: (!is_lost(first)).then(|| first.message.due.max(now).since(now)),
                });
            }
        }
        lines
    }
}

fn share_wire(one: &Message, other: &Message) -> bool {
    (one.from, one.to, one.conn) == (other.from, other.to, other.conn)
}

/// A message does not record the fault that struck it, so it is recognised by its travel time.
fn is_delayed(message: &Message, world: &World) -> bool {
    world.struck_faults().any(|fault| {
        matches!(fault, Command::Late { packet, by }
            if message.due.since(message.sent) >= *by + world.slowness(message.from, message.to)
                && packet.word == message.payload.word()
                && packet.from == world.endpoint(message.from)
                && packet.to == world.endpoint(message.to)
                && pace(message, world) == MessageFate::Late)
    })
}
