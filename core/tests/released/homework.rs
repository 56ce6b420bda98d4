//! Homework in progress is found again in what a release has left in the browser's storage.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use serde_json::Value;
use zablab_core::lab::homework::{Gradebook, HandIn, Homework, Student};
use zablab_core::lab::lesson::{Lesson, LessonFiles};
use zablab_core::lab::scenarios::Scenario;
use zablab_lab::answers::{HomeworkAnswers, Storage};
use zablab_tests::released::{self, Release};

use crate::lessons::carried;
use crate::{list, text};

/// The first release whose archive has work that is stored under the homework's title.
const RELEASE: &str = "4d669788";

/// The page puts `zablab.` before each key.
struct LocalStorage(RefCell<BTreeMap<String, String>>);

impl Storage for LocalStorage {
    fn read(&self, key: &str) -> Option<String> {
        self.0.borrow().get(&format!("zablab.{key}")).cloned()
    }

    fn write(&self, key: &str, text: &str) -> bool {
        let key = format!("zablab.{key}");
        self.0.borrow_mut().insert(key, text.to_owned());
        true
    }
}

/// The homework of a link, after the teacher has edited its lesson.
fn edited(link: &Value, edit: impl Fn(&Lesson) -> LessonFiles) -> Homework {
    let fragment = text(link).trim_start_matches('#');
    let lesson = Lesson::read(edit(&carried(fragment))).expect("it can be read");
    let homework = Homework::from_fragment(fragment, &Arc::new(lesson));
    homework.expect("it holds homework").expect("it is whole")
}

fn retitled(mut files: LessonFiles) -> LessonFiles {
    files.lesson = files.lesson.replacen("# Who leads", "# Who will lead", 1);
    files
}

fn lines_without<'a>(hand_in: &'a str, keys: &[&str]) -> Vec<&'a str> {
    let is_kept = |line: &&str| !keys.iter().any(|key| line.starts_with(key));
    hand_in.lines().filter(is_kept).collect()
}

/// Opens each stored work after each of these edits in turn. Its hand-in may differ only in the
/// lines with these keys, and both get the points that the release gave.
fn assert_work_comes_back(edits: &[fn(&Lesson) -> LessonFiles], keys: &[&str]) {
    let stored = Release::unpack(RELEASE).text("stored-homework.json");
    let then: Value = serde_json::from_str(&stored).expect("it is JSON");
    let texts = serde_json::from_value(then["localStorage"].clone()).expect("they are texts");
    let storage = Rc::new(LocalStorage(texts));
    for edit in edits {
        let mut points = Vec::new();
        for work in list(&then["works"]) {
            let (homework, before) = (edited(&work["link"], edit), text(&work["hand-in"]));
            let student = Student::named(text(&work["name"])).expect("it is a name");
            let answers = HomeworkAnswers::open(storage.clone(), &homework, student, None);
            let now = answers.expect("it begins").work().hand_in().clone();
            assert_eq!(
                lines_without(&now.to_string(), keys),
                lines_without(before, keys)
            );
            let mut book = Gradebook::new(homework);
            let old = book.grade(&HandIn::read(before.as_bytes()).expect("it is a hand-in"));
            let new = book.grade(&now);
            assert!(old.is_graded && new.notes.is_empty(), "{old:?} {new:?}");
            assert_eq!((&old.answers, old.task), (&new.answers, new.task));
            points.push(old.points());
        }
        assert_eq!(points, [2, 0, 0]);
    }
}

/// Two students share the browser, and one has begun two homeworks that differ only in their title.
#[test]
fn each_student_gets_back_the_work_on_each_homework() {
    assert_work_comes_back(
        &[|lesson| lesson.files().clone()],
        &["checksum:", "practice-kinds:"],
    );
}

#[test]
fn the_work_stays_when_its_lesson_gains_an_id_and_then_another_title() {
    fn with_id(lesson: &Lesson) -> LessonFiles {
        let is_second_week = lesson.title().en.contains("two");
        lesson.files().with_new_id(is_second_week.into())
    }
    let keys = ["checksum:", "practice-kinds:", "lesson-id:", "lesson:"];
    assert_work_comes_back(&[with_id, |lesson| retitled(with_id(lesson))], &keys);
}

#[test]
fn the_work_stays_when_its_lesson_takes_the_old_title_as_its_id() {
    let edit = |lesson: &Lesson| retitled(lesson.files().with_id(&lesson.work_id()));
    assert_work_comes_back(
        &[edit],
        &["checksum:", "practice-kinds:", "lesson-id:", "lesson:"],
    );
}

#[test]
fn a_hand_in_gets_the_same_grade_and_no_note() {
    let release = Release::unpack(RELEASE);
    let link = Value::from(release.text("links/homework.txt").trim());
    let mut book = Gradebook::new(edited(&link, |lesson| lesson.files().with_new_id(1)));
    book.add("a.txt", Ok(release.text("homework/perfect.txt").as_bytes()));
    let row = &book.rows()[0];
    assert_eq!(
        (row.points(), row.faults(), &*row.note().en),
        (6, Some(2), "")
    );
}

/// A homework's link holds its own lesson. But a teacher can also grade by the id of a bundled
/// one, and these scripts have gained a snapshot since release 0.8.0.
#[test]
fn a_hand_in_keeps_its_points_when_the_script_of_a_bundled_lesson_has_changed() {
    let folder = released::folder().join("bundled-hand-ins");
    for (id, student, variant, points) in [
        ("undo-a-delete", "amara", 2, 3),
        ("undo-a-delete", "li", 1, 2),
        ("backup-policy", "amara", 1, 2),
        ("cold-and-hot-backup", "amara", 1, 1),
    ] {
        let lesson = Scenario::find(id).expect("it is bundled").lesson();
        let mut book = Gradebook::new(Homework::of(&lesson).expect("it has questions"));
        let file = std::fs::read(folder.join(format!("{id}.{student}.txt"))).expect("it is there");
        let row = book.grade(&HandIn::read(&file).expect("it is a hand-in"));
        assert_eq!((row.variant, row.points()), (Some(variant), points), "{id}");
        assert_eq!(row.note().en, "Made with another version of the lesson");
    }
}
