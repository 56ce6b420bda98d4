//! Common misconceptions about how ZooKeeper replicates, implemented as alternative protocols for the same servers.
//!
//! | Protocol | A write is committed |
//! | --- | --- |
//! | `zab` (ZooKeeper) | when a majority has stored it and acknowledged it to one leader, in its epoch |
//! | `wait-for-all` | when the logs of all voters have it |
//! | `by-timestamp` | by each server on its own, in timestamp order and after a short wait; there is no leader |
//! | `gossip` | at once, by the server that received it; the other servers learn of it later |
//!
//! Only the commit rule differs: logs, disks, network and clients are those of [`super::zab`]. The same checks run too,
//! for the properties that the protocol guarantees.
//!
//! With `wait-for-all`, another server takes over when the leader dies, as in ZooKeeper, and a returning server syncs from it. A
//! dead server cannot acknowledge a write, so it blocks all writes until it returns. [`super::zab::leaderless`] describes the two
//! leaderless protocols.

use zablab_store::base::ServerId;
use zablab_store::model::Ensemble;

/// The rule that decides when a write is committed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Protocol {
    /// ZooKeeper's own protocol.
    #[default]
    Zab,
    /// A write is committed when the logs of all voters have it. Models the misconception "all servers must agree".
    WaitForAll,
    /// There is no leader, and each server applies writes in timestamp order. Models the misconception "writes are sorted by
    /// their timestamps".
    ByTimestamp,
    /// A server applies a write at once and passes it on later. Models the misconception "the servers gossip until they are
    /// equal".
    Gossip,
}

impl Protocol {
    pub const ALL: [Self; 4] = [Self::Zab, Self::WaitForAll, Self::ByTimestamp, Self::Gossip];

    /// Its name in scripts.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Zab => "zab",
            Self::WaitForAll => "wait-for-all",
            Self::ByTimestamp => "by-timestamp",
            Self::Gossip => "gossip",
        }
    }

    /// True if one server orders all writes.
    pub const fn has_leader(self) -> bool {
        matches!(self, Self::Zab | Self::WaitForAll)
    }

    /// How many voters must have a write on disk before it is committed.
    pub fn disks_needed(self, ensemble: &Ensemble) -> usize {
        match self {
            Self::Zab => ensemble.majority_size(),
            Self::WaitForAll => ensemble.voters.len(),
            Self::ByTimestamp | Self::Gossip => 1,
        }
    }

    /// True if the servers in `have` are enough to commit a write.
    pub(crate) fn is_enough(self, ensemble: &Ensemble, have: &[ServerId]) -> bool {
        match self {
            Self::Zab => ensemble.is_quorum(have.iter().copied()),
            Self::WaitForAll => ensemble.voters.iter().all(|voter| have.contains(voter)),
            Self::ByTimestamp | Self::Gossip => !have.is_empty(),
        }
    }
}
