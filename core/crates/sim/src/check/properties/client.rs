//! Checks property S17: a session is answered in order, never reads backwards, and sees its own writes.
//!
//! Only replies that reached a client are checked, since a client cannot rely on any others.

use rpds::RedBlackTreeMapSync;

use crate::check::breach_detail::BreachDetail;
use crate::check::findings::Findings;
use crate::check::ghost::Ghost;
use crate::check::observable::ObservedReply;
use crate::check::verdict::Property;
use zablab_store::base::{ClientId, Instant, SessionId, StepId};
use zablab_store::model::ReplyBody;
use zablab_store::model::{ErrorCode, Request, Stat, Zxid};

/// What a session was told so far.
#[derive(Clone, Debug)]
struct SessionKnowledge {
    entry: u32,
    at: StepId,
    zxid: Zxid,
    /// The session's last successful write: its zxid, its path if it set data, and the step.
    write: Option<(Zxid, Option<String>, StepId)>,
}

/// The state needed to check that each session is answered in order and never reads backwards (property S17).
#[derive(Clone, Debug)]
pub(in crate::check) struct ClientOrder {
    sessions: RedBlackTreeMapSync<SessionId, SessionKnowledge>,
}

impl ClientOrder {
    pub(in crate::check) fn new() -> Self {
        Self {
            sessions: RedBlackTreeMapSync::new_sync(),
        }
    }

    /// Forgets each session's last write if `gone` returns true for its zxid. A restore from a backup discarded that write, so
    /// later reads need not show it.
    pub(in crate::check) fn turned(&mut self, gone: impl Fn(Zxid) -> bool) {
        let blind =
            |seen: &SessionKnowledge| seen.write.as_ref().is_some_and(|(zxid, ..)| gone(*zxid));
        let sessions = self.sessions.iter().filter(|(_, seen)| blind(seen));
        let sessions: Vec<SessionId> = sessions.map(|(session, _)| *session).collect();
        for session in sessions {
            if let Some(seen) = self.sessions.get_mut(&session) {
                seen.write = None;
            }
        }
    }

    /// An outside client may resume a session without its last replies, as when another process takes the session over. Servers
    /// then owe it only the zxid that it presents.
    pub(in crate::check) fn resumed(&mut self, session: SessionId, presented: Zxid) {
        if let Some(seen) = self.sessions.get_mut(&session) {
            seen.zxid = seen.zxid.min(presented);
            seen.write.take_if(|(zxid, ..)| *zxid > presented);
        }
    }

    /// Checks a reply that reached a client.
    pub(in crate::check) fn told(
        &mut self,
        findings: &mut Findings,
        client: ClientId,
        entry: u32,
        told: &ObservedReply<'_>,
    ) {
        // Replies that do not involve the database, such as to an auth or an unknown request, carry no zxid.
        if told.reply.zxid <= Zxid::ZERO {
            return;
        }
        let now = told.reply.zxid;
        let mut seen = SessionKnowledge {
            entry,
            at: findings.step,
            zxid: now,
            write: None,
        };
        if let Some(before) = self.sessions.get(&told.session) {
            compare(findings, client, entry, told, before);
            seen.zxid = now.max(before.zxid);
            seen.entry = entry.max(before.entry);
            seen.write = before.write.clone();
        }
        if let Some(write) = successful_write(told) {
            let sets = matches!(told.request, Request::SetData { .. });
            let path = told.request.path().filter(|_| sets).map(str::to_owned);
            seen.write = Some((write, path, findings.step));
        }
        self.sessions.insert_mut(told.session, seen);
    }
}

/// If the reply reports a successful write, marks that write as confirmed and returns its zxid. From now on the write must
/// never be lost. Returns `None` for any other reply, and for a write that a restore from a backup declared lost before the
/// reply arrived.
pub(in crate::check) fn confirm(
    ghost: &mut Ghost,
    (step, at): (StepId, Instant),
    told: &ObservedReply<'_>,
) -> Option<Zxid> {
    let zxid = successful_write(told)?;
    let entry = ghost.ledger.get_mut(&zxid)?;
    entry.confirmed = entry.confirmed.or(Some(step));
    entry.confirmed_at = entry.confirmed_at.or(Some(at));
    entry.declared.is_none().then_some(zxid)
}

fn compare(
    findings: &mut Findings,
    client: ClientId,
    entry: u32,
    told: &ObservedReply<'_>,
    before: &SessionKnowledge,
) {
    let now = told.reply.zxid;
    if entry < before.entry {
        let what = BreachDetail::RepliesReordered {
            client,
            entry,
            before: before.entry,
        };
        findings.report(Property::S17, None, &[before.at], what);
    }
    if now < before.zxid {
        let what = BreachDetail::WentBack {
            client,
            seen: before.zxid,
            now,
        };
        findings.report(Property::S17, None, &[before.at], what);
    }
    if let Some((write, path, at)) = &before.write
        && !shows(told, *write, path.as_deref())
    {
        let what = BreachDetail::OwnWriteUnseen {
            client,
            write: *write,
            now,
        };
        findings.report(Property::S17, None, &[*at], what);
    }
}

/// True if the reply `told` reflects the session's earlier write with zxid `write`. `path` is the node whose data that write
/// set, if any.
fn shows(told: &ObservedReply<'_>, write: Zxid, path: Option<&str>) -> bool {
    let same_node = path.is_some() && told.request.path() == path;
    let stale = same_node && stat_of(&told.reply.body).is_some_and(|s| s.mzxid < write);
    told.reply.zxid >= write && !stale
}

fn stat_of(body: &ReplyBody) -> Option<&Stat> {
    match body {
        ReplyBody::Stat(stat) | ReplyBody::Data { stat, .. } | ReplyBody::Children { stat, .. } => {
            Some(stat)
        }
        _ => None,
    }
}

fn successful_write(told: &ObservedReply<'_>) -> Option<Zxid> {
    let done = told.request.is_write() && told.reply.error == ErrorCode::Ok;
    told.txn.filter(|_| done)
}
