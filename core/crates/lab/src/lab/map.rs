//! What a front end reads to show the failure map or an experiment.

use std::sync::Arc;

use zablab_store::base::Text;

use super::Lab;
use crate::experiment::Experiment;
use crate::features::map::{ShownExperiment, ShownMap};
use crate::playing::player::Player;
use crate::playing::reader::Activity;

impl Lab {
    /// The map that stands in place of the stage.
    pub fn map(&self) -> Option<&Arc<ShownMap>> {
        self.maps.shown()
    }

    /// The map from which the run on the stage comes.
    pub fn map_behind(&self) -> Option<&Arc<ShownMap>> {
        self.maps.behind()
    }

    /// The experiment that stands in place of the stage.
    pub fn experiment(&self) -> Option<&Arc<ShownExperiment>> {
        (self.maps.experiment()).filter(|_| !self.maps.has_run_on_stage())
    }

    /// The experiment from which the run on the stage comes.
    pub fn experiment_behind(&self) -> Option<&Arc<ShownExperiment>> {
        (self.maps.experiment()).filter(|_| self.maps.has_run_on_stage())
    }

    /// Says which run of an experiment is on the stage, until the reader changes it.
    pub fn experiment_run_name(&self) -> Option<Text> {
        let shown = self.experiment_behind()?;
        let (results, state) = (&shown.results, shown.state);
        self.maps.is_watching(&self.player).then(|| {
            text!(
                "{key}={value}, run {run}", "{key}={value}，第 {run} 次运行";
                key = results.key, value = results.values[state.value], run = state.run + 1
            )
        })
    }

    /// Whether a map or an experiment stands in place of the stage.
    pub fn replaces_stage(&self) -> bool {
        self.map().is_some() || self.experiment().is_some()
    }

    /// Whether a plain script that is an experiment has been loaded since the last call. Only the
    /// story view shows its plot.
    pub fn take_new_experiment(&mut self) -> bool {
        let source = self.player.run.branch().source.as_ref();
        std::mem::take(&mut self.has_new_run)
            && self.lesson().is_none()
            && source.is_some_and(|it| matches!(Experiment::read(it), Ok(Some(_))))
    }

    /// Whether [`Lab::work`] has runs of a map or an experiment left to try.
    pub fn is_mapping(&self) -> bool {
        self.maps.is_busy()
    }

    /// Whether the reader may open a map. Where answers count for a score, all questions must be closed first.
    pub fn offers_map(&self, is_scored: bool) -> bool {
        match self.activity() {
            Activity::Task(_) | Activity::Recording(_) => false,
            _ => !(is_scored && self.has_unanswered_question()),
        }
    }

    /// The keys of a URL fragment that name the map, its cell and its switch.
    pub fn map_fragment(&self) -> Option<String> {
        self.maps.fragment(&self.player)
    }

    /// The player that links and saved runs describe.
    pub(super) fn linked_player(&self) -> &Player {
        self.maps
            .linked_player(&self.player)
            .or_else(|| self.run_file.as_ref()?.behind())
            .unwrap_or(&self.player)
    }
}
