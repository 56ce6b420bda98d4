//! A disk's directory: the visible file names, the durable ones, and the pending changes between them.
//!
//! See [`super::disk`] for the fault model. Each disk keeps one journal of name changes, and a power loss keeps a prefix of it.
//! Syncing a file makes its creation durable out of journal order, together with the earlier changes that the creation depends
//! on. This reordering is safe, because the earlier entries that stay pending involve only other names.

use std::collections::BTreeSet;

use litemap::LiteMap;

use super::Unsynced;
use super::inode::{FileId, Seq};
use super::op::FileName;
use super::write_back::NAMES_AFTER;
use crate::base::{Dice, Gather, Instant};

/// A change of the directory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum NameChange {
    Create {
        name: FileName,
    },
    /// A rename, which may replace another file.
    Rename {
        from: FileName,
        to: FileName,
    },
    Unlink {
        name: FileName,
    },
}

type NameTable = LiteMap<FileName, FileId>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Directory {
    seen: NameTable,
    /// The names that fsyncs have made durable.
    synced: NameTable,
    /// `synced`, with the changes applied that the kernel has written back.
    durable: NameTable,
    /// The changes that turn `synced` into `seen`, oldest first.
    unsynced: Vec<PendingNameChange>,
    /// The newest change that the kernel has written back.
    written_back: Seq,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct PendingNameChange {
    seq: Seq,
    /// When the kernel writes the change back.
    due: Instant,
    change: NameChange,
    file: FileId,
}

impl NameChange {
    fn names(&self) -> [&FileName; 2] {
        match self {
            Self::Create { name } | Self::Unlink { name } => [name, name],
            Self::Rename { from, to } => [from, to],
        }
    }

    /// Applies the change to `names`. Returns true if it removed or replaced a name, so that some file may now be
    /// unreferenced and can be freed.
    fn apply(&self, names: &mut NameTable, file: FileId) -> bool {
        match self {
            Self::Create { name } => names.insert(name.clone(), file).is_some(),
            Self::Rename { from, to } => {
                names.remove(from);
                names.insert(to.clone(), file).is_some()
            }
            Self::Unlink { name } => names.remove(name).is_some(),
        }
    }
}

impl Directory {
    pub(super) fn seen(&self) -> &NameTable {
        &self.seen
    }

    pub(super) fn durable(&self) -> &NameTable {
        &self.durable
    }

    #[cfg(test)]
    pub(super) fn pending(&self) -> impl Iterator<Item = &NameChange> {
        self.unsynced[self.first_pending()..]
            .iter()
            .map(|p| &p.change)
    }

    pub(super) fn is_synced(&self, name: &str) -> bool {
        self.seen.get(name) == self.synced.get(name)
    }

    /// When the kernel next writes back a change.
    pub(super) fn next_due(&self) -> Option<Instant> {
        self.unsynced.get(self.first_pending()).map(|p| p.due)
    }

    /// Makes the changes durable that are due by `now`. Returns the files that thereby replace another, each with its rename.
    pub(super) fn write_back(&mut self, now: Instant) -> Vec<(FileId, Seq)> {
        let mut replacing = Vec::new();
        let pending = &self.unsynced[self.first_pending()..];
        for p in pending.iter().take_while(|p| p.due <= now) {
            self.written_back = p.seq;
            if p.change.apply(&mut self.durable, p.file)
                && matches!(p.change, NameChange::Rename { .. })
            {
                replacing.push((p.file, p.seq));
            }
        }
        replacing
    }

    fn first_pending(&self) -> usize {
        self.unsynced
            .partition_point(|p| p.seq <= self.written_back)
    }

    /// Applies a change that an fsync has covered. Returns true if some file may now have no name left.
    fn apply_synced(&mut self, p: &PendingNameChange) -> bool {
        if p.seq > self.written_back {
            p.change.apply(&mut self.durable, p.file);
        }
        // A removal can free a file even if it changes no synced name: if the file's creation was never synced, the change was
        // the last reference to it.
        p.change.apply(&mut self.synced, p.file) || matches!(p.change, NameChange::Unlink { .. })
    }

    /// The files that are reachable by a name, either now or after a power loss.
    pub(super) fn named(&self) -> BTreeSet<FileId> {
        let pending = self.unsynced.iter().map(|p| p.file);
        let names = self.seen.values().chain(self.synced.values()).copied();
        names.chain(pending).gather()
    }

    /// Adds a name that is durable immediately, bypassing the journal.
    pub(super) fn place(&mut self, name: FileName, file: FileId) {
        self.seen.insert(name.clone(), file);
        self.synced.insert(name.clone(), file);
        self.durable.insert(name, file);
    }

    /// Removes a name and makes the removal durable immediately.
    pub(super) fn erase(&mut self, seq: Seq, name: &FileName) {
        if let Some(file) = self.seen.get(name).copied() {
            self.change(
                seq,
                Instant::ZERO,
                NameChange::Unlink { name: name.clone() },
                file,
            );
            self.settle(self.unsynced.len() - 1);
        }
    }

    pub(super) fn change(&mut self, seq: Seq, at: Instant, change: NameChange, file: FileId) {
        change.apply(&mut self.seen, file);
        let due = at + NAMES_AFTER;
        self.unsynced.push(PendingNameChange {
            seq,
            due,
            change,
            file,
        });
    }

    /// Makes every change up to `upto` durable. Returns true if some file may now have no name left, so that it can be
    /// freed.
    pub(super) fn sync(&mut self, upto: Seq) -> bool {
        let waiting = self.unsynced.partition_point(|p| p.seq <= upto);
        let mut unnamed = false;
        let later = self.unsynced.split_off(waiting);
        for p in std::mem::replace(&mut self.unsynced, later) {
            unnamed |= self.apply_synced(&p);
        }
        unnamed
    }

    /// Makes the creation of `file` durable, together with the earlier name changes that it depends on. Returns true if some
    /// file may now have no name left, so that it can be freed.
    pub(super) fn sync_creation(&mut self, file: FileId, upto: Seq) -> bool {
        let is_creation = |p: &PendingNameChange| {
            p.file == file && p.seq <= upto && matches!(p.change, NameChange::Create { .. })
        };
        let creation = self.unsynced.iter().rposition(is_creation);
        creation.is_some_and(|at| self.settle(at))
    }

    /// Simulates a power loss: a prefix of the unsynced changes survives, at least those written back.
    /// Returns the changes that were lost.
    pub(super) fn crash(&mut self, keep: Option<Unsynced>, dice: &mut Dice) -> Vec<NameChange> {
        let kept = match (keep, self.unsynced.len() as u64) {
            (Some(Unsynced::None), _) | (_, 0) => 0,
            // When a script asks for a torn write, keep all name changes too. Otherwise the torn file might vanish altogether.
            (Some(Unsynced::All | Unsynced::Torn), all) => all,
            (None, all) => dice.between(0, all),
        };
        let mut undone = Vec::new();
        for (i, p) in (0..).zip(std::mem::take(&mut self.unsynced)) {
            if i < kept || p.seq <= self.written_back {
                self.apply_synced(&p);
            } else {
                undone.push(p.change);
            }
        }
        self.seen = self.durable.clone();
        undone
    }

    /// Makes the pending change at index `at` durable out of order, together with the earlier changes that it depends on.
    /// Returns true if some file may now have no name left, so that it can be freed.
    fn settle(&mut self, at: usize) -> bool {
        let mut touched: BTreeSet<FileName> = BTreeSet::new();
        touched.extend(self.unsynced[at].change.names().map(Clone::clone));
        let mut goes = vec![false; self.unsynced.len()];
        for i in (0..=at).rev() {
            let names = self.unsynced[i].change.names();
            if names.iter().any(|name| touched.contains(*name)) {
                goes[i] = true;
                touched.extend(names.map(Clone::clone));
            }
        }
        let mut stays = Vec::new();
        let mut unnamed = false;
        for (p, goes) in std::mem::take(&mut self.unsynced).into_iter().zip(goes) {
            if goes {
                unnamed |= self.apply_synced(&p);
            } else {
                stays.push(p);
            }
        }
        self.unsynced = stays;
        unnamed
    }
}
