//! Computes the expected database after any prefix of the committed sequence.
//!
//! One database, the head, follows the committed sequence with some lag, and clones of it are kept
//! as checkpoints ("marks"). Clones share their nodes, so a mark costs only what changed since the
//! previous one. A query for an earlier position replays at most [`MARK_EVERY`] transactions from
//! the nearest mark.
//!
//! Each transaction is applied exactly once, in order, with the fixes for ZooKeeper's known tree bugs on. No snapshot is
//! involved. The result is the reference that recovery must match.

use std::sync::Arc;

use rpds::VectorSync;

use super::ghost::Ghost;
use zablab_store::base::ServerId;
use zablab_store::model::{Record, Zxid};
use zablab_store::tree::{Database, TreeRules};

/// The number of transactions between two checkpoints.
const MARK_EVERY: usize = 1024;
/// How many committed transactions may be left unapplied before `keep_up` applies them to `head`.
const LAG_MAX: usize = 256;

/// The expected databases at the positions of the committed sequence.
#[derive(Clone, Debug)]
pub(super) struct ExpectedDatabases {
    /// The database after `places` transactions of the sequence.
    head: Database,
    places: usize,
    /// The checkpoints: a copy of the database after every [`MARK_EVERY`] transactions.
    marks: VectorSync<Arc<Database>>,
    /// The positions at which a restore from a backup replaced the rest of the sequence.
    turns: VectorSync<RestorePosition>,
}

/// A position at which a restore from a backup replaced the rest of the committed sequence.
#[derive(Clone, Debug)]
struct RestorePosition {
    places: usize,
    /// The database at this position before any restore.
    before: Arc<Database>,
    /// The database from which the history continues: `before`, possibly without its sessions.
    after: Arc<Database>,
}

impl ExpectedDatabases {
    pub(super) fn new() -> Self {
        Self::starting_from(Database::new())
    }

    /// Starts from `base`, the database before the first transaction of the committed sequence.
    pub(super) fn starting_from(base: Database) -> Self {
        let mut marks = VectorSync::new_sync();
        marks.push_back_mut(Arc::new(base.clone()));
        Self {
            head: base,
            places: 0,
            marks,
            turns: VectorSync::new_sync(),
        }
    }

    /// Applies the outstanding committed transactions to `head` once there are `LAG_MAX` of them.
    pub(super) fn keep_up(&mut self, committed: &VectorSync<Arc<Record>>) {
        if committed.len() - self.places >= LAG_MAX {
            self.catch_up(committed, committed.len());
        }
    }

    /// Discards everything after `places` and continues from `base`, which is the database at that
    /// position, possibly without its sessions.
    pub(super) fn rewind(&mut self, places: usize, base: Database) {
        while self.marks.len() > places.div_ceil(MARK_EVERY) {
            self.marks.drop_last_mut();
        }
        let after = Arc::new(base.clone());
        let mut before = Arc::clone(&after);
        while let Some(turn) = self.turns.last().filter(|turn| turn.places >= places) {
            if turn.places == places {
                before = Arc::clone(&turn.before);
            }
            self.turns.drop_last_mut();
        }
        if places.is_multiple_of(MARK_EVERY) {
            self.marks.push_back_mut(Arc::clone(&after));
        }
        self.turns.push_back_mut(RestorePosition {
            places,
            before,
            after,
        });
        self.head = base;
        self.places = places;
    }

    /// The database before the first transaction of the committed sequence. If a restore went back to that point and changed
    /// the database, this is still the original one.
    pub(super) fn origin(&self) -> Database {
        let turned = self.before_turn(0);
        turned.unwrap_or_else(|| Database::clone(&self.marks[0]))
    }

    /// If a restore from a backup cut the sequence at position `places`, returns the database that was at this position before
    /// the restore.
    pub(super) fn before_turn(&self, places: usize) -> Option<Database> {
        let turn = self.turns.iter().rev().find(|turn| turn.places == places)?;
        Some(Database::clone(&turn.before))
    }

    /// The database after the first `places` transactions.
    pub(super) fn at(&mut self, committed: &VectorSync<Arc<Record>>, places: usize) -> Database {
        if places >= self.places {
            self.catch_up(committed, places);
            return self.head.clone();
        }
        let mark = places / MARK_EVERY;
        let since = mark * MARK_EVERY;
        let near = |turn: &&RestorePosition| (since..=places).contains(&turn.places);
        let turn = self.turns.iter().rev().find(near);
        let marked = || (since, &self.marks[mark]);
        let (from, start) = turn.map_or_else(marked, |turn| (turn.places, &turn.after));
        let mut database = Database::clone(start);
        for place in from..places {
            apply(&mut database, &committed[place]);
        }
        database
    }

    fn catch_up(&mut self, committed: &VectorSync<Arc<Record>>, places: usize) {
        while self.places < places {
            apply(&mut self.head, &committed[self.places]);
            self.places += 1;
            if self.places.is_multiple_of(MARK_EVERY) {
                self.marks.push_back_mut(Arc::new(self.head.clone()));
            }
        }
    }
}

/// The expected database of a server at `zxid`: the committed prefix that it holds, plus any later
/// transactions that it holds, committed or not. Returns `None` if `zxid` predates the run.
pub(super) fn expected(
    ghost: &mut Ghost,
    replay: &mut ExpectedDatabases,
    server: ServerId,
    zxid: Zxid,
) -> Option<Database> {
    if zxid < ghost.origin {
        return None;
    }
    let kept = ghost.advance_kept(server);
    let prefix = kept.min(ghost.committed_upto(zxid));
    let mut database = replay.at(&ghost.committed, prefix);
    let from = ghost.end_of(prefix);
    let own = ghost.ledger.range((
        std::ops::Bound::Excluded(from),
        std::ops::Bound::Included(zxid),
    ));
    for (_, entry) in own.filter(|(zxid, _)| ghost.holds(server, **zxid)) {
        apply(&mut database, &entry.record);
    }
    Some(database)
}

pub(super) fn apply(database: &mut Database, record: &Record) {
    database.apply(&record.txn, TreeRules::zablab());
}
