//! Fits the UI's table of logs, which has a row per server and a column per transaction, into the width of the browser window.
//!
//! The newest columns are kept, and the older ones are collapsed into a single cell per server on the left. That cell shows the
//! least advanced state of any write in it.

use std::ops::Range;

use super::frame::{Cell, CellState, Columns, Fold, InLog, ServerRow, Zx};
use zablab_store::base::ServerId;

/// The columns of the table of logs that fit on screen, and the ranges that are collapsed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    /// The older columns, collapsed into one cell at the left.
    pub fold: Option<Fold>,
    /// The zxids of the columns that are shown on their own.
    pub columns: Vec<Zx>,
    /// The newer columns, collapsed into one cell at the right while the user has scrolled back.
    pub later: Option<Fold>,
    /// The indexes in `columns` of the writes that are not decided yet.
    pub open: Vec<usize>,
    /// The indexes in `columns` of the writes that were confirmed and then lost.
    pub lost: Vec<usize>,
    /// The subset of `lost` that a restore discarded on purpose.
    pub given_up: Vec<usize>,
    /// The index in `columns` of the highlighted one.
    pub lens: Option<usize>,
    /// One bracket per epoch, drawn over that epoch's columns, from left to right.
    pub epochs: Vec<Bracket>,
    /// An epoch that has begun but has no transaction yet. It is shown at the right end.
    pub next_epoch: Option<i64>,
    skip: usize,
    older: bool,
}

/// How far a prefix of the history, such as a snapshot or a backup, extends across the columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    /// The prefix ends before the first column.
    Nothing,
    /// The prefix ends inside the collapsed older columns. The number is how much of them it covers, in thousandths.
    Fold(u32),
    /// The prefix includes all columns up to and including the one with this index.
    Column(usize),
}

/// The bracket over the columns of one epoch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bracket {
    pub epoch: i64,
    pub columns: Range<usize>,
    /// The leader of the epoch, if known.
    pub leader: Option<ServerId>,
}

impl Strip {
    /// Keeps the newest columns that fit into a width of `slots` columns. A collapsed range is two columns wide.
    pub fn fit(columns: &Columns, slots: usize) -> Self {
        let all = columns.shown.len();
        let slots = slots.saturating_sub(if columns.later.is_some() { 2 } else { 0 });
        let room = if columns.fold.is_none() && all <= slots {
            slots
        } else {
            slots.saturating_sub(2)
        };
        let skip = all.saturating_sub(room);
        let shown = columns.shown[skip..].to_vec();
        let left = |all: &[usize]| all.iter().filter_map(|at| at.checked_sub(skip)).collect();
        Self {
            fold: joined(columns.fold, &columns.shown[..skip]),
            later: columns.later,
            open: left(&columns.open),
            lost: left(&columns.lost),
            given_up: left(&columns.given_up),
            lens: columns.lens.and_then(|lens| lens.checked_sub(skip)),
            epochs: brackets(&shown, &columns.leaders),
            next_epoch: columns.next_epoch,
            columns: shown,
            skip,
            older: columns.fold.is_some(),
        }
    }

    /// The cells of a server's row without the collapsed older ones. The first cell belongs to the first of `self.columns`.
    pub fn cells<'a>(&self, row: &'a ServerRow) -> &'a [Cell] {
        row.cells.get(self.skip..).unwrap_or_default()
    }

    /// Where the range from the first write up to `zx` ends among the columns.
    pub fn reach(&self, zx: Zx) -> Reach {
        let covered = self.columns.partition_point(|column| *column <= zx);
        match (covered.checked_sub(1), self.fold) {
            (Some(at), _) => Reach::Column(at),
            (None, Some(fold)) if zx >= fold.last => Reach::Fold(1_000),
            (None, Some(fold)) if zx >= fold.first => Reach::Fold(part(fold, zx)),
            (None, _) => Reach::Nothing,
        }
    }

    /// The single cell that stands for all the collapsed older writes in a server's row.
    pub fn fold_of(&self, row: &ServerRow) -> Cell {
        let hidden = row.cells.iter().take(self.skip).copied();
        match hidden.reduce(weaker) {
            Some(cell) if self.older => weaker(row.fold, cell),
            Some(cell) => cell,
            None => row.fold,
        }
    }
}

/// A split of a server's cell for the collapsed older writes. The server has the writes up to `last` in a safer state (for
/// example committed and fsynced) than the rest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CellSplit {
    pub last: Zx,
    /// The server's cell for the writes up to `last`.
    pub cell: Cell,
    /// The server's cell for the writes after `last`, which it lacks or has in a less safe state.
    pub rest: Cell,
}

impl Strip {
    /// Splits a server's cell for the collapsed older writes in two, if the server does not have them all in the same state.
    pub fn part(&self, columns: &Columns, row: &ServerRow) -> Option<CellSplit> {
        let all = self.fold_of(row);
        if !all.state.is_held() {
            return self.held_part(columns, row, all);
        }
        let safe = |cell: &Cell| {
            let whole = !matches!(cell.record, InLog::Damaged(_));
            whole && cell.durable && cell.state >= CellState::Committed
        };
        if safe(&all) {
            return None;
        }
        let older = columns.fold.map(|fold| (fold.last, row.fold));
        let hidden = columns.shown.iter().copied().zip(row.cells.iter().copied());
        let range = older.into_iter().chain(hidden.take(self.skip));
        let (last, cell) = range
            .take_while(|(_, cell)| safe(cell))
            .reduce(|(_, least), (last, cell)| (last, weaker(least, cell)))?;
        let cell = Cell {
            told: false,
            ..cell
        };
        Some(CellSplit {
            last,
            cell,
            rest: all,
        })
    }

    fn held_part(&self, columns: &Columns, row: &ServerRow, all: Cell) -> Option<CellSplit> {
        let hidden = columns.shown.iter().zip(&row.cells).take(self.skip);
        let last = hidden.rev().find(|(_, cell)| cell.state.is_held());
        let last = last.map(|(zx, cell)| {
            let mut part = *cell;
            part.told = false;
            if matches!(all.record, InLog::Damaged(_)) {
                part.record = all.record;
            }
            (*zx, part)
        });
        let older = |at: &Zx| columns.shown.first().is_none_or(|first| at < first);
        let state = match row.power.has_memory() {
            true => CellState::Applied,
            false => CellState::Committed,
        };
        let part = Cell {
            state,
            durable: true,
            ..row.fold
        };
        let last = last.or_else(|| Some((row.reaches.filter(older)?, part)));
        let (last, cell) =
            last.filter(|(at, _)| self.fold.is_some_and(|fold| *at >= fold.first))?;
        Some(CellSplit {
            last,
            cell,
            rest: Cell::default(),
        })
    }
}

/// How much of the collapsed range lies at or before `zx`, in thousandths. If the range spans several epochs, this is 500.
fn part(fold: Fold, zx: Zx) -> u32 {
    if fold.first.epoch != fold.last.epoch {
        return 500;
    }
    let held = u64::from(zx.counter - fold.first.counter) + 1;
    u32::try_from(held * 1_000 / fold.count.max(1)).map_or(1_000, |part| part.min(1_000))
}

fn weaker(a: Cell, b: Cell) -> Cell {
    Cell {
        state: a.state.min(b.state),
        durable: a.durable && b.durable,
        told: false,
        record: match (a.record, b.record) {
            (damaged @ InLog::Damaged(_), _) | (_, damaged @ InLog::Damaged(_)) => damaged,
            (a, b) => a.min(b),
        },
        ..Cell::default()
    }
}

fn joined(fold: Option<Fold>, hidden: &[Zx]) -> Option<Fold> {
    let (Some(first), Some(last)) = (hidden.first(), hidden.last()) else {
        return fold;
    };
    Some(Fold {
        first: fold.map_or(*first, |f| f.first),
        last: *last,
        count: fold.map_or(0, |f| f.count) + hidden.len() as u64,
    })
}

fn brackets(columns: &[Zx], leaders: &[(i64, ServerId)]) -> Vec<Bracket> {
    let mut brackets: Vec<Bracket> = Vec::new();
    for (at, zx) in columns.iter().enumerate() {
        match brackets.last_mut() {
            Some(last) if last.epoch == zx.epoch => last.columns.end = at + 1,
            _ => brackets.push(Bracket {
                epoch: zx.epoch,
                columns: at..at + 1,
                leader: leaders
                    .iter()
                    .find(|(epoch, _)| *epoch == zx.epoch)
                    .map(|(_, leader)| *leader),
            }),
        }
    }
    brackets
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::panels::full_view::frame::{CellState, InLog};

    fn columns(counters: Range<u32>) -> Columns {
        let shown: Vec<Zx> = counters
            .map(|counter| Zx {
                epoch: i64::from(counter / 5),
                counter,
            })
            .collect();
        Columns {
            lens: shown.len().checked_sub(1),
            shown,
            leaders: vec![(1, ServerId(3))],
            ..Columns::default()
        }
    }

    #[test]
    fn everything_is_shown_when_it_fits() {
        let strip = Strip::fit(&columns(1..8), 8);
        assert_eq!(
            (strip.fold, strip.columns.len(), strip.lens),
            (None, 7, Some(6))
        );
        let leaders: Vec<_> = strip
            .epochs
            .iter()
            .map(|b| (b.columns.clone(), b.leader))
            .collect();
        assert_eq!(leaders, [(0..4, None), (4..7, Some(ServerId(3)))]);
    }

    #[test]
    fn the_oldest_columns_fold_when_there_is_no_room() {
        let strip = Strip::fit(&columns(1..8), 6);
        let fold = strip.fold.expect("three columns are hidden");
        assert_eq!(
            (fold.first.counter, fold.last.counter, fold.count),
            (1, 3, 3)
        );
        assert_eq!((strip.columns.len(), strip.lens), (4, Some(3)));
    }

    #[test]
    fn a_lens_that_does_not_fit_is_not_shown_elsewhere() {
        let mut columns = columns(1..8);
        columns.lens = Some(0);
        assert_eq!(Strip::fit(&columns, 6).lens, None);
    }

    #[test]
    fn a_folded_range_is_as_safe_as_its_weakest_part() {
        let strip = Strip::fit(&columns(1..8), 6);
        let cell = |state| Cell {
            state,
            durable: true,
            told: true,
            record: InLog::Whole,
            ..Cell::default()
        };
        let row = |states: [CellState; 3]| {
            let mut row = ServerRow::follower(ServerId(1));
            row.cells = states.map(cell).to_vec();
            row
        };
        use CellState::{Applied, Durable, Missing};
        let states = [
            row([Applied, Applied, Applied]),
            row([Applied, Durable, Applied]),
            row([Applied, Applied, Missing]),
        ]
        .map(|row| strip.fold_of(&row).state);
        assert_eq!(states, [Applied, Durable, Missing]);
    }

    #[test]
    fn a_bracket_ends_where_its_transaction_stands() {
        let strip = Strip::fit(&columns(1..8), 6);
        let zx = |counter: u32| Zx {
            epoch: i64::from(counter / 5),
            counter,
        };
        let reach = [0, 3, 4, 6, 99].map(|counter| strip.reach(zx(counter)));
        let (nothing, fold) = (Reach::Nothing, Reach::Fold(1_000));
        let column = Reach::Column;
        assert_eq!(reach, [nothing, fold, column(0), column(2), column(3)]);
    }

    #[test]
    fn newer_columns_take_their_room_at_the_right() {
        let mut columns = columns(1..8);
        columns.later = Some(Fold {
            first: Zx::default(),
            last: Zx::default(),
            count: 9,
        });
        let strip = Strip::fit(&columns, 8);
        assert_eq!((strip.columns.len(), strip.later), (4, columns.later));
    }
}
