//! Interactive words in a text: glossary terms with a tooltip, and links to ZooKeeper issues.

use yew::prelude::*;

use crate::browser::listen::listen;
use crate::views::book::in_player;
use crate::widgets::context::{set_to, toggle};
use crate::widgets::popover::holds;

pub(super) fn with_issues(text: &str) -> Html {
    in_player(&zablab_book::prose::with_issues(text))
}

#[derive(PartialEq, Properties)]
pub(crate) struct ExplainedProps {
    pub(crate) word: AttrValue,
    /// The term's definition.
    pub(crate) line: &'static str,
}

/// A glossary term with a dotted underline. A click shows its definition, and Esc or losing the focus hides it.
#[component]
pub(crate) fn Explained(props: &ExplainedProps) -> Html {
    let (open, button) = use_tooltip();
    let onkeydown = close_on_escape(&open);
    html! {
        <>
            <button
                type="button"
                ref={button}
                class="term"
                aria-expanded={open.to_string()}
                onclick={toggle(&open)}
                onblur={set_to(&open, false)}
                {onkeydown}
                data-kind="term"
                data-id={props.word.clone()}
            >
                { &props.word }
            </button>
            <span class="tip" role="status">
                if *open {
                    <span>{ props.line }</span>
                }
            </span>
        </>
    }
}

/// Returns whether a tooltip is open, and the node reference for its button. The tooltip closes on a press elsewhere. A
/// `blur` handler would not be enough, because Safari does not focus a button when it is pressed.
#[hook]
pub(super) fn use_tooltip() -> (UseStateHandle<bool>, NodeRef) {
    let (open, button) = (use_state(|| false), use_node_ref());
    let (setter, own) = (open.setter(), button.clone());
    use_effect_with(*open, move |is_open| {
        let close = move |event: &Event| {
            if event.target_dyn_into().is_some_and(|it| !holds(&own, &it)) {
                setter.set(false);
            }
        };
        let elsewhere = is_open.then(|| listen(&gloo_utils::document(), "pointerdown", close));
        move || drop(elsewhere)
    });
    (open, button)
}

/// A key handler that closes on Esc, and marks the event as handled so that the page ignores it.
pub(super) fn close_on_escape(open: &UseStateHandle<bool>) -> Callback<KeyboardEvent> {
    callback!([open], move |event: KeyboardEvent| {
        if event.key() == "Escape" && *open {
            event.prevent_default();
            open.set(false);
        }
    })
}
