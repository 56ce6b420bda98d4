//! Finds data that a directory had before the simulated ensemble started, and that the ensemble has lost since.
//!
//! A missing znode is not always lost: the directory may lag behind, and the other servers may have deleted the znode since. It is
//! lost only if the write that created it is not in the leader's history. The leader's log shows whether that is so. If the log was
//! purged, the `cversion` and `pzxid` of the parent often show it. Otherwise the result is reported as unknown.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use zablab_core::model::Zxid;
use zablab_core::storage::purge::whole_snapshots;
use zablab_core::storage::scan::log_files;
use zablab_core::storage::{FileName, LogFile, ReadFiles};
use zablab_core::tree::{DataTree, NodeOwner, NodeStat, Znode, path};

/// The maximum number of paths that are listed for each kind of loss.
const NAMED: usize = 20;

/// What a data directory held before the simulated ensemble was started from it.
pub struct StateBeforeBoot {
    pub number: i64,
    /// `None` if a server cannot start from the directory.
    pub tree: Option<DataTree>,
    /// True if the directory has never had a transaction.
    pub is_empty: bool,
}

/// What became of a znode.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
enum LossKind {
    /// The znode is lost.
    Znode,
    /// The znode is there, and has lost its last value.
    Value,
    /// The znode is there, and has lost its last access control list.
    Acl,
    /// The znode is gone, and may have been deleted.
    Unknown,
}

/// Znodes that the same servers had, and that suffered the same kind of loss.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LostZnodes {
    kind: LossKind,
    count: usize,
    /// The first `NAMED` paths.
    paths: Vec<String>,
    had_by: Vec<i64>,
    /// True if a majority of the directories with data had these znodes, so that their writes count as confirmed.
    pub majority: bool,
}

/// The transactions that the leader is known to have.
struct LeaderHistory {
    /// The time of each record, which distinguishes it from a record of another ensemble with the same zxid.
    records: BTreeMap<Zxid, i64>,
    snapshots: BTreeSet<Zxid>,
}

impl StateBeforeBoot {
    pub fn new(number: i64, tree: Option<DataTree>, files: &impl ReadFiles) -> Self {
        let is_untouched = |tree: &DataTree| {
            let mut stats = tree.iter().filter(|(path, _)| &***path != path::CONFIG);
            stats.all(|(_, node)| node.stat.mzxid.max(node.stat.pzxid) <= Zxid::ZERO)
        };
        let is_empty = tree.as_ref().is_some_and(is_untouched) && records(files).next().is_none();
        Self {
            number,
            tree,
            is_empty,
        }
    }
}

/// The data that the directories had and the tree `now` lacks, with the worst losses first. `files` are the files of the server
/// that holds `now`.
pub fn losses(
    before: &[StateBeforeBoot],
    now: &DataTree,
    files: &impl ReadFiles,
) -> Vec<LostZnodes> {
    let history = LeaderHistory {
        records: records(files).collect(),
        snapshots: whole_snapshots(files, true).iter().map(|it| it.0).collect(),
    };
    let mut had: BTreeMap<(LossKind, &str), Vec<i64>> = BTreeMap::new();
    for directory in before {
        let Some(tree) = &directory.tree else {
            continue;
        };
        for (path, kind) in fates(tree, now, &history) {
            had.entry((kind, path)).or_default().push(directory.number);
        }
    }
    let mut alike: BTreeMap<(LossKind, Vec<i64>), Vec<&str>> = BTreeMap::new();
    for ((kind, path), servers) in had {
        alike.entry((kind, servers)).or_default().push(path);
    }
    let with_data = before.iter().filter(|it| !it.is_empty).count();
    let loss = |((kind, had_by), paths): ((LossKind, Vec<i64>), Vec<&str>)| LostZnodes {
        kind,
        count: paths.len(),
        paths: paths.into_iter().take(NAMED).map(str::to_owned).collect(),
        majority: kind != LossKind::Unknown && had_by.len() > with_data / 2,
        had_by,
    };
    let mut losses: Vec<LostZnodes> = alike.into_iter().map(loss).collect();
    losses.sort_by_key(|loss| !loss.majority);
    losses
}

/// Finds the znodes of `then` that `now` has lost or rolled back. Ephemeral znodes are left out, because they end with their
/// sessions anyway.
fn fates<'a>(
    then: &'a DataTree,
    now: &DataTree,
    history: &LeaderHistory,
) -> BTreeMap<&'a str, LossKind> {
    let mut fates = BTreeMap::new();
    // The iteration visits a parent before its children, so the parent's result is already known.
    for (path, old) in then.iter() {
        let path = path::normal(path);
        if path == path::CONFIG || matches!(old.stat.owner(), NodeOwner::Session(_)) {
            continue;
        }
        let fate = match now.node(path).filter(|new| is_same(&old.stat, &new.stat)) {
            Some(new) => changed(old, new, history),
            None => {
                let parent = path::ancestors(path).next().unwrap_or(path::ROOT);
                let is_lost = fates.get(parent) == Some(&LossKind::Znode);
                match history.has(old.stat.czxid, old.stat.ctime) {
                    Some(true) => None,
                    Some(false) => Some(LossKind::Znode),
                    None if is_lost || never_deleted(path, &old.stat, now) => Some(LossKind::Znode),
                    None => Some(LossKind::Unknown),
                }
            }
        };
        fates.extend(fate.map(|fate| (path, fate)));
    }
    fates
}

/// Whether two stats belong to the same znode. The path alone does not show that, because a znode can be deleted and created again.
fn is_same(old: &NodeStat, new: &NodeStat) -> bool {
    (old.czxid, old.ctime) == (new.czxid, new.ctime)
}

fn changed(old: &Znode, new: &Znode, history: &LeaderHistory) -> Option<LossKind> {
    let (was, is) = (&old.stat, &new.stat);
    let is_no_later = is.version <= was.version || is.mzxid <= was.mzxid;
    let is_foreign = was.version > 0 && history.has(was.mzxid, was.mtime) == Some(false);
    // Only a value that a transaction wrote can be lost. Quota usage, which each server computes for itself, may differ harmlessly.
    let is_written = was.mzxid > Zxid::ZERO && (was.mzxid, was.mtime) != (is.mzxid, is.mtime);
    if is_written && old.data != new.data && (is_no_later || is_foreign) {
        Some(LossKind::Value)
    } else {
        (is.aversion < was.aversion).then_some(LossKind::Acl)
    }
}

/// Whether the stat of the nearest existing ancestor proves that `path` was never deleted. A delete would have advanced that
/// ancestor's `pzxid`, and left it with fewer children than were created.
fn never_deleted(path: &str, old: &NodeStat, now: &DataTree) -> bool {
    let above = path::ancestors(path).find_map(|path| Some((path, now.node(path)?)));
    above.is_some_and(|(path, node)| {
        // The stored `cversion` counts the children ever created. `/zookeeper` exists without having been created, so do not
        // count it among the root's children.
        let children = node
            .children
            .size()
            .saturating_sub((path == path::ROOT).into());
        let has_all = usize::try_from(node.stat.cversion) == Ok(children);
        node.stat.pzxid <= old.czxid || (has_all && node.stat.czxid <= old.czxid)
    })
}

impl LeaderHistory {
    /// Whether the leader has this transaction. Returns `None` if its files cannot tell, because the zxid falls in a range
    /// that only a snapshot covers, or in a gap in the log.
    fn has(&self, zxid: Zxid, time_ms: i64) -> Option<bool> {
        if let Some(time) = self.records.get(&zxid) {
            return Some(*time == time_ms);
        }
        let record_after = self.records.range(zxid..).next().map(|(zxid, _)| *zxid);
        let snapshot_after = self.snapshots.range(zxid..).next().copied();
        let record_before = self.records.range(..zxid).next_back();
        let snapshot_before = self.snapshots.range(..zxid).next_back();
        let before = record_before.map(|(zxid, _)| zxid).max(snapshot_before);
        match (record_after, snapshot_after) {
            (None, None) => Some(false),
            (Some(record), snapshot) if snapshot.is_none_or(|snapshot| snapshot >= record) => {
                record.follows(*before?).then_some(false)
            }
            _ => None,
        }
    }
}

/// The zxid and the timestamp of each log record. Each log file is read up to its first damaged record.
fn records(files: &impl ReadFiles) -> impl Iterator<Item = (Zxid, i64)> {
    let open = |(_, name): (Zxid, FileName)| {
        let content = files.content(&name)?.clone();
        LogFile::open(name, content).ok()
    };
    let logs = log_files(files).into_iter().filter_map(open);
    logs.flat_map(|mut log| {
        std::iter::from_fn(move || {
            let header = log.next_record().ok()?.ok()?.record.txn.header;
            Some((header.zxid, header.time_ms))
        })
    })
}

impl LostZnodes {
    /// Describes the loss in one line of text.
    pub fn in_words(&self) -> String {
        let mut paths = self.paths.join(", ");
        if self.count > self.paths.len() {
            paths.push_str(&format!(" and {} more", self.count - self.paths.len()));
        }
        let what = match self.kind {
            LossKind::Znode | LossKind::Unknown => paths,
            LossKind::Value => format!("the last value of {paths}"),
            LossKind::Acl => format!("the last ACL of {paths}"),
        };
        let who = servers(&self.had_by);
        match (self.kind, self.majority) {
            (LossKind::Unknown, _) => format!(
                "gone: {what}; only {who} had that, and the leader's log does not go back far enough to tell whether it was deleted"
            ),
            (_, true) => format!(
                "lost: {what}; {who} had that, which is a majority of the directories with data"
            ),
            (_, false) => {
                format!("dropped: {what}; only {who} had that, so it may have been unconfirmed")
            }
        }
    }
}

/// Returns a warning if the empty servers form a majority. They can then elect one of themselves, whose empty tree replaces all
/// others.
pub fn empty_majority(before: &[StateBeforeBoot]) -> Option<String> {
    let numbers = |is_empty: bool| -> Vec<i64> {
        let alike = before.iter().filter(|it| it.is_empty == is_empty);
        alike.map(|it| it.number).collect()
    };
    let (empty, others) = (numbers(true), numbers(false));
    (empty.len() > before.len() / 2 && !others.is_empty()).then(|| {
        format!(
            "{} are empty and a majority: if they elect a leader without {}, all data is lost; give them a copy of its version-2 before they start",
            servers(&empty),
            servers(&others)
        )
    })
}

fn servers(numbers: &[i64]) -> String {
    let all: Vec<String> = numbers.iter().map(i64::to_string).collect();
    let word = if all.len() == 1 { "server" } else { "servers" };
    format!("{word} {}", all.join(", "))
}
