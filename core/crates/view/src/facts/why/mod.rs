//! Answers why something has happened, or has not happened yet.
//!
//! An [`Answer`] has only what the run has recorded: what the rule needs, and what was missing. It
//! blames no command, because a fault that is present need not have made a difference. That is
//! tested by replay, in [`super::experiment`].

pub(super) mod actions;
pub(crate) mod anomalies;
mod expiry;
pub(super) mod hindrance;
mod relevance;
pub(super) mod requests;
pub(super) mod servers;

use std::sync::Arc;

use zablab_sim::check::Property;
use zablab_sim::world::{End, World};
use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::{ErrorCode, Record, Request, Zxid};

use super::votes::VoteComparison;
use super::writes::Gone;

pub use anomalies::*;
pub use expiry::ExpiryReason;
pub(crate) use expiry::{is_behind, times_out};
pub use hindrance::{Hindrance, Obstacle, Transit};

/// A request in the history of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    pub client: ClientId,
    pub entry: u32,
    pub request: Arc<Request>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    Gone(Arc<Record>),
    Stale(Asked),
    Failed(Asked),
    /// The client cannot know the outcome. The flag says whether the write is committed by now.
    Unanswered(Asked, bool),
    Waiting(Asked),
    NoLeader,
    /// This server still leads, but can commit nothing.
    NoMajority(ServerId),
    NotServing(ServerId),
    Won(ServerId),
    /// The running voter with the highest id has lost an election.
    NotWon(ServerId),
    /// The leader of the older epoch comes first.
    TwoLeaders(ServerId, ServerId),
    /// The name is that of the backup, or of the rule that has stalled.
    Backup(Arc<str>, BackupTrouble),
    Restore {
        backup: Arc<str>,
        server: ServerId,
        is_undone: bool,
    },
    Broken(Property),
}

/// What a quorum is needed for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Votes,
    Reports,
    Promises,
    Logs,
    Followers,
    Acks(Zxid),
}

/// What the protocol's rule asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Need {
    /// `needed` is `None` if groups, weights or two member lists decide.
    Quorum {
        server: ServerId,
        purpose: Purpose,
        have: Vec<ServerId>,
        needed: Option<usize>,
    },
    /// Enough voters must be in an election.
    Election,
    /// A quorum that includes this leader must say that it leads.
    Confirmation {
        server: ServerId,
        leader: ServerId,
        heard: Vec<ServerId>,
    },
    CatchUp {
        server: ServerId,
        leader: ServerId,
    },
    Running(ServerId),
    /// Some server must accept the client.
    Connection,
    /// The request must reach this server, and the reply must come back.
    Exchange(ServerId),
    /// The server has to forward the write, and then to hear of its commit.
    Leader {
        server: ServerId,
        leader: ServerId,
    },
    /// A read is answered from this server's tree, which lacked the write `missing`.
    OwnTree {
        server: ServerId,
        missing: Zxid,
    },
    /// The request must suit the tree.
    Valid(ErrorCode),
    Session,
    /// A write must be in the history that counts.
    History(Gone),
    BestVote(Option<VoteComparison>),
    /// It holds both the need and what was missing.
    Anomaly(Box<Anomaly>),
}

/// A question with what the state of one moment says about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    pub question: Question,
    pub need: Need,
    pub hindrances: Vec<Hindrance>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub wait: Wait,
    /// The steps that show the need and the first hindrance, where the run has such steps.
    pub steps: [Option<u64>; 2],
}

impl Wait {
    /// All that waits in a world, the most urgent first.
    pub fn all(world: &World) -> Vec<Self> {
        let requests = world
            .clients()
            .iter()
            .filter_map(|it| requests::oldest(world, it));
        requests.chain(servers::all(world)).collect()
    }

    pub(super) fn new(question: Question, need: Need, all: Vec<Hindrance>) -> Self {
        let mut hindrances: Vec<Hindrance> = Vec::new();
        for it in all {
            if !hindrances.iter().any(|known| known.is_same(&it)) {
                hindrances.push(it);
            }
        }
        Self {
            question,
            need,
            hindrances,
        }
    }
}

impl Question {
    /// The server or client that the question is about.
    pub const fn subject(&self) -> Option<End> {
        match self {
            Self::Stale(it) | Self::Failed(it) | Self::Unanswered(it, _) | Self::Waiting(it) => {
                Some(End::Client(it.client))
            }
            Self::NoMajority(id) | Self::NotServing(id) | Self::Won(id) => Some(End::Server(*id)),
            Self::Gone(_) | Self::NoLeader => None,
            Self::NotWon(id) | Self::TwoLeaders(id, _) | Self::Restore { server: id, .. } => {
                Some(End::Server(*id))
            }
            Self::Backup(..) | Self::Broken(_) => None,
        }
    }

    pub const fn is_of_past(&self) -> bool {
        matches!(
            self,
            Self::Gone(_) | Self::Stale(_) | Self::Failed(_) | Self::Unanswered(..) | Self::Won(_)
        ) || matches!(
            self,
            Self::NotWon(_) | Self::Backup(..) | Self::Restore { .. } | Self::Broken(_)
        )
    }
}

impl Need {
    pub const fn server(&self) -> Option<ServerId> {
        match *self {
            Self::Quorum { server, .. }
            | Self::Confirmation { server, .. }
            | Self::CatchUp { server, .. }
            | Self::Running(server)
            | Self::Exchange(server)
            | Self::Leader { server, .. }
            | Self::OwnTree { server, .. }
            | Self::History(Gone::Overruled { leader: server, .. }) => Some(server),
            _ => None,
        }
    }
}
