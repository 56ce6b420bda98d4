//! Computes the space-time diagram of a run: time runs to the right, with a horizontal line per server and client and an arrow
//! per message.
//!
//! All values are integers, so the diagram is the same at any width. Each event gets one cell of the time axis, and positions on
//! that axis are counted in half cells: cell `c` reaches from `2c` to `2c + 2`, and its event is at `2c + 1`. Vertical positions
//! are in thousandths of a percent of the diagram's height.
//!
//! The main types are:
//!
//! - [`Tile`]: a section of 16 cells, which is computed once by replay.
//! - [`Lane`]: the horizontal line of a server or client.
//! - [`SpaceTime`]: the visible part of the diagram, with its lanes, its tiles and the messages still in flight after them.
//! - [`ConeView`]: the events that led to a step, and the events that followed from it.
//! - [`Life`]: the path of one transaction from its client to a backup.
//!
//! Background steps such as pings ([`zablab_sim::history::classify`]) get no cell. An idle stretch of more than three ticks
//! (`tickTime`) is collapsed into one cell. The selection and the scroll position are stored by the page, not here.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::panels::full_view::frame::{EndView, Glyph, Phase, Zx};
use zablab_store::base::{ServerId, Text};

mod captions;
// Only the page needs it, so it is no part of the promised interface.
pub mod labels;
pub mod lanes;
pub mod life;
mod place;
mod state;
pub mod tile;

pub use life::{Life, Station, StationKind};
pub use tile::Weaver;

/// The number of cells (slots on the time axis, one per event) in a tile, the unit in which the diagram is computed.
pub const TILE: u64 = 16;

/// The visible part of the diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SpaceTime {
    /// The length of the whole run on the time axis, in cells. Each event takes one cell.
    pub cells: u64,
    /// The lines, from top to bottom.
    pub lanes: Vec<Lane>,
    /// The moment that is shown.
    pub now: Now,
    /// The visible sections of the diagram that are already computed, in time order and without gaps.
    pub tiles: Vec<Arc<Tile>>,
    /// The messages in flight at the end of the last tile.
    pub open: Vec<Arrow>,
    /// False if a visible tile is not computed yet. The caller should then ask again.
    pub complete: bool,
    /// If two forks of the run are compared, the position on the time axis at which they diverge, in half cells.
    pub parts_at: Option<u64>,
}

/// The moment that is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Now {
    /// The position of this moment on the time axis, in half cells.
    pub at: u64,
    pub us: u64,
    /// The step number of the latest event at or before this moment.
    pub step: Option<u64>,
}

/// The horizontal line of a server or client in the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    /// The server or client of this line. If several clients share it, the first of them.
    pub who: EndView,
    /// The name of the server or client, like `S1` or `a`.
    pub name: String,
    /// The other clients that share this line with `who`.
    pub others: Vec<EndView>,
    /// The vertical position of the line, from 0 at the top of the diagram to 100,000 at the bottom.
    pub at: u32,
    /// For a server, the vertical position of the track that shows its disk activity, in the same unit as `at`.
    pub disk: Option<u32>,
}

/// A section of the space-time diagram, sixteen cells wide (one cell per event). The diagram is computed one tile at a time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tile {
    /// The tile's number. The tile begins at cell `16 × index`.
    pub index: u64,
    pub columns: Vec<Column>,
    /// The idle stretches that are collapsed.
    pub folds: Vec<IdleStretch>,
    /// The stretches of time in which the ensemble has the same protocol phase and leader.
    pub bands: Vec<Band>,
    /// The roles of the servers.
    pub spans: Vec<Span>,
    /// The activity of the disks.
    pub disks: Vec<DiskSpan>,
    /// The messages that end in this tile, in the order in which they end.
    pub arrows: Vec<Arrow>,
    /// The messages in flight at the end of the tile.
    pub open: Vec<Arrow>,
}

/// One event in the diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The event's position on the time axis, in half cells.
    pub at: u64,
    /// The step's number. Its result is visible after `step + 1` steps.
    pub step: u64,
    pub at_us: u64,
    /// The server or client on whose line the event is drawn, or `None` for a global event such as a partition.
    pub who: Option<EndView>,
    pub mark: EventSymbol,
    pub text: Text,
    /// A short label beside the symbol, for crashes and for global events such as a partition.
    pub label: Option<Text>,
}

/// The symbol of an event. If several apply, the one listed last here wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventSymbol {
    /// An ordinary event.
    Dot,
    /// A global event, such as a partition. It is drawn across all lines.
    Fence,
    Start,
    /// A server starts looking for a leader.
    Looking,
    /// A process was frozen.
    Paused,
    /// A frozen process continues.
    Resumed,
    /// A client was told that its request is done, or the external store accepted a write.
    Told,
    /// A snapshot began or is done, or something happened to a backup, such as being taken or verified.
    Snapshot,
    /// A client got an error or learned that its session has expired, or the external store rejected a write.
    Denied,
    /// A quorum has acknowledged a transaction: it is committed.
    Quorum,
    /// A disk refused a write.
    Trouble,
    /// A log was truncated.
    Cut,
    /// A leader established its epoch.
    Leads,
    /// A client lost its connection and does not know the outcome of a request.
    Unknown,
    Death,
}

/// An idle stretch that is collapsed into one cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IdleStretch {
    /// The middle of the stretch's cell on the time axis, in half cells.
    pub at: u64,
    /// The duration of the stretch, like `1.97 s`.
    pub lasts: String,
    /// The number of background steps in the stretch, such as pings.
    pub quiet: u64,
}

/// A stretch of time in which the ensemble has the same phase and leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Band {
    /// The start on the time axis, in half cells.
    pub from: u64,
    /// The end on the time axis, in half cells.
    pub to: u64,
    pub era: Era,
}

/// The phase, leader and epoch of the ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Era {
    /// The phase of the leader or prospective leader.
    pub phase: Phase,
    /// The leader or prospective leader, or `None` if no server leads, as during an election.
    pub leader: Option<ServerId>,
    /// The leader's epoch, once it is established.
    pub epoch: Option<i64>,
}

/// A stretch of time in which a server has the same role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub server: ServerId,
    /// The start on the time axis, in half cells.
    pub from: u64,
    /// The end on the time axis, in half cells.
    pub to: u64,
    pub life: DiagramRole,
}

/// The role of a server, as the diagram shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DiagramRole {
    Leading,
    /// The server believes that it leads, but another leader is established in a later epoch.
    Claims,
    /// The server is a follower.
    Following,
    Observing,
    /// The server is in an election.
    Looking,
    /// The server's process is frozen.
    Paused,
    /// The server is not running.
    Down,
}

/// A stretch of time in which a disk does the same work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiskSpan {
    pub server: ServerId,
    /// The start on the time axis, in half cells.
    pub from: u64,
    /// The end on the time axis, in half cells.
    pub to: u64,
    pub work: DiskWork,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskWork {
    /// Records that are written but not yet fsynced.
    Written { first: Zx, last: Zx, ends: Written },
    /// A snapshot is being written.
    Snapshot(Zx),
}

/// The state of a disk's unsynced records at the end of their `DiskSpan`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Written {
    /// The bytes are still not fsynced at the end of the tile.
    GoesOn,
    /// The bytes have become durable, up to this transaction.
    Forced(Zx),
    /// The bytes are lost, or no process waits for their fsync any more.
    Gone,
}

/// The arrow of a message, from its sender's line to its receiver's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// The id of the message in the run.
    pub id: u64,
    pub from: EndView,
    pub to: EndView,
    pub glyph: Glyph,
    /// The zxid that the message is about, if any.
    pub zxid: Option<Zx>,
    /// The position on the time axis at which the message is sent, in half cells.
    pub leaves: u64,
    /// The position on the time axis at which the arrow ends, in half cells. For a message that is still in flight, this is
    /// the end of the tile, or the end of the run if that comes first.
    pub ends: u64,
    pub end: ArrowEnd,
    /// The position of the message's symbol along the arrow, in thousandths.
    pub mark_at: u32,
}

/// How a message ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowEnd {
    Arrived,
    Dropped,
    /// The message is lost at this position along the arrow, in thousandths.
    Lost(u32),
    /// The message is still in flight.
    Flying,
}

/// The events that led to a given event (its causal past) and those that followed from it (its causal future). Events are given
/// by their positions on the time axis, in half cells.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConeView {
    pub of: u64,
    /// For each line, the last event in the causal past.
    pub past: BTreeMap<EndView, u64>,
    /// For each line, the first event in the causal future.
    pub future: BTreeMap<EndView, u64>,
}

impl ConeView {
    /// Whether an event is in the causal past or future.
    pub fn has(&self, who: EndView, at: u64) -> bool {
        self.led(who, at) || self.came(who, at)
    }

    /// Whether a message is part of the causal past or future.
    pub fn has_arrow(&self, arrow: &Arrow) -> bool {
        if arrow.end != ArrowEnd::Arrived {
            return self.came(arrow.from, arrow.leaves);
        }
        self.led(arrow.to, arrow.ends) || self.came(arrow.from, arrow.leaves)
    }

    fn led(&self, who: EndView, at: u64) -> bool {
        self.past.get(&who).is_some_and(|last| at <= *last)
    }

    fn came(&self, who: EndView, at: u64) -> bool {
        self.future.get(&who).is_some_and(|first| at >= *first)
    }
}

impl Arrow {
    /// Whether the message is in flight at position `now` on the time axis.
    pub const fn crosses(&self, now: u64) -> bool {
        self.leaves <= now && now < self.ends
    }
}

impl Tile {
    /// The position on the time axis at which the tile starts, in half cells.
    pub const fn starts(&self) -> u64 {
        self.index * TILE * 2
    }
}
