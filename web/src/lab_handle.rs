//! The lab, as a part of the page holds it.
//!
//! Trees, ledgers and lists are heavy, so they are no part of the frame. A panel holds a [`LabHandle`] and asks again
//! only when that has changed. A panel that is closed asks for nothing.

use std::cell::RefCell;
use std::rc::Rc;

use zablab_lab::{Lab, Shown};

/// The lab, to be asked. Two handles are equal as long as their keys are: the key is what the answers depend on, by
/// default the moment that is shown.
#[derive(Clone)]
pub(crate) struct LabHandle<K = Shown> {
    lab: Rc<RefCell<Lab>>,
    key: K,
}

impl<K: PartialEq> PartialEq for LabHandle<K> {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key && Rc::ptr_eq(&self.lab, &other.lab)
    }
}

impl<K> LabHandle<K> {
    pub(crate) fn new(lab: &Rc<RefCell<Lab>>, key: impl FnOnce(&Lab) -> K) -> Self {
        let key = key(&lab.borrow());
        Self {
            lab: Rc::clone(lab),
            key,
        }
    }

    pub(crate) const fn key(&self) -> &K {
        &self.key
    }

    pub(crate) fn ask<T>(&self, question: impl FnOnce(&Lab) -> T) -> T {
        question(&self.lab.borrow())
    }

    /// The same for what the lab calculates once and keeps.
    pub(crate) fn ask_mut<T>(&self, question: impl FnOnce(&mut Lab) -> T) -> T {
        question(&mut self.lab.borrow_mut())
    }
}
