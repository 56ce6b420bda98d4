//! Connects the records of answers to local storage.

use std::rc::Rc;

use zablab_lab::Card;
use zablab_lab::answers::{ReaderRecord, Storage};

use super::host;
use super::storage::LocalStorage;

pub(crate) fn storage() -> Rc<dyn Storage> {
    Rc::new(LocalStorage)
}

/// A frame stores no progress, because its host decides what its answers count for.
pub(crate) fn read(cards: &[Card]) -> ReaderRecord {
    ReaderRecord::open(host::window().is_none().then(storage), cards)
}
