//! Plays one run of an experiment, and counts what happens after its set-up.

use std::sync::Arc;

use zablab_script::scenario::ast::Line;
use zablab_script::scenario::{Images, Options, Progress, Runner, Witness};
use zablab_sim::history::Timeline;
use zablab_sim::world::recipe::RecipeState;
use zablab_sim::world::{Client, Recipe, Step};
use zablab_store::base::{Instant, Text};
use zablab_view::experiment::{Measure, RunResult, Tally};

use super::variant::Variant;

/// A run fails when it has this many steps, with its set-up.
pub const RUN_STEPS_MAX: u64 = 100_000;

/// A runner for the lines that all runs of a value share.
pub(super) fn set_up(variant: &Variant, images: Images) -> Runner {
    let options = Options {
        steps_max: RUN_STEPS_MAX,
        ..Options::default()
    };
    let runner = Runner::new(Arc::new(variant.program_of(0)), options);
    runner.without_causes().with_images(images)
}

#[derive(Clone, Debug)]
pub(super) struct CountedRun {
    pub(super) runner: Runner,
    counter: Counter,
}

#[derive(Clone, Debug, Default)]
struct Counter {
    tally: Tally,
    next_line: usize,
    set_up_end: usize,
    watched_line: usize,
    began: Option<Instant>,
    watch_from: u64,
}

impl Witness for Counter {
    fn line(&mut self, at: Instant, _: &Line) {
        if self.next_line == self.set_up_end {
            self.began = Some(at);
        }
        self.next_line += 1;
    }

    fn step(&mut self, step: &Step, timeline: &Timeline) {
        if self.began.is_some() {
            self.tally.note(step, timeline.world());
        }
        if self.next_line <= self.watched_line {
            self.watch_from = timeline.len();
        }
    }
}

impl CountedRun {
    /// Continues a [`set_up`] that has been played.
    pub(super) fn new(set_up: &Runner, variant: &Variant, run: usize) -> Self {
        Self {
            runner: set_up.continued_as(variant.program_of(run)),
            counter: Counter {
                next_line: variant.shared_lines(),
                set_up_end: variant.set_up_end,
                watched_line: variant.watched_line(),
                ..Counter::default()
            },
        }
    }

    pub(super) fn advance(&mut self, steps: u64) -> Progress {
        self.runner.advance_with(steps, &mut self.counter)
    }

    pub(super) fn result(self, end: &Progress, measures: &[Measure]) -> RunResult {
        let (world, mut tally) = (self.runner.world(), self.counter.tally);
        let counts_losses = measures.contains(&Measure::Lost);
        if counts_losses {
            tally.note_lost(world, self.runner.timeline().monitor());
        }
        let span = self.counter.began.unwrap_or(world.now())..world.now();
        RunResult {
            values: measures.iter().map(|it| tally.value(*it, &span)).collect(),
            failure: failure(&self.runner, end, counts_losses),
            span,
            watch_from: self.counter.watch_from,
            tally: Arc::new(tally),
        }
    }
}

/// A loss breaks guarantees. If losses are counted, failing for that would leave only the zeros.
fn failure(runner: &Runner, end: &Progress, counts_losses: bool) -> Option<Text> {
    let check = runner.checks().iter().find(|it| !it.ok);
    let has_given_up = |it: &&Client| {
        it.recipe().is_some_and(|it| {
            matches!(it.recipe, Recipe::Write { .. }) && it.standing.state == RecipeState::Failed
        })
    };
    let (line, why) = match (check, end) {
        (Some(check), _) => (
            check.at.line,
            text!(
                "“{claim}” does not hold: {saw}", "“{claim}”不成立：{saw}";
                claim = check.text, saw = check.saw.clone().unwrap_or_default()
            ),
        ),
        (None, Progress::Failed(error)) => (error.at.line, error.problem.text()),
        // A writer that has given up would hide the rest of an outage.
        (None, _) if let Some(client) = runner.world().clients().iter().find(has_given_up) => {
            return Some(text!(
                "The recipe of client {name} gets an error and gives up. Does the parent of its \
                 znode exist?",
                "客户端 {name} 的 recipe 遇到错误，已经放弃。它的 znode 有父节点吗？";
                name = client.name
            ));
        }
        (None, _) if counts_losses => return None,
        (None, _) => {
            let name = runner.unforeseen().first()?.name();
            return Some(text!(
                "It breaks the guarantee {name}, which the script does not expect.",
                "它违反了保证 {name}，而脚本没有预期这一点。";
                name
            ));
        }
    };
    Some(text!(
        "Line {line} of its script: {why}.", "脚本第 {line} 行：{why}。";
        line, why = why.without_stop()))
}
