//! The state of links and connections.
//!
//! Two servers have an election channel while both processes run, and at most one quorum connection per (learner,
//! leader) pair. A message's arrival time is fixed when it is sent, as `max(now + latency, last arrival in that
//! direction)`, so each channel is FIFO.

use std::collections::BTreeSet;

use litemap::LiteMap;

use crate::world::agenda::Event;
use crate::world::message::End;
use zablab_store::base::{ConnId, Duration, Instant, Queue, ServerId};

/// A connection between a learner and its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Conn {
    pub id: ConnId,
    /// The end that opened the connection.
    pub learner: ServerId,
    pub leader: ServerId,
    pub learner_open: bool,
    pub leader_open: bool,
    /// The connection is broken, but neither end has noticed yet.
    pub dead: bool,
}

impl Conn {
    /// The end that is not `me`.
    pub fn other(&self, me: ServerId) -> ServerId {
        if self.learner == me {
            self.leader
        } else {
            self.learner
        }
    }

    /// Whether server `me` has its end of the connection open.
    pub(crate) fn is_open_at(&self, me: ServerId) -> bool {
        if self.learner == me {
            self.learner_open
        } else {
            self.leader_open
        }
    }

    /// Closes the end of the connection that belongs to server `me`.
    pub(crate) fn close_at(&mut self, me: ServerId) {
        if self.learner == me {
            self.learner_open = false;
        } else {
            self.leader_open = false;
        }
    }
}

/// The two channels between servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Channel {
    /// Election notifications.
    Election,
    /// Everything between learner and leader.
    Quorum,
}

/// An event that waits in the sender's kernel until its link heals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldEvent {
    pub from: End,
    pub to: End,
    pub event: Event,
    /// The remaining transfer time.
    pub left: Duration,
}

/// The state of all links.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Network {
    /// The directions that are cut, as (sender, receiver).
    cuts: BTreeSet<(End, End)>,
    /// The servers outside the first group of a partition. Outside clients that come later belong to that group.
    pub beyond_partition: BTreeSet<ServerId>,
    /// The same for a partition whose first group has only clients. It ends for a server when a
    /// client's link to it heals, because the servers may have no cut link between them.
    pub beyond_clients: BTreeSet<ServerId>,
    /// In run files of format 1, such a partition does not apply to later clients.
    pub newcomers_escape: bool,
    /// The events that were sent in a cut direction and wait for retransmission, oldest first.
    pub held: Queue<HeldEvent>,
    /// The pairs of servers that could not open an election channel, because one direction of their link was cut.
    without_votes: BTreeSet<(ServerId, ServerId)>,
    slow: LiteMap<(End, End), Duration>,
    /// The last arrival in each [`direction`].
    arrivals: LiteMap<u32, Instant>,
    /// Quorum connections by (learner, leader).
    pub conns: LiteMap<(ServerId, ServerId), Conn>,
    last_conn: u64,
}

fn pair(a: End, b: End) -> (End, End) {
    if a < b { (a, b) } else { (b, a) }
}

/// One direction of a channel as a single number, which is quick to compare for every message.
fn direction(from: ServerId, to: ServerId, channel: Channel) -> u32 {
    u32::from_be_bytes([0, from.0, to.0, channel as u8])
}

impl Network {
    /// Allocates the id of a new connection.
    pub(crate) fn next_conn(&mut self) -> ConnId {
        self.last_conn += 1;
        ConnId(self.last_conn)
    }

    /// Cuts one direction. Returns false if it was already cut.
    pub(crate) fn cut(&mut self, from: End, to: End) -> bool {
        self.cuts.insert((from, to))
    }

    /// The servers that a new outside client cannot reach.
    pub(in crate::world) fn beyond_newcomers(&self) -> impl Iterator<Item = ServerId> + '_ {
        self.beyond_partition.union(&self.beyond_clients).copied()
    }

    /// Heals both directions. Returns false if neither was cut.
    pub(crate) fn heal(&mut self, a: End, b: End) -> bool {
        if let (End::Server(one), End::Server(other)) = (a, b)
            && self.is_cut(a, b)
        {
            let far = &mut self.beyond_partition;
            if far.contains(&one) != far.contains(&other) {
                far.retain(|it| *it != one && *it != other);
            }
        }
        if let (End::Server(server), End::Client(_)) | (End::Client(_), End::Server(server)) =
            (a, b)
            && self.is_cut(a, b)
        {
            self.beyond_clients.remove(&server);
        }
        let there = self.cuts.remove(&(a, b));
        self.cuts.remove(&(b, a)) || there
    }

    /// Removes the faults and the held events of all links of `end`.
    pub(crate) fn forget(&mut self, end: End) {
        self.cuts.retain(|(a, b)| *a != end && *b != end);
        self.slow.retain(|(a, b), _| *a != end && *b != end);
        self.held.retain(|it| it.from != end && it.to != end);
    }

    /// All links that are cut in some direction.
    pub(crate) fn cuts(&self) -> impl Iterator<Item = (End, End)> + '_ {
        let first = |&(from, to): &(End, End)| from < to || !self.cuts.contains(&(to, from));
        let cuts = self.cuts.iter().copied().filter(first);
        cuts.map(|(from, to)| pair(from, to))
    }

    /// Whether the link between two ends is cut in at least one direction.
    pub(crate) fn is_cut(&self, a: End, b: End) -> bool {
        self.is_cut_from(a, b) || self.is_cut_from(b, a)
    }

    /// Whether the direction from `from` to `to` is cut.
    pub(crate) fn is_cut_from(&self, from: End, to: End) -> bool {
        !self.cuts.is_empty() && self.cuts.contains(&(from, to))
    }

    /// Records whether two servers have an election channel.
    pub(crate) fn set_votes(&mut self, a: ServerId, b: ServerId, open: bool) {
        let key = (a.min(b), a.max(b));
        if open {
            self.without_votes.remove(&key);
        } else {
            self.without_votes.insert(key);
        }
    }

    /// Whether election notifications can currently get from `from` to `to`.
    pub(crate) fn carries_votes(&self, from: ServerId, to: ServerId) -> bool {
        !self.is_cut_from(End::Server(from), End::Server(to))
            && !self.without_votes.contains(&(from.min(to), from.max(to)))
    }

    /// Sets the extra latency of a link. Zero removes it.
    pub(crate) fn set_slow(&mut self, a: End, b: End, by: Duration) {
        if by == Duration::ZERO {
            self.slow.remove(&pair(a, b));
        } else {
            self.slow.insert(pair(a, b), by);
        }
    }

    /// The extra latency of a link.
    pub(crate) fn slowness(&self, a: End, b: End) -> Duration {
        if self.slow.is_empty() {
            return Duration::ZERO;
        }
        self.slow.get(&pair(a, b)).copied().unwrap_or_default()
    }

    /// Records and returns an arrival time. The transfer begins at `at`, or later if an earlier message on that channel arrives
    /// later.
    pub(crate) fn arrive(
        &mut self,
        from: ServerId,
        to: ServerId,
        channel: Channel,
        at: Instant,
        transfer: Duration,
    ) -> Instant {
        let last = self
            .arrivals
            .entry(direction(from, to, channel))
            .or_insert(at);
        *last = at.max(*last) + transfer;
        *last
    }

    /// Forgets the last arrival time in this direction, so that new messages do not wait for earlier ones that were lost or
    /// belong to an old connection.
    pub(crate) fn forget_arrivals(&mut self, from: ServerId, to: ServerId, channel: Channel) {
        self.arrivals.remove(&direction(from, to, channel));
    }

    /// Resets both directions for a new connection, which starts with nothing in flight.
    pub(crate) fn begin_anew(&mut self, a: ServerId, b: ServerId, channel: Channel) {
        self.forget_arrivals(a, b, channel);
        self.forget_arrivals(b, a, channel);
    }

    /// Marks the end of connection `id` at server `me` as open. This matters only for the leader, since the learner's end is
    /// open from the start. Returns false if the connection is broken or no longer known.
    pub(crate) fn open_end(&mut self, me: ServerId, peer: ServerId, id: ConnId) -> bool {
        for key in [(me, peer), (peer, me)] {
            if let Some(conn) = self.conns.get_mut(&key).filter(|c| c.id == id && !c.dead) {
                conn.leader_open |= conn.leader == me;
                return true;
            }
        }
        false
    }

    /// Whether connection `id` between `me` and `peer` exists and is not broken.
    pub(crate) fn is_alive(&self, me: ServerId, peer: ServerId, id: ConnId) -> bool {
        let both = [(me, peer), (peer, me)];
        let mut known = both.iter().filter_map(|key| self.conns.get(key));
        known.any(|conn| conn.id == id && !conn.dead)
    }

    /// Whether server `me` still has its end of connection `id` with `peer` open.
    pub(crate) fn listens(&self, me: ServerId, peer: ServerId, id: ConnId) -> bool {
        let both = [(me, peer), (peer, me)];
        let mut known = both.iter().filter_map(|key| self.conns.get(key));
        known.any(|conn| conn.id == id && conn.is_open_at(me))
    }

    /// Whether the connection between this learner and this leader is broken.
    pub(crate) fn is_dead(&self, learner: ServerId, leader: ServerId) -> bool {
        let conn = self.conns.get(&(learner, leader));
        conn.is_some_and(|conn| conn.dead)
    }

    /// The quorum connection on which `from` may send to `to`.
    pub(crate) fn open_conn(&self, from: ServerId, to: ServerId) -> Option<&Conn> {
        let open = |c: &&Conn| c.is_open_at(from);
        self.conns
            .get(&(from, to))
            .filter(open)
            .or_else(|| self.conns.get(&(to, from)).filter(open))
    }
}
