//! Waits for a bundled lesson that the page has to fetch before it can open it.

use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::sources::lesson_source::bundled;

/// The bundled lesson to open once its fetch ends. If the reader chooses several in a row, only the last one is opened.
#[derive(Default)]
pub(super) struct AwaitedLesson {
    id: Option<String>,
}

impl AwaitedLesson {
    /// Starts a fetch. `on_end` gets the id and whether the fetch succeeded.
    pub(super) fn fetch(&mut self, id: String, on_end: Callback<(String, bool)>) {
        self.id = Some(id.clone());
        spawn_local(async move {
            let has_come = bundled::load(&id).await;
            on_end.emit((id, has_come));
        });
    }

    pub(super) const fn is_waiting(&self) -> bool {
        self.id.is_some()
    }

    pub(super) fn cancel(&mut self) {
        self.id = None;
    }

    /// Ends the wait for this lesson. Returns false if the reader has chosen something else meanwhile.
    pub(super) fn take(&mut self, id: &str) -> bool {
        self.id.take_if(|it| it == id).is_some()
    }
}
