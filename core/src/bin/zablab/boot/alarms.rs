//! Collects the digest mismatches that a real server would log from its start on.
//!
//! Its last recovery does not tell them all: it loads its files again after a TRUNC, and it also
//! compares the digests of the transactions that its leader sends.

use std::sync::Arc;

use zablab_core::model::Zxid;
use zablab_core::protocol::{Decision, Effect};
use zablab_core::storage::{Finding, Report};
use zablab_core::world::Host;
use zablab_core::world::step::{Outcome, Step};

use crate::recover;

#[derive(Default)]
pub struct DigestAlarms {
    pub zxids: Vec<Zxid>,
    /// The recovery that was counted last.
    counted: Option<Arc<Report>>,
    /// A server compares nothing until it has applied the transaction of its snapshot's digest.
    awaited: Option<Zxid>,
}

impl DigestAlarms {
    /// Takes a step of the server on `host`.
    pub fn note(&mut self, host: &Host, step: &Step) {
        if let Some(report) = &host.recovery
            && !self
                .counted
                .as_ref()
                .is_some_and(|it| Arc::ptr_eq(it, report))
        {
            self.zxids
                .extend(report.iter().filter_map(recover::mismatch));
            self.awaited = report.iter().fold(None, |awaited, finding| match finding {
                Finding::SnapshotLoaded { .. } => None,
                Finding::SnapshotDigestNeverMet { zxid } => Some(*zxid),
                _ => awaited,
            });
            self.counted = Some(Arc::clone(report));
        }
        let mut applied = Vec::new();
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Effect(Effect::Decide(Decision::LoadedSnap { .. })) => self.awaited = None,
                Outcome::Effect(Effect::Apply(record)) => applied.push(record),
                _ => {}
            }
        }
        self.awaited
            .take_if(|zxid| applied.iter().any(|it| it.zxid() == *zxid));
        // Only the tree at the end of the step is known, so its transactions count as one.
        if let (Some(record), Some(peer), None) = (applied.last(), &host.process, self.awaited)
            && peer.db().last_zxid == record.zxid()
            && record
                .txn
                .digest
                .is_some_and(|it| it != peer.db().tree.digest())
        {
            self.zxids.push(record.zxid());
        }
    }

    pub fn in_words(&self) -> Option<String> {
        let zxid = self.zxids.first()?;
        Some(format!(
            "logs a digest mismatch at {zxid:#x}: its tree was not the recorded one"
        ))
    }
}
