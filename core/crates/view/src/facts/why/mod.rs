//! Answers why something has happened, or has not happened yet.
//!
//! An [`Answer`] has only what the run has recorded: what the rule needs, and what was missing. It
//! blames no command, because a fault that is present need not have made a difference. That is
//! tested by replay, in `experiment`.

pub(super) mod actions;
pub(crate) mod anomalies;
mod client_fact;
mod counting;
mod expiry;
pub(super) mod hindrance;
mod last_write;
mod refusal;
mod relevance;
pub(super) mod requests;
pub(super) mod servers;
mod session_end;
mod watches;

use std::sync::Arc;

use zablab_sim::check::Property;
use zablab_sim::world::{End, World};
use zablab_store::base::{ClientId, Instant, ServerId};
use zablab_store::model::{Epoch, ErrorCode, Record, Request, Zxid};

use super::votes::VoteComparison;
use super::writes::{Gone, WriteId, Writes};

pub use super::znode_changes::{ZnodeChange, ZnodeKind};
pub use anomalies::*;
pub use client_fact::{ClientFact, LostClaim, NewList};
pub(crate) use counting::uncounted;
pub use counting::{Electorate, Exclusion};
pub use expiry::ExpiryReason;
pub(crate) use expiry::is_behind;
pub use hindrance::{Hindrance, Obstacle, Transit};
pub use last_write::{Author, LastWrite, Survival};
pub(crate) use last_write::{disputed_path, is_retried};
pub use refusal::{Ground, Refusal};
pub(crate) use session_end::ends_session;
pub use session_end::{Claim, ClaimKind, SessionEnd, SessionEndCause};
pub use watches::{GapKind, WatchGap};
pub(crate) use watches::{PROMPT_WITHIN, connection, renews_watches, reports};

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
    SessionEnded(ClientId),
    ClaimLost(ClientId),
    /// `server` is the one that refuses, which for an old epoch is the learner.
    Refused {
        server: ServerId,
        party: End,
    },
    Watch {
        client: ClientId,
        path: String,
        is_missed: bool,
    },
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
    Quorum {
        server: ServerId,
        purpose: Purpose,
        have: Vec<ServerId>,
        of: Electorate,
    },
    Client(Box<ClientFact>),
    /// Enough voters must be in an election.
    Election,
    /// A quorum that includes this leader must say that it leads.
    Confirmation {
        server: ServerId,
        leader: ServerId,
        heard: Vec<ServerId>,
        of: Electorate,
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
    /// The time that the hindrances describe, if a request has ended since.
    pub at: Option<Instant>,
    pub remarks: Vec<Remark>,
}

/// What a reader may have in mind, although it is neither the need nor a hindrance.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// These servers run, but the member lists of `counter` give them no say.
    Uncounted {
        counter: ServerId,
        servers: Vec<(ServerId, Exclusion)>,
    },
    /// This server has proposed a lost write only when a newer epoch had begun.
    ProposedLate(ServerId, Epoch),
    /// The rest say what has become of a write that got no answer.
    NeverSent,
    /// `via` is the server that has forwarded it to `to`.
    NeverProposed {
        via: Option<ServerId>,
        to: ServerId,
        has_arrived: bool,
    },
    Proposed {
        zxid: Zxid,
        is_gone: bool,
    },
}

impl Answer {
    pub(super) const fn new(wait: Wait, steps: [Option<u64>; 2]) -> Self {
        Self {
            wait,
            steps,
            at: None,
            remarks: Vec::new(),
        }
    }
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

    /// Whether this says why a server does not serve, by its own wait or by a refusal.
    pub(crate) fn keeps_out(&self, server: ServerId) -> bool {
        self.question == Question::NotServing(server)
            || matches!(&self.need, Need::Client(fact)
                if matches!(**fact, ClientFact::Refused(it) if it.outsider() == End::Server(server)))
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
    /// The request or the write that the question is about.
    pub fn request(&self, writes: &Writes<'_>) -> Option<WriteId> {
        match self {
            Self::Gone(record) => Some(writes.id_of(record)),
            Self::Stale(it) | Self::Failed(it) | Self::Unanswered(it, _) | Self::Waiting(it) => {
                Some(WriteId::request(it.client, it.entry))
            }
            _ => None,
        }
    }

    /// The server or client that the question is about.
    pub(crate) const fn subject(&self) -> Option<End> {
        match self {
            Self::Stale(it) | Self::Failed(it) | Self::Unanswered(it, _) | Self::Waiting(it) => {
                Some(End::Client(it.client))
            }
            Self::SessionEnded(client) | Self::ClaimLost(client) | Self::Watch { client, .. } => {
                Some(End::Client(*client))
            }
            Self::Refused { party, .. } => Some(*party),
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
            Self::Gone(_)
                | Self::Stale(_)
                | Self::Failed(_)
                | Self::Unanswered(..)
                | Self::SessionEnded(_)
                | Self::ClaimLost(_)
                | Self::Refused { .. }
                | Self::Watch { .. }
                | Self::Won(_)
                | Self::NotWon(_)
                | Self::Backup(..)
                | Self::Restore { .. }
                | Self::Broken(_)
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
            Self::Client(ref fact) => match **fact {
                ClientFact::Refused(it) => Some(it.server),
                _ => None,
            },
            _ => None,
        }
    }
}
