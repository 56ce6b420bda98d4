//! Checkpoints: clones of the world at intervals along a run, with estimates of their memory use.
//!
//! # The cost of a checkpoint
//!
//! A clone shares almost everything: trees, file contents, histories and the monitor's record of the run are persistent data
//! structures, and messages and records are behind `Arc`. A checkpoint exclusively owns only (a) the non-shared fields of the world
//! and the monitor, and (b) the nodes of persistent structures that later steps replaced. Neither size follows from the types, so
//! both are *estimated* from what happened between two checkpoints. The unit costs were calibrated by measuring process memory in
//! runs of 100,000 steps, with and without history. Five idle servers used 24 bytes per step for checkpoints (estimate: 30), and a
//! constantly writing client used 66 (estimate: 88). An event queue with thousands of messages in flight costs more than anything
//! else, so it is counted per message.

use std::sync::Arc;

use crate::check::Monitor;
use crate::protocol::Effect;
use crate::world::{Outcome, Step, World};

/// The complete state of a run at one step.
#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    /// The number of steps that had run when the checkpoint was taken.
    pub steps: u64,
    pub world: World,
    pub monitor: Monitor,
    /// The estimated number of bytes that this checkpoint does not share with others.
    pub bytes: usize,
}

/// Unshared bytes per server: process, timers, file table and queues.
const PER_SERVER: usize = 6_000;
/// Unshared bytes per client.
const PER_CLIENT: usize = 400;
/// Bytes per new message in flight, including its event queue entry. Older messages are shared.
const PER_MESSAGE: usize = 100;
/// Estimated bytes that stop being shared each time a server applies a transaction.
const PER_APPLY: usize = 400;
/// Estimated bytes of file chunks and monitor state that stop being shared each time a server appends a log record.
const PER_APPEND: usize = 250;
/// Estimated bytes that stop being shared each time a reply reaches a client.
const PER_TOLD: usize = 300;

/// Forces a checkpoint once the steps since the previous one have produced this many outcomes. Counting steps is not enough: one
/// fsync of a busy log can have thousands of outcomes, and takes as long to replay as thousands of ordinary steps.
const OUTCOMES: usize = 4_096;

/// Tracks the activity since the last checkpoint, to estimate the size of the next one.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct CheckpointGrowth {
    bytes: usize,
    sent: usize,
    outcomes: usize,
}

impl CheckpointGrowth {
    pub(super) fn count(&mut self, step: &Step) {
        self.outcomes += step.outcomes.len();
        for outcome in &step.outcomes {
            self.sent += usize::from(matches!(outcome, Outcome::Sent(_)));
            self.bytes += match outcome {
                Outcome::Effect(Effect::Apply(_)) => PER_APPLY,
                Outcome::Effect(Effect::Append { .. }) => PER_APPEND,
                Outcome::Told { .. } => PER_TOLD,
                _ => 0,
            };
        }
    }

    /// Whether replaying the steps since the last checkpoint would be slow.
    pub(super) const fn is_much(&self) -> bool {
        self.outcomes >= OUTCOMES
    }

    /// Returns the estimated size of a checkpoint taken now, and resets the counters.
    pub(super) fn settle(&mut self, world: &World) -> usize {
        let servers = world.hosts().len() * PER_SERVER;
        let clients = world.clients().len() * PER_CLIENT;
        let since = std::mem::take(self);
        let wires = world.in_flight().count().min(since.sent) * PER_MESSAGE;
        since.bytes + servers + clients + wires
    }
}

/// The checkpoints of a run in step order, kept within a memory budget.
#[derive(Clone, Debug, Default)]
pub(super) struct Checkpoints {
    all: Vec<Arc<Checkpoint>>,
    bytes: usize,
}

impl Checkpoints {
    pub(super) fn push(&mut self, checkpoint: Checkpoint, budget: usize) {
        self.bytes += checkpoint.bytes;
        self.all.push(Arc::new(checkpoint));
        while self.bytes > budget && self.all.len() > KEPT_MIN {
            self.thin();
        }
    }

    /// The last checkpoint at or before `steps`.
    pub(super) fn nearest(&self, steps: u64) -> Option<&Arc<Checkpoint>> {
        let after = self.all.partition_point(|c| c.steps <= steps);
        after.checked_sub(1).map(|i| &self.all[i])
    }

    /// The last checkpoint taken before message `number` was sent.
    pub(super) fn before_message(&self, number: u64) -> Option<&Arc<Checkpoint>> {
        let after = self
            .all
            .partition_point(|c| c.world.messages_sent() < number);
        after.checked_sub(1).map(|i| &self.all[i])
    }

    /// The checkpoints at or before `steps`, shared with `self`.
    pub(super) fn before(&self, steps: u64) -> Self {
        let count = self.all.partition_point(|c| c.steps <= steps);
        let all = self.all[..count].to_vec();
        let bytes = all.iter().map(|c| c.bytes).sum();
        Self { all, bytes }
    }

    pub(super) fn last(&self) -> Option<&Arc<Checkpoint>> {
        self.all.last()
    }

    pub(super) fn len(&self) -> usize {
        self.all.len()
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    /// Drops the checkpoint whose two neighbours are closest together, or the oldest one in a tie. Repeated calls thus remove every
    /// second checkpoint, starting with the oldest, and keep the rest evenly spread. Only the dropped checkpoint's unshared bytes
    /// are subtracted from the total, since shared bytes were never counted.
    fn thin(&mut self) {
        let inner = 1..self.all.len() - NEWEST_KEPT;
        let gap = |i: &usize| self.all[i + 1].steps - self.all[i - 1].steps;
        if let Some(least) = inner.min_by_key(gap) {
            let gone = self.all.remove(least);
            self.bytes -= gone.bytes;
        }
    }
}

/// At least this many checkpoints are kept even over budget, because seeking to an earlier step would be slow with fewer.
const KEPT_MIN: usize = 16;
/// The number of newest checkpoints that are never dropped.
const NEWEST_KEPT: usize = 4;
