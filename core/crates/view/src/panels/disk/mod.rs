//! Views of a disk's contents: its files, the parts of a file, and the fields of a part.
//!
//! - [`DiskView`] lists the files of a server, with their durable, pending and preallocated bytes.
//! - [`FileView`] shows the parts of one file, the fields of the selected part, and the raw bytes.
//! - [`Outlook`] predicts what a server would recover from these files.
//!
//! Nothing is parsed here. The fields, their offsets and the checksum results come from the readers
//! that recovery uses, and this module only describes them.

mod file;
pub(crate) mod meaning;
mod outlook;

pub use self::file::{
    FieldView, FileAsk, FileSelection, FileView, HexView, PartRow, PartView, Pick, Safety, Tone,
};
pub use self::meaning::FieldGroup;
pub use self::outlook::{Outlook, OutlookView, RecoveryTrigger, ends_of};
use crate::facts::members::machines;
use zablab_sim::world::{Host, Outcome, Step, World};
use zablab_store::base::{Order, ServerId};
use zablab_store::storage::scan::zxid_in_name;
use zablab_store::storage::{FileKind, FileName, PowerLoss, ReadFiles};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskView {
    /// Whether servers fsync before they acknowledge a write (ZooKeeper's `forceSync`).
    pub force_sync: bool,
    /// No space is left.
    pub full: bool,
    /// Whether the disk is faulty in that an fsync reports success without making anything durable.
    pub lying: bool,
    /// The files: snapshots, logs, epochs, others.
    pub files: Vec<FileRow>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileRow {
    pub name: String,
    pub kind: FileKind,
    /// The number of bytes that survive a power loss.
    pub durable: u64,
    /// The number of bytes that are not durable yet, so that a power loss may discard them.
    pub pending: u64,
    /// The number of preallocated zeros at the end.
    pub zeros: u64,
    /// The number of bytes that a power loss discarded in this step.
    pub lost: u64,
    /// The number of bytes removed by a truncation that is not fsynced yet. A power loss would bring them back.
    pub back: u64,
    /// Whether the file's directory entry is not fsynced yet, so that a power loss may remove the whole file.
    pub name_pending: bool,
}

impl DiskView {
    /// The disk of a server after a step, or `None` if the server does not exist or is a spare that has not been added yet.
    pub fn of(world: &World, server: ServerId, step: Option<&Step>) -> Option<Self> {
        let host = machines::find(world, server)?;
        let loss = step.and_then(|step| loss(server, step));
        let mut names = host.disk.names();
        names.extend(vanished(&names, loss));
        let mut files: Vec<FileRow> = names.iter().map(|name| row(host, name, loss)).collect();
        files.order_by_key(|file| (file.kind, number(&file.name)));
        Some(Self {
            force_sync: world.config().force_sync,
            full: host.disk.is_full(),
            lying: host.disk.is_lying(),
            files,
        })
    }
}

impl FileRow {
    /// The number of data bytes, without the preallocated zeros.
    pub const fn data(&self) -> u64 {
        self.durable + self.pending
    }
}

fn row(host: &Host, name: &FileName, loss: Option<&PowerLoss>) -> FileRow {
    let lost = loss.and_then(|loss| loss.files.iter().find(|file| file.file == *name));
    let name_pending = !host.disk.name_is_durable(name);
    let mut row = FileRow {
        name: name.to_string(),
        kind: FileKind::Log,
        durable: 0,
        pending: 0,
        zeros: 0,
        lost: lost.map_or(0, |file| file.lost),
        back: 0,
        name_pending,
    };
    let Some(file) = host.disk.file(name) else {
        return row;
    };
    let data_end = file.data_end();
    row.kind = FileKind::of(name, file.content());
    row.zeros = file.len() - data_end;
    if !name_pending {
        row.durable = file.durable_end().min(data_end);
        row.back = file.durable_end().saturating_sub(data_end);
    }
    row.pending = data_end - row.durable;
    row
}

/// The files that disappeared entirely in this power loss.
fn vanished(names: &[FileName], loss: Option<&PowerLoss>) -> Vec<FileName> {
    let files = loss.map(|loss| loss.files.as_slice()).unwrap_or_default();
    let gone = files
        .iter()
        .filter(|f| f.vanished && !names.contains(&f.file));
    gone.map(|file| file.file.clone()).collect()
}

/// The data that `server` lost if it crashed in this step.
fn loss(server: ServerId, step: &Step) -> Option<&PowerLoss> {
    step.outcomes.iter().find_map(|outcome| match outcome {
        Outcome::Died {
            server: died, lost, ..
        } if *died == server => lost.as_ref(),
        _ => None,
    })
}

/// The zxid in a file name, used to sort `log.10` after `log.9`.
fn number(name: &str) -> i64 {
    let (prefix, _) = name.split_once('.').unwrap_or((name, ""));
    zxid_in_name(name, prefix).0
}
