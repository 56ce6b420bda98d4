//! Chooses what to tell of a stretch of a run, and in which order.

pub mod live;
pub mod moves;
pub mod result;
