//! Reads the outcomes of one step.

use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Outcome, Step};

pub(crate) fn decisions(step: &Step) -> impl Iterator<Item = &Decision> {
    step.outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Effect(Effect::Decide(decision)) => Some(decision),
        _ => None,
    })
}
