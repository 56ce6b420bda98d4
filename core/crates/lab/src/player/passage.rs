//! The stage of a run file, which shows one short passage of the run at a time.

use std::ops::Range;

use zablab_view::stage::{Overlay, Presentation};

use super::Player;
use crate::staging::Staging;

impl Player {
    /// Prepares the moves of these steps. If they `continue` those on the stage, the picture gives up no room that it has.
    pub(crate) fn stage_passage(&mut self, steps: Range<u64>, continues: bool) {
        let before = self.staging.take().filter(|_| continues);
        self.staging = Some(Staging::of_passage(&mut self.stage_input(), steps, before));
    }

    /// Shows a move of the passage, and returns the duration of its motion.
    pub(crate) fn show_passage_move(&mut self, number: usize) -> u32 {
        let presentation = Presentation {
            can_switch: true,
            ..self.presentation()
        };
        let Some(staging) = &mut self.staging else {
            return 0;
        };
        staging.begin_move(number.min(staging.move_reaching(u64::MAX)), false, false);
        staging.refresh_shots(Overlay::default(), true, &presentation);
        let (steps, shot) = (staging.position().steps, staging.shot());
        self.show(steps);
        shot.map_or(0, |it| it.motion_ms())
    }
}
