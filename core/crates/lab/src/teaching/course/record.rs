//! One reader's progress in a unit: the first result of each question, and which lessons are finished.
//!
//! The record is saved as text such as `5d41402a:rw!,7d793037:r--`. Each lesson has a key, then `r` (right), `w` (wrong) or `-`
//! (unanswered) for each question, and a final `!` if the lesson is finished.
//!
//! The key comes from the lesson's link, so a teacher can add and reorder lessons. The text is short because a SCORM 1.2
//! platform keeps only 4,096 characters.

use super::{Course, LinkTarget, UnitEntry};
use crate::{Lab, StoryView};

/// One reader's progress in a unit, with one entry for each lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnitRecord(Vec<LessonRecord>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct LessonRecord {
    key: String,
    /// For each question, whether the first answer was right, or `None` if it is unanswered. A skipped question counts as
    /// wrong, because the reader then sees the answer.
    results: Vec<Option<bool>>,
    is_finished: bool,
}

/// The result of a lesson or of a whole unit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Score {
    /// Questions whose first answer was right.
    pub right: usize,
    /// Questions that were answered or skipped.
    pub answered: usize,
    /// All questions.
    pub questions: usize,
    /// Lessons whose last chapter was reached.
    pub finished: usize,
    /// All lessons.
    pub lessons: usize,
}

impl Score {
    /// Has the reader finished every lesson?
    pub const fn is_complete(&self) -> bool {
        self.finished == self.lessons
    }
}

impl UnitRecord {
    /// Parses what [`Self::text`] wrote. A lesson's progress is reset if the text has no entry for it, or if its number of
    /// questions has changed.
    pub fn read(course: &Course, text: &str) -> Self {
        let lesson = |part: &UnitEntry| {
            let (key, count) = (key(&part.target), question_ids(part).count());
            let mut kept = text.split(',').filter_map(|it| it.split_once(':'));
            let kept = kept.find(|it| it.0 == key).map(|it| it.1);
            let kept = kept.filter(|it| it.trim_end_matches('!').len() == count);
            let result = |at: usize| match kept?.as_bytes()[at] {
                b'-' => None,
                sign => Some(sign == b'r'),
            };
            LessonRecord {
                results: (0..count).map(result).collect(),
                is_finished: kept.is_some_and(|it| it.ends_with('!')),
                key,
            }
        };
        Self(course.parts.iter().map(lesson).collect())
    }

    /// Encodes the record as one line of text, which [`Self::read`] parses.
    pub fn text(&self) -> String {
        let lesson = |it: &LessonRecord| {
            let sign = |it: &Option<bool>| it.map_or('-', |right| if right { 'r' } else { 'w' });
            let results: String = it.results.iter().map(sign).collect();
            format!(
                "{}:{results}{}",
                it.key,
                if it.is_finished { "!" } else { "" }
            )
        };
        self.0.iter().map(lesson).collect::<Vec<_>>().join(",")
    }

    /// Records the reader's progress in the lesson that `lab` currently shows. Returns true if the record has changed.
    pub fn note(&mut self, course: &Course, lab: &Lab) -> bool {
        // While a new script is loading, the lab still shows the previous lesson.
        let shown = lab.lesson().filter(|_| lab.working().is_none());
        let Some(at) = shown.and_then(|it| course.position(it)) else {
            return false;
        };
        let (record, results) = (&mut self.0[at], lab.results());
        let before = record.clone();
        for (id, first) in question_ids(&course.parts[at]).zip(&mut record.results) {
            let given = results.iter().find(|it| it.0 == id);
            *first = first.or(given.map(|it| it.1 == Some(true)));
        }
        record.is_finished |=
            lab.story_view().is_at_last_chapter() && !lab.has_postponed_questions();
        *record != before
    }

    /// The result of each lesson, in the unit's order.
    pub fn scores(&self) -> Vec<Score> {
        self.0.chunks(1).map(score).collect()
    }

    /// The result of the whole unit.
    pub fn score(&self) -> Score {
        score(&self.0)
    }

    /// The index of the first lesson that is not finished.
    pub fn next(&self) -> Option<usize> {
        self.0.iter().position(|it| !it.is_finished)
    }
}

impl StoryView {
    /// Whether the user has reached the last chapter of the lesson's scripted run, and no question there is unanswered.
    pub fn is_at_last_chapter(&self) -> bool {
        let asks = self.question.is_some() && self.answer.is_none();
        self.here && self.number == self.chapters.len() && !self.own && !asks
    }
}

fn score(lessons: &[LessonRecord]) -> Score {
    let results = || lessons.iter().flat_map(|it| &it.results);
    Score {
        right: results().filter(|it| **it == Some(true)).count(),
        answered: results().flatten().count(),
        questions: results().count(),
        finished: lessons.iter().filter(|it| it.is_finished).count(),
        lessons: lessons.len(),
    }
}

fn question_ids(part: &UnitEntry) -> impl Iterator<Item = &str> {
    let questions = part.lesson.guide.iter().flat_map(|it| &it.questions);
    questions.map(|it| it.at.as_str())
}

pub(crate) fn key(target: &LinkTarget) -> String {
    let (LinkTarget::File(name) | LinkTarget::BuiltIn(name)) = target;
    let mut sum = flate2::Crc::new();
    sum.update(name.as_bytes());
    format!("{:08x}", sum.sum())
}
