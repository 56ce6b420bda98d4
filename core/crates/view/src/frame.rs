//! What the bench shows at one instant.
//!
//! Plain data in the viewer's words, serialisable, compared by value so that a panel can skip what
//! has not changed. One row per server in id order, never by role. The log is a table: one column per
//! zxid, the same column in every row, so that a divergence is a visible gap.
//!
//! What is *not* here: anything that moves. A message carries when it left and when it will arrive;
//! where its glyph is now belongs to playback.

use serde::Serialize;

use super::writes::Place;
use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};

pub use super::backup_transfers::{CargoView, Course};
pub use super::clients::{
    BellView, ClientState, ClientView, ClockView, OutcomeView, RecipeView, RequestView,
    SessionView, StoreView, StoreWriteView,
};
pub use super::cover::{BackupView, GapView, SpanView};
pub use super::followed::{Answer, FollowedView, ReadView};
pub use super::log_index::Damage;
pub use super::phase::{PhaseView, Say};
pub use super::server_row::{
    Ballot, Cell, CellState, DiskRow, InLog, Power, ServerRow, SnapshotView, SyncView, VoteView,
};
pub use super::wire::{Fate, Glyph, MessageView};
pub use zablab_sim::protocol::zab::state::{Phase, Role};
pub use zablab_sim::protocol::zab::sync_plan::SyncMode;
pub use zablab_sim::world::End as EndView;
pub use zablab_store::model::Zx;

/// Everything on the bench.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Frame {
    /// Steps played so far; step `n` is the `n`th event.
    pub step: u64,
    /// Simulated time in microseconds.
    pub now_us: u64,
    /// Digest of the run up to here, in hex.
    pub digest: String,
    /// What is fixed for the run.
    pub ensemble: EnsembleView,
    /// One row per server, in id order.
    pub servers: Vec<ServerRow>,
    /// The columns all logs share.
    pub columns: Columns,
    /// The bytes all disk bars share.
    pub scale: ByteScale,
    /// Messages on the wire, oldest first.
    pub messages: Vec<MessageView>,
    /// Messages that were lost in this step.
    pub lost: Vec<MessageView>,
    /// Links on which nothing passes.
    pub cuts: Vec<(EndView, EndView)>,
    /// Servers that can reach each other; one group when no cut parts them.
    pub groups: Vec<Vec<ServerId>>,
    /// Backups, oldest first.
    pub backups: Vec<BackupView>,
    /// What no backup reaches.
    pub gap: Option<GapView>,
    /// What is on its way between the disks and the vault.
    pub cargo: Vec<CargoView>,
    /// Clients, in order of creation.
    pub clients: Vec<ClientView>,
    /// The store outside of the ensemble, when the run uses it.
    pub store: Option<StoreView>,
    /// I1 to I6.
    pub lamps: Vec<Lamp>,
    /// Who holds the transaction under the lens.
    pub verdict: Option<Verdict>,
    /// The write that a reader follows.
    pub followed: Option<FollowedView>,
    /// All writes that a lesson names, in its order; without one, two that a chapter points at.
    pub named: Vec<Option<FollowedView>>,
    /// What clients read last of the nodes that it is about.
    pub reads: Vec<ReadView>,
    /// How far an election, a discovery or a synchronisation is, while there is one.
    pub phase: Option<PhaseView>,
    /// What just happened.
    pub caption: CaptionView,
}

impl Frame {
    /// Is there a column for it, or one that it is folded into?
    pub fn has(&self, zx: Zx) -> bool {
        let folded = |fold: &Fold| fold.first <= zx && zx <= fold.last;
        self.columns.shown.contains(&zx) || self.columns.fold.as_ref().is_some_and(folded)
    }
}

/// What is fixed for the run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct EnsembleView {
    /// Number of voters.
    pub voters: u8,
    /// Number of observers.
    pub observers: u8,
    /// Voters whose disks must have a write before it is committed: a majority, unless another protocol runs.
    pub majority: u8,
    /// The rule for that: `zab`, or what articles believe.
    pub protocol: String,
    /// `tickTime` in milliseconds.
    pub tick_ms: u64,
    /// `initLimit` in ticks.
    pub init_limit: u32,
    /// `syncLimit` in ticks.
    pub sync_limit: u32,
    /// Release name.
    pub profile: String,
    /// Fsync before ack.
    pub force_sync: bool,
    /// Corrections that are off.
    pub off: Vec<String>,
}

/// The columns all logs share.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Columns {
    /// Older columns that are not shown one by one.
    pub fold: Option<Fold>,
    /// One per zxid, ascending.
    pub shown: Vec<Zx>,
    /// Newer columns that are not shown one by one: the reader looks at older ones.
    pub later: Option<Fold>,
    /// Indexes of the columns whose fate is open.
    pub open: Vec<usize>,
    /// Index of the newest column whose fate is open.
    pub lens: Option<usize>,
    /// Indexes of writes that a client was told of and that are lost.
    pub lost: Vec<usize>,
    /// Those among the lost that a restore gave up on purpose.
    pub given_up: Vec<usize>,
    /// Who led the epochs, as far as anybody alive knows.
    pub leaders: Vec<(i64, ServerId)>,
    /// An epoch that has begun and has no transaction yet.
    pub next_epoch: Option<i64>,
}

/// Columns folded into one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Fold {
    /// First.
    pub first: Zx,
    /// Last.
    pub last: Zx,
    /// How many.
    pub count: u64,
}

/// The bytes all disk bars share.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ByteScale {
    /// The file, when all servers write one of the same name.
    pub file: Option<String>,
    /// First byte shown.
    pub from: u64,
    /// Last byte shown.
    pub to: u64,
}

/// An invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Lamp {
    /// `I1` to `I6`.
    pub id: String,
    /// The property behind it.
    pub property: String,
    /// `Some(true)` holds, `Some(false)` broken, `None` not applicable here.
    pub holds: Option<bool>,
    /// What it says.
    pub meaning: Text,
    /// What broke it, and the steps that show it.
    pub broken: Option<Broken>,
}

/// A broken invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Broken {
    /// What happened.
    pub what: Text,
    /// Steps that show it, ascending.
    pub witness: Vec<u64>,
}

/// Who holds the transaction under the lens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// Which.
    pub zxid: Zx,
    /// One per voter, in id order.
    pub slots: Vec<Slot>,
    /// Slots that make a majority.
    pub majority: u8,
    /// One bold fact.
    pub fact: Text,
    /// One reason.
    pub reason: Text,
}

/// One voter in a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Slot {
    /// Which.
    pub server: ServerId,
    /// How far the transaction has come there.
    pub state: CellState,
    /// A power loss leaves it there.
    pub durable: bool,
    /// It does not run.
    pub down: bool,
}

/// Voters in the order of a bar with a mark after the first majority. Those that count come first, so that they reach the
/// mark exactly when they are enough.
pub fn counted_first<T>(voters: &[T], counts: impl Fn(&T) -> bool) -> Vec<&T> {
    let (mut first, rest): (Vec<&T>, Vec<&T>) = voters.iter().partition(|it| counts(it));
    first.extend(rest);
    first
}

impl Slot {
    pub(super) fn of(place: &Place, world: &World) -> Self {
        Self {
            server: place.server,
            state: place.state,
            durable: place.durable,
            down: !world.host(place.server).is_up(),
        }
    }

    /// What the cell of a server counts for.
    pub fn new(server: ServerId, cell: Cell, down: bool) -> Self {
        let Cell { state, durable, .. } = if cell.rival { Cell::default() } else { cell };
        Self {
            server,
            state,
            durable,
            down,
        }
    }
}

/// What just happened.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CaptionView {
    /// Where the ensemble is: `Election, round 2`.
    pub heading: Text,
    /// Sentences, in the order of what they tell.
    pub sentences: Vec<Text>,
    /// The one that matters most.
    pub main: usize,
}

impl CaptionView {
    /// So many sentences, the one that matters most among them.
    pub fn shortened(&self, most: usize) -> impl Iterator<Item = &Text> {
        let first = most.saturating_sub(usize::from(self.main >= most));
        let main = self.sentences.get(self.main).filter(|_| self.main >= most);
        self.sentences.iter().take(first).chain(main)
    }
}
