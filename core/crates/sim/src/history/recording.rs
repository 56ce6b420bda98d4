//! A recording: the inputs from which a run can be reproduced exactly.
//!
//! It holds the configuration, including the seed, and the commands, each with its step number and instant. Beats (named moments)
//! and notes only label positions and do not affect the run.

use std::sync::Arc;

use crate::protocol::Config;
use crate::world::Command;
use zablab_store::base::Instant;

/// The user's inputs to a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    /// Everything that was fixed before the first event.
    pub config: Arc<Config>,
    /// What the user did, in order.
    pub commands: Vec<Recorded>,
    /// Named moments, in order.
    pub beats: Vec<Beat>,
    /// The user's remarks, in order. The text of each is stored in its `name` field.
    pub notes: Vec<Beat>,
}

/// A command and its position in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recorded {
    /// The step in which it is performed.
    pub at_step: u64,
    /// When it was given.
    pub at: Instant,
    pub command: Arc<Command>,
}

/// A named position in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Beat {
    /// The number of steps that precede this position.
    pub at_step: u64,
    pub name: String,
}

impl Recording {
    /// A recording without commands.
    pub fn new(config: Arc<Config>) -> Self {
        Self {
            config,
            commands: Vec::new(),
            beats: Vec::new(),
            notes: Vec::new(),
        }
    }

    /// The part of the recording that covers the first `steps` steps.
    #[must_use]
    pub(crate) fn before(&self, steps: u64) -> Self {
        let beats = |all: &[Beat]| {
            let early = all.iter().filter(|b| b.at_step <= steps);
            early.cloned().collect()
        };
        Self {
            config: self.config.clone(),
            commands: self.commands[..self.commands_before(steps)].to_vec(),
            beats: beats(&self.beats),
            notes: beats(&self.notes),
        }
    }

    /// Number of commands among the first `steps` steps.
    pub fn commands_before(&self, steps: u64) -> usize {
        self.commands.partition_point(|c| c.at_step < steps)
    }
}
