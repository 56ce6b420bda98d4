//! Faults that are aimed at a client's request by what it asks for, and not by the link on which it travels.

use super::command::CrashKind;
use super::message::Payload;
use super::traps::TrapEffect;
use super::world::World;
use crate::protocol::{ClientPacket, Effect, ServerPacket};
use zablab_store::base::{ClientId, Duration};
use zablab_store::model::Request;

/// A fault that waits for a matching request or its reply. Pings and other requests of the client library never match.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AimedFault {
    pub effect: AimedEffect,
    /// One of [`OPERATIONS`].
    pub operation: Option<&'static str>,
    /// A prefix, because the whole name of a sequential znode is not known in advance.
    pub path: Option<String>,
    /// The client need not exist yet.
    pub client: Option<String>,
    /// Which of the matches is hit, counting from 1.
    pub nth: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AimedEffect {
    Lose(Leg),
    /// The packets that are already on the connection arrive.
    LoseAfterEarlier(Leg),
    Late(Leg, Duration),
    /// The server crashes just before it would send the reply.
    Crash(CrashKind),
}

/// One half of a round trip.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leg {
    Request,
    Reply,
}

impl Leg {
    pub const fn word(self) -> &'static str {
        match self {
            Self::Request => "request",
            Self::Reply => "reply",
        }
    }
}

/// The kinds of request, as scripts name them.
pub const OPERATIONS: &[&str] = &[
    "create", "set", "delete", "get", "ls", "exists", "sync", "multi", "acl", "getacl", "watch",
    "close", "read", "write",
];

fn is_operation(word: &str, request: &Request) -> bool {
    match (word, request) {
        ("create", Request::Create { .. })
        | ("set", Request::SetData { .. })
        | ("delete", Request::Delete { .. })
        | ("get", Request::GetData { .. })
        | ("ls", Request::GetChildren { .. })
        | ("exists", Request::Exists { .. })
        | ("sync", Request::Sync { .. })
        | ("multi", Request::Multi(_) | Request::MultiRead(_))
        | ("acl", Request::SetAcl { .. })
        | ("getacl", Request::GetAcl { .. })
        | ("watch", Request::AddWatch { .. })
        | ("close", Request::CloseSession) => true,
        ("read", _) => !request.is_write(),
        ("write", _) => request.is_write() && *request != Request::CloseSession,
        _ => false,
    }
}

impl AimedFault {
    fn matches(&self, client: &str, request: &Request) -> bool {
        let parts: &[Request] = match request {
            Request::Multi(parts) | Request::MultiRead(parts) => parts,
            _ => &[],
        };
        let fits = |part: &Request| {
            let is_below = |prefix| part.path().is_some_and(|it| it.starts_with(prefix));
            self.operation
                .is_none_or(|it| is_operation(it, part) || is_operation(it, request))
                && self.path.as_deref().is_none_or(is_below)
        };
        self.client.as_deref().is_none_or(|it| it == client)
            && (fits(request) || parts.iter().any(fits))
    }
}

impl World {
    /// What the aimed faults do to a packet that is about to be sent on a client's connection.
    pub(super) fn aimed_at_packet(
        &mut self,
        id: ClientId,
        payload: &Payload,
    ) -> Option<TrapEffect> {
        let (leg, cxid) = match payload {
            Payload::ToServer(ClientPacket::Request { cxid, .. }) => (Leg::Request, *cxid),
            Payload::ToClient(ServerPacket::Reply { cxid, .. }) => (Leg::Reply, *cxid),
            _ => return None,
        };
        self.fire_aimed(id, cxid, |effect| match effect {
            AimedEffect::Lose(it) if it == leg => Some(TrapEffect::Lost),
            AimedEffect::LoseAfterEarlier(it) if it == leg => Some(TrapEffect::LostAfterEarlier),
            AimedEffect::Late(it, by) if it == leg => Some(TrapEffect::Late(by)),
            _ => None,
        })
    }

    /// The crash that takes the place of a server's effect.
    pub(super) fn aimed_crash(&mut self, effect: &Effect) -> Option<CrashKind> {
        let Effect::ToClient {
            client,
            packet: ServerPacket::Reply { cxid, .. },
            ..
        } = effect
        else {
            return None;
        };
        self.fire_aimed(*client, *cxid, |effect| match effect {
            AimedEffect::Crash(kind) => Some(kind),
            _ => None,
        })
    }

    /// Counts a request for every fault that applies to it, and removes the first one whose turn has come.
    fn fire_aimed<T>(
        &mut self,
        id: ClientId,
        cxid: i32,
        applies: impl Fn(AimedEffect) -> Option<T>,
    ) -> Option<T> {
        if self.traps.aimed.is_empty() {
            return None;
        }
        let client = &self.clients[usize::from(id.0)];
        let request = &client
            .history
            .get(*client.in_flight.get(&cxid)? as usize)?
            .request;
        let mut due = None;
        for (place, armed) in self.traps.aimed.iter_mut().enumerate() {
            let fault = &mut armed.trap;
            if applies(fault.effect).is_some() && fault.matches(&client.name, request) {
                fault.nth = fault.nth.saturating_sub(1);
                due = due.or((fault.nth == 0).then_some(place));
            }
        }
        let armed = self.traps.aimed.remove(due?);
        applies(self.traps.account.strike(armed).effect)
    }
}
