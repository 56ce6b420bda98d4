//! Repeats the commands of a run in another run, and can leave some of them out.
//!
//! A recording has the instant of each command, but not the reason for it. Whoever read a znode as
//! soon as their `sync` was answered would not have waited that long without the `sync`. So a
//! command keeps its gap to the one before it, unless it was given just as an answer, a session, a
//! backup or quiet was reached. Then it waits for that again, at most two seconds longer.
//!
//! With nothing left out, a replay has the same steps as the run.

use std::sync::Arc;

use super::index::StepKind;
use super::quiet;
use super::recording::Recorded;
use super::timeline::Timeline;
use super::walk::Walk;
use crate::world::{Client, ClientState, Command, World};
use zablab_store::base::{Duration, Instant};

/// How much longer than in the run a command waits for what it has waited for there.
const PATIENCE: Duration = Duration::from_s(2);

/// The other run, in which the commands are repeated.
pub trait Replayed {
    fn world(&self) -> &World;
    /// Runs the next event if it is due by `limit`, and returns whether it was.
    fn step_until(&mut self, limit: Instant) -> bool;
    fn advance_to(&mut self, at: Instant);
    /// Performs a command of the original run, or skips it if it has become impossible.
    fn repeat(&mut self, recorded: &Recorded);
}

/// What a command may have waited for.
#[derive(Clone, Debug)]
enum Awaited {
    Answer(String),
    Session(String),
    EndOfSession(String),
    Backup(Arc<str>),
    Restore,
    Quiet,
}

#[derive(Clone, Debug)]
struct Cue {
    recorded: Recorded,
    /// How many events of the same instant lie between the previous command and this one.
    after: u64,
    /// All that was reached in the step before the command, for the first time since the previous
    /// one. The recording does not say which of these was meant.
    awaited: Vec<Awaited>,
}

/// The commands of a part of a run, each with what decides its time.
#[derive(Clone, Debug)]
pub struct Schedule {
    cues: Vec<Cue>,
    end: Instant,
}

/// Walks through a run to find out what its commands have waited for.
#[derive(Clone, Debug)]
pub struct ScheduleReader {
    schedule: Schedule,
    walk: Walk,
    from: u64,
    next: usize,
    /// What has not been reached since the previous command.
    open: Vec<Awaited>,
    /// What the last step has reached.
    reached: Vec<Awaited>,
}

/// A replay in progress. It can be continued step by step.
#[derive(Clone, Debug)]
pub struct Replay {
    schedule: Arc<Schedule>,
    /// The steps that the left-out commands had.
    omitted: Vec<u64>,
    next: usize,
    /// When the previous command was due, in the original run and in the replay.
    previous: [Instant; 2],
    /// How many events have happened since then at the instant at which the next one is due.
    events: u64,
}

impl Awaited {
    fn open_in(world: &World) -> Vec<Self> {
        let mut all = vec![Self::Quiet, Self::Restore];
        for Client { name, .. } in world.clients() {
            all.extend(
                [Self::Answer, Self::Session, Self::EndOfSession].map(|it| it(name.clone())),
            );
        }
        all.extend(world.vault().iter().map(|it| Self::Backup(it.0.clone())));
        all.retain(|it| !it.is_reached(world));
        all
    }

    /// Nobody waits for a client or a backup that a replay does not have.
    fn is_reached(&self, world: &World) -> bool {
        let state = |name: &str| Some(world.client_named(name)?.state);
        match self {
            Self::Answer(name) => world.client_named(name).is_none_or(|it| it.pending() == 0),
            Self::Session(name) => state(name) != Some(ClientState::Connecting),
            Self::EndOfSession(name) => world.client_named(name).is_none_or(|it| !it.is_active()),
            Self::Backup(name) => {
                let backup = world.vault().get(name);
                backup.is_none_or(|it| it.manifest.is_whole() || it.is_broken())
            }
            Self::Restore => world.restoring().is_none(),
            Self::Quiet => quiet::activity(world).is_none(),
        }
    }
}

impl Schedule {
    /// The commands after `from` steps and before `end`, a later state of the same run. Each keeps
    /// its instant.
    pub fn by_instants(timeline: &Timeline, from: u64, end: &World) -> Self {
        let recording = timeline.recording();
        let range = recording.commands_before(from)..recording.commands_before(end.steps());
        let cue = |recorded: &Recorded| {
            let earlier = (from..recorded.at_step).rev();
            let events = earlier
                .map_while(|step| timeline.index(step))
                .take_while(|it| it.at == recorded.at && it.kind != StepKind::Command);
            Cue {
                recorded: recorded.clone(),
                after: events.count() as u64,
                awaited: Vec::new(),
            }
        };
        Self {
            cues: recording.commands[range].iter().map(cue).collect(),
            end: end.now(),
        }
    }
}

impl ScheduleReader {
    /// Reads the same commands as [`Schedule::by_instants`].
    pub fn new(timeline: &Timeline, from: u64, end: &World) -> Self {
        let walk = timeline.walk(from);
        Self {
            schedule: Schedule::by_instants(timeline, from, end),
            open: Awaited::open_in(walk.world()),
            walk,
            from,
            next: 0,
            reached: Vec::new(),
        }
    }

    /// Reads one step of the run. Returns the schedule once the last command is reached.
    pub fn step(&mut self, timeline: &Timeline) -> Option<Schedule> {
        let Some(cue) = self.schedule.cues.get_mut(self.next) else {
            return Some(self.schedule.clone());
        };
        let is_command = self.walk.at() == cue.recorded.at_step;
        if is_command {
            if self.walk.world().now() == cue.recorded.at {
                cue.awaited = std::mem::take(&mut self.reached);
            }
            self.next += 1;
        }
        self.walk.next(timeline);
        let world = self.walk.world();
        self.reached = Vec::from_iter(self.open.extract_if(.., |it| it.is_reached(world)));
        if is_command || world.steps() == self.from {
            (self.open, self.reached) = (Awaited::open_in(world), Vec::new());
        }
        None
    }
}

impl Replay {
    /// The other run must stand where the schedule begins. `omitted` are steps of the original.
    pub const fn new(schedule: Arc<Schedule>, omitted: Vec<u64>) -> Self {
        Self {
            schedule,
            omitted,
            next: 0,
            previous: [Instant::ZERO; 2],
            events: 0,
        }
    }

    /// How many commands are done, and how many there are.
    pub fn progress(&self) -> [usize; 2] {
        [self.next, self.schedule.cues.len()]
    }

    /// Runs one event or command. Returns false at the time that corresponds to the schedule's end.
    pub fn step(&mut self, run: &mut dyn Replayed) -> bool {
        let Some(cue) = self.schedule.cues.get(self.next) else {
            let end = self.shifted(self.schedule.end);
            let goes_on = run.step_until(end);
            if !goes_on {
                run.advance_to(end);
            }
            return goes_on;
        };
        let (now, mut due) = (run.world().now(), self.shifted(cue.recorded.at));
        if cue.awaited.is_empty() {
            if due > Instant::ZERO && run.step_until(Instant(due.0 - 1)) {
                return true;
            }
            if self.events < cue.after && run.step_until(due) {
                self.events += 1;
                return true;
            }
        } else if self.awaits_omitted_request(cue)
            || cue.awaited.iter().all(|it| it.is_reached(run.world()))
        {
            due = now;
        } else {
            due += PATIENCE;
            if run.step_until(due) {
                return true;
            }
        }
        run.advance_to(due);
        if !self.omitted.contains(&cue.recorded.at_step) {
            run.repeat(&cue.recorded);
        }
        (self.previous, self.events) = ([cue.recorded.at, due], 0);
        self.next += 1;
        true
    }

    /// The time of the original run that corresponds to `now` in the replay.
    pub fn original_time(&self, now: Instant) -> Instant {
        self.previous[0] + now.since(self.previous[1])
    }

    fn shifted(&self, original: Instant) -> Instant {
        self.previous[1] + original.since(self.previous[0])
    }

    /// A request takes its wait along, also if its answer was what made the ensemble quiet.
    fn awaits_omitted_request(&self, cue: &Cue) -> bool {
        let previous = self.schedule.cues[..self.next]
            .last()
            .map(|it| &it.recorded);
        let omitted = previous.filter(|it| self.omitted.contains(&it.at_step));
        let Some(Command::Invoke { client, .. }) = omitted.map(|it| &*it.command) else {
            return false;
        };
        let mut awaited = cue.awaited.iter();
        awaited.any(|it| matches!(it, Awaited::Answer(name) if name == client))
    }
}
