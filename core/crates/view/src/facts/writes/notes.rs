//! Records the past events (proposals, commits, new leaders, restores) that are needed to tell, for any step of a run, whether a
//! write was committed or lost.
//!
//! The final state of the monitor (the invariant checker) is not enough for that. The monitor forgets a leader when its epoch is
//! reused, and it forgets a lost write when a restore brings the write back. So each fact is recorded here with the step count
//! from which it holds.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::commits::Commits;
use super::holder::has_in_data;
use super::id::WriteId;
use super::transit::UnreadMessages;
use crate::facts::episodes::{Episodes, entry_of};
use crate::facts::members::quorum;
use crate::facts::servers::past_decisions::{PastDecisions, Recall};
use crate::facts::servers::stamp::Stamp;
use zablab_sim::check::Monitor;
use zablab_sim::history::Timeline;
use zablab_sim::history::classify::{self, Weight};
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::{Decision, Effect, Membership, ServerPacket};
use zablab_sim::world::vault::VaultEvent;
use zablab_sim::world::{Actor, Cause, Command, Message, Outcome, Payload, Step, World};
use zablab_store::base::{Gather, ServerId, StepLog};
use zablab_store::model::{Epoch, Record, Zxid};

/// Identifies a transaction by its zxid and by the write that it carries out.
pub(super) type TxnKey = (Zxid, Stamp);

/// The facts about a run's history that are needed to tell whether a write was committed or lost. They are recorded step by step.
#[derive(Clone, Debug, Default)]
pub struct Notes {
    decisions: PastDecisions,
    commits: Commits,
    unread: UnreadMessages,
    episodes: Episodes,
    /// For each transaction, the step count at which it was linked to a client's request, and that request.
    requests: BTreeMap<Stamp, (u64, WriteId)>,
    /// The transactions of each write. A write only has several in protocols without a leader, where each server makes its own.
    records: BTreeMap<WriteId, Vec<(u64, Numbered)>>,
    committed: BTreeMap<TxnKey, u64>,
    commit_order: Vec<(u64, TxnKey)>,
    answered: BTreeMap<WriteId, u64>,
    /// The replies to reads from a server that lacked a committed write. A client's history does
    /// not say when a reply was sent, which decides whether it is stale.
    lagging_replies: Vec<(u64, (WriteId, Arc<Message>))>,
    leaders: Vec<(u64, Leader)>,
    undone: Vec<(u64, Undone)>,
    /// For each restore of the whole ensemble, its step count and all transactions that count as discarded after it. Each
    /// entry holds the full set, because a later restore can bring some back.
    given_up: Vec<(u64, Arc<BTreeSet<TxnKey>>)>,
}

/// A transaction and the server that assigned its zxid, which is `None` if it was found on a loaded
/// disk.
#[derive(Clone, Debug)]
pub(super) struct Numbered {
    pub(super) by: Option<ServerId>,
    /// The member lists that this server had when it proposed the transaction.
    pub(super) lists: Option<Membership>,
    pub(super) record: Arc<Record>,
}

/// Records that an operator loaded an older data tree into a server, which undid the zxids in the range `(after, to]`. An
/// entry with `None` as its range cancels the server's earlier entry, because its data was replaced again by a wipe, a
/// copied backup or a SNAP.
type Undone = (ServerId, Option<(Zxid, Zxid)>);

/// An established leader and the history that it began with.
#[derive(Clone, Debug)]
pub(super) struct Leader {
    pub(super) id: ServerId,
    pub(super) epoch: Epoch,
    /// The last transaction of the leader's initial history.
    pub(super) history: Zxid,
    /// The transactions of earlier epochs that existed when the leader was established, but are not in its initial history.
    pub(super) without: Arc<BTreeSet<TxnKey>>,
}

impl Notes {
    /// Replays a whole run to build its notes.
    pub fn of(timeline: &Timeline) -> Self {
        let mut notes = Self::default();
        let mut monitor = Monitor::new(timeline.world().config());
        let mut walk = timeline.walk(0);
        while let Some(step) = walk.next(timeline) {
            monitor.observe(&step, walk.world());
            notes.note(&step, walk.world(), &monitor);
        }
        notes
    }

    /// Records a step. `world` and `monitor` are the state right after it.
    pub fn note(&mut self, step: &Step, world: &World, monitor: &Monitor) {
        self.note_weighed(step, classify::weight(step), world, monitor);
    }

    /// Like [`Self::note`], for a caller that already knows the step's weight.
    pub fn note_weighed(&mut self, step: &Step, weight: Weight, world: &World, monitor: &Monitor) {
        self.decisions
            .note(step, world, weight == Weight::Milestone);
        // Skip background steps such as heartbeats. They make up most of a long run.
        if weight == Weight::Background {
            return;
        }
        let at = step.id.0 + 1;
        self.commits.note(step, monitor);
        self.unread.note(step, world);
        self.episodes.note(step, world);
        self.note_undone(at, step);
        // Only a leader's `Commit` effect commits a write. On a follower or observer, that effect only means that the server
        // has learned of the commit.
        let leads = step.before.is_some_and(|it| it.role == Role::Leading);
        let mut committing = None;
        for outcome in &step.outcomes {
            match (outcome, step.actor) {
                (Outcome::Effect(Effect::Propose(record)), Actor::Server(server)) => {
                    self.note_request(at, record, world);
                    let lists = quorum::lists_of(world, server).clone();
                    self.note_record(at, Some((server, lists)), record);
                }
                (Outcome::Effect(Effect::Commit(zxid)), _) if leads => committing = Some(*zxid),
                // Record the commit here, because the monitor keeps one transaction per zxid and would miss the commit of a
                // second transaction with the same zxid.
                (Outcome::Effect(Effect::Apply(record)), _)
                    if committing == Some(record.zxid()) =>
                {
                    self.note_commit(at, record);
                }
                (
                    Outcome::Effect(Effect::Decide(Decision::Established { epoch, .. })),
                    Actor::Server(server),
                ) => self.note_leader(at, (server, *epoch), world, monitor),
                (Outcome::Told { client, entry, txn }, _) if txn.is_some() => {
                    self.answered.insert(WriteId::request(*client, *entry), at);
                }
                (Outcome::Told { client, entry, .. }, _) => {
                    self.note_read(at, WriteId::request(*client, *entry), step);
                }
                (Outcome::Vault(VaultEvent::Restored { .. }), _) => self.note_restore(at, monitor),
                _ => {}
            }
        }
        let newest = monitor.ledger().rev();
        let new: Vec<_> = newest.take_while(|it| it.1 == step.id).collect();
        for (record, ..) in new.into_iter().rev() {
            self.note_commit(at, record);
        }
        let reads_disk = match &step.cause {
            Cause::Command(command) => command.server().is_some(),
            cause => matches!(cause, Cause::Boot),
        };
        if reads_disk {
            self.note_found(step, monitor);
        }
    }

    /// Links a transaction to its client request. If several clients match because a session id was
    /// reused, it takes the latest request that has no transaction yet.
    fn note_request(&mut self, at: u64, record: &Record, world: &World) {
        let stamp = Stamp::of(record);
        if self.requests.contains_key(&stamp) {
            return;
        }
        let asked = world.clients().iter().filter_map(|client| {
            let entry = entry_of(client, record.txn.header.request())?;
            let id = WriteId::request(client.id, u32::try_from(entry).ok()?);
            let is_new = !self.records.contains_key(&id);
            Some((is_new, client.history[entry].invoked, id))
        });
        if let Some((.., id)) = asked.max() {
            self.requests.insert(stamp, (at, id));
        }
    }

    fn note_read(&mut self, at: u64, id: WriteId, step: &Step) {
        if let Cause::Delivered(message) = &step.cause
            && let Payload::ToClient(ServerPacket::Reply { reply, .. }) = &message.payload
            && let Some((_, (newest, _))) = self.commit_order(message.step.0).last()
            && *newest > reply.zxid
        {
            self.lagging_replies.push((at, (id, Arc::clone(message))));
        }
    }

    fn note_commit(&mut self, at: u64, record: &Record) {
        if let Entry::Vacant(entry) = self.committed.entry(key(record)) {
            self.commit_order.push((at, *entry.key()));
            entry.insert(at);
        }
    }

    fn note_record(&mut self, at: u64, by: Option<(ServerId, Membership)>, record: &Arc<Record>) {
        let (by, lists) = by.unzip();
        let record = Arc::clone(record);
        let known = self.records.entry(self.id_of(Stamp::of(&record)));
        known
            .or_default()
            .push((at, Numbered { by, lists, record }));
    }

    /// Records the transactions found on a loaded disk, which were never proposed in this run.
    fn note_found(&mut self, step: &Step, monitor: &Monitor) {
        for (record, _) in monitor.seen().filter(|(_, seen)| *seen == step.id) {
            if !self.records.contains_key(&self.id_of(Stamp::of(record))) {
                self.note_record(step.id.0 + 1, None, record);
            }
        }
    }

    fn note_leader(
        &mut self,
        at: u64,
        (id, epoch): (ServerId, Epoch),
        world: &World,
        monitor: &Monitor,
    ) {
        let start = Zxid::new(epoch, 0);
        let peer = world.host(id).process.as_ref();
        let (mut history, mut without) = (monitor.origin(), BTreeSet::new());
        for (record, _) in monitor.seen().take_while(|(it, _)| it.zxid() < start) {
            let zxid = record.zxid();
            let own = peer.and_then(|peer| own_among_several(peer, zxid, monitor, at));
            let has_it = match own {
                Some(own) => own == Stamp::of(record),
                None => monitor.leads_to(zxid, start) && !monitor.is_declared(zxid, at),
            };
            if !has_it {
                without.insert(key(record));
                continue;
            }
            history = history.max(zxid);
            if own.is_some() {
                self.note_commit(at, record);
            }
        }
        let without = Arc::new(without);
        let leader = Leader {
            id,
            epoch,
            history,
            without,
        };
        self.leaders.push((at, leader));
    }

    fn note_undone(&mut self, steps: u64, step: &Step) {
        let mut note = |server, zxids| self.undone.push((steps, (server, zxids)));
        if let Cause::Command(command) = &step.cause
            && let Command::Copy { to: server, .. } | Command::Wipe(server) = **command
        {
            note(server, None);
        }
        for outcome in &step.outcomes {
            match (outcome, step.actor) {
                (Outcome::Effect(Effect::Decide(decision)), Actor::Server(server)) => {
                    match *decision {
                        Decision::Restored {
                            zxid,
                            at,
                            durable: true,
                        } => note(server, Some((zxid, at))),
                        Decision::LoadedSnap { .. } => note(server, None),
                        _ => {}
                    }
                }
                (Outcome::Vault(VaultEvent::Restored { declared, .. }), _) => {
                    declared
                        .servers
                        .iter()
                        .for_each(|server| note(*server, None));
                }
                _ => {}
            }
        }
    }

    fn note_restore(&mut self, at: u64, monitor: &Monitor) {
        let all = monitor.seen().map(|(record, _)| key(record));
        let ended = all.filter(|(zxid, _)| monitor.is_declared(*zxid, at));
        self.given_up.push((at, Arc::new(ended.gather())));
        // A transaction in the restored history is committed, even if it was not before.
        for (record, ..) in monitor.ledger() {
            self.note_commit(at, record);
        }
    }

    /// A copy with only the notes of the first `steps` steps, for a run that is rewound to that point and continues differently.
    #[must_use]
    pub fn before(&self, steps: u64) -> Self {
        let mut kept = Self {
            decisions: self.decisions.before(steps),
            commits: self.commits.before(steps),
            unread: self.unread.before(steps),
            episodes: self.episodes.before(steps),
            requests: self.requests.clone(),
            records: self.records.clone(),
            committed: self.committed.clone(),
            commit_order: self.commit_order.up_to(steps).to_vec(),
            answered: self.answered.clone(),
            lagging_replies: self.lagging_replies.up_to(steps).to_vec(),
            undone: self.undone.up_to(steps).to_vec(),
            leaders: self.leaders.up_to(steps).to_vec(),
            given_up: self.given_up.up_to(steps).to_vec(),
        };
        kept.requests.retain(|_, (at, _)| *at <= steps);
        kept.records.retain(|_, records| {
            records.retain(|(at, _)| *at <= steps);
            !records.is_empty()
        });
        kept.committed.retain(|_, at| *at <= steps);
        kept.answered.retain(|_, at| *at <= steps);
        kept
    }

    pub const fn episodes(&self) -> &Episodes {
        &self.episodes
    }

    /// The committed zxids in order, each with the step of its commit.
    pub const fn commits(&self) -> &Commits {
        &self.commits
    }

    /// The servers' recorded decisions in the first `steps` steps, such as log truncations and vote changes.
    pub(crate) const fn recall(&self, steps: u64) -> Recall<'_> {
        self.decisions.at(steps)
    }

    pub(super) const fn unread(&self) -> &UnreadMessages {
        &self.unread
    }

    pub(super) fn id_of(&self, stamp: Stamp) -> WriteId {
        let request = self.requests.get(&stamp);
        request.map_or(WriteId::Other(stamp), |(_, id)| *id)
    }

    pub(super) fn records(&self, id: WriteId, steps: u64) -> &[(u64, Numbered)] {
        self.records.get(&id).map_or(&[], |all| all.up_to(steps))
    }

    pub(super) fn record(&self, id: WriteId, steps: u64) -> Option<&Arc<Record>> {
        self.records(id, steps).first().map(|(_, it)| &it.record)
    }

    pub(super) fn committed_in(&self, key: TxnKey, steps: u64) -> Option<u64> {
        self.committed.get(&key).copied().filter(|at| *at <= steps)
    }

    pub(super) fn answered_in(&self, id: WriteId, steps: u64) -> Option<u64> {
        self.answered.get(&id).copied().filter(|at| *at <= steps)
    }

    pub(super) fn lagging_reply(&self, id: WriteId, steps: u64) -> Option<&Message> {
        let mut all = self.lagging_replies.up_to(steps).iter().map(|(_, it)| it);
        all.rfind(|(of, _)| *of == id).map(|(_, it)| &**it)
    }

    pub(super) fn leaders(&self, steps: u64) -> &[(u64, Leader)] {
        self.leaders.up_to(steps)
    }

    pub(super) fn commit_order(&self, steps: u64) -> &[(u64, TxnKey)] {
        self.commit_order.up_to(steps)
    }

    pub(super) fn undone(&self, server: ServerId, steps: u64) -> Option<(Zxid, Zxid)> {
        let mut all = self.undone.up_to(steps).iter();
        all.rfind(|(_, (of, _))| *of == server)
            .and_then(|(_, (_, zxids))| *zxids)
    }

    /// The servers that have ever loaded a backup in place of the write with this zxid.
    pub(super) fn undone_on(&self, zxid: Zxid, steps: u64) -> impl Iterator<Item = ServerId> {
        let all = self.undone.up_to(steps).iter().map(|(_, it)| *it);
        all.filter(move |(_, range)| range.is_some_and(|(after, to)| after < zxid && zxid <= to))
            .map(|(server, _)| server)
    }

    pub(super) fn restored_in(&self, steps: u64) -> Option<u64> {
        self.given_up.up_to(steps).last().map(|(at, _)| *at)
    }

    pub(super) fn given_up(&self, steps: u64) -> impl Iterator<Item = &TxnKey> {
        let last = self.given_up.up_to(steps).last();
        last.into_iter().flat_map(|(_, ended)| ended.iter())
    }

    pub(super) fn is_given_up(&self, key: TxnKey, steps: u64) -> bool {
        let last = self.given_up.up_to(steps).last();
        last.is_some_and(|(_, ended)| ended.contains(&key))
    }
}

pub(super) fn key(record: &Record) -> TxnKey {
    (record.zxid(), Stamp::of(record))
}

/// If several writes have had this zxid, identifies the one that the running server `peer` has. Returns `None` if the zxid
/// was not reused, or if the server has none of them.
fn own_among_several(peer: &Peer, zxid: Zxid, monitor: &Monitor, steps: u64) -> Option<Stamp> {
    monitor.claimants(zxid, steps).nth(1)?;
    let mut all = monitor.claimants(zxid, steps);
    let own = all.find(|record| has_in_data(peer, record) == Some(true));
    let own = own.or_else(|| peer.committed_log().rfind(|it| it.zxid() == zxid));
    own.map(|record| Stamp::of(record))
}
