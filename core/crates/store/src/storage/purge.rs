//! Decides which old snapshots and logs can be deleted.
//!
//! To keep n snapshots, let S be the zxid of the n-th newest valid one. Snapshots below S are deleted. So are logs below S,
//! except the newest log that starts at or before S: a snapshot is fuzzy, and the transactions that make it consistent may
//! start in that log.
//!
//! In ZooKeeper: `PurgeTxnLog`.

use super::disk::{Disk, ReadFiles};
use super::op::{FileName, FileOp};
use super::scan::{log_files, zxid_in_name};
use super::snapshot::{self, Packing};
use crate::base::Order;
use crate::model::Zxid;

/// The smallest number of snapshots that a purge keeps.
pub const RETAIN_MIN: usize = 3;

/// Which snapshots a purge counts as usable when it decides what to delete.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Trust {
    /// Every snapshot that looks complete, as in ZooKeeper.
    Whole,
    /// Only snapshots that would still be complete after a power loss.
    Durable,
}

/// The snapshots that look complete, newest first. With `tmp`, those with a temporary name are included,
/// as in ZooKeeper.
pub fn whole_snapshots(disk: &impl ReadFiles, tmp: bool) -> Vec<(Zxid, FileName)> {
    let names = disk.names().into_iter();
    let mut found: Vec<(Zxid, FileName)> = names
        .map(|name| (snapshot::zxid_of(&name), name))
        .filter(|(zxid, name)| *zxid >= Zxid::ZERO && (tmp || !name.ends_with(".tmp")))
        .filter(|(_, name)| looks_whole(disk, name))
        .collect();
    found.order();
    found.reverse();
    found
}

/// The newest `retain` snapshots (at least three) that a purge counts as usable, newest first.
pub fn retained(disk: &Disk, retain: usize, trust: Trust) -> Vec<(Zxid, FileName)> {
    let mut trusted = match trust {
        Trust::Whole => whole_snapshots(disk, true),
        Trust::Durable => whole_snapshots(&disk.durable_view(), false),
    };
    trusted.truncate(retain.max(RETAIN_MIN));
    trusted
}

/// Returns the operations that delete the files not needed by the newest `retain` snapshots (at least
/// three). Like ZooKeeper, it treats files with an invalid zxid in their name as old. With
/// [`Trust::Durable`], a snapshot with a temporary name is kept.
pub fn ops(disk: &Disk, retain: usize, trust: Trust) -> Vec<FileOp> {
    let Some((oldest, _)) = &retained(disk, retain, trust).pop() else {
        return Vec::new();
    };
    let logs = log_files(disk);
    let straddling = logs.iter().rev().find(|(zxid, _)| zxid <= oldest);
    let goes = |name: &FileName, prefix: &str| {
        name.strip_prefix(prefix)
            .is_some_and(|rest| rest.starts_with('.'))
            && zxid_in_name(name, prefix) < *oldest
            && (trust == Trust::Whole || !name.ends_with(".tmp"))
    };
    let names = disk.names().into_iter();
    names
        .filter(|name| goes(name, "log") || goes(name, "snapshot"))
        .filter(|name| straddling.is_none_or(|(_, kept)| kept != name))
        .map(|name| FileOp::Unlink { name })
        .collect()
}

/// Returns the operations that delete snapshots containing transactions after `zxid`. A server that
/// truncates its log must also do this, because such a snapshot may hold transactions that were never
/// committed (ZOOKEEPER-1549). A fuzzy snapshot can contain transactions after the zxid in its name. If
/// no snapshot remains, the server needs a full SNAP.
pub fn newer_snapshots(disk: &impl ReadFiles, zxid: Zxid) -> Vec<FileOp> {
    let names = disk.names().into_iter();
    names
        .filter(|name| snapshot::zxid_of(name) >= Zxid::ZERO)
        .filter(|name| {
            let content = disk.content(name);
            content.is_some_and(|content| snapshot::reach(content, name) > zxid)
        })
        .map(|name| FileOp::Unlink { name })
        .collect()
}

fn looks_whole(disk: &impl ReadFiles, name: &str) -> bool {
    let content = disk.content(name);
    content.is_some_and(|content| Packing::of_name(name).looks_whole(content))
}
