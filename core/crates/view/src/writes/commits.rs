//! The committed sequence by zxid, with the step of each commit, for counting and for finding moments.
//!
//! A zxid can be given twice, so whether one write is committed is asked of [`super::Writes`].

use zablab_sim::check::Monitor;
use zablab_sim::world::vault::{self, VaultEvent};
use zablab_sim::world::{Outcome, Step};
use zablab_store::base::StepLog;
use zablab_store::model::Zxid;

/// The commits of a run.
#[derive(Clone, Debug, Default)]
pub struct Commits {
    /// Committed transactions in order, with the number of steps after which they are.
    commits: Vec<(u64, Zxid)>,
    /// Those of them that open or close a session, and are no write of anybody's data.
    sessions: Vec<(u64, Zxid)>,
    /// Where joint restores turned history, each with the number of steps after which it had.
    restores: Vec<(u64, vault::HistoryForks)>,
    /// The end of the history that loaded disks brought, and since when it is committed.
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

    /// A joint restore ends what was committed behind its point, or brings it back.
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

    /// Had a joint restore ended that transaction by then?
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

    /// The last transaction that was committed when `steps` steps were shown.
    pub fn newest(&self, steps: u64) -> Zxid {
        let newest = self.commits.up_to(steps).iter().rev();
        let mut standing = newest.map(|(_, zxid)| *zxid);
        let last = standing.find(|zxid| !self.has_ended(*zxid, steps));
        last.unwrap_or_else(|| self.inherited_by(steps))
    }

    /// The end of the history that was there before, when it was known to be committed by then.
    pub(super) fn inherited_by(&self, steps: u64) -> Zxid {
        let known = self.inherited.filter(|(at, _)| *at <= steps);
        known.map_or(Zxid::ZERO, |(_, origin)| origin)
    }

    /// Was that transaction committed by then?
    pub fn is_committed(&self, zxid: Zxid, steps: u64) -> bool {
        if zxid <= self.inherited_by(steps) {
            return true;
        }
        self.committed_in(zxid).is_some_and(|at| at <= steps) && !self.has_ended(zxid, steps)
    }

    /// After how many steps that transaction was committed.
    pub fn committed_in(&self, zxid: Zxid) -> Option<u64> {
        let found = self.commits.binary_search_by_key(&zxid, |(_, z)| *z);
        found.ok().map(|at| self.commits[at].0)
    }

    /// Number of transactions after `from`, up to and including `to`, that were committed by then.
    pub fn committed_between(&self, from: Zxid, to: Zxid, steps: u64) -> u64 {
        let known = self.commits.up_to(steps);
        let start = known.partition_point(|(_, zxid)| *zxid <= from);
        let between = known[start..].iter().take_while(|(_, zxid)| *zxid <= to);
        let standing = between.filter(|(_, zxid)| !self.has_ended(*zxid, steps));
        standing.count() as u64
    }

    /// Does that transaction change data? Opening and closing a session does not.
    pub fn is_write(&self, zxid: Zxid) -> bool {
        let found = self.sessions.binary_search_by_key(&zxid, |(_, z)| *z);
        found.is_err()
    }

    /// Committed writes after `from`: what would be missed if all ended there.
    pub fn writes_after(&self, from: Zxid, steps: u64) -> u64 {
        let all = self.committed_between(from, Zxid(i64::MAX), steps);
        let start = self.sessions.partition_point(|(_, zxid)| *zxid <= from);
        let sessions = self.sessions[start..].iter();
        let counted = sessions.filter(|(_, zxid)| self.is_committed(*zxid, steps));
        all - counted.count() as u64
    }

    /// Committed transactions, each with the number of steps after which it is.
    pub fn all(&self) -> &[(u64, Zxid)] {
        &self.commits
    }
}
