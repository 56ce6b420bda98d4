//! An experiment's script with one of its values, and the program of each of its runs.

use std::sync::Arc;

use zablab_script::scenario::ast::Line;
use zablab_script::scenario::{Action, Position, Program, ScriptError, parse, print};
use zablab_sim::world::{Command, Range};
use zablab_store::base::Duration;
use zablab_view::experiment::RUNS;
use zablab_view::moves::OPENING_BEAT;

const FIRST_LINE: Position = Position { line: 1, column: 1 };

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Variant {
    pub(super) value: String,
    pub(super) program: Program,
    /// The index of the `reseed` in the program of a run.
    pub(super) set_up_end: usize,
}

impl Variant {
    pub(super) fn new(value: &str, program: Program) -> Result<Self, ScriptError> {
        let variant = Self {
            value: value.to_owned(),
            set_up_end: set_up_end(&program),
            program,
        };
        // A run is printed with each `repeat` written out, and must still fit the limits of a
        // script.
        let printed = print::program(&variant.program_of(RUNS - 1));
        parse(&printed).map_err(|it| ScriptError::new(FIRST_LINE, it.problem))?;
        Ok(variant)
    }

    /// Whether the script waits within a range, of which each run gets its own part.
    pub(super) fn has_range(&self) -> bool {
        let mut actions = self.program.actions();
        actions.any(|it| matches!(it, Action::RunBetween(_)))
    }

    /// The number of lines at the beginning that all runs have in common.
    pub(super) fn shared_lines(&self) -> usize {
        let set_up = self.program.actions().take(self.set_up_end);
        set_up
            .take_while(|it| !matches!(it, Action::RunBetween(_)))
            .count()
    }

    /// The index of the line from which a run is watched: its first fault, or the line after its
    /// `reseed`.
    pub(super) fn watched_line(&self) -> usize {
        let is_fault = |it: &Action| matches!(it, Action::Perform(it) if it.class().is_fault());
        let fault = self
            .program
            .actions()
            .skip(self.set_up_end)
            .position(is_fault);
        self.set_up_end + 1 + fault.unwrap_or(0)
    }

    /// `run` counts from 0.
    pub(super) fn program_of(&self, run: usize) -> Program {
        let mut program = self.program.clone();
        for line in &mut program.lines {
            if let Action::RunBetween(range) = line.action {
                line.action = Action::Run(middle_of_part(range, run as u64));
            }
        }
        let near = program.lines.get(self.set_up_end).or(program.lines.last());
        let reseed = Line {
            at: near.map_or(FIRST_LINE, |it| it.at),
            action: Action::Perform(Arc::new(Command::Reseed(run as u64 + 1))),
        };
        program.lines.insert(self.set_up_end, reseed);
        program
    }
}

/// The set-up ends where the script opens: after a first beat `start`, or else before the first
/// request, fault or beat. If it has none of them, the whole run is counted.
fn set_up_end(program: &Program) -> usize {
    let actions = || program.actions().enumerate();
    if let Some((index, Action::Beat(name))) =
        actions().find(|(_, it)| matches!(it, Action::Beat(_)))
        && name == OPENING_BEAT
    {
        return index + 1;
    }
    let first = program.actions().position(|action| match action {
        Action::Perform(command) => !matches!(**command, Command::Client { .. }),
        action => matches!(
            action,
            Action::Beat(_) | Action::WriteWithLastVersion { .. }
        ),
    });
    first.unwrap_or_else(|| {
        let is_declaration = |it: &Action| matches!(it, Action::Ensemble(_) | Action::Load { .. });
        let last = actions().filter(|(_, it)| is_declaration(it)).last();
        last.map_or(0, |(index, _)| index + 1)
    })
}

/// The middle of one of as many equal parts as there are runs.
fn middle_of_part(Range { lo, hi }: Range, part: u64) -> Duration {
    lo + (hi - lo).times(2 * part + 1).divided_by(2 * RUNS as u64)
}
