//! Checks that a snapshot can be loaded, without building its tree, so that the memory of a backup does not grow with the data.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io;
use std::path::Path;

use zablab_core::model::Zxid;
use zablab_core::storage::codec::DIGEST_VERSION;
use zablab_core::storage::judge::{self, MissingLog, NeededZnodes};
use zablab_core::storage::snapshot::items::{Item, Items};
use zablab_core::storage::{Corrupt, Packing, Why};
use zablab_core::tree::NodeOwner;
use zablab_core::tree::path::CONFIG;

use crate::exactness::last_write;

/// Which writes a snapshot holds.
pub struct Summary {
    /// The last zxid that was applied when the snapshot was finished, if the file says so.
    pub fuzzy_to: Option<Zxid>,
    /// The highest zxid in the stat of a znode.
    pub last_write: Zxid,
    /// The zxid and the time of the newest value.
    pub last_set: (Zxid, i64),
}

/// Parses a snapshot. The inner error says why it cannot be loaded. `last_processed` is as for [`Items::open`].
pub fn check(path: &Path, last_processed: bool) -> io::Result<Result<Summary, Corrupt>> {
    let packing = Packing::of_name(&path.to_string_lossy());
    let open = || File::open(path).map(|file| Items::stream(packing, file, last_processed));
    let (first, second) = (open()?, open()?);
    Ok(first.and_then(summarize).and_then(|(summary, parents)| {
        find_parents(second?, parents)?;
        Ok(summary)
    }))
}

/// A znode that a damaged snapshot gives to a session that it does not know. A server keeps that owner when it falls back to an
/// older snapshot, and then deletes the znode. `begun` is the zxid in the name of the file.
pub fn falsely_owned(path: &Path, begun: Zxid) -> Option<String> {
    let mut items = items_of(path)?;
    let mut sessions = BTreeSet::new();
    loop {
        match items.next_item().ok()?? {
            Item::Session(session, _) => {
                sessions.insert(session);
            }
            Item::Node(path, node) if path.starts_with('/') => {
                // The sessions are written first, so that of a later ephemeral may rightly be missing.
                let is_later = node.stat.czxid > begun && node.stat.pzxid == node.stat.czxid;
                if !is_later
                    && matches!(node.stat.owner(), NodeOwner::Session(it) if !sessions.contains(&it))
                {
                    return Some(path);
                }
            }
            _ => {}
        }
    }
}

/// Whether the snapshot precedes every write. `begun` is the zxid in the name of the file.
pub fn is_of_new_server(path: &Path, begun: Zxid) -> bool {
    items_of(path).is_some_and(|items| judge::is_of_new_server(begun, items))
}

/// Looks in a snapshot that has passed [`check`] for the znodes that its log `needs`.
pub fn missing_log(path: &Path, mut needs: NeededZnodes) -> Option<MissingLog> {
    // The snapshot is read again only if the log needs something from it.
    needs.missing(|_| false)?;
    let mut items = items_of(path)?;
    loop {
        match items.next_item().ok()?? {
            Item::Node(path, _) => needs.found(&path),
            Item::End => return needs.missing(|_| false),
            _ => {}
        }
    }
}

fn items_of(path: &Path) -> Option<Items> {
    let packing = Packing::of_name(&path.to_string_lossy());
    Items::stream(packing, File::open(path).ok()?, false).ok()
}

/// Parents that are still to be found, each with the offset of its first child.
type Parents = BTreeMap<String, u64>;

fn summarize(mut items: Items) -> Result<(Summary, Parents), Corrupt> {
    items.allow_missing_digest();
    let mut summary = Summary {
        fuzzy_to: None,
        last_write: Zxid::ZERO,
        last_set: (Zxid::ZERO, 0),
    };
    let mut parents = Parents::new();
    let mut previous: Option<String> = None;
    loop {
        let at = items.position();
        match items.next_item()? {
            Some(Item::Node(path, node)) => {
                match (path.rsplit_once('/'), &previous) {
                    // Servers write depth first, so the parent is the previous znode or one of its ancestors.
                    (Some((parent, _)), Some(previous)) if is_within(previous, parent) => {}
                    (Some((parent, _)), Some(_)) => {
                        parents.entry(parent.to_owned()).or_insert(at);
                    }
                    _ if path.is_empty() => {}
                    _ => return Err(Corrupt::at(at, Why::Path(path))),
                }
                summary.last_write = summary.last_write.max(last_write(&path, &node));
                if path != CONFIG {
                    summary.last_set = summary.last_set.max((node.stat.mzxid, node.stat.mtime));
                }
                previous = Some(path);
            }
            Some(Item::End) if previous.is_none() => {
                return Err(Corrupt::at(at, Why::Path(String::new())));
            }
            Some(
                Item::Digest {
                    zxid,
                    version: DIGEST_VERSION,
                    ..
                }
                | Item::LastProcessed(zxid),
            ) => {
                summary.fuzzy_to.get_or_insert(zxid);
            }
            Some(_) => {}
            None => return Ok((summary, parents)),
        }
    }
}

fn is_within(path: &str, ancestor: &str) -> bool {
    let rest = path.strip_prefix(ancestor);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// A server loads znodes in any order in which each parent comes before its children.
fn find_parents(mut items: Items, mut parents: Parents) -> Result<(), Corrupt> {
    while let Some((missing, child_at)) = parents.first_key_value() {
        let at = items.position();
        match items.next_item()? {
            Some(Item::Node(path, _)) if parents.get(&path).is_some_and(|child| at < *child) => {
                parents.remove(&path);
            }
            Some(Item::End) | None => {
                return Err(Corrupt::at(*child_at, Why::Path(missing.clone())));
            }
            Some(_) => {}
        }
    }
    Ok(())
}
