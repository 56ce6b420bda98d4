//! What a front end reads to show the failure map.

use std::sync::Arc;

use super::Lab;
use crate::features::map::ShownMap;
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

    /// Whether [`Lab::work`] has runs of a map left to try.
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
