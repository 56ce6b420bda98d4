//! The categories of lines in the text trace of a run (as printed by `zablab run`), and the filter that selects which are
//! printed.

use crate::words::caption::Caption;
use crate::words::caption::decision::{self, DecisionKind};
use zablab_sim::history::classify::is_background_message;
use zablab_sim::protocol::zab::packet::Packet;
use zablab_sim::world::message::Payload;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// A line of the script: a command, an expectation or a `beat` (a named moment).
    Script,
    /// A server changed its role or phase.
    State,
    /// An important decision, with its reason.
    Reason,
    /// The leader assigned a zxid to a transaction.
    Propose,
    /// The leader committed a transaction.
    Commit,
    /// What a client was told.
    Client,
    /// A server crashed or halted. After a power loss, further lines say what its disk lost.
    Crash,
    /// A connection broke, or a message other than a heartbeat was lost.
    Link,
    /// An invariant or another property was broken.
    Violation,
    /// An election message.
    Vote,
    /// A message between servers, other than an election message or a heartbeat.
    Message,
    /// A file changed, or became durable.
    Disk,
    /// A server applied a transaction.
    Apply,
    /// A minor decision, for example that a server keeps its vote, receives a late ACK or fsyncs several records at once.
    Choice,
    /// A message between a client and its server.
    Request,
    /// Everything else, including heartbeats and timers.
    Detail,
}

impl Kind {
    pub const ALL: [Self; 16] = [
        Self::Script,
        Self::State,
        Self::Reason,
        Self::Propose,
        Self::Commit,
        Self::Client,
        Self::Crash,
        Self::Link,
        Self::Violation,
        Self::Vote,
        Self::Message,
        Self::Disk,
        Self::Apply,
        Self::Choice,
        Self::Request,
        Self::Detail,
    ];

    /// The name of the kind on the command line.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Script => "script",
            Self::State => "state",
            Self::Reason => "reason",
            Self::Propose => "propose",
            Self::Commit => "commit",
            Self::Client => "client",
            Self::Crash => "crash",
            Self::Link => "link",
            Self::Violation => "violation",
            Self::Vote => "vote",
            Self::Message => "message",
            Self::Disk => "disk",
            Self::Apply => "apply",
            Self::Choice => "choice",
            Self::Request => "request",
            Self::Detail => "detail",
        }
    }

    /// Parses the name of a kind.
    pub fn from_word(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|k| k.word() == word)
    }
}

/// The set of line kinds to print.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Filter(u32);

impl Filter {
    /// The kinds of lines that are needed to understand what happens in a run.
    pub fn notable() -> Self {
        let kinds = [
            Kind::Script,
            Kind::State,
            Kind::Reason,
            Kind::Propose,
            Kind::Commit,
            Kind::Client,
            Kind::Crash,
            Kind::Violation,
        ];
        kinds.into_iter().fold(Self(0), Self::with)
    }

    /// The kinds that are always shown: script lines and violations.
    pub fn always() -> Self {
        Self(0).with(Kind::Script).with(Kind::Violation)
    }

    pub fn everything() -> Self {
        Kind::ALL.into_iter().fold(Self(0), Self::with)
    }

    /// Adds one kind of lines.
    #[must_use]
    pub const fn with(self, kind: Kind) -> Self {
        Self(self.0 | 1 << kind as u32)
    }

    /// True when lines of this kind are wanted.
    pub const fn wants(self, kind: Kind) -> bool {
        self.0 & 1 << kind as u32 != 0
    }
}

/// The kind of the line that says a message is sent.
pub(crate) fn of_message(payload: &Payload) -> Kind {
    match payload {
        p if is_background_message(p) => Kind::Detail,
        Payload::Peer(Packet::Notification { .. }) => Kind::Vote,
        Payload::Peer(_) => Kind::Message,
        _ => Kind::Request,
    }
}

/// The kind of the line that says a message is lost.
pub(crate) fn of_lost(payload: &Payload) -> Kind {
    match payload {
        p if is_background_message(p) => Kind::Detail,
        _ => Kind::Link,
    }
}

/// The kind of the line that prints a caption. `None` if the caption is not printed, because it repeats another line of the
/// output or adds nothing.
pub(crate) fn of_caption(caption: &Caption) -> Option<Kind> {
    Some(match caption {
        Caption::Decided(_, decision) | Caption::DecidedByHalf(_, decision) => {
            match decision::kind(decision) {
                DecisionKind::Reason => Kind::Reason,
                DecisionKind::Choice => Kind::Choice,
            }
        }
        Caption::Expects(..) => Kind::Choice,
        Caption::Vault(_) => Kind::Reason,
        Caption::Proposed { .. } => Kind::Propose,
        Caption::Quorum { .. }
        | Caption::QuorumOf { .. }
        | Caption::Committed { .. }
        | Caption::Activated { .. } => Kind::Commit,
        Caption::Applied(..) => Kind::Apply,
        Caption::Forced(..) => Kind::Disk,
        Caption::Died { .. } | Caption::Halted(..) => Kind::Crash,
        Caption::Closed(..) | Caption::Disconnected(_) => Kind::Link,
        Caption::Expired(_)
        | Caption::GaveUpSession(_)
        | Caption::Told { .. }
        | Caption::Exists { .. }
        | Caption::Unknown { .. }
        | Caption::NeverSent { .. }
        | Caption::NoServer { .. }
        | Caption::TurnedAway { .. }
        | Caption::WatchesAgain { .. }
        | Caption::Asked { server: None, .. }
        | Caption::Notified { .. }
        | Caption::Recipe { .. }
        | Caption::Stored { .. } => Kind::Client,
        Caption::TimerFired(..)
        | Caption::TickedAlone(_)
        | Caption::LinkUp(..)
        | Caption::Opened(..)
        | Caption::Passes { .. }
        | Caption::Stranded(_)
        | Caption::Absent { .. }
        | Caption::Woke(_) => Kind::Detail,
        Caption::Command(_)
        | Caption::Lost(_)
        | Caption::Booted(_)
        | Caption::Received(_)
        | Caption::Dropped(_)
        | Caption::Voted(..)
        | Caption::NamedLeader(..)
        | Caption::Appended(..)
        | Caption::ForcedFile(_)
        | Caption::Acked { .. }
        | Caption::Answered { .. }
        | Caption::Asked { .. }
        | Caption::Dialled { .. }
        | Caption::Connected { .. }
        | Caption::Pinged(_)
        | Caption::HeardPing { .. }
        | Caption::DiskFailed(_) => return None,
    })
}
