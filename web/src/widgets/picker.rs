//! Choices among a few values: a native `<select>` styled as a button, or a row of buttons.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::widgets::icon::Icon;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) label: AttrValue,
    pub(crate) class: AttrValue,
    /// The `data-id` of the control. Despite the name, this is not its `data-kind`, which is always `picker`.
    pub(crate) kind: AttrValue,
    /// The value and the label of each option.
    pub(crate) options: Vec<(String, String)>,
    pub(crate) value: AttrValue,
    pub(crate) on_pick: Callback<String>,
}

#[component]
pub(crate) fn Picker(props: &Props) -> Html {
    let onchange = props.on_pick.reform(|event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        list.value()
    });
    // Once the reader has chosen an option, the browser ignores its attribute `selected`.
    let node = use_node_ref();
    let chosen = props.options.iter().position(|it| *it.0 == *props.value);
    use_effect_with((node.clone(), chosen), |(node, chosen)| {
        if let Some((list, at)) = node.cast::<HtmlSelectElement>().zip(*chosen) {
            list.set_selected_index(at as i32);
        }
    });
    html! {
        <span class={classes!("picker", props.class.clone())}>
            <select
                ref={node}
                {onchange}
                aria-label={props.label.clone()}
                title={props.label.clone()}
                data-kind="picker"
                data-id={props.kind.clone()}
            >
                { for props.options.iter().map(|(value, text)| html! {
                    <option value={value.clone()} selected={*value == *props.value}>{ text }</option>
                }) }
            </select>
            { Icon::Down.at(12) }
        </span>
    }
}

/// A button in a row of choices: its id, its label, whether it is chosen, and what a press does.
type ChoiceButton = (&'static str, &'static str, bool, Callback<MouseEvent>);

/// A group of mutually exclusive buttons below a heading. `kind` is their `data-kind`.
pub(crate) fn choices(head: &'static str, kind: &'static str, all: Vec<ChoiceButton>) -> Html {
    let button = |(id, label, on, onclick): ChoiceButton| {
        html! {
            <button
                type="button"
                aria-pressed={on.to_string()}
                {onclick}
                data-kind={kind}
                data-id={id}
            >
                { label }
            </button>
        }
    };
    html! {
        <div>
            <span>{ head }</span>
            <div class="conf" role="group" aria-label={head}>
                { for all.into_iter().map(button) }
            </div>
        </div>
    }
}
