//! A message on the wire.

use serde::Serialize;

use crate::protocol::zab::packet::Packet;
use crate::protocol::{ClientPacket, ServerPacket};
use zablab_store::base::{ClientId, ConnId, Instant, ServerId, StepId};
use zablab_store::model::Zxid;

/// An endpoint of a network link: a server or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum End {
    Server(ServerId),
    Client(ClientId),
}

impl End {
    /// The direction from this end to another as a single number, which is quick to compare for every message. It also numbers
    /// the link's random stream, so it must not change.
    pub fn link_to(self, to: Self) -> u64 {
        let number = |end| match end {
            Self::Server(id) => u64::from(id.0),
            Self::Client(id) => 1 << 16 | u64::from(id.0),
        };
        number(self) << 32 | number(to)
    }
}

/// What a message carries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Payload {
    Peer(Packet),
    ToServer(ClientPacket),
    ToClient(ServerPacket),
}

impl Payload {
    /// The name of the packet type, as it is written in scripts.
    pub const fn word(&self) -> &'static str {
        match self {
            Self::Peer(p) => p.word(),
            Self::ToServer(ClientPacket::Connect { .. }) => "connect",
            Self::ToServer(ClientPacket::Request { .. }) => "request",
            Self::ToClient(ServerPacket::Connected { .. }) => "connected",
            Self::ToClient(ServerPacket::Reply { .. }) => "reply",
            Self::ToClient(ServerPacket::Event(_)) => "event",
        }
    }

    /// Whether it is a client's connect request.
    pub(super) const fn is_call(&self) -> bool {
        matches!(self, Self::ToServer(ClientPacket::Connect { .. }))
    }

    /// The zxid that it refers to, if any.
    pub fn zxid(&self) -> Option<Zxid> {
        match self {
            Self::Peer(p) => p.zxid(),
            Self::ToClient(ServerPacket::Reply { txn, .. }) => *txn,
            Self::ToClient(ServerPacket::Event(event)) => event.zxid,
            _ => None,
        }
    }
}

/// A sent message. Its arrival time is fixed when it is sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The message's sequence number within the simulation run.
    pub id: u64,
    pub from: End,
    pub to: End,
    /// The connection it travels on.
    pub conn: ConnId,
    pub payload: Payload,
    /// The step that sent it. A retransmission keeps the step of the original.
    pub step: StepId,
    pub sent: Instant,
    /// When it arrives, unless a fault interferes.
    pub due: Instant,
}
