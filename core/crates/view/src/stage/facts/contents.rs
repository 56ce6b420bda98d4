//! The snapshot and the log records in one backup, decoded from its own bytes.
//!
//! Each byte is decoded once, when it has been copied. A bit that flips in the vault later thus
//! stays unseen until a verification finds it, as it would for an operator.

use std::sync::Arc;

use litemap::LiteMap;

use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::facts::servers::ranges::ZxidRanges;
use crate::facts::writes::Writes;
use zablab_sim::check::Monitor;
use zablab_sim::world::vault::Backup;
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::log_writer::{HEADER_LEN, MAGIC};
use zablab_store::storage::{Content, FileName, LogFile, scan, snapshot};

/// A log is decoded up to this offset. Later records are drawn without their values.
const LOG_BYTES_MAX: u64 = 1 << 20;

#[derive(Clone, Debug, Default)]
pub(crate) struct BackupContents {
    pub(crate) snapshot: Option<SnapshotFile>,
    /// The last write that the snapshot is sure to hold, or zero if there is none.
    pub(crate) snapshot_end: Zxid,
    /// The records in the backup's own logs, without those of its parent.
    pub(crate) zxids: ZxidRanges,
    /// The records in the portions in which they arrived, so that the scenes can share them.
    portions: Vec<Arc<[Arc<Record>]>>,
    /// For each file, its length when it was last read, and the offset of its next record.
    progress: LiteMap<FileName, (u64, u64)>,
}

impl BackupContents {
    /// Decodes what has been copied since the last call.
    pub(crate) fn update(
        self: &mut Arc<Self>,
        backup: &Backup,
        (writes, monitor): (&Writes<'_>, &Monitor),
    ) {
        let length = |name: &FileName| backup.files.get(name).map(Content::len);
        // A resumed backup discards the file that it had not finished.
        if self
            .progress
            .iter()
            .any(|(name, read)| length(name) < Some(read.0))
        {
            *self = Arc::default();
        }
        let base = backup.manifest.snapshot.as_ref().map(|it| &it.file);
        let newest = backup
            .files
            .keys()
            .filter(|it| snapshot::zxid_of(it) >= Zxid::ZERO)
            .max_by_key(|it| snapshot::zxid_of(it));
        let base = base.filter(|it| length(it).is_some()).or(newest);
        let logs = scan::log_files(&backup.files);
        for name in base.into_iter().chain(logs.iter().map(|(_, name)| name)) {
            let content = &backup.files[name];
            if self.progress.get(name).map_or(0, |read| read.0) == content.len() {
                continue;
            }
            let own = Arc::make_mut(self);
            if Some(name) == base {
                own.read_snapshot(name, backup, (writes, monitor));
            } else {
                own.read_log(name, content);
            }
        }
        // The manifest still knows the records that are beyond the limit or cannot be read.
        // Right after a resumption, it also lists a file that has been discarded.
        let parts = backup
            .manifest
            .files
            .iter()
            .filter(|it| length(&it.name).is_some());
        for log in parts.filter_map(|it| it.records.as_ref()) {
            let last = log.last.zxid;
            if !self.zxids.contains((last, last)) {
                Arc::make_mut(self)
                    .zxids
                    .add((log.first.max(Zxid::new(last.epoch(), 1)).min(last), last));
            }
        }
    }

    fn read_snapshot(
        &mut self,
        name: &FileName,
        backup: &Backup,
        (writes, monitor): (&Writes<'_>, &Monitor),
    ) {
        let content = &backup.files[name];
        let mut file = SnapshotFile::copied(name, content, writes.world().config());
        if !backup.manifest.is_whole() && !snapshot::Packing::of_name(name).looks_whole(content) {
            file.state = SnapshotState::Writing;
        }
        self.snapshot_end = file.zxid;
        // A name such as `e3·0` is no write, and does not say where the earlier epochs ended.
        if file.zxid.counter() == 0 {
            let earlier = monitor
                .seen()
                .map(|(it, _)| it)
                .take_while(|it| it.zxid() < file.zxid);
            let earlier: Vec<&Arc<Record>> = earlier.collect();
            let last = earlier
                .iter()
                .rfind(|it| writes.is_in_backup(writes.id_of(it), backup));
            self.snapshot_end = last.map_or(Zxid::ZERO, |it| it.zxid());
        }
        self.snapshot = Some(file);
        self.progress.insert(name.clone(), (content.len(), 0));
    }

    fn read_log(&mut self, name: &FileName, content: &Content) {
        let (length, offset) = self.progress.entry(name.clone()).or_default();
        *length = content.len();
        // An increment usually begins in the middle of a file, and then has no header.
        if *offset == 0 && content.read(0..4) == MAGIC {
            *offset = HEADER_LEN;
        }
        let mut log = LogFile::resume(name.clone(), content.clone(), *offset);
        let mut portion = Vec::new();
        while *offset < LOG_BYTES_MAX
            && let Ok(Ok(found)) = log.next_record()
        {
            *offset = found.end;
            self.zxids.add((found.record.zxid(), found.record.zxid()));
            portion.push(found.record);
        }
        self.portions.push(portion.into());
    }

    /// The decoded records in a range, oldest first.
    pub(crate) fn records(
        &self,
        (first, last): (Zxid, Zxid),
    ) -> impl DoubleEndedIterator<Item = &Arc<Record>> {
        self.portions.iter().flat_map(move |all| {
            let from_first = &all[all.partition_point(|it| it.zxid() < first)..];
            &from_first[..from_first.partition_point(|it| it.zxid() <= last)]
        })
    }

    /// The last write that the snapshot may hold, or zero if there is none.
    pub(crate) fn fuzzy_end(&self) -> Zxid {
        self.snapshot
            .as_ref()
            .and_then(|it| it.fuzzy_to)
            .unwrap_or(self.snapshot_end)
    }
}
