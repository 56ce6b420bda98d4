//! Breaks a simulation step down into events, such as commits and fsyncs, and runs the checks of the correctness properties on
//! them.
//!
//! The step's cause, its outcomes and the server's status before and after it update the ghost state, which is the monitor's own
//! record of the run. The properties are checked against that record. The simulated servers are read only when a check needs the
//! content of a file (a *survey* of the disk) or a tree.
//!
//! A step is processed in this order: its cause, its outcomes as they happened, and then its overall effect on the
//! state (loads, disk surveys, digests). A step that affects no property, such as a PING or a timer, costs only a scan
//! of its outcomes.

use std::sync::Arc;

use super::breach_detail::BreachDetail;
use super::deferred_checks::DeferredChecks;
use super::monitor::Monitor;
use super::observable::Observable;
use super::properties::client;
use super::properties::leadership::Leadership;
use super::properties::{durability, order, tree};
use super::replay::ExpectedDatabases;
use super::verdict::Property;
use crate::protocol::zab::packet::Packet;
use crate::protocol::zab::state::{Phase, Role, Status};
use crate::protocol::{Decision, Effect};
use crate::world::command::{Command, CrashKind};
use crate::world::message::{End, Message, Payload};
use crate::world::outside::OutsideAction;
use crate::world::step::{Actor, Cause, Outcome, Step};
use zablab_store::base::ServerId;
use zablab_store::model::{Epoch, Record, Zxid};
use zablab_store::storage::FileOp;

/// The epoch of a standalone server, which is never elected. The first leader of an ensemble opens epoch 1.
const STANDALONE: Epoch = Epoch(0);

impl Monitor {
    pub(super) fn watch<S: Observable>(&mut self, step: &Step, world: &S) {
        self.findings.step = step.id;
        let mut deferred = DeferredChecks::default();
        self.cause(step, world, &mut deferred);
        for outcome in &step.outcomes {
            self.outcome(step, outcome, world, &mut deferred);
        }
        // When a server starts, its files are checked first, and then the state that it builds from them.
        if deferred.booted
            && let Actor::Server(server) = step.actor
        {
            self.read_epochs(server, world, true);
        }
        if step.before != step.after {
            self.status(step, world, &mut deferred);
        }
        self.deferred_checks(step, world, &deferred);
    }

    fn cause<S: Observable>(&mut self, step: &Step, world: &S, deferred: &mut DeferredChecks) {
        match (&step.cause, step.actor) {
            (Cause::Command(command), _) => self.commanded(command, step, deferred),
            (Cause::Boot, Actor::Server(server)) => {
                deferred.disks.insert(server);
                deferred.booted = true;
                self.leadership.starts(server);
                if let Some(files) = world.member_files(server) {
                    self.ghost.set_list(server, &files.active);
                    self.ghost.model_mut(server).has_pending_list = files.pending.is_some();
                }
                deferred.loaded.insert(server);
                self.ghost.model_mut(server).serving = false;
            }
            (Cause::Synced { records, .. }, Actor::Server(server)) => {
                self.findings.assumptions.swallowed(server, step.id);
                self.synced(server, records, deferred);
            }
            (Cause::Delivered(message), _) => self.delivered(message),
            (Cause::DiskFailed, Actor::Server(server)) => {
                deferred.disks.insert(server);
                deferred.losses = true;
            }
            _ => {}
        }
    }

    /// Handles a user command. If it damages or replaces a server's files, that disk is read again at the end of the step.
    /// The exception is a restore through ZooKeeper's AdminServer, which writes to the disk only later and is checked then.
    fn commanded(&mut self, command: &Command, step: &Step, deferred: &mut DeferredChecks) {
        if let Command::Outside {
            action: OutsideAction::Connect { request, .. },
            ..
        } = command
            && let Some(session) = request.resumed()
        {
            self.clients.resumed(session, request.last_zxid);
        }
        self.has_loaded |= matches!(command, Command::Load { .. });
        let Some(server) = self.findings.assumptions.note(step) else {
            return;
        };
        self.restores.forget(server);
        match command {
            Command::AdminRestore { .. } => return,
            Command::Copy { .. } => self.ghost.replace_disk(server),
            _ => {}
        }
        deferred.disks.insert(server);
        deferred.losses = true;
    }

    /// Handles a completed fsync. If `records` is empty, the fsync may have covered something else: data found at start-up, a
    /// snapshot, an epoch file or the directory. The disk is then read again, if that could affect a check.
    fn synced(&mut self, server: ServerId, records: &[Arc<Record>], deferred: &mut DeferredChecks) {
        let step = self.findings.step;
        if records.is_empty() {
            let model = self.ghost.model(server);
            let can_matter = !model.pending.is_empty() || model.base_durable < model.base;
            if can_matter && !self.findings.assumptions.lies(server) {
                deferred.disks.insert(server);
            }
        } else if let Err(clash) = self.ghost.harden(server, records, step) {
            order::conflict(&mut self.findings, server, records[0].zxid(), clash);
        }
    }

    fn delivered(&mut self, message: &Message) {
        if let (End::Server(from), Payload::Peer(Packet::Ack { zxid })) =
            (message.from, &message.payload)
            && let Some(entry) = self.ghost.ledger.get_mut(zxid)
        {
            entry.acked.insert(from);
        }
    }

    fn outcome<S: Observable>(
        &mut self,
        step: &Step,
        outcome: &Outcome,
        world: &S,
        deferred: &mut DeferredChecks,
    ) {
        match outcome {
            Outcome::Effect(effect) => {
                if let Actor::Server(server) = step.actor {
                    self.effect(step, server, effect, world, deferred);
                }
            }
            // Ignore retransmissions: the message was checked when it was first sent.
            Outcome::Sent(message) if message.step == step.id => self.sent(message),
            Outcome::Refused(_)
            | Outcome::Lost(_)
            | Outcome::Sent(_)
            | Outcome::Unknown { .. }
            | Outcome::TurnedAway { .. }
            | Outcome::GaveUpSession { .. }
            | Outcome::Struck { .. }
            | Outcome::Expired { .. }
            | Outcome::Notified { .. }
            | Outcome::Recipe { .. }
            | Outcome::Stored { .. } => {}
            Outcome::Vault(event) => self.vault_event((event, step.at), world, deferred),
            Outcome::Died { server, kind, .. } => {
                self.ghost.model_mut(*server).serving = false;
                if *kind == CrashKind::Power {
                    self.findings.assumptions.note_power_loss(step.id);
                    deferred.disks.insert(*server);
                    deferred.losses = true;
                }
            }
            Outcome::Told { client, entry, .. } => {
                if let Some(told) = world.told(*client, *entry) {
                    self.clients
                        .told(&mut self.findings, *client, *entry, &told);
                    // A reply that was in flight while the servers were restored from a backup may confirm a write that the
                    // restore discarded.
                    let ghost = &self.ghost;
                    let is_declared =
                        |zxid| ghost.entry(zxid).is_some_and(|it| it.declared.is_some());
                    if told.txn.is_some_and(is_declared) {
                        self.clients.turned(is_declared);
                    }
                    if let Some(zxid) = client::confirm(&mut self.ghost, (step.id, step.at), &told)
                    {
                        durability::on_enough_disks(&self.ghost, &mut self.findings, zxid);
                    }
                }
            }
        }
    }

    fn effect<S: Observable>(
        &mut self,
        step: &Step,
        server: ServerId,
        effect: &Effect,
        world: &S,
        deferred: &mut DeferredChecks,
    ) {
        match effect {
            Effect::Append { record, .. } => self.appended(server, record),
            Effect::Propose(record) => {
                order::proposed(&mut self.ghost, &mut self.findings, server, record);
                if step
                    .before
                    .is_some_and(|status| status.current == STANDALONE)
                {
                    self.ghost.proposed_standalone(server, record.zxid());
                }
            }
            Effect::Commit(zxid) => self.commits(step, server, *zxid),
            Effect::Apply(record) => self.applied(server, record, deferred),
            Effect::Write(op) => self.written(server, op, world, deferred),
            Effect::SaveMembers(files) => {
                self.activates(server, &files.active);
                self.ghost.model_mut(server).has_pending_list = files.pending.is_some();
            }
            Effect::Decide(decision) => self.decided(step, server, decision, world, deferred),
            _ => {}
        }
    }

    fn appended(&mut self, server: ServerId, record: &Arc<Record>) {
        durability::appended(&mut self.ghost, &mut self.findings, server, record.zxid());
        if let Err(clash) = self.ghost.log(server, record, self.findings.step) {
            order::conflict(&mut self.findings, server, record.zxid(), clash);
        }
    }

    /// Checks a leader's commit. A commit on a follower or observer only reflects the leader's decision, so it is ignored.
    fn commits(&mut self, step: &Step, server: ServerId, zxid: Zxid) {
        let leading = |s: &Option<Status>| s.filter(|s| s.role == Role::Leading);
        // A follower that a reconfiguration names as the next leader commits and becomes leader in the same step. It is not
        // established yet, so that commit is not a leader's commit.
        let is_established = |s: &Status| s.phase == Phase::Broadcast;
        let Some(status) = leading(&step.after)
            .filter(is_established)
            .or(leading(&step.before))
        else {
            return;
        };
        if self.ghost.model(server).serving {
            let (ghost, findings) = (&mut self.ghost, &mut self.findings);
            order::committed(ghost, findings, server, status.current, zxid);
            durability::on_enough_disks(ghost, findings, zxid);
            self.replay.keep_up(&self.ghost.committed);
            // If a newer leader has already started without this write, the write is lost: the quorum that committed it and
            // the quorum of the new leader did not overlap.
            if let Some((epoch, leader)) = self.overruled(zxid, step.id.0) {
                let what = BreachDetail::LostAtElection {
                    leader,
                    epoch,
                    zxid,
                    count: 1,
                    confirmed: false,
                };
                self.findings.report(Property::S9, Some(leader), &[], what);
            }
        }
    }

    fn applied(&mut self, server: ServerId, record: &Arc<Record>, deferred: &mut DeferredChecks) {
        if self.ghost.model(server).serving {
            order::delivered(&mut self.ghost, &mut self.findings, server, record);
        } else {
            self.ghost.model_mut(server).applied = record.zxid();
        }
        deferred
            .sessions
            .extend(tree::closes(record).or(tree::binds(record)));
        deferred.applied = Some(record.clone());
    }

    fn decided<S: Observable>(
        &mut self,
        step: &Step,
        server: ServerId,
        decision: &Decision,
        world: &S,
        deferred: &mut DeferredChecks,
    ) {
        match decision {
            Decision::Restored { zxid, at, durable } => {
                self.restored(server, (*zxid, *at), *durable, world);
            }
            Decision::Truncated { to } => {
                self.restores.forget(server);
                deferred.cut_to = Some(*to);
                deferred.disks.insert(server);
                deferred.loaded.insert(server);
            }
            Decision::EpochAgreed { .. } => self.compare_lists(server),
            Decision::LoadedSnap { zxid } => {
                self.restores.forget(server);
                let leader = step.after.or(step.before).and_then(|s| s.leader);
                self.ghost.replace_history(server, leader, *zxid);
                // If servers have different member lists, two leaders can have the same epoch. The snapshot's epoch then
                // does not tell whose history it holds, and so which transactions it lacks. Take that range (`hole`) from
                // the leader that sent the snapshot.
                if let Some(leader) = leader.filter(|_| self.findings.assumptions.lists_differ()) {
                    self.ghost.model_mut(server).hole = self.ghost.model(leader).hole;
                }
                self.ghost.model_mut(server).applied = *zxid;
                self.ghost.model_mut(server).unproven = true;
            }
            // A follower or observer that loses its leader before it has written a received SNAP to disk falls back to its
            // older files. The model still describes the SNAP then, so read the disk again. Those
            // files can also be ahead of the SNAP, if they hold uncommitted transactions.
            Decision::Recovered { .. } | Decision::FreshDisk { .. } => {
                let model = self.ghost.model(server);
                let is_ahead =
                    matches!(decision, Decision::Recovered { zxid, .. } if *zxid > model.logged);
                if model.base < model.replaced || is_ahead {
                    deferred.disks.insert(server);
                }
            }
            Decision::SnapshotDone { zxid, fuzzy_to } => {
                let model = self.ghost.model_mut(server);
                model.fuzzy_to = model.fuzzy_to.max(*fuzzy_to);
                if model.base < *zxid {
                    self.survey(server, world, true);
                }
            }
            Decision::Established { epoch, .. } => {
                self.established(server, *epoch, world, deferred);
            }
            Decision::StartedRound { .. } => self.leadership.votes(server),
            Decision::Serving => self.serves(server, deferred),
            _ => {}
        }
    }

    fn sent(&mut self, message: &Message) {
        let (End::Server(from), Payload::Peer(Packet::Ack { zxid })) =
            (message.from, &message.payload)
        else {
            return;
        };
        if self.ghost.list_of(from).ensemble.observers.contains(&from) {
            return;
        }
        match message.to {
            End::Server(leader) if zxid.is_epoch_start() => {
                let file = self.leadership.current(from);
                durability::acked_new_leader(
                    &mut self.ghost,
                    &mut self.findings,
                    from,
                    leader,
                    zxid.epoch(),
                    file,
                );
            }
            _ => durability::acked(&self.ghost, &mut self.findings, from, *zxid),
        }
    }

    fn established<S: Observable>(
        &mut self,
        server: ServerId,
        epoch: Epoch,
        world: &S,
        deferred: &mut DeferredChecks,
    ) {
        if deferred.served.contains(server) {
            return;
        }
        if self.ghost.established.is_empty() {
            self.inherit(server, world);
        }
        self.leads_with_own_list(server);
        if epoch == STANDALONE {
            self.serves_alone(server, deferred);
            return;
        }
        let (ghost, findings) = (&mut self.ghost, &mut self.findings);
        Leadership::established(ghost, findings, server, epoch);
        durability::established(ghost, findings, server, epoch);
        let start = Zxid::new(epoch, 0);
        let places = ghost.committed_upto(start);
        ghost.model_mut(server).leads_from(start, places);
        deferred.served.insert(server);
        self.leadership
            .serves(&self.ghost, &mut self.findings, server);
    }

    /// Handles a standalone server that starts or restarts serving. Everything on its disk counts as committed, and new
    /// zxids continue from there.
    fn serves_alone(&mut self, server: ServerId, deferred: &mut DeferredChecks) {
        let (ghost, findings) = (&mut self.ghost, &mut self.findings);
        let last = ghost.established.last();
        let follows_another =
            last.is_some_and(|(epoch, it)| *epoch != STANDALONE || it.leader != server);
        if follows_another && findings.assumptions.lists_were_edited() {
            findings.assumptions.note_standalone(server);
        }
        if !ghost.established.contains_key(&STANDALONE) {
            Leadership::established(ghost, findings, server, STANDALONE);
        }
        let logged = ghost.model(server).logged;
        for zxid in ghost.tail(server, logged.next()) {
            order::join(ghost, findings, zxid);
        }
        let places = ghost.committed.len();
        ghost.model_mut(server).leads_from(logged, places);
        deferred.served.insert(server);
    }

    fn serves(&mut self, server: ServerId, deferred: &mut DeferredChecks) {
        if deferred.served.contains(server) {
            return;
        }
        order::serves(&mut self.ghost, &mut self.findings, server);
        deferred.served.insert(server);
        self.leadership
            .serves(&self.ghost, &mut self.findings, server);
    }

    /// Handles a change of a server's status. This also catches a server that became an established leader or began to serve
    /// without reporting it. A server that leaves the broadcast phase stops delivering (applying) transactions.
    fn status<S: Observable>(&mut self, step: &Step, world: &S, deferred: &mut DeferredChecks) {
        let Actor::Server(server) = step.actor else {
            return;
        };
        let serves = |s: &Option<Status>| {
            s.is_some_and(|s| s.phase == Phase::Broadcast && s.role != Role::Looking)
        };
        self.liveness.status(server, step);
        // A standalone server does not read its epoch files, so its epochs in memory say nothing.
        if let Some(after) = step.after.filter(|_| !world.is_standalone(server)) {
            if after.role != Role::Looking {
                self.leadership.votes(server);
            }
            let epochs = [after.accepted, after.current];
            self.leadership.acts_on(&mut self.findings, server, epochs);
        }
        let Some(after) = step.after.filter(|_| serves(&step.after)) else {
            self.ghost.model_mut(server).serving = false;
            if let Some(after) = step.after {
                self.ghost.model_mut(server).applied = after.applied;
            }
            return;
        };
        let serving = self.ghost.model(server).serving;
        if after.role == Role::Leading {
            let established = self.ghost.established.get(&after.current);
            let is_known = established.is_some_and(|r| r.leader == server);
            if !serving || !is_known && after.current != STANDALONE {
                self.established(server, after.current, world, deferred);
            }
        } else if !serving {
            self.serves(server, deferred);
        }
    }

    /// Accepts as given the history that the run's first leader found in an imported data directory. The monitor's sequence of
    /// committed transactions starts after that history.
    fn inherit<S: Observable>(&mut self, server: ServerId, world: &S) {
        let origin = self.ghost.model(server).logged;
        if let Some(database) = world.database(server)
            && origin > Zxid::ZERO
        {
            self.ghost.begin_at(origin);
            let mut base = database.clone();
            base.last_zxid = origin;
            self.replay = ExpectedDatabases::starting_from(base);
        }
    }

    /// Handles a file operation other than a log append. A renamed file is checked immediately, because an
    /// acknowledgement may follow in the same step.
    fn written<S: Observable>(
        &mut self,
        server: ServerId,
        op: &FileOp,
        world: &S,
        deferred: &mut DeferredChecks,
    ) {
        match op {
            FileOp::Rename { to, .. } if to.ends_with("Epoch") => {
                self.read_epochs(server, world, false);
            }
            FileOp::Rename { to, .. } if to.starts_with("snapshot.") => {
                self.survey(server, world, true);
            }
            FileOp::SetLen { name, .. } | FileOp::Unlink { name }
                if name.starts_with("log.") || name.starts_with("snapshot.") =>
            {
                deferred.disks.insert(server);
                deferred.losses = true;
            }
            _ => {}
        }
    }
}
