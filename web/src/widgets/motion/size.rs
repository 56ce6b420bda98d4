//! Observes the size of an element with a `ResizeObserver`.
//!
//! Reading a size right after a render would force a synchronous layout, and the next render would need another.

use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, ResizeObserver};
use yew::Callback;

/// The `ResizeObserver` callback.
type OnSize = Closure<dyn FnMut(Array)>;

pub(crate) struct SizeObserver {
    observer: Option<ResizeObserver>,
    _on_size: OnSize,
}

impl SizeObserver {
    /// Observes `element`. Calls `change` once at the start and whenever its size changes.
    pub(crate) fn of(element: &Element, change: Callback<()>) -> Self {
        let on_size: OnSize = Closure::new(move |_: Array| change.emit(()));
        let observer = ResizeObserver::new(on_size.as_ref().unchecked_ref()).ok();
        if let Some(observer) = &observer {
            observer.observe(element);
        }
        Self {
            observer,
            _on_size: on_size,
        }
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
