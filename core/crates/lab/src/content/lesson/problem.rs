//! What is wrong with a lesson file, and on which line.

use std::fmt;

use zablab_store::base::{Order, Text};

/// The maximum number of problems that are reported. A file with more is probably not a lesson at all, and the first problems
/// already show that.
const PROBLEMS_MAX: usize = 100;

/// An error or a warning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonProblem {
    /// Whether `line` refers to the translation instead of the lesson's own file.
    pub in_translation: bool,
    /// The line number, counted from 1.
    pub line: u32,
    /// An error keeps the lesson from being shown; a warning never does.
    pub is_error: bool,
    /// What is wrong, and what to do about it.
    pub what: Text,
}

impl LessonProblem {
    /// A warning about a line of the lesson's own file.
    pub(crate) const fn warning(line: u32, what: Text) -> Self {
        Self {
            in_translation: false,
            line,
            is_error: false,
            what,
        }
    }
}

/// Collects the problems of one file.
#[derive(Debug, Default)]
pub(super) struct Problems {
    pub(super) in_translation: bool,
    pub(super) all: Vec<LessonProblem>,
}

impl Problems {
    pub(super) fn error(&mut self, line: u32, what: Text) {
        self.add(line, true, what);
    }

    pub(super) fn warn(&mut self, line: u32, what: Text) {
        self.add(line, false, what);
    }

    fn add(&mut self, line: u32, is_error: bool, what: Text) {
        // Errors get twice the limit of warnings, so that warnings cannot crowd out the error that keeps the lesson from opening.
        if self.all.len() < PROBLEMS_MAX * (1 + usize::from(is_error)) {
            self.all.push(LessonProblem {
                in_translation: self.in_translation,
                line,
                is_error,
                what,
            });
        }
    }

    pub(super) fn has_error(&self) -> bool {
        self.all.iter().any(|it| it.is_error)
    }

    pub(super) fn sorted(mut self) -> Vec<LessonProblem> {
        self.all.order_by_key(|it| (it.in_translation, it.line));
        self.all
    }
}

/// Something that is wrong with a bundled lesson or a lesson folder, in English.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    /// Where the flaw is: a file name, followed by a line number, a key or a chapter.
    pub place: String,
    /// What is wrong, and what to do.
    pub what: String,
}

impl fmt::Display for Flaw {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.place, self.what)
    }
}

#[cfg(feature = "embedded")]
impl LessonProblem {
    pub(crate) fn in_lesson(&self, id: &str) -> Flaw {
        let ending = if self.in_translation { "zh.md" } else { "md" };
        Flaw {
            place: format!("{id}.{ending}:{}", self.line),
            what: self.what.en.clone(),
        }
    }
}
