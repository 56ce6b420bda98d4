//! A leaderless protocol that implements the misconception "writes are sorted by their timestamps".
//!
//! The server that receives a write timestamps it and sends it to all the others. Each server holds a write back for 100 ms in case
//! an older one arrives, and then applies the writes in timestamp order.
//!
//! If all clocks agree and every message arrives within the wait, all servers apply the same order. Clock skew or a
//! late message breaks this, because an applied write cannot be reordered. A server that was disconnected receives the
//! writes that it missed and applies them last.

use std::sync::Arc;

use super::super::packet::{Caller, Packet};
use super::super::peer::{Cx, Peer};
use crate::protocol::machine::Timer;
use zablab_store::base::{Duration, Ordered, ServerId, SessionId};
use zablab_store::model::{Request, Txn};

/// How long a server waits for older writes, in milliseconds of its own clock.
const WAIT_MS: i64 = 100;

/// A write's sort key: its timestamp, with session and cxid to break ties.
type TimestampKey = (i64, SessionId, i32);

/// A client's write, with the timestamp from the server that accepted it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stamped {
    /// The timestamp in milliseconds since 1970, from the clock of the server that accepted the write.
    pub wall_ms: i64,
    pub caller: Caller,
    pub request: Request,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct TimestampState {
    /// Every write that this server knows. For writes recovered after a restart, only the sort key is kept.
    heard: Ordered<TimestampKey, Option<Arc<Stamped>>>,
    /// The writes that are waiting to be applied.
    waiting: Ordered<TimestampKey, Arc<Stamped>>,
}

impl TimestampState {
    /// Records an applied write, so that it is not applied again.
    pub(super) fn note(&mut self, txn: &Txn) {
        let (session, cxid) = txn.header.request();
        self.heard.insert((txn.header.time_ms, session, cxid), None);
    }

    pub(super) fn is_waiting(&self) -> bool {
        self.waiting.first().is_some()
    }
}

impl Stamped {
    const fn stamp(&self) -> TimestampKey {
        (self.wall_ms, self.caller.session, self.caller.cxid)
    }
}

impl Peer {
    /// Sends the writes that this process has heard of since it started to a neighbour that has just connected and may have
    /// missed some.
    pub(super) fn tell_stamped(&self, cx: &mut Cx<'_>, neighbour: ServerId) {
        for write in self.leaderless.clocks.heard.values().flatten() {
            cx.out.send(neighbour, Packet::Stamped(Arc::clone(write)));
        }
    }

    /// Timestamps a write and sends it to all neighbours.
    pub(super) fn stamp(&mut self, cx: &mut Cx<'_>, caller: &Caller, request: &Request) {
        let write = Arc::new(Stamped {
            wall_ms: cx.wall_ms,
            caller: caller.clone(),
            request: request.clone(),
        });
        for neighbour in self.leaderless.neighbours.keys() {
            cx.out.send(*neighbour, Packet::Stamped(Arc::clone(&write)));
        }
        self.on_stamped(cx, &write);
    }

    /// Queues a write, unless it is already known.
    pub(in super::super) fn on_stamped(&mut self, cx: &mut Cx<'_>, write: &Arc<Stamped>) {
        let clocks = &mut self.leaderless.clocks;
        if clocks.heard.get(&write.stamp()).is_none() {
            clocks.heard.insert(write.stamp(), Some(Arc::clone(write)));
            clocks.waiting.insert(write.stamp(), Arc::clone(write));
            self.take_turns(cx);
        }
    }

    /// Applies the writes that have waited long enough, oldest first.
    pub(super) fn take_turns(&mut self, cx: &mut Cx<'_>) {
        while let Some((stamp, _)) = self.leaderless.clocks.waiting.first() {
            let left = stamp.0 + WAIT_MS - cx.wall_ms;
            if let Ok(left @ 1..) = u64::try_from(left) {
                cx.out.arm(Timer::Turn, Duration::from_ms(left));
                return;
            }
            if let Some((_, write)) = self.leaderless.clocks.waiting.pop_first() {
                self.carry_out(cx, write.wall_ms, &write.caller, &write.request);
            }
        }
    }
}
