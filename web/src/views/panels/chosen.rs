//! A hook for a panel's selection, which survives while the panel is closed.

use std::cell::RefCell;
use std::ops::Deref;
use std::rc::Rc;

use yew::prelude::*;

/// A selection. Changing it renders the panel again.
#[derive(Clone)]
pub(super) struct Chosen<T> {
    state: UseStateHandle<T>,
    kept: Rc<RefCell<T>>,
}

/// Returns the selection stored in `kept`, which outlives the panel.
#[hook]
pub(super) fn use_chosen<T: Clone + 'static>(kept: Rc<RefCell<T>>) -> Chosen<T> {
    let state = use_state(|| kept.borrow().clone());
    Chosen { state, kept }
}

impl<T: Clone + 'static> Chosen<T> {
    /// Modifies the selection.
    pub(super) fn change(&self, change: impl FnOnce(&mut T)) {
        change(&mut self.kept.borrow_mut());
        let new = self.kept.borrow().clone();
        self.state.set(new);
    }

    /// A callback that modifies the selection.
    pub(super) fn changing<E>(&self, change: impl Fn(&mut T, E) + 'static) -> Callback<E> {
        let chosen = self.clone();
        Callback::from(move |event| chosen.change(|choice| change(choice, event)))
    }
}

impl<T> Deref for Chosen<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.state
    }
}
