//! Translates between the frames of one real connection and the world: requests become commands, and steps become replies.
//!
//! What concerns only the wire stays here and is not recorded: the client's xids, and the form in which it wants each reply.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::scenario::parser::is_printable;
use zablab_sim::protocol::ServerPacket;
use zablab_sim::protocol::framing::{self, Handshake};
use zablab_sim::protocol::wire::op;
use zablab_sim::protocol::zab::peer::Peer;
use zablab_sim::world::outside::{self, OutsideAction};
use zablab_sim::world::{Cause, Client, Command, Payload, Step, World};
use zablab_store::base::{ClientId, ConnId};
use zablab_store::model::{Members, Reply, ReplyBody, Request};
use zablab_store::tree::auth::java_hash;
use zablab_store::tree::path::CONFIG;

/// A request is recorded in words unless they are this many bytes longer than its hexadecimal form.
const WORDS_ALLOWANCE: usize = 256;
/// A larger request is always recorded as bytes, because it would take long to print and parse it on trial.
const WORDS_BODY_MAX: usize = 16 << 10;

#[derive(Clone, Debug)]
pub(crate) struct Translator {
    handshake: Handshake,
    client: ClientId,
    conn: Option<ConnId>,
    phase: ConnectionPhase,
    /// In the order of sending. Pings and auth requests repeat their cxid, and each kind is answered in order.
    unanswered: VecDeque<SentRequest>,
    unanswered_bytes: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ConnectionPhase {
    Connecting,
    Open,
    Closing,
}

#[derive(Clone, Debug)]
struct SentRequest {
    cxid: i32,
    xid: i32,
    op: i32,
    body: Arc<[u8]>,
    request: Arc<Request>,
}

impl Translator {
    /// `client` has just performed the connect of `handshake`.
    pub(crate) fn new(handshake: Handshake, client: &Client) -> Self {
        Self {
            handshake,
            client: client.id,
            conn: client.connection(),
            phase: ConnectionPhase::Connecting,
            unanswered: VecDeque::new(),
            unanswered_bytes: 0,
        }
    }

    /// Whether the server reads requests. It does so from the confirmation of the session until a closeSession.
    pub(crate) fn is_open(&self) -> bool {
        self.phase == ConnectionPhase::Open
    }

    pub(crate) fn is_closed(&self, world: &World) -> bool {
        self.client(world).connection() != self.conn
    }

    /// The number of unanswered requests, and their size in bytes.
    pub(crate) fn unanswered(&self) -> (usize, usize) {
        (self.unanswered.len(), self.unanswered_bytes)
    }

    fn client<'a>(&self, world: &'a World) -> &'a Client {
        &world.clients()[usize::from(self.client.0)]
    }

    /// The command for a request, which the caller must perform next. `None` if the frame is too short for a header.
    pub(crate) fn command(&mut self, frame: &[u8], world: &World) -> Option<Command> {
        let (xid, op, body) = framing::split_request(frame)?;
        let request = outside::decode(op, body, world.config().tree_rules());
        let (client, body) = (self.client(world), Arc::<[u8]>::from(body));
        let has_words = body.len() <= WORDS_BODY_MAX
            && is_printable(&request, 2 * body.len() + WORDS_ALLOWANCE);
        let action = match has_words {
            true => OutsideAction::Request(Arc::clone(&request)),
            false => OutsideAction::Encoded {
                op,
                body: Arc::clone(&body),
            },
        };
        if op == op::CLOSE_SESSION {
            self.phase = ConnectionPhase::Closing;
        }
        let cxid = client.cxid_for(&request);
        self.unanswered_bytes += body.len();
        self.unanswered.push_back(SentRequest {
            cxid,
            xid,
            op,
            body,
            request,
        });
        let client = client.name.clone();
        Some(Command::Outside { client, action })
    }

    /// The frame that reaches this connection's program in `step`.
    pub(crate) fn answer(&mut self, step: &Step, world: &World) -> Option<Vec<u8>> {
        let packet = match &step.cause {
            Cause::Delivered(message)
                if Some(message.conn) == self.conn
                    && let Payload::ToClient(packet) = &message.payload =>
            {
                packet
            }
            _ => return None,
        };
        match packet {
            // The leader's late answer to an earlier attempt confirms a session twice, and a client would misread the second frame.
            ServerPacket::Connected { .. } if self.phase != ConnectionPhase::Connecting => None,
            ServerPacket::Connected {
                session,
                password,
                timeout_ms,
                read_only,
            } => {
                self.phase = match session.0 {
                    0 => ConnectionPhase::Closing,
                    _ => ConnectionPhase::Open,
                };
                Some(
                    self.handshake
                        .response(*session, password, *timeout_ms, *read_only),
                )
            }
            ServerPacket::Event(event) => Some(framing::event_frame(event)),
            // A read-only server without local sessions answers the handshake like this.
            ServerPacket::Reply { cxid: 0, reply, .. } => Some(framing::reply_frame(0, reply, &[])),
            ServerPacket::Reply { cxid, reply, .. } => {
                let place = self.unanswered.iter().position(|it| it.cxid == *cxid)?;
                let sent = self.unanswered.remove(place)?;
                self.unanswered_bytes -= sent.body.len();
                let mut reply = Reply::clone(reply);
                let server = self.client(world).server;
                let peer = server.and_then(|server| world.host(server).process.as_ref());
                let members = peer.map_or(world.members(), |peer| &peer.membership().active);
                let is_standalone = peer.is_some_and(Peer::is_standalone);
                as_on_the_wire(
                    &mut reply.body,
                    &sent.request,
                    (!is_standalone).then_some(members),
                );
                let rules = world.config().tree_rules();
                let body = framing::reply_body(sent.op, &sent.body, &sent.request, &reply, rules);
                Some(framing::reply_frame(sent.xid, &reply, &body))
            }
        }
    }
}

/// Undoes what the engine simplifies for its readers, because a program could come to rely on it.
fn as_on_the_wire(body: &mut ReplyBody, request: &Request, members: Option<&Members>) {
    let is_of_config = request.is_reconfig() || request.path() == Some(CONFIG);
    let listed = || members.map(|members| without_client_addresses(members.text().as_bytes()));
    match (body, request) {
        (ReplyBody::Multi(results), Request::MultiRead(reads)) => {
            for ((_, body), read) in results.iter_mut().zip(reads) {
                as_on_the_wire(body, read, members);
            }
        }
        (ReplyBody::Children { names, .. }, _) => in_hash_order(names, 8),
        (ReplyBody::Paths(paths), _) => in_hash_order(paths, 16),
        // The engine fills this znode only if reconfiguration is on, but a real server always does.
        (ReplyBody::Data { data, stat }, _) if is_of_config => {
            let stored = data.as_deref().filter(|data| !data.is_empty());
            if let Some(list) = stored.map(without_client_addresses).or_else(listed) {
                (stat.data_length, stat.version) = (list.len() as i32, -1);
                *data = Some(list.into());
            }
        }
        (ReplyBody::Stat(stat), _) if is_of_config => {
            if let Some(list) = listed() {
                (stat.data_length, stat.version) = (list.len() as i32, -1);
            }
        }
        _ => {}
    }
}

/// Orders names like a Java `HashSet` that began with `buckets` and has never held more of them.
/// Names in one bucket stay sorted, which for sequential znodes is the order of their insertion.
fn in_hash_order(names: &mut [String], buckets: usize) {
    let buckets = (names.len() * 4)
        .div_ceil(3)
        .next_power_of_two()
        .max(buckets);
    names.sort_by_cached_key(|name| {
        let hash = java_hash(name).cast_unsigned();
        (hash ^ (hash >> 16)) as usize % buckets
    });
}

/// Curator replaces its connect string by the client addresses in the member list, but those of
/// simulated machines lead nowhere.
fn without_client_addresses(list: &[u8]) -> Vec<u8> {
    let lines = list.split(|byte| *byte == b'\n');
    let lines: Vec<&[u8]> = lines
        .filter_map(|line| line.split(|byte| *byte == b';').next())
        .collect();
    lines.join(&b'\n')
}
