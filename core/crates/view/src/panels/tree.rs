//! The znode tree of one server, as it is in memory.
//!
//! The view is a flat list of the expanded rows in tree order, ready to render. It is expensive for a large tree, so it is
//! computed only while its panel is open.
//!
//! A [`TreeView`] is built from the world at one moment and from the step that led there, so that it can mark what the step
//! changed or removed.
//!
//! At most [`ROWS`] rows are built, and the rest are counted. A server that is down has no tree. To
//! compare two servers, see [`super::difference`].
//!
//! In ZooKeeper: `DataTree`; the commands `ls -R` and `stat` of `zkCli`.

use std::collections::BTreeSet;

use crate::panels::full_view::frame::Zx;
use crate::words::text::znode::{self, DataView, NodeKind, process};
use zablab_sim::protocol::Effect;
use zablab_sim::world::{Actor, Outcome, Step, World};
use zablab_store::base::ServerId;
use zablab_store::model::{TxnBody, Zxid};
use zablab_store::tree::{Znode, path};

/// The maximum number of rows in a view.
pub const ROWS: usize = 500;
/// A node with more children than this starts out collapsed.
const MANY: usize = 100;

/// The tree of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeView {
    /// The last transaction that the server has applied.
    pub last: Zx,
    /// Whether the server is serving clients from this tree.
    pub serves: bool,
    /// The number of znodes in the whole tree.
    pub nodes: u64,
    /// The visible znodes, in tree order. A znode is visible if all its ancestors are expanded.
    pub rows: Vec<TreeRow>,
    /// The number of rows that were left out.
    pub more: u64,
    /// The paths that the current step removed from this tree.
    pub removed: Vec<String>,
}

/// One node as a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeRow {
    pub path: String,
    /// The last segment of the path, or `/` for the root.
    pub name: String,
    /// The znode's depth in the tree. The root is at 1.
    pub level: u32,
    /// The number of children.
    pub children: u64,
    /// Whether the znode is expanded, so that the rows of its children follow.
    pub open: bool,
    pub kind: NodeKind,
    /// The beginning of the znode's data. `None` is null, which is not the same as empty.
    pub data: Option<DataView>,
    /// ZooKeeper's `dataVersion`.
    pub version: i32,
    /// How the current step changed the znode on this server.
    pub touched: Option<Touch>,
}

/// How a step changed a node. If several variants apply, the one declared first is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Touch {
    Created,
    Data,
    /// The znode's access control list changed.
    Acl,
    /// A child was created or deleted.
    Children,
}

impl TreeView {
    /// The tree of `server`, or `None` if it is down or does not exist. Nodes are expanded by
    /// default, except `/zookeeper` and those with many children. `toggled` inverts the default for
    /// its paths.
    pub fn of(
        world: &World,
        step: Option<&Step>,
        server: ServerId,
        toggled: &BTreeSet<String>,
    ) -> Option<Self> {
        let peer = process(world, server)?;
        let tree = &peer.db().tree;
        let touched = Touched::by(step, server);
        let (mut rows, mut more) = (Vec::new(), 0);
        // A stack of the nodes still to visit: path, name and level.
        let mut left = vec![(path::ROOT.to_owned(), path::ROOT, 1)];
        while let Some((path, name, level)) = left.pop() {
            // A tree from a fuzzy snapshot may name a child that it does not have.
            let Some(node) = tree.node(&path) else {
                continue;
            };
            let many = node.children.len() > MANY || path == path::ZOOKEEPER;
            let folded = many && path != path::ROOT;
            let open = !node.children.is_empty() && folded == toggled.contains(&path);
            if open {
                let children = node.children.iter().rev();
                left.extend(children.map(|name| (path::join(&path, name), name, level + 1)));
            }
            if rows.len() == ROWS {
                more += 1;
                continue;
            }
            rows.push(TreeRow {
                name: name.to_owned(),
                level,
                children: node.children.len() as u64,
                open,
                kind: znode::kind(world, node),
                data: znode::preview(node),
                version: node.stat.version,
                touched: touched.touch(&path, node),
                path,
            });
        }
        Some(Self {
            last: peer.db().last_zxid.into(),
            serves: peer.serves(),
            nodes: tree.len() as u64,
            rows,
            more,
            removed: touched.removed,
        })
    }
}

/// The names of a node's children on a server. Empty if the server is down or lacks the node.
pub fn children(world: &World, server: ServerId, path: &str) -> Vec<String> {
    let Some(peer) = process(world, server) else {
        return Vec::new();
    };
    let children = peer.db().tree.iter_children(path);
    children.map(|name| name.to_string()).collect()
}

/// The changes that the current step made to one server's tree.
#[derive(Debug, Default)]
struct Touched {
    zxids: BTreeSet<Zxid>,
    acls: BTreeSet<String>,
    removed: Vec<String>,
}

impl Touched {
    fn by(step: Option<&Step>, server: ServerId) -> Self {
        let mut touched = Self::default();
        let here = step.filter(|step| step.actor == Actor::Server(server));
        for outcome in here.into_iter().flat_map(|step| &step.outcomes) {
            if let Outcome::Effect(Effect::Apply(record)) = outcome {
                touched.zxids.insert(record.zxid());
                touched.note(&record.txn.body);
            }
        }
        touched
    }

    fn note(&mut self, body: &TxnBody) {
        match body {
            TxnBody::Delete { path } | TxnBody::DeleteContainer { path } => {
                self.removed.push(path.clone());
            }
            TxnBody::CloseSession { paths: Some(paths) } => {
                self.removed.extend(paths.iter().cloned());
            }
            TxnBody::SetAcl { path, .. } => {
                self.acls.insert(path.clone());
            }
            TxnBody::Multi(bodies) => bodies.iter().for_each(|body| self.note(body)),
            _ => {}
        }
    }

    fn touch(&self, path: &str, node: &Znode) -> Option<Touch> {
        let by = |zxid: Zxid| self.zxids.contains(&zxid);
        let stat = &node.stat;
        if by(stat.czxid) {
            Some(Touch::Created)
        } else if by(stat.mzxid) {
            Some(Touch::Data)
        } else if self.acls.contains(path) {
            Some(Touch::Acl)
        } else {
            by(stat.pzxid).then_some(Touch::Children)
        }
    }
}
