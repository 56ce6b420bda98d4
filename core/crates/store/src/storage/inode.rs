//! One file's content: the cached bytes, the durable bytes, and the pending changes between them.
//!
//! File names are kept in [`super::directory`]. See [`super::disk`] for the fault model.

use std::ops::Range;
use std::sync::Arc;

use rpds::QueueSync;

use super::Unsynced;
use super::content::Content;
use super::write_back::CONTENT_AFTER;
use crate::base::{Dice, Instant};

/// Identifies a file independently of its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct FileId(pub(super) u64);

/// A sequence number that orders all changes to one disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Seq(pub(super) u64);

/// A file without its name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Inode {
    /// The content that processes read.
    pub(super) seen: Content,
    /// The content that survives a power loss.
    pub(super) durable: Content,
    /// The changes that turn `durable` into `seen`, oldest first.
    pending: QueueSync<PendingFileChange>,
    /// The changes that the kernel has made durable, but that no fsync has covered. They are kept because a process cannot know
    /// that they are safe, and because the random draw of a power loss ranges over them too.
    written_back: QueueSync<PendingFileChange>,
    /// The sequence number of the newest change.
    last: Seq,
}

/// How many pending bytes survived a power loss, and how many were lost.
pub(super) struct SurvivingBytes {
    pub(super) kept: u64,
    pub(super) lost: u64,
    pub(super) torn: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct PendingFileChange {
    seq: Seq,
    /// When the kernel writes the change back.
    due: Instant,
    change: FileChange,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum FileChange {
    Write { offset: u64, bytes: Arc<[u8]> },
    SetLen(u64),
}

impl FileChange {
    fn apply(&self, content: &mut Content) {
        match self {
            Self::Write { offset, bytes } => content.write(*offset, bytes),
            Self::SetLen(len) => content.set_len(*len),
        }
    }

    /// The number of data bytes written. A write of only zeros counts as 0, because it merely extends the file.
    fn weight(&self) -> u64 {
        match self {
            Self::Write { bytes, .. } if bytes.iter().any(|b| *b != 0) => bytes.len() as u64,
            _ => 0,
        }
    }

    /// The length of a write up to its last non-zero byte. Trailing zeros are left out, because they look the same as preallocated
    /// space.
    fn told_from_zeros(&self) -> u64 {
        match self {
            Self::Write { bytes, .. } => {
                let last = bytes.iter().rposition(|b| *b != 0);
                last.map_or(0, |last| last as u64 + 1)
            }
            Self::SetLen(_) => 0,
        }
    }

    /// The number of positions at which a power loss can interrupt this change: one per byte of a write, or one for a change of
    /// length.
    fn cuts(&self) -> u64 {
        match self {
            Self::Write { bytes, .. } => bytes.len() as u64,
            Self::SetLen(_) => 1,
        }
    }

    /// What remains of this change if it is interrupted after `cuts` bytes: the start of a write, or `None` if nothing
    /// remains.
    fn prefix(&self, cuts: u64) -> Option<Self> {
        match self {
            Self::Write { offset, bytes } if cuts > 0 => Some(Self::Write {
                offset: *offset,
                bytes: bytes[..usize::try_from(cuts).ok()?].into(),
            }),
            _ => None,
        }
    }
}

impl Inode {
    pub(super) fn durable(content: Content) -> Self {
        Self {
            seen: content.clone(),
            durable: content,
            ..Self::default()
        }
    }

    pub(super) fn write(&mut self, seq: Seq, at: Instant, offset: u64, bytes: Arc<[u8]>) {
        self.change(seq, at, FileChange::Write { offset, bytes });
    }

    pub(super) fn set_len(&mut self, seq: Seq, at: Instant, len: u64) {
        self.change(seq, at, FileChange::SetLen(len));
    }

    pub(super) fn has_pending(&self) -> bool {
        !self.pending.is_empty()
    }

    pub(super) fn has_unsynced(&self) -> bool {
        self.has_pending() || !self.written_back.is_empty()
    }

    pub(super) fn has_unsynced_bytes(&self) -> bool {
        let mut unsynced = self.written_back.iter().chain(&self.pending);
        unsynced.any(|p| p.change.weight() > 0)
    }

    /// Makes the changes durable that are due by `now` or not newer than `upto`. Returns when the next one is due.
    pub(super) fn write_back(&mut self, now: Instant, upto: Seq) -> Option<Instant> {
        while let Some(next) = self.pending.peek() {
            if next.due > now && next.seq > upto {
                return Some(next.due);
            }
            next.change.apply(&mut self.durable);
            self.written_back.enqueue_mut(next.clone());
            self.pending.dequeue_mut();
        }
        None
    }

    pub(super) fn pending_bytes(&self) -> u64 {
        self.pending.iter().map(|p| p.change.weight()).sum()
    }

    /// Makes all changes up to `upto` durable. If no change stays pending, `durable` becomes a cheap clone of `seen`.
    pub(super) fn sync(&mut self, upto: Seq) {
        while self.written_back.peek().is_some_and(|p| p.seq <= upto) {
            self.written_back.dequeue_mut();
        }
        if self.last <= upto {
            self.durable = self.seen.clone();
            self.pending = QueueSync::new_sync();
            return;
        }
        while let Some(next) = self.pending.peek().filter(|p| p.seq <= upto) {
            next.change.apply(&mut self.durable);
            self.pending.dequeue_mut();
        }
    }

    /// Simulates a power loss: a prefix of the pending changes becomes durable and the rest is lost. Nothing survives
    /// with probability 1/4, everything with probability 1/4, and otherwise the cut is at a random byte. If `keep` is
    /// given, it decides instead of the RNG. What the kernel has written back survives in any case.
    pub(super) fn crash(&mut self, keep: Option<Unsynced>, dice: &mut Dice) -> SurvivingBytes {
        let all: u64 = self.pending.iter().map(|p| p.change.cuts()).sum();
        let written_back = std::mem::take(&mut self.written_back);
        let safe: u64 = written_back.iter().map(|p| p.change.cuts()).sum();
        let mut left = match keep {
            Some(Unsynced::None) => 0,
            Some(Unsynced::All) => all,
            Some(Unsynced::Torn) => self.middle_of_last_write(),
            None => match dice.below(4) {
                0 => 0,
                1 => all,
                _ => dice.between(0, safe + all).saturating_sub(safe),
            },
        };
        let total = self.pending_bytes();
        let (mut kept, mut torn) = (0, false);
        for PendingFileChange { change, .. } in &self.pending {
            if left >= change.cuts() {
                left -= change.cuts();
                kept += change.weight();
                change.apply(&mut self.durable);
                continue;
            }
            if let Some(part) = change.prefix(left) {
                kept += part.told_from_zeros();
                torn = true;
                part.apply(&mut self.durable);
            }
            break;
        }
        self.pending = QueueSync::new_sync();
        self.seen = self.durable.clone();
        SurvivingBytes {
            kept,
            lost: total.saturating_sub(kept),
            torn,
        }
    }

    /// How much survives if a power loss tears the last pending write in half: all earlier pending changes plus half of that
    /// write, measured as in `cuts`. Returns 0, so that nothing survives, if no write is long enough to be torn.
    fn middle_of_last_write(&self) -> u64 {
        let (mut before, mut middle) = (0, 0);
        for PendingFileChange { change, .. } in &self.pending {
            if change.cuts() > 1 {
                middle = before + change.cuts() / 2;
            }
            before += change.cuts();
        }
        middle
    }

    /// Applies `f` to a byte range in the durable content, the cached content and the pending writes.
    pub(super) fn alter(&mut self, range: Range<u64>, f: impl Fn(u8) -> u8 + Copy) {
        alter_content(&mut self.durable, &range, f);
        alter_content(&mut self.seen, &range, f);
        let mut altered = QueueSync::new_sync();
        for PendingFileChange { seq, due, change } in &self.pending {
            let change = match change {
                FileChange::Write { offset, bytes } => FileChange::Write {
                    offset: *offset,
                    bytes: alter_bytes(*offset, bytes, &range, f),
                },
                FileChange::SetLen(len) => FileChange::SetLen(*len),
            };
            altered.enqueue_mut(PendingFileChange {
                seq: *seq,
                due: *due,
                change,
            });
        }
        self.pending = altered;
    }

    fn change(&mut self, seq: Seq, at: Instant, change: FileChange) {
        change.apply(&mut self.seen);
        self.last = seq;
        let due = at + CONTENT_AFTER;
        self.pending
            .enqueue_mut(PendingFileChange { seq, due, change });
    }
}

fn alter_content(content: &mut Content, range: &Range<u64>, f: impl Fn(u8) -> u8) {
    let bytes: Vec<u8> = content.read(range.clone()).into_iter().map(f).collect();
    content.write(range.start, &bytes);
}

fn alter_bytes(
    offset: u64,
    bytes: &Arc<[u8]>,
    range: &Range<u64>,
    f: impl Fn(u8) -> u8,
) -> Arc<[u8]> {
    let positions = offset..;
    let altered =
        bytes.iter().zip(positions).map(
            |(byte, at)| {
                if range.contains(&at) { f(*byte) } else { *byte }
            },
        );
    altered.collect()
}
