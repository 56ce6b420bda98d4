//! Decides whether a transaction belongs to the history of a backup, even after restores have discarded some transactions.
//!
//! A restore produces only the tree as of some zxid. This module works out which transactions built that tree, in order to find
//! the writes that were confirmed to clients but are missing after the restore. In the example, zxids are written as
//! `epoch.counter`. The first restore discards 1.41 to 1.60, and the second discards 3.3 to 3.9.
//!
//! ```text
//!   epoch 1    1.1 … 1.40 … 1.60              a joint restore to 1.40
//!   epoch 3            └──► 3.1 … 3.9         another one, to 3.2
//!   epoch 5                  └──► 5.1 …       1.41 is in the first line alone, 3.3 in the second
//! ```
//! Each restore of all servers starts a new branch of the history. Transactions of its new epoch, or of a later one, continue from
//! the zxid that was restored.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use zablab_store::base::Gather;
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::{Content, FileName, LastLog, scan};

/// The points at which restores of all servers branched the history, oldest first. Each is the new epoch and the restored zxid.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HistoryForks(Arc<Vec<(Epoch, Zxid)>>);

/// The set of transactions that led to the state at `zxid`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    zxid: Zxid,
    /// The zxid of the backup's snapshot. All transactions that led up to it are part of the history.
    base: Zxid,
    /// The transactions that the log adds after `base`.
    records: BTreeSet<Zxid>,
    forks: HistoryForks,
}

impl HistoryForks {
    /// Records a restore to zxid `at`, after which the history continues in `epoch`.
    pub fn add_fork(&mut self, epoch: Epoch, at: Zxid) {
        Arc::make_mut(&mut self.0).push((epoch, at));
    }

    /// Whether the transaction is in the history that ends at `end`.
    pub(super) fn lead(&self, zxid: Zxid, mut end: Zxid) -> bool {
        for (epoch, at) in self.0.iter().rev() {
            if end.epoch() < *epoch {
                continue;
            }
            if zxid.epoch() >= *epoch {
                break;
            }
            end = *at;
        }
        zxid <= end
    }

    /// Whether the transaction is in the current history, which means that no restore has discarded it.
    pub fn stand(&self, zxid: Zxid) -> bool {
        self.lead(zxid, Zxid(i64::MAX))
    }
}

impl History {
    /// The history in these files up to `zxid`. `base` is the zxid of their snapshot.
    pub(super) fn of(
        files: &BTreeMap<FileName, Content>,
        base: Zxid,
        zxid: Zxid,
        forks: HistoryForks,
    ) -> Self {
        let records = scan::records(files, base.next(), LastLog::MayBeTorn);
        let zxids = records
            .map_while(Result::ok)
            .map(|found| found.record.zxid());
        Self {
            zxid,
            base,
            records: zxids.filter(|found| *found <= zxid).gather(),
            forks,
        }
    }

    pub const fn zxid(&self) -> Zxid {
        self.zxid
    }

    /// Whether the transaction is part of this history.
    pub fn has(&self, zxid: Zxid) -> bool {
        self.records.contains(&zxid) || self.forks.lead(zxid, self.base)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn z(epoch: i64, counter: u32) -> Zxid {
        Zxid::new(Epoch(epoch), counter)
    }

    #[test]
    fn what_a_restore_ended_is_in_the_old_line_and_not_in_the_new_one() {
        let mut forks = HistoryForks::default();
        assert!(forks.stand(z(1, 60)));
        forks.add_fork(Epoch(3), z(1, 40));
        forks.add_fork(Epoch(5), z(3, 2));
        assert!(forks.lead(z(1, 41), z(1, 60)) && forks.lead(z(1, 40), z(3, 9)));
        assert!(!forks.lead(z(1, 41), z(3, 9)) && !forks.lead(z(1, 41), z(5, 1)));
        assert!(forks.lead(z(3, 3), z(3, 9)) && !forks.lead(z(3, 3), z(5, 1)));
        assert!(forks.stand(z(3, 2)) && forks.stand(z(5, 7)) && !forks.stand(z(1, 41)));
        forks.add_fork(Epoch(7), z(1, 60));
        assert!(forks.stand(z(1, 41)) && !forks.stand(z(3, 1)));
    }
}
