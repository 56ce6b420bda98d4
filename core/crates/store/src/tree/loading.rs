//! Fills a tree with the nodes of a snapshot.
//!
//! A B-tree is built from sorted entries in linear time, and with full leaves. A server writes its
//! nodes depth first, but siblings in any order. So the loader sets the nodes aside, sorts each
//! parent's children when its subtree ends, and builds the map once.
//!
//! The result is always that of [`DataTree::insert_raw`] for each node in turn. From the first node
//! that does not come depth first, the loader simply calls that.

use std::sync::Arc;

use super::children::{ChildName, Children};
use super::data_tree::DataTree;
use super::path;
use super::znode::Znode;
use crate::base::Order;
use crate::base::order::sorted_indexes;

/// Sorted nodes wait in pieces of this many, so that the map can reuse their memory as it grows.
const PIECE: usize = 256;

/// Loads a tree that has no nodes yet. The tree is incomplete until [`Self::flush`] is called.
#[derive(Default)]
pub(crate) struct TreeLoader {
    /// The parents whose subtrees have not ended, the root first. Each of the others is the last
    /// child of the one before it. Without any, nodes go straight into the tree.
    open: Vec<Family>,
    /// The tree as it was with only its root.
    at_root: Option<DataTree>,
    staged: usize,
    has_duplicate: bool,
}

struct Family {
    parent: Arc<str>,
    children: Vec<Subtree>,
}

struct Subtree {
    top: Staged,
    below: SortedNodes,
}

struct Staged {
    path: Arc<str>,
    node: Znode,
    /// Its place in the order of the snapshot.
    position: usize,
}

impl TreeLoader {
    /// Whether a node has been inserted at `parent`, below which the next one is to go.
    pub(crate) fn has_parent(&mut self, tree: &mut DataTree, parent: &str) -> bool {
        self.family_of(parent).is_some() || {
            self.flush(tree);
            tree.node(parent).is_some()
        }
    }

    pub(crate) fn insert(&mut self, tree: &mut DataTree, path: &str, mut node: Znode) {
        let position = self.staged;
        // The root is also the parent of `//a`, which would not sort among its other children.
        if let Some((parent, name)) = path::split(path)
            && !name.is_empty()
            && !path.starts_with("//")
            && let Some(family) = self.family_of(parent)
        {
            let path = Arc::from(path);
            tree.acls_mut().add_use(node.acl);
            tree.account_for(&path, &mut node);
            family.children.push(Subtree {
                top: Staged {
                    path,
                    node,
                    position,
                },
                below: SortedNodes::default(),
            });
            self.staged += 1;
            return;
        }
        self.flush(tree);
        tree.insert_raw(path, node);
        if tree.len() == 1 && path::normal(path) == path::ROOT {
            self.at_root = Some(tree.clone());
            self.open.push(Family::of(path::ROOT.into()));
        }
    }

    /// Completes the tree. Later nodes are inserted one by one.
    pub(crate) fn flush(&mut self, tree: &mut DataTree) {
        while self.open.len() > 1 {
            self.close();
        }
        let Some((root, at_root)) = self.open.pop().zip(self.at_root.take()) else {
            return;
        };
        let (children, nodes) = self.sort(root);
        if !self.has_duplicate {
            return tree.fill_below_root(children, nodes.into_iter().map(|it| (it.path, it.node)));
        }
        // What a replaced node leaves behind, such as its ACL, depends on the order.
        *tree = at_root;
        let mut nodes = Vec::from_iter(nodes.into_iter());
        nodes.order_by_key(|it| it.position);
        for Staged { path, node, .. } in nodes {
            tree.insert_raw(&path, Znode::new(node.data, node.acl, node.stat));
        }
    }

    /// Ends the subtrees that `parent` is not in. Returns `None` unless it is the last node or one
    /// of that node's ancestors.
    fn family_of(&mut self, parent: &str) -> Option<&mut Family> {
        loop {
            let family = self.open.last()?;
            if *family.parent == *parent {
                return self.open.last_mut();
            }
            match family.children.last() {
                Some(last) if *last.top.path == *parent && last.below.0.is_empty() => {
                    self.open.push(Family::of(last.top.path.clone()));
                }
                _ if self.open.len() > 1 => self.close(),
                _ => return None,
            }
        }
    }

    /// Ends the innermost subtree, which must not be the root's.
    fn close(&mut self) {
        let family = self.open.pop().expect("a family is open");
        let sorted = self.sort(family);
        let parent = self.open.last_mut().and_then(|it| it.children.last_mut());
        let parent = parent.expect("only the root is nobody's child");
        (parent.top.node.children, parent.below) = sorted;
    }

    /// The names of a parent's children, and all its descendants.
    fn sort(&mut self, family: Family) -> (Children, SortedNodes) {
        let subtrees = family.children;
        let order = order_of_siblings(&subtrees);
        let name = |at: &usize| ChildName::of(subtrees[*at].top.path.clone());
        let children = Children::of(order.iter().map(name));
        self.has_duplicate |= children.len() < subtrees.len();

        let mut subtrees = Vec::from_iter(subtrees.into_iter().map(Some));
        let mut nodes = SortedNodes::default();
        // `/a-b` and all below it come between `/a` and `/a/b`, so descendants may have to wait.
        let mut waiting: Vec<(String, SortedNodes)> = Vec::new();
        for Subtree { top, below } in order.into_iter().filter_map(|at| subtrees[at].take()) {
            while let Some((_, due)) = waiting.pop_if(|(prefix, _)| **prefix < *top.path) {
                nodes.append(due);
            }
            if !below.0.is_empty() {
                waiting.push(([&top.path, "/"].concat(), below));
            }
            nodes.push(top);
        }
        while let Some((_, due)) = waiting.pop() {
            nodes.append(due);
        }
        nodes.shrink();
        (children, nodes)
    }
}

impl Family {
    const fn of(parent: Arc<str>) -> Self {
        let children = Vec::new();
        Self { parent, children }
    }
}

/// The indexes of `siblings` in the order of their paths. The eight bytes after the common prefix
/// decide most comparisons, which then need not follow a pointer to each path.
fn order_of_siblings(siblings: &[Subtree]) -> Vec<usize> {
    let path = |at: usize| siblings[at].top.path.as_bytes();
    let mut prefix = siblings.first().map_or(&[][..], |_| path(0));
    for at in 0..siblings.len() {
        if !path(at).starts_with(prefix) {
            let same = prefix.iter().zip(path(at)).take_while(|(a, b)| a == b);
            prefix = &prefix[..same.count()];
        }
    }
    let key = |at: usize| {
        let rest = &path(at)[prefix.len()..];
        u64::from_be_bytes(std::array::from_fn(|i| rest.get(i).copied().unwrap_or(0)))
    };
    let keys = Vec::from_iter((0..siblings.len()).map(key));
    sorted_indexes(keys.len(), &|a, b| {
        keys[a].cmp(&keys[b]).then_with(|| path(a).cmp(path(b)))
    })
}

/// Nodes in the order of their paths, in pieces. Without nodes there is no piece.
#[derive(Default)]
struct SortedNodes(Vec<Vec<Staged>>);

impl SortedNodes {
    fn push(&mut self, node: Staged) {
        match self.0.last_mut() {
            Some(piece) if piece.len() < PIECE => piece.push(node),
            _ => self.0.push(vec![node]),
        }
    }

    fn append(&mut self, mut other: Self) {
        if other.0.len() > 1 {
            self.shrink();
            self.0.append(&mut other.0);
            // Their last piece has been shrunk. To grow, it would move, and leave a hole.
            self.0.push(Vec::new());
        } else {
            other.into_iter().for_each(|node| self.push(node));
        }
    }

    fn shrink(&mut self) {
        if let Some(piece) = self.0.last_mut() {
            piece.shrink_to_fit();
        }
    }

    fn into_iter(self) -> impl Iterator<Item = Staged> {
        self.0.into_iter().flatten()
    }
}

/// `storage::tests::loading` compares the result with single insertions.
#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree::{AclId, NodeStat};

    /// Unsorted nodes would give the same tree, only slowly.
    #[test]
    fn nodes_that_come_depth_first_are_set_aside_and_sorted() {
        let (mut loader, mut tree) = (TreeLoader::default(), DataTree::empty());
        let many = Vec::from_iter((0..3 * PIECE).map(|it| format!("/a/{it}")));
        let few = ["", "/a0", "/a-b", "/a-b/c", "/a-b/c/d", "/a.", "/a"];
        for path in few.into_iter().chain(many.iter().map(String::as_str)) {
            let node = Znode::new(None, AclId::OPEN, NodeStat::default());
            loader.insert(&mut tree, path, node);
        }
        loader.close();
        let root = loader.open.pop().expect("the root is open");
        let nodes = loader.sort(root).1.into_iter();
        let paths = Vec::from_iter(nodes.map(|it| it.path));
        assert_eq!(paths.len(), few.len() + many.len() - 1);
        assert!(paths.is_sorted(), "{paths:?}");
    }
}
