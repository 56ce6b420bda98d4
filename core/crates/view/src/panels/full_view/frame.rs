//! A frame is what the full view shows at one instant.
//!
//! A frame is plain, serializable data. It is compared by value, so that a panel can skip rendering
//! what has not changed. Servers are rows in id order, whatever their roles. The logs form a table
//! with one column per zxid, so that a divergence shows as a gap.
//!
//! A frame contains no animation. A message has its times of departure and arrival, and playback computes its position from
//! them.

use serde::Serialize;

use crate::facts::writes::WriteOnServer;
use zablab_sim::world::World;
use zablab_store::base::{ServerId, Text};

pub use super::backup_transfers::{CargoView, TransferDirection};
pub use super::phase::{PhaseView, VoterBox};
pub use crate::facts::servers::cover::{BackupView, GapView, SpanView};
pub use crate::facts::servers::log_index::RecordDamage;
pub use crate::facts::servers::server_row::{
    Ballot, Cell, CellState, DiskRow, InLog, Power, ServerRow, SnapshotView, SyncView, VoteView,
};
pub use crate::panels::clients::followed::{ClientOutcome, FollowedView, ReadView};
pub use crate::panels::clients::{
    BellView, ClientState, ClientView, ClockView, OutcomeView, RecipeView, RequestView,
    SessionView, StoreView, StoreWriteView,
};
pub use crate::words::describe::wire::{Glyph, MessageFate, MessageView};
pub use zablab_sim::protocol::zab::state::{Phase, Role};
pub use zablab_sim::protocol::zab::sync_plan::SyncMode;
pub use zablab_sim::world::End as EndView;
pub use zablab_store::model::Zx;

/// Everything that the full view shows at one instant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Frame {
    /// The number of steps played so far.
    pub step: u64,
    /// Simulated time in microseconds.
    pub now_us: u64,
    /// A hash of all steps of the run so far, in hex.
    pub digest: String,
    /// The size of the current member list, and the settings of the run.
    pub ensemble: EnsembleView,
    /// One row per server, in id order. A spare machine has no row until it is added.
    pub servers: Vec<ServerRow>,
    /// The columns of the log table, one per zxid, which are the same for all servers.
    pub columns: Columns,
    /// For each column in [`Columns::shown`], the voters that count towards the quorum for that column's write.
    pub deciders: Vec<Deciders>,
    /// The byte range of the log file that the UI draws as a bar for each server's disk.
    pub scale: ByteScale,
    /// Messages on the wire, oldest first.
    pub messages: Vec<MessageView>,
    /// Messages that were lost in this step.
    pub lost: Vec<MessageView>,
    /// The links that are cut.
    pub cuts: Vec<(EndView, EndView)>,
    /// The groups of servers that can reach each other. Without a partition there is one group.
    pub groups: Vec<Vec<ServerId>>,
    /// The newest backups, oldest first.
    pub backups: Vec<BackupView>,
    /// The committed writes that no backup covers. `None` if there are no such writes, or if the vault holds no backup at
    /// all.
    pub gap: Option<GapView>,
    /// The transfers between the servers and the vault.
    pub cargo: Vec<CargoView>,
    /// Clients, in order of creation.
    pub clients: Vec<ClientView>,
    /// The external store that lock holders write to, if the run uses it.
    pub store: Option<StoreView>,
    /// The six safety invariants that the page lists, each with whether it holds.
    pub lamps: Vec<InvariantView>,
    /// Which servers hold the tracked write, or else the newest one, and what became of it. `None` if there is no write yet,
    /// or if the protocol has no leader.
    pub verdict: Option<WriteVerdict>,
    /// The write whose progress the page tracks for the reader.
    pub followed: Option<FollowedView>,
    /// The writes that the lesson tracks, in the lesson's order. If the lesson tracks none and its current chapter
    /// highlights exactly two transactions, this holds the two highlighted ones.
    pub named: Vec<Option<FollowedView>>,
    /// What clients last read from the znodes of the `named` writes.
    pub reads: Vec<ReadView>,
    /// The progress of an election, discovery or synchronisation, if one is running.
    pub phase: Option<PhaseView>,
    pub caption: CaptionView,
}

impl Frame {
    /// The voters that count towards the quorum for the write in the column of `zx`.
    pub fn deciders_of(&self, zx: Zx) -> Option<&Deciders> {
        self.deciders
            .get(self.columns.shown.binary_search(&zx).ok()?)
    }

    /// Whether the transaction has its own column, or is among the older columns that are collapsed into one. The collapsed
    /// newer columns do not count.
    pub fn has(&self, zx: Zx) -> bool {
        let folded = |fold: &Fold| fold.first <= zx && zx <= fold.last;
        self.columns.shown.contains(&zx) || self.columns.fold.as_ref().is_some_and(folded)
    }
}

/// The size of the current member list, and the settings of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct EnsembleView {
    pub voters: u8,
    pub observers: u8,
    /// The number of voters that must have a write on disk to commit it. In ZAB this is a majority.
    pub majority: u8,
    /// The name of the protocol: `zab`, or one of the simplified alternatives.
    pub protocol: String,
    /// `tickTime` in milliseconds.
    pub tick_ms: u64,
    /// `initLimit` in ticks.
    pub init_limit: u32,
    /// `syncLimit` in ticks.
    pub sync_limit: u32,
    /// The name of the ZooKeeper release whose behaviour is simulated.
    pub profile: String,
    /// Whether servers fsync before they acknowledge.
    pub force_sync: bool,
    /// The names of the bug fixes (corrections) that this release has but that are switched off in this run.
    pub off: Vec<String>,
}

/// The columns of the log table, one per zxid, which are the same for all servers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Columns {
    /// Older columns that are collapsed into one.
    pub fold: Option<Fold>,
    /// The zxid of each column that is shown on its own, in ascending order.
    pub shown: Vec<Zx>,
    /// Newer columns that are collapsed, because the reader has scrolled back.
    pub later: Option<Fold>,
    /// The indexes in `shown` of the writes that are still pending: neither committed nor dropped.
    pub open: Vec<usize>,
    /// The index in `shown` of the highlighted column. It is always one of `open`.
    pub lens: Option<usize>,
    /// The indexes in `shown` of the writes that were confirmed to a client and then lost.
    pub lost: Vec<usize>,
    /// The subset of `lost` that a restore discarded on purpose.
    pub given_up: Vec<usize>,
    /// Pairs of an epoch and its leader, as reported by the running servers that are in the broadcast phase. Epochs that all
    /// servers have left are not listed.
    pub leaders: Vec<(i64, ServerId)>,
    /// An epoch that has begun and has no transaction yet.
    pub next_epoch: Option<i64>,
}

/// The voters that count towards the quorum for a write. During a reconfiguration a write needs a quorum in each of two
/// member lists. This then holds the list that is further from its quorum.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Deciders {
    pub voters: Vec<ServerId>,
    /// The number of `voters` that must have the write on disk to commit it.
    pub majority: u8,
}

/// A range of log columns that is collapsed into one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Fold {
    pub first: Zx,
    pub last: Zx,
    pub count: u64,
}

/// The range of bytes of the log file that the UI draws as a bar for each server's disk. All bars use the same range.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ByteScale {
    /// The name of the log file, if it is the same on all servers.
    pub file: Option<String>,
    /// The file offset at the left end of the bar.
    pub from: u64,
    /// The file offset at the right end of the bar. It lies beyond the end of the data, so that no bar looks full.
    pub to: u64,
}

/// One invariant and its state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InvariantView {
    /// `I1` to `I6`.
    pub id: String,
    /// The id of the checker's property that implements this invariant: a letter and a number, like `S9` (not a server name).
    pub property: String,
    /// Whether the invariant holds, or `None` if it does not apply to this run.
    pub holds: Option<bool>,
    pub meaning: Text,
    /// If the invariant is broken, what happened and the steps that prove it.
    pub broken: Option<Broken>,
}

/// How an invariant was broken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Broken {
    pub what: Text,
    /// The steps that prove the violation, in ascending order.
    pub witness: Vec<u64>,
}

/// Which servers hold the tracked write (by default the newest one), and what became of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WriteVerdict {
    pub zxid: Zx,
    /// The state of the transaction on each of its [`Deciders`], in id order.
    pub slots: Vec<Slot>,
    /// The number of voters needed for a quorum.
    pub majority: u8,
    /// The main statement about the transaction, which the UI shows in bold.
    pub fact: Text,
    pub reason: Text,
}

/// The state of a transaction on one voter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Slot {
    pub server: ServerId,
    /// The state of the transaction on this voter.
    pub state: CellState,
    /// Whether the transaction survives a power loss on this voter.
    pub durable: bool,
    /// Whether the server is down.
    pub down: bool,
}

/// Returns the voters, with those for which `counts` is true first. The UI draws them in this order in a bar that has a line
/// at the majority, so the counted voters fill the bar up to that line exactly when they form a quorum.
pub fn counted_first<T>(voters: &[T], counts: impl Fn(&T) -> bool) -> Vec<&T> {
    let (mut first, rest): (Vec<&T>, Vec<&T>) = voters.iter().partition(|it| counts(it));
    first.extend(rest);
    first
}

impl Slot {
    pub(crate) fn of(place: &WriteOnServer, world: &World) -> Self {
        Self {
            server: place.server,
            state: place.state,
            durable: place.durable,
            down: !world.host(place.server).is_up(),
        }
    }

    /// Builds a voter's slot from the transaction's cell in the UI's table of logs. If the voter has a different write under
    /// the same zxid, the slot is empty.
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

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CaptionView {
    /// The state of the ensemble, like `Election, round 2`.
    pub heading: Text,
    /// The sentences, in the order of the events that they describe.
    pub sentences: Vec<Text>,
    /// The index of the most important sentence.
    pub main: usize,
}

impl CaptionView {
    /// At most `most` sentences, always including the most important one.
    pub fn shortened(&self, most: usize) -> impl Iterator<Item = &Text> {
        let first = most.saturating_sub(usize::from(self.main >= most));
        let main = self.sentences.get(self.main).filter(|_| self.main >= most);
        self.sentences.iter().take(first).chain(main)
    }
}
