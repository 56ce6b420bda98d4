//! Local storage. In a sandboxed frame it throws, and the page works without it.

use zablab_lab::answers::Storage;

pub(super) struct LocalStorage;

impl Storage for LocalStorage {
    fn read(&self, key: &str) -> Option<String> {
        storage()?.get_item(&format!("zablab.{key}")).ok()?
    }

    fn write(&self, key: &str, text: &str) -> bool {
        storage().is_some_and(|storage| storage.set_item(&format!("zablab.{key}"), text).is_ok())
    }
}

/// A setting is not worth a warning, so it is dropped if the storage is full or forbidden.
pub(crate) fn remember(key: &str, value: &str) {
    let _ = LocalStorage.write(key, value);
}

pub(crate) fn remembered(key: &str) -> Option<String> {
    LocalStorage.read(key)
}

fn storage() -> Option<web_sys::Storage> {
    gloo_utils::window().local_storage().ok()?
}
