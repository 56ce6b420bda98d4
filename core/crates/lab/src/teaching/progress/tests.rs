//! Tests of the progress record, and of a lesson that opens with it.

use std::sync::Arc;

use super::*;
use crate::teaching::course::{CourseFiles, as_unit, without_waiting};
use crate::{Action, Group, Lab, Library};

/// Readers have records of this format, so it must stay readable.
const FORMAT_1: &str = "zablab-progress 1
place ephemerals java end
finished ephemerals
solved ephemerals
answer ephemerals moved - reviewed
answer ephemerals registered 1 missed
answer leader-dies power-loss 1 right
";

fn lesson(id: &str) -> Arc<Lesson> {
    Library::default().lesson(id).expect("it is bundled")
}

#[test]
fn a_missed_question_is_asked_until_it_is_right_and_keeps_its_first_answer() {
    let (mut progress, lesson_1, ephemerals) = (
        Progress::default(),
        lesson("leader-dies"),
        lesson("ephemerals"),
    );
    progress.answer(&ephemerals, "registered", Given::Answer(1));
    progress.answer(&ephemerals, "moved", Given::Skipped);
    assert_eq!(progress.next_missed(&ephemerals), Some("registered"));
    progress.answer(&ephemerals, "registered", Given::Skipped);
    assert_eq!(progress.next_missed(&ephemerals), Some("moved"));
    progress.answer(&ephemerals, "moved", Given::Answer(1));
    progress.answer(&lesson_1, "power-loss", Given::Answer(1));
    progress.answer(&lesson_1, "power-loss", Given::Answer(0));
    progress.reach(LastPlace {
        lesson: "ephemerals".to_owned(),
        chapter: "java".to_owned(),
        part: LessonPart::End,
    });
    progress.solve("ephemerals");
    assert_eq!(progress.to_string(), FORMAT_1);
    assert_eq!(Progress::read(FORMAT_1).as_ref(), Some(&progress));
    progress.start_again("ephemerals");
    assert_eq!(
        progress.to_string(),
        "zablab-progress 1\nanswer leader-dies power-loss 1 right\n"
    );
}

#[test]
fn damage_costs_only_its_line_and_a_later_format_is_not_read() {
    let damaged = format!("{FORMAT_1}answer x\n\0\nanswer ephemerals gone 9 missed");
    let mut progress = Progress::read(&damaged).expect("it is format 1");
    progress.drop_outdated(&lesson("ephemerals"));
    assert_eq!(progress.to_string(), FORMAT_1);
    assert_eq!(Progress::read("zablab-progress 2\n"), None);
}

#[test]
fn a_finished_lesson_opens_up_to_its_unanswered_question_and_can_ask_one_question_again() {
    let progress = Progress::read(FORMAT_1).expect("it is format 1");
    let mut lab = Lab::open_story(Some("ephemerals"));
    lab.recall(progress.responses(&lesson("ephemerals")));
    let chapters = lab.story_view().chapters;
    let last_open = chapters.iter().rfind(|chapter| chapter.step.is_some());
    assert_eq!(last_open.map(|chapter| &*chapter.id), Some("expired"));
    assert_eq!(lab.chosen_answers(), [("registered", 1)]);
    lab.dispatch(Action::Go("beat:java".to_owned()));
    assert_eq!(lab.anchor().to_string(), "beat:java");
    lab.dispatch(Action::Go("beat:registered".to_owned()));
    lab.ask_again(&["registered".to_owned()]);
    assert!(lab.is_asking());
}

#[test]
#[ignore = "slow"]
fn the_results_of_a_course_survive_the_migration() {
    let cards = Lab::gallery();
    for group in Group::ALL.into_iter().filter(|group| group.is_course()) {
        let (unit, source) = (
            as_unit(&cards, group).expect("it is a course"),
            CourseFiles::default(),
        );
        let course = without_waiting(Course::read(unit, &source, None))
            .and_then(|read| read.course)
            .expect("it opens");
        let mut lab = Lab::open_lesson(Arc::clone(&course.parts[0].lesson)).expect("it runs");
        while !lab.story_view().is_at_last_chapter() {
            lab.dispatch(if lab.is_asking() {
                Action::Give(Given::Answer(0))
            } else {
                Action::NextChapter
            });
        }
        let mut old = UnitRecord::read(&course, "");
        assert!(old.note(&course, &lab));
        let progress = Progress::migrated(&cards, |name| match name {
            "done.gossip" => Some("yes".to_owned()),
            _ => (name == format!("unit.{}", course.title.en)).then(|| old.text()),
        });
        assert_eq!(progress.of_course(&course), old);
        assert_eq!(
            progress.missed().count(),
            old.score().answered - old.score().right
        );
        assert!(progress.is_finished("gossip"));
    }
}

#[test]
fn a_look_into_a_finished_lesson_keeps_the_place_in_an_unfinished_one() {
    let mut progress = Progress::read(FORMAT_1).expect("it is format 1");
    for (lesson, part) in [
        ("leader-dies", LessonPart::Chapter(2)),
        ("ephemerals", LessonPart::Task),
    ] {
        progress.reach(LastPlace {
            lesson: lesson.to_owned(),
            chapter: "copies".to_owned(),
            part,
        });
    }
    assert!(progress.to_string().contains("place leader-dies copies 2"));
}

#[test]
fn the_notes_of_articles_give_first_answers_places_and_finished_lessons() {
    let notes = "opened ephemerals registered 0 right
opened ephemerals expired 0 wrong
opened ephemerals expired 1 right
opened election votes x wrong
read leader-dies returned end
read election votes 3
read ephemerals moved 3
";
    let progress = Progress::read(&format!("{FORMAT_1}{notes}")).expect("it is format 1");
    let expected = FORMAT_1
        .replace("ephemerals java end", "election votes 3")
        .replace("solved", "finished leader-dies\nsolved");
    assert_eq!(
        progress.to_string(),
        expected + "answer ephemerals expired 0 missed\n"
    );
}
