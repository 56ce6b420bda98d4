//! The committed zxids in order, each with the step of its commit. Used to count commits and to
//! find when they happened.
//!
//! A zxid can be reused, so ask [`super::Writes`] whether a particular write is committed.

use zablab_sim::check::Monitor;
use zablab_sim::world::vault::{self, VaultEvent};
use zablab_sim::world::{Outcome, Step};
use zablab_store::base::StepLog;
use zablab_store::model::Zxid;

/// The commits of a run.
#[derive(Clone, Debug, Default)]
pub struct Commits {
    /// The committed zxids in order, each with the step count at its commit.
    commits: Vec<(u64, Zxid)>,
    /// The subset of `commits` that opens or closes a session.
    sessions: Vec<(u64, Zxid)>,
    /// One entry per restore of the whole ensemble: the step count after that restore, and a list of all restores up to
    /// then. The list gives each restore's new epoch and the zxid that it went back to.
    restores: Vec<(u64, vault::HistoryForks)>,
    /// If the run began with imported disks: the step count from which the transactions on them count as committed, and their
    /// last zxid.
    inherited: Option<(u64, Zxid)>,
}

impl Commits {
    pub(super) fn note(&mut self, step: &Step, monitor: &Monitor) {
        self.take_restores(step);
        if self.inherited.is_none() && monitor.origin() > Zxid::ZERO {
            self.inherited = Some((step.id.0 + 1, monitor.origin()));
        }
        self.take_commits(monitor);
    }

    pub(super) fn before(&self, steps: u64) -> Self {
        Self {
            commits: self.commits.up_to(steps).to_vec(),
            sessions: self.sessions.up_to(steps).to_vec(),
            restores: self.restores.up_to(steps).to_vec(),
            inherited: self.inherited.filter(|(at, _)| *at <= steps),
        }
    }

    /// Records a restore of the whole ensemble. A restore discards the commits after the zxid that it restores to, and may bring
    /// back commits that an earlier restore discarded.
    fn take_restores(&mut self, step: &Step) {
        for outcome in &step.outcomes {
            if let Outcome::Vault(VaultEvent::Restored { declared, epoch }) = outcome {
                let known = self.restores.last();
                let mut turns =
                    known.map_or_else(vault::HistoryForks::default, |(_, turns)| turns.clone());
                turns.add_fork(*epoch, declared.zxid);
                self.restores.push((step.id.0 + 1, turns));
            }
        }
    }

    /// Whether, as of step count `steps`, this transaction is discarded by a restore.
    fn has_ended(&self, zxid: Zxid, steps: u64) -> bool {
        let by_then = self.restores.up_to(steps).last();
        by_then.is_some_and(|(_, turns)| !turns.stand(zxid))
    }

    fn take_commits(&mut self, monitor: &Monitor) {
        let last = self.commits.last().map(|(_, zxid)| *zxid);
        if monitor.committed() == last.unwrap_or(Zxid::ZERO) {
            return;
        }
        let newest = monitor.ledger().rev();
        let (known, sessions) = (self.commits.len(), self.sessions.len());
        for (record, step, _) in newest {
            let zxid = record.zxid();
            if last.is_some_and(|last| zxid <= last) {
                break;
            }
            self.commits.push((step.0 + 1, zxid));
            if record.txn.body.is_of_session() {
                self.sessions.push((step.0 + 1, zxid));
            }
        }
        self.commits[known..].reverse();
        self.sessions[sessions..].reverse();
    }

    /// The newest transaction that is committed as of step count `steps` and not discarded by a restore. Zero if there is
    /// none.
    pub fn newest(&self, steps: u64) -> Zxid {
        let newest = self.commits.up_to(steps).iter().rev();
        let mut standing = newest.map(|(_, zxid)| *zxid);
        let last = standing.find(|zxid| !self.has_ended(*zxid, steps));
        last.unwrap_or_else(|| self.inherited_by(steps))
    }

    /// If the run began with imported disks, the last zxid on them. It is zero otherwise, or if their transactions do not
    /// count as committed yet after `steps` steps.
    pub(super) fn inherited_by(&self, steps: u64) -> Zxid {
        let known = self.inherited.filter(|(at, _)| *at <= steps);
        known.map_or(Zxid::ZERO, |(_, origin)| origin)
    }

    /// Whether this transaction was committed within the first `steps` steps, and not discarded by a restore.
    pub fn is_committed(&self, zxid: Zxid, steps: u64) -> bool {
        if zxid <= self.inherited_by(steps) {
            return true;
        }
        self.committed_in(zxid).is_some_and(|at| at <= steps) && !self.has_ended(zxid, steps)
    }

    /// The step count at which this transaction was committed, or `None` if it was not committed in this run.
    pub fn committed_in(&self, zxid: Zxid) -> Option<u64> {
        let found = self.commits.binary_search_by_key(&zxid, |(_, z)| *z);
        found.ok().map(|at| self.commits[at].0)
    }

    /// The number of transactions in `(from, to]` that were committed within the first `steps` steps, and not discarded by a
    /// restore.
    pub fn committed_between(&self, from: Zxid, to: Zxid, steps: u64) -> u64 {
        let known = self.commits.up_to(steps);
        let start = known.partition_point(|(_, zxid)| *zxid <= from);
        let between = known[start..].iter().take_while(|(_, zxid)| *zxid <= to);
        let standing = between.filter(|(_, zxid)| !self.has_ended(*zxid, steps));
        standing.count() as u64
    }

    /// Whether this committed transaction is a data write, as opposed to opening or closing a session. Returns true for any
    /// zxid that is not committed.
    pub fn is_write(&self, zxid: Zxid) -> bool {
        let found = self.sessions.binary_search_by_key(&zxid, |(_, z)| *z);
        found.is_err()
    }

    /// The number of data writes after the zxid `from` that are committed as of step count `steps`. A restore to `from`
    /// would lose these writes.
    pub fn writes_after(&self, from: Zxid, steps: u64) -> u64 {
        let all = self.committed_between(from, Zxid(i64::MAX), steps);
        let start = self.sessions.partition_point(|(_, zxid)| *zxid <= from);
        let sessions = self.sessions[start..].iter();
        let counted = sessions.filter(|(_, zxid)| self.is_committed(*zxid, steps));
        all - counted.count() as u64
    }

    /// All committed zxids, each with the step count at its commit.
    pub fn all(&self) -> &[(u64, Zxid)] {
        &self.commits
    }
}
