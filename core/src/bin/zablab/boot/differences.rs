//! Compares the trees that the servers serve, and names the servers and the znodes that differ.

use std::collections::BTreeMap;

use serde::Serialize;
use zablab_core::storage::judge::next_step;
use zablab_core::tree::DataTree;

use super::numbers;
use crate::output::tree_json::{self, NodeJson};

/// The maximum number of differing paths that are listed in JSON.
const LISTED_MAX: usize = 20;
/// The maximum number of differing paths that a sentence names.
const NAMED_MAX: usize = 5;

pub type Nodes = BTreeMap<String, NodeJson>;

/// Servers that share a tree which is not the most common one.
#[derive(Serialize)]
pub struct Difference {
    servers: Vec<i64>,
    /// The servers with the most common tree.
    from: Vec<i64>,
    paths: Vec<String>,
}

impl Difference {
    /// Groups the servers, which are given by their real numbers.
    pub fn among<'a>(trees: impl Iterator<Item = (i64, &'a Nodes)>) -> Vec<Self> {
        let mut groups: Vec<(&Nodes, Vec<i64>)> = Vec::new();
        for (server, tree) in trees {
            match groups.iter_mut().find(|(shared, _)| *shared == tree) {
                Some((_, servers)) => servers.push(server),
                None => groups.push((tree, vec![server])),
            }
        }
        groups.sort_by_key(|(_, servers)| std::cmp::Reverse(servers.len()));
        let others = groups.iter().skip(1).map(|(tree, servers)| Self {
            servers: servers.clone(),
            from: groups[0].1.clone(),
            paths: paths(&[groups[0].0, tree]),
        });
        others.collect()
    }

    pub fn in_words(&self) -> String {
        let (named, rest) = self.paths.split_at(self.paths.len().min(NAMED_MAX));
        format!(
            "the tree of {} differs from that of {} in {}{}",
            numbers::servers(&self.servers),
            numbers::servers(&self.from),
            named.join(", "),
            if rest.is_empty() { "" } else { " and more" }
        )
    }
}

/// Neither the leader nor the majority need have the right tree, so the operator must choose.
pub fn advice() -> String {
    format!(
        "decide which tree is right; zablab diff shows the values. If most members have it, start \
         them first. On each of the others, {}, so that it gets the leader's tree. Otherwise \
         restore all members from a backup of the right one",
        next_step::set_aside().en
    )
}

pub fn nodes(tree: &DataTree) -> Nodes {
    tree_json::compared(tree)
        .map(|(path, node)| (path.to_owned(), tree_json::node(tree, node)))
        .collect()
}

/// The first paths that differ among the trees.
pub fn paths(trees: &[&Nodes]) -> Vec<String> {
    let mut paths: Vec<&String> = trees.iter().flat_map(|tree| tree.keys()).collect();
    paths.sort();
    paths.dedup();
    let differs = |path: &&&String| {
        let mut nodes = trees.iter().map(|tree| tree.get(**path));
        let first = nodes.next().flatten();
        nodes.any(|node| node != first)
    };
    let found = paths.iter().filter(differs);
    found.take(LISTED_MAX).map(|path| (*path).clone()).collect()
}
