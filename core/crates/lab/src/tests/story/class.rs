//! Tests of what a teacher needs: questions about a map, their preview, and jumps in a lecture.

use super::*;
use crate::Handout;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::features::editor::Draft;
use crate::features::map::MapAction;

const LESSON: &str = include_str!("../../../../../../static/examples/read-a-map.md");
const VISIBLE: &str = "visible: always";

fn files(text: &str) -> LessonFiles {
    LessonFiles {
        lesson: text.to_owned(),
        translation: None,
    }
}

fn at_map(text: &str) -> Lab {
    let lesson = Lesson::read(files(text)).expect("it has no error");
    assert_eq!(lesson.warnings(), []);
    let mut lab = Lab::open_lesson(Arc::new(lesson)).expect("it runs");
    lab.dispatch(Action::Go("beat:map".to_owned()));
    finish(&mut lab);
    lab
}

fn draft(text: &str) -> Draft {
    let mut draft = Draft::default();
    draft.read(files(text));
    while draft.work() {}
    draft
}

fn line_with(text: &str, words: &str) -> u32 {
    text.lines()
        .position(|line| line.contains(words))
        .expect(words) as u32
        + 1
}

fn printed_maps(lab: &Lab) -> usize {
    let chapters = Handout::of(lab, true).chapters;
    chapters.iter().filter(|it| it.map.is_some()).count()
}

#[test]
fn a_visible_map_stays_through_all_questions_of_its_chapter() {
    let mut lab = at_map(LESSON);
    assert_eq!(printed_maps(&lab), 1);
    for _ in 0..2 {
        let map = Arc::clone(lab.map().expect("it is visible"));
        lab.dispatch(Action::Map(MapAction::Watch { watch: false }));
        finish(&mut lab);
        assert!(lab.map_behind().is_some());
        lab.dispatch(Action::Map(MapAction::Back));
        assert!(lab.is_asking());
        lab.dispatch(Action::Give(Given::Answer(0)));
        assert!(
            lab.map() == Some(&map),
            "an answer does not restart the map"
        );
        lab.dispatch(Action::Next { watch: false });
    }
    assert!(lab.map().is_none());
}

#[test]
fn a_predicted_map_is_neither_shown_nor_printed_before_a_scored_answer() {
    for setting in ["", "visible: after-answer"] {
        let mut lab = at_map(&LESSON.replace(VISIBLE, setting));
        assert!(lab.map().is_none() && printed_maps(&lab) == 0);
        lab.dispatch(Action::Give(Given::Answer(0)));
        assert!(lab.map().is_some() && printed_maps(&lab) == 1);
        lab.dispatch(Action::Next { watch: false });
        assert!(lab.is_asking() && lab.map().is_none());
    }
}

#[test]
fn the_editor_warns_of_a_hidden_map_and_of_a_goal_without_a_label() {
    let mut example = draft(LESSON);
    example.check();
    assert_eq!(example.problems(), []);
    assert_eq!(
        draft(&LESSON.replace(VISIBLE, "visible: after-answer")).problems(),
        []
    );
    for (text, place, words) in [
        (LESSON.replace(VISIBLE, ""), "```map", VISIBLE),
        (
            LESSON.replace(VISIBLE, "visible: yes"),
            "visible:",
            "always or after-answer",
        ),
        (LESSON.replace("label:", "hint:"), "goal:", "“S2 leads”"),
    ] {
        let problems = draft(&text).problems();
        assert_eq!(problems.len(), 1, "{problems:?}");
        assert_eq!(problems[0].line, line_with(&text, place));
        assert!(problems[0].what.en.contains(words), "{problems:?}");
    }
}

#[test]
fn the_preview_shows_the_block_under_the_cursor() {
    let text = LESSON.replace(VISIBLE, "");
    let (draft, mut lab) = (draft(&text), at_map(&text));
    for words in ["write: /order", "goal:", "###", "## Task", "```map"] {
        let line = line_with(&text, words);
        let moment = draft.moment_at(line, false).expect("a moment");
        lab.preview(draft.playable().expect("it plays"), &moment);
        finish(&mut lab);
        if let Some(block) = draft.block_at(line, false) {
            lab.preview_block(block);
        }
        assert_eq!(
            lab.task().is_some(),
            matches!(words, "goal:" | "## Task"),
            "{words}"
        );
        assert_eq!(
            lab.map().is_some(),
            matches!(words, "write: /order" | "```map"),
            "{words}"
        );
        assert_eq!(lab.is_asking(), words == "###", "{words}");
    }
}

#[test]
fn a_lecturer_jumps_between_any_two_chapters_and_uses_up_no_question() {
    let mut lab = at_map(LESSON);
    let count = lab.chapter_titles().len();
    for number in (1..=count).flat_map(|from| (1..=count).flat_map(move |to| [from, to])) {
        lab.jump_to_chapter(number);
        assert_eq!(lab.story_view().number, number);
        assert_eq!(lab.is_asking(), matches!(number, 2 | 3), "{number}");
        assert_eq!(lab.results(), []);
    }
    for missing in [0, count + 1] {
        lab.jump_to_chapter(missing);
        assert_eq!(lab.story_view().number, count);
    }
    lab.dispatch(Action::SeekBeat("map".to_owned()));
    assert!(lab.is_asking());
    lab.dispatch(Action::Map(MapAction::Watch { watch: false }));
    finish(&mut lab);
    lab.jump_to_chapter(count);
    assert!(lab.story_view().is_at_last_chapter());
}
