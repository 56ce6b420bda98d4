//! A task is a lesson's exercise: a goal to reach with a few allowed commands and a budget of faults.
//!
//! A `Judge` holds the lesson's run at the start of its [`Task`]. The student's attempt on the page, a handed-in file and the
//! author's solution are each turned into a list of script actions. The judge replays that list, and checks the goals after every
//! step.
//!
//! The page, `lesson check` and the grader share that one replay, so they cannot disagree.

pub(crate) mod attempt;
mod dead_end;
pub(crate) mod judge;
pub(crate) mod rules;
pub(crate) mod shortfall;
mod typed;
pub(crate) mod words;

use zablab_script::scenario::ast::Claim;
use zablab_script::scenario::{Action, ScriptError, parse};
use zablab_sim::world::Command;
use zablab_store::base::Text;

use super::Prose;
use rules::Allowed;

/// The task of a lesson, as its author wrote it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Task {
    /// The task's heading, without the leading word "Task".
    pub(crate) title: Text,
    pub(crate) prose: Prose,
    /// The id of the chapter at which the task starts.
    pub(crate) from: String,
    /// The lesson's script up to the chapter at which the task starts.
    pub(crate) preamble: String,
    /// The goals, which must all hold at the same step.
    pub(crate) goals: Vec<Goal>,
    pub(crate) faults_max: Option<u32>,
    pub(crate) allowed: Allowed,
    /// The commands that this task adds to the menus, on top of the standard entries.
    pub(crate) offers: Vec<Command>,
    pub(crate) hints: Vec<Text>,
    /// Why a solution works. It may be empty.
    pub(crate) explanation: Text,
    /// The author's solution as script lines. It is empty if there is none, or if it was removed for homework.
    pub(crate) solution: String,
    pub(crate) varies: bool,
    /// Whether the student has consoles.
    pub(crate) is_typed: bool,
}

/// One item in the student's checklist of goals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Goal {
    pub(crate) label: Text,
    pub(crate) claims: Vec<Claim>,
}

impl Task {
    /// The task's heading, without the leading word "Task".
    pub const fn title(&self) -> &Text {
        &self.title
    }

    /// What the author asks for.
    pub const fn prose(&self) -> &Prose {
        &self.prose
    }

    /// The items of the student's checklist.
    pub fn goal_labels(&self) -> impl Iterator<Item = &Text> {
        self.goals.iter().map(|it| &it.label)
    }

    pub fn hints(&self) -> &[Text] {
        &self.hints
    }

    /// The most faults that the student may use, if there is a limit.
    pub const fn faults_max(&self) -> Option<u32> {
        self.faults_max
    }

    /// Whether the lesson includes a solution (a code block tagged `zab solution`).
    pub fn has_solution(&self) -> bool {
        !self.solution.trim().is_empty()
    }

    /// May the servers be renumbered for each student (`vary: servers`)?
    pub const fn varies(&self) -> bool {
        self.varies
    }

    /// Parses lines that continue from the task's start. Line numbers in errors count from the first of them.
    pub(crate) fn read_actions(&self, lines: &str) -> Result<Vec<Action>, ScriptError> {
        let before = self.preamble.lines().count() as u32;
        let program = parse(&format!("{}{lines}", self.preamble)).map_err(|mut error| {
            error.at.line = error.at.line.saturating_sub(before).max(1);
            error
        })?;
        let own = program.lines.into_iter().filter(|it| it.at.line > before);
        Ok(own.map(|it| it.action).collect())
    }
}
