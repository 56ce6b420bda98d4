//! Draws one log entry. Its state is never shown by colour alone, but also by outline, hatching or a symbol.
//!
//! The cells look like this:
//!
//! ```text
//!   ┌╌╌┐ proposed   ┌──┐ committed   ┌──┐ applied    ┌─◥┐ client told
//!   └╌╌┘            └──┘             └▂▂┘            └▂▂┘
//!   ┌//┐ on disk    ╌╌╌╌ truncated   ┌──⟩ torn       ┌⚡─┐ checksum fails    ··· missing, purged
//!   ╔══╗ stray: in the data of a server, although the ensemble has discarded the write
//! ```

use yew::prelude::*;
use zablab_view::frame::{Cell, CellState, InLog, RecordDamage};

/// The left edge, width and height of a cell. It is vertically centred on the origin.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct CellBox {
    pub(super) x: u32,
    pub(super) w: u32,
    pub(super) h: u32,
}

/// The CSS class of a cell's outline. Tests and pages that embed the app also read it as the log entry's state.
pub(super) fn look(cell: Cell) -> &'static str {
    match (cell.record, cell.state) {
        _ if cell.displaced => "undone",
        (InLog::Damaged(RecordDamage::Torn), _) => "torn",
        (InLog::Damaged(RecordDamage::Corrupt), _) => "corrupt",
        (_, CellState::Missing) => "miss",
        (_, CellState::Truncated) => "trunc",
        (_, CellState::Stray) => "stray",
        (InLog::Purged, _) => "purged",
        (_, CellState::Proposed) => "vol",
        (_, CellState::Durable) => "dur",
        (_, CellState::Committed | CellState::Applied) => "com",
    }
}

/// Draws a cell with its number.
pub(super) fn draw(shape: CellBox, cell: Cell, number: &str) -> Html {
    if cell.displaced {
        return undone(shape, number);
    }
    let CellBox { x, w, h } = shape;
    let (half, mid, right) = (h as i32 / 2, x + w / 2, x + w);
    let look = look(cell);
    let applied = cell.state == CellState::Applied && look != "trunc";
    // The write is known to be committed, but this server would still lose it in a power loss.
    let soft = look == "com" && !cell.durable;
    let broken = matches!(look, "torn" | "corrupt");
    let drop = if look == "trunc" { 5 } else { 0 };
    let lift = if applied { -1 } else { 0 };
    html! {
        <>
            if broken {
                <path class={classes!("e", look)} d={outline(shape, look)} />
            } else {
                <rect
                    class={classes!("e", look, soft.then_some("soft"))}
                    x={x.to_string()}
                    y={(drop - half).to_string()}
                    width={w.to_string()}
                    height={h.to_string()}
                    rx="2"
                />
            }
            if applied {
                <rect
                    class="bar"
                    x={x.to_string()}
                    y={(half - 4).to_string()}
                    width={(w - if look == "torn" { 6 } else { 0 }).to_string()}
                    height="4"
                    rx="1"
                />
            }
            // A second outline marks a stray write, which is in this server's data although the ensemble has discarded it.
            if look == "stray" {
                <rect
                    class="stray1"
                    x={(x + 3).to_string()}
                    y={(3 - half).to_string()}
                    width={(w - 6).to_string()}
                    height={(h - 6).to_string()}
                    rx="1"
                />
            }
            if cell.told {
                <path class="flag" d={format!("M{} {}H{right}V{}Z", right - 9, -half, 9 - half)} />
            }
            if look != "miss" {
                <text
                    class={classes!("en-n", format!("n-{look}"), is_long(number))}
                    x={(mid - if look == "torn" { 3 } else { 0 }).to_string()}
                    y={(drop + lift).to_string()}
                >
                    { number.to_owned() }
                </text>
            }
            if look == "trunc" {
                <path class="strike" d={format!("M{} {drop}H{}", x as i32 - 2, right + 2)} />
            }
            if look == "corrupt" {
                <path
                    class="crack"
                    d={format!("M{} {}l3 {q}l-6 {q}l5 {q}l-4 {q}", mid + 5, -half, q = h / 4)}
                />
                <path class="crcx" d={format!("M{} {}l6 6m0 -6l-6 6", right - 8, -half - 2)} />
            }
        </>
    }
}

/// The CSS class that selects a smaller font if a cell's number is long, or `None` if it fits in the normal font.
pub(super) fn is_long(number: &str) -> Option<&'static str> {
    // A Chinese character takes the room of two digits.
    let wide = number
        .chars()
        .filter(|it| it.is_alphabetic() && !it.is_ascii());
    match number.chars().count() + wide.count() {
        ..=4 => None,
        5 | 6 => Some("longl"),
        _ => Some("longl longest"),
    }
}

/// Draws a crossed-out cell for a write that was overwritten by a concurrent write, or discarded on purpose by a restore.
pub(super) fn undone(shape: CellBox, label: &str) -> Html {
    let CellBox { x, w, h } = shape;
    let (half, mid) = (h as i32 / 2, (x + w / 2) as i32);
    html! {
        <>
            <rect
                class="e undone"
                x={x.to_string()}
                y={(-half).to_string()}
                width={w.to_string()}
                height={h.to_string()}
                rx="2"
            />
            <text class="en-n n-purged" x={mid.to_string()} y="0.5">{ label.to_owned() }</text>
            <path class="undo1" d={format!("M{} {}L{} {}", mid - 8, half - 4, mid + 8, 4 - half)} />
        </>
    }
}

/// The outline of a damaged cell: a jagged right edge if it is torn, and otherwise a rectangle.
fn outline(shape: CellBox, look: &str) -> String {
    let CellBox { x, w, h } = shape;
    let (half, right) = (h as i32 / 2, x + w);
    if look == "torn" {
        let q = h / 4;
        format!(
            "M{right} {}H{x}V{half}H{}l4 -{q}l-7 -{q}l7 -{q}Z",
            -half,
            right - 4
        )
    } else {
        format!("M{x} {}H{right}V{half}H{x}Z", -half)
    }
}
