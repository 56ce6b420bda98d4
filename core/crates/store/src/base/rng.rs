//! The simulation's random number generator (RNG): one seed, with an independent stream for each part of the simulation.
//!
//! Only the simulator draws random numbers. A server's state machine specifies a range and the simulator picks the value, so a
//! replay draws the same numbers in the same order. Each [`Subject`] (timers, network, disks and so on) has its own stream, as
//! does each link, disk and timer, so an extra draw on one stream does not affect the others. The algorithm is PCG-XSH-RR
//! 64/32, whose output is fixed by its definition. The golden test below pins that output together with our own range
//! reduction, so recorded runs stay valid when the `rand` crates are upgraded.
//!
//! The sequence of draws is part of version 1 of the script format, because a saved script's expectations hold only for the
//! numbers that its seed produced. Never add, remove or reorder a draw on an existing stream: give a new feature a new
//! [`Subject`].

use rand::Rng;
use rand_pcg::Pcg32;

use super::Mix;
use super::time::Duration;

/// A part of the simulation that has its own stream of random numbers. The discriminant selects the stream, so it must never
/// change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// Time-outs and back-offs.
    Timers = 0,
    /// Message latencies.
    Network = 1,
    /// Fsync latencies, and how much of an unsynced write survives a power loss.
    Disk = 2,
    /// Client behaviour.
    Clients = 3,
    /// The random scenario generator.
    Generator = 4,
    /// The operator's backup and restore actions in a random scenario.
    Operator = 5,
    /// The changes of the member list in a random scenario.
    Membership = 6,
}

/// One stream of random numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dice(Pcg32);

impl Dice {
    /// The stream of `subject` under `seed`.
    pub fn new(seed: u64, subject: Subject) -> Self {
        Self(Pcg32::new(seed ^ 0x5A41_4B1A_B000_0000, subject as u64))
    }

    /// The stream for one instance of `subject`, such as one link or disk, identified by `number`.
    pub fn numbered(seed: u64, subject: Subject, number: u64) -> Self {
        Self::new(Mix::new().add(seed).add(number).value(), subject)
    }

    /// A number in `0..n`; 0 when `n` is 0.
    pub fn below(&mut self, n: u64) -> u64 {
        if n == 0 {
            return 0;
        }
        let wide = u128::from(self.0.next_u64()) * u128::from(n);
        (wide >> 64) as u64
    }

    /// A number in `lo..=hi`, or `lo` when the range is empty.
    pub fn between(&mut self, lo: u64, hi: u64) -> u64 {
        lo + self.below(hi.saturating_sub(lo).saturating_add(1))
    }

    /// A duration in `lo..=hi`.
    pub fn duration(&mut self, lo: Duration, hi: Duration) -> Duration {
        Duration(self.between(lo.0, hi.0))
    }

    /// Returns true with probability `num / den`.
    pub fn chance(&mut self, num: u64, den: u64) -> bool {
        self.below(den) < num
    }

    /// Picks a random item. The slice must not be empty.
    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.below(items.len() as u64) as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stream_is_pinned() {
        let mut dice = Dice::new(7, Subject::Network);
        let drawn: Vec<u64> = (0..6).map(|_| dice.between(1_000, 5_000)).collect();
        assert_eq!(drawn, PINNED);
    }

    const PINNED: [u64; 6] = [4_088, 1_100, 4_444, 4_439, 2_407, 4_972];

    #[test]
    fn streams_of_two_subjects_differ() {
        let mut a = Dice::new(7, Subject::Network);
        let mut b = Dice::new(7, Subject::Disk);
        assert_ne!(a.below(u64::MAX), b.below(u64::MAX));
    }

    #[test]
    fn draws_stay_in_range() {
        let mut dice = Dice::new(1, Subject::Timers);
        assert!((0..1_000).all(|_| (3..=9).contains(&dice.between(3, 9))));
        assert_eq!(dice.below(0), 0);
        assert_eq!(dice.between(5, 5), 5);
    }
}
