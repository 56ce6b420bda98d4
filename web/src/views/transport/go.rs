//! The "go to" popover: a field that accepts a step, a time, a commit, a crash or a chapter, and a list of this run's
//! moments.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use zablab_lab::{Action, Lab};
use zablab_view::Text;

use super::words::Word;
use crate::base::lab_handle::LabHandle;
use crate::widgets::context::use_page_context;
use crate::widgets::popover::{Item, use_close};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle<u64>,
    /// The current step.
    pub(crate) step: u64,
}

/// The field and its suggestions.
#[component]
pub(crate) fn GoField(props: &Props) -> Html {
    let context = use_page_context();
    let lang = context.lang;
    let close = use_close();
    let wrong = use_state(|| None::<Text>);
    let input = use_node_ref();
    let (lab, act) = (props.lab.clone(), context.act.clone());
    let onsubmit = callback!([wrong, input], move |event: SubmitEvent| {
        event.prevent_default();
        let Some(field) = input.cast::<HtmlInputElement>() else {
            return;
        };
        let wanted = field.value();
        match lab.ask(|lab| lab.place_of(&wanted)) {
            Ok(_) => {
                act.emit(Action::Go(wanted));
                close.emit(());
            }
            Err(why) => wrong.set(Some(why)),
        }
    });
    let offers = props.lab.ask(Lab::places);
    let concurrent = props.lab.ask(Lab::concurrent);
    html! {
        <div class="go">
            <form class="row" {onsubmit}>
                <label>
                    <span class="mh">{ Word::GoTo.get(lang) }</span>
                    <input
                        ref={input}
                        type="text"
                        class="field"
                        autocomplete="off"
                        spellcheck="false"
                        placeholder="14  3.2s  e1·3"
                        aria-invalid={wrong.is_some().then_some("true")}
                        data-kind="go"
                        data-id="field"
                    />
                </label>
                <button type="submit" class="btn" data-kind="go" data-id="go">
                    { Word::Go.get(lang) }
                </button>
            </form>
            if let Some(why) = &*wrong {
                <p class="mh bad" role="alert" data-kind="go" data-id="wrong">{ why.get(lang) }</p>
            } else {
                <p class="mh">{ Word::GoHint.get(lang) }</p>
            }
            if !concurrent.is_empty() {
                <p class="mh">
                    <b>{ Word::SameInstant.get(lang) }</b>
                </p>
                { for concurrent.iter().map(|line| html! {
                    <Item kind="concurrent" id={line.step.to_string()} onclick={context.ask(Action::Seek(line.step + 1))}
                        on={line.step + 1 == props.step} note={(line.step + 1).to_string()}>
                        { &line.who }{ " " }{ line.text.get(lang) }
                    </Item>
                }) }
            }
            if !offers.is_empty() {
                <p class="mh">
                    <b>{ Word::Moments.get(lang) }</b>
                </p>
                { for offers.iter().map(|offer| html! {
                    <Item kind="anchor" id={offer.anchor.clone()} onclick={context.ask(Action::Go(offer.anchor.clone()))}
                        on={(offer.step == props.step).then_some(true)} note={offer.step.to_string()}>
                        { offer.text.get(lang) }<small class="mono">{ &offer.anchor }</small>
                    </Item>
                }) }
            }
        </div>
    }
}
