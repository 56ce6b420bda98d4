//! The commands that a user can give to a running world.
//!
//! A command is performed at the current simulated time and is exactly one step of the run. Scripts, the web UI and the generator
//! of random runs all change the world through commands.

mod declaration;
mod fault;

use std::sync::Arc;

use self::declaration::Declaration;
use super::aim::AimedFault;
use super::outside::OutsideAction;
use super::recipe::Recipe;
use super::vault::{BackupKind, FirstSnapshot, VaultFault, VaultOrder};
use crate::match_command;
use crate::protocol::WalkOptions;
use crate::protocol::config::Range;
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::{Ensemble, Epoch, Members, Request, Zxid};
use zablab_store::storage::Image;
use zablab_store::storage::Unsynced;

pub use self::declaration::{
    Affected, Argument, CommandClass, DamageKind, Fault, FaultCommand, MenuEntry, MenuSection,
    Syntax,
};
pub use self::fault::{FAULTS, row};

/// One action of a user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Creates a client, which then connects.
    Client {
        name: String,
        /// The server it tries first.
        server: ServerId,
        /// Its connect string: the servers that it tries, round-robin in this order. Empty means all servers in id
        /// order.
        servers: Vec<ServerId>,
        /// The session timeout that it requests.
        timeout: Duration,
    },
    /// A client issues a request.
    Invoke {
        client: String,
        request: Arc<Request>,
    },
    /// A client ends its session.
    Close { client: String },
    /// A client's socket breaks; it connects again.
    Drop { client: String },
    /// A client starts a recipe: a standard ZooKeeper client program, such as a lock or a leader election.
    Recipe {
        client: String,
        recipe: Recipe,
        /// The znode that the recipe works on.
        path: String,
    },
    /// A client stops its recipe and releases what it holds.
    Stop { client: String },
    /// A client's process freezes.
    PauseClient { client: String },
    /// A client's frozen process continues.
    ResumeClient { client: String },
    /// Turns fencing on or off in the simulated external store that lock holders write to. With fencing, the store rejects a
    /// write with an outdated fencing token.
    Fencing(bool),
    /// A server crashes now.
    Crash { server: ServerId, kind: CrashKind },
    /// A server crashes when it next reaches a crash point.
    CrashAt {
        server: ServerId,
        kind: CrashKind,
        point: CrashPoint,
        /// The transaction to wait for. With `None`, the server crashes the next time it reaches the point.
        zxid: Option<Zxid>,
    },
    /// A power loss for which the script, not the RNG, decides what happens to the unsynced bytes.
    PowerLoss {
        server: ServerId,
        /// Which of the unsynced bytes stay on the disk.
        keep: Unsynced,
        /// The crash point and transaction to wait for, as in [`Self::CrashAt`]. With `None`, the power fails immediately.
        at: Option<(CrashPoint, Option<Zxid>)>,
    },
    /// Fills a server's disk from a real data directory, before the server's first start.
    Load { server: ServerId, image: Arc<Image> },
    /// A dead server starts again.
    Restart(ServerId),
    /// Starts a server that is down. It has the same effect as [`Self::Restart`], but is worded differently in scripts and in the
    /// UI.
    Start(ServerId),
    /// Gives a spare machine (one that is not in service yet) a member list, so that it can be started.
    AddMachine {
        server: ServerId,
        /// The member list in its `zoo.cfg`. `None` means the ensemble's current members plus the machine itself.
        list: Option<Ensemble>,
    },
    /// An operator replaces a stopped server's member list by hand. A list without a version simulates editing `zoo.cfg`,
    /// and a list with a version simulates copying in a `zoo.cfg.dynamic` file.
    EditMembers {
        server: ServerId,
        members: Arc<Members>,
    },
    /// Something happens to all machines of a data centre at once.
    Site { name: String, change: SiteChange },
    /// From its next connection on, a client also accepts a server in read-only mode. ZooKeeper: `canBeReadOnly`.
    AcceptReadOnly { client: String },
    /// A process freezes (SIGSTOP).
    Pause(ServerId),
    /// A frozen process continues (SIGCONT).
    Resume(ServerId),
    /// Cuts a link in both directions.
    Cut(Endpoint, Endpoint),
    /// Cuts a link in one direction only.
    CutOneWay { from: Endpoint, to: Endpoint },
    /// Cuts all links between different groups. Endpoints that are not named join the first group.
    Partition(Vec<Vec<Endpoint>>),
    /// Repairs one link, or all links for `None`.
    Heal(Option<(Endpoint, Endpoint)>),
    /// Adds latency to a link in both directions. Zero restores its normal speed.
    Slow {
        a: Endpoint,
        b: Endpoint,
        by: Duration,
    },
    /// The next matching packet is lost, which breaks its connection.
    Lose(PacketMatch),
    /// The next matching packet is delayed, and so is everything behind it on that channel.
    Late { packet: PacketMatch, by: Duration },
    /// A fault or repair of a server's disk.
    Disk { server: ServerId, fault: DiskFault },
    /// A server's wall clock jumps by this many milliseconds.
    Clock { server: ServerId, by_ms: i64 },
    /// An operator asks for a snapshot.
    Snapshot(ServerId, WalkOptions),
    /// An operator asks for old files to be removed.
    Purge {
        server: ServerId,
        /// The number of snapshots to keep. At least three are kept, even if this is lower.
        retain: u32,
    },
    /// A disk is emptied; the server must be down.
    Wipe(ServerId),
    /// An operator takes a backup.
    Backup {
        kind: BackupKind,
        from: ServerId,
        /// The name of the new backup.
        name: String,
        /// With `None`, a cold backup holds all files.
        snapshot: Option<FirstSnapshot>,
    },
    /// An operator replaces the files of a server by those of a backup; the server must be down.
    Copy { name: String, to: ServerId },
    /// An operator restores a streamed snapshot on a serving server, with the admin command `restore`.
    AdminRestore { name: String, to: ServerId },
    /// Any other command for the vault, such as a backup that is copied over time, or a restore of several servers at once.
    Vault(VaultOrder),
    /// Changes how the kernel writes back unsynced data, on one machine or for `None` on all.
    WriteBack {
        server: Option<ServerId>,
        mode: WriteBack,
    },
    /// Cancels all armed faults: the crashes that wait for a crash point, and the losses and delays that wait for a packet.
    Disarm,
    /// Draws all later random choices from this seed, so that one past can be continued in several ways.
    Reseed(u64),
    /// The ensemble expires a client's session now.
    Expire { client: String },
    /// Arms a fault for the next request of some kind, or for its reply.
    Aim(Arc<AimedFault>),
    /// A real program does something on its socket.
    Outside {
        client: String,
        action: OutsideAction,
    },
    /// From now on, messages and fsyncs take this long.
    Delays { latency: Range, fsync: Range },
    /// Like [`Self::Lose`], but the packets that are already on the connection arrive.
    LoseAfterEarlier(PacketMatch),
}

/// When a kernel writes back what nobody has synced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteBack {
    /// Everything so far is written now, as if the machine had been idle for long.
    Now,
    /// From now on, with Linux's default delays. Every machine begins like this.
    ByAge,
    /// From now on, only an fsync makes data durable. That is all that POSIX promises.
    Never,
}

impl Command {
    /// If this command is one of the single-server faults in the table [`FAULTS`], returns its table entry, its server and its
    /// argument.
    pub const fn as_fault(&self) -> Option<FaultCommand<'_>> {
        match self.declaration() {
            Declaration::Row(command) => Some(command),
            Declaration::Other(..) => None,
        }
    }

    pub const fn class(&self) -> CommandClass {
        match self.declaration() {
            Declaration::Row(command) => command.fault.class,
            Declaration::Other(class, _) => class,
        }
    }

    pub const fn affected(&self) -> Affected<'_> {
        match self.declaration() {
            Declaration::Row(command) => Affected::Server(command.server),
            Declaration::Other(_, affected) => affected,
        }
    }

    /// The server that it acts on, if there is exactly one.
    pub const fn server(&self) -> Option<ServerId> {
        match self.affected() {
            Affected::Server(server) => Some(server),
            _ => None,
        }
    }

    /// The name of the client that it acts on or creates.
    pub fn client(&self) -> Option<&str> {
        match self.affected() {
            Affected::Client(name) => Some(name),
            _ => None,
        }
    }

    const fn declaration(&self) -> Declaration<'_> {
        use Affected::{AllLinks, Client, Link, Packet, Server};
        use CommandClass::{Fault, Operation, Repair, Restore};
        use Declaration::Other;

        match_command!(match self {
            Declared => Declaration::Row,

            Self::Crash { server, .. }
            | Self::CrashAt { server, .. }
            | Self::PowerLoss { server, .. }
            | Self::Load { server, .. } => Other(Fault, Server(*server)),
            Self::Snapshot(server, _)
            | Self::Purge { server, .. }
            | Self::AddMachine { server, .. }
            | Self::EditMembers { server, .. }
            | Self::Backup { from: server, .. } => Other(Operation, Server(*server)),
            Self::Copy { to, .. } => Other(Restore(DamageKind::Copied), Server(*to)),
            Self::AdminRestore { to, .. } => Other(Restore(DamageKind::Restored), Server(*to)),

            Self::Client { name: client, .. }
            | Self::Invoke { client, .. }
            | Self::Close { client }
            | Self::Outside { client, .. }
            | Self::AcceptReadOnly { client }
            | Self::Recipe { client, .. }
            | Self::Stop { client } => Other(Operation, Client(client.as_str())),
            Self::Drop { client } | Self::PauseClient { client } | Self::Expire { client } =>
                Other(Fault, Client(client.as_str())),
            Self::ResumeClient { client } => Other(Repair, Client(client.as_str())),

            Self::Slow { a, b, by } if by.as_us() == 0 => Other(Repair, Link(a, b)),
            Self::Cut(a, b) | Self::CutOneWay { from: a, to: b } | Self::Slow { a, b, .. } =>
                Other(Fault, Link(a, b)),
            Self::Heal(Some((a, b))) => Other(Repair, Link(a, b)),
            Self::Partition(_) => Other(Fault, AllLinks),
            Self::Heal(None) => Other(Repair, AllLinks),
            Self::Lose(packet) | Self::LoseAfterEarlier(packet) | Self::Late { packet, .. } =>
                Other(Fault, Packet(packet)),
            Self::Aim(_) => Other(Fault, Affected::Other),

            Self::Site { change, .. } => match change {
                SiteChange::PowerOff => Other(Fault, Affected::Other),
                SiteChange::PowerOn => Other(Repair, Affected::Other),
                SiteChange::Cut => Other(Fault, AllLinks),
                SiteChange::Heal => Other(Repair, AllLinks),
            },

            Self::WriteBack { server, mode } => {
                let class = match mode {
                    WriteBack::Never => Fault,
                    WriteBack::Now | WriteBack::ByAge => Operation,
                };
                match server {
                    Some(server) => Other(class, Server(*server)),
                    None => Other(class, Affected::Other),
                }
            }
            Self::Fencing(_) | Self::Disarm | Self::Reseed(_) | Self::Delays { .. } =>
                Other(Operation, Affected::Other),
            Self::Vault(order) => {
                let class = match order {
                    VaultOrder::Fault(VaultFault::Cut(false) | VaultFault::Capacity(None)) => {
                        Repair
                    }
                    VaultOrder::Fault(_) => Fault,
                    _ => Operation,
                };
                match order.server() {
                    Some(server) => Other(class, Server(server)),
                    None => Other(class, Affected::Other),
                }
            }
        })
    }
}

/// One end of a link.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Endpoint {
    Server(ServerId),
    /// A client, by name.
    Client(String),
}

/// What happens to a data centre.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SiteChange {
    /// All its machines lose power.
    PowerOff,
    /// The machines of the data centre that have no power start again.
    PowerOn,
    /// All links between the data centre and the outside are cut.
    Cut,
    /// All links between the data centre and the outside are repaired.
    Heal,
}

impl SiteChange {
    pub const ALL: [Self; 4] = [Self::PowerOff, Self::PowerOn, Self::Cut, Self::Heal];

    /// The change's name in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::PowerOff => "power-off",
            Self::PowerOn => "power-on",
            Self::Cut => "cut",
            Self::Heal => "heal",
        }
    }
}

/// The way in which a server crashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CrashKind {
    /// The machine loses power. Of the bytes that were not fsynced, only a first part may survive. Peers are not notified.
    Power,
    /// The disk keeps everything that was written; peers see the connections close.
    Process,
}

/// A point in a server's work at which it can be made to crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CrashPoint {
    /// Before a record is written.
    BeforeWrite,
    /// After the record is written, before its fsync.
    AfterWrite,
    /// After the fsync, before the acknowledgement is sent.
    AfterFsync,
    /// After the leader has received this server's acknowledgement. For the leader itself, after it has counted its own.
    AfterAck,
    /// Just before the server commits the transaction.
    BeforeCommit,
    /// Just after the server has committed the transaction.
    AfterCommit,
    /// In the middle of a snapshot.
    DuringSnapshot,
    /// During synchronisation: right after the server has handled DIFF, TRUNC or SNAP, or, if the crash names a zxid, the
    /// PROPOSAL with that zxid.
    DuringSync,
    /// Before an epoch file is written.
    BeforeEpoch,
    /// After an epoch file is durable.
    AfterEpoch,
}

impl CrashKind {
    /// The crash kind's name in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Power => "power",
            Self::Process => "process",
        }
    }
}

impl CrashPoint {
    pub const ALL: [Self; 10] = [
        Self::BeforeWrite,
        Self::AfterWrite,
        Self::AfterFsync,
        Self::AfterAck,
        Self::BeforeCommit,
        Self::AfterCommit,
        Self::DuringSnapshot,
        Self::DuringSync,
        Self::BeforeEpoch,
        Self::AfterEpoch,
    ];

    /// The crash point's name in scripts.
    pub const fn word(self) -> &'static str {
        match self {
            Self::BeforeWrite => "before-write",
            Self::AfterWrite => "after-write",
            Self::AfterFsync => "after-fsync",
            Self::AfterAck => "after-ack",
            Self::BeforeCommit => "before-commit",
            Self::AfterCommit => "after-commit",
            Self::DuringSnapshot => "during-snapshot",
            Self::DuringSync => "during-sync",
            Self::BeforeEpoch => "before-epoch",
            Self::AfterEpoch => "after-epoch",
        }
    }
}

/// Selects the packet that a fault waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PacketMatch {
    pub from: Endpoint,
    pub to: Endpoint,
    /// The packet type as scripts write it: one of `Packet::WORDS`, or on a client's link a result of `Payload::word`, such
    /// as `connect`, `request` or `reply`.
    pub word: String,
    /// Matches only packets that carry this zxid.
    pub zxid: Option<Zxid>,
    /// The fault hits the `nth` matching packet, counting from 1. Earlier matches are not affected.
    pub nth: u32,
}

/// A fault of a disk, or its repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskFault {
    /// Writes are refused.
    Full,
    /// The disk works normally again.
    Ok,
    /// fsync reports success but makes nothing durable.
    Lying,
    /// fsync is slower by this factor.
    Slow(u32),
    /// The last record of the log reads as zeros from some byte on.
    Tear,
    /// An operator creates the marker file `initialize`, which allows a start from an empty disk. The server must be
    /// down.
    Initialize,
    /// An operator writes this number into `acceptedEpoch` and `currentEpoch`. The server must be down.
    Epoch(Epoch),
    /// One bit changes.
    Flip {
        /// File name in the data directory.
        file: String,
        /// In bytes from the start of the file.
        offset: u64,
        /// Bit 0 (lowest) to 7.
        bit: u8,
    },
    /// A file disappears.
    Delete {
        /// File name in the data directory.
        file: String,
    },
}
