//! Macros, shared words, and the handle through which components read the lab.

#[macro_use]
mod callback;
pub(crate) mod lab_handle;
pub(crate) mod words;
