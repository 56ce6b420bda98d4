//! Finds the requests that fail, stay unanswered, or read old data.

use std::mem::discriminant;
use std::sync::Arc;

use zablab_sim::protocol::ServerPacket;
use zablab_sim::world::{Cause, End, Invocation, Message, Outcome, Payload, RequestOutcome, Step};
use zablab_store::base::{ClientId, Order, ServerId, StepId};
use zablab_store::model::{ErrorCode, Record, Reply, ReplyBody, Request, Zxid};

use crate::facts::why::{Author, LastWrite, is_retried};
use crate::facts::writes::{WriteId, Writes};
use crate::facts::znode_changes::{ZnodeChange, changes};

#[derive(Clone, Debug)]
pub struct BadAnswer {
    pub client: ClientId,
    /// The index in the client's history.
    pub entry: u32,
    pub request: Arc<Request>,
    pub flaw: AnswerFlaw,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerFlaw {
    Error(ErrorCode),
    /// It accompanies `Error` if the client's own unanswered attempt, this write, has caused it.
    OwnAttempt(Zxid),
    /// It accompanies `Unanswered` if the write was sent, and can no longer reach a leader.
    NeverProposed,
    /// The write `missing` was committed when the server answered, and would have changed that.
    Stale {
        server: ServerId,
        missing: Zxid,
    },
    /// The request ends with CONNECTIONLOSS.
    Unanswered,
    /// It accompanies `Unanswered` if the write is committed by then.
    CommittedUnknowingly,
    SessionExpired,
}

impl AnswerFlaw {
    pub(crate) const fn is_of_ended_session(self) -> bool {
        matches!(
            self,
            Self::SessionExpired | Self::Error(ErrorCode::SessionExpired)
        )
    }
}

impl BadAnswer {
    pub(super) fn is_like(&self, other: &Self) -> bool {
        self.client == other.client
            && match (self.flaw, other.flaw) {
                (AnswerFlaw::Error(one), AnswerFlaw::Error(other)) => one == other,
                (AnswerFlaw::Stale { server, .. }, AnswerFlaw::Stale { server: other, .. }) => {
                    server == other
                }
                (one, other) => discriminant(&one) == discriminant(&other),
            }
    }
}

pub(crate) fn of(step: &Step, writes: &Writes<'_>) -> Vec<BadAnswer> {
    let mut found = Vec::new();
    for outcome in &step.outcomes {
        let (client, entries) = match outcome {
            Outcome::Told { client, entry, .. } => (*client, std::slice::from_ref(entry)),
            Outcome::Unknown { client, entries } | Outcome::Expired { client, entries } => {
                (*client, &entries[..])
            }
            _ => continue,
        };
        for &entry in entries {
            let id = WriteId::request(client, entry);
            let Some(asked) = writes.invocation(id) else {
                continue;
            };
            found.extend(
                flaws(id, asked, step, writes)
                    .into_iter()
                    .flatten()
                    .map(|flaw| BadAnswer {
                        client,
                        entry,
                        request: Arc::clone(&asked.request),
                        flaw,
                    }),
            );
        }
    }
    // What became of the requests is told after all that the client knows.
    found.order_by_key(|it| it.flaw == AnswerFlaw::NeverProposed);
    found
}

fn flaws(
    id: WriteId,
    asked: &Invocation,
    step: &Step,
    writes: &Writes<'_>,
) -> [Option<AnswerFlaw>; 2] {
    match &asked.outcome {
        RequestOutcome::Pending => [None; 2],
        RequestOutcome::Expired { .. } => [Some(AnswerFlaw::SessionExpired), None],
        RequestOutcome::Unknown { .. } => {
            let is_committed = writes.record(id).is_some_and(|it| writes.takes_effect(it));
            let truth = match is_committed {
                true => Some(AnswerFlaw::CommittedUnknowingly),
                false => writes
                    .is_never_proposed(id)
                    .then_some(AnswerFlaw::NeverProposed),
            };
            [Some(AnswerFlaw::Unanswered), truth]
        }
        RequestOutcome::Told { reply, server, .. } => {
            let error = match (&*asked.request, reply.outcome()) {
                (_, ErrorCode::Ok) | (Request::Exists { .. }, ErrorCode::NoNode) => None,
                (_, error) => Some(AnswerFlaw::Error(error)),
            };
            let missing = match &step.cause {
                Cause::Delivered(it) => missed_write(&asked.request, reply, it.step, writes),
                _ => None,
            };
            let server = *server;
            let stale = missing.map(|missing| AnswerFlaw::Stale { server, missing });
            [
                error,
                stale.or_else(|| error.and_then(|_| own_attempt(id, asked, writes))),
            ]
        }
    }
}

fn own_attempt(id: WriteId, asked: &Invocation, writes: &Writes<'_>) -> Option<AnswerFlaw> {
    let WriteId::Request { client, entry } = id else {
        return None;
    };
    // Most errors follow no unanswered attempt, which is quicker to tell than to find their write.
    let history = &writes.world().clients()[usize::from(client.0)].history;
    history.iter().find(|it| is_retried(it, asked))?;
    let write = LastWrite::of(writes, client, entry)?;
    matches!(write.author, Author::FirstAttempt(..)).then_some(AnswerFlaw::OwnAttempt(write.zxid))
}

/// Whether a message is a reply that has [`AnswerFlaw::Stale`], or will have it when it arrives.
pub(crate) fn is_stale_reply(message: &Message, writes: &Writes<'_>) -> bool {
    let (End::Client(client), Payload::ToClient(ServerPacket::Reply { cxid, reply, .. })) =
        (message.to, &message.payload)
    else {
        return false;
    };
    let missing = || {
        // Most replies are up to date, which is quicker to tell than to find their request.
        writes.committed_after(reply.zxid, message.step.0).next()?;
        let client = writes.world().clients().get(usize::from(client.0))?;
        let asked = client.history.iter().rev().find(|it| it.cxid == *cxid)?;
        missed_write(&asked.request, reply, message.step, writes)
    };
    missing().is_some()
}

/// The newest of the [`missed_writes`].
fn missed_write(
    request: &Request,
    reply: &Reply,
    sent: StepId,
    writes: &Writes<'_>,
) -> Option<Zxid> {
    Some(missed_writes(request, reply, sent, writes).next()?.zxid())
}

/// The writes that were committed before the step `sent`, in which a server answered a read, and
/// that the answer lacks. The newest comes first.
pub(crate) fn missed_writes<'a>(
    request: &'a Request,
    reply: &'a Reply,
    sent: StepId,
    writes: &'a Writes<'_>,
) -> impl Iterator<Item = &'a Arc<Record>> {
    let reads = match (request, &reply.body) {
        (Request::MultiRead(parts), ReplyBody::Multi(results)) => parts
            .iter()
            .zip(results)
            .map(|(part, (error, body))| (part, *error, body))
            .collect(),
        _ if request.is_write() => Vec::new(),
        (_, body) => vec![(request, reply.error, body)],
    };
    let later = (!reads.is_empty()).then(|| writes.committed_after(reply.zxid, sent.0));
    // A later delete undoes what came before it, and a later create undoes a delete.
    let mut decided: Vec<&str> = Vec::new();
    later.into_iter().flatten().filter(move |record| {
        for (path, change) in changes(&record.txn.body).into_iter().rev() {
            let differs = reads
                .iter()
                .filter_map(|it| would_differ(*it, path, change))
                .max();
            match differs.filter(|_| !decided.contains(&path) && writes.takes_effect(record)) {
                Some(true) => return true,
                Some(false) => decided.push(path),
                None => {}
            }
        }
        false
    })
}

/// Whether a read's result disagrees with a change of a znode, or `None` if they are unrelated.
fn would_differ(
    (request, error, body): (&Request, ErrorCode, &ReplyBody),
    written: &str,
    change: ZnodeChange,
) -> Option<bool> {
    let path = request.path()?;
    let below = written
        .strip_prefix(path.trim_end_matches('/'))
        .and_then(|it| it.strip_prefix('/'));
    let reads_data = matches!(request, Request::GetData { .. } | Request::Exists { .. });
    match (error, body) {
        (ErrorCode::Ok, _) if reads_data => (written == path).then_some(true),
        _ if change == ZnodeChange::Set => None,
        (ErrorCode::NoNode, _) => (written == path).then_some(change == ZnodeChange::Create),
        (_, ReplyBody::Children { .. } | ReplyBody::Number(_)) if written == path => {
            Some(change == ZnodeChange::Delete)
        }
        (_, ReplyBody::Children { names, .. }) => {
            let child = below.filter(|it| !it.contains('/'))?;
            Some(names.iter().any(|it| **it == *child) == (change == ZnodeChange::Delete))
        }
        (_, ReplyBody::Number(_)) => below.map(|_| true),
        _ => None,
    }
}
