//! Views of a run in which a client keeps writing. Such a run grows for as long as it is watched, so they read a [`LiveLog`]
//! that is written along with it, and never replay it.

mod log;
mod measure;
mod status;
mod strip;
mod tally;

pub use log::{LiveEvent, LiveLog};
pub use measure::Measure;
pub use status::status;
pub use strip::{StripGap, StripLoss, StripMark, WriteStrip};
pub use tally::{MessageKind, Tally, TallyEvent, TallyKind, steady_writer};
