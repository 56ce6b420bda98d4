//! Translates between the frames of one real connection and the world: requests become commands, and steps become replies.
//!
//! What concerns only the wire stays here and is not recorded: the client's xids, and the form in which it wants each reply.

use std::borrow::Cow;
use std::collections::VecDeque;
use std::sync::Arc;

use crate::scenario::parser::is_printable;
use zablab_sim::protocol::ServerPacket;
use zablab_sim::protocol::framing::{self, Handshake};
use zablab_sim::protocol::wire::op;
use zablab_sim::world::outside::{self, OutsideAction};
use zablab_sim::world::{Cause, Client, Command, Payload, Step, World};
use zablab_store::base::{ClientId, ConnId};
use zablab_store::model::{Reply, ReplyBody, Request};
use zablab_store::tree::path::CONFIG;

/// A request is recorded in words unless they are this many bytes longer than its hexadecimal form.
const WORDS_ALLOWANCE: usize = 256;
/// A larger request is always recorded as bytes, because it would take long to print and parse it on trial.
const WORDS_BODY_MAX: usize = 16 << 10;

#[derive(Clone, Debug)]
pub struct Translator {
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
    pub fn new(handshake: Handshake, client: &Client) -> Self {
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
    pub fn is_open(&self) -> bool {
        self.phase == ConnectionPhase::Open
    }

    pub fn is_closed(&self, world: &World) -> bool {
        self.client(world).connection() != self.conn
    }

    /// The number of unanswered requests, and their size in bytes.
    pub fn unanswered(&self) -> (usize, usize) {
        (self.unanswered.len(), self.unanswered_bytes)
    }

    fn client<'a>(&self, world: &'a World) -> &'a Client {
        &world.clients()[usize::from(self.client.0)]
    }

    /// The command for a request, which the caller must perform next. `None` if the frame is too short for a header.
    pub fn command(&mut self, frame: &[u8], world: &World) -> Option<Command> {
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
    pub fn answer(&mut self, step: &Step, world: &World) -> Option<Vec<u8>> {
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
                let reply = without_client_addresses(&sent.request, reply);
                let rules = world.config().tree_rules();
                let body = framing::reply_body(sent.op, &sent.body, &sent.request, &reply, rules);
                Some(framing::reply_frame(sent.xid, &reply, &body))
            }
        }
    }
}

/// Curator replaces its connect string by the client addresses in the member list, but those of simulated machines lead nowhere.
fn without_client_addresses<'a>(request: &Request, reply: &'a Reply) -> Cow<'a, Reply> {
    let mut reply = Cow::Borrowed(reply);
    if (request.is_reconfig() || request.path() == Some(CONFIG))
        && let ReplyBody::Data {
            data: Some(data),
            stat,
        } = &mut reply.to_mut().body
    {
        let lines = data.split(|it| *it == b'\n');
        let lines: Vec<&[u8]> = lines
            .filter_map(|line| line.split(|it| *it == b';').next())
            .collect();
        *data = lines.join(&b'\n').into();
        stat.data_length = data.len() as i32;
    }
    reply
}
