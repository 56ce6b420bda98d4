//! The connections between clients and servers, and how a client reacts to events on them. The code calls such a
//! connection a line.

use std::sync::Arc;

use super::agenda::{Event, EventKey};
use super::client::{
    AUTH_XID, Client, ClientState, Connection, Invocation, Obstacle, PING_XID, ReceivedEvent,
    RequestOutcome, SET_WATCHES_XID,
};
use super::dice::Drawer;
use super::message::{End, Payload};
use super::recipe::ProgramEvent;
use super::refusal::Refusal;
use super::step::{Actor, Cause, Outcome, Step};
use super::traps::TrapEffect;
use super::watching::ClientWatches;
use super::world::World;
use crate::protocol::zab::Peer;
use crate::protocol::{ClientPacket, Profile, ServerPacket};
use zablab_store::base::{ClientId, ConnId, Duration, Instant, ServerId, SessionId};
use zablab_store::model::session::Password;
use zablab_store::model::{Reply, Request, WatchEvent, Zxid};

impl World {
    pub(super) fn client(&self, id: ClientId) -> &Client {
        &self.clients[usize::from(id.0)]
    }

    pub(super) fn client_mut(&mut self, id: ClientId) -> &mut Client {
        &mut self.clients[usize::from(id.0)]
    }

    pub(super) fn add_client(&mut self, name: &str, servers: Vec<ServerId>, timeout: Duration) {
        let id = ClientId(self.clients.len() as u16);
        let client = Client::new(id, name.to_owned(), servers, timeout, self.now);
        self.place_client(client);
        self.wake_client(id, Duration::ZERO);
    }

    pub(super) fn place_client(&mut self, client: Client) {
        self.client_ids.insert_mut(client.name.clone(), client.id);
        match self.clients.get_mut(usize::from(client.id.0)) {
            Some(place) => *place = client,
            None => self.clients.push(client),
        }
    }

    /// Starts over after an expiry, as an application does with a new `ZooKeeper` object. The request numbers go on, because
    /// the client keeps its history.
    pub(super) fn renew_session(&mut self, id: ClientId) {
        let now = self.now;
        let client = self.client_mut(id);
        (client.state, client.created, client.failed_attempts) = (ClientState::Connecting, now, 0);
        (client.session, client.password, client.last_zxid) =
            (SessionId(0), Password::default(), Zxid::ZERO);
        client.watches = ClientWatches::default();
        self.wake_client(id, Duration::ZERO);
    }

    /// Sets the client's timer, replacing the previous one.
    pub(super) fn wake_client(&mut self, id: ClientId, after: Duration) {
        if let Some(slot) = self.client_mut(id).wake.take() {
            self.agenda.cancel(slot);
        }
        let slot: EventKey = self.agenda.plan(self.now + after, Event::ClientWake(id));
        self.client_mut(id).wake = Some(slot);
    }

    // --- commands to a client ---

    pub(super) fn invoke(
        &mut self,
        id: ClientId,
        request: Arc<Request>,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        let now = self.now;
        let client = self.client_mut(id);
        let expired = client.state == ClientState::Expired;
        if (client.closing || !client.is_active()) && !expired {
            return Err(Refusal::ClientClosed(client.name.clone()));
        }
        let entry = client.history.len() as u32;
        client.history.push_back_mut(Arc::new(Invocation {
            request,
            cxid: 0,
            session: SessionId(0),
            server: None,
            invoked: now,
            outcome: match expired {
                true => RequestOutcome::Expired { at: now },
                false => RequestOutcome::Pending,
            },
        }));
        if expired {
            let entries = vec![entry];
            outcomes.push(Outcome::Expired {
                client: id,
                entries,
            });
            return Ok(());
        }
        client.unsent.push_back(entry);
        self.send_unsent(id, outcomes);
        Ok(())
    }

    pub(super) fn close_session(
        &mut self,
        id: ClientId,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        self.invoke(id, Arc::new(Request::CloseSession), outcomes)?;
        self.client_mut(id).closing = true;
        if self.client(id).line.is_none() {
            self.lose_line(id, outcomes);
        }
        Ok(())
    }

    pub(super) fn drop_line(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        let Some(line) = self.client(id).line else {
            return;
        };
        if self.client(id).is_outside() {
            self.reset_outside(id, outcomes);
        } else if self.client(id).paused {
            // A frozen process cannot close its socket, but the connection breaks anyway.
            if !line.dead {
                self.break_line(id, line, outcomes);
            }
        } else {
            self.close_socket(id, outcomes);
        }
    }

    pub(super) fn close_socket(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        if let Some(line) = self.client(id).line {
            self.hang_up(id, line, outcomes);
            self.lose_line(id, outcomes);
        }
    }

    // --- events ---

    pub(super) fn client_wake(&mut self, id: ClientId) -> Step {
        let mut outcomes = Vec::new();
        let now = self.now;
        let client = self.client_mut(id);
        client.wake = None;
        let third = client.third();
        let deadline = client.last_heard + third.times(2);
        let silent = now >= deadline;
        let lost = client.gives_up_at().is_some_and(|at| now >= at);
        let lost = lost && self.config.profile != Profile::V3_8_0;
        let writable = self.writable_server_for(id);
        let client = self.client_mut(id);
        client.next_server = writable.unwrap_or(client.next_server);
        match (client.state, client.line) {
            (ClientState::Closed | ClientState::Expired, _) => {}
            _ if client.is_outside() => self.check_absent(id),
            (ClientState::Connecting, line) if lost => {
                outcomes.push(Outcome::GaveUpSession { client: id });
                if let Some(line) = line {
                    self.hang_up(id, line, &mut outcomes);
                }
                self.client_mut(id).state = ClientState::Expired;
                self.lose_line(id, &mut outcomes);
            }
            (ClientState::Connecting, None) => self.dial(id, &mut outcomes),
            (ClientState::Connected, Some(_)) if !silent && writable.is_none() => {
                self.send_ping(id, &mut outcomes);
                self.wake_client(id, third.min(deadline.since(now)));
            }
            (_, line) => {
                if let Some(line) = line {
                    self.hang_up(id, line, &mut outcomes);
                }
                self.lose_line(id, &mut outcomes);
            }
        }
        self.finish_step(Actor::Client(id), Cause::ClientTimer, outcomes, None)
    }

    /// For a client of a read-only server, the position in its connect string of a reachable server that accepts writes.
    /// `None` if there is none, and for all other clients. The Java client finds one by sending `isro` to the other servers
    /// at growing intervals. The simulated client checks whenever it would ping.
    fn writable_server_for(&self, id: ClientId) -> Option<usize> {
        let client = Some(self.client(id)).filter(|client| client.is_read_only)?;
        let is_writable = |server: &ServerId| self.reachable(id, *server).is_some_and(Peer::serves);
        client.servers.iter().position(is_writable)
    }

    /// The process of a server, if it runs, is not paused, and its link to the client is not cut.
    fn reachable(&self, id: ClientId, server: ServerId) -> Option<&Peer> {
        let host = self.host(server);
        let is_cut = self.is_cut(End::Client(id), End::Server(server));
        host.process.as_ref().filter(|_| !host.paused && !is_cut)
    }

    /// Whether `conn` is the client's current connection.
    pub(super) fn has_line(&self, id: ClientId, conn: ConnId) -> bool {
        self.client(id).line.map(|l| l.conn) == Some(conn)
    }

    pub(super) fn client_closed(&mut self, id: ClientId, conn: ConnId) -> Option<Step> {
        if !self.has_line(id, conn) {
            return None;
        }
        let mut outcomes = Vec::new();
        self.lose_line(id, &mut outcomes);
        let cause = Cause::ClientDisconnected(id);
        Some(self.finish_step(Actor::Client(id), cause, outcomes, None))
    }

    pub(super) fn client_receives(
        &mut self,
        id: ClientId,
        conn: ConnId,
        packet: ServerPacket,
        outcomes: &mut Vec<Outcome>,
    ) {
        if !self.has_line(id, conn) {
            return;
        }
        if !self.keeps_history {
            self.client_mut(id).forget_answered();
        }
        let now = self.now;
        let client = self.client_mut(id);
        client.last_heard = now;
        client.last_sign = now;
        match packet {
            ServerPacket::Connected {
                session,
                password,
                timeout_ms,
                read_only,
            } => {
                client.is_read_only = read_only;
                client.was_read_only |= read_only;
                self.session_confirmed(id, (session, password), timeout_ms, outcomes);
            }
            ServerPacket::Event(event) => self.event_received(id, event, outcomes),
            ServerPacket::Reply { cxid, reply, txn } => {
                self.reply_received(id, cxid, reply, txn, outcomes);
            }
        }
    }

    fn session_confirmed(
        &mut self,
        id: ClientId,
        (session, password): (SessionId, Password),
        timeout_ms: i32,
        outcomes: &mut Vec<Outcome>,
    ) {
        if session == SessionId(0) {
            self.client_mut(id).state = ClientState::Expired;
            self.lose_line(id, outcomes);
            return;
        }
        let now = self.now;
        let client = self.client_mut(id);
        if client.session != session {
            client.sessions_begun.push(now);
        }
        client.session = session;
        client.password = password;
        client.timeout_ms = timeout_ms;
        client.state = ClientState::Connected;
        client.failed_attempts = 0;
        if client.is_outside() {
            return;
        }
        let here = client
            .servers
            .iter()
            .position(|s| Some(*s) == client.server);
        client.home = here.unwrap_or(client.home);
        let third = client.third();
        self.wake_client(id, third);
        self.prime(id, outcomes);
        self.send_unsent(id, outcomes);
        self.hear(id, ProgramEvent::Connected, outcomes);
    }

    /// Restores the client's state on a new connection: first its credentials, then its watches.
    fn prime(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        let client = self.client(id);
        let mut first: Vec<(i32, Request)> = Vec::new();
        for (scheme, auth) in &client.auth {
            let (scheme, auth) = (scheme.clone(), auth.clone());
            first.push((AUTH_XID, Request::Auth { scheme, auth }));
        }
        if !client.watches.is_empty() {
            let watches = Arc::new(client.watches.list());
            let seen = client.last_zxid;
            first.push((SET_WATCHES_XID, Request::SetWatches { seen, watches }));
        }
        for (cxid, request) in first {
            let request = Arc::new(request);
            self.send_to_server(id, ClientPacket::Request { cxid, request }, outcomes);
        }
    }

    fn event_received(
        &mut self,
        id: ClientId,
        event: Arc<WatchEvent>,
        outcomes: &mut Vec<Outcome>,
    ) {
        let at = self.now;
        let client = self.client_mut(id);
        let server = client.server.unwrap_or(ServerId(0));
        client.watches.fired(&event);
        let entry = client.events.len() as u32;
        client.events.push_back_mut(Arc::new(ReceivedEvent {
            event: Arc::clone(&event),
            at,
            server,
        }));
        outcomes.push(Outcome::Notified { client: id, entry });
        self.hear_event(id, &event, outcomes);
    }

    fn reply_received(
        &mut self,
        id: ClientId,
        cxid: i32,
        reply: Arc<Reply>,
        txn: Option<Zxid>,
        outcomes: &mut Vec<Outcome>,
    ) {
        let now = self.now;
        let client = self.client_mut(id);
        client.last_zxid = client.last_zxid.max(reply.zxid);
        let Some(entry) = client.in_flight.remove(&cxid) else {
            return;
        };
        let server = client.server.unwrap_or(ServerId(0));
        let asked = client.history.get(entry as usize).cloned();
        let request = asked.as_ref().map(|asked| &*asked.request);
        let closing = matches!(request, Some(Request::CloseSession));
        if let Some(request) = request {
            client.learn(request, reply.outcome());
        }
        client.update(entry, |i| {
            i.outcome = RequestOutcome::Told {
                reply: Arc::clone(&reply),
                txn,
                at: now,
                server,
            };
        });
        outcomes.push(Outcome::Told {
            client: id,
            entry,
            txn,
        });
        self.hear_reply(id, entry, &reply, outcomes);
        if closing {
            self.client_mut(id).state = ClientState::Closed;
            self.forget_line(id);
            self.hear(id, ProgramEvent::SessionOver, outcomes);
        }
    }

    // --- sending ---

    /// Connects to the next server in the list and sends the connect request.
    fn dial(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        let client = self.client_mut(id);
        let server = client.next_server();
        client.next_server = (client.next_server + 1) % client.servers.len();
        let packet = ClientPacket::Connect {
            last_zxid: client.last_zxid,
            session: client.session,
            password: client.password,
            timeout_ms: client.timeout_ms,
            read_only: client.accepts_read_only,
        };
        let patience = client.connect_timeout();
        self.wake_client(id, patience);
        self.open_line(id, server, packet, outcomes);
    }

    pub(super) fn open_line(
        &mut self,
        id: ClientId,
        server: ServerId,
        packet: ClientPacket,
        outcomes: &mut Vec<Outcome>,
    ) {
        let now = self.now;
        let conn = self.network.next_conn();
        let is_down = !self.host(server).is_up();
        let client = self.client_mut(id);
        client.server = Some(server);
        client.last_heard = now;
        client.line = Some(Connection {
            conn,
            server,
            dead: false,
            last_arrival: [Instant::ZERO; 2],
            obstacle: is_down.then_some(Obstacle::Down),
        });
        let (a, b) = (End::Client(id), End::Server(server));
        let refused = is_down && !self.is_cut(a, b);
        if !self.host(server).has_power() {
            self.kill_line(id, server);
        } else if refused {
            let at = self.now + self.latency(a, b) + self.latency(b, a);
            self.agenda.plan(at, Event::ClientClosed(id, conn));
        } else {
            if !self.is_cut(a, b) {
                self.client_mut(id).last_sign = now;
            }
            self.send_to_server(id, packet, outcomes);
        }
    }

    fn send_unsent(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        while self.client(id).state == ClientState::Connected {
            let client = self.client_mut(id);
            let Some(entry) = client.unsent.pop_front() else {
                return;
            };
            let cxid = client.next_cxid;
            client.next_cxid += 1;
            client.in_flight.insert(cxid, entry);
            let (session, server) = (client.session, client.server);
            client.update(entry, |i| {
                i.cxid = cxid;
                i.session = session;
                i.server = server;
            });
            let Some(invocation) = client.history.get(entry as usize) else {
                return;
            };
            let request = Arc::clone(&invocation.request);
            self.send_to_server(id, ClientPacket::Request { cxid, request }, outcomes);
        }
    }

    fn send_ping(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        let packet = ClientPacket::Request {
            cxid: PING_XID,
            request: Arc::new(Request::Ping),
        };
        self.send_to_server(id, packet, outcomes);
    }

    pub(super) fn send_to_server(
        &mut self,
        id: ClientId,
        packet: ClientPacket,
        outcomes: &mut Vec<Outcome>,
    ) {
        let Some(line) = self.client(id).line else {
            return;
        };
        let (from, to) = (End::Client(id), End::Server(line.server));
        self.put_on_line(id, line, (from, to), Payload::ToServer(packet), outcomes);
    }

    pub(super) fn send_to_client(
        &mut self,
        server: ServerId,
        id: ClientId,
        conn: ConnId,
        packet: ServerPacket,
        outcomes: &mut Vec<Outcome>,
    ) {
        let Some(line) = self.client(id).line.filter(|l| l.conn == conn) else {
            return;
        };
        let ends = (End::Server(server), End::Client(id));
        self.put_on_line(id, line, ends, Payload::ToClient(packet), outcomes);
    }

    fn put_on_line(
        &mut self,
        id: ClientId,
        line: Connection,
        (from, to): (End, End),
        payload: Payload,
        outcomes: &mut Vec<Outcome>,
    ) {
        let cut = self.is_cut_from(from, to) || payload.is_call() && self.is_cut(from, to);
        let mut fate = self.traps.packet(from, to, &payload);
        if fate == TrapEffect::Pass && !cut && !line.dead {
            fate = self.aimed_at_packet(id, &payload).unwrap_or(fate);
        }
        let latency = self.latency(from, to) + fate.delay();
        let due = self.line_arrival(id, to, latency);
        let message = self.message(from, to, line.conn, payload, due);
        outcomes.extend(fate.outcome(&message));
        if cut || line.dead || fate.is_loss() {
            outcomes.push(Outcome::Lost(Arc::clone(&message)));
            if !line.dead && fate == TrapEffect::LostAfterEarlier {
                self.break_line_at(id, line, due);
            } else if cut && !line.dead {
                self.hold_back(from, to, Event::Deliver(message));
            } else if !line.dead {
                self.break_line(id, line, outcomes);
            }
            return;
        }
        self.agenda.plan(due, Event::Deliver(Arc::clone(&message)));
        outcomes.push(Outcome::Sent(message));
    }

    /// The arrival time of a packet that is sent now. It never overtakes an earlier packet in the same direction.
    pub(super) fn line_arrival(&mut self, id: ClientId, to: End, latency: Duration) -> Instant {
        let at = self.now + latency;
        let Some(line) = &mut self.client_mut(id).line else {
            return at;
        };
        let last = &mut line.last_arrival[usize::from(matches!(to, End::Client(_)))];
        *last = at.max(*last);
        *last
    }

    // --- closing ---

    /// The server closes its end of a client's connection.
    pub(super) fn server_closes_client(
        &mut self,
        server: ServerId,
        id: ClientId,
        conn: ConnId,
        outcomes: &mut Vec<Outcome>,
    ) {
        let Some(line) = self.client(id).line.filter(|l| l.conn == conn) else {
            return;
        };
        let obstacle = Some(match &self.host(server).process {
            Some(peer) if peer.serves() => Obstacle::Behind,
            Some(peer) if peer.is_read_only() => Obstacle::ReadOnly,
            _ => Obstacle::NotServing,
        });
        self.client_mut(id).line = Some(Connection { obstacle, ..line });
        self.shut(End::Server(server), conn, outcomes);
        if !line.dead {
            let closed = Event::ClientClosed(id, conn);
            self.travel(End::Server(server), End::Client(id), closed);
        }
    }

    /// The client closes its end, and the server is notified.
    fn hang_up(&mut self, id: ClientId, line: Connection, outcomes: &mut Vec<Outcome>) {
        let conn = line.conn;
        self.shut(End::Client(id), conn, outcomes);
        if !line.dead {
            let gone = Event::ClientGone(line.server, id, conn);
            self.travel(End::Client(id), End::Server(line.server), gone);
        }
    }

    /// Breaks a connection after a lost packet. Both ends are notified.
    pub(super) fn break_line(
        &mut self,
        id: ClientId,
        line: Connection,
        outcomes: &mut Vec<Outcome>,
    ) {
        let conn = line.conn;
        self.lose(|m| m.conn == conn, outcomes);
        let (client, server) = (End::Client(id), End::Server(line.server));
        let at = self.now + self.latency(client, server);
        self.agenda.plan(at, Event::ClientClosed(id, conn));
        let at = self.now + self.latency(client, server);
        self.agenda
            .plan(at, Event::ClientGone(line.server, id, conn));
        self.kill_line(id, line.server);
    }

    /// Like [`Self::break_link_at`], for a client's connection.
    fn break_line_at(&mut self, id: ClientId, line: Connection, due: Instant) {
        let (client, server) = (End::Client(id), End::Server(line.server));
        let last = line.last_arrival.into_iter().fold(due, Ord::max);
        let at = last + self.latency(client, server);
        self.pass(server, client, at, Event::ClientClosed(id, line.conn));
        self.pass(
            client,
            server,
            at,
            Event::ClientGone(line.server, id, line.conn),
        );
        self.kill_line(id, line.server);
    }

    /// Handles the loss of the client's connection. Requests that were sent but not answered get an unknown outcome, and the
    /// client tries the next server after a delay. A closing client does not reconnect.
    ///
    /// Unsent requests fail too if the client is closing, if its session has expired, or if it has tried every server and
    /// none would accept it.
    fn lose_line(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        let now = self.now;
        self.count_failed_attempt(id, outcomes);
        let gives_up = self.client(id).has_tried_all(now) && !self.would_be_served(id);
        let client = self.client_mut(id);
        let mut entries: Vec<u32> = std::mem::take(&mut client.in_flight)
            .values()
            .copied()
            .collect();
        let over = client.state == ClientState::Expired;
        if !over && (client.closing || gives_up) {
            entries.extend(client.unsent.drain_all());
        }
        for entry in &entries {
            client.update(*entry, |i| i.outcome = RequestOutcome::Unknown { at: now });
        }
        if !entries.is_empty() {
            outcomes.push(Outcome::Unknown {
                client: id,
                entries: entries.clone(),
            });
        }
        self.forget_line(id);
        let client = self.client_mut(id);
        if over {
            self.expire_unsent(id, outcomes);
            self.hear(id, ProgramEvent::SessionOver, outcomes);
            return;
        }
        if !client.is_active() {
            return;
        }
        if client.closing {
            client.state = ClientState::Closed;
            self.hear(id, ProgramEvent::SessionOver, outcomes);
            return;
        }
        let was_connected = client.state == ClientState::Connected;
        client.state = ClientState::Connecting;
        if client.is_outside() {
            return self.await_return(id);
        }
        let (least, most) = client.pause();
        let pause = self.dice.of(Drawer::Client(id)).duration(least, most);
        self.wake_client(id, pause);
        self.hear_unknown(id, &entries, outcomes);
        if was_connected {
            self.hear(id, ProgramEvent::Disconnected, outcomes);
        }
    }

    /// Counts a failed connection attempt if the connection never got a session. Only failures during the first pass over the
    /// server list are added to `outcomes`.
    fn count_failed_attempt(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        let client = self.client_mut(id);
        let connecting = client.state == ClientState::Connecting && client.takes_requests();
        let Some(line) = client.line.filter(|_| connecting) else {
            return;
        };
        client.failed_attempts += 1;
        if client.failed_attempts <= client.servers.len() {
            outcomes.push(Outcome::TurnedAway {
                client: id,
                server: line.server,
                why: line.obstacle.unwrap_or(Obstacle::NoAnswer),
                next: client.next_server(),
            });
        }
    }

    /// Whether some server in the client's list would accept it now.
    fn would_be_served(&self, id: ClientId) -> bool {
        let client = self.client(id);
        let takes = |peer: &Peer| {
            let has_session = peer.is_global(client.session);
            let refusal = || peer.read_only_refusal(client.accepts_read_only, has_session);
            let serves = peer.serves() || peer.is_read_only() && refusal().is_none();
            serves && peer.db().last_zxid >= client.last_zxid
        };
        let mut servers = client.servers.iter();
        servers.any(|server| self.reachable(id, *server).is_some_and(takes))
    }

    /// Fails the requests that were never sent, because the session has expired.
    fn expire_unsent(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        let at = self.now;
        let client = self.client_mut(id);
        let entries: Vec<u32> = client.unsent.drain_all().collect();
        for entry in &entries {
            client.update(*entry, |i| i.outcome = RequestOutcome::Expired { at });
        }
        if !entries.is_empty() {
            outcomes.push(Outcome::Expired {
                client: id,
                entries,
            });
        }
    }

    pub(super) fn forget_line(&mut self, id: ClientId) {
        let client = self.client_mut(id);
        client.line = None;
        if std::mem::take(&mut client.is_read_only) && !client.is_outside() {
            client.session = SessionId(0);
        }
        client.server = None;
        if let Some(slot) = client.wake.take() {
            self.agenda.cancel(slot);
        }
    }

    /// Marks the client's connection to `server` as broken without notifying either end.
    pub(super) fn kill_line(&mut self, id: ClientId, server: ServerId) {
        if let Some(line) = &mut self.client_mut(id).line
            && line.server == server
        {
            line.dead = true;
        }
    }

    /// Sends the client a TCP reset for its broken connection to `server`, whose power is back, so that the client notices
    /// the break.
    fn reset_line(&mut self, id: ClientId, server: ServerId) {
        if let Some(line) = self.client(id).line
            && line.server == server
            && line.dead
        {
            let (client, server) = (End::Client(id), End::Server(server));
            let at = self.now + self.latency(client, server);
            self.pass(server, client, at, Event::ClientClosed(id, line.conn));
        }
    }

    /// Breaks the client connections of a stopped server. After a power loss the clients are not notified.
    pub(super) fn drop_lines_to(&mut self, server: ServerId, power: bool) {
        for index in 0..self.clients.len() {
            let id = ClientId(index as u16);
            let Some(line) = self.client(id).line.filter(|l| l.server == server) else {
                continue;
            };
            if !power && !line.dead {
                let closed = Event::ClientClosed(id, line.conn);
                self.travel(End::Server(server), End::Client(id), closed);
            }
            self.kill_line(id, server);
        }
    }

    /// Resets all broken client connections to a server whose power is back.
    pub(super) fn reset_lines_to(&mut self, server: ServerId) {
        for index in 0..self.clients.len() {
            self.reset_line(ClientId(index as u16), server);
        }
    }
}
