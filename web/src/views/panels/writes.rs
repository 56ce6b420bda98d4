//! The "Writes" panel: what clients were told about their writes, and where each write is now.
//!
//! Each row is a button that goes to the step in which the client got its answer or lost its connection.

use yew::prelude::*;
use zablab_lab::{Action, Lab};
use zablab_view::frame::{CellState, Slot};
use zablab_view::ledger::{Fate, Gone, LedgerRow, LedgerView};

use super::markup::{element, line, sign, span};
use super::service_words as words;
use super::service_words::Word;
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, use_page_context};

/// The height in pixels of the small box that shows a write's state on one server.
const HEIGHT: &str = "18";

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
}

#[component]
pub(crate) fn WritesPanel(props: &Props) -> Html {
    let context = use_page_context();
    let view = use_memo(props.lab.clone(), |lab| lab.ask_mut(Lab::ledger));
    html! {
        <section
            class="service"
            aria-label={context.word(crate::base::words::Word::Ledger)}
            data-kind="panel"
            data-id="ledger"
        >
            if view.rows.is_empty() {
                { line("svgone", Word::NothingTold.get(context.lang)) }
            } else {
                { summary(&context, &view) }
                <div class="svscroll">
                    <ol class="lrows">{ for view.rows.iter().map(|row| write(&context, row)) }</ol>
                    if view.more > 0 {
                        { line("svmore", words::older(context.lang, view.more)) }
                    }
                </div>
            }
        </section>
    }
}

fn summary(context: &PageContext, view: &LedgerView) -> Html {
    let (confirmed, lost, unknown) = words::summary(context.lang, view);
    html! {
        <p class="svsum sums" data-kind="ledger" data-id="summary">
            { span("", confirmed) }
            if !context.asks {
                { element(if view.lost > view.given_up { "b" } else { "span" }, "losses", lost.into()) }
            }
            { unknown.map(|unknown| span("", unknown)).unwrap_or_default() }
        </p>
    }
}

fn write(context: &PageContext, row: &LedgerRow) -> Html {
    let id = format!("{}/{}", row.name, row.entry);
    // While the reader is being asked a question, hide the write's outcome, which could give away the answer.
    let class = if context.asks { "veiled" } else { class(row) };
    // A write that a restore discarded on purpose is not drawn as a failure, but `data-state` still reports it as lost.
    let look = match row.fate {
        Fate::Lost(Gone::Declared) if !context.asks => "never",
        _ => class,
    };
    let zxid = row
        .zxid
        .map_or_else(|| "–".to_owned(), |zxid| zxid.to_string());
    let (fate, place) = match context.asks {
        true => (
            Html::default(),
            Word::AfterAnswer.get(context.lang).to_owned(),
        ),
        false => (
            html! { <>{ sign("lsign", look) }{ words::fate(context.lang, row) }</> },
            words::place(context.lang, row),
        ),
    };
    let (request, fate) = (
        span("lreq", row.request.clone()),
        element("span", "lfate", fate),
    );
    let head = element("span", "lline", html! { <>{ request }{ fate }</> });
    let told = span("ltold", words::who_was_told(context.lang, row));
    let told = element("span", "lline", html! { <>{ told }{ slots(row) }</> });
    html! {
        <li key={id.clone()} class={classes!("lrow", look)}>
            <button
                type="button"
                onclick={context.ask(Action::SeekTold(row.client, row.entry))}
                data-kind="write"
                data-id={id}
                data-state={class}
            >
                { span("lz", zxid) }
                { element("span", "lbody", html! {<>{ head }{ told }{ span("lplace", place) }</>}) }
            </button>
        </li>
    }
}

/// The CSS class for a write's outcome. Only a write that was confirmed to its client gets `lost`. A lost write without an
/// OK gets `never`, like one that never took effect.
const fn class(row: &LedgerRow) -> &'static str {
    match (row.fate, row.told.is_some()) {
        (Fate::Kept, _) => "kept",
        (Fate::AtRisk, _) => "risk",
        (Fate::Open | Fate::OnItsWay, _) => "open",
        (Fate::Lost(_), true) => "lost",
        (Fate::Lost(_), false) | (Fate::Dropped(_) | Fate::NeverProposed | Fate::NotSent, _) => {
            "never"
        }
    }
}

/// Draws one box per server with the state of this write, as the log columns of the server table would show it.
fn slots(row: &LedgerRow) -> Html {
    let many = row.slots.len() > 5;
    let pitch = if many { 20 } else { 23 };
    let width = row.slots.len() * pitch;
    html! {
        <svg
            class={classes!("lslots", many.then_some("many"))}
            width={width.to_string()}
            height="20"
            viewBox={format!("-1 -1 {width} 20")}
            aria-hidden="true"
        >
            { for row.slots.iter().enumerate().map(|(at, slot)| one(at * pitch, pitch - 3, slot, row.told == Some(slot.server))) }
        </svg>
    }
}

fn one(x: usize, width: usize, slot: &Slot, told: bool) -> Html {
    let (fill, label) = match slot.state {
        CellState::Missing | CellState::Truncated => ("miss", "n-miss"),
        CellState::Stray => ("stray", "n-stray"),
        CellState::Proposed => ("vol", "n-vol"),
        CellState::Durable => ("dur", "n-dur"),
        CellState::Committed | CellState::Applied => ("com", "n-com"),
    };
    let soft = slot.state >= CellState::Committed && !slot.durable;
    let (left, right, wide) = (x.to_string(), x + width, width.to_string());
    html! {
        <g class={classes!(slot.down.then_some("dead"))}>
            <rect
                class={classes!("e", fill, soft.then_some("soft"))}
                x={left.clone()}
                y="0"
                width={wide.clone()}
                height={HEIGHT}
                rx="2"
            />
            if slot.state == CellState::Applied {
                <rect class="bar" x={left} y="15" width={wide} height="3" rx="1" />
            }
            if told {
                <path class="flag" d={format!("M{} 0H{right}V7Z", right - 7)} />
            }
            <text class={classes!("en-n", label)} x={(x + width / 2).to_string()} y="8.5">
                { slot.server.0 }
            </text>
        </g>
    }
}
