//! The operations that a server's state machine requests from its disk.
//!
//! A state machine never accesses a disk directly. It emits operations, which reach the page cache
//! immediately, and syncs, which take time and make data durable. When order matters, it uses a
//! plan of [`DiskStep`]s, in which each step starts after the previous one completes.

use std::sync::Arc;

/// Name of a file relative to `version-2`: `log.100000001`, `snapshot.0`, `currentEpoch`.
pub type FileName = Arc<str>;

/// A change of a file or of the directory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FileOp {
    /// Creates a file, or truncates it if it exists.
    Create {
        name: FileName,
    },
    /// Writes bytes at an offset.
    Write {
        name: FileName,
        offset: u64,
        bytes: Arc<[u8]>,
    },
    /// Truncates or extends a file.
    SetLen {
        name: FileName,
        len: u64,
    },
    /// Renames a file, replacing any file that has the new name.
    Rename {
        from: FileName,
        to: FileName,
    },
    Unlink {
        name: FileName,
    },
}

impl FileOp {
    /// The affected file. For a rename, this is the old name.
    pub fn name(&self) -> &FileName {
        match self {
            Self::Create { name }
            | Self::Write { name, .. }
            | Self::SetLen { name, .. }
            | Self::Unlink { name } => name,
            Self::Rename { from, .. } => from,
        }
    }
}

/// What an fsync makes durable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SyncTarget {
    /// The content and length of these files, and the directory entries that created them.
    Files(Vec<FileName>),
    /// Creations, renames and removals in `version-2`.
    Directory,
}

impl SyncTarget {
    /// True if the list of files to sync is empty. Such a sync makes nothing durable: its completion only tells the server
    /// that the disk accepted all earlier operations.
    pub fn is_nothing(&self) -> bool {
        matches!(self, Self::Files(names) if names.is_empty())
    }
}

/// One step of a plan whose order matters.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskStep {
    /// Applies an operation, which completes immediately.
    Op(FileOp),
    /// Syncs the target and waits for completion.
    Sync(SyncTarget),
}
