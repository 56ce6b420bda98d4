//! Reads and writes the files `acceptedEpoch` (the newest epoch that a server has promised to follow) and `currentEpoch`
//! (the newest epoch that it has joined).
//!
//! Each file holds one decimal number. A new value is written to `<name>.tmp`, synced, and renamed over the old file, so
//! that a crash leaves either the old or the new value. The rename is durable only once the directory is synced.
//!
//! At start-up the files must agree with the log. If the log is ahead of `currentEpoch`, the server took part in an epoch
//! that it has no record of joining. It then uses the `currentEpoch.tmp` that a crash left behind, or refuses to start if
//! there is none. The `resume` parameter of `read` allows one exception.
//!
//! In ZooKeeper: `QuorumPeer.loadDataBase`, `AtomicFileOutputStream`.

use super::content::Content;
use super::corrupt::{Corrupt, Why};
use super::disk::ReadFiles;
use super::op::{DiskStep, FileName, FileOp, SyncTarget};
use crate::model::{Epoch, Zxid};

/// One of the two epoch files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EpochFile {
    /// The newest epoch that the server promised to follow.
    Accepted,
    /// The newest epoch whose leader the server synchronized with.
    Current,
}

/// The epochs read from the files. A missing file counts as holding the epoch of the last transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Epochs {
    /// The newest epoch that the server promised to follow.
    pub accepted: Epoch,
    /// The newest epoch that the server joined.
    pub current: Epoch,
    /// Values that must be written to disk, in this order, before the server continues.
    pub write: Vec<(EpochFile, Epoch)>,
    /// The current epoch was found in the temporary file of an interrupted write.
    pub from_tmp: bool,
}

/// Why a server must not start with these epochs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum EpochRefusal {
    /// The log is ahead of the current epoch.
    CurrentBehindLog {
        /// The value in `currentEpoch`.
        current: Epoch,
        /// The epoch of the last transaction.
        log: Epoch,
    },
    /// `acceptedEpoch` is lower than `currentEpoch`.
    AcceptedBehindCurrent { accepted: Epoch, current: Epoch },
    /// A file does not contain a number.
    Corrupt(Corrupt),
}

impl EpochFile {
    /// The name of the file.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Accepted => "acceptedEpoch",
            Self::Current => "currentEpoch",
        }
    }

    fn tmp(self) -> String {
        format!("{}.tmp", self.name())
    }
}

/// Reads both epoch files of a server whose last transaction is `last`.
///
/// A follower or observer fsyncs the transactions of a new epoch before it writes `currentEpoch`, so a crash in between
/// leaves the log ahead of `currentEpoch`. If `resume` is set, this is accepted as long as `acceptedEpoch` is at least the
/// log's epoch. That is safe because the server has not acknowledged any of those transactions, and it still votes with the
/// old epoch.
pub fn read(disk: &impl ReadFiles, last: Zxid, resume: bool) -> Result<Epochs, EpochRefusal> {
    examine(disk, last, resume, &mut Vec::new())
}

/// When [`read`] refuses to start a server, ZooKeeper may already have written epoch files, because it writes each value as
/// soon as it has chosen it and compares the two epochs only at the end. Returns those writes, in order.
pub fn written_before_refusal(
    disk: &impl ReadFiles,
    last: Zxid,
    resume: bool,
) -> Vec<(EpochFile, Epoch)> {
    let mut write = Vec::new();
    match examine(disk, last, resume, &mut write) {
        Ok(_) => Vec::new(),
        Err(_) => write,
    }
}

fn examine(
    disk: &impl ReadFiles,
    last: Zxid,
    resume: bool,
    write: &mut Vec<(EpochFile, Epoch)>,
) -> Result<Epochs, EpochRefusal> {
    let of_log = last.epoch();
    let mut from_tmp = false;
    let mut current = match number(disk, EpochFile::Current.name())? {
        Some(epoch) => epoch,
        None => {
            write.push((EpochFile::Current, of_log));
            of_log
        }
    };
    if of_log > current {
        let refusal = EpochRefusal::CurrentBehindLog {
            current,
            log: of_log,
        };
        let promised = number(disk, EpochFile::Accepted.name())?;
        if !resume || promised.is_none_or(|accepted| accepted < of_log) {
            current = number(disk, &EpochFile::Current.tmp())?.ok_or(refusal)?;
            write.push((EpochFile::Current, current));
            from_tmp = true;
        }
    }
    let accepted = match number(disk, EpochFile::Accepted.name())? {
        Some(epoch) => epoch,
        None => {
            write.push((EpochFile::Accepted, of_log));
            of_log
        }
    };
    if accepted < current {
        return Err(EpochRefusal::AcceptedBehindCurrent { accepted, current });
    }
    Ok(Epochs {
        accepted,
        current,
        write: std::mem::take(write),
        from_tmp,
    })
}

/// The disk steps that replace the file's value atomically.
pub fn write_plan(file: EpochFile, epoch: Epoch, sync_directory: bool) -> Vec<DiskStep> {
    let tmp: FileName = file.tmp().into();
    let mut plan = vec![
        DiskStep::Op(FileOp::Create { name: tmp.clone() }),
        DiskStep::Op(FileOp::Write {
            name: tmp.clone(),
            offset: 0,
            bytes: epoch.to_string().as_bytes().into(),
        }),
        DiskStep::Sync(SyncTarget::Files(vec![tmp.clone()])),
        DiskStep::Op(FileOp::Rename {
            from: tmp,
            to: file.name().into(),
        }),
    ];
    if sync_directory {
        plan.push(DiskStep::Sync(SyncTarget::Directory));
    }
    plan
}

/// Writes the same epoch to both files, as an operator does during a manual recovery.
pub fn write_by_hand(disk: &mut super::Disk, epoch: Epoch) {
    for file in [EpochFile::Accepted, EpochFile::Current] {
        let content = Content::from(epoch.to_string().as_bytes());
        disk.put(file.name().into(), content);
    }
}

/// Parses the epoch in a file, or returns `None` if the file does not exist.
fn number(disk: &impl ReadFiles, name: &str) -> Result<Option<Epoch>, EpochRefusal> {
    let Some(content) = disk.content(name) else {
        return Ok(None);
    };
    match epoch_in(content) {
        Ok(epoch) => Ok(Some(epoch)),
        Err(corrupt) => Err(EpochRefusal::Corrupt(corrupt.within(&name.into(), 0))),
    }
}

/// Parses the first line of a file as an epoch.
pub fn epoch_in(content: &Content) -> Result<Epoch, Corrupt> {
    let bytes = content.read(0..64);
    let text = String::from_utf8_lossy(&bytes);
    let line = text.lines().next().unwrap_or_default();
    let number = line.parse().map(Epoch);
    number.map_err(|_| Corrupt::at(0, Why::Number(line.to_owned())))
}
