//! Loads a database from a snapshot incrementally.
//!
//! Loading a large file must not freeze the browser, so [`SnapshotReader::advance`] reads a limited amount per call.
//! [`super::items`] parses the file format.

use super::items::{self, Digest, Item, Items};
use super::source::{Origin, Packing};
use super::{DIGEST_VERSION, LoadedSnapshot, zxid_of};
use crate::model::Zxid;
use crate::storage::content::Content;
use crate::storage::corrupt::{Corrupt, Why};
use crate::storage::fields::{FieldReader, Name};
use crate::storage::op::FileName;
use crate::tree::path::split;
use crate::tree::{Database, NodeOwner, TreeLoader, TreeRules, Znode};

/// How a snapshot is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ReadRules {
    /// The rules for building the tree.
    pub tree: TreeRules,
    /// Read the last-processed-zxid section of 3.9. If false, everything after the digest section and its checksum is ignored.
    pub last_processed: bool,
    /// Reject an `ephemeralOwner` with an unknown extended type. If false, it is read as a session id.
    pub extended_types: bool,
    /// The longest znode data that is accepted, in bytes.
    pub longest: i32,
}

/// A snapshot that is being read.
pub struct SnapshotReader {
    name: FileName,
    len: u64,
    items: Items,
    rules: ReadRules,
    longest: i32,
    done: bool,
    loaded: LoadedSnapshot,
    loader: TreeLoader,
}

impl SnapshotReader {
    /// Opens a snapshot. Its zxid and compression format are taken from its name.
    pub fn open(name: FileName, content: Content, rules: ReadRules) -> Result<Self, Corrupt> {
        let len = content.len();
        Self::of(name, Origin::Memory(content), len, rules)
    }

    pub(in crate::storage) fn of(
        name: FileName,
        origin: Origin,
        len: u64,
        rules: ReadRules,
    ) -> Result<Self, Corrupt> {
        let items = Items::of(Packing::of_name(&name), origin, rules.last_processed);
        let mut database = Database::empty();
        database.last_zxid = zxid_of(&name);
        Ok(Self {
            items: items.map_err(|corrupt| corrupt.within(&name, 0))?,
            name,
            len,
            rules,
            longest: 0,
            done: false,
            loader: TreeLoader::default(),
            loaded: LoadedSnapshot {
                database,
                digest: None,
                last_processed: None,
            },
        })
    }

    /// See [`Items::allow_missing_digest`].
    pub(in crate::storage) const fn allow_missing_digest(&mut self) {
        self.items.allow_missing_digest();
    }

    pub const fn name(&self) -> &FileName {
        &self.name
    }

    /// The bytes of the file read so far, and the total.
    pub fn progress(&self) -> (u64, u64) {
        (self.items.file_bytes_done().min(self.len), self.len)
    }

    /// The length of the longest node data so far, in bytes.
    pub(crate) const fn longest(&self) -> i32 {
        self.longest
    }

    /// Reads about `bytes` more bytes. Returns true when the snapshot is fully loaded.
    pub fn advance(&mut self, bytes: u64) -> Result<bool, Corrupt> {
        let until = self.items.position().saturating_add(bytes);
        while !self.done && self.items.position() <= until {
            let at = self.items.position();
            let read = self.items.next_item();
            let taken = read.and_then(|item| match item {
                Some(item) => self.take(item).map_err(|why| Corrupt::at(at, why)),
                None => {
                    self.done = true;
                    Ok(())
                }
            });
            taken.map_err(|corrupt| corrupt.within(&self.name, 0))?;
        }
        Ok(self.done)
    }

    /// What has been read so far, even if the file has proved corrupt: ZooKeeper then keeps some
    /// of its sessions and nodes.
    pub fn finish(mut self) -> LoadedSnapshot {
        self.loader.flush(&mut self.loaded.database.tree);
        self.loaded
    }

    fn take(&mut self, item: Item) -> Result<(), Why> {
        let (loaded, loader) = (&mut self.loaded, &mut self.loader);
        match item {
            Item::End => finish(&mut loaded.database, loader, self.rules.tree)?,
            Item::Digest {
                zxid,
                version: DIGEST_VERSION,
                digest: Digest::Number(digest),
            } => loaded.digest = Some((zxid, digest)),
            Item::LastProcessed(zxid) => loaded.last_processed = Some(zxid),
            item => {
                self.longest = self.longest.max(data_len(&item));
                if self.longest > self.rules.longest {
                    return Err(Why::Length(self.longest));
                }
                put(
                    &mut loaded.database,
                    loader,
                    item,
                    self.rules.extended_types,
                )?;
            }
        }
        Ok(())
    }
}

/// The last transaction whose effects a snapshot may hold. Transactions are applied while a snapshot is written, so this is the
/// zxid in the digest section at its end. If the file is unreadable or has no digest, the zxid in its name is returned.
pub fn reach(content: &Content, name: &str) -> Zxid {
    let named = zxid_of(name);
    let Ok(mut items) = Items::open(Packing::of_name(name), content.clone(), false) else {
        return named;
    };
    loop {
        match items.next_item() {
            Ok(Some(Item::Digest { zxid, .. })) => return named.max(zxid),
            Ok(Some(_)) => {}
            Ok(None) | Err(_) => return named,
        }
    }
}

/// True if the whole snapshot parses and its checksums are valid. No database is built.
pub fn is_sound(content: &Content, name: &str) -> bool {
    let packing = Packing::of_name(name);
    let read = |mut items: Items| {
        let mut all = std::iter::from_fn(|| items.next_item().transpose());
        all.all(|item| item.is_ok())
    };
    packing.looks_whole(content) && Items::open(packing, content.clone(), true).is_ok_and(read)
}

/// Reads a whole snapshot file, which must look finished.
pub fn read(
    content: &Content,
    name: &FileName,
    rules: ReadRules,
) -> Result<LoadedSnapshot, Corrupt> {
    if !Packing::of_name(name).looks_whole(content) {
        return Err(Corrupt::at(content.len(), Why::Unfinished).within(name, 0));
    }
    let mut reader = SnapshotReader::open(name.clone(), content.clone(), rules)?;
    reader.advance(u64::MAX)?;
    Ok(reader.finish())
}

/// Builds a database from the tree that a leader sends in a SNAP synchronization, with `zxid` as its last zxid. Extended
/// node types (such as TTL nodes) are not validated, since the leader has already loaded them.
pub fn read_stream(bytes: &[u8], zxid: Zxid, rules: TreeRules) -> Result<Database, Corrupt> {
    let mut r = FieldReader::new(bytes);
    let mut db = Database::empty();
    db.last_zxid = zxid;
    let mut loader = TreeLoader::default();
    let mut put = |db: &mut Database, r: &FieldReader<'_, '_>, item| {
        put(db, &mut loader, item, false).map_err(|why| r.refuse(why))
    };
    for _ in 0..r.int(Name::Sessions)? {
        let item = items::session(&mut r)?;
        put(&mut db, &r, item)?;
    }
    for _ in 0..r.int(Name::Lists)? {
        let item = items::list(&mut r)?;
        put(&mut db, &r, item)?;
    }
    loop {
        match items::node(&mut r)? {
            Item::End => break,
            item => put(&mut db, &r, item)?,
        }
    }
    finish(&mut db, &mut loader, rules).map_err(|why| r.refuse(why))?;
    Ok(db)
}

fn data_len(item: &Item) -> i32 {
    let len = match item {
        Item::Node(_, node) => node.data.as_ref().map_or(0, |data| data.len()),
        _ => 0,
    };
    i32::try_from(len).unwrap_or(i32::MAX)
}

/// Adds a session, an ACL or a node to the database.
fn put(db: &mut Database, loader: &mut TreeLoader, item: Item, extended: bool) -> Result<(), Why> {
    match item {
        Item::Session(session, timeout_ms) => db.sessions.insert_mut(session, timeout_ms),
        Item::List(id, list) => db.tree.acls_mut().insert_raw(id, list.into()),
        Item::Node(path, node) => place(db, loader, path, node, extended)?,
        _ => {}
    }
    Ok(())
}

/// Inserts a node. Its parent must already exist.
fn place(
    db: &mut Database,
    loader: &mut TreeLoader,
    path: String,
    node: Znode,
    extended: bool,
) -> Result<(), Why> {
    let has_place = match split(&path) {
        Some((parent, _)) => loader.has_parent(&mut db.tree, parent),
        None => path.is_empty(),
    };
    if !has_place {
        return Err(Why::Path(path));
    }
    let owner = node.stat.ephemeral_owner;
    if extended && !path.is_empty() && NodeOwner::is_unknown(owner) {
        return Err(Why::Owner(owner));
    }
    loader.insert(&mut db.tree, &path, node);
    Ok(())
}

/// Completes the tree after the last node. Fails if there is no root.
fn finish(db: &mut Database, loader: &mut TreeLoader, rules: TreeRules) -> Result<(), Why> {
    loader.flush(&mut db.tree);
    if db.tree.is_empty() {
        return Err(Why::Path(String::new()));
    }
    db.tree.finish_load(rules);
    Ok(())
}
