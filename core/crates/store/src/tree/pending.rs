//! The changes that the leader has prepared but not yet applied.
//!
//! They are kept in a queue, with an index of the newest change to each path. A lookup checks that
//! index first and falls back to the applied tree.
//!
//! In ZooKeeper: `ZooKeeperServer.outstandingChanges`, `ChangeRecord`.

use std::sync::Arc;

use super::data_tree::DataTree;
use super::digest;
use super::path;
use super::znode::NodeStat;
use crate::base::{Ordered, Queue};
use crate::model::txn::Data;
use crate::model::{Acl, Zxid};

/// A node's state after the pending changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct FutureNode {
    pub(super) stat: NodeStat,
    pub(super) data: Option<Data>,
    /// The node's ACL, or `None` if the tree's ACL table lacks it.
    pub(super) acl: Option<Arc<[Acl]>>,
    pub(super) children: i32,
}

/// A change that is prepared but not yet applied.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct ChangeRecord {
    zxid: Zxid,
    path: Arc<str>,
    /// `None` if the change deletes the node.
    node: Option<FutureNode>,
    node_digest: u32,
    /// The digest of the tree after this change.
    tree_digest: i64,
}

/// All changes that are prepared but not yet applied.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Pending {
    queue: Queue<Arc<ChangeRecord>>,
    newest: Ordered<Arc<str>, Arc<ChangeRecord>>,
}

/// An undo log for `Pending`. Each entry, oldest first, is the path of an added change and the previous pending change to that
/// path, if any.
#[derive(Debug, Default)]
pub(super) struct Undo(Vec<(Arc<str>, Option<Arc<ChangeRecord>>)>);

impl Pending {
    /// The node as it will be when everything prepared is applied, or `None` if it will not exist then.
    pub(super) fn node(&self, tree: &DataTree, path: &str) -> Option<FutureNode> {
        if let Some(record) = self.newest.get(path::normal(path)) {
            return record.node.clone();
        }
        tree.node(path).map(|node| FutureNode {
            stat: node.stat,
            data: node.data.clone(),
            acl: tree.acl_of(node).cloned(),
            children: node.children.len() as i32,
        })
    }

    /// The digest of the tree when everything prepared is applied.
    pub(super) fn digest(&self, tree: &DataTree) -> i64 {
        match self.queue.back() {
            Some(record) => record.tree_digest,
            None => tree.digest(),
        }
    }

    pub(super) fn add(
        &mut self,
        tree: &DataTree,
        zxid: Zxid,
        path: &str,
        node: Option<FutureNode>,
        undo: &mut Undo,
    ) {
        let path = path::normal(path);
        let before = match self.newest.get(path) {
            Some(record) => record.node_digest,
            None => tree.node(path).map_or(0, |node| node.digest()),
        };
        let node_digest = node.as_ref().map_or(0, |node| {
            digest::of_node(path, node.data.as_deref(), &node.stat)
        });
        let tree_digest = self
            .digest(tree)
            .wrapping_add(i64::from(node_digest) - i64::from(before));
        let record = Arc::new(ChangeRecord {
            zxid,
            path: path.into(),
            node,
            node_digest,
            tree_digest,
        });
        let replaced = self.newest.insert(record.path.clone(), record.clone());
        undo.0.push((record.path.clone(), replaced));
        self.queue.push_back(record);
    }

    /// Undoes changes, which must be the most recently added ones.
    pub(super) fn roll_back(&mut self, undo: Undo) {
        for (path, replaced) in undo.0.into_iter().rev() {
            self.queue.pop_back();
            match replaced {
                Some(record) => self.newest.insert(path, record),
                None => self.newest.remove(&path),
            };
        }
    }

    /// Drops the changes up to the zxid `applied`, which the tree now contains.
    pub(super) fn prune(&mut self, applied: Zxid) {
        while let Some(record) = self.queue.pop_front_if(|record| record.zxid <= applied) {
            if let Some(newest) = self.newest.get(&record.path)
                && Arc::ptr_eq(newest, &record)
            {
                self.newest.remove(&record.path);
            }
        }
    }

    /// The path of every pending change in order, with the node's `ephemeralOwner`, or `None` for a
    /// delete.
    pub(super) fn owners(&self) -> impl Iterator<Item = (&Arc<str>, Option<i64>)> {
        self.queue.iter().map(|record| {
            let owner = record.node.as_ref().map(|node| node.stat.ephemeral_owner);
            (&record.path, owner)
        })
    }

    pub(super) fn len(&self) -> usize {
        self.queue.len()
    }
}
