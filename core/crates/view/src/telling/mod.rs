//! Chooses what to tell of a stretch of a run, and in which order.

#[doc(hidden)]
pub mod live;
pub mod moves;
#[doc(hidden)]
pub mod result;
