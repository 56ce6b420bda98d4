//! Recognizes the writes that a server has logged twice. A 3.8.0 follower that rejoins under load
//! may log the end of its DIFF a second time, although it applies each write only once.

use std::collections::{BTreeMap, VecDeque};

use crate::model::Zxid;
use crate::storage::content::Content;
use crate::storage::log_writer;
use crate::storage::op::FileName;
use crate::storage::scan::{self, LastLog};

/// How many records are remembered, so that the memory of a backup does not grow with its log.
const REMEMBERED: usize = 1 << 17;

/// The zxids and checksums of the latest records of a log, in ascending order.
#[derive(Debug, Default)]
pub struct SeenRecords(VecDeque<(Zxid, u32)>);

impl SeenRecords {
    /// Takes the next record, and says whether it repeats an earlier one. A record from before the
    /// remembered ones counts as a repeat, because a backup need not have its first copy.
    pub fn is_repeat(&mut self, zxid: Zxid, checksum: u32) -> bool {
        if self.0.back().is_some_and(|(last, _)| zxid <= *last) {
            return zxid < self.0[0].0 || self.0.binary_search(&(zxid, checksum)).is_ok();
        }
        if self.0.len() == REMEMBERED {
            self.0.pop_front();
        }
        self.0.push_back((zxid, checksum));
        false
    }
}

/// The same files without the repeated records. Returns `None` if there is none, or if a log is
/// damaged.
pub fn without_repeats(files: &BTreeMap<FileName, Content>) -> Option<BTreeMap<FileName, Content>> {
    let mut kept = files.clone();
    kept.retain(|name, _| !name.starts_with("log."));
    let (mut seen, mut has_repeats) = (SeenRecords::default(), false);
    // One log takes all records, because a file may be named after a repeated one.
    let (mut log, mut name) = (Content::from(&log_writer::header()[..]), None);
    let mut records = scan::records(files, Zxid::ZERO, LastLog::MayBeTorn);
    for found in records.by_ref() {
        let found = found.ok()?;
        if seen.is_repeat(found.record.zxid(), found.checksum) {
            has_repeats = true;
        } else {
            name.get_or_insert(found.file);
            log.write(log.len(), &log_writer::frame(&found.record.payload));
        }
    }
    kept.insert(name?, log);
    (has_repeats && records.stops().iter().all(|it| it.hides.is_none())).then_some(kept)
}

#[cfg(test)]
mod tests {
    use super::{SeenRecords, Zxid};

    #[test]
    fn only_the_same_record_is_a_repeat() {
        let mut seen = SeenRecords::default();
        assert!(![5, 6, 9].iter().any(|it| seen.is_repeat(Zxid(*it), 7)));
        assert!([4, 5, 6, 9].iter().all(|it| seen.is_repeat(Zxid(*it), 7)));
        for (zxid, checksum) in [(5, 1), (5, 8), (6, 1), (9, 8), (7, 7)] {
            assert!(!seen.is_repeat(Zxid(zxid), checksum), "{zxid}");
        }
    }
}
