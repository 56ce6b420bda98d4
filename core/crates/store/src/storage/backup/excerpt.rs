//! Chooses the files for a backup that begins with an older snapshot.
//!
//! The older a snapshot, the more log follows it, and any damage there would make the whole backup
//! fail its verification. So the log is cut where its replay would go wrong.

use std::collections::BTreeMap;

use super::verify::NotRestorable;
use super::{look, trial};
use crate::base::Gather;
use crate::model::Zxid;
use crate::storage::scan::{self, LastLog, zxid_in_name};
use crate::storage::{Content, FileName, ReadFiles, purge, recover, snapshot};
use crate::tree::Database;

/// The snapshot with which a backup begins, if not with the newest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstSnapshot {
    /// The oldest one whose replay gives the same data as that of the newest.
    Oldest,
    At(Zxid),
}

/// One snapshot of a disk, and the log as far as it can be replayed on that snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Excerpt {
    snapshot: FileName,
    /// The zxid in the name of the last log, and the offset at which that log is cut.
    end: (Zxid, u64),
}

impl Excerpt {
    /// Returns `None` if there is no such snapshot, or if no tree can be recovered from it.
    pub fn of(disk: &impl ReadFiles, first: FirstSnapshot) -> Option<Self> {
        let mut usable = purge::whole_snapshots(disk, false)
            .into_iter()
            .filter(|it| first == FirstSnapshot::Oldest || first == FirstSnapshot::At(it.0))
            .filter_map(|(_, name)| Self::replayed(disk, name));
        let (newest, wanted) = usable.next()?;
        let oldest = usable.rfind(|(_, db)| {
            db.sessions == wanted.sessions && db.tree.difference(&wanted.tree).is_none()
        });
        Some(oldest.map_or(newest, |(excerpt, _)| excerpt))
    }

    /// The files of the disk, without its other snapshots and without the log behind the cut.
    pub fn files(&self, disk: &impl ReadFiles) -> BTreeMap<FileName, Content> {
        let kept = |name: FileName| {
            let log = zxid_in_name(&name, "log");
            if log > self.end.0 || name.starts_with("snapshot.") && name != self.snapshot {
                return None;
            }
            let mut content = disk.content(&name)?.clone();
            if log >= Zxid::ZERO && log == self.end.0 {
                content.set_len(content.len().min(self.end.1));
            }
            Some((name, content))
        };
        disk.names().into_iter().filter_map(kept).gather()
    }

    fn replayed(disk: &impl ReadFiles, snapshot: FileName) -> Option<(Self, Database)> {
        let mut after = snapshot::zxid_of(&snapshot);
        let end = (Zxid(i64::MAX), u64::MAX);
        let mut excerpt = Self { snapshot, end };
        let (files, options) = (excerpt.files(disk), trial::trial_options(None));
        let recovery = recover(&files, &options);
        let mut last = recovery.last_logged.unwrap_or(after);
        if let Err(NotRestorable::TxnDigest { zxid }) = trial::first_point(&recovery, last, &files)
        {
            last = Zxid(zxid.0 - 1);
        }
        excerpt.end = (Zxid(-1), 0);
        for found in scan::records(&files, after.next(), LastLog::MayBeTorn).map_while(Result::ok) {
            let zxid = found.record.zxid();
            // The zxids do not show that the end of an epoch came by SNAP and is in no log.
            let follows_hole = zxid.epoch() > after.epoch()
                && look::has_snapshot_between(disk, after, zxid) == Ok(true);
            if follows_hole || !(after..=last).contains(&zxid) {
                break;
            }
            (after, excerpt.end) = (zxid, (zxid_in_name(&found.file, "log"), found.end));
        }
        let db = recover(&excerpt.files(disk), &options).outcome.ok()?;
        Some((excerpt, db))
    }
}
