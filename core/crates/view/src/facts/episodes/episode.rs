//! One episode with its history, and its state at any moment.

use std::sync::Arc;

use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::world::Step;
use zablab_store::base::{ClientId, Instant, Order, ServerId, StepLog};
use zablab_store::model::{Epoch, Zxid};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EpisodeKind {
    /// An expiry that deletes znodes is a write too, and so is a reconfiguration.
    Write,
    Read,
    /// A client opens or closes its session, or one without znodes expires.
    Session,
    /// All the writes of a client that keeps writing.
    SteadyWriting,
    FirstElection,
    /// No established leader has a quorum.
    Failover,
    /// Servers look for a leader that exists.
    Rejoin,
    Restart,
    Backup,
    Restore,
    /// A fault or an operation that begins none of the above.
    Other(OtherEvent),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OtherEvent {
    /// A server is started for the first time.
    Start,
    Crash,
    Pause,
    Partition,
    SlowLink,
    Snapshot,
    /// A trial restore verifies a backup.
    Trial,
    Fault,
    Repair,
    Operation,
}

/// The phases of each kind of episode are in their order here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EpisodePhase {
    Request,
    Proposal,
    LogAndAck,
    Commit,
    Reply,
    Detection,
    Election,
    Discovery,
    Synchronization,
    Broadcast,
    LoadSnapshot,
    Replay,
    CopyFiles,
    Switch,
    CopySnapshot,
    CopyLog,
    Complete,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EpisodeEnding {
    Done,
    /// The reply is an error.
    Refused,
    NoAnswer,
    /// The old leader has its quorum back.
    StillLeads(ServerId),
    /// The attempt has failed, and the next one begins.
    StartsOver,
    /// A fault or another episode has cut it short.
    Interrupted,
}

impl EpisodeKind {
    pub const fn phases(self) -> &'static [EpisodePhase] {
        use EpisodePhase as Phase;
        const FAILOVER: &[Phase] = &[
            Phase::Detection,
            Phase::Election,
            Phase::Discovery,
            Phase::Synchronization,
            Phase::Broadcast,
        ];
        match self {
            Self::Write => &[
                Phase::Request,
                Phase::Proposal,
                Phase::LogAndAck,
                Phase::Commit,
                Phase::Reply,
            ],
            Self::Read => &[Phase::Request, Phase::Reply],
            Self::Failover => FAILOVER,
            Self::FirstElection | Self::Rejoin => FAILOVER.split_at(1).1,
            Self::Restart => &[Phase::LoadSnapshot, Phase::Replay],
            Self::Backup => &[Phase::CopySnapshot, Phase::CopyLog, Phase::Complete],
            Self::Restore => &[
                Phase::LoadSnapshot,
                Phase::Replay,
                Phase::CopyFiles,
                Phase::Switch,
            ],
            Self::Session | Self::SteadyWriting | Self::Other(_) => &[],
        }
    }

    /// The name in addresses, options and `data-` attributes.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Write => "write",
            Self::Read => "read",
            Self::Session => "session",
            Self::SteadyWriting => "keep-writing",
            Self::FirstElection => "first-election",
            Self::Failover => "failover",
            Self::Rejoin => "rejoin",
            Self::Restart => "restart",
            Self::Backup => "backup",
            Self::Restore => "restore",
            Self::Other(_) => "other",
        }
    }

    /// Whether the episode chooses a leader for the whole ensemble.
    pub const fn elects(self) -> bool {
        matches!(self, Self::FirstElection | Self::Failover)
    }

    pub const fn is_request(self) -> bool {
        matches!(
            self,
            Self::Write | Self::Read | Self::Session | Self::SteadyWriting
        )
    }

    /// A server that is late for the first election rejoins, which is still part of the set-up.
    pub(super) const fn may_be_set_up(self) -> bool {
        matches!(self, Self::FirstElection | Self::Session | Self::Rejoin)
    }
}

impl EpisodePhase {
    /// The name in addresses, options and `data-` attributes.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Request => "request",
            Self::Proposal => "proposal",
            Self::LogAndAck => "log-and-ack",
            Self::Commit => "commit",
            Self::Reply => "reply",
            Self::Detection => "detection",
            Self::Election => "election",
            Self::Discovery => "discovery",
            Self::Synchronization => "synchronization",
            Self::Broadcast => "broadcast",
            Self::LoadSnapshot => "load-snapshot",
            Self::Replay => "replay",
            Self::CopyFiles => "copy-files",
            Self::Switch => "switch",
            Self::CopySnapshot => "copy-snapshot",
            Self::CopyLog => "copy-log",
            Self::Complete => "complete",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EpisodeChange {
    Enters(EpisodePhase),
    Numbered(Zxid),
    Joins(ServerId),
    Leaves(ServerId),
    /// A follower of a failover's leader goes back to looking.
    GivesUp(ServerId),
    /// A fault or a repair may change how the followers fare.
    Disturbed,
    Leader(ServerId),
    Epoch(Epoch),
    Syncs(SyncMode),
    Ends(EpisodeEnding),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Episode {
    pub kind: EpisodeKind,
    /// The number of steps before its first.
    pub begins: u64,
    pub time: Instant,
    /// Counts the attempts of a failover or a rejoin from 1.
    pub attempt: u32,
    /// The place of the request in its client's history. A leader's own write has none.
    pub request: Option<(ClientId, u32)>,
    pub(super) backup: Option<Arc<str>>,
    /// Whether a command began it, and not the protocol, a recipe or a schedule.
    pub(crate) is_ordered: bool,
    /// Whether another episode was under way when it began.
    pub(super) overlaps: bool,
    /// How many writes in a row there have been, up to and including this episode.
    pub(crate) nth_write: u32,
    /// The first of the writes that overlap with this one.
    pub(crate) pipeline: usize,
    pub(super) changes: Vec<(u64, EpisodeChange)>,
}

/// What is known of an episode at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EpisodeState {
    pub phase: Option<EpisodePhase>,
    pub zxid: Option<Zxid>,
    /// The servers that it is about, in ascending order.
    pub servers: Vec<ServerId>,
    /// Those of them that are still catching up.
    pub(crate) remaining: Vec<ServerId>,
    /// A server for each time that it has given up since the last fault or repair.
    pub(crate) given_up: Vec<ServerId>,
    pub leader: Option<ServerId>,
    pub epoch: Option<Epoch>,
    pub syncs: Vec<SyncMode>,
    pub ending: Option<EpisodeEnding>,
}

impl Episode {
    pub(super) const fn new(kind: EpisodeKind, step: &Step) -> Self {
        Self {
            kind,
            begins: step.id.0,
            time: step.at,
            attempt: 1,
            request: None,
            backup: None,
            is_ordered: false,
            overlaps: false,
            nth_write: 0,
            pipeline: 0,
            changes: Vec::new(),
        }
    }

    /// The state after this number of steps.
    pub fn at(&self, steps: u64) -> EpisodeState {
        let mut state = EpisodeState::default();
        for (_, change) in self.changes.up_to(steps) {
            match *change {
                EpisodeChange::Enters(phase) => state.phase = Some(phase),
                EpisodeChange::Numbered(zxid) => state.zxid = Some(zxid),
                EpisodeChange::Joins(server) => {
                    state.servers.retain(|it| *it != server);
                    state.servers.push(server);
                    state.remaining.push(server);
                }
                EpisodeChange::Leaves(server) => state.remaining.retain(|it| *it != server),
                EpisodeChange::GivesUp(server) => state.given_up.push(server),
                EpisodeChange::Disturbed => state.given_up.clear(),
                EpisodeChange::Leader(server) => state.leader = Some(server),
                EpisodeChange::Epoch(epoch) => state.epoch = Some(epoch),
                EpisodeChange::Syncs(mode) => state.syncs.push(mode),
                EpisodeChange::Ends(ending) => state.ending = Some(ending),
            }
        }
        state.servers.order();
        state
    }

    pub(super) fn now(&self) -> EpisodeState {
        self.at(u64::MAX)
    }

    /// The phases that it has entered, each after the number of steps from which it holds.
    pub fn phases(&self) -> impl Iterator<Item = (u64, EpisodePhase)> {
        self.changes.iter().filter_map(|(steps, it)| match it {
            EpisodeChange::Enters(phase) => Some((*steps, *phase)),
            _ => None,
        })
    }

    /// The number of steps after which it has ended.
    pub fn ends(&self) -> Option<u64> {
        let mut changes = self.changes.iter();
        let (steps, _) = changes.find(|(_, it)| matches!(it, EpisodeChange::Ends(_)))?;
        Some(*steps)
    }

    pub(super) fn record(&mut self, step: &Step, change: EpisodeChange) {
        self.changes.push((step.id.0 + 1, change));
    }

    pub(super) fn before(&self, steps: u64) -> Self {
        let mut kept = self.clone();
        kept.changes.truncate(self.changes.up_to(steps).len());
        kept
    }

    /// Whether an open episode keeps the next one in its chapter. An election may never end, and a
    /// client may never stop writing, so these do not.
    pub(super) fn is_under_way(&self) -> bool {
        !matches!(self.kind, EpisodeKind::Session | EpisodeKind::SteadyWriting)
            && self.now().phase != Some(EpisodePhase::Election)
    }

    /// Whether this attempt has the servers, phases and outcome of an earlier one, as far as it
    /// has come.
    pub(super) fn goes_like(&self, earlier: &Self) -> bool {
        if self.kind != earlier.kind {
            return false;
        }
        let (own, other) = (self.now(), earlier.now());
        let is_same_so_far = own.ending.is_none()
            && own.phase <= other.phase
            && own.leader.is_none_or(|it| Some(it) == other.leader);
        (self.kind.elects() || own.servers == other.servers)
            && (is_same_so_far
                || (own.phase, own.leader, own.ending) == (other.phase, other.leader, other.ending))
    }
}
