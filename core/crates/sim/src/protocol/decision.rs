//! The decisions of the protocol that are worth explaining, as data.
//!
//! The protocol records *why* it takes a branch by calling `out.decide(..)`. That value becomes a caption,
//! a line of golden output and a coverage mark: a test requires that some script reaches every variant.
//! *What* happened is not recorded here, because it is derived from the effects.

use std::sync::Arc;

use crate::protocol::zab::election::Vote;
use crate::protocol::zab::sync_plan::SyncPlan;
use zablab_store::base::{ClientId, ServerId, SessionId};
use zablab_store::model::{Epoch, ErrorCode, Members, Zxid};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    // --- election ---
    /// Looks for a leader in a new round and votes for itself.
    StartedRound {
        round: u64,
        /// The first vote of the round.
        vote: Vote,
    },
    /// It received a better vote and changes its own.
    AdoptedVote { from: ServerId, vote: Vote },
    /// It received a vote that is not better, and keeps its own.
    KeptVote {
        from: ServerId,
        /// The weaker vote that it received.
        vote: Vote,
    },
    /// Another server is in a later round: it joins that round.
    JoinedRound { from: ServerId, round: u64 },
    /// A vote of an earlier round is ignored.
    IgnoredOldRound { from: ServerId, round: u64 },
    /// A quorum agrees on a vote. It waits briefly in case a better one arrives.
    QuorumOfVotes { vote: Vote },
    /// A better vote came while it waited.
    BetterVoteCame { from: ServerId },
    /// The election is over for it.
    Elected { leader: ServerId, round: u64 },
    /// It joins an ensemble that already has a leader.
    JoinedEstablished {
        leader: ServerId,
        /// The round of the others.
        round: u64,
    },
    /// No server answered, so it sends its vote again.
    RepeatedVote,
    /// It repeats its vote with too few matching votes for a quorum. This is reported only when the count
    /// is new.
    TooFewVotes {
        /// The candidate that it votes for.
        leader: ServerId,
        /// The number of matching votes, including its own.
        votes: usize,
        /// The number of voters.
        voters: usize,
    },
    /// It is still shutting down its old role, so it replies with its old leader and discards the vote that
    /// it received.
    NamedOldLeader {
        to: ServerId,
        /// The leader that it had.
        leader: ServerId,
    },
    // --- discovery ---
    /// As leader: a quorum has announced its acceptedEpoch, so the new epoch is fixed.
    ProposedEpoch { epoch: Epoch },
    /// As learner: the new epoch is higher than any it accepted.
    AcceptedEpoch { epoch: Epoch },
    /// As learner: it had already accepted this epoch, so it follows but does not count towards the epoch's
    /// quorum.
    AcceptedEpochAgain { epoch: Epoch },
    /// As learner: the leader's epoch is lower than one it accepted, so it leaves.
    RefusedEpoch {
        /// The epoch that the leader proposed.
        offered: Epoch,
        /// The server's own `acceptedEpoch`.
        accepted: Epoch,
    },
    /// As leader: a follower has a longer history, so it is disconnected and does not count towards the
    /// quorum.
    FollowerAhead {
        follower: ServerId,
        /// The follower's `currentEpoch`.
        epoch: Epoch,
        /// The follower's last zxid.
        zxid: Zxid,
    },
    /// As leader: a quorum accepted the epoch.
    EpochAgreed { epoch: Epoch },
    // --- synchronisation ---
    /// As leader: how a learner is brought up to date, and why.
    PlannedSync {
        learner: ServerId,
        /// The learner's last zxid.
        peer: Zxid,
        /// The plan with its reason.
        plan: SyncPlan,
    },
    /// As learner: truncates its log.
    Truncated {
        /// The last zxid that is kept.
        to: Zxid,
    },
    /// As learner: TRUNC left no snapshot to load, so it asks again with an empty disk.
    NeedsSnap,
    /// As learner: the whole tree was received.
    LoadedSnap {
        /// Last zxid in it.
        zxid: Zxid,
    },
    /// As learner: the history is durable and the epoch written; NEWLEADER is acknowledged.
    AckedNewLeader { epoch: Epoch },
    /// As leader: a quorum acknowledged NEWLEADER; all of its history is now committed.
    Established {
        epoch: Epoch,
        /// Last zxid of the history.
        history: Zxid,
    },
    /// As learner: up to date, serves clients.
    Serving,
    // --- broadcast ---
    /// As leader: the acks, its own included, form a quorum.
    QuorumOfAcks {
        zxid: Zxid,
        /// The servers that have acknowledged so far.
        acks: Vec<ServerId>,
    },
    /// As leader: the ack comes too late to matter.
    LateAck { from: ServerId, zxid: Zxid },
    /// A request that fails still becomes a transaction.
    FailedRequest { zxid: Zxid, error: ErrorCode },
    /// As learner: a write goes to the leader.
    ForwardedWrite {
        session: SessionId,
        /// The client's request number.
        cxid: i32,
    },
    /// Several records share one fsync.
    GroupCommit { records: u32 },
    /// As leader: the zxid counter is exhausted, so a new epoch is needed.
    CounterUsedUp,
    // --- membership ---
    /// It learns of a proposed member list. From now on it needs a quorum of that list too.
    NotedMembers { members: Arc<Members> },
    /// Its new leader does not know the list that was pending here, so that change is forgotten.
    DroppedMembers { members: Arc<Members> },
    /// A member list becomes its active one.
    ActivatedMembers {
        members: Arc<Members>,
        /// The server whose vote carried the list, or `None` if it comes from the leader.
        from_vote: Option<ServerId>,
    },
    /// As leader: it has no vote in the new list, so it names the next leader and commits nothing more.
    NamedSuccessor { successor: ServerId },
    /// After a reconfiguration it takes its new role under this leader, without an election.
    SkippedElection { leader: ServerId },
    /// As leader: a learner has activated a newer list than its own, and is turned away.
    LearnerHasNewerMembers {
        learner: ServerId,
        /// The version of the learner's list.
        version: Zxid,
    },
    // --- read-only mode ---
    /// It has found no leader for a while, and begins to serve reads from its own tree.
    ServesReadOnly,
    /// In read-only mode: a client gets no session.
    RefusedReadOnly {
        client: ClientId,
        why: ReadOnlyRefusal,
    },
    // --- leaving ---
    /// It gives up its role and looks for a leader.
    WentLooking { why: LeaveReason },
    /// As leader: a learner did not answer and is dropped.
    DroppedLearner { learner: ServerId, why: LeaveReason },
    // --- sessions ---
    /// A client knows a later zxid than this server: it is refused.
    RefusedStaleServer {
        /// What the client has seen.
        seen: Zxid,
        /// What this server has.
        have: Zxid,
    },
    /// As leader: a session was silent too long; closing it is a transaction.
    ExpiredSession { session: SessionId },
    /// A reconnecting client's session was checked.
    SessionRevalidated {
        session: SessionId,
        /// Whether the session is still alive.
        valid: bool,
    },
    // --- storage ---
    /// A summary of the recovery. The host stores the full report.
    Recovered {
        /// Snapshot it started from.
        snapshot: Option<Zxid>,
        /// The number of transactions replayed from the log.
        replayed: u64,
        /// The last zxid after recovery.
        zxid: Zxid,
        /// How many log files ended abnormally. Ending in preallocated zeros is normal and does not count.
        stops: u32,
    },
    /// The disk is empty.
    FreshDisk {
        /// Whether it is trusted as a new server's disk. If not, the server's vote does not count.
        trusted: bool,
    },
    SnapshotBegun {
        /// The zxid in the snapshot's file name.
        zxid: Zxid,
        /// True for a fuzzy snapshot, written in pieces while writes continue. Otherwise it is written all
        /// at once.
        walk: bool,
    },
    /// A snapshot is complete; effects up to `fuzzy_to` may be in it.
    SnapshotDone {
        /// The zxid in the snapshot's file name.
        zxid: Zxid,
        /// Last zxid applied when it ended.
        fuzzy_to: Zxid,
    },
    /// A snapshot is due, but one is already running.
    TooBusyToSnap,
    /// Old files are removed.
    Purged { files: u32 },
    /// The disk refused a write.
    DiskRefused,
    /// An operator's restore replaced its tree.
    Restored {
        /// Last zxid in that tree.
        zxid: Zxid,
        /// Its position in this server's history: the last zxid that the restore does not undo.
        at: Zxid,
        /// Whether the tree is persisted before the server serves again. Otherwise it exists only in
        /// memory.
        durable: bool,
    },
}

/// Why a server gave up its role, or why a leader dropped a learner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LeaveReason {
    ConnectionLost,
    /// Nothing was heard for syncLimit (or initLimit) ticks.
    Silence,
    /// The leader could not be reached.
    LeaderUnreachable,
    /// As leader: too few learners responded in time to form a quorum.
    NoQuorum,
    /// Discovery or synchronisation exceeded initLimit.
    InitLimit,
    /// As leader: a voter has promised a higher epoch than this leader's.
    HigherPromise,
    /// The offered epoch is too old.
    OldEpoch,
    /// The counter of the epoch is used up.
    CounterUsedUp,
    /// The disk refused a write.
    DiskError,
    /// A truncation would leave no snapshot, so it reconnects and asks for a SNAP.
    NeedsTree,
    /// A commit came for a proposal that it no longer knew.
    UnknownCommit,
    /// The history that the leader sent skips a write of the same epoch.
    GapInDiff,
    /// A proposal was not acknowledged in time.
    SlowAck,
    /// An operator restored another tree, which it must persist first.
    Restored,
    /// A new member list gives it another leader or another role.
    Reconfigured,
}

/// Why a server in read-only mode gives a client no session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadOnlyRefusal {
    /// The client has not said that it accepts a read-only server.
    NotAsked,
    /// The client brings a session of the ensemble, which only a leader can confirm.
    EnsembleSession,
    /// Local sessions are off, so a new session would need a transaction.
    NoLocalSessions,
}
