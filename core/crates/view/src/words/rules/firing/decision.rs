//! The sentence of the rules to which each decision of the protocol belongs.

use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::LeaveReason;
use zablab_sim::protocol::zab::sync_plan::{SyncMode, SyncReason};

use crate::words::rules::Sentence;

impl Sentence {
    /// There are several if it depends on the step's cause, and none for what the rules omit.
    pub(crate) const fn of_decision(decision: &Decision) -> &'static [Self] {
        match decision {
            Decision::StartedRound { .. } => &[Self::StandRound],
            Decision::RepeatedVote | Decision::TooFewVotes { .. } => &[Self::StandAgain],
            Decision::AdoptedVote { .. } => &[Self::PreferHigher],
            Decision::KeptVote { .. } => &[Self::PreferOrder],
            Decision::JoinedRound { .. } | Decision::IgnoredOldRound { .. } => &[Self::PreferRound],
            Decision::QuorumOfVotes { .. } | Decision::BetterVoteCame { .. } => &[Self::ElectWait],
            Decision::Elected { .. } => &[Self::ElectDecide, Self::JoinFollow],
            Decision::JoinedEstablished { .. } => &[Self::JoinFollow],
            Decision::NamedOldLeader { .. } => &[Self::JoinAnswer],
            Decision::ProposedEpoch { .. } => &[Self::OfferChoose],
            Decision::AcceptedEpoch { .. } => &[Self::PromiseAbove],
            Decision::AcceptedEpochAgain { .. } => &[Self::PromiseEqual],
            Decision::RefusedEpoch { .. } => &[Self::PromiseBelow],
            Decision::FollowerAhead { .. } => &[Self::CheckCount],
            Decision::EpochAgreed { .. } => &[Self::CheckQuorum],
            Decision::PlannedSync { plan, .. } => match (plan.reason, plan.mode) {
                // The rule would name another mode in these rare cases.
                (SyncReason::UnknownTail { .. } | SyncReason::UnknownEpoch { .. }, _) => &[],
                (_, SyncMode::Diff) => &[Self::AlignDiff],
                (_, SyncMode::Trunc) => &[Self::AlignTrunc],
                (_, SyncMode::Snap) => &[Self::AlignSnap],
            },
            Decision::Truncated { .. } => &[Self::TrimTrunc],
            Decision::LoadedSnap { .. } => &[Self::TrimSnap],
            Decision::AckedNewLeader { .. } => &[Self::AdoptEpoch],
            Decision::Established { .. } => &[Self::EstablishQuorum],
            Decision::Serving | Decision::ForwardedWrite { .. } => &[Self::ServeClients],
            Decision::FailedRequest { .. } => &[Self::ProposeResult],
            Decision::GroupCommit { .. } => &[Self::LogAppend],
            Decision::QuorumOfAcks { .. } => &[Self::CommitQuorum],
            Decision::CounterUsedUp => &[Self::ResignEpoch],
            Decision::DroppedLearner {
                why: LeaveReason::Silence | LeaveReason::SlowAck,
                ..
            } => &[Self::PingDrop],
            Decision::WentLooking { why } => Self::of_leaving(*why),
            Decision::DiskRefused => Self::of_leaving(LeaveReason::DiskError),
            Decision::SnapshotBegun { walk: true, .. } => {
                &[Self::SnapshotBegin, Self::SnapshotStore]
            }
            Decision::SnapshotDone { .. } => &[Self::SnapshotStore],
            Decision::Purged { .. } => &[Self::PurgeKeep],
            Decision::Recovered { .. } => {
                &[Self::RecoverReplay, Self::TrimTrunc, Self::SettleReload]
            }
            Decision::NeedsSnap
            | Decision::LateAck { .. }
            | Decision::DroppedLearner { .. }
            | Decision::SnapshotBegun { .. }
            | Decision::TooBusyToSnap
            | Decision::FreshDisk { .. }
            | Decision::NotedMembers { .. }
            | Decision::DroppedMembers { .. }
            | Decision::ActivatedMembers { .. }
            | Decision::NamedSuccessor { .. }
            | Decision::SkippedElection { .. }
            | Decision::LearnerHasNewerMembers { .. }
            | Decision::ServesReadOnly
            | Decision::RefusedReadOnly { .. }
            | Decision::RefusedStaleServer { .. }
            | Decision::ExpiredSession { .. }
            | Decision::SessionRevalidated { .. }
            | Decision::LocalSession { .. }
            | Decision::Restored { .. } => &[],
        }
    }

    pub(crate) const fn of_leaving(why: LeaveReason) -> &'static [Self] {
        match why {
            LeaveReason::ConnectionLost | LeaveReason::Silence | LeaveReason::LeaderUnreachable => {
                &[Self::SuspectLeave]
            }
            LeaveReason::NoQuorum | LeaveReason::InitLimit => &[Self::ResignQuorum],
            LeaveReason::HigherPromise | LeaveReason::CounterUsedUp => &[Self::ResignEpoch],
            LeaveReason::OldEpoch => &[Self::PromiseBelow],
            LeaveReason::DiskError => &[Self::SettleReload],
            LeaveReason::NeedsTree
            | LeaveReason::UnknownCommit
            | LeaveReason::GapInDiff
            | LeaveReason::SlowAck
            | LeaveReason::Restored
            | LeaveReason::Reconfigured => &[],
        }
    }
}
