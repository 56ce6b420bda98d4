//! The pace of Play. The moves of a phase follow each other under one short sentence, and only a
//! move that needs its own sentence waits until that has been read.

use zablab_store::base::Text;
use zablab_view::episodes::Episodes;
use zablab_view::stage::PlaySummary;

use super::Staging;
use crate::playing::playback::PictureTimer;

const MOVE_MS: u32 = 1_200;
/// The least time for which a phase's sentence stays.
const SENTENCE_MS: u32 = 3_000;
/// A long animation, such as a copy of files, plays at most this much faster than for a Step.
const SPEEDUP_MAX: f32 = 2.6;

#[derive(Clone, Debug)]
pub(super) struct ShownSummary {
    summary: PlaySummary,
    sentence: Text,
    /// For how long it will have been shown when the present move ends.
    shown_ms: u32,
}

impl Staging {
    /// Goes to the move `at` on the way to the move `last`, and returns how long it takes. With
    /// `asks`, the way leads to an open question.
    pub(crate) fn play_move(
        &mut self,
        (at, last): (usize, usize),
        episodes: &Episodes,
        asks: bool,
    ) -> PictureTimer {
        let before = self.summary.take().filter(|_| self.at + 1 == at);
        let own_timer = self.begin_move(at, true);
        let summary_of = |index: usize| self.turns.summary(index, episodes, asks);
        let Some((summary, sentence)) = summary_of(at) else {
            return own_timer;
        };
        let shown_ms = before
            .filter(|it| it.summary == summary)
            .map_or(0, |it| it.shown_ms);
        let continues = |index: &usize| summary_of(*index).is_some_and(|it| it.0 == summary);
        let enough = SENTENCE_MS.div_ceil(MOVE_MS) as usize;
        let moves_left = (at..=last)
            .take(enough)
            .take_while(continues)
            .count()
            .max(1) as u32;
        let motion_ms = self.motion_ms();
        let hold_ms = SENTENCE_MS
            .saturating_sub(shown_ms)
            .div_ceil(moves_left)
            .max(MOVE_MS)
            .max((motion_ms as f32 / SPEEDUP_MAX) as u32);
        let shown_ms = shown_ms + hold_ms;
        self.summary = Some(ShownSummary {
            summary,
            sentence,
            shown_ms,
        });
        PictureTimer::fitted(motion_ms, hold_ms)
    }

    /// The sentence of the phase under which the present move plays.
    pub(crate) fn summary_line(&self) -> Option<Text> {
        Some(self.summary.as_ref()?.sentence.clone())
    }
}
