//! Read-only mode: a server that finds no leader serves reads from its own tree, and goes on voting.
//!
//! That tree includes logged transactions that may never have been committed, and no global session expires in it. Without a leader
//! a new session cannot be committed, so it must be a local session.
//!
//! In ZooKeeper: `QuorumPeer.run`, `ReadOnlyZooKeeperServer`, `ReadOnlyRequestProcessor`.

use std::sync::Arc;

use crate::protocol::decision::{Decision, ReadOnlyRefusal};
use crate::protocol::machine::{Effect, ServerPacket, Timer};
use crate::protocol::zab::peer::{Cx, Peer};
use zablab_store::base::{ClientId, ConnId, Duration, SessionId};
use zablab_store::model::{ErrorCode, Reply, ReplyBody, Zxid};

/// How long a server looks for a leader before it enters read-only mode. If tickTime is longer, it waits one tick instead.
const GRACE: Duration = Duration::from_s(2);

impl Peer {
    /// Starts the timer after which read-only mode begins. This is called when an election starts.
    pub(in crate::protocol::zab) fn await_read_only(&self, cx: &mut Cx<'_>) {
        if self.config.read_only {
            cx.out.arm(Timer::ReadOnly, GRACE.max(self.config.tick));
        }
    }

    pub(in crate::protocol::zab) fn begin_read_only(&mut self, cx: &mut Cx<'_>) {
        if self.election.is_some() {
            self.read_only = true;
            self.number_sessions(cx);
            cx.out.decide(Decision::ServesReadOnly);
        }
    }

    /// Leaves read-only mode when the election is over, and closes the client connections that were opened in that mode.
    pub(in crate::protocol::zab) fn end_read_only(&mut self, cx: &mut Cx<'_>) {
        if self.config.read_only {
            cx.out.push(Effect::Disarm(Timer::ReadOnly));
        }
        if std::mem::take(&mut self.read_only) {
            self.close_clients(cx);
        }
    }

    /// The reason why this server, in read-only mode, would refuse a client, if any. `has_asked` says that the client accepts a
    /// read-only server, and `has_session` that it wants to resume a global session.
    pub(crate) fn read_only_refusal(
        &self,
        has_asked: bool,
        has_session: bool,
    ) -> Option<ReadOnlyRefusal> {
        match (has_asked, has_session) {
            (false, _) => Some(ReadOnlyRefusal::NotAsked),
            (true, true) => Some(ReadOnlyRefusal::EnsembleSession),
            (true, false) => {
                (!self.config.local_sessions).then_some(ReadOnlyRefusal::NoLocalSessions)
            }
        }
    }

    /// Whether a client that shows this id wants to resume a global session. A local one from before read-only mode has expired.
    pub(crate) fn is_global(&self, session: SessionId) -> bool {
        session != SessionId(0)
            && (!self.has_local_sessions() || self.db.sessions.contains_key(&session))
    }

    pub(super) fn refuse_read_only(
        &self,
        cx: &mut Cx<'_>,
        (client, conn): (ClientId, ConnId),
        why: ReadOnlyRefusal,
    ) {
        cx.out.decide(Decision::RefusedReadOnly { client, why });
        if why == ReadOnlyRefusal::NoLocalSessions {
            // The server rejects the creation of the session like any other write, so the client gets an error reply instead of a
            // connect response.
            let reply = Arc::new(Reply {
                zxid: Zxid::ZERO,
                error: ErrorCode::NotReadOnly,
                body: ReplyBody::Empty,
            });
            let packet = ServerPacket::Reply {
                cxid: 0,
                reply,
                txn: None,
            };
            cx.out.push(Effect::ToClient {
                client,
                conn,
                packet,
            });
        }
        cx.out.push(Effect::CloseClient { client, conn });
    }
}
