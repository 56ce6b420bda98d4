//! The monitor, which runs all checks and holds their state.
//!
//! It receives each step with the resulting world. It is as cheap to clone as the world, so a checkpoint stores both.
//! `dissect.rs` maps steps to checks.
//!
//! The monitor's own record of the run is the *ghost state*. Its *ledger* has an entry for every zxid seen so far.

use std::sync::Arc;

use super::assumption::Assumptions;
use super::findings::Findings;
use super::ghost::Ghost;
use super::observable::Observable;
use super::properties::answers::Unjudged;
use super::properties::client::ClientOrder;
use super::properties::leadership::Leadership;
use super::properties::liveness::Liveness;
use super::properties::restore::Restores;
use super::properties::{durability, tree};
use super::replay::ExpectedDatabases;
use super::verdict::{Invariant, Verdict, Verdicts};
use crate::protocol::Config;
use crate::world::World;
use crate::world::step::Step;
use zablab_store::base::{Instant, ServerId, StepId};
use zablab_store::model::{Epoch, Record, Zxid};
use zablab_store::tree::Database;

/// Runs every check over a run. Feed it each step with the world after that step.
#[derive(Clone, Debug)]
pub struct Monitor {
    pub(super) ghost: Ghost,
    pub(super) replay: ExpectedDatabases,
    pub(super) leadership: Leadership,
    pub(super) clients: ClientOrder,
    pub(super) liveness: Liveness,
    pub(super) restores: Restores,
    pub(super) findings: Findings,
    /// The step and time of the last joint restore, in which several servers were restored from one backup.
    pub(super) restored_at: Option<(StepId, Instant)>,
    /// True once a disk has been loaded with files from outside the run.
    pub(super) has_loaded: bool,
    pub(super) unjudged: Option<Unjudged>,
}

/// What the monitor knows about a transaction.
#[derive(Clone, Copy, Debug)]
pub struct Known<'a> {
    pub record: &'a Arc<Record>,
    /// The step in which it was first seen.
    pub seen: StepId,
    /// The step that committed it, or `None` if it is not in this run's sequence of committed transactions.
    pub committed: Option<StepId>,
    /// The step in which a client was told that it succeeded.
    pub confirmed: Option<StepId>,
    /// The step in which a restore of several servers from one backup declared the transaction lost.
    pub declared: Option<StepId>,
}

impl Monitor {
    /// A monitor for a run that has not begun.
    pub fn new(config: &Config) -> Self {
        let servers = config.machines().count();
        Self {
            ghost: Ghost::new(&config.ensemble, servers),
            replay: ExpectedDatabases::new(),
            leadership: Leadership::new(servers),
            clients: ClientOrder::new(),
            liveness: Liveness::new(servers),
            restores: Restores::default(),
            findings: Findings::new(Assumptions::new(config), config.protocol),
            restored_at: None,
            has_loaded: false,
            unjudged: None,
        }
    }

    /// Keeps only what the checks have found. No further step can be checked.
    pub(crate) fn forget_history(&mut self, config: &Config) {
        self.findings = std::mem::replace(self, Self::new(config)).findings;
    }

    /// Checks one step. `world` is the state after it.
    pub fn observe(&mut self, step: &Step, world: &World) {
        self.watch(step, world);
    }

    /// Checks what is only checked at the end of a run: every disk is recovered, every database compared in full,
    /// and the answers to clients are judged. The run may go on afterwards.
    pub fn finish(&mut self, world: &World) {
        self.close(world);
        self.judge_answers(world);
    }

    /// Starts the calm period, in which no more faults are injected and liveness is expected.
    pub fn begin_calm(&mut self, world: &World) {
        self.liveness.begin(world);
    }

    /// Checks the liveness properties over the time since `begin_calm`. That time should be at least
    /// [`super::properties::liveness::calm`].
    pub fn judge_liveness(&mut self, world: &World) {
        self.liveness.judge(&self.ghost, &mut self.findings, world);
    }

    pub fn invariants(&self) -> [Invariant; 6] {
        self.verdicts().invariants()
    }

    /// The name and the verdict of every property.
    pub fn properties(&self) -> Vec<(&'static str, Verdict)> {
        self.verdicts().properties()
    }

    pub fn verdicts(&self) -> &Verdicts {
        &self.findings.verdicts
    }

    /// True if all fixes for known ZooKeeper bugs are on, and the only faults were ones that ZooKeeper must survive, such as
    /// crashes, network cuts and pauses.
    pub fn assumptions_hold(&self) -> bool {
        self.findings.assumptions.all_hold()
    }

    /// The last zxid that is committed anywhere in the ensemble.
    pub fn committed(&self) -> Zxid {
        self.ghost.end_of(self.ghost.committed.len())
    }

    /// True if the transaction `zxid` is committed, either in this run or before it, in the data files that the run started
    /// from. False for a zxid whose record the monitor has never seen, even if a loaded snapshot covers it.
    pub fn is_committed(&self, zxid: Zxid) -> bool {
        let inherited = zxid <= self.ghost.origin;
        let entry = self.ghost.entry(zxid);
        entry.is_some_and(|entry| inherited || entry.place.is_some())
    }

    /// If the run started from existing data files: the last zxid that the first leader found in them. Everything up to it counts
    /// as committed. Otherwise zero.
    pub fn origin(&self) -> Zxid {
        self.ghost.origin
    }

    /// The committed transactions, oldest first, each with the step that committed it and the step
    /// in which a client was told of it.
    pub fn ledger(
        &self,
    ) -> impl DoubleEndedIterator<Item = (&Arc<Record>, StepId, Option<StepId>)> {
        self.ghost.committed.iter().map(|record| {
            let entry = self.ghost.entry(record.zxid());
            let entry = entry.expect("what is committed is in the ledger");
            (record, entry.committed, entry.confirmed)
        })
    }

    /// What the monitor knows about the transaction `zxid`, or `None` if it has never seen that zxid.
    pub fn transaction(&self, zxid: Zxid) -> Option<Known<'_>> {
        let entry = self.ghost.entry(zxid)?;
        Some(Known {
            record: entry.first(),
            seen: entry.seen,
            committed: entry.place.map(|_| entry.committed),
            confirmed: entry.confirmed,
            declared: entry.declared,
        })
    }

    /// Every transaction seen so far, committed or not, in zxid order, each with the step in which it was first seen.
    pub fn seen(&self) -> impl Iterator<Item = (&Arc<Record>, StepId)> {
        let entries = self.ghost.ledger.values();
        entries.flat_map(|entry| {
            let rivals = entry.rivals.iter();
            let rivals = rivals.map(|rival| (&rival.record, rival.seen));
            [(entry.first(), entry.seen)].into_iter().chain(rivals)
        })
    }

    /// The step in which a zxid was first seen.
    pub fn first_seen(&self, zxid: Zxid) -> Option<StepId> {
        self.ghost.entry(zxid).map(|entry| entry.seen)
    }

    /// True when the transaction is part of the history that ends at `end`.
    pub fn leads_to(&self, zxid: Zxid, end: Zxid) -> bool {
        self.ghost.leads_to(zxid, end)
    }

    /// The transactions that had this zxid within the first `steps` steps, newest first. The first transaction with this
    /// zxid is always included, even if it appeared later. A zxid can be reused after a disk is wiped.
    pub fn claimants(&self, zxid: Zxid, steps: u64) -> impl Iterator<Item = &Arc<Record>> {
        let entry = self.ghost.entry(zxid).into_iter();
        entry.flat_map(move |entry| {
            let rivals = entry.rivals.iter().rev();
            let by_then = rivals.filter(move |rival| rival.seen.0 < steps);
            by_then.map(|rival| &rival.record).chain([entry.first()])
        })
    }

    /// True if a restore from a backup declared the transaction lost within the first `steps` steps.
    pub fn is_declared(&self, zxid: Zxid, steps: u64) -> bool {
        let declared = self.ghost.entry(zxid).and_then(|entry| entry.declared);
        declared.is_some_and(|step| step.0 < steps)
    }

    /// Checks whether a leader change has dropped `zxid`. Takes the newest leader established in the first `steps` steps, and
    /// returns it with its epoch if `zxid` is from an earlier epoch and missing from that leader's initial history.
    pub fn overruled(&self, zxid: Zxid, steps: u64) -> Option<(Epoch, ServerId)> {
        let leaders = self.ghost.established.iter().rev();
        let mut past = leaders.filter(|(_, established)| established.at.0 < steps);
        let (epoch, established) = past.next()?;
        // A restore from a backup may have discarded the transaction before this leader was established.
        let declared = self.ghost.entry(zxid).and_then(|entry| entry.declared);
        let ended = declared.is_some_and(|step| step < established.at);
        let lacks = ended || !self.ghost.began_with(established, zxid);
        let gone = zxid.epoch() < *epoch && lacks && !self.comes_after(zxid, *epoch);
        gone.then_some((*epoch, established.leader))
    }

    /// True if a standalone server made this transaction after `epoch` had ended without writes.
    pub fn comes_after(&self, zxid: Zxid, epoch: Epoch) -> bool {
        self.ghost.comes_after(zxid, epoch)
    }

    /// The committed transactions that no disk holds, or that the newest established leader lacks. Takes time linear in the
    /// number of transactions.
    pub fn lost(&self) -> Vec<Zxid> {
        let newest = self.ghost.established.last();
        let gone = |zxid: Zxid| {
            let overruled = newest.is_some_and(|(epoch, established)| {
                established.lacks.is_some()
                    && zxid < Zxid::new(*epoch, 0)
                    && !self.ghost.holds(established.leader, zxid)
            });
            overruled || self.ghost.holders(zxid).is_empty()
        };
        let committed = self.ghost.committed.iter().map(|r| r.zxid());
        committed.filter(|zxid| gone(*zxid)).collect()
    }

    /// The confirmed writes that restores from a backup declared lost, oldest first. If the run had such a restore, this takes
    /// time linear in the number of transactions.
    pub fn declared(&self) -> Vec<Zxid> {
        if self.restored_at.is_none() {
            return Vec::new();
        }
        let entries = self.ghost.ledger.iter();
        let ended = entries.filter(|(_, e)| e.declared.is_some() && e.confirmed.is_some());
        ended.map(|(zxid, _)| *zxid).collect()
    }

    pub(super) fn close<S: Observable>(&mut self, world: &S) {
        for server in self.ghost.machines() {
            if !self.ghost.model(server).started {
                continue;
            }
            self.survey(server, world, true);
            if let Some(database) = world.database(server)
                && self.ghost.model(server).serving
            {
                tree::owners_are_open(&mut self.findings, server, database);
                self.compare_serving(server, database);
            }
        }
        durability::still_on_enough_disks(&mut self.ghost, &mut self.findings);
    }

    pub(super) fn compare_recovered(&mut self, server: ServerId, database: &Database) {
        let (ghost, replay) = (&mut self.ghost, &mut self.replay);
        tree::recovered(ghost, replay, &mut self.findings, server, database);
    }

    pub(super) fn compare_serving(&mut self, server: ServerId, database: &Database) {
        let (ghost, replay) = (&self.ghost, &mut self.replay);
        tree::serving(ghost, replay, &mut self.findings, server, database);
    }
}
