//! The step index: a sixteen-byte summary of each step. With it, the UI can show an overview of the whole run, or link an arrival
//! to its send, without replaying anything.
//!
//! The index is stored in chunks of steps, so that runs that branch from one another share the chunks of their common past.
//!
//! The index also lays out the space-time view, a diagram of the messages between servers over time. Its time axis is divided
//! into cells. A background step, such as a ping, takes no cell. Every other step is called "loud" and takes one. If a long idle
//! period precedes the step, that period is collapsed ("folded") into one extra cell. Converting between a step and its cell
//! scans one chunk.

use std::sync::Arc;

use super::classify::is_background;
use crate::world::command::{Command, Endpoint};
use crate::world::{Actor, Cause, Outcome, Step};
use zablab_store::base::{ClientId, Duration, Instant, ServerId};

/// Steps in a chunk.
const CHUNK: usize = 1024;

/// What kind of event a step is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum StepKind {
    /// The user did something.
    Command,
    Delivered,
    /// A message arrived, but its receiver was no longer listening.
    Dropped,
    /// A timer ran out.
    Timer,
    Synced,
    Boot,
    /// A link or a connection came up.
    Opened,
    /// A connection is gone.
    Closed,
    /// A disk refused a write.
    DiskFailed,
    /// An action that a client started itself.
    Client,
}

/// A summary of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepBrief {
    pub at: Instant,
    pub actor: Actor,
    pub kind: StepKind,
    /// Whether a server went down in this step.
    pub died: bool,
    /// True if a server's last committed zxid rose in this step, or a client received a reply or a notification. The zxid
    /// rises when a leader commits, and also when a learner hears of a commit.
    pub milestone: bool,
    /// If a message arrived in this step, the step that sent it.
    pub sender: Option<u64>,
    /// False for a background step, such as a ping. The space-time diagram draws only the loud steps.
    pub loud: bool,
    /// True if a long idle period precedes this step. The space-time diagram shrinks that period to one slot on its time axis.
    pub folded: bool,
}

/// One step, packed into sixteen bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct PackedStep {
    at_us: u64,
    /// The number of the step that sent the arriving message, plus one, or 0 if there is none. A run has at most a million steps,
    /// so 32 bits are enough.
    sender: u32,
    actor: u16,
    kind: StepKind,
    flags: u8,
}

const DIED: u8 = 1;
const MILESTONE: u8 = 2;
const LOUD: u8 = 4;
const FOLDED: u8 = 8;
const ACTOR_CLIENT: u16 = 1 << 14;
const ACTOR_WORLD: u16 = 1 << 15;

/// Summaries of all steps.
#[derive(Clone, Debug, Default)]
pub struct StepIndex {
    full: Vec<Arc<[PackedStep]>>,
    /// For each full chunk, the running total of cells (slots on the time axis of the space-time diagram) up to the end of
    /// that chunk.
    cells: Vec<u64>,
    open: Vec<PackedStep>,
    /// The time of the last step that was not background activity.
    loud_at: Option<Instant>,
}

impl StepIndex {
    pub fn len(&self) -> u64 {
        (self.full.len() * CHUNK + self.open.len()) as u64
    }

    /// True before the first step.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The summary of a step, or `None` beyond the end.
    pub fn get(&self, step: u64) -> Option<StepBrief> {
        self.packed(step).map(|p| p.brief())
    }

    /// The number of the first step at or after `at`, or the number of steps if all of them are earlier.
    pub fn first_at(&self, at: Instant) -> u64 {
        let (mut lo, mut hi) = (0, self.len());
        while lo < hi {
            let mid = lo + (hi - lo) / 2;
            if self.packed(mid).is_some_and(|p| p.at_us < at.0) {
                lo = mid + 1;
            } else {
                hi = mid;
            }
        }
        lo
    }

    pub(super) fn push(&mut self, step: &Step, fold: Duration) {
        let sender = match &step.cause {
            Cause::Delivered(m) | Cause::Dropped(m) => Some(m.step.0 as u32),
            _ => None,
        };
        let mut flags = 0;
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Died { .. } => flags |= DIED,
                Outcome::Told { .. } | Outcome::Notified { .. } => flags |= MILESTONE,
                Outcome::Effect(_)
                | Outcome::Sent(_)
                | Outcome::Lost(_)
                | Outcome::Refused(_)
                | Outcome::Unknown { .. }
                | Outcome::TurnedAway { .. }
                | Outcome::GaveUpSession { .. }
                | Outcome::Struck { .. }
                | Outcome::Expired { .. }
                | Outcome::Recipe { .. }
                | Outcome::Stored { .. }
                | Outcome::Vault(_) => {}
            }
        }
        if let (Some(before), Some(after)) = (&step.before, &step.after)
            && before.committed < after.committed
        {
            flags |= MILESTONE;
        }
        if !is_background(step) {
            let silent = self.loud_at.map(|last| step.at.since(last));
            flags |= LOUD | silent.map_or(0, |silent| if silent > fold { FOLDED } else { 0 });
            self.loud_at = Some(step.at);
        }
        self.open.push(PackedStep {
            at_us: step.at.0,
            sender: sender.map_or(0, |s| s + 1),
            actor: pack_actor(subject(step)),
            kind: kind_of(&step.cause),
            flags,
        });
        if self.open.len() == CHUNK {
            self.cells.push(self.cells());
            self.full.push(std::mem::take(&mut self.open).into());
            self.open.reserve_exact(CHUNK);
        }
    }

    /// A copy of the index that covers only the first `steps` steps.
    pub(super) fn before(&self, steps: u64) -> Self {
        let steps = steps as usize;
        let full = self.full[..(steps / CHUNK).min(self.full.len())].to_vec();
        let rest = steps - full.len() * CHUNK;
        let source = self.full.get(full.len()).map_or(&self.open[..], |c| &c[..]);
        let mut before = Self {
            open: source[..rest].to_vec(),
            cells: self.cells[..full.len()].to_vec(),
            full,
            loud_at: None,
        };
        let last = before.cells().checked_sub(1);
        let last = last.and_then(|cell| before.step_at(before.step_at_cell(cell)?));
        before.loud_at = last;
        before
    }

    /// The length of the space-time diagram's time axis, in cells. A cell holds one step or one collapsed idle period.
    pub fn cells(&self) -> u64 {
        self.cells.last().copied().unwrap_or(0) + count(&self.open)
    }

    /// The number of slots (cells) that the steps before `step` take on the time axis of the space-time diagram.
    pub fn cells_before(&self, step: u64) -> u64 {
        let (chunk, rest) = (step as usize / CHUNK, step as usize % CHUNK);
        if chunk > self.full.len() {
            return self.cells();
        }
        let before = chunk.checked_sub(1).map_or(0, |last| self.cells[last]);
        let steps = self.full.get(chunk).map_or(&self.open[..], |c| &c[..]);
        before + count(&steps[..rest.min(steps.len())])
    }

    /// The position of `step` on the time axis of the space-time diagram, or `None` for a background step, which is not drawn.
    pub fn cell(&self, step: u64) -> Option<u64> {
        let packed = self.packed(step).filter(|p| p.flags & LOUD != 0)?;
        Some(self.cells_before(step) + packed.cells() - 1)
    }

    /// The step at position `cell` on the time axis of the space-time diagram. For a collapsed idle period, the step that follows
    /// it.
    pub fn step_at_cell(&self, cell: u64) -> Option<u64> {
        let chunk = self.cells.partition_point(|cells| *cells <= cell);
        let mut before = chunk.checked_sub(1).map_or(0, |last| self.cells[last]);
        let steps = self.full.get(chunk).map_or(&self.open[..], |c| &c[..]);
        let inside = steps.iter().position(|packed| {
            before += packed.cells();
            before > cell
        })?;
        Some((chunk * CHUNK + inside) as u64)
    }

    fn step_at(&self, step: u64) -> Option<Instant> {
        self.packed(step).map(|packed| Instant(packed.at_us))
    }

    /// The approximate memory use of the index in bytes.
    pub fn bytes(&self) -> usize {
        let packed = self.full.len() * CHUNK + self.open.capacity();
        packed * size_of::<PackedStep>() + self.cells.len() * 8
    }

    fn packed(&self, step: u64) -> Option<&PackedStep> {
        let step = step as usize;
        match self.full.get(step / CHUNK) {
            Some(chunk) => chunk.get(step % CHUNK),
            None => self.open.get(step - self.full.len() * CHUNK),
        }
    }
}

fn count(steps: &[PackedStep]) -> u64 {
    steps.iter().map(|packed| packed.cells()).sum()
}

impl PackedStep {
    /// How many slots this step takes on the time axis of the space-time diagram: one if it is drawn, plus one if a long idle
    /// period precedes it.
    const fn cells(self) -> u64 {
        (self.flags & LOUD != 0) as u64 + (self.flags & FOLDED != 0) as u64
    }

    fn brief(self) -> StepBrief {
        StepBrief {
            at: Instant(self.at_us),
            actor: unpack_actor(self.actor),
            kind: self.kind,
            died: self.flags & DIED != 0,
            milestone: self.flags & MILESTONE != 0,
            sender: self.sender.checked_sub(1).map(u64::from),
            loud: self.flags & LOUD != 0,
            folded: self.flags & FOLDED != 0,
        }
    }
}

/// The actor that a step is attributed to. A command about one server or client is attributed to that server or client. A step that
/// copies a server's files is attributed to that server.
pub(super) fn subject(step: &Step) -> Actor {
    let Cause::Command(command) = &step.cause else {
        let copied_from = step.outcomes.iter().find_map(|o| match o {
            Outcome::Vault(event) => event.server(),
            _ => None,
        });
        return copied_from.map_or(step.actor, Actor::Server);
    };
    if let Some(server) = command.server() {
        return Actor::Server(server);
    }
    let target = match &**command {
        Command::Heal(Some((Endpoint::Server(a), _))) => Some(Actor::Server(*a)),
        Command::Heal(None) => None,
        _ => step.outcomes.iter().find_map(|o| match o {
            Outcome::Sent(m) => Some(Actor::from(m.from)),
            _ => None,
        }),
    };
    target.unwrap_or(step.actor)
}

const fn kind_of(cause: &Cause) -> StepKind {
    match cause {
        Cause::Command(_) => StepKind::Command,
        Cause::Delivered(_) => StepKind::Delivered,
        Cause::Dropped(_) => StepKind::Dropped,
        Cause::Timer(_) | Cause::Operator | Cause::Passes(_) => StepKind::Timer,
        Cause::Synced { .. } => StepKind::Synced,
        Cause::Boot => StepKind::Boot,
        Cause::LinkUp(_) | Cause::Opened(_) | Cause::ClientConnected => StepKind::Opened,
        Cause::Closed(_) | Cause::ClientDisconnected(_) => StepKind::Closed,
        Cause::DiskFailed => StepKind::DiskFailed,
        Cause::ClientTimer | Cause::ProgramWake => StepKind::Client,
    }
}

const fn pack_actor(actor: Actor) -> u16 {
    match actor {
        Actor::Server(s) => s.0 as u16,
        Actor::Client(c) => ACTOR_CLIENT | c.0,
        Actor::World => ACTOR_WORLD,
    }
}

const fn unpack_actor(packed: u16) -> Actor {
    if packed & ACTOR_WORLD != 0 {
        Actor::World
    } else if packed & ACTOR_CLIENT != 0 {
        Actor::Client(ClientId(packed & (ACTOR_CLIENT - 1)))
    } else {
        Actor::Server(ServerId(packed as u8))
    }
}
