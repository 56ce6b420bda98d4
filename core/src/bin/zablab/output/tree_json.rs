//! A tree as JSON, in the same format as the dumps of real servers: one entry for each path that a client can reach
//! from the root.

use data_encoding::BASE64;
use serde::Serialize;
use serde::ser::{SerializeMap, Serializer};
use zablab_core::model::{Acl, Stat};
use zablab_core::tree::{DataTree, Znode};

/// This znode is left out of comparisons. Each server rewrites it for itself, so it differs even between healthy members.
const CONFIG: &str = "/zookeeper/config";

/// A data tree and a path in it. It serializes to JSON as the subtree at that path.
pub struct Dump<'a>(pub &'a DataTree, pub &'a str);

#[derive(Debug, PartialEq, Serialize)]
pub struct NodeJson {
    /// `None` if the server has lost the ACL, so that no client can read the znode.
    acl: Option<Vec<AclJson>>,
    children: Vec<String>,
    data: Option<String>,
    stat: StatJson,
}

#[derive(Debug, PartialEq, Serialize)]
struct AclJson {
    id: String,
    perms: i32,
    scheme: String,
}

#[derive(Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
struct StatJson {
    aversion: i32,
    ctime: i64,
    cversion: i32,
    czxid: i64,
    data_length: i32,
    ephemeral_owner: i64,
    mtime: i64,
    mzxid: i64,
    num_children: i32,
    pzxid: i64,
    version: i32,
}

impl Serialize for Dump<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let paths = visible(self.0, self.1);
        let mut map = serializer.serialize_map(Some(paths.len()))?;
        for path in paths {
            if let Some(found) = self.0.node(&path) {
                map.serialize_entry(&path, &node(self.0, found))?;
            }
        }
        map.end()
    }
}

/// The paths to compare between two servers: all that a client can reach, except `/zookeeper/config`.
pub fn compared(tree: &DataTree) -> Vec<String> {
    let mut paths = visible(tree, "/");
    paths.retain(|path| path != CONFIG);
    paths
}

/// Every path that can be reached from `top` by lists of children, parents first.
pub fn visible(tree: &DataTree, top: &str) -> Vec<String> {
    let mut paths = Vec::new();
    let mut waiting = vec![top.to_owned()];
    while let Some(path) = waiting.pop() {
        let Some(node) = tree.node(&path) else {
            continue;
        };
        let base = path.trim_end_matches('/');
        let children = node.children.iter().map(|name| format!("{base}/{name}"));
        waiting.extend(children.collect::<Vec<_>>().into_iter().rev());
        paths.push(path);
    }
    paths
}

/// A node as a client sees it.
pub fn node(tree: &DataTree, node: &Znode) -> NodeJson {
    let acl = tree.acl_of(node);
    NodeJson {
        acl: acl.map(|list| list.iter().map(entry).collect()),
        children: node.children.iter().map(|name| name.to_string()).collect(),
        data: node.data.as_deref().map(|data| BASE64.encode(data)),
        stat: numbers(&node.client_stat()),
    }
}

fn entry(acl: &Acl) -> AclJson {
    AclJson {
        id: acl.id.clone(),
        perms: acl.perms,
        scheme: acl.scheme.clone(),
    }
}

fn numbers(stat: &Stat) -> StatJson {
    StatJson {
        aversion: stat.aversion,
        ctime: stat.ctime,
        cversion: stat.cversion,
        czxid: stat.czxid.0,
        data_length: stat.data_length,
        ephemeral_owner: stat.ephemeral_owner,
        mtime: stat.mtime,
        mzxid: stat.mzxid.0,
        num_children: stat.num_children,
        pzxid: stat.pzxid.0,
        version: stat.version,
    }
}
