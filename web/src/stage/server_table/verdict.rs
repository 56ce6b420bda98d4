//! The verdict line below the log columns. It shows the zxid of the highlighted write, the servers that hold that write,
//! its status and the reason.

use yew::prelude::*;
use zablab_view::Target;
use zablab_view::frame::{CellState, Slot, WriteVerdict, counted_first};

use super::{quorum, words as say};
use crate::base::words::Word;
use crate::widgets::context::{PageContext, use_page_context};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) verdict: WriteVerdict,
    /// Whether there is room for the long form, which adds "is on" or "not on" after the zxid, and the reason for the status
    /// at the end.
    pub(super) full: bool,
}

#[component]
pub(super) fn VerdictLine(props: &Props) -> Html {
    let context = use_page_context();
    let Props { verdict, full } = props;
    let zx = verdict.zxid;
    let onclick = context.look_at(Target::Transaction(zx));
    html! {
        <div class="verdict" data-kind="verdict" data-id={zx.to_string()}>
            <button
                type="button"
                class="vz"
                title={zx.hex()}
                data-kind="transaction"
                data-id={format!("lens/{zx}")}
                {onclick}
            >
                { zx.to_string() }
            </button>
            if *full {
                <span>
                    { context.word(if verdict.slots.iter().any(|it| it.state.is_held()) { Word::IsOn } else { Word::IsNotOn }) }
                </span>
            }
            { bar(&context, verdict) }
            <span
                class="vt"
            >
                <b title={verdict.fact.get(context.lang).to_owned()}>
                    { verdict.fact.get(context.lang) }
                </b>
                if *full {
                    <span title={verdict.reason.get(context.lang).to_owned()}>
                        { verdict.reason.get(context.lang) }
                    </span>
                }
            </span>
        </div>
    }
}

/// The quorum bar: one box per voter, and a tick at the majority. Voters that have the write on disk come first.
fn bar(context: &PageContext, verdict: &WriteVerdict) -> Html {
    let many = verdict.slots.len() > 5;
    let pitch: u32 = if many { 28 } else { 34 };
    let width = pitch * verdict.slots.len() as u32 + 8;
    let tick = u32::from(verdict.majority) * pitch;
    let (zx, slots) = (verdict.zxid, counted_first(&verdict.slots, |it| it.durable));
    let button = |slot: &Slot| {
        let id = slot.server;
        let name = say::slot(context.lang, &id.to_string(), slot.durable, slot.down);
        let onclick = context.look_at(Target::Entry(id, zx));
        html! {
            <button
                type="button"
                class="qbtn"
                title={name.clone()}
                aria-label={name}
                {onclick}
                data-kind="slot"
                data-id={id.to_string()}
                data-state={quorum::class(slot)}
                data-down={slot.down.to_string()}
            />
        }
    };
    html! {
        <div class={classes!("quo", many.then_some("q28"))}>
            <svg
                width={width.to_string()}
                height="36"
                viewBox={format!("-4 -8 {width} 36")}
                aria-hidden="true"
            >
                { for slots.iter().enumerate().map(|(at, s)| slot(at as u32 * pitch, pitch - 3, s)) }
                <path class="qt" d={format!("M{tick} -7V27")} />
                <path class="qtt" d={format!("M{} -7h8l-4 5Z", tick as i32 - 4)} />
            </svg>
            <div class="qbtns">{ for slots.iter().copied().map(button) }</div>
        </div>
    }
}

fn slot(x: u32, width: u32, slot: &Slot) -> Html {
    let class = quorum::class(slot);
    let committed = (slot.state >= CellState::Committed).then_some("committed");
    let (left, wide) = (format!("{x}.5"), width.to_string());
    html! {
        <>
            <rect
                class={classes!("qs", class, committed)}
                x={left.clone()}
                y="0"
                width={wide.clone()}
                height="22"
                rx="2"
            />
            if slot.down {
                <rect class="qh" x={left} y="0" width={wide} height="22" rx="2" />
            }
            <text
                class={classes!("qid", class, slot.down.then_some("down"))}
                x={(x + width / 2 + 1).to_string()}
                y="11.5"
            >
                { slot.server.to_string() }
            </text>
        </>
    }
}
