//! Records when each backup was copied, and which servers were given its files.

use std::sync::Arc;

use zablab_sim::world::{Outcome, Step, VaultEvent};
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;

/// When backups of one branch were copied.
#[derive(Clone, Debug, Default)]
pub(crate) struct Coverage {
    copies: Vec<CopySpan>,
    /// Each time that an operator copied a backup onto a server: the step count, the server and the name of the backup.
    put: Vec<(u64, ServerId, Arc<str>)>,
}

/// The steps during which one backup was copied.
#[derive(Clone, Debug)]
pub(crate) struct CopySpan {
    pub(crate) name: Arc<str>,
    pub(crate) from: u64,
    /// The step at which copying ended, with the backup's last zxid if it is complete. `None` while it is still being copied.
    pub(crate) end: Option<(u64, Option<Zxid>)>,
}

impl Coverage {
    pub(crate) fn note(&mut self, step: &Step) {
        let shown = step.id.0 + 1;
        for outcome in &step.outcomes {
            let Outcome::Vault(event) = outcome else {
                continue;
            };
            match event {
                VaultEvent::Begun { backup, .. } => self.begin(backup, shown),
                VaultEvent::Taken { backup, zxid, .. } => {
                    // A backup that is taken within one step has no `Begun` event.
                    self.begin(backup, shown);
                    self.end(backup, shown, Some(*zxid));
                }
                VaultEvent::CopiedBack { backup, server, .. } => {
                    self.put.push((shown, *server, Arc::clone(backup)));
                }
                VaultEvent::Stopped { backup, .. } | VaultEvent::Broken { backup, .. } => {
                    self.end(backup, shown, None);
                }
                VaultEvent::NothingNew { backup, .. } => {
                    self.copies.retain(|copy| copy.name != *backup);
                }
                _ => {}
            }
        }
    }

    /// Records that a copy starts or resumes.
    fn begin(&mut self, name: &Arc<str>, from: u64) {
        match self.copy_named(name) {
            Some(copy) => copy.end = None,
            None => self.copies.push(CopySpan {
                name: Arc::clone(name),
                from,
                end: None,
            }),
        }
    }

    fn end(&mut self, name: &Arc<str>, at: u64, zxid: Option<Zxid>) {
        if let Some(copy) = self.copy_named(name) {
            copy.end = Some((at, zxid));
        }
    }

    fn copy_named(&mut self, name: &Arc<str>) -> Option<&mut CopySpan> {
        self.copies.iter_mut().find(|copy| copy.name == *name)
    }

    /// Returns the last backup whose files were copied to a server within the first `steps` steps.
    pub(crate) fn put_on(&self, server: ServerId, steps: u64) -> Option<&str> {
        let mut newest = self.put.iter().rev();
        let (.., backup) = newest.find(|(at, to, _)| *at <= steps && *to == server)?;
        Some(backup)
    }

    /// Returns a copy that has only what happened in the first `steps` steps.
    #[must_use]
    pub(crate) fn before(&self, steps: u64) -> Self {
        let mut kept = self.clone();
        kept.copies.retain(|copy| copy.from <= steps);
        kept.put.retain(|(at, ..)| *at <= steps);
        for copy in &mut kept.copies {
            copy.end.take_if(|(at, _)| *at > steps);
        }
        kept
    }

    pub(crate) fn copies(&self) -> &[CopySpan] {
        &self.copies
    }
}
