//! The action buttons for the selected server.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;
use zablab_lab::{Action, Command, CrashKind, Transport};
use zablab_view::Target;
use zablab_view::frame::{Power, ServerRow};

use crate::context::{PageContext, use_page_context};
use crate::inspect::{FaultMenu, InspectWord};
use crate::lab_handle::LabHandle;
use crate::transport::edits;
use crate::widgets::icon::Icon;
use crate::widgets::popover::Popover;
use crate::words::Word;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// Lets the menu of faults ask the simulator which faults can be injected.
    pub(crate) lab: LabHandle,
    pub(crate) rows: Vec<ServerRow>,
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
    let Some(row) = props.rows.iter().find(|row| row.id == context.selected) else {
        return Html::default();
    };
    let id = row.id;
    let up = row.power == Power::Up;
    let down = !row.power.has_memory();
    let crash = |kind| Action::Perform(Command::Crash { server: id, kind });
    html! {
        <div class="acts" role="group" aria-label={id.to_string()}>
            <span class="who">{ id.to_string() }</span>
            if down {
                { act(&context, Icon::Restart, Word::Restart, "restart", Action::Perform(Command::Restart(id)), true) }
            } else {
                { act(&context, Icon::Power, Word::PowerLoss, "crash-power", crash(CrashKind::Power), true) }
                { act(&context, Icon::Close, Word::Kill, "crash-process", crash(CrashKind::Process), true) }
            }
            if row.power == Power::Paused {
                { act(&context, Icon::Thaw, Word::Resume, "resume", Action::Perform(Command::Resume(id)), true) }
            } else {
                { act(&context, Icon::Freeze, Word::Pause, "pause", Action::Perform(Command::Pause(id)), up) }
            }
            { act(&context, Icon::Isolate, Word::Isolate, "isolate", Action::Isolate(id), true) }
            { act(&context, Icon::Write, Word::Write, "write", Action::Write(id), true) }
            <Popover id="faults" label={InspectWord::Faults.get(context.lang)} face={html! { <span aria-hidden="true">{ InspectWord::Faults.get(context.lang) }{ " ▾" }</span> }}>
                <FaultMenu lab={props.lab.clone()} target={Target::Server(id)} />
            </Popover>
            <span class="bar2" />
            { act(&context, Icon::Heal, Word::Heal, "heal", Action::Perform(Command::Heal(None)), props.cut) }
            if let Some(transport) = &props.transport { <span class="pair">{ edits(&context, transport) }</span> }
        </div>
    }
}

fn act(
    context: &PageContext,
    icon: Icon,
    word: Word,
    id: &'static str,
    action: Action,
    enabled: bool,
) -> Html {
    let ask = context.ask(action);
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
        <button type="button" class="btn" {onclick} disabled={!enabled} data-kind="action" data-id={id}>
            { icon.html() }<span>{ context.word(word) }</span>
        </button>
    }
}
