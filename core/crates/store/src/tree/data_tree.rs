//! The data tree: nodes by path, together with the ACL table, the index of ephemerals and the digest.
//!
//! This module handles single nodes, and `apply` handles transactions. Nodes are modified through `change`, `put` and
//! `remove_node`, which maintain these invariants:
//!
//! - the digest is the wrapping sum of the digests of all nodes;
//! - a session's ephemerals are exactly the nodes that it owns.
//!
//! A node and its entry in the parent's set of children are stored separately. They can disagree after a fuzzy snapshot
//! is replayed with [`super::TreeRules::reattach_child`] off.
//!
//! In ZooKeeper: `DataTree`, `NodeHashMapImpl`.

use std::ops::Bound;
use std::sync::Arc;

use imbl::OrdMap;
use rpds::{RedBlackTreeMapSync, RedBlackTreeSetSync};

use super::acl::{AclId, AclTable};
use super::children::{ChildName, Children};
use super::path;
use super::quota;
use super::rules::TreeRules;
use super::znode::{NodeOwner, NodeStat, Znode};
use crate::base::SessionId;
use crate::model::acl::perms;
use crate::model::txn::Data;
use crate::model::{Acl, Stat};

type PathSet = RedBlackTreeSetSync<Arc<str>>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DataTree {
    nodes: OrdMap<Arc<str>, Znode>,
    acls: AclTable,
    ephemerals: RedBlackTreeMapSync<SessionId, PathSet>,
    /// The containers and TTL nodes, which the leader checks periodically for deletion.
    reapable: PathSet,
    digest: i64,
    /// The number of nodes below `/zookeeper/quota`.
    quotas: usize,
}

impl Default for DataTree {
    fn default() -> Self {
        Self::new()
    }
}

impl DataTree {
    /// The tree of a new server: the root and the three nodes that every server has.
    pub fn new() -> Self {
        let mut tree = Self::bare();
        let plain = || Znode::new(Some(Arc::from([])), AclId::OPEN, NodeStat::default());
        tree.insert_raw(path::ROOT, plain());
        tree.insert_raw(path::ZOOKEEPER, plain());
        tree.insert_raw(path::QUOTA, plain());
        let mut config = plain();
        config.acl = tree.acls.take(&[Acl::world(perms::READ)]);
        config.stat.aversion = -1;
        tree.put(path::CONFIG.into(), config);
        tree.attach(path::CONFIG.into());
        tree
    }

    /// A tree without nodes, to be filled from a snapshot. ACL id 1 is reserved, because a real server assigns it to
    /// `/zookeeper/config` before it loads anything.
    pub fn empty() -> Self {
        let mut tree = Self::bare();
        tree.acls.reserve(AclId(1));
        tree
    }

    fn bare() -> Self {
        Self {
            nodes: OrdMap::new(),
            acls: AclTable::new(),
            ephemerals: RedBlackTreeMapSync::new_sync(),
            reapable: RedBlackTreeSetSync::new_sync(),
            digest: 0,
            quotas: 0,
        }
    }

    /// The node at `path`. Both `/` and the empty path refer to the root.
    pub fn node(&self, path: &str) -> Option<&Znode> {
        self.nodes.get(path::normal(path))
    }

    /// The number of znodes.
    pub fn len(&self) -> usize {
        self.nodes.len()
    }

    /// True before the first node is loaded.
    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// All nodes in path order, including any that their parent does not list.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&Arc<str>, &Znode)> {
        self.nodes.iter()
    }

    /// Names of the children of `path` in order; none for a missing node.
    pub fn iter_children(&self, path: &str) -> impl Iterator<Item = &str> {
        self.node(path)
            .into_iter()
            .flat_map(|node| node.children.iter())
    }

    /// The sum of the digests of all nodes.
    pub const fn digest(&self) -> i64 {
        self.digest
    }

    /// The statistics that a client sees.
    pub fn stat(&self, path: &str) -> Option<Stat> {
        self.node(path).map(Znode::client_stat)
    }

    /// The access control list of a node; `None` when the table lacks it, which happens between a
    /// fuzzy snapshot and the end of its replay.
    pub fn acl_of(&self, node: &Znode) -> Option<&Arc<[Acl]>> {
        self.acls.get(node.acl)
    }

    /// The table of access control lists.
    pub(crate) const fn acls(&self) -> &AclTable {
        &self.acls
    }

    /// The table of access control lists, to be filled from a snapshot before its nodes.
    pub(crate) const fn acls_mut(&mut self) -> &mut AclTable {
        &mut self.acls
    }

    /// Paths of the ephemerals of a session, in order.
    pub fn ephemerals_of(&self, session: SessionId) -> impl Iterator<Item = &Arc<str>> {
        self.ephemerals
            .get(&session)
            .into_iter()
            .flat_map(PathSet::iter)
    }

    /// Sessions that own ephemerals, in order.
    pub fn owners(&self) -> impl Iterator<Item = SessionId> {
        self.ephemerals.keys().copied()
    }

    /// Paths of containers and of nodes with a time to live, in order.
    pub fn reapable(&self) -> impl Iterator<Item = &Arc<str>> {
        self.reapable.iter()
    }

    /// Inserts a node from a snapshot and adds it to its parent's children, so insert parents first.
    /// The snapshot's reader calls `finish_load` after the last node.
    ///
    /// `node` keeps any children that it already lists. Its ACL's reference count is incremented only if the ACL is in the table.
    /// The root is never indexed as an ephemeral, even if its stat names an owner.
    pub fn insert_raw(&mut self, path: &str, node: Znode) {
        self.acls.add_use(node.acl);
        let (path, owner) = (path::normal(path), node.stat.owner());
        let key: Arc<str> = path.into();
        self.put(key.clone(), node);
        self.attach(key);
        if path == path::ROOT {
            self.delist(path, owner);
        }
    }

    /// Copies the ephemeral paths of each session and the highest ACL id from `given_up`, a tree whose snapshot failed to
    /// load. A real server also keeps these when it abandons a half-loaded snapshot.
    pub(crate) fn keep_leftovers_of(&mut self, given_up: &Self) {
        self.acls.reserve(given_up.acls.highest());
        for (session, paths) in &given_up.ephemerals {
            for path in paths {
                self.enlist(path, NodeOwner::Session(*session));
            }
        }
    }

    /// Removes a session from the index of ephemerals.
    pub(super) fn forget_owner(&mut self, session: SessionId) {
        self.ephemerals.remove_mut(&session);
    }

    /// Finishes loading a snapshot: removes unused ACLs and recomputes quota usage.
    pub(crate) fn finish_load(&mut self, rules: TreeRules) {
        if rules.reserve_acl_ids {
            let highest = self.nodes.values().map(|node| node.acl).max();
            self.acls.reserve(highest.unwrap_or_default());
        }
        self.acls.purge_unused();
        quota::recount_all(self);
    }

    /// The paths of all descendants of `path`, in order.
    pub(super) fn paths_below(&self, path: &str) -> impl Iterator<Item = &Arc<str>> {
        self.below(path).map(|(path, _)| path)
    }

    /// The node at `path` and all below it.
    pub(super) fn subtree(&self, path: &str) -> impl Iterator<Item = &Znode> {
        let below = self.below(path).map(|(_, node)| node);
        self.node(path).into_iter().chain(below)
    }

    /// The descendants of `path`. The character `/` sorts directly before `0`, so they are exactly the keys between `path/` and
    /// `path0`.
    fn below(&self, path: &str) -> impl Iterator<Item = (&Arc<str>, &Znode)> {
        let first: Arc<str> = format!("{path}/").into();
        let behind: Arc<str> = format!("{path}0").into();
        let range = (Bound::Excluded(first), Bound::Excluded(behind));
        self.nodes.range::<_, Arc<str>>(range)
    }

    /// The first path at which clients could see a difference between two trees, or `None` if there is none. ACLs are compared by
    /// content, not by id. For `/zookeeper/config` and quota usage nodes, which each server writes outside of transactions, only
    /// the ACL is compared.
    pub fn difference(&self, other: &Self) -> Option<Arc<str>> {
        let (mut ours, mut theirs) = (self.nodes.iter(), other.nodes.iter());
        loop {
            let (our, their) = match (ours.next(), theirs.next()) {
                (None, None) => return None,
                (Some((path, _)), None) | (None, Some((path, _))) => return Some(path.clone()),
                (Some(our), Some(their)) => (our, their),
            };
            if our.0 != their.0 {
                return Some(our.0.min(their.0).clone());
            }
            let same_list = self.acl_of(our.1) == other.acl_of(their.1);
            let same = our.1.agrees_with(their.1) || quota::is_local(our.0);
            if !same_list || !same {
                return Some(our.0.clone());
            }
        }
    }

    /// The node at `path`, together with the tree's shared copy of the path.
    pub(super) fn entry(&self, path: &str) -> Option<(&Arc<str>, &Znode)> {
        self.nodes.get_key_value(path)
    }

    /// True if there are nodes below `/zookeeper/quota`.
    pub(super) const fn has_quotas(&self) -> bool {
        self.quotas > 0
    }

    pub(super) fn key(&self, path: &str) -> Option<&Arc<str>> {
        self.nodes.get_key_value(path).map(|(key, _)| key)
    }

    /// Changes the node at `path` in place and brings the digest up to date. Returns the result of `edit`, or `None` if the
    /// node does not exist.
    pub(super) fn change<T>(
        &mut self,
        path: &str,
        edit: impl FnOnce(&mut Znode) -> T,
    ) -> Option<T> {
        let node = self.nodes.get_mut(path)?;
        let before = node.digest;
        let result = edit(node);
        node.refresh_digest(path);
        let after = node.digest;
        self.count(before, after);
        Some(result)
    }

    /// Sets a node's data without updating its stat or the digest.
    pub(super) fn put_data_quietly(&mut self, path: &str, data: Data) {
        if let Some(node) = self.nodes.get_mut(path) {
            node.data = Some(data);
        }
    }

    /// Inserts a node, replacing any existing node at `path`. It does not add the node to its
    /// parent's children.
    pub(super) fn put(&mut self, path: Arc<str>, mut node: Znode) {
        self.remove_node(&path);
        self.account_for(&path, &mut node);
        self.nodes.insert(path, node);
    }

    /// Adds a new node to the digest and the indexes, but not yet to the map.
    pub(super) fn account_for(&mut self, path: &Arc<str>, node: &mut Znode) {
        node.refresh_digest(path);
        self.count(0, node.digest);
        self.quotas += usize::from(quota::is_below(path));
        self.enlist(path, node.stat.owner());
    }

    /// Completes a tree whose map has only the root. `nodes` have been accounted for.
    pub(super) fn fill_below_root(
        &mut self,
        children: Children,
        nodes: impl Iterator<Item = (Arc<str>, Znode)>,
    ) {
        self.change(path::ROOT, |root| root.children = children);
        self.nodes.extend(nodes);
    }

    /// Removes only the node itself. Its parent still lists it as a child, and its own children stay in the tree.
    pub(super) fn remove_node(&mut self, path: &str) -> Option<(Arc<str>, Znode)> {
        let (key, node) = self.nodes.remove_with_key(path)?;
        self.count(node.digest, 0);
        self.quotas -= usize::from(quota::is_below(&key));
        self.acls.drop_use(node.acl);
        self.delist(&key, node.stat.owner());
        Some((key, node))
    }

    /// Adds a node to its parent's children.
    fn attach(&mut self, path: Arc<str>) {
        if let Some((parent, name)) = path::split(&path)
            && !name.is_empty()
            && let Some(parent) = self.nodes.get_mut(parent)
        {
            parent.children.insert(ChildName::of(path));
        }
    }

    fn count(&mut self, before: u32, after: u32) {
        self.digest = self
            .digest
            .wrapping_sub(i64::from(before))
            .wrapping_add(i64::from(after));
    }

    fn enlist(&mut self, path: &Arc<str>, owner: NodeOwner) {
        match owner {
            NodeOwner::Nobody => {}
            NodeOwner::Container | NodeOwner::Ttl(_) => self.reapable.insert_mut(path.clone()),
            NodeOwner::Session(session) => {
                if let Some(paths) = self.ephemerals.get_mut(&session) {
                    paths.insert_mut(path.clone());
                } else {
                    let paths = PathSet::new_sync().insert(path.clone());
                    self.ephemerals.insert_mut(session, paths);
                }
            }
        }
    }

    fn delist(&mut self, path: &str, owner: NodeOwner) {
        match owner {
            NodeOwner::Nobody => {}
            NodeOwner::Container | NodeOwner::Ttl(_) => {
                self.reapable.remove_mut(path);
            }
            NodeOwner::Session(session) => {
                if let Some(paths) = self.ephemerals.get_mut(&session) {
                    paths.remove_mut(path);
                    if paths.is_empty() {
                        self.ephemerals.remove_mut(&session);
                    }
                }
            }
        }
    }

    /// Returns the list's id and increments its reference count.
    pub(super) fn take_acl(&mut self, list: &[Acl]) -> AclId {
        self.acls.take(list)
    }

    /// Replaces the ACL of the node at `path`. The old list is released first, so if this was its last use, even an
    /// identical list gets a new id.
    pub(super) fn give_acl(&mut self, path: &str, list: &[Acl]) {
        if let Some(node) = self.nodes.get_mut(path) {
            self.acls.drop_use(node.acl);
            node.acl = self.acls.take(list);
        }
    }

    /// Sets a node's ACL to `list` when its create is replayed and the node already exists in a fuzzy snapshot. The old
    /// ACL's reference count is not decremented: if the snapshot's ACL table lacked that ACL, it was never incremented.
    /// ZooKeeper: `DataTree.createNode`.
    pub(super) fn renew_acl(&mut self, path: &str, list: &[Acl]) {
        if let Some(node) = self.nodes.get_mut(path) {
            node.acl = self.acls.take(list);
        }
    }
}
