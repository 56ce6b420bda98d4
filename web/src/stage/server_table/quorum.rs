//! Quorum bars, which show how close a write is to a quorum. A bar has one box (slot) per voter, and a tick at the
//! majority. Voters that have the write on disk come first.
//!
//! The full bar is in the line below the log columns (see `verdict`), and a compact one is above the column of each
//! undecided write. A slot's outline shows the transaction's state on that voter, and hatching shows that the voter is
//! down.

use yew::prelude::*;
use zablab_view::frame::{Cell, CellState, Deciders, ServerRow, Slot, counted_first};

/// The state of one transaction on each voter. A voter that is in the configuration but does not exist yet counts as down.
pub(super) fn slots(
    deciders: &Deciders,
    rows: &[ServerRow],
    cell: impl Fn(&ServerRow) -> Cell,
) -> Vec<Slot> {
    let slot = |id| match rows.iter().find(|row| row.id == id) {
        Some(row) => Slot::new(id, cell(row), !row.power.has_memory()),
        None => Slot::new(id, Cell::default(), true),
    };
    deciders.voters.iter().copied().map(slot).collect()
}

/// The CSS class of one voter's box in a quorum bar.
pub(super) fn class(slot: &Slot) -> &'static str {
    match slot.state {
        CellState::Missing | CellState::Truncated => "none",
        CellState::Stray => "loss",
        _ if !slot.durable => "vol",
        CellState::Proposed | CellState::Durable => "dur",
        CellState::Committed | CellState::Applied => "com",
    }
}

/// A bar as wide as a cell and seven pixels high.
pub(super) fn compact(slots: &[Slot], majority: u8, width: u32) -> Html {
    let each = width * 1_000 / slots.len().max(1) as u32;
    let px = |thousandths: u32| (thousandths / 1_000).to_string();
    let tick = px(each * u32::from(majority));
    html! {
        <svg class="qmini" width={width.to_string()} height="9" aria-hidden="true">
            { for counted_first(slots, |it| it.durable).into_iter().enumerate().map(|(at, slot)| {
                let x = px(each * at as u32 + 500);
                let w = px(each.saturating_sub(1_500).max(2_000));
                html! {<>
                    <rect class={classes!("qs", class(slot))} x={x.clone()} y="1.5" width={w.clone()} height="6" />
                    if slot.down { <rect class="qh" {x} y="1.5" width={w} height="6" /> }
                </>}
            }) }
            <path class="qt" d={format!("M{tick} 0V9")} />
        </svg>
    }
}
