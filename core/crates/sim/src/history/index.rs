//! The step index: a sixteen-byte summary of each step. With it, the UI can show an overview of the whole run, or link an arrival
//! to its send, without replaying anything.
//!
//! The index is stored in chunks of steps, so that runs that branch from one another share the chunks of their common past.

use std::sync::Arc;

use super::classify::is_background;
use crate::world::command::{Command, Endpoint};
use crate::world::{Actor, Cause, Outcome, Step};
use zablab_store::base::{ClientId, Instant, ServerId};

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
    /// False for a background step, such as a ping.
    pub loud: bool,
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
const ACTOR_CLIENT: u16 = 1 << 14;
const ACTOR_WORLD: u16 = 1 << 15;

/// Summaries of all steps.
#[derive(Clone, Debug, Default)]
pub struct StepIndex {
    full: Vec<Arc<[PackedStep]>>,
    open: Vec<PackedStep>,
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

    pub(super) fn push(&mut self, step: &Step) {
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
            flags |= LOUD;
        }
        self.open.push(PackedStep {
            at_us: step.at.0,
            sender: sender.map_or(0, |s| s + 1),
            actor: pack_actor(subject(step)),
            kind: kind_of(&step.cause),
            flags,
        });
        if self.open.len() == CHUNK {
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
        Self {
            open: source[..rest].to_vec(),
            full,
        }
    }

    /// The approximate memory use of the index in bytes.
    pub fn bytes(&self) -> usize {
        let packed = self.full.len() * CHUNK + self.open.capacity();
        packed * size_of::<PackedStep>()
    }

    fn packed(&self, step: u64) -> Option<&PackedStep> {
        let step = step as usize;
        match self.full.get(step / CHUNK) {
            Some(chunk) => chunk.get(step % CHUNK),
            None => self.open.get(step - self.full.len() * CHUNK),
        }
    }
}

impl PackedStep {
    fn brief(self) -> StepBrief {
        StepBrief {
            at: Instant(self.at_us),
            actor: unpack_actor(self.actor),
            kind: self.kind,
            died: self.flags & DIED != 0,
            milestone: self.flags & MILESTONE != 0,
            sender: self.sender.checked_sub(1).map(u64::from),
            loud: self.flags & LOUD != 0,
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
