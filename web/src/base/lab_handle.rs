//! The handle through which a component queries the `Lab`, the object that runs the simulation for the page.
//!
//! Znode trees and lists of writes or events are expensive, so they are not computed at every step. A panel holds a
//! [`LabHandle`] and queries the lab again only when the handle has changed. A closed panel queries nothing.

use std::cell::RefCell;
use std::rc::Rc;

use zablab_lab::{Lab, Shown};

/// A handle for querying the simulator.
///
/// Two handles to the same `Lab` are equal if their keys are equal. A component that gets an equal handle does not query
/// again, so the key must change whenever the results could. The default key is the moment shown.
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

    /// Like `ask`, but with mutable access, for queries that store their result in a cache.
    pub(crate) fn ask_mut<T>(&self, question: impl FnOnce(&mut Lab) -> T) -> T {
        question(&mut self.lab.borrow_mut())
    }
}
