//! Recovery rebuilds the database from the files on a disk, and reports the reason for every step. It loads the newest usable
//! snapshot and replays the log from there. The lower lines of the diagram show what happens when either stage meets a problem.
//!
//! ```text
//!   snapshots, newest first ──► first one that can be used ──► replay of the log from there
//!        │ unfinished, corrupt: the next older one                │ torn tail: the end
//!        └ none: empty, or refuse                                 └ damage, gap: refuse
//! ```
//!
//! It only reads. Any changes that the disk needs are returned to the caller. Releases differ in which problems they
//! detect:
//!
//! | | 3.8.0 | 3.9.4 | zablab |
//! |---|---|---|---|
//! | transactions missing right after the snapshot | loads | loads | refuses |
//! | transactions missing between others | loads | refuses | refuses |
//! | a record lacks its end byte, and valid records follow | drops them | drops them | refuses |
//! | the newest log has 0 bytes | refuses | removes it | removes it |
//! | a record is too short for its transaction | drops the rest of its file | the same | refuses |
//! | the log ends before the fuzzy snapshot is consistent | loads | loads | takes an older snapshot |
//! | no snapshot is finished, and there is no log | starts empty | starts empty | refuses |
//! | a finished snapshot has a temporary name | uses it | uses it | skips it |
//! | 3.9 wrote a snapshot with digests disabled | skips it | skips it | uses it |
//!
//! In all releases a wrong digest is reported but never stops a server. No transaction digest is compared until replay
//! reaches the zxid of the snapshot's digest. If that transaction is missing, all later mismatches go unnoticed.
//!
//! Recovering a large disk is slow, so [`Recovering`] works incrementally. [`recover`] does it in one call.
//!
//! ```text
//!   recovering  chooses and loads a snapshot and drives the replay, incrementally
//!   replay      applies transactions, and checks their order and digests
//! ```
//!
//! In ZooKeeper: `FileTxnSnapLog.restore`, `FileSnap.deserialize`, `ZKDatabase.loadDataBase`.

mod recovering;
mod replay;

use std::collections::VecDeque;
use std::sync::Arc;

pub use super::disk::INITIALIZE;
use super::disk::ReadFiles;
use super::jute::LENGTH_MAX;
use super::op::FileOp;
use super::report::{Report, StartRefusal};
use super::scan::LastLog;
use super::snapshot::ReadRules;
use crate::model::{Record, Zxid};
use crate::tree::{Database, TreeRules};

pub use recovering::{Recovering, RecoveryProgress};

/// Which gaps (missing transactions) in the log make a server refuse to start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum GapRule {
    /// Gaps are not checked, as in 3.8.0.
    Ignore,
    /// Only gaps between two transactions of the same epoch, as in 3.9.4.
    Inner,
    /// Every detectable gap.
    Any,
}

/// Settings for a recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RecoverOptions {
    /// Accept logs without a snapshot: `snapshot.trust.empty`.
    pub trust_empty: bool,
    /// Treat an empty disk as a valid empty database: `zookeeper.db.autocreate`.
    pub autocreate: bool,
    /// Which gaps in the log stop the server.
    pub gaps: GapRule,
    /// How to treat a last log with an incomplete header.
    pub last_log: LastLog,
    /// Reject a fuzzy snapshot if the log does not reach far enough to make it consistent. If 3.9 wrote the snapshot with digests
    /// disabled, its last-processed-zxid section is read to learn how far that is.
    pub snapshot_must_be_repaired: bool,
    /// Use a complete snapshot even if it has a temporary name. ZooKeeper does, because it ignores everything after the second
    /// dot of a file name.
    pub tmp_counts: bool,
    /// Treat unfinished snapshots as absent, so that a server with no other snapshot may start empty.
    pub unfinished_is_none: bool,
    /// Handle a corrupt snapshot as ZooKeeper does: keep the sessions and ephemerals that were read from it before the error. If
    /// the error is a null value or an invalid number, stop the server instead of trying an older snapshot.
    pub corrupt_snapshot_leaves_traces: bool,
    /// Read the last-processed-zxid section at the end of a snapshot, which was added in 3.9.
    pub last_processed: bool,
    /// How transactions are applied.
    pub rules: TreeRules,
    /// How many of the last replayed transactions are kept for the in-memory committed log: `commitLogCount`.
    pub window: usize,
    /// Support extended node types, such as TTL nodes: `zookeeper.extendedTypesEnabled`.
    pub extended_types: bool,
    /// The longest record or value that is accepted, in bytes. [`accepted`](super::jute::accepted) computes it from the server's
    /// `jute.maxbuffer`.
    pub longest: i32,
    /// Stop after this transaction, for a restore to a point in time.
    pub until: Option<Zxid>,
    /// Stop at `until` even inside a snapshot's fuzzy range, instead of taking an older snapshot.
    /// The tree may then be one that never existed, so this is only for showing it.
    pub stops_in_fuzzy_range: bool,
}

impl RecoverOptions {
    pub const V3_8_0: Self = Self {
        trust_empty: false,
        autocreate: true,
        gaps: GapRule::Ignore,
        last_log: LastLog::MustBeWhole,
        snapshot_must_be_repaired: false,
        tmp_counts: true,
        unfinished_is_none: true,
        corrupt_snapshot_leaves_traces: true,
        last_processed: false,
        rules: TreeRules::v3_8_0(),
        window: 500,
        extended_types: true,
        longest: LENGTH_MAX,
        until: None,
        stops_in_fuzzy_range: false,
    };

    pub const V3_9_4: Self = Self {
        gaps: GapRule::Inner,
        last_log: LastLog::MayBeEmpty,
        last_processed: true,
        rules: TreeRules::v3_9_4(),
        ..Self::V3_8_0
    };

    /// The strictest options, which detect every kind of damage that ZabLab can recognize.
    pub const ZABLAB: Self = Self {
        gaps: GapRule::Any,
        last_log: LastLog::MayBeTorn,
        snapshot_must_be_repaired: true,
        tmp_counts: false,
        unfinished_is_none: false,
        corrupt_snapshot_leaves_traces: false,
        rules: TreeRules::zablab(),
        ..Self::V3_9_4
    };

    /// How snapshots are read.
    pub const fn read_rules(&self) -> ReadRules {
        ReadRules {
            tree: self.rules,
            last_processed: self.last_processed,
            longest: self.longest,
            extended_types: self.extended_types,
        }
    }
}

/// The result of a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recovery {
    /// What happened, in order.
    pub report: Report,
    /// The database, or why there is none.
    pub outcome: Result<Database, StartRefusal>,
    /// Zxid of the last record that was replayed.
    pub last_logged: Option<Zxid>,
    /// The last records that were replayed, oldest first. They become the server's initial in-memory committed log.
    pub window: VecDeque<Arc<Record>>,
    /// The operations that the server must now apply to its disk: removing an empty log or the `initialize` marker.
    pub ops: Vec<FileOp>,
    /// True if the server starts with an empty database and must write its first snapshot immediately.
    pub first_snapshot: bool,
}

/// Rebuilds the database of a disk.
pub fn recover(disk: &impl ReadFiles, options: &RecoverOptions) -> Recovery {
    let mut work = Recovering::new(disk, options);
    while !work.advance(u64::MAX) {}
    work.finish()
}
