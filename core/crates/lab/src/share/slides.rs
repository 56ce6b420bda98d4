//! A lesson on a slide, where the deck and not the reader decides which answers are shown.

use crate::base::anchor::Anchor;
use crate::content::lesson::guide::Question;
use crate::playing::controls::{places, questions};
use crate::playing::player::Player;
use crate::playing::reader::Given;

/// What a slide shows after one press of the clicker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlideStep {
    /// The moment, as [`Anchor::parse`] reads it.
    pub at: String,
    /// Whether the question that is asked there is shown with its answer.
    pub reveals: bool,
}

/// A step for each moment, and another for the answer to its question, unless a later chapter explains that.
pub(crate) fn steps(player: &Player, moments: Vec<String>) -> Vec<SlideStep> {
    // The slide asks the questions even if it is made in a view that does not.
    let lesson = player.run.lesson().filter(|_| player.run.shown() == 0);
    let guide = lesson.and_then(|it| it.guide.as_ref());
    let mut steps = Vec::new();
    for at in moments {
        let mut questions = guide.iter().flat_map(|it| &it.questions);
        let has_reply = questions.any(|it| {
            (it.then.is_empty() || it.then == it.at)
                && Anchor::Beat(it.at.clone()).to_string() == at
        });
        let step = |reveals| SlideStep {
            at: at.clone(),
            reveals,
        };
        steps.push(step(false));
        steps.extend(has_reply.then(|| step(true)));
    }
    steps
}

/// Sets the answers for a step, whatever was shown before: earlier questions get their right answer, and later ones are open.
pub(crate) fn set_answers(player: &mut Player, at: &str, reveals: bool) {
    // The animations prepared so far may extend past questions that are about to be asked again.
    player.forget_stage();
    questions::reopen_all(player);
    places::go(player, at);
    if reveals {
        questions::give(player, Given::Skipped);
    }
    let right_answer = |question: &Question| {
        player.reader.given(question)?;
        let right = question.answers.iter().position(|it| it.right)?;
        Some((question.at.clone(), Given::Answer(right)))
    };
    let answers = player.reader.questions().filter_map(right_answer).collect();
    player.reader.set_answers(answers);
}
