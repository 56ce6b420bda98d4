//! Verifies a backup by a trial recovery, which shows whether it can be restored and to which zxids. Verification checks that the
//! chain is complete and its hashes match, recovers under the strictest rules, and checks that the manifest's last zxid is reached.
//!
//! A fuzzy snapshot may hold a tree that never existed on any server. The first restorable point is where replaying the log makes
//! the tree consistent. That is the zxid of the snapshot's digest, or the next zxid if the digest was recorded while the next
//! transaction was being applied. The leader's digest in the log tells the two cases apart.
//!
//! A wrong snapshot digest is only a warning, because false alarms are possible. A wrong transaction digest is an error, because
//! the tree then differs from the leader's. A snapshot without a digest, such as one that a crash cut off after its znodes, may
//! hold the effects of any later transaction. Such a backup can only be restored to its last zxid, and a wrong transaction digest
//! in it is tolerated if a later one matches.
//!
//! Real servers also log wrong digests, so [`Verifying::of_real_server`] leaves it to the caller to judge a mismatch.

use std::collections::BTreeMap;

use super::chain::{Assembling, Links};
use super::manifest::{BackupId, BackupTail, ManifestState};
use super::repeats::without_repeats;
use super::source::{Source, SourceFault};
use super::trial;
use crate::model::{Epoch, Zxid};
use crate::storage::content::Content;
use crate::storage::corrupt::Corrupt;
use crate::storage::op::FileName;
use crate::storage::recovery::{Recovering, Recovery};
use crate::storage::report::{Misplaced, StartRefusal};
use crate::tree::Database;

/// The result of a trial recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialResult {
    /// The range of zxids that the backup can be restored to, or why it cannot be restored.
    pub restorable: Result<RestorableRange, NotRestorable>,
    /// Anomalies that do not prevent a restore.
    pub warnings: Vec<Warning>,
    /// Transactions replayed in the trial.
    pub txns: u64,
    /// The highest epoch in the backup's transactions and epoch files.
    pub epoch: Epoch,
}

/// The range of zxids that a backup can be restored to, and a summary of the tree at the last one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestorableRange {
    pub first: Zxid,
    pub last: Zxid,
    /// The tree's digest at `last`.
    pub digest: i64,
    /// The number of znodes.
    pub nodes: usize,
}

/// Why a backup cannot be restored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotRestorable {
    /// A backup in the chain is incomplete.
    Incomplete {
        /// The backup that is incomplete.
        backup: BackupId,
        state: ManifestState,
    },
    /// A backup in the chain has a parent that is missing.
    ParentLost {
        /// The backup whose parent is missing.
        backup: BackupId,
        parent: BackupId,
    },
    /// A file is missing or has the wrong length.
    PartMissing {
        /// The backup that the file belongs to.
        backup: BackupId,
        file: FileName,
    },
    /// A file has changed since it was copied.
    ChecksumWrong {
        /// The backup that the file belongs to.
        backup: BackupId,
        file: FileName,
    },
    /// A backup's part of a file does not begin at the offset where the parent backup's part ended.
    ChainBroken {
        /// The backup that the part belongs to.
        backup: BackupId,
        file: FileName,
    },
    /// There is no snapshot to start from.
    NoSnapshot,
    /// The logs cannot make the fuzzy snapshot consistent, because they end too early or continue a different history. The tree in
    /// the snapshot may never have existed.
    SnapshotUnrepaired {
        file: FileName,
        /// The last transaction whose effects may be in the snapshot.
        seen: Zxid,
        /// The last transaction in the logs that belongs to the same history as the snapshot.
        log_ends: Zxid,
    },
    /// Transactions are missing or out of order.
    Gap(Misplaced),
    /// The logs end before the last transaction in the manifest.
    Torn {
        /// The last zxid that could be read from the logs.
        ends: Zxid,
        /// The last zxid according to the manifest.
        promised: Zxid,
    },
    /// A file cannot be read.
    Damaged(Corrupt),
    /// The log holds a transaction, with this zxid, that no server can apply.
    Poison(Zxid),
    /// The tree's digest differs from the one that the leader logged with this transaction.
    TxnDigest { zxid: Zxid },
    /// The files of the backup cannot be read at the moment. A later attempt may succeed.
    Fault(SourceFault),
}

/// An anomaly that does not prevent a restore.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Warning {
    /// The replayed tree does not match the digest stored in the snapshot, but the digests of later transactions match.
    SnapshotDigest {
        /// The zxid at which the digests were compared.
        zxid: Zxid,
    },
    /// The transaction that the snapshot's digest refers to is not in the logs.
    SnapshotDigestNeverMet { zxid: Zxid },
    /// The snapshot has no digest section, so it is unknown from which zxid on the replayed tree is consistent. The backup
    /// can therefore be restored only to its last zxid.
    NoDigest { file: FileName },
    /// A snapshot was damaged, so an older one was used.
    SnapshotCorrupt(Corrupt),
    /// A value is so long that a server needs a larger `jute.maxbuffer` to load it.
    LongValue {
        /// The length of the longest record or value in bytes.
        len: i32,
    },
    /// The last transactions may never have been committed.
    MayBeUncommitted,
    /// The tree does not match the digest for this zxid. Only [`Verifying::of_real_server`] tolerates that.
    DigestMismatch { zxid: Zxid },
}

/// A backup that is being verified.
pub struct Verifying<S> {
    stage: VerifyPhase<S>,
    promised: Zxid,
    tail: BackupTail,
    /// The files of the chain.
    files: BTreeMap<FileName, Content>,
    database: Option<Database>,
    pub(super) real_server: bool,
}

enum VerifyPhase<S> {
    Assembling(Box<Assembling<S>>),
    Recovering(Box<Recovering>),
    Done(Box<TrialResult>),
}

impl<S: Source> Verifying<S> {
    /// Begins to verify the last backup of a chain.
    pub fn new(links: Links<S>) -> Self {
        let last = links.last().map(|link| &link.manifest);
        let promised = last.map_or(Zxid::ZERO, |manifest| manifest.zxid());
        let tail = last.map_or(BackupTail::Applied, |manifest| manifest.tail);
        let stage = match Assembling::new(links) {
            Ok(assembling) => VerifyPhase::Assembling(Box::new(assembling)),
            Err(why) => VerifyPhase::Done(Box::new(TrialResult::no(why))),
        };
        Self {
            stage,
            promised,
            tail,
            files: BTreeMap::new(),
            database: None,
            real_server: false,
        }
    }

    /// Reports a digest mismatch as [`Warning::DigestMismatch`] instead of failing. A real server starts in spite of one, and
    /// even a healthy one can log wrong digests. Writes that it has logged twice are replayed once.
    #[must_use]
    pub const fn of_real_server(mut self) -> Self {
        self.real_server = true;
        self
    }

    /// Reads about `bytes` more bytes, and returns true once the verdict is ready.
    pub fn advance(&mut self, bytes: u64) -> bool {
        let next = match &mut self.stage {
            VerifyPhase::Assembling(assembling) => match assembling.advance(bytes) {
                Ok(false) => return false,
                Ok(true) => {
                    self.files = assembling.take_files();
                    let work = Recovering::new(&self.files, &trial::trial_options(None));
                    VerifyPhase::Recovering(Box::new(work))
                }
                Err(why) => VerifyPhase::Done(Box::new(TrialResult::no(why))),
            },
            VerifyPhase::Recovering(work) => {
                if !work.advance(bytes) {
                    return false;
                }
                let nothing = Recovering::new(&BTreeMap::new(), &trial::trial_options(None));
                let recovery = std::mem::replace(&mut **work, nothing).finish();
                if self.real_server
                    && matches!(recovery.outcome, Err(StartRefusal::Disorder(_)))
                    && let Some(files) = without_repeats(&self.files)
                {
                    self.files = files;
                    **work = Recovering::new(&self.files, &trial::trial_options(None));
                    return false;
                }
                VerifyPhase::Done(Box::new(self.judge(recovery)))
            }
            VerifyPhase::Done(_) => return true,
        };
        self.stage = next;
        matches!(self.stage, VerifyPhase::Done(_))
    }

    /// The bytes processed so far, and the total. Every byte counts twice, because it is first read and then replayed.
    pub fn progress(&self) -> (u64, u64) {
        match &self.stage {
            VerifyPhase::Assembling(assembling) => {
                let (done, all) = assembling.progress();
                (done, 2 * all)
            }
            VerifyPhase::Recovering(work) => {
                let all = self.all();
                (all + work.progress().done.min(all), 2 * all)
            }
            VerifyPhase::Done(_) => (2 * self.all(), 2 * self.all()),
        }
    }

    /// The verdict, once [`Self::advance`] has returned true.
    pub fn verdict(&self) -> Option<&TrialResult> {
        match &self.stage {
            VerifyPhase::Done(verdict) => Some(verdict),
            VerifyPhase::Assembling(_) | VerifyPhase::Recovering(_) => None,
        }
    }

    /// The files of the chain, as they would be in `version-2`.
    pub fn files(&self) -> &BTreeMap<FileName, Content> {
        &self.files
    }

    /// The database that the trial recovery built, at the last zxid of the backup. `None` until the backup is found to be
    /// restorable.
    pub fn database(&self) -> Option<&Database> {
        self.database.as_ref()
    }

    fn all(&self) -> u64 {
        self.files.values().map(Content::len).sum()
    }

    fn judge(&mut self, recovery: Recovery) -> TrialResult {
        let report = &recovery.report;
        let mut verdict = TrialResult {
            restorable: self.range(&recovery, true),
            warnings: trial::warnings(report),
            txns: trial::replayed(report),
            epoch: self
                .promised
                .epoch()
                .max(trial::epoch_in_files(&self.files)),
        };
        if self.real_server
            && let Err(
                NotRestorable::TxnDigest { zxid }
                | NotRestorable::SnapshotUnrepaired { log_ends: zxid, .. },
            ) = verdict.restorable
            && let Ok(range) = self.range(&recovery, false)
        {
            verdict.restorable = Ok(range);
            // That warning says that the later digests match.
            verdict
                .warnings
                .retain(|it| !matches!(it, Warning::SnapshotDigest { .. }));
            verdict.warnings.push(Warning::DigestMismatch { zxid });
        }
        if self.tail == BackupTail::MayBeUncommitted {
            verdict.warnings.push(Warning::MayBeUncommitted);
        }
        if verdict.restorable.is_ok() {
            self.database = recovery.outcome.ok();
        }
        verdict
    }

    fn range(
        &self,
        recovery: &Recovery,
        digests_count: bool,
    ) -> Result<RestorableRange, NotRestorable> {
        let ends = recovery.outcome.as_ref().ok().map(|db| db.last_zxid);
        if let Some(ends) = ends.filter(|ends| *ends != self.promised) {
            let promised = self.promised;
            return Err(NotRestorable::Torn { ends, promised });
        }
        let first = ends.map(|ends| match digests_count {
            true => trial::first_point(recovery, ends, &self.files),
            false => Ok(trial::end_of_snapshot(&recovery.report, ends)),
        });
        let first = first.transpose()?;
        let db = trial::reached(recovery, digests_count)?;
        Ok(RestorableRange {
            first: first.unwrap_or(db.last_zxid),
            last: db.last_zxid,
            digest: db.tree.digest(),
            nodes: db.tree.len(),
        })
    }
}

impl TrialResult {
    fn no(why: NotRestorable) -> Self {
        Self {
            restorable: Err(why),
            warnings: Vec::new(),
            txns: 0,
            epoch: Epoch(0),
        }
    }
}
