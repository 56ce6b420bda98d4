//! Finds the messages that a fault loses or holds up.

use std::sync::Arc;

use zablab_sim::history::classify::is_background_message;
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::{Cause, Command, End, Message, Outcome, Payload, Step, World};
use zablab_store::base::{Duration, ServerId};

use super::Incident;
use crate::facts::departures::AimedMessages;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageFault {
    /// A `lose` has hit the message.
    Lost,
    /// A `late` has hit the message.
    Delayed(Duration),
    /// It was on, or was sent into, a connection that broke.
    LostWithConnection,
    /// It is lost because this end of it has stopped.
    Down(ServerId),
    BehindDelayed,
    /// It waits at a cut, and arrives if the link heals in time.
    Cut,
    /// Its receiver is paused.
    Frozen,
    SlowLink,
}

impl MessageFault {
    pub(crate) const fn is_aimed(self) -> bool {
        matches!(self, Self::Lost | Self::Delayed(_))
    }

    pub const fn is_loss(self) -> bool {
        matches!(self, Self::Lost | Self::LostWithConnection | Self::Down(_))
    }
}

pub(super) fn struck(step: &Step, world: &World, aimed: &AimedMessages) -> Vec<Incident> {
    let mut found = Vec::new();
    // The outcome before the present one, if it was a hit: its delay, or `None` for a loss.
    let mut hit = None;
    let mut breaks = matches!(step.cause, Cause::Command(_));
    for outcome in &step.outcomes {
        let (fault, message) = match (outcome, hit.take()) {
            (Outcome::Struck { delay, .. }, _) => {
                (hit, breaks) = (Some(*delay), breaks || delay.is_none());
                continue;
            }
            (Outcome::Sent(it) | Outcome::Lost(it), None) if is_routine(&it.payload) => continue,
            (Outcome::Sent(it), Some(Some(by))) => (Some(MessageFault::Delayed(by)), it),
            (Outcome::Sent(it), _) => (hindrance(it, world, aimed), it),
            (Outcome::Lost(it), hit) if world.held_back().any(|held| held.id == it.id) => {
                let faults = hit
                    .flatten()
                    .map(MessageFault::Delayed)
                    .into_iter()
                    .chain([MessageFault::Cut]);
                found.extend(faults.map(|fault| Incident::Struck(fault, Arc::clone(it))));
                continue;
            }
            (Outcome::Lost(it), Some(_)) => (Some(MessageFault::Lost), it),
            (Outcome::Lost(it), None) => {
                // A server that closes a connection no longer wants what is on the way to it.
                let is_fault = breaks || it.step == step.id;
                let broken = is_fault.then_some(MessageFault::LostWithConnection);
                (
                    stopped_end(it, world).map(MessageFault::Down).or(broken),
                    it,
                )
            }
            _ => continue,
        };
        // A crash later in the same step takes back what was only delayed.
        found.retain(|it| !matches!(it, Incident::Struck(_, it) if it.id == message.id));
        found.extend(fault.map(|it| Incident::Struck(it, Arc::clone(message))));
    }
    if let Some(end) = paused_in(step, world) {
        let unread = world
            .in_flight()
            .filter(|it| it.to == end && !is_routine(&it.payload));
        found.extend(unread.map(|it| Incident::Struck(MessageFault::Frozen, Arc::clone(it))));
    }
    found
}

/// Votes, heartbeats and a client library's own packets are repeated until one gets through, so a
/// single one matters only if a fault was aimed at it.
fn is_routine(payload: &Payload) -> bool {
    match payload {
        Payload::Peer(packet) => packet.is_election() || is_background_message(payload),
        Payload::ToServer(ClientPacket::Request { cxid, .. })
        | Payload::ToClient(ServerPacket::Reply { cxid, .. }) => *cxid < 0,
        Payload::ToServer(ClientPacket::Connect { .. }) => true,
        Payload::ToClient(_) => false,
    }
}

fn hindrance(message: &Message, world: &World, aimed: &AimedMessages) -> Option<MessageFault> {
    let is_frozen = match message.to {
        End::Server(id) => world.host(id).paused,
        End::Client(id) => world.clients()[usize::from(id.0)].paused,
    };
    if is_frozen {
        Some(MessageFault::Frozen)
    } else if aimed.holds_up(message, world) {
        Some(MessageFault::BehindDelayed)
    } else {
        (world.slowness(message.from, message.to) > Duration::ZERO)
            .then_some(MessageFault::SlowLink)
    }
}

fn stopped_end(message: &Message, world: &World) -> Option<ServerId> {
    [message.to, message.from]
        .into_iter()
        .find_map(|end| match end {
            End::Server(id) if !world.host(id).is_up() => Some(id),
            _ => None,
        })
}

fn paused_in(step: &Step, world: &World) -> Option<End> {
    let Cause::Command(command) = &step.cause else {
        return None;
    };
    match &**command {
        Command::Pause(id) => Some(End::Server(*id)),
        Command::PauseClient { client } => Some(End::Client(world.client_named(client)?.id)),
        _ => None,
    }
}
