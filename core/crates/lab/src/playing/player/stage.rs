//! Keeps the stage consistent with the position in the run and with the reader's answers.

use zablab_store::base::{ServerId, Text};
use zablab_view::guarantee;
use zablab_view::moves::MovePosition;
use zablab_view::stage::Overlay;

use super::{Pace, Player};
use crate::playing::playback::PictureTimer;
use crate::playing::reader::{Activity, Given, Mode, ReaderPlace, ReaderPosition};
use crate::playing::staging::{Seen, StageInput, Staging};

impl Player {
    /// The state of the stage, or `None` in a view without one.
    pub(crate) const fn staging(&self) -> Option<&Staging> {
        self.staging.as_ref()
    }

    pub(crate) const fn staging_mut(&mut self) -> Option<&mut Staging> {
        self.staging.as_mut()
    }

    /// The state of the stage, or `None` if it is out of date because the run has jumped to another step.
    pub(crate) fn current_staging(&self) -> Option<&Staging> {
        self.staging().filter(|it| !it.is_stale())
    }

    pub(crate) fn set_resting(&mut self, rests: bool) {
        if let Some(staging) = &mut self.staging {
            staging.set_resting(rests);
        }
    }

    pub(crate) fn forget_stage(&mut self) {
        self.staging = None;
        self.clock.stop();
    }

    /// Sets whether the stage is shown in all views, and not only in the story view. Returns true if that changes what is shown.
    pub(crate) fn want_stage(&mut self, wanted: bool) -> bool {
        std::mem::replace(&mut self.wants_stage, wanted) != wanted && !self.mode().is_story()
    }

    /// The current position: the step, and how many parts of the next step's animation have been shown.
    pub(crate) fn position(&self) -> MovePosition {
        self.current_staging()
            .map_or(MovePosition::after(self.run.at()), Staging::position)
    }

    pub(crate) fn here(&self) -> ReaderPosition {
        ReaderPosition {
            position: self.position(),
            chapters_turned: self.reader.progress().chapters_turned,
        }
    }

    pub(crate) fn mode(&self) -> Mode<'_> {
        Mode::of(self.place(), self.wants_stage)
    }

    pub(crate) fn activity(&self) -> Activity {
        self.reader.activity(&self.run)
    }

    /// The step at which the current sequence of animations will end. It is also set while playback is paused.
    pub(crate) fn end_of_way(&self) -> Option<u64> {
        Some(self.staging()?.end_of(self.clock.last_move()?))
    }

    pub(crate) fn move_line(&self) -> Option<Text> {
        self.staging()?.line()
    }

    /// The sentence below the stage: that of the phase while it plays, and otherwise the move's.
    pub(crate) fn caption_line(&self) -> Option<Text> {
        let summary = self.staging()?.summary_line();
        summary
            .filter(|_| self.clock.plays_on())
            .or_else(|| self.move_line())
    }

    /// Goes to a move, alone or on the way to the move `last`, and returns how long it takes.
    pub(crate) fn begin_move(
        &mut self,
        at: usize,
        watch: bool,
        last: Option<usize>,
    ) -> Option<PictureTimer> {
        let Some(last) = last.filter(|_| watch) else {
            return Some(self.staging.as_mut()?.begin_move(at, watch));
        };
        let end = self.staging()?.end_of(last);
        let mut chapters = self.run.branch().timeline.recording().beats.iter();
        let next = chapters.find(|it| self.run.shown() == 0 && it.at_step >= end);
        let asks = next.is_some_and(|it| self.reader.open_question(&it.name).is_some());
        let episodes = self.run.branch().whole().index.notes.episodes();
        Some(self.staging.as_mut()?.play_move((at, last), episodes, asks))
    }

    pub(crate) fn place(&self) -> ReaderPlace<'_> {
        ReaderPlace {
            run: &self.run,
            reader: &self.reader,
            // A chapter's text waits until the caption of the last move before it has been read.
            is_on_the_way: self.clock.last_move().is_some()
                || self.current_staging().is_some_and(|it| !it.is_at_stop()),
        }
    }

    pub(crate) fn seen(&self) -> Seen {
        let staging = self.current_staging();
        match staging.filter(|it| it.position().steps == self.run.at()) {
            Some(staging) => staging.seen(),
            None => Seen {
                steps: self.run.at(),
                ..Seen::default()
            },
        }
    }

    /// Shows a position on the stage, without animating the way there. Does nothing if the view has no such picture.
    pub(crate) fn stage_at(&mut self, position: MovePosition) {
        if self.pace() == Pace::Writing && position.steps == self.run.at() {
            self.forget_stage();
            self.stage_moment(false);
        } else if self.mode().has_stage() {
            self.clock.stop();
            let old = self.staging.take();
            self.staging = Some(Staging::at(&mut self.stage_input(), old, position));
        }
    }

    /// Builds the moves around a step, from which the caller picks one to show.
    pub(crate) fn stage_near(&mut self, steps: u64) {
        self.clock.stop();
        let old = self.staging.take();
        self.staging = Some(Staging::near(&mut self.stage_input(), old, steps));
    }

    pub(crate) fn stage_with_stops(&mut self, position: MovePosition, stops: Vec<u64>) {
        self.clock.stop();
        self.staging = Some(Staging::with_stops(
            &mut self.stage_input(),
            position,
            stops,
        ));
    }

    /// Prepares the moves from a position to step `end`. Returns the indices of the first and the last move, or `None` if there
    /// are none.
    pub(crate) fn stage_way(&mut self, from: MovePosition, end: u64) -> Option<(usize, usize)> {
        self.stage_at(from);
        let mut staging = self.staging.take()?;
        let way = staging.prepare_way(&mut self.stage_input(), end);
        self.staging = Some(staging);
        way
    }

    pub(super) fn stage_input(&mut self) -> StageInput<'_> {
        StageInput {
            run: &self.run,
            reader: &self.reader,
            beside: &mut self.beside,
        }
    }

    /// Brings the stage up to date with the run's position. It must be called after anything that may have changed either of
    /// them.
    pub(crate) fn update_stage(&mut self) {
        if !self.mode().has_stage() {
            return;
        }
        if !self
            .staging()
            .is_some_and(|it| it.is_current(&self.run, &self.reader, &self.beside))
        {
            let position = Some(self.position()).filter(|it| it.steps == self.run.at());
            self.stage_at(position.unwrap_or(MovePosition::after(self.run.at())));
        }
        let overlay = Overlay {
            is_safe_again: self.is_safe_again(),
            ..self.overlay()
        };
        let (is_interactive, presentation) = (self.mode().expects_action(), self.presentation());
        let named = self.named_by_answer();
        if let Some(staging) = &mut self.staging {
            staging.refresh_shots(overlay, is_interactive, (&presentation, named));
        }
    }

    fn is_safe_again(&mut self) -> bool {
        let verdicts = self.run.branch().whole().timeline.monitor().verdicts();
        verdicts.violations().next().is_some()
            && guarantee::is_safe_again(&self.screen.invariants(&self.run), || {
                self.screen.ledger(&self.run)
            })
    }

    fn overlay(&self) -> Overlay {
        let (run, reader, at) = (&self.run, &self.reader, self.position());
        let chapters = run.branch().timeline.recording().beats.iter();
        let mut ahead =
            chapters.filter(|it| run.shown() == 0 && MovePosition::after(it.at_step) >= at);
        // An unanswered question at the next chapter already counts as open here, so that the animations which lead up to it
        // do not reveal the answer.
        let open = ahead.next().and_then(|it| reader.open_question(&it.name));
        let explained = self
            .place()
            .question()
            .filter(|it| matches!(reader.given(it), Some(Given::Answer(_))));
        let bracket = explained.filter(|it| !it.joins.is_empty()).map(|question| {
            let id = |name: &String| Some(ServerId(name.strip_prefix('S')?.parse().ok()?));
            (
                question.joins.iter().filter_map(id).collect(),
                question.joined.clone(),
            )
        });
        Overlay {
            asks: open.is_some(),
            asks_later: ahead.any(|it| reader.open_question(&it.name).is_some()),
            is_quiet: open.is_some_and(|it| it.quiet),
            bracket,
            ..Overlay::default()
        }
    }
}
