//! Finds the writes that one directory has and the leader lacks.
//!
//! A difference between their trees is not always a loss, because the directory may lag behind. Equal trees do not rule one out,
//! because a znode may have been created and deleted again. So the directory's log is compared with the leader's history first.
//! Where logs were purged, the stats of the znodes often show the same.
//!
//! Ephemeral znodes are left out, because they end with their sessions anyway.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use zablab_core::model::{Txn, TxnBody, Zxid};
use zablab_core::tree::{DataTree, NodeOwner, NodeStat, Znode, path};

use super::history::{History, TxnId};

/// What became of a znode.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum LossKind {
    /// The write that created it is lost.
    Znode,
    /// It has lost its last value.
    Value,
    /// It has lost its last access control list.
    Acl,
    /// The write that deleted it is lost.
    Delete,
    /// A write that created or deleted one of its children is lost, and no log tells which child.
    Children,
    /// It is gone, and may have been deleted.
    Unknown,
}

/// For each kind of loss and path, the earliest transaction that is known to be lost. The stats name none for a delete or an ACL.
pub type MissingWrites = BTreeMap<(LossKind, String), Option<TxnId>>;

/// One side of the comparison.
#[derive(Clone, Copy)]
pub struct Replica<'a> {
    pub tree: &'a DataTree,
    pub history: &'a History,
}

struct Comparison<'a> {
    then: Replica<'a>,
    now: Replica<'a>,
    last_shared: Zxid,
    found: MissingWrites,
}

/// The writes of `then`, which has logged `log`, that `now` lacks.
pub fn writes(
    then: Replica<'_>,
    log: impl Iterator<Item = Txn>,
    now: Replica<'_>,
) -> MissingWrites {
    let last_shared = then.history.last_shared(now.history);
    let mut comparison = Comparison {
        then,
        now,
        last_shared,
        found: MissingWrites::new(),
    };
    comparison.check_log(log);
    comparison.check_old_znodes();
    comparison.check_new_znodes();
    comparison.check_parents();
    comparison.found
}

impl Comparison<'_> {
    fn add(&mut self, kind: LossKind, path: &str, txn: Option<TxnId>) {
        self.found.entry((kind, path.to_owned())).or_insert(txn);
    }

    fn is_found(&self, kind: LossKind, path: &str) -> bool {
        self.found.contains_key(&(kind, path.to_owned()))
    }

    fn check_log(&mut self, log: impl Iterator<Item = Txn>) {
        let mut ephemerals = BTreeSet::new();
        for txn in log {
            let zxid = txn.header.zxid;
            let id = (zxid, txn.header.time_ms);
            let is_foreign = zxid > self.last_shared && self.now.history.has(id) == Some(false);
            let operations = match &txn.body {
                TxnBody::Multi(parts) => parts.as_slice(),
                single => std::slice::from_ref(single),
            };
            for operation in operations {
                let Some((kind, path)) = kind_of(operation).zip(operation.path()) else {
                    continue;
                };
                let is_of_session = match operation {
                    TxnBody::Create {
                        ephemeral: true, ..
                    } => {
                        ephemerals.insert(path.to_owned());
                        true
                    }
                    _ if kind == LossKind::Znode => {
                        ephemerals.remove(path);
                        false
                    }
                    _ => {
                        let mut nodes = [self.then, self.now]
                            .into_iter()
                            .filter_map(|it| it.tree.node(path));
                        ephemerals.contains(path)
                            || nodes.any(|it| is_ephemeral(it) && it.stat.czxid <= zxid)
                    }
                };
                let lacks =
                    |replica: Replica<'_>| never_applied(operation, path, zxid, replica.tree);
                // A SNAP leaves the records that it overrules in the log, so the directory's own tree may lack them, too.
                if !is_of_session && (is_foreign || lacks(self.now)) && !lacks(self.then) {
                    self.add(kind, path, Some(id));
                }
            }
        }
    }

    /// Finds the znodes of the directory that the leader has lost or rolled back.
    fn check_old_znodes(&mut self) {
        let now = self.now;
        // The iteration visits a parent before its children, so the parent's result is already known.
        for (path, old) in compared(self.then.tree) {
            if let Some(new) = same_znode(now.tree, path, old) {
                self.check_contents(path, old, new);
                continue;
            }
            let created = (old.stat.czxid, old.stat.ctime);
            let is_lost = [path, parent(path)]
                .iter()
                .any(|it| self.is_found(LossKind::Znode, it));
            match now.history.has(created) {
                Some(true) => {}
                None if !is_lost && !never_deleted(path, &old.stat, now.tree) => {
                    self.add(LossKind::Unknown, path, None)
                }
                _ => self.add(LossKind::Znode, path, Some(created)),
            }
        }
    }

    fn check_contents(&mut self, path: &str, old: &Znode, new: &Znode) {
        let (was, is) = (&old.stat, &new.stat);
        let written = (was.mzxid, was.mtime);
        let is_no_later = is.version <= was.version || is.mzxid <= was.mzxid;
        let is_foreign = was.version > 0 && self.now.history.has(written) == Some(false);
        // Only a value that a transaction wrote can be lost. Quota usage, which each server computes for itself, may differ harmlessly.
        if was.mzxid > Zxid::ZERO && written != (is.mzxid, is.mtime) && (is_no_later || is_foreign)
        {
            self.add(LossKind::Value, path, Some(written));
        }
        let is_replaced = was.aversion > 0
            && is.aversion == was.aversion
            && self.then.tree.acl_of(old) != self.now.tree.acl_of(new);
        if is.aversion < was.aversion || is_replaced {
            self.add(LossKind::Acl, path, None);
        }
    }

    /// Finds the znodes of the leader that the directory had deleted. Containers and TTL nodes are left out, because a leader
    /// deletes them again by itself.
    fn check_new_znodes(&mut self) {
        let then = self.then;
        for (path, new) in compared(self.now.tree) {
            let is_absent = then
                .tree
                .node(path)
                .is_none_or(|old| old.stat.czxid > new.stat.czxid);
            if is_absent
                && matches!(new.stat.owner(), NodeOwner::Nobody)
                && new.stat.czxid > Zxid::ZERO
                && then.history.has((new.stat.czxid, new.stat.ctime)) != Some(false)
                && !never_deleted(path, &new.stat, then.tree)
                && nearest_ancestor(then.tree, path)
                    .is_some_and(|(_, it)| it.stat.pzxid > self.last_shared)
            {
                self.add(LossKind::Delete, path, None);
            }
        }
    }

    /// Finds children that came and went in a purged part of the directory's log. They show only in their parent's stat.
    fn check_parents(&mut self) {
        let (then, now) = (self.then, self.now);
        for (path, old) in compared(then.tree) {
            if let Some(new) = same_znode(now.tree, path, old)
                && old.stat.pzxid > new.stat.pzxid.max(self.last_shared)
                && !then.history.is_logged(old.stat.pzxid)
                && old.children == new.children
            {
                self.add(LossKind::Children, path, None);
            }
        }
    }
}

/// What is lost with this operation, or `None` if it is no client's write to a znode.
fn kind_of(operation: &TxnBody) -> Option<LossKind> {
    match operation {
        TxnBody::Create { .. } | TxnBody::CreateTtl { .. } | TxnBody::CreateContainer { .. } => {
            Some(LossKind::Znode)
        }
        TxnBody::SetData { .. } | TxnBody::Reconfig { .. } => Some(LossKind::Value),
        TxnBody::SetAcl { .. } => Some(LossKind::Acl),
        TxnBody::Delete { .. } => Some(LossKind::Delete),
        _ => None,
    }
}

/// Whether the stats in `tree` prove that it never saw this operation on `path`.
fn never_applied(operation: &TxnBody, path: &str, zxid: Zxid, tree: &DataTree) -> bool {
    let Some(node) = tree.node(path) else {
        return nearest_ancestor(tree, path).is_some_and(|(_, it)| it.stat.pzxid < zxid);
    };
    match operation {
        _ if path == path::CONFIG || node.stat.czxid >= zxid => false,
        TxnBody::SetData { .. } => node.stat.mzxid < zxid,
        TxnBody::SetAcl { version, .. } => node.stat.aversion < *version,
        _ => true,
    }
}

/// Whether the stat of the nearest existing ancestor proves that `path` was never deleted. A delete would have advanced that
/// ancestor's `pzxid`, and left it with fewer children than were created.
fn never_deleted(path: &str, stat: &NodeStat, tree: &DataTree) -> bool {
    nearest_ancestor(tree, path).is_some_and(|(path, node)| {
        // The stored `cversion` counts the children ever created. `/zookeeper` exists without having been created, so do not
        // count it among the root's children.
        let children = node
            .children
            .len()
            .saturating_sub((path == path::ROOT).into());
        let has_all = usize::try_from(node.stat.cversion) == Ok(children);
        node.stat.pzxid <= stat.czxid || (has_all && node.stat.czxid <= stat.czxid)
    })
}

/// Leaves out the ephemeral znodes, and `/zookeeper/config`, which each server writes for itself.
fn compared(tree: &DataTree) -> impl Iterator<Item = (&str, &Znode)> {
    let all = tree.iter().map(|(path, node)| (path::normal(path), node));
    all.filter(|(path, node)| *path != path::CONFIG && !is_ephemeral(node))
}

fn is_ephemeral(node: &Znode) -> bool {
    matches!(node.stat.owner(), NodeOwner::Session(_))
}

/// The path alone does not identify a znode, because a znode can be deleted and created again.
fn same_znode<'a>(tree: &'a DataTree, path: &str, old: &Znode) -> Option<&'a Znode> {
    tree.node(path)
        .filter(|new| (old.stat.czxid, old.stat.ctime) == (new.stat.czxid, new.stat.ctime))
}

fn parent(path: &str) -> &str {
    path::ancestors(path).next().unwrap_or(path::ROOT)
}

fn nearest_ancestor<'a>(tree: &'a DataTree, path: &'a str) -> Option<(&'a str, &'a Znode)> {
    path::ancestors(path).find_map(|path| Some((path, tree.node(path)?)))
}
