//! The stage while a client keeps writing. It shows single moments of the run instead of prepared moves.

use super::Player;
use crate::staging::{StageInput, Staging};

impl Player {
    /// Whether the stage is played live. Chapters, tasks and two runs side by side need moves, even if a client keeps writing.
    pub(crate) fn is_live(&self) -> bool {
        let (branch, at) = (self.run.branch(), self.run.at());
        let last_chapter = branch.whole().timeline.recording().beats.last();
        branch.index.live.writing_since(at).is_some()
            && last_chapter.is_none_or(|it| it.at_step < at)
            && self.needs_stage()
            && !self.beside.is_shown()
            && !self.reader.is_in_task(&self.run)
    }

    /// Puts the run's position on the stage, following the picture that is there. Returns the duration of the motion.
    pub(crate) fn stage_live(&mut self, is_animated: bool) -> u32 {
        let before = self.staging().and_then(Staging::shot);
        let presentation = self.presentation();
        let mut input = StageInput {
            run: &self.run,
            reader: &self.reader,
            beside: &mut self.beside,
        };
        self.staging = Staging::live(
            &mut input,
            self.screen.logs_mut(),
            before.as_deref(),
            is_animated,
            presentation,
        );
        self.staging()
            .and_then(Staging::shot)
            .map_or(0, |it| it.motion_ms())
    }
}
