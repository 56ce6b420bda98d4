//! Prunes a vault by its policy, and finds the old backups that have gone bad.

use std::cell::RefCell;
use std::collections::BTreeMap;

use zablab_core::storage::backup::BackupId;

use super::check;
use super::setup::Setup;
use crate::backup::chain::{self, Chain};
use crate::backup::retention::{Keep, Plan, Verify, restore_failure};
use crate::backup::take::now_ms;
use crate::backup::vault::VaultDir;
use crate::backup::verdict::Fault;
use crate::backup::{judgement, prune};
use crate::output::CliError;

/// A second chain is there for the day on which the newest turns out to be damaged.
pub const GOOD_CHAINS: usize = 2;

pub struct Expiry<'a> {
    vault: &'a VaultDir,
    setup: &'a Setup,
    /// The backup whose chain this job has checked.
    checked: Option<&'a BackupId>,
    progress: bool,
    /// The bad backups that have not raised an alarm yet, each with what is wrong.
    bad: RefCell<BTreeMap<String, String>>,
}

pub fn keep(setup: &Setup, newest: usize) -> Keep<'_> {
    Keep::Days {
        source: &setup.source,
        days: setup.policy.keep_days,
        newest,
        now_ms: now_ms(),
    }
}

/// Judges a chain without loading it.
pub fn known_failure(setup: &Setup, chain: &Chain) -> Option<String> {
    let is_reported = setup.reported.contains(&*chain.root().id);
    is_reported.then(|| "it has failed a check".to_owned())
}

/// Checks a chain as thoroughly as the policy allows.
fn failure(vault: &VaultDir, setup: &Setup, chain: &Chain, progress: bool) -> Option<String> {
    match setup.policy.restore_check {
        true => restore_failure(vault, chain, progress),
        false => check::changed_file(vault, chain),
    }
}

/// Looks again at a full backup whose alarm has left no reason behind.
pub fn fault_of_reported(vault: &VaultDir, setup: &Setup, full: &str) -> Option<Fault> {
    let chains = chain::of_source(vault, &setup.source);
    let chain = chains.iter().rfind(|it| *it.root().id == *full)?;
    Some(failure(vault, setup, chain, false).map_or(Fault::Unexplained, Fault::Unusable))
}

/// The end of the older chain whose checksums are due. The turns go from new to old, because in the
/// other direction they could move with the expiry, and never reach the later chains.
pub fn next_to_check(vault: &VaultDir, setup: &Setup) -> Option<BackupId> {
    let mut older = chain::of_source(vault, &setup.source);
    older.pop();
    let last = setup.last_checked.as_ref().map(|it| vault.position(it));
    let next = older.iter().rfind(|it| Some(it.position) < last);
    Some(next.or(older.last())?.id().clone())
}

impl<'a> Expiry<'a> {
    pub fn new(
        vault: &'a VaultDir,
        setup: &'a Setup,
        checked: Option<&'a BackupId>,
        progress: bool,
    ) -> Self {
        Self {
            vault,
            setup,
            checked,
            progress,
            bad: RefCell::new(setup.unreported.clone()),
        }
    }

    /// Looks for the damage that shows without loading data. The chain of `suspect`, which this
    /// job could not continue, is loaded too, and that of `due` has its checksums compared. Returns
    /// the latter's full backup if it was bad and has been repaired.
    pub fn look_for_damage(
        &self,
        suspect: Option<&BackupId>,
        due: Option<&BackupId>,
    ) -> Option<BackupId> {
        let (vault, mut repaired) = (self.vault, None);
        for backup in vault.unreadable() {
            self.note(&backup.name, format!("it cannot be read: {}", backup.why));
        }
        for chain in chain::of_source(vault, &self.setup.source) {
            let lost_parent = vault.links(chain.tip()).err();
            if let Some(why) = lost_parent.or_else(|| judgement::lost_file(vault, &chain)) {
                self.note(&chain.root().id, why.to_string());
            } else if Some(chain.id()) == suspect {
                self.verify(&chain);
            } else if Some(chain.id()) == due {
                let root = &chain.root().id;
                if let Some(why) = check::changed_file(vault, &chain) {
                    self.note(root, why);
                } else if matches!(vault.fault(root), Some(Fault::Unusable(_)))
                    && failure(vault, self.setup, &chain, self.progress).is_none()
                {
                    repaired = Some(root.clone());
                }
            }
        }
        repaired
    }

    /// Deletes the expired backups, and returns their names. A newly found bad backup prevents
    /// that, because the operator may want the older ones in its place, unless `needs_room`.
    pub fn prune(&self, needs_room: bool) -> Result<Vec<BackupId>, CliError> {
        let keep = keep(self.setup, GOOD_CHAINS);
        let may_delete = || needs_room || self.bad.borrow().is_empty();
        // Old chains are loaded only if the plan that trusts them deletes something.
        let trust: Verify = &|chain| self.failure_so_far(chain);
        let verify: Verify = &|chain| self.verify(chain);
        let plan_by = |verify, may_load: bool| {
            let mut plan = Plan::of(self.vault, keep, verify);
            match self.setup.policy.restore_check {
                true if may_load => plan.keep_contradicted(self.progress),
                true => {}
                false => plan.keep_uncompared(),
            }
            plan
        };
        let mut plan = plan_by(trust, false);
        if may_delete() && !plan.going().is_empty() {
            plan = plan_by(verify, true);
        }
        if !may_delete() {
            return Ok(Vec::new());
        }
        prune::carry_out(self.vault, &plan)?;
        Ok(plan.going().iter().map(|it| it.id.clone()).collect())
    }

    pub fn into_bad(self) -> BTreeMap<String, String> {
        self.bad.into_inner()
    }

    fn failure_so_far(&self, chain: &Chain) -> Option<String> {
        let found = self.bad.borrow().get(&*chain.root().id).cloned();
        found.or_else(|| known_failure(self.setup, chain))
    }

    fn verify(&self, chain: &Chain) -> Option<String> {
        if Some(chain.id()) == self.checked {
            return None;
        }
        let why = self
            .failure_so_far(chain)
            .or_else(|| failure(self.vault, self.setup, chain, self.progress))?;
        self.note(&chain.root().id, why.clone());
        Some(why)
    }

    fn note(&self, name: &str, why: String) {
        if !self.setup.reported.contains(name) {
            self.bad.borrow_mut().entry(name.to_owned()).or_insert(why);
        }
    }
}
