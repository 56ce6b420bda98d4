//! Transactions: what is proposed, logged and applied.
//!
//! The leader turns a request into a transaction (`tree::prepare`). A transaction holds only absolute
//! values, so applying it is idempotent. Its encoding is the payload of a ZooKeeper log record; see
//! `storage::codec`.

use std::sync::Arc;

use super::acl::Acl;
use super::zxid::Zxid;
use crate::base::{Mix, SessionId};

/// The data of a znode, immutable and shared.
pub type Data = Arc<[u8]>;

/// The header of every transaction. ZooKeeper: `TxnHeader`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TxnHeader {
    /// The session that sent the request.
    pub session: SessionId,
    /// The client's request number.
    pub cxid: i32,
    pub zxid: Zxid,
    /// The leader's wall clock in milliseconds since 1970 when it was prepared.
    pub time_ms: i64,
}

impl TxnHeader {
    /// Identifies the originating request by session and cxid.
    pub const fn request(&self) -> (SessionId, i32) {
        (self.session, self.cxid)
    }
}

/// What a transaction does. The op code is the type number in a log record's header. ZooKeeper: the `*Txn` records.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum TxnBody {
    /// Creates a znode (op code 1 or 15).
    Create {
        /// Full path, sequence suffix included.
        path: String,
        /// The node's data. Null (`None`) is different from empty data.
        data: Option<Data>,
        acl: Vec<Acl>,
        /// If true, the session in the header owns the node.
        ephemeral: bool,
        /// The parent's stored cversion (its count of child creations) after the create. Logs of very old servers have -1,
        /// which means that the count is to be incremented.
        parent_cversion: i32,
        /// True for op code 15 (`create2`, whose reply carries a stat), false for op code 1. The encoding is otherwise the
        /// same.
        create2: bool,
    },
    /// Creates a znode with a time to live (op code 21).
    CreateTtl {
        path: String,
        data: Option<Data>,
        acl: Vec<Acl>,
        /// The parent's stored cversion (its count of child creations) after the create.
        parent_cversion: i32,
        /// Time to live in milliseconds.
        ttl_ms: i64,
    },
    /// Creates a container znode (op code 19).
    CreateContainer {
        path: String,
        data: Option<Data>,
        acl: Vec<Acl>,
        /// The parent's stored cversion (its count of child creations) after the create.
        parent_cversion: i32,
    },
    /// Deletes a znode (op code 2).
    Delete { path: String },
    /// The leader deletes an unused container or an expired TTL node (op code 20).
    DeleteContainer { path: String },
    /// Replaces a znode's data (op code 5).
    SetData {
        path: String,
        data: Option<Data>,
        /// The version after the change.
        version: i32,
    },
    /// Installs a new member list, which is stored as a znode's data (op code 16).
    Reconfig {
        /// Full path, always `/zookeeper/config`.
        path: String,
        data: Option<Data>,
        /// The znode's version after the change. The leader always writes -1, because the member list carries its own
        /// version.
        version: i32,
    },
    /// Replaces a znode's ACL (op code 7).
    SetAcl {
        path: String,
        acl: Vec<Acl>,
        /// The ACL version after the change.
        version: i32,
    },
    /// Opens a session (op code -10).
    CreateSession {
        /// Negotiated timeout in milliseconds.
        timeout_ms: i32,
    },
    /// Ends a session, whether its client closed it or it expired (op code -11).
    CloseSession {
        /// The ephemeral nodes that are deleted with the session; `None` in logs before 3.6.
        paths: Option<Vec<String>>,
    },
    /// Checks a znode's version (op code 13). Outside a multi, only servers without the fix for ZOOKEEPER-2623 accept it.
    Check {
        path: String,
        /// The znode's version plus one, as if the znode had been changed. The leader does the check when it prepares the
        /// transaction, so applying it ignores this value.
        version: i32,
    },
    /// Several operations that are applied atomically (op code 14).
    Multi(Vec<TxnBody>),
    /// An operation of a multi that cannot be decoded, because its type is not allowed in a multi or
    /// its bytes do not match its type. Servers notice this only when they apply the multi, and then
    /// skip this operation and all later ones.
    Unread {
        /// The transaction type.
        code: i32,
        /// The operation's undecoded bytes, or `None` if they are null in the log. A server that tries to apply a null
        /// operation exits.
        bytes: Option<Arc<[u8]>>,
    },
    /// A write that failed (op code -1). It still takes a zxid.
    Error {
        /// The code, see [`super::ErrorCode`].
        code: i32,
    },
}

impl TxnBody {
    /// The op code in the log record's header.
    pub const fn type_code(&self) -> i32 {
        match self {
            Self::Create { create2: false, .. } => 1,
            Self::Create { create2: true, .. } => 15,
            Self::CreateTtl { .. } => 21,
            Self::CreateContainer { .. } => 19,
            Self::Delete { .. } => 2,
            Self::DeleteContainer { .. } => 20,
            Self::SetData { .. } => 5,
            Self::Reconfig { .. } => 16,
            Self::SetAcl { .. } => 7,
            Self::CreateSession { .. } => -10,
            Self::CloseSession { .. } => -11,
            Self::Check { .. } => 13,
            Self::Multi(_) => 14,
            Self::Unread { code, .. } => *code,
            Self::Error { .. } => -1,
        }
    }

    /// The transaction's path, if it has one.
    pub fn path(&self) -> Option<&str> {
        match self {
            Self::Create { path, .. }
            | Self::CreateTtl { path, .. }
            | Self::CreateContainer { path, .. }
            | Self::Delete { path }
            | Self::DeleteContainer { path }
            | Self::SetData { path, .. }
            | Self::Reconfig { path, .. }
            | Self::SetAcl { path, .. }
            | Self::Check { path, .. } => Some(path),
            Self::CreateSession { .. }
            | Self::CloseSession { .. }
            | Self::Multi(_)
            | Self::Unread { .. }
            | Self::Error { .. } => None,
        }
    }

    /// The data that it writes to a znode. `None` means that this type writes no data, and `Some(None)` that it writes null.
    pub const fn data(&self) -> Option<&Option<Data>> {
        match self {
            Self::Create { data, .. }
            | Self::CreateTtl { data, .. }
            | Self::CreateContainer { data, .. }
            | Self::SetData { data, .. }
            | Self::Reconfig { data, .. } => Some(data),
            _ => None,
        }
    }

    /// All paths that it refers to, including those of a multi's operations and a closed session's
    /// ephemeral nodes.
    pub fn paths(&self) -> Vec<&str> {
        match self {
            Self::Multi(parts) => parts.iter().flat_map(Self::paths).collect(),
            Self::CloseSession { paths } => paths.iter().flatten().map(String::as_str).collect(),
            body => body.path().into_iter().collect(),
        }
    }

    /// Whether the request was refused, so that applying it changes no znode. A failed multi still lists the operations before the
    /// one that failed.
    pub fn is_error(&self) -> bool {
        match self {
            Self::Multi(parts) => parts.iter().any(Self::is_error),
            _ => matches!(self, Self::Error { .. }),
        }
    }

    /// True if it opens or closes a session.
    pub const fn is_of_session(&self) -> bool {
        matches!(self, Self::CreateSession { .. } | Self::CloseSession { .. })
    }

    /// The operation's name for display, such as `create` or `setData`.
    pub const fn word(&self) -> &'static str {
        match self {
            Self::Create { .. } => "create",
            Self::CreateTtl { .. } => "createTTL",
            Self::CreateContainer { .. } => "createContainer",
            Self::Delete { .. } => "delete",
            Self::DeleteContainer { .. } => "deleteContainer",
            Self::SetData { .. } => "setData",
            Self::Reconfig { .. } => "reconfig",
            Self::SetAcl { .. } => "setACL",
            Self::CreateSession { .. } => "createSession",
            Self::CloseSession { .. } => "closeSession",
            Self::Check { .. } => "check",
            Self::Multi(_) => "multi",
            Self::Unread { .. } => "unread",
            Self::Error { .. } => "error",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Txn {
    pub header: TxnHeader,
    pub body: TxnBody,
    /// The digest of the leader's tree after this transaction, computed with version 2 of ZooKeeper's digest algorithm. Error
    /// transactions have none.
    pub digest: Option<i64>,
}

/// A transaction together with the payload bytes of its log record.
///
/// The bytes are produced once, by the leader or by the log reader, and never re-encoded. A PROPOSAL
/// therefore carries exactly what the log holds.
#[derive(Debug, PartialEq, Eq)]
pub struct Record {
    pub txn: Txn,
    /// Header, body and digest as in the log.
    pub payload: Arc<[u8]>,
    /// A hash of the payload, so that the simulator can compare records cheaply.
    pub hash: u64,
}

impl Record {
    /// A record of `txn`, whose encoding is `payload`.
    pub fn new(txn: Txn, payload: Arc<[u8]>) -> Arc<Self> {
        let hash = Mix::new().bytes(&payload).value();
        Arc::new(Self { txn, payload, hash })
    }

    pub fn zxid(&self) -> Zxid {
        self.txn.header.zxid
    }
}
