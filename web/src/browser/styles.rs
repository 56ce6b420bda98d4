//! Adds style sheets to the document on demand. Such a sheet is compiled into the code that uses it, so that the loading
//! screen does not wait for it.

use std::cell::RefCell;

use super::projector;

thread_local! {
    static LOADED: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
}

/// Adds a sheet to the document, unless one of this name is there already.
pub(crate) fn load_once(name: &'static str, css: &str) {
    LOADED.with_borrow_mut(|loaded| {
        if !loaded.contains(&name) && projector::adopt(css).is_ok() {
            loaded.push(name);
        }
    });
}
