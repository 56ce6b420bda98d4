//! Builds a manifest for files that were copied without any checks, such as with `cp` or the admin
//! command's snapshot stream.
//!
//! The files may include a torn record or a corrupt log. The manifest's last zxid is that of the last
//! readable record, or that of the newest finished snapshot if it is higher.

use super::copying::{Sum, note};
use super::frames::{ParsedFrame, frame};
use super::look;
use super::manifest::{
    BackupExtent, Base, FilePart, Heading, LastRecord, Manifest, ManifestState, Records, Way,
};
use super::seal::Seals;
use crate::model::Zxid;
use crate::storage::content::Content;
use crate::storage::disk::ReadFiles;
use crate::storage::log_writer::HEADER_LEN;
use crate::storage::op::FileName;
use crate::storage::scan::zxid_in_name;
use crate::storage::snapshot;

impl Manifest {
    /// Describes these files as a full backup.
    pub(crate) fn of_files(heading: Heading, files: &impl ReadFiles) -> Self {
        let way = heading.way;
        let mut manifest = heading.manifest(BackupExtent::Full, None);
        // Reading from memory cannot fail.
        let newest = look::newest_snapshot(files, |_| true).ok().flatten();
        manifest.snapshot = newest.and_then(|found| {
            let seen = match found.packed {
                Some(packed) => packed.fuzzy_to,
                None => fuzzy_to(files.content(&found.name)?),
            };
            let zxid = snapshot::zxid_of(&found.name);
            Some(Base {
                fuzzy_to: seen.map(|seen| seen.max(zxid)),
                log: look::log_of(files, zxid).ok().flatten(),
                file: found.name,
                zxid,
            })
        });
        let parts = ReadFiles::names(files).into_iter().filter_map(|name| {
            let content = files.content(&name)?;
            Some(part(name, content))
        });
        manifest.files = parts.collect();
        // Sort the logs by zxid, so that the newest comes last. The next incremental backup continues after its last record.
        manifest
            .files
            .sort_by_key(|part| zxid_in_name(&part.name, "log"));
        manifest.state = ManifestState::Whole;
        manifest.judge_tail();
        if way == Way::Stream {
            manifest.tail = super::manifest::BackupTail::Applied;
        }
        manifest
    }
}

fn part(name: FileName, content: &Content) -> FilePart {
    let bytes = content.to_vec();
    let is_log = zxid_in_name(&name, "log").0 >= 0;
    FilePart {
        records: is_log.then(|| records(&name, &bytes)).flatten(),
        from: 0,
        len: content.len(),
        sha256: Sum::of(&bytes).text(),
        name,
    }
}

fn records(name: &FileName, bytes: &[u8]) -> Option<Records> {
    let mut records = None;
    let mut at = HEADER_LEN as usize;
    while let Some(rest) = bytes.get(at..)
        && let ParsedFrame::Record(found) = frame(rest, at as u64)
    {
        let last = LastRecord {
            file: name.clone(),
            offset: at as u64,
            end: (at + found.len) as u64,
            zxid: found.zxid,
            checksum: found.checksum,
        };
        note(&mut records, last, found.time_ms);
        at += found.len;
    }
    records
}

fn fuzzy_to(content: &Content) -> Option<Zxid> {
    let mut seals = Seals::default();
    seals.pass(&content.to_vec());
    seals.finish().ok().flatten()
}
