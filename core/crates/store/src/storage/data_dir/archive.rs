//! A streaming reader and writer for `tar` archives.
//!
//! ```text
//!   header (512) │ bytes, filled up to 512 │ header │ bytes │ … │ 1024 zeros
//!     name, size, kind, checksum             └ kind L, x: the long name of the file that follows
//! ```
//! File content is passed to a callback as it arrives and is never buffered, so a large archive needs little
//! memory. Only long names, in GNU or POSIX pax format, are buffered, up to [`NAME_MAX`]. For a sparse file, no
//! bytes are reported for the holes.
//!
//! Compression is not handled here: the caller decompresses a gzipped archive first.

mod sparse;

use std::collections::VecDeque;

use self::sparse::SparseMap;
use crate::base::Text;
use crate::storage::content::Content;

/// The block size. Headers and file content are padded to a multiple of it.
const BLOCK: usize = 512;
/// The maximum size of a long name or a pax extended header.
pub const NAME_MAX: u64 = 64 << 10;
/// The size of the name field in a header.
const SHORT_NAME: usize = 100;

/// An event from reading the ordinary files of an archive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileEvent<'a> {
    /// The start of a file.
    File {
        /// Its path in the archive.
        path: &'a str,
        /// The length of the file in bytes.
        len: u64,
    },
    /// Content of the current file.
    Bytes {
        /// The offset within the file.
        offset: u64,
        bytes: &'a [u8],
    },
}

/// An event from reading any archive member other than a directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberEvent<'a> {
    /// Part of an ordinary file.
    Piece(FileEvent<'a>),
    /// A hard link to a file earlier in the archive, as in copies made by `cp -al` or `rsync --link-dest`.
    HardLink {
        /// The path of the link.
        path: &'a str,
        /// The path of the earlier member that holds the content.
        target: &'a str,
    },
    /// A symbolic link, a device or the like, for which the archive has no bytes.
    Special {
        /// Its path in the archive.
        path: &'a str,
    },
    /// Non-zero bytes, such as a second archive, follow the zeros that mark the end of the archive. They are not read.
    AfterEnd,
}

/// An error in an archive, with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadArchive {
    /// The byte offset at which reading failed.
    pub offset: u64,
    /// What is wrong there.
    pub why: ArchiveFault,
}

/// What can be wrong with an archive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ArchiveFault {
    /// A header has a wrong checksum, so the input is damaged or is not a tar archive.
    NoHeader,
    /// A size field is not a number.
    Size,
    /// A name exceeds the maximum length.
    LongName,
    /// The map that locates the data of a sparse file is damaged or has an unknown format.
    Sparse,
    /// The archive ends inside a file.
    Cut,
}

impl BadArchive {
    pub fn text(&self) -> Text {
        let why = match self.why {
            ArchiveFault::NoHeader => text!("this is no tar header", "不是 tar 文件头"),
            ArchiveFault::Size => text!("a size is not a number", "长度不是数字"),
            ArchiveFault::LongName => text!("a name is too long", "名称过长"),
            ArchiveFault::Sparse => text!(
                "the map of a sparse file cannot be read (pack it again without --sparse)",
                "无法读取稀疏文件的索引（请去掉 --sparse 重新打包）"
            ),
            ArchiveFault::Cut => text!("the archive ends inside a file", "归档在文件中间结束"),
        };
        text!("{why} at byte {offset}", "第 {offset} 字节：{why}"; why, offset = self.offset)
    }
}

/// An archive that is being read.
#[derive(Clone, Debug, Default)]
pub struct Unpacking {
    /// The number of bytes consumed so far.
    at: u64,
    /// The buffer for an incomplete header or extended name.
    held: Vec<u8>,
    now: ParserState,
    /// The name of the next file, when its header cannot hold it.
    name: Option<String>,
    /// The size of the next file, when its header cannot hold it.
    size: Option<u64>,
    /// The target of the next link, when its header cannot hold it.
    target: Option<String>,
    /// If the next file is sparse, the map that says at which offsets its stored bytes belong.
    sparse: Option<SparseMap>,
    /// The offset and length of each remaining part of the current file.
    parts: VecDeque<(u64, u64)>,
    /// The number of zero bytes that pad the current file to a whole block.
    padding: u64,
    seen_one: bool,
}

/// The parser's state, which says how to interpret the next bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum ParserState {
    #[default]
    Header,
    /// File content: the offset in the file, and the bytes left in this part. A file has several parts only if it is sparse.
    File(u64, u64),
    /// A block of a sparse file's map. Holds the number of bytes that the archive still stores for this file.
    Map(u64),
    /// A long name or pax header: the bytes left, and the header's type flag.
    Extension(u64, u8),
    /// This many bytes to skip.
    Skip(u64),
    /// The zeros that mark the end of the archive have been read.
    End,
    /// Non-zero bytes were found after the end of the archive. The rest of the input is ignored.
    Ignored,
}

type MemberCallback<'a> = &'a mut dyn FnMut(MemberEvent<'_>);

impl Unpacking {
    pub fn new() -> Self {
        Self::default()
    }

    /// True if `head` starts with a tar header. Old headers have no magic number, so the checksum is tested
    /// instead.
    pub fn recognises(head: &[u8]) -> bool {
        head.get(..BLOCK).is_some_and(has_checksum)
    }

    /// Parses the next bytes, and calls `see` for the ordinary files in them.
    pub fn push(
        &mut self,
        bytes: &[u8],
        see: &mut impl FnMut(FileEvent<'_>),
    ) -> Result<(), BadArchive> {
        self.push_members(bytes, &mut |member| {
            if let MemberEvent::Piece(piece) = member {
                see(piece);
            }
        })
    }

    /// Parses the next bytes, and calls `see` for every member in them.
    pub fn push_members(
        &mut self,
        bytes: &[u8],
        see: MemberCallback<'_>,
    ) -> Result<(), BadArchive> {
        let mut rest = bytes;
        while !rest.is_empty() {
            let taken = self.take(rest, see)?;
            self.at += taken as u64;
            rest = &rest[taken..];
        }
        Ok(())
    }

    /// Checks at the end of the input that the archive is complete. Like tar, it accepts a missing end mark.
    pub fn finish(&self) -> Result<(), BadArchive> {
        let whole = match self.now {
            ParserState::End | ParserState::Ignored => true,
            ParserState::Header => self.held.is_empty() && self.seen_one,
            ParserState::Skip(_) => self.seen_one,
            ParserState::File(..) | ParserState::Map(_) | ParserState::Extension(..) => false,
        };
        let why = match (whole, self.seen_one) {
            (true, _) => return Ok(()),
            (false, true) => ArchiveFault::Cut,
            (false, false) => ArchiveFault::NoHeader,
        };
        Err(self.bad(why))
    }

    fn bad(&self, why: ArchiveFault) -> BadArchive {
        let offset = self.at;
        BadArchive { offset, why }
    }

    /// Consumes a prefix of `bytes` and returns its length.
    fn take(&mut self, bytes: &[u8], see: MemberCallback<'_>) -> Result<usize, BadArchive> {
        match self.now {
            ParserState::Header => {
                let taken = self.hold(bytes, BLOCK);
                if self.held.len() == BLOCK {
                    let header = std::mem::take(&mut self.held);
                    self.header(&header, see)?;
                }
                Ok(taken)
            }
            ParserState::File(offset, left) => {
                let taken = at_most(bytes, left);
                let (bytes, end) = (&bytes[..taken], offset + taken as u64);
                see(MemberEvent::Piece(FileEvent::Bytes { offset, bytes }));
                self.now = match left - taken as u64 {
                    0 => self.next_part(),
                    left => ParserState::File(end, left),
                };
                Ok(taken)
            }
            ParserState::Map(stored) => {
                let taken = self.hold(bytes, BLOCK);
                if self.held.len() == BLOCK {
                    let block = std::mem::take(&mut self.held);
                    let read = self.map_block(&block, stored, see);
                    read.ok_or_else(|| self.bad(ArchiveFault::Sparse))?;
                }
                Ok(taken)
            }
            ParserState::Extension(left, kind) => {
                let taken = at_most(bytes, left);
                self.held.extend_from_slice(&bytes[..taken]);
                self.now = match left - taken as u64 {
                    0 => {
                        let held = std::mem::take(&mut self.held);
                        self.extension(kind, &held)?;
                        skip(padding(held.len() as u64))
                    }
                    left => ParserState::Extension(left, kind),
                };
                Ok(taken)
            }
            ParserState::Skip(left) => {
                let taken = at_most(bytes, left);
                self.now = skip(left - taken as u64);
                Ok(taken)
            }
            ParserState::End if bytes.iter().any(|byte| *byte != 0) => {
                see(MemberEvent::AfterEnd);
                self.now = ParserState::Ignored;
                Ok(bytes.len())
            }
            ParserState::End | ParserState::Ignored => Ok(bytes.len()),
        }
    }

    fn hold(&mut self, bytes: &[u8], upto: usize) -> usize {
        let taken = bytes.len().min(upto - self.held.len());
        self.held.extend_from_slice(&bytes[..taken]);
        taken
    }

    fn header(&mut self, header: &[u8], see: MemberCallback<'_>) -> Result<(), BadArchive> {
        let here = BadArchive {
            offset: self.at.saturating_sub(self.at % BLOCK as u64),
            why: ArchiveFault::NoHeader,
        };
        let bad = |why| BadArchive {
            why,
            ..here.clone()
        };
        if header.iter().all(|byte| *byte == 0) {
            self.now = if self.seen_one {
                ParserState::End
            } else {
                ParserState::Header
            };
            return if self.seen_one { Ok(()) } else { Err(here) };
        }
        if !has_checksum(header) {
            return Err(here);
        }
        self.seen_one = true;
        let size = number(&header[124..136]).ok_or(bad(ArchiveFault::Size))?;
        match header[156] {
            b'L' | b'K' | b'x' if size > NAME_MAX || size == 0 => Err(bad(ArchiveFault::LongName)),
            kind @ (b'L' | b'K' | b'x') => {
                self.now = ParserState::Extension(size, kind);
                Ok(())
            }
            // Skip a global pax header, without forgetting the name or size that earlier headers gave for the next file.
            b'g' => {
                self.now = skip(size.saturating_add(padding(size)));
                Ok(())
            }
            // In the v7 format, BSD's tar marks a folder only by the slash after its name.
            0 if size == 0 && self.name.is_none() && path_of(header).ends_with('/') => Ok(()),
            0 | b'0' | b'7' | b'S' => self
                .file(header, size, see)
                .ok_or(bad(ArchiveFault::Sparse)),
            _ => {
                self.other(header, size, see);
                Ok(())
            }
        }
    }

    /// Handles the header of a file. Returns `None` if its sparse map is invalid.
    fn file(&mut self, header: &[u8], size: u64, see: MemberCallback<'_>) -> Option<()> {
        self.name.get_or_insert_with(|| path_of(header));
        let stored = self.size.take().unwrap_or(size);
        let map_follows = match header[156] {
            b'S' => self
                .sparse
                .insert(SparseMap::default())
                .gnu_header(header)?,
            _ => self.sparse.as_ref().is_some_and(|map| map.is_in_file),
        };
        self.map_or_bytes(map_follows, stored, see)
    }

    fn map_block(&mut self, block: &[u8], stored: u64, see: MemberCallback<'_>) -> Option<()> {
        let map = self.sparse.as_mut()?;
        // The size in the header includes the blocks of the sparse map in pax format, but not in GNU format.
        let (map_follows, stored) = match map.is_in_file {
            true => (map.lines(block)?, stored.checked_sub(BLOCK as u64)?),
            false => (map.gnu_pairs(block)?, stored),
        };
        self.map_or_bytes(map_follows, stored, see)
    }

    /// Continues with the next block of the sparse map if `map_follows`, and otherwise starts on the file's content.
    fn map_or_bytes(
        &mut self,
        map_follows: bool,
        stored: u64,
        see: MemberCallback<'_>,
    ) -> Option<()> {
        if map_follows {
            self.now = ParserState::Map(stored);
            return Some(());
        }
        let (mut path, mut len) = (self.name.take()?, stored);
        match self.sparse.take() {
            Some(mut map) => {
                path = map.name.take().unwrap_or(path);
                (len, self.parts) = map.finish(stored)?;
            }
            None => self.parts.extend((len > 0).then_some((0, len))),
        }
        see(MemberEvent::Piece(FileEvent::File { path: &path, len }));
        (self.padding, self.target) = (padding(stored), None);
        self.now = self.next_part();
        Some(())
    }

    fn next_part(&mut self) -> ParserState {
        match self.parts.pop_front() {
            Some((offset, len)) => ParserState::File(offset, len),
            None => skip(self.padding),
        }
    }

    /// Handles the header of a member that is not an ordinary file.
    fn other(&mut self, header: &[u8], size: u64, see: MemberCallback<'_>) {
        let path = &self.name.take().unwrap_or_else(|| path_of(header));
        let target = self.target.take();
        let target = &target.unwrap_or_else(|| text(&header[157..257]));
        (self.size, self.sparse) = (None, None);
        let kind = header[156];
        match kind {
            b'1' => see(MemberEvent::HardLink { path, target }),
            // Ignore a directory (`5`), a directory listing in an incremental archive (`D`), and a volume label (`V`).
            b'5' | b'D' | b'V' => {}
            _ => see(MemberEvent::Special { path }),
        }
        // Links, devices and directories have no content, whatever their size field says.
        let has_bytes = !(b'1'..=b'6').contains(&kind);
        let bytes = if has_bytes { size } else { 0 };
        self.now = skip(bytes.saturating_add(padding(bytes)));
    }

    /// Parses pax records such as `30 path=some/where\n` (type x), a long name (type L) or a long link target
    /// (type K).
    fn extension(&mut self, kind: u8, bytes: &[u8]) -> Result<(), BadArchive> {
        if kind != b'x' {
            let field = if kind == b'L' {
                &mut self.name
            } else {
                &mut self.target
            };
            *field = Some(text(bytes));
            return Ok(());
        }
        let mut rest = bytes;
        while let Some((len, record)) = pax_record(rest) {
            match record.split_once('=') {
                Some(("path", path)) => self.name = Some(path.to_owned()),
                Some(("size", size)) => {
                    let size = size.parse().map_err(|_| self.bad(ArchiveFault::Size))?;
                    self.size = Some(size);
                }
                Some(("linkpath", target)) => self.target = Some(target.to_owned()),
                Some((key, value)) => {
                    if let Some(key) = key.strip_prefix("GNU.sparse.") {
                        let read = self.sparse.get_or_insert_default().property(key, value);
                        read.ok_or_else(|| self.bad(ArchiveFault::Sparse))?;
                    }
                }
                None => {}
            }
            rest = &rest[len..];
        }
        Ok(())
    }
}

/// Parses the first pax record, and returns its length in bytes and its `key=value` text.
fn pax_record(bytes: &[u8]) -> Option<(usize, String)> {
    let space = bytes.iter().take(8).position(|byte| *byte == b' ')?;
    let len: usize = std::str::from_utf8(&bytes[..space]).ok()?.parse().ok()?;
    let record = bytes.get(space + 1..len)?;
    let record = record.strip_suffix(b"\n")?;
    Some((len, String::from_utf8_lossy(record).into_owned()))
}

const fn skip(bytes: u64) -> ParserState {
    match bytes {
        0 => ParserState::Header,
        bytes => ParserState::Skip(bytes),
    }
}

/// The number of zeros that pad a member of `len` bytes.
const fn padding(len: u64) -> u64 {
    (BLOCK as u64 - len % BLOCK as u64) % BLOCK as u64
}

fn at_most(bytes: &[u8], most: u64) -> usize {
    usize::try_from(most).map_or(bytes.len(), |most| bytes.len().min(most))
}

/// Text up to the first zero.
fn text(bytes: &[u8]) -> String {
    let end = bytes.iter().position(|byte| *byte == 0);
    String::from_utf8_lossy(&bytes[..end.unwrap_or(bytes.len())]).into_owned()
}

/// The path in a header: the POSIX prefix field, if any, followed by the name.
fn path_of(header: &[u8]) -> String {
    let name = text(&header[..SHORT_NAME]);
    let posix = &header[257..263] == b"ustar\0";
    let prefix = if posix {
        text(&header[345..500])
    } else {
        String::new()
    };
    if prefix.is_empty() {
        name
    } else {
        format!("{prefix}/{name}")
    }
}

/// Parses a numeric field: octal digits, or big-endian bytes if the top bit is set.
fn number(field: &[u8]) -> Option<u64> {
    if field[0] & 0x80 != 0 {
        let first = u64::from(field[0] & 0x3f);
        let wide = field[1..].iter().try_fold(first, |n, byte| {
            n.checked_mul(256).map(|n| n | u64::from(*byte))
        });
        return wide.filter(|n| *n <= i64::MAX as u64);
    }
    let digits = text(field);
    let digits = digits.trim_matches(' ');
    if digits.is_empty() {
        return Some(0);
    }
    u64::from_str_radix(digits, 8).ok()
}

fn has_checksum(header: &[u8]) -> bool {
    number(&header[148..156]) == Some(checksum(header))
}

/// The sum of a header's bytes, with the checksum field counted as spaces.
fn checksum(header: &[u8]) -> u64 {
    let sum = |bytes: &[u8]| bytes.iter().map(|byte| u64::from(*byte)).sum::<u64>();
    sum(&header[..148]) + 8 * u64::from(b' ') + sum(&header[156..])
}

/// An archive that is being written.
#[derive(Clone, Debug)]
pub struct Archiving {
    left: VecDeque<(String, Content)>,
    /// The offset in the current file, or `None` before its header is written.
    at: Option<u64>,
    /// The modification time of every file, in seconds since 1970.
    mtime_s: u64,
    ended: bool,
}

impl Archiving {
    /// An archive of these files, by their paths.
    pub fn new(files: Vec<(String, Content)>, mtime_s: u64) -> Self {
        Self {
            left: files.into(),
            at: None,
            mtime_s,
            ended: false,
        }
    }

    /// Returns about `bytes` more bytes of the archive, or `None` after its end.
    pub fn next(&mut self, bytes: u64) -> Option<Vec<u8>> {
        let Some((path, content)) = self.left.front() else {
            let end = vec![0; 2 * BLOCK];
            return (!std::mem::replace(&mut self.ended, true)).then_some(end);
        };
        let Some(at) = self.at else {
            let headers = headers(path, content.len(), self.mtime_s);
            self.at = Some(0);
            return Some(headers);
        };
        let end = content.len().min(at.saturating_add(bytes.max(1)));
        let mut piece = content.read(at..end);
        self.at = Some(end);
        if end == content.len() {
            let full = piece.len() + at_most(&[0; BLOCK], padding(end));
            piece.resize(full, 0);
            self.left.pop_front();
            self.at = None;
        }
        Some(piece)
    }
}

/// The header of a file, preceded by a GNU long-name entry if the path needs one.
fn headers(path: &str, len: u64, mtime_s: u64) -> Vec<u8> {
    let name = path.as_bytes();
    let mut all = Vec::new();
    if name.len() > SHORT_NAME {
        let long = name.len() as u64 + 1;
        all.extend(header(b"././@LongLink", b'L', long, mtime_s));
        all.extend(name);
        all.resize(all.len() + 1 + at_most(&[0; BLOCK], padding(long)), 0);
    }
    all.extend(header(
        &name[..name.len().min(SHORT_NAME)],
        b'0',
        len,
        mtime_s,
    ));
    all
}

fn header(name: &[u8], kind: u8, len: u64, mtime_s: u64) -> [u8; BLOCK] {
    let mut header = [0; BLOCK];
    header[..name.len()].copy_from_slice(name);
    octal(&mut header[100..107], 0o644);
    octal(&mut header[108..115], 0);
    octal(&mut header[116..123], 0);
    octal(&mut header[124..135], len);
    octal(&mut header[136..147], mtime_s);
    header[156] = kind;
    header[257..265].copy_from_slice(b"ustar\x0000");
    let sum = checksum(&header);
    octal(&mut header[148..154], sum);
    header[155] = b' ';
    header
}

/// Fills all of `field` with zero-padded octal digits. `field` must not include the header field's terminating NUL byte.
fn octal(field: &mut [u8], number: u64) {
    let mut left = number;
    for digit in field.iter_mut().rev() {
        *digit = b'0' + (left & 7) as u8;
        left >>= 3;
    }
}
