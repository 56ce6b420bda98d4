//! Leaderless protocols: misconceptions about ZooKeeper, each implemented as well as the idea allows.
//!
//! Each server accepts writes itself, assigns zxids in its own log, and commits as soon as its own disk has them. The
//! protocols differ in how the servers are meant to converge:
//!
//! - `gossip`: a server sends its new writes to one neighbour at a time, and the newer of two values wins.
//! - `by_timestamp`: a server sends each write to all others, and all apply the writes in timestamp order after a short wait.
//!
//! The log, tree and client handling are those of a standalone server (`standalone.rs`). Sessions never expire, because
//! no server tracks them for the whole ensemble.

mod by_timestamp;
mod gossip;

use super::clients::sessions::Tracked;
use super::packet::Caller;
use super::peer::{Cx, Peer, RoleState};
use crate::protocol::machine::Effect;
use crate::protocol::rules::Protocol;
use zablab_store::base::{Ordered, ServerId};
use zablab_store::model::{Request, Zxid};

pub use by_timestamp::Stamped;

/// The extra state that a server keeps in a leaderless protocol.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Leaderless {
    /// The connected neighbours, each with the last transaction of this server's log that was sent to it.
    neighbours: Ordered<ServerId, Zxid>,
    gossip: gossip::GossipState,
    clocks: by_timestamp::TimestampState,
}

impl Peer {
    /// Starts serving right after recovery, and connects to the other servers.
    pub(super) fn serve_among_equals(&mut self, cx: &mut Cx<'_>) {
        self.leaderless = Leaderless::default();
        self.serve_alone(cx);
        for record in self.committed_log.iter() {
            self.leaderless.gossip.note(&record.txn);
            self.leaderless.clocks.note(&record.txn);
        }
        let others = self.ensemble().servers().filter(|id| *id != self.id);
        for other in others {
            cx.out.push(Effect::Connect(other));
        }
    }

    /// Handles a new connection to a neighbour, which may need to catch up.
    pub(super) fn meet(&mut self, cx: &mut Cx<'_>, neighbour: ServerId) {
        if !self.serves() {
            cx.out.push(Effect::Close(neighbour));
            return;
        }
        self.leaderless.neighbours.insert(neighbour, Zxid::ZERO);
        match self.config.protocol {
            Protocol::ByTimestamp => self.tell_stamped(cx, neighbour),
            _ => self.await_round(cx),
        }
    }

    /// Handles a broken connection by reconnecting. A dead neighbour reconnects by itself when it restarts.
    pub(super) fn lose_neighbour(&mut self, cx: &mut Cx<'_>, neighbour: ServerId) {
        if self.leaderless.neighbours.remove(&neighbour).is_some() {
            cx.out.push(Effect::Connect(neighbour));
        }
    }

    /// Handles a write from a client of this server.
    pub(super) fn take(&mut self, cx: &mut Cx<'_>, caller: &Caller, request: &Request) {
        match self.config.protocol {
            Protocol::ByTimestamp => self.stamp(cx, caller, request),
            _ => self.carry_out(cx, cx.wall_ms, caller, request),
        }
    }

    /// True if a leaderless server still has writes to send or to apply.
    pub fn has_more_to_tell(&self) -> bool {
        self.leaderless.gossip.is_planned() || self.leaderless.clocks.is_waiting()
    }

    /// Handles the timer that applies the writes that are due (`by-timestamp`) or starts the next round (`gossip`).
    pub(super) fn on_turn(&mut self, cx: &mut Cx<'_>) {
        match self.config.protocol {
            Protocol::ByTimestamp => self.take_turns(cx),
            _ => self.tell_a_neighbour(cx),
        }
    }

    /// Proposes a write to this server's own log, with the timestamp from the server that accepted it.
    fn carry_out(&mut self, cx: &mut Cx<'_>, wall_ms: i64, caller: &Caller, request: &Request) {
        let (now, tick) = (cx.now, self.config.tick);
        let is_new = matches!(request, Request::CreateSession { .. });
        if let RoleState::Leading(leading) = &mut self.part
            && !is_new
        {
            // The session may have been opened on another server, so assume that it is alive.
            let known = leading.sessions.entry(caller.session);
            known.or_insert_with(|| Tracked::new(0, now, tick));
        }
        let mut then = Cx {
            now,
            wall_ms,
            disk: cx.disk,
            out: cx.out,
        };
        self.propose(&mut then, None, caller, request);
    }
}
