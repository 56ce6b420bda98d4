//! Views of a run in which a client keeps writing. Such a run grows for as long as it is watched, so they read a [`LiveLog`]
//! that is written along with it, and never replay it.

mod log;
mod status;
mod strip;

pub use log::{LiveEvent, LiveLog, steady_writer};
pub use status::status;
pub use strip::{StripGap, StripLoss, StripMark, WriteStrip};
