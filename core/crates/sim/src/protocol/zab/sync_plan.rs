//! DIFF, TRUNC or SNAP? The leader's choice for one learner, as a pure function.
//!
//! The choice depends on the learner's last zxid. Below, `min` and `max` are the oldest and the newest zxid in the leader's
//! in-memory log of committed transactions.
//!
//! | The learner's last zxid is | The leader sends |
//! | --- | --- |
//! | the leader's last zxid | an empty DIFF |
//! | negative (it has no history) | SNAP |
//! | above `max`, and not the start of an epoch | TRUNC to `max` |
//! | above `max`, and the start of an epoch | SNAP, because there is no transaction to truncate or compare |
//! | from `min` to `max`, and in the log | DIFF with the later transactions |
//! | from `min` to `max`, but not in the log | TRUNC to the previous entry and then the rest, or SNAP if that crosses epochs |
//! | below `min` | transactions from the log on disk if that is short enough and has no gap, otherwise SNAP |
//!
//! In ZooKeeper: `LearnerHandler.syncFollower` and `queueCommittedProposals`.

use std::sync::Arc;

use serde::Serialize;

use zablab_store::model::{Record, Zxid};

/// How a learner is brought up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "UPPERCASE")]
pub enum SyncMode {
    /// It has a prefix of the history: only the rest is sent.
    Diff,
    /// It has transactions that the leader lacks, and must truncate them first.
    Trunc,
    /// It takes the whole tree.
    Snap,
}

impl SyncMode {
    /// The name of its packet.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Diff => "DIFF",
            Self::Trunc => "TRUNC",
            Self::Snap => "SNAP",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SyncReason {
    /// The learner is up to date.
    Equal,
    /// The learner has no usable history.
    Nothing,
    /// The learner's last zxid is within the leader's in-memory log of committed transactions.
    InCommittedLog {
        /// Oldest zxid of the committed log.
        min: Zxid,
        max: Zxid,
    },
    /// The learner's last zxid is older than the leader's in-memory log of committed transactions, and the leader's log on
    /// disk has the transactions in between.
    InDiskLog {
        /// Oldest zxid of the committed log.
        min: Zxid,
    },
    /// The learner is ahead of everything the leader has.
    Ahead {
        /// Newest zxid of the leader.
        max: Zxid,
    },
    /// The leader's log lacks the learner's last zxid, but the next higher zxid in it is from the same epoch as the
    /// learner's. The learner gets a TRUNC.
    UnknownTail {
        /// The zxid to which the learner truncates: the last one in the leader's log below the learner's last zxid.
        prev: Zxid,
    },
    /// The leader's log lacks the learner's last zxid, and the next higher zxid in it is from a later epoch. The learner
    /// gets a SNAP.
    OtherEpoch {
        /// The first zxid in the leader's log that is higher than the learner's last zxid.
        entry: Zxid,
    },
    /// The learner's last zxid is the start of an epoch (counter 0) that is later than anything in the leader's log.
    UnknownEpoch {
        /// Newest zxid of the leader.
        max: Zxid,
    },
    /// The learner is too far behind to catch up from the log.
    TooOld {
        /// Oldest zxid of the committed log.
        min: Zxid,
        /// Why the log on disk does not help.
        disk: NoDiskLog,
    },
}

/// Why the leader's log on disk cannot supply the transactions between a learner's last zxid and the leader's in-memory log
/// of committed transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NoDiskLog {
    /// Read from the learner's last zxid on, it begins with a later one. The file with that zxid
    /// was purged, or the leader has never logged it.
    BeginsLater,
    /// The learner's last zxid is older than the snapshot that the leader has last loaded or
    /// received, and the log may have a gap before that snapshot.
    MayHaveGap,
    /// There is too much log to send, so a SNAP is preferred. The limit is a third of the newest snapshot's size. The log file
    /// that holds the learner's last zxid is not counted, only the later files.
    TooLong,
    /// The log on disk ends before the in-memory log begins, or cannot be read.
    Broken,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SyncPlan {
    pub mode: SyncMode,
    /// The zxid of the DIFF, TRUNC or SNAP packet.
    pub zxid: Zxid,
    /// The number of transactions sent after the DIFF, TRUNC or SNAP packet.
    pub count: u32,
    pub reason: SyncReason,
}

/// A sync plan with the transactions to send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlannedSync {
    pub plan: SyncPlan,
    /// The committed transactions that follow the first packet, in order.
    pub records: Vec<Arc<Record>>,
}

/// Plans the synchronisation of a learner whose last zxid is `peer`.
///
/// `committed` is the leader's in-memory log of committed transactions, oldest first, and `last` is its last processed zxid.
/// `disk_log` reads the log on disk from `peer` on, or returns why that log cannot be used.
///
/// Rule: Align.
pub fn plan(
    peer: Zxid,
    committed: &[Arc<Record>],
    last: Zxid,
    disk_log: impl FnOnce() -> Result<Vec<Arc<Record>>, NoDiskLog>,
) -> PlannedSync {
    let min = committed.first().map_or(last, |r| r.zxid());
    let max = committed.last().map_or(last, |r| r.zxid());
    if peer == last {
        return planned(SyncMode::Diff, peer, SyncReason::Equal, Vec::new());
    }
    if peer < Zxid::ZERO {
        return snap(last, SyncReason::Nothing);
    }
    if peer > max && !peer.is_epoch_start() {
        return planned(SyncMode::Trunc, max, SyncReason::Ahead { max }, Vec::new());
    }
    if peer > max {
        return snap(last, SyncReason::UnknownEpoch { max });
    }
    if peer >= min {
        return walk(
            peer,
            committed,
            last,
            max,
            SyncReason::InCommittedLog { min, max },
        );
    }
    match disk_log() {
        Ok(mut records) if records.iter().any(|r| r.zxid() == min) => {
            // Take the records up to and including `min` from the disk, and the rest from memory. `min` itself may not be in
            // memory: the in-memory log is empty if the leader started from a snapshot that includes its last write.
            records.retain(|r| r.zxid() <= min);
            records.extend(committed.iter().skip(1).cloned());
            walk(peer, &records, last, max, SyncReason::InDiskLog { min })
        }
        found => {
            let disk = found.err().unwrap_or(NoDiskLog::Broken);
            snap(last, SyncReason::TooOld { min, disk })
        }
    }
}

/// Plans the synchronisation from `log`, which starts at or before `peer` and ends at `max`. ZooKeeper: `queueCommittedProposals`.
fn walk(peer: Zxid, log: &[Arc<Record>], last: Zxid, max: Zxid, in_log: SyncReason) -> PlannedSync {
    let split = log.partition_point(|r| r.zxid() < peer);
    let rest = &log[split..];
    let Some(entry) = rest.first().map(|r| r.zxid()) else {
        return planned(SyncMode::Diff, max, in_log, Vec::new());
    };
    if entry == peer {
        return planned(SyncMode::Diff, max, in_log, rest[1..].to_vec());
    }
    if peer.is_epoch_start() {
        return planned(SyncMode::Diff, max, in_log, rest.to_vec());
    }
    let prev = split.checked_sub(1).map(|i| log[i].zxid());
    match prev {
        Some(prev) if entry.epoch() == peer.epoch() => {
            let reason = SyncReason::UnknownTail { prev };
            planned(SyncMode::Trunc, prev, reason, rest.to_vec())
        }
        _ => snap(last, SyncReason::OtherEpoch { entry }),
    }
}

fn snap(last: Zxid, reason: SyncReason) -> PlannedSync {
    planned(SyncMode::Snap, last, reason, Vec::new())
}

fn planned(
    mode: SyncMode,
    zxid: Zxid,
    reason: SyncReason,
    records: Vec<Arc<Record>>,
) -> PlannedSync {
    PlannedSync {
        plan: SyncPlan {
            mode,
            zxid,
            count: records.len() as u32,
            reason,
        },
        records,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_store::base::SessionId;
    use zablab_store::model::{Epoch, Txn, TxnBody, TxnHeader};

    fn z(epoch: i64, counter: u32) -> Zxid {
        Zxid::new(Epoch(epoch), counter)
    }

    fn log(zxids: &[Zxid]) -> Vec<Arc<Record>> {
        zxids
            .iter()
            .map(|zxid| {
                let header = TxnHeader {
                    session: SessionId(1),
                    cxid: 0,
                    zxid: *zxid,
                    time_ms: 0,
                };
                let txn = Txn {
                    header,
                    body: TxnBody::Error { code: 0 },
                    digest: None,
                };
                Record::new(txn, Arc::from(zxid.0.to_be_bytes().as_slice()))
            })
            .collect()
    }

    fn choose(
        peer: Zxid,
        committed: &[Zxid],
        disk: Option<&[Zxid]>,
    ) -> (SyncMode, Zxid, Vec<Zxid>) {
        let committed = log(committed);
        let last = committed.last().map_or(z(1, 0), |r| r.zxid());
        let p = plan(peer, &committed, last, || {
            disk.map(log).ok_or(NoDiskLog::TooLong)
        });
        let sent = p.records.iter().map(|r| r.zxid()).collect();
        (p.plan.mode, p.plan.zxid, sent)
    }

    #[test]
    fn an_equal_learner_gets_an_empty_diff() {
        let got = choose(z(1, 3), &[z(1, 2), z(1, 3)], None);
        assert_eq!(got, (SyncMode::Diff, z(1, 3), vec![]));
    }

    #[test]
    fn who_has_nothing_gets_the_tree_even_of_a_leader_without_history() {
        for peer in [Zxid::UNTRUSTED, Zxid::LOWEST] {
            let planned = plan(peer, &[], Zxid::ZERO, || Ok(Vec::new()));
            assert_eq!(planned.plan.mode, SyncMode::Snap);
        }
    }

    #[test]
    fn a_learner_in_the_window_gets_the_rest() {
        let got = choose(z(1, 2), &[z(1, 1), z(1, 2), z(1, 3), z(2, 1)], None);
        assert_eq!(got, (SyncMode::Diff, z(2, 1), vec![z(1, 3), z(2, 1)]));
    }

    #[test]
    fn a_learner_ahead_is_cut_to_the_leaders_last() {
        let got = choose(z(1, 9), &[z(1, 2), z(1, 3)], None);
        assert_eq!(got, (SyncMode::Trunc, z(1, 3), vec![]));
    }

    #[test]
    fn an_unknown_tail_of_the_same_epoch_is_cut_and_the_rest_sent() {
        let got = choose(z(2, 2), &[z(1, 4), z(2, 1), z(2, 3), z(2, 4)], None);
        assert_eq!(got, (SyncMode::Trunc, z(2, 1), vec![z(2, 3), z(2, 4)]));
    }

    #[test]
    fn a_tail_of_another_epoch_means_snap() {
        let got = choose(z(1, 9), &[z(1, 4), z(2, 1)], None);
        assert_eq!(got, (SyncMode::Snap, z(2, 1), vec![]));
    }

    #[test]
    fn an_old_learner_gets_the_disk_log_or_snap() {
        let window = [z(1, 7), z(1, 8)];
        let got = choose(z(1, 5), &window, Some(&[z(1, 5), z(1, 6), z(1, 7)]));
        assert_eq!(
            got,
            (SyncMode::Diff, z(1, 8), vec![z(1, 6), z(1, 7), z(1, 8)])
        );
        assert_eq!(choose(z(1, 5), &window, None).0, SyncMode::Snap);
    }

    #[test]
    fn a_leader_with_nothing_in_memory_sends_its_last_write_from_the_disk() {
        let disk = [z(1, 1), z(1, 2), z(1, 3)];
        let planned = plan(z(1, 1), &[], z(1, 3), || Ok(log(&disk)));
        let sent: Vec<Zxid> = planned.records.iter().map(|r| r.zxid()).collect();
        assert_eq!((planned.plan.mode, &*sent), (SyncMode::Diff, &disk[1..]));
    }

    #[test]
    fn an_epoch_start_is_never_cut() {
        let got = choose(z(2, 0), &[z(1, 4), z(2, 1)], None);
        assert_eq!(got, (SyncMode::Diff, z(2, 1), vec![z(2, 1)]));
        let got = choose(z(3, 0), &[z(1, 4), z(2, 1)], None);
        assert_eq!(got, (SyncMode::Snap, z(2, 1), vec![]));
    }
}
