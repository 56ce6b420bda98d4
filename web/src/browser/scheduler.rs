//! The page's timing: its clock, and making Yew finish pending work where the page cannot wait.
//!
//! After a render that takes longer than a frame, Yew leaves the `rendered` callbacks and all further messages to a timer.

use std::pin::pin;
use std::task::{Context, Waker};

/// Handles all pending messages and renders. The first poll of Yew's future does the work.
pub(crate) fn flush() {
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}

/// Flushes when the current render returns, before the browser paints or runs another task.
pub(crate) fn flush_after_render() {
    wasm_bindgen_futures::spawn_local(async { flush() });
}

/// Milliseconds since the page was opened.
pub(crate) fn now_ms() -> f64 {
    let performance = gloo_utils::window().performance();
    performance.map_or(f64::MAX, |performance| performance.now())
}
