//! Cutting and healing links, and the effect on TCP connections.
//!
//! ```text
//!   sent ─► is that way cut? ─ no ──► on the wire ─► arrives
//!                 └ yes ─► lost; the sender's kernel keeps it ─ heal ─► sent again, in order
//! ```
//! A cut does not close a connection. Each end notices the cut only by its own timeout. A short cut just delays messages. During a
//! long cut one end closes the connection, and the other end learns of that when the link heals. A new connection needs both
//! directions. Votes are not retransmitted, because only a server's newest vote counts, and the server sends that when the link is
//! up again.
//!
//! This is simpler than real TCP in two ways. Retransmission happens as soon as the link heals, without exponential
//! backoff. Unsent data is dropped when its end closes, although a real orphaned socket may keep trying.

use std::sync::Arc;

use super::network::{Channel, HeldEvent};
use crate::world::agenda::{Event, Signal};
use crate::world::command::Endpoint;
use crate::world::message::{End, Message, Payload};
use crate::world::refusal::Refusal;
use crate::world::step::Outcome;
use crate::world::world::World;
use zablab_store::base::{ConnId, Duration, Gather, Instant, ServerId};

impl World {
    /// Whether the link between two ends is cut in at least one direction.
    pub fn is_cut(&self, a: End, b: End) -> bool {
        self.network.is_cut(a, b)
    }

    /// Whether the direction from `from` to `to` is cut.
    pub fn is_cut_from(&self, from: End, to: End) -> bool {
        self.network.is_cut_from(from, to)
    }

    /// All links that are cut, in one direction or both.
    pub fn cuts(&self) -> impl Iterator<Item = (End, End)> + '_ {
        self.network.cuts()
    }

    pub(in crate::world) fn partition(
        &mut self,
        groups: &[Vec<Endpoint>],
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        let mut of: Vec<(End, usize)> = Vec::new();
        for (index, group) in groups.iter().enumerate() {
            for endpoint in group {
                let end = self.end(endpoint)?;
                if of.iter().any(|(e, _)| *e == end) {
                    return Err(Refusal::SameEnd);
                }
                of.push((end, index));
            }
        }
        let servers = self.hosts.iter().map(|h| End::Server(h.id));
        let clients = self
            .clients
            .iter()
            .filter(|c| !c.has_left())
            .map(|c| End::Client(c.id));
        let group_of = |end: End| of.iter().find(|(e, _)| *e == end).map_or(0, |(_, g)| *g);
        let all: Vec<(End, usize)> = servers.chain(clients).map(|e| (e, group_of(e))).collect();
        let machines = self.hosts.iter().filter(|it| !it.is_spare).map(|it| it.id);
        let is_far = |id: &ServerId| group_of(End::Server(*id)) != 0;
        if !machines.clone().all(|id| is_far(&id)) {
            self.network.beyond_partition = machines.filter(is_far).gather();
        } else if !self.network.newcomers_escape {
            self.network.beyond_clients = machines.gather();
        }
        for (i, (a, group_a)) in all.iter().enumerate() {
            for (b, group_b) in &all[i + 1..] {
                let both_clients = matches!((a, b), (End::Client(_), End::Client(_)));
                if group_a != group_b && !both_clients {
                    self.cut(*a, *b, outcomes);
                }
            }
        }
        Ok(())
    }

    pub(in crate::world) fn cut(&mut self, a: End, b: End, outcomes: &mut Vec<Outcome>) {
        self.cut_way(a, b, outcomes);
        self.cut_way(b, a, outcomes);
    }

    /// Cuts the direction from `from` to `to`. Messages in flight are lost too, and are held for retransmission.
    pub(in crate::world) fn cut_way(&mut self, from: End, to: End, outcomes: &mut Vec<Outcome>) {
        if !self.network.cut(from, to) {
            return;
        }
        let mut agenda = std::mem::take(&mut self.agenda);
        let on_it = agenda.take(|event| self.way(event) == Some((from, to)));
        self.agenda = agenda;
        for event in on_it {
            if let Event::Deliver(message) = &event {
                outcomes.push(Outcome::Lost(Arc::clone(message)));
            }
            self.hold_back(from, to, event);
        }
    }

    /// The sender and the receiver of an event, or `None` if the event does not travel over a link.
    fn way(&self, event: &Event) -> Option<(End, End)> {
        Some(match event {
            Event::Deliver(message) => (message.from, message.to),
            Event::Signal(id, Signal::Opened(peer, ..) | Signal::Closed(peer, _)) => {
                (End::Server(*peer), End::Server(*id))
            }
            Event::ClientClosed(id, conn) => {
                let line = self.client(*id).line.filter(|line| line.conn == *conn)?;
                (End::Server(line.server), End::Client(*id))
            }
            Event::ClientGone(server, id, _) => (End::Client(*id), End::Server(*server)),
            _ => return None,
        })
    }

    /// Sends a connection event, such as a close. It arrives after everything that was sent before it.
    pub(in crate::world) fn travel(&mut self, from: End, to: End, event: Event) {
        let at = self.arrival(from, to, Duration::ZERO);
        self.pass(from, to, at, event);
    }

    /// Schedules the event for `at`, or holds it until the link heals.
    pub(in crate::world) fn pass(&mut self, from: End, to: End, at: Instant, event: Event) {
        if self.is_cut_from(from, to) {
            self.hold_back(from, to, event);
        } else {
            self.agenda.plan(at, event);
        }
    }

    /// Keeps an event in the sender's kernel for retransmission. Election messages are dropped instead.
    pub(in crate::world) fn hold_back(&mut self, from: End, to: End, event: Event) {
        let left = match &event {
            Event::Deliver(message) => match &message.payload {
                Payload::Peer(packet) if packet.is_election() => return,
                payload => self.transfer_time(payload).min(message.due.since(self.now)),
            },
            _ => Duration::ZERO,
        };
        let held = HeldEvent {
            from,
            to,
            event,
            left,
        };
        self.network.held.push_back(held);
    }

    /// Closes the end `me` of a connection. Messages in flight to `me` are lost, and so are those that `me` has not finished
    /// sending.
    pub(in crate::world) fn shut(&mut self, me: End, conn: ConnId, outcomes: &mut Vec<Outcome>) {
        let receiver = self.stream(me, conn).map(|tree| tree.to);
        let streams = receiver.is_some();
        let gone = |m: &Message| m.conn == conn && (m.to == me || streams && m.from == me);
        self.lose(gone, outcomes);
        if let (End::Server(from), Some(End::Server(to))) = (me, receiver) {
            self.network.forget_arrivals(from, to, Channel::Quorum);
        }
        let gone = |held: &HeldEvent| {
            held.from == me && matches!(&held.event, Event::Deliver(m) if m.conn == conn)
        };
        self.network.held.retain(|held| !gone(held));
    }

    pub(in crate::world) fn heal(&mut self, a: End, b: End, outcomes: &mut Vec<Outcome>) {
        if !self.network.heal(a, b) {
            return;
        }
        let mut held = std::mem::take(&mut self.network.held);
        for it in held.drain_all() {
            if (it.from, it.to) == (a, b) || (it.from, it.to) == (b, a) {
                self.send_again(it, outcomes);
            } else {
                self.network.held.push_back(it);
            }
        }
        if let (End::Server(a), End::Server(b)) = (a, b) {
            self.raise_link(a, b);
        }
    }

    fn send_again(&mut self, held: HeldEvent, outcomes: &mut Vec<Outcome>) {
        let HeldEvent {
            from,
            to,
            event,
            left,
        } = held;
        match event {
            Event::Deliver(message) => self.repeat(&message, left, outcomes),
            Event::Signal(leader, Signal::Opened(learner, conn, true)) => {
                if self.network.is_alive(leader, learner, conn) {
                    self.call(learner, leader, conn);
                }
            }
            event => {
                let at = self.arrival(from, to, left);
                self.agenda.plan(at, event);
            }
        }
    }

    /// Retransmits a message, unless its connection has been closed meanwhile.
    fn repeat(&mut self, message: &Arc<Message>, left: Duration, outcomes: &mut Vec<Outcome>) {
        let (from, to, conn) = (message.from, message.to, message.conn);
        let open = match (from, to) {
            (End::Server(from), End::Server(to)) => self.network.listens(to, from, conn),
            (End::Client(client), _) | (_, End::Client(client)) => self.has_line(client, conn),
        };
        if !open {
            return;
        }
        if let (End::Client(client), End::Server(server)) = (from, to)
            && message.payload.is_call()
        {
            if !self.host(server).is_up() {
                let at = self.arrival(to, from, Duration::ZERO);
                self.agenda.plan(at, Event::ClientClosed(client, conn));
                return;
            }
            self.client_mut(client).last_sign = self.now;
        }
        let due = self.arrival(from, to, left);
        self.messages += 1;
        let again = Arc::new(Message {
            id: self.messages,
            sent: self.now,
            due,
            ..(**message).clone()
        });
        self.agenda.plan(due, Event::Deliver(Arc::clone(&again)));
        self.notice_bytes(&again);
        outcomes.push(Outcome::Sent(again));
    }

    /// The arrival time of something that is sent now on the connection between two ends. `takes` is its transfer time,
    /// which only counts between servers. The time is recorded, so that nothing sent later arrives earlier.
    fn arrival(&mut self, from: End, to: End, takes: Duration) -> Instant {
        let latency = self.latency(from, to);
        match (from, to) {
            (End::Server(from), End::Server(to)) => {
                let at = self.now + latency;
                self.network.arrive(from, to, Channel::Quorum, at, takes)
            }
            (End::Client(client), _) | (_, End::Client(client)) => {
                self.line_arrival(client, to, latency)
            }
        }
    }

    /// Opens the election channel between two servers, if both are up and the link is not cut.
    pub(in crate::world) fn raise_link(&mut self, a: ServerId, b: ServerId) {
        let (end_a, end_b) = (End::Server(a), End::Server(b));
        if !self.host(a).is_up() || !self.host(b).is_up() {
            return;
        }
        self.network.set_votes(a, b, !self.is_cut(end_a, end_b));
        if self.is_cut(end_a, end_b) {
            return;
        }
        for (me, peer) in [(a, b), (b, a)] {
            let at = self.now + self.latency(end_a, end_b);
            self.agenda
                .plan(at, Event::Signal(me, Signal::LinkUp(peer)));
        }
    }
}
