//! Homework in progress is found again in what a release has left in the browser's storage.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::Value;
use zablab_core::lab::homework::{Homework, Student};
use zablab_lab::answers::{HomeworkAnswers, Storage};
use zablab_tests::released::Release;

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

/// Two students share the browser, and one has begun two homeworks that differ only in their title.
#[test]
fn each_student_gets_back_the_work_on_each_homework() {
    let stored = Release::unpack(RELEASE).text("stored-homework.json");
    let then: Value = serde_json::from_str(&stored).expect("it is JSON");
    let texts = serde_json::from_value(then["localStorage"].clone()).expect("they are texts");
    let storage = Rc::new(LocalStorage(texts));
    for work in list(&then["works"]) {
        let fragment = text(&work["link"]).trim_start_matches('#');
        let homework = Homework::from_fragment(fragment, &carried(fragment));
        let homework = homework.expect("it holds homework").expect("it is whole");
        let student = Student::named(text(&work["name"])).expect("it is a name");
        let answers = HomeworkAnswers::open(storage.clone(), &homework, student, None);
        let hand_in = answers.expect("it begins").work().hand_in().to_string();
        assert_eq!(hand_in, text(&work["hand-in"]));
    }
}
