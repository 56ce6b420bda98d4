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

/// The keys of one student's work in the storage.
struct Keys<'a> {
    homework: &'a Homework,
    student: String,
}

impl Keys<'_> {
    fn version(&self) -> String {
        format!("{:08x}", self.homework.version())
    }

    fn prefix(&self, version: &str) -> String {
        format!("homework.{version}.{}", self.student)
    }

    /// `name` is the id, or else the title. They share this place, so a lesson that was handed out
    /// without an id can take its old title as one.
    fn work(&self, version: &str, name: &str) -> String {
        format!("{}.{name}", self.prefix(version))
    }

    /// For each title of a homework with an id, the key of a line with the version that was last
    /// opened and the marks of its questions.
    fn last_opened(&self) -> Vec<String> {
        let Some(id) = self.homework.id() else {
            return Vec::new();
        };
        let key = |title| format!("opened-homework.{}.{id}.{title}", self.student);
        self.homework.titles().map(key).into()
    }
}

pub struct HomeworkAnswers {
    saved: Saved<Assignment>,
    /// Where a homework with an id keeps a copy of the solved work. The links from before and after
    /// a correction of the task share `saved`, so one could overwrite the other's solution.
    solution: Option<(Rc<dyn Storage>, String)>,
}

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
        let keys = Keys {
            homework,
            student: student.key().to_owned(),
        };
        let mut work = Assignment::begin(homework, student, "")?;
        if let Some(record) = hosted {
            // A host keeps one record for each homework, so another title is a corrected one.
            work.take_over(record);
            return Ok(Self {
                saved: Saved::open(None, String::new(), work),
                solution: None,
            });
        }
        let (blank, version) = (work.hand_in().clone(), keys.version());
        let stored = |key: &str| storage.read(key).unwrap_or_default();
        // Up to release 0.6.0 the key had no title, so that record may be another homework's.
        work.take_over_if_named(homework, &stored(&keys.prefix(&version)));
        let [title, untranslated] = homework.titles();
        let name = homework.id().unwrap_or(&title);
        let last_opened = keys.last_opened();
        if let Some(line) = last_opened.iter().find_map(|key| storage.read(key))
            && let [other, marks @ ..] = &line.split(' ').collect::<Vec<_>>()[..]
            && *other != version
        {
            work.carry_over(homework, &stored(&keys.work(other, name)), marks);
        }
        // The work may have been begun before the lesson got its translation or its id.
        for earlier in [&untranslated, &title].into_iter().filter(|it| *it != name) {
            work.take_over_if_named(homework, &stored(&keys.work(&version, earlier)));
        }
        let solution = homework.id().map(|id| {
            let key = format!(
                "solved-{}.{:08x}",
                keys.work(&version, id),
                homework.checksum()
            );
            work.take_over(&stored(&key));
            (Rc::clone(&storage), key)
        });
        let has_moved = *work.hand_in() != blank;
        let mut saved = Saved::open(Some(Rc::clone(&storage)), keys.work(&version, name), work);
        // After the next correction, only the keys with the id lead to this work.
        if let Some(key) = last_opened.first()
            && (!has_moved || saved.save())
        {
            let line = [vec![version], homework.question_marks()].concat();
            // A storage that refuses this refuses the first answer too, and that is reported.
            let _ = storage.write(key, &line.join(" "));
        }
        Ok(Self { saved, solution })
    }

    pub const fn work(&self) -> &Rc<Assignment> {
        self.saved.record()
    }

    pub const fn is_unsaved(&self) -> bool {
        self.saved.is_unsaved()
    }

    pub fn refresh(&mut self) {
        self.saved.refresh();
    }

    pub fn note(&mut self, lab: &Lab, event: ReaderEvent) {
        match (self.work().part_in(lab), event) {
            (Some(part), ReaderEvent::Answered { chapter, given }) => {
                self.saved
                    .change(move |it| it.answer(part, &chapter, given));
            }
            (
                Some(0),
                ReaderEvent::Attempted {
                    actions,
                    solved_with,
                },
            ) => {
                self.saved
                    .change(move |it| it.attempt(&actions, solved_with));
                if let Some((storage, key)) =
                    self.solution.as_ref().filter(|_| solved_with.is_some())
                {
                    // A storage that refuses this has just refused the work, and that is reported.
                    let _ = storage.write(key, &self.work().hand_in().to_string());
                }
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
