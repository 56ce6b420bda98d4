//! The result of a fault or write that the reader has caused, as reported in the story view.

use zablab_store::base::Text;

/// A short verdict with its explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Consequence {
    /// The verdict, such as `Your write is lost.`
    pub head: Text,
    /// The reason, in a sentence or two.
    pub text: Text,
    /// What did not fit into `text`, which may be nothing. The page folds it away.
    pub details: Text,
    /// True only if the result is a successful backup or restore. It is false for every other result, even for a write that
    /// was committed.
    pub is_success: bool,
}

/// The result of the reader's own run, and that of the lesson for comparison.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RunResult {
    pub(crate) own: Consequence,
    pub(crate) lesson: Option<Consequence>,
}

impl From<Consequence> for RunResult {
    fn from(own: Consequence) -> Self {
        Self { own, lesson: None }
    }
}

/// A run that the reader has begun by acting in the middle of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnRun {
    /// The chapter that the reader was at or on the way to, counted from 1.
    pub chapter: usize,
    /// Whether the run has ended with its answer, so that the main button leads back to the lesson.
    pub has_ended: bool,
    /// How the lesson itself ends, unless that could give an answer away.
    pub in_lesson: Option<Consequence>,
}
