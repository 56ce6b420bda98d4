//! A script's run that can be cloned at any step and continued with other lines.

use std::sync::Arc;

use zablab_script::scenario::{Action, Images, Options, Program, Progress, Runner, Witness};
use zablab_sim::check::Property;
use zablab_sim::history::Timeline;
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Actor, Command, Outcome, Step, World};
use zablab_store::base::ServerId;
use zablab_view::LogIndex;
use zablab_view::writes::{Notes, WriteId, WriteState, Writes};

use super::event;

#[derive(Clone, Debug)]
pub(super) struct Fork {
    pub(super) runner: Runner,
    pub(super) seen: Seen,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Seen {
    notes: Notes,
    /// Each established leader, with the step count from which it leads.
    pub(super) leaders: Vec<(u64, ServerId)>,
    /// The step count after each event. They are collected only while this is `Some`.
    pub(super) events: Option<Vec<u64>>,
}

impl Witness for Seen {
    fn step(&mut self, step: &Step, timeline: &Timeline) {
        self.notes.note(step, timeline.world(), timeline.monitor());
        let establishes = |it: &Outcome| {
            matches!(
                it,
                Outcome::Effect(Effect::Decide(Decision::Established { .. }))
            )
        };
        if let Actor::Server(id) = step.actor
            && step.outcomes.iter().any(establishes)
        {
            self.leaders.push((timeline.len(), id));
        }
        if let Some(events) = &mut self.events
            && event::counts(step)
        {
            events.push(timeline.len());
        }
    }
}

impl Fork {
    pub(super) fn new(program: Program, images: Images) -> Self {
        let runner = Runner::new(Arc::new(program), Options::default());
        Self {
            runner: runner.without_causes().with_images(images),
            seen: Seen::default(),
        }
    }

    pub(super) fn world(&self) -> &World {
        self.runner.world()
    }

    pub(super) fn steps(&self) -> u64 {
        self.world().steps()
    }

    pub(super) fn advance(&mut self, steps: u64) -> Progress {
        self.runner.advance_with(steps, &mut self.seen)
    }

    /// Adds a line and runs it, at most until the run has `steps` steps. Returns false if the line is refused, and then leaves
    /// it out of the script.
    pub(super) fn play(&mut self, action: Action, steps: u64) -> bool {
        let is_done = self
            .runner
            .play_up_to(action, steps, &mut self.seen)
            .is_ok();
        if self.runner.line().is_some() {
            self.runner.interrupt();
        }
        is_done
    }

    pub(super) fn perform(&mut self, command: Command) -> bool {
        self.play(Action::Perform(Arc::new(command)), u64::MAX)
    }

    pub(super) fn writes(&self) -> Writes<'_> {
        Writes::at(
            self.world(),
            self.runner.timeline().monitor(),
            &self.seen.notes,
        )
    }

    pub(super) fn state(&self, write: WriteId) -> WriteState {
        self.writes().state(write, &mut LogIndex::default())
    }

    pub(super) fn broken(&self) -> Vec<Property> {
        let verdicts = self.runner.timeline().monitor().verdicts();
        verdicts.violations().map(|it| it.property).collect()
    }

    /// The lines so far. An `until` that ran out of time becomes a `run`, which does the same without a failed check. The
    /// program has no `expect`, so its checks are those of its `until` lines.
    pub(super) fn actions(&self) -> Vec<Action> {
        let mut checks = self.runner.checks().iter();
        let passing = |action: &Action| match action {
            Action::Until { within, .. } if checks.next().is_some_and(|it| !it.ok) => {
                Action::Run(*within)
            }
            _ => action.clone(),
        };
        self.runner.program().actions().map(passing).collect()
    }
}
