//! Merges the animations of the main run and of a second run, shown beside it for comparison, into one sequence of turns. A move
//! is a group of similar simulation steps that is animated as a unit. A turn animates one move of either run, or one of each.
//!
//! Both runs stop at the same chapters. Between two chapters, a move that occurs in both runs is shown in both at once. Where the
//! runs differ, one stands still while the other moves, and the move that happened earlier comes first.

use std::ops::Range;
use std::sync::Arc;

use zablab_store::base::{Instant, Order, StepId, Text};
use zablab_view::episodes::{Episodes, PhaseStrip};
use zablab_view::moves::{Move, MovePlace, MovePosition, MoveTopic};
use zablab_view::rules::Lit;
use zablab_view::stage::{Layouts, Overlay, PlaySummary, Presentation, Shot, Stage, StageLayout};

use super::stretch::stretch;
use super::{Seen, StageInput};
use crate::content::lesson::Lesson;
use crate::playing::beside::SideBySide;
use crate::playing::reader::ReaderState;
use crate::run::Run;

/// How many moves ahead to look for one that occurs in both of the compared runs.
const LOOK_AHEAD: usize = 8;

/// The sequence of animations for one range of steps. Each turn animates the main run, the side-by-side run, or both.
#[derive(Clone, Debug)]
pub(super) struct Turns {
    source: TurnsKey,
    stage: Stage,
    other: Option<Stage>,
    /// The steps at which an animation must end: the chapters, and any other step at which the reader has paused.
    pub(super) stops: Vec<u64>,
    /// One of the `stops` at which the reader is still on the way to the next.
    pub(super) passed: Option<u64>,
    /// All turns. The first one is the start, before any move.
    pub(super) all: Vec<PlaybackTurn>,
    /// Whether the run has earlier steps than those that these turns cover.
    pub(super) continues_earlier: bool,
}

/// The inputs from which the turns were built, to detect when they are out of date.
#[derive(Clone, Debug, PartialEq, Eq)]
struct TurnsKey {
    lesson: Option<Arc<Lesson>>,
    branch: usize,
    digest: u64,
    uses_script_names: bool,
    /// `None` if only the servers are shown.
    layouts: Option<Layouts>,
    /// Whether the run is a task, and where its unplanned part and the reader's own commands begin.
    /// The moves of the client's view depend on these, so this is `None` whenever `layouts` is.
    own_part: Option<(bool, Option<u64>, Option<u64>)>,
    /// The number of steps of the main run before any unanswered question, which limits how far the side-by-side run is
    /// simulated. `None` if there is no side-by-side run.
    beside: Option<u64>,
}

/// One unit of playback when two runs are compared: a move of either run, or one of each at once.
#[derive(Clone, Debug)]
pub(super) struct PlaybackTurn {
    /// The number of moves so far in the main run and in the side-by-side run.
    moves: (usize, usize),
    pub(super) position: MovePosition,
    pub(super) line: Text,
    /// Whether two compared runs make the same move in it.
    pub(super) is_shared: bool,
}

impl TurnsKey {
    fn of(run: &Run, reader: &ReaderState, beside: &SideBySide) -> Self {
        let branch = run.branch();
        let layouts = reader.layouts(run, &branch.whole().timeline);
        let layouts =
            Some(layouts).filter(|it| StageLayout::ALL[1..].iter().any(|other| it.has(*other)));
        let own_part = layouts.is_some().then(|| {
            let is_task = reader.task_start(run).is_some();
            (is_task, reader.unplanned_from(run), reader.own_from(run))
        });
        Self {
            lesson: run.lesson().cloned(),
            branch: run.shown(),
            uses_script_names: reader.uses_script_names,
            layouts,
            own_part,
            digest: branch.whole().timeline.world().digest(),
            beside: beside.is_shown().then(|| branch.timeline.len()),
        }
    }
}

impl Turns {
    /// Returns the sequence of turns (units of playback), split so that one turn ends at `position`, and the index of that turn.
    /// `kept` is reused if it is still valid.
    pub(super) fn around(
        input: &mut StageInput,
        kept: Option<Arc<Self>>,
        position: MovePosition,
    ) -> (Arc<Self>, usize) {
        let turns = Self::covering(input, kept, position);
        let whole = MovePosition::after(position.steps);
        if let Some(at) = turns.find(position).or_else(|| turns.find(whole)) {
            return (turns, at);
        }
        let stops = [&turns.stops[..], &[position.steps]].concat();
        let turns = Self::new(input, turns.span(), stops);
        let at = turns.find(whole).unwrap_or(0);
        (Arc::new(turns), at)
    }

    /// The turns around `position`, of which none needs to end there.
    pub(super) fn covering(
        input: &mut StageInput,
        kept: Option<Arc<Self>>,
        position: MovePosition,
    ) -> Arc<Self> {
        let (source, span) = (
            TurnsKey::of(input.run, input.reader, input.beside),
            stretch(input.run, position.steps, position.steps),
        );
        let mut stops = Vec::new();
        // If the reader has added to the run, keep the boundaries between the earlier animations, so that going back shows the
        // same ones.
        if let Some(kept) = kept
            .as_ref()
            .filter(|it| source.branch > 0 || it.source.branch == 0)
        {
            let is_own = input.run.branch().source.is_none() && kept.source.lesson == source.lesson;
            // The later chapters of a lesson mean nothing in a run that has left it.
            let shared = match kept.source.branch == source.branch {
                true if kept.source == source => position.steps.max(kept.span().end.max(1) - 1),
                true => position.steps,
                false => position.steps.min(input.run.branch().from),
            };
            let is_kept = |it: &&u64| is_own && **it > kept.span().start && **it <= shared;
            stops.extend(kept.stops.iter().filter(is_kept));
        }
        let is_usable = |it: &Arc<Self>| it.source == source && it.covers(&span);
        kept.filter(is_usable)
            .unwrap_or_else(|| Arc::new(Self::new(input, span, stops)))
    }

    /// Regroups the steps so that the moves lead from step `from` to one that ends exactly at `to`.
    /// If one stretch cannot hold that way, they lead as far as it goes.
    pub(super) fn with_way(
        self: Arc<Self>,
        input: &mut StageInput,
        from: u64,
        to: u64,
    ) -> Arc<Self> {
        let (span, way) = (self.span(), stretch(input.run, from, to));
        let mut stops = [&self.stops[..], &[to]].concat();
        if to > span.end && way.end > span.end && self.covers_step(input.run, from) {
            stops.retain(|it| *it != span.end);
            return Arc::new(Self::new(input, span.start..way.end, stops));
        }
        match self.stops.contains(&to) || !span.contains(&to) {
            true => self,
            false => Arc::new(Self::new(input, span, stops)),
        }
    }

    pub(super) fn span(&self) -> Range<u64> {
        self.stage.span()
    }

    fn covers(&self, steps: &Range<u64>) -> bool {
        self.span().start <= steps.start && steps.end <= self.span().end
    }

    /// Whether these turns include all that are wanted before and after a step.
    pub(super) fn covers_step(&self, run: &Run, steps: u64) -> bool {
        self.covers(&stretch(run, steps, steps))
    }

    pub(super) fn with_stops(input: &mut StageInput, stops: Vec<u64>) -> Self {
        let at = input.run.at();
        Self::new(input, stretch(input.run, at, at), stops)
    }

    fn new(input: &mut StageInput, span: Range<u64>, mut stops: Vec<u64>) -> Self {
        let whole = input.run.branch().whole();
        let chapters = &whole.timeline.recording().beats;
        let first_chapter = chapters.first().map_or(0, |it| it.at_step);
        stops.extend(input.run.chapter_steps().chain([span.start, span.end]));
        stops.retain(|it| (span.start..=span.end).contains(it));
        stops.order();
        stops.dedup();
        let story = input.stage_story(&whole.timeline);
        let stage = Stage::of(
            &whole.timeline,
            &whole.index.notes,
            span.clone(),
            &stops,
            story,
        );
        let mut turns = Self {
            source: TurnsKey::of(input.run, input.reader, input.beside),
            continues_earlier: span.start != 0 && span.start != first_chapter,
            all: Vec::new(),
            other: None,
            passed: None,
            stage,
            stops,
        };
        turns.all = turns.merged(input);
        turns
    }

    /// The turns of `span`, in a picture that has room for everything that the turns `before` have drawn.
    pub(super) fn of_passage(
        input: &mut StageInput,
        span: Range<u64>,
        before: Option<Self>,
    ) -> Self {
        let mut turns = Self::new(input, span, Vec::new());
        if let Some(mut before) = before {
            turns.stage.align(&mut before.stage);
        }
        turns
    }

    /// What the turn plays under. Where two runs differ, only the move's own sentence says how,
    /// and the client's view has no moves for the phases.
    pub(super) fn summary(
        &self,
        at: usize,
        episodes: &Episodes,
        asks: bool,
    ) -> Option<(PlaySummary, Text)> {
        let (turn, layouts) = (&self.all[at], self.source.layouts.as_ref());
        let steps = self.stage.scene(turn.moves.0).steps;
        let is_for_clients = layouts.is_some_and(|it| it.at(steps) == StageLayout::Clients);
        let differs = self.other.is_some() && !turn.is_shared;
        let summary = self.stage.summary(turn.moves.0, episodes, asks);
        summary.filter(|_| !is_for_clients && !differs)
    }

    pub(super) fn lit(&self, at: usize) -> Option<(usize, Lit)> {
        let (before, now) = (self.all[at.checked_sub(1)?].moves, self.all[at].moves);
        Some(match before.0 < now.0 {
            true => (0, self.stage.lit(before.0 + 1)),
            false => (1, self.other.as_ref()?.lit(before.1 + 1)),
        })
    }

    /// The topic of the move that the turn's line describes, which may be of either run.
    pub(super) fn topic(&self, at: usize) -> MoveTopic {
        let (before, now) = (self.all[at.saturating_sub(1)].moves, self.all[at].moves);
        let (own, other) = self.shots(at, Overlay::default());
        other
            .filter(|_| before.0 == now.0)
            .unwrap_or(own)
            .topic()
            .clone()
    }

    /// A turn in which only the other run moves begins no phase.
    pub(super) fn place(&self, at: usize, episodes: &Episodes) -> MovePlace {
        let (before, now) = (self.all[at.saturating_sub(1)].moves, self.all[at].moves);
        let place = self.stage.place(now.0, episodes);
        MovePlace {
            begins_phase: place.begins_phase && before.0 < now.0,
            ..place
        }
    }

    pub(super) fn phase_strip(&self, at: usize, episodes: &Episodes) -> Option<PhaseStrip> {
        self.stage.phase_strip(self.all[at].moves.0, episodes)
    }

    pub(super) fn steps_of_runs(&self, at: usize) -> [u64; 2] {
        let turn = &self.all[at];
        let other = self.other.as_ref().map(|it| it.position(turn.moves.1));
        [turn.position.steps, other.unwrap_or_default().steps]
    }

    pub(super) fn is_quiet(&self, at: usize) -> bool {
        let shown = &self.stage.moves()[..self.all[at].moves.0];
        shown.last().is_none_or(|it| it.told.is_empty())
    }

    pub(super) fn telling(&self, step: u64) -> Option<usize> {
        self.all.iter().rposition(|turn| {
            let shown = self.stage.moves()[..turn.moves.0].last();
            shown.is_some_and(|it| it.told.iter().any(|told| told.0 == step))
        })
    }

    /// The single turn of a [`Stage::live`].
    pub(super) fn of_moment(input: &mut StageInput, stage: Stage) -> Self {
        let span = stage.span();
        let mut turns = Self {
            source: TurnsKey::of(input.run, input.reader, input.beside),
            continues_earlier: true,
            all: Vec::new(),
            other: None,
            passed: None,
            stops: vec![span.start, span.end],
            stage,
        };
        turns.all = turns.merged(input);
        turns
    }

    pub(super) fn is_of(&self, run: &Run, reader: &ReaderState, beside: &SideBySide) -> bool {
        self.source == TurnsKey::of(run, reader, beside)
    }

    pub(super) fn find(&self, position: MovePosition) -> Option<usize> {
        self.all
            .binary_search_by_key(&position, |it| it.position)
            .ok()
    }

    pub(super) fn seen(&self, at: usize) -> Seen {
        let turn = &self.all[at];
        Seen::after(self.stage.moves(), turn.moves.0, turn.position.steps)
    }

    pub(super) fn position_before(&self, steps: &[StepId]) -> Option<MovePosition> {
        let mut moves = self.stage.moves().iter();
        let before = moves.position(|it| it.steps.iter().any(|it| steps.contains(it)))?;
        Some(self.all.iter().rfind(|it| it.moves.0 == before)?.position)
    }

    pub(super) fn is_stop(&self, at: usize) -> bool {
        let position = self.all[at].position;
        position.part == 0
            && self.stops.contains(&position.steps)
            && self.passed != Some(position.steps)
    }

    /// Returns what to draw in turn `at`, for the main run and for the run beside it. A run that does not advance in this turn
    /// gets a still picture.
    pub(super) fn shots(&self, at: usize, overlay: Overlay) -> (Shot, Option<Shot>) {
        let (before, now) = (self.all[at.saturating_sub(1)].moves, self.all[at].moves);
        let steps = self.stage.scene(now.0).steps;
        let layout = self
            .source
            .layouts
            .as_ref()
            .map(|it| it.at(steps))
            .unwrap_or_default();
        let shot = |stage: &Stage, before: usize, now: usize, overlay: Overlay| {
            let shot = match before == now {
                true => stage.still(now, overlay),
                false => stage.shot(now, overlay),
            };
            shot.presented(Presentation {
                layout,
                ..Presentation::default()
            })
        };
        let other = Overlay {
            bracket: None,
            ..overlay.clone()
        };
        let other = self
            .other
            .as_ref()
            .map(|it| shot(it, before.1, now.1, other));
        (shot(&self.stage, before.0, now.0, overlay), other)
    }

    /// Builds the animations of the side-by-side run, if there is one, and merges them with those of the main run.
    fn merged(&mut self, input: &mut StageInput) -> Vec<PlaybackTurn> {
        let seen = input.run.branch().timeline.len();
        let stops: Vec<u64> = self
            .stops
            .iter()
            .copied()
            .filter(|it| *it <= seen)
            .collect();
        let places = input.beside.places(input.run, &stops);
        let beside = input.beside.other().filter(|_| !places.is_empty());
        if let Some((branch, _)) = beside {
            let (span, story) = (
                places[0]..places[places.len() - 1],
                input.stage_story(&branch.timeline),
            );
            self.other = Some(Stage::of(
                &branch.timeline,
                &branch.index.notes,
                span,
                &places,
                story,
            ));
        }
        if let Some(other) = &mut self.other {
            self.stage.align(other);
        }
        let (own, others) = (
            self.stage.moves(),
            self.other.as_ref().map_or(&[][..], Stage::moves),
        );
        let mut turns = vec![PlaybackTurn {
            moves: (0, 0),
            position: self.stage.position(0),
            line: Text::default(),
            is_shared: true,
        }];
        let (mut here, mut there) = (0, 0);
        for (way, ends) in self.stops.windows(2).enumerate() {
            let up_to = |stop: u64| move |it: &Move| it.position <= MovePosition::after(stop);
            let last_here = own.partition_point(up_to(ends[1]));
            let last_there = places
                .get(way + 1)
                .map_or(there, |it| others.partition_point(up_to(*it)));
            let begins = input.run.branch().whole().time_after(ends[0]);
            let other_begins = beside
                .zip(places.get(way))
                .map_or(Instant::ZERO, |((it, _), at)| it.time_after(*at));
            while here < last_here {
                let own_us = own[here].at.0.saturating_sub(begins.0);
                let other_us = others[..last_there]
                    .get(there)
                    .map(|it| it.at.0.saturating_sub(other_begins.0));
                // Each run's last animation before a chapter or pause is shown in the same turn, so that both runs arrive
                // together.
                let (is_last, is_other_last) = (here + 1 == last_here, there + 1 == last_there);
                let (moves_here, moves_there) = match other_us {
                    None => (true, false),
                    Some(_) if is_last => (is_other_last, true),
                    Some(other_us) => who_moves(
                        &own[here..last_here],
                        &others[there..last_there],
                        own_us <= other_us,
                    ),
                };
                (here, there) = (
                    here + usize::from(moves_here),
                    there + usize::from(moves_there),
                );
                let (run, Move { line, phrase, .. }) = match moves_here {
                    true => (0, &own[here - 1]),
                    false => (1, &others[there - 1]),
                };
                let is_shared = moves_here && moves_there && *phrase == others[there - 1].phrase;
                let name = beside.filter(|_| !is_shared).map(|(_, names)| &names[run]);
                let last = turns[turns.len() - 1].position;
                let position = Some(self.stage.position(here)).filter(|it| *it > last);
                turns.push(PlaybackTurn {
                    moves: (here, there),
                    position: position.unwrap_or(MovePosition {
                        part: last.part + 1,
                        ..last
                    }),
                    line: name.map_or_else(|| line.clone(), |name| of_one_run(name, line)),
                    is_shared,
                });
            }
        }
        turns
    }
}

/// Decides which of the two compared runs play their next move now, and returns a flag for `own` and one for `others`. If run A's
/// next move also occurs a little later in run B, A waits for B to get there, so that both show that move together.
fn who_moves(own: &[Move], others: &[Move], is_own_earlier: bool) -> (bool, bool) {
    let distance = |it: &Move, ahead: &[Move]| {
        let mut near = ahead.iter().take(LOOK_AHEAD);
        near.position(|other| other.phrase == it.phrase)
    };
    match (distance(&own[0], others), distance(&others[0], own)) {
        (Some(0), _) => (true, true),
        (Some(there), here) if here.is_none_or(|here| there <= here) => (false, true),
        (_, Some(_)) => (true, false),
        _ => (is_own_earlier, !is_own_earlier),
    }
}

/// The caption of a turn in which the two runs differ begins with the name of the run that it describes.
fn of_one_run(name: &Text, line: &Text) -> Text {
    // A run's name can be long, such as "As articles tell it: all must agree". Only the part after the colon is used.
    let name = name.map(|it| {
        it.rsplit([':', '：'])
            .next()
            .unwrap_or(it)
            .trim()
            .to_owned()
    });
    text!("({name}) {line}", "（{name}）{line}"; name, line)
}
