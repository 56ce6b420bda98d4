//! Animates a change of layout: when a part is added, everything moves from its old position to its new one.
//!
//! This uses the browser's View Transitions. The transition names are in `grow.css` and apply only while `data-growing`
//! is set. Without browser support, or with reduced motion, the new state appears at once.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::is_still;

/// Runs `change` inside a view transition.
pub(crate) fn grow(change: impl FnOnce() + 'static) {
    let document = gloo_utils::document();
    let can = || {
        let start = Reflect::get(&document, &"startViewTransition".into()).ok()?;
        start.dyn_into::<Function>().ok()
    };
    let Some(start) = (!is_still()).then(can).flatten() else {
        return change();
    };
    let root = gloo_utils::document_element();
    // The attribute's name is valid, so setting it cannot fail.
    let _ = root.set_attribute("data-growing", "");
    let change = Closure::once_into_js(move || -> Promise {
        change();
        drawn()
    });
    let Ok(transition) = start.call1(&document, &change) else {
        return;
    };
    let promise = |name: &str| {
        let found = Reflect::get(&transition, &name.into()).ok()?;
        found.dyn_into::<Promise>().ok()
    };
    let ends = ["ready", "updateCallbackDone", "finished"].map(promise);
    spawn_local(async move {
        for end in ends.into_iter().flatten() {
            // The promise rejects if the browser skipped the transition, because a newer one began or the page is hidden.
            // A skipped transition is over too, so ignore the error.
            let _ = JsFuture::from(end).await;
        }
        let _ = root.remove_attribute("data-growing");
    });
}

/// Resolves after Yew has rendered. Yew renders in the tasks that are already queued, and a timer fires after them.
fn drawn() -> Promise {
    Promise::new(&mut |resolve, _| {
        let window = gloo_utils::window();
        // Setting a timer cannot fail.
        let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, 0);
    })
}
