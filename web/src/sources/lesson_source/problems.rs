//! The errors and warnings found in a teacher's lesson files.

use zablab_lab::lesson;
use zablab_view::Text;

/// The errors and warnings for a lesson, or for a unit and its lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LoadProblems {
    pub(crate) all: Vec<LoadProblem>,
    pub(crate) is_of_unit: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LoadProblem {
    /// The location of the problem, such as `week7.md:12`. It is empty if the problem does not belong to a file.
    pub(crate) place: String,
    pub(crate) what: Text,
    pub(crate) is_error: bool,
}

impl LoadProblems {
    pub(super) fn one(what: Text) -> Self {
        let mut problems = Self::default();
        problems.add(String::new(), what, true);
        problems
    }

    /// Converts the lesson parser's problems. `names` holds the lesson's file name, then that of its translation.
    pub(super) fn in_files(all: &[lesson::LessonProblem], names: &[&str]) -> Self {
        let mut problems = Self::default();
        problems.add_in_files(all, names);
        problems
    }

    pub(super) const fn of_unit(mut self) -> Self {
        self.is_of_unit = true;
        self
    }

    pub(super) fn add_in_files(&mut self, all: &[lesson::LessonProblem], names: &[&str]) {
        for it in all {
            let name = names.get(usize::from(it.in_translation)).unwrap_or(&"");
            self.add(format!("{name}:{}", it.line), it.what.clone(), it.is_error);
        }
    }

    pub(super) fn add(&mut self, place: String, what: Text, is_error: bool) {
        self.all.push(LoadProblem {
            place,
            what,
            is_error,
        });
    }

    /// The first error with its location, for places that have room for only one line.
    pub(crate) fn first_error(&self) -> Text {
        let first = self.all.iter().find(|it| it.is_error);
        first.map_or_else(Text::default, |it| {
            it.what.map(|what| format!("{} {what}", it.place))
        })
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.all.is_empty()
    }
}
