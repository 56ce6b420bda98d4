//! Chooses the few znodes that the picture shows of a server's data tree or snapshot, and marks those that have just changed.
//!
//! It prefers those that the next chapter, its question or the previous question mentions.

use std::sync::Arc;

use super::scene::Scene;
use super::state::{RecordLook, Server, ShownRole};
use crate::words::value;
use zablab_store::base::{ClientId, SessionId};

use zablab_store::model::{Record, TxnBody};
use zablab_store::tree::{DataTree, Database, NodeOwner};

/// The maximum number of znodes shown in a tree.
pub(crate) const ZNODES: usize = 5;
/// The maximum number of characters shown of a znode's value.
const VALUE_MAX: usize = 24;

/// A znode in the tree of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ZnodeFacts {
    pub(crate) path: Arc<str>,
    pub(crate) value: String,
    pub(crate) is_binary: bool,
    /// The number of children of this znode's parent, including this znode. `/zookeeper` is not counted.
    pub(crate) siblings: usize,
    /// The session of an ephemeral znode.
    pub(crate) owner: Option<SessionId>,
    /// The clients that watch this znode on this server.
    pub(crate) watchers: Vec<ClientId>,
    /// Whether the value comes from a record that the server has replayed but does not know to be committed.
    pub(crate) is_undecided: bool,
    /// Whether the parent does not list this znode as a child, which only happens because of a bug.
    pub(crate) is_orphan: bool,
    /// Whether the snapshot being written already contains this znode, possibly with an older value.
    pub(crate) is_saved: bool,
    /// Whether the move has created or changed this znode.
    pub(crate) is_fresh: bool,
    /// Whether the move has deleted this znode.
    pub(crate) is_gone: bool,
}

impl ZnodeFacts {
    /// Reads a znode from a tree, without the fields that depend on a server or a move.
    pub(crate) fn of(tree: &DataTree, path: &Arc<str>) -> Option<Self> {
        let node = tree.node(path)?;
        let data = node.data.as_deref().unwrap_or_default();
        Some(Self {
            path: Arc::clone(path),
            value: value::shortened(data, VALUE_MAX),
            is_binary: value::as_text(data).is_none(),
            siblings: siblings(tree, path),
            owner: match node.stat.owner() {
                NodeOwner::Session(session) => Some(session),
                _ => None,
            },
            watchers: Vec::new(),
            is_undecided: false,
            is_orphan: (tree.node(split(path).0))
                .is_some_and(|it| !it.children.contains(split(path).1)),
            is_saved: false,
            is_fresh: false,
            is_gone: false,
        })
    }
}

/// The znodes to show for a server, with changes relative to its earlier tree `had`. If the tree
/// has none of `paths`, another znode is shown so that it does not look empty.
pub(crate) fn in_memory(
    had: Option<&DataTree>,
    server: &Server,
    paths: &[Arc<str>],
) -> Vec<ZnodeFacts> {
    let used = paths.iter().filter_map(|it| changed(had, server, it));
    let used: Vec<ZnodeFacts> = used.collect();
    let Some(tree) = server.tree.as_ref().filter(|_| used.is_empty()) else {
        return used;
    };
    Vec::from_iter(
        top_level(tree)
            .next()
            .and_then(|path| changed(had, server, &path)),
    )
}

/// The znodes to list for a snapshot: those of `paths`, and then others from the top level.
pub(crate) fn in_snapshot(tree: Option<&DataTree>, paths: &[Arc<str>]) -> Vec<ZnodeFacts> {
    let Some(tree) = tree else { return Vec::new() };
    let is_listed = |top: &str| paths.iter().any(|it| it.split('/').nth(1) == top.get(1..));
    let all = paths
        .iter()
        .cloned()
        .chain(top_level(tree).filter(|it| !is_listed(it)));
    all.filter_map(|it| ZnodeFacts::of(tree, &it))
        .take(ZNODES)
        .collect()
}

/// How many znodes a tree has besides these, their ancestors, and those that every tree has.
pub(crate) fn count_others<'a>(
    tree: &DataTree,
    shown: impl Iterator<Item = &'a ZnodeFacts>,
) -> usize {
    let mut known: Vec<&str> = Vec::new();
    for znode in shown.filter(|it| !it.is_gone) {
        let mut path = &*znode.path;
        while path != "/" && !path.starts_with("/zookeeper") && !known.contains(&path) {
            known.push(path);
            path = split(path).0;
        }
    }
    tree.len()
        .saturating_sub(Database::new().tree.len() + known.len())
}

/// Like [`count_others`], but ancestors are counted. A lesson's parents only group its znodes,
/// while the reader of a sandbox has created them, and looks for them.
pub(crate) fn count_undrawn<'a>(
    tree: &DataTree,
    shown: impl Iterator<Item = &'a ZnodeFacts>,
) -> usize {
    let built_in = Database::new().tree;
    let drawn = shown.filter(|it| !it.is_gone && built_in.node(&it.path).is_none());
    tree.len().saturating_sub(built_in.len() + drawn.count())
}

/// The paths of the root's children, without `/zookeeper`.
pub(crate) fn top_level(tree: &DataTree) -> impl Iterator<Item = Arc<str>> {
    let names = tree.iter_children("/").filter(|name| *name != "zookeeper");
    names.map(|name| Arc::from(format!("/{name}")))
}

fn changed(had: Option<&DataTree>, server: &Server, path: &Arc<str>) -> Option<ZnodeFacts> {
    let tree = server.tree.as_ref()?;
    let (old, new) = (had.and_then(|it| it.node(path)), tree.node(path));
    let node = new.or(old)?;
    let saved = server.files.writing().and_then(|it| it.tree.as_ref());
    Some(ZnodeFacts {
        siblings: siblings(tree, path),
        watchers: server.watchers(path),
        is_undecided: server.records.iter().any(|it| {
            let serves = matches!(
                server.role,
                ShownRole::Leader | ShownRole::Follower | ShownRole::Observer
            );
            it.zxid == node.stat.mzxid
                && (it.look == RecordLook::Stray || it.look <= RecordLook::Durable && !serves)
        }),
        is_saved: saved.is_some_and(|it| it.node(path).is_some()),
        is_fresh: had.is_some()
            && old.map(|it| (it.stat.mzxid, &it.data)) != Some((node.stat.mzxid, &node.data)),
        is_gone: new.is_none(),
        ..ZnodeFacts::of(tree, path).or_else(|| ZnodeFacts::of(had?, path))?
    })
}

/// Keeps a deleted znode in the picture, struck through, while the next chapter mentions it.
pub(crate) fn keep_deleted(scene: &mut Scene, before: &Scene, mentioned: &[Arc<str>]) {
    let pairs = scene.activities.iter_mut().zip(&before.activities);
    for (server, (now, earlier)) in scene.state.servers.iter().zip(pairs) {
        for znode in earlier.znodes.iter().filter(|it| it.is_gone) {
            let is_absent = |tree: &DataTree| tree.node(&znode.path).is_none();
            if mentioned.contains(&znode.path)
                && scene.paths.contains(&znode.path)
                && server.tree.as_ref().is_some_and(is_absent)
            {
                now.znodes.push(ZnodeFacts {
                    watchers: Vec::new(),
                    ..znode.clone()
                });
            }
        }
    }
}

/// The znodes that a record writes. For a large multi only the first path is returned, so that one transaction does not displace
/// all other znodes from the picture.
pub(crate) fn written_by(record: &Record) -> impl Iterator<Item = Arc<str>> {
    // A reconfig shows no znode, because the member lists drawn below the servers are clearer than the text in
    // `/zookeeper/config`.
    let paths = match &record.txn.body {
        TxnBody::Reconfig { .. } => Vec::new(),
        body => body.paths(),
    };
    let most = if paths.len() > ZNODES { 1 } else { ZNODES };
    paths.into_iter().take(most).map(Arc::from)
}

fn siblings(tree: &DataTree, path: &str) -> usize {
    let parent = split(path).0;
    let children = tree.node(parent).map_or(0, |it| it.children.len());
    // Every tree contains /zookeeper. No lesson is about that znode, so it is not counted.
    children.saturating_sub(usize::from(parent == "/"))
}

/// The parent of a znode and its name.
pub(crate) fn split(path: &str) -> (&str, &str) {
    match path.rsplit_once('/') {
        Some(("", name)) => ("/", name),
        parts => parts.unwrap_or(("/", path)),
    }
}
