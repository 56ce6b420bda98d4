//! Replays a recording under another configuration, to find the [cause](crate::check::blame) of a violated guarantee.

use super::recording::Recording;
use crate::check::Monitor;
use crate::check::blame::BlameTrial;
use crate::world::{Step, World};
use zablab_store::base::{Duration, Instant};

/// How long the replay continues after the end of the run, so that a property violation that merely comes later is still
/// detected.
const GOES_ON: Duration = Duration::from_s(10);

/// Replays a run that ended at `end`, performing each command at its recorded time. Among events at the same time, a command
/// is placed by its recorded step number, which reproduces the original order as long as the two runs match.
pub(super) fn play(recording: &Recording, end: Instant, trial: &mut BlameTrial) {
    let config = trial.config(&recording.config);
    let mut replay = TrialRun {
        monitor: Monitor::new(&config),
        world: World::new(config),
        trial,
    };
    if replay.commands(recording).is_some() && replay.up_to(end + GOES_ON, 0).is_some() {
        replay.monitor.finish(&replay.world);
        replay.trial.observe(&replay.world, &replay.monitor);
    }
}

/// A replay in progress. Its methods return `None` to stop it early, once the property under test is broken or the step
/// limit is reached.
struct TrialRun<'a> {
    world: World,
    monitor: Monitor,
    trial: &'a mut BlameTrial,
}

impl TrialRun<'_> {
    fn commands(&mut self, recording: &Recording) -> Option<()> {
        let mut added = 0;
        for recorded in &recording.commands {
            self.up_to(recorded.at, recorded.at_step + added)?;
            self.world.advance_to(recorded.at);
            if let Some(reseed) = self.trial.reseed()
                && let Ok(step) = self.world.perform(&reseed.into())
            {
                added += 1;
                self.observe(&step)?;
            }
            if self.trial.admits(&recorded.command)
                && let Ok(step) = self.world.perform(&recorded.command)
            {
                self.observe(&step)?;
            }
        }
        Some(())
    }

    /// Runs all events before `instant`, and then those at `instant` until the run has `steps` steps.
    fn up_to(&mut self, instant: Instant, steps: u64) -> Option<()> {
        loop {
            let before = u64::from(self.world.steps() >= steps);
            let limit = instant.0.checked_sub(before).map(Instant);
            match limit.and_then(|limit| self.world.step_until(limit)) {
                Some(step) => self.observe(&step)?,
                None => return Some(()),
            }
        }
    }

    fn observe(&mut self, step: &Step) -> Option<()> {
        self.monitor.observe(step, &self.world);
        self.trial.observe(&self.world, &self.monitor).then_some(())
    }
}
