//! Exports the drawing of a run, as image or video files from the "Share" dialog, and as a printed handout.
//!
//! The core crates draw the SVG. This module offers the options and has the browser rasterize the SVG.

mod chooser;
mod handout;
mod pixels;

use gloo_events::EventListener;
use yew::prelude::*;

use crate::context::use_page_context;
use crate::lab_handle::LabHandle;
pub(crate) use chooser::Chooser;

/// A handle to the lab that never triggers a render, because a picture is made only on request.
type FigureHandle = LabHandle<()>;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: FigureHandle,
    pub(crate) children: Html,
}

/// A wrapper component that gives the "Picture" dialogs among its children access to the simulator. When a lesson or the
/// story view is printed, this component also replaces the page with a handout.
#[component]
pub(crate) fn Figures(props: &Props) -> Html {
    let context = use_page_context();
    let printed = (
        props.lab.clone(),
        context.lang,
        context.ui.view() == "story",
        context.lesson.unit,
    );
    use_effect_with(printed, |printed| {
        let (window, (lab, lang, is_story, unit)) = (gloo_utils::window(), printed.clone());
        let show = move |_: &Event| {
            if is_story || lab.ask(|it| it.story_view().lesson) {
                lab.ask(|it| handout::show(it, unit.as_ref(), lang));
            }
        };
        let listeners = [
            EventListener::new(&window, "beforeprint", show),
            EventListener::new(&window, "afterprint", |_| handout::remove()),
        ];
        move || drop(listeners)
    });
    html! { <ContextProvider<FigureHandle> context={props.lab.clone()}>{ props.children.clone() }</ContextProvider<FigureHandle>> }
}
