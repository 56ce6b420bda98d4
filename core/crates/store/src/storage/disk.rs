//! One server's simulated disk: what processes see, what is durable, and what survives a power loss.
//!
//! # The fault model
//!
//! A disk is one directory of files, `version-2`. Everything has a cached state and a durable state.
//!
//! ```text
//!   write ──►  page cache (what every read sees)  ──fsync──►  storage (what a power loss leaves)
//!              names, lengths, bytes                          names, lengths, bytes
//! ```
//!
//! - **Operations reach the page cache immediately**, in order, and survive a crash of the *process*. Such a
//!   crash loses nothing, so this module has no method for it.
//! - **Each file keeps a list of its changes that are not yet durable.** Readers see the durable content with
//!   those changes applied. An fsync makes durable only what was written *before the fsync began*
//!   ([`Disk::begin_sync`] records that point), not what was written while it ran.
//! - **The directory keeps such a list too**, of creations, renames and removals. An fsync of a file makes its
//!   own creation durable, along with earlier name changes that the creation depends on. Renames and removals
//!   stay pending until the directory is synced. So a file that was renamed over another may reappear under its
//!   temporary name with all its bytes.
//! - **The kernel writes back** what nobody syncs, as Linux does by default: names after 5 s and content after 30 s
//!   ([`Disk::age`]). A file that is renamed over another has its content written with the name (ext4's `auto_da_alloc`).
//! - **A power loss** keeps a random *prefix* of each list. A file's last surviving change may be a write that is
//!   cut at any byte: a *torn* write. Preallocation is a change like any other, so a file may end up longer than
//!   its data or shorter than it was. A file that was created but never synced may vanish or be empty
//!   (ZOOKEEPER-2332). Durable data always survives.
//! - **A lying disk** is one whose fsync reports success but leaves everything pending. Nor does write-back reach it.
//! - **A full disk** rejects creates and writes. It can still truncate, rename and remove files.
//! - **Bit rot and operators** change both the durable and the cached state: [`Disk::flip`], [`Disk::zero`],
//!   [`Disk::delete`], [`Disk::wipe`], [`Disk::replace`]. If an operator deletes an open file, the process can
//!   keep writing to it without an error, but the data is discarded.
//!
//! Blocks, reordering of writes within a file, read errors and latency are not modelled here. The simulator decides how long
//! each fsync takes.
//!
//! Invariant: for every file and for the directory, `seen` equals `durable` with `pending` applied.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use litemap::LiteMap;

use super::content::Content;
use super::directory::{Directory, NameChange};
use super::inode::{FileId, Inode, Seq, SurvivingBytes};
use super::op::{FileName, FileOp, SyncTarget};
use super::write_back::{END_OF_TIME, NAMES_AFTER};
use crate::base::{Dice, Gather, Instant};

/// The marker file with which an operator declares that a disk is intentionally empty. It is next to `version-2`, not inside it.
pub const INITIALIZE: &str = "../initialize";

/// Why an operation was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DiskError {
    Full,
    /// There is no such file.
    Missing,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Disk {
    files: LiteMap<FileId, Inode>,
    directory: Directory,
    /// Files that an operator deleted while the running process may still have them open.
    removed: BTreeSet<FileName>,
    changes: u64,
    created: u64,
    full: bool,
    lying: bool,
    /// No change is due for write-back before this instant. It saves looking at every file whenever the clock moves.
    next_write_back: Option<Instant>,
}

/// Records what an fsync in progress will make durable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SyncTicket {
    files: Vec<FileId>,
    directory: bool,
    upto: Seq,
}

/// What a power loss destroyed, recorded so that the UI can describe it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PowerLoss {
    /// Files that had changes pending, in order of their names.
    pub files: Vec<FileLoss>,
    /// The directory changes that were lost, in order.
    pub names: Vec<NameChange>,
}

/// The effect of a power loss on one file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FileLoss {
    /// The file's name before the power loss.
    pub file: FileName,
    /// The number of written bytes that were lost. If the file vanished, this is all of its data.
    pub lost: u64,
    /// Bytes that survived although they were never synced.
    pub kept: u64,
    /// True if the last surviving write is incomplete.
    pub torn: bool,
    /// The file itself is gone.
    pub vanished: bool,
}

/// A file as a reader sees it.
#[derive(Clone, Copy, Debug)]
pub struct FileRef<'a>(&'a Inode);

/// Files that can be listed and read: a simulated disk, a backup, or a real directory that the user loaded into the web page.
pub trait ReadFiles {
    /// The file names in alphabetical order. The implementation for a real directory instead reverses the order in which the
    /// file system lists them, to match ZooKeeper.
    fn names(&self) -> Vec<FileName>;
    /// The content of a file.
    fn content(&self, name: &str) -> Option<&Content>;
}

impl ReadFiles for Disk {
    fn names(&self) -> Vec<FileName> {
        self.directory.seen().keys().cloned().collect()
    }

    fn content(&self, name: &str) -> Option<&Content> {
        self.inode(name).map(|file| &file.seen)
    }
}

impl ReadFiles for BTreeMap<FileName, Content> {
    fn names(&self) -> Vec<FileName> {
        self.keys().cloned().collect()
    }

    fn content(&self, name: &str) -> Option<&Content> {
        self.get(name)
    }
}

/// Lets a script decide how much unsynced data, and which unsynced names, survive a power loss.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Unsynced {
    /// Only durable data survives.
    None,
    /// Everything survives, as if the OS had already written it back.
    All,
    /// Each file's last unsynced write is cut in half. The changes before it survive, and so do all name changes.
    Torn,
}

impl Unsynced {
    /// The keyword in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::All => "all",
            Self::Torn => "torn",
        }
    }
}

impl Disk {
    /// A disk that holds these files, all durable.
    pub fn holding(files: impl IntoIterator<Item = (FileName, Content)>) -> Self {
        let mut disk = Self::default();
        for (name, content) in files {
            let id = disk.new_file(Inode::durable(content));
            disk.directory.place(name, id);
        }
        disk
    }

    /// Looks up a file by name.
    pub fn file(&self, name: &str) -> Option<FileRef<'_>> {
        self.inode(name).map(FileRef)
    }

    /// The content that a file of this name would have if all pending changes, including renames, were lost.
    pub fn durable_content(&self, name: &str) -> Option<&Content> {
        let id = self.directory.durable().get(name)?;
        self.files.get(id).map(|file| &file.durable)
    }

    /// The disk as it would be if everything pending were lost.
    pub fn durable_view(&self) -> Self {
        let kept = self.directory.durable().iter();
        Self::holding(kept.map(|(name, id)| (name.clone(), self.files[id].durable.clone())))
    }

    /// True when the name itself would survive a power loss.
    pub fn name_is_durable(&self, name: &str) -> bool {
        let seen = self.directory.seen().get(name);
        seen.is_some() && seen == self.directory.durable().get(name)
    }

    /// Directory changes that are not yet durable, oldest first.
    #[cfg(test)]
    pub(crate) fn pending_names(&self) -> impl Iterator<Item = &NameChange> {
        self.directory.pending()
    }

    /// True if fsyncs have covered the file's name and all its data. This is what a process can know, because it does not learn
    /// of the kernel's write-back.
    pub fn is_synced(&self, name: &str) -> bool {
        self.directory.is_synced(name)
            && self.inode(name).is_some_and(|it| !it.has_unsynced_bytes())
    }

    /// Lets the kernel write back the changes that are old enough at `now`.
    #[inline]
    pub fn age(&mut self, now: Instant) {
        if !self.lying && self.next_write_back.is_some_and(|due| due <= now) {
            self.write_back(now);
        }
    }

    /// Lets the kernel write back every change, as if the machine had been idle for long.
    pub fn settle(&mut self) {
        self.age(END_OF_TIME);
    }

    fn write_back(&mut self, now: Instant) {
        for (id, renamed) in self.directory.write_back(now) {
            if let Some(file) = self.files.get_mut(&id) {
                file.write_back(now, renamed);
            }
        }
        let files = self.files.iter_mut().map(|(_, file)| file);
        let due = files.filter_map(|file| file.write_back(now, Seq::default()));
        self.next_write_back = due.chain(self.directory.next_due()).min();
    }

    /// Applies an operation to the page cache of a disk that has no clock.
    pub fn apply(&mut self, op: &FileOp) -> Result<(), DiskError> {
        self.apply_at(op, Instant::ZERO)
    }

    /// Applies an operation to the page cache. Its age counts from `at`.
    pub fn apply_at(&mut self, op: &FileOp, at: Instant) -> Result<(), DiskError> {
        let earliest = at + NAMES_AFTER;
        self.next_write_back = Some(self.next_write_back.map_or(earliest, |it| it.min(earliest)));
        match op {
            FileOp::Create { name } => self.create(name, at),
            FileOp::Write { bytes, .. } if bytes.is_empty() => Ok(()),
            FileOp::Write {
                name,
                offset,
                bytes,
            } => {
                self.check_space(true)?;
                self.change(name, |file, seq| {
                    file.write(seq, at, *offset, Arc::clone(bytes));
                })
            }
            FileOp::SetLen { name, len } => {
                let grows = self.content(name).is_some_and(|c| c.len() < *len);
                self.check_space(grows)?;
                self.change(name, |file, seq| file.set_len(seq, at, *len))
            }
            FileOp::Rename { from, to } => {
                let change = NameChange::Rename {
                    from: from.clone(),
                    to: to.clone(),
                };
                self.change_name(from, at, change)
            }
            FileOp::Unlink { name } => {
                let change = NameChange::Unlink { name: name.clone() };
                self.change_name(name, at, change)
            }
        }
    }

    /// Starts an fsync, and returns a ticket that records what it will make durable.
    pub fn begin_sync(&self, target: &SyncTarget) -> SyncTicket {
        let upto = Seq(self.changes);
        match target {
            SyncTarget::Files(names) => SyncTicket {
                files: names
                    .iter()
                    .filter_map(|name| self.directory.seen().get(name).copied())
                    .collect(),
                directory: false,
                upto,
            },
            SyncTarget::Directory => SyncTicket {
                files: Vec::new(),
                directory: true,
                upto,
            },
        }
    }

    /// Completes an fsync, making the ticket's changes durable. A lying disk does nothing.
    pub fn finish_sync(&mut self, ticket: &SyncTicket) {
        if self.lying {
            return;
        }
        let mut unnamed = false;
        for id in &ticket.files {
            if let Some(file) = self.files.get_mut(id) {
                file.sync(ticket.upto);
            }
            unnamed |= self.directory.sync_creation(*id, ticket.upto);
        }
        if ticket.directory {
            unnamed |= self.directory.sync(ticket.upto);
        }
        if unnamed {
            self.forget_unnamed();
        }
    }

    /// Simulates a power loss. Durable data survives, along with a random prefix of the pending changes.
    #[cfg(test)]
    pub(crate) fn crash_power(&mut self, dice: &mut Dice) -> PowerLoss {
        self.crash_power_keeping(None, dice)
    }

    /// Simulates a power loss. If `keep` is given, it decides how much pending data survives; otherwise the RNG
    /// does.
    pub fn crash_power_keeping(&mut self, keep: Option<Unsynced>, dice: &mut Dice) -> PowerLoss {
        let before = self.directory.seen().clone();
        let names = self.directory.crash(keep, dice);
        let survivors: BTreeSet<FileId> = self.directory.seen().values().copied().gather();
        let mut loss = PowerLoss {
            files: Vec::new(),
            names,
        };
        for (name, id) in before {
            let file = self.files.get_mut(&id).expect("a seen name has a file");
            if !survivors.contains(&id) {
                loss.files.push(FileLoss {
                    file: name,
                    lost: file.seen.data_end(),
                    kept: 0,
                    torn: false,
                    vanished: true,
                });
            } else if file.has_pending() {
                let SurvivingBytes { kept, lost, torn } = file.crash(keep, dice);
                loss.files.push(FileLoss {
                    file: name,
                    lost,
                    kept,
                    torn,
                    vanished: false,
                });
            } else if file.has_unsynced() {
                // Nothing can be lost here, but how random numbers are drawn is part of the script format.
                file.crash(keep, dice);
            }
        }
        // The loop above misses files that had been deleted or replaced. The power loss affects them too, because they
        // reappear if that deletion or replacement was not durable.
        for (_, file) in self
            .files
            .iter_mut()
            .filter(|(_, file)| file.has_unsynced())
        {
            file.crash(keep, dice);
        }
        self.removed.clear();
        self.forget_unnamed();
        loss
    }

    /// Sets whether the disk is out of space.
    pub fn set_full(&mut self, full: bool) {
        self.full = full;
    }

    /// Sets whether fsyncs report success without making anything durable.
    pub fn set_lying(&mut self, lying: bool) {
        self.lying = lying;
    }

    /// True while the disk has no space left.
    pub fn is_full(&self) -> bool {
        self.full
    }

    /// True while fsyncs report success without making anything durable.
    pub fn is_lying(&self) -> bool {
        self.lying
    }

    /// Simulates bit rot by flipping one bit in both the durable and the cached content. Returns false if the
    /// byte does not exist.
    pub fn flip(&mut self, name: &str, offset: u64, bit: u8) -> bool {
        let inside = self.content(name).is_some_and(|c| offset < c.len());
        if inside && let Some(file) = self.inode_mut(name) {
            file.alter(offset..offset + 1, |byte| byte ^ (1 << (bit & 7)));
        }
        inside
    }

    /// Simulates lost sectors by zeroing a range in both the durable and the cached content.
    pub fn zero(&mut self, name: &str, range: Range<u64>) {
        if let Some(file) = self.inode_mut(name) {
            file.alter(range, |_| 0);
        }
    }

    /// Deletes a file durably, as an operator would. Returns false if it does not exist.
    pub fn delete(&mut self, name: &str) -> bool {
        let Some((name, _)) = self.directory.seen().iter().find(|(it, _)| ***it == *name) else {
            return false;
        };
        let name = name.clone();
        let seq = self.next_seq();
        self.directory.erase(seq, &name);
        self.removed.insert(name);
        self.forget_unnamed();
        true
    }

    /// Deletes all files durably, as an operator would.
    pub fn wipe(&mut self) {
        self.removed.extend(self.directory.seen().keys().cloned());
        self.files.clear();
        self.directory = Directory::default();
    }

    /// Creates the marker file that declares the directory intentionally empty, as an operator would.
    pub fn announce_empty(&mut self) {
        self.put(INITIALIZE.into(), Content::default());
    }

    /// Adds or replaces a file durably, as an operator would.
    pub(crate) fn put(&mut self, name: FileName, content: Content) {
        self.delete(&name);
        let id = self.new_file(Inode::durable(content));
        self.removed.remove(&name);
        self.directory.place(name, id);
    }

    /// Replaces the whole directory with these files durably, as an operator would.
    pub fn replace(&mut self, files: &BTreeMap<FileName, Content>) {
        self.wipe();
        for (name, content) in files {
            self.put(name.clone(), content.clone());
        }
    }

    fn inode(&self, name: &str) -> Option<&Inode> {
        self.files.get(self.directory.seen().get(name)?)
    }

    fn inode_mut(&mut self, name: &str) -> Option<&mut Inode> {
        self.files.get_mut(self.directory.seen().get(name)?)
    }

    fn check_space(&self, needs_space: bool) -> Result<(), DiskError> {
        if needs_space && self.full {
            return Err(DiskError::Full);
        }
        Ok(())
    }

    fn create(&mut self, name: &FileName, at: Instant) -> Result<(), DiskError> {
        self.check_space(true)?;
        self.removed.remove(name);
        let seq = self.next_seq();
        if let Some(file) = self.inode_mut(name) {
            file.set_len(seq, at, 0);
        } else {
            let id = self.new_file(Inode::default());
            let name = name.clone();
            self.directory
                .change(seq, at, NameChange::Create { name }, id);
        }
        Ok(())
    }

    fn change(
        &mut self,
        name: &FileName,
        change: impl FnOnce(&mut Inode, Seq),
    ) -> Result<(), DiskError> {
        let seq = self.next_seq();
        if let Some(file) = self.inode_mut(name) {
            change(file, seq);
        } else if !self.removed.contains(name) {
            return Err(DiskError::Missing);
        }
        Ok(())
    }

    fn change_name(
        &mut self,
        name: &FileName,
        at: Instant,
        change: NameChange,
    ) -> Result<(), DiskError> {
        let Some(id) = self.directory.seen().get(name).copied() else {
            return Err(DiskError::Missing);
        };
        let seq = self.next_seq();
        self.directory.change(seq, at, change, id);
        Ok(())
    }

    fn next_seq(&mut self) -> Seq {
        self.changes += 1;
        Seq(self.changes)
    }

    fn new_file(&mut self, file: Inode) -> FileId {
        self.created += 1;
        let id = FileId(self.created);
        self.files.insert(id, file);
        id
    }

    fn forget_unnamed(&mut self) {
        let named = self.directory.named();
        self.files.retain(|id, _| named.contains(id));
    }
}

impl<'a> FileRef<'a> {
    /// Length in bytes, preallocated zeros included.
    pub fn len(self) -> u64 {
        self.0.seen.len()
    }

    /// True when the length is 0.
    pub fn is_empty(self) -> bool {
        self.0.seen.is_empty()
    }

    /// Length that would survive a power loss, preallocated zeros included.
    pub fn durable_len(self) -> u64 {
        self.0.durable.len()
    }

    /// The offset after which there are only preallocated zeros.
    pub fn data_end(self) -> u64 {
        self.0.seen.data_end()
    }

    /// Where the durable data ends.
    pub fn durable_end(self) -> u64 {
        let end = self.0.durable.data_end();
        // A bit that flips among the preallocated zeros is durable data too, but the records that
        // are then written before it are not.
        match self.0.has_pending() && end <= self.data_end() {
            true => end.min(self.0.seen.same_until(&self.0.durable)),
            false => end,
        }
    }

    /// The number of bytes written but not yet durable. The zero byte that is written to preallocate a log does not count.
    pub fn pending_bytes(self) -> u64 {
        self.0.pending_bytes()
    }

    /// Reads bytes from the page cache.
    pub fn read(self, range: Range<u64>) -> Vec<u8> {
        self.0.seen.read(range)
    }

    /// The content in the page cache.
    pub fn content(self) -> &'a Content {
        &self.0.seen
    }

    /// The bytes that would survive a power loss.
    pub fn durable(self) -> &'a Content {
        &self.0.durable
    }
}
