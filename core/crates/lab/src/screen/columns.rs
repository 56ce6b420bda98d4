//! Which part of a long log is shown.
//!
//! The columns follow the newest transaction until the reader scrolls back. They then stay in place at every step, until the
//! reader returns to the newest.

use std::collections::BTreeSet;

use zablab_store::base::Gather;
use zablab_store::model::Zxid;

use super::Screen;
use crate::run::Run;

impl Screen {
    /// Scrolls by this many columns, or back to the newest. The caller redraws afterwards.
    pub(crate) fn scroll_columns(&mut self, run: &Run, by: Option<i32>) {
        self.until = match by {
            None => None,
            Some(by) if by < 0 => self.older(by.unsigned_abs() as usize).or(self.until),
            Some(by) => self.newer(run, by as usize),
        };
    }

    fn older(&self, by: usize) -> Option<Zxid> {
        let frame = self.frame();
        let shown = &frame.columns.shown;
        let at = shown.len().checked_sub(1)?.saturating_sub(by);
        let zx = *shown.get(at)?;
        let folded = frame.columns.fold.is_some() || at > 0;
        folded.then(|| zx.into())
    }

    /// Returns the log column `by` places after the newest one that is shown, or `None` if that reaches the end of the log.
    fn newer(&mut self, run: &Run, by: usize) -> Option<Zxid> {
        let until = self.until?;
        let branch = run.branch();
        let hosts = branch.timeline.here()?.world.hosts();
        let mut behind = BTreeSet::new();
        for host in hosts {
            let found = self.logs.behind(host.id, &host.disk, by + 1, until);
            behind.extend(found);
        }
        let behind: Vec<Zxid> = behind.into_iter().gather();
        (behind.len() > by).then(|| behind[by - 1])
    }
}
