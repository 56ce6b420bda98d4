//! Local sessions, which only one server knows.
//!
//! With `localSessionsEnabled` every session begins as a local one, and is opened and closed without a transaction. It may
//! write, but it cannot move to another server, and it ends when its server changes its role. The first ephemeral znode upgrades
//! it to an ordinary, global session, as with `localSessionsUpgradingEnabled`.
//!
//! In ZooKeeper: `UpgradeableSessionTracker`, `QuorumZooKeeperServer.checkUpgradeSession`.

use std::sync::Arc;

use super::sessions::Tracked;
use crate::protocol::decision::{Decision, LocalSessionChange};
use crate::protocol::machine::Timer;
use crate::protocol::zab::peer::{Cx, Peer};
use crate::protocol::zab::state::Role;
use zablab_store::base::{ClientId, Instant, SessionId};
use zablab_store::model::Request;

impl Peer {
    /// A standalone server ignores the setting, and so do the protocols without a leader.
    pub(in crate::protocol::zab) fn has_local_sessions(&self) -> bool {
        self.config.local_sessions && self.config.protocol.has_leader() && !self.is_standalone()
    }

    pub(super) fn open_local(
        &mut self,
        cx: &mut Cx<'_>,
        client: ClientId,
        session: SessionId,
        timeout_ms: i32,
    ) {
        let tracked = Tracked::new(timeout_ms, cx.now, self.config.tick);
        self.service.local.insert(session, tracked);
        report(cx, session, LocalSessionChange::Opened);
        self.await_local_expiry(cx);
        self.open_session(cx, client);
    }

    /// Postpones the expiry of a local session. Returns false if this server has no such session.
    pub(super) fn touch_local(
        &mut self,
        now: Instant,
        session: SessionId,
        timeout_ms: i32,
    ) -> bool {
        let Some(tracked) = self.service.local.get_mut(&session) else {
            return false;
        };
        *tracked = Tracked::new(timeout_ms, now, self.config.tick);
        true
    }

    /// Sends a createSession ahead of `request` if that creates an ephemeral znode, whose owner every server must know.
    pub(super) fn upgrade_for(
        &mut self,
        cx: &mut Cx<'_>,
        client: ClientId,
        session: SessionId,
        request: &Request,
    ) {
        if creates_ephemeral(request)
            && let Some(Tracked { timeout_ms, .. }) = self.service.local.remove(&session)
        {
            report(cx, session, LocalSessionChange::Upgraded);
            self.submit(
                cx,
                client,
                0,
                &Arc::new(Request::CreateSession { timeout_ms }),
            );
        }
    }

    /// As leader: whether a write is accepted from a session that is not a global one. The leader cannot know the local sessions
    /// of other servers, so it accepts every id that it did not issue itself. ZooKeeper: `LeaderSessionTracker.checkSession`.
    pub(in crate::protocol::zab) fn accepts_as_local(
        &self,
        session: SessionId,
        request: &Request,
    ) -> bool {
        let is_foreign = session.0 >> 56 != i64::from(self.id.0);
        self.has_local_sessions()
            && !creates_ephemeral(request)
            && (is_foreign || self.service.is_local(session))
    }

    pub(super) fn expire_local_sessions(&mut self, cx: &mut Cx<'_>) {
        let over = self
            .service
            .local
            .iter()
            .filter(|(_, it)| it.expires <= cx.now);
        let over: Vec<SessionId> = over.map(|(id, _)| *id).collect();
        for session in over {
            self.expire_local(cx, session);
        }
        self.await_local_expiry(cx);
    }

    pub(super) fn expire_local(&mut self, cx: &mut Cx<'_>, session: SessionId) {
        self.service.local.remove(&session);
        report(cx, session, LocalSessionChange::Expired);
        if let Some(client) = self.service.of_session(session) {
            self.hang_up(cx, client);
        }
    }

    /// A leader's timer already fires at every tick. Other servers need it only when a session may be over.
    fn await_local_expiry(&self, cx: &mut Cx<'_>) {
        let first = self.service.local.values().map(|it| it.expires).min();
        if let Some(first) = first.filter(|_| self.role() != Role::Leading) {
            cx.out.arm(Timer::SessionBucket, first.since(cx.now));
        }
    }
}

fn report(cx: &mut Cx<'_>, session: SessionId, change: LocalSessionChange) {
    cx.out.decide(Decision::LocalSession { session, change });
}

fn creates_ephemeral(request: &Request) -> bool {
    match request {
        Request::Create { mode, .. } => mode.is_ephemeral(),
        Request::Multi(operations) => operations.iter().any(creates_ephemeral),
        _ => false,
    }
}
