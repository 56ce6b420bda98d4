//! One node of the tree: data, statistics, names of children.
//!
//! In ZooKeeper: `DataNode`, `StatPersisted`, `EphemeralType`.

use super::acl::AclId;
use super::children::Children;
use super::digest;
use crate::base::SessionId;
use crate::model::txn::Data;
use crate::model::{Stat, Zxid};

/// The stored statistics of a node. ZooKeeper: `StatPersisted`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeStat {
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
    /// The number of children ever created. The `cversion` that clients see counts deletions too: it is twice this number,
    /// minus the current number of children.
    pub cversion: i32,
    /// The number of changes to the ACL.
    pub aversion: i32,
    /// The encoded [`NodeOwner`].
    pub ephemeral_owner: i64,
    /// Zxid of the last create or delete of a child.
    pub pzxid: Zxid,
}

impl NodeStat {
    /// The statistics of a node that is created now.
    pub(crate) fn created(zxid: Zxid, time_ms: i64, owner: NodeOwner) -> Self {
        Self {
            czxid: zxid,
            mzxid: zxid,
            ctime: time_ms,
            mtime: time_ms,
            version: 0,
            cversion: 0,
            aversion: 0,
            ephemeral_owner: owner.encode(),
            pzxid: zxid,
        }
    }

    pub fn owner(&self) -> NodeOwner {
        NodeOwner::decode(self.ephemeral_owner)
    }
}

/// What determines the lifetime of a znode. ZooKeeper stores it in `ephemeralOwner`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NodeOwner {
    /// A persistent znode, which stays until it is deleted.
    Nobody,
    /// An ephemeral znode, which is deleted when its session ends.
    Session(SessionId),
    /// A container, which may be deleted after its last child is removed.
    Container,
    /// A TTL node, which may be deleted once it has no children and has not changed for this many milliseconds.
    Ttl(i64),
}

const CONTAINER: i64 = i64::MIN;
const EXTENDED: i64 = 0xFF << 56;
/// The top 24 bits of `ephemeralOwner`. For a TTL node they hold the marker `0xFF` and the type number 0, and the other 40 bits
/// hold the TTL.
const TTL_MASK: i64 = !NodeOwner::TTL_MAX_MS;

impl NodeOwner {
    /// The longest time to live in milliseconds.
    pub(crate) const TTL_MAX_MS: i64 = (1 << 40) - 1;

    /// Decodes a stored `ephemeralOwner`.
    pub(crate) const fn decode(owner: i64) -> Self {
        match owner {
            0 => Self::Nobody,
            CONTAINER => Self::Container,
            _ if owner & TTL_MASK == EXTENDED => Self::Ttl(owner & Self::TTL_MAX_MS),
            _ => Self::Session(SessionId(owner)),
        }
    }

    /// True if `owner` has the `0xFF` marker of an extended node type, but a type number other than TTL's. In ZooKeeper:
    /// `EphemeralType.get`.
    pub const fn is_unknown(owner: i64) -> bool {
        owner & EXTENDED == EXTENDED && owner & TTL_MASK != EXTENDED
    }

    /// The number that is stored as `ephemeralOwner`.
    pub(crate) const fn encode(self) -> i64 {
        match self {
            Self::Nobody => 0,
            Self::Session(session) => session.0,
            Self::Container => CONTAINER,
            Self::Ttl(ms) => EXTENDED | ms,
        }
    }
}

/// A node of the tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Znode {
    /// The node's data. Null (`None`) is different from empty data.
    pub data: Option<Data>,
    /// The id of its ACL in the tree's table.
    pub acl: AclId,
    pub stat: NodeStat,
    pub children: Children,
    /// Its contribution to the tree's digest. The tree keeps it up to date.
    pub(super) digest: u32,
}

impl Znode {
    /// A node without children.
    pub fn new(data: Option<Data>, acl: AclId, stat: NodeStat) -> Self {
        Self {
            data,
            acl,
            stat,
            children: Children::default(),
            digest: 0,
        }
    }

    /// Its contribution to the tree's digest.
    pub const fn digest(&self) -> u32 {
        self.digest
    }

    /// The statistics as a client sees them.
    pub fn client_stat(&self) -> Stat {
        let (length, children) = (self.data_length(), self.children.len());
        client_stat(&self.stat, length, children)
    }

    /// The length of its data, or 0 if that is null.
    pub fn data_length(&self) -> usize {
        self.data.as_ref().map_or(0, |data| data.len())
    }

    /// Compares two nodes, ignoring their ACLs.
    pub(super) fn agrees_with(&self, other: &Self) -> bool {
        self.stat == other.stat && self.data == other.data && self.children == other.children
    }

    /// Recomputes the node's digest, which includes its path.
    pub(super) fn refresh_digest(&mut self, path: &str) {
        self.digest = digest::of_node(path, self.data.as_deref(), &self.stat);
    }
}

/// Converts a stored stat to the form that clients see.
pub(super) fn client_stat(stat: &NodeStat, data_length: usize, children: usize) -> Stat {
    let session = match stat.owner() {
        NodeOwner::Session(session) => session.0,
        NodeOwner::Nobody | NodeOwner::Container | NodeOwner::Ttl(_) => 0,
    };
    let num_children = children as i32;
    Stat {
        czxid: stat.czxid,
        mzxid: stat.mzxid,
        ctime: stat.ctime,
        mtime: stat.mtime,
        version: stat.version,
        cversion: stat.cversion.wrapping_mul(2).wrapping_sub(num_children),
        aversion: stat.aversion,
        ephemeral_owner: session,
        data_length: data_length as i32,
        num_children,
        pzxid: stat.pzxid,
    }
}
