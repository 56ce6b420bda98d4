//! Session tracking at the leader: which sessions are alive, which server owns each, and when they expire.
//!
//! Only the leader tracks global sessions. Learners report the active ones in their replies to PING. Expiry times
//! are rounded up to buckets of one tick, all sessions in a bucket expire together, and each expiry is a
//! transaction. A new leader gives every session its full timeout again.
//!
//! A session's owner is the server that its client last connected through. A write that arrives through
//! another server predates a reconnect, and fails with SESSIONMOVED.
//!
//! In ZooKeeper: `SessionTrackerImpl`, `LearnerSessionTracker`, `ExpiryQueue`.

use std::collections::BTreeMap;

use crate::protocol::decision::Decision;
use crate::protocol::machine::Timer;
use crate::protocol::zab::packet::{Caller, Packet};
use crate::protocol::zab::peer::{Cx, Peer, RoleState};
use zablab_store::base::{Duration, Gather, Instant, ServerId, SessionId};
use zablab_store::model::{ErrorCode, Request};

/// The leader's record of one session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Tracked {
    /// Its timeout in milliseconds.
    pub timeout_ms: i32,
    /// When it expires, rounded up to a whole tick.
    pub expires: Instant,
    /// When its timeout last began to run.
    pub since: Instant,
    pub start: TimeoutStart,
    /// True once the leader has proposed a closeSession for this session.
    pub closing: bool,
    /// The server through which its client last connected. After a change of leader it is `None` until the client reconnects
    /// or sends a write.
    pub owner: Option<ServerId>,
}

/// What has last set a session's timeout running.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TimeoutStart {
    /// The server has had word of the session.
    Heard,
    NewLeader,
    /// A standalone server has started, or a running one was restored.
    Loaded,
}

impl Tracked {
    /// A session that was last heard from at `now`.
    pub fn new(timeout_ms: i32, now: Instant, tick: Duration) -> Self {
        Self {
            timeout_ms,
            expires: bucket(now, timeout_ms, tick),
            since: now,
            start: TimeoutStart::Heard,
            closing: false,
            owner: None,
        }
    }
}

impl Tracked {
    /// The error for a request that arrives through `via`, if it must be refused. ZooKeeper:
    /// `SessionTrackerImpl.checkSession`.
    pub(in crate::protocol::zab) fn refusal(&self, via: Option<ServerId>) -> Option<ErrorCode> {
        if self.closing {
            return Some(ErrorCode::SessionExpired);
        }
        let moved = self.owner.is_some() && via.is_some() && self.owner != via;
        moved.then_some(ErrorCode::SessionMoved)
    }
}

/// The expiry time of a session last active at `now`: `now + timeout_ms`, rounded up to the next whole tick. ZooKeeper:
/// `ExpiryQueue.roundToNextInterval`.
fn bucket(now: Instant, timeout_ms: i32, tick: Duration) -> Instant {
    let due = now + Duration::from_ms(u64::try_from(timeout_ms).unwrap_or(0));
    let tick = tick.0.max(1);
    Instant((due.0 / tick + 1) * tick)
}

impl Peer {
    pub(in crate::protocol::zab) fn revalidate(
        &mut self,
        cx: &mut Cx<'_>,
        session: SessionId,
        timeout_ms: i32,
    ) {
        if self.touch_local(cx.now, session, timeout_ms) {
            return self.on_revalidated(cx, session, true);
        }
        match &self.part {
            RoleState::Leading(_) => {
                let valid = self.take_over(cx.now, self.id, session, timeout_ms);
                self.on_revalidated(cx, session, valid);
            }
            RoleState::Learning(learning) => cx.out.send(
                learning.leader,
                Packet::Revalidate {
                    session,
                    timeout_ms,
                },
            ),
            RoleState::Looking => self.on_revalidated(cx, session, false),
        }
    }

    pub(in crate::protocol::zab) fn on_revalidate(
        &mut self,
        cx: &mut Cx<'_>,
        from: ServerId,
        session: SessionId,
        timeout_ms: i32,
    ) {
        let valid = self.take_over(cx.now, from, session, timeout_ms);
        cx.out.send(from, Packet::Revalidated { session, valid });
    }

    /// As leader: moves a session to the server `via`, where its client reconnected. Returns false if the session is unknown
    /// or is being closed.
    fn take_over(
        &mut self,
        now: Instant,
        via: ServerId,
        session: SessionId,
        timeout_ms: i32,
    ) -> bool {
        self.touch_sessions(now, &[(session, timeout_ms)]);
        let RoleState::Leading(leading) = &mut self.part else {
            return false;
        };
        match leading.sessions.get_mut(&session) {
            Some(tracked) if !tracked.closing => {
                tracked.owner = Some(via);
                true
            }
            _ => false,
        }
    }

    /// The error for a read in this session, if it must be refused. Only the leader checks this.
    pub(in crate::protocol::zab) fn refusal_of(&self, session: SessionId) -> Option<ErrorCode> {
        let RoleState::Leading(leading) = &self.part else {
            return None;
        };
        if self.service.is_local(session) {
            return None;
        }
        let tracked = leading.sessions.get(&session);
        tracked.map_or(Some(ErrorCode::SessionExpired), |t| {
            t.refusal(Some(self.id))
        })
    }

    /// Handles the leader's answer on whether a resumed session is still valid.
    pub(in crate::protocol::zab) fn on_revalidated(
        &mut self,
        cx: &mut Cx<'_>,
        session: SessionId,
        valid: bool,
    ) {
        cx.out
            .decide(Decision::SessionRevalidated { session, valid });
        let Some(client) = self.service.of_session(session) else {
            return;
        };
        if valid {
            self.open_session(cx, client);
        } else {
            self.refuse_session(cx, client);
        }
    }

    /// Records activity of a session that is connected to this server.
    pub(in crate::protocol::zab) fn touch(
        &mut self,
        now: Instant,
        session: SessionId,
        timeout_ms: i32,
    ) {
        if self.touch_local(now, session, timeout_ms) {
            return;
        }
        match &mut self.part {
            RoleState::Leading(_) => self.touch_sessions(now, &[(session, timeout_ms)]),
            RoleState::Learning(learning) => {
                if !learning.touched.iter().any(|(s, _)| *s == session) {
                    learning.touched.push((session, timeout_ms));
                }
            }
            RoleState::Looking => {}
        }
    }

    /// As leader: postpones the expiry of these active sessions.
    pub(in crate::protocol::zab) fn touch_sessions(
        &mut self,
        now: Instant,
        touched: &[(SessionId, i32)],
    ) {
        let tick = self.config.tick;
        let RoleState::Leading(leading) = &mut self.part else {
            return;
        };
        for (session, timeout_ms) in touched {
            if let Some(tracked) = leading.sessions.get_mut(session) {
                tracked.timeout_ms = *timeout_ms;
                (tracked.since, tracked.start) = (now, TimeoutStart::Heard);
                tracked.expires = tracked.expires.max(bucket(now, *timeout_ms, tick));
            }
        }
    }

    /// As learner: answers a PING with the sessions that were active since the last one.
    pub(in crate::protocol::zab) fn answer_ping(&mut self, cx: &mut Cx<'_>) {
        if let RoleState::Learning(learning) = &mut self.part {
            let touched = std::mem::take(&mut learning.touched);
            cx.out.send(learning.leader, Packet::PingReply { touched });
        }
    }

    /// Builds a new leader's session table, in which every session has its full timeout again.
    pub(in crate::protocol::zab) fn tracked_sessions(
        &self,
        now: Instant,
        start: TimeoutStart,
    ) -> BTreeMap<SessionId, Tracked> {
        let tracked = |timeout_ms| Tracked {
            start,
            ..Tracked::new(timeout_ms, now, self.config.tick)
        };
        let all = self.db.sessions.iter();
        all.map(|(id, timeout_ms)| (*id, tracked(*timeout_ms)))
            .gather()
    }

    /// The record of a session whose timeout this server watches.
    pub fn tracked(&self, session: SessionId) -> Option<&Tracked> {
        self.service.local.get(&session).or(match &self.part {
            RoleState::Leading(leading) => leading.sessions.get(&session),
            _ => None,
        })
    }

    /// Arms the timer that expires sessions. It fires at the next whole tick, because expiry times are rounded up to ticks.
    pub(in crate::protocol::zab) fn await_bucket(&self, cx: &mut Cx<'_>) {
        let end = bucket(cx.now, 0, self.config.tick);
        cx.out.arm(Timer::SessionBucket, end.since(cx.now));
    }

    /// Ends the sessions whose expiry time has passed. For a global one, the leader proposes a closeSession transaction.
    pub(in crate::protocol::zab) fn expire_sessions(&mut self, cx: &mut Cx<'_>) {
        self.expire_local_sessions(cx);
        let RoleState::Leading(leading) = &self.part else {
            return;
        };
        let over: Vec<SessionId> = leading
            .sessions
            .iter()
            .filter(|(_, t)| !t.closing && t.expires <= cx.now)
            .map(|(id, _)| *id)
            .collect();
        self.await_bucket(cx);
        for session in over {
            self.expire(cx, session);
        }
    }

    /// Whether the session is open, and this server decides when it expires.
    pub(crate) fn tracks(&self, session: SessionId) -> bool {
        self.service.is_local(session)
            || matches!(&self.part, RoleState::Leading(leading)
                if self.serves() && leading.sessions.get(&session).is_some_and(|it| !it.closing))
    }

    pub(in crate::protocol::zab) fn expire(&mut self, cx: &mut Cx<'_>, session: SessionId) {
        if self.service.is_local(session) {
            return self.expire_local(cx, session);
        }
        cx.out.decide(Decision::ExpiredSession { session });
        self.propose(cx, None, &Caller::server(session), &Request::CloseSession);
    }
}
