//! The runs of one map under one setting, and their results so far.

use std::sync::Arc;

use super::plan::Plan;
use super::request::FaultKind;
use super::rows::Row;
use super::trial::{Fault, MapTrial, TrialEnding};

#[derive(Clone, Debug)]
pub(super) struct Grid {
    pub(super) plan: Arc<Plan>,
    pub(super) fault: FaultKind,
    pub(super) rows: Vec<Row>,
    /// Event by event, and within an event row by row. Each repeat of the whole map follows in the same order.
    pub(super) endings: Vec<TrialEnding>,
}

impl Grid {
    pub(super) fn new(plan: Plan, fault: FaultKind) -> Self {
        Self {
            rows: plan.roles.rows(fault),
            plan: Arc::new(plan),
            fault,
            endings: Vec::new(),
        }
    }

    pub(super) fn cells(&self) -> usize {
        self.rows.len() * self.plan.events.len()
    }

    pub(super) fn heals_before_timeout(&self) -> bool {
        self.fault == FaultKind::Isolation && self.plan.repair_after < self.plan.sync_timeout()
    }

    pub(super) fn index(&self, row: usize, event: usize) -> usize {
        event * self.rows.len() + row
    }

    pub(super) fn trial(&self, index: usize) -> MapTrial {
        let row = self.rows[index % self.rows.len()].clone();
        MapTrial {
            event: index % self.cells() / self.rows.len(),
            fault: Fault {
                kind: self.fault,
                row,
            },
            repeat: index / self.cells(),
            second: None,
        }
    }

    /// The ending of a cell's own run, and then those of its repeats.
    pub(super) fn endings_of(
        &self,
        row: usize,
        event: usize,
    ) -> impl Iterator<Item = &TrialEnding> + Clone {
        self.endings
            .iter()
            .skip(self.index(row, event))
            .step_by(self.cells())
    }
}
