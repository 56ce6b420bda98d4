//! A disk's directory: the visible file names, the durable ones, and the pending changes between them.
//!
//! See [`super::disk`] for the fault model. Each disk keeps one journal of name changes, and a power loss keeps a prefix of it.
//! Syncing a file makes its creation durable out of journal order, together with the earlier changes that the creation depends
//! on. This reordering is safe, because the earlier entries that stay pending involve only other names.

use std::collections::{BTreeMap, BTreeSet};

use super::Unsynced;
use super::inode::{FileId, Seq};
use super::op::FileName;
use crate::base::{Dice, Gather};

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

type NameTable = BTreeMap<FileName, FileId>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Directory {
    seen: NameTable,
    durable: NameTable,
    pending: Vec<PendingNameChange>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct PendingNameChange {
    seq: Seq,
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

    pub(super) fn pending(&self) -> impl Iterator<Item = &NameChange> {
        self.pending.iter().map(|p| &p.change)
    }

    /// The files that are reachable by a name, either now or after a power loss.
    pub(super) fn named(&self) -> BTreeSet<FileId> {
        let pending = self.pending.iter().map(|p| p.file);
        let names = self.seen.values().chain(self.durable.values()).copied();
        names.chain(pending).gather()
    }

    /// Adds a name that is durable immediately, bypassing the journal.
    pub(super) fn place(&mut self, name: FileName, file: FileId) {
        self.seen.insert(name.clone(), file);
        self.durable.insert(name, file);
    }

    /// Removes a name and makes the removal durable immediately.
    pub(super) fn erase(&mut self, seq: Seq, name: &FileName) {
        if let Some(file) = self.seen.get(name).copied() {
            self.change(seq, NameChange::Unlink { name: name.clone() }, file);
            self.settle(self.pending.len() - 1);
        }
    }

    pub(super) fn change(&mut self, seq: Seq, change: NameChange, file: FileId) {
        change.apply(&mut self.seen, file);
        self.pending.push(PendingNameChange { seq, change, file });
    }

    /// Makes every change up to `upto` durable. Returns true if some file may now have no name left, so that it can be
    /// freed.
    pub(super) fn sync(&mut self, upto: Seq) -> bool {
        let waiting = self.pending.partition_point(|p| p.seq <= upto);
        let mut unnamed = false;
        for p in self.pending.drain(..waiting) {
            // A removal can free a file even if it changes no durable name: if the file's creation never became durable, the
            // pending change was the last reference to it.
            unnamed |= matches!(p.change, NameChange::Unlink { .. });
            unnamed |= p.change.apply(&mut self.durable, p.file);
        }
        unnamed
    }

    /// Makes the creation of `file` durable, together with the earlier name changes that it depends on. Returns true if some
    /// file may now have no name left, so that it can be freed.
    pub(super) fn sync_creation(&mut self, file: FileId, upto: Seq) -> bool {
        let is_creation = |p: &PendingNameChange| {
            p.file == file && p.seq <= upto && matches!(p.change, NameChange::Create { .. })
        };
        let creation = self.pending.iter().rposition(is_creation);
        creation.is_some_and(|at| self.settle(at))
    }

    /// Simulates a power loss: a prefix of the pending changes survives. Returns the changes that were lost.
    pub(super) fn crash(&mut self, keep: Option<Unsynced>, dice: &mut Dice) -> Vec<NameChange> {
        let kept = match (keep, self.pending.len() as u64) {
            (Some(Unsynced::None), _) | (_, 0) => 0,
            // When a script asks for a torn write, keep all name changes too. Otherwise the torn file might vanish altogether.
            (Some(Unsynced::All | Unsynced::Torn), all) => all,
            (None, all) => dice.between(0, all),
        };
        let mut undone = Vec::new();
        for (i, p) in (0..).zip(std::mem::take(&mut self.pending)) {
            if i < kept {
                p.change.apply(&mut self.durable, p.file);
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
        touched.extend(self.pending[at].change.names().map(Clone::clone));
        let mut goes = vec![false; self.pending.len()];
        for i in (0..=at).rev() {
            let names = self.pending[i].change.names();
            if names.iter().any(|name| touched.contains(*name)) {
                goes[i] = true;
                touched.extend(names.map(Clone::clone));
            }
        }
        let mut stays = Vec::new();
        let mut unnamed = false;
        for (p, goes) in std::mem::take(&mut self.pending).into_iter().zip(goes) {
            if goes {
                unnamed |= matches!(p.change, NameChange::Unlink { .. });
                unnamed |= p.change.apply(&mut self.durable, p.file);
            } else {
                stays.push(p);
            }
        }
        self.pending = stays;
        unnamed
    }
}
