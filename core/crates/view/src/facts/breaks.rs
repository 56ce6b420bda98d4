//! Finds the lost or delayed message because of which a connection ends.

use std::sync::Arc;

use super::decisions;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::world::{Cause, Command, End, Message, Outcome, Payload, Step, World};

/// A message that a `lose` or `late` command has hit.
#[derive(Clone, Debug)]
pub(crate) struct FaultyMessage {
    pub(crate) message: Arc<Message>,
    pub(crate) is_lost: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct BreakTracker {
    armed: Vec<Command>,
    /// The messages that may still end their connections.
    faulty: Vec<FaultyMessage>,
}

impl BreakTracker {
    pub(crate) fn new(world: &World) -> Self {
        Self {
            armed: world.armed_faults(),
            faulty: Vec::new(),
        }
    }

    /// Takes in the step that led to `world`. If its server or client gives up a connection because
    /// of a message, returns that message.
    pub(crate) fn pass(&mut self, step: &Step, world: &World) -> Option<FaultyMessage> {
        let cause = self.faulty.iter().find(|it| it.explains(step)).cloned();
        let before = std::mem::replace(&mut self.armed, world.armed_faults());
        for outcome in step.outcomes.iter().filter(|_| !before.is_empty()) {
            let (message, is_lost) = match outcome {
                Outcome::Sent(message) => (Arc::clone(message), false),
                Outcome::Lost(message) => (Arc::clone(message), true),
                _ => continue,
            };
            let it = FaultyMessage { message, is_lost };
            if it.aimed_at_by(&before, world) > it.aimed_at_by(&self.armed, world) {
                self.faulty.push(it);
            }
        }
        self.faulty.retain(|it| it.still_matters(step, world));
        cause
    }
}

impl FaultyMessage {
    /// The number of faults that wait for such a message. No event says that one has struck, but
    /// it is no longer armed afterwards.
    fn aimed_at_by(&self, armed: &[Command], world: &World) -> usize {
        let message = &self.message;
        let matches = |fault: &&Command| match (fault, self.is_lost) {
            (Command::Lose(packet), true) | (Command::Late { packet, .. }, false) => {
                packet.word == message.payload.word()
                    && packet.from == world.endpoint(message.from)
                    && packet.to == world.endpoint(message.to)
            }
            _ => false,
        };
        armed.iter().filter(matches).count()
    }

    /// The other end of the connection, if the step happens at one of its ends.
    fn other_end(&self, step: &Step) -> Option<End> {
        let Message { from, to, .. } = *self.message;
        let own = step.actor.end()?;
        (own == from).then_some(to).or((own == to).then_some(from))
    }

    /// A message explains nothing once it has arrived, its connection has been replaced, or another
    /// fault would have had the same effect. Votes have connections of their own.
    fn still_matters(&self, step: &Step, world: &World) -> bool {
        let message = &self.message;
        let works = |end| match end {
            End::Server(id) => world.host(id).is_up() && !world.host(id).paused,
            End::Client(id) => world.clients()[usize::from(id.0)].server.is_some(),
        };
        let reconnects = message.step != step.id
            && matches!(step.cause, Cause::Opened(peer) if self.other_end(step) == Some(End::Server(peer)));
        (self.is_lost || step.at < message.due)
            && !matches!(&message.payload, Payload::Peer(it) if it.is_election())
            && !reconnects
            && !world.is_cut(message.from, message.to)
            && works(message.from)
            && works(message.to)
    }

    fn explains(&self, step: &Step) -> bool {
        let Some(End::Server(other)) = self.other_end(step) else {
            return false;
        };
        let fails =
            |it: &Outcome| matches!(it, Outcome::Unknown { .. } | Outcome::TurnedAway { .. });
        let follows = step.before.is_some_and(|it| it.leader == Some(other));
        match step.cause {
            Cause::ClientDisconnected(_) => self.is_lost && step.before.is_none(),
            Cause::ClientTimer => !self.is_lost && step.outcomes.iter().any(fails),
            _ => decisions(step).any(|it| match *it {
                Decision::WentLooking {
                    why: LeaveReason::ConnectionLost,
                } => follows && self.is_lost,
                Decision::WentLooking {
                    why: LeaveReason::Silence,
                } => follows && !self.is_lost,
                Decision::DroppedLearner {
                    learner,
                    why: LeaveReason::Silence | LeaveReason::SlowAck,
                } => learner == other && !self.is_lost,
                _ => false,
            }),
        }
    }
}
