//! The interface between a server and the world: all inputs and effects.

use std::sync::Arc;

use super::decision::Decision;
use super::membership::Membership;
use super::zab::packet::Packet;
use zablab_store::base::{ClientId, ConnId, Duration, FsyncId, ServerId, SessionId};
use zablab_store::model::session::Password;
use zablab_store::model::{Record, Reply, Request, WatchEvent, Zxid};
use zablab_store::storage::epochs::EpochRefusal;
use zablab_store::storage::{FileOp, StartRefusal, SyncTarget};
use zablab_store::tree::Database;

/// An event that the world passes to a server's state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// The process starts with empty memory and its existing disk.
    Boot,
    /// The election channel to this peer is now usable.
    LinkUp(ServerId),
    /// A quorum connection was opened.
    Opened {
        peer: ServerId,
        /// True on the side that accepted the connection, which is the leader.
        accepted: bool,
    },
    /// A quorum connection could not be opened, or broke, or was closed by the other end.
    Closed(ServerId),
    /// A packet arrived from a peer.
    Receive { from: ServerId, packet: Packet },
    /// A timer ran out.
    Fired(Timer),
    /// An fsync finished.
    Synced(FsyncId),
    /// A write was refused by the disk: no space left.
    DiskFailed,
    /// A packet arrived from a client: either the connect request that opens a connection, or a later request.
    Client {
        client: ClientId,
        conn: ConnId,
        packet: ClientPacket,
    },
    /// A client's connection broke.
    ClientGone {
        client: ClientId,
        /// The connection that broke.
        conn: ConnId,
    },
    /// An operator asks for a snapshot now.
    TakeSnapshot(WalkOptions),
    /// Part of a large packet is being transferred on the connection with a peer. This shows that the peer is alive,
    /// although no packet is complete yet.
    Passes(ServerId),
    /// An operator asks for old files to be removed.
    Purge {
        /// Snapshots to keep, at least 3.
        retain: u32,
    },
    /// An operator requests a snapshot stream from the admin server, which also writes a snapshot to disk.
    StreamSnapshot,
    /// An operator restores the tree from a snapshot stream through the admin server.
    Restore(Arc<Database>),
    /// A session expires now, as if its timeout had passed.
    Expire(SessionId),
    /// The next write starts a new log file and a snapshot, as if `snapCount` had been reached.
    RollLog,
}

/// Client to server. ZooKeeper: `ConnectRequest`, `RequestHeader` and a request record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientPacket {
    /// First packet on a connection.
    Connect {
        /// The highest zxid that the client has seen. A server that is behind it refuses the connection.
        last_zxid: Zxid,
        /// Session to resume, or `SessionId(0)` for a new one.
        session: SessionId,
        /// The session's password. It is ignored for a new session.
        password: Password,
        /// Timeout asked for, in milliseconds.
        timeout_ms: i32,
        /// Whether the client accepts a server in read-only mode.
        read_only: bool,
    },
    Request {
        /// The client's request number.
        cxid: i32,
        request: Arc<Request>,
    },
}

/// What a server sends to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerPacket {
    /// The answer to `Connect`. Session id 0 means that the session has expired.
    Connected {
        session: SessionId,
        /// The password for resuming the session.
        password: Password,
        /// Negotiated timeout in milliseconds.
        timeout_ms: i32,
        /// Whether the server is in read-only mode. The session is then known to this server only.
        read_only: bool,
    },
    /// A watch fired.
    Event(Arc<WatchEvent>),
    /// Answer to a request.
    Reply {
        /// The client's request number.
        cxid: i32,
        reply: Arc<Reply>,
        /// Zxid of the transaction, when the request was a write.
        txn: Option<Zxid>,
    },
}

/// An action of a server. The world performs the effects of one input in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Opens a quorum connection to the elected leader.
    Connect(ServerId),
    /// Closes the quorum connection with a peer, which is notified.
    Close(ServerId),
    /// Sends a packet. Election notifications use the election channel, and all other packets use the quorum connection.
    Send {
        to: ServerId,
        packet: Packet,
    },
    /// Starts or restarts a timer. The world picks a random duration within the bounds.
    Arm {
        timer: Timer,
        at_least: Duration,
        at_most: Duration,
    },
    Disarm(Timer),
    /// Appends a transaction to the log: the bytes are in `ops`.
    Append {
        record: Arc<Record>,
        /// The file operations that write the record.
        ops: Vec<FileOp>,
    },
    /// Changes a file in any way other than a log append.
    Write(FileOp),
    /// Writes the member lists to the files beside `zoo.cfg`. The server blocks on this write, so it is durable at once.
    SaveMembers(Membership),
    /// Requests an fsync. The server receives [`Input::Synced`] when the fsync has finished.
    Sync {
        /// Identifies this fsync in [`Input::Synced`].
        id: FsyncId,
        /// What must become durable.
        target: SyncTarget,
    },
    ToClient {
        client: ClientId,
        conn: ConnId,
        packet: ServerPacket,
    },
    /// Closes a client's connection.
    CloseClient {
        client: ClientId,
        conn: ConnId,
    },
    /// As leader: it assigned a zxid to a transaction and proposes it.
    Propose(Arc<Record>),
    /// As leader: a quorum holds the transaction, so it is committed. As learner: the leader reported the commit.
    Commit(Zxid),
    /// A committed transaction is applied to the tree in memory.
    Apply(Arc<Record>),
    /// Records why the server took a branch.
    Decide(Decision),
    /// The process exits.
    Halt(HaltReason),
}

/// How a snapshot goes through the tree. A script chooses this to place writes between two znodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WalkOptions {
    /// The time for each znode. With `None`, the whole tree takes a few milliseconds.
    pub pace: Option<Duration>,
    /// Whether siblings are copied from the last name to the first.
    pub is_reversed: bool,
}

/// A server's timers. At most one of each runs.
///
/// A timer's position in this enum selects its stream of random numbers. Add new timers at the end, so that saved scripts keep
/// their random timings and replay unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Election: no notification arrived, so resend the vote.
    Notify,
    /// Election: no better vote arrived during the final wait, so the election ends.
    Finalize,
    /// Learner: try to reach the leader again.
    Reconnect,
    /// Learner: the leader has been silent too long.
    ReadTimeout,
    /// Leader: half a tick has passed, so it is time to ping the learners.
    HalfTick,
    /// Leader: discovery or synchronisation took too long.
    InitLimit,
    /// Copy the next few nodes into the snapshot that is being written.
    SnapshotWalk,
    /// Leader: look for unused containers and expired TTL nodes.
    Reaper,
    /// Leader: expire the sessions whose timeout has passed. Expiry times are rounded up to whole ticks (buckets).
    SessionBucket,
    /// Leaderless protocols: apply the next write that is due, or gossip to a neighbour.
    Turn,
    /// Observer: the pause between leaving a leader and looking for one is over.
    ObserverDelay,
    /// Election: no leader was found in time, so read-only mode begins.
    ReadOnly,
}

impl Timer {
    pub const ALL: [Self; 12] = [
        Self::Notify,
        Self::Finalize,
        Self::Reconnect,
        Self::ReadTimeout,
        Self::HalfTick,
        Self::InitLimit,
        Self::SnapshotWalk,
        Self::Reaper,
        Self::SessionBucket,
        Self::Turn,
        Self::ObserverDelay,
        Self::ReadOnly,
    ];
}

/// Why a process exited.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum HaltReason {
    /// Recovery refused the disk.
    Refused(StartRefusal),
    /// The epoch files contradict the log or each other.
    Epochs(EpochRefusal),
    /// A COMMIT did not match the oldest pending proposal. ZooKeeper: exit code 12.
    UnmatchedCommit {
        /// The zxid of the COMMIT.
        commit: Zxid,
        /// The oldest pending proposal, which the COMMIT should have matched.
        pending: Option<Zxid>,
    },
    /// The log could not be truncated. ZooKeeper: exit code 13.
    TruncFailed(Zxid),
    /// A transaction cannot be applied. ZooKeeper: an uncaught exception.
    Poison(Zxid),
    /// The disk rejects a write that is needed to start. ZooKeeper: exit code 10.
    DiskRefuses,
    /// The server's id is not in its own member list. ZooKeeper: "My id is not in the peer list".
    NotAMember,
}

/// Collects the effects that a server emits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outbox {
    effects: Vec<Effect>,
}

impl Outbox {
    pub fn push(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Sends `packet` to `to`.
    pub fn send(&mut self, to: ServerId, packet: Packet) {
        self.push(Effect::Send { to, packet });
    }

    /// Starts `timer` with an exact length.
    pub(crate) fn arm(&mut self, timer: Timer, after: Duration) {
        self.push(Effect::Arm {
            timer,
            at_least: after,
            at_most: after,
        });
    }

    /// Records why the server acts as it does.
    pub(crate) fn decide(&mut self, decision: Decision) {
        self.push(Effect::Decide(decision));
    }

    /// The effects so far, in order; leaves the outbox empty.
    pub fn drain(&mut self) -> std::vec::Drain<'_, Effect> {
        self.effects.drain(..)
    }

    /// The effects so far.
    pub fn effects(&self) -> &[Effect] {
        &self.effects
    }
}
