//! Notes what the reader does in a unit's score.

use std::rc::Rc;

use super::presses::ReaderEvent;
use super::saved::{Record, Saved, Storage};
use crate::teaching::course::{Course, UnitRecord};
use crate::teaching::progress::LessonPart;
use crate::{Given, Lab};

impl Record for UnitRecord {
    fn reread(&self, stored: &str) -> Option<Self> {
        Some(self.with_results_of(stored))
    }

    /// Units with the same title share a key, so the entries of unknown lessons must stay.
    fn replacing(&self, stored: &str) -> String {
        self.unknown_entries(stored)
            .fold(self.text(), |text, entry| text + "," + entry)
    }
}

pub struct UnitAnswers(Saved<UnitRecord>);

impl UnitAnswers {
    /// The key is the address of the unit's file or else its title, because those stay the same
    /// when the teacher corrects or adds a lesson.
    pub fn open(storage: Rc<dyn Storage>, course: &Course, address: Option<&str>) -> Self {
        let key = format!("unit.{}", address.unwrap_or(&course.title.en));
        Self(Saved::open(
            Some(storage),
            key,
            UnitRecord::read(course, ""),
        ))
    }

    /// Continues from the record that a frame's host has kept.
    pub fn hosted(course: &Course, record: &str) -> Self {
        Self(Saved::open(
            None,
            String::new(),
            UnitRecord::read(course, record),
        ))
    }

    pub fn record(&self) -> &UnitRecord {
        self.0.record()
    }

    pub const fn is_hosted(&self) -> bool {
        self.0.is_hosted()
    }

    pub const fn is_unsaved(&self) -> bool {
        self.0.is_unsaved()
    }

    pub fn refresh(&mut self) {
        self.0.refresh();
    }

    pub fn note(&mut self, course: &Course, lab: &Lab, event: ReaderEvent) {
        let Some(part) = course.part_shown(lab) else {
            return;
        };
        match event {
            ReaderEvent::Answered { chapter, given } => {
                let mut questions = course.parts[part].questions().enumerate();
                if let Some((index, question)) = questions.find(|(_, it)| it.at == chapter) {
                    let is_right = matches!(given, Given::Answer(at)
                        if question.answers.get(at).is_some_and(|it| it.right));
                    self.0.change(move |it| it.answer(part, index, is_right));
                }
            }
            ReaderEvent::Reached {
                part: LessonPart::End,
                ..
            } => self.0.change(move |it| it.finish(part)),
            _ => {}
        }
    }

    pub fn start_again(&mut self) {
        self.0.change(|it| *it = it.with_results_of(""));
    }

    /// Makes the lab ask each question that has no result. Returns true if it had closed one.
    pub fn ask_open_questions(&self, course: &Course, lab: &mut Lab) -> bool {
        let Some(part) = course.part_shown(lab) else {
            return false;
        };
        let questions = course.parts[part]
            .questions()
            .zip(self.record().results(part));
        let open = questions.filter(|(_, result)| result.is_none());
        lab.return_to_questions(open.map(|(it, _)| it.at.as_str()).collect())
    }
}
