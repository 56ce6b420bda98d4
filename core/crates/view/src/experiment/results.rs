//! The runs of an experiment, and their means.

use std::ops::Range;
use std::sync::Arc;

use crate::Text;
use crate::stage::StageLayout;
use crate::telling::live::{Measure, Tally};
use zablab_store::base::Instant;

/// How many runs each value gets.
pub const RUNS: usize = 11;

/// Values, runs and measures are named by their indices.
#[derive(Clone, Debug, PartialEq)]
pub struct Results {
    pub title: Text,
    /// The setting or option that varies.
    pub key: String,
    /// What the key means, for the axis.
    pub label: Text,
    /// As they were written.
    pub values: Vec<String>,
    /// The value that the script itself has.
    pub own: Option<usize>,
    pub measures: Vec<Measure>,
    /// The runs of each value. They are added in rounds, so all values have equally many.
    pub runs: Vec<Vec<RunResult>>,
    /// Whether the remaining rounds were given up as too much work.
    pub is_cut_short: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RunResult {
    /// For each measure, its value unless there was nothing to measure.
    pub values: Vec<Option<f64>>,
    /// Why the run is left out of the means.
    pub failure: Option<Text>,
    /// From the end of the set-up to the end of the run.
    pub span: Range<Instant>,
    /// The number of steps before the first fault, or else up to the end of the set-up.
    pub watch_from: u64,
    pub tally: Arc<Tally>,
}

impl Measure {
    /// The view in which a run shows what is counted.
    pub const fn layout(self) -> StageLayout {
        match self {
            Self::Fsyncs | Self::Outage | Self::FalseAlarms => StageLayout::Servers,
            Self::Latency | Self::Messages => StageLayout::Messages,
            Self::Replayed | Self::Snapshots | Self::Lost => StageLayout::Storage(None),
        }
    }
}

impl Results {
    /// How many runs each value has so far.
    pub fn rounds(&self) -> usize {
        self.runs.first().map_or(0, Vec::len)
    }

    pub fn planned_runs(&self) -> usize {
        self.values.len()
            * if self.is_cut_short {
                self.rounds()
            } else {
                RUNS
            }
    }

    /// How many runs of a value have failed.
    pub fn failures(&self, value: usize) -> usize {
        let runs = self.runs[value].iter();
        runs.filter(|it| it.failure.is_some()).count()
    }

    fn counted(&self, value: usize, measure: usize) -> impl Iterator<Item = f64> + Clone {
        let passed = self.runs[value].iter().filter(|it| it.failure.is_none());
        passed.filter_map(move |it| it.values[measure])
    }

    /// The mean of the runs that have not failed.
    pub fn mean(&self, value: usize, measure: usize) -> Option<f64> {
        let counted = self.counted(value, measure);
        let runs = counted.clone().count();
        (runs > 0).then(|| counted.sum::<f64>() / runs as f64)
    }

    /// The least and the greatest among the runs that have not failed.
    pub fn range(&self, value: usize, measure: usize) -> Option<(f64, f64)> {
        let counted = self.counted(value, measure).map(|it| (it, it));
        counted.reduce(|(least, greatest), (it, _)| (least.min(it), greatest.max(it)))
    }

    /// The run nearest the means. Each distance counts as a share of its measure's range.
    pub fn typical_run(&self, value: usize) -> usize {
        let mut nearest = (f64::INFINITY, 0);
        for (index, run) in self.runs[value].iter().enumerate() {
            let share = |measure: usize| {
                let (least, greatest) = self.range(value, measure).filter(|it| it.0 < it.1)?;
                let mean = self.mean(value, measure)?;
                Some(run.values[measure].map_or(1.0, |it| (it - mean).abs() / (greatest - least)))
            };
            let distance: f64 = (0..self.measures.len()).filter_map(share).sum();
            if run.failure.is_none() && distance < nearest.0 {
                nearest = (distance, index);
            }
        }
        nearest.1
    }

    /// Why a run has failed, or else one sentence for each measure.
    pub fn sentence(&self, value: usize, run: usize) -> Vec<Text> {
        let Some(run) = self.runs[value].get(run) else {
            return Vec::new();
        };
        if let Some(why) = &run.failure {
            return vec![text!("This run fails.", "这次运行失败了。"), why.clone()];
        }
        let measures = self.measures.iter();
        let mut all = Vec::from_iter(measures.map(|it| run.tally.sentence(*it, &run.span)));
        all.dedup();
        all
    }

    /// What a reader must know before trusting the means.
    pub fn remarks(&self) -> Vec<Text> {
        let (mut remarks, rounds) = (Vec::new(), self.rounds());
        if self.is_cut_short {
            remarks.push(text!(
                "The experiment was cut short after {rounds} of {all} runs per value. Shorten the \
                 script, or use fewer values.",
                "计算量超过上限，每个取值只运行了 {rounds}/{all} 次。请缩短脚本，或减少取值。";
                rounds, all = RUNS
            ));
        }
        let values = 0..self.values.len();
        let failed: usize = values.clone().map(|it| self.failures(it)).sum();
        if failed > 0 {
            remarks.push(text!(
                "The means leave out the runs that failed: {failed} of {all}.",
                "{all} 次运行中有 {failed} 次失败，没有计入平均值。";
                failed, all = rounds * values.len()
            ));
        }
        let is_unfinished =
            |it: &RunResult| it.failure.is_none() && it.tally.is_outage_unfinished(&it.span);
        let mut runs = self.runs.iter().flatten();
        if self.measures.contains(&Measure::Outage) && runs.any(is_unfinished) {
            remarks.push(text!(
                "Some outages last longer than shown, because the writer stops first. Let it run \
                 longer.",
                "有些中断还没结束，写入就停了，实际时长比图上的长。请让它多运行一段时间。"
            ));
        }
        for (index, measure) in self.measures.iter().enumerate() {
            let mut runs = self.runs.iter().flatten();
            let why = measure.why_none();
            if runs.any(|it| it.failure.is_none() && it.values[index].is_none()) {
                remarks.push(text!(
                    "Runs with nothing to measure are left out. {why}",
                    "无从统计的运行没有计入。{why}";
                    why
                ));
            }
        }
        remarks.dedup();
        remarks
    }
}
