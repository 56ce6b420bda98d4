//! One server's row in the page's server table at one instant, as plain data: its role, the cells of its log, its disk.
//! The full view fills it.

use serde::Serialize;

use crate::facts::servers::cover::SpanView;
use crate::facts::servers::log_index::RecordDamage;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_store::base::{ServerId, Text};
use zablab_store::model::Zx;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ServerRow {
    pub id: ServerId,
    /// Whether the server is an observer, which follows the leader but never votes.
    pub observer: bool,
    /// Whether the server's vote and ACKs count. False for an observer, a server that is not a member yet, and a removed server.
    pub counts: bool,
    /// The voters in the server's own member list. Only set if they differ from the ensemble's current voters, or during a split
    /// brain.
    pub own_voters: Option<Vec<ServerId>>,
    /// Whether the server has no leader and serves reads.
    pub read_only: bool,
    pub power: Power,
    /// The reason why the server refused to start, if it did.
    pub refusal: Option<Text>,
    /// `None` while the server is down.
    pub role: Option<Role>,
    /// `None` while the server is down.
    pub phase: Option<Phase>,
    /// The leader that the server follows, or the server itself if it leads.
    pub leader: Option<ServerId>,
    /// Whether the server acts as leader although no quorum follows it any more.
    pub claims: bool,
    /// Whether the protocol has no leader, so that the server neither leads nor follows.
    pub alone: bool,
    /// `acceptedEpoch`, from the process if there is one, or else from the disk.
    pub accepted: i64,
    /// `currentEpoch`, from the process if there is one, or else from the disk.
    pub current: i64,
    /// The server's vote, while it is LOOKING.
    pub vote: Option<VoteView>,
    /// The votes that the server has received, while it is LOOKING.
    pub ballot: Option<Ballot>,
    /// The server's synchronisation with the leader, while that is in progress.
    pub sync: Option<SyncView>,
    /// For a leader, the number of voters that are synchronised with it and reachable, itself included.
    pub quorum: Option<u8>,
    /// The snapshot that the server is writing, if any.
    pub snapshot: Option<SnapshotView>,
    /// The server's newest few snapshots, newest first.
    pub spans: Vec<SpanView>,
    /// The server's state for each transaction that has a column in the table.
    pub cells: Vec<Cell>,
    /// One cell that summarizes the older transactions, whose columns are collapsed.
    pub fold: Cell,
    /// The newest transaction in the server's log or snapshots.
    pub reaches: Option<Zx>,
    /// The state of the server's newest log file.
    pub disk: DiskRow,
}

impl ServerRow {
    /// The number of writes in `cells` that the server has received but not yet appended to its log.
    pub fn queued(&self) -> usize {
        let waits = |cell: &&Cell| cell.state == CellState::Proposed && cell.record == InLog::No;
        self.cells.iter().filter(waits).count()
    }

    /// An up-to-date follower with an empty log, as a starting point for drawings and tests.
    pub fn follower(id: ServerId) -> Self {
        Self {
            id,
            observer: false,
            counts: true,
            own_voters: None,
            read_only: false,
            power: Power::Up,
            refusal: None,
            role: Some(Role::Following),
            phase: Some(Phase::Broadcast),
            leader: None,
            claims: false,
            alone: false,
            accepted: 0,
            current: 0,
            vote: None,
            ballot: None,
            sync: None,
            quorum: None,
            snapshot: None,
            spans: Vec::new(),
            cells: Vec::new(),
            fold: Cell::default(),
            reaches: None,
            disk: DiskRow::default(),
        }
    }
}

/// Whether a server runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Power {
    Up,
    /// The server's process is frozen.
    Paused,
    PowerLost,
    /// The server's process died, but its machine still has power.
    Killed,
    /// The process exited by itself.
    Halted(Text),
    /// The server has never been started.
    NotStarted,
}

impl Power {
    /// Whether the process exists, running or paused.
    pub const fn has_memory(&self) -> bool {
        matches!(self, Self::Up | Self::Paused)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct VoteView {
    /// The candidate.
    pub leader: ServerId,
    /// The candidate's last zxid.
    pub zxid: Zx,
    pub round: u64,
}

/// The votes that a LOOKING server has received.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Ballot {
    /// For each voter, whom it votes for as far as this server knows.
    pub heard: Vec<(ServerId, Option<ServerId>)>,
    /// The number of votes that match the server's own vote.
    pub agree: u8,
    /// The matching votes form a quorum, and the server waits briefly for a better vote.
    pub decided: bool,
    /// The reason for the server's current vote.
    pub why: Text,
}

/// How a follower or observer is being synchronised with its leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SyncView {
    /// DIFF, TRUNC or SNAP.
    pub mode: SyncMode,
    /// The mode and the range of zxids, like `DIFF e1·6–e1·7`.
    pub what: String,
    /// A short explanation, like `gets 2 writes`.
    pub why: Text,
    /// The mode, the range and the reason as a full sentence.
    pub told: Text,
}

/// A snapshot being written while writes go on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SnapshotView {
    /// The zxid in the snapshot's file name.
    pub zxid: Zx,
    /// The number of znodes written so far.
    pub done: u64,
    /// The number of znodes in the tree now.
    pub total: u64,
}

/// What a server holds of one transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Cell {
    pub state: CellState,
    /// Whether the transaction survives a power loss on this server, in a log or in a snapshot.
    pub durable: bool,
    /// Whether this server confirmed the transaction to a client.
    pub told: bool,
    /// The state of the transaction's record in this server's log.
    pub record: InLog,
    /// Whether this server disagrees with the write that this column stands for. Either it has a different write with the
    /// same zxid (`rival`), or it has applied the transactions up to this zxid but its tree does not reflect the write.
    pub other: bool,
    /// This server has a different write with the same zxid.
    pub rival: bool,
    /// Whether a concurrent write has overwritten this one. This only happens in protocols without a leader.
    pub displaced: bool,
}

/// Whether a server's log has a record of a transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum InLog {
    #[default]
    No,
    /// The log has no record of the transaction, but a snapshot contains it.
    Purged,
    /// A record that can be read.
    Whole,
    /// A record that cannot be read.
    Damaged(RecordDamage),
}

/// How far a transaction has come on one server, from least to most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum CellState {
    #[default]
    Missing,
    /// The transaction was recently truncated from this log, and is still drawn to show that.
    Truncated,
    /// The transaction's effect is in this server's data, although the ensemble's history does not contain the transaction.
    Stray,
    /// Only in memory or not yet fsynced, so a power loss would lose it.
    Proposed,
    /// Fsynced to disk.
    Durable,
    /// Known to be committed.
    Committed,
    /// Applied to the tree in memory.
    Applied,
}

impl CellState {
    pub fn is_held(self) -> bool {
        self > Self::Truncated
    }
}

/// The newest log file of a server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct DiskRow {
    /// Whether the log holds writes that recovery will never replay, because recovery starts from a newer snapshot that lacks
    /// them.
    pub replaced: bool,
    /// The name of the file, or `None` if the server has no log yet.
    pub file: Option<String>,
    /// The number of bytes that survive a power loss, counting only the file header and complete records.
    pub durable: u64,
    /// The number of bytes that are written but not fsynced yet.
    pub pending: u64,
    /// While the server is down, the number of log bytes that its power loss discarded.
    pub lost: u64,
    /// The end offsets of the file's last records, in ascending order.
    pub ends: Vec<u64>,
    /// An fsync is running.
    pub syncing: bool,
    /// The disk refuses further writes.
    pub full: bool,
    /// fsync reports success without making anything durable.
    pub lying: bool,
    /// The factor by which fsync is slower than usual.
    pub slow: u32,
}
