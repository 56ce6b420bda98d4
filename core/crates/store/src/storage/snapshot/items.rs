//! A snapshot file as a sequence of items, in the order of the file. In the layout below, `n` is a count, a `Seal` is a checksum,
//! and brackets mark optional sections.
//!
//! ```text
//!   Head  Sessions n  Session …  Lists n  List …  Node …  End
//!   Seal  [Digest  Seal  [LastProcessed  Seal]]
//! ```
//!
//! [`write()`] reproduces each item byte for byte. Older releases omit the sections after the first
//! seal. This module only parses; [`super::SnapshotReader`] builds the database.
//!
//! In ZooKeeper: `FileSnap.deserialize`, `SerializeUtils.deserializeSnapshot`, `DataTree.deserialize`,
//! `DataTree.deserializeZxidDigest`.

use std::io::Read;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

use super::source::{Origin, Packing, SnapshotInput};
use super::{DIGEST_VERSION, MAGIC};
use crate::base::SessionId;
use crate::model::{Acl, Zxid};
use crate::storage::content::Content;
use crate::storage::corrupt::{Corrupt, Why};
use crate::storage::fields::{Field, FieldReader, Name};
use crate::storage::jute::Writer;
use crate::tree::{AclId, NodeStat, Znode};

/// The size in bytes of the last-processed-zxid section with its seal.
const LAST_SECTION: usize = 8 + 13;

/// One item of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    /// The file header after the magic number. Loading a snapshot ignores both values.
    Head {
        /// The version of the format.
        version: i32,
        /// The database id.
        dbid: i64,
    },
    /// The number of sessions that follow.
    Sessions(i32),
    /// A session and its timeout in milliseconds.
    Session(SessionId, i32),
    /// The number of access control lists that follow.
    Lists(i32),
    /// An access control list, with the id by which znodes refer to it.
    List(AclId, Vec<Acl>),
    /// A znode with its path.
    Node(String, Znode),
    /// There are no more nodes.
    End,
    /// A verified checksum of everything before it.
    Seal(u32),
    /// The last zxid that was applied when the snapshot finished traversing the tree, and the tree's digest at that moment.
    Digest {
        zxid: Zxid,
        /// The version of the digest.
        version: i32,
        /// The digest, which is a number since version 2 and a string before.
        digest: Digest,
    },
    /// The server's last processed zxid, a section added in 3.9.
    LastProcessed(Zxid),
}

/// The value of a tree digest, whose type depends on the digest version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Digest {
    Number(i64),
    /// A text of hexadecimal digits.
    Text(Vec<u8>),
}

/// The items of a file, one after another.
pub struct Items {
    source: SnapshotInput,
    last_processed: bool,
    digest_optional: bool,
    next: NextItem,
}

/// A position between two items, from which reading can resume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ItemCursor {
    at: u64,
    sum: u32,
    next: NextItem,
}

/// The kind of item that comes next in the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NextItem {
    Head,
    Sessions,
    Session(i32),
    Lists,
    List(i32),
    Node,
    Seal(SectionAfterSeal),
    Digest,
    LastProcessed,
    Nothing,
}

/// The section that follows a checksum (seal) in the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SectionAfterSeal {
    Digest,
    LastProcessed,
    Nothing,
}

impl ItemCursor {
    /// Where the item starts.
    pub const fn at(self) -> u64 {
        self.at
    }
}

impl Items {
    /// Opens a file. Unless `last_processed` is set, everything after the digest section and its checksum is ignored.
    pub fn open(packing: Packing, content: Content, last_processed: bool) -> Result<Self, Corrupt> {
        Self::of(packing, Origin::Memory(content), last_processed)
    }

    /// Like [`Self::open`], for a file that is not in memory. A read error counts as the end of the file.
    pub fn stream(
        packing: Packing,
        file: impl Read + Send + Sync + UnwindSafe + RefUnwindSafe + 'static,
        last_processed: bool,
    ) -> Result<Self, Corrupt> {
        Self::of(packing, Origin::Stream(Box::new(file)), last_processed)
    }

    pub(super) fn of(
        packing: Packing,
        origin: Origin,
        last_processed: bool,
    ) -> Result<Self, Corrupt> {
        Ok(Self {
            source: SnapshotInput::open(packing, origin)?,
            last_processed,
            digest_optional: false,
            next: NextItem::Head,
        })
    }

    /// Also accepts a last-processed-zxid section that no digest section precedes. Release 3.9 writes such a file when digests
    /// are disabled, and a server that has them enabled rejects it.
    pub const fn allow_missing_digest(&mut self) {
        self.digest_optional = true;
    }

    /// Resumes reading an uncompressed file at `place`, and records the fields that are read.
    pub(crate) fn resume(content: Content, place: ItemCursor) -> Self {
        Self {
            source: SnapshotInput::resume(content, place.at, place.sum),
            last_processed: true,
            digest_optional: false,
            next: place.next,
        }
    }

    /// The current position of the reader.
    pub(crate) fn place(&mut self) -> ItemCursor {
        ItemCursor {
            at: self.source.position(),
            sum: self.source.checksum(),
            next: self.next,
        }
    }

    /// The fields of the item that was read last, or of as much of it as could be read.
    pub(crate) fn into_fields(self) -> Vec<Field> {
        self.source.into_fields()
    }

    /// The offset of the next item in the decompressed bytes.
    pub fn position(&self) -> u64 {
        self.source.position()
    }

    /// How many bytes of the file have been read, before decompression.
    pub fn file_bytes_done(&self) -> u64 {
        self.source.file_bytes_done()
    }

    /// Reads the next item, or returns `None` after the last one.
    pub fn next_item(&mut self) -> Result<Option<Item>, Corrupt> {
        if self.digest_optional
            && self.next == NextItem::Digest
            && self.source.ends_after(LAST_SECTION)
        {
            self.next = NextItem::LastProcessed;
        }
        let (item, next) = match self.next {
            NextItem::Head => (self.source.value(head)?, NextItem::Sessions),
            NextItem::Sessions => {
                let count = self.source.value(|r| r.int(Name::Sessions))?;
                (Item::Sessions(count), after_sessions(count))
            }
            NextItem::Session(left) => (self.source.value(session)?, after_sessions(left - 1)),
            NextItem::Lists => {
                let count = self.source.value(|r| r.int(Name::Lists))?;
                (Item::Lists(count), after_lists(count))
            }
            NextItem::List(left) => (self.source.value(list)?, after_lists(left - 1)),
            NextItem::Node => match self.source.value(node)? {
                Item::End => (Item::End, NextItem::Seal(SectionAfterSeal::Digest)),
                node => (node, NextItem::Node),
            },
            NextItem::Seal(behind) => (self.seal()?, after_seal(behind, self.last_processed)),
            NextItem::Digest => match self.section(digest)? {
                Some(digest) => (digest, NextItem::Seal(SectionAfterSeal::LastProcessed)),
                None => return Ok(None),
            },
            NextItem::LastProcessed => match self.section(|r| r.long(Name::Zxid))? {
                Some(zxid) => {
                    let item = Item::LastProcessed(Zxid(zxid));
                    (item, NextItem::Seal(SectionAfterSeal::Nothing))
                }
                None => return Ok(None),
            },
            NextItem::Nothing => return Ok(None),
        };
        self.next = next;
        Ok(Some(item))
    }

    /// Reads a section that older releases do not write. If the file ends inside it, it counts as
    /// absent.
    fn section<T>(
        &mut self,
        read: impl Fn(&mut FieldReader<'_, '_>) -> Result<T, Corrupt>,
    ) -> Result<Option<T>, Corrupt> {
        match self.source.value(read) {
            Err(end) if end.why == Why::End => {
                self.next = NextItem::Nothing;
                Ok(None)
            }
            read => read.map(Some),
        }
    }

    /// Reads and verifies a stored checksum (a seal). The string `"/"` after it is not checked.
    fn seal(&mut self) -> Result<Item, Corrupt> {
        let (computed, at) = (self.source.checksum(), self.source.position());
        let stored = self.source.value(|r| {
            let stored = r.sum(Name::Seal, computed)?;
            r.buffer(Name::Slash)?;
            Ok(stored)
        })?;
        if stored == i64::from(computed) {
            Ok(Item::Seal(computed))
        } else {
            Err(Corrupt::at(at, Why::Checksum { stored, computed }))
        }
    }
}

/// Writes an item in the format of a snapshot file.
pub fn write(w: &mut Writer, item: &Item) {
    match item {
        Item::Head { version, dbid } => {
            w.raw(&MAGIC).int(*version).long(*dbid);
        }
        Item::Sessions(count) | Item::Lists(count) => {
            w.int(*count);
        }
        Item::Session(session, timeout_ms) => {
            w.long(session.0).int(*timeout_ms);
        }
        Item::List(id, list) => {
            w.long(id.0).acl(list);
        }
        Item::Node(path, node) => write_node(w, path, node),
        Item::End => {
            w.string("/");
        }
        Item::Seal(sum) => {
            w.long(i64::from(*sum)).string("/");
        }
        Item::Digest {
            zxid,
            version,
            digest,
        } => {
            w.long(zxid.0).int(*version);
            match digest {
                Digest::Number(digest) => w.long(*digest),
                Digest::Text(text) => w.buffer(Some(text)),
            };
        }
        Item::LastProcessed(zxid) => {
            w.long(zxid.0);
        }
    }
}

/// Writes a znode and its path in the snapshot format.
pub(super) fn write_node(w: &mut Writer, path: &str, node: &Znode) {
    let s = &node.stat;
    w.string(path).buffer(node.data.as_deref()).long(node.acl.0);
    w.long(s.czxid.0)
        .long(s.mzxid.0)
        .long(s.ctime)
        .long(s.mtime);
    w.int(s.version).int(s.cversion).int(s.aversion);
    w.long(s.ephemeral_owner).long(s.pzxid.0);
}

const fn after_sessions(left: i32) -> NextItem {
    if left > 0 {
        NextItem::Session(left)
    } else {
        NextItem::Lists
    }
}

const fn after_lists(left: i32) -> NextItem {
    if left > 0 {
        NextItem::List(left)
    } else {
        NextItem::Node
    }
}

const fn after_seal(behind: SectionAfterSeal, last_processed: bool) -> NextItem {
    match behind {
        SectionAfterSeal::Digest => NextItem::Digest,
        SectionAfterSeal::LastProcessed if last_processed => NextItem::LastProcessed,
        SectionAfterSeal::LastProcessed | SectionAfterSeal::Nothing => NextItem::Nothing,
    }
}

fn head(r: &mut FieldReader<'_, '_>) -> Result<Item, Corrupt> {
    let magic = *r
        .take(Name::Magic, 4)?
        .first_chunk()
        .ok_or(Corrupt::at(0, Why::End))?;
    if magic != MAGIC {
        return Err(Corrupt::at(0, Why::Magic(magic)));
    }
    Ok(Item::Head {
        version: r.int(Name::Format)?,
        dbid: r.long(Name::DbId)?,
    })
}

pub(super) fn session(r: &mut FieldReader<'_, '_>) -> Result<Item, Corrupt> {
    let session = SessionId(r.long(Name::Session)?);
    Ok(Item::Session(session, r.int(Name::Timeout)?))
}

/// Reads an ACL with its id. A null list is an error, as in every ZooKeeper release.
pub(super) fn list(r: &mut FieldReader<'_, '_>) -> Result<Item, Corrupt> {
    let id = AclId(r.long(Name::AclId)?);
    if r.here().int()? == -1 {
        return Err(r.refuse(Why::Null));
    }
    Ok(Item::List(id, r.acl(Name::Acl)?))
}

/// Reads a znode, or the marker that follows the last znode.
pub(super) fn node(r: &mut FieldReader<'_, '_>) -> Result<Item, Corrupt> {
    let path = r.string(Name::Path)?;
    if path == "/" {
        return Ok(Item::End);
    }
    let data = r.buffer(Name::Data)?.map(Arc::from);
    let acl = AclId(r.long(Name::AclId)?);
    Ok(Item::Node(path, Znode::new(data, acl, stat(r)?)))
}

fn digest(r: &mut FieldReader<'_, '_>) -> Result<Item, Corrupt> {
    let (zxid, version) = (Zxid(r.long(Name::Zxid)?), r.int(Name::Format)?);
    let digest = if version < DIGEST_VERSION {
        let start = r.here();
        let text = r.buffer(Name::Digest)?.unwrap_or_default();
        let hex = String::from_utf8_lossy(text);
        if !hex.is_empty() && i64::from_str_radix(&hex, 16).is_err() {
            return Err(start.refuse(Why::Number(hex.into_owned())));
        }
        Digest::Text(text.to_vec())
    } else {
        Digest::Number(r.long(Name::Digest)?)
    };
    Ok(Item::Digest {
        zxid,
        version,
        digest,
    })
}

fn stat(r: &mut FieldReader<'_, '_>) -> Result<NodeStat, Corrupt> {
    Ok(NodeStat {
        czxid: Zxid(r.long(Name::Czxid)?),
        mzxid: Zxid(r.long(Name::Mzxid)?),
        ctime: r.long(Name::Ctime)?,
        mtime: r.long(Name::Mtime)?,
        version: r.int(Name::Version)?,
        cversion: r.int(Name::Cversion)?,
        aversion: r.int(Name::Aversion)?,
        ephemeral_owner: r.long(Name::Owner)?,
        pzxid: Zxid(r.long(Name::Pzxid)?),
    })
}
