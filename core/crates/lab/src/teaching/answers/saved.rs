//! The one rule for saving: reread the record, apply only this tab's new change, and write it.

use std::rc::Rc;

/// Texts by key, which all tabs share.
pub trait Storage {
    fn read(&self, key: &str) -> Option<String>;

    /// Returns false if the storage is full or forbidden.
    #[must_use]
    fn write(&self, key: &str, text: &str) -> bool;
}

pub(super) trait Record: Clone + PartialEq {
    /// Returns `None` if the stored text must not be overwritten.
    fn reread(&self, stored: &str) -> Option<Self>;

    /// The text that replaces the stored one.
    fn replacing(&self, stored: &str) -> String;
}

type RecordUpdate<R> = Box<dyn Fn(&mut R)>;

pub(super) struct Saved<R> {
    record: Rc<R>,
    /// `None` if a frame's host keeps the record, because several students may share one browser.
    storage: Option<Rc<dyn Storage>>,
    key: String,
    /// The stored text that `record` is based on.
    stored: String,
    /// The changes that the storage has refused. They are tried again with the next one.
    unsaved: Vec<RecordUpdate<R>>,
}

impl<R: Record> Saved<R> {
    /// `initial` is the record while nothing is stored.
    pub(super) fn open(storage: Option<Rc<dyn Storage>>, key: String, initial: R) -> Self {
        let mut saved = Self {
            record: Rc::new(initial),
            storage,
            key,
            stored: String::new(),
            unsaved: Vec::new(),
        };
        saved.refresh();
        saved
    }

    pub(super) const fn record(&self) -> &Rc<R> {
        &self.record
    }

    pub(super) const fn is_hosted(&self) -> bool {
        self.storage.is_none()
    }

    pub(super) const fn is_unsaved(&self) -> bool {
        !self.unsaved.is_empty()
    }

    /// Takes over what other tabs have saved. Returns false if that must not be overwritten.
    pub(super) fn refresh(&mut self) -> bool {
        let stored = self.storage.as_ref().and_then(|it| it.read(&self.key));
        let stored = stored.unwrap_or_default();
        if stored != self.stored {
            let Some(mut newest) = self.record.reread(&stored) else {
                return false;
            };
            self.unsaved.iter().for_each(|change| change(&mut newest));
            (self.record, self.stored) = (Rc::new(newest), stored);
        }
        true
    }

    /// Stores a record that was opened with more than its key held. Returns false if that fails.
    pub(super) fn save(&mut self) -> bool {
        let text = self.record.replacing(&self.stored);
        let write = |storage: &Rc<dyn Storage>| storage.write(&self.key, &text);
        let is_saved = text == self.stored || self.storage.as_ref().is_some_and(write);
        if is_saved {
            self.stored = text;
        }
        is_saved
    }

    pub(super) fn change(&mut self, change: impl Fn(&mut R) + 'static) {
        self.apply(Box::new(change));
    }

    fn apply(&mut self, change: RecordUpdate<R>) {
        let may_write = self.refresh();
        let mut changed = R::clone(&self.record);
        change(&mut changed);
        if changed != *self.record {
            self.record = Rc::new(changed);
            self.unsaved.push(change);
        }
        let Some(storage) = &self.storage else {
            return self.unsaved.clear();
        };
        if may_write && self.is_unsaved() {
            let text = self.record.replacing(&self.stored);
            if storage.write(&self.key, &text) {
                self.stored = text;
                self.unsaved.clear();
            }
        }
    }
}
