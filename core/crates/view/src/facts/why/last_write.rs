//! Finds the write that has left a znode in the state for which a request was refused.

use zablab_sim::world::{Invocation, RequestOutcome};
use zablab_store::base::ClientId;
use zablab_store::model::{ErrorCode, Record, ReplyBody, Request, TxnBody, Zxid};

use crate::facts::servers::log_index::LogIndex;
use crate::facts::writes::{Gone, WriteId, Writes};
use crate::facts::znode_changes::{ZnodeChange, ZnodeKind, changes, created_kind, parent};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LastWrite {
    pub path: String,
    pub change: ZnodeChange,
    pub zxid: Zxid,
    pub author: Author,
    /// It is given if the error is that this znode is there.
    pub kind: Option<ZnodeKind>,
    pub survival: Option<Survival>,
}

/// Why a znode is still there, although a reader may think that it has gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Survival {
    /// The session that created it was closed by this write, but did not own it.
    Outlived(Zxid),
    /// This write had deleted it, but is no longer part of the history.
    Revived {
        zxid: Zxid,
        was_session_end: bool,
        is_restored: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Author {
    /// The same client sent the request before, at this entry of its history, and got no answer.
    FirstAttempt(ClientId, u32),
    Client(ClientId),
    /// The session of this client owned the znode, and has ended.
    EndedSession(ClientId),
    /// As when the leader removes an empty container.
    Servers,
}

/// The znode whose state the error of a request is about.
pub(crate) fn disputed_path(asked: &Invocation) -> Option<&str> {
    let RequestOutcome::Told { reply, .. } = &asked.outcome else {
        return None;
    };
    let error = reply.outcome();
    let request = match (&*asked.request, &reply.body) {
        (Request::Multi(parts), ReplyBody::Multi(results)) => {
            parts.get(results.iter().position(|it| it.0 == error)?)?
        }
        (request, _) => request,
    };
    match (request, error) {
        (Request::Create { path, .. }, ErrorCode::NoNode | ErrorCode::NoChildrenForEphemerals) => {
            Some(parent(path))
        }
        // An ACL has a version of its own.
        (Request::SetAcl { .. }, ErrorCode::BadVersion) => None,
        _ => request.path(),
    }
}

impl LastWrite {
    /// `None` unless the request at `entry` has got an error that a write of this run explains.
    pub fn of(writes: &Writes<'_>, client: ClientId, entry: u32) -> Option<Self> {
        use ErrorCode::{BadVersion, NoChildrenForEphemerals, NoNode, NodeExists, NotEmpty};
        let asked = writes.invocation(WriteId::request(client, entry))?;
        let RequestOutcome::Told { reply, txn, .. } = &asked.outcome else {
            return None;
        };
        let (path, error) = (disputed_path(asked)?, reply.outcome());
        let newest = txn.unwrap_or(reply.zxid);
        let (mut deleted, mut undone) = (Vec::new(), Vec::new());
        let earlier = writes.committed_after(Zxid::ZERO, writes.world().steps());
        for record in earlier.filter(|it| it.zxid() <= newest) {
            for (written, change) in changes(&record.txn.body).into_iter().rev() {
                let is_concerned = match error {
                    NotEmpty => parent(written) == path && !deleted.contains(&written),
                    _ => written == path,
                };
                if !is_concerned {
                    continue;
                }
                if !writes.takes_effect(record) {
                    undone.extend((change == ZnodeChange::Delete).then_some((written, record)));
                    continue;
                }
                match (error, change) {
                    (NotEmpty, ZnodeChange::Delete) => deleted.push(written),
                    (NodeExists | NotEmpty | NoChildrenForEphemerals, ZnodeChange::Set) => {}
                    (NodeExists | NotEmpty | NoChildrenForEphemerals, ZnodeChange::Create)
                    | (BadVersion, ZnodeChange::Create | ZnodeChange::Set)
                    | (NoNode, ZnodeChange::Delete) => {
                        let kind = created_kind(&record.txn.body, written);
                        let kind = kind.filter(|_| error != BadVersion);
                        let deletion = undone.iter().find(|it| it.0 == written);
                        let survival = kind.and_then(|_| match deletion {
                            Some((_, deletion)) => Some(revival(writes, deletion)),
                            None => end_of_session(writes, record, newest).map(Survival::Outlived),
                        });
                        return Some(Self {
                            path: written.to_owned(),
                            change,
                            zxid: record.zxid(),
                            author: author(writes, record, client, asked)?,
                            kind,
                            survival,
                        });
                    }
                    _ => return None,
                }
            }
        }
        None
    }
}

fn revival(writes: &Writes<'_>, deletion: &Record) -> Survival {
    let state = writes.state(writes.id_of(deletion), &mut LogIndex::default());
    Survival::Revived {
        zxid: deletion.zxid(),
        was_session_end: matches!(deletion.txn.body, TxnBody::CloseSession { .. }),
        is_restored: state.fate.gone() == Some(Gone::Declared),
    }
}

/// The write up to `newest` that has closed the session in which `record` was written.
fn end_of_session(writes: &Writes<'_>, record: &Record, newest: Zxid) -> Option<Zxid> {
    let mut later = writes.committed_after(record.zxid(), writes.world().steps());
    let close = later.find(|it| {
        it.txn.header.session == record.txn.header.session
            && matches!(it.txn.body, TxnBody::CloseSession { .. })
            && it.zxid() <= newest
            && writes.takes_effect(it)
    });
    Some(close?.zxid())
}

fn author(
    writes: &Writes<'_>,
    record: &Record,
    refused: ClientId,
    asked: &Invocation,
) -> Option<Author> {
    let (id, session) = (writes.id_of(record), record.txn.header.session);
    Some(match (&record.txn.body, id) {
        (TxnBody::CloseSession { .. }, _) => {
            let mut clients = writes.world().clients().iter();
            let owner = clients.find(|it| it.history.iter().any(|sent| sent.session == session));
            Author::EndedSession(owner?.id)
        }
        (_, WriteId::Request { client, entry })
            if client == refused && is_retried(writes.invocation(id)?, asked) =>
        {
            Author::FirstAttempt(client, entry)
        }
        (_, WriteId::Request { client, .. }) => Author::Client(client),
        _ => Author::Servers,
    })
}

pub(crate) fn is_retried(first: &Invocation, again: &Invocation) -> bool {
    matches!(first.outcome, RequestOutcome::Unknown { .. }) && first.request == again.request
}
