//! Searches for a run that loses a confirmed write, makes the fact fail or breaks a guarantee:
//! first with one fault, then with two. A small budget goes to the cells of the map first.
//!
//! The second fault follows any event between the first fault and the end of its run. That gives far more runs than a budget
//! allows, so they are taken in an order that spreads over all of them.

use std::sync::Arc;

use zablab_sim::check::Property;
use zablab_store::base::Text;
use zablab_store::phrase::Wording;
use zablab_view::guarantee;

use super::explain::explain;
use super::grid::Grid;
use super::plan::Plan;
use super::request::FaultKind;
use super::table::departures;
use super::trial::{Fault, MapJob, MapTrial, TrialEnding};
use super::view::{Outcome, SearchResult};

/// A prime above any number of runs, so that its multiples visit each remainder once.
const STRIDE: u128 = 11_400_714_819_323_198_549;

#[derive(Clone, Debug)]
pub(super) struct Search {
    plan: Arc<Plan>,
    /// The first `rows` of them are those of the map.
    faults: Vec<Fault>,
    rows: usize,
    budget: usize,
    pub(super) runs: usize,
    /// The moments for a second fault: the number of a run with one fault, and a step count in it.
    moments: Vec<(usize, u64)>,
    best: Option<(Rank, MapTrial)>,
    pub(super) broke_a_guarantee: bool,
    first_broken: Option<Property>,
    /// The number of runs whose fact would have failed without their fault too.
    failed_anyway: usize,
}

/// The failure with the lowest rank is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// The write or the fact is unharmed, and only another guarantee is broken.
    spares_subject: bool,
    has_two_faults: bool,
    servers: usize,
    steps: u64,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct SearchRequest {
    pub(super) budget: usize,
    /// Whether it also tries the kinds of fault that the map does not show.
    pub(super) any_fault: bool,
}

impl Search {
    pub(super) fn new(grid: &Grid, request: SearchRequest) -> Self {
        let others = FaultKind::ALL
            .into_iter()
            .filter(|kind| request.any_fault && *kind != grid.fault);
        let of_kind = |kind| {
            grid.plan
                .roles
                .rows(kind)
                .into_iter()
                .map(move |row| Fault { kind, row })
        };
        let mut search = Self {
            plan: Arc::clone(&grid.plan),
            faults: [grid.fault]
                .into_iter()
                .chain(others)
                .flat_map(of_kind)
                .collect(),
            rows: grid.rows.len(),
            budget: request.budget,
            runs: 0,
            moments: Vec::new(),
            best: None,
            broke_a_guarantee: false,
            first_broken: None,
            failed_anyway: 0,
        };
        // The map may already show a failure that lies beyond the budget, or needs another seed.
        for (index, ending) in grid.endings.iter().enumerate() {
            search.consider(grid.trial(index), ending);
        }
        search
    }

    fn cells(&self) -> usize {
        self.rows * self.plan.events.len()
    }

    fn singles(&self) -> usize {
        self.faults.len() * self.plan.events.len()
    }

    fn pairs(&self) -> usize {
        self.faults.len().saturating_mul(self.moments.len())
    }

    /// The number of runs after which the search ends, as far as it is known.
    pub(super) fn planned(&self) -> usize {
        self.budget.min(match &self.best {
            // Two faults cannot do better than one that defeats the subject.
            Some((rank, _)) if !rank.spares_subject && !rank.has_two_faults => self.singles(),
            _ if self.runs < self.singles() => self.budget,
            _ => self.singles().saturating_add(self.pairs()),
        })
    }

    fn trial(&self, run: usize) -> MapTrial {
        let pick = |nth: usize, moments: usize, faults: &[Fault]| {
            let (count, all) = (faults.len() as u128, faults.len() as u128 * moments as u128);
            let index = nth as u128 * STRIDE % all;
            (
                (index / count) as usize,
                faults[(index % count) as usize].clone(),
            )
        };
        match run.checked_sub(self.singles()) {
            None => {
                let ((of_map, others), events) =
                    (self.faults.split_at(self.rows), self.plan.events.len());
                let (event, fault) = match run.checked_sub(self.cells()) {
                    _ if self.singles() <= self.budget => pick(run, events, &self.faults),
                    None => pick(run, events, of_map),
                    Some(nth) => pick(nth, events, others),
                };
                MapTrial {
                    event,
                    fault,
                    repeat: 0,
                    second: None,
                }
            }
            Some(nth) => {
                let (moment, fault) = pick(nth, self.moments.len(), &self.faults);
                let (first, steps) = self.moments[moment];
                MapTrial {
                    second: Some((steps, fault)),
                    ..self.trial(first)
                }
            }
        }
    }

    /// The next runs. Those with two faults begin only when all with one have ended.
    pub(super) fn jobs(&self, most: usize) -> Vec<MapJob<'_>> {
        let is_single = self.runs < self.singles();
        let end = self.planned().min(if is_single {
            self.singles()
        } else {
            usize::MAX
        });
        let lists_events = is_single && self.singles() < self.budget;
        let job = |run| MapJob {
            plan: &self.plan,
            trial: self.trial(run),
            lists_events,
        };
        (self.runs..end).take(most).map(job).collect()
    }

    pub(super) fn record(&mut self, ending: &TrialEnding) {
        let run = self.runs;
        self.consider(self.trial(run), ending);
        self.failed_anyway += usize::from(ending.outcome == Outcome::FailsAnyway);
        self.moments
            .extend(ending.events.iter().map(|steps| (run, *steps)));
        self.runs += 1;
    }

    fn consider(&mut self, trial: MapTrial, ending: &TrialEnding) {
        self.broke_a_guarantee |= ending.breaks_a_guarantee();
        self.first_broken = self.first_broken.or(ending.broken.first().copied());
        let second = trial
            .second
            .as_ref()
            .map(|(_, fault)| fault.row.servers().len());
        let rank = Rank {
            spares_subject: !matches!(ending.outcome, Outcome::Lost | Outcome::Fails),
            has_two_faults: second.is_some(),
            servers: trial.fault.row.servers().len() + second.unwrap_or(0),
            steps: ending.steps,
        };
        let is_failure =
            !rank.spares_subject || ending.outcome == Outcome::Split || !ending.broken.is_empty();
        if is_failure && self.best.as_ref().is_none_or(|(best, _)| rank < *best) {
            self.best = Some((rank, trial));
        }
    }

    pub(super) fn result(&self, wording: &Wording<'_>) -> SearchResult {
        let (runs, singles) = (self.runs, self.singles());
        let tried = match runs.checked_sub(singles) {
            None => {
                text!("{runs} of the {singles} runs with one fault", "单个故障的 {singles} 种情形中的 {runs} 种"; runs, singles)
            }
            Some(0) => {
                text!("all {singles} runs with one fault", "单个故障的全部 {singles} 种情形"; singles)
            }
            Some(n) => {
                text!("all {singles} runs with one fault and {n} of the {pairs} with two", "单个故障的全部 {singles} 种情形，以及两个故障的 {pairs} 种情形中的 {n} 种"; singles, n, pairs = self.pairs())
            }
        };
        let summary = match self.best {
            Some(_) => {
                text!("This is the shortest failure in {tried}.", "已尝试{tried}，这是其中最短的反例。"; tried)
            }
            None if runs < self.cells() => {
                text!("The budget ended after {tried}, before every cell of the map was tried. So far, no fault has caused a failure.", "已达到搜索上限：只试了{tried}，还没试遍图中的每一格。到目前为止，没有故障导致失败。"; tried)
            }
            None if self.failed_anyway > 0 || !self.plan.broken_anyway.is_empty() => {
                text!("No added fault causes a further failure in {tried}. That is no proof.", "已尝试{tried}，注入的故障没有导致新的失败。这不等于证明。"; tried)
            }
            None => {
                text!("No failure in {runs} runs: {tried}. That is no proof.", "运行 {runs} 次，没有找到反例：已尝试{tried}。这不等于证明。"; runs, tried)
            }
        };
        let failure = self
            .best
            .as_ref()
            .map(|(_, trial)| explain(&self.plan, trial, wording));
        let outcome = failure.as_ref().map(|run| run.outcome);
        let fact = (self.failed_anyway > 0 && outcome.is_none()).then(|| {
            text!("In {n} of them, the fact fails even without the fault.", "其中 {n} 种情形下，即使没有故障，条件也不成立。"; n = self.failed_anyway)
        });
        // Unless the write is lost, the run that is shown need not be the reason for the exit code.
        let guarantee = match (outcome, self.plan.broken_anyway.first(), self.first_broken) {
            (Some(Outcome::Lost), ..) => None,
            (_, Some(broken), _) => Some(
                text!("“{name}” is broken without any added fault.", "不加故障，“{name}”也已被破坏。"; name = guarantee::name(*broken)),
            ),
            (Some(Outcome::Fails), _, Some(broken)) => Some(
                text!("At least one run breaks “{name}”.", "至少有一次运行破坏了“{name}”。"; name = guarantee::name(broken)),
            ),
            _ => None,
        };
        let notes = [Some(summary), fact, guarantee]
            .into_iter()
            .chain(departures(&self.plan));
        let sentences = notes.flatten();
        SearchResult {
            runs,
            summary: Text::joined(sentences, " ", ""),
            failure,
        }
    }
}
