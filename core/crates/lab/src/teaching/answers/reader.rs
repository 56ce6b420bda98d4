//! Notes what the reader does in their own progress, and opens a lesson with what that holds.

use std::rc::Rc;

use super::presses::ReaderEvent;
use super::saved::{Record, Saved, Storage};
use crate::teaching::practice::PracticeKind;
use crate::teaching::progress::{LastPlace, LessonPart, Progress, RouteStep};
use crate::{Action, Activity, Card, Lab};

const KEY: &str = "progress";
const NOTES_KEY: &str = "progress-notes";

/// Presents the record and the notes of the book's articles as one text.
struct WithNotes(Rc<dyn Storage>);

impl WithNotes {
    fn notes(&self) -> Option<String> {
        self.0.read(NOTES_KEY).filter(|notes| !notes.is_empty())
    }
}

impl Storage for WithNotes {
    fn read(&self, key: &str) -> Option<String> {
        match (self.0.read(key), self.notes()) {
            (Some(record), Some(notes)) => Some(format!("{record}\n{notes}")),
            (record, notes) => record.or(notes),
        }
    }

    /// The text includes what the notes say. If they stayed, they would undo a new start.
    fn write(&self, key: &str, text: &str) -> bool {
        self.0.write(key, text) && (self.notes().is_none() || self.0.write(NOTES_KEY, ""))
    }
}

impl Record for Progress {
    fn reread(&self, stored: &str) -> Option<Self> {
        Self::read(stored)
    }

    fn replacing(&self, _: &str) -> String {
        self.to_string()
    }
}

/// Saves the results of 0.4.0 at once, because the notes of an article would take their place.
fn migrate(storage: &dyn Storage, cards: &[Card]) -> Option<Progress> {
    let notes = storage.read(KEY).unwrap_or_default();
    if Progress::has_head(&notes) {
        return None;
    }
    let migrated = Progress::migrated(cards, |key| storage.read(key));
    if migrated != Progress::default() {
        // After a refusal, the old keys are still there for the next visit.
        let _ = storage.write(KEY, &format!("{migrated}{notes}"));
    }
    Some(migrated)
}

/// What the reader has done in a chapter of an article.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArticleEvent {
    Reached(LessonPart),
    /// The choice is the option's index in the lesson's file.
    Opened {
        choice: usize,
        is_right: bool,
    },
}

pub struct ReaderRecord {
    saved: Saved<Progress>,
    /// The lab's edition when it was given the earlier responses.
    recalled_at: Option<u64>,
    /// The chapters whose questions those responses have closed.
    recalled: Vec<String>,
    /// The chapter whose missed question is being asked again.
    reviewed: Option<String>,
}

impl ReaderRecord {
    pub fn open(storage: Option<Rc<dyn Storage>>, cards: &[Card]) -> Self {
        let migrated = storage
            .as_deref()
            .and_then(|storage| migrate(storage, cards));
        let storage = storage.map(|storage| Rc::new(WithNotes(storage)) as Rc<dyn Storage>);
        Self {
            saved: Saved::open(storage, KEY.to_owned(), migrated.unwrap_or_default()),
            recalled_at: None,
            recalled: Vec::new(),
            reviewed: None,
        }
    }

    pub const fn progress(&self) -> &Rc<Progress> {
        self.saved.record()
    }

    pub const fn is_unsaved(&self) -> bool {
        self.saved.is_unsaved()
    }

    pub fn refresh(&mut self) {
        self.saved.refresh();
    }

    pub fn note(&mut self, lab: &Lab, event: ReaderEvent) {
        let (Some(lesson), Some(id)) = (lab.lesson().cloned(), lab.scenario()) else {
            return;
        };
        match event {
            ReaderEvent::Answered { chapter, given } => {
                self.saved
                    .change(move |it| it.answer(&lesson, &chapter, given));
            }
            ReaderEvent::Reached { chapter, part } if !self.is_reviewing() => {
                let place = LastPlace {
                    lesson: id,
                    chapter,
                    part,
                };
                self.saved.change(move |it| it.reach(place.clone()));
            }
            ReaderEvent::Solved => self.saved.change(move |it| it.solve(&id)),
            ReaderEvent::Reached { .. } | ReaderEvent::Attempted { .. } => {}
        }
    }

    pub fn note_in_article(&mut self, lesson: String, chapter: String, event: ArticleEvent) {
        // The lab has not heard of this, and must be told before the reader plays.
        self.recalled_at = None;
        self.saved.change(move |it| match event {
            ArticleEvent::Reached(part) => it.read_up_to(LastPlace {
                lesson: lesson.clone(),
                chapter: chapter.clone(),
                part,
            }),
            ArticleEvent::Opened { choice, is_right } => {
                it.open_option(&lesson, &chapter, choice, is_right);
            }
        });
    }

    /// Adds a record that was saved as a file.
    pub fn merge(&mut self, other: Progress) {
        self.recalled_at = None;
        self.saved.change(move |it| it.merge(&other));
    }

    pub fn start_again(&mut self, lessons: Vec<String>) {
        self.saved
            .change(move |it| lessons.iter().for_each(|id| it.start_again(id)));
    }

    pub fn take_up(&mut self, step: RouteStep) {
        self.saved.change(move |it| it.take_up(step));
    }

    pub fn pass_drill(&mut self, kind: PracticeKind) {
        self.saved.change(move |it| it.pass_drill(kind));
    }

    pub fn forget_route(&mut self) {
        self.saved.change(Progress::forget_route);
    }

    /// Closes the questions of a newly opened lesson that the reader has answered before.
    pub fn recall(&mut self, lab: &mut Lab) {
        if let (Some(lesson), None, Activity::Lesson) =
            (lab.lesson(), lab.working(), lab.activity())
            && self.recalled_at.replace(lab.edition()) != Some(lab.edition())
        {
            let mut responses = self.progress().responses(lesson);
            responses.retain(|(chapter, _)| self.reviewed.as_ref() != Some(chapter));
            self.recalled.extend(lab.recall(responses));
        }
    }

    /// A lecturer's own answers from an earlier day must not be shown to the class.
    pub fn withdraw(&mut self, lab: &mut Lab) {
        self.recalled_at = None;
        lab.ask_again(&std::mem::take(&mut self.recalled));
    }

    /// Shows the open lesson's next missed question. Returns false if it has none.
    pub fn review(&mut self, lab: &mut Lab) -> bool {
        let Some(lesson) = lab.lesson() else {
            return false;
        };
        let current = lesson.clone();
        self.saved.change(move |it| it.drop_outdated(&current));
        self.reviewed = self.progress().next_missed(lesson).map(str::to_owned);
        if let Some(chapter) = &self.reviewed {
            lab.dispatch(Action::Go(format!("beat:{chapter}")));
            lab.ask_again(std::slice::from_ref(chapter));
        }
        self.is_reviewing()
    }

    pub const fn is_reviewing(&self) -> bool {
        self.reviewed.is_some()
    }

    pub fn end_review(&mut self) {
        self.reviewed = None;
    }
}
