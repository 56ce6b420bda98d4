//! One replay, which is watched for the fact.

use std::sync::Arc;

use zablab_sim::check::Monitor;
use zablab_sim::history::Recorded;
use zablab_sim::history::replay::{Replay, Replayed, Schedule};
use zablab_sim::protocol::Config;
use zablab_sim::world::{Command, Step, World};
use zablab_store::base::Instant;

use super::probe::{Probe, ReplayEnding};
use super::search::Variant;
use crate::facts::explainer::Explainer;
use crate::facts::writes::{Notes, Writes};

/// A run without its history.
#[derive(Clone, Debug)]
pub(super) struct State {
    pub(super) world: World,
    /// These follow the world only if the fact needs them, because they cost more than it does.
    pub(super) monitor: Monitor,
    notes: Notes,
}

/// Where replays begin, and what they repeat from there.
#[derive(Clone, Debug)]
pub(super) struct Start {
    state: State,
    pub(super) schedule: Option<Arc<Schedule>>,
}

#[derive(Clone, Debug)]
pub(super) struct TrialResult {
    /// `None` if the fact has arisen.
    pub(super) ending: Option<ReplayEnding>,
    /// The original steps of the commands that had become impossible.
    pub(super) refused: Vec<u64>,
}

#[derive(Clone, Debug)]
pub(super) struct Trial {
    replay: Replay,
    run: WatchedRun,
    /// Set once the replay has passed the moment of the question.
    end: Option<Instant>,
}

#[derive(Clone, Debug)]
struct WatchedRun {
    state: State,
    probe: Probe,
    timing: u8,
    refused: Vec<u64>,
}

impl State {
    fn new(config: Arc<Config>) -> Self {
        Self {
            monitor: Monitor::new(&config),
            world: World::new(config),
            notes: Notes::default(),
        }
    }

    pub(super) fn writes(&self) -> Writes<'_> {
        Writes::at(&self.world, &self.monitor, &self.notes)
    }
}

impl Start {
    pub(super) fn new(config: &Arc<Config>) -> Self {
        Self {
            state: State::new(Arc::clone(config)),
            schedule: None,
        }
    }

    pub(super) fn at(explainer: Explainer<'_>, steps: u64) -> Self {
        let fork = explainer.timeline.fork_at(steps);
        let state = State {
            world: fork.world().clone(),
            monitor: fork.monitor().clone(),
            notes: explainer.writes.notes().before(steps),
        };
        Self {
            state,
            schedule: None,
        }
    }

    pub(super) fn steps(&self) -> u64 {
        self.state.world.steps()
    }
}

impl Trial {
    pub(super) fn new(start: &Start, variant: Variant, replay: Replay, mut probe: Probe) -> Self {
        let state = match variant.setting {
            None => start.state.clone(),
            Some(setting) => {
                let mut config = Config::clone(start.state.world.config());
                setting.apply(&mut config);
                State::new(Arc::new(config))
            }
        };
        probe.begin(&state.world);
        let mut run = WatchedRun {
            state,
            probe,
            timing: variant.timing,
            refused: Vec::new(),
        };
        if variant.timing > 0 {
            run.reseed(run.state.world.config().seed);
        }
        Self {
            replay,
            run,
            end: None,
        }
    }

    /// Runs one event or command, and returns the result once there is one.
    pub(super) fn step(&mut self) -> Option<TrialResult> {
        let run = &mut self.run;
        match self.end {
            _ if run.probe.has_arisen() => {}
            None => {
                let world = &run.state.world;
                run.probe
                    .reach(self.replay.original_time(world.now()), world);
                if !self.replay.step(run) {
                    self.end = Some(run.state.world.now() + run.probe.tail);
                    run.probe.pass_moment(&run.state.world);
                }
                return None;
            }
            Some(end) if run.step_until(end) => return None,
            Some(_) => {}
        }
        Some(TrialResult {
            ending: run.probe.ending(&run.state),
            refused: std::mem::take(&mut run.refused),
        })
    }
}

impl WatchedRun {
    /// A run may have seeds of its own, which must not lead back to its timing.
    fn reseed(&mut self, seed: u64) {
        self.perform(&Command::Reseed(seed ^ u64::from(self.timing) << 56).into());
    }

    fn perform(&mut self, command: &Arc<Command>) -> bool {
        let step = self.state.world.perform(command);
        step.map(|it| self.observe(&it)).is_ok()
    }

    fn observe(&mut self, step: &Step) {
        let state = &mut self.state;
        if self.probe.needs_checker() {
            state.monitor.observe(step, &state.world);
            state.notes.note(step, &state.world, &state.monitor);
        }
        self.probe.pass(step, state);
    }
}

impl Replayed for WatchedRun {
    fn world(&self) -> &World {
        &self.state.world
    }

    fn step_until(&mut self, limit: Instant) -> bool {
        let step = self.state.world.step_until(limit);
        step.map(|it| self.observe(&it)).is_some()
    }

    fn advance_to(&mut self, at: Instant) {
        self.state.world.advance_to(at);
    }

    fn repeat(&mut self, recorded: &Recorded) {
        if let Command::Reseed(seed) = *recorded.command {
            self.reseed(seed);
        } else if self.perform(&recorded.command) {
            self.probe.note_command(recorded, &self.state.world);
        } else {
            self.refused.push(recorded.at_step);
        }
    }
}
