//! Replays the log, checking the order and the digests of its transactions.

use std::collections::VecDeque;
use std::sync::Arc;

use super::{GapRule, RecoverOptions};
use crate::model::{Record, Zxid};
use crate::storage::jute::LENGTH_MAX;
use crate::storage::log_reader::{Found, StopWhy};
use crate::storage::op::{FileName, FileOp};
use crate::storage::report::{Finding, Misplaced, Report, StartRefusal};
use crate::storage::scan::LogScan;
use crate::storage::snapshot::LoadedSnapshot;
use crate::tree::{Database, is_poison};

/// A replay in progress.
pub(super) struct LogReplay {
    pub(super) db: Database,
    pub(super) log: LogScan,
    /// The most recently replayed records, oldest first.
    pub(super) window: VecDeque<Arc<Record>>,
    pub(super) last_logged: Option<Zxid>,
    /// The tree digest stored in the snapshot, with the zxid at which it was taken. It is cleared when replay reaches that
    /// zxid.
    noted: Option<(Zxid, i64)>,
    /// Set if replay has passed the zxid of the snapshot's digest without finding that transaction in the log. Holds the last
    /// zxid that was replayed before the gap.
    pub(super) missed: Option<Zxid>,
    /// The highest zxid applied so far.
    last: Zxid,
    run: Option<AppliedRecords>,
    replayed: bool,
    /// The number of log files whose end has already been added to the report.
    stops: usize,
    /// The length in bytes of the longest record, and the file that it is in.
    longest: Option<(i32, FileName)>,
}

/// A series of consecutive records that were applied from one file. It becomes one entry in the recovery report.
struct AppliedRecords {
    file: FileName,
    first: Zxid,
    last: Zxid,
    records: u64,
}

/// The outputs of a replay: its findings, and the disk operations that it requests.
pub(super) struct Books<'a> {
    pub(super) report: &'a mut Report,
    pub(super) ops: &'a mut Vec<FileOp>,
}

impl LogReplay {
    pub(super) fn new(loaded: LoadedSnapshot, log: LogScan, report: &mut Report) -> Self {
        let from = loaded.database.last_zxid;
        let mut replay = Self {
            noted: loaded
                .digest
                .filter(|(zxid, _)| *zxid >= from && zxid.0 > 0),
            missed: None,
            db: loaded.database,
            log,
            window: VecDeque::new(),
            last_logged: None,
            last: from,
            run: None,
            replayed: false,
            stops: 0,
            longest: None,
        };
        replay.compare_noted(from, report);
        replay
    }

    /// Applies the next transaction. Returns false at the end.
    pub(super) fn step(
        &mut self,
        options: &RecoverOptions,
        books: &mut Books<'_>,
    ) -> Result<bool, StartRefusal> {
        // Do not read past the target transaction, because damage there does not matter.
        if options.until.is_some_and(|until| self.last >= until) {
            self.end(books.report);
            return Ok(false);
        }
        let found = self.log.next();
        self.note_stops(options, books)?;
        let Some(found) = found else {
            self.end(books.report);
            return Ok(false);
        };
        let found = found.map_err(|corrupt| {
            self.end_run(books.report);
            StartRefusal::Corrupt(corrupt)
        })?;
        self.measure(&found);
        let zxid = found.record.zxid();
        if options.until.is_some_and(|until| zxid > until) {
            self.end(books.report);
            return Ok(false);
        }
        self.check_order(&found, options.gaps, books.report)?;
        let applied = !is_poison(&found.record.txn, options.rules)
            && self.apply(&found, options, books.report);
        if !applied {
            self.end_run(books.report);
            return Err(StartRefusal::Poison(zxid));
        }
        self.last_logged = Some(zxid);
        self.remember(found.record, options.window);
        Ok(true)
    }

    fn measure(&mut self, found: &Found) {
        let len = i32::try_from(found.record.payload.len()).unwrap_or(i32::MAX);
        let before = self.longest.as_ref().map_or(LENGTH_MAX, |(len, _)| *len);
        if len > before {
            self.longest = Some((len, found.file.clone()));
        }
    }

    /// Adds a finding to the report for each log file that has ended since the last call. Fails if one ended at damage that
    /// `options` do not tolerate.
    fn note_stops(
        &mut self,
        options: &RecoverOptions,
        books: &mut Books<'_>,
    ) -> Result<(), StartRefusal> {
        while let Some(stop) = self.log.stops().get(self.stops).cloned() {
            self.stops += 1;
            self.end_run(books.report);
            books.report.push(Finding::LogEnds(stop.clone()));
            if stop.why == StopWhy::Empty {
                books.ops.push(FileOp::Unlink {
                    name: stop.file.clone(),
                });
            }
            let damaged = stop.hides.is_some() || stop.why == StopWhy::Short;
            if damaged && options.gaps == GapRule::Any {
                return Err(StartRefusal::Damaged(stop));
            }
        }
        Ok(())
    }

    fn check_order(
        &mut self,
        found: &Found,
        rule: GapRule,
        report: &mut Report,
    ) -> Result<(), StartRefusal> {
        let (after, zxid) = (self.last, found.record.zxid());
        if zxid.follows(after) || zxid == after {
            return Ok(());
        }
        self.end_run(report);
        let misplaced = Misplaced {
            file: found.file.clone(),
            offset: found.offset,
            after,
            found: zxid,
        };
        if zxid < after {
            report.push(Finding::Disorder(misplaced.clone()));
            return match rule {
                GapRule::Any => Err(StartRefusal::Disorder(misplaced)),
                GapRule::Ignore | GapRule::Inner => Ok(()),
            };
        }
        report.push(Finding::Gap(misplaced.clone()));
        let inner = self.replayed && zxid.epoch() == after.epoch();
        let fatal = match rule {
            GapRule::Ignore => false,
            GapRule::Inner => inner,
            GapRule::Any => true,
        };
        if fatal {
            return Err(StartRefusal::Gap(misplaced));
        }
        Ok(())
    }

    /// Applies a record. Returns false if the simulated ZooKeeper release would exit while applying it.
    fn apply(&mut self, found: &Found, options: &RecoverOptions, report: &mut Report) -> bool {
        let txn = &found.record.txn;
        let zxid = found.record.zxid();
        let applied = self.db.apply(txn, options.rules);
        if applied.list_missing && !options.rules.survives_missing_list {
            return false;
        }
        self.replayed = true;
        match &mut self.run {
            Some(run) if run.file == found.file => {
                run.last = zxid;
                run.records += 1;
            }
            _ => {
                self.end_run(report);
                self.run = Some(AppliedRecords {
                    file: found.file.clone(),
                    first: zxid,
                    last: zxid,
                    records: 1,
                });
            }
        }
        self.compare_noted(zxid, report);
        self.last = self.last.max(zxid);
        if self.noted.is_some() {
            return true;
        }
        let actual = self.db.tree.digest();
        if let Some(expected) = txn.digest.filter(|digest| *digest != actual) {
            report.push(Finding::DigestMismatch {
                zxid,
                expected,
                actual,
            });
        }
        true
    }

    /// Compares the snapshot's digest once replay reaches its zxid. Before that, the tree may be in
    /// a state that no leader ever had. In ZooKeeper: `DataTree.compareSnapshotDigests`.
    fn compare_noted(&mut self, zxid: Zxid, report: &mut Report) {
        let Some((noted, expected)) = self.noted.filter(|(noted, _)| zxid >= *noted) else {
            return;
        };
        if zxid > noted {
            if self.missed.is_none() {
                report.push(Finding::SnapshotDigestNeverMet { zxid: noted });
                self.missed = Some(self.last);
            }
            return;
        }
        self.noted = None;
        let actual = self.db.tree.digest();
        report.push(if actual == expected {
            Finding::SnapshotDigestAgrees { zxid }
        } else {
            Finding::SnapshotDigestDiffers {
                zxid,
                expected,
                actual,
            }
        });
    }

    fn remember(&mut self, record: Arc<Record>, window: usize) {
        let newest = self.window.back();
        if newest.is_none_or(|last| last.zxid() < record.zxid()) {
            self.window.push_back(record);
        }
        while self.window.len() > window {
            self.window.pop_front();
        }
    }

    fn end(&mut self, report: &mut Report) {
        self.end_run(report);
        if let Some((zxid, _)) = self.noted.filter(|_| self.missed.is_none()) {
            report.push(Finding::SnapshotDigestNeverMet { zxid });
        }
        if let Some((len, file)) = self.longest.take() {
            report.push(Finding::LongValue { file, len });
        }
    }

    fn end_run(&mut self, report: &mut Report) {
        if let Some(run) = self.run.take() {
            report.push(Finding::Replayed {
                file: run.file,
                first: run.first,
                last: run.last,
                records: run.records,
            });
        }
    }
}
