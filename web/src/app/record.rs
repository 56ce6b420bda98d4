//! Notes what the reader does in their progress record, and opens a lesson with what it holds.

use std::rc::Rc;

use zablab_lab::progress::{LastPlace, LessonPart, Progress};
use zablab_lab::{Action, Activity, Given, Lab};

use crate::browser::progress;

#[derive(Default)]
pub(super) struct ReaderRecord {
    pub(super) progress: Rc<Progress>,
    /// The lab's edition when it was given the earlier responses.
    recalled_at: Option<u64>,
    /// The chapters whose questions those responses have closed.
    recalled: Vec<String>,
    place: Option<LastPlace>,
    /// Whether a lecture has led to the place that is shown, so that the reader has not reached it.
    is_after_lecture: bool,
    /// The chapter whose missed question is being asked again.
    reviewed: Option<String>,
}

impl ReaderRecord {
    pub(super) fn read() -> Self {
        Self {
            progress: Rc::new(progress::read()),
            ..Self::default()
        }
    }

    pub(super) fn refresh(&mut self) {
        self.progress = Rc::new(progress::read());
    }

    pub(super) fn change(&mut self, change: impl FnOnce(&mut Progress)) {
        progress::change(change);
        self.refresh();
    }

    pub(super) const fn is_reviewing(&self) -> bool {
        self.reviewed.is_some()
    }

    pub(super) fn end_review(&mut self) {
        self.reviewed = None;
    }

    /// Called before the lab gets the response.
    pub(super) fn note_response(&mut self, lab: &Lab, given: Given) {
        if let (true, Some(lesson), Some(question)) =
            (lab.is_asking(), lab.lesson(), lab.story_view().question)
        {
            self.change(|progress| progress.answer(lesson, &question.at, given));
            // An answer counts as having been here, even if a link led to the question.
            self.place = None;
        }
    }

    /// Called after each change of a lesson that counts for the record.
    pub(super) fn follow(&mut self, lab: &mut Lab, has_acted: bool) {
        let (Some(lesson), Some(id)) = (lab.lesson().cloned(), lab.scenario()) else {
            return;
        };
        if lab.activity() == Activity::Lesson
            && self.recalled_at.replace(lab.edition()) != Some(lab.edition())
        {
            let mut responses = self.progress.responses(&lesson);
            responses.retain(|(chapter, _)| self.reviewed.as_ref() != Some(chapter));
            self.recalled.extend(lab.recall(responses));
        }
        if lab.is_playing() {
            return;
        }
        let task = lab.task();
        let is_solved = task
            .as_ref()
            .is_some_and(|task| task.is_solved && !task.shows_solution);
        if has_acted && is_solved && !self.progress.is_solved(&id) {
            self.change(|progress| progress.solve(&id));
        }
        let Some((number, chapter)) = lab.reached_chapter() else {
            return;
        };
        let part = match lab.activity() {
            Activity::Task(_) if is_solved => LessonPart::End,
            Activity::Task(_) => LessonPart::Task,
            Activity::Lesson if lab.story_view().is_at_last_chapter() => LessonPart::End,
            Activity::Lesson => LessonPart::Chapter(number),
            _ => return,
        };
        let place = LastPlace {
            lesson: id,
            chapter,
            part,
        };
        let has_moved = self.place.replace(place.clone()).as_ref() != Some(&place);
        let is_after_lecture = std::mem::take(&mut self.is_after_lecture);
        if has_moved && has_acted && !is_after_lecture && !self.is_reviewing() {
            self.change(|progress| progress.reach(place));
        }
    }

    pub(super) const fn end_lecture(&mut self) {
        self.is_after_lecture = true;
    }

    /// A lecturer's own answers from an earlier day must not be shown to the class.
    pub(super) fn withdraw(&mut self, lab: &mut Lab) {
        self.recalled_at = None;
        lab.ask_again(&std::mem::take(&mut self.recalled));
    }

    /// Shows the open lesson's next missed question. Returns false if it has none.
    pub(super) fn review(&mut self, lab: &mut Lab) -> bool {
        let Some(lesson) = lab.lesson().cloned() else {
            return false;
        };
        self.change(|progress| progress.drop_outdated(&lesson));
        self.reviewed = self.progress.next_missed(&lesson).map(str::to_owned);
        if let Some(chapter) = &self.reviewed {
            lab.dispatch(Action::Go(format!("beat:{chapter}")));
            lab.ask_again(std::slice::from_ref(chapter));
        }
        self.is_reviewing()
    }
}
