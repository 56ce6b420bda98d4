//! Applies committed transactions to the database.
//!
//! During replay after a fuzzy snapshot, the tree may already reflect a transaction or later ones. It is
//! therefore normal for a create to find that its node exists, or for a delete to find that it does not.
//! In these cases only the effects that may still be missing are applied.
//!
//! | transaction | node is there | node is missing | parent is missing |
//! | --- | --- | --- | --- |
//! | create | resets its ACL; a plain `create` also raises the parent's cversion | creates | nothing |
//! | delete | deletes | raises the parent's pzxid | nothing |
//! | setData, setACL | absolute values | nothing | nothing |
//!
//! In ZooKeeper: `DataTree.processTxn`.

mod nodes;

use std::sync::Arc;

use self::nodes::ApplyContext;
use super::database::Database;
use super::quota;
use super::rules::TreeRules;
use crate::base::SessionId;
use crate::model::ReplyBody;
use crate::model::{Acl, ErrorCode, EventKind, Txn, TxnBody, TxnHeader};

/// What a transaction did to one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Change {
    /// The node is new.
    Created,
    /// The node is gone.
    Deleted,
    /// Its data changed.
    Data,
    /// Its ACL changed.
    Acl,
    /// A child was created or deleted.
    Children,
}

impl Change {
    /// The watch event for this change. An ACL change fires no watch.
    pub const fn event(self) -> Option<EventKind> {
        match self {
            Self::Created => Some(EventKind::Created),
            Self::Deleted => Some(EventKind::Deleted),
            Self::Data => Some(EventKind::DataChanged),
            Self::Children => Some(EventKind::ChildrenChanged),
            Self::Acl => None,
        }
    }
}

/// A change to one node, with the ACL that decides who may be notified.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeChange {
    pub path: Arc<str>,
    pub change: Change,
    /// The node's ACL, or its last ACL if it was deleted. `None` if the ACL was missing from the tree's ACL table.
    pub acl: Option<Arc<[Acl]>>,
}

/// The outcome of a transaction on this server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// The code for the reply's header. It is `Ok` even for a failed multi, whose codes are in `body`.
    pub error: ErrorCode,
    /// The content of the reply.
    pub body: ReplyBody,
    /// What changed, in order: the node first, its parent after it.
    pub changes: Vec<NodeChange>,
    /// True if the ACL of a changed node is missing from the ACL table. Real ZooKeeper exits when it looks up that ACL to decide
    /// who may be notified.
    pub list_missing: bool,
}

/// True if applying `txn` makes a server exit. The transaction stays in the log, so the server exits again at every start.
///
/// Real ZooKeeper can log two such transactions: a create with an invalid TTL, and a quota on the root. Others, such as one with
/// a path that has no slash, occur only in logs that ZooKeeper did not write.
pub fn is_poison(txn: &Txn, rules: TreeRules) -> bool {
    let nowhere = |path: &str| !path.contains('/');
    let one = |body: &TxnBody| match body {
        TxnBody::CreateTtl { path, ttl_ms, .. } => *ttl_ms <= 0 || nowhere(path),
        TxnBody::Create { path, .. } | TxnBody::CreateContainer { path, .. } => {
            quota::is_limit_of_root(path) || nowhere(path)
        }
        TxnBody::Delete { path } | TxnBody::DeleteContainer { path } => nowhere(path),
        TxnBody::CloseSession { paths } => paths.iter().flatten().any(|path| nowhere(path)),
        _ => false,
    };
    match &txn.body {
        TxnBody::Multi(all) if has_failed(all) => false,
        TxnBody::Multi(all) => {
            let readable = readable(all, rules);
            let unread = all.get(readable.len());
            let null = matches!(unread, Some(TxnBody::Unread { bytes: None, .. }));
            readable.iter().any(one) || null || (rules.multi_is_whole && unread.is_some())
        }
        body => one(body),
    }
}

/// Returns the operations of a multi that come before the first one that the simulated ZooKeeper release cannot decode.
fn readable(operations: &[TxnBody], rules: TreeRules) -> &[TxnBody] {
    let unread = operations.iter().position(|body| match body {
        TxnBody::Unread { .. } => true,
        TxnBody::Create { create2: true, .. } => !rules.multi_keeps_create2,
        _ => false,
    });
    &operations[..unread.unwrap_or(operations.len())]
}

impl Database {
    /// Applies a transaction. The tree may already contain its effects, as it does during replay after a fuzzy snapshot.
    pub fn apply(&mut self, txn: &Txn, rules: TreeRules) -> Applied {
        let mut changes = Vec::new();
        let (error, body) = match &txn.body {
            TxnBody::Multi(operations) => self.multi(&txn.header, operations, rules, &mut changes),
            body => self.operation(&txn.header, body, rules, &mut changes),
        };
        self.last_zxid = self.last_zxid.max(txn.header.zxid);
        Applied {
            error,
            body,
            list_missing: changes.iter().any(|change| change.acl.is_none()),
            changes,
        }
    }

    /// Deletes a session's ephemerals without a transaction. The changes are attributed to the last applied zxid.
    pub(super) fn kill(&mut self, session: SessionId) {
        self.close_without_txn(session, None);
    }

    /// Deletes these nodes without a transaction. The changes are attributed to the last applied zxid.
    pub(super) fn remove(&mut self, paths: &[Arc<str>]) {
        let paths: Vec<String> = paths.iter().map(|path| path.to_string()).collect();
        self.close_without_txn(SessionId(0), Some(&paths));
    }

    fn close_without_txn(&mut self, session: SessionId, paths: Option<&[String]>) {
        let header = TxnHeader {
            session,
            cxid: 0,
            zxid: self.last_zxid,
            time_ms: 0,
        };
        let mut run = ApplyContext {
            tree: &mut self.tree,
            header: &header,
            rules: TreeRules::zablab(),
            changes: &mut Vec::new(),
        };
        run.close(session, paths);
    }

    /// Applies a multi atomically: if any operation is an error, none is applied.
    fn multi(
        &mut self,
        header: &TxnHeader,
        operations: &[TxnBody],
        rules: TreeRules,
        changes: &mut Vec<NodeChange>,
    ) -> (ErrorCode, ReplyBody) {
        let results = if has_failed(operations) {
            failed_results(operations)
        } else {
            readable(operations, rules)
                .iter()
                .map(|body| self.operation(header, body, rules, changes))
                .collect()
        };
        (ErrorCode::Ok, ReplyBody::Multi(results))
    }

    fn operation(
        &mut self,
        header: &TxnHeader,
        body: &TxnBody,
        rules: TreeRules,
        changes: &mut Vec<NodeChange>,
    ) -> (ErrorCode, ReplyBody) {
        let mut run = ApplyContext {
            tree: &mut self.tree,
            header,
            rules,
            changes,
        };
        let outcome = match body {
            TxnBody::CreateSession { timeout_ms } => {
                let timeout_ms = *timeout_ms;
                self.sessions.insert_mut(header.session, timeout_ms);
                Ok(ReplyBody::Session { timeout_ms })
            }
            TxnBody::CloseSession { paths } => {
                run.close(header.session, paths.as_deref());
                self.sessions.remove_mut(&header.session);
                Ok(ReplyBody::Empty)
            }
            // A multi does not nest.
            TxnBody::Multi(_) | TxnBody::Unread { .. } => Err(ErrorCode::RuntimeInconsistency),
            body => run.node_operation(body),
        };
        match outcome {
            Ok(body) => (ErrorCode::Ok, body),
            Err(error) => (error, ReplyBody::Empty),
        }
    }
}

fn has_failed(operations: &[TxnBody]) -> bool {
    operations
        .iter()
        .any(|body| matches!(body, TxnBody::Error { .. }))
}

/// The result codes of a failed multi, none of whose operations was executed. The failed operation gets its error, those before it
/// get `Ok`, and those after it get `RuntimeInconsistency`.
fn failed_results(operations: &[TxnBody]) -> Vec<(ErrorCode, ReplyBody)> {
    let mut rest = ErrorCode::Ok;
    let mut code = |body: &TxnBody| match body {
        TxnBody::Error { code } => {
            if *code != 0 {
                rest = ErrorCode::RuntimeInconsistency;
            }
            error_code(*code)
        }
        _ => rest,
    };
    operations
        .iter()
        .map(|body| (code(body), ReplyBody::Empty))
        .collect()
}

fn error_code(code: i32) -> ErrorCode {
    ErrorCode::from_code(code).unwrap_or(ErrorCode::SystemError)
}
