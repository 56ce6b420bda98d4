//! Client connections: which clients are accepted, and the state that belongs to a connection.
//!
//! A connection starts with a connect request, which creates a session or resumes one with its password.
//! A server that is behind the client's last seen zxid refuses it, so that a session never sees an older
//! state. Resuming a session closes its previous connection on the same server.
//!
//! Authenticated identities (address, digests) and watches belong to the connection. They exist only in
//! this server's memory and are dropped when it closes.
//!
//! In ZooKeeper: `ZooKeeperServer.processConnectRequest`, `ServerCnxn`.

use std::sync::Arc;

use litemap::LiteMap;

use super::service::QueuedRequest;
use super::sessions::Tracked;
use crate::protocol::decision::Decision;
use crate::protocol::machine::{ClientPacket, Effect, ServerPacket};
use crate::protocol::zab::peer::{Cx, Peer};
use zablab_store::base::{ClientId, ConnId, Queue, SessionId};
use zablab_store::model::session::{Password, password};
use zablab_store::model::{Request, Zxid};
use zablab_store::tree::{AuthId, Watches};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerConnection {
    pub conn: ConnId,
    pub session: SessionId,
    /// The session's timeout in milliseconds.
    pub timeout_ms: i32,
    /// True once the session has been created or revalidated, so that requests are accepted.
    pub open: bool,
    /// The identities that the client has authenticated on this connection.
    pub ids: Arc<[AuthId]>,
    /// Requests not answered yet, in order.
    pub queue: Queue<QueuedRequest>,
}

/// A server's client connections.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Service {
    pub(in crate::protocol::zab) conns: LiteMap<ClientId, ServerConnection>,
    pub(in crate::protocol::zab) watches: Watches,
    /// The sessions that only this server knows.
    pub(super) local: LiteMap<SessionId, Tracked>,
    /// The number of the next session.
    next_session: i64,
}

impl Service {
    pub fn connections(&self) -> impl Iterator<Item = (ClientId, &ServerConnection)> {
        self.conns.iter().map(|(id, c)| (*id, c))
    }

    /// The watches that were set on this server's connections.
    pub const fn watches(&self) -> &Watches {
        &self.watches
    }

    /// Whether this is one of the server's local sessions.
    pub fn is_local(&self, session: SessionId) -> bool {
        self.local.contains_key(&session)
    }

    pub(in crate::protocol::zab) fn of_session(&self, session: SessionId) -> Option<ClientId> {
        let mut found = self.conns.iter().filter(|(_, c)| c.session == session);
        found.next().map(|(id, _)| *id)
    }

    /// Drops all watches without notifying clients, because the tree was replaced.
    pub(in crate::protocol::zab) fn forget_watches(&mut self) {
        self.watches = Watches::default();
    }

    fn remove(&mut self, client: ClientId) -> Option<ServerConnection> {
        let connection = self.conns.remove(&client)?;
        self.watches.forget(connection.conn);
        Some(connection)
    }
}

/// The fields of a client's connect request.
struct ConnectFields {
    last_zxid: Zxid,
    session: SessionId,
    password: Password,
    timeout_ms: i32,
}

impl Peer {
    /// Handles a packet from a client.
    pub(in crate::protocol::zab) fn on_client(
        &mut self,
        cx: &mut Cx<'_>,
        client: ClientId,
        conn: ConnId,
        packet: ClientPacket,
    ) {
        if !self.serves() && !self.read_only {
            cx.out.push(Effect::CloseClient { client, conn });
            return;
        }
        match packet {
            ClientPacket::Connect {
                last_zxid,
                session,
                password,
                timeout_ms,
                read_only,
            } => {
                if self.read_only
                    && let Some(why) = self.read_only_refusal(read_only, self.is_global(session))
                {
                    return self.refuse_read_only(cx, (client, conn), why);
                }
                let introduction = ConnectFields {
                    last_zxid,
                    session,
                    password,
                    timeout_ms,
                };
                self.on_connect(cx, client, conn, &introduction);
            }
            ClientPacket::Request { cxid, request } => {
                self.on_request(cx, client, conn, QueuedRequest { cxid, request });
            }
        }
    }

    fn on_connect(
        &mut self,
        cx: &mut Cx<'_>,
        client: ClientId,
        conn: ConnId,
        shown: &ConnectFields,
    ) {
        let have = self.db.last_zxid;
        if shown.last_zxid > have {
            let seen = shown.last_zxid;
            cx.out.decide(Decision::RefusedStaleServer { seen, have });
            cx.out.push(Effect::CloseClient { client, conn });
            return;
        }
        let timeout_ms = self.negotiate(shown.timeout_ms);
        let fresh = shown.session == SessionId(0);
        self.service.remove(client);
        if !fresh {
            self.close_older(cx, shown.session);
        }
        let session = match fresh {
            true => self.next_session(),
            false => shown.session,
        };
        let connection = ServerConnection {
            conn,
            session,
            timeout_ms,
            open: false,
            ids: [AuthId::address()].into(),
            queue: Queue::new(),
        };
        self.service.conns.insert(client, connection);
        if fresh && self.has_local_sessions() {
            self.open_local(cx, client, session, timeout_ms);
        } else if fresh {
            let request = Arc::new(Request::CreateSession { timeout_ms });
            self.submit(cx, client, 0, &request);
        } else if shown.password == password(session) {
            self.revalidate(cx, session, timeout_ms);
        } else {
            let valid = false;
            cx.out
                .decide(Decision::SessionRevalidated { session, valid });
            self.refuse_session(cx, client);
        }
    }

    /// When a client resumes a session, its older connection on this server is closed.
    fn close_older(&mut self, cx: &mut Cx<'_>, session: SessionId) {
        if let Some(client) = self.service.of_session(session) {
            self.hang_up(cx, client);
        }
    }

    pub(in crate::protocol::zab) fn hang_up(&mut self, cx: &mut Cx<'_>, client: ClientId) {
        if let Some(connection) = self.service.remove(client) {
            let conn = connection.conn;
            cx.out.push(Effect::CloseClient { client, conn });
        }
    }

    /// Clamps a session timeout to the configured bounds, which default to 2 and 20 ticks.
    fn negotiate(&self, timeout_ms: i32) -> i32 {
        let (least, most) = self.config.session_timeouts();
        timeout_ms.clamp(least, most)
    }

    /// Initializes the session id counter when the server begins to serve. The top byte is the server id,
    /// and the middle bits come from the clock. ZooKeeper: `SessionTrackerImpl.initializeNextSessionId`.
    pub(in crate::protocol::zab) fn number_sessions(&mut self, cx: &Cx<'_>) {
        let clock = (((cx.wall_ms << 24) as u64) >> 8) as i64;
        self.service.next_session = clock | (i64::from(self.id.0) << 56);
    }

    fn next_session(&mut self) -> SessionId {
        let session = SessionId(self.service.next_session);
        self.service.next_session += 1;
        session
    }

    pub(in crate::protocol::zab) fn open_session(&mut self, cx: &mut Cx<'_>, client: ClientId) {
        if let Some(connection) = self.service.conns.get_mut(&client) {
            connection.open = true;
            cx.out.push(Effect::ToClient {
                client,
                conn: connection.conn,
                packet: ServerPacket::Connected {
                    session: connection.session,
                    password: password(connection.session),
                    timeout_ms: connection.timeout_ms,
                    read_only: self.read_only,
                },
            });
        }
    }

    /// Tells the client that its session has expired, by replying with session id 0, and closes the
    /// connection.
    pub(in crate::protocol::zab) fn refuse_session(&mut self, cx: &mut Cx<'_>, client: ClientId) {
        if let Some(connection) = self.service.remove(client) {
            let conn = connection.conn;
            let packet = ServerPacket::Connected {
                session: SessionId(0),
                password: Password::default(),
                timeout_ms: 0,
                read_only: false,
            };
            cx.out.push(Effect::ToClient {
                client,
                conn,
                packet,
            });
            cx.out.push(Effect::CloseClient { client, conn });
        }
    }

    /// Handles a broken client connection. Its submitted writes may still be committed.
    pub(in crate::protocol::zab) fn on_client_gone(&mut self, client: ClientId, conn: ConnId) {
        let known = self.service.conns.get(&client);
        if known.is_some_and(|c| c.conn == conn) {
            self.service.remove(client);
        }
    }

    pub(in crate::protocol::zab) fn close_clients(&mut self, cx: &mut Cx<'_>) {
        self.service.watches = Watches::default();
        self.service.local.clear();
        for (client, connection) in std::mem::take(&mut self.service.conns) {
            let conn = connection.conn;
            cx.out.push(Effect::CloseClient { client, conn });
        }
    }
}
