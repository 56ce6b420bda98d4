//! Traces one message: the step that sent it, and the step in which it was delivered, dropped or
//! lost.
//!
//! Messages are numbered in sending order, and every checkpoint records how many had been sent, so
//! the sending step can be found without an index of messages. A lookup replays some hundred steps,
//! so frequent callers should cache the result.

use std::sync::Arc;

use super::timeline::Timeline;
use crate::world::{Cause, Message, Outcome, Step};

/// How many steps after the send are replayed to find a message's arrival. Later arrivals are
/// looked up in the step index.
const NEAR: u64 = 2_048;

/// A message, with the step that sent it and the step in which it was delivered, dropped or lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageTrace {
    pub message: Arc<Message>,
    /// The step that sent it.
    pub sent: u64,
    /// Tells apart messages that one step sent with the same sender, receiver, type and zxid. They are numbered from 1 in
    /// sending order.
    pub nth: u32,
    /// The step in which the message was delivered, dropped or lost, and which of these happened. `None` while it is in
    /// flight or waiting at a frozen process.
    pub end: Option<(u64, Arrival)>,
}

/// What finally happened to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    Delivered,
    /// It arrived, but the receiver was no longer listening.
    Dropped,
    /// It was lost on the way.
    Lost,
}

impl Timeline {
    /// Traces the message with this number. Returns `None` if there is no such message.
    pub fn message_trace(&self, message: u64) -> Option<MessageTrace> {
        let mut trace = self.sending(message)?;
        if trace.end.is_none() {
            trace.end = self.ending(message, &trace);
        }
        Some(trace)
    }

    fn sending(&self, number: u64) -> Option<MessageTrace> {
        let mut found = None;
        self.replay_from(self.steps_before_message(number)?, &mut |step| {
            let mut alike = 0;
            for outcome in &step.outcomes {
                let (Outcome::Sent(message) | Outcome::Lost(message)) = outcome else {
                    continue;
                };
                if message.id != number || message.sent != step.at {
                    continue;
                }
                for outcome in &step.outcomes {
                    if let Outcome::Sent(other) | Outcome::Lost(other) = outcome
                        && other.id <= number
                        && other.sent == step.at
                        && is_alike(other, message)
                    {
                        alike += 1;
                    }
                }
                found = Some(MessageTrace {
                    message: Arc::clone(message),
                    sent: step.id.0,
                    nth: alike,
                    end: matches!(outcome, Outcome::Lost(_)).then_some((step.id.0, Arrival::Lost)),
                });
            }
            found.is_none() && !is_beyond(step, number)
        });
        found
    }

    fn ending(&self, number: u64, trace: &MessageTrace) -> Option<(u64, Arrival)> {
        let mut found = None;
        let last = trace.sent + NEAR;
        self.replay_from(trace.sent, &mut |step| {
            found = ends(step, number).map(|arrival| (step.id.0, arrival));
            found.is_none() && step.id.0 < last
        });
        found.or_else(|| self.late_ending(number, trace))
    }

    /// Finds the arrival of a message that waited for a long time at a frozen process. The step index records which step sent
    /// each arriving message, so only the matching steps are replayed.
    fn late_ending(&self, number: u64, trace: &MessageTrace) -> Option<(u64, Arrival)> {
        let sender = Some(trace.message.step.0);
        let arrives = |step: &u64| {
            self.index(*step)
                .is_some_and(|brief| brief.sender == sender)
        };
        let candidates = (trace.sent + NEAR..self.len()).filter(arrives);
        candidates.into_iter().find_map(|at| {
            let step = self.steps(at..at + 1).pop()?;
            Some((at, ends(&step, number)?))
        })
    }
}

/// True if the step sent a message with a higher number than `number`. Messages are numbered in sending order, so the search
/// for the step that sent `number` can stop there.
fn is_beyond(step: &Step, number: u64) -> bool {
    let later = |o: &Outcome| matches!(o, Outcome::Sent(m) if m.id > number);
    step.outcomes.iter().any(later)
}

fn is_alike(a: &Message, b: &Message) -> bool {
    let of = |m: &Message| (m.from, m.to, m.payload.word());
    of(a) == of(b) && (b.payload.zxid().is_none() || a.payload.zxid() == b.payload.zxid())
}

fn ends(step: &Step, number: u64) -> Option<Arrival> {
    match &step.cause {
        Cause::Delivered(m) if m.id == number => return Some(Arrival::Delivered),
        Cause::Dropped(m) if m.id == number => return Some(Arrival::Dropped),
        _ => {}
    }
    let lost = |o: &Outcome| matches!(o, Outcome::Lost(m) if m.id == number);
    step.outcomes.iter().any(lost).then_some(Arrival::Lost)
}
