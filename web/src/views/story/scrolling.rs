//! The box in which a lesson's text scrolls when the stage and the controls leave too little room for it.

use web_sys::Element;
use yew::prelude::*;
use zablab_lab::Direction;

use crate::browser::projector::own_box;
use crate::widgets::motion::SizeObserver;

/// Browsers round scroll positions, so this many hidden pixels count as none.
const ROUNDING: i32 = 2;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    #[prop_or("prose formatted")]
    pub(crate) class: &'static str,
    #[prop_or_default]
    pub(crate) lang: Option<AttrValue>,
    /// The chapter, the move, and whether a reply or hint is shown. When these change, the box scrolls to the new text.
    pub(crate) moment: (usize, usize, bool),
    pub(crate) children: Html,
}

#[component]
pub(crate) fn ScrollingText(props: &Props) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), props.moment), |(node, _)| {
        if let Some(text) = node.cast::<Element>() {
            show_newest(&text);
        }
    });
    // The observer is made anew after each render, because another text may overflow a box of the same size.
    let observed = node.clone();
    use_effect(move || {
        let observer = observed.cast::<Element>().map(|text| {
            mark_crowded(&text);
            SizeObserver::of(&text, callback!([text], move |()| update_tab_stop(&text)))
        });
        move || drop(observer)
    });
    // The Page keys also step through the lesson, which they do again once the text is at its end.
    let onkeydown = |event: KeyboardEvent| {
        let direction = match event.key().as_str() {
            "PageDown" => Direction::Forward,
            "PageUp" => Direction::Back,
            _ => return,
        };
        if scroll_text(direction) {
            event.prevent_default();
        }
    };
    html! {
        <div class={props.class} ref={node} lang={props.lang.clone()} {onkeydown}>
            { props.children.clone() }
        </div>
    }
}

/// Lets the style sheet shorten a "Why…?" that the box would cut off. The mark is removed before
/// measuring, because the short link may be what makes the text fit.
fn mark_crowded(text: &Element) {
    // Neither call can fail, because the attribute's name is valid.
    let _ = text.remove_attribute("data-crowded");
    if text.scroll_height() > text.client_height() + ROUNDING {
        let _ = text.set_attribute("data-crowded", "");
    }
}

/// The keyboard needs to reach the box only if it scrolls.
fn update_tab_stop(text: &Element) {
    let scrolls =
        text.scroll_height() > text.client_height() || text.scroll_width() > text.client_width();
    // This cannot fail, because the attribute's name is valid.
    let _ = match scrolls {
        true => text.set_attribute("tabindex", "0"),
        false => text.remove_attribute("tabindex"),
    };
}

/// Scrolls to the reply if there is one, and otherwise to the top.
fn show_newest(text: &Element) {
    text.set_scroll_top(0);
    if let Ok(Some(reply)) = text.query_selector(".reply") {
        let top = |it: &Element| own_box(it.get_bounding_client_rect().top());
        text.set_scroll_top((top(&reply) - top(text)) as i32 - ROUNDING);
    }
}

/// Scrolls the lesson's text until `part` of it is at the top, or as near as it gets.
pub(super) fn reveal(part: &Element) {
    if let Ok(Some(text)) = part.closest(".prose, .figure-text") {
        let top = |element: &Element| own_box(element.get_bounding_client_rect().top());
        text.set_scroll_top(text.scroll_top() + (top(part) - top(&text)) as i32 - ROUNDING);
    }
}

fn find(css: &str) -> Option<Element> {
    gloo_utils::document().query_selector(css).ok().flatten()
}

/// Scrolls the lesson's text by most of a page. Returns false if nothing is hidden in that direction.
pub(crate) fn scroll_text(direction: Direction) -> bool {
    let Some(text) = find(".prose") else {
        return false;
    };
    // Of a lecture's four lines, three go by, so that no line is cut in half.
    let (before, page) = (text.scroll_top(), (text.client_height() * 3 + 2) / 4);
    text.set_scroll_top(match direction {
        Direction::Forward => before + page,
        Direction::Back => before - page,
    });
    (text.scroll_top() - before).abs() > ROUNDING
}

/// The height of a window in which the text need not scroll and the stage keeps its details, in layout pixels. It is
/// `None` outside the story view.
pub(crate) fn wanted_height() -> Option<i32> {
    const STAGE: i32 = 290;
    const MAP: i32 = 420;
    let (app, text, stage) = (find(".storied")?, find(".prose")?, find(".pictures")?);
    let for_text = text.scroll_height() - text.client_height();
    let for_stage = find(".map, .experiment").map_or(STAGE, |_| MAP) - stage.client_height();
    let is_beside =
        text.get_bounding_client_rect().left() >= stage.get_bounding_client_rect().right();
    let more = match is_beside {
        true => for_text.max(for_stage),
        false if for_text > 0 => for_text + for_stage.max(0),
        false => for_stage,
    };
    Some(app.client_height() + more)
}
