//! Jute, ZooKeeper's serialization format: big-endian numbers, length-prefixed bytes, and fields in declaration order.
//!
//! | type | bytes |
//! |---|---|
//! | bool | 1 |
//! | int, long | 4, 8, big-endian |
//! | buffer, string | int length, then bytes; length -1 is null |
//! | vector | int count, then elements; count -1 is null |
//! | record | its fields, nothing around them |
//!
//! Strings are encoded as ZooKeeper's Java code does it, one UTF-16 unit at a time. A character outside the Basic
//! Multilingual Plane therefore becomes six bytes, which a UTF-8 decoder turns into six U+FFFD. Paths cannot contain
//! such characters, but names in ACLs can.
//!
//! A reader checks each length against the remaining input before it copies anything. It also reads values that a server
//! with default settings would refuse as too long; [`super::recovery`] decides whether they are accepted.
//!
//! In ZooKeeper: `BinaryInputArchive`, `BinaryOutputArchive`.

use super::corrupt::{Corrupt, Why};
use crate::model::Acl;

/// The largest buffer that a server accepts by default: twice `jute.maxbuffer`.
pub const LENGTH_MAX: i32 = accepted(1_048_575);

/// Largest buffer that a server accepts with this `jute.maxbuffer`.
pub const fn accepted(maxbuffer: i32) -> i32 {
    maxbuffer.saturating_mul(2)
}

/// Decodes values from a byte slice.
#[derive(Clone, Debug)]
pub struct Reader<'a> {
    bytes: &'a [u8],
    position: usize,
}

impl<'a> Reader<'a> {
    /// Starts at the first byte.
    pub fn new(bytes: &'a [u8]) -> Self {
        Self { bytes, position: 0 }
    }

    /// The number of bytes consumed so far.
    pub fn position(&self) -> usize {
        self.position
    }

    /// The number of bytes left.
    pub fn remaining(&self) -> usize {
        self.bytes.len() - self.position
    }

    /// Builds an error located at the current position.
    pub(crate) fn refuse(&self, why: Why) -> Corrupt {
        Corrupt::at(self.position as u64, why)
    }

    /// The next `len` bytes.
    pub fn take(&mut self, len: usize) -> Result<&'a [u8], Corrupt> {
        let rest = &self.bytes[self.position..];
        let taken = rest.get(..len).ok_or_else(|| self.refuse(Why::End))?;
        self.position += len;
        Ok(taken)
    }

    pub(crate) fn byte(&mut self) -> Result<u8, Corrupt> {
        Ok(self.take(1)?[0])
    }

    /// Reads a bool. Any byte other than 0 is true.
    pub fn bool(&mut self) -> Result<bool, Corrupt> {
        Ok(self.byte()? != 0)
    }

    pub fn int(&mut self) -> Result<i32, Corrupt> {
        let mut bytes = [0; 4];
        bytes.copy_from_slice(self.take(4)?);
        Ok(i32::from_be_bytes(bytes))
    }

    pub fn long(&mut self) -> Result<i64, Corrupt> {
        let mut bytes = [0; 8];
        bytes.copy_from_slice(self.take(8)?);
        Ok(i64::from_be_bytes(bytes))
    }

    /// Reads a length-prefixed byte buffer. Returns `None` if it is null.
    pub fn buffer(&mut self) -> Result<Option<&'a [u8]>, Corrupt> {
        let start = self.clone();
        let len = self.int()?;
        if len == -1 {
            return Ok(None);
        }
        match usize::try_from(len) {
            Ok(size) if len <= LENGTH_MAX || size <= self.remaining() => self.take(size).map(Some),
            _ => Err(start.refuse(Why::Length(len))),
        }
    }

    /// Reads a string. A null string is an error.
    pub fn string(&mut self) -> Result<String, Corrupt> {
        let start = self.clone();
        let bytes = self.buffer()?.ok_or_else(|| start.refuse(Why::Null))?;
        Ok(String::from_utf8_lossy(bytes).into_owned())
    }

    /// Reads a vector; null reads as empty. The count is untrusted, so `element` must consume at least one byte. That
    /// bounds the number of elements by the input size.
    pub fn vector<T>(
        &mut self,
        element: impl Fn(&mut Self) -> Result<T, Corrupt>,
    ) -> Result<Vec<T>, Corrupt> {
        let count = self.int()?.max(0);
        (0..count).map(|_| element(self)).collect()
    }

    /// Reads an access control list.
    pub(crate) fn acl(&mut self) -> Result<Vec<Acl>, Corrupt> {
        self.vector(|r| {
            Ok(Acl {
                perms: r.int()?,
                scheme: r.string()?,
                id: r.string()?,
            })
        })
    }
}

/// Encodes values into a byte vector.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Writer(Vec<u8>);

impl Writer {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn into_bytes(self) -> Vec<u8> {
        self.0
    }

    /// What was written so far.
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }

    /// Appends bytes without a length prefix.
    pub fn raw(&mut self, bytes: &[u8]) -> &mut Self {
        self.0.extend_from_slice(bytes);
        self
    }

    pub fn bool(&mut self, value: bool) -> &mut Self {
        self.raw(&[u8::from(value)])
    }

    pub fn int(&mut self, value: i32) -> &mut Self {
        self.raw(&value.to_be_bytes())
    }

    pub fn long(&mut self, value: i64) -> &mut Self {
        self.raw(&value.to_be_bytes())
    }

    /// Writes an element count or a length as an int.
    pub fn count(&mut self, count: usize) -> &mut Self {
        self.int(i32::try_from(count).expect("the engine holds no vector of 2 billion elements"))
    }

    /// Writes a length-prefixed byte buffer, or null for `None`.
    pub fn buffer(&mut self, bytes: Option<&[u8]>) -> &mut Self {
        match bytes {
            Some(bytes) => self.count(bytes.len()).raw(bytes),
            None => self.int(-1),
        }
    }

    pub fn string(&mut self, text: &str) -> &mut Self {
        if text.chars().all(|c| c.len_utf16() == 1) {
            return self.buffer(Some(text.as_bytes()));
        }
        let units: Vec<u8> = text.encode_utf16().flat_map(utf8_of_unit).collect();
        self.buffer(Some(&units))
    }

    pub fn vector<T>(&mut self, items: &[T], element: impl Fn(&mut Self, &T)) -> &mut Self {
        self.count(items.len());
        for item in items {
            element(self, item);
        }
        self
    }

    /// Writes an access control list.
    pub(crate) fn acl(&mut self, acl: &[Acl]) -> &mut Self {
        self.vector(acl, |w, entry| {
            w.int(entry.perms).string(&entry.scheme).string(&entry.id);
        })
    }
}

/// Encodes one UTF-16 unit with the UTF-8 bit layout, even if it is half of a surrogate pair.
fn utf8_of_unit(unit: u16) -> Vec<u8> {
    let low = |shift: u16| 0x80 | ((unit >> shift) & 0x3F) as u8;
    match unit {
        0..=0x7F => vec![unit as u8],
        0x80..=0x7FF => vec![0xC0 | (unit >> 6) as u8, low(0)],
        _ => vec![0xE0 | (unit >> 12) as u8, low(6), low(0)],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_emoji_is_written_as_two_halves_and_read_as_six_marks() {
        let mut w = Writer::new();
        w.string("é😀");
        assert_eq!(
            w.bytes(),
            [0, 0, 0, 8, 0xC3, 0xA9, 0xED, 0xA0, 0xBD, 0xED, 0xB8, 0x80]
        );
        let text = Reader::new(w.bytes()).string().expect("readable");
        assert_eq!(text, "é\u{FFFD}\u{FFFD}\u{FFFD}\u{FFFD}\u{FFFD}\u{FFFD}");
    }

    #[test]
    fn lengths_are_checked_before_anything_is_taken() {
        for (bytes, why) in [
            ([0x7F, 0xFF, 0xFF, 0xFF], Why::Length(i32::MAX)),
            ([0xFF, 0xFF, 0xFF, 0xFE], Why::Length(-2)),
            ([0x00, 0x10, 0x00, 0x00], Why::End),
        ] {
            let refused = Reader::new(&bytes).buffer();
            assert_eq!(refused.map_err(|c| c.why), Err(why));
        }
        let many = [0x7F, 0xFF, 0xFF, 0xFF, 0, 0, 0, 1];
        let refused = Reader::new(&many).vector(Reader::int);
        assert_eq!(refused, Err(Corrupt::at(8, Why::End)));
    }

    #[test]
    fn null_and_empty_differ() {
        let mut w = Writer::new();
        w.buffer(None).buffer(Some(b""));
        let mut r = Reader::new(w.bytes());
        assert_eq!(r.buffer(), Ok(None));
        assert_eq!(r.buffer(), Ok(Some(&b""[..])));
        assert_eq!(r.remaining(), 0);
    }
}
