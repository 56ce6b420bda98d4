//! The timing within a move, in milliseconds. It does not depend on the size of the picture, so playback can be planned without a
//! layout.
//!
//! These are the times of a Step. Play runs the moves of a phase faster, to fit them into its pace.

use super::facts::scene::Scene;
use super::facts::sends::{DeliveryState, Send};
use super::layout::columns::{partings, wide};
use super::layout::outline::Outline;
use zablab_sim::world::End;

/// The time in which the servers' columns change their widths, before anything else moves.
pub(crate) const PAN: f32 = 520.0;
/// The delay before messages leave. The sender's own changes are animated during this time.
pub(crate) const LEAD: f32 = 300.0;
/// The time that a drawn element takes to change.
pub(crate) const CHANGE: f32 = 460.0;
/// The delay between records that arrive together.
pub(crate) const STAGGER: f32 = 130.0;
/// The duration of the animation for a lost record, and for a line that is drawn from end to end.
pub(crate) const LOSS: f32 = 900.0;
/// How long the animation spends on each field when it compares two votes.
pub(crate) const FIELD: f32 = 300.0;
/// The time that a timeout takes to run down.
pub(crate) const TIMEOUT: f32 = 1_900.0;
/// The last part of the way, in which a travelling copy turns into what it delivers.
pub(crate) const HANDOVER: f32 = 180.0;
/// The pause between the first messages of an animation and the responses to them.
pub(crate) const REST: f32 = 260.0;
const FSYNC: f32 = CHANGE + 120.0;
/// The shortest and longest flight time of a message, and the extra time per column crossed.
const FLIGHT: (f32, f32, f32) = (750.0, 1_300.0, 150.0);

/// The schedule of one animation, counted from when the servers' columns have finished changing their widths.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timing {
    /// A pair of start time and longest flight time for each of the two waves of messages: the first messages, and the
    /// responses to them.
    pub(crate) phases: [(f32, f32); 2],
    /// The time at which the fsynced records have moved down into the disk.
    pub(crate) forced: f32,
    /// When the last message has arrived.
    pub(crate) arrived: f32,
}

impl Timing {
    pub(crate) fn of(scene: &Scene, outline: &Outline) -> Self {
        let place = |end: End| outline.order.iter().position(|it| End::Server(*it) == end);
        let flight = |send: &Send| {
            let across = place(send.from)
                .zip(place(send.to))
                .map_or(2, |(from, to)| from.abs_diff(to));
            (FLIGHT.0 + FLIGHT.2 * across.saturating_sub(1) as f32).min(FLIGHT.1)
        };
        let longest = |phase: usize| {
            let moves = |it: &&Send| {
                it.phase == phase
                    && !it.is_earlier
                    && !(it.resumes && it.course == DeliveryState::UnderWay)
            };
            scene
                .sends
                .iter()
                .filter(moves)
                .map(flight)
                .fold(0.0, f32::max)
        };
        let forcing = if scene.activities.iter().any(|it| it.forces) {
            FSYNC
        } else {
            0.0
        };
        let copying = if scene.transfers.is_empty() {
            0.0
        } else {
            LOSS
        };
        let first_end = LEAD + longest(0).max(forcing).max(copying);
        Self {
            phases: [(LEAD, longest(0)), (first_end + REST, longest(1))],
            forced: LEAD + FSYNC,
            arrived: if longest(1) > 0.0 {
                first_end + REST + longest(1)
            } else {
                first_end
            },
        }
    }

    /// An upper bound on the duration of the move, for any size of box.
    pub(crate) fn longest(before: &Scene, after: &Scene, outline: &Outline) -> f32 {
        let pans = wide(before, outline) != wide(after, outline)
            || partings(before, outline) != partings(after, outline)
            || outline.drawn_in(before) != outline.drawn_in(after);
        let is_timed = after.servers().any(|(server, it)| {
            it.times_out
                || !it.expires.is_empty()
                || server.ballot.as_ref().is_some_and(|it| it.waits)
        });
        let compares = after.activities.iter().any(|it| it.comparison.is_some());
        let last = match () {
            () if is_timed => TIMEOUT,
            () if compares => 3.0 * FIELD + CHANGE,
            () => LOSS + STAGGER,
        };
        Self::of(after, outline).arrived + last + if pans { PAN } else { 0.0 }
    }
}
