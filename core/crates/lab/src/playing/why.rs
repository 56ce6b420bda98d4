//! The questions that the paused moment raises, and the answer that the reader has opened.

use zablab_sim::history::Timeline;
use zablab_sim::world::{End, World};
use zablab_store::base::Instant;
use zablab_store::phrase::Wording;
use zablab_view::Text;
use zablab_view::moves::MovePosition;
use zablab_view::rules::Rule;
use zablab_view::why::Answer;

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
    pub sentences: Vec<WhySentence>,
    pub is_cause_known: bool,
    pub(crate) named: Vec<End>,
}

impl WhyAnswer {
    pub fn of(
        answer: &Answer,
        (timeline, world): (&Timeline, &World),
        wording: &Wording<'_>,
    ) -> Self {
        let place = |step: &u64| Some((step + 1, timeline.index(*step)?.at));
        let sentences = answer.sentences(world).into_iter().map(|it| WhySentence {
            text: it.phrase.worded(wording),
            places: it.steps.iter().filter_map(place).collect(),
            rule: it.rule,
        });
        Self {
            kind: answer.wait.question.word(),
            question: answer.wait.question.phrase().worded(wording),
            sentences: sentences.collect(),
            is_cause_known: false,
            named: answer.parties(),
        }
    }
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyAction {
    /// Opens the answer with this index, at the moment at which it was asked.
    Open(usize),
    /// Shows this position, and keeps the answer open.
    Show(u64),
    Close,
}
