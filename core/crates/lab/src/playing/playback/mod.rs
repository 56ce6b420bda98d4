//! The clock of playback, which decides for how long each picture stays.
//!
//! Simulated time cannot be shown at a constant rate, because a millisecond of network delay and two seconds of silence both have
//! to be watchable. A move of the stage therefore stays until it is animated and read, and a step of the table according to its
//! importance.

mod clock;
mod speed;
mod timer;

pub(crate) use self::clock::{PlayRange, PlaybackClock};
pub use self::speed::Speed;
pub(crate) use self::timer::{PictureTimer, reading_ms};
