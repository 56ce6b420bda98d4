//! Throttles the rendering of expensive panes during playback.
//!
//! The server table, the caption and the invariants are rendered at every step. The event list, the
//! side panel and the controls are deferred: if they were rendered only a short time ago, they wait for a later step or for
//! a timer.
//!
//! Steps often come faster than anybody can read. A deferred pane lags by at most [`LEISURE_MS`]. Any change other than
//! a playback step renders all panes at once, so a paused page is always up to date.
//!
//! On a slow machine the server table is throttled too, see [`DeferredRender::rest_us`]. The symbols of messages in
//! flight keep moving meanwhile.

use std::cell::{Cell, RefCell};

use yew::Html;

use crate::browser::scheduler::now_ms;

/// The time between two renders of a deferred pane, in milliseconds.
const LEISURE_MS: f64 = 150.0;
/// The minimum interval between renders, as a multiple of the time T that our code took for the last one. The browser's
/// layout and paint add about 2 T, so an interval of 6 T leaves the main thread idle half of the time.
const APART: f64 = 6.0;

/// A cache of the deferred panes as they were last rendered.
#[derive(Default)]
pub(super) struct DeferredRender {
    panes: RefCell<Vec<(&'static str, Html)>>,
    drawn_ms: Cell<f64>,
    lags: Cell<bool>,
    /// When the last render of the page began. `took_ms` is how long our code took for it.
    began_ms: Cell<f64>,
    took_ms: Cell<f64>,
}

impl DeferredRender {
    /// Starts a render of the page. `may_lag` is true if the only change is a playback step.
    pub(super) fn begin(&self, may_lag: bool) {
        let now_ms = now_ms();
        self.began_ms.set(now_ms);
        let lags = may_lag && now_ms < self.drawn_ms.get() + LEISURE_MS;
        self.lags.set(lags);
        if !lags {
            self.drawn_ms.set(now_ms);
            self.panes.borrow_mut().clear();
        }
    }

    /// Records how long the render took.
    pub(super) fn end(&self) {
        self.took_ms.set(now_ms() - self.began_ms.get());
    }

    /// The minimum time between two renders, in microseconds, so that the page has time to handle input.
    pub(super) fn rest_us(&self) -> u64 {
        ((APART * self.took_ms.get()).min(LEISURE_MS) * 1_000.0) as u64
    }

    /// Returns the cached pane, or renders and caches it.
    pub(super) fn pane(&self, name: &'static str, draw: impl FnOnce() -> Html) -> Html {
        let found = |(pane, drawn): &(&str, Html)| (*pane == name).then(|| drawn.clone());
        if let Some(drawn) = self.panes.borrow().iter().find_map(found) {
            return drawn;
        }
        let new = draw();
        self.panes.borrow_mut().push((name, new.clone()));
        new
    }

    /// Whether enough time has passed since the last full render to show the progress of a long job again.
    pub(super) fn is_due(&self) -> bool {
        now_ms() >= self.drawn_ms.get() + LEISURE_MS
    }

    /// Microseconds until the deferred panes must be rendered, or `None` if they are up to date.
    pub(super) fn due_us(&self) -> Option<u64> {
        let left_ms = self.drawn_ms.get() + LEISURE_MS - now_ms();
        self.lags.get().then(|| (left_ms.max(0.0) * 1_000.0) as u64)
    }
}
