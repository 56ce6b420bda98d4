//! A separate RNG stream for each link, disk, timer and client.
//!
//! An extra message then changes only the random delays of later messages on the same link. A run therefore stays much
//! the same when the protocol gains a message.

use litemap::LiteMap;

use super::message::End;
use crate::protocol::Timer;
use zablab_store::base::rng::Subject;
use zablab_store::base::{ClientId, Dice, ServerId};

/// The owner of a stream of random numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Drawer {
    /// A link, in one direction.
    Link(End, End),
    Disk(ServerId),
    /// One timer of a server.
    Timer(ServerId, Timer),
    /// A client's reconnect delays.
    Client(ClientId),
}

impl Drawer {
    /// The category of this owner's stream, and a number that is unique within that category.
    fn stream(self) -> (Subject, u64) {
        match self {
            Self::Link(from, to) => (Subject::Network, from.link_to(to)),
            Self::Disk(id) => (Subject::Disk, u64::from(id.0)),
            Self::Timer(id, timer) => (Subject::Timers, u64::from(id.0) << 32 | timer as u64),
            Self::Client(id) => (Subject::Clients, u64::from(id.0)),
        }
    }
}

/// All RNG streams of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct AllDice {
    seed: u64,
    /// The streams by their category in the top byte and their number below it, because one integer is quick to compare.
    of: LiteMap<u64, Dice>,
}

impl AllDice {
    pub(super) const fn new(seed: u64) -> Self {
        Self {
            seed,
            of: LiteMap::new(),
        }
    }

    /// The RNG of `drawer`, which is created on first use.
    pub(super) fn of(&mut self, drawer: Drawer) -> &mut Dice {
        let (subject, number) = drawer.stream();
        let stream = self.of.entry((subject as u64) << 56 | number);
        stream.or_insert_with(|| Dice::numbered(self.seed, subject, number))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_more_draw_moves_only_its_own_link() {
        let [a, b, c] = [1, 2, 3].map(|id| End::Server(ServerId(id)));
        let draws = |extra: u32| {
            let mut dice = AllDice::new(7);
            for _ in 0..extra {
                dice.of(Drawer::Link(a, b)).below(1_000);
            }
            [(a, b), (b, a), (a, c)]
                .map(|(from, to)| dice.of(Drawer::Link(from, to)).below(1_000_000))
        };
        let (before, after) = (draws(0), draws(1));
        assert_ne!(before[0], after[0]);
        assert_eq!(before[1..], after[1..]);
        assert!(before[0] != before[1] && before[1] != before[2]);
    }
}
