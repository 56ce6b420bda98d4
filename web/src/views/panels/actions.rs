//! The table's toolbar: the most used entries of the selected server's menu, one press away.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;
use zablab_lab::{Action, Transport};
use zablab_view::Target;
use zablab_view::inspect::Offer;

use crate::base::lab_handle::LabHandle;
use crate::base::words::Word;
use crate::views::inspect::{FaultMenu, InspectWord};
use crate::views::transport::edits;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::menu::drawing;
use crate::widgets::popover::Popover;

/// The ids of the menu entries, each with a label that is short enough for a toolbar.
const BUTTONS: [(&str, Word); 8] = [
    ("restart", Word::Restart),
    ("crash-power", Word::PowerLoss),
    ("crash-process", Word::Kill),
    ("resume", Word::Resume),
    ("pause", Word::Pause),
    ("isolate", Word::Isolate),
    ("write", Word::Write),
    ("heal", Word::Heal),
];

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// Lets the menu of faults ask the simulator which faults can be injected.
    pub(crate) lab: LabHandle,
    /// Whether any network link is cut.
    pub(crate) cut: bool,
    /// The playback state. If given, the panel also has undo and redo buttons, for layouts whose playback bar has no room
    /// for them.
    #[prop_or_default]
    pub(crate) transport: Option<Transport>,
}

#[component]
pub(crate) fn Actions(props: &Props) -> Html {
    let context = use_page_context();
    let id = context.selected;
    let ids = BUTTONS.map(|(id, _)| id);
    let Some(offers) = props.lab.ask(|lab| lab.server_offers(id, &ids)) else {
        return Html::default();
    };
    let [restart, power, kill, resume, pause, isolate, write, heal] = BUTTONS.map(|(id, word)| {
        let offer = offers.iter().find(|it| it.id == id)?;
        Some((offer, word))
    });
    let is_possible =
        |entry: Option<(&Offer, Word)>| entry.is_some_and(|(it, _)| it.refusal.is_none());
    let button = |entry: Option<(&Offer, Word)>| {
        entry.map(|(it, word)| act(&context, it, word, it.refusal.is_none()))
    };
    html! {
        <div class="acts" role="group" aria-label={id.to_string()}>
            <span class="who">{ id.to_string() }</span>
            if is_possible(restart) {
                { button(restart) }
            } else {
                { button(power) }
                { button(kill) }
            }
            { button(if is_possible(resume) { resume } else { pause }) }
            { button(isolate) }
            { button(write) }
            <Popover
                id="faults"
                label={InspectWord::Faults.get(context.lang)}
                face={html! { <span aria-hidden="true">{ InspectWord::Faults.get(context.lang) }{ " ▾" }</span> }}
            >
                <FaultMenu lab={props.lab.clone()} target={Target::Server(id)} />
            </Popover>
            <span class="bar2" />
            { heal.map(|(it, word)| act(&context, it, word, props.cut)) }
            if let Some(transport) = &props.transport {
                <span class="pair">{ edits(&context, transport) }</span>
            }
        </div>
    }
}

fn act(context: &PageContext, offer: &Offer, word: Word, enabled: bool) -> Html {
    let ask = context.ask(Action::from(offer.operation.clone()));
    let onclick = move |event: MouseEvent| {
        // Remove the focus after a mouse click, so that Space plays the run instead of repeating the action.
        let pressed: Option<Element> = event.target_dyn_into();
        let button = pressed.and_then(|it| it.closest("button").ok()?);
        let button = button.and_then(|it| it.dyn_into::<HtmlElement>().ok());
        if let Some(button) = button.filter(|_| event.detail() > 0) {
            let _ = button.blur();
        }
        ask.emit(event);
    };
    html! {
        <button
            type="button"
            class="btn"
            {onclick}
            disabled={!enabled}
            data-kind="action"
            data-id={offer.id.clone()}
        >
            { drawing(offer.icon()).html() }
            <span>{ context.word(word) }</span>
        </button>
    }
}
