//! A script's run that can be cloned at any step and continued with other lines.

use std::sync::Arc;

use zablab_script::scenario::ast::Line;
use zablab_script::scenario::{Action, Images, Options, Program, Progress, Runner, Witness};
use zablab_sim::check::Property;
use zablab_sim::history::Timeline;
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Actor, Command, Outcome, Step, World};
use zablab_store::base::{Instant, ServerId};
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
    /// When the present line began, and how many steps it has made.
    line_began: Instant,
    line_steps: u64,
}

impl Witness for Seen {
    fn line(&mut self, at: Instant, _: &Line) {
        (self.line_began, self.line_steps) = (at, 0);
    }

    fn step(&mut self, step: &Step, timeline: &Timeline) {
        self.line_steps += 1;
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

    /// The program with a command just before the last step. If that step was in the middle of a
    /// wait, the wait is split around the command.
    pub(super) fn program_with_earlier(&self, command: Command) -> Program {
        let (mut program, index) = (
            self.runner.program().clone(),
            self.runner.line_of_last_step(),
        );
        let Line {
            at,
            action: mut rest,
        } = program.lines[index].clone();
        let (done, waited) = (
            self.seen.line_steps - 1,
            self.world().now().since(self.seen.line_began),
        );
        if let Action::RunBetween(range) = rest {
            rest = Action::Run(range.middle());
        }
        let first_part = match (&mut rest, self.runner.wait_so_far()) {
            _ if done == 0 => None,
            (Action::Step(steps), _) => {
                *steps -= done;
                Some(Action::Step(done))
            }
            (rest, Some(Action::At { instant, after })) => {
                if let Action::Run(time) | Action::Until { within: time, .. } = rest {
                    *time = *time - waited;
                }
                Some(Action::At {
                    instant,
                    after: after.map(|events| events - 1),
                })
            }
            _ => None,
        };
        let actions = first_part
            .into_iter()
            .chain([Action::Perform(Arc::new(command)), rest]);
        program
            .lines
            .splice(index..=index, actions.map(|action| Line { at, action }));
        program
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
