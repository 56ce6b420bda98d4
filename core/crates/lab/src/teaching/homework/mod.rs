//! Homework: one link for a class, a variant for each student, and grading by replay.
//!
//! A [`Homework`] is a lesson without its solution, with a list of variants (valid renumberings of its servers). The teacher
//! shares it as a link. Each student gets an [`Assignment`] with one variant and some practice questions, and saves the result as
//! a small [`HandIn`] file. The [`Gradebook`] replays each file on the student's variant, and exports the grades as CSV.

mod csv;
mod grade;
mod hand_in;
mod html;
mod identity;
pub mod platform;
mod practice;
mod rewrite;
mod search;
mod student;
#[cfg(test)]
mod tests;
mod uploader;
mod variant;
mod work;

use std::sync::Arc;

use zablab_store::base::Text;

use crate::content::lesson::comments::without_comments;
use crate::content::lesson::guide::Question;
use crate::content::lesson::{Lesson, LessonFiles};
use crate::share::share_link::value;
pub use csv::line as csv_line;
pub use grade::{AttemptReplay, GradeRow, Gradebook, QuestionResult, TaskResult};
pub use hand_in::{HAND_IN_BYTES_MAX, HandIn};
use practice::PracticeSetting;
pub use search::Variants;
pub use student::Student;
use variant::Variant;
pub use work::{Assignment, AssignmentProgress};

/// A lesson as it is given to a class.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Homework {
    /// The lesson without its solution, and with the author's server ids.
    lesson: Arc<Lesson>,
    /// The server numberings that students get; there is at least one. The homework's URL lists them, because finding the valid
    /// ones requires the exercise's solution, which the URL leaves out.
    variants: Vec<Variant>,
    practice: PracticeSetting,
    id: Option<String>,
}

impl Homework {
    /// Whether the lesson has anything to grade: a question, a task with a goal, or a `practice` setting.
    pub fn can_be_made_of(lesson: &Lesson) -> bool {
        lesson.task().is_some()
            || lesson.graded_questions().next().is_some()
            || PracticeSetting::is_asked(lesson)
    }

    /// Makes homework from a lesson. Each numbering of its servers is simulated, and those under which the lesson plays out the
    /// same become variants.
    ///
    /// # Errors
    /// If nothing in it can be graded, or its `practice` line cannot be read.
    pub fn of(lesson: &Lesson) -> Result<Self, Text> {
        if !Self::can_be_made_of(lesson) {
            return Err(text!(
                "This lesson has nothing to grade. Add a question, a task with a goal, or a line such as “practice: 5”.",
                "这节课没有可评分的内容。请添加问题、带目标的任务，或者“practice: 5”这样的一行。"
            ));
        }
        let shared = read(rewrite::without_solution(&without_comments(lesson.files())))?;
        Self::with(Arc::new(shared), Variants::of(lesson).holding)
    }

    /// What is wrong with the lesson's `practice` line, if anything is.
    pub(crate) fn practice_problem(lesson: &Lesson) -> Option<Text> {
        PracticeSetting::of(lesson).err()
    }

    /// Reads the homework from a URL fragment, given the lesson from the same fragment. Returns `None` if the fragment holds only
    /// a plain lesson.
    pub fn from_fragment(fragment: &str, lesson: &Arc<Lesson>) -> Option<Result<Self, Text>> {
        let variants = value(fragment, "homework")?.split('_').map(Variant::parse);
        let voters = lesson.program().ok()?.config().ensemble.voters.len();
        let variants = variants.map(|it| it.filter(|it| it.numbers.len() == voters));
        Some(match variants.collect() {
            Some(variants) => Self::with(Arc::clone(lesson), variants),
            None => Err(text!(
                "The homework in this link is damaged. Copy the whole link again.",
                "链接里的作业已损坏，请重新复制完整的链接。"
            )),
        })
    }

    fn with(lesson: Arc<Lesson>, variants: Vec<Variant>) -> Result<Self, Text> {
        Ok(Self {
            practice: PracticeSetting::of(&lesson)?,
            id: lesson.files().id(),
            lesson,
            variants,
        })
    }

    /// Returns the fragment of the homework's link.
    pub fn fragment(&self) -> String {
        let variants: Vec<String> = self.variants.iter().map(Variant::to_string).collect();
        let files = self.lesson.files().fragment();
        format!("homework={}&{files}", variants.join("_"))
    }

    /// The lesson with the author's original server ids, and without its solution.
    pub const fn lesson(&self) -> &Arc<Lesson> {
        &self.lesson
    }

    /// The graded questions of the lesson, not counting practice questions.
    pub fn questions(&self) -> Vec<&Question> {
        self.lesson.graded_questions().collect()
    }

    /// How many practice questions each student gets.
    pub const fn practice_count(&self) -> usize {
        self.practice.count
    }

    /// How many variants are given out.
    pub const fn variant_count(&self) -> usize {
        self.variants.len()
    }

    /// The maximum score: one point for each question and each practice question, and one for the task.
    pub fn points_max(&self) -> usize {
        self.questions().len() + self.practice.count + usize::from(self.lesson.task().is_some())
    }

    /// Selects a student's variant by rendezvous hashing: the variant with the highest hash of student and variant wins. So
    /// removing a variant reassigns only the students who had it, and adding one reassigns only those who now get it.
    fn variant_of(&self, student: &Student) -> usize {
        let draw = |at: &usize| student.draw(&format!("variant {}", self.variants[*at]));
        (0..self.variants.len()).max_by_key(draw).unwrap_or(0)
    }

    fn lesson_in(&self, variant: usize) -> Result<Arc<Lesson>, Text> {
        search::lesson_in(&self.lesson, &self.variants[variant]).map(Arc::new)
    }
}

/// Parses a lesson's files after they were rewritten for homework. If that fails, only the first error is returned.
fn read(files: LessonFiles) -> Result<Lesson, Text> {
    Lesson::read(files).map_err(|problems| {
        let first = problems.into_iter().find(|it| it.is_error);
        first.map(|it| it.what).unwrap_or_default()
    })
}
