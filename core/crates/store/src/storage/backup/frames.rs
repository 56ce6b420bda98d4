//! Splits a stream of log bytes into records, buffering at most one incomplete record.
//!
//! The rules are those of [`crate::storage::log_reader`], except that transactions are not decoded, so an
//! invalid body is only noticed by recovery. A record longer than the default limit is copied if its
//! checksum is valid, since that shows that the server has a larger `jute.maxbuffer`.

use std::ops::Range;

use crate::model::Zxid;
use crate::storage::codec;
use crate::storage::corrupt::{Corrupt, Why};
use crate::storage::jute::LENGTH_MAX;
use crate::storage::log_reader::{self, StopWhy};
use crate::storage::log_writer::{RECORD_END, RECORD_FRAME};

/// The size in bytes of the checksum and length fields at the start of a record.
const HEAD: usize = 12;
/// The size of the largest record that is copied.
pub(super) const RECORD_MAX: u64 = log_reader::RECORD_MAX + RECORD_FRAME;
/// The size of the largest record that a server writes with default settings.
pub(super) const USUAL: usize = LENGTH_MAX as usize + RECORD_FRAME as usize;

/// The length and checksum of a log record, and the main fields of its transaction header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Framed {
    /// The record's length in bytes, including its checksum, length field and end-of-record byte.
    pub(super) len: usize,
    pub(super) zxid: Zxid,
    pub(super) time_ms: i64,
    pub(super) checksum: u32,
}

/// The result of parsing the start of some log bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ParsedFrame {
    Record(Framed),
    /// The record is incomplete. Holds the total number of bytes needed, counted from its start.
    Needs(usize),
    /// The log ends here. Holds the reason and the byte range of the record that ends it. If that record only lacks its
    /// end-of-record byte, another record may still follow.
    End(StopWhy, Range<usize>),
    Damaged(Corrupt),
}

/// Parses the record at the start of `bytes`, whose offset in the file is `at`.
pub(super) fn frame(bytes: &[u8], at: u64) -> ParsedFrame {
    let (Some(stored), Some(len)) = (long(bytes, 0), int(bytes, 8)) else {
        return ParsedFrame::Needs(HEAD);
    };
    if len == 0 {
        return ParsedFrame::End(StopWhy::Padding, 0..0);
    }
    let size = match usize::try_from(len) {
        Ok(size) if size as u64 <= log_reader::RECORD_MAX => size,
        _ => return ParsedFrame::Damaged(too_long(at, len)),
    };
    let whole = HEAD + size + 1;
    let Some(record) = bytes.get(..whole) else {
        return ParsedFrame::Needs(whole);
    };
    let payload = &record[HEAD..whole - 1];
    let computed = simd_adler32::adler32(&payload);
    let ended = record.last() == Some(&RECORD_END);
    if whole > USUAL && stored != i64::from(computed) {
        return ParsedFrame::Damaged(too_long(at, len));
    }
    if !ended {
        return ParsedFrame::End(StopWhy::NoEndByte, 0..whole);
    }
    if stored != i64::from(computed) {
        return ParsedFrame::Damaged(Corrupt::at(at, Why::Checksum { stored, computed }));
    }
    match (codec::zxid_of(payload), long(payload, 20)) {
        (Some(zxid), Some(time_ms)) => ParsedFrame::Record(Framed {
            len: whole,
            zxid,
            time_ms,
            checksum: computed,
        }),
        _ => ParsedFrame::End(StopWhy::Short, 0..whole),
    }
}

pub(super) fn too_long(at: u64, len: i32) -> Corrupt {
    Corrupt::at(at + 8, Why::Length(len))
}

fn long(bytes: &[u8], at: usize) -> Option<i64> {
    let bytes = bytes.get(at..)?.first_chunk::<8>()?;
    Some(i64::from_be_bytes(*bytes))
}

fn int(bytes: &[u8], at: usize) -> Option<i32> {
    let bytes = bytes.get(at..)?.first_chunk::<4>()?;
    Some(i32::from_be_bytes(*bytes))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::storage::log_writer;

    fn payload() -> Vec<u8> {
        let mut payload = [0; 40].to_vec();
        payload[12..20].copy_from_slice(&7_i64.to_be_bytes());
        payload[20..28].copy_from_slice(&9_i64.to_be_bytes());
        payload
    }

    #[test]
    fn a_record_is_known_by_its_frame() {
        let bytes = log_writer::frame(&payload());
        let ParsedFrame::Record(found) = frame(&bytes, 16) else {
            panic!("it is whole");
        };
        assert_eq!((found.len, found.zxid, found.time_ms), (53, Zxid(7), 9));
        assert_eq!(frame(&bytes[..5], 16), ParsedFrame::Needs(12));
        assert_eq!(frame(&bytes[..52], 16), ParsedFrame::Needs(53));
    }

    #[test]
    fn ends_and_damage_are_kept_apart() {
        let good = log_writer::frame(&payload());
        let changed = |at: usize, to: u8| {
            let mut bytes = good.to_vec();
            bytes[at] = to;
            frame(&bytes, 100)
        };
        assert_eq!(
            frame(&[0; 20], 100),
            ParsedFrame::End(StopWhy::Padding, 0..0)
        );
        assert_eq!(changed(52, 0), ParsedFrame::End(StopWhy::NoEndByte, 0..53));
        std::assert_matches!(changed(30, 1), ParsedFrame::Damaged(c) if c.offset == 100);
        std::assert_matches!(changed(8, 0x80), ParsedFrame::Damaged(c) if c.offset == 108);
    }
}
