//! A server's database: the tree, the sessions, and the zxid of the last transaction that it has applied.
//!
//! In ZooKeeper: `ZKDatabase`.

use std::sync::Arc;

use rpds::RedBlackTreeMapSync;

use super::data_tree::DataTree;
use super::path;
use super::znode::NodeOwner;
use crate::base::SessionId;
use crate::model::{Members, Zxid};

/// The state that transactions modify. Cloning it copies only a few pointers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Database {
    pub tree: DataTree,
    /// Global sessions and their timeouts in milliseconds.
    pub sessions: RedBlackTreeMapSync<SessionId, i32>,
    /// The last transaction that was applied.
    pub last_zxid: Zxid,
}

impl Default for Database {
    fn default() -> Self {
        Self::new()
    }
}

impl Database {
    /// The database of a new server.
    pub fn new() -> Self {
        Self::with_tree(DataTree::new())
    }

    /// A database without any node, to be filled from a snapshot.
    pub fn empty() -> Self {
        Self::with_tree(DataTree::empty())
    }

    /// Deletes the ephemeral nodes whose session is not in the session table, as a server does after it has loaded its data from
    /// disk. No transaction is created. In each parent's stat, only the pzxid changes.
    pub fn drop_orphan_ephemerals(&mut self) {
        let dead: Vec<SessionId> = self
            .tree
            .owners()
            .filter(|session| !self.sessions.contains_key(session))
            .collect();
        for session in dead {
            self.kill(session);
        }
    }

    /// Ends all sessions and deletes their ephemeral nodes. No transaction is created.
    pub fn drop_sessions(&mut self) {
        self.sessions = RedBlackTreeMapSync::new_sync();
        self.drop_orphan_ephemerals();
    }

    /// Deletes all TTL nodes and the ephemerals of unknown sessions, as a server does that starts with
    /// `zookeeper.extendedTypesEnabled=false` (ZooKeeper's default). That server reads the TTL in `ephemeralOwner` as the id of
    /// an unknown session.
    pub fn drop_extended_types(&mut self) {
        let is_ttl = |path: &&Arc<str>| {
            let node = self.tree.node(path);
            node.is_some_and(|node| matches!(node.stat.owner(), NodeOwner::Ttl(_)))
        };
        let lost: Vec<Arc<str>> = self.tree.reapable().filter(is_ttl).cloned().collect();
        self.remove(&lost);
        self.drop_orphan_ephemerals();
    }

    /// Writes a server's own member list into `/zookeeper/config`, without a transaction. ZooKeeper:
    /// `ZKDatabase.initConfigInZKDatabase`.
    pub fn show_members(&mut self, members: &Members) {
        self.tree.change(path::CONFIG, |node| {
            node.data = Some(members.text().as_bytes().into());
            node.stat.mzxid = members.version;
            node.stat.version = -1;
        });
    }

    fn with_tree(tree: DataTree) -> Self {
        Self {
            tree,
            sessions: RedBlackTreeMapSync::new_sync(),
            last_zxid: Zxid::ZERO,
        }
    }
}
