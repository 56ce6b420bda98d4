//! The positions of messages in flight during playback.
//!
//! A message moves at constant speed in presentation time (the playback clock, not simulated time), from the step that sent it to
//! the step in which it arrives. Until its arrival is planned, the flight is assumed to take 600 ms.
//!
//! If the plan changes the arrival time of a message that is already in flight, the message continues from where it is at a
//! different speed. The front end therefore has to query positions only when the plan changes.
//!
//! [`crate::playback`] decides when steps are shown, and reports each message to this module.

use std::collections::BTreeMap;

use zablab_view::Frame;
use zablab_view::backup_transfers::Pace;

use super::FLIGHT_US;

/// The progress of a message that travels at constant speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The time since the message left, at most `whole_us`.
    pub gone_us: u64,
    /// The duration of the whole flight, at least one microsecond.
    pub whole_us: u64,
}

impl Flight {
    fn new(gone_us: u64, whole_us: u64) -> Self {
        let whole_us = whole_us.max(1);
        Self {
            gone_us: gone_us.min(whole_us),
            whole_us,
        }
    }

    /// Returns the flight of a message while playback has no schedule. Its position is then computed from simulated time.
    pub(super) fn resting(journey: Journey, frame: &Frame) -> Self {
        let since_us = |us: u64| us.saturating_sub(journey.sent_us);
        Self::new(since_us(frame.now_us), since_us(journey.due_us))
    }

    /// The progress in thousandths.
    #[must_use]
    pub const fn progress(self) -> u32 {
        (self.gone_us * 1_000 / self.whole_us) as u32
    }

    /// Converts the flight to wall time, at a speed given in thousandths.
    pub(super) fn at_speed(self, per_mille: u64) -> Self {
        let wall = |us: u64| us.saturating_mul(1_000) / per_mille.max(1);
        Self::new(wall(self.gone_us), wall(self.whole_us))
    }
}

/// The simulated departure and arrival times of a message, or of a file transfer between a disk and the backup storage.
#[derive(Clone, Copy, Debug)]
pub(super) struct Journey {
    pub(super) id: u64,
    sent_us: u64,
    due_us: u64,
}

/// Returns all messages and transfers of a frame, including lost messages.
pub(super) fn journeys(frame: &Frame) -> impl Iterator<Item = Journey> {
    let messages = frame.messages.iter().chain(&frame.lost);
    let messages = messages.map(|m| (m.id, m.sent_us, m.due_us));
    let cargo = frame.cargo.iter().map(|c| match c.pace() {
        Pace::Stands => (c.id, frame.now_us, frame.now_us),
        Pace::AtOnce | Pace::Moves => (c.id, c.sent_us, c.due_us),
    });
    let all = messages.chain(cargo);
    all.map(|(id, sent_us, due_us)| Journey {
        id,
        sent_us,
        due_us,
    })
}

/// The position of one message, as a linear function of the playback clock. When the arrival time changes, `leaves_us` is
/// recomputed so that the message does not jump, and may become negative.
#[derive(Clone, Copy, Debug)]
struct Trajectory {
    sent_us: u64,
    leaves_us: i64,
    arrives_us: i64,
    /// When the message arrives or is lost, or `None` while that is not planned yet.
    ends_us: Option<u64>,
}

/// The paths of all messages in flight, by message id.
#[derive(Clone, Debug, Default)]
pub(super) struct Flights {
    lines: BTreeMap<u64, Trajectory>,
}

impl Flights {
    /// Records that a message leaves. Its arrival is not planned yet.
    pub(super) fn leave(&mut self, message: u64, at_us: u64) {
        let leaves_us = signed(at_us);
        let line = Trajectory {
            sent_us: at_us,
            leaves_us,
            arrives_us: leaves_us + signed(FLIGHT_US),
            ends_us: None,
        };
        self.lines.insert(message, line);
    }

    /// Plans the arrival of a message. The front end has already animated it up to `seen_us`.
    pub(super) fn arrive(&mut self, message: u64, at_us: u64, seen_us: u64) {
        if let Some(line) = self.lines.get_mut(&message) {
            line.bend(signed(at_us), signed(seen_us));
            line.ends_us = Some(at_us);
        }
    }

    /// Plans that a message is lost at `at_us`.
    pub(super) fn lose(&mut self, message: u64, at_us: u64) {
        if let Some(line) = self.lines.get_mut(&message) {
            line.ends_us = Some(at_us);
        }
    }

    /// Drops the messages that have arrived or were lost by `now_us`.
    pub(super) fn pass(&mut self, now_us: u64) {
        let flies = |line: &Trajectory| line.ends_us.is_none_or(|ends_us| ends_us > now_us);
        self.lines.retain(|_, line| flies(line));
    }

    /// Returns when a message left.
    pub(super) fn left(&self, message: u64) -> Option<u64> {
        self.lines.get(&message).map(|line| line.sent_us)
    }

    /// The number of messages that are in flight or planned.
    pub(super) fn len(&self) -> usize {
        self.lines.len()
    }

    pub(super) fn flight(&self, message: u64, now_us: u64) -> Option<Flight> {
        let line = self.lines.get(&message)?;
        let since = |us: i64| u64::try_from(us - line.leaves_us).unwrap_or(0);
        Some(Flight::new(since(signed(now_us)), since(line.arrives_us)))
    }
}

impl Trajectory {
    /// Changes the arrival time and keeps the current position. A message that has reached its destination waits there.
    fn bend(&mut self, arrives_us: i64, now_us: i64) {
        let left_us = self.arrives_us - now_us;
        if now_us <= self.leaves_us {
            self.arrives_us = arrives_us.max(self.leaves_us + 1);
        } else if left_us > 0 {
            let (whole_us, rest_us) = (self.arrives_us - self.leaves_us, arrives_us - now_us);
            let whole_us = rest_us.max(1).saturating_mul(whole_us) / left_us;
            self.arrives_us = arrives_us.max(now_us + 1);
            self.leaves_us = self.arrives_us - whole_us;
        }
    }
}

/// Converts a time on the playback clock to an `i64`, which is enough for 292,000 years.
fn signed(us: u64) -> i64 {
    i64::try_from(us).unwrap_or(i64::MAX / 4)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn flying() -> Flights {
        let mut flights = Flights::default();
        flights.leave(7, 1_000_000);
        flights
    }

    fn progress(flights: &Flights, now_us: u64) -> Option<u32> {
        flights.flight(7, now_us).map(Flight::progress)
    }

    #[test]
    fn without_a_plan_it_flies_for_600_ms_and_waits_at_its_end() {
        let flights = flying();
        let seen = [900_000, 1_000_000, 1_300_000, 1_600_000, 9_000_000];
        let seen = seen.map(|now_us| progress(&flights, now_us));
        assert_eq!(seen, [0, 0, 500, 1_000, 1_000].map(Some));
    }

    #[test]
    fn a_later_arrival_bends_the_line_where_the_message_is() {
        let mut flights = flying();
        flights.arrive(7, 2_200_000, 1_300_000);
        let seen = [1_300_000, 1_750_000, 2_199_999].map(|now_us| progress(&flights, now_us));
        assert_eq!(seen, [500, 750, 999].map(Some));
        assert_eq!(flights.left(7), Some(1_000_000));
        flights.pass(2_200_000);
        assert_eq!(progress(&flights, 2_200_000), None);
    }

    #[test]
    fn at_its_end_it_stays_there_whatever_is_planned() {
        let mut flights = flying();
        flights.arrive(7, 2_200_000, 1_600_000);
        assert_eq!(progress(&flights, 1_700_000), Some(1_000));
    }

    #[test]
    fn what_will_be_lost_flies_on_until_then() {
        let mut flights = flying();
        flights.lose(7, 1_400_000);
        flights.pass(1_300_000);
        assert_eq!(progress(&flights, 1_300_000), Some(500));
        flights.pass(1_400_000);
        assert_eq!(progress(&flights, 1_400_000), None);
    }

    #[test]
    fn speed_changes_times_and_no_place() {
        let flight = Flight::new(150_000, 600_000);
        let slow = flight.at_speed(250);
        assert_eq!((slow.gone_us, slow.whole_us), (600_000, 2_400_000));
        assert_eq!(slow.progress(), flight.progress());
    }
}
