//! Snapshots: `snapshot.<zxid>` files, which are written while transactions are still being applied.
//!
//! ```text
//!   "ZKSN" version dbid │ sessions │ access lists │ node node node ... "/" │ seal
//!          │ zxid, digest version, digest │ seal │ last processed zxid │ seal
//! ```
//!
//! # Fuzzy snapshots
//!
//! The file is named after the last zxid applied when the tree traversal *starts*. The traversal
//! copies one node at a time, with the names of its children, while the tree keeps changing. So
//! `snapshot.X` holds all effects of the transactions up to X and an arbitrary subset of later
//! effects, a state that may never have existed. Replaying the log from X+1 makes it consistent
//! ("repairs" it), because transactions hold absolute values. The digest section names the last zxid
//! applied when the traversal *ended*. The log must reach that zxid to repair the snapshot.
//!
//! A seal is the Adler-32 checksum of everything before it, including earlier seals. A file without
//! its last seal was never finished and is ignored.
//!
//! In ZooKeeper: `FileSnap`, `SerializeUtils`, `DataTree.serialize`.

pub mod items;
mod reader;
mod source;
mod unpack;

use simd_adler32::Adler32;

use super::codec::DIGEST_VERSION;
use super::jute::Writer;
use super::op::{DiskStep, FileName, FileOp, SyncTarget};
use super::scan::zxid_in_name;
use super::walk::TreeWalk;
use crate::model::Zxid;
use crate::tree::Database;

pub use reader::{ReadRules, SnapshotReader, is_sound, reach, read, read_stream};
pub(in crate::storage) use source::{Origin, SnapshotStream};
pub use source::{Packing, VALUE_MAX};
pub(in crate::storage) use unpack::unpack;

/// The magic number of an uncompressed snapshot: `"ZKSN"`.
pub const MAGIC: [u8; 4] = *b"ZKSN";
/// The last bytes of every finished snapshot: the string `"/"`.
const LAST: [u8; 5] = [0, 0, 0, 1, b'/'];

/// How a snapshot is put on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SnapshotPolicy {
    /// Write the snapshot under a temporary name, and rename it when it is complete.
    pub tmp: bool,
    /// Fsync the snapshot when it is complete, before any rename.
    pub fsync: bool,
    /// Fsync the directory after the rename.
    pub sync_directory: bool,
    /// Write the last-processed-zxid section, which was added in 3.9.
    pub last_processed: bool,
}

impl SnapshotPolicy {
    /// ZooKeeper's periodic snapshot: written under its final name, without an fsync.
    pub const IN_PLACE: Self = Self {
        tmp: false,
        fsync: false,
        sync_directory: false,
        last_processed: true,
    };

    /// The snapshot that a ZooKeeper learner writes during synchronization: synced, then renamed.
    pub(crate) const SYNCED: Self = Self {
        tmp: true,
        fsync: true,
        ..Self::IN_PLACE
    };

    /// A snapshot that a purge can rely on, because both its content and its name are durable.
    pub const DURABLE: Self = Self {
        sync_directory: true,
        ..Self::SYNCED
    };
}

/// A snapshot being written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotWriter {
    name: FileName,
    /// The file name under which the snapshot is written until it is complete.
    file: FileName,
    zxid: Zxid,
    policy: SnapshotPolicy,
    walk: TreeWalk,
    offset: u64,
    checksum: u32,
    /// Whether the file ends with the seal after the znodes.
    pub(in crate::storage) tree_only: bool,
    done: bool,
}

/// What a snapshot file holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadedSnapshot {
    /// The tree and the sessions. The last zxid of this database is the one in the snapshot's file name.
    pub database: Database,
    /// The digest section: the last zxid that was applied when the snapshot finished traversing the tree, and the tree's digest
    /// then.
    pub digest: Option<(Zxid, i64)>,
    /// The last-processed-zxid section of 3.9. It tells how fuzzy a snapshot without a digest section is.
    pub last_processed: Option<Zxid>,
}

/// The name of the snapshot of that zxid.
pub fn file_name(zxid: Zxid) -> FileName {
    format!("snapshot.{zxid:x}").into()
}

/// The zxid in a snapshot's file name, or a negative one if the name is not a snapshot's.
pub fn zxid_of(name: &str) -> Zxid {
    zxid_in_name(name, "snapshot")
}

impl SnapshotWriter {
    /// Starts a snapshot. Its name, sessions and ACL table are taken from the current state of `db`. Also returns the
    /// operations that create the file and write its beginning.
    pub fn begin(db: &Database, policy: SnapshotPolicy) -> (Self, Vec<FileOp>) {
        let name = file_name(db.last_zxid);
        let file = if policy.tmp {
            format!("{name}.tmp").into()
        } else {
            name.clone()
        };
        let mut writer = Self {
            name,
            file,
            zxid: db.last_zxid,
            policy,
            walk: TreeWalk::new(),
            offset: 0,
            checksum: Adler32::new().finish(),
            tree_only: false,
            done: false,
        };
        let mut w = Writer::new();
        w.raw(&MAGIC).int(2).long(-1);
        write_tables(&mut w, db);
        let create = FileOp::Create {
            name: writer.file.clone(),
        };
        let head = writer.put(&w.into_bytes());
        (writer, vec![create, head])
    }

    /// Chooses whether siblings are written from the last name to the first. Call this before the
    /// first step. Any order is valid, because ZooKeeper keeps children in a hash set.
    pub const fn set_reversed(&mut self, is_reversed: bool) {
        self.walk.is_reversed = is_reversed;
    }

    /// Returns the operations that write up to `nodes` more nodes of the current tree. The flag is true once the snapshot is
    /// complete, and the caller must then run the steps of [`Self::finish`].
    pub fn step(&mut self, db: &Database, nodes: usize) -> (Vec<FileOp>, bool) {
        if self.done {
            return (Vec::new(), true);
        }
        let mut w = Writer::new();
        let more = self.walk.visit(&db.tree, nodes, |path, node| {
            items::write_node(&mut w, path, node);
        });
        let mut ops = Vec::new();
        if !w.bytes().is_empty() {
            ops.push(self.put(&w.into_bytes()));
        }
        if !more {
            let tail = self.tail(db);
            ops.push(self.put(&tail));
            self.done = true;
        }
        (ops, self.done)
    }

    /// The steps that sync and rename a complete snapshot, as far as its policy requires.
    pub fn finish(&self) -> Vec<DiskStep> {
        let mut plan = Vec::new();
        if self.policy.fsync {
            let file = vec![self.file.clone()];
            plan.push(DiskStep::Sync(SyncTarget::Files(file)));
        }
        if self.policy.tmp {
            plan.push(DiskStep::Op(FileOp::Rename {
                from: self.file.clone(),
                to: self.name.clone(),
            }));
        }
        if self.policy.sync_directory {
            plan.push(DiskStep::Sync(SyncTarget::Directory));
        }
        plan
    }

    /// The final file name.
    pub fn name(&self) -> &FileName {
        &self.name
    }

    /// The last zxid that had been applied when the snapshot was started.
    pub fn zxid(&self) -> Zxid {
        self.zxid
    }

    /// Nodes written so far.
    pub fn nodes_done(&self) -> u64 {
        self.walk.visited()
    }

    /// Bytes written so far.
    #[cfg(test)]
    pub(crate) fn bytes_done(&self) -> u64 {
        self.offset
    }

    /// Encodes the end-of-nodes marker and the trailing sections, each followed by a checksum.
    fn tail(&self, db: &Database) -> Vec<u8> {
        let mut sum = Adler32::from_checksum(self.checksum);
        let mut w = Writer::new();
        w.string("/");
        seal(&mut w, &mut sum, 0);
        if self.tree_only {
            return w.into_bytes();
        }
        let start = w.bytes().len();
        let (zxid, digest) = match db.last_zxid {
            Zxid::ZERO => (Zxid::ZERO, 0),
            last => (last, db.tree.digest()),
        };
        w.long(zxid.0).int(DIGEST_VERSION).long(digest);
        seal(&mut w, &mut sum, start);
        if self.policy.last_processed {
            let start = w.bytes().len();
            w.long(db.last_zxid.0);
            seal(&mut w, &mut sum, start);
        }
        w.into_bytes()
    }

    fn put(&mut self, bytes: &[u8]) -> FileOp {
        let mut sum = Adler32::from_checksum(self.checksum);
        sum.write(bytes);
        self.checksum = sum.finish();
        let offset = self.offset;
        self.offset += bytes.len() as u64;
        FileOp::Write {
            name: self.file.clone(),
            offset,
            bytes: bytes.into(),
        }
    }
}

/// Appends a seal to `w`: a checksum followed by the string `"/"`. First updates the running checksum `sum` with the bytes
/// of `w` from offset `start` on.
fn seal(w: &mut Writer, sum: &mut Adler32, start: usize) {
    sum.write(&w.bytes()[start..]);
    let sealed = w.bytes().len();
    w.long(i64::from(sum.finish())).string("/");
    sum.write(&w.bytes()[sealed..]);
}

/// Encodes a complete, non-fuzzy snapshot file.
pub fn whole(db: &Database) -> Vec<u8> {
    let (mut writer, mut ops) = SnapshotWriter::begin(db, SnapshotPolicy::IN_PLACE);
    ops.extend(writer.step(db, usize::MAX).0);
    let mut bytes = Vec::new();
    for op in ops {
        if let FileOp::Write { bytes: more, .. } = op {
            bytes.extend_from_slice(&more);
        }
    }
    bytes
}

/// Encodes the data of a SNAP synchronization: the sessions, ACLs and znodes, without a snapshot file's header, checksums and
/// trailing sections.
pub fn stream(db: &Database) -> Vec<u8> {
    let mut w = Writer::new();
    write_tables(&mut w, db);
    TreeWalk::new().visit(&db.tree, usize::MAX, |path, node| {
        items::write_node(&mut w, path, node);
    });
    w.string("/");
    w.into_bytes()
}

fn write_tables(w: &mut Writer, db: &Database) {
    w.count(db.sessions.size());
    for (session, timeout_ms) in &db.sessions {
        w.long(session.0).int(*timeout_ms);
    }
    w.count(db.tree.acls().len());
    for (id, list) in db.tree.acls().iter() {
        w.long(id.0).acl(list);
    }
}
