//! The scenes for a span of a run: one at its beginning and one after each move. A move is a group of similar steps, and a scene
//! is the state to draw, without coordinates.
//!
//! The run is played twice: once to find the moves, and once to read the servers and clients after each of them.

use std::ops::Range;
use std::sync::Arc;

use super::chart::Chart;
use super::facts::client_side::ClientScene;
use super::facts::replay::StageReplay;
use super::facts::scene::Scene;
use super::facts::{compose, lingering};
use super::layout::outline::Outline;
use super::shot::Shot;
use super::storage::{StorageFocus, StorageHistory};
use super::story::{Overlay, Presentation, StageLayout, Story};
use super::summary::MoveToSum;
use crate::Text;
use crate::facts::episodes::Episodes;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::writes::{Notes, Writes};
use crate::panels::phase_strip::PhaseStrip;
use crate::telling::live::{LiveEvent, LiveLog};
use crate::telling::moves::{self, Move, MoveKind, MovePlace, MovePosition, MoveRules, MoveTopic};
use crate::words::caption;
use crate::words::rules::Lit;
use crate::words::summary::PlaySummary;
use zablab_sim::history::Timeline;
use zablab_sim::world::Cause;
use zablab_store::phrase::Phrase;

/// A range of a run's steps, prepared for animation: its moves and the state to draw after each.
#[derive(Clone, Debug)]
pub struct Stage {
    span: Range<u64>,
    moves: Vec<Move>,
    scenes: Vec<Arc<Scene>>,
    outline: Arc<Outline>,
    /// `None` if no part of the run is shown in the messages view.
    chart: Option<Arc<Chart>>,
    /// The same for the storage view.
    storage: Option<Arc<StorageHistory>>,
}

impl Stage {
    /// Builds the stage for the steps in `span`. `stops` are ascending step counts, such as the positions of a lesson's chapters,
    /// at which a move must end.
    pub fn of(
        timeline: &Timeline,
        notes: &Notes,
        span: Range<u64>,
        stops: &[u64],
        story: Story,
    ) -> Self {
        let mut moves = Vec::new();
        let unplanned = story.unplanned_from.map(|from| moves::Unplanned {
            from,
            own_from: story.own_from.unwrap_or(u64::MAX),
            is_task: story.is_task,
            notes,
        });
        for (part, layout) in story.layouts.parts(&span) {
            let of_protocol = |part, view| {
                let emphasis = moves::Emphasis {
                    focus: &story.focus,
                    episodes: notes.episodes(),
                    pictured: &story.pictured,
                    view,
                };
                moves::of_span(timeline, part, stops, emphasis, unplanned)
            };
            moves.extend(match layout {
                StageLayout::Servers => of_protocol(part, moves::ViewDetail::SERVERS),
                StageLayout::Storage(server) => {
                    let server = server.unwrap_or_else(|| super::default_storage_server(timeline));
                    of_protocol(part, moves::ViewDetail::storage(server))
                }
                StageLayout::Messages => of_protocol(part, moves::ViewDetail::MESSAGES),
                StageLayout::Clients => {
                    moves::client_side::moves(timeline, part, stops, story.is_task, unplanned)
                }
            });
        }
        moves::place(&mut moves, span.start, notes.episodes());
        let mut replay = StageReplay::new(timeline, notes, &story);
        replay.traffic.note_incidents(&moves);
        let found = replay.run(&span, stops, &moves, story.unplanned_from);
        let writes = Writes::at(timeline.world(), timeline.monitor(), notes);
        let mut scenes = compose::scenes(
            (found, replay.traffic),
            (span.start, &moves),
            &story,
            &writes,
        );
        lingering::add(&mut scenes, &story, timeline.world().config());
        if story.layouts.has(StageLayout::Clients) {
            let positions: Vec<u64> = scenes.iter().map(|it| it.steps).collect();
            let sides = ClientScene::all(timeline, &positions, story.lock.as_deref());
            for (scene, side) in scenes.iter_mut().zip(sides) {
                Arc::make_mut(scene).client_side = Some(side);
            }
        }
        let chart = (story.layouts.has(StageLayout::Messages))
            .then(|| Arc::new(Chart::of((timeline, notes), &span, &moves, &story)));
        let storage = (story.layouts.has(StageLayout::Storage(None)))
            .then(|| Arc::new(StorageHistory::of(timeline, &scenes, &moves)));
        let outline = Outline::of(&scenes, story, timeline, &span);
        for it in &mut moves {
            it.line = it.phrase.worded(&outline.wording());
        }
        Self {
            span,
            moves,
            scenes,
            outline: Arc::new(outline),
            chart,
            storage,
        }
    }

    /// Builds a stage of one move, which leads from the picture `before` to the moment that `timeline` has sought. Of the steps in
    /// between only the last is drawn, and only if it is a [`LiveEvent`]. Returns `None` before the first step.
    pub fn live(
        timeline: &Timeline,
        (notes, log, logs): (&Notes, &LiveLog, &mut LogIndex),
        story: Story,
        before: Option<&Shot>,
        is_animated: bool,
    ) -> Option<Self> {
        let moment = timeline.here()?;
        let (world, step, steps) = (&moment.world, moment.step.as_ref()?, moment.world.steps());
        // A change of role passes too quickly for its messages to be read.
        let told = log
            .event_at(steps)
            .filter(|it| **it != LiveEvent::NewRole)
            .map(|_| step);
        let said = told
            .map(|it| caption::captions(it, world))
            .unwrap_or_default();
        let moves = vec![Move {
            at: step.at,
            position: MovePosition::after(steps),
            steps: vec![step.id],
            told: told.iter().map(|it| it.id).collect(),
            kind: match step.cause {
                Cause::Command(_) => MoveKind::Fault,
                _ => MoveKind::Plain,
            },
            line: caption::main(&said)
                .map(caption::Caption::short)
                .unwrap_or_default(),
            phrase: Phrase::default(),
            rules: MoveRules::default(),
            topic: MoveTopic::default(),
            place: MovePlace::after(steps, notes.episodes()),
            incidents: Vec::new(),
        }];
        let mut replay = StageReplay::new(timeline, notes, &story);
        if let Some(before) = before {
            replay.vault = Arc::clone(&before.after.state.vault);
        }
        let earlier = before.filter(|_| is_animated).map(|it| &it.after.state);
        let found = replay.leap(earlier, world, told, logs);
        let writes = Writes::at(timeline.world(), timeline.monitor(), notes);
        let span = step.id.0..steps;
        let mut scenes = compose::scenes(
            (found, replay.traffic),
            (span.start, &moves),
            &story,
            &writes,
        );
        if story.layouts.has(StageLayout::Clients) {
            let earlier = before.and_then(|it| it.after.client_side.as_ref());
            let side = ClientScene::live(timeline, world, earlier, story.lock.as_deref());
            Arc::make_mut(&mut scenes[0]).client_side = earlier.cloned();
            Arc::make_mut(&mut scenes[1]).client_side = Some(side);
        }
        let chart = (story.layouts.has(StageLayout::Messages))
            .then(|| Arc::new(Chart::of_newest((timeline, notes), &moves[0], &story)));
        let storage = (story.layouts.has(StageLayout::Storage(None)))
            .then(|| Arc::new(StorageHistory::of(timeline, &scenes, &moves)));
        let mut outline = Outline::of(&scenes, story, timeline, &span);
        outline.keep_steady(before.map(|it| &*it.outline));
        if !is_animated {
            scenes[0] = Arc::clone(&scenes[1]);
        }
        Some(Self {
            span,
            moves,
            scenes,
            outline: Arc::new(outline),
            chart,
            storage,
        })
    }

    /// Makes two stages use the same layout, so that they can be shown side by side.
    pub fn align(&mut self, other: &mut Self) {
        Arc::make_mut(&mut self.outline).make_room_for(&other.outline);
        Arc::make_mut(&mut other.outline).make_room_for(&self.outline);
        let alone = |it: &mut Arc<Outline>| {
            Arc::make_mut(it).beside = None;
            Some(Arc::clone(it))
        };
        let (first, second) = (alone(&mut self.outline), alone(&mut other.outline));
        Arc::make_mut(&mut self.outline).beside = second;
        Arc::make_mut(&mut other.outline).beside = first;
    }

    /// The steps of the run that this stage covers.
    pub fn span(&self) -> Range<u64> {
        self.span.clone()
    }

    pub fn moves(&self) -> &[Move] {
        &self.moves
    }

    /// Move number `moves`, counted from 1. There is none for 0, which stands for the start.
    fn last_of(&self, moves: usize) -> Option<&Move> {
        Some(&self.moves[moves.checked_sub(1)?])
    }

    /// The place in the run's outline after this number of moves.
    pub fn place(&self, moves: usize, episodes: &Episodes) -> MovePlace {
        let last = self.last_of(moves).map(|it| it.place);
        last.unwrap_or_else(|| MovePlace::after(self.span.start, episodes))
    }

    pub fn phase_strip(&self, moves: usize, episodes: &Episodes) -> Option<PhaseStrip> {
        PhaseStrip::at(
            self.place(moves, episodes),
            episodes,
            &self.outline.wording(),
        )
    }

    /// The rules of ZAB that move number `moves`, counted from 1, carries out.
    pub fn lit(&self, moves: usize) -> Lit {
        let rules = self.last_of(moves).map(|it| &it.rules);
        rules.map_or_else(Lit::default, |it| it.worded(&self.outline.wording()))
    }

    /// What move number `moves`, counted from 1, plays under, with the sentence for it. It is
    /// `None` for a fault or an incident, which keeps its own sentence. With `asks`, the move
    /// leads to an open question.
    pub fn summary(
        &self,
        moves: usize,
        episodes: &Episodes,
        asks: bool,
    ) -> Option<(PlaySummary, Text)> {
        let to_sum = MoveToSum {
            shown: self.last_of(moves)?,
            before: &self.scenes[moves - 1],
            scene: &self.scenes[moves],
        };
        let summary = to_sum.summary(episodes)?;
        Some((summary, summary.sentence(self.outline.story.is_bare, asks)?))
    }

    /// The state to draw after the first `moves` moves have been played.
    pub fn scene(&self, moves: usize) -> &Scene {
        &self.scenes[moves]
    }

    /// The position in the run after this number of moves.
    pub fn position(&self, moves: usize) -> MovePosition {
        let last = self.last_of(moves).map(|it| it.position);
        last.unwrap_or(MovePosition::after(self.span.start))
    }

    /// The animation of move number `moves`, counted from 1. A move is a group of similar steps. For 0, the result is the initial
    /// state without motion.
    pub fn shot(&self, moves: usize, overlay: Overlay) -> Shot {
        let shown = self.last_of(moves);
        Shot {
            line: shown.map(|it| it.line.clone()).unwrap_or_default(),
            topic: shown.map(|it| it.topic.clone()).unwrap_or_default(),
            before: Arc::clone(&self.scenes[moves.saturating_sub(1)]),
            after: Arc::clone(&self.scenes[moves]),
            outline: Arc::clone(&self.outline),
            chart: self.chart.clone().map(|it| (it, moves)),
            storage: self.storage.clone().map(|it| (it, moves)),
            focus: StorageFocus::default(),
            trial: None,
            can_act: false,
            overlay,
            is_interactive: false,
            extra_memory: None,
            presentation: Presentation::default(),
            named: Vec::new(),
        }
    }

    /// The scene after `moves` moves, without animation.
    pub fn still(&self, moves: usize, overlay: Overlay) -> Shot {
        Shot {
            before: Arc::clone(&self.scenes[moves]),
            ..self.shot(moves, overlay)
        }
    }
}
