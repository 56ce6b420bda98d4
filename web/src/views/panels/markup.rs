//! Small markup helpers. They keep the wasm small, because `html!` would otherwise expand to the same code at every
//! use.

use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

/// An element with a class and content.
#[inline(never)]
pub(super) fn element(tag: &'static str, class: &'static str, inside: Html) -> Html {
    html! { <@{tag} class={class}>{ inside }</@> }
}

/// A `<span>` with a class and a text.
#[inline(never)]
pub(super) fn span(class: &'static str, text: impl Into<AttrValue>) -> Html {
    element("span", class, Html::VText(text.into().into()))
}

/// A `<p>` with a class and a text.
#[inline(never)]
pub(super) fn line(class: &'static str, text: impl Into<AttrValue>) -> Html {
    element("p", class, Html::VText(text.into().into()))
}

/// A status icon for `state`: a ring with a tick (`kept`), a triangle (`risk`), a dotted ring (`open`), a cross on a filled
/// square (`lost`), or else a dash. The caller puts a label beside it.
pub(super) fn sign(class: &'static str, state: &str) -> Html {
    const RING: &str = "M12.500 7A5.500 5.500 0 1 1 1.500 7A5.500 5.500 0 1 1 12.500 7Z";
    let (shape, inside) = match state {
        "kept" => (RING, "M4.500 7.200 6.300 9 9.600 5.300"),
        "risk" => ("M7 1.500 13 12.500H1Z", "M7 5.500V9M7 10.500V11.300"),
        "open" => (RING, ""),
        "lost" => ("M1 1H13V13H1Z", "M4 4 10 10M10 4 4 10"),
        _ => ("", "M3 7H11"),
    };
    html! {
        <svg {class} width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
            <path class="out" d={shape} />
            <path class="in" d={inside} />
        </svg>
    }
}

/// A callback that clicks a hidden file input.
pub(crate) fn pressing(field: &NodeRef) -> Callback<MouseEvent> {
    callback!([field], move |_| {
        if let Some(field) = field.cast::<HtmlElement>() {
            field.click();
        }
    })
}

/// Scrolls an element into view by the shortest distance.
pub(super) fn bring_into_view(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}
