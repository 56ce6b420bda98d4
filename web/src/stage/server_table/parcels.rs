//! Data in transit between the disks and the vault, drawn as parcels over the server table.
//!
//! A parcel is drawn at the server's disk, or left of the columns if it goes into the server's memory. The layer covers the
//! log columns of all rows, so positions are fractions of its size and nothing has to be measured.

use yew::prelude::*;
use zablab_view::frame::{CargoView, Frame, TransferDirection};

use crate::base::words::{grouped, seconds};
use crate::widgets::context::{Layout, PageContext};
use crate::widgets::lists::keyed;
use crate::widgets::percent::Thousandths;

/// All parcels in transit.
pub(super) fn parcels(context: &PageContext, frame: &Frame) -> Html {
    if frame.cargo.is_empty() {
        return Html::default();
    }
    let rows = frame.servers.len() as u64;
    let drawn = frame.cargo.iter().filter_map(|cargo| {
        let mut servers = frame.servers.iter();
        let at = servers.position(|row| row.id == cargo.server)? as u64;
        let y = Thousandths((2 * at + 1) * 50_000 / rows);
        Some((cargo.id, parcel(context, cargo, y)))
    });
    html! { <div class="cargo">{ keyed(drawn) }</div> }
}

/// Draws one transfer between the backup storage and the server whose row is centred at `y` percent.
fn parcel(context: &PageContext, cargo: &CargoView, y: Thousandths) -> Html {
    let title = cargo.title.get(context.lang).to_owned();
    let (class, label, state) = match cargo.course {
        TransferDirection::ToVault => ("g copy", plus(cargo.bytes), "to-vault"),
        TransferDirection::FromVault => ("g copy", plus(cargo.bytes), "from-vault"),
        TransferDirection::ToMemory => ("g copy", plus(cargo.bytes), "to-memory"),
        TransferDirection::Waits => {
            let every = seconds(cargo.due_us - cargo.sent_us);
            ("g copy hollow", every, "waits")
        }
    };
    let half = 5 + label.len() as u32 * 13 / 4;
    let outline = format!("M-{half} -9H{half}V9H-{half}Z");
    let mark = html! {
        <g {class}>
            <path d={outline} />
            <text class="gl word" y=".5">{ label }</text>
        </g>
    };
    // If the layout has no disk column, the parcel is where the log ends.
    let (across, x, lower) = match context.layout {
        _ if cargo.course == TransferDirection::ToMemory => (0, -i64::from(half), 0),
        // Aim at the bar in the disk column. That bar is below the middle of the row, except in a wide window.
        Layout::Widescreen if context.width >= 1424 => (100, i64::from(half) + 16, 0),
        Layout::Widescreen => (100, i64::from(half) + 16, 9),
        Layout::Embed if context.width >= 760 => (100, i64::from(half) + 8, 9),
        Layout::Embed | Layout::Phone => (100, 0, 0),
    };
    let id = cargo.id.to_string();
    html! {
        <svg
            class="ov"
            width="100%"
            height="100%"
            role="img"
            aria-label={title.clone()}
            data-kind="parcel"
            data-id={id}
            data-state={state}
        >
            <title>{ title }</title>
            <svg class="ov" x={format!("{across}%")} y={format!("{y}%")}>
                <svg class="ov" x={x.to_string()} y={lower.to_string()}>{ mark }</svg>
            </svg>
        </svg>
    }
}

/// Formats a number of bytes as `+1,024 B`.
fn plus(bytes: u64) -> String {
    format!("+{} B", grouped(bytes))
}
