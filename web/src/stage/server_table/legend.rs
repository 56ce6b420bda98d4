//! The legend below the server table. It explains the common states of a log entry, and any rare ones that currently
//! occur.

use yew::prelude::*;
use zablab_view::frame::{Cell, CellState, Frame, InLog, RecordDamage};
use zablab_view::strip::Strip;

use super::cell::{self, CellBox};
use super::words as say;
use crate::base::words::Word;
use crate::widgets::context::PageContext;

/// The number of entries that fit in any window.
const ROOM: usize = 5;

/// Renders the legend for the moment shown.
pub(super) fn legend(context: &PageContext, frame: &Frame, strip: &Strip) -> Html {
    let lang = context.lang;
    let cell = |state, record, told| Cell {
        state,
        durable: true,
        told,
        record,
        ..Cell::default()
    };
    let always = [
        (CellState::Proposed, false, Word::Proposed),
        (CellState::Durable, false, Word::OnDisk),
        (CellState::Committed, false, Word::Committed),
        (CellState::Applied, false, Word::Applied),
        (CellState::Applied, true, Word::ClientTold),
    ];
    let (torn, corrupt) = (
        InLog::Damaged(RecordDamage::Torn),
        InLog::Damaged(RecordDamage::Corrupt),
    );
    let rare = [
        (CellState::Truncated, InLog::No, say::Word::Truncated),
        (CellState::Stray, InLog::No, say::Word::Stray),
        (CellState::Missing, torn, say::Word::Torn),
        (CellState::Missing, corrupt, say::Word::Corrupt),
        (CellState::Committed, InLog::Purged, say::Word::Purged),
    ];
    let rows = frame.servers.iter();
    let cells: Vec<&Cell> = rows.flat_map(|row| strip.cells(row)).collect();
    let looks: Vec<&str> = cells.iter().map(|cell| cell::look(**cell)).collect();
    let occurs = |state, told: bool| {
        let mut alike = cells.iter().filter(|cell| cell.state == state);
        alike.any(|cell| (cell.told || !told) && matches!(cell.record, InLog::Whole | InLog::No))
    };
    let always = always.map(|(state, told, word)| {
        let sample = cell(state, InLog::Whole, told);
        (sample, word.get(lang), occurs(state, told))
    });
    let rare = rare.map(|(state, record, word)| (cell(state, record, false), word.get(lang), true));
    let rare = rare.into_iter();
    let rare = rare.filter(|(cell, ..)| looks.contains(&cell::look(*cell)));
    let mut entries: Vec<(Cell, &str, bool)> = always.into_iter().chain(rare).collect();
    let rival = cells
        .iter()
        .find(|cell| cell.rival && !cell.displaced && cell.state.is_held());
    let displaced = cells.iter().find(|cell| cell.displaced);
    entries.extend(displaced.map(|cell| (**cell, say::Word::Displaced.get(lang), true)));
    entries.extend(rival.map(|cell| {
        (
            Cell {
                told: false,
                ..**cell
            },
            say::Word::Rival.get(lang),
            true,
        )
    }));
    if !context.asks && !strip.given_up.is_empty() {
        let undone = Cell {
            displaced: true,
            ..Cell::default()
        };
        entries.push((undone, say::Word::GivenUp.get(lang), true));
    }
    // Drop common states that do not occur, to make room for rare ones that do.
    while entries.len() > ROOM
        && let Some(at) = entries.iter().position(|(.., occurs)| !occurs)
    {
        entries.remove(at);
    }
    let samples = entries.into_iter().rev();
    html! {
        <div class="legend">
            { for samples.map(|(cell, word, occurs)| sample(cell, word, occurs)) }
        </div>
    }
}

/// One legend entry. In a narrow window the style sheet hides it unless its state occurs.
fn sample(cell: Cell, word: &str, occurs: bool) -> Html {
    let shape = CellBox { x: 2, w: 20, h: 15 };
    let (id, number) = if cell.rival && !cell.displaced {
        ("rival", "n′")
    } else {
        (cell::look(cell), "")
    };
    html! {
        <span class={(!occurs).then_some("idle")} data-kind="legend" data-id={id}>
            <svg class="ov" width="24" height="18" viewBox="0 -9 24 18" aria-hidden="true">
                <g class="cell">{ cell::draw(shape, cell, number) }</g>
            </svg>
            { word }
        </span>
    }
}
