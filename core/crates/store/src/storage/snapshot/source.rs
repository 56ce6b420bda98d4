//! Reads the bytes of a snapshot file through a buffer, decompressing them if needed.
//!
//! The file name shows the compression: `snapshot.5.gz`, `snapshot.5.snappy`. Checksums cover the
//! decompressed bytes. The buffer holds little more than the current value, so a file of any size needs
//! little memory besides the resulting tree.
//!
//! In ZooKeeper: `SnapStream`.

use std::io::{self, Read};
use std::panic::{RefUnwindSafe, UnwindSafe};

use simd_adler32::Adler32;

use super::unpack::{Gunzip, SNAPPY_HEADER, bytes, unpack_block};
use crate::storage::content::Content;
use crate::storage::corrupt::{Corrupt, Why};
use crate::storage::fields::{Field, FieldReader, RecordedFields};
use crate::storage::jute::LENGTH_MAX;

/// The minimum number of bytes decompressed at once.
const PIECE: usize = 64 << 10;
/// The maximum size of one value or one snappy block. ZooKeeper limits a znode's path and its data to 2 MiB each by default,
/// but an ACL may be longer.
pub const VALUE_MAX: usize = 64 << 20;
/// The magic number of a snappy-java stream.
const SNAPPY: [u8; 8] = *b"\x82SNAPPY\0";
pub(super) const GZIP: [u8; 2] = [0x1F, 0x8B];

/// The compression format of a snapshot file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Packing {
    /// Not compressed.
    Plain,
    /// One or more concatenated gzip streams. Any trailing bytes are ignored.
    Gzip,
    /// Snappy blocks in snappy-java's stream format.
    Snappy,
}

impl Packing {
    /// Detects the format from the file extension, ignoring case. In ZooKeeper:
    /// `SnapStream.getStreamMode`.
    pub fn of_name(name: &str) -> Self {
        match name.rsplit_once('.') {
            Some((_, end)) if end.eq_ignore_ascii_case("gz") => Self::Gzip,
            Some((_, end)) if end.eq_ignore_ascii_case("snappy") => Self::Snappy,
            _ => Self::Plain,
        }
    }

    /// Detects the format from the first bytes of the file.
    pub fn of_bytes(content: &Content) -> Self {
        let packed = [Self::Gzip, Self::Snappy].into_iter();
        let mut packed = packed.filter(|packing| packing.looks_whole(content));
        packed.next().unwrap_or(Self::Plain)
    }

    /// A quick check whether a snapshot is finished. It tests the last bytes of a plain file, but only
    /// the magic number of a compressed one. In ZooKeeper: `SnapStream.isValidSnapshot`.
    pub fn looks_whole(self, content: &Content) -> bool {
        let len = content.len();
        match self {
            Self::Plain => len >= 10 && content.read(len - 5..len) == super::LAST,
            Self::Gzip => content.read(0..2) == GZIP,
            Self::Snappy => content.read(0..8) == SNAPPY,
        }
    }
}

/// Reads values from the decompressed bytes of a snapshot.
pub(super) struct SnapshotInput {
    bytes: Bytes,
    /// Buffered decompressed bytes. The first `taken` of them have been consumed.
    window: Vec<u8>,
    taken: usize,
    /// The offset of `window` in the decompressed stream.
    base: u64,
    /// Whether all input is decompressed.
    ended: bool,
    /// A decompression error. It is not reported until more bytes are needed.
    failed: Option<Corrupt>,
    sum: Adler32,
    /// How many bytes of `window` are included in `sum`.
    summed: usize,
    /// The fields of the last value, if they are being recorded.
    notes: Option<RecordedFields>,
}

enum Bytes {
    Plain(Cursor),
    Gzip(Box<Gunzip<Cursor>>),
    Snappy(Cursor),
}

/// Where the bytes of a file come from.
pub(in crate::storage) enum Origin {
    Memory(Content),
    Stream(SnapshotStream),
}

/// An open snapshot file. The bounds keep the auto traits of the public readers that hold one.
pub(in crate::storage) type SnapshotStream =
    Box<dyn Read + Send + Sync + UnwindSafe + RefUnwindSafe>;

/// A read position in a file.
struct Cursor {
    origin: Origin,
    at: u64,
}

impl Read for Cursor {
    fn read(&mut self, buf: &mut [u8]) -> io::Result<usize> {
        let bytes = self.read_up_to(buf.len());
        buf[..bytes.len()].copy_from_slice(&bytes);
        Ok(bytes.len())
    }
}

impl Cursor {
    fn read_up_to(&mut self, size: usize) -> Vec<u8> {
        let bytes = match &mut self.origin {
            Origin::Memory(content) => content.read(self.at..self.at + size as u64),
            Origin::Stream(stream) => bytes(stream, size),
        };
        self.at += bytes.len() as u64;
        bytes
    }
}

/// True if more input might resolve the error: the bytes ended too early, or an unusually long value is
/// not fully buffered yet.
fn may_go_on(why: &Why) -> bool {
    match why {
        Why::End => true,
        Why::Length(len) => *len > LENGTH_MAX && *len as usize <= VALUE_MAX,
        _ => false,
    }
}

impl SnapshotInput {
    pub(super) fn open(packing: Packing, origin: Origin) -> Result<Self, Corrupt> {
        let mut cursor = Cursor { origin, at: 0 };
        let bytes = match packing {
            Packing::Plain => Bytes::Plain(cursor),
            Packing::Gzip => Bytes::Gzip(Box::new(Gunzip::new(cursor))),
            Packing::Snappy => {
                if cursor.read_up_to(SNAPPY_HEADER).len() < SNAPPY_HEADER {
                    return Err(Corrupt::at(cursor.at, Why::End));
                }
                Bytes::Snappy(cursor)
            }
        };
        Ok(Self {
            bytes,
            window: Vec::new(),
            taken: 0,
            base: 0,
            ended: false,
            failed: None,
            sum: Adler32::new(),
            summed: 0,
            notes: None,
        })
    }

    /// Resumes reading an uncompressed file at offset `at`. `sum` is the checksum of the bytes before
    /// it.
    pub(super) fn resume(content: Content, at: u64, sum: u32) -> Self {
        Self {
            bytes: Bytes::Plain(Cursor {
                origin: Origin::Memory(content),
                at,
            }),
            window: Vec::new(),
            taken: 0,
            base: at,
            ended: false,
            failed: None,
            sum: Adler32::from_checksum(sum),
            summed: 0,
            notes: Some(RecordedFields::default()),
        }
    }

    /// The fields of the last value, or of as much of it as could be read.
    pub(super) fn into_fields(self) -> Vec<Field> {
        self.notes
            .map(RecordedFields::into_fields)
            .unwrap_or_default()
    }

    /// How many bytes of the file have been read, before decompression.
    pub(super) fn file_bytes_done(&self) -> u64 {
        match &self.bytes {
            Bytes::Plain(cursor) | Bytes::Snappy(cursor) => cursor.at,
            Bytes::Gzip(gzip) => gzip.get_ref().map_or(u64::MAX, |cursor| cursor.at),
        }
    }

    /// Where the next value starts.
    pub(super) fn position(&self) -> u64 {
        self.base + self.taken as u64
    }

    /// The checksum of all bytes consumed so far.
    pub(super) fn checksum(&mut self) -> u32 {
        self.sum.write(&self.window[self.summed..self.taken]);
        self.summed = self.taken;
        self.sum.finish()
    }

    /// Whether exactly `len` bytes are left.
    pub(super) fn ends_after(&mut self, len: usize) -> bool {
        while !self.ended && self.window.len() - self.taken <= len {
            if let Err(corrupt) = self.fill() {
                // The next read that needs more bytes reports the error.
                (self.failed, self.ended) = (Some(corrupt), false);
                return false;
            }
        }
        self.window.len() - self.taken == len
    }

    /// Reads one value. If the input ends inside it, this consumes nothing and returns an error.
    pub(super) fn value<T>(
        &mut self,
        read: impl Fn(&mut FieldReader<'_, '_>) -> Result<T, Corrupt>,
    ) -> Result<T, Corrupt> {
        loop {
            let base = self.position();
            if let Some(notes) = &mut self.notes {
                *notes = RecordedFields::from(base);
            }
            let window = &self.window[self.taken..];
            let mut reader = FieldReader::noting(window, base, self.notes.as_mut());
            match read(&mut reader) {
                Ok(value) => {
                    self.taken += reader.position();
                    return Ok(value);
                }
                Err(corrupt) if self.ended || !may_go_on(&corrupt.why) => {
                    let offset = self.position() + corrupt.offset;
                    return Err(Corrupt { offset, ..corrupt });
                }
                Err(_) => self.fill()?,
            }
        }
    }

    /// Drops the consumed bytes and refills the buffer. It reads as many new bytes as remain unconsumed, and at least `PIECE`, so
    /// the buffer doubles while a long value is read.
    fn fill(&mut self) -> Result<(), Corrupt> {
        self.checksum();
        self.window.drain(..self.taken);
        self.base += self.taken as u64;
        (self.taken, self.summed) = (0, 0);
        let want = self.window.len().max(PIECE);
        if self.window.len() > VALUE_MAX {
            return Err(Corrupt::at(self.base, Why::TooLong));
        }
        let before = self.window.len();
        if let Some(corrupt) = self.failed.clone() {
            return Err(corrupt);
        }
        match &mut self.bytes {
            Bytes::Plain(cursor) => self.window.extend(cursor.read_up_to(want)),
            Bytes::Gzip(gzip) => {
                let read = gzip.take(want as u64).read_to_end(&mut self.window);
                if read.is_err() {
                    let at = gzip.get_ref().map_or(0, |cursor| cursor.at);
                    self.failed = Some(Corrupt::at(at, Why::Packing));
                }
            }
            Bytes::Snappy(cursor) => {
                while self.window.len() < before + want {
                    match unpack_block(cursor, cursor.at, &mut self.window) {
                        Ok(Some(_)) => {}
                        Ok(None) => break,
                        Err(corrupt) => {
                            self.failed = Some(corrupt);
                            break;
                        }
                    }
                }
            }
        }
        self.ended = self.window.len() == before;
        match self.failed.take_if(|_| self.ended) {
            Some(corrupt) => Err(corrupt),
            None => Ok(()),
        }
    }
}
