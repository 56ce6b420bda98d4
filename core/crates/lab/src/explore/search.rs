//! Searches for a run that loses a confirmed write or breaks a guarantee: first with one fault of any kind, then with two.
//!
//! The second fault follows any event between the first fault and the end of its run. That gives far more runs than a budget
//! allows, so they are taken in an order that spreads over all of them.

use std::sync::Arc;

use zablab_store::base::Text;
use zablab_store::phrase::Wording;
use zablab_view::guarantee;

use super::explain::explain;
use super::plan::Plan;
use super::request::FaultKind;
use super::trial::{Ending, Fault, Job, Trial};
use super::view::{Outcome, SearchResult};

/// A prime above any number of runs, so that its multiples visit each remainder once.
const STRIDE: u128 = 11_400_714_819_323_198_549;

#[derive(Clone, Debug)]
pub(super) struct Search {
    plan: Arc<Plan>,
    faults: Vec<Fault>,
    budget: usize,
    pub(super) runs: usize,
    /// The moments for a second fault: the number of a run with one fault, and a step count in it.
    moments: Vec<(usize, u64)>,
    /// The shortest failing run so far, by its rank and its number.
    best: Option<(Rank, usize)>,
}

/// A lost write comes before a broken guarantee, then one fault before two, then fewer failing servers, then fewer steps.
type Rank = (bool, bool, usize, u64);

impl Search {
    pub(super) fn new(plan: Arc<Plan>, budget: usize) -> Self {
        let mut faults = Vec::new();
        for kind in FaultKind::ALL {
            faults.extend(
                plan.roles
                    .rows(kind)
                    .into_iter()
                    .map(|row| Fault { kind, row }),
            );
        }
        Self {
            plan,
            faults,
            budget,
            runs: 0,
            moments: Vec::new(),
            best: None,
        }
    }

    fn singles(&self) -> usize {
        self.faults.len() * self.plan.events.len()
    }

    fn pairs(&self) -> usize {
        self.faults.len().saturating_mul(self.moments.len())
    }

    /// The number of runs after which the search ends, as far as it is known.
    pub(super) fn planned(&self) -> usize {
        self.budget.min(match self.best {
            // Two faults cannot do better than one that loses the write.
            Some(((false, false, ..), _)) => self.singles(),
            _ if self.runs < self.singles() => self.budget,
            _ => self.singles().saturating_add(self.pairs()),
        })
    }

    fn trial(&self, run: usize) -> Trial {
        let pick = |nth: usize, of: usize| {
            let index = (nth as u128 * STRIDE % of as u128) as usize;
            (
                index / self.faults.len(),
                self.faults[index % self.faults.len()].clone(),
            )
        };
        match run.checked_sub(self.singles()) {
            None => {
                let (event, fault) = pick(run, self.singles());
                Trial {
                    event,
                    fault,
                    repeat: 0,
                    second: None,
                }
            }
            Some(nth) => {
                let (moment, fault) = pick(nth, self.pairs());
                let (first, steps) = self.moments[moment];
                Trial {
                    second: Some((steps, fault)),
                    ..self.trial(first)
                }
            }
        }
    }

    /// The next runs. Those with two faults begin only when all with one have ended.
    pub(super) fn jobs(&self, most: usize) -> Vec<Job<'_>> {
        let is_single = self.runs < self.singles();
        let end = self.planned().min(if is_single {
            self.singles()
        } else {
            usize::MAX
        });
        let lists_events = is_single && self.singles() < self.budget;
        let job = |run| Job {
            plan: &self.plan,
            trial: self.trial(run),
            lists_events,
        };
        (self.runs..end).take(most).map(job).collect()
    }

    pub(super) fn record(&mut self, ending: &Ending) {
        let (run, is_lost) = (self.runs, ending.outcome == Outcome::Lost);
        if is_lost || !ending.broken.is_empty() {
            let trial = self.trial(run);
            let second = trial.second.map_or(0, |it| it.1.row.servers().len());
            let found = (
                (
                    !is_lost,
                    run >= self.singles(),
                    trial.fault.row.servers().len() + second,
                    ending.steps,
                ),
                run,
            );
            self.best = Some(self.best.map_or(found, |it| it.min(found)));
        }
        self.moments
            .extend(ending.events.iter().map(|steps| (run, *steps)));
        self.runs += 1;
    }

    pub(super) const fn has_found(&self) -> bool {
        self.best.is_some()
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
            None => {
                text!("No failure in {runs} runs: {tried}. That is no proof.", "运行 {runs} 次，没有找到反例：已尝试{tried}。这不等于证明。"; runs, tried)
            }
        };
        let anyway = self.plan.broken_anyway.first().filter(|_| !self.has_found()).map(|it| {
            text!("“{name}” does not count, because it is broken without any added fault.", "“{name}”不计在内：不加故障，它也已被破坏。"; name = guarantee::name(*it))
        });
        SearchResult {
            runs,
            summary: Text::joined([summary].into_iter().chain(anyway), " ", ""),
            failure: self
                .best
                .map(|(_, run)| explain(&self.plan, &self.trial(run), wording)),
        }
    }
}
