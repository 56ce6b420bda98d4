//! Plays the runs of an experiment in slices, and round by round, so that a whole curve appears
//! early.

use zablab_script::scenario::{Images, Program, Progress, Runner, print};
use zablab_view::experiment::{RUNS, Results, RunResult};
use zablab_view::stage::StageLayout;

use super::Experiment;
use super::run::{self, CountedRun};
use super::variant::Variant;

/// No new round begins after this many steps, unless the script waits within a range. Its first
/// rounds cover only the low part of that range, so their mean would be wrong.
pub const SWEEP_STEPS_MAX: u64 = 400_000;

#[derive(Clone, Debug)]
pub struct Sweep {
    experiment: Experiment,
    images: Images,
    /// For each value that has begun, the lines that its runs share. They are played only once.
    set_ups: Vec<Runner>,
    running: Option<CountedRun>,
    /// The finished runs of the present round, one for each value.
    round: Vec<RunResult>,
    steps: u64,
    results: Results,
}

/// One run of an experiment as a plain script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunScript {
    pub text: String,
    /// The index of the line from which the run is watched. It may be the number of lines.
    pub line: usize,
    pub layout: StageLayout,
}

impl Sweep {
    pub fn new(experiment: Experiment) -> Self {
        let values = Vec::from_iter(experiment.variants.iter().map(|it| it.value.clone()));
        Self {
            results: Results {
                title: experiment.title.clone(),
                key: experiment.key.clone(),
                label: experiment.label.clone(),
                own: experiment.own,
                measures: experiment.measures.clone(),
                runs: values.iter().map(|_| Vec::new()).collect(),
                values,
                is_cut_short: false,
            },
            experiment,
            images: Images::new(),
            set_ups: Vec::new(),
            running: None,
            round: Vec::new(),
            steps: 0,
        }
    }

    /// Supplies the data directories that the script loads.
    #[must_use]
    pub fn with_images(self, images: Images) -> Self {
        Self { images, ..self }
    }

    pub fn finished(experiment: Experiment) -> Self {
        let mut sweep = Self::new(experiment);
        sweep.advance(u64::MAX);
        sweep
    }

    pub fn is_busy(&self) -> bool {
        self.results.rounds() < RUNS && !self.results.is_cut_short
    }

    pub const fn results(&self) -> &Results {
        &self.results
    }

    /// How many steps have been simulated.
    pub const fn steps(&self) -> u64 {
        self.steps
    }

    /// Simulates at most this many steps, even within a run.
    pub fn advance(&mut self, steps: u64) {
        let last = self.steps.saturating_add(steps);
        while self.is_busy() && self.steps < last {
            match self.running.take() {
                Some(run) => self.continue_run(run, last - self.steps),
                None => self.begin_run(last - self.steps),
            }
        }
    }

    fn begin_run(&mut self, budget: u64) {
        let value = self.round.len();
        let variant = &self.experiment.variants[value];
        if self.set_ups.len() == value {
            self.set_ups.push(run::set_up(variant, self.images.clone()));
        }
        let set_up = &mut self.set_ups[value];
        let before = set_up.world().steps();
        let is_ready = set_up.advance_to_line(variant.shared_lines(), budget);
        self.steps += set_up.world().steps() - before;
        self.running = is_ready.then(|| CountedRun::new(set_up, variant, self.results.rounds()));
    }

    fn continue_run(&mut self, mut run: CountedRun, budget: u64) {
        let before = run.runner.world().steps();
        let progress = run.advance(budget);
        self.steps += run.runner.world().steps() - before;
        if progress == Progress::More {
            self.running = Some(run);
            return;
        }
        self.round
            .push(run.result(&progress, &self.results.measures));
        if self.round.len() < self.results.values.len() {
            return;
        }
        for (runs, run) in self.results.runs.iter_mut().zip(self.round.drain(..)) {
            runs.push(run);
        }
        let has_range = self.experiment.variants.iter().any(Variant::has_range);
        self.results.is_cut_short = self.is_busy() && self.steps >= SWEEP_STEPS_MAX && !has_range;
        if !self.is_busy() {
            self.set_ups.clear();
        }
    }

    /// The value and the run count from 0. The run need not have been played.
    pub fn script(&self, value: usize, run: usize) -> RunScript {
        let (variant, layout) = (&self.experiment.variants[value], self.experiment.layout);
        let head = format!(
            "# title: {}={}, run {} of {RUNS}\n# layout: {layout}\n",
            self.results.key,
            variant.value,
            run + 1
        );
        let printed = |program: &Program| head.clone() + &print::program(program);
        let mut program = variant.program_of(run);
        let text = printed(&program);
        program.lines.truncate(variant.watched_line());
        RunScript {
            text,
            line: printed(&program).lines().count(),
            layout,
        }
    }
}
