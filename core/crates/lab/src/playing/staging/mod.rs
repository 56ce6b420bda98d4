//! Tracks what the stage is showing.
//!
//! The stage plays a run as a sequence of moves. A move is a group of similar simulation steps, animated under a one-line
//! caption. The submodule `story` derives from the lesson what is highlighted, named and hidden. `turns` merges the moves of the
//! run, and of a second run shown for comparison, into one sequence.
//!
//! The run's own position is kept at the step of the move's [`MovePosition`], so panels, links and faults work as in every other
//! view.

mod pacing;
mod seen;
mod story;
mod stretch;
mod turns;

use std::ops::Range;
use std::sync::Arc;

use zablab_sim::world::End;
use zablab_store::base::{StepId, Text};
use zablab_view::LogIndex;
use zablab_view::episodes::PhaseStrip;
use zablab_view::figure::FigureMoment;
use zablab_view::moves::{MovePlace, MovePosition, MoveTopic};
use zablab_view::rules::Lit;
use zablab_view::stage::{Overlay, Presentation, Shot, Stage};

use self::pacing::ShownSummary;
pub(crate) use self::seen::Seen;
use self::turns::Turns;
use crate::playing::beside::SideBySide;
use crate::playing::playback::{PictureTimer, PlaybackClock, reading_ms};
use crate::playing::reader::ReaderState;
use crate::run::Run;

/// The reader's position among the moves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MoveProgress {
    /// The number of moves since the first chapter.
    pub count: usize,
    /// How many of the moves that lead to the next chapter have been shown. It is zero at a chapter.
    pub done: usize,
    /// The total number of moves from the previous chapter to the next.
    pub of: usize,
    /// How long the current move is shown, or `None` outside automatic playback.
    pub hold_ms: Option<u32>,
    /// Whether there is an earlier move to go back to.
    pub can_go_back: bool,
}

/// The inputs from which the moves are built.
pub(crate) struct StageInput<'a> {
    pub(crate) run: &'a Run,
    pub(crate) reader: &'a ReaderState,
    /// The second run that is shown for comparison. It is mutable because it is simulated on demand, as far as the animations
    /// require.
    pub(crate) beside: &'a mut SideBySide,
}

/// The moves of the current branch, and which of them is shown. This exists only while the page shows the stage.
#[derive(Clone, Debug)]
pub(crate) struct Staging {
    turns: Arc<Turns>,
    at: usize,
    /// Whether the run has jumped to another step, so that `at` is out of date.
    is_stale: bool,
    shot: Option<Arc<Shot>>,
    other_shot: Option<Arc<Shot>>,
    /// What replaces the two shots while the answer of the reader's run is shown.
    resting: [Option<Arc<Shot>>; 2],
    /// The sentence under which the present move plays, unless that is its own.
    summary: Option<ShownSummary>,
}

impl Staging {
    /// Creates the stage, standing still at `position`. If no move ends there, the move that contains `position` is split in two.
    /// The moves of `old` are reused if they are still valid.
    pub(crate) fn at(input: &mut StageInput, old: Option<Self>, position: MovePosition) -> Self {
        let (turns, at) = Turns::around(input, old.map(|it| it.turns), position);
        Self::of(turns, at)
    }

    /// Creates the stage around a step, at the last move that ends no later. No move is split.
    pub(crate) fn near(input: &mut StageInput, old: Option<Self>, steps: u64) -> Self {
        let position = MovePosition::after(steps);
        let turns = Turns::covering(input, old.map(|it| it.turns), position);
        let at = turns.all.partition_point(|it| it.position <= position);
        Self::of(turns, at.saturating_sub(1))
    }

    /// Like [`Self::at`], with the [`Self::stops`] of another stage of the same run.
    pub(crate) fn with_stops(
        input: &mut StageInput,
        position: MovePosition,
        stops: Vec<u64>,
    ) -> Self {
        let other = Self::of(Arc::new(Turns::with_stops(input, stops)), 0);
        Self::at(input, Some(other), position)
    }

    pub(crate) fn stops(&self) -> &[u64] {
        &self.turns.stops
    }

    /// Creates the stage for these steps only, before their first move.
    pub(crate) fn of_passage(
        input: &mut StageInput,
        steps: Range<u64>,
        before: Option<Self>,
    ) -> Self {
        let before = before.map(|it| Arc::unwrap_or_clone(it.turns));
        Self::of(Arc::new(Turns::of_passage(input, steps, before)), 0)
    }

    const fn of(turns: Arc<Turns>, at: usize) -> Self {
        Self {
            turns,
            at,
            is_stale: false,
            shot: None,
            other_shot: None,
            resting: [None, None],
            summary: None,
        }
    }

    /// Creates the stage for the run's position during live playback. `before` is the previous picture.
    pub(crate) fn of_moment(
        input: &mut StageInput,
        logs: &mut LogIndex,
        before: Option<&Shot>,
        is_animated: bool,
        presentation: Presentation,
    ) -> Option<Self> {
        let branch = input.run.branch();
        let story = input.stage_story(&branch.timeline);
        let indexes = (&branch.index.notes, &branch.index.live, logs);
        let stage = Stage::live(&branch.timeline, indexes, story, before, is_animated)?;
        Some(Self {
            shot: Some(Arc::new(
                stage.shot(1, Overlay::default()).presented(presentation),
            )),
            turns: Arc::new(Turns::of_moment(input, stage)),
            at: 1,
            is_stale: false,
            other_shot: None,
            resting: [None, None],
            summary: None,
        })
    }

    pub(crate) const fn is_stale(&self) -> bool {
        self.is_stale
    }

    pub(crate) const fn mark_stale(&mut self) {
        self.is_stale = true;
    }

    /// Whether the stage still shows the run's current position.
    pub(crate) fn is_current(&self, run: &Run, reader: &ReaderState, beside: &SideBySide) -> bool {
        !self.is_stale && self.turns.is_of(run, reader, beside) && self.position().steps == run.at()
    }

    pub(crate) fn position(&self) -> MovePosition {
        self.turns.all[self.at].position
    }

    pub(crate) fn seen(&self) -> Seen {
        self.turns.seen(self.at)
    }

    /// The position before the first move that describes one of these steps.
    pub(crate) fn position_before(&self, steps: &[StepId]) -> Option<MovePosition> {
        self.turns.position_before(steps)
    }

    /// The first of these moves after which the reader has seen `steps` steps, or else the last,
    /// with the number of steps that they have then seen.
    pub(crate) fn first_showing(&self, first: usize, last: usize, steps: u64) -> (usize, u64) {
        let seen = |at| self.turns.seen(at).steps;
        let at = (first..last).find(|at| seen(*at) >= steps).unwrap_or(last);
        (at, seen(at))
    }

    /// The first move from the present one on that shows this message lost or delayed.
    pub(crate) fn next_drawing(&self, message: u64) -> Option<usize> {
        (self.at..self.turns.all.len()).find(|at| {
            let (shot, _) = self.turns.shots(*at, Overlay::default());
            shot.shows_fault_of(message)
        })
    }

    pub(crate) const fn index(&self) -> usize {
        self.at
    }

    /// Whether the present move ends at a chapter, or at another step where the reader has stopped.
    pub(crate) fn is_at_stop(&self) -> bool {
        self.turns.is_stop(self.at)
    }

    /// Keeps the present position from counting as a stop, if a move only ends here because the layout was switched.
    pub(crate) fn pass_through_here(&mut self) {
        let steps = self.position().steps;
        Arc::make_mut(&mut self.turns).passed = Some(steps);
    }

    /// The step at which the move with this index ends.
    pub(crate) fn end_of(&self, index: usize) -> u64 {
        self.turns.all[index].position.steps
    }

    /// The index of the first move that ends at or after this step, or else of the last move.
    pub(crate) fn move_reaching(&self, steps: u64) -> usize {
        let all = &self.turns.all;
        all.partition_point(|it| it.position.steps < steps)
            .max(1)
            .min(all.len() - 1)
    }

    /// The move whose sentence is about this step. Moves regroup steps, so an earlier one may
    /// already reach beyond it.
    pub(crate) fn move_telling(&self, step: u64) -> Option<usize> {
        self.turns.telling(step)
    }

    /// Where the move with this index is in the outline of the run.
    pub(crate) fn place(&self, index: usize, run: &Run) -> MovePlace {
        self.turns
            .place(index, run.branch().whole().index.notes.episodes())
    }

    pub(crate) fn phase_strip(&self, run: &Run) -> Option<PhaseStrip> {
        self.turns
            .phase_strip(self.at, run.branch().whole().index.notes.episodes())
    }

    /// The index of the last move before the next phase, fault or chapter.
    pub(crate) fn end_of_phase(&self, index: usize, run: &Run) -> usize {
        let (all, last) = (&self.turns.all, self.turns.all.len() - 1);
        let is_chapter = |at: usize| {
            all[at].position.part == 0 && run.chapter_steps().any(|it| it == all[at].position.steps)
        };
        let ends = |at: &usize| self.place(at + 1, run).begins_phase || is_chapter(*at);
        (index..last).find(ends).unwrap_or(last)
    }

    /// The indices of the moves that end at this position or before.
    pub(crate) fn moves_up_to(&self, position: MovePosition) -> Range<usize> {
        1..self.turns.all.partition_point(|it| it.position <= position)
    }

    /// Whether the present move only says that time passes.
    pub(crate) fn is_quiet(&self) -> bool {
        self.turns.is_quiet(self.at)
    }

    pub(crate) fn line(&self) -> Option<Text> {
        Some(self.turns.all[self.at].line.clone()).filter(|it| !it.is_empty())
    }

    /// What the caption's move lights, after 0 for the main run or 1 for the one beside it.
    pub(crate) fn lit(&self) -> Option<(usize, Lit)> {
        self.turns.lit(self.at)
    }

    pub(crate) fn is_same_in_both_runs(&self) -> bool {
        self.turns.all[self.at].is_shared
    }

    /// How far the main run and the one beside it have come.
    pub(crate) fn steps_of_runs(&self) -> [u64; 2] {
        self.turns.steps_of_runs(self.at)
    }

    pub(crate) fn shot(&self) -> Option<Arc<Shot>> {
        self.resting[0].as_ref().or(self.shot.as_ref()).cloned()
    }

    pub(crate) fn other_shot(&self) -> Option<Arc<Shot>> {
        self.resting[1]
            .as_ref()
            .or(self.other_shot.as_ref())
            .cloned()
    }

    /// The prepared moves after the chapter at `step`, up to the present one. A run beside
    /// this one has only its sentences in them.
    pub(crate) fn moves_after(&self, step: u64) -> Vec<FigureMoment> {
        let moment = |at: usize| {
            let (shot, _) = self.turns.shots(at, Overlay::default());
            let line = self.turns.all[at].line.clone();
            FigureMoment {
                hold_ms: PictureTimer::animated(shot.motion_ms(), reading_ms(&line)).hold_ms(),
                shot: Arc::new(shot),
                beside: None,
                text: line.clone(),
                line,
            }
        };
        self.told_after(step).map(moment).collect()
    }

    /// The topics of [`Self::moves_after`].
    pub(crate) fn topics_after(&self, step: u64) -> Vec<MoveTopic> {
        self.told_after(step)
            .map(|at| self.turns.topic(at))
            .collect()
    }

    /// The indices of [`Self::moves_after`].
    pub(crate) fn told_after(&self, step: u64) -> impl Iterator<Item = usize> {
        let first = self.turns.find(MovePosition::after(step)).unwrap_or(0) + 1;
        (first..=self.at).filter(|at| !self.turns.all[*at].line.is_empty())
    }

    pub(crate) const fn is_resting(&self) -> bool {
        self.resting[0].is_some()
    }

    /// Sets whether the picture shows only the state after its move.
    pub(crate) fn set_resting(&mut self, rests: bool) {
        if rests != self.is_resting() {
            self.resting = [&self.shot, &self.other_shot]
                .map(|shot| Some(Arc::new(shot.as_ref().filter(|_| rests)?.at_rest())));
        }
    }

    /// Rebuilds the shots (the data for drawing the current move). An unchanged shot keeps its `Arc`, so that the page can skip
    /// laying it out again.
    pub(crate) fn refresh_shots(
        &mut self,
        overlay: Overlay,
        is_interactive: bool,
        (presentation, named): (&Presentation, Vec<End>),
    ) {
        let (shot, other) = self.turns.shots(self.at, overlay);
        let shot = shot.presented(presentation.clone()).naming(named);
        let other = other.map(|it| {
            it.presented(Presentation {
                layout: presentation.layout,
                ..Presentation::default()
            })
        });
        for (kept, new) in [(&mut self.shot, Some(shot)), (&mut self.other_shot, other)] {
            let new = new.map(|it| it.interactive(is_interactive));
            if kept.as_deref() != new.as_ref() {
                *kept = new.map(Arc::new);
                self.resting = [None, None];
            }
        }
    }

    pub(crate) fn progress(&self, run: &Run, clock: &PlaybackClock) -> MoveProgress {
        let (turns, at, last) = (&self.turns, self.at, clock.last_move());
        let is_chapter = |at: &usize| {
            let position = turns.all[*at].position;
            turns.is_stop(*at)
                && run
                    .chapter_steps()
                    .any(|it| MovePosition::after(it) == position)
        };
        let before = if last == Some(at) { at } else { at + 1 };
        let start = (0..before).rfind(is_chapter).unwrap_or(0);
        let end = (start + 1..turns.all.len())
            .find(is_chapter)
            .unwrap_or(turns.all.len() - 1);
        // After the last chapter, the progress is 0 of 0, unless automatic playback is heading for a known end.
        let is_open = !is_chapter(&end) && last.is_none();
        MoveProgress {
            count: at,
            done: if is_open { 0 } else { at - start },
            of: if is_open { 0 } else { end - start },
            hold_ms: last.map(|_| clock.timer().hold_ms()),
            can_go_back: at > 0 || turns.continues_earlier,
        }
    }

    pub(crate) const fn previous_move(&self) -> Option<usize> {
        self.at.checked_sub(1)
    }

    /// The index of the next move. Moves are built for a limited range of steps at a time, and this is `None` at the end of that
    /// range.
    pub(crate) fn next_move(&self) -> Option<usize> {
        Some(self.at + 1).filter(|it| *it < self.turns.all.len())
    }

    /// Whether the reader has come so near to an end of the built moves that more are wanted.
    pub(crate) fn is_near_edge(&self, run: &Run) -> bool {
        // The last step of a stretch already belongs to the next, but Back must stay in this one.
        let steps = self.position().steps;
        steps < self.turns.span().end && !self.turns.covers_step(run, steps)
    }

    /// Whether the run has steps before the range for which animations are currently built.
    pub(crate) fn continues_earlier(&self) -> bool {
        self.turns.continues_earlier
    }

    /// Prepares playback up to step `end`, by splitting the moves so that one of them ends there. Returns the indices of the
    /// first and the last move to play, or `None` if there is nothing to play.
    pub(crate) fn prepare_way(
        &mut self,
        input: &mut StageInput,
        end: u64,
    ) -> Option<(usize, usize)> {
        let from = self.position();
        self.turns = Arc::clone(&self.turns).with_way(input, from.steps, end);
        let all = &self.turns.all;
        self.at = all.partition_point(|it| it.position <= from) - 1;
        let last = self
            .turns
            .find(MovePosition::after(end))
            .unwrap_or(all.len() - 1);
        (self.at < last).then_some((self.at + 1, last))
    }

    /// Goes to the move with index `at`, and returns how long it takes under its own sentence.
    /// Without `watch`, it is not animated.
    pub(crate) fn begin_move(&mut self, at: usize, watch: bool) -> PictureTimer {
        (self.at, self.summary) = (at, None);
        let motion_ms = if watch { self.motion_ms() } else { 0 };
        PictureTimer::animated(motion_ms, reading_ms(&self.turns.all[at].line))
    }

    fn motion_ms(&self) -> u32 {
        let (shot, other) = self.turns.shots(self.at, Overlay::default());
        shot.motion_ms().max(other.map_or(0, |it| it.motion_ms()))
    }
}
