//! Reads the records of one log file.
//!
//! ```text
//!   header │ checksum len payload 0x42 │ checksum len payload 0x42 │ 0 0 0 0 ...
//!            └ offset ──────────────► next
//! ```
//!
//! Each read yields a record, the end of the file ([`StopWhy`]), or corruption ([`Corrupt`]). ZooKeeper makes the same
//! distinction. Whenever its reader runs out of bytes it assumes the end of the file, even if a payload is too short
//! for its transaction. Any other failure stops the server.
//!
//! This reads a single file. [`super::scan`] decides which files form the log and what follows the end of one. In ZooKeeper:
//! `FileTxnLog.FileTxnIterator.next`, `Util.readTxnBytes`.

use std::ops::Range;
use std::sync::Arc;

use super::codec;
use super::content::Content;
use super::corrupt::{Corrupt, Why};
use super::fields::{Field, FieldReader, Name, RecordedFields, Value};
use super::jute::LENGTH_MAX;
use super::log_writer::{HEADER_LEN, MAGIC, RECORD_END, RECORD_FRAME};
use super::op::FileName;
use crate::model::{Record, Zxid};

/// The size of a transaction header in bytes.
const TXN_HEADER: u64 = 28;
/// The size of the largest payload that is ever read.
pub(crate) const RECORD_MAX: u64 = 256 << 20;
/// How many bytes of an incomplete record are decoded for display.
const REMAINS: u64 = 4 << 10;
/// The size of the read buffer.
const WINDOW: u64 = 64 << 10;

/// A record and its position in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    pub file: FileName,
    /// The byte offset at which the record starts.
    pub offset: u64,
    /// The byte offset at which the next record starts.
    pub end: u64,
    /// The record's checksum, which has been verified.
    pub checksum: u32,
    pub record: Arc<Record>,
}

impl Found {
    /// Returns an error if the payload is longer than `longest`.
    pub(super) fn accepted(&self, longest: i32) -> Result<(), Corrupt> {
        let len = i32::try_from(self.end - self.offset - RECORD_FRAME).unwrap_or(i32::MAX);
        if len <= longest {
            return Ok(());
        }
        Err(Corrupt::at(self.offset + 8, Why::Length(len)).within(&self.file, 0))
    }
}

/// A record that was skipped without being decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Passed {
    /// The byte offset at which the next record starts.
    pub end: u64,
    /// Its zxid, or `None` if the record is too short to hold one.
    pub zxid: Option<Zxid>,
    /// True if the record's end-of-record byte (`0x42`) is present.
    pub ended: bool,
}

/// The result of reading a record: `Ok(Ok(_))` is the record, `Ok(Err(_))` the end of the file, and `Err(_)` corruption.
pub type Read = Result<Result<Found, StopWhy>, Corrupt>;

/// The conditions that count as the end of a log file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StopWhy {
    /// The file ends after a record.
    Complete,
    /// Preallocated zeros: a record of length 0.
    Padding,
    /// The file ends inside a record.
    Torn,
    /// A record lacks its end-of-record byte (`0x42`).
    NoEndByte,
    /// A record has a valid checksum, but its payload is too short for its transaction.
    Short,
    /// The file has no complete header: it was created, but nothing or only a few bytes were written.
    Empty,
}

impl StopWhy {
    /// True for the normal endings of an open or cleanly closed log.
    pub const fn is_ordinary(self) -> bool {
        matches!(self, Self::Complete | Self::Padding)
    }
}

/// A log file that is being read.
#[derive(Clone, Debug)]
pub struct LogFile {
    name: FileName,
    content: Content,
    offset: u64,
    window: Window,
    /// The usual maximum record length. A longer length is trusted only if the record's checksum is valid.
    usual: i32,
}

/// A read buffer, which avoids a chunk lookup for every small value.
#[derive(Clone, Debug, Default)]
struct Window {
    at: u64,
    bytes: Vec<u8>,
}

/// The frame of a record: where its payload and its end byte are.
enum RecordFrame {
    Whole {
        stored: i64,
        payload: Range<u64>,
        ended: bool,
    },
    None(StopWhy),
}

impl LogFile {
    /// Opens a log and checks its magic number. Like ZooKeeper, it ignores the version and the database id.
    pub fn open(name: FileName, content: Content) -> Result<Self, Corrupt> {
        let header = content.read(0..HEADER_LEN);
        let magic = match read_header(&mut FieldReader::new(&header)) {
            Ok(magic) => magic,
            Err(_) => return Err(Corrupt::at(header.len() as u64, Why::End).within(&name, 0)),
        };
        if magic != MAGIC {
            return Err(Corrupt::at(0, Why::Magic(magic)).within(&name, 0));
        }
        Ok(Self {
            name,
            content,
            offset: HEADER_LEN,
            window: Window::default(),
            usual: LENGTH_MAX,
        })
    }

    /// Resumes reading at `offset`, which must be the start of a record.
    pub fn resume(name: FileName, content: Content, offset: u64) -> Self {
        Self {
            name,
            content,
            offset,
            window: Window::default(),
            usual: LENGTH_MAX,
        }
    }

    /// Sets the maximum record length that the server which wrote the log allowed. An incomplete record no longer than this
    /// counts as the end of the log, not as corruption.
    pub(super) const fn written_up_to(mut self, len: i32) -> Self {
        self.usual = len;
        self
    }

    pub const fn name(&self) -> &FileName {
        &self.name
    }

    /// Where the next record starts.
    pub const fn offset(&self) -> u64 {
        self.offset
    }

    /// The length of the file without a preallocated tail.
    pub fn data_end(&self) -> u64 {
        self.content.data_end()
    }

    /// Reads the record at the current offset and advances past it, or returns the reason to stop.
    pub fn next_record(&mut self) -> Read {
        let (stored, payload) = match self.frame(self.offset)? {
            RecordFrame::None(why) => return Ok(Err(why)),
            RecordFrame::Whole { ended: false, .. } => return Ok(Err(StopWhy::NoEndByte)),
            RecordFrame::Whole {
                stored, payload, ..
            } => (stored, payload),
        };
        let offset = self.offset;
        let bytes = self.window.bytes(&self.content, payload.clone());
        let computed = simd_adler32::adler32(&bytes);
        if stored != i64::from(computed) {
            let why = Why::Checksum { stored, computed };
            return Err(Corrupt::at(offset, why).within(&self.name, 0));
        }
        let txn = match codec::decode_txn(bytes) {
            Ok(txn) => txn,
            Err(short) if short.why == Why::End => return Ok(Err(StopWhy::Short)),
            Err(corrupt) => return Err(corrupt.within(&self.name, payload.start)),
        };
        let record = Record::new(txn, bytes.into());
        self.offset = payload.end + 1;
        Ok(Ok(Found {
            file: self.name.clone(),
            offset,
            end: self.offset,
            checksum: computed,
            record,
        }))
    }

    /// After reading has stopped for the reason `why`, looks past the bad record and returns the zxid of a valid record directly
    /// behind it. If there is one, the log is damaged and has not really ended.
    pub fn hidden_record(&self, why: StopWhy) -> Option<Zxid> {
        if !matches!(why, StopWhy::NoEndByte | StopWhy::Short) {
            return None;
        }
        let mut behind = self.clone();
        let Ok(RecordFrame::Whole { payload, .. }) = behind.frame(self.offset) else {
            return None;
        };
        behind.offset = payload.end + 1;
        let found = behind.next_record().ok()?.ok()?;
        Some(found.record.zxid())
    }

    /// Skips the record at the current offset, without verifying its checksum or decoding its body.
    pub fn pass(&mut self) -> Result<Result<Passed, StopWhy>, Corrupt> {
        let (payload, ended) = match self.frame(self.offset)? {
            RecordFrame::None(why) => return Ok(Err(why)),
            RecordFrame::Whole { payload, ended, .. } => (payload, ended),
        };
        let head = payload.start..payload.end.min(payload.start + TXN_HEADER);
        let zxid = codec::zxid_of(self.window.bytes(&self.content, head));
        self.offset = payload.end + 1;
        Ok(Ok(Passed {
            end: self.offset,
            zxid,
            ended,
        }))
    }

    /// Splits the record at `offset` into fields, even if it is invalid, and returns them with the result of reading
    /// it.
    pub(crate) fn dissect(&mut self, offset: u64) -> (Vec<Field>, Read) {
        self.offset = offset;
        let mut notes = RecordedFields::from(offset);
        if let Ok(RecordFrame::Whole {
            stored,
            payload,
            ended,
        }) = self.frame(offset)
        {
            let bytes = self.window.bytes(&self.content, payload.clone());
            let (sum, length) = (simd_adler32::adler32(&bytes), bytes.len() as i64);
            notes.add(Name::Checksum, offset + 8, Value::Sum(stored, sum));
            notes.add(Name::Length, payload.start, Value::Number(length));
            // The error is ignored because `next_record` reports it below.
            let _ = codec::read_txn(&mut FieldReader::noting(
                bytes,
                payload.start,
                Some(&mut notes),
            ));
            notes.cover(Name::Rest, payload.end);
            notes.add(Name::End, payload.end + 1, Value::Flag(ended));
        }
        (notes.into_fields(), self.next_record())
    }

    /// Splits the remains of an incomplete record into fields.
    pub(crate) fn remains(content: &Content, range: Range<u64>) -> Vec<Field> {
        let mut notes = RecordedFields::from(range.start);
        let bytes = content.read(range.start..range.end.min(range.start + REMAINS));
        let mut named = FieldReader::noting(&bytes, range.start, Some(&mut notes));
        let head = named.long(Name::Checksum).and(named.int(Name::Length));
        if head.is_ok() {
            let _ = codec::read_txn(&mut named);
        }
        notes.cover(Name::Rest, range.end);
        notes.into_fields()
    }

    /// Splits the file header into fields, even if it is incomplete.
    pub(crate) fn header_fields(content: &Content) -> Vec<Field> {
        let bytes = content.read(0..HEADER_LEN);
        let mut notes = RecordedFields::default();
        let _ = read_header(&mut FieldReader::noting(&bytes, 0, Some(&mut notes)));
        notes.cover(Name::Rest, bytes.len() as u64);
        notes.into_fields()
    }

    fn frame(&mut self, at: u64) -> Result<RecordFrame, Corrupt> {
        let head = self.window.bytes(&self.content, at..at + 12);
        let Some((stored, len)) = split_head(head) else {
            let whole = head.is_empty();
            return Ok(RecordFrame::None(if whole {
                StopWhy::Complete
            } else {
                StopWhy::Torn
            }));
        };
        if len == 0 {
            return Ok(RecordFrame::None(StopWhy::Padding));
        }
        let size = match u64::try_from(len) {
            Ok(size) if len <= self.usual || self.is_right(at, stored, size) => size,
            _ => return Err(Corrupt::at(at + 8, Why::Length(len)).within(&self.name, 0)),
        };
        let end = at + RECORD_FRAME + size;
        if self.content.len() < end {
            return Ok(RecordFrame::None(StopWhy::Torn));
        }
        let last = self.window.bytes(&self.content, at + 12..end).last();
        Ok(RecordFrame::Whole {
            stored,
            ended: last == Some(&RECORD_END),
            payload: at + 12..end - 1,
        })
    }

    /// Whether the record at `at`, whose length field is unusually large, fits in the file and has a valid checksum. If not,
    /// the length field is considered corrupt.
    fn is_right(&self, at: u64, stored: i64, size: u64) -> bool {
        let payload = at + 12..at + 12 + size;
        payload.end < self.content.len()
            && size <= RECORD_MAX
            && stored == i64::from(simd_adler32::adler32(&&*self.content.read(payload)))
    }
}

impl Window {
    /// The bytes of `range`, cut at the end of the file.
    fn bytes(&mut self, content: &Content, range: Range<u64>) -> &[u8] {
        let end = range.end.min(content.len());
        let start = range.start.min(end);
        let held = self.at..self.at + self.bytes.len() as u64;
        if start < held.start || end > held.end {
            self.at = start;
            // Every restart begins a log, so recovery may open hundreds that hold one record each.
            // Of their preallocated zeros, only the frame that ends the log is worth reading ahead.
            let ahead = (start + WINDOW).min(content.data_end() + RECORD_FRAME);
            self.bytes = content.read(start..end.max(ahead));
        }
        let from = usize::try_from(start - self.at).unwrap_or(usize::MAX);
        let size = usize::try_from(end - start).unwrap_or(usize::MAX);
        &self.bytes[from..from + size]
    }
}

/// Reads a complete file header and returns its magic number.
fn read_header(r: &mut FieldReader<'_, '_>) -> Result<[u8; 4], Corrupt> {
    let magic = r.take(Name::Magic, 4)?.first_chunk().copied();
    r.int(Name::Format)?;
    r.long(Name::DbId)?;
    magic.ok_or(Corrupt::at(0, Why::End))
}

fn split_head(head: &[u8]) -> Option<(i64, i32)> {
    let stored = head.first_chunk::<8>()?;
    let len = head.get(8..)?.first_chunk::<4>()?;
    Some((i64::from_be_bytes(*stored), i32::from_be_bytes(*len)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::storage::log_writer::{frame, header};

    #[test]
    fn the_preallocated_zeros_of_a_short_log_are_not_read() {
        let mut content = Content::from(&header()[..]);
        content.write(HEADER_LEN, &frame(&[7; 40]));
        content.set_len(64 << 20);
        let mut log = LogFile::open("log.1".into(), content).expect("it has a header");
        std::assert_matches!(log.pass(), Ok(Ok(Passed { ended: true, .. })));
        assert_eq!(log.pass(), Ok(Err(StopWhy::Padding)));
        assert_eq!(log.window.at, HEADER_LEN, "one read is enough");
        assert!(log.window.bytes.len() < 100, "{}", log.window.bytes.len());
    }
}
