//! What a front end reads and does to show the answers to "Why?".

use zablab_view::Target;
use zablab_view::inspect::Inspection;
use zablab_view::why::Explainer;

use super::Lab;
use super::replay::REPLAYED_AT_ONCE;
use crate::features::causes;
use crate::playing::controls::recording;
use crate::playing::player::{Pace, Player};
use crate::playing::story::why;
use crate::playing::why::{WhyAction, WhyView};

impl Lab {
    /// It is empty during playback, so that nothing is computed for a moment that passes.
    pub fn why(&self) -> WhyView {
        match &self.player.why {
            Some(open) => open.clone(),
            None if self.plays_on() || self.shows_other_run() => WhyView::default(),
            None => self
                .player
                .questions
                .get_or_init(|| why::view(&self.player))
                .clone(),
        }
    }

    /// Whether [`Self::work`] is testing the cause of the open answer.
    pub fn is_testing_cause(&self) -> bool {
        causes::is_busy(&self.player)
    }

    /// Whether the run without an answer's cause is shown, so that Undo returns to that answer.
    pub fn shows_other_run(&self) -> bool {
        causes::shows_other_run(&self.player)
    }

    /// The run without a cause is only looked at, so a reload returns to the reader's own.
    pub(super) fn saved_player(&self) -> &Player {
        match &self.player.asking {
            Some((_, asking)) if self.shows_other_run() => {
                self.maps.linked_player(asking).unwrap_or(asking)
            }
            _ => self.linked_player(),
        }
    }

    pub(super) fn ask_why(&mut self, action: WhyAction) {
        let (mut view, player) = (self.why(), &mut self.player);
        let mut position = view.asked_at;
        match action {
            WhyAction::ShowOtherRun { watch } => {
                causes::show_other_run(player, &mut self.jobs, watch);
                self.work(REPLAYED_AT_ONCE);
                return;
            }
            _ if view.answers.is_empty() => return,
            WhyAction::Open(index) => view.open = Some(index.min(view.answers.len() - 1)),
            WhyAction::Show(steps) => (position.steps, position.part) = (steps, 0),
            WhyAction::Close => view.open = None,
        }
        if player.why.is_none() {
            player.inquiries.clear();
        }
        player.why = view.open.is_some().then_some(view);
        if player.pace() == Pace::Recording {
            recording::go_to_step(player, position.steps);
        } else if position != player.position() {
            player.jump(position.steps);
            player.stage_at(position);
        }
        causes::begin(player);
        self.settle();
    }

    /// Whether a graded question of the lesson has no answer yet. An explanation could give it
    /// away.
    pub fn has_unanswered_question(&self) -> bool {
        let reader = &self.player.reader;
        reader
            .graded_questions()
            .any(|it| reader.given(it).is_none())
    }

    /// Lets the Details of a server or client begin with what it waits for. They do not know
    /// whether answers count for a score, so they assume it.
    pub(super) fn add_wait(&self, target: &Target, found: &mut Inspection) {
        let run = &self.player.run;
        let may_tell = self.player.mode().may_ask_why() && !self.has_unanswered_question();
        if let Some(world) = run.world().filter(|_| may_tell) {
            let explainer = Explainer {
                timeline: &run.branch().timeline,
                writes: &run.branch().writes(world),
            };
            found.begin_with_wait(target, &explainer.waits(), world);
        }
    }
}
