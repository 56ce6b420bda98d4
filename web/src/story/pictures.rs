//! The picture of a story: one stage, or two for the same script by two rules.
//!
//! Only in the first one something can be done: it happens in both, or ends the comparison with a corrected run,
//! which has a script of its own.

use std::sync::Arc;

use yew::prelude::*;
use zablab_lab::{Beside, Lab, Telling};
use zablab_view::Lang;
use zablab_view::stage::Shot;

use super::story_words as say;
use crate::app::Tell;
use crate::lab_handle::LabHandle;
use crate::stage::{Stage, Stages};
use crate::words::seconds;

pub(crate) fn pictures(
    lab: &Lab,
    told: &Telling,
    beside: Option<&Beside>,
    lang: Lang,
    (stages, hands): (&Stages, Option<LabHandle<u64>>),
    tell: &Callback<Tell>,
) -> Html {
    let stage = |shot: Option<Arc<Shot>>, tools, hands: Option<LabHandle<u64>>| {
        let Some(shot) = shot else {
            return Html::default();
        };
        // Before the first move there is no line.
        let label = match shot.line.get(lang) {
            "" => told.plain().get(lang).to_owned(),
            line => line.to_owned(),
        };
        html! { <Stage {shot} {label} {lang} stages={stages.clone()} {tools} {hands} {tell} /> }
    };
    let here = stage(lab.shot(), told.tool_buttons.clone(), hands);
    let Some(beside) = beside else {
        return html! { <div class="pictures">{ here }</div> };
    };
    html! {
        <div class="pictures side-by-side">
            <div class="half" data-kind="half" data-id="here">
                <div class="half-name"><h2>{ beside.here.get(lang) }</h2></div>
                { here }
            </div>
            <div class="half" data-kind="half" data-id="there">
                <div class="half-name"><h2>{ beside.there.get(lang) }</h2>
                    if let Some(parting) = beside.parting {
                        <b class="parting" data-kind="parting">{ say::first_difference(lang, &seconds(parting.after_us)) }</b>
                    }
                </div>
                { stage(beside.shot.clone(), Vec::new(), None) }
            </div>
        </div>
    }
}
