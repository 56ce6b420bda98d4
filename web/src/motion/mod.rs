//! Animation, mainly of the marks (small symbols) of messages in flight.
//!
//! ```text
//!   lab.flight(id) ──► Marks::follow ──► one animation for each mark; the browser moves it
//!   lab.wait_us()  ──► Clock ──► a frame when the next step is due, and none before
//! ```
//! The lab (the simulator's interface) decides where a mark is. During playback a mark moves at constant speed until
//! the next step, so the rest of its path is handed to the browser as an animation of `transform`. The compositor runs
//! it: between two steps none of our code runs and nothing is laid out or painted. An animation is changed only when
//! the lab reports a change for its mark, such as a rescheduled arrival, another speed or a seek.
//!
//! When playback is paused or the page is hidden, the same animation stands still at the lab's position, without a
//! timer, an animation frame or a style attribute. With reduced motion there are no animations, and Yew draws each mark
//! at a fixed position (see `server_table/glyph.rs`).

mod clock;
mod grow;
mod mark;
mod sight;
mod size;
mod wait_line;
mod way;

pub(crate) use clock::{AnimationClock, NextTick};
pub(crate) use grow::grow;
pub(crate) use mark::{Marks, Shift};
pub(crate) use sight::Sight;
pub(crate) use size::SizeObserver;
pub(crate) use wait_line::WaitLine;
pub(crate) use way::{MarkPath, Thousandths, percent};

/// Whether the reader prefers reduced motion.
pub(crate) fn is_still() -> bool {
    crate::browser::place::matches("(prefers-reduced-motion: reduce)")
}
