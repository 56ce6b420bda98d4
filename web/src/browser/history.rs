//! The entries that the page adds to the browser's history. An embedded page adds none, because the history belongs to
//! its host.

use wasm_bindgen::JsValue;
use web_sys::History;

use crate::browser::host;

/// The suffix of an entry's state if the entry shows the lesson list.
const LIST: &str = " list";

/// The state that the page stores in a history entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HistoryState {
    /// An id that is new each time a lesson is opened. The entry for the lesson list has the same id as the lesson from which
    /// the list was opened.
    pub(crate) visit: String,
    pub(crate) is_list: bool,
}

impl HistoryState {
    /// The current entry, or `None` if it has no state because the browser created it. That happens for the first page load
    /// and for a new URL fragment.
    pub(crate) fn current() -> Option<Self> {
        let state = history()?.state().ok()?.as_string()?;
        Some(Self {
            is_list: state.ends_with(LIST),
            visit: state.trim_end_matches(LIST).to_owned(),
        })
    }

    /// Adds this entry after the current one, with the same URL. Returns false if that is not possible.
    pub(crate) fn push(&self) -> bool {
        history().is_some_and(|it| it.push_state(&self.state(), "").is_ok())
    }

    /// Replaces the current entry with this one. Returns false if that is not possible.
    pub(crate) fn replace(&self) -> bool {
        history().is_some_and(|it| it.replace_state(&self.state(), "").is_ok())
    }

    fn state(&self) -> JsValue {
        (self.visit.clone() + if self.is_list { LIST } else { "" }).into()
    }
}

pub(crate) fn back() {
    let _ = history().map(|it| it.back());
}

/// Changes the URL of the current entry and keeps its state. A sandboxed frame may forbid that.
pub(crate) fn replace_address(address: &str) {
    if let Ok(history) = gloo_utils::window().history() {
        let state = history.state().unwrap_or(JsValue::NULL);
        let _ = history.replace_state_with_url(&state, "", Some(address));
    }
}

fn history() -> Option<History> {
    let history = gloo_utils::window().history().ok();
    history.filter(|_| host::window().is_none())
}
