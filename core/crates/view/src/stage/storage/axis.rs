//! The axis that the log, the snapshots and the backups share. It keeps order, not proportion.
//!
//! Every zxid that the picture knows gets a rank: its place from the left, counted from 0. Segments
//! say what is at each rank, and cells divide the ranks into the boxes that are drawn.

use std::ops::Range;

use super::subject::Subject;
use crate::facts::servers::disk::LogFacts;
use crate::facts::servers::log_index::RecordRun;
use crate::facts::servers::ranges::ZxidRanges;
use crate::stage::facts::state::RecordLook;
use zablab_store::base::Order;
use zablab_store::model::Zxid;

/// The greatest width of a record, and the least at which it has a box for its number.
const RECORD: (f32, f32) = (172.0, 36.0);

/// Consecutive zxids of one kind.
#[derive(Clone, Debug)]
pub(super) struct Segment {
    pub(super) first: Zxid,
    pub(super) last: Zxid,
    pub(super) rank: u64,
    pub(super) kind: SegmentKind,
    /// The index of its file in [`Axis::logs`].
    pub(super) log: Option<usize>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum SegmentKind {
    Stored(RecordRun),
    /// The server is appending the record in the step in which it fails.
    Appending,
    Lost(RecordLook),
    /// The records of a deleted file.
    Deleted,
    /// Writes that existed, but that this disk has no log of.
    Missing,
    /// The place of a file without records.
    EmptyFile,
}

#[derive(Clone, Debug)]
pub(super) struct Cell {
    pub(super) ranks: Range<u64>,
    pub(super) x: f32,
    pub(super) width: f32,
}

pub(super) struct Axis<'a> {
    /// The log files from left to right, each with whether it has been deleted.
    pub(super) logs: Vec<(&'a LogFacts, bool)>,
    pub(super) segments: Vec<Segment>,
    pub(super) cells: Vec<Cell>,
    pub(super) left: f32,
}

/// What decides how the ranks are divided.
pub(super) struct CellWishes {
    pub(super) span: Range<f32>,
    /// How many ranks to keep room for, so that later records move nothing.
    pub(super) reserved: u64,
    /// The records that should show their values, most important first, each with its width.
    pub(super) values: Vec<(u64, f32)>,
    /// The ranks before which a stack should end, most important first.
    pub(super) breaks: Vec<u64>,
    /// The least width of a stack.
    pub(super) stack: f32,
}

impl Segment {
    pub(super) const fn end(&self) -> u64 {
        self.rank + self.last.0.abs_diff(self.first.0) + 1
    }

    pub(super) const fn zxid_at(&self, rank: u64) -> Zxid {
        Zxid(self.first.0 + (rank - self.rank) as i64)
    }

    /// Its zxids within these ranks, which must overlap it.
    pub(super) fn zxids_in(&self, ranks: &Range<u64>) -> (Zxid, Zxid) {
        (
            self.zxid_at(ranks.start.max(self.rank)),
            self.zxid_at(ranks.end.min(self.end()) - 1),
        )
    }

    pub(super) fn is_damaged(&self) -> bool {
        matches!(&self.kind, SegmentKind::Stored(run) if run.damage.is_some())
    }
}

impl<'a> Axis<'a> {
    /// The segments of a picture, which has no cells yet.
    pub(super) fn of(subject: &Subject<'a>) -> Self {
        let deleted = subject.past.deleted_logs.iter().map(|it| (it, true));
        let mut logs =
            Vec::from_iter(deleted.chain(subject.disk.logs.iter().map(|it| (it, false))));
        logs.order_by_key(|(it, _)| it.zxid);
        let mut axis = Self {
            logs,
            segments: Vec::new(),
            cells: Vec::new(),
            left: 0.0,
        };
        let mut drawn = ZxidRanges::default();
        for (nth, (log, is_deleted)) in axis.logs.iter().enumerate() {
            let mut add = |(first, last), kind| {
                axis.segments.push(Segment {
                    first,
                    last,
                    rank: 0,
                    kind,
                    log: Some(nth),
                });
            };
            for run in &log.runs {
                drawn.add((run.first, run.last));
                match is_deleted {
                    true => add((run.first, run.last), SegmentKind::Deleted),
                    false => add((run.first, run.last), SegmentKind::Stored(run.clone())),
                }
            }
            if log.runs.is_empty() {
                add((log.zxid, log.zxid), SegmentKind::EmptyFile);
            }
        }
        let records = subject.server.records.iter();
        let appending = records.filter(|it| it.look == RecordLook::Volatile && !it.is_queued);
        let appending = appending.map(|it| ((it.zxid, it.zxid), SegmentKind::Appending));
        let lost = subject
            .past
            .lost
            .iter()
            .map(|it| (it.zxids, SegmentKind::Lost(it.look)));
        let known = known_zxids(subject);
        let missing = known.all().iter().map(|it| (*it, SegmentKind::Missing));
        for (zxids, kind) in appending.chain(lost).chain(missing) {
            for part in ZxidRanges::of(zxids).without(&drawn).all() {
                axis.insert(*part, kind.clone());
                drawn.add(*part);
            }
        }
        let mut rank = 0;
        for segment in &mut axis.segments {
            segment.rank = rank;
            rank = segment.end();
        }
        axis
    }

    fn insert(&mut self, (first, last): (Zxid, Zxid), kind: SegmentKind) {
        let all = &mut self.segments;
        let at = all
            .iter()
            .rposition(|it| it.first <= first)
            .map_or(0, |it| it + 1);
        let before = at.checked_sub(1).and_then(|it| all[it].log);
        let after = all.get(at).and_then(|it| it.log);
        // A file's frame is not interrupted, and a new record belongs to the open file.
        let log = before.filter(|_| before == after || kind == SegmentKind::Appending);
        all.insert(
            at,
            Segment {
                first,
                last,
                rank: 0,
                kind,
                log,
            },
        );
    }

    pub(super) fn len(&self) -> u64 {
        self.segments.last().map_or(0, Segment::end)
    }

    pub(super) fn segments_in(&self, ranks: &Range<u64>) -> &[Segment] {
        let from = &self.segments[self.segments.partition_point(|it| it.end() <= ranks.start)..];
        &from[..from.partition_point(|it| it.rank < ranks.end)]
    }

    /// If a torn record was logged again, this is the rank of the whole one.
    pub(super) fn rank_of(&self, zxid: Zxid) -> Option<u64> {
        let mut records = self
            .segments
            .iter()
            .filter(|it| it.kind != SegmentKind::EmptyFile);
        let own = records.rfind(|it| (it.first..=it.last).contains(&zxid))?;
        Some(own.rank + zxid.0.abs_diff(own.first.0))
    }

    /// The rank that follows the history up to a zxid. That need not be the zxid of a record.
    pub(super) fn rank_after(&self, zxid: Zxid) -> u64 {
        let is_history = |it: &&Segment| {
            it.last < zxid && !matches!(it.kind, SegmentKind::Lost(_) | SegmentKind::EmptyFile)
        };
        let earlier = || {
            self.segments
                .iter()
                .rfind(is_history)
                .map_or(0, Segment::end)
        };
        self.rank_of(zxid).map_or_else(earlier, |it| it + 1)
    }

    /// The left edge of a rank. In a stack, that is proportional.
    pub(super) fn x_of(&self, rank: u64) -> f32 {
        let Some(cell) = self.cells.iter().rfind(|it| it.ranks.start <= rank) else {
            return self.left;
        };
        let Range { start, end } = cell.ranks;
        cell.x + cell.width * ((rank.min(end) - start) as f32 / (end - start) as f32)
    }

    pub(super) fn x_after(&self, zxid: Zxid) -> f32 {
        self.x_of(self.rank_after(zxid))
    }

    pub(super) fn span_of(&self, zxid: Zxid) -> Option<Range<f32>> {
        self.rank_of(zxid)
            .map(|it| self.x_of(it)..self.x_of(it + 1))
    }

    /// Divides the ranks into cells.
    pub(super) fn divide(&mut self, wishes: &CellWishes) {
        self.left = wishes.span.start;
        let cells = self
            .one_cell_each(wishes)
            .unwrap_or_else(|| self.stacked(wishes));
        let mut x = self.left;
        for (ranks, width) in cells {
            self.cells.push(Cell { ranks, x, width });
            x += width;
        }
    }

    /// Gives all records the same width, except for the few whose values need more.
    fn one_cell_each(&self, wishes: &CellWishes) -> Option<Vec<(Range<u64>, f32)>> {
        let room = wishes.span.end - wishes.span.start;
        let count = self.len().max(wishes.reserved).max(1) as f32;
        let even = (room / count).min(RECORD.0);
        let wide = Vec::from_iter(wishes.values.iter().take(3).filter(|it| it.1 > even));
        let rest = room - wide.iter().map(|it| it.1).sum::<f32>();
        let unit = even.min(rest / (count - wide.len() as f32).max(1.0));
        if unit < RECORD.1 {
            return None;
        }
        let width = |rank| wide.iter().find(|it| it.0 == rank).map_or(unit, |it| it.1);
        let mut cells = Vec::new();
        for segment in &self.segments {
            let ranks = segment.rank..segment.end();
            match segment.kind {
                SegmentKind::Missing => cells.push((ranks.clone(), ranks.map(width).sum())),
                _ => cells.extend(ranks.map(|it| (it..it + 1, width(it)))),
            }
        }
        Some(cells)
    }

    /// Begins with one stack, and splits it in the order of importance while there is room.
    fn stacked(&self, wishes: &CellWishes) -> Vec<(Range<u64>, f32)> {
        const TRIES: usize = 60;
        let room = wishes.span.end - wishes.span.start;
        let least = |ranks: &Range<u64>| match wishes.values.iter().find(|it| it.0 == ranks.start) {
            _ if ranks.end - ranks.start > 1 => wishes.stack,
            Some((_, width)) => *width,
            None => (wishes.stack * 0.7).max(RECORD.1),
        };
        let cells = |cuts: &[u64]| {
            let ranks = cuts.array_windows().map(|&[start, end]| start..end);
            Vec::from_iter(ranks.map(|it| (it.clone(), least(&it))))
        };
        let total = |cells: &[(Range<u64>, f32)]| cells.iter().map(|it| it.1).sum::<f32>();
        let singles = || wishes.values.iter().map(|it| [it.0, it.0 + 1]);
        let newest = self.segments.iter().rev();
        let is_gap = |it: &Segment| it.kind == SegmentKind::Missing && it.rank > 0;
        let damaged = newest.clone().filter(|it| it.is_damaged() || is_gap(it));
        let splits = singles()
            .take(1)
            .chain(damaged.take(2).map(|it| [it.rank, it.end()]))
            .chain(singles().take(3))
            .chain(wishes.breaks.iter().take(1).map(|it| [*it; 2]))
            .chain(newest.take(TRIES).map(|it| [it.rank; 2]))
            .chain(wishes.breaks.iter().map(|it| [*it; 2]))
            .map(|it| (it, 0.0))
            // The names of the files matter more than further values.
            .chain(singles().map(|it| (it, wishes.stack / 2.0)));
        let mut cuts = vec![0, self.len()];
        cuts.dedup();
        let is_stack = |ranks: &Range<u64>| ranks.end - ranks.start > 1;
        let stacks =
            |cells: &[(Range<u64>, f32)]| cells.iter().filter(|it| is_stack(&it.0)).count() as f32;
        for (split, spare) in splits {
            let mut more = [&cuts[..], &split].concat();
            more.order();
            more.dedup();
            let cells = cells(&more);
            if total(&cells) + spare * stacks(&cells) <= room {
                cuts = more;
            }
        }
        // The stacks get what is left, since their labels and their files' names can be long.
        let mut cells = cells(&cuts);
        let spare = (room - total(&cells)) / stacks(&cells).max(1.0);
        cells
            .iter_mut()
            .filter(|it| is_stack(&it.0))
            .for_each(|it| it.1 += spare);
        cells
    }
}

/// The zxids that the files and the backups prove to have existed. Counters have no holes, so a
/// zxid proves all earlier ones of its epoch.
fn known_zxids(subject: &Subject<'_>) -> ZxidRanges {
    let snapshots = subject
        .disk
        .snapshots
        .iter()
        .chain(&subject.past.deleted_snapshots);
    let backups = subject.scene.state.vault.backups.iter();
    let in_backups = backups
        .clone()
        .flat_map(|it| it.contents.zxids.all())
        .map(|it| it.1);
    let ends = snapshots
        .flat_map(|it| [it.zxid, it.fuzzy_to.unwrap_or_default()])
        .chain(subject.disk.runs().map(|(_, it)| it.last))
        .chain(backups.flat_map(|it| [it.aim(), it.contents.snapshot_end]))
        .chain(in_backups);
    let mut known = ZxidRanges::default();
    for end in ends.filter(|it| it.counter() > 0 && *it > Zxid::ZERO) {
        known.add((Zxid::new(end.epoch(), 1), end));
    }
    known
}
