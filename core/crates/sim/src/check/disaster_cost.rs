//! Measures the cost of a disaster: the confirmed writes that were lost, and the downtime.
//!
//! A write is *confirmed* once a client has been told that it succeeded. A *joint restore* restores several servers from one
//! backup, and *declares* which confirmed writes it discards.
//!
//! The recovery point is the last confirmed write that survived. The data loss (RPO) is the time from it to the last
//! lost write. The downtime (RTO) is the time from the last write confirmed before the recovery to the first one after
//! it. Both are measured results, not the objectives that an operator promises.

use super::monitor::Monitor;
use zablab_store::base::{Duration, Instant, StepId};
use zablab_store::model::Zxid;

/// What a disaster cost.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DisasterCost {
    /// Confirmed writes that are gone, oldest first.
    pub lost: Vec<Zxid>,
    /// How many of the lost writes are not among those that a restore announced it would discard.
    pub undeclared: usize,
    /// How many confirmed writes survived.
    pub left: usize,
    /// The last surviving confirmed write before the lost ones.
    pub kept: Option<Zxid>,
    /// The confirmation times of `kept` and of the last lost write. `None` if no write was lost, or none survived before the
    /// lost ones.
    pub gap: Option<(Instant, Instant)>,
    /// When the last write before the recovery was confirmed.
    pub last_before: Option<Instant>,
    /// When the first write after the recovery was confirmed.
    pub first_after: Option<Instant>,
}

impl DisasterCost {
    /// The data loss (RPO): the time from the last write that survived to the last one that was lost.
    pub fn rpo(&self) -> Option<Duration> {
        self.gap.map(|(kept, lost)| lost.since(kept))
    }

    /// The downtime (RTO): the time from the last confirmed write before the recovery to the first one after it.
    pub fn rto(&self) -> Option<Duration> {
        Some(self.first_after?.since(self.last_before?))
    }
}

impl Monitor {
    /// Returns the lost writes and the downtime of the run's disaster. Returns `None` if no acknowledged write was lost and no
    /// group of servers was restored from a backup. It scans every transaction of the run.
    pub fn disaster_cost(&self) -> Option<DisasterCost> {
        self.disaster_cost_at(u64::MAX, &self.lost(), None)
    }

    /// The cost of the disaster as it stood after `steps` steps. The monitor knows only the current state, so the caller supplies
    /// two facts about that time. `gone` lists, in order, the writes that were unrecoverable then. `by_hand` is the time at which
    /// service last resumed after an operator had restored files during an outage.
    pub fn disaster_cost_at(
        &self,
        steps: u64,
        gone: &[Zxid],
        by_hand: Option<Instant>,
    ) -> Option<DisasterCost> {
        let by_then = |step: Option<StepId>| step.is_some_and(|step| step.0 < steps);
        let jointly = self.restored_at.filter(|(step, _)| by_then(Some(*step)));
        let restored = jointly.map(|(_, at)| at).max(by_hand);
        let mut confirmed = Vec::new();
        for (zxid, entry) in &self.ghost.ledger {
            if let Some(at) = entry.confirmed_at.filter(|_| by_then(entry.confirmed)) {
                let lost = by_then(entry.declared) || gone.binary_search(zxid).is_ok();
                confirmed.push((*zxid, at, lost));
            }
        }
        let lost: Vec<_> = confirmed.iter().filter(|(.., lost)| *lost).collect();
        if lost.is_empty() && restored.is_none() {
            return None;
        }
        let first_lost = lost.first().map(|(zxid, ..)| *zxid);
        let last_lost = lost.iter().map(|(_, at, _)| *at).max();
        let before = |zxid: &Zxid| first_lost.is_none_or(|first| *zxid < first);
        let kept = confirmed
            .iter()
            .rev()
            .find(|(z, _, lost)| !lost && before(z));
        let turn = restored.or(last_lost).unwrap_or_default();
        let times = || confirmed.iter().map(|(_, at, _)| *at);
        // The downtime ends with the first write that is confirmed after the recovery. Unless there was a restore, the creation
        // or expiry of a session does not count as such a write.
        let recovers = |zxid: Zxid| {
            let known = self.transaction(zxid);
            restored.is_some() || known.is_none_or(|it| !it.record.txn.body.is_of_session())
        };
        let after = confirmed
            .iter()
            .filter(|(zxid, at, _)| *at > turn && recovers(*zxid));
        Some(DisasterCost {
            undeclared: lost
                .iter()
                .filter(|(zxid, ..)| !by_then(self.ghost.ledger[zxid].declared))
                .count(),
            left: confirmed.len() - lost.len(),
            lost: lost.iter().map(|(zxid, ..)| *zxid).collect(),
            kept: kept.map(|(zxid, ..)| *zxid),
            gap: kept.zip(last_lost).map(|((_, at, _), lost)| (*at, lost)),
            last_before: times().filter(|at| *at <= turn).max(),
            first_after: after.map(|(_, at, _)| *at).min(),
        })
    }
}
