//! Turns requests into transactions on the leader.
//!
//! Many requests are in flight at once, so each is validated against the tree as it will be after
//! all earlier ones are applied. `pending` tracks that state. A failed request becomes an error
//! transaction, which takes a zxid and is logged like any other. A failed multi stays a multi: the
//! operations before the failure are unchanged, the failed one becomes an error with its code, and
//! later ones become `RuntimeInconsistency` errors. A server that finds an error in a multi applies
//! none of it.
//!
//! One deliberate difference: ZooKeeper knows the root as both `/` and the empty path, and keeps a change record for each. It may
//! therefore compute a wrong digest for a write to `/` that follows a create of a top-level node. Here the root has one name.
//!
//! # Order of the checks
//!
//! The first check that fails determines the error code. Words in capitals are ACL permissions.
//!
//! - create: valid TTL, session, path has a slash and no NUL, valid ACL, parent exists, CREATE on the parent, valid path
//!   (including any sequence number), node does not exist, parent is not ephemeral.
//! - delete: session, not a system node, path has a slash and no NUL, parent exists, DELETE on the **parent**, node exists,
//!   version matches, no children.
//! - setData: session, valid path, node exists, WRITE, version matches.
//! - setACL: session, valid path, valid ACL, node exists, ADMIN, aversion matches.
//! - check: session, valid path, node exists, READ, version matches.
//!
//! In ZooKeeper: `PrepRequestProcessor`.

mod nodes;
mod sessions;

use litemap::LiteMap;

use self::sessions::SessionFuture;
use super::auth::{self, AuthId};
use super::data_tree::DataTree;
use super::database::Database;
use super::pending::{FutureNode, Pending, Undo};
use super::rules::TreeRules;
use crate::base::SessionId;
use crate::model::request::{CreateMode, CreateOp};
use crate::model::txn::Data;
use crate::model::{Acl, ErrorCode, Members, Request, Txn, TxnBody, TxnHeader, Zxid};

/// The origin of a request, and the zxid with which it will be proposed.
#[derive(Clone, Copy, Debug)]
pub struct PrepContext<'a> {
    /// The requesting session. For `CreateSession`, this is the new session.
    pub session: SessionId,
    /// The client's request number.
    pub cxid: i32,
    /// The zxid that the transaction will get.
    pub zxid: Zxid,
    /// The leader's wall clock in milliseconds since 1970.
    pub time_ms: i64,
    /// The connection's authenticated identities.
    pub ids: &'a [AuthId],
    /// Nodes with a time to live are allowed (`extendedTypesEnabled`).
    pub ttl_allowed: bool,
    /// Hard limits of quotas are enforced.
    pub enforce_quota: bool,
    /// The session tracker's error for this request, if any, such as `SessionMoved`.
    pub refused: Option<ErrorCode>,
    /// The behaviour of the simulated release.
    pub rules: TreeRules,
}

/// Turns write requests into transactions on the leader, and tracks the node and session changes that are not applied yet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Prep {
    pending: Pending,
    sessions: LiteMap<SessionId, SessionFuture>,
    local_sessions: bool,
}

impl Prep {
    pub fn new() -> Self {
        Self::default()
    }

    /// Accepts writes of sessions that the database does not list, unless [`PrepContext::refused`] says otherwise.
    pub fn allow_local_sessions(&mut self) {
        self.local_sessions = true;
    }

    /// Turns a write request into a transaction. A request that fails becomes an error transaction.
    pub fn prepare(&mut self, db: &Database, ctx: PrepContext<'_>, request: &Request) -> Txn {
        assert!(request.is_write(), "{} needs no zxid", request.word());
        let mut work = Preparation {
            prep: self,
            db,
            ctx,
            undo: Undo::default(),
        };
        let body = match request {
            Request::Multi(operations) => work.multi(operations),
            // A `check` outside a multi would be logged as a transaction that ZooKeeper cannot decode (ZOOKEEPER-2623).
            Request::Check { .. } if ctx.rules.refuse_bare_check => Err(ErrorCode::Unimplemented),
            _ => work.operation(request),
        };
        self.finish(db, ctx, body)
    }

    /// Prepares the transaction of a `reconfig`. `checked` is the new member list, or the error with which the leader refuses it.
    /// The permission to write `/zookeeper/config` is checked last, as in ZooKeeper.
    pub fn prepare_reconfig(
        &mut self,
        db: &Database,
        ctx: PrepContext<'_>,
        checked: Result<&Members, ErrorCode>,
    ) -> Txn {
        let mut work = Preparation {
            prep: self,
            db,
            ctx,
            undo: Undo::default(),
        };
        let body = work.reconfig(checked);
        self.finish(db, ctx, body)
    }

    fn finish(&self, db: &Database, ctx: PrepContext<'_>, body: Result<TxnBody, ErrorCode>) -> Txn {
        let body = body.unwrap_or_else(error_body);
        let digest = match body {
            TxnBody::Error { .. } => None,
            _ => Some(self.pending.digest(&db.tree)),
        };
        Txn {
            header: TxnHeader {
                session: ctx.session,
                cxid: ctx.cxid,
                zxid: ctx.zxid,
                time_ms: ctx.time_ms,
            },
            body,
            digest,
        }
    }

    /// Drops the pending changes up to `applied`.
    pub fn prune(&mut self, applied: Zxid) {
        self.pending.prune(applied);
        self.sessions.retain(|_, future| match future {
            SessionFuture::Open(zxid) | SessionFuture::Closing(zxid) => *zxid > applied,
        });
    }

    /// The number of prepared changes to nodes that wait to be applied. One transaction can make several: a create changes
    /// both the node and its parent.
    pub fn len(&self) -> usize {
        self.pending.len()
    }

    /// True when no prepared change to a node waits to be applied. Changes to sessions do not count.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

/// One request under preparation.
struct Preparation<'a> {
    prep: &'a mut Prep,
    db: &'a Database,
    ctx: PrepContext<'a>,
    undo: Undo,
}

impl Preparation<'_> {
    fn multi(&mut self, operations: &[Request]) -> Result<TxnBody, ErrorCode> {
        if !operations.iter().all(is_legal_in_multi) {
            return Err(ErrorCode::MarshallingError);
        }
        let mut bodies = Vec::with_capacity(operations.len());
        for operation in operations {
            match self.operation_of_multi(operation) {
                Ok(body) => bodies.push(body),
                // This error fails the whole request, not just one operation.
                Err(ErrorCode::MarshallingError) => {
                    self.take_back();
                    return Err(ErrorCode::MarshallingError);
                }
                Err(error) => {
                    self.take_back();
                    bodies.push(error_body(error));
                    let rest = error_body(ErrorCode::RuntimeInconsistency);
                    bodies.resize(operations.len(), rest);
                    break;
                }
            }
        }
        Ok(TxnBody::Multi(bodies))
    }

    /// Prepares one operation of a multi. Releases before 3.9 treat a `create2` as a plain create
    /// here.
    fn operation_of_multi(&mut self, operation: &Request) -> Result<TxnBody, ErrorCode> {
        match operation {
            Request::Create {
                path,
                data,
                acl,
                mode,
                op: CreateOp::Create2,
            } if !self.ctx.rules.multi_keeps_create2 => {
                self.create_of_multi(path, data, acl, (*mode, CreateOp::Create))
            }
            Request::Create {
                path,
                data,
                acl,
                mode,
                op,
            } => self.create_of_multi(path, data, acl, (*mode, *op)),
            _ => self.operation(operation),
        }
    }

    /// Prepares a create in a multi. It fails if the mode needs a TTL but the op code does not
    /// carry one.
    fn create_of_multi(
        &mut self,
        path: &str,
        data: &Option<Data>,
        acl: &[Acl],
        (mode, op): (CreateMode, CreateOp),
    ) -> Result<TxnBody, ErrorCode> {
        match (mode, op) {
            (_, CreateOp::Ttl(_)) => self.create(path, data, acl, (mode, op)),
            (CreateMode::Ttl(_) | CreateMode::TtlSequential(_), _) => {
                Err(ErrorCode::MarshallingError)
            }
            _ => self.create(path, data, acl, (mode, op)),
        }
    }

    fn take_back(&mut self) {
        let undo = std::mem::take(&mut self.undo);
        self.prep.pending.roll_back(undo);
    }

    fn operation(&mut self, request: &Request) -> Result<TxnBody, ErrorCode> {
        match request {
            Request::Create {
                path,
                data,
                acl,
                mode,
                op,
            } => self.create(path, data, acl, (*mode, *op)),
            Request::Delete { path, version } => self.delete(path, *version),
            Request::SetData {
                path,
                data,
                version,
            } => self.set_data(path, data, *version),
            Request::SetAcl { path, acl, version } => self.set_acl(path, acl, *version),
            Request::Check { path, version } => self.check(path, *version),
            Request::CreateSession { timeout_ms } => Ok(self.create_session(*timeout_ms)),
            Request::CloseSession => Ok(self.close_session()),
            Request::DeleteContainer { path } => self.delete_container(path),
            // If reconfiguration is enabled, the leader calls `prepare_reconfig` and does not get here.
            Request::Reconfig | Request::ChangeMembers(_) => Err(ErrorCode::ReconfigDisabled),
            Request::Malformed { .. } => Err(ErrorCode::MarshallingError),
            _ => Err(ErrorCode::Unimplemented),
        }
    }

    fn permit(&self, node: &FutureNode, perm: i32) -> Result<(), ErrorCode> {
        let list = node.acl.as_ref().ok_or(ErrorCode::MarshallingError)?;
        auth::check(list, perm, self.ctx.ids)
    }

    fn node(&self, path: &str) -> Result<FutureNode, ErrorCode> {
        let node = self.prep.pending.node(self.tree(), path);
        node.ok_or(ErrorCode::NoNode)
    }

    fn add(&mut self, path: &str, node: Option<FutureNode>) {
        let (tree, zxid) = (&self.db.tree, self.ctx.zxid);
        self.prep
            .pending
            .add(tree, zxid, path, node, &mut self.undo);
    }

    fn tree(&self) -> &DataTree {
        &self.db.tree
    }
}

const fn is_legal_in_multi(request: &Request) -> bool {
    matches!(
        request,
        Request::Create { .. }
            | Request::Delete { .. }
            | Request::SetData { .. }
            | Request::Check { .. }
    )
}

const fn error_body(error: ErrorCode) -> TxnBody {
    TxnBody::Error { code: error.code() }
}
