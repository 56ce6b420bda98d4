//! Notes what a student does in their homework, which is stored as the text of a hand-in.

use std::rc::Rc;

use zablab_store::base::Text;

use super::presses::ReaderEvent;
use super::saved::{Record, Saved, Storage};
use crate::Lab;
use crate::teaching::homework::{Assignment, Homework, Student};

impl Record for Assignment {
    /// Homework cannot be started again, so a tab keeps its work even if the storage has lost it.
    fn reread(&self, stored: &str) -> Option<Self> {
        let mut work = self.clone();
        work.take_over(stored);
        Some(work)
    }

    fn replacing(&self, _: &str) -> String {
        self.hand_in().to_string()
    }
}

pub struct HomeworkAnswers(Saved<Assignment>);

impl HomeworkAnswers {
    /// `hosted` is the work that a frame's host has kept. The storage is then left alone.
    ///
    /// # Errors
    /// As for [`Assignment::begin`].
    pub fn open(
        storage: Rc<dyn Storage>,
        homework: &Homework,
        student: Student,
        hosted: Option<&str>,
    ) -> Result<Self, Text> {
        let prefix = format!("homework.{:08x}.{}", homework.version(), student.key());
        let [key, untranslated] = homework.titles().map(|title| format!("{prefix}.{title}"));
        let storage = hosted.is_none().then_some(storage);
        let stored = |key| storage.as_ref().and_then(|it| it.read(key));
        // Up to release 0.6.0 the key had no title, so that record may be another homework's.
        let mut work = Assignment::begin(homework, student, &stored(&prefix).unwrap_or_default())?;
        if let Some(record) = hosted {
            // A host keeps one record for each homework, so another title is a corrected one.
            work.take_over(record);
        } else if untranslated != key {
            work.take_over(&stored(&untranslated).unwrap_or_default());
        }
        Ok(Self(Saved::open(storage, key, work)))
    }

    pub const fn work(&self) -> &Rc<Assignment> {
        self.0.record()
    }

    pub const fn is_unsaved(&self) -> bool {
        self.0.is_unsaved()
    }

    pub fn refresh(&mut self) {
        self.0.refresh();
    }

    pub fn note(&mut self, lab: &Lab, event: ReaderEvent) {
        match (self.work().part_in(lab), event) {
            (Some(part), ReaderEvent::Answered { chapter, given }) => {
                self.0.change(move |it| it.answer(part, &chapter, given));
            }
            (
                Some(0),
                ReaderEvent::Attempted {
                    actions,
                    solved_with,
                },
            ) => {
                self.0.change(move |it| it.attempt(&actions, solved_with));
            }
            _ => {}
        }
    }

    /// Makes the lab show the answers that count, which another tab may have given, and ask the
    /// other questions. Returns true if it had closed one of those.
    pub fn ask_open_questions(&self, lab: &mut Lab) -> bool {
        let Some(part) = self.work().part_in(lab) else {
            return false;
        };
        let mut open = Vec::new();
        for (chapter, given) in self.work().answers(part) {
            match given {
                Some(given) => lab.replace_answer(chapter, given),
                None => open.push(chapter),
            }
        }
        lab.return_to_questions(open)
    }
}
