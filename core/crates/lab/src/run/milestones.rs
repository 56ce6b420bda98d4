//! Milestones: the notable events of a run, at which a breakpoint can stop. They are derived from the run's steps.

use zablab_sim::history::Timeline;
use zablab_sim::history::classify::{self, Milestone};
use zablab_sim::world::{Cause, Outcome, Step};
use zablab_store::base::StepLog;
use zablab_view::outcome::Service;

/// The milestones so far, each with the number of steps up to and including it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Milestones {
    found: Vec<(u64, Milestone)>,
    serves: bool,
}

impl Milestones {
    /// Records a step that `timeline` has just made.
    pub(crate) fn note(&mut self, step: &Step, timeline: &Timeline) {
        let shown = step.id.0 + 1;
        let milestones = classify::classes(step).filter_map(|class| class.milestone);
        self.found
            .extend(milestones.map(|milestone| (shown, milestone)));
        if stands_elsewhere(step) {
            let serves = matches!(
                Service::of(timeline.world()),
                Service::Led(_) | Service::SplitBrain(..)
            );
            if serves != self.serves {
                self.serves = serves;
                let milestone = if serves {
                    Milestone::QuorumBack
                } else {
                    Milestone::QuorumLost
                };
                self.found.push((shown, milestone));
            }
        }
    }

    /// The milestones of the first `steps` steps.
    #[must_use]
    pub(crate) fn before(&self, steps: u64) -> Self {
        let found = self.found.up_to(steps).to_vec();
        let mut newest = found.iter().rev().map(|(_, milestone)| *milestone);
        let quorum = newest.find(|m| matches!(m, Milestone::QuorumLost | Milestone::QuorumBack));
        Self {
            serves: quorum == Some(Milestone::QuorumBack),
            found,
        }
    }

    /// Returns the steps after `after` at which this milestone is reached.
    pub(crate) fn places(&self, milestone: Milestone, after: u64) -> impl Iterator<Item = u64> {
        let rest = self.found.beyond(after).iter();
        rest.filter(move |(_, m)| *m == milestone)
            .map(|(at, _)| *at)
    }
}

pub(super) fn stands_elsewhere(step: &Step) -> bool {
    let place = |status: &zablab_sim::protocol::zab::state::Status| {
        (status.role, status.phase, status.leader)
    };
    let moved = step.before.as_ref().map(place) != step.after.as_ref().map(place);
    let died = |o: &Outcome| matches!(o, Outcome::Died { .. });
    moved || matches!(step.cause, Cause::Command(_)) || step.outcomes.iter().any(died)
}
