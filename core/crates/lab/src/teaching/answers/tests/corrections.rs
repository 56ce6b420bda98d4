//! Tests of stored work after the teacher has corrected or copied a homework or a unit.

use super::*;
use crate::teaching::homework::{Assignment, HandIn};

const TITLE: (&str, &str) = ("Three questions", "Four questions");
const COMMAND: (&str, &str) = ("## Last\n```zab\nrun 1ms", "## Last\n```zab\nrun 2ms");
const GOAL: (&str, &str) = ("goal: leader 4", "goal: leader 4\ngoal: crash 1");

fn text(id: Option<&str>, edits: &[(&str, &str)]) -> String {
    let lesson = edits.iter().fold(LESSON.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replacen(old, new, 1)
    });
    let files = LessonFiles {
        lesson,
        translation: None,
    };
    id.map_or_else(|| files.clone(), |id| files.with_id(id))
        .lesson
}

fn tab(text: &str, memory: &Rc<Memory>) -> Tab {
    Tab::with(course("a.md", text), Kind::Homework, memory)
}

fn work(tab: &Tab) -> &Assignment {
    match &tab.answers {
        Answers::Homework(it) => it.work(),
        _ => panic!("it is no homework"),
    }
}

/// The points and the notes of a hand-in, as the teacher gets them from its file.
fn graded(text: &str, hand_in: &HandIn) -> (usize, String) {
    let mut book = Gradebook::new(homework(text, None));
    book.add("a.txt", Ok(hand_in.to_string().as_bytes()));
    let row = &book.rows()[0];
    (row.points(), row.note().en)
}

#[test]
fn homework_is_found_by_its_id_together_with_its_title_or_its_version() {
    let (a, b, title) = (Some("a"), Some("b"), Some(TITLE.0));
    for (then, now, edits, kept) in [
        (a, a, &[TITLE][..], 4),
        (a, a, &[COMMAND], 4),
        (a, a, &[TITLE, COMMAND], 0),
        (a, b, &[], 0),
        (None, a, &[], 4),
        (None, a, &[TITLE], 0),
        (None, title, &[TITLE], 4),
        (None, None, &[TITLE], 0),
        (None, None, &[COMMAND], 0),
        (title, b, &[], 0),
    ] {
        let (memory, first) = (Rc::default(), text(then, &[]));
        tab(&first, &memory).attempt(&[5]);
        let found = [text(now, edits), first].map(|it| done(&homework(&it, None), &memory, None));
        assert_eq!(found, [kept, 4], "{then:?} {now:?} {edits:?}");
    }
}

#[test]
fn work_that_is_only_opened_follows_one_correction_after_another() {
    let (memory, id) = (Rc::default(), Some("a"));
    tab(LESSON, &memory).attempt(&[5]);
    let third_title = (TITLE.0, "Five questions");
    for edits in [
        &[][..],
        &[TITLE],
        &[TITLE, COMMAND],
        &[third_title, COMMAND],
    ] {
        let text = text(id, edits);
        let found = graded(&text, work(&tab(&text, &memory)).hand_in());
        assert_eq!(found, (4, String::new()), "{edits:?}");
    }
}

#[test]
fn a_solution_of_the_earlier_task_stays_until_the_corrected_one_is_solved() {
    let (memory, first) = (Rc::default(), text(Some("a"), &[]));
    let second = text(Some("a"), &[TITLE, GOAL]);
    tab(&first, &memory).attempt(&[5]);
    let mut later = tab(&second, &memory);
    assert_eq!(later.lab.activity(), Activity::Lesson);
    later.attempt(&[2]);
    let mut later = tab(&second, &memory);
    assert!(work(&later).has_outdated_solution());
    assert_eq!(work(&later).progress().of_lesson(), (3, 4));
    let hand_in = work(&later).hand_in();
    assert_eq!(graded(&first, hand_in), (4, String::new()));
    let (points, note) = graded(&second, hand_in);
    assert!(points == 3 && note.contains("another version"), "{note}");

    later.attempt(&[1, 5]);
    let later = tab(&second, &memory);
    assert!(!work(&later).has_outdated_solution());
    assert_eq!(graded(&second, work(&later).hand_in()), (4, String::new()));
}

#[test]
fn a_tab_with_the_earlier_task_cannot_take_the_new_solution_away() {
    let (memory, second) = (Rc::default(), text(Some("a"), &[GOAL]));
    let mut old = tab(&text(Some("a"), &[]), &memory);
    tab(&second, &memory).attempt(&[1, 5]);
    old.attempt(&[5]);
    let later = tab(&second, &memory);
    assert_eq!(graded(&second, work(&later).hand_in()), (4, String::new()));
}

#[test]
fn an_answer_to_a_practice_question_of_another_kind_is_not_kept() {
    let with = |kinds: &str| {
        let block = format!("```lesson\npractice: 2 {kinds}\n```\n```zab");
        text(Some("a"), &[("```zab", &block)])
    };
    let memory = Rc::default();
    let mut before = tab(&with("commit election"), &memory);
    let own = work(&before).clone();
    own.open(1, None, &mut before.lab);
    before.act(Action::Give(Given::Answer(1)));
    for (kinds, kept) in [("commit survival", "B -"), ("election commit", "- -")] {
        let hand_in = work(&tab(&with(kinds), &memory)).hand_in().to_string();
        assert!(
            hand_in.contains(&format!("practice: {kept}\n")),
            "{hand_in}"
        );
    }
}

#[test]
fn another_version_asks_a_changed_question_again_and_keeps_the_practice_questions() {
    let practice = ("```zab", "```lesson\npractice: 2 commit\n```\n```zab");
    let swapped = (
        "Second?\n- [x] Yes\n- [ ] No",
        "Second?\n- [ ] No\n- [x] Yes",
    );
    let (memory, first) = (Rc::default(), text(Some("a"), &[practice]));
    let mut before = tab(&first, &memory);
    before.answer("q0", 0);
    before.answer("q1", 0);
    before.answer("q2", 1);
    let own = work(&before).clone();
    own.open(1, None, &mut before.lab);
    before.act(Action::Give(Given::Answer(1)));

    let second = text(Some("a"), &[practice, swapped]);
    for _ in 0..2 {
        let after = tab(&second, &memory);
        let hand_in = work(&after).hand_in().to_string();
        assert!(
            hand_in.contains("answers: A - B\npractice: B -\n"),
            "{hand_in}"
        );
        assert_eq!(after.asked(), Some(1));
        assert_eq!(work(&after).parts()[1..], own.parts()[1..]);
        let points = graded(&first, work(&before).hand_in()).0;
        assert_eq!(
            graded(&second, work(&after).hand_in()),
            (
                points - 1,
                "The practice questions are those of an earlier version".to_owned()
            )
        );
    }
}

fn unit(id: Option<&str>, title: &str, lesson: &str) -> Course {
    let mut files = course("a.md", lesson).files;
    files.unit.lesson = files.unit.lesson.replace("Week 1", title);
    if let Some(id) = id {
        files.unit.lesson += &format!("\n```lesson\nid: {id}\n```\n");
    }
    let reading = without_waiting(Course::read(files.unit.clone(), &files, None));
    let reading = reading.expect("it has all files");
    assert_eq!(reading.unit.problems, []);
    reading.course.expect("it opens")
}

#[test]
fn a_units_score_is_found_by_its_id_together_with_its_title_or_its_lessons() {
    let (a, b, other) = (Some("a"), Some("b"), text(None, &[COMMAND]));
    for (then, now, title, lesson, kept) in [
        (a, a, "Week one", LESSON, 1),
        (a, a, "Week 1", &*other, 1),
        (a, a, "Week 2", &*other, 0),
        (a, b, "Week 1", LESSON, 0),
        (None, a, "Week 1", LESSON, 1),
        (None, Some("Week 1"), "Week one", LESSON, 1),
        (None, None, "Week one", LESSON, 0),
    ] {
        let (memory, first) = (Rc::<Memory>::default(), unit(then, "Week 1", LESSON));
        Tab::with(first.clone(), Kind::Unit, &memory).answer("q0", 0);
        let right = |unit: &Course| {
            UnitAnswers::open(memory.clone(), unit, None)
                .record()
                .score()
                .right
        };
        let found = [right(&unit(now, title, lesson)), right(&first)];
        assert_eq!(found, [kept, 1], "{then:?} {now:?} {title}");
        if now.is_some() {
            assert_eq!(right(&unit(now, "Renamed again", lesson)), kept);
        }
    }
}

#[test]
fn a_new_start_of_a_unit_is_not_undone_by_the_score_from_before_its_id() {
    let (memory, with_id) = (Rc::default(), unit(Some("a"), "Week 1", LESSON));
    Tab::open(Kind::Unit, &memory).answer("q0", 0);
    Tab::with(with_id.clone(), Kind::Unit, &memory).start_again();
    assert_eq!(
        UnitAnswers::open(memory, &with_id, None)
            .record()
            .score()
            .answered,
        0
    );
}

#[test]
fn a_hosted_unit_shows_the_answers_that_counted() {
    let hosted = |record: &str| {
        let mut tab = Tab::open(Kind::Unit, &Rc::default());
        tab.answers = Answers::Unit(UnitAnswers::hosted(&tab.course, record));
        tab.follow();
        tab
    };
    let mut first = hosted("");
    first.answer("q0", 1);
    first.answer("q1", 0);
    let Answers::Unit(answers) = &first.answers else {
        panic!("it is no unit");
    };
    let record = answers.record().text();
    let mut later = hosted(&record);
    assert_eq!(
        later.lab.results(),
        [("q0", Some(false)), ("q1", Some(true))]
    );
    later.link("q0");
    assert_eq!(later.asked(), None);
    // Release 0.8.0 did not keep the letter, and a corrected lesson may call it right.
    for sign in [":w", ":A", ":Z"] {
        let earlier = hosted(&record.replace(":B", sign));
        assert_eq!(earlier.lab.results(), [("q0", None), ("q1", Some(true))]);
    }
}
