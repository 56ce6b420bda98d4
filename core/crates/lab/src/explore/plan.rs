//! Plays a stretch once without faults, and keeps its events and the forks from which the runs start.

use litemap::LiteMap;
use zablab_script::scenario::{Images, Progress};
use zablab_sim::check::Property;
use zablab_sim::protocol::Config;
use zablab_sim::world::{Cause, Invocation, RequestOutcome};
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
}

impl Planner {
    pub(super) fn new(stretch: Stretch, images: &Images, request: &MapRequest) -> Self {
        Self {
            fork: Fork::new(stretch.program.clone(), images.clone()),
            plan: Plan {
                stretch,
                repair_after: request.repair_after,
                events: Vec::new(),
                roles: Roles::default(),
                broken_anyway: Vec::new(),
                forks: Vec::new(),
            },
            keys: LiteMap::new(),
            requests: 0,
        }
    }

    /// Plays one step, and returns whether the stretch is over.
    pub(super) fn step(&mut self, request: &MapRequest) -> Result<bool, MapError> {
        match self.fork.advance(1) {
            Progress::Failed(error) => return Err(MapError::Script(error)),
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
        // A request that waits for its client's first session has not begun.
        let is_sent =
            |it: &Invocation| it.server.is_some() || it.outcome != RequestOutcome::Pending;
        let has_begun = fork.runner.line_of_last_step() >= plan.stretch.first_line
            && asked.is_none_or(|it| it.is_some_and(is_sent));
        let last = fork.runner.timeline().last();
        let Some(step) = last.filter(|it| has_begun && event::counts(it)) else {
            return;
        };
        let named = match &step.cause {
            Cause::Command(command) => command.server(),
            _ => None,
        };
        plan.roles.note(
            fork.world(),
            asked.flatten().and_then(|it| it.server),
            named,
        );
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
