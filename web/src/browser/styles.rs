//! Style sheets that are compiled into the code of the part of the page that uses them, so that the first lesson does
//! not load them.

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
