//! Outside clients: real programs that use the simulated ensemble.
//!
//! The world does nothing on behalf of such a client. Each connect, request, ping and hang-up is a command, so a run replays
//! without the program. One client stands for one session, and has at most one connection.
//!
//! The world numbers the requests itself. Some libraries begin again at xid 1 on each connection, but the checks and views
//! identify a write by its session and cxid.

use std::sync::Arc;

use rpds::{RedBlackTreeSetSync, VectorSync};

use super::agenda::Event;
use super::client::{AUTH_XID, Client, ClientState, PING_XID, SET_WATCHES_XID};
use super::command::Command;
use super::message::End;
use super::refusal::Refusal;
use super::step::Outcome;
use super::watching::ClientWatches;
use super::world::World;
use crate::protocol::ClientPacket;
use crate::protocol::framing::ConnectRequest;
use crate::protocol::wire::{self, op};
use crate::protocol::zab::Peer;
use zablab_store::base::{ClientId, ConnId, Duration, Instant, ServerId, SessionId};
use zablab_store::model::Request;
use zablab_store::tree::TreeRules;

/// The largest number of clients that a world holds. Views refer to past requests by [`ClientId`], so a place is given to a new
/// client only when the run keeps no history.
pub const PLACES_MAX: usize = 4096;

/// What an outside client does on its socket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutsideAction {
    /// Opens a connection, which replaces the client's previous one. A new name creates a client.
    Connect {
        server: ServerId,
        request: ConnectRequest,
    },
    Request(Arc<Request>),
    /// A request that one line of script can express only as bytes.
    Encoded {
        op: i32,
        body: Arc<[u8]>,
    },
    /// Closes the socket, but not the session.
    HangUp,
}

impl OutsideAction {
    /// The request, as a server with these rules reads it.
    pub fn request(&self, rules: TreeRules) -> Option<Arc<Request>> {
        match self {
            Self::Request(request) => Some(Arc::clone(request)),
            Self::Encoded { op, body } => Some(decode(*op, body, rules)),
            Self::Connect { .. } | Self::HangUp => None,
        }
    }

    pub fn is_ping(&self) -> bool {
        match self {
            Self::Request(request) => matches!(**request, Request::Ping),
            _ => matches!(self, Self::Encoded { op: op::PING, .. }),
        }
    }
}

/// Decodes a request from outside. The two that only servers should issue count as unknown, which closes the connection.
pub fn decode(op: i32, body: &[u8], rules: TreeRules) -> Arc<Request> {
    Arc::new(match op {
        op::CREATE_SESSION | op::DELETE_CONTAINER => Request::Unknown { op },
        _ if rules.refuse_poison => wire::with_matching_flags(wire::decode(op, body, rules)),
        _ => wire::decode(op, body, rules),
    })
}

/// What a new connection to a server meets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// The process runs, though it may not serve.
    Accepts,
    Refuses,
    /// The machine has no power, is frozen, or lies beyond a partition.
    Silent,
}

/// What the check of watches must know about an outside client. Its library may drop its watches on a new connection, or bring
/// some that no read of this run has set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Reconnects {
    pub times: VectorSync<Instant>,
    pub renewed_paths: RedBlackTreeSetSync<String>,
    pub renewed_persistent: bool,
}

impl Client {
    pub const fn is_outside(&self) -> bool {
        self.outside.is_some()
    }

    /// Whether this is an outside client that has neither a connection nor a session to return to.
    pub fn has_left(&self) -> bool {
        self.is_outside() && !self.is_active()
    }

    /// When it last connected or received something.
    pub const fn last_contact(&self) -> Instant {
        self.last_heard
    }

    pub fn connection(&self) -> Option<ConnId> {
        self.line.map(|it| it.conn)
    }

    /// The number that an outside client's next request gets. It is negative for those of the library, which no history lists.
    pub const fn cxid_for(&self, request: &Request) -> i32 {
        match request {
            Request::Ping => PING_XID,
            Request::Auth { .. } => AUTH_XID,
            Request::SetWatches { .. } => SET_WATCHES_XID,
            _ => self.next_cxid,
        }
    }
}

impl World {
    pub fn reach(&self, server: ServerId) -> Reach {
        let host = self.host(server);
        let is_far = self.network.beyond_newcomers().any(|far| far == server);
        if !host.has_power() || host.paused || is_far {
            Reach::Silent
        } else if host.is_up() {
            Reach::Accepts
        } else {
            Reach::Refuses
        }
    }

    pub(crate) const fn let_newcomers_escape(&mut self) {
        self.network.newcomers_escape = true;
    }

    /// The outside client whose session `request` asks for with the right password.
    pub fn resumed_by(&self, request: &ConnectRequest) -> Option<&Client> {
        self.session_owner(request).filter(|it| it.is_outside())
    }

    fn session_owner(&self, request: &ConnectRequest) -> Option<&Client> {
        let session = request.resumed()?;
        self.clients.iter().rfind(|it| it.session == session)
    }

    /// Refuses a command that would act in place of an outside client's program.
    pub(super) fn needs_simulated(&self, command: &Command) -> Result<(), Refusal> {
        if let Command::Outside { .. }
        | Command::Expire { .. }
        | Command::Drop { .. }
        | Command::Client { .. } = command
        {
            return Ok(());
        }
        match command.client().and_then(|name| self.client_named(name)) {
            Some(client) if client.is_outside() => Err(Refusal::OutsideClient(client.name.clone())),
            _ => Ok(()),
        }
    }

    pub(super) fn act_outside(
        &mut self,
        name: &str,
        action: &OutsideAction,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        if self.client_named(name).is_some_and(|it| !it.is_outside()) {
            return Err(Refusal::ClientExists(name.to_owned()));
        }
        if let OutsideAction::Connect { server, request } = action {
            return self.connect_outside(name, *server, request, outcomes);
        }
        let id = self.client_id(name)?;
        match action.request(self.config.tree_rules()) {
            Some(request) => self.request_outside(id, request, outcomes)?,
            None => self.close_socket(id, outcomes),
        }
        Ok(())
    }

    fn connect_outside(
        &mut self,
        name: &str,
        server: ServerId,
        request: &ConnectRequest,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        self.server_exists(server)?;
        let known = self.client_named(name);
        let owner = self
            .session_owner(request)
            .filter(|it| it.name != name && it.is_active());
        let bound = known.filter(|it| it.session.0 != 0 && request.resumed() != Some(it.session));
        if let Some(client) = owner.or(bound) {
            return Err(Refusal::OtherSession(client.name.clone(), client.session));
        }
        let is_newcomer = known.is_none_or(Client::has_left);
        let id = match known {
            Some(client) => client.id,
            None => self.add_outside(name, server)?,
        };
        let me = End::Client(id);
        self.close_socket(id, outcomes);
        self.forget_line(id);
        // A server keeps one connection for each client, so an abandoned attempt that arrives late would displace this one.
        self.lose(|it| it.from == me && it.payload.is_call(), outcomes);
        if is_newcomer {
            for far in self.network.beyond_newcomers().collect::<Vec<_>>() {
                self.cut(me, End::Server(far), outcomes);
            }
        }
        let now = self.now;
        let client = self.client_mut(id);
        (client.state, client.closing) = (ClientState::Connecting, false);
        client.accepts_read_only = request.read_only;
        client.watches = ClientWatches::default();
        if client.session == SessionId(0) {
            client.timeout_ms = request.timeout_ms.max(0);
            client.servers.clear();
        }
        if !client.servers.contains(&server) {
            client.servers.push(server);
        }
        client.next_server = client
            .servers
            .iter()
            .position(|it| *it == server)
            .unwrap_or(0);
        if let Some(reconnects) = self.reconnects(id) {
            reconnects.times.push_back_mut(now);
        }
        self.open_line(id, server, request.packet(), outcomes);
        Ok(())
    }

    /// `None` if the run is no longer checked.
    fn reconnects(&mut self, id: ClientId) -> Option<&mut Reconnects> {
        let is_checked = self.keeps_history;
        self.client_mut(id)
            .outside
            .as_mut()
            .filter(|_| is_checked)
            .map(Arc::make_mut)
    }

    fn add_outside(&mut self, name: &str, server: ServerId) -> Result<ClientId, Refusal> {
        let id = match self.clients.len() {
            place @ ..PLACES_MAX => ClientId(place as u16),
            _ => self
                .free_place()
                .ok_or(Refusal::TooManyClients(PLACES_MAX))?,
        };
        let mut client = Client::new(id, name.to_owned(), vec![server], Duration::ZERO, self.now);
        client.outside = Some(Arc::default());
        self.place_client(client);
        Ok(id)
    }

    /// Forgets the client that left longest ago, together with its faults and its messages.
    fn free_place(&mut self) -> Option<ClientId> {
        let gone = self
            .clients
            .iter()
            .filter(|it| !self.keeps_history && it.has_left());
        let oldest = gone.min_by_key(|it| it.last_heard)?;
        let end = End::Client(oldest.id);
        self.client_ids.remove_mut(&oldest.name);
        self.network.forget(end);
        self.traps.forget(end);
        self.agenda
            .take_messages(|it| it.from == end || it.to == end);
        Some(oldest.id)
    }

    fn request_outside(
        &mut self,
        id: ClientId,
        request: Arc<Request>,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Refusal> {
        let client = self.client_mut(id);
        if client.state != ClientState::Connected {
            return Err(Refusal::NotConnected(client.name.clone()));
        }
        let cxid = client.cxid_for(&request);
        match &*request {
            Request::CloseSession => return self.close_session(id, outcomes),
            _ if cxid > 0 => return self.invoke(id, request, outcomes),
            Request::SetWatches { watches, .. } => {
                client.watches.renew(watches);
                if let Some(reconnects) = self.reconnects(id) {
                    reconnects.renewed_persistent |=
                        !watches.persistent.is_empty() || !watches.recursive.is_empty();
                    for path in [&watches.data, &watches.exist, &watches.children]
                        .into_iter()
                        .flatten()
                    {
                        reconnects.renewed_paths.insert_mut(path.clone());
                    }
                }
            }
            _ => {}
        }
        self.send_to_server(id, ClientPacket::Request { cxid, request }, outcomes);
        Ok(())
    }

    /// Resets an outside client's connection. The client learns of it in a step of its own, as of every other close.
    pub(super) fn reset_outside(&mut self, id: ClientId, outcomes: &mut Vec<Outcome>) {
        match self.client(id).line {
            Some(line) if line.dead => {
                self.agenda
                    .plan(self.now, Event::ClientClosed(id, line.conn));
            }
            Some(line) => self.break_line(id, line, outcomes),
            None => {}
        }
    }

    /// A program may never return after it has lost its connection, so the world looks at its session again after each timeout.
    pub(super) fn await_return(&mut self, id: ClientId) {
        let tick = self.config.tick;
        let client = self.client_mut(id);
        if client.session == SessionId(0) {
            client.state = ClientState::Closed;
        } else {
            let patience = client.third().times(3) + tick.times(2);
            self.wake_client(id, patience);
        }
    }

    /// Marks an absent client as expired if no serving server has its session any more.
    pub(super) fn check_absent(&mut self, id: ClientId) {
        if self.has_forgotten(self.client(id).session) {
            self.client_mut(id).state = ClientState::Expired;
        } else {
            self.await_return(id);
        }
    }

    /// Whether servers are serving, and none of them has this session.
    pub fn has_forgotten(&self, session: SessionId) -> bool {
        let peers = self.hosts.iter().filter_map(|it| it.process.as_ref());
        let mut serving = peers
            .filter(|it| it.serves() || it.is_read_only())
            .peekable();
        let has_it =
            |it: &Peer| it.db().sessions.contains_key(&session) || it.service().is_local(session);
        serving.peek().is_some() && !serving.any(has_it)
    }
}
