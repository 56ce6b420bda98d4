//! Settings in local storage. In a sandboxed frame it throws, and the page works without it.

use web_sys::Storage;

/// A setting is not worth a warning, so it is dropped if the storage is full or forbidden.
pub(crate) fn remember(key: &str, value: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(&format!("zablab.{key}"), value);
    }
}

pub(crate) fn remembered(key: &str) -> Option<String> {
    storage()?.get_item(&format!("zablab.{key}")).ok()?
}

fn storage() -> Option<Storage> {
    gloo_utils::window().local_storage().ok()?
}
