//! Every way in which a property can be broken, with typed details.
//!
//! Each variant corresponds to one caption sentence. The ids S1-S20 and L1-L6 are those of the properties listed in [`super`]. A
//! server *delivers* a transaction when it applies it while serving clients.

use std::sync::Arc;

use super::history::Contradiction;
use zablab_store::base::{ClientId, ServerId, SessionId};
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::epochs::EpochFile;

/// The first difference between two databases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Difference {
    /// An expected node is missing.
    Missing,
    /// The node should not be there.
    Extra,
    /// Its content is wrong.
    Data,
    /// Its stat is wrong.
    Stat,
    /// The list of its children is wrong.
    Children,
    /// Its access control list is wrong.
    Acl,
    /// The table of sessions is wrong; the path is the root.
    Sessions,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BreachDetail {
    /// S1: two servers lead one epoch, or one leads it twice.
    TwoLeaders {
        epoch: Epoch,
        /// The leader that was established first.
        first: ServerId,
        /// The leader that was established second.
        second: ServerId,
    },
    /// S2: an epoch file holds a smaller number than before.
    EpochFell {
        server: ServerId,
        /// The epoch file whose value decreased.
        file: EpochFile,
        from: Epoch,
        to: Epoch,
    },
    /// S2: acceptedEpoch is below currentEpoch.
    AcceptedBelowCurrent {
        server: ServerId,
        accepted: Epoch,
        current: Epoch,
    },
    /// S2: a server serves with a history of a later epoch than its currentEpoch.
    HistoryAheadOfEpoch {
        server: ServerId,
        /// Last zxid of its log.
        zxid: Zxid,
        current: Epoch,
    },
    /// S3: two different transactions have the same zxid.
    TwoTransactions {
        zxid: Zxid,
        /// Where the second one was seen.
        server: ServerId,
    },
    /// S4: a server delivered a transaction that no leader proposed.
    NeverProposed { server: ServerId, zxid: Zxid },
    /// S5: a server delivered a different transaction than another server did at the same position.
    Diverged {
        server: ServerId,
        /// The transaction that it delivered.
        zxid: Zxid,
        /// The transaction that was first delivered at this position, or `None` if the position should be empty.
        instead_of: Option<Zxid>,
    },
    /// S5: a server serves a state that differs from the committed state at its zxid.
    ServesOtherState { server: ServerId, zxid: Zxid },
    /// S6: a server delivered a transaction but skipped the proposal before it.
    SkippedProposal {
        server: ServerId,
        /// The transaction that it delivered.
        zxid: Zxid,
        /// The earlier proposal that it skipped.
        missing: Zxid,
    },
    /// S7: a server delivered a transaction after one from a later epoch.
    EpochsReversed {
        server: ServerId,
        /// The transaction that it delivered.
        zxid: Zxid,
        /// What it had delivered before.
        after: Zxid,
    },
    /// S8: a leader makes a proposal although it lacks a transaction that was delivered in an earlier epoch.
    LeaderLacks {
        leader: ServerId,
        epoch: Epoch,
        /// The transaction that the leader lacks.
        zxid: Zxid,
    },
    /// S8: a transaction from an earlier epoch is delivered after a later leader has started.
    LateDelivery {
        zxid: Zxid,
        /// The later epoch, which began without this transaction.
        epoch: Epoch,
    },
    /// S9: a new leader's history lacks what was committed.
    LostAtElection {
        leader: ServerId,
        epoch: Epoch,
        /// The first transaction that it lacks.
        zxid: Zxid,
        /// How many are lost.
        count: u32,
        /// True when a client had been told that one of them succeeded.
        confirmed: bool,
    },
    /// S9: there is a quorum in which no disk holds a committed transaction, so an election could lose it.
    OnTooFewDisks {
        /// The first such transaction.
        zxid: Zxid,
        holders: Vec<ServerId>,
        /// True when a client had been told that it succeeded.
        confirmed: bool,
    },
    /// S10: a server acknowledged a transaction before it was durable.
    AckBeforeDurable {
        server: ServerId,
        /// The transaction that it acknowledged.
        zxid: Zxid,
        /// The first transaction that is not durable there.
        pending: Zxid,
    },
    /// S11: a server acknowledged NEWLEADER although it lacks part of the leader's history.
    NewLeaderLacks {
        server: ServerId,
        /// The epoch of the new leader.
        epoch: Epoch,
        /// The first missing transaction.
        missing: Zxid,
    },
    /// S11: a server acknowledged NEWLEADER although it holds a transaction that the leader does not have.
    NewLeaderExtra {
        server: ServerId,
        /// The epoch of the new leader.
        epoch: Epoch,
        /// The first transaction that the leader does not have.
        extra: Zxid,
    },
    /// S11: a server acknowledged NEWLEADER while its currentEpoch file held another epoch.
    NewLeaderEpoch {
        server: ServerId,
        /// The epoch of the new leader.
        epoch: Epoch,
        /// The epoch in the currentEpoch file.
        file: Option<Epoch>,
    },
    /// S12: a leader committed out of order.
    CommitOutOfOrder {
        leader: ServerId,
        /// The transaction that it committed.
        zxid: Zxid,
        /// The transaction that was next in order.
        expected: Zxid,
    },
    /// S12: a leader committed a transaction without a quorum of durable acknowledgements.
    CommitWithoutQuorum {
        leader: ServerId,
        zxid: Zxid,
        /// The servers that hold it durably and have acknowledged it.
        durable: Vec<ServerId>,
    },
    /// S13: the log has a gap.
    Hole {
        server: ServerId,
        /// The last zxid before the gap.
        after: Zxid,
        /// The first zxid after the gap.
        next: Zxid,
    },
    /// S14: the database in memory or on disk differs from the result of replaying its history.
    TreeDiffers {
        server: ServerId,
        zxid: Zxid,
        /// The first path that differs.
        path: String,
        how: Difference,
    },
    /// S15: the digest of a tree is not the one in the transaction.
    DigestDiffers {
        server: ServerId,
        /// The transaction after which the digests differ.
        zxid: Zxid,
        /// What the leader computed.
        expected: i64,
        /// The digest of the server's tree.
        actual: i64,
    },
    /// S16: an ephemeral node still exists although its session is closed.
    EphemeralOutlives {
        server: ServerId,
        session: SessionId,
        path: String,
    },
    /// S17: the reply to a request arrived after the reply to a later request.
    RepliesReordered {
        client: ClientId,
        /// The request that was answered, as an index in the client's history.
        entry: u32,
        /// The later request, which was answered first.
        before: u32,
    },
    /// S17: a session saw an older state than before.
    WentBack {
        client: ClientId,
        /// The highest zxid that the session had seen before.
        seen: Zxid,
        /// The zxid of the state that the session sees now.
        now: Zxid,
    },
    /// S17: a session does not see its own write.
    OwnWriteUnseen {
        client: ClientId,
        write: Zxid,
        /// The zxid of the state that the session sees.
        now: Zxid,
    },
    /// S20: a tree that an operator restored did not survive a restart.
    RestoreUndone {
        server: ServerId,
        /// The last transaction in the restored tree.
        restored: Zxid,
        /// The server's last zxid now.
        now: Zxid,
    },
    /// S20: a joint restore (of several servers from one backup) gave a server an epoch that was already used, or that differs from
    /// the epoch that the restore declared.
    RestoreEpoch {
        server: ServerId,
        /// The epoch that the restore declared.
        epoch: Epoch,
        /// The highest epoch used before the restore.
        used: Epoch,
    },
    /// S18, S19: no single sequential history explains the replies that clients received.
    Contradiction(Arc<Contradiction>),
    /// L1: no leader was established within the fault-free period.
    NoLeader,
    /// L2: a request is not answered.
    Unanswered {
        client: ClientId,
        /// Index in its history.
        entry: u32,
    },
    /// L3: a connected server lags behind.
    Behind {
        server: ServerId,
        /// The last zxid that it has delivered.
        has: Zxid,
        committed: Zxid,
    },
    /// L4: a server repeatedly left its leader and started a new election.
    Flaps { server: ServerId, times: u32 },
    /// L5: a session without a client is still open.
    SessionLingers { session: SessionId },
    /// L6: a server with an intact disk has not resumed serving.
    NotBack { server: ServerId },
}
