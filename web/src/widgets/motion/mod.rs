//! The browser's side of playback: animation frames, transitions, and the observers of size and visibility.

mod clock;
mod grow;
mod sight;
mod size;
mod transform;
mod wait_line;

pub(crate) use clock::{AnimationClock, NextTick};
pub(crate) use grow::grow;
pub(crate) use sight::Sight;
pub(crate) use size::SizeObserver;
pub(crate) use wait_line::WaitLine;

/// Whether the reader prefers reduced motion.
pub(crate) fn is_still() -> bool {
    crate::browser::document::matches("(prefers-reduced-motion: reduce)")
}
