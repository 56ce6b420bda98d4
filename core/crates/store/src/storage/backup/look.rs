//! Finds the snapshots, logs and single records among the files of the server that is being backed up (the source).

use std::io::{self, Read};
use std::ops::Range;

use super::copying::Sum;
use super::frames::{ParsedFrame, RECORD_MAX, frame};
use super::seal::Seals;
use super::source::{Source, SourceFault};
use crate::base::Order;
use crate::model::Zxid;
use crate::storage::content::Content;
use crate::storage::log_reader::StopWhy;
use crate::storage::op::FileName;
use crate::storage::scan::zxid_in_name;
use crate::storage::snapshot::{self, Packing};

/// How many bytes are read to check whether a snapshot looks finished.
const END: u64 = 16;
/// The size of the first read of a record. Most records are shorter.
const FIRST: u64 = 4 << 10;

/// A snapshot that can be the base of a backup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Candidate {
    pub(super) name: FileName,
    pub(super) len: u64,
    /// Set if the snapshot is compressed.
    pub(super) packed: Option<CompressedSnapshot>,
}

/// The result of reading a compressed snapshot. Its last bytes do not show whether it is finished, so it is read in
/// full.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CompressedSnapshot {
    /// The SHA-256 of the compressed file.
    pub(super) sum: Sum,
    /// The zxid stored with the snapshot's tree digest. The snapshot is fuzzy: it may contain changes up to this zxid.
    pub(super) fuzzy_to: Option<Zxid>,
}

/// The newest snapshot that looks complete. Files for which `counts(name)` returns false are ignored.
pub(super) fn newest_snapshot(
    source: &impl Source,
    counts: impl Fn(&FileName) -> bool,
) -> Result<Option<Candidate>, SourceFault> {
    let names = source.names()?.into_iter();
    let mut found: Vec<(Zxid, FileName)> = names
        .map(|name| (snapshot::zxid_of(&name), name))
        .filter(|(zxid, name)| *zxid >= Zxid::ZERO && !name.ends_with(".tmp") && counts(name))
        .collect();
    found.order();
    for (_, name) in found.into_iter().rev() {
        match candidate(source, name) {
            Ok(None) | Err(SourceFault::Gone(_)) => {}
            found => return found,
        }
    }
    Ok(None)
}

/// Returns `None` if the snapshot does not look complete.
fn candidate(source: &impl Source, name: FileName) -> Result<Option<Candidate>, SourceFault> {
    let len = source.len(&name)?;
    let packing = Packing::of_name(&name);
    let from = match packing {
        Packing::Plain => len.saturating_sub(END),
        Packing::Gzip | Packing::Snappy => 0,
    };
    let looked_at = Content::from(&source.read(&name, from, END)?[..]);
    if !packing.looks_whole(&looked_at) {
        return Ok(None);
    }
    let packed = match packing {
        Packing::Plain => None,
        Packing::Gzip | Packing::Snappy => match unpacked(source, &name, len)? {
            Some(packed) => Some(packed),
            None => return Ok(None),
        },
    };
    Ok(Some(Candidate { name, len, packed }))
}

/// Decompresses and checks a snapshot. Returns `None` if it is incomplete, as when a server is still writing it.
fn unpacked(
    source: &impl Source,
    name: &FileName,
    len: u64,
) -> Result<Option<CompressedSnapshot>, SourceFault> {
    let mut reading = HashingReader {
        source,
        name,
        left: 0..len,
        sum: Sum::default(),
        fault: None,
    };
    let mut seals = Seals::default();
    let packing = Packing::of_name(name);
    let whole = snapshot::unpack(packing, &mut reading, |piece| seals.pass(piece));
    // Bytes after the end of the compressed stream will be copied too, so include them in the hash.
    let rest = whole.and_then(|whole| io::copy(&mut reading, &mut io::sink()).map(|_| whole));
    match (reading.fault, rest, seals.finish()) {
        (Some(fault), ..) => Err(fault),
        (None, Ok(true), Ok(fuzzy_to)) => {
            let sum = reading.sum;
            Ok(Some(CompressedSnapshot { sum, fuzzy_to }))
        }
        _ => Ok(None),
    }
}

/// A reader over a source file that hashes the bytes as it reads them.
struct HashingReader<'a, S> {
    source: &'a S,
    name: &'a FileName,
    left: Range<u64>,
    sum: Sum,
    fault: Option<SourceFault>,
}

impl<S: Source> Read for HashingReader<'_, S> {
    fn read(&mut self, buf: &mut [u8]) -> io::Result<usize> {
        let want = (self.left.end - self.left.start).min(buf.len() as u64);
        let piece = self.source.read(self.name, self.left.start, want);
        let piece = piece.map_err(|fault| {
            let words = io::Error::other(fault.to_string());
            self.fault = Some(fault);
            words
        })?;
        self.left.start += piece.len() as u64;
        self.sum.add(&piece);
        buf[..piece.len()].copy_from_slice(&piece);
        Ok(piece.len())
    }
}

/// Whether the server has a snapshot whose file name holds the zxid of a transaction between `after` and `before`.
///
/// This detects a gap in the logs that the zxids cannot show, because the first transaction of an epoch may follow any
/// earlier zxid. Such a snapshot means that the server received the transactions in between as a whole tree (SNAP), so they
/// are in no log.
pub(super) fn has_snapshot_between(
    source: &impl Source,
    after: Zxid,
    before: Zxid,
) -> Result<bool, SourceFault> {
    let names = source.names()?;
    let mut zxids = names.iter().map(|name| snapshot::zxid_of(name));
    Ok(zxids.any(|zxid| after < zxid && zxid < before && zxid.counter() != 0))
}

/// The logs in order of their first zxid.
pub(super) fn logs(source: &impl Source) -> Result<Vec<(Zxid, FileName)>, SourceFault> {
    let names = source.names()?.into_iter();
    let mut logs: Vec<(Zxid, FileName)> = names
        .map(|name| (zxid_in_name(&name, "log"), name))
        .filter(|(zxid, _)| *zxid >= Zxid::ZERO)
        .collect();
    logs.order();
    Ok(logs)
}

/// The first log to replay over a snapshot: the newest that starts at or before `zxid`, or else the oldest.
pub(super) fn log_of(source: &impl Source, zxid: Zxid) -> Result<Option<FileName>, SourceFault> {
    let logs = logs(source)?;
    let before = logs.iter().rposition(|(first, _)| *first <= zxid);
    let found = logs.into_iter().nth(before.unwrap_or(0));
    Ok(found.map(|(_, name)| name))
}

/// The total size of `log` and all later logs, without preallocated zeros. A log that is deleted in the meantime counts as
/// 0.
pub(super) fn used_from(source: &impl Source, log: &FileName) -> Result<u64, SourceFault> {
    let logs = logs(source)?.into_iter();
    let from = logs.skip_while(|(_, name)| name != log);
    Ok(from.map(|(_, name)| source.used(&name).unwrap_or(0)).sum())
}

/// Reads the record at an offset of a log again from the source.
pub(super) fn record_at(
    source: &impl Source,
    name: &FileName,
    at: u64,
) -> Result<ParsedFrame, SourceFault> {
    let mut want = FIRST;
    loop {
        let bytes = source.read(name, at, want)?;
        match frame(&bytes, at) {
            ParsedFrame::Needs(more) if want < RECORD_MAX && bytes.len() as u64 == want => {
                want = (more as u64).max(want + 1).min(RECORD_MAX);
            }
            found => return Ok(found),
        }
    }
}

/// Whether the log is damaged at the point where reading stopped, instead of really ending there. It is if the record there
/// is too short for its transaction, or lacks its end-of-record byte although a valid record follows at offset `behind`.
pub(super) fn hides(
    source: &impl Source,
    name: &FileName,
    why: StopWhy,
    behind: u64,
) -> Result<bool, SourceFault> {
    Ok(match why {
        StopWhy::Short => true,
        StopWhy::NoEndByte => matches!(record_at(source, name, behind)?, ParsedFrame::Record(_)),
        StopWhy::Complete | StopWhy::Padding | StopWhy::Torn | StopWhy::Empty => false,
    })
}
