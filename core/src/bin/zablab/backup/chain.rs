//! What the manifests say about a chain of backups: which zxids and times it covers.
//!
//! Nothing here opens a snapshot or a log, so a large vault is surveyed quickly. A manifest names
//! only the first and the last record of each log, so some answers are bounds.

use std::collections::BTreeSet;

use zablab_core::model::Zxid;
use zablab_core::storage::backup::{BackupId, Manifest, Records};

use super::vault::VaultDir;

/// A backup with the backups that it builds on.
#[derive(Clone)]
pub struct Chain<'a> {
    /// Oldest first, and never empty. The first is a full backup, unless that is lost.
    pub links: Vec<&'a Manifest>,
    /// Orders the chains by their completion. A backup counts as no older than its parents, even
    /// if only a clock that was set back gives its place.
    pub position: usize,
}

/// A logged transaction, with its time on the leader's clock.
#[derive(Clone, Copy)]
pub struct Write {
    pub zxid: Zxid,
    pub ms: i64,
}

/// Whether a chain has a transaction.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Presence {
    Held,
    /// It lies in a log with several epochs, and a manifest does not say where each ends.
    Possible,
    /// The chain continues in a later epoch directly after this zxid.
    SkippedAfter(Zxid),
    Outside,
}

/// The chain of each whole backup that no other continues, in the order of their completion.
pub fn all(vault: &VaultDir) -> Vec<Chain<'_>> {
    let whole = vault.backups().filter(|backup| backup.is_whole());
    let parents: BTreeSet<&BackupId> = whole.clone().flat_map(|it| &it.parent).collect();
    let tips = whole.filter(|backup| !parents.contains(&backup.id));
    let mut chains: Vec<Chain> = tips.map(|tip| Chain::to(vault, tip)).collect();
    chains.sort_by_cached_key(|chain| (chain.position, chain.last(), chain.id()));
    chains
}

/// Each chain up to its last backup of a data directory, in the order of their completion. With
/// `--parent`, a chain can continue in another directory.
pub fn of_source<'a>(vault: &'a VaultDir, source: &str) -> Vec<Chain<'a>> {
    let last = |chain: Chain<'a>| chain.links.into_iter().rfind(|it| it.source == source);
    let tips = all(vault).into_iter().filter_map(last);
    let mut own: Vec<Chain> = tips.map(|tip| Chain::to(vault, tip)).collect();
    own.sort_by_key(|it| it.position);
    own
}

/// Groups chains by their data directory, and keeps their order within each group.
pub fn by_source<'a>(chains: &[Chain<'a>]) -> Vec<Vec<Chain<'a>>> {
    let mut sorted = chains.to_vec();
    sorted.sort_by_key(Chain::source);
    let groups = sorted.chunk_by(|a, b| a.source() == b.source());
    groups.map(<[Chain]>::to_vec).collect()
}

impl<'a> Chain<'a> {
    pub fn to(vault: &'a VaultDir, tip: &'a Manifest) -> Self {
        let ancestors = std::iter::successors(Some(tip), |it| vault.get(it.parent.as_ref()?));
        // Edited manifests may name each other as parents.
        let mut seen = BTreeSet::new();
        let mut links: Vec<_> = ancestors.take_while(|it| seen.insert(&it.id)).collect();
        links.reverse();
        let positions = links.iter().map(|it| vault.position(&it.id));
        let position = positions.fold(0, usize::max);
        Self { links, position }
    }

    pub fn root(&self) -> &'a Manifest {
        self.links[0]
    }

    pub fn tip(&self) -> &'a Manifest {
        self.links[self.links.len() - 1]
    }

    pub fn id(&self) -> &'a BackupId {
        &self.tip().id
    }

    pub fn source(&self) -> &'a str {
        &self.tip().source
    }

    /// The zxid after which the log is replayed.
    pub fn base(&self) -> Zxid {
        let snapshot = self.root().snapshot.as_ref().map(|it| it.zxid);
        snapshot.or(self.root().follows_zxid).unwrap_or(Zxid::ZERO)
    }

    /// The earliest zxid at which the snapshot may be free of later writes.
    pub fn first(&self) -> Zxid {
        let fuzzy_to = self.root().snapshot.as_ref().and_then(|it| it.fuzzy_to);
        let write = fuzzy_to.filter(|zxid| !zxid.is_epoch_start());
        write.unwrap_or(self.base())
    }

    pub fn last(&self) -> Zxid {
        self.tip().zxid()
    }

    pub fn logs(&self) -> impl Iterator<Item = &'a Records> {
        let parts = self.links.iter().flat_map(|link| &link.files);
        parts.flat_map(|part| &part.records)
    }

    /// The first and the last record of each log. Some may be older than the snapshot.
    pub fn writes(&self) -> impl Iterator<Item = Write> {
        let ends = |log: &Records| [(log.first, log.first_ms), (log.last.zxid, log.last_ms)];
        let ends = self.logs().flat_map(ends);
        ends.map(|(zxid, ms)| Write { zxid, ms })
    }

    /// The time of a transaction, if a manifest names it.
    pub fn time_of(&self, zxid: Zxid) -> Option<i64> {
        self.writes().find(|it| it.zxid == zxid).map(|it| it.ms)
    }

    /// A lower bound for the time of `zxid`.
    pub fn earliest_ms(&self, zxid: Zxid) -> Option<i64> {
        let before = self.writes().filter(|it| it.zxid <= zxid);
        before.last().map(|it| it.ms)
    }

    /// An upper bound for the time of `zxid`.
    pub fn latest_ms(&self, zxid: Zxid) -> i64 {
        let copied = self.links.iter().find(|it| it.zxid() >= zxid);
        let copied = copied.unwrap_or(&self.tip()).taken_ms;
        match self.writes().find(|it| it.zxid >= zxid) {
            Some(write) if write.zxid == zxid => write.ms,
            Some(later) => later.ms.min(copied),
            None => copied,
        }
    }

    /// Whether the chain has a write at or after this time, and so all writes before it.
    pub fn reaches(&self, ms: i64) -> bool {
        self.writes().any(|it| it.ms >= ms)
    }

    /// False if the manifests show that no point of the chain is known to precede this time.
    pub fn may_begin_before(&self, ms: i64) -> bool {
        let first = self.first();
        let logged = self.logs().find(|log| log.last.zxid >= first);
        let earliest = logged.map(|log| self.time_of(first).unwrap_or(log.first_ms));
        earliest.is_some_and(|it| it < ms) || self.latest_ms(first) < ms
    }

    pub fn presence(&self, zxid: Zxid) -> Presence {
        let mut before = self.base();
        if !(before..=self.last()).contains(&zxid) {
            return Presence::Outside;
        }
        if zxid == before {
            return Presence::Held;
        }
        for log in self.logs() {
            let last = log.last.zxid;
            if zxid < log.first {
                break;
            }
            if zxid <= last {
                let is_in_last_epoch = zxid.epoch() == last.epoch() && !zxid.is_epoch_start();
                return match zxid == log.first || is_in_last_epoch {
                    true => Presence::Held,
                    false => Presence::Possible,
                };
            }
            before = before.max(last);
        }
        Presence::SkippedAfter(before)
    }

    /// An upper bound for the zxid of the last write before a time.
    pub fn last_needed_before(&self, ms: i64) -> Zxid {
        let begun = self.logs().filter(|log| log.first_ms < ms);
        begun.map(|log| log.last.zxid).fold(self.first(), Zxid::max)
    }

    /// The chain up to the first backup that reaches `zxid`, unless that is the whole chain.
    pub fn shortened(&self, vault: &'a VaultDir, zxid: Zxid) -> Option<Self> {
        let tip = self.links.iter().find(|it| it.zxid() >= zxid)?;
        (tip.id != *self.id()).then(|| Self::to(vault, tip))
    }
}
