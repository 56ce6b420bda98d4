//! The requests that a client sends to a server.

use std::sync::Arc;

use super::acl::Acl;
use super::members::MemberChange;
use super::txn::Data;
use super::watch::{WatchKind, WatchList, WatchMode};
use super::zxid::Zxid;

/// Kind of node a create asks for. ZooKeeper: `CreateMode`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CreateMode {
    /// A node that stays until it is deleted (`flags` is 0 on the wire).
    Persistent,
    /// A node that is deleted when its session ends (`flags` is 1).
    Ephemeral,
    /// A persistent node whose name gets a sequence number appended (`flags` is 2).
    PersistentSequential,
    /// An ephemeral node whose name gets a sequence number appended (`flags` is 3).
    EphemeralSequential,
    /// A node that the leader deletes once its last child is gone (`flags` is 4).
    Container,
    /// A persistent node with a time to live in milliseconds (`flags` is 5).
    Ttl(i64),
    /// A sequential node with a time to live in milliseconds (`flags` is 6).
    TtlSequential(i64),
    /// Any other flags. The server rejects them as bad arguments.
    Other(i32),
}

/// The op code of a create request. Clients send the one that matches the mode, but a server
/// accepts any combination. ZooKeeper: `ZooDefs.OpCode`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CreateOp {
    /// Op code 1: the reply contains only the path.
    Create,
    /// Op code 15: the reply also contains the stat.
    Create2,
    /// Op code 19, which creates a container node.
    Container,
    /// Op code 21, which carries a time to live in milliseconds regardless of the mode.
    Ttl(i64),
}

impl CreateMode {
    /// The mode with these flags on the wire; `ttl_ms` is used by the kinds that have one.
    pub const fn from_flags(flags: i32, ttl_ms: i64) -> Self {
        match flags {
            0 => Self::Persistent,
            1 => Self::Ephemeral,
            2 => Self::PersistentSequential,
            3 => Self::EphemeralSequential,
            4 => Self::Container,
            5 => Self::Ttl(ttl_ms),
            6 => Self::TtlSequential(ttl_ms),
            other => Self::Other(other),
        }
    }

    /// The op code that clients use for this mode.
    pub const fn op(self) -> CreateOp {
        match self {
            Self::Container => CreateOp::Container,
            Self::Ttl(ms) | Self::TtlSequential(ms) => CreateOp::Ttl(ms),
            _ => CreateOp::Create,
        }
    }

    /// True for the two ephemeral kinds.
    pub const fn is_ephemeral(self) -> bool {
        matches!(self, Self::Ephemeral | Self::EphemeralSequential)
    }

    /// True for the three sequential kinds.
    pub const fn is_sequential(self) -> bool {
        matches!(
            self,
            Self::PersistentSequential | Self::EphemeralSequential | Self::TtlSequential(_)
        )
    }
}

/// Whether a request that cannot be decoded consumes a zxid on the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Taken {
    /// The leader fails to decode the request before it assigns a zxid, so none is used.
    Nothing,
    /// The leader assigns a zxid first, and logs an error transaction with it.
    Logged,
    /// A zxid is assigned, but no transaction ever carries it.
    Lost,
}

/// A client's request, before it becomes a transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    Create {
        /// The node's path. For a sequential node, the server appends the sequence number to it.
        path: String,
        /// The node's data. Null (`None`) is different from empty data.
        data: Option<Data>,
        acl: Vec<Acl>,
        mode: CreateMode,
        /// The op code. A well-behaved client sends [`CreateMode::op`].
        op: CreateOp,
    },
    /// Deletes a node without children.
    Delete {
        path: String,
        /// Expected version; -1 for any.
        version: i32,
    },
    /// Replaces a node's data.
    SetData {
        path: String,
        data: Option<Data>,
        /// Expected version; -1 for any.
        version: i32,
    },
    /// Replaces a node's access control list.
    SetAcl {
        path: String,
        acl: Vec<Acl>,
        /// The expected version of the ACL (`aversion`), or -1 for any.
        version: i32,
    },
    /// Succeeds if the node has the given version. It is meant for use inside a multi; releases with the fix for
    /// ZOOKEEPER-2623 refuse it elsewhere.
    Check {
        path: String,
        /// Expected version; -1 for any.
        version: i32,
    },
    /// Operations that all succeed or all fail.
    Multi(Vec<Request>),
    CreateSession {
        /// Negotiated timeout in milliseconds.
        timeout_ms: i32,
    },
    /// Closes a session, either at the client's request or because the leader has expired it.
    CloseSession,
    /// The leader's own request to delete an unused container or an expired TTL node.
    DeleteContainer { path: String },
    /// A `reconfig` request that lists no changes. If it is accepted, the member list stays the same but gets a new version.
    Reconfig,
    /// A `reconfig` that changes the member list.
    ChangeMembers(Arc<MemberChange>),
    /// Reads data and stat.
    GetData {
        path: String,
        /// Leave a one-shot watch, if the node exists.
        watch: bool,
    },
    Exists {
        path: String,
        /// Leave a one-shot watch, whether or not the node exists.
        watch: bool,
    },
    /// Reads the names of the children and the stat.
    GetChildren {
        path: String,
        /// Leave a one-shot watch, if the node exists.
        watch: bool,
    },
    /// Reads the access control list and the stat.
    GetAcl { path: String },
    /// Counts all nodes below a path.
    GetAllChildrenNumber { path: String },
    /// Lists the ephemeral nodes of the caller's session.
    GetEphemerals {
        /// Only paths with this prefix are listed. A blank prefix or `/` matches all.
        prefix: String,
    },
    /// Several data or children reads, executed atomically.
    MultiRead(Vec<Request>),
    /// Sets a persistent watch.
    AddWatch {
        /// Path; the node may be missing.
        path: String,
        /// Whether the watch is recursive.
        mode: WatchMode,
    },
    /// Asks whether a watch of that kind is set.
    CheckWatches { path: String, kind: WatchKind },
    /// Removes the watches of that kind.
    RemoveWatches { path: String, kind: WatchKind },
    /// Restores watches on a new connection. Watches on nodes that changed after `seen` fire
    /// immediately.
    SetWatches {
        /// The last zxid that the client has seen.
        seen: Zxid,
        watches: Arc<WatchList>,
    },
    /// Authenticates an identity for the rest of the connection.
    Auth {
        /// The authentication scheme, such as `digest`.
        scheme: String,
        /// The credentials in the scheme's format, such as `user:password` for `digest`.
        auth: Vec<u8>,
    },
    /// Lists the identities of the connection.
    WhoAmI,
    /// A request whose body cannot be decoded, or lacks what its type needs.
    Malformed {
        /// Whether the request consumed a zxid.
        zxid: Taken,
    },
    /// A request of a type that no server knows.
    Unknown {
        /// The op code.
        op: i32,
    },
    /// Waits until the client's server has applied every transaction that the leader had committed when the request reached
    /// it.
    Sync {
        /// The path is sent but has no effect.
        path: String,
    },
    /// Keeps the session alive.
    Ping,
}

impl Request {
    /// True when it changes state and so must go to the leader and take a zxid.
    pub const fn is_write(&self) -> bool {
        matches!(
            self,
            Self::Create { .. }
                | Self::Delete { .. }
                | Self::SetData { .. }
                | Self::SetAcl { .. }
                | Self::Check { .. }
                | Self::Multi(_)
                | Self::CreateSession { .. }
                | Self::CloseSession
                | Self::DeleteContainer { .. }
                | Self::Reconfig
                | Self::ChangeMembers(_)
                | Self::Malformed {
                    zxid: Taken::Logged,
                }
        )
    }

    /// True for both forms of `reconfig`.
    pub const fn is_reconfig(&self) -> bool {
        matches!(self, Self::Reconfig | Self::ChangeMembers(_))
    }

    /// Builds a create request with the op code that clients use for `mode`.
    pub fn create(path: String, data: Option<Data>, acl: Vec<Acl>, mode: CreateMode) -> Self {
        Self::Create {
            path,
            data,
            acl,
            mode,
            op: mode.op(),
        }
    }

    /// The operation's name for display, such as `setData`.
    pub const fn word(&self) -> &'static str {
        match self {
            Self::Create { op, .. } => match op {
                CreateOp::Create => "create",
                CreateOp::Create2 => "create2",
                CreateOp::Container => "createContainer",
                CreateOp::Ttl(_) => "createTTL",
            },
            Self::Delete { .. } => "delete",
            Self::SetData { .. } => "setData",
            Self::SetAcl { .. } => "setACL",
            Self::Check { .. } => "check",
            Self::Multi(_) => "multi",
            Self::CreateSession { .. } => "createSession",
            Self::CloseSession => "closeSession",
            Self::DeleteContainer { .. } => "deleteContainer",
            Self::GetData { .. } => "getData",
            Self::Exists { .. } => "exists",
            Self::GetChildren { .. } => "getChildren",
            Self::GetAcl { .. } => "getACL",
            Self::GetAllChildrenNumber { .. } => "getAllChildrenNumber",
            Self::GetEphemerals { .. } => "getEphemerals",
            Self::MultiRead(_) => "multiRead",
            Self::AddWatch { .. } => "addWatch",
            Self::CheckWatches { .. } => "checkWatches",
            Self::RemoveWatches { .. } => "removeWatches",
            Self::SetWatches { .. } => "setWatches",
            Self::Auth { .. } => "auth",
            Self::WhoAmI => "whoAmI",
            Self::Reconfig | Self::ChangeMembers(_) => "reconfig",
            Self::Malformed { .. } => "malformed",
            Self::Unknown { .. } => "unknown",
            Self::Sync { .. } => "sync",
            Self::Ping => "ping",
        }
    }

    /// The request's path, if it has one.
    pub fn path(&self) -> Option<&str> {
        match self {
            Self::Create { path, .. }
            | Self::Delete { path, .. }
            | Self::SetData { path, .. }
            | Self::SetAcl { path, .. }
            | Self::Check { path, .. }
            | Self::DeleteContainer { path }
            | Self::GetData { path, .. }
            | Self::Exists { path, .. }
            | Self::GetChildren { path, .. }
            | Self::GetAcl { path }
            | Self::GetAllChildrenNumber { path }
            | Self::AddWatch { path, .. }
            | Self::CheckWatches { path, .. }
            | Self::RemoveWatches { path, .. }
            | Self::Sync { path } => Some(path),
            Self::Multi(_)
            | Self::CreateSession { .. }
            | Self::CloseSession
            | Self::Reconfig
            | Self::ChangeMembers(_)
            | Self::GetEphemerals { .. }
            | Self::MultiRead(_)
            | Self::SetWatches { .. }
            | Self::Auth { .. }
            | Self::WhoAmI
            | Self::Malformed { .. }
            | Self::Unknown { .. }
            | Self::Ping => None,
        }
    }
}
