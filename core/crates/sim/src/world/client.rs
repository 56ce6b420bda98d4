//! The state of a simulated client.
//!
//! A client has one connection at a time. It sends requests at once while it is connected, and queues them otherwise.
//! When the connection breaks, the outcome of every unanswered request is *unknown*: it may or may not take effect. The
//! client then tries the next server in its list, with the same session.
//!
//! A queued request does not wait forever. The Java client fails all queued requests with CONNECTIONLOSS whenever a
//! connection attempt fails, and applications then retry them. A script cannot retry, so here a request survives failed
//! attempts during the first pass over the server list, and for as long as some server in the list would accept the
//! client.
//!
//! When the session expires, requests that were sent have an unknown outcome, and queued ones have definitely failed.
//! Either the ensemble reports the expiry, or the client concludes it after it has reached no server for longer than
//! any server would keep the session.
//!
//! After `close` the client accepts no more requests. If the connection then breaks, it does not reconnect just to
//! close the session, so the session ends by timeout.
//!
//! In ZooKeeper: `ClientCnxn`.

use std::sync::Arc;

use rpds::VectorSync;
use serde::Serialize;

use super::agenda::{Event, EventKey};
use super::outside::Reconnects;
use super::programs::Running;
use super::watching::ClientWatches;
use zablab_store::base::{
    ClientId, ConnId, Duration, Instant, Ordered, Queue, ServerId, SessionId,
};
use zablab_store::model::session::Password;
use zablab_store::model::{ErrorCode, Reply, Request, WatchEvent, Zxid};

/// The longest delay before reconnecting. ZooKeeper: `ClientCnxn.startConnect`.
const RECONNECT_WITHIN: Duration = Duration::from_s(1);
/// The retry delay of a client that has never had a session.
const KNOCK_AFTER: Duration = Duration::from_ms(100);
/// How long a new client's requests wait for its first session before they can fail. A script starts servers and clients
/// together, so the ensemble needs time to elect a leader.
const FIRST_SESSION_WITHIN: Duration = Duration::from_s(2);
/// The extra delay before retrying the server that the client was last connected to. ZooKeeper: the `spinDelay` of
/// `StaticHostProvider.next`.
const ROUND_AFTER: Duration = Duration::from_s(1);
/// The xid of an auth request, as in ZooKeeper.
pub const AUTH_XID: i32 = -4;
/// The xid of the request that registers watches again, as in ZooKeeper.
pub const SET_WATCHES_XID: i32 = -8;
/// The xid of a ping, as in ZooKeeper.
pub const PING_XID: i32 = -2;
/// The maximum number of simulated clients in a run.
pub(crate) const CLIENTS_MAX: usize = 64;

/// The state of a client's connection and session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum ClientState {
    /// The client is trying to reach a server.
    Connecting,
    /// A server has confirmed the client's session.
    Connected,
    /// The client has closed its session.
    Closed,
    /// The ensemble expired the session, or the client could not reach any server for too long.
    Expired,
}

impl ClientState {
    pub const ALL: [Self; 4] = [
        Self::Connecting,
        Self::Connected,
        Self::Closed,
        Self::Expired,
    ];

    /// The state's name in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Connecting => "connecting",
            Self::Connected => "connected",
            Self::Closed => "closed",
            Self::Expired => "expired",
        }
    }
}

/// The outcome of a request, as far as the client knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestOutcome {
    /// Not sent, or not answered yet.
    Pending,
    /// The client got an answer.
    Told {
        reply: Arc<Reply>,
        /// Zxid of the transaction, if it was a write.
        txn: Option<Zxid>,
        at: Instant,
        server: ServerId,
    },
    /// The connection broke before the reply arrived, or no connection could be made. ZooKeeper: `CONNECTIONLOSS`.
    Unknown { at: Instant },
    /// The request was never sent, because the session had expired. ZooKeeper: `SESSIONEXPIRED`.
    Expired { at: Instant },
}

/// A watch event that a client received.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReceivedEvent {
    pub event: Arc<WatchEvent>,
    pub at: Instant,
    pub server: ServerId,
}

/// A request and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invocation {
    pub request: Arc<Request>,
    /// The client's request number, once sent.
    pub cxid: i32,
    /// The session it was sent in.
    pub session: SessionId,
    /// The server it was sent to.
    pub server: Option<ServerId>,
    /// When the client was given the request.
    pub invoked: Instant,
    pub outcome: RequestOutcome,
}

/// A connection as the client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Connection {
    pub conn: ConnId,
    pub server: ServerId,
    /// The connection is broken, but neither end has noticed yet.
    pub dead: bool,
    /// The arrival times of the last packet sent to the server and of the last one sent to the client. Later packets never arrive
    /// earlier, which keeps each direction FIFO.
    pub last_arrival: [Instant; 2],
    /// Why this connection attempt will not get a session, if that is already known.
    pub obstacle: Option<Obstacle>,
}

/// Why a client gets no session at a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Obstacle {
    /// The server runs, but has no leader or is not up to date yet.
    NotServing,
    /// The server is in read-only mode, and does not take this client.
    ReadOnly,
    /// The server's last zxid is lower than one that the client has already seen.
    Behind,
    /// The server's process is not running.
    Down,
    /// No answer came in time, or the connection broke.
    NoAnswer,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    pub id: ClientId,
    /// Its name in scripts.
    pub name: String,
    /// The server that it is connected or connecting to.
    pub server: Option<ServerId>,
    pub state: ClientState,
    /// The client's session, or 0 if it has not had one yet.
    pub session: SessionId,
    /// When it got each of its sessions. At any other time, a server has only confirmed one again.
    pub sessions_begun: Vec<Instant>,
    /// The negotiated session timeout in milliseconds, or the requested one until it has a session.
    pub timeout_ms: i32,
    /// Highest zxid it has seen.
    pub last_zxid: Zxid,
    /// All its requests and their outcomes.
    pub history: VectorSync<Arc<Invocation>>,
    /// All watch events that it received.
    pub events: VectorSync<Arc<ReceivedEvent>>,
    pub watches: ClientWatches,
    /// Whether the client accepts a server in read-only mode.
    pub accepts_read_only: bool,
    /// True while the client is connected to a read-only server. Its session is then a local one, which ends with the connection.
    pub is_read_only: bool,
    /// Whether the client has ever had a session on a read-only server.
    pub was_read_only: bool,
    /// True while the client's process is frozen.
    pub paused: bool,
    /// Set if a real program drives the client, see [`super::outside`].
    pub(crate) outside: Option<Arc<Reconnects>>,
    /// The events that arrived while it was frozen.
    pub(super) held: Queue<Event>,
    pub(super) running: Option<Box<Running>>,
    /// The number of recipes that the client has started.
    pub(super) runs: u32,
    /// Its accepted credentials, as scheme and secret. It sends them again on each new connection.
    pub(super) auth: Vec<(String, Vec<u8>)>,
    pub(super) password: Password,
    /// Servers of its connect string, in order.
    pub(super) servers: Vec<ServerId>,
    /// The index in `servers` of the server that last confirmed its session.
    pub(super) home: usize,
    /// Set by `close`. It then accepts no requests and does not reconnect.
    pub(super) closing: bool,
    pub(super) line: Option<Connection>,
    pub(super) unsent: Queue<u32>,
    pub(super) in_flight: Ordered<i32, u32>,
    pub(super) next_server: usize,
    /// The number of failed connection attempts since a server last confirmed its session.
    pub(super) failed_attempts: usize,
    pub(super) created: Instant,
    pub(super) next_cxid: i32,
    pub last_heard: Instant,
    /// When a server last sent anything or accepted a connection.
    pub(super) last_sign: Instant,
    pub(super) wake: Option<EventKey>,
}

impl Client {
    /// Whether the client's connection is broken and the client has not noticed yet, for example because the server has stopped.
    pub fn holds_dead_connection(&self) -> bool {
        self.line.is_some_and(|line| line.dead)
    }

    /// The server that it tried first.
    pub fn first_server(&self) -> Option<ServerId> {
        self.servers.first().copied()
    }

    /// Creates a client with the connect string `servers`, which must not be empty.
    pub(super) fn new(
        id: ClientId,
        name: String,
        servers: Vec<ServerId>,
        timeout: Duration,
        created: Instant,
    ) -> Self {
        Self {
            id,
            name,
            server: None,
            state: ClientState::Connecting,
            session: SessionId(0),
            sessions_begun: Vec::new(),
            timeout_ms: i32::try_from(timeout.as_ms()).unwrap_or(i32::MAX),
            last_zxid: Zxid::ZERO,
            history: VectorSync::new_sync(),
            events: VectorSync::new_sync(),
            watches: ClientWatches::default(),
            accepts_read_only: false,
            is_read_only: false,
            was_read_only: false,
            paused: false,
            outside: None,
            held: Queue::new(),
            running: None,
            runs: 0,
            auth: Vec::new(),
            password: Password::default(),
            servers,
            home: 0,
            closing: false,
            line: None,
            unsent: Queue::new(),
            in_flight: Ordered::new(),
            next_server: 0,
            failed_attempts: 0,
            created,
            next_cxid: 1,
            last_heard: Instant::ZERO,
            last_sign: Instant::ZERO,
            wake: None,
        }
    }

    /// Whether it has a session or is trying to get one.
    pub fn is_active(&self) -> bool {
        matches!(self.state, ClientState::Connecting | ClientState::Connected)
    }

    /// Whether a script or a reader can make it send a request.
    pub fn takes_requests(&self) -> bool {
        self.is_active() && !self.closing && !self.is_outside()
    }

    /// The number of unanswered requests, sent or not.
    pub fn pending(&self) -> usize {
        self.unsent.len() + self.in_flight.len()
    }

    /// The server it will try next.
    pub fn next_server(&self) -> ServerId {
        self.servers[self.next_server]
    }

    /// Servers of its connect string, in order.
    pub fn servers(&self) -> &[ServerId] {
        &self.servers
    }

    pub fn last(&self) -> Option<&Arc<Invocation>> {
        self.history.last()
    }

    /// How long it waits for a server to confirm its session: the session timeout divided by the number of servers.
    pub(super) fn connect_timeout(&self) -> Duration {
        let timeout = Duration::from_ms(u64::try_from(self.timeout_ms).unwrap_or(0));
        timeout.divided_by(self.servers.len() as u64)
    }

    /// The minimum and maximum delay before the client tries the next server. A client that never had a session uses a short fixed
    /// delay, so that it connects soon after a new ensemble starts to accept clients.
    pub(super) fn pause(&self) -> (Duration, Duration) {
        if self.session == SessionId(0) {
            return (KNOCK_AFTER, KNOCK_AFTER);
        }
        let round = match self.next_server == self.home {
            true => ROUND_AFTER,
            false => Duration::ZERO,
        };
        (round, round + RECONNECT_WITHIN)
    }

    /// Whether it has failed to connect to every server in its list. False while a new client waits for the ensemble to
    /// start.
    pub(super) fn has_tried_all(&self, now: Instant) -> bool {
        let is_new = self.session == SessionId(0) && now < self.created + FIRST_SESSION_WITHIN;
        self.failed_attempts >= self.servers.len() && !is_new
    }

    /// When the client itself declares its session expired: four thirds of the timeout after its last contact with any
    /// server. `None` if it has no session. An accepted connection counts as contact. Releases before 3.9.3 wait forever
    /// (ZOOKEEPER-4508).
    pub(super) fn gives_up_at(&self) -> Option<Instant> {
        let has_session = self.session != SessionId(0);
        has_session.then(|| self.last_sign + self.third().times(4))
    }

    /// A third of the session timeout, which is the ping interval.
    pub(super) fn third(&self) -> Duration {
        Duration::from_ms(u64::try_from(self.timeout_ms).unwrap_or(0) / 3)
    }

    /// Records the side effects of an answered request: watches that were set or removed, and accepted credentials.
    pub(super) fn learn(&mut self, request: &Request, outcome: ErrorCode) {
        self.watches.answered(request, outcome);
        if let Request::Auth { scheme, auth } = request
            && outcome == ErrorCode::Ok
        {
            let proof = (scheme.clone(), auth.clone());
            if !self.auth.contains(&proof) {
                self.auth.push(proof);
            }
        }
    }

    /// Drops the watch events, and the requests before the oldest unanswered one. It waits until those are half of the history,
    /// so that the cost for each request is constant.
    pub(super) fn forget_answered(&mut self) {
        if !self.events.is_empty() {
            self.events = VectorSync::new_sync();
        }
        let oldest = self
            .in_flight
            .first()
            .map(|(_, entry)| entry)
            .or(self.unsent.front());
        let count = oldest.map_or(self.history.len().saturating_sub(1) as u32, |it| *it);
        if count == 0 || 2 * (count as usize) < self.history.len() {
            return;
        }
        self.history = self.history.iter().skip(count as usize).cloned().collect();
        for (cxid, entry) in std::mem::take(&mut self.in_flight).iter() {
            self.in_flight.insert(*cxid, entry - count);
        }
        self.unsent = self.unsent.iter().map(|entry| entry - count).collect();
        if let Some(running) = &mut self.running {
            running.shift_entries(count);
        }
    }

    pub(super) fn update(&mut self, entry: u32, change: impl FnOnce(&mut Invocation)) {
        if let Some(invocation) = self.history.get(entry as usize) {
            let mut invocation = Invocation::clone(invocation);
            change(&mut invocation);
            self.history.set_mut(entry as usize, Arc::new(invocation));
        }
    }
}
