//! Finds writes to znodes that do not exist. Zxids do not show that the log of a whole epoch, or
//! its end, is missing, and old releases log no digests. A server skips such writes and starts.
//!
//! A fuzzy snapshot lacks a znode only if that was deleted while the snapshot was written, so the
//! log deletes it too. That excuses the earlier writes to it, unless the snapshot is that of a new
//! server, which is never fuzzy.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::{Mix, Text};
use crate::model::{Txn, TxnBody, Zxid};
use crate::storage::snapshot::items::{Item, Items};
use crate::storage::{FileName, Packing, ReadFiles, snapshot};
use crate::tree::{Database, path};

use super::log_from;

/// The evidence that a log is missing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissingLog {
    /// The first write that cannot apply, with its log and the znode that it needs.
    pub zxid: Zxid,
    pub file: FileName,
    pub path: String,
    /// How many znodes are needed and do not exist.
    pub znodes: usize,
}

impl MissingLog {
    /// Judges the tree `db`, which was recovered from `snapshot` and the logs in `files`.
    pub fn find(files: &impl ReadFiles, snapshot: Option<&str>, db: &Database) -> Option<Self> {
        let (start, end) = (snapshot.map_or(Zxid::ZERO, snapshot::zxid_of), db.last_zxid);
        let is_empty = snapshot.is_none_or(|name| {
            let open = |it| Items::open(Packing::of_name(name), it, false).ok();
            let items = files.content(name).cloned().and_then(open);
            items.is_some_and(|items| is_of_new_server(start, items))
        });
        let mut needs = NeededZnodes::between(start, end, is_empty)?;
        // Digests show every loss, so a log that has them is not read a second time.
        let newest = log_from(files, end).next()?.ok()?;
        if newest.record.txn.digest.is_some() {
            return None;
        }
        let mut last = start;
        for found in log_from(files, start).map_while(Result::ok) {
            let zxid = found.record.zxid();
            // Later writes of the same epoch count, because the loss then precedes `end` too.
            if zxid > end && zxid != last.next() {
                break;
            }
            last = last.max(zxid);
            needs.add(&found.file, &found.record.txn);
        }
        needs.missing(|path| db.tree.node(path).is_some())
    }

    pub fn text(&self) -> Text {
        let count = match self.znodes {
            1 => Text::default(),
            n => text!(" (the log needs {n} such znodes)", "（这样的 znode 共 {n} 个）"; n),
        };
        text!(
            "an earlier log is missing, because {zxid} needs {path}, which does not exist{count}",
            "缺少更早的日志：{zxid} 用到的 {path} 并不存在{count}";
            zxid = format!("{:#x}", self.zxid), path = self.path, count
        )
    }
}

/// The znodes that a log needs and does not create, so that its snapshot must have them.
pub struct NeededZnodes {
    snapshot: Zxid,
    is_empty: bool,
    /// Hashes stand for the paths, which would take several times the memory.
    created: BTreeSet<u64>,
    needed: BTreeMap<String, Need>,
    /// The last `closeSession` that does not list the ephemerals that it deletes, as before 3.6.
    unlisted_close: Zxid,
}

struct Need {
    first: Zxid,
    file: FileName,
    last: Zxid,
    is_parent: bool,
}

impl NeededZnodes {
    /// Begins after a snapshot. Returns `None` if the log ends in the snapshot's epoch, where a
    /// loss shows as a gap.
    pub fn between(snapshot: Zxid, end: Zxid, is_empty: bool) -> Option<Self> {
        (end.epoch() > snapshot.epoch()).then(|| Self {
            snapshot,
            is_empty,
            created: BTreeSet::new(),
            needed: BTreeMap::new(),
            unlisted_close: Zxid::ZERO,
        })
    }

    /// Takes the next transaction of the log.
    pub fn add(&mut self, file: &FileName, txn: &Txn) {
        if txn.header.zxid > self.snapshot && !txn.body.is_error() {
            self.add_operation(file, txn.header.zxid, &txn.body);
        }
    }

    fn add_operation(&mut self, file: &FileName, zxid: Zxid, body: &TxnBody) {
        let parent = |path| path::split(path).map_or(path::ROOT, |(parent, _)| parent);
        match body {
            TxnBody::Multi(all) => all.iter().for_each(|it| self.add_operation(file, zxid, it)),
            TxnBody::Create { path, .. }
            | TxnBody::CreateTtl { path, .. }
            | TxnBody::CreateContainer { path, .. } => {
                self.need(parent(path), true, file, zxid);
                self.created.insert(hash(path));
            }
            TxnBody::Delete { path } | TxnBody::DeleteContainer { path } => {
                self.need(parent(path), true, file, zxid);
                self.need(path, false, file, zxid);
                self.excuse(path);
            }
            TxnBody::SetData { path, .. } | TxnBody::SetAcl { path, .. } => {
                self.need(path, false, file, zxid);
            }
            TxnBody::CloseSession { paths: Some(all) } => all.iter().for_each(|it| self.excuse(it)),
            TxnBody::CloseSession { paths: None } => self.unlisted_close = zxid,
            _ => {}
        }
    }

    fn need(&mut self, path: &str, is_parent: bool, file: &FileName, zxid: Zxid) {
        // In its own epoch, a snapshot may rightly be ahead of a log whose end a power loss took.
        let is_late = zxid.epoch() > self.snapshot.epoch();
        if !is_late || is_built_in(path) || self.created.contains(&hash(path)) {
            return;
        }
        let need = self.needed.entry(path.to_owned()).or_insert_with(|| Need {
            first: zxid,
            file: file.clone(),
            last: zxid,
            is_parent,
        });
        need.last = zxid;
        need.is_parent |= is_parent;
    }

    fn excuse(&mut self, path: &str) {
        if !self.is_empty {
            self.needed.remove(path);
        }
    }

    /// Notes a znode of the snapshot, for a caller that has no tree.
    pub fn found(&mut self, path: &str) {
        self.needed.remove(path);
    }

    /// The verdict after the last transaction. `exists` says whether the tree then has a znode.
    pub fn missing(&self, exists: impl Fn(&str) -> bool) -> Option<MissingLog> {
        // An ephemeral has no children.
        let may_be_closed = |it: &Need| !it.is_parent && it.last < self.unlisted_close;
        let all = self.needed.iter();
        let missing: Vec<_> = all
            .filter(|(path, need)| self.is_empty || !(exists(path) || may_be_closed(need)))
            .collect();
        let (path, need) = missing.iter().min_by_key(|(_, need)| need.first)?;
        Some(MissingLog {
            zxid: need.first,
            file: need.file.clone(),
            path: (*path).clone(),
            znodes: missing.len(),
        })
    }
}

/// Whether a snapshot with this zxid in its name precedes every write.
pub fn is_of_new_server(zxid: Zxid, mut items: Items) -> bool {
    if !zxid.is_epoch_start() || zxid.epoch().0 > 1 {
        return false;
    }
    loop {
        match items.next_item() {
            Ok(Some(Item::End)) => return true,
            Ok(Some(Item::Node(path, _))) if !is_built_in(&path) => return false,
            Ok(Some(Item::Session(..)) | None) | Err(_) => return false,
            Ok(Some(_)) => {}
        }
    }
}

/// A server adds these znodes itself. A snapshot calls the root by the empty path.
fn is_built_in(path: &str) -> bool {
    ["", path::ROOT, path::ZOOKEEPER, path::QUOTA, path::CONFIG].contains(&path)
}

fn hash(path: &str) -> u64 {
    Mix::new().bytes(path.as_bytes()).value()
}
