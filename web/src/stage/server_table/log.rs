//! Draws the servers' logs in the server table: one column per zxid, the same in every row.
//!
//! ```text
//!        ‹ 1–60    ┌ epoch e1, led by S1 ─────┐          a bracket for each epoch
//!                   61    62    63    64   ▐65▌          zxid counters; a quorum bar if the write is undecided
//!   S1  [ 1–60 ]   [61]  [62]  [63]  [64]  ▐65▌          one server's entries, each a button
//!       └ snapshot e1·62 ──┘▨▨                           what a snapshot holds
//! ```
//! Older columns are collapsed into one cell at the left, the *fold*. Clicking it shows them and collapses the newer ones.
//! All cells form one tab stop, in which the arrow keys move from cell to cell. The *lens* is the highlight on the column
//! of an undecided write.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::{Action, ServerId};
use zablab_view::frame::{Cell, CellState, Fold, Frame, InLog, ServerRow, Zx};
use zablab_view::strip::{Bracket, CellSplit, Strip};
use zablab_view::{Lang, Target};

use super::cell::{self, CellBox};
use super::roving::use_roving;
use super::spot::HighlightedTargets;
use super::{TableMetrics, cover, quorum, words as say};
use crate::base::words;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::percent::percent;

#[derive(Properties)]
pub(super) struct Props {
    pub(super) frame: Arc<Frame>,
    pub(super) strip: Rc<Strip>,
    pub(super) metrics: TableMetrics,
    pub(super) spot: HighlightedTargets,
}

/// Compares only what the log columns draw, so that other changes in the frame cause no render.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        let drawn = |row: &ServerRow| {
            let up = row.power.has_memory();
            (row.id, up, row.fold, row.reaches, row.disk.file.is_some())
        };
        let same = |(a, b): (&ServerRow, &ServerRow)| {
            drawn(a) == drawn(b) && a.cells == b.cells && a.spans == b.spans
        };
        let key = |props: &Self| (props.metrics, props.rows().len());
        key(self) == key(other)
            && self.frame.deciders == other.frame.deciders
            && self.strip == other.strip
            && self.spot == other.spot
            && self.rows().iter().zip(other.rows()).all(same)
    }
}

impl Props {
    fn rows(&self) -> &[ServerRow] {
        &self.frame.servers
    }

    /// Whether a column's write is crossed out as lost. Losses are hidden while the reader is being asked a question.
    fn is_lost(&self, at: usize, context: &PageContext) -> bool {
        !context.asks && self.strip.lost.contains(&at) && !self.is_given_up(at, context)
    }

    fn is_given_up(&self, at: usize, context: &PageContext) -> bool {
        !context.asks && self.strip.given_up.contains(&at)
    }

    /// The left edge and the width of the lens, which is the highlight on the column of the undecided write.
    fn lens(&self) -> Option<(u32, u32)> {
        let (m, at) = (self.metrics, self.strip.lens?);
        Some((m.middle(&self.strip, at) - m.pitch / 2, m.pitch))
    }
}

/// The header of the log columns: the epoch brackets, the zxid counters, and the top of the undecided write's highlight.
#[component]
pub(super) fn LogHead(props: &Props) -> Html {
    let context = use_page_context();
    let Props { strip, metrics, .. } = props;
    let folds = usize::from(strip.fold.is_some()) + usize::from(strip.later.is_some());
    let roving = use_roving(strip.columns.len() + folds, turn(&context, strip));
    let lens = props.lens();
    let all = strip.columns.len() + usize::from(strip.fold.is_some());
    let first = usize::from(strip.fold.is_some());
    html! {
        <div
            class={classes!("lh", metrics.pitch_class())}
            ref={roving.node.clone()}
            onkeydown={roving.onkeydown()}
            onfocusin={roving.onfocusin()}
        >
            <svg
                class="lhead"
                width={(metrics.log_width() + 4).to_string()}
                height="44"
                aria-hidden="true"
            >
                if let Some((x, w)) = lens {
                    <rect class="lens" x={x.to_string()} y="18" width={w.to_string()} height="26" />
                }
                { for strip.epochs.iter().map(|b| bracket(b, strip, *metrics, context.lang)) }
                { next_epoch(strip, *metrics) }
                if let Some((x, w)) = lens {
                    <path class="lensl" fill="none" d={format!("M{x} 44V18.5H{}V44", x + w)} />
                }
            </svg>
            <div class="lhs">
                if let Some(fold) = strip.fold {
                    { fold_head(&context, fold, -2, roving.stop(0, all)) }
                }
                { for strip.columns.iter().enumerate().map(|(at, zx)| column_head(&context, props, at, *zx, roving.stop(at + first, all))) }
                if let Some(later) = strip.later {
                    { fold_head(&context, later, 2, roving.stop(all, all + 1)) }
                }
            </div>
        </div>
    }
}

/// A callback that scrolls the log columns: -1 or 1 by one column, -2 or 2 by about a page, and 0 back to the newest.
/// Negative values go to older columns.
fn turn(context: &PageContext, strip: &Strip) -> Callback<i32> {
    let half = (strip.columns.len() as i32 / 2).max(1);
    context.act.reform(move |to: i32| {
        Action::Columns(match to {
            0 => None,
            -2 | 2 => Some(to * half),
            one => Some(one),
        })
    })
}

fn fold_head(context: &PageContext, fold: Fold, to: i32, tabindex: &'static str) -> Html {
    let (range, name) = if to < 0 {
        let range = older_name(fold);
        let name = say::older(context.lang, &range);
        (range, name)
    } else {
        let range = range_name(fold);
        let name = say::newer(context.lang, &range);
        (range, name)
    };
    let by = to * 2;
    html! {
        <button
            type="button"
            class="ch folded"
            {tabindex}
            title={name.clone()}
            aria-label={name}
            data-kind="columns"
            data-id={if to < 0 { "older" } else { "newer" }}
            onclick={context.ask(Action::Columns(Some(by)))}
        >
            if to < 0 {
                <i>{ "‹" }</i>
            }
            { range }
            if to > 0 {
                <i>{ "›" }</i>
            }
        </button>
    }
}

fn column_head(
    context: &PageContext,
    props: &Props,
    at: usize,
    zx: Zx,
    tabindex: &'static str,
) -> Html {
    let (strip, rows) = (&*props.strip, props.rows());
    let open = strip.open.contains(&at);
    let cells = |row: &ServerRow| strip.cells(row).get(at).copied().unwrap_or_default();
    let deciders = props.frame.deciders_of(zx).cloned().unwrap_or_default();
    let votes = quorum::slots(&deciders, rows, cells);
    let holders = votes.iter().filter(|slot| slot.durable);
    let holders: Vec<ServerId> = holders.map(|slot| slot.server).collect();
    let lost = props
        .is_lost(at, context)
        .then(|| say::Word::LostWrite.get(context.lang));
    let name = match lost {
        Some(lost) => format!("{} {lost} ({zx})", zx.counter),
        None if props.is_given_up(at, context) => {
            format!("{zx}: {}", say::Word::GivenUp.get(context.lang))
        }
        None => say::column(context.lang, zx, &holders, deciders.majority, open),
    };
    let hot = (strip.lens == Some(at)).then_some("hot");
    let (looked, onclick) = context.closely(Target::Transaction(zx));
    html! {
        <button
            type="button"
            class={classes!("ch", hot, lost.map(|_| "struck"))}
            {tabindex}
            title={format!("{} · {name}", zx.hex())}
            aria-label={name}
            data-kind="transaction"
            data-id={zx.to_string()}
            data-state={if open { "open" } else { "closed" }}
            {onclick}
            aria-pressed={looked.to_string()}
        >
            { zx.counter }
            if let Some(lost) = lost {
                { " " }
                <small>{ lost }</small>
            } else if open {
                { quorum::compact(&votes, deciders.majority, props.metrics.cell) }
            }
        </button>
    }
}

fn bracket(bracket: &Bracket, strip: &Strip, metrics: TableMetrics, lang: Lang) -> Html {
    let x1 = metrics.middle(strip, bracket.columns.start) - metrics.cell / 2;
    let x2 = metrics.middle(strip, bracket.columns.end - 1) + metrics.cell / 2;
    let mut text = words::epoch(lang, bracket.epoch, bracket.leader);
    if text_width(&text) + 16 > x2 - x1 {
        text = format!("e{}", bracket.epoch);
    }
    let width = text_width(&text);
    html! {
        <>
            <path class="brk" d={format!("M{x1} 20V12H{x2}V20")} />
            <rect
                class="brkbg"
                x={(x1 + 6).to_string()}
                y="3"
                width={width.to_string()}
                height="18"
            />
            <text class="brkl" x={(x1 + 10).to_string()} y="12">{ text }</text>
        </>
    }
}

/// Estimates the width of a label in a 12-pixel font, with padding. A Chinese character is about twice as wide as a
/// Latin one.
pub(super) fn text_width(text: &str) -> u32 {
    text.chars()
        .map(|c| if c.is_ascii() { 6 } else { 13 })
        .sum::<u32>()
        + 9
}

fn next_epoch(strip: &Strip, metrics: TableMetrics) -> Html {
    let Some(epoch) = strip.next_epoch.filter(|_| strip.later.is_none()) else {
        return Html::default();
    };
    let x = metrics.middle(strip, strip.columns.len()) - metrics.cell / 2;
    if x + 30 > metrics.log_width() {
        return Html::default();
    }
    html! {
        <>
            <path class="brk fut" d={format!("M{x} 20V12H{}", x + 34)} />
            <rect class="brkbg" x={(x + 5).to_string()} y="3" width="21" height="18" />
            <text class="brkl fut" x={(x + 9).to_string()} y="12">{ format!("e{epoch}") }</text>
        </>
    }
}

/// The cells of all rows. They share one background, so that the highlight on the undecided write spans all rows.
#[component]
pub(super) fn LogColumns(props: &Props) -> Html {
    let context = use_page_context();
    let Props { strip, metrics, .. } = props;
    let rows = props.rows();
    let lens = props.lens();
    let folds = usize::from(strip.fold.is_some()) + usize::from(strip.later.is_some());
    let wide = strip.columns.len() + folds;
    let roving = use_roving(wide, turn(&context, strip));
    let all = wide * rows.len();
    html! {
        <div
            class={classes!("ledger", metrics.pitch_class())}
            role="group"
            aria-label={say::Word::Log.get(context.lang)}
            ref={roving.node.clone()}
            onkeydown={roving.onkeydown()}
            onfocusin={roving.onfocusin()}
        >
            <svg
                class="under"
                width={(metrics.log_width() + 4).to_string()}
                height="100%"
                aria-hidden="true"
            >
                if let Some((x, w)) = lens {
                    <rect class="lens" x={x.to_string()} y="0" width={w.to_string()} height="100%" />
                }
                { for (1..rows.len()).map(|at| rule((at * 100_000 / rows.len()) as u32)) }
                if let Some((x, w)) = lens {
                    <line class="lensl" x1={x.to_string()} x2={x.to_string()} y1="0" y2="100%" />
                    <line
                        class="lensl"
                        x1={(x + w).to_string()}
                        x2={(x + w).to_string()}
                        y1="0"
                        y2="100%"
                    />
                }
            </svg>
            { for rows.iter().enumerate().map(|(at, row)| {
                let line = LogRow { context: &context, row, props };
                html! {
                    <div class={classes!("entries", (!row.power.has_memory()).then_some("dead"))}>
                        { line.cells(|i| roving.stop(at * wide + i, all)) }
                        { cover::spans(row, strip, *metrics, context.lang) }
                    </div>
                }
            }) }
        </div>
    }
}

/// The line between two rows. `y` is in thousandths of a percent of the height of all rows.
pub(super) fn rule(y: u32) -> Html {
    let y = percent(y);
    html! { <line class="rowrule" x1="0" x2="100%" y1={y.clone()} y2={y} /> }
}

/// One server's cells.
struct LogRow<'a> {
    context: &'a PageContext,
    row: &'a ServerRow,
    props: &'a Props,
}

impl LogRow<'_> {
    fn cells(&self, stop: impl Fn(usize) -> &'static str) -> Html {
        let Props { strip, .. } = self.props;
        let first = usize::from(strip.fold.is_some());
        let cells = strip.cells(self.row);
        let shown = strip.columns.iter().enumerate();
        html! {
            <>
                if let Some(fold) = strip.fold {
                    { self.range(fold, strip.fold_of(self.row), stop(0)) }
                }
                { for shown.map(|(at, zx)| self.entry(at, *zx, cells.get(at).copied().unwrap_or_default(), stop(at + first))) }
                if let Some(later) = strip.later {
                    { self.later(later, stop(strip.columns.len() + first)) }
                }
            </>
        }
    }

    fn entry(&self, at: usize, zx: Zx, cell: Cell, tabindex: &'static str) -> Html {
        let (m, id) = (self.props.metrics, self.row.id);
        let prime = if cell.rival { "′" } else { "" };
        let number = format!("{}{prime}", zx.counter);
        let empty = cell.state == CellState::Missing;
        let is_given_up = empty && self.props.is_given_up(at, self.context);
        let state = match is_given_up {
            true => say::Word::GivenUp.get(self.context.lang).to_owned(),
            false => say::cell(self.context.lang, cell),
        };
        let name = format!("{id} {zx}{prime}: {state}");
        let lit = self.props.spot.cell(id, zx);
        let (looked, onclick) = self.context.closely(Target::Entry(id, zx));
        let hot = self.props.strip.lens == Some(at) && !empty;
        html! {
            <button type="button" class={classes!("cell", hot.then_some("hot"), lit)} {tabindex}
                title={name.clone()} aria-label={name} aria-pressed={looked.to_string()} {onclick}
                data-kind="entry" data-id={format!("{id}/{zx}")} data-state={cell::look(cell)}>
                <svg class="ov" width={m.pitch.to_string()} height="1" aria-hidden="true">
                    if is_given_up { { cell::undone(m.shape(), &number) } } else { { cell::draw(m.shape(), cell, &number) } }
                    if empty && self.props.is_lost(at, self.context) { <use href="#ev-lost" x={(m.pitch / 2).to_string()} /> }
                </svg>
            </button>
        }
    }

    fn fold_shape(&self) -> CellBox {
        let m = self.props.metrics;
        CellBox {
            w: m.range - (m.pitch - m.cell),
            ..m.shape()
        }
    }

    fn range(&self, fold: Fold, cell: Cell, tabindex: &'static str) -> Html {
        let (shape, row, lang) = (self.fold_shape(), self.row, self.context.lang);
        let part = self.props.strip.part(&self.props.frame.columns, row);
        let what = match part {
            Some(part) => words::held_part(lang, &part),
            None => words::cell(lang, cell),
        };
        // It is normal for part of the collapsed range to be purged after a snapshot, so mark the range as purged only if
        // the server has no log file at all.
        let record = match cell.record {
            InLog::Damaged(_) => cell.record,
            _ if row.disk.file.is_none() && cell.durable => InLog::Purged,
            _ => InLog::Whole,
        };
        let (plain, written, drawn) = fold_cell(shape, fold, Cell { record, ..cell }, part);
        let name = format!("{} {written}, {}–{}: {what}", row.id, fold.first, fold.last);
        let id = format!("{}/fold", row.id);
        html! {
            <button
                type="button"
                class="cell folded"
                {tabindex}
                title={name.clone()}
                aria-label={name}
                data-kind="entry"
                data-id={id}
                data-state={cell::look(plain)}
                onclick={self.context.ask(Action::Columns(Some(-4)))}
            >
                <svg
                    class="ov"
                    width={self.props.metrics.range.to_string()}
                    height="1"
                    aria-hidden="true"
                >
                    { drawn }
                </svg>
            </button>
        }
    }

    /// The cell that stands for all collapsed newer columns. It shows no state, and a click scrolls towards them.
    fn later(&self, fold: Fold, tabindex: &'static str) -> Html {
        let name = say::newer(self.context.lang, &range_name(fold));
        let CellBox { x, w, h } = self.fold_shape();
        html! {
            <button
                type="button"
                class="cell folded"
                {tabindex}
                aria-label={format!("{}: {name}", self.row.id)}
                title={name}
                data-kind="entry"
                data-id={format!("{}/later", self.row.id)}
                onclick={self.context.ask(Action::Columns(Some(4)))}
            >
                <svg
                    class="ov"
                    width={self.props.metrics.range.to_string()}
                    height="1"
                    aria-hidden="true"
                >
                    <rect
                        class="e later"
                        x={x.to_string()}
                        y={format!("-{}", h / 2)}
                        width={w.to_string()}
                        height={h.to_string()}
                        rx="2"
                    />
                    <text class="en-n n-purged" x={(x + w / 2).to_string()} y="0.5">
                        { range_name(fold) }
                    </text>
                </svg>
            </button>
        }
    }
}

/// Draws the cell that stands for a collapsed range of log columns. Returns its state, its label and the drawing.
fn fold_cell(
    shape: CellBox,
    fold: Fold,
    cell: Cell,
    part: Option<CellSplit>,
) -> (Cell, String, Html) {
    // If the server holds only the first part of the range, the label names that part.
    let alone = part.filter(|part| !part.rest.state.is_held());
    let written = older_name(alone.map_or(fold, |part| part_of(fold, part.last)));
    let whole = |cell: Cell| Cell {
        record: InLog::Whole,
        ..cell
    };
    let plain = match part {
        Some(part) => whole(part.rest),
        None if matches!(cell.record, InLog::Damaged(_) | InLog::Purged) => cell,
        None => whole(cell),
    };
    let half = shape.h / 2;
    let drawn = html! {
        <>
            { cell::draw(shape, plain, if part.is_none() { &written } else { "" }) }
            if let Some(part) = part {
                <rect
                    class={classes!("e", cell::look(whole(part.cell)))}
                    x={shape.x.to_string()}
                    y={format!("-{half}")}
                    rx="2"
                    width={part_width(fold, part.last, shape.w).to_string()}
                    height={shape.h.to_string()}
                />
                if part.cell.state == CellState::Applied {
                    <rect
                        class="bar"
                        x={shape.x.to_string()}
                        y={(half as i32 - 4).to_string()}
                        width={part_width(fold, part.last, shape.w).to_string()}
                        height="4"
                        rx="1"
                    />
                }
                <text
                    class={classes!("en-n", "n-dur", cell::is_long(&written))}
                    x={(shape.x + shape.w / 2).to_string()}
                    y="0.5"
                >
                    { &written }
                </text>
            }
        </>
    };
    (plain, written, drawn)
}

/// The width in pixels of the part of a collapsed range that a server holds. It is proportional to that share of the
/// range, but never too small to see.
fn part_width(fold: Fold, reaches: Zx, whole: u32) -> u32 {
    if fold.first.epoch != fold.last.epoch {
        return whole / 2;
    }
    let held = u64::from(reaches.counter - fold.first.counter) + 1;
    let width = u64::from(whole) * held / fold.count.max(1);
    u32::try_from(width)
        .unwrap_or(whole)
        .clamp(10, whole.saturating_sub(10))
}

/// The label of the collapsed older columns. If they hold a single write that is not the first of its epoch, the label
/// starts with `…` to stand for the earlier writes, which are in a snapshot.
fn older_name(fold: Fold) -> String {
    let name = range_name(fold);
    match fold.count == 1 && fold.last.counter > 1 {
        true => format!("…{name}"),
        false => name,
    }
}

/// The part of a range up to `last`, for use as a label only: its `count` is 1 for a single write and 2 for any larger
/// number.
fn part_of(fold: Fold, last: Zx) -> Fold {
    Fold {
        last,
        count: 1 + u64::from(last > fold.first),
        ..fold
    }
}

fn range_name(fold: Fold) -> String {
    if fold.count == 1 {
        fold.last.counter.to_string()
    } else if fold.first.epoch == fold.last.epoch {
        format!("{}–{}", fold.first.counter, fold.last.counter)
    } else {
        format!("…{}", fold.last)
    }
}
