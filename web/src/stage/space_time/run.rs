//! The queries that the space-time diagram sends to the lab.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use zablab_lab::{Lab, Shown};
use zablab_view::frame::Zx;
use zablab_view::space_time::{ConeView, Life, SpaceTime};

use crate::base::lab_handle::LabHandle;

/// A handle for querying the lab about the moment and the branch (one of the run's alternative continuations) that are
/// shown.
pub(crate) type DiagramHandle = LabHandle<DiagramInputs>;

/// The state of the lab that the diagram depends on. The diagram is rendered again only when this changes.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct DiagramInputs {
    shown: Shown,
    total: u64,
    pub(super) playing: bool,
    pub(super) step: u64,
    /// The index of the branch that is shown.
    branch: usize,
    /// The first step in which this branch differs from the branch that it is compared with.
    differs_from: Option<u64>,
}

impl DiagramHandle {
    /// A handle for the branch that is shown. If the branch is compared with another one, the diagram marks their first
    /// difference.
    pub(crate) fn of_shown(lab: &Rc<RefCell<Lab>>) -> Self {
        Self::new(lab, |lab| {
            let (shown, transport) = (lab.shown(), lab.transport());
            let branch = shown.branch;
            DiagramInputs {
                shown,
                total: transport.branches.get(branch).map_or(0, |b| b.total),
                playing: transport.playing,
                step: transport.step,
                branch,
                differs_from: lab.differs_from(),
            }
        })
    }

    pub(super) fn window(&self, cells: Range<u64>) -> SpaceTime {
        let key = self.key();
        self.ask_mut(|lab| lab.space_time(key.branch, cells, key.differs_from))
    }

    /// A cache key for the diagram's highlights (a step's causes and effects, or the steps of one write). It changes when
    /// the run is edited or extended, or when a different fork of the run is shown.
    pub(super) fn age(&self) -> (u64, usize, u64) {
        let key = self.key();
        (key.shown.edition, key.branch, key.total)
    }

    pub(super) fn cone(&self, step: u64) -> Option<ConeView> {
        self.ask(|lab| lab.cone(self.key().branch, step))
    }

    pub(super) fn life(&self, zx: Zx) -> Option<Life> {
        self.ask(|lab| lab.life(self.key().branch, zx))
    }
}
