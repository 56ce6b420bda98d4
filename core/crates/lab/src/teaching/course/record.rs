//! One reader's progress in a unit: the first result of each question, and which lessons are finished.
//!
//! The record is saved as text such as `5d41402a:rw!,7d793037:r--`. Each lesson has a key, then `r`
//! (right), `w` (wrong) or `-` (unanswered) for each question, and a final `!` if the lesson is
//! finished. A host's record has the capital letter of a wrong answer in place of `w`.
//!
//! The key comes from the lesson's link, so a teacher can add and reorder lessons. The text is short because a SCORM 1.2
//! platform keeps only 4,096 characters.

use super::{Course, LinkTarget, UnitEntry};
use crate::{Lab, StoryView};

/// The first answer to a question, as a host has kept it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CountedAnswer {
    Right,
    /// It has the index of the chosen answer, unless the question was skipped or the record is
    /// from a release that did not keep it.
    Wrong(Option<usize>),
}

/// One reader's progress in a unit, with one entry for each lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnitRecord(Vec<LessonRecord>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct LessonRecord {
    key: String,
    /// For each question, the first answer, or `None` if it is unanswered. A skipped question
    /// counts as wrong, because the reader then sees the answer.
    results: Vec<Option<CountedAnswer>>,
    is_finished: bool,
}

impl LessonRecord {
    /// What follows the key in a stored entry, if that belongs to this lesson.
    fn signs_in<'a>(&self, entry: &'a str) -> Option<&'a str> {
        let signs = entry.strip_prefix(&self.key)?.strip_prefix(':')?;
        (signs.trim_end_matches('!').len() == self.results.len()).then_some(signs)
    }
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
        let unanswered = |part: &UnitEntry| LessonRecord {
            key: key(&part.target),
            results: vec![None; part.questions().count()],
            is_finished: false,
        };
        Self(course.parts.iter().map(unanswered).collect()).with_results_of(text)
    }

    pub(crate) fn with_results_of(&self, text: &str) -> Self {
        let lesson = |own: &LessonRecord| {
            let kept = text.split(',').find_map(|entry| own.signs_in(entry));
            let result = |at: usize| match kept?.as_bytes()[at] {
                b'-' => None,
                b'r' => Some(CountedAnswer::Right),
                letter @ b'A'..=b'Z' => Some(CountedAnswer::Wrong(Some((letter - b'A').into()))),
                _ => Some(CountedAnswer::Wrong(None)),
            };
            LessonRecord {
                results: (0..own.results.len()).map(result).collect(),
                is_finished: kept.is_some_and(|it| it.ends_with('!')),
                key: own.key.clone(),
            }
        };
        Self(self.0.iter().map(lesson).collect())
    }

    pub(crate) fn unknown_entries<'a>(&self, text: &'a str) -> impl Iterator<Item = &'a str> {
        let entries = text.split(',').filter(|entry| entry.contains(':'));
        entries.filter(|entry| self.0.iter().all(|own| own.signs_in(entry).is_none()))
    }

    /// Encodes the record as one line of text, which [`Self::read`] parses.
    pub fn text(&self) -> String {
        let lesson = |it: &LessonRecord| {
            let sign = |it: &Option<CountedAnswer>| match *it {
                None => '-',
                Some(CountedAnswer::Right) => 'r',
                Some(CountedAnswer::Wrong(Some(at @ ..26))) => char::from(b'A' + at as u8),
                Some(CountedAnswer::Wrong(_)) => 'w',
            };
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
        let Some(part) = course.part_shown(lab) else {
            return false;
        };
        let (before, results) = (self.0[part].clone(), lab.results());
        for (index, question) in course.parts[part].questions().enumerate() {
            if let Some((_, result)) = results.iter().find(|it| it.0 == question.at) {
                let counted = match result {
                    Some(true) => CountedAnswer::Right,
                    _ => CountedAnswer::Wrong(None),
                };
                self.answer(part, index, counted);
            }
        }
        let postponed = lab.postponed_questions();
        let has_postponed = (course.parts[part].questions()).any(|it| postponed.contains(&it.at));
        self.0[part].is_finished |= lab.story_view().is_at_last_chapter() && !has_postponed;
        self.0[part] != before
    }

    pub(crate) fn results(&self, part: usize) -> &[Option<CountedAnswer>] {
        &self.0[part].results
    }

    pub(crate) fn answer(&mut self, part: usize, question: usize, counted: CountedAnswer) {
        self.0[part].results[question].get_or_insert(counted);
    }

    /// A lecture, or a tab that has missed a new start, can reach the end past open questions.
    pub(crate) fn finish(&mut self, part: usize) {
        self.0[part].is_finished |= self.results(part).iter().all(Option::is_some);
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
        right: results()
            .filter(|it| **it == Some(CountedAnswer::Right))
            .count(),
        answered: results().flatten().count(),
        questions: results().count(),
        finished: lessons.iter().filter(|it| it.is_finished).count(),
        lessons: lessons.len(),
    }
}

pub(crate) fn key(target: &LinkTarget) -> String {
    let (LinkTarget::File(name) | LinkTarget::BuiltIn(name)) = target;
    let mut sum = flate2::Crc::new();
    sum.update(name.as_bytes());
    format!("{:08x}", sum.sum())
}
