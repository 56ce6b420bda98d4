//! Labels the bytes of a file with field names as they are parsed. A `Reader` only decodes values. `FieldReader` wraps one, and also
//! records the name and byte range of each value in `RecordedFields`.
//!
//! The UI's hex view of a file and crash recovery must never read the file differently, so both use `FieldReader`. The caller names
//! every value that it reads, and the names are recorded only if the reader was given `RecordedFields`. Each field starts where the
//! previous one ended, so there are no gaps or overlaps.
//!
//! This module makes no decisions, and costs nothing when no notes are taken.

use std::ops::Range;

use super::corrupt::{Corrupt, Why};
use super::jute::Reader;
use crate::model::Acl;

/// The name of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Name {
    /// The magic number at the start of a file.
    Magic,
    /// The version of the format.
    Format,
    /// The database id (`dbid`) in a file header.
    DbId,
    /// Adler-32 of a payload.
    Checksum,
    /// The length of a payload in bytes.
    Length,
    /// The end marker after a payload.
    End,
    /// The session that requested a transaction, or that a snapshot lists.
    Session,
    /// The number that the client gave its request (`cxid`).
    Cxid,
    /// The zxid of a transaction.
    Zxid,
    /// The time on the leader's clock.
    Time,
    /// The type of a transaction.
    Type,
    Path,
    /// Data of a node.
    Data,
    /// An access control list.
    Acl,
    /// Whether the znode is ephemeral.
    Ephemeral,
    /// The child version (`cversion`) of the parent znode after the transaction.
    ParentCversion,
    /// Time to live.
    Ttl,
    /// The version of the znode's data or, in a `setACL` transaction, of its ACL.
    Version,
    /// A session's timeout.
    Timeout,
    /// The ephemerals that are deleted with a session.
    Paths,
    Code,
    /// The number of operations in a multi.
    Parts,
    /// The type of one operation of a multi.
    PartType,
    /// The length of one operation of a multi, in bytes.
    PartLength,
    /// Digest of the tree, with its version.
    Digest,
    /// How many sessions follow.
    Sessions,
    /// How many access control lists follow.
    Lists,
    /// The id by which znodes refer to an access control list.
    AclId,
    /// The transaction that created the znode.
    Czxid,
    /// The transaction that last changed the znode's data.
    Mzxid,
    /// When the znode was created.
    Ctime,
    /// When the znode's data was last changed.
    Mtime,
    /// The number of children that were ever created under the znode. Unlike the `cversion` that clients see, it does not
    /// count deletions.
    Cversion,
    /// The number of changes to the znode's access control list.
    Aversion,
    /// The znode's `ephemeralOwner`: the session that owns an ephemeral znode, or a value that marks a container or TTL
    /// znode.
    Owner,
    /// The transaction that last changed the znode's children.
    Pzxid,
    /// A snapshot's checksum: the Adler-32 of all preceding bytes.
    Seal,
    /// The string `"/"` after a snapshot's checksum.
    Slash,
    /// A file that is a line of text.
    Text,
    /// Compressed bytes.
    Packed,
    /// Preallocated zeros.
    Zeros,
    /// Bytes that the reader ignores.
    Rest,
}

/// The decoded value of a field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    Bytes,
    Number(i64),
    Flag(bool),
    Text(String),
    Data(Option<Vec<u8>>),
    /// An access control list.
    Acl(Vec<Acl>),
    Paths(Vec<String>),
    /// A digest version and the digest.
    Digest(i32, i64),
    /// The stored checksum and the computed one.
    Sum(i64, u32),
}

/// A named range of bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub name: Name,
    /// Its byte range.
    pub at: Range<u64>,
    pub value: Value,
}

/// The fields that a reader has recorded so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RecordedFields {
    start: u64,
    fields: Vec<Field>,
}

impl RecordedFields {
    /// Starts empty, with the first field at `start`.
    pub(crate) fn from(start: u64) -> Self {
        Self {
            start,
            fields: Vec::new(),
        }
    }

    /// Where the last field ends.
    pub(crate) fn end(&self) -> u64 {
        self.fields.last().map_or(self.start, |field| field.at.end)
    }

    /// Adds a field from the end of the previous one up to `end`.
    pub(crate) fn add(&mut self, name: Name, end: u64, value: Value) {
        let at = self.end()..end;
        if at.start < at.end {
            self.fields.push(Field { name, at, value });
        }
    }

    /// Adds a field for any bytes before `end` that have no name yet.
    pub(crate) fn cover(&mut self, name: Name, end: u64) {
        self.add(name, end, Value::Bytes);
    }

    /// The fields, in order.
    pub(crate) fn into_fields(self) -> Vec<Field> {
        self.fields
    }
}

/// A `Reader` that takes a field name with each read, and can record the name and byte range of each field.
#[derive(Debug)]
pub(crate) struct FieldReader<'a, 'n> {
    reader: Reader<'a>,
    /// The file offset of the reader's first byte.
    base: u64,
    notes: Option<&'n mut RecordedFields>,
}

impl<'a, 'n> FieldReader<'a, 'n> {
    /// A reader that does not record the fields.
    pub(crate) fn new(bytes: &'a [u8]) -> Self {
        Self {
            reader: Reader::new(bytes),
            base: 0,
            notes: None,
        }
    }

    /// A reader that records its fields in `notes`, if given. `base` is the file offset of `bytes`.
    pub(crate) fn noting(
        bytes: &'a [u8],
        base: u64,
        notes: Option<&'n mut RecordedFields>,
    ) -> Self {
        Self {
            reader: Reader::new(bytes),
            base,
            notes,
        }
    }

    /// Calls `read` on `bytes`, which this reader has just consumed, to split them into fields. Bytes that `read` leaves over
    /// are recorded as [`Name::Rest`].
    pub(crate) fn inside<T>(
        &mut self,
        bytes: &[u8],
        read: impl FnOnce(&mut FieldReader<'_, '_>) -> T,
    ) -> T {
        let end = self.base + self.reader.position() as u64;
        let notes = self.notes.as_deref_mut();
        let mut inner = FieldReader::noting(bytes, end - bytes.len() as u64, notes);
        let read = read(&mut inner);
        if let Some(notes) = inner.notes {
            notes.cover(Name::Rest, end);
        }
        read
    }

    /// A copy of the reader at its current position, for looking ahead or for reporting an error.
    pub(crate) fn here(&self) -> Reader<'a> {
        self.reader.clone()
    }

    /// The number of bytes left.
    pub(crate) fn remaining(&self) -> usize {
        self.reader.remaining()
    }

    /// The number of bytes consumed so far.
    pub(crate) fn position(&self) -> usize {
        self.reader.position()
    }

    /// Builds an error located at the current position.
    pub(crate) fn refuse(&self, why: Why) -> Corrupt {
        self.reader.refuse(why)
    }

    /// Reads the next `len` bytes as the field `name`.
    pub(crate) fn take(&mut self, name: Name, len: usize) -> Result<&'a [u8], Corrupt> {
        let bytes = self.reader.take(len)?;
        self.note(name, || Value::Data(Some(bytes.to_vec())));
        Ok(bytes)
    }

    pub(crate) fn bool(&mut self, name: Name) -> Result<bool, Corrupt> {
        let flag = self.reader.bool()?;
        self.note(name, || Value::Flag(flag));
        Ok(flag)
    }

    pub(crate) fn int(&mut self, name: Name) -> Result<i32, Corrupt> {
        let number = self.reader.int()?;
        self.note(name, || Value::Number(number.into()));
        Ok(number)
    }

    pub(crate) fn long(&mut self, name: Name) -> Result<i64, Corrupt> {
        let number = self.reader.long()?;
        self.note(name, || Value::Number(number));
        Ok(number)
    }

    /// Reads a checksum, and records it together with the expected value `computed`.
    pub(crate) fn sum(&mut self, name: Name, computed: u32) -> Result<i64, Corrupt> {
        let stored = self.reader.long()?;
        self.note(name, || Value::Sum(stored, computed));
        Ok(stored)
    }

    /// Reads a length-prefixed byte buffer. Returns `None` if it is null.
    pub(crate) fn buffer(&mut self, name: Name) -> Result<Option<&'a [u8]>, Corrupt> {
        let bytes = self.reader.buffer()?;
        self.note(name, || Value::Data(bytes.map(<[u8]>::to_vec)));
        Ok(bytes)
    }

    /// Reads a buffer but names only its length prefix. Use [`Self::inside`] to name its content.
    pub(crate) fn counted(&mut self, name: Name) -> Result<Option<&'a [u8]>, Corrupt> {
        let bytes = self.reader.buffer()?;
        let size = bytes.map_or(0, <[u8]>::len);
        let end = self.base + (self.reader.position() - size) as u64;
        if let Some(notes) = &mut self.notes {
            let length = bytes.map_or(-1, |_| size as i64);
            notes.add(name, end, Value::Number(length));
        }
        Ok(bytes)
    }

    /// Reads a string. A null string is an error.
    pub(crate) fn string(&mut self, name: Name) -> Result<String, Corrupt> {
        let text = self.reader.string()?;
        self.note(name, || Value::Text(text.clone()));
        Ok(text)
    }

    pub(crate) fn strings(&mut self, name: Name) -> Result<Vec<String>, Corrupt> {
        let texts = self.reader.vector(Reader::string)?;
        self.note(name, || Value::Paths(texts.clone()));
        Ok(texts)
    }

    /// Reads an access control list.
    pub(crate) fn acl(&mut self, name: Name) -> Result<Vec<Acl>, Corrupt> {
        let list = self.reader.acl()?;
        self.note(name, || Value::Acl(list.clone()));
        Ok(list)
    }

    /// Reads a digest version and a digest, or returns `None` if too few bytes are left.
    pub(crate) fn digest(&mut self, name: Name) -> Option<(i32, i64)> {
        let version = self.reader.int().ok()?;
        let digest = self.reader.long().ok()?;
        self.note(name, || Value::Digest(version, digest));
        Some((version, digest))
    }

    fn note(&mut self, name: Name, value: impl FnOnce() -> Value) {
        if let Some(notes) = &mut self.notes {
            notes.add(name, self.base + self.reader.position() as u64, value());
        }
    }
}
