//! Judges whether a server may start from a data directory, and what to do if not.
//!
//! A recovery says what a real server does, and that includes starting with the wrong data.
//! `recover --check`, `boot` and the page's import all read the [`Judgement`] of it. `backup`
//! builds no tree, so it meets only those [`Hazard`]s that the records alone show.

mod digests;
mod hazard;
mod missing_log;
pub mod next_step;
mod restore_note;

use crate::base::Text;
use crate::model::Zxid;
use crate::storage::epochs::{self, EpochRefusal};
use crate::storage::{FileName, Finding, ReadFiles, Recovery};

pub use self::digests::{LoggedDigests, log_from};
pub use self::hazard::Hazard;
pub use self::missing_log::{MissingLog, NeededZnodes, is_of_new_server};
pub use self::restore_note::RestoreNote;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// What makes the data wrong. Only the cause is named: an old log may leave a gap, and a gap
    /// spoils every later digest.
    pub hazard: Option<Hazard>,
    /// Why a member of an ensemble refuses the epoch files. A standalone server ignores them.
    pub epochs: Option<EpochRefusal>,
    /// The advice for files that the server itself refuses.
    after_refusal: Option<Text>,
}

impl Judgement {
    /// Judges `files`, which gave `recovery`. `resume` is as for [`epochs::read`].
    pub fn of(
        files: &impl ReadFiles,
        note: Option<RestoreNote>,
        recovery: &Recovery,
        resume: bool,
    ) -> Self {
        let (file, snapshot, report) = since_snapshot(&recovery.report);
        let db = recovery.outcome.as_ref().ok();
        let gap = report.iter().find_map(|finding| match finding {
            Finding::Gap(gap) => Hazard::gap(&gap.file, gap.after, gap.found),
            _ => None,
        });
        let old_log = note.and_then(|note| note.judge_log(files, snapshot));
        let old_snapshot = || note?.judge_loaded(files, file?, db);
        let missing_log = || MissingLog::find(files, file.map(|it| &**it), db?);
        let mismatch = || digests::mismatch(files, snapshot, report, db?);
        Self {
            hazard: old_log
                .or_else(old_snapshot)
                .or(gap)
                .or_else(mismatch)
                .or_else(|| missing_log().map(Hazard::MissingLog)),
            epochs: db.and_then(|db| epochs::read(files, db.last_zxid, resume).err()),
            after_refusal: next_step::after_refusal(recovery),
        }
    }

    /// The hazard, if a server would load the files in spite of it.
    pub fn must_not_start(&self) -> Option<&Hazard> {
        self.hazard
            .as_ref()
            .filter(|_| self.after_refusal.is_none())
    }

    /// What to do next. A hazard comes first, because any other advice leads to a start, whose
    /// snapshot would hide it.
    pub fn advice(&self) -> Option<Text> {
        self.advice_with(self.after_refusal.clone())
    }

    /// Like [`Self::advice`], for a caller that has found its own `repair` of refused files.
    pub fn advice_with(&self, repair: Option<Text>) -> Option<Text> {
        match &self.hazard {
            Some(hazard) => Some(hazard.advice(repair.unwrap_or_else(next_step::other_data))),
            None => repair.or_else(|| self.epochs.as_ref().map(next_step::after_epochs)),
        }
    }
}

/// The name and zxid of the snapshot that was loaded last, and the findings from there on.
fn since_snapshot(report: &[Finding]) -> (Option<&FileName>, Zxid, &[Finding]) {
    let mut findings = report.iter().enumerate().rev();
    let loaded = findings.find_map(|(at, finding)| match finding {
        Finding::SnapshotLoaded { file, zxid, .. } => Some((Some(file), *zxid, &report[at..])),
        _ => None,
    });
    loaded.unwrap_or((None, Zxid::ZERO, report))
}
