//! Plays a stretch once without faults, and keeps its events and the forks from which the runs start.

use litemap::LiteMap;
use zablab_script::scenario::{Images, Progress};
use zablab_sim::check::Property;
use zablab_sim::protocol::{Config, Profile};
use zablab_sim::world::command::WriteBack;
use zablab_sim::world::{Cause, Command, Invocation, RequestOutcome};
use zablab_store::base::Duration;
use zablab_view::writes::WriteId;

use super::CELLS_MAX;
use super::event::{self, Event};
use super::fork::Fork;
use super::request::{MapError, MapRequest};
use super::rows::Roles;
use super::stretch::{Judged, Stretch};

/// A run replays at most this many steps to reach its event. A fork for every event would cost much more memory.
const FORK_DISTANCE: u64 = 32;
/// How long a write is followed after its answer, for the COMMITs and fsyncs of slower servers.
const AFTER_ANSWER: Duration = Duration::from_s(1);

#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub(super) stretch: Stretch,
    pub(super) repair_after: Duration,
    pub(super) events: Vec<Event>,
    pub(super) roles: Roles,
    pub(super) broken_anyway: Vec<Property>,
    /// The step count after the inserted `disk all settle`, if there is one.
    pub(super) settled_at: Option<u64>,
    forks: Vec<Fork>,
}

impl Plan {
    /// The run just after an event, with the script's later lines dropped.
    pub(super) fn fork_after(&self, event: usize) -> Fork {
        let steps = self.events[event].steps;
        let mut fork = self.forks[self.forks.partition_point(|it| it.steps() <= steps) - 1].clone();
        fork.advance(steps - fork.steps());
        fork.runner.interrupt();
        fork
    }

    pub(super) fn start(&self) -> &Fork {
        &self.forks[0]
    }

    pub(super) fn config(&self) -> &Config {
        self.start().world().config()
    }

    /// How long a leader and its follower wait for each other.
    pub(super) fn sync_timeout(&self) -> Duration {
        self.config().tick.times(self.config().sync_limit.into())
    }

    pub(super) const fn write(&self) -> Option<WriteId> {
        match self.stretch.subject {
            Judged::Write(id) => Some(id),
            Judged::Fact(_) => None,
        }
    }
}

#[derive(Clone, Debug)]
pub(super) struct Planner {
    fork: Fork,
    plan: Plan,
    /// How often each key has been used.
    keys: LiteMap<String, u64>,
    /// The number of requests that all clients have made.
    requests: usize,
    has_served: bool,
}

/// Releases do not sync their first snapshot, and `force-sync=no` syncs no record. Unless the disks
/// are settled, a map shows the troubles of an ensemble that is one second old.
pub(super) fn needs_settling(config: &Config) -> bool {
    config.profile != Profile::Zablab || !config.force_sync
}

/// A request that waits for its client's first session has not begun.
fn is_sent(asked: &Invocation) -> bool {
    asked.server.is_some() || asked.outcome != RequestOutcome::Pending
}

impl Planner {
    pub(super) fn new(stretch: Stretch, images: &Images, request: &MapRequest) -> Self {
        Self {
            fork: Fork::new(stretch.program.clone(), images.clone()),
            plan: Plan {
                roles: Roles::of(&stretch),
                stretch,
                repair_after: request.repair_after,
                events: Vec::new(),
                settled_at: None,
                broken_anyway: Vec::new(),
                forks: Vec::new(),
            },
            keys: LiteMap::new(),
            requests: 0,
            has_served: false,
        }
    }

    /// Plays one step, and returns whether the stretch is over.
    pub(super) fn step(&mut self, images: &Images, request: &MapRequest) -> Result<bool, MapError> {
        match self.fork.advance(1) {
            Progress::Failed(error) => return Err(MapError::Script(error)),
            Progress::More if self.is_settling_due() => {
                self.begin_again_settled(images, request);
                return Ok(false);
            }
            Progress::More if !self.is_write_over() => {
                self.note_step();
                // Counting the rows takes time, so the limit is not checked at every step.
                if self.fork.steps().is_multiple_of(256) {
                    self.check_size(request)?;
                }
                return Ok(false);
            }
            _ => {}
        }
        match self.check_size(request)? {
            0 => Err(MapError::Request(text!(
                "This part of the run has no event, or nobody whom this fault can hit. Choose a longer part or another fault.",
                "这段运行里没有事件，或没有这种故障的作用对象。请扩大范围，或换一种故障。"
            ))),
            _ => Ok(true),
        }
    }

    pub(super) fn take_plan(&mut self) -> Plan {
        self.fork.runner.close();
        Plan {
            forks: std::mem::take(&mut self.plan.forks),
            broken_anyway: self.fork.broken(),
            ..self.plan.clone()
        }
    }

    /// Whether the disks must be settled just before the last step. That must not make the subject
    /// durable, and a fact may depend on any write of a client.
    fn is_settling_due(&mut self) -> bool {
        let (fork, plan, world) = (&self.fork, &self.plan, self.fork.world());
        if plan.settled_at.is_some() || !needs_settling(world.config()) {
            return false;
        }
        if let Some(write) = plan.write() {
            return fork.writes().invocation(write).is_some_and(is_sent);
        }
        if !self.has_served {
            let mut peers = world.hosts().iter().flat_map(|host| &host.process);
            self.has_served = peers.any(|peer| peer.serves());
            return false;
        }
        let mut requests = world
            .clients()
            .iter()
            .flat_map(|client| client.history.iter());
        fork.runner.line_of_last_step() >= plan.stretch.first_line
            || requests.any(|asked| asked.request.is_write() && is_sent(asked))
    }

    fn begin_again_settled(&mut self, images: &Images, request: &MapRequest) {
        let settle = Command::WriteBack {
            server: None,
            mode: WriteBack::Now,
        };
        let (program, steps) = (self.fork.program_with_earlier(settle), self.fork.steps());
        let mut stretch = self.plan.stretch.clone();
        if self.fork.runner.line_of_last_step() < stretch.first_line {
            stretch.first_line += program.lines.len() - stretch.program.lines.len();
        }
        *self = Self::new(Stretch { program, ..stretch }, images, request);
        self.plan.settled_at = Some(steps);
    }

    /// A write is over some time after its answer, or earlier if a recipe then sends the next request.
    fn is_write_over(&mut self) -> bool {
        let world = self.fork.world();
        let requests = world.clients().iter().map(|it| it.history.len()).sum();
        let has_new_request = std::mem::replace(&mut self.requests, requests) < requests;
        let followed = self
            .plan
            .write()
            .filter(|_| self.plan.stretch.follows_write);
        match followed
            .and_then(|it| self.fork.writes().invocation(it))
            .map(|it| &it.outcome)
        {
            None | Some(RequestOutcome::Pending) => false,
            Some(
                RequestOutcome::Told { at, .. }
                | RequestOutcome::Unknown { at }
                | RequestOutcome::Expired { at },
            ) => world.now() > *at + AFTER_ANSWER || has_new_request && world.now() > *at,
        }
    }

    fn note_step(&mut self) {
        let (fork, plan) = (&self.fork, &mut self.plan);
        let asked = plan.write().map(|it| fork.writes().invocation(it));
        let has_begun = fork.runner.line_of_last_step() >= plan.stretch.first_line
            && asked.is_none_or(|it| it.is_some_and(is_sent))
            && plan.settled_at != Some(fork.steps());
        let last = fork.runner.timeline().last();
        let Some(step) = last.filter(|it| has_begun && event::counts(it)) else {
            return;
        };
        if let Cause::Command(command) = &step.cause {
            plan.roles.name_servers_of(command);
        }
        for fault in fork.world().armed_faults() {
            plan.roles.name_servers_of(&fault);
            let cancelled = &mut plan.stretch.cancelled;
            if plan.stretch.disarms && !cancelled.contains(&fault) {
                cancelled.push(fault);
            }
        }
        plan.roles
            .note(fork, asked.flatten().and_then(|asked| asked.server));
        let mut event = Event::of(step, fork.world());
        let count = self.keys.entry(event.key.clone()).or_default();
        *count += 1;
        if *count > 1 {
            event.key = format!("{}-{count}", event.key);
        }
        plan.events.push(event);
        if plan
            .forks
            .last()
            .is_none_or(|it| it.steps() + FORK_DISTANCE < fork.steps())
        {
            plan.forks.push(fork.clone());
        }
    }

    fn check_size(&self, request: &MapRequest) -> Result<usize, MapError> {
        let cells = self.plan.events.len() * self.plan.roles.rows(request.fault).len();
        match cells <= CELLS_MAX {
            true => Ok(cells),
            false => Err(MapError::Request(text!(
                "This map would have more than {max} cells. Choose a shorter part of the run with “from” and “to”.",
                "这张图会超过 {max} 格。请用起点（from）和终点（to）缩小范围。"; max = CELLS_MAX
            ))),
        }
    }
}
