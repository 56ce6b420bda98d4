//! Backups: copied in chunks, verified by a trial recovery, and restored to any point that they
//! cover.
//!
//! ```text
//!   Source (names, lengths, bytes) ──► Taking ──► Store (create, write, finish)
//!                                        │
//!                                        └──► Manifest ┐
//!   full ◄── incremental ◄── incremental: a chain ─────┴──► Verifying ──► Verdict
//!                                                           Restoring ──► the files of version-2
//! ```
//!
//! The same code works on simulated disks and on real directories, because nothing here opens a file,
//! reads a clock or blocks. A backup of one server consists of a *base*, the newest finished snapshot
//! with the log that makes it consistent, and *increments*, the records written later. Copying stops
//! after the last complete record with a valid checksum, so a backup never contains preallocated
//! zeros or torn records.
//!
//! # What makes a backup good
//!
//! - A snapshot is fuzzy ([`super::snapshot`]), so the log must be copied *after* it in order to
//!   reach the zxid of the snapshot's digest. [`CopyOrder::LogsFirst`] simulates getting this wrong.
//!   [`Verifying`] rejects such a backup unless nothing was written in the meantime.
//! - An increment continues after its parent's last record. That record must still be in the source,
//!   at the same offset and with the same checksum. If a truncation or a purge has removed it, the
//!   chain is broken and a new full backup is needed.
//! - An unfinished backup is marked as such: [`ManifestState::Taking`] can be resumed, [`ManifestState::Broken`]
//!   cannot.
//!
//! A backup does not know what a quorum has acknowledged. The tail of its log may hold transactions
//! that were never committed ([`BackupTail`]).
//!
//! ```text
//!   manifest  the metadata of a backup          source  where bytes come from and go to
//!   frames    log records from a stream         seal    a snapshot's checksums from a stream
//!   taking    full, incremental, resumed        copying one file of it      look   finding a source's files
//!   excerpt   the files for a backup from an older snapshot
//!   chain     from a backup to its base; its files put together
//!   verify    can it be restored, and to where: what a trial recovery says (trial)
//!   restore   a stopped server's files, at any point
//!   words     error messages, in both languages                writing  the restored files
//! ```

mod chain;
mod copying;
mod excerpt;
mod frames;
mod look;
mod manifest;
mod repeats;
mod restore;
mod seal;
mod source;
mod taking;
mod trial;
mod verify;
mod words;
mod writing;

pub use chain::{Assembling, Link, Links, chain_of};
pub use copying::Sum;
pub use excerpt::{Excerpt, FirstSnapshot};
pub use manifest::{
    BackupExtent, BackupId, BackupTail, Base, BrokenReason, CopyOrder, FilePart, FoundInstead,
    Heading, LastRecord, LogRange, Manifest, ManifestState, Records, Way,
};
pub use restore::{KeepSessions, NotThere, RestorePoint, Restored, Restoring};
pub use source::{Digester, Source, SourceFault, Store};
pub use taking::{CannotResume, CopyResult, Stopped, Taking};
pub use trial::trial_options;
pub use verify::{NotRestorable, RestorableRange, TrialResult, Verifying, Warning};
pub use {
    repeats::{SeenRecords, without_repeats},
    trial::reached as trial_outcome,
    writing::RestoreWriter,
};
