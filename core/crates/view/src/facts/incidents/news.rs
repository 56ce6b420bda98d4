//! Finds the steps in which a server acts on news that is no longer true.

use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::{ClientPacket, Decision};
use zablab_sim::world::{Actor, Cause, End, Payload, Step, World};
use zablab_store::base::ServerId;

use super::Incident;
use crate::facts::decisions;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SenderState {
    Down,
    NoLongerLeads,
    /// A client has left the server that now reads its request.
    Disconnected,
}

pub(super) fn outdated(step: &Step, world: &World) -> Option<Incident> {
    let Actor::Server(own) = step.actor else {
        return None;
    };
    let of_leader = |id: ServerId| {
        let state = match &world.host(id).process {
            None => SenderState::Down,
            Some(peer) if peer.role() == Role::Leading => return None,
            Some(_) => SenderState::NoLongerLeads,
        };
        Some(Incident::OldNews(End::Server(id), state))
    };
    let chosen = decisions(step).find_map(|it| match *it {
        Decision::JoinedEstablished { leader, .. } => Some(leader),
        // A running candidate may simply end its own election a moment later.
        Decision::Elected { leader, .. } if !world.host(leader).is_up() => Some(leader),
        _ => None,
    });
    if let Some(leader) = chosen.filter(|it| *it != own) {
        return of_leader(leader);
    }
    let Cause::Delivered(message) = &step.cause else {
        return None;
    };
    match (&message.payload, message.from) {
        (Payload::Peer(packet), End::Server(from)) if is_order(packet) => of_leader(from),
        (Payload::ToServer(ClientPacket::Request { cxid: 0.., .. }), End::Client(id)) => {
            let has_left = world.clients()[usize::from(id.0)].server != Some(own);
            has_left.then_some(Incident::OldNews(message.from, SenderState::Disconnected))
        }
        _ => None,
    }
}

/// Whether a packet implies that its sender leads. A COMMIT stays true whatever became of it.
const fn is_order(packet: &Packet) -> bool {
    matches!(
        packet,
        Packet::Proposal(_)
            | Packet::LeaderInfo { .. }
            | Packet::Diff { .. }
            | Packet::Trunc { .. }
            | Packet::Snap { .. }
            | Packet::NewLeader { .. }
            | Packet::UpToDate
    )
}
