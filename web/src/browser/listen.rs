//! Listens to the browser's events.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{DataTransfer, Event, EventTarget, KeyboardEvent};

/// Listens to an event until the returned value is dropped. The listener may call `prevent_default`.
pub(crate) fn listen<E: JsCast>(
    target: &EventTarget,
    name: &'static str,
    handle: impl Fn(&E) + 'static,
) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(target, name, options, move |event| {
        handle(event.unchecked_ref());
    })
}

/// Whether a key press belongs to an input method, such as one for Chinese. Safari ends the composition before it reports
/// the final Enter, so that key can only be recognized by its key code, 229.
pub(crate) fn is_composing(event: &KeyboardEvent) -> bool {
    event.is_composing() || event.key_code() == 229
}

/// The plain text of a `paste` event.
pub(crate) fn pasted_text(event: &Event) -> Option<String> {
    let clipboard = js_sys::Reflect::get(event, &"clipboardData".into()).ok()?;
    let clipboard: DataTransfer = clipboard.dyn_into().ok()?;
    clipboard.get_data("text/plain").ok()
}
