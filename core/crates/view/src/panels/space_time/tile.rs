//! Builds the space-time diagram one tile at a time. A tile is a section of sixteen cells on the time axis, one cell per event.
//!
//! A `Weaver` is fed the steps one by one, except background steps such as pings. It takes the servers' new state from the world
//! after each step, and the messages from the step itself. A tile can be read before it is full, so the last one grows with the
//! run.

use litemap::LiteMap;

use super::state::{self, DiagramState, Flying, ServerLine};
use super::{
    Arrow, ArrowEnd, Band, Column, DiskSpan, DiskWork, IdleStretch, Span, TILE, Tile, Written,
    captions, place,
};
use crate::facts::members::machines;
use crate::panels::full_view::frame::{EndView, Zx};
use crate::words::describe::wire;
use crate::words::names::measured;
use zablab_sim::history::{StepIndex, classify};
use zablab_sim::world::{Actor, Cause, Message, Outcome, Step, World};
use zablab_store::base::{Instant, ServerId};
use zablab_store::model::Zxid;

/// Builds consecutive tiles (sections of the space-time diagram) from the steps of a run.
#[derive(Clone, Debug)]
pub struct Weaver {
    tile: Tile,
    state: DiagramState,
    /// For each server, where its current role and disk activity began in this tile.
    since: LiteMap<ServerId, Since>,
    era_since: u64,
}

/// The positions, in half cells, at which a server's current role, unsynced records and running snapshot began.
#[derive(Clone, Copy, Debug)]
struct Since {
    life: u64,
    written: u64,
    snapshot: u64,
}

impl Weaver {
    /// Starts the tile with the number `tile`. `world` is the state before the tile's first step.
    pub fn new(tile: u64, world: &World, index: &StepIndex) -> Self {
        Self::with(tile, DiagramState::of(world, index))
    }

    /// Starts the next tile with the current state.
    #[must_use]
    pub fn next_tile(self) -> Self {
        Self::with(self.tile.index + 1, self.state)
    }

    fn with(tile: u64, state: DiagramState) -> Self {
        let tile = Tile {
            index: tile,
            ..Tile::default()
        };
        let start = Since {
            life: tile.starts(),
            written: tile.starts(),
            snapshot: tile.starts(),
        };
        let mut since = LiteMap::new_vec();
        for id in state.servers.keys() {
            since.insert(*id, start);
        }
        Self {
            since,
            era_since: tile.starts(),
            tile,
            state,
        }
    }

    /// Adds a step to the diagram. `world` is the state after it. Do not pass background steps such as pings.
    pub fn add_step(&mut self, step: &Step, world: &World, index: &StepIndex) {
        let (Some(cell), Some(brief)) = (index.cell(step.id.0), index.get(step.id.0)) else {
            return;
        };
        let at = cell * 2 + 1;
        if brief.folded {
            self.fold(step, cell, index);
        }
        self.column(step, brief.actor, at, world);
        self.messages(step, at, world);
        for host in machines::in_service(world) {
            let now = state::server(host, world);
            self.server(host.id, now, at, step);
        }
        let era = state::era(world);
        if era != self.state.era {
            self.tile.bands.push(self.band(at));
            self.state.era = era;
            self.era_since = at;
        }
    }

    /// The section of the diagram built so far. `cells` is the length of the whole run on the time axis.
    pub fn tile(&self, cells: u64) -> Tile {
        let to = ((self.tile.index + 1) * TILE).min(cells) * 2;
        let mut tile = self.tile.clone();
        tile.bands.push(self.band(to));
        for (id, server) in &self.state.servers {
            let since = self.since[id];
            tile.spans.push(span(*id, server, since, to));
            let goes_on = Written::GoesOn;
            tile.disks.extend(written(*id, server, since, to, goes_on));
            tile.disks.extend(snapshot(*id, server, since, to));
        }
        let wire = self.state.wire.values().filter(|flying| !flying.waits);
        tile.open = wire.map(|f| arrow(f, to, ArrowEnd::Flying)).collect();
        tile
    }

    fn fold(&mut self, step: &Step, cell: u64, index: &StepIndex) {
        let last = cell
            .checked_sub(2)
            .and_then(|cell| index.step_at_cell(cell));
        let Some((last, brief)) = last.and_then(|last| Some((last, index.get(last)?))) else {
            return;
        };
        self.tile.folds.push(IdleStretch {
            at: cell * 2 - 1,
            lasts: measured(step.at.since(brief.at)),
            quiet: step.id.0 - last - 1,
        });
    }

    fn column(&mut self, step: &Step, actor: Actor, at: u64, world: &World) {
        let who = captions::who(step, actor, world);
        let mark = captions::mark(step, who.is_some());
        self.tile.columns.push(Column {
            at,
            step: step.id.0,
            at_us: step.at.0,
            who,
            mark,
            text: captions::sentence(step, world),
            label: captions::label(step, world, mark),
        });
    }

    fn messages(&mut self, step: &Step, at: u64, world: &World) {
        match &step.cause {
            Cause::Delivered(message) => self.ends(message, at, ArrowEnd::Arrived, world),
            Cause::Dropped(message) => self.ends(message, at, ArrowEnd::Dropped, world),
            _ => {}
        }
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Sent(message) if !classify::is_background_message(&message.payload) => {
                    let flying = Flying {
                        message: message.clone(),
                        leaves: at,
                        waits: world.waits_behind_tree(message),
                    };
                    self.state.wire.insert(message.id, flying);
                }
                Outcome::Lost(message) => {
                    let lost = ArrowEnd::Lost(done(message, step.at));
                    self.ends(message, at, lost, world);
                }
                _ => {}
            }
        }
    }

    fn ends(&mut self, message: &Message, at: u64, end: ArrowEnd, world: &World) {
        let Some(flying) = self.state.wire.remove(&message.id) else {
            return;
        };
        let mut arrow = arrow(&flying, at.max(flying.leaves + 1), end);
        let near = self.tile.arrows.len().saturating_sub(24);
        place::place(&mut arrow, &self.tile.arrows[near..], |end| {
            line(end, world)
        });
        self.tile.arrows.push(arrow);
    }

    fn server(&mut self, id: ServerId, now: ServerLine, at: u64, step: &Step) {
        // A spare machine has no entry until it is added, so its line in the diagram begins at that step.
        let since = self.since.entry(id).or_insert(Since {
            life: at,
            written: at,
            snapshot: at,
        });
        let Some(before) = self.state.servers.insert(id, now) else {
            return;
        };
        if before.life != now.life {
            self.tile.spans.push(span(id, &before, *since, at));
            since.life = at;
        }
        let first = |server: &ServerLine| server.written.map(|(first, _)| first);
        if first(&before) != first(&now) {
            let ends = forced(id, step).map_or(Written::Gone, |zxid| Written::Forced(zxid.into()));
            self.tile
                .disks
                .extend(written(id, &before, *since, at, ends));
            since.written = at;
        }
        if before.snapshot != now.snapshot {
            self.tile.disks.extend(snapshot(id, &before, *since, at));
            since.snapshot = at;
        }
    }

    fn band(&self, to: u64) -> Band {
        Band {
            from: self.era_since,
            to,
            era: self.state.era,
        }
    }
}

fn span(server: ServerId, what: &ServerLine, since: Since, to: u64) -> Span {
    Span {
        server,
        from: since.life,
        to,
        life: what.life,
    }
}

fn written(
    id: ServerId,
    what: &ServerLine,
    since: Since,
    to: u64,
    ends: Written,
) -> Option<DiskSpan> {
    let (first, last) = what.written?;
    Some(DiskSpan {
        server: id,
        from: since.written,
        to,
        work: DiskWork::Written {
            first: first.into(),
            last: last.into(),
            ends,
        },
    })
}

fn snapshot(id: ServerId, what: &ServerLine, since: Since, to: u64) -> Option<DiskSpan> {
    Some(DiskSpan {
        server: id,
        from: since.snapshot,
        to,
        work: DiskWork::Snapshot(what.snapshot?.into()),
    })
}

/// The last record that a server's fsync made durable in this step.
fn forced(id: ServerId, step: &Step) -> Option<Zxid> {
    match &step.cause {
        Cause::Synced { records, .. } if step.actor == Actor::Server(id) => {
            records.last().map(|record| record.zxid())
        }
        _ => None,
    }
}

fn arrow(flying: &Flying, ends: u64, end: ArrowEnd) -> Arrow {
    let message = &flying.message;
    Arrow {
        id: message.id,
        from: message.from,
        to: message.to,
        glyph: wire::glyph(&message.payload),
        zxid: wire::zxid(&message.payload).map(Zx::from),
        leaves: flying.leaves,
        ends,
        end,
        mark_at: 500,
    }
}

/// How much of its way a message had travelled at time `at`, in thousandths. It is clamped to 300–820, so that the arrow is
/// visible but clearly stops short of the receiver.
fn done(message: &Message, at: Instant) -> u32 {
    let way = message.due.since(message.sent).as_us().max(1);
    let gone = at.since(message.sent).as_us().min(way);
    u32::try_from(gone * 1_000 / way)
        .unwrap_or(1_000)
        .clamp(300, 820)
}

/// An approximate lane number, which is used only for placing symbols.
fn line(end: EndView, world: &World) -> i64 {
    match end {
        EndView::Server(id) => i64::from(id.0),
        EndView::Client(id) => {
            let client = world.clients().get(usize::from(id.0));
            let server = client
                .and_then(|c| c.first_server())
                .map_or(0, |s| i64::from(s.0));
            let servers = world.hosts().len() as i64;
            if server * 2 <= servers + 1 {
                0
            } else {
                servers + 1
            }
        }
    }
}
