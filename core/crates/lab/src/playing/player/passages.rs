//! Divides a growing run into passages: short ranges of steps in which something happens. Only heartbeats lie between them.
//!
//! The stage prepares one passage at a time, so the cost of a picture does not depend on how long the ensemble was idle.

use std::ops::Range;

use zablab_sim::history::Timeline;
use zablab_store::base::{Duration, Instant};

use crate::run::BranchIndex;

/// A longer pause ends a passage. The waits within an election are shorter.
const PAUSE: Duration = Duration::from_ms(600);
const STEPS_MAX: u64 = 400;

#[derive(Clone, Debug, Default)]
pub(crate) struct Passages {
    all: Vec<Passage>,
    examined: u64,
    /// The time of the last passage's last step, for as long as that passage may grow.
    open_since: Option<Instant>,
}

#[derive(Clone, Debug)]
struct Passage {
    steps: Range<u64>,
    /// The number of steps in all earlier passages.
    offset: u64,
}

impl Passages {
    /// Takes in the steps that are new since the last call.
    pub(crate) fn extend(&mut self, timeline: &Timeline, index: &BranchIndex) {
        for step in (self.examined..timeline.len()).filter(|it| index.traces.is_message(*it)) {
            let at = timeline.index(step).map_or(Instant::ZERO, |it| it.at);
            let is_close = self.open_since.is_some_and(|it| at.since(it) <= PAUSE);
            let offset = self.length();
            match self.all.last_mut() {
                Some(last) if is_close && step - last.steps.start < STEPS_MAX => {
                    last.steps.end = step + 1
                }
                _ => self.all.push(Passage {
                    steps: step..step + 1,
                    offset,
                }),
            }
            self.open_since = Some(at);
        }
        self.examined = timeline.len();
    }

    /// Returns the steps of a passage, which then grows no further, so that going back shows the same moves.
    pub(crate) fn close(&mut self, number: usize) -> Range<u64> {
        if number == self.newest() {
            self.open_since = None;
        }
        if self.all.is_empty() {
            self.add_rest();
        }
        self.all[number].steps.clone()
    }

    /// Adds a passage without steps, whose picture has no messages.
    pub(crate) fn add_rest(&mut self) {
        let (end, offset) = (self.all.last().map_or(0, |it| it.steps.end), self.length());
        self.all.push(Passage {
            steps: end..end,
            offset,
        });
        self.open_since = None;
    }

    pub(crate) const fn newest(&self) -> usize {
        self.all.len().saturating_sub(1)
    }

    /// The number of steps in all passages.
    pub(crate) fn length(&self) -> u64 {
        self.offset_of(self.newest(), u64::MAX)
    }

    /// How many of those lie before a position in this passage, or before its end.
    pub(crate) fn offset_of(&self, number: usize, steps: u64) -> u64 {
        let offset =
            |it: &Passage| it.offset + steps.min(it.steps.end).saturating_sub(it.steps.start);
        self.all.get(number).map_or(0, offset)
    }

    /// The number of the passage that has the step before this position.
    pub(crate) fn reaching(&self, steps: u64) -> usize {
        let begun = self.all.partition_point(|it| it.steps.start < steps);
        begun.saturating_sub(1)
    }

    /// The inverse of [`Self::offset_of`].
    pub(crate) fn at_offset(&self, offset: u64) -> (usize, u64) {
        let number = self
            .all
            .partition_point(|it| it.offset < offset)
            .saturating_sub(1);
        let steps = |it: &Passage| it.steps.start.saturating_add(offset - it.offset);
        (number, self.all.get(number).map_or(0, steps))
    }
}
