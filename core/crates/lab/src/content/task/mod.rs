//! A student's attempt at a task: the menus that the student gets, and what the page shows of the attempt.
//!
//! The [`Task`] itself and its [`Judge`] belong to the lesson, because checking a lesson includes solving its task.

pub(crate) mod menu;
mod session;
#[cfg(test)]
mod tests;

pub use crate::content::lesson::task::Task;
pub use crate::content::lesson::task::attempt::Attempt;
pub(crate) use crate::content::lesson::task::attempt::request_arrival;
pub use crate::content::lesson::task::judge::{AttemptOutcome, Judge};
pub use crate::content::lesson::task::rules::is_fault;
pub(crate) use menu::MenuFilter;
pub(crate) use session::TaskSession;
pub use session::{ActionView, DeadEndView, GoalView, TaskView};

/// What a student does in an exercise, apart from giving commands and letting time pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskAction {
    /// Undoes the action with this index in [`TaskView::actions`], and all later ones.
    GoBack(usize),
    /// Goes back to the start of the exercise.
    Restart,
    /// Replaces the attempt by the author's solution.
    ShowSolution {
        /// Plays the solution from its start. Without this, the run waits at the start for the student to step through it.
        watch: bool,
    },
}
