//! What a chart holds for a whole stage: its columns, and everything that is drawn in them. Nothing
//! here has a coordinate or depends on the size of the picture.

use std::sync::Arc;

use litemap::LiteMap;
use zablab_sim::protocol::zab::election::Criterion;
use zablab_sim::world::{End, Invocation, Message, RequestOutcome};
use zablab_store::base::{ClientId, Duration, ServerId};
use zablab_store::model::{Epoch, ErrorCode, Zxid};
use zablab_store::phrase::Phrase;

use crate::facts::episodes::{EpisodeKind, EpisodePhase};
use crate::facts::incidents::MessageFault;
use crate::stage::draw::StageIcon;
use crate::stage::facts::state::ShownRole;
use crate::stage::facts::transfer::Cargo;
use crate::telling::moves::MovePosition;

/// The chart of all moves of a stage. The picture after a move leaves out what later moves add.
#[derive(Debug, Default)]
pub(crate) struct Chart {
    pub(super) columns: Vec<Column>,
    /// The first entry stands for the state before the first move.
    pub(super) moves: Vec<ChartMove>,
    pub(super) arrows: Vec<Arrow>,
    pub(super) signs: Vec<Sign>,
    pub(super) requests: Vec<RequestBar>,
    /// How each lane looks from a spot on, in ascending order.
    pub(super) looks: LiteMap<Lane, Vec<(Spot, LaneLook)>>,
    /// The groups of servers that can reach each other from a spot on, in ascending order.
    pub(super) sides: Vec<(Spot, Vec<Vec<ServerId>>)>,
    /// The lanes of the clients that take part in any column.
    pub(super) clients: Vec<Lane>,
    pub(super) has_vault: bool,
    /// Whether one move stands for the newest steps of live playback.
    pub(super) is_live: bool,
    /// The names in the script, by client id.
    pub(super) client_names: Vec<String>,
    /// The number of moves in a script's set-up, which later pictures leave out on the left.
    pub(super) set_up: usize,
}

#[derive(Debug, Default)]
pub(super) struct ChartMove {
    /// The columns to which the move adds something, in ascending order.
    pub(super) columns: Vec<usize>,
    /// The number of columns up to and including this move.
    pub(super) end: usize,
    pub(super) position: MovePosition,
    /// How many votes arrive in the move, whether they are drawn or not.
    pub(super) votes: usize,
}

/// A place on the chart's time axis. Slot 0 is the left edge of a column.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Spot {
    pub(super) column: usize,
    pub(super) slot: usize,
    /// The move that draws what happens here. It may be later than the one that opened the column.
    pub(super) of_move: usize,
}

/// How much of a chart is looked at: what lies before a column, after so many moves.
#[derive(Clone, Copy, Debug)]
pub(super) struct Horizon {
    pub(super) column: usize,
    pub(super) moves: usize,
}

/// The lanes are drawn in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Lane {
    Client(ClientId),
    Server(ServerId),
    Vault,
}

impl From<End> for Lane {
    fn from(end: End) -> Self {
        match end {
            End::Server(id) => Self::Server(id),
            End::Client(id) => Self::Client(id),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LaneLook {
    Server {
        role: ShownRole,
        is_frozen: bool,
        /// Whether its log has a record that no fsync has covered yet.
        has_unforced: bool,
    },
    Connected,
    Disconnected,
    Frozen,
    /// The client has not got its first session yet, or its session has ended.
    Absent,
}

#[derive(Debug)]
pub(super) struct Column {
    pub(super) subject: Subject,
    pub(super) detail: Detail,
    pub(super) band: Option<Band>,
    /// The move that opens the column, as an index in [`Chart::moves`].
    pub(super) of_move: usize,
    pub(super) last_step: u64,
    pub(super) slots: Vec<Slot>,
    /// The lanes on which something happens in the column.
    pub(super) lanes: Vec<Lane>,
    /// The index of a request that begins and ends in the column, and so needs its width.
    pub(super) request: Option<usize>,
    /// Whether the column is in the middle of a move that has too many to read.
    pub(super) is_omitted: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Slot {
    pub(super) run: Run,
    /// The indices in [`Chart::signs`].
    pub(super) signs: Vec<usize>,
}

/// How much room the arrows need that end in a slot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Run {
    #[default]
    None,
    /// They only have to be told from those that end in the slot before.
    Short,
    /// One of them begins in the slot before.
    Long,
}

/// An episode's kind, and the phase in it.
pub(super) type Band = (EpisodeKind, Option<EpisodePhase>);

/// What a column is about. Events share a column only if they have the same subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    /// The state before the first move.
    Start,
    Wait(Duration),
    /// A packet by its word in scripts, if none of the next subjects is for it.
    Packet(&'static str),
    NewLeaderAck,
    Request(&'static str),
    Reply(ErrorCode, ReplyKind),
    Notification(&'static str),
    /// Requests end without an answer.
    NoAnswer,
    Fsync,
    /// Servers begin an election.
    Looking {
        has_timed_out: bool,
    },
    /// Votes for this server.
    Vote(ServerId),
    /// The votes with which a candidate has a quorum.
    Quorum(ServerId),
    /// The answers from which a server learns who leads already.
    Leads(ServerId),
    Elected(ServerId),
    Down(ShownRole),
    Action(Action),
    /// A move with nothing else to draw, which is named after its place in the run's outline.
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReplyKind {
    Confirmation,
    Answer,
}

/// A fault or an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    Start,
    Freeze,
    Resume,
    Split,
    Cut,
    Heal,
    SlowLink,
    SlowDisk,
    DiskFault,
    Wipe,
    Snapshot,
    Purge,
    Backup,
    Restore,
    Expiry,
    /// A leader drops followers.
    Drop,
    Store,
}

/// The second line of a heading.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Detail {
    #[default]
    None,
    Zxids(Zxid, Zxid),
    Path(Arc<str>),
    /// A backup, and what travels for it.
    Files(Arc<str>, Cargo),
    Link(Lane, Lane),
    Lanes(Vec<Lane>),
    /// Why a vote has beaten the one before.
    Reason(Criterion),
    Words(Phrase),
    /// The events of the column differ in their details.
    Mixed,
}

impl Detail {
    /// Whether adding `other` would change nothing.
    pub(super) fn covers(&self, other: &Self) -> bool {
        let mut both = self.clone();
        both.add(other.clone());
        both == *self && both != Self::Mixed
    }

    pub(super) fn add(&mut self, other: Self) {
        match (&mut *self, other) {
            (_, Self::None) => {}
            (Self::None, other) => *self = other,
            (Self::Zxids(first, last), Self::Zxids(from, to)) => {
                (*first, *last) = (from.min(*first), to.max(*last));
            }
            (Self::Lanes(lanes), Self::Lanes(mut more)) => {
                more.retain(|it| !lanes.contains(it));
                lanes.extend(more);
            }
            (own, other) if *own != other => *self = Self::Mixed,
            _ => {}
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Arrow {
    /// `None` for files that travel to or from the vault.
    pub(super) message: Option<Arc<Message>>,
    pub(super) from: Lane,
    pub(super) to: Lane,
    pub(super) start: Spot,
    /// From where on a fault is known to hold the message up.
    pub(super) held: Option<(Spot, MessageFault)>,
    /// `None` if the message is still on its way after the stage's last move.
    pub(super) end: Option<(Spot, Fate)>,
    /// The step in which it ends, or else that in which it is held up.
    pub(super) step: u64,
    /// Whether its arrival decides nothing, for example because it comes after the quorum.
    pub(super) is_minor: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Arrives,
    Lost,
}

/// Something that happens on one lane.
#[derive(Clone, Debug)]
pub(super) struct Sign {
    pub(super) lane: Lane,
    pub(super) spot: Spot,
    pub(super) kind: SignKind,
    pub(super) step: u64,
}

#[derive(Clone, Debug)]
pub(super) enum SignKind {
    /// The first and the last record that an fsync has put on the disk.
    Records(Zxid, Zxid),
    Value(ZnodeValue),
    Vote(ServerId),
    Quorum(Quorum),
    Crown,
    Icon(StageIcon, &'static str),
    /// The move is about this lane, but nothing else is drawn of it.
    Dot,
}

#[derive(Clone, Debug)]
pub(super) struct ZnodeValue {
    pub(super) path: Arc<str>,
    /// `None` if the znode is deleted.
    pub(super) data: Option<String>,
    pub(super) age: ValueAge,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ValueAge {
    /// The server has the value before the first move.
    Initial,
    Applied,
    /// The server answers with it, although a newer one is committed.
    Outdated,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Quorum {
    pub(super) of: Decided,
    /// How many servers have agreed and how many may vote, if the decision records that.
    pub(super) count: Option<(usize, usize)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Decided {
    Votes,
    /// A step of discovery.
    Discovery,
    Epoch(Epoch),
    Commit(Zxid),
}

#[derive(Clone, Debug)]
pub(super) struct RequestBar {
    pub(super) client: ClientId,
    /// The index in the client's history.
    pub(super) entry: u32,
    pub(super) asked: Arc<Invocation>,
    pub(super) call: Spot,
    pub(super) end: Option<RequestEnd>,
}

#[derive(Clone, Debug)]
pub(super) struct RequestEnd {
    pub(super) spot: Spot,
    /// The request with its outcome.
    pub(super) answered: Arc<Invocation>,
    pub(super) freshness: Freshness,
    /// If the answer is stale, the index of the write that it has missed, unless that ended before
    /// the first move.
    pub(super) missed: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Freshness {
    /// The answer lacks no write that was committed when the server gave it.
    Current,
    /// It lacks such a write, but that had not returned before the call.
    Overlapping,
    /// It lacks a write that had returned before the call, so the history is not linearizable.
    Stale,
}

impl RequestEnd {
    pub(super) fn is_answered(&self) -> bool {
        matches!(self.answered.outcome, RequestOutcome::Told { .. })
    }
}

impl Chart {
    /// How a lane looks at the end of what is looked at.
    pub(super) fn look(&self, lane: Lane, horizon: Horizon) -> Option<LaneLook> {
        let all = self.looks.get(&lane)?;
        let known = all.partition_point(|(from, _)| horizon.has(*from));
        Some(all[known.checked_sub(1)?].1)
    }

    /// Whether this move draws a message as lost or held up.
    pub(crate) fn shows_fault_of(&self, message: u64, of_move: usize) -> bool {
        let own = self
            .arrows
            .iter()
            .filter(|it| it.message.as_ref().is_some_and(|it| it.id == message));
        let mut faults = own.flat_map(|it| {
            let lost = it.end.filter(|(_, fate)| *fate == Fate::Lost);
            [lost.map(|(spot, _)| spot), it.held.map(|(spot, _)| spot)]
        });
        faults.any(|spot| spot.is_some_and(|it| it.of_move == of_move))
    }

    /// The left edge of a column.
    pub(super) fn entry(&self, column: usize) -> Spot {
        Spot {
            column,
            slot: 0,
            of_move: self.columns[column].of_move,
        }
    }
}

impl Horizon {
    pub(super) const fn after(moves: usize) -> Self {
        Self {
            column: usize::MAX,
            moves,
        }
    }

    pub(super) const fn has(self, spot: Spot) -> bool {
        spot.column < self.column && spot.of_move <= self.moves
    }
}
