//! Shows a returning reader the answers that a frame's host has counted.

use crate::teaching::course::record::CountedAnswer;
use crate::{Given, Lab, Question};

impl CountedAnswer {
    pub(super) fn of(question: &Question, given: Given) -> Self {
        match given {
            Given::Answer(at) if question.answers.get(at).is_some_and(|it| it.right) => Self::Right,
            Given::Answer(at) => Self::Wrong(Some(at)),
            Given::Skipped => Self::Wrong(None),
        }
    }

    /// The lesson may have been corrected since, and a wrong answer must never be shown as right.
    fn shown_for(self, question: &Question) -> Given {
        let answers = &question.answers;
        let index = match self {
            Self::Right => answers.iter().position(|it| it.right),
            Self::Wrong(at) => at.filter(|at| answers.get(*at).is_some_and(|it| !it.right)),
        };
        index.map_or(Given::Skipped, Given::Answer)
    }
}

impl Lab {
    /// Closes the question of this chapter with the answer that has counted.
    pub fn show_counted_answer(&mut self, chapter: &str, counted: CountedAnswer) {
        let guide = self.lesson().and_then(|it| it.guide.as_ref());
        let question = guide.and_then(|it| it.questions.iter().find(|it| it.at == chapter));
        if let Some(given) = question.map(|it| counted.shown_for(it)) {
            self.replace_answer(chapter, given);
        }
    }
}
