//! Notes what the reader does in a unit's score.

use std::rc::Rc;

use super::CountedAnswer;
use super::presses::ReaderEvent;
use super::saved::{Record, Saved, Storage};
use crate::Lab;
use crate::teaching::course::{Course, LinkTarget, UnitRecord};
use crate::teaching::progress::LessonPart;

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
    /// Without an id, the key is the address of the unit's file or else its title, because those
    /// stay the same when the teacher corrects or adds a lesson.
    pub fn open(storage: Rc<dyn Storage>, course: &Course, address: Option<&str>) -> Self {
        let plain_key = |name: &str| format!("unit.{name}");
        let name = address.unwrap_or(&course.title.en);
        let Some(id) = course.files.unit.id() else {
            let blank = UnitRecord::read(course, "");
            return Self(Saved::open(Some(storage), plain_key(name), blank));
        };
        let key = key_with_id(&*storage, course, &id, address);
        // The unit may have been begun before it had an id, and that may be its old title.
        let mut earlier = [&*id, name].into_iter();
        let earlier = earlier.find_map(|it| storage.read(&plain_key(it)));
        let earlier = earlier.filter(|_| storage.read(&key).is_none());
        let record = UnitRecord::read(course, earlier.as_deref().unwrap_or_default());
        let mut saved = Saved::open(Some(storage), key, record);
        if earlier.is_some() {
            // After a refusal, the old key is still there for the next visit.
            saved.save();
        }
        Self(saved)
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
                    let counted = match CountedAnswer::of(question, given) {
                        // Only a host's record is ever shown again.
                        CountedAnswer::Wrong(_) if !self.is_hosted() => CountedAnswer::Wrong(None),
                        counted => counted,
                    };
                    self.0.change(move |it| it.answer(part, index, counted));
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

    /// Makes the lab ask each question that has no result, and show the others as a host has
    /// counted them. Returns true if it had closed an open one.
    pub fn ask_open_questions(&self, course: &Course, lab: &mut Lab) -> bool {
        let Some(part) = course.part_shown(lab) else {
            return false;
        };
        let questions = course.parts[part]
            .questions()
            .zip(self.record().results(part));
        let mut open = Vec::new();
        for (question, result) in questions {
            match result {
                None => open.push(question.at.as_str()),
                Some(counted) if self.is_hosted() => {
                    lab.show_counted_answer(&question.at, *counted)
                }
                Some(_) => {}
            }
        }
        lab.return_to_questions(open)
    }
}

/// A file that was copied by hand has the id of its original. So two units with one id share
/// their score only if they also share the title, the lessons or the address. Each of these is
/// stored as an alias of the key.
fn key_with_id(storage: &dyn Storage, course: &Course, id: &str, address: Option<&str>) -> String {
    let lessons = course.parts.iter().map(|part| match &part.target {
        LinkTarget::File(_) => format!("{:08x}", part.lesson.version()),
        // A later release may change this lesson, which does not make it another unit.
        LinkTarget::BuiltIn(id) => id.clone(),
    });
    let title = &course.title.en;
    let marks = [
        Some(format!("title.{title}")),
        Some(format!("lessons.{}", lessons.collect::<Vec<_>>().join(","))),
        address.map(|it| format!("address.{it}")),
    ];
    let alias = |mark| format!("alias-of-unit.{id}.{mark}");
    let aliases: Vec<String> = marks.into_iter().flatten().map(alias).collect();
    let known = aliases.iter().find_map(|it| storage.read(it));
    let key = known.unwrap_or_else(|| format!("score-of-unit.{id}.{title}"));
    for alias in aliases.iter().filter(|it| storage.read(it).is_none()) {
        // A storage that refuses this refuses the first answer too, and that is reported.
        let _ = storage.write(alias, &key);
    }
    key
}
