//! A standalone server that is driven directly, one input at a time.
//!
//! It is the same state machine as in a simulated world, with a trivial environment: every fsync completes at once, the
//! disk is never read back, and connections are just numbers. Time advances only in [`Lone::pass`].

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::base::{ClientId, ConnId, Duration, Instant, ServerId, SessionId};
use crate::model::{Ensemble, Reply, Request, WatchEvent, Zxid};
use crate::protocol::zab::Peer;
use crate::protocol::zab::packet::Packet;
use crate::protocol::zab::peer::{Cx, RoleState};
use crate::protocol::{
    ClientPacket, Config, Effect, HaltReason, Input, Outbox, Profile, ServerPacket, Timer,
};
use crate::storage::Disk;
use crate::tree::TreeRules;

/// What the server did on a connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerOutput {
    /// The response to a connect request. Session id 0 means that the session was refused.
    Connected(ServerPacket),
    /// A reply, with the cxid (the client's sequence number) of its request.
    Reply(i32, Arc<Reply>),
    /// A watch event, with the zxid of the last transaction applied before it.
    Event(Arc<WatchEvent>, Zxid),
    /// The connection is closed.
    Closed,
}

/// A standalone server.
#[derive(Clone, Debug)]
pub struct Lone {
    peer: Peer,
    disk: Disk,
    now: Instant,
    clock_ms: i64,
    timers: BTreeMap<Timer, Instant>,
    applied: Zxid,
    halted: Option<HaltReason>,
    answers: Vec<(ConnId, ServerOutput)>,
}

impl Lone {
    /// A server with an empty disk, set up like the real server from which the traces were recorded.
    pub fn new(profile: Profile, enforce_quota: bool) -> Self {
        let config = Config {
            ensemble: Ensemble::majority(1, 0),
            profile,
            switches: profile.switches(),
            tick: Duration::from_ms(500),
            snap_count: u32::MAX,
            session_timeout: [Some(1_000), Some(600_000)],
            super_password: Some("oracle".to_owned()),
            enforce_quota,
            standalone: true,
            ..Config::default()
        };
        let clock_ms = config.clock_ms;
        let mut lone = Self {
            peer: Peer::new(ServerId(1), Arc::new(config)),
            disk: Disk::default(),
            now: Instant::ZERO,
            clock_ms,
            timers: BTreeMap::new(),
            applied: Zxid::ZERO,
            halted: None,
            answers: Vec::new(),
        };
        lone.input(Input::Boot);
        lone
    }

    /// The last transaction that the server has applied.
    pub fn zxid(&self) -> Zxid {
        self.peer.db().last_zxid
    }

    /// The data tree's rules in the ZooKeeper release that this server simulates.
    pub fn rules(&self) -> TreeRules {
        self.peer.config().tree_rules()
    }

    /// Why the server has halted, if it has.
    pub fn halted(&self) -> Option<&HaltReason> {
        self.halted.as_ref()
    }

    /// The protocol state machine.
    pub fn peer(&self) -> &Peer {
        &self.peer
    }

    /// A client connects.
    pub fn connect(&mut self, conn: ConnId, packet: ClientPacket) {
        self.client(conn, packet);
    }

    /// A client sends a request.
    pub fn ask(&mut self, conn: ConnId, cxid: i32, request: Request) {
        let request = Arc::new(request);
        self.client(conn, ClientPacket::Request { cxid, request });
    }

    /// A client's connection breaks.
    pub fn hang_up(&mut self, conn: ConnId) {
        let client = client_of(conn);
        self.input(Input::ClientGone { client, conn });
    }

    /// The server closes the connection at once.
    pub fn close(&mut self, conn: ConnId) {
        self.hang_up(conn);
        self.answers.push((conn, ServerOutput::Closed));
    }

    /// Advances time to the next timer and fires it. Returns false if no timer is armed.
    pub fn pass(&mut self) -> bool {
        let next = self.timers.iter().min_by_key(|(_, at)| **at);
        let Some((timer, at)) = next.map(|(timer, at)| (*timer, *at)) else {
            return false;
        };
        self.timers.remove(&timer);
        self.now = self.now.max(at);
        self.input(Input::Fired(timer));
        true
    }

    /// Keeps these sessions alive, as if a follower had reported activity on them.
    pub fn keep(&mut self, sessions: impl IntoIterator<Item = SessionId>) {
        let RoleState::Leading(leading) = self.peer.part() else {
            return;
        };
        let timeout = |session: SessionId| {
            let tracked = leading.sessions.get(&session)?;
            Some((session, tracked.timeout_ms))
        };
        let touched = sessions.into_iter().filter_map(timeout).collect();
        let packet = Packet::PingReply { touched };
        let from = ServerId(2);
        self.input(Input::Receive { from, packet });
    }

    /// Takes the answers since the last call, in order.
    pub fn answers(&mut self) -> Vec<(ConnId, ServerOutput)> {
        std::mem::take(&mut self.answers)
    }

    fn client(&mut self, conn: ConnId, packet: ClientPacket) {
        let client = client_of(conn);
        self.input(Input::Client {
            client,
            conn,
            packet,
        });
    }

    /// Handles one input and all inputs that it causes. Each call advances the wall clock by a millisecond, so that
    /// each transaction has a distinct time.
    fn input(&mut self, input: Input) {
        self.clock_ms += 1;
        let mut inputs = vec![input];
        while let Some(input) = inputs.pop() {
            if self.halted.is_some() {
                return;
            }
            let mut out = Outbox::default();
            let mut cx = Cx {
                now: self.now,
                wall_ms: self.clock_ms + self.now.0.cast_signed() / 1_000,
                disk: &self.disk,
                out: &mut out,
            };
            self.peer.on(&mut cx, input);
            let effects: Vec<Effect> = out.drain().collect();
            for effect in effects {
                inputs.extend(self.carry_out(effect));
            }
        }
    }

    fn carry_out(&mut self, effect: Effect) -> Option<Input> {
        match effect {
            Effect::Sync { id, .. } => return Some(Input::Synced(id)),
            Effect::Apply(record) => self.applied = record.zxid(),
            Effect::Arm {
                timer, at_least, ..
            } => {
                self.timers.insert(timer, self.now + at_least);
            }
            Effect::Disarm(timer) => {
                self.timers.remove(&timer);
            }
            Effect::ToClient { conn, packet, .. } => {
                let answer = match packet {
                    ServerPacket::Reply { cxid, reply, .. } => ServerOutput::Reply(cxid, reply),
                    ServerPacket::Event(event) => ServerOutput::Event(event, self.applied),
                    packet @ ServerPacket::Connected { .. } => ServerOutput::Connected(packet),
                };
                self.answers.push((conn, answer));
            }
            Effect::CloseClient { conn, .. } => self.answers.push((conn, ServerOutput::Closed)),
            Effect::Halt(why) => self.halted = Some(why),
            _ => {}
        }
        None
    }
}

/// The client id for a connection. Each connection is treated as a separate client.
const fn client_of(conn: ConnId) -> ClientId {
    ClientId(conn.0 as u16)
}
