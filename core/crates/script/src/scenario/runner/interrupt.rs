//! Ends a script in the middle of its run, so that a clone of a runner can go on with other lines.

use std::sync::Arc;

use super::Runner;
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
