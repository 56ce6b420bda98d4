//! The list of breakpoints, each with a checkbox and its hit count in the run shown, and buttons that go to the previous
//! or next hit.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;
use zablab_lab::{Action, Breakpoint, Direction, Lab};

use super::words::{self, Word};
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::{PageContext, use_page_context};
use crate::widgets::icon::Icon;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
    /// Number of servers.
    pub(crate) servers: u8,
}

#[component]
pub(crate) fn BreakpointList(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let (zxid, wrong) = (use_node_ref(), use_state(|| false));
    let list = props.lab.ask(Lab::breakpoints);
    let any = list.iter().any(|b| b.on);
    let to = |direction, icon: Icon, word: Word, id: &'static str| {
        html! {
            <button
                type="button"
                class="btn"
                onclick={context.ask(Action::StepHit(direction))}
                disabled={!any}
                data-kind="breakpoint"
                data-id={id}
            >
                { icon.at(12) }
                { word.get(lang) }
            </button>
        }
    };
    html! {
        <div class="breaks">
            <p class="mh">{ Word::BreakHint.get(lang) }</p>
            <div class="row">
                { to(Direction::Back, Icon::PreviousNotable, Word::PreviousHit, "previous") }
                { to(Direction::Forward, Icon::NextNotable, Word::NextHit, "next") }
            </div>
            <ul>{ for list.iter().map(|b| check(&context, b)) }</ul>
            { own(&context, props.servers, zxid, &wrong) }
        </div>
    }
}

fn check(context: &PageContext, b: &Breakpoint) -> Html {
    let (id, on) = (b.id.clone(), b.on);
    html! {
        <li key={b.id.clone()}>
            <label class="item check">
                <span>
                    <input
                        type="checkbox"
                        checked={on}
                        onchange={context.ask(Action::Break(id, !on))}
                        data-kind="breakpoint"
                        data-id={b.id.clone()}
                    />
                    { b.text.get(context.lang) }
                </span>
                <i title={words::met(context.lang, b.hits)}>
                    { format!("×{}", b.hits) }
                    <span class="sr">{ words::met(context.lang, b.hits) }</span>
                </i>
            </label>
        </li>
    }
}

/// The controls that add a breakpoint on a particular transaction, server or kind of message.
fn own(context: &PageContext, servers: u8, zxid: NodeRef, wrong: &UseStateHandle<bool>) -> Html {
    let lang = context.lang;
    let onsubmit = callback!([zxid, wrong, context.act], move |event: SubmitEvent| {
        event.prevent_default();
        let Some(field) = zxid.cast::<HtmlInputElement>() else {
            return;
        };
        let wanted = field.value();
        let wanted = wanted.trim().trim_start_matches('e').replace('·', ".");
        let id = format!("commit:{wanted}");
        let good = zablab_lab::Condition::parse(&id).is_some();
        if good {
            field.set_value("");
            act.emit(Action::Break(id, true));
        }
        wrong.set(!good);
    });
    let servers: Vec<(String, String)> = (1..=servers)
        .map(|id| (format!("fsync:{id}"), format!("S{id}")))
        .collect();
    let messages: Vec<(String, String)> = Lab::message_words()
        .into_iter()
        .map(|word| (format!("message:{word}"), word.to_ascii_uppercase()))
        .collect();
    html! {
        <>
            <hr class="msep" />
            <form class="row" {onsubmit}>
                <label>
                    <span>{ Word::CommitOf.get(lang) }</span>
                    <input
                        ref={zxid}
                        type="text"
                        class="field short"
                        autocomplete="off"
                        spellcheck="false"
                        placeholder="e1·3"
                        aria-invalid={wrong.then_some("true")}
                        data-kind="breakpoint"
                        data-id="zxid"
                    />
                </label>
                <button type="submit" class="btn" data-kind="breakpoint" data-id="add-zxid">
                    { Word::Add.get(lang) }
                </button>
            </form>
            if **wrong {
                <p class="mh bad" role="alert">{ Word::ZxidWrong.get(lang) }</p>
            }
            <div
                class="row"
            >
                { choice(context, Word::FsyncOn, "fsync", &servers) }
                { choice(context, Word::MessageArrives, "message", &messages) }
            </div>
        </>
    }
}

/// A drop-down that adds the picked breakpoint.
fn choice(
    context: &PageContext,
    label: Word,
    id: &'static str,
    options: &[(String, String)],
) -> Html {
    let onchange = context.act.reform(|event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        let picked = list.value();
        list.set_value("");
        Action::Break(picked, true)
    });
    html! {
        <label>
            <span>{ label.get(context.lang) }</span>
            <select class="field short" {onchange} data-kind="breakpoint" data-id={id}>
                <option value="" selected=true>{ "+" }</option>
                { for options.iter().map(|(value, text)| html! { <option value={value.clone()}>{ text }</option> }) }
            </select>
        </label>
    }
}
