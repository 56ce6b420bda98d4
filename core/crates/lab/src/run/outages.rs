//! The periods of a run in which no write could be committed.

use std::ops::Range;

use zablab_sim::world::{Step, World};
use zablab_store::base::StepLog;
use zablab_view::outcome::Service;

use super::milestones::stands_elsewhere;

/// Each position at which the ensemble began or ceased to take writes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outages(Vec<(u64, bool)>);

impl Outages {
    /// Records the step that has just led to `world`.
    pub(crate) fn note(&mut self, step: &Step, world: &World) {
        let took_writes = self.0.last().is_some_and(|it| it.1);
        if stands_elsewhere(step) && Service::of(world).takes_writes() != took_writes {
            self.0.push((step.id.0 + 1, !took_writes));
        }
    }

    #[must_use]
    pub(crate) fn before(&self, steps: u64) -> Self {
        Self(self.0.up_to(steps).to_vec())
    }

    /// The outages that have ended in these steps, from their first position to their last. The first election is one too.
    pub(crate) fn ended_in(&self, steps: Range<u64>) -> impl Iterator<Item = (u64, u64)> {
        let all = self.0.up_to(steps.end);
        let begins = [0].into_iter().chain(all.iter().map(|it| it.0));
        let periods = begins.zip(all);
        periods.filter_map(move |(begin, &(end, is_back))| {
            (is_back && end > steps.start).then_some((begin, end))
        })
    }
}
