//! Replays a script under another configuration, to find the [cause](zablab_sim::check::blame) of a violated property.
//!
//! The replay executes the script's lines again, instead of repeating the commands at their recorded times. So when a bug fix is
//! reported to prevent the violation, a user who turns that fix on with `on=` in the script sees the same result.

use std::sync::Arc;

use super::{Options, Runner};
use crate::scenario::ast::Action;
use zablab_sim::check::blame::BlameTrial;

impl Runner {
    pub(super) fn find_causes_if_asked(&mut self) {
        if self.finds_causes && self.timeline.monitor().has_untested_breach() {
            self.find_causes();
        }
    }

    /// Finds by replay the cause of each violation that so far has only a suspected cause.
    pub(crate) fn find_causes(&mut self) {
        let config = Arc::clone(self.world().config());
        let (program, images) = (&self.program, &self.images);
        self.timeline.find_causes(&|trial| {
            let (config, program) = (trial.config(&config), Arc::clone(program));
            let again = Self::under(config, program, Options::default()).without_causes();
            again.with_images(images.clone()).play_trial(trial);
        });
    }

    fn play_trial(mut self, trial: &mut BlameTrial) {
        while self.end.is_none() && trial.observe(self.world(), self.timeline.monitor()) {
            let action = self
                .line()
                .filter(|_| self.wait.is_none())
                .map(|line| &line.action);
            if matches!(action, Some(Action::Perform(_)))
                && let Some(reseed) = trial.reseed()
            {
                self.timeline.perform(reseed).ok();
            }
            let is_done = match (self.wait, self.line().map(|line| &line.action)) {
                (Some(wait), _) => self.go_on(wait, &mut ()).is_ok(),
                (None, Some(Action::Perform(command))) if !trial.admits(command) => false,
                (None, _) => self.begin_line(&mut ()).is_ok(),
            };
            if !is_done {
                self.line_done();
            }
        }
        trial.observe(self.world(), self.timeline.monitor());
    }
}
