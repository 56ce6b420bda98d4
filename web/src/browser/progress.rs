//! Keeps the reader's progress record in local storage. Without storage, it always reads as empty.

use zablab_lab::progress::Progress;

use super::host;
use crate::browser::storage;
use crate::lesson_source::bundled;

const KEY: &str = "progress";

/// A frame has no record, because its host decides what its answers count for.
fn stored() -> Option<Progress> {
    match storage::remembered(KEY) {
        _ if host::window().is_some() => None,
        Some(text) => Progress::read(&text),
        None => Some(Progress::migrated(
            &bundled::library().cards(),
            storage::remembered,
        )),
    }
}

pub(crate) fn read() -> Progress {
    stored().unwrap_or_default()
}

/// The change is applied to what is stored now, so that it keeps what another tab has added.
pub(crate) fn change(change: impl FnOnce(&mut Progress)) {
    if let Some(mut progress) = stored() {
        change(&mut progress);
        storage::remember(KEY, &progress.to_string());
    }
}
