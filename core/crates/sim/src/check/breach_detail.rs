//! Every way in which a property can be broken, with typed details.
//!
//! Each variant is described to the user by one sentence. The safety properties S1 to S20 and the liveness properties L1 to L6
//! are listed in [`super`]. A server *delivers* a transaction when it applies it while serving clients.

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
    /// The node's data is wrong.
    Data,
    /// The node's stat is wrong.
    Stat,
    /// The node's list of children is wrong.
    Children,
    /// The node's access control list is wrong.
    Acl,
    /// The table of sessions is wrong. No node is concerned, so the root is reported as the path.
    Sessions,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BreachDetail {
    /// Violates property S1 (one leader per epoch): two servers lead one epoch, or one leads it twice.
    TwoLeaders {
        epoch: Epoch,
        /// The leader that was established first.
        first: ServerId,
        /// The leader that was established second.
        second: ServerId,
    },
    /// Violates property S2 (epochs never go back): an epoch file holds a smaller number than before.
    EpochFell {
        server: ServerId,
        /// The epoch file whose value decreased.
        file: EpochFile,
        from: Epoch,
        to: Epoch,
    },
    /// Violates property S2 (epochs never go back): acceptedEpoch is below currentEpoch.
    AcceptedBelowCurrent {
        server: ServerId,
        accepted: Epoch,
        current: Epoch,
    },
    /// Violates property S2 (epochs never go back): a server serves with a history of a later epoch than its currentEpoch.
    HistoryAheadOfEpoch {
        server: ServerId,
        /// Last zxid of its log.
        zxid: Zxid,
        current: Epoch,
    },
    /// Violates property S3 (zxids are unique): two different transactions have the same zxid.
    TwoTransactions {
        zxid: Zxid,
        /// The server on which the second transaction was seen.
        server: ServerId,
    },
    /// Violates property S4 (only proposals are delivered): a server delivered a transaction that no leader proposed.
    NeverProposed { server: ServerId, zxid: Zxid },
    /// Violates property S5 (all servers deliver the same sequence): a server delivered a different transaction than another
    /// server did at the same position.
    Diverged {
        server: ServerId,
        /// The transaction that it delivered.
        zxid: Zxid,
        /// The transaction that was first delivered at this position, or `None` if the position should be empty.
        instead_of: Option<Zxid>,
    },
    /// Violates property S5 (all servers deliver the same sequence): a server serves a state that differs from the committed
    /// state at its zxid.
    ServesOtherState { server: ServerId, zxid: Zxid },
    /// Violates property S6 (a leader's proposals are delivered in order): a server delivered a transaction but skipped the
    /// proposal before it.
    SkippedProposal {
        server: ServerId,
        /// The transaction that it delivered.
        zxid: Zxid,
        /// The earlier proposal that it skipped.
        missing: Zxid,
    },
    /// Violates property S7 (epochs are delivered in order): a server delivered a transaction after one from a later epoch.
    EpochsReversed {
        server: ServerId,
        /// The transaction that it delivered.
        zxid: Zxid,
        /// The transaction from a later epoch that the server had delivered before.
        after: Zxid,
    },
    /// Violates property S8 (a leader has all earlier deliveries): a leader makes a proposal although it lacks a transaction that
    /// was delivered in an earlier epoch.
    LeaderLacks {
        leader: ServerId,
        epoch: Epoch,
        /// The transaction that the leader lacks.
        zxid: Zxid,
    },
    /// Violates property S8 (a leader has all earlier deliveries): a transaction from an earlier epoch is delivered after a later
    /// leader has started.
    LateDelivery {
        zxid: Zxid,
        /// The later epoch, which began without this transaction.
        epoch: Epoch,
    },
    /// Violates property S9 (committed writes survive): a new leader's history lacks what was committed.
    LostAtElection {
        leader: ServerId,
        epoch: Epoch,
        /// The first transaction that it lacks.
        zxid: Zxid,
        /// The number of committed transactions that the leader lacks.
        count: u32,
        /// Whether a client had been told that one of the lost transactions succeeded.
        confirmed: bool,
    },
    /// Violates property S9 (committed writes survive): a committed transaction is on so few disks that the servers without
    /// it form a quorum, so an election could lose it.
    OnTooFewDisks {
        /// The first transaction that is on too few disks.
        zxid: Zxid,
        holders: Vec<ServerId>,
        /// True when a client had been told that it succeeded.
        confirmed: bool,
    },
    /// Violates property S10 (ACK only what is on disk): a server acknowledged a transaction before it was durable.
    AckBeforeDurable {
        server: ServerId,
        /// The transaction that it acknowledged.
        zxid: Zxid,
        /// The first transaction that is not yet durable on that server.
        pending: Zxid,
    },
    /// Violates property S11 (ACK NEWLEADER only with the leader's history and epoch on disk): a server acknowledged NEWLEADER
    /// although it lacks part of the leader's history.
    NewLeaderLacks {
        server: ServerId,
        /// The epoch of the new leader.
        epoch: Epoch,
        /// The first missing transaction.
        missing: Zxid,
    },
    /// Violates property S11 (ACK NEWLEADER only with the leader's history and epoch on disk): a server acknowledged NEWLEADER
    /// although it holds a transaction that the leader does not have.
    NewLeaderExtra {
        server: ServerId,
        /// The epoch of the new leader.
        epoch: Epoch,
        /// The first transaction that the leader does not have.
        extra: Zxid,
    },
    /// Violates property S11 (ACK NEWLEADER only with the leader's history and epoch on disk): a server acknowledged NEWLEADER
    /// while its currentEpoch file held another epoch.
    NewLeaderEpoch {
        server: ServerId,
        /// The epoch of the new leader.
        epoch: Epoch,
        /// The epoch in the currentEpoch file, or `None` if no epoch could be read from it.
        file: Option<Epoch>,
    },
    /// Violates property S12 (commit in order, with a quorum): a leader committed out of order.
    CommitOutOfOrder {
        leader: ServerId,
        /// The transaction that it committed.
        zxid: Zxid,
        /// The transaction that was next in order.
        expected: Zxid,
    },
    /// Violates property S12 (commit in order, with a quorum): a leader committed a transaction without a quorum of durable
    /// acknowledgements.
    CommitWithoutQuorum {
        leader: ServerId,
        zxid: Zxid,
        /// The servers that have the transaction on disk and have acknowledged it.
        durable: Vec<ServerId>,
    },
    /// Violates property S13 (no gaps on disk): the log has a gap.
    Hole {
        server: ServerId,
        /// The last zxid before the gap.
        after: Zxid,
        /// The first zxid after the gap.
        next: Zxid,
    },
    /// Violates property S14 (the tree matches the history): the database in memory or on disk differs from the result of
    /// replaying its history.
    TreeDiffers {
        server: ServerId,
        zxid: Zxid,
        /// The first path that differs.
        path: String,
        how: Difference,
    },
    /// Violates property S15 (digests match the leader's): after a transaction, the digest of a server's tree differs from
    /// the one that the leader put in that transaction.
    DigestDiffers {
        server: ServerId,
        /// The transaction after which the digests differ.
        zxid: Zxid,
        /// The digest that the leader computed.
        expected: i64,
        /// The digest of the server's tree.
        actual: i64,
    },
    /// Violates property S15 only in the checker's own comparison: the server's epoch began without
    /// a committed write. No server compares these digests, so a real one would report nothing.
    ServesWithoutLostWrite { server: ServerId, zxid: Zxid },
    /// Violates property S16 (ephemerals end with their session): an ephemeral node still exists although its session is closed.
    EphemeralOutlives {
        server: ServerId,
        session: SessionId,
        path: String,
    },
    /// Violates property S17 (a session sees its operations in order): the reply to a request arrived after the reply to a later
    /// request.
    RepliesReordered {
        client: ClientId,
        /// The request that was answered, as an index in the client's history.
        entry: u32,
        /// The later request, which was answered first.
        before: u32,
    },
    /// Violates property S17 (a session sees its operations in order): a session saw an older state than before.
    WentBack {
        client: ClientId,
        /// The highest zxid that the session had seen before.
        seen: Zxid,
        /// The zxid of the state that the session sees now.
        now: Zxid,
    },
    /// Violates property S17 (a session sees its operations in order): a session does not see its own write.
    OwnWriteUnseen {
        client: ClientId,
        write: Zxid,
        /// The zxid of the state that the session sees.
        now: Zxid,
    },
    /// Violates property S20 (a restore is faithful): a tree that an operator restored did not survive a restart.
    RestoreUndone {
        server: ServerId,
        /// The last transaction in the restored tree.
        restored: Zxid,
        /// The server's last zxid now.
        now: Zxid,
    },
    /// Violates property S20 (a restore is faithful): a joint restore (of several servers from one backup) gave a server an epoch
    /// that was already used, or that differs from the epoch that the restore declared.
    RestoreEpoch {
        server: ServerId,
        /// The epoch that the restore declared.
        epoch: Epoch,
        /// The highest epoch used before the restore.
        used: Epoch,
    },
    /// Violates property S18 (watch events come before the change is seen) or S19 (writes are linearizable): no single sequential
    /// history explains the replies that clients received.
    Contradiction(Arc<Contradiction>),
    /// Violates property L1 (a leader is elected): no leader was established within the fault-free period.
    NoLeader,
    /// Violates property L2 (writes complete): a request is not answered.
    Unanswered {
        client: ClientId,
        /// The index of the request in the client's history.
        entry: u32,
    },
    /// Violates property L3 (commits reach every connected server): a connected server lags behind.
    Behind {
        server: ServerId,
        /// The last zxid that it has delivered.
        has: Zxid,
        committed: Zxid,
    },
    /// Violates property L4 (servers stay with their leader): a server repeatedly left its leader and started a new election.
    Flaps { server: ServerId, times: u32 },
    /// Violates property L5 (abandoned sessions expire): a session without a client is still open.
    SessionLingers { session: SessionId },
    /// Violates property L6 (servers can rejoin): a server with an intact disk has not resumed serving.
    NotBack { server: ServerId },
}
