//! The header and the list of lessons, which lead to everything below them.

pub(crate) mod gallery;
pub(crate) mod header;
