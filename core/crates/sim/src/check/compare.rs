//! Compares two databases in full: the sessions, and each node's data, stat, children and ACL.
//!
//! Digests are not enough, because they cover neither children nor ACLs. ACLs are compared by
//! content, since each server assigns its own ids. The last zxid is not compared, because a leader
//! advances it to the start of its epoch. The content of nodes that each server writes locally is
//! ignored too.

use super::breach_detail::Difference;
use zablab_store::tree::{DataTree, Database, Znode, is_local};

/// Compares `actual` with the expected database, `right`. Returns the path of the first znode that differs and how it
/// differs, or `None` if they are equal.
pub(super) fn difference(actual: &Database, right: &Database) -> Option<(String, Difference)> {
    if actual.sessions != right.sessions {
        return Some(("/".to_owned(), Difference::Sessions));
    }
    let mut ours = actual.tree.iter().peekable();
    let mut theirs = right.tree.iter().peekable();
    loop {
        let (path, how) = match (ours.peek(), theirs.peek()) {
            (None, None) => return None,
            (Some((path, _)), None) => (path, Difference::Extra),
            (None, Some((path, _))) => (path, Difference::Missing),
            (Some((a, _)), Some((b, _))) if a < b => (a, Difference::Extra),
            (Some((a, _)), Some((b, _))) if a > b => (b, Difference::Missing),
            (Some((path, a)), Some((_, b))) => {
                match node_difference(&actual.tree, a, &right.tree, b) {
                    Some(how) if !is_local(path) => (path, how),
                    _ => {
                        ours.next();
                        theirs.next();
                        continue;
                    }
                }
            }
        };
        return Some((path.to_string(), how));
    }
}

fn node_difference(
    our_tree: &DataTree,
    ours: &Znode,
    right_tree: &DataTree,
    right: &Znode,
) -> Option<Difference> {
    if ours.data != right.data {
        Some(Difference::Data)
    } else if ours.stat != right.stat {
        Some(Difference::Stat)
    } else if ours.children != right.children {
        Some(Difference::Children)
    } else if our_tree.acl_of(ours) != right_tree.acl_of(right) {
        Some(Difference::Acl)
    } else {
        None
    }
}
