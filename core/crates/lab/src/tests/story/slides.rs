//! Tests of a lesson whose answers are revealed by a deck, or read again later.

use super::*;
use crate::sweep::Extent;
use crate::{Given, sweep};

sweep!(
    #[ignore = "slow"]
    a_slide_asks_and_then_answers_every_question_in_both_directions
);
fn a_slide_asks_and_then_answers_every_question_in_both_directions(extent: Extent) {
    for lesson in extent.lessons() {
        let mut lab = Lab::open_story(Some(lesson.id));
        let steps = lab.slide_steps(true);
        let mut show = |step: &SlideStep| {
            lab.show_slide(&step.at, step.reveals);
            let story = lab.story_view();
            let is_right = story.answer.map(|it| it.1.right);
            (story.number, story.question.map(|it| (it.at, is_right)))
        };
        let forward: Vec<_> = steps.iter().map(&mut show).collect();
        let mut backward: Vec<_> = steps.iter().rev().map(&mut show).collect();
        backward.reverse();
        assert_eq!(forward, backward, "{}", lesson.id);

        let shown: Vec<_> = forward.into_iter().filter_map(|it| it.1).collect();
        let questions = lab.player().reader.questions();
        let expected =
            questions.flat_map(|it| [None, Some(true)].map(|answer| (it.at.clone(), answer)));
        assert_eq!(shown, expected.collect::<Vec<_>>(), "{}", lesson.id);
    }
}

#[test]
fn a_question_that_a_later_chapter_explains_stays_with_the_chapter_that_asked_it() {
    let mut lab = Lab::open_story(Some("all-must-agree"));
    while !lab.is_asking() {
        lab.dispatch(Action::NextChapter);
    }
    let asked = lab.story_view_with_reply();
    assert_eq!(asked.answer, None);
    let question = asked.question.expect("a question");
    lab.dispatch(Action::Give(Given::Answer(2)));
    lab.dispatch(Action::SeekBeat(question.then.clone()));
    lab.dispatch(Action::SeekBeat(question.at.clone()));
    let again = lab.story_view_with_reply();
    assert_eq!(again.answer, Some((2, question.answers[2].clone())));
    assert_eq!((again.prose, again.question), (asked.prose, Some(question)));
}
