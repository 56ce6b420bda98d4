//! The transfer of a SNAP packet, which holds a whole tree. It is the only packet that is large enough to take time. Once per tick
//! during the transfer, both servers are told that bytes are passing, so each knows that the other is alive.
//!
//! ```text
//!   SNAP sent ── bytes / snap-rate ──► arrives
//!        └ tick ─► bytes pass ─► bytes pass ─► …    both ends see that the other is there
//! ```
//! Later messages on the same connection queue behind the SNAP. If the sender closes the connection or crashes, those messages and
//! the rest of the SNAP are lost, because a socket buffer holds only a small part of a tree. All other packets take only the
//! latency of their link, and so does a SNAP if `snap-rate` is not set.

use std::sync::Arc;

use crate::protocol::zab::Packet;
use crate::world::agenda::{Event, Signal};
use crate::world::message::{End, Message, Payload};
use crate::world::world::World;
use zablab_store::base::{ConnId, Duration, ServerId};

impl World {
    /// The transfer time of a payload, not counting latency.
    pub fn transfer_time(&self, payload: &Payload) -> Duration {
        match (payload, self.config.snap_rate) {
            (Payload::Peer(Packet::Snap { image, .. }), Some(rate)) => {
                Duration::from_us((image.len() as u64).saturating_mul(1_000_000) / rate.max(1))
            }
            _ => Duration::ZERO,
        }
    }

    /// The SNAP packet (a whole tree) that `me` is still sending on this connection, if any.
    pub(in crate::world) fn stream(&self, me: End, conn: ConnId) -> Option<&Arc<Message>> {
        self.config.snap_rate?;
        let takes_time = |m: &Message| self.transfer_time(&m.payload) > Duration::ZERO;
        self.in_flight()
            .find(|m| m.from == me && m.conn == conn && takes_time(m))
    }

    /// Whether `me` is still sending a SNAP packet on this connection.
    pub(in crate::world) fn streams(&self, me: End, conn: ConnId) -> bool {
        self.stream(me, conn).is_some()
    }

    /// Whether a message is queued behind a SNAP that is still being transferred.
    pub fn waits_behind_tree(&self, message: &Message) -> bool {
        let tree = self.stream(message.from, message.conn);
        tree.is_some_and(|tree| tree.id < message.id)
    }

    /// Starts the periodic signals that tell sender and receiver that a SNAP transfer is progressing. Does nothing for a message
    /// without transfer time.
    pub(in crate::world) fn notice_bytes(&mut self, message: &Arc<Message>) {
        if self.transfer_time(&message.payload) == Duration::ZERO {
            return;
        }
        if let (End::Server(from), End::Server(to)) = (message.from, message.to) {
            self.notice_next(from, to, message);
            self.notice_next(to, from, message);
        }
    }

    /// Schedules a signal that tells `me`, one tick from now, that the transfer of `message` is still progressing. Does
    /// nothing if the message arrives by then.
    pub(in crate::world) fn notice_next(
        &mut self,
        me: ServerId,
        peer: ServerId,
        message: &Message,
    ) {
        let at = self.now + self.config.tick;
        if at < message.due {
            let signal = Signal::Passes(peer, message.id);
            self.agenda.plan(at, Event::Signal(me, signal));
        }
    }

    /// The message with this id, if it is in flight.
    pub(in crate::world) fn on_the_wire(&self, number: u64) -> Option<&Arc<Message>> {
        self.in_flight().find(|message| message.id == number)
    }
}
