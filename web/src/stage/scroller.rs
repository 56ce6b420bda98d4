//! Lets the reader scroll a tree that is too large for the client's view.
//!
//! Only the tree may move, and it shares one `<svg>` with the clients. So an empty box over the picture scrolls in its place, and
//! the picture is laid out again for the row that this box has reached.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;
use zablab_view::Lang;
use zablab_view::stage::TreeScroll;

use crate::widgets::context::use_page_context;

/// The pixels of scrolling for one row.
const ROW: usize = 32;

crate::base::words::words! {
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

fn scroll_to(node: &NodeRef, row: usize) {
    if let Some(element) = node.cast::<Element>() {
        element.set_scroll_top((row * ROW) as i32);
    }
}

#[component]
fn Scroller(props: &Props) -> Html {
    let (lang, node, at) = (use_page_context().lang, use_node_ref(), props.scrolling.at);
    let reported = use_mut_ref(|| None);
    let own = Rc::clone(&reported);
    use_effect_with((node.clone(), at), move |(node, at)| {
        // The box may have scrolled on since it reported this row. Setting it back would stop a wheel or a swipe halfway.
        if *own.borrow() != Some(at.first_row) {
            scroll_to(node, at.first_row);
        }
    });
    let onscroll = props.scrolling.on_row.reform(move |event: Event| {
        *reported
            .borrow_mut()
            .insert(row_of(&event.target_unchecked_into()))
    });
    let onkeydown = callback!([node], move |event: KeyboardEvent| {
        let row = match &*event.key() {
            _ if event.default_prevented() => return,
            "ArrowDown" => at.first_row + 1,
            "ArrowUp" => at.first_row.saturating_sub(1),
            "Home" => 0,
            "End" => at.max,
            _ => return,
        };
        event.prevent_default();
        scroll_to(&node, row);
    });
    html! {
        <div
            class="tree-scroll"
            ref={node}
            tabindex="0"
            role="group"
            aria-label={Word::Tree.get(lang)}
            {onscroll}
            {onkeydown}
            data-kind="tree-scroll"
        >
            { props.children.clone() }
            <svg width="1" height={(at.max * ROW).to_string()} aria-hidden="true" />
        </div>
    }
}
