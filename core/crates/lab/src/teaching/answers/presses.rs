//! Tells what the reader has done from what a link, a reload or a change of view has shown.

use std::mem;

use crate::teaching::progress::LessonPart;
use crate::{Action, Activity, Given, Lab};

/// Something that the reader has just done in the lesson that the lab shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReaderEvent {
    Answered {
        chapter: String,
        given: Given,
    },
    Reached {
        chapter: String,
        part: LessonPart,
    },
    /// `solved_with` is the number of faults, if these actions solve the task.
    Attempted {
        actions: String,
        solved_with: Option<u32>,
    },
    Solved,
}

/// Reports a change of the lab once, and only if a press has caused it.
#[derive(Debug, Default)]
pub struct Presses {
    /// This holds from a press until the lab stands still.
    is_pressed: bool,
    place: Option<ReaderEvent>,
    task: Vec<ReaderEvent>,
    /// The chapters whose questions were closed before a link that may close no others.
    closed: Option<Vec<String>>,
}

impl Presses {
    /// Called before the lab gets an action.
    pub fn before(&mut self, lab: &Lab, action: &Action) -> Option<ReaderEvent> {
        match action {
            Action::Give(given) if lab.is_asking() => {
                // An answer counts as having been here, even if a link led to the question.
                self.count_place();
                let (chapter, given) = (lab.story_view().question?.at, *given);
                return Some(ReaderEvent::Answered { chapter, given });
            }
            Action::Go(_)
            | Action::Open(_)
            | Action::OpenLesson(_)
            | Action::Load(_)
            | Action::LoadAt { .. }
            | Action::Follow(_)
            | Action::Restore(_) => self.cancel(),
            // A front end also sends these by itself.
            Action::Pause | Action::Hold | Action::Map(_) => {}
            _ => self.is_pressed = true,
        }
        None
    }

    /// Called for a link, which may arrive while an earlier press is still being played.
    pub const fn cancel(&mut self) {
        self.is_pressed = false;
    }

    /// Called for an author's link where a frame's host keeps the score, so that no record says
    /// which questions are open.
    pub fn before_scored_link(&mut self, lab: &Lab) {
        self.closed = Some(closed_questions(lab));
    }

    /// Returns to the first question that such a link has passed over.
    pub fn ask_passed_questions(&mut self, lab: &mut Lab) -> bool {
        let Some(before) = self.closed.take() else {
            return false;
        };
        let now = closed_questions(lab);
        let passed = now.iter().filter(|chapter| !before.contains(chapter));
        lab.return_to_questions(passed.map(String::as_str).collect())
    }

    /// Counts the place at which the lab stands still next, however it gets there.
    pub fn count_place(&mut self) {
        (self.is_pressed, self.place) = (true, None);
    }

    /// A frame's host acts for the reader, so the questions that it has moved past are skipped.
    pub fn after_host(&mut self, lab: &Lab) -> Vec<ReaderEvent> {
        self.count_place();
        let skipped = lab.results().into_iter().filter(|(_, it)| it.is_none());
        let event = |(chapter, _): (&str, _)| ReaderEvent::Answered {
            chapter: chapter.to_owned(),
            given: Given::Skipped,
        };
        skipped.map(event).collect()
    }

    /// Called after each change of the lab, whatever has caused it.
    pub fn after(&mut self, lab: &Lab) -> Vec<ReaderEvent> {
        // While a new script is loading, the lab still shows the previous lesson.
        if lab.working().is_some() {
            return Vec::new();
        }
        let mut events = task_events(lab);
        let earlier = mem::replace(&mut self.task, events.clone());
        events.retain(|event| !earlier.contains(event));
        if !lab.is_playing()
            && let Some(place) = place(lab, self.task.contains(&ReaderEvent::Solved))
            && self.place.replace(place.clone()).as_ref() != Some(&place)
        {
            events.push(place);
        }
        if !self.is_pressed {
            events.clear();
        }
        self.is_pressed &= lab.is_playing();
        events
    }
}

fn closed_questions(lab: &Lab) -> Vec<String> {
    lab.results()
        .into_iter()
        .map(|(chapter, _)| chapter.to_owned())
        .collect()
}

fn task_events(lab: &Lab) -> Vec<ReaderEvent> {
    let Some(task) = lab.task().filter(|task| !task.shows_solution) else {
        return Vec::new();
    };
    let attempted = lab.attempt().map(|attempt| ReaderEvent::Attempted {
        actions: attempt.to_string(),
        solved_with: task.is_solved.then_some(task.faults),
    });
    let solved = task.is_solved.then_some(ReaderEvent::Solved);
    attempted.into_iter().chain(solved).collect()
}

fn place(lab: &Lab, is_solved: bool) -> Option<ReaderEvent> {
    let (number, chapter) = lab.reached_chapter()?;
    let part = match lab.activity() {
        Activity::Task(_) if is_solved => LessonPart::End,
        Activity::Task(_) => LessonPart::Task,
        _ if lab.story_view().is_at_last_chapter() => LessonPart::End,
        Activity::Lesson => LessonPart::Chapter(number),
        _ => return None,
    };
    Some(ReaderEvent::Reached { chapter, part })
}
