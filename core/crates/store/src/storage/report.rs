//! The findings and decisions of a recovery, as plain data. They are turned into sentences elsewhere.

use super::corrupt::Corrupt;
use super::op::FileName;
use super::scan::Stop;
use crate::model::Zxid;

/// The findings of one recovery, in order.
pub type Report = Vec<Finding>;

/// One fact or decision of a recovery.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Finding {
    /// A snapshot lacks its final checksum: it was never finished, or was truncated.
    SnapshotUnfinished { file: FileName },
    /// A snapshot looked complete but is corrupt. The next older one is tried.
    SnapshotCorrupt(Corrupt),
    /// A snapshot cannot be used for a point-in-time restore, because the zxid in its name is after the target zxid.
    SnapshotTooNew { file: FileName },
    /// The log cannot make this fuzzy snapshot consistent, because the log ends too early or continues a different history. The
    /// tree in the snapshot may never have existed.
    SnapshotUnrepaired {
        file: FileName,
        /// The last transaction whose effects may be in the snapshot.
        seen: Zxid,
        /// The last transaction in the log that belongs to the same history as the snapshot.
        log_ends: Zxid,
    },
    /// A record or a node's data is longer than a server accepts by default.
    LongValue {
        file: FileName,
        /// The length of the longest value in bytes.
        len: i32,
    },
    /// A snapshot was loaded as the starting state.
    SnapshotLoaded {
        file: FileName,
        /// The zxid in the snapshot's file name.
        zxid: Zxid,
        /// The number of znodes.
        nodes: usize,
        sessions: usize,
    },
    /// There is neither snapshot nor log, and the empty disk is accepted as a valid empty database. The server votes
    /// normally.
    TrustedEmpty,
    /// There is neither snapshot nor log, so the server may have lost its data. It may follow a leader, but its vote does
    /// not count.
    UntrustedEmpty,
    /// There is no snapshot, but the operator said to trust the logs.
    LogsWithoutSnapshot,
    /// Consecutive records from one file were applied.
    Replayed {
        file: FileName,
        /// The zxid of the first record.
        first: Zxid,
        /// The zxid of the last record.
        last: Zxid,
        records: u64,
    },
    /// The readable part of a log file ends.
    LogEnds(Stop),
    /// Transactions are missing between two records, or between the snapshot and the first record.
    Gap(Misplaced),
    /// A transaction's zxid is lower than one that was already applied.
    Disorder(Misplaced),
    /// The tree's digest differs from the one that the leader logged with this transaction.
    DigestMismatch {
        zxid: Zxid,
        /// The digest that the leader logged.
        expected: i64,
        /// The digest of the replayed tree.
        actual: i64,
    },
    /// The tree matches the digest stored at the end of the snapshot.
    SnapshotDigestAgrees {
        /// The zxid at which the digests were compared.
        zxid: Zxid,
    },
    /// The tree does not match the digest stored at the end of the snapshot. This can be a false alarm,
    /// because ZooKeeper may record the digest after the next transaction has already changed the tree.
    SnapshotDigestDiffers {
        /// The zxid at which the digests were compared.
        zxid: Zxid,
        /// The digest stored in the snapshot.
        expected: i64,
        /// The digest of the loaded tree.
        actual: i64,
    },
    /// The transaction that the snapshot's digest refers to was never replayed.
    SnapshotDigestNeverMet { zxid: Zxid },
}

/// A transaction that does not directly follow the previous one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Misplaced {
    pub file: FileName,
    /// The offset of the transaction in bytes from the start of the file.
    pub offset: u64,
    /// The highest zxid applied before it. For the first transaction after a snapshot, this is the snapshot's zxid.
    pub after: Zxid,
    pub found: Zxid,
}

/// Why a server does not start.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum StartRefusal {
    /// The disk has snapshots, but none of them is usable.
    NoUsableSnapshot,
    /// The disk has logs, but no snapshot to replay them on.
    NoSnapshot,
    /// A log cannot be read.
    Corrupt(Corrupt),
    /// Transactions are missing.
    Gap(Misplaced),
    /// Transactions are out of order.
    Disorder(Misplaced),
    /// A log is damaged, not merely cut short by a crash: a valid record follows a bad one, or a record is too short for its
    /// transaction.
    Damaged(Stop),
    /// The log holds a transaction, with this zxid, that makes the simulated release exit when it is applied.
    Poison(Zxid),
}
