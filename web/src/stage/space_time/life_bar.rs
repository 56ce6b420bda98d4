//! The milestones in the life of one write, such as proposed, on disk and committed, as a row of buttons. Each button
//! goes to its step.

use yew::prelude::*;
use zablab_lab::Action;
use zablab_view::space_time::{Life, Station, StationKind};

use super::space_time_words as words;
use crate::widgets::context::PageContext;

/// Renders the row of buttons. `shown` is the current step.
pub(super) fn life_bar(
    context: &PageContext,
    life: &Life,
    shown: u64,
    on_close: Callback<MouseEvent>,
) -> Html {
    let station = |station: &Station| {
        let class = match station.kind {
            StationKind::Asked | StationKind::Forwarded | StationKind::Told => "slate",
            StationKind::Proposed | StationKind::Written => "vol",
            StationKind::Forced => "dur",
            StationKind::Committed | StationKind::Applied => "com",
            StationKind::Cut => "loss",
            StationKind::Snapshot | StationKind::Backup => "copy",
        };
        let now = station.step + 1 == shown;
        html! {
            <li>
                <button
                    type="button"
                    class={classes!("station", class)}
                    aria-current={now.then_some("step")}
                    onclick={context.ask(Action::Seek(station.step + 1))}
                    data-kind="station"
                    data-id={station.step.to_string()}
                >
                    <span class="n">{ station.step + 1 }</span>
                    { station.text.get(context.lang) }
                </button>
            </li>
        }
    };
    let name = words::life_of(context.lang, life.zxid);
    html! {
        <div class="lifebar" role="group" aria-label={name.clone()}>
            <b>{ name }</b>
            <ol>{ for life.stations.iter().map(station) }</ol>
            <button
                type="button"
                class="btn quiet i"
                aria-label={words::Word::Close.get(context.lang)}
                title={words::Word::Close.get(context.lang)}
                onclick={on_close}
                data-kind="space-time"
                data-id="close-life"
            >
                { "✕" }
            </button>
        </div>
    }
}
