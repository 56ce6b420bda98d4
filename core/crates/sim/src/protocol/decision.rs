//! The decisions of the protocol that are worth explaining, as data.
//!
//! The protocol records *why* it takes a branch by calling `out.decide(..)`. The value is shown as a caption, printed in the
//! expected output of test scripts, and counted for coverage: a test requires that some script reaches every variant. *What*
//! happened is not recorded here, because it is derived from the effects.

use std::sync::Arc;

use crate::protocol::zab::election::Vote;
use crate::protocol::zab::sync_plan::SyncPlan;
use zablab_store::base::{ClientId, ServerId, SessionId};
use zablab_store::model::{Epoch, ErrorCode, Members, Zxid};
use zablab_store::storage::FileName;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Decision {
    // --- election ---
    /// The server starts a new election round and votes for itself.
    StartedRound {
        round: u64,
        /// The first vote of the round.
        vote: Vote,
    },
    /// The server received a better vote and adopts it.
    AdoptedVote { from: ServerId, vote: Vote },
    /// The server received a vote that is not better, and keeps its own.
    KeptVote {
        from: ServerId,
        /// The weaker vote that it received.
        vote: Vote,
    },
    /// The server received a vote from a later round, and joins that round.
    JoinedRound { from: ServerId, round: u64 },
    /// A vote of an earlier round is ignored.
    IgnoredOldRound { from: ServerId, round: u64 },
    /// A quorum agrees on a vote. The server waits briefly in case a better vote arrives.
    QuorumOfVotes { vote: Vote },
    /// A better vote arrived during the final wait, so the election continues.
    BetterVoteCame { from: ServerId },
    /// The server ends its election with this leader.
    Elected { leader: ServerId, round: u64 },
    /// The server joins an ensemble that already has a leader.
    JoinedEstablished {
        leader: ServerId,
        /// The election round that the other servers report.
        round: u64,
    },
    /// The server has received no vote for a while, so it sends its own again.
    RepeatedVote,
    /// Like `RepeatedVote`, but also reports that too few votes match the server's own to form a quorum. A voter reports
    /// this instead of `RepeatedVote` when the count has changed.
    TooFewVotes {
        /// The candidate that it votes for.
        leader: ServerId,
        /// The number of matching votes, including its own.
        votes: usize,
        /// The number of voters.
        voters: usize,
    },
    /// The server is still shutting down its old role, so it replies with its old leader and discards the vote that it received.
    NamedOldLeader {
        to: ServerId,
        /// The leader that it had.
        leader: ServerId,
    },
    // --- discovery ---
    /// As leader: a quorum has reported its acceptedEpoch values, so the leader chooses the new epoch, one above the
    /// highest.
    ProposedEpoch { epoch: Epoch },
    /// As learner (follower or observer): accepts the leader's new epoch, because it is higher than any that it accepted
    /// before.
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
    /// As leader: a follower's history is ahead of the leader's, so the follower is disconnected and does not count towards
    /// the quorum.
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
    /// As learner: after the truncation that the leader asks for, its files could no longer rebuild the tree. So it
    /// reconnects and asks for a SNAP instead.
    NeedsSnap,
    /// As learner: the whole tree was received.
    LoadedSnap {
        /// Last zxid in it.
        zxid: Zxid,
    },
    /// As learner: acknowledges NEWLEADER. With all bug fixes on, a follower does this only after the leader's history and
    /// the new epoch are durable on its disk.
    AckedNewLeader { epoch: Epoch },
    /// As leader: a quorum acknowledged NEWLEADER; all of its history is now committed.
    Established {
        epoch: Epoch,
        /// Last zxid of the history.
        history: Zxid,
    },
    /// As learner: it has caught up with the leader, and begins to serve clients.
    Serving,
    // --- broadcast ---
    /// As leader: the acks, its own included, form a quorum.
    QuorumOfAcks {
        zxid: Zxid,
        /// The servers that have acknowledged so far.
        acks: Vec<ServerId>,
    },
    /// As leader: an ack arrived for a proposal that is already committed.
    LateAck { from: ServerId, zxid: Zxid },
    /// A write request failed. It still gets a zxid, and is logged as an error transaction.
    FailedRequest { zxid: Zxid, error: ErrorCode },
    /// As learner: forwards a client's write to the leader.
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
    /// The server learns of a proposed member list. From now on, a quorum must also be a quorum of that list.
    NotedMembers { members: Arc<Members> },
    /// The server drops a proposed member list, because its new leader does not know of that reconfiguration.
    DroppedMembers { members: Arc<Members> },
    /// The server makes this member list its active one.
    ActivatedMembers {
        members: Arc<Members>,
        /// The server whose vote carried the list, or `None` if it comes from the leader.
        from_vote: Option<ServerId>,
    },
    /// As leader: it is not a voter in the new list, so it names the next leader and commits nothing more.
    NamedSuccessor { successor: ServerId },
    /// After a reconfiguration, the server takes its new role under this leader without an election.
    SkippedElection { leader: ServerId },
    /// As leader: turns away a learner whose active member list is newer than the leader's.
    LearnerHasNewerMembers {
        learner: ServerId,
        /// The version of the learner's list.
        version: Zxid,
    },
    // --- read-only mode ---
    /// The server has found no leader for a while, and begins to serve reads from its own tree.
    ServesReadOnly,
    /// In read-only mode: the server refuses to give a client a session.
    RefusedReadOnly {
        client: ClientId,
        why: ReadOnlyRefusal,
    },
    // --- leaving ---
    /// The server gives up its role and looks for a leader.
    WentLooking { why: LeaveReason },
    /// As leader: a learner did not answer and is dropped.
    DroppedLearner { learner: ServerId, why: LeaveReason },
    // --- sessions ---
    /// The server refuses a client that has seen a later zxid than the server has.
    RefusedStaleServer {
        /// The highest zxid that the client has seen.
        seen: Zxid,
        /// This server's last zxid.
        have: Zxid,
    },
    /// As leader: a session has timed out, so the leader proposes a transaction that closes it.
    ExpiredSession { session: SessionId },
    /// A reconnecting client's session was checked.
    SessionRevalidated {
        session: SessionId,
        /// Whether the session is still alive.
        valid: bool,
    },
    /// A session that only this server knows has begun or ceased to be one.
    LocalSession {
        session: SessionId,
        change: LocalSessionChange,
    },
    // --- storage ---
    /// A summary of the recovery. The full report is kept in the simulated machine (`Host`).
    Recovered {
        /// The zxid of the snapshot that recovery started from, or `None` if it loaded none.
        snapshot: Option<Zxid>,
        /// The number of transactions replayed from the log.
        replayed: u64,
        /// The last zxid after recovery.
        zxid: Zxid,
        /// How many log files ended in a torn record, or in a record without its end byte.
        stops: u32,
    },
    /// The disk is empty.
    FreshDisk {
        /// Whether the server accepts the empty disk as that of a new server. If not, it may have lost its data, so its vote
        /// does not count.
        trusted: bool,
    },
    SnapshotBegun {
        /// The zxid in the snapshot's file name.
        zxid: Zxid,
        /// True for a fuzzy snapshot, written in pieces while writes continue. Otherwise it is written all
        /// at once.
        walk: bool,
    },
    /// A snapshot is complete. It may contain the effects of transactions up to `fuzzy_to`.
    SnapshotDone {
        /// The zxid in the snapshot's file name.
        zxid: Zxid,
        /// The last zxid that had been applied when the snapshot ended.
        fuzzy_to: Zxid,
    },
    /// A snapshot is due, but one is already running.
    TooBusyToSnap,
    /// Old files are removed.
    Purged { purge: Arc<Purge> },
    /// The disk refused a write.
    DiskRefused,
    /// An operator replaced the server's tree with the admin command `restore`.
    Restored {
        /// Last zxid in that tree.
        zxid: Zxid,
        /// The zxid up to which the restored tree replaces the server's history. Later transactions are applied on top of the
        /// tree.
        at: Zxid,
        /// Whether the tree is persisted before the server serves again. Otherwise it exists only in
        /// memory.
        durable: bool,
    },
}

/// What a purge deletes and keeps. Each list has the oldest file first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Purge {
    /// How many snapshots its rule keeps, if the disk has that many.
    pub retain: usize,
    /// The snapshots that the rule has counted. One that is unfinished is not among them.
    pub kept_snapshots: Vec<FileName>,
    pub kept_logs: Vec<FileName>,
    pub deleted_snapshots: Vec<FileName>,
    pub deleted_logs: Vec<FileName>,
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
    /// As leader: a voter has already accepted a higher epoch than this leader's.
    HigherPromise,
    /// The leader's epoch is lower than one that the learner has already accepted.
    OldEpoch,
    /// The counter part of the zxid has reached its maximum, so a new epoch is needed.
    CounterUsedUp,
    /// The disk refused a write.
    DiskError,
    /// After the truncation that the leader asks for, the learner's files could no longer rebuild the tree. So it reconnects
    /// and asks for a SNAP instead.
    NeedsTree,
    /// A COMMIT arrived for a proposal that the learner no longer holds.
    UnknownCommit,
    /// The history that the leader sent skips a write of the same epoch.
    GapInDiff,
    /// A proposal was not acknowledged in time.
    SlowAck,
    /// An operator restored the server's tree from a snapshot. The server must write that tree to disk before it serves again.
    Restored,
    /// A new member list gives the server another leader or another role.
    Reconfigured,
}

/// What happened to a local session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LocalSessionChange {
    Opened,
    /// It creates an ephemeral znode, so the server asks the leader to make it a global session.
    Upgraded,
    Expired,
}

/// Why a server in read-only mode gives a client no session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadOnlyRefusal {
    /// The client has not said that it accepts a read-only server.
    NotAsked,
    /// The client wants to resume an ensemble-wide session, which only a leader can revalidate.
    EnsembleSession,
    /// Local sessions are off, so a new session would need a transaction.
    NoLocalSessions,
}
