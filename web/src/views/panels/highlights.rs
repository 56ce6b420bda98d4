//! The buttons that highlight the causes of an event, or the life of a write, in the chart. While a
//! life is shown, its stations take their place, and each goes to its step.

use yew::prelude::*;
use zablab_lab::{Action, Highlight};
use zablab_view::Lang;
use zablab_view::frame::Zx;
use zablab_view::life::{Life, Station, StationKind};

use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, use_page_context};

crate::base::words::words! {
    Highlight: "Highlight in the chart", "在图中突出显示";
    Causes: "Causes", "因果";
    CausesLong: "Causes and effects of the event shown", "此事件的前因后果";
    Close: "Show everything again", "重新显示全部";
}

crate::base::words::phrases! {
    life_of(zxid: Zx): "Life of {zxid}", "{zxid} 的全过程";
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) chosen: Option<Highlight>,
    /// The write whose life has a button.
    pub(crate) offers: Option<Zx>,
    pub(crate) shows_chart: bool,
    pub(crate) on_choice: Callback<Option<Highlight>>,
}

#[component]
pub(crate) fn Highlights(props: &Props) -> Html {
    let (context, shown) = (use_page_context(), *props.lab.key());
    let lang = context.lang;
    let (traced, causes) = match props.chosen {
        Some(Highlight::Life(zx)) => {
            let length = props.lab.ask(|lab| lab.transport().total);
            (Some((zx, shown.branch, shown.edition, length)), None)
        }
        causes => (None, causes),
    };
    // Tracing a write replays its steps, so it is done again only when the run has changed.
    let life = use_memo(traced, |traced| {
        traced.and_then(|(zx, branch, ..)| props.lab.ask(|lab| lab.life(branch, zx)))
    });
    let choose = |wanted| props.on_choice.reform(move |_| wanted);
    if let Some(life) = &*life {
        return life_bar(&context, life, shown.step, choose(None));
    }
    let is_pressed = causes.is_some() && props.shows_chart;
    html! {
        <div class="highlights" role="group" aria-label={Word::Highlight.get(lang)}>
            <span aria-hidden="true">{ Word::Highlight.get(lang) }</span>
            <button
                type="button"
                class="btn"
                aria-pressed={is_pressed.to_string()}
                title={Word::CausesLong.get(lang)}
                onclick={choose((!is_pressed).then_some(causes.unwrap_or(Highlight::Causes)))}
                data-kind="space-time"
                data-id="causes"
            >
                { Word::Causes.get(lang) }
            </button>
            if let Some(zx) = props.offers {
                <button
                    type="button"
                    class="btn"
                    onclick={choose(Some(Highlight::Life(zx)))}
                    data-kind="space-time"
                    data-id="life"
                >
                    { life_of(lang, zx) }
                </button>
            }
        </div>
    }
}

/// `shown` is the number of steps that are shown.
fn life_bar(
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
    let name = life_of(context.lang, life.zxid);
    html! {
        <div class="highlights" role="group" aria-label={name.clone()}>
            <b>{ name }</b>
            <ol>{ for life.stations.iter().map(station) }</ol>
            <button
                type="button"
                class="btn quiet i"
                aria-label={Word::Close.get(context.lang)}
                title={Word::Close.get(context.lang)}
                onclick={on_close}
                data-kind="space-time"
                data-id="close-life"
            >
                { "✕" }
            </button>
        </div>
    }
}
