//! The depth-first traversal with which a snapshot reads a tree that keeps changing, one node at a
//! time.
//!
//! A node and the names of its children are copied when the node is visited. Children created later
//! are missed, and children deleted before their turn are skipped.
//!
//! In ZooKeeper: `DataTree.serializeNode`.

use std::sync::Arc;

use crate::tree::{ChildName, DataTree, Znode};

/// The position of a walk over the tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TreeWalk {
    /// Whether children are visited from the last name to the first.
    pub(super) is_reversed: bool,
    started: bool,
    open: Vec<Family>,
    visited: u64,
}

/// A node whose children are being visited.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Family {
    /// Its path; empty for the root.
    path: String,
    /// The names of its children at the time it was visited.
    children: Arc<[ChildName]>,
    /// How many of them have had their turn.
    done: usize,
}

impl Family {
    fn next(&mut self, is_reversed: bool) -> Option<String> {
        let name = match is_reversed {
            true => self.children.iter().nth_back(self.done)?,
            false => self.children.get(self.done)?,
        };
        self.done += 1;
        Some([&self.path, "/", name.as_str()].concat())
    }
}

impl TreeWalk {
    pub(super) fn new() -> Self {
        Self {
            is_reversed: false,
            started: false,
            open: Vec::new(),
            visited: 0,
        }
    }

    pub(super) fn visited(&self) -> u64 {
        self.visited
    }

    /// Calls `see` for up to `nodes` nodes. The root's path is empty. Returns false once no node is
    /// left.
    pub(super) fn visit(
        &mut self,
        tree: &DataTree,
        nodes: usize,
        mut see: impl FnMut(&str, &Znode),
    ) -> bool {
        for _ in 0..nodes {
            let Some((path, node)) = self.next(tree) else {
                return false;
            };
            see(&path, node);
            self.visited += 1;
            if !node.children.is_empty() {
                self.open.push(Family {
                    path,
                    children: node.children.names().cloned().collect(),
                    done: 0,
                });
            }
        }
        true
    }

    fn next<'t>(&mut self, tree: &'t DataTree) -> Option<(String, &'t Znode)> {
        if !self.started {
            self.started = true;
            return tree.node("").map(|root| (String::new(), root));
        }
        while let Some(family) = self.open.last_mut() {
            match family.next(self.is_reversed) {
                None => {
                    self.open.pop();
                }
                Some(path) => {
                    if let Some(node) = tree.node(&path) {
                        return Some((path, node));
                    }
                }
            }
        }
        None
    }
}
