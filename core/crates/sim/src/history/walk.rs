//! A resumable cursor that replays past steps one at a time.
//!
//! [`Timeline::steps`] replays a range in one call. A walk can be paused between steps, and can skip
//! ahead to a checkpoint when the steps before it are not needed.

use super::timeline::Timeline;
use crate::world::{Step, World};

/// A cursor over past steps.
#[derive(Clone, Debug)]
pub struct Walk {
    world: World,
}

impl Walk {
    /// The world before the next step.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The number of the step that the walk replays next, counted from the start of the run.
    pub fn at(&self) -> u64 {
        self.world.steps()
    }

    /// Replays the next step, or returns `None` at the end of the timeline.
    pub fn next(&mut self, timeline: &Timeline) -> Option<Step> {
        if self.at() >= timeline.len() {
            return None;
        }
        timeline.rerun(&mut self.world)
    }
}

impl Timeline {
    /// Starts a walk at the last stored world at or before `step`.
    pub fn walk(&self, step: u64) -> Walk {
        let world = self.kept_before(step).clone();
        Walk { world }
    }
}
