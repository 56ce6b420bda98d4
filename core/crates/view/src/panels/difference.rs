//! The differences between the trees of two servers, as their clients would see them. In this example, the trees of S1 and S3 at
//! the left give the three rows at the right:
//!
//! ```text
//!   S1  /a "1"   /b "2"            /a  differs   data "1" | "3", dataVersion 0 | 1
//!   S3  /a "3"            /c  ──►  /b  only on S1
//!                                  /c  only on S3
//! ```
//! Servers that have applied the same transactions have equal trees, so a difference usually means
//! that one is behind. Access control lists are compared by content, not by their internal numbers.
//! Sessions are not compared.
//!
//! In ZooKeeper, this is like comparing the `DataTree` of two servers with `zkCli`.

use crate::panels::full_view::frame::Zx;
use crate::words::text::znode::{self, DataView, acl_line, preview, process};
use zablab_sim::check::Monitor;
use zablab_sim::world::World;
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;
use zablab_store::tree::{DataTree, Znode};

/// The maximum number of rows in a view.
pub const ROWS: usize = 500;

/// The differences between the trees of two servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeDifference {
    /// The two servers, each with the last transaction that it has applied.
    pub sides: [Side; 2],
    /// The server that is behind, if any, and by how many committed transactions.
    pub behind: Option<Behind>,
    /// Whether the server that is behind has applied transactions that the other's history lacks. These are uncommitted records
    /// that it replayed from its own log.
    pub forked: bool,
    /// The paths at which the trees differ, in ascending order.
    pub rows: Vec<DifferenceRow>,
    /// The number of rows that were left out.
    pub more: u64,
}

/// One of the two compared servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Side {
    pub server: ServerId,
    /// The last transaction that the server has applied.
    pub last: Zx,
}

/// How far one server is behind the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Behind {
    /// The index, in `TreeDifference::sides`, of the server that is behind.
    pub side: usize,
    /// The number of committed transactions by which the server is behind.
    pub by: u64,
}

/// A path at which two trees differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DifferenceRow {
    pub path: String,
    pub what: Differs,
}

/// How two trees differ at a path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Differs {
    /// Only one side has the node.
    Only {
        /// The index, in `TreeDifference::sides`, of the server that has the znode.
        side: usize,
        /// The beginning of the znode's data on that server.
        data: Option<DataView>,
    },
    /// Both sides have the znode, but these values differ.
    Values(Vec<ValuePair>),
}

/// One value of a node on both sides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValuePair {
    /// `data`, `acl`, or the name of a statistic in `zkCli`.
    pub name: &'static str,
    /// The value on each of the two servers. `None` stands for null data.
    pub values: [Option<String>; 2],
}

impl TreeDifference {
    /// Compares two servers, or returns `None` if either is down. `between` counts the committed
    /// transactions after the first zxid, up to and including the second.
    pub fn of(
        world: &World,
        servers: [ServerId; 2],
        between: impl Fn(Zxid, Zxid) -> u64,
        monitor: &Monitor,
    ) -> Option<Self> {
        let [left, right] = servers.map(|server| process(world, server));
        let databases = [left?.db(), right?.db()];
        let side = |at: usize| Side {
            server: servers[at],
            last: databases[at].last_zxid.into(),
        };
        let last = [databases[0].last_zxid, databases[1].last_zxid];
        let late = usize::from(last[1] < last[0]);
        let (late_at, early_at) = (last[late], last[1 - late]);
        let by = between(late_at, early_at);
        let (rows, more) = Self::rows_between(world, databases.map(|it| &it.tree));
        Some(Self {
            sides: [side(0), side(1)],
            behind: (by > 0).then_some(Behind { side: late, by }),
            forked: !monitor.leads_to(late_at, early_at),
            rows,
            more,
        })
    }

    /// Compares two trees, which may be from different moments. Client names are looked up in `world`, which must be from the
    /// later moment. Returns the differing rows, and how many more were left out.
    pub fn rows_between(world: &World, trees: [&DataTree; 2]) -> (Vec<DifferenceRow>, u64) {
        let mut differing = side_by_side(trees).filter(|(_, nodes)| !is_same(trees, *nodes));
        let row = |(path, nodes): (&str, _)| DifferenceRow {
            path: path.to_owned(),
            what: differs(world, trees, nodes),
        };
        let rows = differing.by_ref().take(ROWS).map(row).collect();
        (rows, differing.count() as u64)
    }

    /// Whether the two trees are equal.
    pub fn is_equal(&self) -> bool {
        self.rows.is_empty()
    }
}

/// Yields every path with its node in each tree. Both trees iterate in path order, so this is a
/// merge.
fn side_by_side(trees: [&DataTree; 2]) -> impl Iterator<Item = (&str, [Option<&Znode>; 2])> {
    let mut sides = trees.map(|tree| tree.iter().peekable());
    std::iter::from_fn(move || {
        let next = sides.iter_mut().filter_map(|side| side.peek());
        let path = next.map(|(path, _)| *path).min()?;
        let nodes = [0, 1].map(|at| Some(sides[at].next_if(|(next, _)| *next == path)?.1));
        Some((&path[..], nodes))
    })
}

fn is_same(trees: [&DataTree; 2], nodes: [Option<&Znode>; 2]) -> bool {
    let [Some(ours), Some(theirs)] = nodes else {
        return false;
    };
    ours.stat == theirs.stat
        && ours.children.len() == theirs.children.len()
        && ours.data == theirs.data
        && trees[0].acl_of(ours) == trees[1].acl_of(theirs)
}

fn differs(world: &World, trees: [&DataTree; 2], nodes: [Option<&Znode>; 2]) -> Differs {
    let [Some(ours), Some(theirs)] = nodes else {
        let side = usize::from(nodes[0].is_none());
        let data = nodes[side].and_then(preview);
        return Differs::Only { side, data };
    };
    let data = (ours.data != theirs.data).then(|| ValuePair {
        name: "data",
        values: [ours, theirs].map(|node| Some(preview(node)?.quoted())),
    });
    let lists = [trees[0].acl_of(ours), trees[1].acl_of(theirs)];
    let acl = (lists[0] != lists[1]).then(|| ValuePair {
        name: "acl",
        values: lists.map(|list| Some(acl_line(list?, ", "))),
    });
    let stats = differing_stats(world, [ours, theirs]);
    Differs::Values(data.into_iter().chain(stats).chain(acl).collect())
}

fn differing_stats(world: &World, nodes: [&Znode; 2]) -> Vec<ValuePair> {
    let [ours, theirs] = nodes.map(|node| znode::stat(world, node));
    let pairs = ours.into_iter().zip(theirs);
    let other = pairs.filter(|(our, their)| our.value != their.value);
    other
        .map(|(our, their)| ValuePair {
            name: our.name,
            values: [our, their].map(|line| Some(line.also.unwrap_or(line.value))),
        })
        .collect()
}
