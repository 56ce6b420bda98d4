//! Computes, for display, which transactions are covered by the servers' snapshots and by backups in the vault.
//!
//! A snapshot or backup covers the history up to one transaction. The UI draws it as a bracket under the transaction logs. A
//! snapshot taken while writes continued is *fuzzy*: it may contain effects of later transactions, and is consistent only after
//! those are replayed. The *gap* is the committed writes that no backup covers, which would be lost if all disks failed.

use serde::Serialize;

use crate::facts::members::machines;
use crate::facts::servers::log_index::Snapshot;
use crate::facts::servers::past_decisions::{Recall, fuzzy_end};
use zablab_sim::protocol::zab::Peer;
use zablab_sim::world::vault::{Backup, BackupKind, CopyState};
use zablab_sim::world::{End, Host, World};
use zablab_store::base::{Order, ServerId};
use zablab_store::model::{Zx, Zxid};
use zablab_store::storage::backup::ManifestState;

/// The maximum number of snapshots shown per server.
const SNAPSHOTS: usize = 3;
/// The maximum number of backups shown.
const BACKUPS: usize = 3;

/// A snapshot on a disk, written or being written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SpanView {
    /// The zxid in the snapshot's file name. The snapshot contains all transactions up to this one.
    pub zxid: Zx,
    /// If the snapshot is fuzzy, the last transaction whose effects it may also contain.
    pub fuzzy_to: Option<Zx>,
    /// Whether the snapshot is still being written.
    pub writing: bool,
    /// Whether the snapshot survives a power loss.
    pub durable: bool,
    /// Whether the snapshot is unreadable.
    pub damaged: bool,
}

/// A backup in the vault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BackupView {
    pub name: String,
    /// The server that the backup was taken from.
    pub source: ServerId,
    /// Whether the backup was streamed from the tree in memory instead of copied from the files.
    pub hot: bool,
    /// The last transaction in the backup.
    pub zxid: Zx,
    /// For an incremental backup, the first transaction that it adds.
    pub from: Option<Zx>,
    /// For an incremental backup, the backup that it continues.
    pub parent: Option<String>,
    /// If the backup's snapshot is fuzzy, the last transaction that it may contain. No earlier point can be restored.
    pub fuzzy_to: Option<Zx>,
    /// Whether the backup is complete and no verification has rejected it.
    pub whole: bool,
    /// Whether the backup is being copied right now.
    pub runs: bool,
    /// The percentage copied so far, while it is being taken.
    pub percent: Option<u8>,
}

/// The committed writes that no backup covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct GapView {
    /// The last transaction that any usable backup holds, or zero if no backup is usable.
    pub after: Zx,
    /// The newest committed transaction.
    pub to: Zx,
    /// The number of committed writes that no backup covers. Opening or closing a session does not count.
    pub count: u64,
}

/// The newest snapshots of a server, newest first, including one that is still being written. `found` has the snapshots on
/// its disk.
pub(crate) fn spans(host: &Host, found: &[Snapshot], recall: Recall<'_>) -> Vec<SpanView> {
    let walk = host.process.as_ref().and_then(Peer::walk);
    let writing = walk.map(|walk| walk.zxid);
    let newest = found.iter().rev().filter(|found| found.zxid.0 > 0);
    let mut spans: Vec<SpanView> = newest
        .filter(|found| Some(found.zxid) != writing)
        .take(SNAPSHOTS)
        .map(|found| SpanView {
            zxid: found.zxid.into(),
            fuzzy_to: recall.fuzzy_to(host.id, found.zxid).map(Zx::from),
            writing: false,
            durable: found.durable,
            damaged: !found.sound,
        })
        .collect();
    if let (Some(walk), Some(peer)) = (walk, &host.process) {
        let applied = peer.status().applied;
        let being_written = SpanView {
            zxid: walk.zxid.into(),
            fuzzy_to: fuzzy_end(walk.zxid, applied).map(Zx::from),
            writing: true,
            durable: false,
            damaged: false,
        };
        spans.insert(0, being_written);
    }
    spans
}

/// The newest backups, oldest first.
pub(crate) fn backups(world: &World) -> Vec<BackupView> {
    let mut all: Vec<_> = world.vault().iter().collect();
    all.order_by_key(|(name, backup)| (backup.taken_at, (*name).clone()));
    let skip = all.len().saturating_sub(BACKUPS);
    let newest = all.into_iter().skip(skip);
    newest
        .map(|(name, backup)| BackupView {
            name: name.to_string(),
            source: backup.source,
            hot: backup.kind == BackupKind::Hot,
            zxid: backup.zxid.into(),
            from: own_start(backup),
            parent: backup.manifest.parent.as_ref().map(ToString::to_string),
            runs: matches!(backup.work, CopyState::Running(_)),
            fuzzy_to: fuzzy_to(backup),
            whole: backup.counts(),
            percent: percent(backup),
        })
        .collect()
}

/// The percentage copied of an unfinished backup. It is capped at 99, since the source may have
/// grown.
pub fn percent_copied(done: u64, all: u64) -> u8 {
    (done.saturating_mul(100) / all.max(1)).min(99) as u8
}

fn percent(backup: &Backup) -> Option<u8> {
    match backup.manifest.state {
        ManifestState::Taking { done, all } => Some(percent_copied(done, all)),
        ManifestState::Whole | ManifestState::Broken(_) => None,
    }
}

fn own_start(backup: &Backup) -> Option<Zx> {
    let log = backup.manifest.log()?;
    (!backup.stands_alone()).then(|| log.first.into())
}

fn fuzzy_to(backup: &Backup) -> Option<Zx> {
    let base = backup.manifest.snapshot.as_ref()?;
    let seen = base.fuzzy_to.filter(|seen| *seen > base.zxid);
    seen.map(Zx::from)
}

/// The committed writes that no usable backup covers, or `None` if there are none. A backup is not usable if it is
/// incomplete or has failed verification. `behind` counts the committed writes after a zxid.
pub fn gap(world: &World, committed: Zxid, behind: &dyn Fn(Zxid) -> u64) -> Option<GapView> {
    let good = world.vault().iter().filter(|(_, backup)| backup.counts());
    let reached = good.map(|(_, backup)| backup.zxid).max();
    let reached = reached.unwrap_or(Zxid::ZERO);
    let count = behind(reached);
    (count > 0).then(|| GapView {
        after: reached.into(),
        to: committed.into(),
        count,
    })
}

/// Splits the servers into groups that can reach each other, directly or through other servers.
pub(crate) fn groups(world: &World) -> Vec<Vec<ServerId>> {
    let mut left: Vec<ServerId> = machines::in_service(world).map(|host| host.id).collect();
    let mut groups = Vec::new();
    while !left.is_empty() {
        let mut group = vec![left.remove(0)];
        let mut at = 0;
        while let Some(from) = group.get(at).copied() {
            let cut = |to: &ServerId| world.is_cut(End::Server(from), End::Server(*to));
            let (stay, near): (Vec<_>, Vec<_>) = left.iter().copied().partition(cut);
            left = stay;
            group.extend(near);
            at += 1;
        }
        group.order();
        groups.push(group);
    }
    groups
}
