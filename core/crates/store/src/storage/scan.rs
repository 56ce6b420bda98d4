//! Reads the transaction log across files, starting at a given zxid.
//!
//! The reader distinguishes three kinds of end:
//! - **the end of a file** ([`StopWhy`]): padding, a torn record, or a record that lacks its end byte or is too
//!   short. ZooKeeper assumes that a crash cut the log there, and continues with the next file.
//!   [`super::recovery`] decides whether the next file is a valid continuation;
//! - **corruption** ([`Corrupt`]): a wrong checksum, an impossible length or a wrong magic number. The scan ends
//!   there;
//! - **no more files**.
//!
//! In ZooKeeper: `FileTxnLog.FileTxnIterator`.

use super::content::Content;
use super::corrupt::Corrupt;
use super::disk::ReadFiles;
use super::jute::LENGTH_MAX;
use super::log_reader::{Found, LogFile, StopWhy};
use super::log_writer::HEADER_LEN;
use super::op::{FileName, FileOp};
use crate::base::Order;
use crate::model::Zxid;

/// Where and why reading a file ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stop {
    pub file: FileName,
    /// Where the next record would have started.
    pub offset: u64,
    /// The condition that was taken as the end of the file.
    pub why: StopWhy,
    /// The zxid of a valid record after the point where reading stopped. If there is one, the log is damaged and has not really
    /// ended.
    pub hides: Option<Zxid>,
}

/// How to treat a last log file with an incomplete header, which is left when a server crashes right after
/// creating it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LastLog {
    /// An incomplete last log counts as damage, as before 3.9.3.
    MustBeWhole,
    /// A file of 0 bytes counts as absent (ZOOKEEPER-2332).
    MayBeEmpty,
    /// A partly written header counts as absent too, since no record can follow it.
    MayBeTorn,
}

/// Parses the zxid in a name such as `log.1f`, or returns -1. Anything after a second dot is ignored, so ZooKeeper
/// treats `log.1f.bak` as a log. In ZooKeeper: `Util.getZxidFromName`.
pub fn zxid_in_name(name: &str, prefix: &str) -> Zxid {
    let suffix = name
        .strip_prefix(prefix)
        .and_then(|rest| rest.strip_prefix('.'));
    let hex = suffix.and_then(|suffix| suffix.split('.').next());
    let zxid = hex.and_then(|hex| i64::from_str_radix(hex, 16).ok());
    zxid.map_or(Zxid(-1), Zxid)
}

/// The log files, sorted by the zxid in their name. Files with the same zxid stay in listing order, because
/// ZooKeeper also leaves their order to the file system.
pub fn log_files(disk: &impl ReadFiles) -> Vec<(Zxid, FileName)> {
    let names = disk.names().into_iter();
    let mut files: Vec<(Zxid, FileName)> = names
        .map(|name| (zxid_in_name(&name, "log"), name))
        .filter(|(zxid, _)| *zxid >= Zxid::ZERO)
        .collect();
    files.order_by_key(|(zxid, _)| *zxid);
    files
}

/// An iterator over the records of a log. It does not see changes made to the files after it was created.
#[derive(Clone, Debug)]
pub struct LogScan {
    from: Zxid,
    last_log: LastLog,
    waiting: std::vec::IntoIter<(FileName, Content)>,
    open: Option<LogFile>,
    stops: Vec<Stop>,
    /// The maximum accepted record length, or `None` if the server's limit is unknown.
    longest: Option<i32>,
    started: bool,
    /// The bytes read from files that are finished.
    passed: u64,
}

/// Iterates over the records from zxid `from` on, starting in the newest file whose name has a lower zxid. Records below `from` are
/// skipped only at the start: one that appears later, out of order, is still returned.
pub fn records(disk: &impl ReadFiles, from: Zxid, last_log: LastLog) -> LogScan {
    let files = log_files(disk);
    let first = files.iter().rposition(|(zxid, _)| *zxid < from);
    let waiting: Vec<(FileName, Content)> = files
        .into_iter()
        .skip(first.unwrap_or(0))
        .filter_map(|(_, name)| {
            let content = disk.content(&name)?.clone();
            Some((name, content))
        })
        .collect();
    LogScan {
        from,
        last_log,
        waiting: waiting.into_iter(),
        open: None,
        stops: Vec::new(),
        longest: None,
        started: false,
        passed: 0,
    }
}

/// The zxid of the last record. If the newest file has no records, this is the zxid in its name, and without any
/// file it is -1. In ZooKeeper: `FileTxnLog.getLastLoggedZxid`.
pub fn last_zxid(disk: &impl ReadFiles) -> Result<Zxid, Corrupt> {
    let Some((newest, _)) = log_files(disk).pop() else {
        return Ok(Zxid(-1));
    };
    let mut last = newest;
    for found in records(disk, newest, LastLog::MayBeTorn) {
        last = found?.record.zxid();
    }
    Ok(last)
}

impl LogScan {
    /// Makes records longer than `longest` an error, since a server would need a larger `jute.maxbuffer` to read
    /// them.
    pub fn accepting(mut self, longest: i32) -> Self {
        self.longest = Some(longest).filter(|longest| *longest < i32::MAX);
        self
    }

    /// Where and why each file read so far ended, in order.
    pub fn stops(&self) -> &[Stop] {
        &self.stops
    }

    /// Bytes read so far.
    pub(crate) fn bytes_done(&self) -> u64 {
        self.passed + self.open.as_ref().map_or(0, LogFile::offset)
    }

    /// The unread bytes in all files, excluding preallocated space.
    pub(crate) fn bytes_left(&self) -> u64 {
        let waiting = self.waiting.as_slice().iter();
        let open = self.open.as_ref();
        waiting.map(|(_, content)| content.data_end()).sum::<u64>()
            + open.map_or(0, |file| file.data_end().saturating_sub(file.offset()))
    }

    /// Opens the next file. Returns false if there is none.
    fn open_next(&mut self) -> Result<bool, Corrupt> {
        let Some((name, content)) = self.waiting.next() else {
            return Ok(false);
        };
        let unfinished = match self.last_log {
            LastLog::MustBeWhole => false,
            LastLog::MayBeEmpty => content.is_empty(),
            LastLog::MayBeTorn => content.len() < HEADER_LEN,
        };
        if unfinished && self.waiting.len() == 0 {
            self.stops.push(Stop {
                file: name,
                offset: 0,
                why: StopWhy::Empty,
                hides: None,
            });
            return Ok(false);
        }
        let file = LogFile::open(name, content)?;
        self.open = Some(file.written_up_to(self.longest.unwrap_or(LENGTH_MAX)));
        Ok(true)
    }

    fn step(&mut self) -> Result<Option<Found>, Corrupt> {
        loop {
            let Some(file) = &mut self.open else {
                if self.open_next()? {
                    continue;
                }
                return Ok(None);
            };
            let read = file.next_record()?;
            if let Ok(found) = &read {
                found.accepted(self.longest.unwrap_or(i32::MAX))?;
            }
            match read {
                Ok(found) if !self.started && found.record.zxid() < self.from => {}
                Ok(found) => {
                    self.started = true;
                    return Ok(Some(found));
                }
                Err(why) => {
                    self.stops.push(Stop {
                        file: file.name().clone(),
                        offset: file.offset(),
                        why,
                        hides: file.hidden_record(why),
                    });
                    self.passed += file.offset();
                    self.open = None;
                }
            }
        }
    }
}

impl Iterator for LogScan {
    type Item = Result<Found, Corrupt>;

    fn next(&mut self) -> Option<Self::Item> {
        let step = self.step();
        if step.is_err() {
            self.open = None;
            self.waiting = Vec::new().into_iter();
        }
        step.transpose()
    }
}

/// What a truncation does with the first record after the target zxid, if the target itself is not in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CutRule {
    /// Keeps that record although its zxid is larger than the target, as ZooKeeper does.
    AfterStop,
    /// Removes that record, so nothing after the target zxid remains.
    NothingBeyond,
}

/// Why a log cannot be truncated.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CutRefusal {
    /// No record has the target zxid or a larger one, so there is nothing to truncate.
    NothingToCut,
    /// The log is corrupt before the target zxid.
    Corrupt(Corrupt),
}

/// Returns the operations that truncate the log after `zxid`: the file that holds it is shortened and later files
/// are removed. Newer snapshots are not touched, see [`super::purge::newer_snapshots`].
///
/// In ZooKeeper: `FileTxnLog.truncate`.
pub fn truncate_ops(
    disk: &impl ReadFiles,
    zxid: Zxid,
    rule: CutRule,
) -> Result<Vec<FileOp>, CutRefusal> {
    let mut scan = records(disk, zxid, LastLog::MayBeTorn);
    let stop = match scan.next() {
        Some(found) => found.map_err(CutRefusal::Corrupt)?,
        None => return Err(CutRefusal::NothingToCut),
    };
    let beyond = stop.record.zxid() > zxid && rule == CutRule::NothingBeyond;
    let len = if beyond { stop.offset } else { stop.end };
    let mut ops = vec![FileOp::SetLen {
        name: stop.file,
        len,
    }];
    ops.extend(scan.waiting.map(|(name, _)| FileOp::Unlink { name }));
    Ok(ops)
}
