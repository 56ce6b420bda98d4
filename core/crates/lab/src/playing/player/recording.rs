//! The stage of a run file, which shows one short passage of the run at a time.

use std::ops::Range;

use zablab_store::base::Text;
use zablab_view::stage::Overlay;

use super::{Passages, Player};
use crate::base::unit::Direction;
use crate::playing::staging::Staging;

#[derive(Clone, Debug, Default)]
pub(crate) struct Recording {
    pub(crate) passages: Passages,
    /// The number of the passage on the stage.
    pub(crate) shown: usize,
    /// Whether the file is that of an ensemble that still runs.
    pub(crate) is_live: bool,
    /// Whether a part of the file has arrived and is not replayed yet.
    pub(crate) is_replaying: bool,
    /// Whether the stage keeps up with the ensemble. This stays set while a menu holds the picture.
    pub(crate) is_following: bool,
    /// Whether moves were left out before the passage on the stage.
    pub(crate) has_skipped: bool,
    pub(crate) hurried_us: u64,
    pub(crate) catching_up_us: u64,
    pub(crate) sentence: Text,
}

impl Recording {
    pub(crate) const fn is_behind(&self) -> bool {
        self.shown < self.passages.newest()
    }

    pub(crate) const fn hurries(&self) -> bool {
        self.is_following && self.is_behind()
    }
}

impl Player {
    /// A fault happens now, so it is not offered on a picture of the past.
    pub(crate) fn takes_live_faults(&self) -> bool {
        self.recording
            .as_ref()
            .is_some_and(|file| file.is_live && file.is_following)
    }

    /// Whether a recording has another move in this direction.
    pub(crate) fn has_recorded_move(&self, direction: Direction) -> bool {
        let shown = self.recording.as_ref().zip(self.staging());
        shown.is_some_and(|(file, staging)| match direction {
            Direction::Back => file.shown > 0 || staging.index() > 1,
            Direction::Forward => file.is_behind() || staging.next_move().is_some(),
        })
    }

    /// Prepares the moves of these steps. If they `continue` those on the stage, the picture gives up no room that it has.
    pub(crate) fn stage_passage(&mut self, steps: Range<u64>, continues: bool) {
        let before = self.staging.take().filter(|_| continues);
        self.staging = Some(Staging::of_passage(&mut self.stage_input(), steps, before));
    }

    /// Shows a move of the passage, and returns the duration of its motion.
    pub(crate) fn show_passage_move(&mut self, number: usize) -> u32 {
        let presentation = self.presentation();
        let named = self.named_by_answer();
        let Some(staging) = &mut self.staging else {
            return 0;
        };
        staging.begin_move(number.min(staging.move_reaching(u64::MAX)), false);
        staging.refresh_shots(Overlay::default(), true, (&presentation, named));
        let (steps, shot) = (staging.position().steps, staging.shot());
        self.show(steps);
        shot.map_or(0, |it| it.motion_ms())
    }
}
