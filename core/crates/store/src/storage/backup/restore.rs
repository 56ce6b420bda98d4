//! Restores the files of a stopped server to any point that a backup covers. It verifies the chain, finds the target transaction,
//! replays the log up to that transaction, and writes the result.
//!
//! The output is one snapshot, named after the target zxid, and the two epoch files. No log is
//! written, so no later transaction can reappear. By default the epoch is higher than any in the
//! backup. When several servers are restored, all must get the same epoch, higher than that of every
//! member. The files are written to a [`Store`], which should be a staging directory until
//! [`Restoring::advance`] returns true.

use std::collections::BTreeMap;

use super::chain::Links;
use super::source::{Source, SourceFault, Store};
use super::trial;
use super::verify::{NotRestorable, TrialResult, Verifying};
use super::writing::RestoreWriter;
use crate::model::{Epoch, Zxid};
use crate::storage::content::Content;
use crate::storage::op::FileName;
use crate::storage::recovery::Recovering;
use crate::storage::scan::{self, LastLog, LogScan};
use crate::tree::Database;

/// The point to restore to. History is ordered by zxid; a time is only used to find a zxid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RestorePoint {
    /// The end of the backup.
    End,
    /// Just after the transaction with this zxid. If there is none, just after the last transaction with a lower zxid.
    Zxid(Zxid),
    /// Just before the first transaction at or after this time, in milliseconds since 1970.
    BeforeTime(i64),
}

/// Whether a restore keeps sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum KeepSessions {
    /// Sessions and their ephemeral nodes are restored.
    Sessions,
    /// Sessions and their ephemeral nodes are dropped.
    NoSessions,
}

/// Why a point cannot be restored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotThere {
    /// The backup cannot be restored at all.
    Backup(NotRestorable),
    /// The requested point is earlier than the first zxid that can be restored.
    Before { first: Zxid },
    /// The point is after the end of the backup.
    Behind {
        /// The last zxid that can be restored.
        last: Zxid,
    },
    /// The point is given as a time, but the backup has no log records whose timestamps could map it to a zxid.
    NoTime,
    /// The requested epoch is lower than the epoch of the zxid to restore to.
    Epoch {
        /// The lowest allowed epoch.
        least: Epoch,
    },
    /// The backup's epoch is so high that no usable epoch is left above it.
    LastEpoch { known: Epoch },
    /// The files could not be written.
    Fault(SourceFault),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restored {
    pub zxid: Zxid,
    /// The digest of the tree.
    pub digest: i64,
    /// The number of znodes.
    pub nodes: usize,
    /// The number of sessions.
    pub sessions: usize,
    /// The number of ephemeral nodes that were dropped with their sessions.
    pub dropped: usize,
    /// The value written to both epoch files.
    pub epoch: Epoch,
    /// The result of verifying the backup.
    pub verdict: TrialResult,
}

/// A restore that is under way.
pub struct Restoring<S> {
    verifying: Verifying<S>,
    point: RestorePoint,
    keep: KeepSessions,
    epoch: Option<Epoch>,
    dropped: usize,
    /// Whether the snapshot of the backup has no digest section.
    lacks_digest: bool,
    stage: RestorePhase,
}

enum RestorePhase {
    Verifying,
    Seeking(Box<Seeking>),
    Replaying(Zxid, Box<Recovering>),
    Writing(Box<RestoreWriter>),
    Done(Box<Database>),
}

/// The search for the last transaction before a time.
struct Seeking {
    log: LogScan,
    last: Zxid,
}

impl<S: Source> Restoring<S> {
    /// Starts a restore. If `epoch` is `None`, it uses the highest epoch in the backup plus one.
    pub fn new(
        links: Links<S>,
        point: RestorePoint,
        keep: KeepSessions,
        epoch: Option<Epoch>,
    ) -> Self {
        let base = links.first().and_then(|it| it.manifest.snapshot.as_ref());
        Self {
            lacks_digest: base.is_some_and(|base| base.fuzzy_to.is_none()),
            verifying: Verifying::new(links),
            point,
            keep,
            epoch,
            dropped: 0,
            stage: RestorePhase::Verifying,
        }
    }

    /// The files of the chain, as they would be in `version-2`.
    pub fn files(&self) -> &BTreeMap<FileName, Content> {
        self.verifying.files()
    }

    /// Processes about `bytes` more bytes. Returns true when all files are written.
    pub fn advance(&mut self, store: &mut impl Store, bytes: u64) -> Result<bool, NotThere> {
        let stage = std::mem::replace(&mut self.stage, RestorePhase::Verifying);
        self.stage = match stage {
            RestorePhase::Verifying => match self.verifying.advance(bytes) {
                true => self.verified()?,
                false => RestorePhase::Verifying,
            },
            RestorePhase::Seeking(seeking) => self.seek(seeking, bytes)?,
            RestorePhase::Replaying(until, work) => self.replay(until, work, bytes)?,
            RestorePhase::Writing(mut work) => match work.advance(store, bytes)? {
                true => RestorePhase::Done(Box::new(work.db)),
                false => RestorePhase::Writing(work),
            },
            RestorePhase::Done(db) => RestorePhase::Done(db),
        };
        Ok(matches!(self.stage, RestorePhase::Done(_)))
    }

    /// The bytes processed so far, and the estimated total.
    pub fn progress(&self) -> (u64, u64) {
        let (done, all) = self.verifying.progress();
        let again = match &self.stage {
            RestorePhase::Verifying => 0,
            RestorePhase::Seeking(seeking) => seeking.log.bytes_done(),
            RestorePhase::Replaying(_, work) => work.progress().done,
            RestorePhase::Writing(_) | RestorePhase::Done(_) => all / 2,
        };
        (done + again.min(all / 2), all + all / 2)
    }

    /// The result of the verification, once it has finished.
    pub fn verdict(&self) -> Option<&TrialResult> {
        self.verifying.verdict()
    }

    /// The restored database, once [`Self::advance`] has returned true.
    pub fn database(&self) -> Option<&Database> {
        match &self.stage {
            RestorePhase::Done(db) => Some(db),
            _ => None,
        }
    }

    /// A summary of the restore, once [`Self::advance`] has returned true.
    pub fn restored(&self) -> Option<Restored> {
        let db = self.database()?;
        Some(Restored {
            zxid: db.last_zxid,
            digest: db.tree.digest(),
            nodes: db.tree.len(),
            sessions: db.sessions.size(),
            dropped: self.dropped,
            epoch: self.epoch(),
            verdict: self.verdict()?.clone(),
        })
    }

    /// The epoch to write to both epoch files: the requested one, or else the highest in the backup plus one.
    fn epoch(&self) -> Epoch {
        let known = self.verdict().map_or(Epoch(0), |verdict| verdict.epoch);
        self.epoch.unwrap_or(Epoch(known.0.saturating_add(1)))
    }

    fn verified(&mut self) -> Result<RestorePhase, NotThere> {
        let Some(verdict) = self.verifying.verdict() else {
            return Ok(RestorePhase::Verifying);
        };
        let range = verdict.restorable.clone().map_err(NotThere::Backup)?;
        match self.point {
            RestorePoint::End => self.go_to(range.last),
            RestorePoint::Zxid(zxid) if zxid > range.last => {
                Err(NotThere::Behind { last: range.last })
            }
            RestorePoint::Zxid(zxid) => self.go_to(zxid),
            RestorePoint::BeforeTime(_) => Ok(RestorePhase::Seeking(Box::new(Seeking {
                log: scan::records(self.verifying.files(), Zxid::ZERO, LastLog::MayBeTorn),
                last: Zxid(-1),
            }))),
        }
    }

    fn seek(&mut self, mut seeking: Box<Seeking>, bytes: u64) -> Result<RestorePhase, NotThere> {
        let RestorePoint::BeforeTime(time_ms) = self.point else {
            unreachable!("only a time is looked for");
        };
        let until = seeking.log.bytes_done().saturating_add(bytes.max(1));
        while seeking.log.bytes_done() < until {
            match seeking.log.next() {
                Some(Ok(found)) if found.record.txn.header.time_ms < time_ms => {
                    seeking.last = found.record.zxid();
                }
                Some(Ok(_)) => return self.go_to(seeking.last),
                Some(Err(corrupt)) => {
                    return Err(NotThere::Backup(NotRestorable::Damaged(corrupt)));
                }
                None if seeking.log.bytes_done() == 0 => return Err(NotThere::NoTime),
                None => return self.go_to(self.range()?.1),
            }
        }
        Ok(RestorePhase::Seeking(seeking))
    }

    fn go_to(&mut self, zxid: Zxid) -> Result<RestorePhase, NotThere> {
        let (first, last) = self.range()?;
        if zxid < first {
            return Err(NotThere::Before { first });
        }
        let least = zxid.epoch().min(last.epoch());
        if self.epoch.is_some_and(|epoch| epoch < least) {
            return Err(NotThere::Epoch { least });
        }
        if self.epoch() >= Epoch::LAST {
            let known = Epoch(self.epoch().0 - 1);
            return Err(NotThere::LastEpoch { known });
        }
        if zxid == last
            && let Some(db) = self.verifying.database()
        {
            let db = db.clone();
            return Ok(self.begin_writing(db));
        }
        let work = Recovering::new(self.verifying.files(), &trial::trial_options(Some(zxid)));
        Ok(RestorePhase::Replaying(zxid, Box::new(work)))
    }

    fn replay(
        &mut self,
        until: Zxid,
        mut work: Box<Recovering>,
        bytes: u64,
    ) -> Result<RestorePhase, NotThere> {
        if !work.advance(bytes) {
            return Ok(RestorePhase::Replaying(until, work));
        }
        let recovery = work.finish();
        let db = trial::reached(&recovery, !self.verifying.real_server);
        let db = db.map_err(NotThere::Backup)?.clone();
        let (first, _) = self.range()?;
        if db.last_zxid < first {
            return Err(NotThere::Before { first });
        }
        Ok(self.begin_writing(db))
    }

    fn range(&self) -> Result<(Zxid, Zxid), NotThere> {
        let verdict = self.verifying.verdict();
        let range = verdict.and_then(|verdict| verdict.restorable.as_ref().ok());
        let nothing = NotThere::Backup(NotRestorable::NoSnapshot);
        range.map(|range| (range.first, range.last)).ok_or(nothing)
    }

    fn begin_writing(&mut self, db: Database) -> RestorePhase {
        let tree_only = self.verifying.real_server && self.lacks_digest;
        let work = RestoreWriter::new(db, self.keep, self.epoch(), tree_only);
        self.dropped = work.dropped;
        RestorePhase::Writing(Box::new(work))
    }
}

impl From<SourceFault> for NotThere {
    fn from(fault: SourceFault) -> Self {
        Self::Fault(fault)
    }
}
