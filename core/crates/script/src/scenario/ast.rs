//! The syntax tree of a script: a list of actions with their source positions.
//!
//! A `repeat` is expanded, and each copy of a line keeps its position. Comments and blank lines are dropped; use `note` for
//! text that must appear in the output. Two programs are equal when their actions are, regardless of positions.

use std::sync::Arc;

use super::error::Position;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::world::client::ClientState;
use zablab_sim::world::command::{Command, PacketMatch};
use zablab_sim::world::config::{Config, Range};
use zablab_sim::world::recipe::RecipeState;
use zablab_store::base::{Duration, Instant, ServerId};
use zablab_store::model::{Ensemble, Epoch, ErrorCode, EventKind, Request, Zxid};

/// The placeholder for `version=last` in [`Action::WriteWithLastVersion`]. No znode has a negative version.
pub(crate) const LAST_VERSION: i32 = i32::MIN;

/// A parsed script.
#[derive(Clone, Debug, Default)]
pub struct Program {
    /// Its lines, in order.
    pub lines: Vec<Line>,
}

/// One action of a script with its position. It comes from a single line, or from a block such as a multi.
#[derive(Clone, Debug)]
pub struct Line {
    pub at: Position,
    pub action: Action,
}

/// The action that a script line describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The `ensemble` line, which configures the run. If a script has one, it is the first action.
    Ensemble(Arc<Config>),
    /// A command that is performed now.
    Perform(Arc<Command>),
    /// A client's write with `version=last`, which expects the version that the client last saw for that znode. The request holds
    /// `LAST_VERSION` as a placeholder until the line runs.
    WriteWithLastVersion {
        /// The client whose replies supply the last version.
        client: String,
        /// One write, or a multi.
        request: Arc<Request>,
    },
    /// Lets this much simulated time pass.
    Run(Duration),
    /// `run 2s..4s`: lets the middle of the range pass. An experiment spreads its runs over the
    /// range.
    RunBetween(Range),
    /// Runs this many events.
    Step(u64),
    /// Runs up to a simulated time.
    At {
        instant: Instant,
        /// The number of events to run at that instant, or `None` for all of them.
        after: Option<u64>,
    },
    /// `until`: runs until the condition holds.
    Until {
        claim: Claim,
        /// The time limit. If the condition does not hold by then, the expectation fails.
        within: Duration,
    },
    /// `expect`: a condition that must hold now.
    Expect(Claim),
    /// A named moment in the script (a *beat*). Lessons use beats to divide a run into chapters.
    Beat(String),
    /// A sentence for the reader.
    Note(String),
    /// Says that the command before it is a reader's change of the past. Such changes are numbered
    /// in the order in which they were made, which the order of the lines does not show. It has no
    /// effect on the run.
    WhatIf(u64),
    /// Loads a real data directory onto a server's disk before the run starts.
    Load {
        /// The directory's name in the script.
        dir: String,
        server: ServerId,
        /// The expected SHA-256 of the directory's contents. Scripts that are generated from a run include it.
        sha256: Option<String>,
    },
}

/// The condition after `until` or `expect`: a fact or its negation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    /// Whether the fact is negated.
    pub not: bool,
    pub fact: Fact,
}

/// A condition that `until` and `expect` can test at a moment of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// Which server is an established leader:
    /// - `None`: any server.
    /// - `Some(Some(id))`: the server `id`.
    /// - `Some(None)`: no server.
    Leader(Option<Option<ServerId>>),
    /// The role of a server, or `None` if it is down.
    Role(ServerId, Option<Role>),
    /// A node has this content.
    Data {
        path: String,
        /// The data, or `None` for null.
        data: Option<Vec<u8>>,
        on: On,
    },
    /// A node does not exist.
    Absent { path: String, on: On },
    /// The target is committed. If the target is a path, at least one write to that znode is committed, and no client is
    /// waiting for an uncommitted one.
    Committed(TxnTarget),
    /// The target is applied on these servers. If the target is a path, this applies to all committed writes to that znode.
    Applied { target: TxnTarget, on: On },
    /// The transaction, or the newest write to the znode, is durable on disk in a complete log record or a snapshot.
    /// The server may be down.
    Stored { target: TxnTarget, on: On },
    /// `Some`: this write is lost although a client was told that it succeeded. `None`: no acknowledged write is lost.
    Lost(Option<TxnTarget>),
    /// Whether one of the six displayed safety invariants, `I1` to `I6`, holds. Scripts call an invariant a `lamp`. An
    /// invariant that has no verdict yet counts as `green`, because it is not broken.
    Lamp {
        name: String,
        /// True to expect that it holds (green), false to expect that it is broken (red).
        green: bool,
    },
    /// Whether a correctness property holds. `name` is its id, such as `S3` (safety property 3: a zxid names only one
    /// transaction).
    Property {
        name: String,
        /// True when it holds.
        holds: bool,
    },
    /// The mode (DIFF, TRUNC or SNAP) with which a leader last synchronized this server.
    Sync(ServerId, SyncMode),
    /// A message that matches the pattern was sent. If the pattern names a zxid, the whole run is searched. Otherwise only
    /// messages since the last command count.
    Sent(PacketMatch),
    /// Like [`Self::Sent`], for a message that its receiver has handled.
    Arrived(PacketMatch),
    /// Each of these servers votes for the candidate, or has settled on it as its leader.
    Votes {
        /// The servers that vote.
        voters: Vec<ServerId>,
        /// The server that they vote for.
        candidate: ServerId,
        /// Servers that are still electing and have counted all these votes.
        seen_by: Vec<ServerId>,
    },
    /// A running server has refused a client's connection, because the server was not serving, was in read-only mode, or was
    /// behind the newest zxid that the client had seen.
    Refused {
        /// The client that wanted to connect.
        client: String,
        /// The server that closed the connection.
        by: ServerId,
    },
    /// The newest snapshot on a disk, finished or not, holds a znode.
    SnapshotHas {
        server: ServerId,
        path: String,
        /// The data. `None` accepts any.
        data: Option<Vec<u8>>,
    },
    /// The durable and unsynced sizes of a file.
    File {
        server: ServerId,
        name: String,
        /// Bytes that survive a power loss.
        durable: Option<u64>,
        /// Bytes that are not yet synced.
        pending: Option<u64>,
    },
    /// These servers are all up, and have the same tree and the same sessions.
    Equal(Vec<ServerId>),
    /// A client has received this watch event.
    Event {
        client: String,
        kind: EventKind,
        path: String,
        /// The exact number of such events so far. `None` means at least one.
        times: Option<u64>,
    },
    /// The state of a client's session.
    Session {
        client: String,
        state: ClientState,
        /// The server that the client is connected to. `None` accepts any.
        on: Option<ServerId>,
    },
    /// How a client's last request ended.
    Reply {
        client: String,
        /// The outcome, or `None` for any answer.
        outcome: Option<ReplyOutcome>,
        /// The path in the reply.
        path: Option<String>,
        /// The data in the reply.
        data: Option<Vec<u8>>,
        /// The czxid in the stat of the reply.
        czxid: Option<Zxid>,
    },
    /// The state that a client's recipe believes it is in.
    Recipe {
        client: String,
        /// The state. `None` accepts any.
        state: Option<RecipeState>,
        /// Depending on the recipe: the number of items put or taken, of values seen, of clients at the barrier, or of
        /// members in the group.
        count: Option<u64>,
        /// The item that the recipe took last, or the value that it knows.
        data: Option<Vec<u8>>,
    },
    /// The numbers of writes that the external store (a service outside ZooKeeper that lock holders write to) has accepted and
    /// rejected.
    Store {
        /// Counts only this client's writes. `None` counts all.
        by: Option<String>,
        accepted: Option<u64>,
        refused: Option<u64>,
    },
    /// With `true`: the fencing tokens of the writes that the external store has accepted never decrease. With `false`: it
    /// has accepted an old token after a newer one.
    StoreInOrder(bool),
    /// The state of a backup.
    Backup(String, BackupState),
    /// At least this percentage of a backup's bytes is copied.
    BackupProgress(String, u8),
    /// A backup has copied its files of this kind.
    BackupHas(String, BackupFileKind),
    /// The last verification found that the backup can be restored. If a zxid is given, it must be the last one that can be
    /// restored.
    Verified(String, Option<Zxid>),
    /// `Some`: a restore from a backup knowingly discarded this acknowledged write. `None`: no restore has discarded one.
    Declared(Option<Zxid>),
    /// The recovery point (RPO): this many acknowledged writes are lost, whether or not a restore discarded them knowingly.
    Rpo(u64),
    /// The recovery time (RTO): the downtime of the last recovery, during which no write was acknowledged, is at most this long.
    Rto(Duration),
    /// The epochs of a server.
    Epoch {
        server: ServerId,
        /// The expected `acceptedEpoch`.
        accepted: Option<Epoch>,
        /// The expected `currentEpoch`.
        current: Option<Epoch>,
    },
    /// The active member list in the files of these servers.
    Members {
        list: Ensemble,
        /// Its version. `None` accepts any.
        version: Option<Zxid>,
        on: On,
    },
    /// The member list of a proposed but uncommitted reconfig in the files of these servers, or `None` to claim that there is
    /// none.
    Pending { list: Option<Ensemble>, on: On },
    /// A server has no leader and serves reads.
    ReadOnly(ServerId),
    /// With `true`, the server is up. With `false`, it refused to start because of its disk or its member list.
    Started(ServerId, bool),
    /// A server is down.
    Crash(ServerId),
    /// A server is up to date and serves.
    Synced(ServerId),
    /// The ensemble is idle: every live server serves and has caught up, and only background messages such as pings are in
    /// flight.
    Quiet,
    /// All armed faults have struck, or at least this many.
    Struck(Option<u64>),
    /// A server has this role, and its current or last election has this round number.
    RoleInRound(ServerId, Role, u64),
    /// A znode with these properties exists.
    Znode(Box<ZnodeFact>),
    /// A client has a watch of any kind on this path.
    Watching { client: String, path: String },
    /// Like [`Fact::Event`], but a final `*` in the path stands for any ending. There it is an ordinary character of a name.
    Notified {
        client: String,
        kind: EventKind,
        path: String,
    },
    /// A client has made such a request at some time.
    Request(Box<RequestFact>),
}

/// What [`Fact::Znode`] asks of a znode. A part that is `None` is not checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZnodeFact {
    /// A final `*` stands for any ending.
    pub path: String,
    pub data: Option<Vec<u8>>,
    pub version: Option<i32>,
    pub children: Option<u64>,
    /// The client to whose session the ephemeral znode belongs.
    pub owner: Option<String>,
    pub on: On,
}

/// What [`Fact::Request`] asks of a request. A part that is `None` or `false` is not checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestFact {
    pub client: String,
    pub verb: &'static str,
    /// A final `*` stands for any ending.
    pub path: String,
    pub outcome: ReplyOutcome,
    pub ephemeral: bool,
    pub sequential: bool,
    /// The data that was written or read.
    pub data: Option<Vec<u8>>,
    /// The version on which the write was conditional.
    pub version: Option<i32>,
    /// The client that created the listed child with the lowest sequence number.
    pub first: Option<String>,
    /// The verbs of requests that the client made earlier, in this order.
    pub after: Vec<&'static str>,
}

/// The servers on which a fact must hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum On {
    /// Every server that is up. The fact is false if none is. For `Fact::Stored`, which looks only at disks, servers that
    /// are down count too.
    All,
    Servers(Vec<ServerId>),
}

/// A transaction, named by its zxid or by the znode that it writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TxnTarget {
    Zxid(Zxid),
    /// The transactions that write to this znode.
    Path(String),
}

/// The kinds of file that a backup copies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BackupFileKind {
    /// `snapshot.*`
    Snapshot,
    /// `log.*`
    Log,
}

impl BackupFileKind {
    /// The kind's name in scripts, which is also the prefix of such files' names.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Snapshot => "snapshot",
            Self::Log => "log",
        }
    }
}

/// How a request ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyOutcome {
    /// The client received this result code.
    Told(ErrorCode),
    /// The connection broke before a reply arrived, so the client does not know the outcome.
    Unknown,
    /// The client still waits.
    Pending,
}

/// The state of a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BackupState {
    /// It is being copied.
    Taking,
    /// Copying stopped before the end.
    Incomplete,
    Whole,
    /// It has failed and cannot be resumed.
    Broken,
    /// No backup has this name.
    Gone,
}

impl BackupState {
    pub const ALL: [Self; 5] = [
        Self::Taking,
        Self::Incomplete,
        Self::Whole,
        Self::Broken,
        Self::Gone,
    ];

    /// The state's name in scripts.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Taking => "taking",
            Self::Incomplete => "incomplete",
            Self::Whole => "whole",
            Self::Broken => "broken",
            Self::Gone => "gone",
        }
    }
}

impl Program {
    /// A program with one of these actions per line.
    pub fn of(actions: impl IntoIterator<Item = Action>) -> Self {
        let place = |i: usize| Position {
            line: i as u32 + 2, // behind `zablab 1`
            column: 1,
        };
        let lines = actions.into_iter().enumerate();
        Self {
            lines: lines
                .map(|(i, action)| Line {
                    at: place(i),
                    action,
                })
                .collect(),
        }
    }

    pub fn actions(&self) -> impl Iterator<Item = &Action> {
        self.lines.iter().map(|l| &l.action)
    }

    /// The configuration of its `ensemble` line, or the default.
    pub fn config(&self) -> Arc<Config> {
        let found = self.actions().find_map(|a| match a {
            Action::Ensemble(config) => Some(Arc::clone(config)),
            _ => None,
        });
        found.unwrap_or_default()
    }

    /// The same program with another `ensemble` line.
    pub fn with_config(&self, config: Arc<Config>) -> Self {
        let mut changed = Self::of([Action::Ensemble(config)]);
        let others = self
            .lines
            .iter()
            .filter(|it| !matches!(it.action, Action::Ensemble(_)));
        changed.lines.extend(others.cloned());
        changed
    }
}

impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        self.actions().eq(other.actions())
    }
}

impl Eq for Program {}
