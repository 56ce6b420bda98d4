//! Finds the lost or delayed message because of which a connection ends. Moves, results and answers
//! all ask here, so that they cannot name different causes.

use std::ops::Range;
use std::sync::Arc;

use zablab_sim::history::Timeline;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::world::{Cause, End, Message, Outcome, Payload, Step, World};
use zablab_store::base::Duration;

use super::decisions;

/// A message that a `lose` or `late` command has hit.
#[derive(Clone, Debug)]
pub(crate) struct FaultyMessage {
    pub(crate) message: Arc<Message>,
    pub(crate) is_lost: bool,
    delay: Duration,
}

/// Hands each of these steps to `visit`, and returns the messages that have ended a connection in
/// them. Only those that are hit in these steps count.
pub(super) fn replay(
    timeline: &Timeline,
    steps: Range<u64>,
    mut visit: impl FnMut(Step),
) -> Vec<FaultyMessage> {
    let (mut aimed, mut causes) = (AimedMessages::default(), Vec::new());
    let mut walk = timeline.walk(steps.start);
    while walk.at() < steps.end
        && let Some(step) = walk.next(timeline)
    {
        if step.id.0 >= steps.start {
            causes.extend(aimed.pass(&step, walk.world()));
            visit(step);
        }
    }
    causes
}

/// The messages that may still end their connections.
#[derive(Debug, Default)]
pub(super) struct AimedMessages(Vec<FaultyMessage>);

impl AimedMessages {
    /// Takes in the step that led to `world`. If its server or client gives up a connection because
    /// of a message, returns that message.
    pub(super) fn pass(&mut self, step: &Step, world: &World) -> Option<FaultyMessage> {
        let cause = self.0.iter().find(|it| it.explains(step)).cloned();
        for outcome in &step.outcomes {
            if let Outcome::Struck { message, delay } = outcome {
                self.0.push(FaultyMessage {
                    message: Arc::clone(message),
                    is_lost: delay.is_none(),
                    delay: delay.unwrap_or(Duration::ZERO),
                });
            }
        }
        self.0.retain(|it| it.still_matters(step, world));
        cause
    }

    /// Whether a message has to wait for a delayed one that is ahead of it.
    pub(super) fn holds_up(&self, later: &Message, world: &World) -> bool {
        self.0.iter().any(
            |FaultyMessage {
                 message, is_lost, ..
             }| {
                !is_lost
                    && (message.conn, message.to, message.due) == (later.conn, later.to, later.due)
                    && world.in_flight().any(|it| it.id == message.id)
            },
        )
    }
}

impl FaultyMessage {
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
            // A loss has broken the connection before any later fault could.
            End::Server(id) => self.is_lost || world.host(id).is_up() && !world.host(id).paused,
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
        // On a slow link, the message might not have arrived by now even without its delay.
        let is_late = !self.is_lost && self.message.due < step.at + self.delay;
        match step.cause {
            Cause::ClientDisconnected(_) => self.is_lost && step.before.is_none(),
            Cause::ClientTimer => is_late && step.outcomes.iter().any(fails),
            _ => decisions(step).any(|it| match *it {
                Decision::WentLooking {
                    why: LeaveReason::ConnectionLost,
                } => follows && self.is_lost,
                Decision::WentLooking {
                    why: LeaveReason::Silence,
                } => follows && is_late,
                Decision::DroppedLearner {
                    learner,
                    why: LeaveReason::Silence | LeaveReason::SlowAck,
                } => learner == other && is_late,
                _ => false,
            }),
        }
    }
}
