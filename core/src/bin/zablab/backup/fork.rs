//! Finds out from the manifests that a data directory went back between two backups, because it
//! was wiped or restored, or its log was truncated.
//!
//! The later backup then does not continue the history of the earlier one. The manifests do not
//! show this if a directory has overtaken its old zxid and purged the evidence. Then it takes a
//! comparison of the trees, whose result a job or `prune` stores in the vault.

use std::collections::BTreeMap;

use zablab_core::model::Zxid;
use zablab_core::storage::backup::BackupId;

use super::chain::{Chain, Presence, Write};
use super::epoch;
use super::log_state::LogState;
use super::vault::VaultDir;

/// Two chains of one directory that have different histories.
pub struct Fork<'a> {
    older: &'a Chain<'a>,
    newer: &'a Chain<'a>,
    /// The histories may be the same up to this zxid.
    pub after: Zxid,
    /// Whether the newer chain uses zxids of the older one for other writes.
    reuses: bool,
}

impl<'a> Fork<'a> {
    pub fn between(older: &'a Chain<'a>, newer: &'a Chain<'a>) -> Option<Self> {
        let reused = first_reused(older, newer);
        let after = match (reused, newer.presence(older.last())) {
            (Some(zxid), _) => {
                let known = newer.writes().map(|it| it.zxid).chain([newer.base()]);
                known.filter(|it| *it < zxid).fold(Zxid::ZERO, Zxid::max)
            }
            _ if newer.last() < older.last() => newer.last(),
            // A snapshot may be named after the start of an epoch, which is in no log.
            (None, Presence::SkippedAfter(zxid)) if !older.last().is_epoch_start() => zxid,
            _ => return None,
        };
        Some(Self {
            older,
            newer,
            after,
            reuses: reused.is_some(),
        })
    }

    pub fn is_ambiguous_at(&self, zxid: Zxid) -> bool {
        self.reuses && zxid > self.after
    }

    /// Whether either history may have been the directory's at this time.
    pub fn is_ambiguous_before(&self, ms: i64) -> bool {
        let (older, newer) = (self.older, self.newer);
        let common = newer.earliest_ms(self.after);
        let parted = common.max(older.earliest_ms(self.after.next()));
        let had_gone_back = newer.root().taken_ms < ms
            || newer.writes().any(|it| it.zxid > self.after && it.ms < ms);
        parted < Some(ms) && (older.reaches(ms) || !had_gone_back)
    }

    pub fn in_words(&self) -> String {
        let (older, newer) = (self.older.id(), self.newer.id());
        let (was, is) = (self.older.last(), self.newer.last());
        let how = if is < was {
            format!("ends at {is:#x}, a lower zxid than the {was:#x} of the earlier {older}")
        } else if self.reuses {
            format!("has other writes than the earlier {older} under the same zxids")
        } else {
            format!(
                "lacks the writes of the earlier {older} after {:#x}",
                self.after
            )
        };
        format!("the directory went back: {newer} {how}")
    }
}

/// The lowest zxid that is seen to stand for different writes in the two chains.
fn first_reused(older: &Chain, newer: &Chain) -> Option<Zxid> {
    let times: BTreeMap<Zxid, i64> = older.writes().map(|it| (it.zxid, it.ms)).collect();
    let ended = times
        .values()
        .copied()
        .fold(older.latest_ms(older.last()), i64::max);
    let differs = |write: &Write| match times.get(&write.zxid) {
        Some(ms) => *ms != write.ms,
        None => write.zxid <= older.last() && write.ms > ended,
    };
    let sums = older.logs().map(|it| (it.last.zxid, it.last.checksum));
    let sums: BTreeMap<Zxid, u32> = sums.collect();
    let ends = newer.logs().map(|it| &it.last);
    let by_sum = ends.filter(|it| sums.get(&it.zxid).is_some_and(|sum| *sum != it.checksum));
    let by_time = newer.writes().filter(differs).map(|it| it.zxid);
    by_time.chain(by_sum.map(|it| it.zxid)).min()
}

/// A backup without the server's present log ends early, although the directory has lost nothing.
pub fn shows_history(vault: &VaultDir, chain: &Chain) -> bool {
    let mut states = chain.links.iter().map(|it| vault.log_state(&it.id));
    !matches!(vault.log_state(chain.id()), Some(LogState::Unmounted(_)))
        && !states.all(|it| it.is_some_and(LogState::is_stale))
}

/// Says how the directory went back between a chain and the next one, if it did.
pub fn went_back(vault: &VaultDir, older: &Chain, next: &Chain) -> Option<String> {
    if !shows_history(vault, next) {
        return None;
    }
    if let Some(fork) = Fork::between(older, next) {
        return Some(fork.in_words());
    }
    let has = |chain: &Chain, id: &BackupId| chain.links.iter().any(|it| it.id == *id);
    let mut breaks = vault.breaks().iter();
    if let Some(found) = breaks.find(|it| has(older, &it.after) && !has(next, &it.after)) {
        return Some(format!("the directory went back: {found}"));
    }
    let id = older.id();
    if vault
        .pruned()
        .is_ok_and(|it| it.went_back_after.contains(id))
    {
        return Some(format!("the directory went back after {id}"));
    }
    // Once a restored server has written a snapshot, only its epoch shows the restore.
    let (was, is) = (older.last().epoch(), next.base().epoch());
    epoch::suggests_restore(was, is).then(|| {
        format!("the directory probably went back: after {id}, its epoch rose from {was} to {is}")
    })
}

/// Describes a fork that somebody who restores `chain` to `zxid` should know of: either the
/// directory has given up that write since, or the chain lacks writes of an earlier backup.
pub fn concerning(vault: &VaultDir, chains: &[Chain], chain: &Chain, zxid: Zxid) -> Option<String> {
    let others = chains.iter().filter(|it| it.source() == chain.source());
    let others = others.filter(|it| shows_history(vault, it) && shows_history(vault, chain));
    let later = others.clone().filter(|it| it.position > chain.position);
    let earlier = others.rev().filter(|it| it.position < chain.position);
    // The backups that showed where the histories part may have been pruned.
    let own = chains
        .iter()
        .rfind(|it| it.root().id == chain.root().id)
        .unwrap_or(chain);
    let next = later.clone().find(|it| it.position > own.position);
    let unlocated = next.filter(|next| Fork::between(own, next).is_none());
    let mut since = later.filter_map(|it| Fork::between(chain, it).filter(|it| zxid > it.after));
    let mut before =
        earlier.filter_map(|it| Fork::between(it, chain).filter(|it| zxid >= it.after));
    if let Some(fork) = since.next() {
        return Some(format!(
            "this point has writes that were given up when {}",
            fork.in_words()
        ));
    }
    if let Some(how) = unlocated.and_then(|next| went_back(vault, own, next)) {
        return Some(format!(
            "this point may have writes that were given up when {how}"
        ));
    }
    Some(format!(
        "this backup is from after {}",
        before.next()?.in_words()
    ))
}
