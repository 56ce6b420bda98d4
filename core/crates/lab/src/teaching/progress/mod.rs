//! A reader's own progress in the bundled lessons, as the browser keeps it.
//!
//! It holds only what the reader has done. A question that a link passes over is not in it.

mod format;
mod merge;
mod route;
#[cfg(test)]
mod tests;

use self::route::RoutePlace;
use super::course::record::key;
use super::course::{Course, LinkTarget, UnitEntry, UnitRecord};
use super::practice::PracticeKind;
use crate::content::lesson::Lesson;
use crate::content::lesson::guide::Question;
use crate::playing::reader::Given;

pub use self::merge::ProgressFileError;
pub use self::route::RouteStep;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    pub place: Option<LastPlace>,
    finished: Vec<String>,
    solved: Vec<String>,
    /// In the order in which the missed ones are asked again.
    answers: Vec<FirstAnswer>,
    /// `None` until the reader begins a step of the short route as part of it.
    route: Option<RoutePlace>,
    drilled: Vec<PracticeKind>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LastPlace {
    pub lesson: String,
    pub chapter: String,
    pub part: LessonPart,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonPart {
    /// The chapter with this number, counted from 1, before the end of the lesson.
    Chapter(usize),
    End,
    Task,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct FirstAnswer {
    lesson: String,
    /// The id of the chapter that asks. Release 0.4.0 kept only the question's index, as in `#0`.
    question: String,
    /// `None` if the reader pressed Skip, or if the result is from 0.4.0.
    choice: Option<usize>,
    result: AnswerResult,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AnswerResult {
    Right,
    Missed,
    /// Missed at first, and answered correctly in a review.
    Reviewed,
}

impl Progress {
    pub fn is_finished(&self, lesson: &str) -> bool {
        self.finished.iter().any(|id| id == lesson)
    }

    pub fn is_solved(&self, lesson: &str) -> bool {
        self.solved.iter().any(|id| id == lesson)
    }

    pub fn has_begun(&self, lesson: &str) -> bool {
        let has_answer = self.answers.iter().any(|answer| answer.lesson == lesson);
        has_answer || self.is_finished(lesson) || self.is_solved(lesson)
    }

    /// The lesson of each question that is still to be reviewed.
    pub fn missed(&self) -> impl Iterator<Item = &str> {
        let missed = self
            .answers
            .iter()
            .filter(|answer| answer.result == AnswerResult::Missed);
        missed.map(|answer| answer.lesson.as_str())
    }

    /// The chapter of the question that is reviewed next in this lesson.
    pub(crate) fn next_missed<'a>(&self, lesson: &'a Lesson) -> Option<&'a str> {
        let recorded = self
            .questions(lesson)
            .filter_map(|(question, at)| Some((at?, &*question.at)));
        let missed = recorded.filter(|(at, _)| self.answers[*at].result == AnswerResult::Missed);
        Some(missed.min()?.1)
    }

    /// A look into a finished lesson does not replace the place in an unfinished one.
    pub(crate) fn reach(&mut self, place: LastPlace) {
        self.move_on_route(&place.lesson);
        if self.is_finished(&place.lesson)
            && self
                .place
                .as_ref()
                .is_some_and(|last| !self.is_finished(&last.lesson))
        {
            return;
        }
        if place.part == LessonPart::End && !self.is_finished(&place.lesson) {
            self.finished.push(place.lesson.clone());
        }
        self.place = Some(place);
    }

    /// Scrolling through a finished article is only a look into it.
    pub(crate) fn read_up_to(&mut self, place: LastPlace) {
        if !self.is_finished(&place.lesson) {
            self.reach(place);
        }
    }

    /// An article shows any reply for one press, so only a first answer counts there.
    pub(crate) fn open_option(
        &mut self,
        lesson: &str,
        question: &str,
        choice: usize,
        is_right: bool,
    ) {
        let is_its = |answer: &FirstAnswer| answer.lesson == lesson && answer.question == question;
        if !self.answers.iter().any(is_its) {
            self.add_answer(lesson, question, Some(choice), is_right);
        }
    }

    fn add_answer(&mut self, lesson: &str, question: &str, choice: Option<usize>, is_right: bool) {
        self.answers.push(FirstAnswer {
            lesson: lesson.to_owned(),
            question: question.to_owned(),
            choice,
            result: if is_right {
                AnswerResult::Right
            } else {
                AnswerResult::Missed
            },
        });
    }

    pub(crate) fn solve(&mut self, lesson: &str) {
        if !self.is_solved(lesson) {
            self.solved.push(lesson.to_owned());
        }
    }

    /// Keeps a first answer. A later one only ends the review of a missed question, or puts that
    /// question behind the other missed ones.
    pub fn answer(&mut self, lesson: &Lesson, chapter: &str, given: Given) {
        let asked = self
            .questions(lesson)
            .find(|(question, _)| question.at == chapter);
        let (Some(id), Some((question, recorded))) = (&lesson.id, asked) else {
            return;
        };
        let choice = match given {
            Given::Answer(choice) => Some(choice),
            Given::Skipped => None,
        };
        let is_right = choice
            .and_then(|at| question.answers.get(at))
            .is_some_and(|chosen| chosen.right);
        match recorded {
            None => self.add_answer(id, chapter, choice, is_right),
            Some(at) if self.answers[at].result != AnswerResult::Missed => {}
            Some(at) if is_right => self.answers[at].result = AnswerResult::Reviewed,
            Some(at) => self.answers[at..].rotate_left(1),
        }
    }

    pub(crate) fn start_again(&mut self, lesson: &str) {
        self.finished.retain(|id| id != lesson);
        self.solved.retain(|id| id != lesson);
        self.answers.retain(|answer| answer.lesson != lesson);
        self.place.take_if(|place| place.lesson == lesson);
    }

    /// Drops the answers to questions that the lesson no longer has, which nobody could review.
    pub fn drop_outdated(&mut self, lesson: &Lesson) {
        let kept: Vec<usize> = self.questions(lesson).filter_map(|(_, at)| at).collect();
        let mut indices = 0..;
        self.answers.retain(|answer| {
            indices.next().is_some_and(|at| kept.contains(&at))
                || lesson.id.as_ref() != Some(&answer.lesson)
        });
    }

    /// The responses, by chapter, with which a lesson opens again.
    pub fn responses(&self, lesson: &Lesson) -> Vec<(String, Given)> {
        let response = |(question, recorded): (&Question, Option<usize>)| {
            let choice = self.answers[recorded?].choice;
            let choice = choice.filter(|choice| *choice < question.answers.len());
            let given = choice.map_or(Given::Skipped, Given::Answer);
            Some((question.at.clone(), given))
        };
        self.questions(lesson).filter_map(response).collect()
    }

    /// The score of a built-in course.
    pub fn of_course(&self, course: &Course) -> UnitRecord {
        let entry = |part: &UnitEntry| {
            let sign = |(_, recorded): (_, Option<usize>)| match recorded
                .map(|at| self.answers[at].result)
            {
                None => '-',
                Some(AnswerResult::Right) => 'r',
                Some(AnswerResult::Missed | AnswerResult::Reviewed) => 'w',
            };
            let results: String = self.questions(&part.lesson).map(sign).collect();
            let is_finished =
                matches!(&part.target, LinkTarget::BuiltIn(id) if self.is_finished(id));
            format!(
                "{}:{results}{}",
                key(&part.target),
                if is_finished { "!" } else { "" }
            )
        };
        UnitRecord::read(
            course,
            &course.parts.iter().map(entry).collect::<Vec<_>>().join(","),
        )
    }

    /// Each graded question of a lesson, with the index of its first answer.
    fn questions<'a>(
        &self,
        lesson: &'a Lesson,
    ) -> impl Iterator<Item = (&'a Question, Option<usize>)> {
        let questions = lesson.graded_questions();
        questions.enumerate().map(|(index, question)| {
            let names = [&question.at, &format!("#{index}")];
            let is_its = |answer: &FirstAnswer| {
                lesson.id.as_ref() == Some(&answer.lesson) && names.contains(&&answer.question)
            };
            (question, self.answers.iter().position(is_its))
        })
    }
}
