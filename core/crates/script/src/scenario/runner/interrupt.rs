//! Ends a script in the middle of its run, so that a clone of a runner can go on with other lines.

use std::sync::Arc;

use super::{Progress, Runner};
use crate::scenario::ast::{Action, Line, Program};

impl Runner {
    /// Right after a step, the index of the line that caused it.
    pub fn line_of_last_step(&self) -> usize {
        self.next.saturating_sub(usize::from(self.wait.is_none()))
    }

    /// If a line is waiting, the `at` line that would wait exactly until the present step.
    pub fn wait_so_far(&self) -> Option<Action> {
        let instant = self.timeline.now();
        let after = Some(self.events_at(instant));
        self.wait.map(|_| Action::At { instant, after })
    }

    /// Runs at most `budget` steps of the lines before the one with this index. Returns whether
    /// they are done, or one of them has failed.
    pub fn advance_to_line(&mut self, index: usize, budget: u64) -> bool {
        let last = self.timeline.len().saturating_add(budget);
        while self.end.is_none() && self.next < index {
            if self.timeline.len() >= last {
                return false;
            }
            let went = match self.wait {
                Some(wait) => self.go_on(wait, &mut ()),
                None => self.begin_line(&mut ()),
            };
            if let Err(error) = went {
                self.end = Some(Progress::Failed(error));
            }
        }
        true
    }

    /// A clone that goes on with `program`, which must begin with the lines that have run.
    #[must_use]
    pub fn continued_as(&self, program: Program) -> Self {
        Self {
            program: Arc::new(program),
            ..self.clone()
        }
    }

    /// Shortens the program so that it ends at the present step.
    pub fn interrupt(&mut self) {
        let mut lines = self.program.lines[..self.next].to_vec();
        if let Some(action) = self.wait_so_far() {
            let at = self.program.lines[self.next].at;
            lines.push(Line { at, action });
        }
        (self.next, self.wait) = (lines.len(), None);
        self.program = Arc::new(Program { lines });
    }
}
