//! A button that opens a small box beside it, such as a menu, a list of checkboxes or a field.
//!
//! ```text
//!   [ button ▾ ]   aria-expanded; Enter, Space or a click open and close it
//!   ┌──────────┐
//!   │ children │   the first control has the focus; arrows, Home and End go from one to the next
//!   └──────────┘   Esc, a pick, or leaving it closes; Esc and a pick give the focus back
//! ```
//! The box has a fixed position, so no scrolling ancestor clips it. Its place follows from the button's layout, and CSS
//! classes select only the side and the maximum height. If it fits on neither side, it becomes a sheet at the bottom of
//! the window. It is not modal, and popovers cannot be nested.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use crate::browser::focus::{find_all, focus};
use crate::browser::listen::listen;
use crate::browser::projector;
use crate::widgets::context::{toggle, window_size};

/// The selector for the focusable elements in a box.
const STOPS: &str =
    "button:not(:disabled), input:not(:disabled), select, summary, textarea, a[href]";
/// The minimum distance from the edge of the window, in pixels.
const EDGE: f64 = 8.0;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// `data-id` of the button, unique on the page.
    pub(crate) id: AttrValue,
    /// The accessible name of the button and the box.
    pub(crate) label: AttrValue,
    /// The content of the button. Screen readers get `label` even if this is only an icon.
    pub(crate) face: Html,
    /// Classes of the button, in addition to `btn`.
    #[prop_or_default]
    pub(crate) class: Classes,
    /// The box opens whenever this changes to a non-zero value, for example after a keyboard shortcut.
    #[prop_or_default]
    pub(crate) summons: u32,
    /// Whether the children stay in the document while the box is closed, so that an embedding page can read their `data-`
    /// attributes.
    #[prop_or_default]
    pub(crate) keeps_children: bool,
    pub(crate) children: Html,
}

/// The context through which the controls in a box can close it.
#[derive(Clone, PartialEq)]
struct Close(Callback<()>);

/// Returns a callback that closes the surrounding box and gives the focus back to its button. Outside a box it does
/// nothing.
#[hook]
pub(crate) fn use_close() -> Callback<()> {
    use_context::<Close>()
        .map(|close| close.0)
        .unwrap_or_default()
}

/// The button with its box.
#[component]
pub(crate) fn Popover(props: &Props) -> Html {
    let open = use_state(|| false);
    let side = use_state(String::new);
    let (around, panel) = (use_node_ref(), use_node_ref());
    let set_open = open.setter();
    use_effect_with(props.summons, move |summons| {
        if *summons != 0 {
            set_open.set(true);
        }
    });
    let (set_side, nodes) = (side.setter(), (around.clone(), panel.clone()));
    use_effect_with((*open, nodes), move |(is_open, (around, panel))| {
        if *is_open && let (Some(around), Some(panel)) = (around.cast(), panel.cast()) {
            set_side.set(side_of(&around, &panel));
        } else {
            set_side.set(String::new());
        }
    });
    // Focus only after the box is placed, because it is invisible and cannot be focused before.
    use_effect_with((side.is_empty(), panel.clone()), |(unplaced, panel)| {
        if let Some(panel) = panel.cast().filter(|_| !unplaced) {
            focus_first(&panel);
        }
    });
    {
        let (open, around) = (open.clone(), around.clone());
        use_effect_with(*open, move |is_open| {
            let outside = is_open.then(|| {
                let document = gloo_utils::document();
                listen(&document, "pointerdown", move |event: &Event| {
                    let target = event.target_dyn_into::<Node>();
                    if target.is_some_and(|target| !holds(&around, &target)) {
                        open.set(false);
                    }
                })
            });
            move || drop(outside)
        });
    }
    {
        // If the focused control has disappeared, keep the focus in the box.
        let (open, panel) = (*open, panel.clone());
        use_effect(move || {
            let active = gloo_utils::document().active_element();
            let nobody = active.is_none_or(|active| active.tag_name() == "BODY");
            focus(panel.cast().filter(|_| open && nobody));
        });
    }
    let close = {
        let (open, around) = (open.clone(), around.clone());
        use_callback((), move |(), ()| {
            open.set(false);
            let around = around.cast::<Element>();
            let button = around.and_then(|around| around.query_selector("button").ok()?);
            focus(button.and_then(|button| button.dyn_into().ok()));
        })
    };
    let is_open = *open;
    let onkeydown = callback!([close, panel], move |event| {
        if is_open {
            on_key(&event, &panel, &close);
        }
    });
    let onfocusout = callback!([open, around], move |event: FocusEvent| {
        let to = event.related_target().and_then(|to| to.dyn_into().ok());
        if to.is_some_and(|to: Node| !holds(&around, &to)) {
            open.set(false);
        }
    });
    html! {
        <span class="pop" ref={around} {onkeydown} {onfocusout}>
            <button
                type="button"
                class={classes!("btn", props.class.clone())}
                onclick={toggle(&open)}
                title={props.label.clone()}
                aria-haspopup="dialog"
                aria-expanded={open.to_string()}
                data-kind="popover"
                data-id={props.id.clone()}
            >
                { props.face.clone() }
                <span class="sr">{ &props.label }</span>
            </button>
            if *open {
                <div
                    class={classes!("box", (*side).clone())}
                    ref={panel}
                    role="dialog"
                    aria-label={props.label.clone()}
                    tabindex="-1"
                    data-kind="box"
                    data-id={props.id.clone()}
                >
                    <ContextProvider<Close> context={Close(close)}>
                        { props.children.clone() }
                    </ContextProvider<Close>>
                </div>
            } else if props.keeps_children {
                <div hidden=true>{ props.children.clone() }</div>
            }
        </span>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ItemProps {
    pub(crate) kind: AttrValue,
    pub(crate) id: AttrValue,
    pub(crate) onclick: Callback<MouseEvent>,
    /// A secondary line of text.
    #[prop_or_default]
    pub(crate) about: AttrValue,
    /// A short text at the right of the item, such as a count or a keyboard shortcut.
    #[prop_or_default]
    pub(crate) note: AttrValue,
    /// Whether this option is the selected one, or `None` if the item is not an option.
    #[prop_or_default]
    pub(crate) on: Option<bool>,
    /// Whether the box stays open after a click.
    #[prop_or_default]
    pub(crate) stays: bool,
    pub(crate) children: Html,
}

/// One line of a menu.
#[component]
pub(crate) fn Item(props: &ItemProps) -> Html {
    let (close, stays) = (use_close(), props.stays);
    let onclick = callback!([props.onclick], move |event| {
        onclick.emit(event);
        if !stays {
            close.emit(());
        }
    });
    let pressed = props.on.map(|on| on.to_string());
    html! {
        <button
            type="button"
            class={classes!("item", (props.on == Some(true)).then_some("on"))}
            {onclick}
            aria-pressed={pressed}
            data-kind={props.kind.clone()}
            data-id={props.id.clone()}
        >
            <span>
                { props.children.clone() }
                if !props.about.is_empty() {
                    <small>{ &props.about }</small>
                }
            </span>
            if !props.note.is_empty() {
                <i>{ &props.note }</i>
            }
        </button>
    }
}

/// Whether `node` is inside `around`.
pub(crate) fn holds(around: &NodeRef, node: &Node) -> bool {
    around
        .get()
        .is_some_and(|around| around.contains(Some(node)))
}

/// Handles the keys in a box. Esc closes it. Arrows, Home and End move the focus, unless a field or a drop-down uses
/// them.
pub(crate) fn on_key(event: &KeyboardEvent, panel: &NodeRef, close: &Callback<()>) {
    let key = event.key();
    let target = event.target_dyn_into::<Element>();
    let tag = target.as_ref().map(Element::tag_name).unwrap_or_default();
    let has_arrows = tag == "SELECT" || tag == "TEXTAREA";
    let kind = target.and_then(|target| target.get_attribute("type"));
    let in_text = has_arrows || tag == "INPUT" && kind.as_deref() == Some("text");
    match &*key {
        "Escape" => close.emit(()),
        "ArrowDown" if !has_arrows => go(panel, |here| here.map_or(0, |at| at + 1)),
        "ArrowUp" if !has_arrows => go(panel, |here| here.map_or(-1, |at| at - 1)),
        "Home" if !in_text => go(panel, |_| 0),
        "End" if !in_text => go(panel, |_| -1),
        _ => return,
    }
    event.prevent_default();
    event.stop_propagation();
}

/// Moves the focus to another control in the box. `to` maps the index of the focused control, if any, to the new index.
/// Indices wrap around, so -1 is the last control.
fn go(panel: &NodeRef, to: fn(Option<i32>) -> i32) {
    let stops = panel.cast().map(|it| stops(&it)).unwrap_or_default();
    let active = gloo_utils::document().active_element();
    let here = stops.iter().position(|it| active.as_ref() == Some(it));
    let to = to(here.map(|at| at as i32)).checked_rem_euclid(stops.len() as i32);
    focus(to.and_then(|to| stops.get(to as usize).cloned()));
}

fn stops(panel: &Element) -> Vec<HtmlElement> {
    let mut all = find_all(panel, STOPS);
    // Skip hidden controls, which have no offset parent.
    all.retain(|stop| stop.offset_parent().is_some());
    all
}

/// Gives the focus to the first control in a box.
pub(crate) fn focus_first(panel: &Element) {
    let first = stops(panel).into_iter().next();
    focus(first.or_else(|| panel.clone().dyn_into().ok()));
}

/// The CSS classes that place the box where it fits: above or below, left or right, and its maximum height.
fn side_of(around: &Element, panel: &Element) -> String {
    let (width, height) = window_size();
    let (width, height) = (f64::from(width), f64::from(height));
    let [button, own] = [around, panel].map(Element::get_bounding_client_rect);
    let [top, bottom, left, right] =
        [button.top(), button.bottom(), button.left(), button.right()].map(projector::own_box);
    let [own_width, own_height] = [own.width(), own.height()].map(projector::own_box);
    let (above, below) = (top - EDGE, height - bottom - EDGE);
    let up = below < own_height && above > below;
    let room = if up { above } else { below };
    let across = if left + own_width + EDGE <= width {
        "start"
    } else if right - own_width >= EDGE {
        "end"
    } else {
        return "sheet".to_owned();
    };
    let high = match room as u32 {
        0..240 => return "sheet".to_owned(),
        240..320 => "h1",
        320..420 => "h2",
        420..560 => "h3",
        560.. => "h4",
    };
    format!("{} {across} {high}", if up { "up" } else { "down" })
}
