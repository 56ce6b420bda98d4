//! Who belongs to the ensemble, and how many of them are enough.

pub mod machines;
pub(crate) mod quorum;
