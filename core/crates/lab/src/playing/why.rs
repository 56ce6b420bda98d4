//! The questions that the paused moment raises, and the answer that the reader has opened.

use std::sync::Arc;

use zablab_sim::history::Timeline;
use zablab_sim::world::{End, World};
use zablab_store::base::Instant;
use zablab_store::phrase::Wording;
use zablab_view::Text;
use zablab_view::moves::MovePosition;
use zablab_view::rules::Rule;
use zablab_view::why::{Answer, Experiment, Finding, Sentence};

use crate::run::BranchState;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhySentence {
    pub text: Text,
    /// The positions after the steps that show it, each with its time.
    pub places: Vec<(u64, Instant)>,
    pub rule: Option<Rule>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhyAnswer {
    pub kind: &'static str,
    pub question: Text,
    /// The last one, which says what the replays have found, comes only after the answer is opened.
    pub sentences: Vec<WhySentence>,
    pub is_testing: bool,
    /// False if the replays were inconclusive.
    pub is_cause_known: bool,
    /// Whether [`WhyAction::ShowOtherRun`] has a run to show.
    pub has_other_run: bool,
    pub(crate) facts: Answer,
    pub(crate) named: Vec<End>,
}

impl WhyAnswer {
    pub fn of(
        answer: &Answer,
        (timeline, world): (&Timeline, &World),
        wording: &Wording<'_>,
    ) -> Self {
        let sentences = answer.sentences(world).into_iter();
        Self {
            kind: answer.wait.question.word(),
            question: answer.question(world).worded(wording),
            sentences: sentences
                .map(|it| WhySentence::of(&it, timeline, wording))
                .collect(),
            is_testing: false,
            is_cause_known: true,
            has_other_run: false,
            facts: answer.clone(),
            named: answer.parties(),
        }
    }

    /// Adds the third sentence. `scripted` are the steps of the commands that a lesson has given.
    pub fn conclude(
        &mut self,
        finding: &Finding,
        scripted: &[u64],
        timeline: &Timeline,
        wording: &Wording<'_>,
    ) {
        let sentence = finding.sentence(&self.facts.wait.question, scripted);
        self.sentences
            .extend(sentence.map(|it| WhySentence::of(&it, timeline, wording)));
        self.is_testing = false;
        self.is_cause_known = finding.is_conclusive();
        self.has_other_run = !finding.commands().is_empty();
    }
}

impl WhySentence {
    fn of(sentence: &Sentence, timeline: &Timeline, wording: &Wording<'_>) -> Self {
        let place = |step: &u64| Some((step + 1, timeline.index(*step)?.at));
        Self {
            text: sentence.phrase.worded(wording),
            places: sentence.steps.iter().filter_map(place).collect(),
            rule: sentence.rule,
        }
    }
}

/// The replays for one answer.
#[derive(Clone, Debug)]
pub(crate) struct Inquiry {
    pub(crate) index: usize,
    /// A run file may grow or be replaced meanwhile.
    pub(crate) branch: Arc<BranchState>,
    pub(crate) experiment: Experiment,
    pub(crate) finding: Option<Finding>,
}

/// The answers of one moment. While one is open, they stay as they are, wherever its links lead.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WhyView {
    pub answers: Vec<WhyAnswer>,
    pub open: Option<usize>,
    /// The other facts of that moment's result.
    pub details: Text,
    pub(crate) asked_at: MovePosition,
}

impl WhyView {
    pub(crate) fn opened(&self) -> Option<&WhyAnswer> {
        self.answers.get(self.open?)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyAction {
    /// Opens the answer with this index, at the moment at which it was asked.
    Open(usize),
    /// Shows this position, and keeps the answer open.
    Show(u64),
    Close,
    /// Plays the run without the commands that the open answer blames. Undo returns from it.
    ShowOtherRun {
        watch: bool,
    },
}
