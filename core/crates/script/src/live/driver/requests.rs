//! Lists the requests of a real program and strikes one of them, for the program's failure map.
//!
//! The fault is made of ordinary commands, so the run file replays it like a typed one.

use std::sync::Arc;

use super::Live;
use crate::scenario::Problem;
use zablab_sim::protocol::{ClientPacket, ServerPacket};
use zablab_sim::world::aim::{AimedEffect, AimedFault, Leg};
use zablab_sim::world::{Client, Command, CrashKind, End, Message, Outcome, Payload, Step, World};
use zablab_store::base::{ClientId, Duration, Instant, ServerId};
use zablab_store::model::Request;

/// What happens when the chosen request arrives from its socket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestFault {
    Lose(Leg),
    KillLeader { repair_after: Duration },
    Expire,
}

/// A request of an outside client, other than `close` and those that its library sends by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedRequest {
    /// Its number as `nth=` counts, so an earlier `close` leaves a gap.
    pub nth: u32,
    pub client: String,
    pub operation: &'static str,
    /// For a multi, this is the path of its first operation.
    pub path: Option<String>,
    pub is_write: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    is_listing: bool,
    counted: u32,
    listed: Vec<ListedRequest>,
    /// The fault, and the index in `listed` at which it strikes.
    planned: Option<(RequestFault, usize)>,
    to_lose: Option<Packet>,
    has_struck: bool,
    repair: Option<(Instant, ServerId)>,
}

/// Identifies a request or a reply on the wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Packet {
    client: ClientId,
    cxid: i32,
    leg: Leg,
}

impl Packet {
    fn of(message: &Message) -> Option<Self> {
        let (leg, cxid) = match &message.payload {
            Payload::ToServer(ClientPacket::Request { cxid, .. }) => (Leg::Request, *cxid),
            Payload::ToClient(ServerPacket::Reply { cxid, .. }) => (Leg::Reply, *cxid),
            _ => return None,
        };
        match (message.from, message.to) {
            (End::Client(client), _) | (_, End::Client(client)) => Some(Self { client, cxid, leg }),
            _ => None,
        }
    }
}

impl Requests {
    pub(super) fn deadline(&self) -> Option<Instant> {
        self.repair.map(|(due, _)| due)
    }

    pub(super) fn observe(&mut self, step: &Step) {
        let Some(packet) = self.to_lose else { return };
        self.has_struck |= step.outcomes.iter().any(
            |outcome| matches!(outcome, Outcome::Lost(lost) if Packet::of(lost) == Some(packet)),
        );
    }

    /// Returns the fault if this request is the chosen one.
    fn add(&mut self, client: &Client, request: &Request) -> Option<RequestFault> {
        if client.cxid_for(request) < 0 || client.holds_dead_connection() {
            return None;
        }
        self.counted += 1;
        let path = match request {
            Request::CloseSession => return None,
            Request::Multi(parts) | Request::MultiRead(parts) => {
                parts.iter().find_map(Request::path)
            }
            _ => request.path(),
        };
        self.listed.push(ListedRequest {
            nth: self.counted,
            client: client.name.clone(),
            operation: request.word(),
            path: path.map(str::to_owned),
            is_write: request.is_write(),
        });
        let (fault, index) = self.planned?;
        (index + 1 == self.listed.len()).then_some(fault)
    }
}

#[doc(hidden)]
impl Live {
    /// Lists the requests from now on. The fault strikes the one with this index in the list.
    pub fn list_requests(&mut self, fault: Option<(RequestFault, usize)>) {
        (self.requests.is_listing, self.requests.planned) = (true, fault);
    }

    pub fn listed_requests(&self) -> &[ListedRequest] {
        &self.requests.listed
    }

    pub fn has_struck_request(&self) -> bool {
        self.requests.has_struck
    }

    pub(super) fn perform_request(&mut self, command: Command) -> Result<(), Problem> {
        let world = self.runner.world();
        if self.requests.is_listing
            && let Command::Outside { client, action } = &command
            && let Some(client) = world.client_named(client)
            && let Some(request) = action.request(world.config().tree_rules())
            && let Some(fault) = self.requests.add(client, &request)
        {
            let (cxid, client) = (client.cxid_for(&request), client.clone());
            return self.strike_request(fault, &client, cxid, command);
        }
        self.perform(command)
    }

    fn strike_request(
        &mut self,
        fault: RequestFault,
        client: &Client,
        cxid: i32,
        request: Command,
    ) -> Result<(), Problem> {
        match fault {
            RequestFault::Lose(leg) => {
                let earlier = match leg {
                    Leg::Request => 0,
                    Leg::Reply => unsent_replies(self.world(), client),
                };
                self.perform(Command::Aim(Arc::new(AimedFault {
                    effect: AimedEffect::Lose(leg),
                    operation: None,
                    path: None,
                    client: Some(client.name.clone()),
                    nth: earlier as u32 + 1,
                })))?;
                let client = client.id;
                self.requests.to_lose = Some(Packet { client, cxid, leg });
                self.perform(request)?;
            }
            RequestFault::KillLeader { repair_after } => {
                self.perform(request)?;
                if let Some(server) = self.runner.leader() {
                    let kind = CrashKind::Process;
                    self.perform(Command::Crash { server, kind })?;
                    self.requests.has_struck = true;
                    self.requests.repair = Some((self.now() + repair_after, server));
                }
            }
            RequestFault::Expire => {
                self.perform(request)?;
                let client = client.name.clone();
                self.requests.has_struck = self.perform(Command::Expire { client }).is_ok();
            }
        }
        Ok(())
    }

    pub(super) fn restart_killed_leader(&mut self) {
        let now = self.now();
        if let Some((_, server)) = self.requests.repair.take_if(|(due, _)| *due <= now) {
            // A refusal means that it runs already.
            self.perform(Command::Restart(server)).ok();
        }
    }
}

/// The replies that the server still owes to a client that sends without waiting.
fn unsent_replies(world: &World, client: &Client) -> usize {
    let sent = world.in_flight().filter_map(|message| Packet::of(message));
    let sent = sent
        .filter(|packet| packet.client == client.id && packet.leg == Leg::Reply && packet.cxid > 0);
    client.pending().saturating_sub(sent.count())
}
