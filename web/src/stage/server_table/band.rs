//! The band (a strip in the server table) that shows the progress of election, discovery and synchronization: what each
//! voter says, whether a quorum agrees, and the reason for the last event. It replaces the legend during these phases.

use yew::prelude::*;
use zablab_view::Lang;
use zablab_view::frame::{Phase, PhaseView, VoterBox, counted_first};

use super::words as say;
use crate::base::words::{self, Word};
use crate::widgets::context::use_page_context;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) view: PhaseView,
    /// Whether to also show the reason for the phase's latest event.
    pub(super) full: bool,
}

#[component]
pub(super) fn PhaseBand(props: &Props) -> Html {
    let context = use_page_context();
    let Props { view, full } = props;
    let (fact, reason) = (view.fact.get(context.lang), view.reason.get(context.lang));
    let name = words::phase(view.phase).unwrap_or(Word::Looking);
    html! {
        <div
            class="band"
            role="group"
            aria-label={context.word(name)}
            data-kind="band"
            data-id={view.phase.word()}
        >
            { bar(view, context.lang) }
            <span class="vt">
                <b title={fact.to_owned()}>{ fact }</b>
                if *full {
                    <span title={reason.to_owned()}>{ reason }</span>
                }
            </span>
        </div>
    }
}

/// Draws a box for each voter, with its name and what it has sent, above a progress bar with a tick at the quorum size.
/// Voters that count towards the quorum come first, so their boxes reach the tick exactly when there is a quorum.
fn bar(view: &PhaseView, lang: Lang) -> Html {
    let names: Vec<String> = view.slots.iter().map(|slot| say::say(lang, slot)).collect();
    let pitch: u32 = match (view.slots.len(), view.phase) {
        (..=3, _) => 46,
        (..=5, Phase::Synchronization) => 44,
        (..=5, _) => 36,
        _ => 30,
    };
    let width = pitch * view.slots.len() as u32 + 8;
    let counted = view.slots.iter().filter(|slot| slot.counts).count() as u32;
    let enough = counted >= u32::from(view.majority);
    let tick = u32::from(view.majority) * pitch;
    html! {
        <svg
            class={classes!("pbar", enough.then_some("enough"))}
            width={width.to_string()}
            height="40"
            viewBox={format!("-4 -4 {width} 40")}
            role="img"
            aria-label={names.join(", ")}
        >
            { for counted_first(&view.slots, |it| it.counts).into_iter().enumerate().map(|(at, s)| slot(at as u32 * pitch, pitch - 3, s)) }
            <rect class="ptrack" x="0" y="31" width={(width - 11).to_string()} height="3" />
            <rect
                class="pfill"
                x="0"
                y="31"
                width={(counted * pitch).saturating_sub(3).to_string()}
                height="3"
            />
            <path class="qt" d={format!("M{} 27V36", tick.saturating_sub(2))} />
        </svg>
    }
}

fn slot(x: u32, width: u32, slot: &VoterBox) -> Html {
    let class = match (slot.counts, slot.says.is_empty()) {
        (true, _) => "counts",
        (false, false) => "says",
        (false, true) => "mute",
    };
    let (left, wide, mid) = (format!("{x}.5"), width.to_string(), x + width / 2);
    html! {
        <>
            <rect
                class={classes!("ps", class)}
                x={left.clone()}
                y="-3"
                width={wide.clone()}
                height="30"
                rx="2"
            />
            if slot.down {
                <rect class="qh" x={left} y="-3" width={wide} height="30" rx="2" />
            }
            <text
                class={classes!("pwho", slot.down.then_some("down"))}
                x={mid.to_string()}
                y="4.5"
            >
                { slot.server.to_string() }
            </text>
            <text
                class={classes!("pwhat", (slot.says.len() > 3).then_some("word"))}
                x={mid.to_string()}
                y="19"
            >
                { if slot.says.is_empty() { "–" } else { slot.says.as_str() } }
            </text>
        </>
    }
}
