//! Transaction ids: an epoch in the high 32 bits, a counter in the low 32.
//!
//! Zxids compare as signed 64-bit integers, as in ZooKeeper (`ZxidUtils`). A zxid only gives an order: it is not a
//! time and does not identify a server.

use std::fmt;

use serde::Serialize;

/// The number of a leader's term. ZooKeeper stores it in 32 bits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch(pub i64);

impl Epoch {
    /// The highest usable epoch. The zxids of any higher epoch would be negative, so no further leader can be elected after
    /// it.
    pub const LAST: Self = Self(i32::MAX as i64);
}

/// A ZooKeeper transaction id.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zxid(pub i64);

impl Zxid {
    /// Lower than the zxid of every transaction.
    pub const ZERO: Self = Self(0);
    /// The zxid that a server reports if its disk is unexpectedly empty. It may follow a leader, but its vote does not count.
    pub const UNTRUSTED: Self = Self(-1);
    /// The zxid in an observer's vote for itself, which loses to every other vote.
    pub const LOWEST: Self = Self(i64::MIN);
    /// The largest counter; reaching it forces a new epoch.
    pub const COUNTER_MAX: u32 = u32::MAX;

    /// The zxid of `counter` in `epoch`.
    pub const fn new(epoch: Epoch, counter: u32) -> Self {
        Self((epoch.0 << 32) | counter as i64)
    }

    /// The epoch in the high bits.
    pub const fn epoch(self) -> Epoch {
        Epoch(self.0 >> 32)
    }

    /// The counter in the low bits.
    pub const fn counter(self) -> u32 {
        self.0 as u32
    }

    /// The next zxid of the same epoch. After the last counter value, this overflows into the epoch bits, so the leader must guard
    /// against that (ZOOKEEPER-1277).
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.wrapping_add(1))
    }

    /// True if the counter is 0. Such a zxid marks the start of an epoch, and no transaction carries it.
    pub const fn is_epoch_start(self) -> bool {
        self.counter() == 0
    }

    /// True if `self` can directly follow `prev` in a log: it is the next zxid of the same epoch, or has counter 1 in a later
    /// epoch.
    pub fn follows(self, prev: Self) -> bool {
        self == prev.next() || (self.epoch() > prev.epoch() && self.counter() == 1)
    }
}

/// A zxid as the web UI shows it: `e1·7` is epoch 1, counter 7. As an argument of `phrase!`, it is written in the notation
/// of whoever shows the phrase.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Zx {
    pub epoch: i64,
    pub counter: u32,
}

impl Zx {
    /// The notation of logs and tooltips: `0x100000007`.
    pub fn hex(self) -> String {
        format!("{:#x}", Zxid::from(self))
    }

    /// Parses the notation `e1·7`.
    pub fn named(text: &str) -> Option<Self> {
        let (epoch, counter) = text.strip_prefix('e')?.split_once('·')?;
        Some(Self {
            epoch: epoch.parse().ok()?,
            counter: counter.parse().ok()?,
        })
    }
}

impl Zxid {
    /// Converts the zxid for display in the web UI's notation, `e1·7`.
    pub const fn on_page(self) -> Zx {
        Zx {
            epoch: self.epoch().0,
            counter: self.counter(),
        }
    }
}

impl From<Zxid> for Zx {
    fn from(zxid: Zxid) -> Self {
        zxid.on_page()
    }
}

impl From<Zx> for Zxid {
    fn from(zx: Zx) -> Self {
        Self::new(Epoch(zx.epoch), zx.counter)
    }
}

impl fmt::Display for Zx {
    /// Writes `e1·7`, or `–` for a negative zxid such as `Zxid::UNTRUSTED`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.epoch < 0 {
            return f.write_str("–");
        }
        write!(f, "e{}·{}", self.epoch, self.counter)
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

impl fmt::Display for Zxid {
    /// Writes `epoch.counter` in decimal, as scripts do, or `-` for a negative zxid such as [`Zxid::UNTRUSTED`].
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 < 0 {
            return f.write_str("-");
        }
        write!(f, "{}.{}", self.epoch().0, self.counter())
    }
}

impl fmt::LowerHex for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::LowerHex::fmt(&self.0, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn epoch_outranks_counter() {
        assert!(Zxid::new(Epoch(2), 0) > Zxid::new(Epoch(1), u32::MAX));
        assert!(Zxid::UNTRUSTED < Zxid::ZERO);
    }

    #[test]
    fn a_zxid_reads_as_epoch_and_counter_and_has_a_hex_form() {
        let zx = Zxid::new(Epoch(1), 7).on_page();
        assert_eq!(zx.to_string(), "e1·7");
        assert_eq!(zx.hex(), "0x100000007");
        assert_eq!(Zxid::UNTRUSTED.on_page().to_string(), "–");
    }

    #[test]
    fn the_last_counter_carries_into_the_epoch() {
        let last = Zxid::new(Epoch(1), Zxid::COUNTER_MAX);
        assert_eq!(last.next(), Zxid::new(Epoch(2), 0));
    }

    #[test]
    fn follows_accepts_the_next_counter_or_the_first_of_a_later_epoch() {
        let z = |e, c| Zxid::new(Epoch(e), c);
        assert!(z(1, 8).follows(z(1, 7)));
        assert!(z(3, 1).follows(z(1, 7)));
        assert!(!z(1, 9).follows(z(1, 7)));
        assert!(!z(2, 2).follows(z(1, 7)));
        assert!(!z(1, 7).follows(z(1, 7)));
    }
}
