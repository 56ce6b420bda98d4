//! The kinds of event that a move can describe, and which of them can be merged.

use super::classifying::decided;
use super::facts::MoveFacts;
use super::together::SharedEvent;
use crate::words::caption::Caption;
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::protocol::{Decision, Timer};
use zablab_sim::world::{End, VaultEvent};
use zablab_store::base::{ClientId, Duration, ServerId};
use zablab_store::model::{Epoch, Zxid};
use zablab_store::phrase::Phrase;

/// The kind of event that a move describes. An unnamed `ServerId` field is usually the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum MoveSubject {
    /// Requests of one client reach its server.
    Request(End),
    /// A follower or observer forwards writes to its leader.
    Forward(ServerId),
    Proposal(ServerId),
    /// The records in this range of zxids become durable.
    Fsync(Zxid, Zxid),
    /// ACKs reach a leader that has not yet committed the write. `LateAck` is for ACKs that arrive after the commit.
    Ack(ServerId),
    /// The leader's own fsync completes a quorum.
    OwnAck(ServerId),
    LateAck(ServerId),
    /// An ACK reaches a leader that fails before it can act on the ACK.
    LastAck(ServerId),
    Commit(ServerId),
    Inform(ServerId),
    /// A COMMITANDACTIVATE or INFORMANDACTIVATE (`word` says which) from `leader` reaches followers or observers. It names `next`
    /// as the leader for the new member list.
    Activate {
        word: &'static str,
        leader: ServerId,
        next: ServerId,
    },
    /// After a reconfiguration, servers skip the election and switch to this leader, which the old leader has named.
    HandOver(ServerId),
    /// LOOKING servers adopt a newer member list that arrives with a vote.
    NewerList,
    /// Replies reach one client.
    Answer(End),
    /// Servers start with empty disks. `votes` is true if they vote in the same step.
    FirstStart {
        votes: bool,
    },
    /// Servers recover from their disks, all with the same result.
    Recovered {
        snapshot: Option<Zxid>,
        replayed: u64,
        zxid: Zxid,
    },
    /// One part of a recovery or a restore, with its sentence. `EndOfRecovery` follows the last
    /// part of a recovery.
    PartOfRecovery(Phrase),
    EndOfRecovery(Zxid),
    /// The leader ends the session of this client.
    Expiry(ClientId),
    /// Servers start an election by voting for themselves. If they have just left a leader, the field says why.
    Looking(Option<LeaveReason>),
    /// Servers adopt a vote for this candidate, which wins by the criterion `by`. `is_enough` is true if they count a quorum
    /// of votes in the same step.
    Adopted {
        candidate: ServerId,
        by: Criterion,
        is_enough: bool,
    },
    KeptVote,
    QuorumOfVotes(ServerId),
    Elected(ServerId),
    LearnerInfo(ServerId),
    LeaderInfo(ServerId, Epoch),
    AckEpoch(ServerId),
    EmptyDiff(ServerId),
    /// The DIFF, TRUNC or SNAP for this follower or observer, with the writes that follow it. The caption says why the leader
    /// chose that mode.
    CatchUp(ServerId, Caption),
    /// While a server is synchronising, this leader sends it proposals or commits outside of a DIFF, TRUNC or SNAP. An
    /// example is the uncommitted proposals that follow an empty DIFF.
    History(ServerId),
    NewLeader(ServerId),
    AckNewLeader(ServerId),
    UpToDate(ServerId),
    Connect,
    Revalidate(ServerId),
    Revalidated(ServerId),
    Sync(ServerId),
    SyncDone(ServerId),
    /// In a protocol without a leader, this server sends writes to the others.
    Spread(ServerId),
    /// Any other event. It gets a move of its own, with this caption.
    Alone(Caption),
    /// The steps would need no sentence but for their incidents.
    Incident,
    /// The same event happens to these servers at the same instant.
    Together(SharedEvent, Vec<ServerId>),
    /// A timeout runs down: the session timeout of the given client, or the timeouts of servers if there is no client.
    Silence(Option<ClientId>),
    /// Nothing worth describing happens for this long.
    Quiet(Duration),
    /// Several moves of one topic.
    Folded(FoldableActivity),
}

/// The activities whose consecutive moves can be merged into one summary, to shorten playback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FoldableActivity {
    Write,
    Election,
    CatchUp,
    Session,
    /// Servers turn away the clients that have seen writes which they lack.
    Refusal,
    Repetition,
}

impl MoveSubject {
    /// Whether this is the decision that the move's sentence describes.
    pub(super) const fn is_about(&self, decision: &Decision) -> bool {
        matches!(
            (self, decision),
            (Self::Looking(None), Decision::StartedRound { .. })
                | (Self::Looking(Some(_)), Decision::WentLooking { .. })
                | (Self::Adopted { .. }, Decision::AdoptedVote { .. })
                | (
                    Self::Alone(
                        Caption::Decided(_, Decision::JoinedRound { .. })
                            | Caption::DecidedByHalf(_, Decision::JoinedRound { .. })
                    ),
                    Decision::JoinedRound { .. }
                )
                | (Self::KeptVote, Decision::KeptVote { .. })
                | (Self::QuorumOfVotes(_), Decision::QuorumOfVotes { .. })
                | (Self::Elected(_), Decision::Elected { .. })
                | (Self::HandOver(_), Decision::SkippedElection { .. })
                | (Self::Recovered { .. }, Decision::Recovered { .. })
                | (Self::Expiry(_), Decision::ExpiredSession { .. })
        )
    }

    /// Whether the leader counts an ACK towards a quorum that it did not have yet.
    pub(super) const fn is_counted_ack(&self) -> bool {
        matches!(self, Self::Ack(_) | Self::OwnAck(_))
    }

    pub(super) const fn is_gathered(&self) -> bool {
        !matches!(self, Self::Alone(_))
    }

    /// Whether `next` only reports further progress of the same transfer, or that the same vote is ignored again.
    pub(super) fn goes_on_with(&self, next: &Self) -> bool {
        use VaultEvent::{Copying, Staged};
        let (Self::Alone(own), Self::Alone(next)) = (self, next) else {
            return false;
        };
        match (own, next) {
            (Caption::Decided(_, Decision::IgnoredOldRound { .. }), _) => own == next,
            (Caption::Passes { .. }, Caption::Passes { .. }) => true,
            (Caption::TimerFired(_, Timer::SnapshotWalk), _) => own == next,
            (
                Caption::Vault(Copying { backup, file, .. }),
                Caption::Vault(Copying {
                    backup: next_backup,
                    file: next_file,
                    ..
                }),
            ) => (backup, file) == (next_backup, next_file),
            (Caption::Vault(Staged { .. }), Caption::Vault(Staged { .. })) => true,
            _ => false,
        }
    }

    /// The topic under which moves with this subject can be merged, or `None` if they never are, like faults and reads.
    pub(super) fn topic(&self, facts: &MoveFacts) -> Option<FoldableActivity> {
        Some(match self {
            Self::Request(_) | Self::Answer(_) if facts.has_reads => return None,
            _ if facts.is_decisive => return None,
            // Like a session, a repeated incident can merge with neighbours of any topic.
            Self::Incident => FoldableActivity::Session,
            Self::CatchUp(..) if facts.is_unplanned && facts.begins_sync => return None,
            Self::Fsync(..) if facts.catches_up => FoldableActivity::CatchUp,
            Self::Request(_)
            | Self::Answer(_)
            | Self::Forward(_)
            | Self::Proposal(_)
            | Self::Fsync(..)
            | Self::Ack(_)
            | Self::OwnAck(_)
            | Self::LateAck(_)
            | Self::Commit(_)
            | Self::Inform(_) => FoldableActivity::Write,
            Self::FirstStart { .. }
            | Self::Looking(None)
            | Self::Adopted { .. }
            | Self::KeptVote
            | Self::QuorumOfVotes(_)
            | Self::Elected(_) => FoldableActivity::Election,
            Self::LearnerInfo(_)
            | Self::LeaderInfo(..)
            | Self::AckEpoch(_)
            | Self::EmptyDiff(_)
            | Self::CatchUp(..)
            | Self::History(_)
            | Self::NewLeader(_)
            | Self::AckNewLeader(_)
            | Self::UpToDate(_) => FoldableActivity::CatchUp,
            Self::Connect | Self::Revalidate(_) | Self::Revalidated(_) => FoldableActivity::Session,
            Self::Alone(Caption::Connected { .. } | Caption::WatchesAgain { .. }) => {
                FoldableActivity::Session
            }
            Self::Alone(Caption::Told { zxid: Some(_), .. }) => FoldableActivity::Write,
            Self::Alone(caption) => match decided(caption)? {
                Decision::TooFewVotes { .. }
                | Decision::JoinedRound { .. }
                | Decision::IgnoredOldRound { .. }
                | Decision::NamedOldLeader { .. } => FoldableActivity::Election,
                Decision::Elected { .. }
                | Decision::JoinedEstablished { .. }
                | Decision::AcceptedEpochAgain { .. }
                | Decision::Truncated { .. }
                | Decision::LoadedSnap { .. }
                | Decision::Established { .. }
                | Decision::Serving => FoldableActivity::CatchUp,
                Decision::RefusedStaleServer { .. }
                    if facts.follows_restore || facts.is_unplanned =>
                {
                    FoldableActivity::Refusal
                }
                _ => return None,
            },
            Self::Looking(Some(_))
            | Self::Activate { .. }
            | Self::HandOver(_)
            | Self::NewerList
            | Self::Recovered { .. }
            | Self::PartOfRecovery(_)
            | Self::EndOfRecovery(_)
            | Self::Expiry(_)
            | Self::LastAck(_)
            | Self::Sync(_)
            | Self::SyncDone(_)
            | Self::Spread(_)
            | Self::Together(..)
            | Self::Silence(_)
            | Self::Quiet(_)
            | Self::Folded(_) => return None,
        })
    }

    /// Whether the sentence for this subject names the writes that the messages are about.
    pub(super) const fn is_of_writes(&self) -> bool {
        matches!(
            self,
            Self::Proposal(_)
                | Self::Ack(_)
                | Self::LateAck(_)
                | Self::Commit(_)
                | Self::Inform(_)
                | Self::History(_)
        )
    }
}
