//! What a plot may show of the results. All drawing reads the runs through [`Shown`], so a hidden
//! value cannot affect a scale, a legend or an attribute.

use super::{Results, RunResult};

/// What the reader has chosen, and whether a prediction is open. Both indices count from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PlotState {
    pub value: usize,
    pub run: usize,
    /// Whether the values after the script's own are hatched.
    pub hides_above_own: bool,
}

pub(super) struct Shown<'a> {
    pub(super) results: &'a Results,
    /// The runs of each value that is not hidden.
    pub(super) runs: &'a [Vec<RunResult>],
    /// The chosen value and run. A static figure has none.
    pub(super) chosen: Option<(usize, usize)>,
    /// Whether there is room for the large type.
    pub(super) is_large: bool,
}

impl<'a> Shown<'a> {
    pub(super) fn of(results: &'a Results, state: Option<PlotState>, is_large: bool) -> Self {
        let all = results.runs.len();
        let own = results
            .own
            .filter(|_| state.is_some_and(|it| it.hides_above_own));
        let count = own.map_or(all, |own| all.min(own + 1));
        Self {
            results,
            runs: &results.runs[..count],
            chosen: state.map(|it| (it.value.min(count.saturating_sub(1)), it.run)),
            is_large,
        }
    }

    pub(super) const fn hides(&self) -> bool {
        self.runs.len() < self.results.values.len()
    }

    pub(super) fn is_chosen(&self, value: usize) -> bool {
        self.chosen.is_some_and(|(chosen, _)| chosen == value)
    }

    pub(super) fn all_runs(&self) -> impl Iterator<Item = &'a RunResult> {
        self.runs.iter().flatten()
    }

    /// The run that the strip of a value shows, with its index, if it has been played yet.
    pub(super) fn run_in_strip(&self, value: usize) -> Option<(usize, &'a RunResult)> {
        let runs = self.runs.get(value)?;
        let run = self
            .chosen
            .map_or_else(|| self.results.typical_run(value), |(_, run)| run);
        Some((run, runs.get(run)?))
    }
}
