//! Disks, and ZooKeeper's files on them.
//!
//! Bytes are the only stored state. After a restart a server knows only what [`recovery`] parses from its disk; there
//! is no separate logical log. The formats match ZooKeeper's byte for byte, so a real server can start from these
//! files.
//!
//! ```text
//!   op       FileOp, SyncTarget, DiskStep: what a server requests
//!   disk     cached and durable state, and simulated power losses        (content, inode, directory)
//!   codec    transactions ⇄ bytes                                        (jute, corrupt)
//!   log_writer  appending records       log_reader, scan  reading and truncating them
//!   snapshot fuzzy snapshots            walk     traversal of a changing tree
//!   epochs   acceptedEpoch, currentEpoch
//!   recovery snapshot + log ──► database, with a report
//!   fields   field names for the parsed bytes                            anatomy   a file's parts and fields
//!   data_dir the directories of a real server   (image, myid, pairing, archive, judge)
//!   backup   taken, verified, restored
//!   purge    deleting old files         damage   deliberate corruption
//! ```
//!
//! Nothing here touches a real file system or blocks. The simulator decides how long an fsync takes, and calls
//! [`Disk::finish_sync`] when it completes.

pub mod anatomy;
pub mod backup;
pub mod codec;
pub mod content;
pub mod corrupt;
pub mod damage;
mod data_dir;
pub mod directory;
pub mod disk;
pub mod epochs;
pub mod fields;
mod inode;
pub mod jute;
pub mod log_reader;
pub mod log_writer;
pub mod op;
pub mod purge;
pub mod recovery;
pub mod report;
pub mod scan;
pub mod snapshot;
mod walk;
mod write_back;

pub use anatomy::{Anatomy, FileKind, Part, PartKind, PartStatus};
pub use codec::{decode_txn, encode_txn, record};
pub use content::Content;
pub use corrupt::{Corrupt, Why};
pub use data_dir::archive::{
    ArchiveFault, Archiving, BadArchive, FileEvent, MemberEvent, Unpacking,
};
pub use data_dir::image::{Digesting, Image};
pub use data_dir::myid::MyId;
pub use data_dir::{archive, image, judge, myid, pairing};
pub use directory::NameChange;
pub use disk::{Disk, DiskError, FileLoss, FileRef, PowerLoss, ReadFiles, SyncTicket, Unsynced};
pub use fields::{Field, Name, Value};
pub use log_reader::{Found, LogFile, StopWhy};
pub use log_writer::LogWriter;
pub use op::{DiskStep, FileName, FileOp, SyncTarget};
pub use recovery::{GapRule, RecoverOptions, Recovering, Recovery, RecoveryProgress, recover};
pub use report::{Finding, Misplaced, Report, StartRefusal};
pub use scan::{CutRefusal, CutRule, LastLog, LogScan, Stop};
pub use snapshot::{LoadedSnapshot, Packing, SnapshotPolicy, SnapshotReader, SnapshotWriter};

#[cfg(test)]
mod tests;
