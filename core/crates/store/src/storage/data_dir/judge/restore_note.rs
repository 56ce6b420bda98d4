//! The note that `zablab backup restore` leaves in `version-2`. Without it, old files beside a
//! restored snapshot look like any healthy directory.

use std::fmt;

use crate::model::{Epoch, TxnHeader, Zxid};
use crate::storage::scan::zxid_in_name;
use crate::storage::{FileName, ReadFiles, snapshot};
use crate::tree::{Database, path};

use super::{Hazard, log_from};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RestoreNote {
    pub zxid: Zxid,
    pub epoch: Epoch,
    time_ms: i64,
}

impl RestoreNote {
    /// ZooKeeper neither reads nor purges a file of this name.
    pub const FILE: &str = "zablab-restore";
    /// No note is longer than this.
    pub const BYTES: u64 = 1 << 10;

    /// The note of a restore to `zxid` that wrote `epoch` into the epoch files at `time_ms`.
    pub const fn new(zxid: Zxid, epoch: Epoch, time_ms: i64) -> Self {
        Self {
            zxid,
            epoch,
            time_ms,
        }
    }

    /// Returns `None` if the note is damaged or has another format.
    pub fn read(bytes: &[u8]) -> Option<Self> {
        let text = str::from_utf8(bytes).ok()?;
        let number = |key: &str, radix| {
            let value = text.lines().find_map(|line| line.strip_prefix(key))?;
            i64::from_str_radix(value, radix).ok()
        };
        (number("format=", 10)? == 1 && text.ends_with('\n')).then_some(Self {
            zxid: Zxid(number("zxid=0x", 16)?),
            epoch: Epoch(number("epoch=", 10)?),
            time_ms: number("timeMs=", 10)?,
        })
    }

    /// The hazard of a transaction in the log `file`, unless the restore kept it or a restored
    /// server wrote it.
    pub fn judge(&self, file: &FileName, txn: &TxnHeader) -> Option<Hazard> {
        let epoch = txn.zxid.epoch();
        // A server begins a new log at every start.
        let is_in_old_file = zxid_in_name(file, "log") <= self.zxid;
        // A standalone server ignores the new epoch and uses the abandoned zxids again, so only
        // the time tells its writes from the old ones.
        let may_be_standalone = epoch == self.zxid.epoch() && txn.time_ms >= self.time_ms;
        let is_old = is_in_old_file || (epoch < self.epoch && !may_be_standalone);
        (txn.zxid > self.zxid && is_old).then(|| Hazard::OldLog {
            file: file.clone(),
            restored: self.zxid,
        })
    }

    /// The hazard of starting from the snapshot `file`, unless the restore or a restored server
    /// wrote it. `writes` are the zxids and times of writes that it holds. Only a standalone server
    /// needs them, to show that it has used the abandoned zxids again.
    pub fn judge_snapshot(
        &self,
        file: &FileName,
        mut writes: impl Iterator<Item = (Zxid, i64)>,
    ) -> Option<Hazard> {
        let zxid = snapshot::zxid_of(file);
        let is_new = |(write, time_ms)| write > self.zxid && time_ms >= self.time_ms;
        let is_old = zxid > self.zxid
            && zxid.epoch() < self.epoch
            && !(zxid.epoch() == self.zxid.epoch() && writes.any(is_new));
        is_old.then(|| Hazard::OldSnapshot {
            file: file.clone(),
            restored: self.zxid,
        })
    }

    /// Judges the snapshot `file`, from which `db` was recovered. A delete leaves no time in the
    /// tree, so the beginning of the log that leads to the snapshot counts too.
    pub(super) fn judge_loaded(
        &self,
        files: &impl ReadFiles,
        file: &FileName,
        db: Option<&Database>,
    ) -> Option<Hazard> {
        let zxid = snapshot::zxid_of(file);
        let logged = log_from(files, zxid).take(1).flatten();
        let logged = logged.map(|it| (it.record.zxid(), it.record.txn.header.time_ms));
        let nodes = db.into_iter().flat_map(|db| db.tree.iter());
        let set = nodes
            .filter(|(at, _)| &***at != path::CONFIG)
            .map(|(_, node)| (node.stat.mzxid, node.stat.mtime));
        self.judge_snapshot(file, logged.chain(set).filter(|it| it.0 <= zxid))
    }

    /// Judges the log for a start from `snapshot`. The snapshot's own transaction counts too,
    /// because a server that has replayed an old log takes a snapshot at its end.
    pub(super) fn judge_log(&self, files: &impl ReadFiles, snapshot: Zxid) -> Option<Hazard> {
        let from = snapshot.max(self.zxid.next());
        let mut records = log_from(files, snapshot).map_while(Result::ok);
        let first = records.find(|found| found.record.zxid() >= from)?;
        self.judge(&first.file, &first.record.txn.header)
    }
}

impl fmt::Display for RestoreNote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            zxid,
            epoch,
            time_ms,
        } = self;
        writeln!(
            f,
            "# Lets zablab notice an old log that would undo this restore."
        )?;
        writeln!(
            f,
            "format=1\nzxid={zxid:#x}\nepoch={epoch}\ntimeMs={time_ms}"
        )
    }
}
