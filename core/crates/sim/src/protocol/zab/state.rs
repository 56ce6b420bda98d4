//! A server's role, phase and status, in ZooKeeper's terms.

use serde::Serialize;

use zablab_store::base::ServerId;
use zablab_store::model::{Epoch, Zxid};

/// A server's role. The variants are in the order of their values on the wire. ZooKeeper: `QuorumPeer.ServerState`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// In an election.
    Looking,
    /// Follows a leader and votes.
    Following,
    /// Leads, or tries to.
    Leading,
    /// Follows a leader and does not vote.
    Observing,
}

/// ZooKeeper: `QuorumPeer.ZabState`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Phase {
    Election,
    /// The servers agree on a new epoch.
    Discovery,
    /// The learners are brought up to the leader's history.
    Synchronization,
    Broadcast,
}

impl Role {
    /// The role's name in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Looking => "looking",
            Self::Following => "following",
            Self::Leading => "leading",
            Self::Observing => "observing",
        }
    }
}

impl Phase {
    /// The phase's name in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Discovery => "discovery",
            Self::Synchronization => "synchronization",
            Self::Broadcast => "broadcast",
        }
    }
}

/// A summary of a server's state. It is compared before and after each step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Status {
    pub role: Role,
    pub phase: Phase,
    /// The leader that it follows, or itself if it leads.
    pub leader: Option<ServerId>,
    /// Memory copy of acceptedEpoch.
    pub accepted: Epoch,
    /// Memory copy of currentEpoch.
    pub current: Epoch,
    /// Last zxid appended to the log, durable or not.
    pub logged: Zxid,
    /// The last zxid that it knows to be committed. During an election this is the last applied zxid, which may not be
    /// committed.
    pub committed: Zxid,
    /// Last zxid applied to the tree.
    pub applied: Zxid,
}
