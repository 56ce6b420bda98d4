//! An open experiment: its sweep, the run that the reader has selected, and what the page shows.

use std::sync::Arc;

use zablab_script::scenario::Images;
use zablab_store::base::Text;
use zablab_view::experiment::{Measure, PlotState, Results};
use zablab_view::stage::{StageLayout, default_storage_server};

use super::watching::{self, RunToWatch};
use crate::content::lesson::ExperimentBlock;
use crate::content::lesson::script::beat_of;
use crate::experiment::{Experiment, Sweep};
use crate::playing::consequence::Consequence;
use crate::playing::player::Player;
use crate::run::{BranchState, Slice};

/// Everything that the page shows of an experiment.
#[derive(Clone, Debug, PartialEq)]
pub struct ShownExperiment {
    /// Whether it stands in place of a chapter's stage. Otherwise it has the whole page.
    pub is_chapters: bool,
    pub script: Arc<str>,
    pub results: Results,
    pub state: PlotState,
    pub is_busy: bool,
}

impl ShownExperiment {
    /// How many of the values the reader may see. An open prediction hides the others.
    pub fn visible_values(&self) -> usize {
        match self.results.own {
            Some(own) if self.state.hides_above_own => own + 1,
            _ => self.results.values.len(),
        }
    }

    /// The selected value with its means.
    pub fn spoken(&self) -> Text {
        let (results, value) = (&self.results, self.state.value);
        let mean = |(index, measure): (usize, &Measure)| {
            let amount = measure.amount(results.mean(value, index)?);
            Some(text!("{amount} {name}", "{amount} {name}"; amount, name = measure.name()))
        };
        let means = results.measures.iter().enumerate().filter_map(mean);
        let value = Text::same(&results.values[value]);
        Text::joined(std::iter::once(value).chain(means), "; ", "；")
    }

    /// The headings, and for each visible value the mean and the range of each measure.
    pub fn table(&self) -> Vec<Vec<Text>> {
        let results = &self.results;
        let mut rows = vec![vec![results.label.clone()]];
        for measure in &results.measures {
            rows[0].push(text!("{name}, mean", "{name}（平均）"; name = measure.short_name()));
            rows[0].push(text!("range", "范围"));
        }
        for value in 0..self.visible_values() {
            let (mut head, n) = (Text::same(&results.values[value]), results.failures(value));
            if n > 0 {
                head = text!("{head} ({n} failed)", "{head}（{n} 次失败）"; head, n);
            }
            let mut row = vec![head];
            for (index, measure) in results.measures.iter().enumerate() {
                match results.mean(value, index).zip(results.range(value, index)) {
                    Some((mean, (least, most)))
                        if measure.figure(least) == measure.figure(most) =>
                    {
                        row.extend([measure.amount(mean), measure.amount(most)])
                    }
                    Some((mean, (least, most))) => row.extend([
                        measure.amount(mean),
                        text!(
                            "{least} to {most}", "{least} 至 {most}";
                            least = measure.figure(least), most = measure.amount(most)
                        ),
                    ]),
                    None => row.extend([Text::same("–"), Text::same("–")]),
                }
            }
            rows.push(row);
        }
        rows
    }

    /// What the reader must know before trusting the means. Hidden values have no part in it.
    pub fn remarks(&self) -> Text {
        let mut visible = self.results.clone();
        visible.values.truncate(self.visible_values());
        visible.runs.truncate(self.visible_values());
        Text::joined(visible.remarks(), " ", "")
    }

    /// The first sentence about the selected run, and the others. They are empty until it has run.
    pub fn sentence(&self) -> Consequence {
        let all = self.results.sentence(self.state.value, self.state.run);
        let mut all = all.into_iter();
        Consequence {
            head: all.next().unwrap_or_default(),
            text: Text::joined(all, " ", ""),
            ..Consequence::default()
        }
    }
}

/// The script that the reader's place asks for, with its block if a chapter has it.
pub(super) fn wanted(player: &Player) -> Option<(&Arc<str>, Option<&ExperimentBlock>)> {
    let (run, place) = (&player.run, player.place());
    let source = run.branch().source.as_ref();
    let source = source.filter(|_| player.mode().is_story())?;
    let Some(lesson) = run.lesson() else {
        return Some((source, None));
    };
    let chapter = place.chapters_reached().pop();
    let block = lesson.experiment_at(&chapter.filter(|_| !place.is_on_the_way)?.name)?;
    Some((&block.script, Some(block)))
}

#[derive(Clone, Debug)]
pub(super) struct OpenExperiment {
    images: Images,
    sweep: Sweep,
    /// The run that the reader has chosen. Until then, each value shows its most typical one.
    run: Option<usize>,
    pub(super) shown: Arc<ShownExperiment>,
}

impl OpenExperiment {
    pub(super) fn new(
        script: &Arc<str>,
        block: Option<&ExperimentBlock>,
        images: impl FnOnce() -> Images,
    ) -> Option<Self> {
        let experiment = match block {
            Some(block) => block.experiment()?,
            None => Experiment::read(script).ok()??,
        };
        let images = images();
        let sweep = Sweep::new(experiment).with_images(images.clone());
        let results = sweep.results().clone();
        let shown = Arc::new(ShownExperiment {
            is_chapters: block.is_some(),
            script: Arc::clone(script),
            state: PlotState {
                value: results.own.unwrap_or(0),
                run: 0,
                hides_above_own: false,
            },
            results,
            is_busy: true,
        });
        Some(Self {
            images,
            sweep,
            run: None,
            shown,
        })
    }

    /// Follows a chapter's prediction. Once that is made, the last value is selected, because the
    /// plot has asked about it.
    pub(super) fn follow(&mut self, block: &ExperimentBlock, is_asking: bool) {
        // The editor may change the translated title alone.
        if !block.title.is_empty() && block.title != self.shown.results.title {
            Arc::make_mut(&mut self.shown).results.title = block.title.clone();
        }
        let results = &self.shown.results;
        let hides = is_asking
            && results
                .own
                .is_some_and(|own| own + 1 < results.values.len());
        if self.shown.state.hides_above_own != hides {
            Arc::make_mut(&mut self.shown).state.hides_above_own = hides;
            self.choose(usize::MAX, None);
        }
    }

    /// Selects the nearest value that is visible, and the nearest run that there is.
    pub(super) fn choose(&mut self, value: usize, run: Option<usize>) {
        self.run = run.or(self.run);
        let shown = Arc::make_mut(&mut self.shown);
        shown.state.value = value.min(shown.visible_values() - 1);
        shown.state.run = match self.run {
            Some(run) => run.min(shown.results.rounds().saturating_sub(1)),
            None => shown.results.typical_run(shown.state.value),
        };
    }

    /// Whether the selected run is the one that was asked for, or the nearest that will come.
    pub(super) fn has_run(&self) -> bool {
        !self.shown.is_busy || self.run.unwrap_or(0) < self.shown.results.rounds()
    }

    /// Returns true if there is something new to show.
    pub(super) fn advance(&mut self, steps: u64) -> bool {
        self.sweep.advance(steps);
        let (results, is_busy) = (self.sweep.results(), self.sweep.is_busy());
        let is_new = !is_busy || results.rounds() > self.shown.results.rounds();
        if is_new {
            let shown = Arc::make_mut(&mut self.shown);
            shown.results.runs = results.runs.clone();
            (shown.results.is_cut_short, shown.is_busy) = (results.is_cut_short, is_busy);
            self.choose(self.shown.state.value, None);
        }
        is_new
    }

    /// Begins to play the selected run. Its beats are left out, because a lesson would take them
    /// for its own chapters.
    pub(super) fn start_run(&self) -> Slice {
        let script = self
            .sweep
            .script(self.shown.state.value, self.shown.state.run);
        let mut text = String::new();
        for line in script.text.lines() {
            text.extend([beat_of(line).map_or(line, |_| ""), "\n"]);
        }
        let mut slice = watching::start(&text, script.line, &self.images);
        // A failed run is worth watching too, and its sentence says where it stopped.
        if let Slice::More(run) = &mut slice {
            run.ends_at_failure = true;
        }
        slice
    }

    /// `played` is the result of [`Self::start_run`].
    pub(super) fn run_to_watch(&self, mut played: BranchState) -> RunToWatch {
        let PlotState { value, run, .. } = self.shown.state;
        let results = &self.shown.results;
        // A run that fails in its set-up never reaches the note.
        if played.noted_departure().is_none() {
            played.note_departure();
        }
        // An outage is best felt at the writer's own pace. Everything else needs the single moves,
        // which a run has up to its last chapter.
        if !matches!(results.measures[0], Measure::Outage | Measure::FalseAlarms) {
            played.timeline.beat("end-of-run");
        }
        let layout = match self.sweep.script(value, run).layout {
            StageLayout::Storage(None) => {
                StageLayout::Storage(Some(default_storage_server(&played.timeline)))
            }
            layout => layout,
        };
        RunToWatch {
            title: text!("a run of the experiment", "实验中的一次运行"),
            start: played.noted_departure().unwrap_or(0),
            end: played.timeline.len(),
            layout: Some(layout),
            result: self.shown.sentence(),
            played,
        }
    }
}
