//! Tracks whether the page is in the viewport. An embedded page is often scrolled out of view while its tab is in
//! front.
//!
//! Changes in the tab's visibility arrive as a global event (see `listen`).

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};
use yew::Callback;

/// The `IntersectionObserver` callback.
type OnCrossing = Closure<dyn FnMut(Array)>;

pub(crate) struct Sight {
    within: Rc<Cell<bool>>,
    observer: Option<IntersectionObserver>,
    _on_crossing: OnCrossing,
}

impl Sight {
    /// Observes `root`, and calls `change` when it enters or leaves the viewport.
    pub(crate) fn of(root: &Element, change: Callback<()>) -> Self {
        let within = Rc::new(Cell::new(true));
        let told = Rc::clone(&within);
        let on_crossing: OnCrossing = Closure::new(move |entries: Array| {
            let last = entries.pop().dyn_into::<IntersectionObserverEntry>();
            told.set(last.is_ok_and(|entry| entry.is_intersecting()));
            change.emit(());
        });
        // Without an observer, the page counts as being in the viewport.
        let observer = IntersectionObserver::new(on_crossing.as_ref().unchecked_ref()).ok();
        if let Some(observer) = &observer {
            observer.observe(root);
        }
        Self {
            within,
            observer,
            _on_crossing: on_crossing,
        }
    }

    /// Whether the element is in the viewport and the tab is visible.
    pub(crate) fn is_seen(&self) -> bool {
        self.within.get() && !gloo_utils::document().hidden()
    }
}

impl Drop for Sight {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
