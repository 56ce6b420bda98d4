//! Writes the files of a restored server: one snapshot and the two epoch files.

use super::restore::KeepSessions;
use super::source::{SourceFault, Store};
use crate::model::Epoch;
use crate::storage::epochs::EpochFile;
use crate::storage::op::{FileName, FileOp};
use crate::storage::snapshot::{SnapshotPolicy, SnapshotWriter};
use crate::tree::Database;

/// This many znodes are written for each kilobyte that [`RestoreWriter::advance`] may process.
const NODES_PER_KB: u64 = 4;

/// The last phase of a restore. The command line uses it alone, because it has other rules for
/// the points of a real server's backup.
pub struct RestoreWriter {
    pub db: Database,
    /// The number of ephemeral znodes that were dropped with their sessions.
    pub dropped: usize,
    epoch: Epoch,
    writer: SnapshotWriter,
    /// The file operations that have not been applied to the store yet.
    ops: Vec<FileOp>,
    is_serialized: bool,
    is_stored: bool,
}

impl RestoreWriter {
    /// With `tree_only`, the snapshot gets no digest section.
    pub fn new(mut db: Database, keep: KeepSessions, epoch: Epoch, tree_only: bool) -> Self {
        let before = db.tree.len();
        if keep == KeepSessions::NoSessions {
            db.sessions = Default::default();
            db.drop_orphan_ephemerals();
        }
        let (mut writer, ops) = SnapshotWriter::begin(&db, SnapshotPolicy::IN_PLACE);
        writer.tree_only = tree_only;
        Self {
            dropped: before - db.tree.len(),
            db,
            epoch,
            writer,
            ops,
            is_serialized: false,
            is_stored: false,
        }
    }

    /// Writes about `bytes` more bytes. Returns true when all files are written.
    pub fn advance(&mut self, store: &mut impl Store, bytes: u64) -> Result<bool, SourceFault> {
        if self.is_stored {
            for file in [EpochFile::Accepted, EpochFile::Current] {
                let name = FileName::from(file.name());
                store.create(&name)?;
                store.write(&name, 0, self.epoch.to_string().as_bytes())?;
                store.finish(&name)?;
            }
            return Ok(true);
        }
        for op in std::mem::take(&mut self.ops) {
            match op {
                FileOp::Create { name } => store.create(&name)?,
                FileOp::Write {
                    name,
                    offset,
                    bytes,
                } => store.write(&name, offset, &bytes)?,
                FileOp::SetLen { .. } | FileOp::Rename { .. } | FileOp::Unlink { .. } => {}
            }
        }
        if self.is_serialized {
            store.finish(self.writer.name())?;
            self.is_stored = true;
        } else {
            let nodes = usize::try_from(bytes / 1024 * NODES_PER_KB).unwrap_or(usize::MAX);
            (self.ops, self.is_serialized) = self.writer.step(&self.db, nodes.max(1));
        }
        Ok(false)
    }
}
