//! A roving tabindex: a group of buttons is one tab stop, and the arrow keys move between them.
//!
//! The buttons are the group's `button` elements in document order, optionally arranged in rows. The tab stop is stored
//! as an index, so it survives when buttons are added or removed.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::browser::focus::focus;

/// A group of buttons.
#[derive(Clone, PartialEq)]
pub(super) struct Roving {
    pub(super) node: NodeRef,
    /// The index of the button that is the tab stop.
    at: UseStateHandle<usize>,
    /// The number of buttons per row.
    wide: usize,
    /// Called for keys that lead beyond the visible buttons. The argument is -1 or 1 if an arrow key would leave a row at
    /// the left or right, -2 for PageUp, 2 for PageDown and 0 for End.
    beyond: Callback<i32>,
}

/// A group with rows of `wide` buttons.
#[hook]
pub(super) fn use_roving(wide: usize, beyond: Callback<i32>) -> Roving {
    Roving {
        node: use_node_ref(),
        at: use_state(|| 0),
        wide: wide.max(1),
        beyond,
    }
}

impl Roving {
    /// The `tabindex` of the button with index `at` in a group of `all` buttons: 0 for the group's tab stop, and -1 for the
    /// others.
    pub(super) fn stop(&self, at: usize, all: usize) -> &'static str {
        if (*self.at).min(all.saturating_sub(1)) == at {
            "0"
        } else {
            "-1"
        }
    }

    /// A callback that makes the focused button the tab stop.
    pub(super) fn onfocusin(&self) -> Callback<FocusEvent> {
        let this = self.clone();
        Callback::from(move |_| {
            if let Some((at, _)) = this.focused() {
                this.at.set(at);
            }
        })
    }

    /// A callback that moves the focus with the arrow keys.
    pub(super) fn onkeydown(&self) -> Callback<KeyboardEvent> {
        let this = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let wide = this.wide as isize;
            let by = match event.key().as_str() {
                "ArrowLeft" => -1,
                "ArrowRight" => 1,
                "ArrowUp" => -wide,
                "ArrowDown" => wide,
                "PageUp" => return this.page(&event, -2),
                "PageDown" => return this.page(&event, 2),
                "End" => return this.page(&event, 0),
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            this.go(by);
        })
    }

    fn page(&self, event: &KeyboardEvent, to: i32) {
        event.prevent_default();
        event.stop_propagation();
        self.beyond.emit(to);
    }

    fn go(&self, by: isize) {
        let Some((at, buttons)) = self.focused() else {
            // The group itself has the focus, so move it to the first button.
            return focus(self.buttons().into_iter().next());
        };
        let within = at % self.wide;
        let sideways = by.unsigned_abs() == 1 && self.wide > 1;
        if sideways && (by < 0 && within == 0 || by > 0 && within + 1 == self.wide) {
            self.beyond.emit(by as i32);
            return;
        }
        let next = at.checked_add_signed(by).and_then(|at| buttons.get(at));
        focus(next.cloned());
    }

    /// The buttons of the group.
    fn buttons(&self) -> Vec<HtmlElement> {
        let group = self.node.cast::<web_sys::Element>();
        let found = group.and_then(|group| group.query_selector_all("button, [role=button]").ok());
        let Some(found) = found else {
            return Vec::new();
        };
        // The unchecked cast is fine, because an SVG button has the same `focus` method as an HTML one.
        let all = (0..found.length()).filter_map(|at| Some(found.item(at)?.unchecked_into()));
        all.collect()
    }

    /// The index of the focused button, and all buttons of the group. Returns `None` if none of them has the focus.
    fn focused(&self) -> Option<(usize, Vec<HtmlElement>)> {
        let buttons = self.buttons();
        let active = gloo_utils::document().active_element()?;
        let at = buttons.iter().position(|b| active.is_same_node(Some(b)))?;
        Some((at, buttons))
    }
}
