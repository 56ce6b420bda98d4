//! All files of one disk at one moment, for the storage view.
//!
//! A log is kept as runs of consecutive records, so that a long one costs little more than a short
//! one. The values of single records are decoded only when they are drawn.

use std::sync::Arc;

use super::files::{FileCache, SnapshotFile};
use super::log_index::{LogIndex, RecordRun};
use super::ranges::ZxidRanges;
use zablab_sim::protocol::Config;
use zablab_sim::world::Host;
use zablab_store::base::Order;
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::{Disk, FileName, Finding, LogFile, ReadFiles, scan, snapshot};

#[derive(Debug)]
pub(crate) struct DiskFacts {
    pub(crate) files: Disk,
    /// Oldest first, like the snapshots.
    pub(crate) logs: Vec<LogFacts>,
    pub(crate) snapshots: Vec<SnapshotFile>,
    /// The last zxid in the server's tree, or `None` while its process is down.
    pub(crate) applied: Option<Zxid>,
    /// The snapshot from which the server's last recovery replayed its log.
    pub(crate) loaded: Option<FileName>,
}

#[derive(Clone, Debug)]
pub(crate) struct LogFacts {
    pub(crate) name: FileName,
    /// The zxid in the name.
    pub(crate) zxid: Zxid,
    pub(crate) runs: Vec<RecordRun>,
    /// Whether preallocated zeros follow the records.
    pub(crate) has_zeros: bool,
    pub(crate) has_damaged_header: bool,
    pub(crate) is_name_durable: bool,
}

impl DiskFacts {
    pub(crate) fn of(
        host: &Host,
        config: &Config,
        index: &mut LogIndex,
        cache: &mut FileCache,
    ) -> Self {
        let disk = &host.disk;
        let log = |(zxid, name): (Zxid, FileName)| {
            let content = disk.content(&name)?;
            Some(LogFacts {
                runs: index.runs(host.id, disk, &name),
                has_zeros: content.data_end() < content.len(),
                has_damaged_header: content.data_end() > 0
                    && LogFile::open(name.clone(), content.clone()).is_err(),
                is_name_durable: disk.name_is_durable(&name),
                name,
                zxid,
            })
        };
        let snapshot = |name: FileName| {
            let zxid = Some(snapshot::zxid_of(&name)).filter(|it| *it >= Zxid::ZERO)?;
            cache.snapshot(host, config, (zxid, &name))
        };
        let mut snapshots = Vec::from_iter(disk.names().into_iter().filter_map(snapshot));
        snapshots.order_by_key(|it| it.zxid);
        let report = host.recovery.as_deref().map_or(&[][..], Vec::as_slice);
        Self {
            files: disk.clone(),
            logs: scan::log_files(disk).into_iter().filter_map(log).collect(),
            snapshots,
            applied: host.process.as_ref().map(|it| it.db().last_zxid),
            loaded: loaded_snapshot(report).cloned(),
        }
    }

    /// The records of a run in the log `name`, from the zxid `from` on, each with its offset.
    pub(crate) fn records(
        &self,
        (name, run): (&FileName, RecordRun),
        from: Zxid,
    ) -> impl Iterator<Item = (u64, Arc<Record>)> + use<> {
        let content = self.files.content(name).cloned().unwrap_or_default();
        let (offset, first) = run.offset_before(from);
        let mut log = LogFile::resume(name.clone(), content, offset);
        for _ in first.0..from.0 {
            // An error shows again when the record is read.
            let _ = log.pass();
        }
        let read = move |_| log.next_record().ok()?.ok();
        let found = (first.max(from).0..=run.last.0).map_while(read);
        found.map(|it| (it.offset, it.record))
    }

    /// The readable records after a zxid, in the order of the files.
    pub(crate) fn records_after(&self, zxid: Zxid) -> impl Iterator<Item = Arc<Record>> {
        let runs = self
            .runs()
            .filter(move |(_, it)| it.damage.is_none() && it.last > zxid);
        runs.flat_map(move |it| self.records(it, zxid.next()).map(|(_, record)| record))
    }

    /// The zxids of all records, also of the damaged ones.
    pub(crate) fn zxids(&self) -> ZxidRanges {
        let mut zxids = ZxidRanges::default();
        self.runs()
            .for_each(|(_, it)| zxids.add((it.first, it.last)));
        zxids
    }

    pub(crate) fn runs(&self) -> impl DoubleEndedIterator<Item = (&FileName, RecordRun)> {
        let logs = self.logs.iter();
        logs.flat_map(|log| log.runs.iter().map(|it| (&log.name, it.clone())))
    }
}

/// The snapshot on which a recovery has replayed the log in the end.
pub(crate) fn loaded_snapshot(report: &[Finding]) -> Option<&FileName> {
    report.iter().rev().find_map(|it| match it {
        Finding::SnapshotLoaded { file, .. } => Some(file),
        _ => None,
    })
}
