//! Lets the reader scroll a tree that is too large for the client's view.
//!
//! Only the tree may move, and it shares one `<svg>` with the clients. So an empty box over the picture scrolls in its place, and
//! the picture is laid out again for the row that this box has reached.

use web_sys::Element;
use yew::prelude::*;
use zablab_view::Lang;
use zablab_view::stage::TreeScroll;

use crate::context::use_page_context;

/// The pixels of scrolling for one row.
const ROW: usize = 32;

crate::words::words! {
    Tree: "Scroll the tree", "滚动数据树";
}

#[derive(Clone, PartialEq)]
pub(super) struct Scrolling {
    pub(super) at: TreeScroll,
    pub(super) on_row: Callback<usize>,
}

#[derive(PartialEq, Properties)]
struct Props {
    scrolling: Scrolling,
    children: Html,
}

/// `targets` is an `<svg>` as large as the picture. It lies inside the box, so that a wheel or a finger on a target scrolls too.
pub(super) fn around(scrolling: Option<Scrolling>, targets: Html) -> Html {
    match scrolling {
        Some(scrolling) => html! { <Scroller {scrolling}>{ targets }</Scroller> },
        None => targets,
    }
}

fn row_of(element: &Element) -> usize {
    (element.scroll_top().max(0) as usize + ROW / 2) / ROW
}

#[component]
fn Scroller(props: &Props) -> Html {
    let (lang, node, at) = (use_page_context().lang, use_node_ref(), props.scrolling.at);
    use_effect_with((node.clone(), at), |(node, at)| {
        if let Some(element) = node
            .cast::<Element>()
            .filter(|it| row_of(it) != at.first_row)
        {
            element.set_scroll_top((at.first_row * ROW) as i32);
        }
    });
    let on_row = &props.scrolling.on_row;
    let onscroll = on_row.reform(|event: Event| row_of(&event.target_unchecked_into()));
    let onkeydown = on_row.filter_reform(move |event: KeyboardEvent| {
        let row = match &*event.key() {
            _ if event.default_prevented() => return None,
            "ArrowDown" => at.first_row + 1,
            "ArrowUp" => at.first_row.saturating_sub(1),
            "Home" => 0,
            "End" => at.max,
            _ => return None,
        };
        event.prevent_default();
        Some(row)
    });
    let onkeydown = Callback::from(move |event| onkeydown.emit(event).unwrap_or_default());
    html! {
        <div class="tree-scroll" ref={node} tabindex="0" role="group" aria-label={Word::Tree.get(lang)} {onscroll} {onkeydown} data-kind="tree-scroll">
            { props.children.clone() }
            <svg width="1" height={(at.max * ROW).to_string()} aria-hidden="true"></svg>
        </div>
    }
}
