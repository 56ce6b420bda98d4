//! Fills a tree with the nodes of a snapshot.
//!
//! Most of the time of loading goes into searches of the tree. A snapshot lists siblings one after
//! another, so the loader looks their parent up only once, and learns from its children whether a
//! path is new.

use std::sync::Arc;

use rpds::RedBlackTreeSetSync;

use super::data_tree::DataTree;
use super::path;
use super::znode::Znode;

/// Inserts nodes as [`DataTree::insert_raw`] does. The tree must have been empty at first, and
/// lacks some names of children until [`Self::flush`] is called.
#[derive(Default)]
pub(crate) struct TreeLoader {
    /// The parent of the last node, with the children that have been taken out of it.
    open: Option<(String, RedBlackTreeSetSync<Arc<str>>)>,
    /// Whether a node was listed twice, before its parent, or under a path that no server writes.
    /// A parent may then lack the name of a child that exists, so a new name proves nothing.
    is_irregular: bool,
}

impl TreeLoader {
    /// Whether the tree has a node at `parent`, below which the next node is to be inserted.
    pub(crate) fn open(&mut self, tree: &mut DataTree, parent: &str) -> bool {
        if self.open.as_ref().is_none_or(|(path, _)| path != parent) {
            self.flush(tree);
            let children = tree.children_mut(parent).map(std::mem::take);
            self.open = children.map(|children| (parent.to_owned(), children));
        }
        self.open.is_some()
    }

    pub(crate) fn insert(&mut self, tree: &mut DataTree, path: &str, node: Znode) {
        if let Some((parent, name)) = path::split(path)
            && !name.is_empty()
            && !self.is_irregular
            && self.open(tree, parent)
            && let Some((_, children)) = &mut self.open
        {
            let known = children.size();
            children.insert_mut(name.into());
            if children.size() > known {
                tree.acls_mut().add_use(node.acl);
                return tree.put_new(path.into(), node);
            }
        }
        self.flush(tree);
        // In a regular snapshot, only the root gets here.
        self.is_irregular |= !tree.is_empty();
        tree.insert_raw(path, node);
    }

    pub(crate) fn flush(&mut self, tree: &mut DataTree) {
        if let Some((parent, children)) = self.open.take()
            && let Some(own) = tree.children_mut(&parent)
        {
            *own = children;
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::tree::{AclId, NodeStat};

    fn assert_same_as_single_insertions<'a>(paths: impl IntoIterator<Item = &'a str>) {
        let (mut loaded, mut expected) = (DataTree::empty(), DataTree::empty());
        let mut loader = TreeLoader::default();
        for (owner, path) in (0..).zip([""].into_iter().chain(paths)) {
            let stat = NodeStat {
                ephemeral_owner: owner % 3,
                ..NodeStat::default()
            };
            let node = Znode::new(Some(Arc::from([owner as u8])), AclId::OPEN, stat);
            loader.insert(&mut loaded, path, node.clone());
            expected.insert_raw(path, node);
        }
        loader.flush(&mut loaded);
        assert_eq!(loaded, expected);
    }

    #[test]
    fn a_node_listed_before_and_after_its_parent_counts_once() {
        assert_same_as_single_insertions(["/a/b", "/a", "/a/b"]);
        assert_same_as_single_insertions(["///a", "//", "///a"]);
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(3_000))]

        /// So few names give duplicates, orphans and paths that no server would write.
        #[test]
        fn the_loader_builds_the_same_tree_as_single_insertions(
            paths in prop::collection::vec("(/[abc]?){0,3}", 0..40),
        ) {
            assert_same_as_single_insertions(paths.iter().map(String::as_str));
        }

        /// The first irregular path ends the quick way, so these lists are mostly regular.
        #[test]
        fn it_does_so_for_short_lists_of_ordinary_paths(
            paths in prop::collection::vec("(/[ab]){1,2}", 0..7),
        ) {
            assert_same_as_single_insertions(paths.iter().map(String::as_str));
        }
    }
}
