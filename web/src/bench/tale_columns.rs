//! The writes of a story: one column for each that it names, or the older ones beside the one that is followed.
//!
//! ```text
//!            old code   new code         heads
//!   S1       [ 1111 ]  ▐[ 2222 ]▌        light behind what is told about
//!   S2       [ 1111 ]  ▐[ ···· ]▌
//! ```
//! Nothing can be pressed here: the words of a row say it too. The columns of the full view are in [`super::log`].

use yew::prelude::*;
use zablab_lab::{Column, Picture};
use zablab_view::Lang;
use zablab_view::frame::{
    Answer, Cell, CellState, Damage, Fold, FollowedView, Frame, InLog, OutcomeView, ServerRow, Zx,
};
use zablab_view::strip::Strip;

use super::bench_words as say;
use super::cell;
use super::log::{fold_cell, part_of};
use super::spot::Spot;
use super::{Metrics, Plan, plan};
use crate::story::{Word, asks};

/// What a column shows.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Shown<'a> {
    /// All writes before the one that is followed.
    Older,
    /// One write.
    One {
        write: Option<&'a FollowedView>,
        /// Over it; empty for the usual words.
        head: &'a str,
        /// In its cells; empty for its number.
        label: &'a str,
        lit: bool,
    },
}

impl Shown<'_> {
    const fn is_lit(&self) -> bool {
        matches!(self, Self::One { lit: true, .. })
    }
}

fn shown<'a>(frame: &'a Frame, picture: &'a Picture, lang: Lang) -> Vec<Shown<'a>> {
    let one = |column: &'a Column| Shown::One {
        write: frame.named.get(column.write).and_then(Option::as_ref),
        head: column.head.get(lang),
        label: column.label.get(lang),
        lit: column.lit,
    };
    let mut columns: Vec<Shown<'a>> = picture.columns.iter().map(one).collect();
    if columns.is_empty() {
        columns.push(Shown::One {
            write: frame.followed.as_ref(),
            head: "",
            label: "",
            lit: true,
        });
    }
    if columns.len() == 1 {
        columns.insert(0, Shown::Older);
    }
    columns
}

/// Classes of a column: light begins and ends at its outer edges.
fn light(columns: &[Shown<'_>], at: usize) -> Classes {
    let lit = |at: Option<usize>| at.and_then(|at| columns.get(at)).is_some_and(Shown::is_lit);
    let here = lit(Some(at));
    classes!(
        here.then_some("litc"),
        (here && !lit(at.checked_sub(1))).then_some("litl"),
        (here && !lit(Some(at + 1))).then_some("litr")
    )
}

/// The names over the columns.
pub(super) fn heads(frame: &Frame, picture: &Picture, lang: Lang, own: &str) -> Html {
    let columns = shown(frame, picture, lang);
    let head = |(at, column): (usize, &Shown<'_>)| {
        let words = match column {
            Shown::Older if frame.columns.shown.is_empty() => "",
            // Without a leader, each server has an order of its own.
            Shown::Older if frame.servers.iter().any(|row| row.alone) => {
                Word::OtherWrites.get(lang)
            }
            Shown::Older => Word::OlderWrites.get(lang),
            Shown::One { head: "", .. } => own,
            Shown::One { head, .. } => head,
        };
        html! { <span class={classes!("hcol", light(&columns, at))}>{ words }</span> }
    };
    columns.iter().enumerate().map(head).collect()
}

/// The cells of all rows.
pub(super) fn tale_columns(frame: &Frame, plan: &Plan<'_>, spot: &Spot, lang: Lang) -> Html {
    let columns = shown(frame, &plan.told.picture, lang);
    // While a question is open, nothing is crossed out.
    let asks = asks(plan.told);
    // Only what no server has any more is crossed out.
    let held = |write: &FollowedView| {
        let mut rows = frame.servers.iter();
        rows.any(|row| write.cell(row).state.is_held() && !write.is_displaced(row.id))
    };
    let gone = |column: &Shown<'_>| match column {
        Shown::One {
            write: Some(write),
            lit: true,
            ..
        } if !asks && write.is_gone && !held(write) => Some(stamp(write)),
        _ => None,
    };
    html! {
        <div class="tcols">
            { for frame.servers.iter().enumerate().map(|(row, server)| html! {
                <div class={classes!("entries", plan::apart(frame, row).then_some("apart"), (!server.power.has_memory()).then_some("dead"))}>
                    { for columns.iter().enumerate().map(|(at, column)| cell(frame, plan.metrics, spot, server, *column, light(&columns, at))) }
                </div>
            }) }
            { for columns.iter().enumerate().filter_map(|(at, column)| Some(crossed(at, columns.len(), gone(column)?.get(lang)))) }
        </div>
    }
}

fn cell(
    frame: &Frame,
    m: Metrics,
    spot: &Spot,
    row: &ServerRow,
    column: Shown<'_>,
    class: Classes,
) -> Html {
    let shape = m.shape();
    let columns = &frame.columns;
    let id = |of: &str| format!("{}/{of}", row.id);
    let (id, lit, state, drawn) = match column {
        Shown::Older if row.alone => {
            let count = others(frame.followed.as_ref(), row);
            let cell = if count > 0 { own(row) } else { Cell::default() };
            let drawn = cell::draw(shape, cell, &format!("{count}×"));
            (id("fold"), Some("folded"), cell::look(cell), drawn)
        }
        Shown::Older => {
            let followed = frame.followed.as_ref();
            let strip = Strip::around(columns, followed.and_then(|write| write.column));
            let fold = match followed {
                Some(write) if write.folded => strip.fold.and_then(|fold| up_to(fold, write)),
                _ => strip.fold,
            };
            let Some(fold) = fold else {
                return html! { <span class="cell"></span> };
            };
            let cell = strip.fold_of(row);
            let part = strip.part(columns, row);
            let (fold, cell, part) = match part {
                // A part alone is written with its own range, and no smaller.
                Some(part) if !part.rest.state.is_held() => {
                    (part_of(fold, part.last), part.cell, None)
                }
                part => (fold, cell, part),
            };
            let (plain, _, drawn) = fold_cell(shape, fold, plain(cell), part);
            (id("fold"), Some("folded"), cell::look(plain), drawn)
        }
        Shown::One { write, label, .. } => {
            let found = write.map(|write| write.cell(row)).filter(|it| !it.rival);
            let zx = write.and_then(|write| write.number(row.id));
            // Numbers begin anew in each epoch.
            let first = columns.fold.map(|fold| fold.first);
            let first = first.or(columns.shown.first().copied());
            let number = zx.map(|zx| match first {
                Some(first) if first.epoch != zx.epoch => zx.to_string(),
                _ => zx.counter.to_string(),
            });
            let number = number.unwrap_or_default();
            let label = if label.is_empty() { &number } else { label };
            let lit = zx.and_then(|zx| spot.cell(row.id, zx));
            let undone = write
                .is_some_and(|write| write.undone.contains(&row.id) || write.is_displaced(row.id));
            let cell = plain(found.unwrap_or_default());
            let zx = zx.unwrap_or_default().to_string();
            let drawn = match cell.record {
                _ if undone => cell::undone(shape, label),
                InLog::Damaged(Damage::Torn) => cell::half(shape, label),
                _ => cell::draw(shape, cell, label),
            };
            let look = if undone { "undone" } else { cell::look(cell) };
            (id(&zx), lit, look, drawn)
        }
    };
    html! {
        <span class={classes!("cell", lit, class)} data-kind="entry" data-id={id} data-state={state} aria-hidden="true">
            <svg class="ov" width={m.pitch.to_string()} height="1"><g transform={m.scale()}>{ drawn }</g></svg>
        </span>
    }
}

/// What a server without a leader has of its own log.
fn own(row: &ServerRow) -> Cell {
    Cell {
        state: match row.power.has_memory() {
            true => CellState::Applied,
            false => CellState::Durable,
        },
        durable: true,
        record: InLog::Whole,
        ..Cell::default()
    }
}

/// How many other writes a server without a leader has: their numbers differ from server to server.
fn others(write: Option<&FollowedView>, row: &ServerRow) -> u32 {
    let has_it = write.and_then(|write| write.number(row.id)).is_some();
    row.reaches
        .map_or(0, |last| last.counter.saturating_sub(has_it.into()))
}

/// The part of a range before a write that is one of it.
fn up_to(fold: Fold, write: &FollowedView) -> Option<Fold> {
    let zx = write.zxid?;
    let last = Zx {
        counter: zx.counter.checked_sub(1)?,
        ..zx
    };
    (fold.first <= last).then(|| part_of(fold, last))
}

/// In a log or in a snapshot: a story does not tell them apart.
fn plain(cell: Cell) -> Cell {
    match cell.record {
        InLog::Purged => Cell {
            record: InLog::Whole,
            ..cell
        },
        _ => cell,
    }
}

/// Only what a client was promised can be lost.
const fn stamp(write: &FollowedView) -> say::Word {
    match write.answer {
        Answer::Asked(OutcomeView::Confirmed(_)) | Answer::ReadBack => say::Word::Lost,
        _ => say::Word::Gone,
    }
}

/// A column that will not come back.
fn crossed(at: usize, of: usize, stamp: &str) -> Html {
    let percent = |part: usize| format!("{}%", (100 * at + part) / of);
    let line = |from: usize, to: usize| {
        html! { <line x1={percent(from)} x2={percent(to)} y1="4%" y2="96%" /> }
    };
    html! {
        <svg class="under crossed" width="100%" height="100%" aria-hidden="true">
            { line(7, 93) }{ line(93, 7) }
            <svg x={percent(50)} y="50%" width="1" height="1"><rect x="-28" y="-16" width="56" height="32" rx="3" />
                <text y="1">{ stamp }</text></svg>
        </svg>
    }
}
