//! What became of a write in the whole ensemble, and what its client was told.
//!
//! A committed write is kept as long as it is durable on a majority of disks. It is lost when no
//! server has it, or when the newest established leader began without it, because then no follower
//! of that leader will ever have it.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::Serialize;

use super::Writes;
use super::holder::has_in_data;
use super::id::WriteId;
use super::notes::{Leader, key};
use super::place::WriteOnServer;
use crate::facts::members::machines;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::servers::stamp::Stamp;
use crate::facts::service;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::{Membership, Protocol};
use zablab_sim::world::vault::Backup;
use zablab_sim::world::{Host, RequestOutcome};
use zablab_store::base::{Gather, ServerId};
use zablab_store::model::{Epoch, ErrorCode, Record, TxnBody, Zxid};
use zablab_store::storage::{LastLog, scan};

/// One write at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteState {
    /// Identifies the write, even before it has a zxid.
    pub id: WriteId,
    /// The write's zxid, once it is proposed. In a protocol without a leader, this is the zxid that the first server assigned.
    pub zxid: Option<Zxid>,
    /// The write's transaction, if any copy of it was readable.
    pub record: Option<Arc<Record>>,
    /// What became of the write.
    pub fate: Fate,
    /// What the write's client knows about the outcome.
    pub told: Told,
    /// The write's state on each machine, in id order, including spare machines that are not members.
    pub places: Vec<WriteOnServer>,
    /// The member lists that must each have a quorum for this write. There are two only while the write is uncommitted
    /// during a reconfiguration.
    pub lists: Membership,
    /// The voters of `lists` on whose disks the write would survive a power loss.
    pub durable_on: Vec<ServerId>,
    /// Whether a different write with the same zxid is committed.
    pub has_committed_rival: bool,
    /// The step count at which the write was proposed, or found on a disk.
    pub proposed_in: Option<u64>,
    /// The step count at which the write was committed in this run.
    pub committed_in: Option<u64>,
    /// The step count at which the write's client received the reply.
    pub answered_in: Option<u64>,
}

/// What became of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Fate {
    /// The request has not left its client, which may have given up by now.
    NotSent,
    /// The request is on its way to the server that can assign it a zxid.
    OnItsWay,
    /// The request was sent, but no leader has proposed it or is about to.
    NeverProposed,
    /// The write is not committed yet, and a leader may still commit it.
    Open,
    /// The write is committed but not durable on a quorum of the current member list, so a power loss or another leader may lose
    /// it.
    AtRisk,
    /// The write is committed and durable on a quorum of the current member list.
    Kept,
    /// The write was committed and has since been lost.
    Lost(Gone),
    /// The write was never committed and is gone. No client was told that it succeeded.
    Dropped(Gone),
}

/// Why a write is gone. Except for [`Gone::NoDisk`], a server may still have a copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Gone {
    /// No server has the write.
    NoDisk,
    /// A restore of the whole ensemble discarded the write on purpose: it was among the losses that the restore declared in
    /// advance.
    Declared,
    /// The servers have a different write under the same zxid.
    Replaced,
    /// In a protocol without a leader, a concurrent write overwrote this one.
    Displaced,
    /// The history of the newest leader does not contain the write.
    Overruled {
        leader: ServerId,
        /// The epoch of that leader.
        epoch: i64,
    },
}

/// What the client of a write knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Told {
    /// No client of this run is waiting for the write.
    Nobody,
    /// The client is waiting for the reply.
    Waiting,
    /// The client got an OK from this server.
    Ok(ServerId),
    /// The client has the session that this transaction opened.
    Session,
    /// The client got this error.
    Refused(ErrorCode),
    /// The client's connection broke, or none could be made. ZooKeeper reports this as `CONNECTIONLOSS`.
    Unknown,
    /// The client's session ended before the request was sent. ZooKeeper reports this as `SESSIONEXPIRED`.
    Expired,
}

impl Fate {
    /// Whether the write was ever committed, even if it has been lost since.
    pub const fn was_committed(self) -> bool {
        matches!(self, Self::AtRisk | Self::Kept | Self::Lost(_))
    }

    /// The reason why the write is gone, or `None` unless its fate is `Lost` or `Dropped`.
    pub const fn gone(self) -> Option<Gone> {
        match self {
            Self::Lost(gone) | Self::Dropped(gone) => Some(gone),
            Self::NotSent
            | Self::OnItsWay
            | Self::NeverProposed
            | Self::Open
            | Self::AtRisk
            | Self::Kept => None,
        }
    }
}

impl WriteState {
    /// Whether the write is lost although its client got an OK. A lost `closeSession` does not count.
    pub(crate) fn is_broken_promise(&self) -> bool {
        let is_of_session = self
            .record
            .as_ref()
            .is_some_and(|it| it.txn.body.is_of_session());
        matches!((self.fate, self.told), (Fate::Lost(_), Told::Ok(_))) && !is_of_session
    }

    /// The write's state on one server.
    pub fn on(&self, server: ServerId) -> WriteOnServer {
        self.places[usize::from(server.0) - 1]
    }
}

/// A write together with one zxid that it was given, and whether the ensemble has committed or discarded it.
pub(super) struct NumberedWrite<'a> {
    pub(super) id: WriteId,
    pub(super) zxid: Zxid,
    pub(super) stamp: Option<Stamp>,
    pub(super) record: Option<&'a Arc<Record>>,
    /// The step count at which a server proposed the write.
    proposed_in: Option<u64>,
    was_committed: bool,
    pub(super) is_given_up: bool,
    /// Whether the write was committed and no restore has discarded it.
    pub(super) is_committed: bool,
    /// The epoch and id of the newest leader, if its initial history does not contain this write.
    pub(super) overruled: Option<(Epoch, ServerId)>,
}

impl<'a> Writes<'a> {
    /// Where a write is, what became of it, and what its client was told.
    pub fn state(&self, id: WriteId, logs: &mut LogIndex) -> WriteState {
        let txn = match (self.record(id), id) {
            (Some(record), _) => Some(self.txn(record)),
            (None, WriteId::Unread(zxid)) => Some(self.unread(id, zxid)),
            (None, WriteId::Request { .. } | WriteId::Other(_)) => None,
        };
        let place = |host: &Host| match &txn {
            None => WriteOnServer::missing(host.id),
            Some(txn) if self.has_leader() => self.place_of(&self.holder(host.id, logs), txn),
            Some(_) => self.place_without_leader(&self.holder(host.id, logs), id),
        };
        let places: Vec<WriteOnServer> = self.world.hosts().iter().map(place).collect();
        // A write that concurrent writes have overwritten on all servers does not count as durable, even if it is still in
        // their logs, because replaying those logs would not bring it back.
        let stands = places.iter().any(WriteOnServer::stands);
        let durable = places.iter().filter(|it| it.durable && stands);
        let durable = durable.map(|it| it.server);
        let records = self.notes.records(id, self.steps());
        let commits = records.iter().map(|(_, it)| key(&it.record));
        let commits = commits.filter_map(|key| self.notes.committed_in(key, self.steps()));
        let committed_in = commits.min();
        let committed = committed_in.is_some() || txn.as_ref().is_some_and(|it| it.was_committed);
        let lists = self.lists_for(id, committed);
        // To count as kept, the write must be durable on a quorum of both its own member list and the ensemble's current
        // one. If the two lists differ, the current members could otherwise elect a leader that lacks the write.
        let is_kept = [&lists.active.ensemble, self.world.ensemble()]
            .iter()
            .all(|list| list.is_quorum(durable.clone()));
        let durable_on: Vec<ServerId> = durable.filter(|it| lists.counts(*it)).collect();
        let fate = match &txn {
            None => self.before_proposal(id),
            Some(txn) => match self.gone(txn, &places) {
                Some(gone) if committed => Fate::Lost(gone),
                Some(gone) => Fate::Dropped(gone),
                None if !committed => Fate::Open,
                None if is_kept => Fate::Kept,
                None => Fate::AtRisk,
            },
        };
        WriteState {
            id,
            zxid: txn.as_ref().map(|txn| txn.zxid),
            record: self.record(id).cloned(),
            fate,
            told: self.told(id),
            places,
            lists,
            durable_on,
            has_committed_rival: txn.is_some_and(|txn| self.has_committed_rival(&txn)),
            proposed_in: records.first().map(|(at, _)| *at),
            committed_in,
            answered_in: self.notes.answered_in(id, self.steps()),
        }
    }

    /// The member lists in which a write needs a quorum. For an uncommitted write, these are the lists under which it was
    /// proposed. For a committed write, it is the ensemble's current list, with one exception: if the leader that proposed the
    /// write still leads the same epoch, with a list that an operator wrote into `zoo.cfg`, that leader's list applies.
    fn lists_for(&self, id: WriteId, is_committed: bool) -> Membership {
        let proposed = self.notes.records(id, self.steps()).first();
        let proposed = proposed.map(|(_, it)| it);
        if let Some(lists) = proposed.and_then(|it| it.lists.as_ref())
            && !is_committed
        {
            return lists.clone();
        }
        let of_own_leader = proposed.and_then(|it| {
            let peer = self.world.host(it.by?).process.as_ref()?;
            let (status, list) = (peer.status(), &peer.membership().active);
            let leads = (status.role, status.current) == (Role::Leading, it.record.zxid().epoch());
            (leads && list.version == Zxid::ZERO).then(|| Arc::clone(list))
        });
        Membership {
            active: of_own_leader.unwrap_or_else(|| Arc::new(self.world.members().clone())),
            pending: None,
        }
    }

    /// What the client of a write knows. This reads no disk.
    pub fn told(&self, id: WriteId) -> Told {
        let Some(asked) = self.invocation(id) else {
            let has_session = self.record(id).is_some_and(|record| {
                let mut clients = self.world.clients().iter();
                matches!(record.txn.body, TxnBody::CreateSession { .. })
                    && clients.any(|client| client.session == record.txn.header.session)
            });
            return if has_session {
                Told::Session
            } else {
                Told::Nobody
            };
        };
        match &asked.outcome {
            RequestOutcome::Pending => Told::Waiting,
            // An OK reply without a transaction means that a read-only server closed a local session on its own. The
            // ensemble saw no write, so no client counts as waiting for one.
            RequestOutcome::Told {
                reply, txn: None, ..
            } if reply.error == ErrorCode::Ok => Told::Nobody,
            RequestOutcome::Told { reply, server, .. } => match reply.outcome() {
                ErrorCode::Ok => Told::Ok(*server),
                error => Told::Refused(error),
            },
            RequestOutcome::Unknown { .. } => Told::Unknown,
            RequestOutcome::Expired { .. } => Told::Expired,
        }
    }

    /// The write that a zxid refers to. If the zxid was reused, this is the first write that got it, unless every server now has
    /// a later write with that zxid in its tree.
    pub fn named_by(&self, zxid: Zxid) -> WriteId {
        let record = self.record_named_by(zxid);
        record.map_or(WriteId::Unread(zxid), |record| self.id_of(record))
    }

    /// The transaction of the write that [`Self::named_by`] returns.
    pub(super) fn record_named_by(&self, zxid: Zxid) -> Option<&'a Arc<Record>> {
        let mut all: Vec<&Arc<Record>> = self.with_zxid(zxid).collect();
        let first = all.pop();
        let is_everywhere = |record: &&Arc<Record>| {
            let servers = machines::in_service(self.world);
            let mut peers = servers.map(|it| it.process.as_ref());
            peers.all(|peer| peer.is_some_and(|peer| has_in_data(peer, record) == Some(true)))
        };
        let later = all
            .into_iter()
            .filter(|_| self.has_leader())
            .find(is_everywhere);
        later.or(first)
    }

    /// Whether a backup contains a write. Comparing zxids is not enough: the leader of a later epoch may have begun without the
    /// write, and a different write may have the same zxid.
    pub fn is_in_backup(&self, id: WriteId, backup: &Backup) -> bool {
        let Some(record) = self.record(id) else {
            return false;
        };
        let zxid = record.zxid();
        let has_another = || {
            let mut logged = scan::records(&backup.files, zxid, LastLog::MayBeTorn);
            let first = logged.next().and_then(Result::ok);
            first.is_some_and(|it| it.record.zxid() == zxid && self.id_of(&it.record) != id)
        };
        let is_shared = self.with_zxid(zxid).nth(1).is_some();
        self.leads_to(&self.txn(record), backup.zxid) && !(is_shared && has_another())
    }

    /// The writes that were confirmed to a client. Only the newest `most` committed writes and the writes that a restore
    /// discarded are considered.
    pub(crate) fn confirmed(&self, most: usize) -> Vec<WriteId> {
        let newest = self
            .notes
            .commit_order(self.steps())
            .iter()
            .rev()
            .take(most);
        let given_up = self.notes.given_up(self.steps());
        let all = newest.map(|(_, key)| key).chain(given_up);
        let ids = all.map(|(_, stamp)| self.notes.id_of(*stamp));
        let told = ids.filter(|id| matches!(self.told(*id), Told::Ok(_) | Told::Session));
        told.gather::<BTreeSet<WriteId>>().into_iter().collect()
    }

    pub(super) fn leads_to(&self, txn: &NumberedWrite<'_>, end: Zxid) -> bool {
        self.leads_to_under(txn, end, None)
    }

    /// Whether the history that ends at the zxid `end` contains `txn`. If two servers have led the epoch of `end`, `leader` says
    /// whose history to use. If `leader` is neither of them, the history of the more recent leader is used.
    pub(super) fn leads_to_under(
        &self,
        txn: &NumberedWrite<'_>,
        end: Zxid,
        leader: Option<ServerId>,
    ) -> bool {
        let leaders = self.notes.leaders(self.steps()).iter().rev();
        let mut of_epoch = leaders.filter(|(_, it)| it.epoch == end.epoch());
        let named = of_epoch.clone().find(|(_, it)| Some(it.id) == leader);
        let began = named.or_else(|| of_epoch.next());
        txn.zxid <= end
            && (txn.zxid.epoch() == end.epoch() || began.is_none_or(|it| began_with(it, txn)))
    }

    pub(super) fn txn(&self, record: &'a Arc<Record>) -> NumberedWrite<'a> {
        let (zxid, stamp) = key(record);
        let (id, steps) = (self.notes.id_of(stamp), self.steps());
        let first = self.notes.records(id, steps).first();
        let proposed_in = first.filter(|(_, it)| it.by.is_some()).map(|(at, _)| *at);
        let is_inherited =
            proposed_in.is_none() && zxid <= self.notes.commits().inherited_by(steps);
        let was_committed = is_inherited || self.notes.committed_in((zxid, stamp), steps).is_some();
        let is_given_up = self.notes.is_given_up((zxid, stamp), steps);
        self.with_leader(NumberedWrite {
            id,
            zxid,
            stamp: Some(stamp),
            record: Some(record),
            proposed_in,
            was_committed,
            is_given_up,
            is_committed: was_committed && !is_given_up,
            overruled: None,
        })
    }

    /// Describes a write whose transaction is unknown. Only its zxid is available to decide whether it is committed.
    pub(super) fn unread(&self, id: WriteId, zxid: Zxid) -> NumberedWrite<'a> {
        let was_committed = zxid <= self.notes.commits().inherited_by(self.steps());
        self.with_leader(NumberedWrite {
            id,
            zxid,
            stamp: match id {
                WriteId::Other(stamp) => Some(stamp),
                WriteId::Request { .. } => Some(Stamp::default()),
                WriteId::Unread(_) => None,
            },
            record: None,
            proposed_in: None,
            was_committed,
            is_given_up: false,
            is_committed: was_committed,
            overruled: None,
        })
    }

    fn with_leader(&self, mut txn: NumberedWrite<'a>) -> NumberedWrite<'a> {
        let leaders = self.notes.leaders(self.steps()).iter();
        let newest = leaders.max_by_key(|(_, leader)| leader.epoch);
        let lacks = newest.filter(|it| txn.zxid.epoch() < it.1.epoch && !began_with(it, &txn));
        // A restore of the whole ensemble can bring back a write that the newest leader lacked. So for a committed write,
        // that leader only counts if it was established after the last restore.
        let restored_in = self.notes.restored_in(self.steps());
        let lacks = lacks.filter(|(since, _)| !txn.is_committed || restored_in < Some(*since));
        let lacks = lacks.filter(|_| !self.is_kept_by_older_leader(txn.zxid));
        let lacks = lacks.filter(|(_, leader)| !self.monitor.comes_after(txn.zxid, leader.epoch));
        txn.overruled = lacks.map(|(_, leader)| (leader.epoch, leader.id));
        txn
    }

    /// Whether the leader of this zxid's epoch is still followed by a quorum and has applied the zxid. If so, the write is
    /// not lost even though a newer leader lacks it. This happens when two leaders can commit at the same time.
    pub(super) fn is_kept_by_older_leader(&self, zxid: Zxid) -> bool {
        self.world.hosts().iter().any(|host| {
            let status = host.process.as_ref().map(Peer::status);
            status.is_some_and(|it| {
                (it.role, it.phase, it.current) == (Role::Leading, Phase::Broadcast, zxid.epoch())
                    && it.applied >= zxid
                    && service::stays_leader(self.world, host.id)
            })
        })
    }

    fn gone(&self, txn: &NumberedWrite<'a>, places: &[WriteOnServer]) -> Option<Gone> {
        let is_anywhere = places.iter().any(WriteOnServer::stands);
        if !self.has_leader() {
            // In the protocol that orders writes by timestamp, a server that has not received this write yet will still
            // apply it on top of the writes that it has. So the write is not gone yet.
            let is_awaited = self.world.config().protocol == Protocol::ByTimestamp
                && (places.iter()).any(|it| !it.is_held() && !self.world.host(it.server).is_spare);
            return match places.iter().any(|it| it.displaced) {
                _ if is_anywhere => None,
                true if is_awaited => None,
                true => Some(Gone::Displaced),
                false => Some(Gone::NoDisk),
            };
        }
        let rivals = || {
            let all = self.with_zxid(txn.zxid);
            all.filter(|it| Some(Stamp::of(it)) != txn.stamp)
        };
        // If two writes share a zxid, the one that is in the tree of every running server counts as the survivor, even if
        // the logs hold the other. Trees and logs can disagree like that after all servers have loaded a backup.
        let is_in_all_data = |record: &Arc<Record>| {
            let mut up = self.peers();
            let has = |peer| has_in_data(peer, record) == Some(true);
            up.next().is_some_and(has) && up.all(has)
        };
        let mut older = self
            .with_zxid(txn.zxid)
            .skip_while(|it| Some(Stamp::of(it)) != txn.stamp);
        let has_rival = rivals().next().is_some();
        if older.next().is_some_and(is_in_all_data) && has_rival {
            return None;
        }
        if txn.was_committed && older.any(is_in_all_data) {
            return Some(Gone::Replaced);
        }
        match txn.overruled {
            None if is_anywhere || txn.record.is_some_and(|it| self.is_being_proposed(it)) => None,
            _ if txn.is_given_up => Some(Gone::Declared),
            _ if has_rival && !is_anywhere && !self.is_newest(txn) => Some(Gone::Replaced),
            Some((epoch, leader)) => Some(Gone::Overruled {
                leader,
                epoch: epoch.0,
            }),
            None => Some(Gone::NoDisk),
        }
    }

    fn has_committed_rival(&self, txn: &NumberedWrite<'a>) -> bool {
        let mut rivals = self
            .with_zxid(txn.zxid)
            .filter(|it| Some(Stamp::of(it)) != txn.stamp);
        self.has_leader() && rivals.any(|it| self.txn(it).is_committed)
    }

    fn is_newest(&self, txn: &NumberedWrite<'a>) -> bool {
        self.with_zxid(txn.zxid).next().map(|it| Stamp::of(it)) == txn.stamp
    }
}

/// Whether the history that a leader had when it was established contains the transaction. Comparing zxids is not enough: a
/// paused leader of an earlier epoch may resume and propose more transactions, which no later leader has.
fn began_with((since, leader): &(u64, Leader), txn: &NumberedWrite<'_>) -> bool {
    let is_left_out = |stamp| leader.without.contains(&(txn.zxid, stamp));
    txn.zxid <= leader.history
        && txn.proposed_in.is_none_or(|at| at <= *since)
        && !txn.stamp.is_some_and(is_left_out)
}
