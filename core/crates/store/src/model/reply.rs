//! The replies that a server sends to a client.

use super::acl::Acl;
use super::error::ErrorCode;
use super::txn::Data;
use super::zxid::Zxid;

/// A node's statistics as a client sees them. ZooKeeper: `Stat`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stat {
    /// The zxid that created the node.
    pub czxid: Zxid,
    /// The zxid that last changed the data.
    pub mzxid: Zxid,
    /// The creation time on the leader's clock, in milliseconds since 1970.
    pub ctime: i64,
    /// The time of the last data change, in milliseconds since 1970.
    pub mtime: i64,
    /// The number of changes to the data.
    pub version: i32,
    /// The number of creations and deletions of children. A server stores only the number of creations, and computes this value as
    /// `2 * creations - current children`.
    pub cversion: i32,
    /// The number of changes to the ACL.
    pub aversion: i32,
    /// The id of the session that owns the node if it is ephemeral, or 0.
    pub ephemeral_owner: i64,
    /// The length of the node's data in bytes.
    pub data_length: i32,
    pub num_children: i32,
    /// Zxid of the last create or delete of a child.
    pub pzxid: Zxid,
}

/// The body of a reply. A failed request has none, except a multi, which lists the result of each operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ReplyBody {
    /// The reply consists only of its header.
    Empty,
    /// The path and stat of the node that was created. On the wire, a plain `create` returns only the path, and `create2`
    /// both.
    Created {
        /// Full path, sequence suffix included.
        path: String,
        stat: Stat,
    },
    Stat(Stat),
    Data {
        data: Option<Data>,
        stat: Stat,
    },
    /// Names of children in order, and the stat.
    Children {
        /// In sorted order.
        names: Vec<String>,
        /// The parent's stat.
        stat: Stat,
    },
    /// Access control list and stat.
    Acl {
        /// The ACL. Digests are masked unless the caller has the ADMIN permission.
        list: Vec<Acl>,
        stat: Stat,
    },
    /// The reply to `getEphemerals`: the paths of the session's ephemeral nodes, sorted.
    Paths(Vec<String>),
    /// The reply to `getAllChildrenNumber`: the number of nodes below the path.
    Number(i32),
    /// The connection's identities as scheme and name, without secrets.
    Identities(Vec<(String, String)>),
    /// One result per operation: its code and, on success, its body.
    Multi(Vec<(ErrorCode, ReplyBody)>),
    /// The session that was created.
    Session {
        /// Its timeout in milliseconds.
        timeout_ms: i32,
    },
}

/// A reply on the wire. ZooKeeper: `ReplyHeader` and the response record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// The last zxid that the answering server had applied.
    pub zxid: Zxid,
    pub error: ErrorCode,
    pub body: ReplyBody,
}

impl Reply {
    /// The overall result of the request. A failed multi reports its error in the list of results, not
    /// in the header. The reads of a multi-read succeed or fail individually.
    pub fn outcome(&self) -> ErrorCode {
        let ReplyBody::Multi(results) = &self.body else {
            return self.error;
        };
        if results.iter().any(|(_, body)| *body != ReplyBody::Empty) {
            return self.error;
        }
        let failed =
            |code: &ErrorCode| !matches!(code, ErrorCode::Ok | ErrorCode::RuntimeInconsistency);
        let mut codes = results.iter().map(|(code, _)| *code);
        codes.find(failed).unwrap_or(self.error)
    }
}
