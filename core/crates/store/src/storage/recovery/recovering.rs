//! Incremental recovery: chooses a snapshot, loads it, and replays the log. If the snapshot is corrupt, or the log cannot make it
//! consistent, recovery starts again with the next older one.
//!
//! ```text
//!   candidates, newest first ──► Loading ──► Replaying ──► Done
//!        ▲                          │ corrupt    │ does not repair the snapshot
//!        └──────────────────────────┴────────────┘
//! ```

use std::collections::{BTreeMap, BTreeSet};

use super::replay::{Books, LogReplay};
use super::{INITIALIZE, RecoverOptions, Recovery};
use crate::base::Gather;
use crate::model::Zxid;
use crate::storage::content::Content;
use crate::storage::corrupt::{Corrupt, Why};
use crate::storage::disk::ReadFiles;
use crate::storage::jute::LENGTH_MAX;
use crate::storage::op::{FileName, FileOp};
use crate::storage::purge;
use crate::storage::report::{Finding, StartRefusal};
use crate::storage::scan;
use crate::storage::snapshot::{self, LoadedSnapshot, Origin, SnapshotReader, SnapshotStream};
use crate::tree::Database;

/// How many snapshots are tried at most.
const CANDIDATES_MAX: usize = 100;

/// The progress of a recovery, in bytes read from files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RecoveryProgress {
    pub done: u64,
    /// The estimated number of bytes left.
    pub left: u64,
}

/// A recovery that is under way. It holds the files as they were when it began.
pub struct Recovering {
    files: ListedFiles,
    streams: Vec<(FileName, SnapshotStream)>,
    options: RecoverOptions,
    /// Snapshots that are still to be tried, the newest last.
    candidates: Vec<(Zxid, FileName)>,
    /// The state loaded so far from snapshots that proved corrupt.
    leftover: Option<Database>,
    stage: RecoveryPhase,
    /// The chosen snapshot, and the last zxid whose effects it may contain.
    chosen: Option<(FileName, Zxid)>,
    /// The bytes read in earlier stages, including those of rejected snapshots.
    given_up: u64,
    recovery: Recovery,
}

/// The files of the disk, and the order in which the disk listed them.
struct ListedFiles {
    names: Vec<FileName>,
    files: BTreeMap<FileName, Content>,
}

impl ReadFiles for ListedFiles {
    fn names(&self) -> Vec<FileName> {
        self.names.clone()
    }

    fn content(&self, name: &str) -> Option<&Content> {
        self.files.get(name)
    }
}

enum RecoveryPhase {
    Choosing,
    Loading(Box<SnapshotReader>),
    Replaying(Box<LogReplay>),
    Done,
}

impl Recovering {
    /// Starts a recovery by listing the files and checking which snapshots look complete.
    pub fn new(disk: &impl ReadFiles, options: &RecoverOptions) -> Self {
        let names = disk.names();
        let contents = names.iter();
        let files = contents
            .filter_map(|name| Some((name.clone(), disk.content(name)?.clone())))
            .gather();
        let mut work = Self {
            files: ListedFiles { names, files },
            streams: Vec::new(),
            options: *options,
            candidates: Vec::new(),
            leftover: None,
            stage: RecoveryPhase::Choosing,
            chosen: None,
            given_up: 0,
            recovery: Recovery {
                report: Vec::new(),
                outcome: Err(StartRefusal::NoUsableSnapshot),
                last_logged: None,
                window: Default::default(),
                ops: Vec::new(),
                first_snapshot: false,
            },
        };
        work.begin(disk.content(INITIALIZE).is_some());
        work
    }

    /// Has the snapshot `name` read from `stream`, so that it need not be in memory. Its content must still have the length and
    /// the end marker of the file. A read error counts as the end of the file.
    pub fn stream_snapshot(&mut self, name: FileName, stream: SnapshotStream) {
        self.streams.push((name, stream));
    }

    /// Reads about `bytes` more bytes. True when the recovery is done.
    pub fn advance(&mut self, bytes: u64) -> bool {
        let until = self.bytes_done().saturating_add(bytes);
        loop {
            self.stage = match std::mem::replace(&mut self.stage, RecoveryPhase::Done) {
                RecoveryPhase::Choosing => self.choose(),
                RecoveryPhase::Loading(reader) => self.load(reader, bytes),
                RecoveryPhase::Replaying(replay) => self.replay(replay, until),
                RecoveryPhase::Done => return true,
            };
            if self.bytes_done() >= until {
                return matches!(self.stage, RecoveryPhase::Done);
            }
        }
    }

    pub fn progress(&self) -> RecoveryProgress {
        let left = match &self.stage {
            RecoveryPhase::Choosing | RecoveryPhase::Done => 0,
            RecoveryPhase::Loading(reader) => {
                let (done, all) = reader.progress();
                let log = scan::records(&self.files, self.next_zxid(reader), self.options.last_log);
                all - done + log.bytes_left()
            }
            RecoveryPhase::Replaying(replay) => replay.log.bytes_left(),
        };
        RecoveryProgress {
            done: self.bytes_done(),
            left,
        }
    }

    /// Unlike the bytes that are left, these are known without looking at every log.
    fn bytes_done(&self) -> u64 {
        let in_stage = match &self.stage {
            RecoveryPhase::Choosing | RecoveryPhase::Done => 0,
            RecoveryPhase::Loading(reader) => reader.progress().0,
            RecoveryPhase::Replaying(replay) => replay.log.bytes_done(),
        };
        self.given_up + in_stage
    }

    /// Returns the result. Call this after [`Self::advance`] has returned true.
    pub fn finish(self) -> Recovery {
        self.recovery
    }

    fn next_zxid(&self, reader: &SnapshotReader) -> Zxid {
        snapshot::zxid_of(reader.name()).next()
    }

    fn begin(&mut self, marker: bool) {
        if marker {
            self.recovery.ops.push(FileOp::Unlink {
                name: INITIALIZE.into(),
            });
        }
        let whole = purge::whole_snapshots(&self.files, self.options.tmp_counts);
        let finished: BTreeSet<&FileName> = whole.iter().map(|(_, name)| name).gather();
        let mut unfinished = false;
        for file in self.files.files.keys() {
            let is_one = snapshot::zxid_of(file) >= Zxid::ZERO;
            let counts = self.options.tmp_counts || !file.ends_with(".tmp");
            if is_one && counts && !finished.contains(file) {
                let file = file.clone();
                unfinished = true;
                self.recovery
                    .report
                    .push(Finding::SnapshotUnfinished { file });
            }
        }
        let nothing = whole.is_empty() && (self.options.unfinished_is_none || !unfinished);
        self.candidates = whole.into_iter().take(CANDIDATES_MAX).collect();
        self.candidates.reverse();
        if nothing {
            self.stage = self.without_snapshot(marker);
        }
    }

    /// Opens the next snapshot.
    fn choose(&mut self) -> RecoveryPhase {
        let Some((zxid, file)) = self.candidates.pop() else {
            return self.refuse(StartRefusal::NoUsableSnapshot);
        };
        if self.options.until.is_some_and(|until| zxid > until) {
            self.recovery.report.push(Finding::SnapshotTooNew { file });
            return RecoveryPhase::Choosing;
        }
        let content = &self.files.files[&file];
        let origin = match self.streams.iter().position(|(name, _)| *name == file) {
            Some(at) => Origin::Stream(self.streams.swap_remove(at).1),
            None => Origin::Memory(content.clone()),
        };
        match SnapshotReader::of(file, origin, content.len(), self.options.read_rules()) {
            Ok(mut reader) => {
                if self.options.snapshot_must_be_repaired {
                    reader.allow_missing_digest();
                }
                RecoveryPhase::Loading(Box::new(reader))
            }
            Err(corrupt) => self.pass_over(corrupt),
        }
    }

    fn load(&mut self, mut reader: Box<SnapshotReader>, bytes: u64) -> RecoveryPhase {
        match reader.advance(bytes) {
            Ok(false) => RecoveryPhase::Loading(reader),
            Ok(true) => self.start_replay(*reader),
            Err(corrupt) => {
                self.given_up += reader.progress().0;
                let survives = self.options.corrupt_snapshot_leaves_traces;
                if survives && matches!(corrupt.why, Why::Null | Why::Number(_) | Why::Owner(_)) {
                    return self.refuse(StartRefusal::Corrupt(corrupt));
                }
                if survives {
                    let mut read = reader.finish().database;
                    self.add_leftovers(&mut read);
                    self.leftover = Some(read);
                }
                self.pass_over(corrupt)
            }
        }
    }

    fn pass_over(&mut self, corrupt: Corrupt) -> RecoveryPhase {
        let finding = Finding::SnapshotCorrupt(corrupt);
        self.recovery.report.push(finding);
        RecoveryPhase::Choosing
    }

    fn start_replay(&mut self, reader: SnapshotReader) -> RecoveryPhase {
        let (file, zxid) = (reader.name().clone(), snapshot::zxid_of(reader.name()));
        self.given_up += reader.progress().0;
        let longest = reader.longest();
        let mut loaded = reader.finish();
        self.add_leftovers(&mut loaded.database);
        self.recovery.report.push(Finding::SnapshotLoaded {
            file: file.clone(),
            zxid,
            nodes: loaded.database.tree.len(),
            sessions: loaded.database.sessions.size(),
        });
        if longest > LENGTH_MAX {
            let (file, len) = (file.clone(), longest);
            self.recovery.report.push(Finding::LongValue { file, len });
        }
        let seen = loaded
            .digest
            .map(|(seen, _)| seen)
            .or(loaded.last_processed);
        let seen = seen.map_or(zxid, |seen| seen.max(zxid));
        self.chosen = Some((file, seen));
        self.replay_from(loaded)
    }

    /// Adds to `db` the sessions and ephemerals that were read from corrupt snapshots, because ZooKeeper keeps them when it
    /// falls back to an older snapshot.
    fn add_leftovers(&self, db: &mut Database) {
        let Some(leftover) = &self.leftover else {
            return;
        };
        for (session, timeout_ms) in &leftover.sessions {
            if !db.sessions.contains_key(session) {
                db.sessions.insert_mut(*session, *timeout_ms);
            }
        }
        db.tree.keep_leftovers_of(&leftover.tree);
    }

    fn replay_from(&mut self, loaded: LoadedSnapshot) -> RecoveryPhase {
        let from = loaded.database.last_zxid.next();
        let log = scan::records(&self.files, from, self.options.last_log);
        let log = log.accepting(self.options.longest);
        let replay = LogReplay::new(loaded, log, &mut self.recovery.report);
        RecoveryPhase::Replaying(Box::new(replay))
    }

    fn without_snapshot(&mut self, marker: bool) -> RecoveryPhase {
        let fresh = LoadedSnapshot {
            database: Database::new(),
            digest: None,
            last_processed: None,
        };
        if !scan::log_files(&self.files).is_empty() {
            if !self.options.trust_empty {
                return self.refuse(StartRefusal::NoSnapshot);
            }
            self.recovery.report.push(Finding::LogsWithoutSnapshot);
            return self.replay_from(fresh);
        }
        let mut db = fresh.database;
        if marker || self.options.autocreate {
            self.recovery.report.push(Finding::TrustedEmpty);
            self.recovery.first_snapshot = true;
        } else {
            self.recovery.report.push(Finding::UntrustedEmpty);
            db.last_zxid = Zxid::UNTRUSTED;
        }
        self.recovery.outcome = Ok(db);
        RecoveryPhase::Done
    }

    fn replay(&mut self, mut replay: Box<LogReplay>, until: u64) -> RecoveryPhase {
        let mut books = Books {
            report: &mut self.recovery.report,
            ops: &mut self.recovery.ops,
        };
        while self.given_up + replay.log.bytes_done() < until {
            match replay.step(&self.options, &mut books) {
                Ok(true) => {}
                Ok(false) => return self.end_replay(*replay),
                Err(refusal) => {
                    self.recovery.last_logged = replay.last_logged;
                    self.recovery.window = replay.window;
                    return self.refuse(refusal);
                }
            }
        }
        RecoveryPhase::Replaying(replay)
    }

    /// Accepts the replayed database, unless the log did not make the snapshot consistent. That
    /// happens if the log ends too early, or was truncated and continues with a different history.
    fn end_replay(&mut self, replay: LogReplay) -> RecoveryPhase {
        let log_ends = replay.missed.unwrap_or(replay.db.last_zxid);
        let options = &self.options;
        if let Some((file, seen)) = self.chosen.take() {
            let unrepaired = seen > log_ends && !seen.is_epoch_start();
            let too_new = options.until.is_some_and(|until| seen > until);
            let is_wanted = too_new && options.stops_in_fuzzy_range;
            if unrepaired && (options.snapshot_must_be_repaired || too_new) && !is_wanted {
                self.given_up += replay.log.bytes_done();
                self.recovery.report.push(Finding::SnapshotUnrepaired {
                    file,
                    seen,
                    log_ends,
                });
                return RecoveryPhase::Choosing;
            }
        }
        self.recovery.last_logged = replay.last_logged;
        self.recovery.window = replay.window;
        self.recovery.outcome = Ok(replay.db);
        RecoveryPhase::Done
    }

    fn refuse(&mut self, refusal: StartRefusal) -> RecoveryPhase {
        self.recovery.outcome = Err(refusal);
        RecoveryPhase::Done
    }
}
