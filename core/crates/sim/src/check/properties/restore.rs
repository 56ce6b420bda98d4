//! Checks property S20: what an operator restored stays restored.
//!
//! An admin restore replaces a server's tree. From then on its history is that tree plus later transactions, until its leader or
//! an operator replaces the history again. The check keeps the tree and verifies at each start that recovery reproduces it. An
//! earlier zxid or different content means that the restore existed only in memory. If a server writes the tree to disk before it
//! resumes serving, the check applies only from the moment it serves.
//!
//! Whether the tree matches what the ensemble has committed is checked in `order.rs` and `tree.rs`.
//!
//! A joint restore, which restores several servers from one backup, is different. It declares where history ends, and the history
//! up to there becomes the committed sequence ([`crate::check::ghost::Ghost::replace_committed`]). It must list the confirmed
//! writes that it discards; any other loss still breaks property S9 (committed writes are not lost). This file checks on each
//! server that the tree matches the history at that point, that no later records exist, and that the epoch is above every epoch
//! used before.

use std::ops::Bound;
use std::sync::Arc;

use litemap::LiteMap;

use crate::check::breach_detail::BreachDetail;
use crate::check::compare;
use crate::check::deferred_checks::DeferredChecks;
use crate::check::findings::Findings;
use crate::check::ghost::Ghost;
use crate::check::monitor::Monitor;
use crate::check::observable::Observable;
use crate::check::replay::{self, ExpectedDatabases};
use crate::check::verdict::Property;
use crate::world::vault::{Declared, VaultEvent};
use zablab_store::base::{Instant, ServerId, StepId};
use zablab_store::model::{Epoch, Record, Zxid};
use zablab_store::tree::Database;

/// A tree that was restored.
#[derive(Clone, Debug)]
struct RestoredTree {
    database: Database,
    /// The zxid of the last transaction in the restored tree.
    zxid: Zxid,
    /// The zxid up to which the restored tree replaces the server's history. Later transactions are applied on top of the tree.
    at: Zxid,
    /// The step that restored it.
    step: StepId,
    /// True while the server is still persisting it. A crash may then leave the previous state.
    pending: bool,
}

/// The state needed to check restores (property S20): the last restore of each server, and each restore of several servers that
/// dropped all sessions.
#[derive(Clone, Debug, Default)]
pub(in crate::check) struct Restores {
    of: LiteMap<ServerId, RestoredTree>,
    /// For each restore of several servers that dropped all sessions: the zxid that it restored to, and the resulting database.
    sessionless: Vec<(Zxid, Arc<Database>)>,
}

impl Restores {
    /// Forgets a server's restore, because its history was replaced.
    pub(in crate::check) fn forget(&mut self, server: ServerId) {
        self.of.remove(&server);
    }

    /// Records that a restored server serves again. From now on its restored tree must survive a restart.
    pub(in crate::check) fn served(&mut self, server: ServerId) {
        if let Some(restored) = self.of.get_mut(&server) {
            restored.pending = false;
        }
    }

    /// Checks that a restored tree is still there after the server has reloaded its disk (property S20).
    pub(in crate::check) fn reloaded(
        &mut self,
        ghost: &Ghost,
        findings: &mut Findings,
        server: ServerId,
        database: &Database,
    ) {
        let Some(restored) = self.of.get(&server) else {
            return;
        };
        if restored.pending {
            self.forget(server);
            return;
        }
        if restored.is_in(ghost, server, database) {
            return;
        }
        let what = BreachDetail::RestoreUndone {
            server,
            restored: restored.zxid,
            now: database.last_zxid,
        };
        findings.report(Property::S20, Some(server), &[restored.step], what);
    }
}

impl RestoredTree {
    /// True if `database` equals the restored tree plus what the server has logged since.
    fn is_in(&self, ghost: &Ghost, server: ServerId, database: &Database) -> bool {
        let now = database.last_zxid;
        if now < self.zxid || now < self.at {
            return false;
        }
        let mut right = self.database.clone();
        let since = (Bound::Excluded(self.at), Bound::Included(now));
        let held = ghost.ledger.range(since);
        for (_, entry) in held.filter(|(zxid, _)| ghost.holds(server, **zxid)) {
            replay::apply(&mut right, &entry.record);
        }
        compare::difference(database, &right).is_none()
    }
}

impl Monitor {
    /// Records that a server adopted a restored tree, which ends at `zxid` and replaces the server's history up to `at`.
    /// `durable` is true if the server will write the tree to disk before it serves again, and false if it keeps the tree
    /// only in memory.
    pub(in crate::check) fn restored<S: Observable>(
        &mut self,
        server: ServerId,
        (zxid, at): (Zxid, Zxid),
        durable: bool,
        world: &S,
    ) {
        let Some(database) = world.database(server) else {
            return;
        };
        self.findings.apply_to(Property::S20);
        let restored = RestoredTree {
            database: database.clone(),
            zxid,
            at,
            step: self.findings.step,
            pending: durable,
        };
        self.restores.of.insert(server, restored);
        if durable {
            self.ghost.undo_history(server, zxid, at);
            return;
        }
        let place = self.ghost.committed_upto(database.last_zxid);
        let model = self.ghost.model_mut(server);
        model.applied = database.last_zxid;
        model.place = place;
        self.compare_serving(server, database);
    }

    /// Handles an event of the vault, where backups are kept. Only a restore of several servers from one backup affects the
    /// checks.
    pub(in crate::check) fn vault_event<S: Observable>(
        &mut self,
        (event, at): (&VaultEvent, Instant),
        world: &S,
        deferred: &mut DeferredChecks,
    ) {
        if let VaultEvent::Restored { declared, epoch } = event {
            self.restored_at = Some((self.findings.step, at));
            self.restored_jointly(declared, *epoch, world);
            for server in declared.servers.iter() {
                deferred.disks.insert(*server);
            }
            deferred.losses = true;
        }
    }

    /// Handles a restore of several servers from one backup. Ends the committed sequence at the declared zxid, and checks that
    /// each restored server holds exactly that history (property S20).
    fn restored_jointly<S: Observable>(&mut self, declared: &Declared, epoch: Epoch, world: &S) {
        self.findings.apply_to(Property::S20);
        let used = self.highest_epoch();
        let end = declared.zxid;
        let sequence = self.ghost.sequence_to(end, &declared.lost);
        let same = self.ghost.agrees_with(&sequence);
        let found = declared.servers.first().map(|server| world.survey(*server));
        let found = found.and_then(|survey| survey.database);
        let now = self.replay.at(&self.ghost.committed, same);
        let (place, base, ended) = self.start(same, &now, &sequence, declared, found.as_ref());
        self.replay.rewind(same, now);
        self.ghost.replace_committed(sequence, self.findings.step);
        if place > same {
            self.replay.at(&self.ghost.committed, place);
        }
        self.replay.rewind(place, base);
        let ghost = &self.ghost;
        let gone = |zxid: Zxid| ghost.entry(zxid).is_some_and(|e| e.declared.is_some());
        self.clients.turned(gone);
        let places = self.ghost.committed_upto(end);
        self.ghost.sessions_ended = match declared.drop_sessions {
            true => places,
            false => ended,
        };
        let right = (end >= self.ghost.origin).then(|| {
            let mut right = self.replay.at(&self.ghost.committed, places);
            if declared.drop_sessions {
                self.replay.rewind(places, right.clone());
                right.last_zxid = end;
                right.drop_sessions();
            }
            right
        });
        for server in declared.servers.iter().copied() {
            self.ghost.replace_disk(server);
            self.restores.forget(server);
            let survey = world.survey(server);
            let tree = survey.database.as_ref();
            let same = match (&right, tree) {
                (Some(right), Some(tree)) => {
                    tree.last_zxid == end && compare::difference(tree, right).is_none()
                }
                (None, Some(tree)) => tree.last_zxid == end,
                (_, None) => false,
            };
            if !same || !survey.log.is_empty() {
                let now = tree.map_or(Zxid::ZERO, |tree| tree.last_zxid);
                let what = BreachDetail::RestoreUndone {
                    server,
                    restored: end,
                    now,
                };
                self.findings.report(Property::S20, Some(server), &[], what);
            }
            let files = world.epochs(server);
            if epoch <= used || files != [Some(epoch); 2] {
                let what = BreachDetail::RestoreEpoch {
                    server,
                    epoch,
                    used,
                };
                self.findings.report(Property::S20, Some(server), &[], what);
            }
        }
        if let Some(right) = right.as_ref().filter(|_| declared.drop_sessions) {
            let dropped = (end, Arc::new(right.clone()));
            self.restores.sessionless.push(dropped);
        }
        match right {
            Some(right) => self.replay.rewind(places, right),
            None => {
                // The restore point predates this run, so the history now starts from the restored database.
                if let Some(found) = found {
                    self.ghost.begin_at(end);
                    self.replay = ExpectedDatabases::starting_from(found);
                }
            }
        }
    }

    /// Chooses the database from which to replay the committed sequence after a restore. Returns its position in the
    /// sequence, the database, and the position at which all sessions were last dropped.
    ///
    /// There can be several candidates, because an earlier restore may have dropped the sessions, and the backup may be
    /// older or newer than that restore. This picks the one whose replay gives `found`, the database on the restored disk.
    /// If none does, it picks `now`, the database at position `same`, where the old and the new committed sequence part.
    fn start(
        &self,
        same: usize,
        now: &Database,
        sequence: &[Arc<Record>],
        declared: &Declared,
        found: Option<&Database>,
    ) -> (usize, Database, usize) {
        let place_of = |end: Zxid| sequence.partition_point(|record| record.zxid() <= end);
        // Find the last position, up to `same`, at which a restore dropped all sessions. (`same` is the length of the common
        // prefix of the old and the new committed sequence.) That restore need not be the most recent one.
        let ends = self
            .restores
            .sessionless
            .iter()
            .map(|(end, _)| place_of(*end));
        let ends = ends.chain([self.ghost.sessions_ended]);
        let ended = ends.filter(|ended| *ended <= same).max();
        let mut starts = vec![(same, now.clone(), ended.unwrap_or(0))];
        let before = self.replay.before_turn(same);
        starts.extend(before.map(|before| (same, before, 0)));
        starts.push((0, self.replay.origin(), 0));
        for (end, database) in &self.restores.sessionless {
            let place = place_of(*end);
            starts.push((place, Database::clone(database), place));
        }
        let gives_it = |(place, base, _): &&(usize, Database, usize)| {
            let mut tree = base.clone();
            let rest = sequence.iter().skip(*place);
            for record in rest.take_while(|record| record.zxid() <= declared.zxid) {
                replay::apply(&mut tree, record);
            }
            if declared.drop_sessions {
                tree.last_zxid = declared.zxid;
                tree.drop_sessions();
            }
            found.is_some_and(|found| compare::difference(found, &tree).is_none())
        };
        let right = starts.iter().find(gives_it).unwrap_or(&starts[0]);
        right.clone()
    }

    /// The highest epoch that had an established leader, or that a server acted on.
    fn highest_epoch(&self) -> Epoch {
        let established = self.ghost.established.last().map(|(epoch, _)| *epoch);
        established
            .unwrap_or_default()
            .max(self.leadership.highest())
    }
}
