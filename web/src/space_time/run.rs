//! What the view asks of the lab.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use zablab_lab::{Lab, Shown};
use zablab_view::frame::Zx;
use zablab_view::space_time::{ConeView, Life, SpaceTime};

use crate::lab_handle::LabHandle;

/// A branch of the lab at the moment that is shown.
pub(crate) type Run = LabHandle<Drawn>;

/// As long as this is equal nothing else would be drawn.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Drawn {
    shown: Shown,
    total: u64,
    pub(super) playing: bool,
    pub(super) step: u64,
    /// Which branch.
    branch: usize,
    /// The first step that it does not share with the branch it is compared with.
    differs_from: Option<u64>,
}

impl Run {
    /// The branch that is shown; when it is compared with another one, with a mark where they part.
    pub(crate) fn of_shown(lab: &Rc<RefCell<Lab>>) -> Self {
        Self::new(lab, |lab| {
            let (shown, transport) = (lab.shown(), lab.transport());
            let branch = shown.branch;
            Drawn {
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

    /// Says whether causes, effects and lives are still those that were asked for.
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
