//! Queues, forwards and answers client requests.
//!
//! Reads are answered from this server's applied state, and writes go to the leader. Each connection gets its replies
//! in request order, so a read waits for earlier writes on that connection, but not for other sessions. The
//! connection's identities are sent with each write, because only the leader checks write permissions.
//!
//! In ZooKeeper: `ZooKeeperServer.processPacket`, `FollowerRequestProcessor`, `CommitProcessor`,
//! `FinalRequestProcessor`.

use std::sync::Arc;

use crate::protocol::decision::Decision;
use crate::protocol::machine::{Effect, ServerPacket};
use crate::protocol::zab::packet::{Caller, Packet};
use crate::protocol::zab::peer::{Cx, Peer, RoleState};
use zablab_store::base::{ClientId, ConnId, ServerId, SessionId};
use zablab_store::model::request::Taken;
use zablab_store::model::{ErrorCode, Record, Reply, ReplyBody, Request, TxnBody, Zxid};
use zablab_store::tree::read::ReadContext;
use zablab_store::tree::{Applied, AuthId, auth};

/// A request in a connection's queue that has not been answered yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueuedRequest {
    /// The client's request number.
    pub cxid: i32,
    pub request: Arc<Request>,
}

impl Peer {
    pub(in crate::protocol::zab) fn on_request(
        &mut self,
        cx: &mut Cx<'_>,
        client: ClientId,
        conn: ConnId,
        waiting: QueuedRequest,
    ) {
        let Some(connection) = self.service.conns.get_mut(&client) else {
            return;
        };
        if connection.conn != conn || !connection.open {
            return;
        }
        let (session, timeout_ms) = (connection.session, connection.timeout_ms);
        let is_local = self.service.is_local(session);
        match &*waiting.request {
            Request::Auth { scheme, auth } => {
                self.authenticate(cx, client, waiting.cxid, scheme, auth);
                return;
            }
            // Since 3.9, a real server treats a `check` outside a multi as an unknown request type (ZOOKEEPER-2623).
            Request::Check { .. } if self.rules.refuse_bare_check => {
                self.refuse_type(cx, (client, conn), waiting.cxid);
                return;
            }
            Request::Unknown { .. } => {
                self.refuse_type(cx, (client, conn), waiting.cxid);
                return;
            }
            request
                if self.read_only
                    && (needs_commit(request, is_local)
                        || matches!(request, Request::Sync { .. })) =>
            {
                let refusal = (ErrorCode::NotReadOnly, ReplyBody::Empty);
                self.touch(cx.now, session, timeout_ms);
                self.reply(cx, (client, conn), waiting.cxid, refusal, None);
                return;
            }
            _ => {}
        }
        if let Request::Malformed { zxid: Taken::Lost } = *waiting.request {
            self.skip_zxid();
        }
        let Some(connection) = self.service.conns.get_mut(&client) else {
            return;
        };
        connection.queue.push_back(waiting.clone());
        self.touch(cx.now, session, timeout_ms);
        if needs_commit(&waiting.request, is_local) {
            self.upgrade_for(cx, client, session, &waiting.request);
            self.submit(cx, client, waiting.cxid, &waiting.request);
        } else if let (Request::Sync { .. }, RoleState::Learning(learning)) =
            (&*waiting.request, &self.part)
        {
            let cxid = waiting.cxid;
            cx.out.send(learning.leader, Packet::Sync { session, cxid });
        } else {
            self.answer_reads(cx, client);
        }
    }

    /// Rejects a request of an unknown type and closes the connection.
    fn refuse_type(&mut self, cx: &mut Cx<'_>, to: (ClientId, ConnId), cxid: i32) {
        let reply = Reply {
            zxid: Zxid::UNTRUSTED,
            error: ErrorCode::Unimplemented,
            body: ReplyBody::Empty,
        };
        self.send_reply(cx, to, cxid, reply, None);
        self.hang_up(cx, to.0);
    }

    /// As leader: consumes a zxid without creating a transaction. In any other role, this does nothing.
    fn skip_zxid(&mut self) {
        if let RoleState::Leading(leading) = &mut self.part {
            leading.last_proposed = leading.last_proposed.next();
        }
    }

    /// Hands a write to the leader, which may be this server.
    ///
    /// Rule: Serve.
    pub(in crate::protocol::zab) fn submit(
        &mut self,
        cx: &mut Cx<'_>,
        client: ClientId,
        cxid: i32,
        request: &Arc<Request>,
    ) {
        let Some(connection) = self.service.conns.get(&client) else {
            return;
        };
        let session = connection.session;
        let ids = Arc::clone(&connection.ids);
        let caller = Caller { session, cxid, ids };
        match &self.part {
            RoleState::Leading(_) if !self.config.protocol.has_leader() => {
                self.take(cx, &caller, request);
            }
            RoleState::Leading(_) => self.propose(cx, Some(self.id), &caller, request),
            RoleState::Learning(learning) => {
                cx.out.decide(Decision::ForwardedWrite { session, cxid });
                let request = Arc::clone(request);
                cx.out
                    .send(learning.leader, Packet::Request { caller, request });
            }
            RoleState::Looking => {}
        }
    }

    /// Handles an auth request. It is answered immediately, ahead of any queued requests.
    fn authenticate(
        &mut self,
        cx: &mut Cx<'_>,
        client: ClientId,
        cxid: i32,
        scheme: &str,
        auth: &[u8],
    ) {
        let proved = auth::prove(scheme, auth, self.config.super_password.as_deref());
        let Some(connection) = self.service.conns.get_mut(&client) else {
            return;
        };
        let conn = connection.conn;
        let error = match &proved {
            Some(_) => ErrorCode::Ok,
            None => ErrorCode::AuthFailed,
        };
        let mut ids = connection.ids.to_vec();
        for id in proved.into_iter().flatten() {
            if !ids.contains(&id) {
                ids.push(id);
            }
        }
        connection.ids = auth::in_order(ids).into();
        let reply = Reply {
            zxid: Zxid::ZERO,
            error,
            body: ReplyBody::Empty,
        };
        self.send_reply(cx, (client, conn), cxid, reply, None);
        if error != ErrorCode::Ok {
            self.hang_up(cx, client);
        }
    }

    /// Answers the reads at the head of a connection's queue.
    ///
    /// On the leader a sync is answered like a read, because the leader has nobody to catch up with.
    ///
    /// Rule: Serve.
    pub(in crate::protocol::zab) fn answer_reads(&mut self, cx: &mut Cx<'_>, client: ClientId) {
        let asks_leader = matches!(self.part, RoleState::Learning(_));
        loop {
            let Some(connection) = self.service.conns.get_mut(&client) else {
                return;
            };
            let Some(head) = connection.queue.front() else {
                return;
            };
            let is_local = self.service.local.contains_key(&connection.session);
            if needs_commit(&head.request, is_local)
                || asks_leader && matches!(*head.request, Request::Sync { .. })
            {
                return;
            }
            let head = connection.queue.pop_front().expect("the queue has a front");
            let (conn, session) = (connection.conn, connection.session);
            let ids = Arc::clone(&connection.ids);
            if *head.request == Request::CloseSession {
                self.service.local.remove(&session);
                let closed = (ErrorCode::Ok, ReplyBody::Empty);
                self.reply(cx, (client, conn), head.cxid, closed, None);
                return self.hang_up(cx, client);
            }
            let answer = match self.refusal_of(session) {
                Some(ErrorCode::SessionMoved) => {
                    self.hang_up(cx, client);
                    return;
                }
                Some(error) => (error, ReplyBody::Empty),
                None => self.read(cx, (client, conn), session, &ids, &head.request),
            };
            self.reply(cx, (client, conn), head.cxid, answer, None);
        }
    }

    fn read(
        &mut self,
        cx: &mut Cx<'_>,
        (client, conn): (ClientId, ConnId),
        session: SessionId,
        ids: &[AuthId],
        request: &Request,
    ) -> (ErrorCode, ReplyBody) {
        let rules = self.rules;
        let watches = &mut self.service.watches;
        let done = (ErrorCode::Ok, ReplyBody::Empty);
        let set = |set: bool| match set {
            true => (ErrorCode::Ok, ReplyBody::Empty),
            false => (ErrorCode::MarshallingError, ReplyBody::Empty),
        };
        let check = |found: bool| match found {
            true => (ErrorCode::Ok, ReplyBody::Empty),
            false => (ErrorCode::NoWatcher, ReplyBody::Empty),
        };
        match request {
            Request::Ping | Request::Sync { .. } => done,
            Request::AddWatch { path, mode } => set(watches.add(path, conn, *mode, rules)),
            // Before 3.9, ZooKeeper splits a non-empty path into parent and name at this point, which fails if the path has no
            // slash.
            Request::CheckWatches { path, .. }
                if !rules.watch_modes_are_independent && !path.contains('/') =>
            {
                match path.is_empty() {
                    true => (ErrorCode::NoWatcher, ReplyBody::Empty),
                    false => (ErrorCode::MarshallingError, ReplyBody::Empty),
                }
            }
            Request::CheckWatches { path, kind } => check(watches.has(path, conn, *kind, rules)),
            Request::RemoveWatches { path, kind } => {
                check(watches.remove(path, conn, *kind, rules))
            }
            Request::SetWatches { seen, watches } => {
                set(self.set_watches(cx, (client, conn), *seen, watches))
            }
            _ => {
                let reader = ReadContext {
                    conn,
                    session,
                    ids,
                    rules,
                };
                self.db.read_as(request, reader, watches)
            }
        }
    }

    fn reply(
        &self,
        cx: &mut Cx<'_>,
        to: (ClientId, ConnId),
        cxid: i32,
        (error, body): (ErrorCode, ReplyBody),
        txn: Option<Zxid>,
    ) {
        let zxid = self.db.last_zxid;
        self.send_reply(cx, to, cxid, Reply { zxid, error, body }, txn);
    }

    fn send_reply(
        &self,
        cx: &mut Cx<'_>,
        (client, conn): (ClientId, ConnId),
        cxid: i32,
        reply: Reply,
        txn: Option<Zxid>,
    ) {
        let reply = Arc::new(reply);
        cx.out.push(Effect::ToClient {
            client,
            conn,
            packet: ServerPacket::Reply { cxid, reply, txn },
        });
    }

    /// After a transaction is applied, fires the watches and answers any client of this server that waits for it.
    pub(in crate::protocol::zab) fn on_applied(
        &mut self,
        cx: &mut Cx<'_>,
        record: &Record,
        applied: Applied,
    ) {
        let header = record.txn.header;
        self.tell_watchers(cx, header.zxid, &applied.changes);
        let Some(client) = self.service.of_session(header.session) else {
            return;
        };
        match record.txn.body {
            // The client does not learn that its local session was upgraded.
            TxnBody::CreateSession { .. } if self.has_local_sessions() => {}
            TxnBody::CreateSession { .. } => self.open_created(cx, client, header.cxid),
            TxnBody::CloseSession { .. } => {
                self.answer_write(cx, client, header.cxid, header.zxid, applied);
                self.hang_up(cx, client);
            }
            _ => self.answer_write(cx, client, header.cxid, header.zxid, applied),
        }
    }

    /// Opens a session whose creation was committed. If the client sent an explicit createSession request, it gets
    /// only the connect response and no separate reply.
    fn open_created(&mut self, cx: &mut Cx<'_>, client: ClientId, cxid: i32) {
        if let Some(connection) = self.service.conns.get_mut(&client)
            && connection.queue.front().map(|w| w.cxid) == Some(cxid)
        {
            connection.queue.pop_front();
        }
        self.open_session(cx, client);
    }

    fn answer_write(
        &mut self,
        cx: &mut Cx<'_>,
        client: ClientId,
        cxid: i32,
        zxid: Zxid,
        applied: Applied,
    ) {
        let Some(connection) = self.service.conns.get_mut(&client) else {
            return;
        };
        if connection.queue.front().map(|w| w.cxid) != Some(cxid) {
            return;
        }
        let asked = connection.queue.pop_front();
        let to = (client, connection.conn);
        let bare_check = asked.is_some_and(|a| matches!(*a.request, Request::Check { .. }));
        if bare_check && applied.error == ErrorCode::Ok {
            // A real server fails while it builds the reply to a `check` request outside a multi, so no reply is sent here
            // either.
            self.answer_reads(cx, client);
            return;
        }
        if applied.error == ErrorCode::SessionMoved {
            self.hang_up(cx, client);
            return;
        }
        self.reply(cx, to, cxid, (applied.error, applied.body), Some(zxid));
        self.answer_reads(cx, client);
    }
}

/// Whether a request becomes a transaction. The close of a local session does not, and waits for its turn like a read.
fn needs_commit(request: &Request, is_local: bool) -> bool {
    request.is_write() && !(is_local && *request == Request::CloseSession)
}

// --- sync ---

impl Peer {
    /// As leader: handles a learner's sync. It is answered once the latest proposal commits, or immediately if none
    /// is outstanding. No quorum is consulted.
    pub(in crate::protocol::zab) fn on_sync_request(
        &mut self,
        cx: &mut Cx<'_>,
        from: ServerId,
        session: SessionId,
        cxid: i32,
    ) {
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        match leading.outstanding.last().map(|(z, _)| *z) {
            Some(zxid) => {
                let waiting = leading.pending_syncs.entry(zxid).or_default();
                waiting.push((from, session, cxid));
            }
            None => self.answer_sync(cx, from, session, cxid),
        }
    }

    pub(in crate::protocol::zab) fn answer_sync(
        &mut self,
        cx: &mut Cx<'_>,
        server: ServerId,
        session: SessionId,
        cxid: i32,
    ) {
        cx.out.send(server, Packet::Sync { session, cxid });
    }

    pub(in crate::protocol::zab) fn on_sync_answer(
        &mut self,
        cx: &mut Cx<'_>,
        session: SessionId,
        cxid: i32,
    ) {
        let Some(client) = self.service.of_session(session) else {
            return;
        };
        let Some(connection) = self.service.conns.get_mut(&client) else {
            return;
        };
        if connection.queue.front().map(|w| w.cxid) == Some(cxid) {
            connection.queue.pop_front();
            let to = (client, connection.conn);
            self.reply(cx, to, cxid, (ErrorCode::Ok, ReplyBody::Empty), None);
            self.answer_reads(cx, client);
        }
    }
}
