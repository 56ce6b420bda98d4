//! Lets the reader answer a practice question by clicking a server. It lays a large button, with a label above it, over each
//! server on the stage.
//!
//! The buttons are in a second `<svg>`, because only SVG can position them without a style attribute.

use std::rc::Rc;
use std::sync::Arc;

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::practice::Case;
use zablab_view::Target;
use zablab_view::stage::Shot;

use super::PracticeRequest;
use super::words::Word;
use crate::widgets::context::use_page_context;
use crate::widgets::motion::SizeObserver;

/// The room for the label above a server, in pixels.
const ABOVE: f32 = 50.0;
/// How far a label may extend above a stage that has no room for wires. The style sheet keeps this free in low windows.
const OVERHANG: f32 = 32.0;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) case: Rc<Case>,
    pub(super) shot: Arc<Shot>,
    pub(super) ask: Callback<PracticeRequest>,
}

#[component]
pub(super) fn Servers(props: &Props) -> Html {
    let (lang, frame) = (use_page_context().lang, use_node_ref());
    let size = use_state_eq(|| (0, 0));
    let set_size = size.setter();
    use_effect_with(frame.clone(), move |frame| {
        let watcher = frame.cast::<Element>().map(|frame| {
            let measured = frame.clone();
            let measure =
                move |()| set_size.set((measured.client_width(), measured.client_height()));
            SizeObserver::of(&frame, Callback::from(measure))
        });
        move || drop(watcher)
    });
    let (width, height) = (size.0.unsigned_abs(), size.1.unsigned_abs());
    let mut buttons = Vec::new();
    if width > 0 && height > 0 {
        let animation = props.shot.animation(width, height, lang);
        let (things, zoom) = (
            animation.pressables(),
            width as f32 / animation.area().width,
        );
        for (at, answer) in props.case.answers().iter().enumerate() {
            let target = answer.server.map(Target::Server);
            let Some(thing) = things.iter().find(|it| Some(&it.target) == target.as_ref()) else {
                continue;
            };
            let (area, whole) = (thing.area, |length: f32| (length as i32).to_string());
            let top = (area.y * zoom - ABOVE).max(-OVERHANG);
            buttons.push(html! {
                <foreignObject
                    key={at}
                    x={whole(area.x * zoom)}
                    y={whole(top)}
                    width={whole(area.width * zoom)}
                    height={whole((area.y + area.height) * zoom - top)}
                >
                    <button
                        xmlns="http://www.w3.org/1999/xhtml"
                        type="button"
                        onclick={props.ask.reform(move |_| PracticeRequest::Answer(at))}
                        aria-keyshortcuts={answer.server.map(|it| it.0.to_string())}
                        data-kind="practice-answer"
                        data-id={thing.id.clone()}
                    >
                        <span xmlns="http://www.w3.org/1999/xhtml">{ answer.text.get(lang) }</span>
                    </button>
                </foreignObject>
            });
        }
    }
    html! {
        <div
            class="practice-servers"
            ref={frame}
            role="group"
            aria-label={Word::Servers.get(lang)}
        >
            <svg role="none">{ for buttons }</svg>
        </div>
    }
}
