//! The context menu, opened by a right click, a long press, the menu key or Shift+F10.
//!
//! One set of listeners on the document serves all elements that represent a target (an item that can be inspected,
//! such as a server). Other elements keep the browser's own menu. The menu is positioned with CSS classes only.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, MouseEvent, Node};
use yew::prelude::*;
use zablab_lab::Lab;
use zablab_view::Target;
use zablab_view::inspect::Inspection;

use super::named;
use super::operations::operations;
use super::words::Word;
use crate::base::lab_handle::LabHandle;
use crate::browser::focus::focus;
use crate::browser::listen::listen;
use crate::browser::projector;
use crate::widgets::context::{use_page_context, window_size};
use crate::widgets::popover::{focus_first, holds, on_key};

/// How long a finger must rest for a long press. Android fires its own `contextmenu` event sooner than this, which cancels
/// the timer.
const LONG_PRESS_MS: u32 = 600;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
}

/// A request to open the menu: the item that it is for, and where it should appear.
#[derive(Clone, PartialEq)]
struct MenuRequest {
    target: Target,
    /// The position in the window, in layout pixels (before the zoom of projector mode is applied).
    x: f64,
    y: f64,
    /// The element that gets the focus back when the menu closes.
    from: Element,
}

/// The menu, while it is open.
#[component]
pub(crate) fn ContextMenu(props: &Props) -> Html {
    let context = use_page_context();
    let wanted = use_state(|| None::<MenuRequest>);
    let node = use_node_ref();
    let (lab, want) = (props.lab.clone(), wanted.setter());
    use_effect_with((), move |()| {
        let listening = listeners(lab, want);
        move || drop(listening)
    });
    use_effect_with((node.clone(), (*wanted).clone()), |(node, wanted)| {
        if let Some(menu) = node.cast().filter(|_| wanted.is_some()) {
            focus_first(&menu);
        }
    });
    let close = callback!([wanted], move |()| {
        let from = (*wanted).as_ref().map(|wanted| wanted.from.clone());
        focus(from.and_then(|from| from.dyn_into().ok()));
        wanted.set(None);
    });
    let Some(open) = &*wanted else {
        return Html::default();
    };
    let onkeydown = callback!([node, close], move |event| on_key(&event, &node, &close));
    let onfocusout = callback!([node, wanted], move |event: FocusEvent| {
        let to = event.related_target().and_then(|to| to.dyn_into().ok());
        if to.is_none_or(|to: Node| !holds(&node, &to)) {
            wanted.set(None);
        }
    });
    let look = callback!(
        [context.inspect, open.target, wanted],
        move |_: MouseEvent| {
            wanted.set(None);
            // Emit twice, because single-panel layouts open the inspector only on the second request.
            inspect.emit(Some(target.clone()));
            inspect.emit(Some(target.clone()));
        }
    );
    let found = props.lab.ask_mut(|lab| lab.explain(&open.target));
    let Inspection { title, offers, .. } = found.unwrap_or_default();
    let place = place(open);
    html! {
        <div
            class={classes!("ctx", place)}
            ref={node}
            role="dialog"
            aria-label={Word::Actions.get(context.lang)}
            tabindex="-1"
            {onkeydown}
            {onfocusout}
            data-kind="menu"
            data-id="context"
        >
            <button
                type="button"
                class="menu-item look"
                onclick={look}
                data-kind="menu"
                data-id="inspect"
            >
                <span>
                    <b>{ title.get(context.lang) }</b>
                </span>
                <small>{ Word::LookClosely.get(context.lang) }</small>
            </button>
            { operations(&context, &offers, &close) }
        </div>
    }
}

/// The CSS classes that position the menu near the pointer, such as `x3 y12`. They name a cell of a 16 by 16 grid over the
/// window. The style sheet keeps the menu inside the window.
fn place(open: &MenuRequest) -> String {
    let (width, height) = window_size();
    let sixteenth = |wish: f64, all: u32| (wish.max(0.0) as u32 * 16 / all.max(1)).min(15);
    let (x, y) = (sixteenth(open.x, width), sixteenth(open.y, height));
    format!("x{x} y{y}")
}

/// Whether an element is inside this context menu. Pressing the menu key there must not open the browser's own menu.
fn is_in_menu(at: &Element) -> bool {
    at.closest(".ctx").ok().flatten().is_some()
}

/// Installs the listeners that open the menu. Dropping them removes them.
fn listeners(lab: LabHandle, wanted: UseStateSetter<Option<MenuRequest>>) -> Vec<EventListener> {
    let document = gloo_utils::document();
    let find = move |at: Element| named::target(&at, &lab.ask(Lab::frame));
    let menu = {
        let (find, wanted) = (find.clone(), wanted.clone());
        listen(&document, "contextmenu", move |event: &MouseEvent| {
            let at = event.target_dyn_into::<Element>();
            if at.as_ref().is_some_and(is_in_menu) {
                event.prevent_default();
            } else if let Some((from, target)) = at.and_then(&find) {
                event.prevent_default();
                let (x, y) = pointer(event);
                wanted.set(Some(MenuRequest { target, x, y, from }));
            }
        })
    };
    let mut all = long_press(find.clone(), wanted.clone());
    let key = listen(&document, "keydown", move |event: &KeyboardEvent| {
        let asks = event.key() == "ContextMenu" || event.key() == "F10" && event.shift_key();
        let active = gloo_utils::document().active_element().filter(|_| asks);
        if let Some((from, target)) = active.and_then(&find) {
            event.prevent_default();
            let place = from.get_bounding_client_rect();
            let [x, y] = [place.left() + 12.0, place.bottom()].map(projector::own_box);
            wanted.set(Some(MenuRequest { target, x, y, from }));
        }
    });
    all.extend([menu, key]);
    all
}

fn pointer(event: &MouseEvent) -> (f64, f64) {
    let own = |pixels: i32| projector::own(pixels.into());
    (own(event.client_x()), own(event.client_y()))
}

/// Opens the menu under a resting finger, because iOS has no `contextmenu` event.
fn long_press(
    find: impl Fn(Element) -> Option<(Element, Target)> + 'static,
    wanted: UseStateSetter<Option<MenuRequest>>,
) -> Vec<EventListener> {
    let document = gloo_utils::document();
    // Dropping `timer` cancels the long press. From the moment the menu opens until the next press, `lifted` holds a
    // listener that stops the lifted finger from causing a click.
    let timer = Rc::new(RefCell::new(None));
    let lifted = Rc::new(RefCell::new(None));
    // A finger that scrolls causes `pointercancel`.
    let ends = ["pointerup", "pointercancel", "contextmenu"].map(|name| {
        let timer = Rc::clone(&timer);
        listen(&document, name, move |_: &Event| drop(timer.take()))
    });
    let begins = listen(&document, "pointerdown", move |event: &PointerEvent| {
        lifted.take();
        let at = event.target_dyn_into::<Element>();
        let at = at.filter(|at| event.pointer_type() == "touch" && !is_in_menu(at));
        timer.replace(at.and_then(&find).map(|(from, target)| {
            let ((x, y), wanted, lifted) = (pointer(event), wanted.clone(), Rc::clone(&lifted));
            Timeout::new(LONG_PRESS_MS, move || {
                // Otherwise lifting the finger would click, which takes the focus from the menu and closes it.
                let no_click = listen(&gloo_utils::document(), "touchend", Event::prevent_default);
                lifted.replace(Some(no_click));
                wanted.set(Some(MenuRequest { target, x, y, from }));
            })
        }));
    });
    ends.into_iter().chain([begins]).collect()
}
