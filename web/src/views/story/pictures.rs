//! The picture of a lesson: one stage, or two that compare the same script under different rules.
//!
//! Only the first stage is interactive, and an action on it applies to both runs. If the second run is a corrected one with
//! its own script, an action ends the comparison instead.

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::{Beside, Lab, StoryView};
use zablab_view::Lang;
use zablab_view::stage::Shot;

use super::rules::{KeptValues, RunWording};
use super::story_words as say;
use crate::base::lab_handle::LabHandle;
use crate::base::words::seconds;
use crate::stage::{StageComponent, Stages};
use crate::widgets::context::use_page_context;

/// With `may_seek`, the headings of a chart lead to their moves.
pub(crate) fn pictures(
    lab: &Lab,
    story: &StoryView,
    beside: Option<&Beside>,
    lang: Lang,
    (stages, hands, may_seek): (&Stages, Option<LabHandle<u64>>, bool),
) -> Html {
    let stage = |shot: Option<Arc<Shot>>, tools, hands: Option<LabHandle<u64>>, seeks_from| {
        let Some(shot) = shot else {
            return Html::default();
        };
        // The picture has no caption until the run has advanced, so use the lesson's current text as its label.
        let label = match shot.line.get(lang) {
            "" => story.plain().get(lang).to_owned(),
            line => line.to_owned(),
        };
        let stages = stages.clone();
        html! { <StageComponent {shot} {label} {lang} {stages} {tools} {hands} {seeks_from} /> }
    };
    let seeks_from = may_seek.then(|| lab.earliest_move());
    let here = stage(lab.shot(), story.tool_buttons.clone(), hands, seeks_from);
    let Some(beside) = beside else {
        return html! { <div class="pictures">{ here }<KeptValues run=0 /></div> };
    };
    let names = [&beside.here, &beside.there].map(|it| it.get(lang).to_owned());
    let parting = beside
        .parting
        .map(|it| say::first_difference(lang, &seconds(it.after_us)));
    let there = stage(beside.shot.clone(), Vec::new(), None, None);
    html! { <Halves {names} {parting} {here} {there} /> }
}

#[derive(PartialEq, Properties)]
struct HalvesProps {
    names: [String; 2],
    /// The label that says when the runs first differ.
    parting: Option<String>,
    here: Html,
    there: Html,
}

/// The two pictures of a comparison. If only one fits, the style sheet hides the other and shows a switch.
#[component]
fn Halves(props: &HalvesProps) -> Html {
    let chosen = use_state_eq(|| "here");
    let has_rules = use_page_context().lesson.rules.is_some();
    let [here, there] = &props.names;
    let choice = |id: &'static str, name: &String| {
        let onclick = callback!([chosen], move |_: MouseEvent| chosen.set(id));
        html! {
            <button
                type="button"
                aria-pressed={(*chosen == id).to_string()}
                {onclick}
                data-kind="show-half"
                data-id={id}
            >
                { name }
            </button>
        }
    };
    let class = |id: &str| classes!("half", (*chosen != id).then_some("unchosen"));
    html! {
        <div class={classes!("pictures", "side-by-side", has_rules.then_some("with-rules"))}>
            <div class="conf half-switch">{ choice("here", here) }{ choice("there", there) }</div>
            <div class={class("here")} data-kind="half" data-id="here">
                <div class="half-name">
                    <h2>{ here }</h2>
                </div>
                <RunWording run=0 />
                { props.here.clone() }
                <KeptValues run=0 />
            </div>
            <div class={class("there")} data-kind="half" data-id="there">
                <div class="half-name">
                    <h2>{ there }</h2>
                    if let Some(parting) = &props.parting {
                        <b class="parting" data-kind="parting">{ parting }</b>
                    }
                </div>
                <RunWording run=1 />
                { props.there.clone() }
                <KeptValues run=1 />
            </div>
        </div>
    }
}
