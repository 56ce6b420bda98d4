//! The state of one write on one server.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::Serialize;

use super::Writes;
use super::fate::{NumberedWrite, Told};
use super::holder::Holder;
use super::id::WriteId;
use crate::facts::servers::log_index::{LogIndex, RecordDamage};
use crate::facts::servers::ranges::ZxidRanges;
use crate::facts::servers::server_row::{Cell, CellState, InLog};
use crate::facts::servers::stamp::Stamp;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::Phase;
use zablab_sim::world::World;
use zablab_store::base::{Gather, ServerId};
use zablab_store::model::{Epoch, Record, Zx, Zxid};

/// How many epochs before its own are searched for the writes in a snapshot. An imported disk may have any epoch.
const EPOCHS_MAX: i64 = 256;

/// What one server has of one write. Another write with the same zxid does not count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct WriteOnServer {
    /// The server that this state is about.
    pub server: ServerId,
    /// The zxid of the write. In a protocol without a leader, this is the zxid that this server assigned, if any.
    pub zxid: Option<Zx>,
    /// How far the write has progressed, as far as this server knows.
    pub state: CellState,
    /// Whether the write survives a power loss on this server, in the log or in a snapshot.
    pub durable: bool,
    /// Whether the write's log record is intact, damaged, replaced by a snapshot, or absent.
    pub record: InLog,
    /// Whether the tree in memory contains the write. After a restart this can be true before the server learns of the commit.
    pub in_data: bool,
    /// Whether the write is committed and the server has applied this zxid or a later one, but the write's effect is missing from
    /// the server's tree.
    pub contradicted: bool,
    /// Whether a concurrent write has overwritten this one. This only happens in protocols without a leader.
    pub displaced: bool,
}

/// The newest writes of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerLog {
    /// The writes, in ascending order of zxid.
    pub entries: Vec<HeldWrite>,
    /// The first and last zxid of the log records that are older than `entries`, or `None` if there are no such records.
    pub older: Option<(Zxid, Zxid)>,
    /// The zxid of the server's newest readable snapshot.
    pub snapshot: Option<Zxid>,
}

/// A write that a server has, or has a damaged record of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldWrite {
    /// The id of the write. If two writes have had the same zxid, it identifies the one on this server.
    pub id: WriteId,
    /// The write's zxid on this server.
    pub zxid: Zxid,
    /// The write's transaction, or `None` if no server has read it, as with a damaged record on an imported disk.
    pub record: Option<Arc<Record>>,
    /// The write's state on this server.
    pub place: WriteOnServer,
}

impl WriteOnServer {
    /// The state of a write on a server that does not have it.
    pub(crate) const fn missing(server: ServerId) -> Self {
        Self {
            server,
            zxid: None,
            state: CellState::Missing,
            durable: false,
            record: InLog::No,
            in_data: false,
            contradicted: false,
            displaced: false,
        }
    }

    /// Whether the server has the write anywhere: in memory, in its log or in a snapshot.
    pub fn is_held(&self) -> bool {
        self.state.is_held()
    }

    /// Whether a client can read the write from this server now.
    pub(crate) fn is_served(&self, world: &World) -> bool {
        let peer = world.host(self.server).process.as_ref();
        let serves = |peer: &Peer| peer.status().phase == Phase::Broadcast || peer.is_read_only();
        self.in_data && peer.is_some_and(serves)
    }

    /// Converts this state to a cell of the page's log table, which has a row per server and a column per zxid.
    pub(crate) fn cell(&self, told: Told) -> Cell {
        Cell {
            state: self.state,
            durable: self.durable,
            told: self.is_held() && told == Told::Ok(self.server),
            record: self.record,
            other: self.contradicted,
            rival: false,
            displaced: self.displaced,
        }
    }

    /// Whether the server has the write, and no concurrent write has overwritten it.
    pub(crate) fn stands(&self) -> bool {
        self.is_held() && !self.displaced
    }
}

impl<'a> Writes<'a> {
    /// The newest `most` writes that a server has in its log or its memory.
    pub fn log_of(&self, server: ServerId, most: usize, logs: &mut LogIndex) -> ServerLog {
        let holder = &self.holder(server, logs);
        let logged = holder.log.records().rev().take(most).map(|it| it.zxid);
        // A write that was truncated from the log may still be in the tree.
        let others = holder.queued.keys().copied().chain(self.recall().all_cut());
        let zxids: BTreeSet<Zxid> = logged.chain(others).gather();
        let entry = |zxid: &Zxid| {
            let placed = |txn| (self.place_of(holder, &txn), txn);
            let own = placed(self.own_txn(holder, *zxid)?);
            // After an admin restore, the tree and the log can have different writes under one
            // zxid.
            let mut rivals = self.with_zxid(*zxid).map(|it| placed(self.txn(it)));
            let (place, txn) = match own.0.record {
                InLog::No if !holder.queued.contains_key(zxid) => {
                    rivals.find(|it| it.0.record == InLog::Whole).unwrap_or(own)
                }
                _ => own,
            };
            let is_here = match place.record {
                InLog::Damaged(_) => true,
                InLog::Purged => holder.queued.contains_key(zxid),
                InLog::No | InLog::Whole => place.is_held(),
            };
            is_here.then(|| HeldWrite {
                id: txn.id,
                zxid: *zxid,
                record: txn.record.cloned(),
                place,
            })
        };
        let mut entries: Vec<HeldWrite> = zxids.iter().rev().filter_map(entry).take(most).collect();
        entries.reverse();
        let first = entries.first().map_or(Zxid(i64::MAX), |it| it.zxid);
        let before = || holder.log.records().map(|it| it.zxid);
        let oldest = before().next().filter(|zxid| *zxid < first);
        ServerLog {
            entries,
            older: oldest.and_then(|it| Some((it, before().rfind(|zxid| *zxid < first)?))),
            snapshot: holder.log.snapshot(),
        }
    }

    /// The records in a server's log that are older than the entries of `log`, and the writes in its snapshot.
    pub(crate) fn summary_of(
        &self,
        server: ServerId,
        log: &ServerLog,
        logs: &mut LogIndex,
    ) -> (ZxidRanges, ZxidRanges) {
        if log.older.is_none() && log.snapshot <= Some(Zxid::ZERO) {
            return Default::default();
        }
        let holder = &self.holder(server, logs);
        let older = log.older.map(|(_, last)| holder.log.ranges(last));
        let saved = log.snapshot.map(|end| self.in_snapshot(holder, end));
        (older.unwrap_or_default(), saved.unwrap_or_default())
    }

    /// The writes in the snapshot that is named after `end`. The name alone does not tell: `e3·0` is no write, and does not say
    /// where the earlier epochs ended.
    fn in_snapshot(&self, holder: &Holder<'a>, end: Zxid) -> ZxidRanges {
        let (mut ranges, newest) = (ZxidRanges::default(), end.epoch().0);
        let inherited = self.commits().inherited_by(self.steps()).min(end);
        for epoch in ((newest - EPOCHS_MAX).max(0)..=newest).map(Epoch) {
            let has = |counter: u32| {
                let zxid = Zxid::new(epoch, counter);
                match self.with_zxid(zxid).next() {
                    // The run has not seen the writes that only an imported snapshot holds.
                    None => [end, inherited]
                        .iter()
                        .any(|it| it.epoch() == epoch && zxid <= *it),
                    Some(_) => self
                        .with_zxid(zxid)
                        .any(|it| self.evidence(holder, &self.txn(it)).in_snapshot),
                }
            };
            if has(1) {
                // A history has the first writes of each epoch, so a binary search finds the last one.
                let with_bit = |last: u32, bit: u32| {
                    Some(last | 1 << bit).filter(|it| has(*it)).unwrap_or(last)
                };
                let last = (0..u32::BITS).rev().fold(0, with_bit);
                ranges.add((Zxid::new(epoch, 1), Zxid::new(epoch, last)));
            }
        }
        if ranges.last().is_none() && inherited > Zxid::ZERO {
            ranges.add((inherited, inherited));
        }
        ranges
    }

    /// The state of a write on a server. `zxid` is only used if the write's transaction is unknown.
    pub fn place(
        &self,
        server: ServerId,
        id: WriteId,
        zxid: Zxid,
        logs: &mut LogIndex,
    ) -> WriteOnServer {
        let holder = &self.holder(server, logs);
        match self.record(id) {
            Some(_) if !self.has_leader() => self.place_without_leader(holder, id),
            Some(record) => self.place_of(holder, &self.txn(record)),
            None => self.place_of(holder, &self.unread(id, zxid)),
        }
    }

    /// The write that a server has under a zxid, with its state on that server.
    pub fn own(&self, server: ServerId, zxid: Zxid, logs: &mut LogIndex) -> Option<HeldWrite> {
        let holder = &self.holder(server, logs);
        let txn = self.own_txn(holder, zxid)?;
        Some(HeldWrite {
            id: txn.id,
            zxid,
            record: txn.record.cloned(),
            place: self.place_of(holder, &txn),
        })
    }

    /// The zxids that reading a server's log may miss: those that its process is still working on, and those that it
    /// recently truncated from the log.
    pub(crate) fn outside_log(&self, server: ServerId, logs: &mut LogIndex) -> Vec<Zxid> {
        let holder = &self.holder(server, logs);
        holder.queued.keys().chain(holder.cut).copied().collect()
    }

    /// Whether any running server has a transaction with this zxid in its tree.
    pub(crate) fn is_in_any_data(&self, zxid: Zxid, logs: &mut LogIndex) -> bool {
        self.world.hosts().iter().any(|host| {
            let holder = &self.holder(host.id, logs);
            self.with_zxid(zxid)
                .any(|it| holder.shows(it) == Some(true))
        })
    }

    /// The transaction that a server has under a zxid. The tree is checked first, because after a
    /// backup is loaded into memory the log may hold a different write.
    fn own_txn(&self, holder: &Holder<'a>, zxid: Zxid) -> Option<NumberedWrite<'a>> {
        let all = || self.with_zxid(zxid);
        let in_data = || all().find(|it| holder.shows(it) == Some(true));
        let in_memory = || holder.queued.get(&zxid);
        if let Some(record) = in_data().or_else(in_memory) {
            return Some(self.txn(record));
        }
        if let Some(logged) = holder.logged(zxid) {
            return Some(match all().find(|it| Stamp::of(it) == logged.stamp) {
                Some(record) => self.txn(record),
                None => self.unread(self.notes.id_of(logged.stamp), zxid),
            });
        }
        // A snapshot or a damaged record does not show which of the writes with this zxid it holds. So take the most likely
        // one: the one that the server applied, else the committed one (unless the record is damaged), else the newest.
        let committed = || all().find(|it| self.txn(it).is_committed);
        let is_damaged = holder.damage(zxid).is_some();
        let record = holder.applied(zxid);
        let record = record.or_else(|| committed().filter(|_| !is_damaged));
        match record.or_else(|| all().next()) {
            Some(record) => Some(self.txn(record)),
            None => is_damaged.then(|| self.unread(WriteId::Unread(zxid), zxid)),
        }
    }

    pub(super) fn place_of(&self, holder: &Holder<'a>, txn: &NumberedWrite<'a>) -> WriteOnServer {
        let evidence = self.evidence(holder, txn);
        let is_left_behind = txn
            .overruled
            .is_some_and(|(epoch, _)| holder.current_epoch() >= epoch);
        let mut place = match is_left_behind {
            true => evidence.left_behind(holder, txn),
            false => evidence.place(holder, txn),
        };
        place.zxid = Some(txn.zxid.into());
        place.in_data = evidence.shown == Some(true)
            || place.state == CellState::Applied && !place.contradicted;
        if !self.has_leader() {
            self.adjust_without_leader(holder, txn, &mut place);
        }
        place
    }

    fn evidence(&self, holder: &Holder<'a>, txn: &NumberedWrite<'a>) -> Evidence {
        let zxid = txn.zxid;
        let is_it = |stamp: Stamp| txn.stamp.is_none_or(|own| own == stamp);
        let is_record = |record: &Arc<Record>| is_it(Stamp::of(record));
        let is_shared = self.with_zxid(zxid).nth(1).is_some();
        let is_own = !is_shared || self.own_txn(holder, zxid).is_some_and(|it| it.id == txn.id);
        let undone = self.notes.undone(holder.host.id, self.steps());
        // When an operator loads an older tree into a server, the snapshot of that tree is named after the server's newest zxid.
        // So a snapshot can seem to cover this write although the load has undone it.
        let is_undone = |end: Option<Zxid>| {
            undone.is_some_and(|(after, to)| after < zxid && zxid <= to && Some(to) <= end)
        };
        let leader = holder
            .status
            .and_then(|it| it.leader)
            .or(Some(holder.host.id));
        let covers = |end: Option<Zxid>| {
            is_own
                && !is_undone(end)
                && end.is_some_and(|end| self.leads_to_under(txn, end, leader))
        };
        let logged = holder.logged(zxid).filter(|it| is_it(it.stamp));
        let was_logged = logged.is_some();
        // Ignore the log record if the server has a different write under this zxid and its snapshot covers the zxid. Recovery
        // never reads such a record.
        let is_passed = !is_own && holder.log.snapshot() >= Some(zxid);
        let logged = logged.filter(|_| !is_passed && !is_undone(holder.log.snapshot()));
        let in_snapshot = covers(holder.log.snapshot());
        let is_last_applied =
            holder.status.is_some_and(|it| it.applied == zxid) && !is_undone(Some(zxid));
        Evidence {
            is_own,
            logged: logged.map(|it| it.durable),
            damage: holder.damage(zxid).filter(|_| is_own),
            in_snapshot,
            in_durable_snapshot: covers(holder.durable_snapshot),
            queued: holder.queued.get(&zxid).is_some_and(is_record),
            // A server that has received a whole tree (SNAP) knows the tree's last zxid, but not the transactions in it. So
            // the write also counts as applied if its zxid is the server's last applied zxid.
            applied: logged.is_none()
                && !in_snapshot
                && (holder.applied(zxid).is_some_and(is_record) || is_own && is_last_applied),
            shown: txn.record.and_then(|record| holder.shows(record)),
            cut: is_own && holder.cut.contains(&zxid) || was_logged,
        }
    }
}

/// Everything that one server's log, snapshots and memory show about one write.
struct Evidence {
    /// False if the server has a different write under the same zxid.
    is_own: bool,
    /// `None` if the log has no intact record of the write, and otherwise whether that record is durable.
    logged: Option<bool>,
    damage: Option<RecordDamage>,
    in_snapshot: bool,
    in_durable_snapshot: bool,
    queued: bool,
    /// Whether the process has applied the write although it is in neither the log nor a snapshot.
    applied: bool,
    shown: Option<bool>,
    cut: bool,
}

impl Evidence {
    fn place(&self, holder: &Holder<'_>, txn: &NumberedWrite<'_>) -> WriteOnServer {
        let has_passed = holder.status.is_some_and(|it| it.applied >= txn.zxid);
        // If the newest leader's history lacks the write, a higher applied zxid does not prove that this server applied it. It
        // then only counts as committed here if the server's tree shows it.
        let committed = txn.is_committed && (txn.overruled.is_none() || self.shown == Some(true));
        let state = match (self.state(holder, txn.zxid, committed), self.shown) {
            (CellState::Applied, Some(false)) => CellState::Committed,
            (CellState::Missing | CellState::Truncated, Some(true)) => match has_passed {
                true => CellState::Applied,
                false => CellState::Stray,
            },
            (state, _) => state,
        };
        WriteOnServer {
            state,
            durable: self.is_durable(),
            record: self.record(),
            contradicted: has_passed && committed && self.is_own && self.shown == Some(false),
            ..WriteOnServer::missing(holder.host.id)
        }
    }

    /// The state of a write on a server that has joined a leader whose history lacks the write.
    fn left_behind(&self, holder: &Holder<'_>, txn: &NumberedWrite<'_>) -> WriteOnServer {
        let missing = WriteOnServer::missing(holder.host.id);
        // The log record only counts if it is newer than the snapshot, because recovery never replays older records.
        if self.record() == InLog::Whole && holder.log.snapshot() < Some(txn.zxid) {
            return WriteOnServer {
                state: match txn.is_committed && self.shown == Some(true) {
                    true => CellState::Applied,
                    false => self.stored(),
                },
                durable: self.is_durable(),
                record: InLog::Whole,
                ..missing
            };
        }
        // The write is shown as truncated if the server once had it, unless its record is damaged.
        let had = self.damage.is_none() && (self.logged.is_some() || self.queued || self.cut);
        let state = match self.shown {
            Some(true) => CellState::Stray,
            _ if had => CellState::Truncated,
            _ => CellState::Missing,
        };
        WriteOnServer { state, ..missing }
    }

    fn is_durable(&self) -> bool {
        self.logged == Some(true) || self.in_durable_snapshot
    }

    const fn record(&self) -> InLog {
        match (self.damage, self.logged) {
            (None | Some(RecordDamage::Torn), Some(_)) => InLog::Whole,
            (Some(damage), _) => InLog::Damaged(damage),
            (None, None) if self.in_snapshot => InLog::Purged,
            (None, None) => InLog::No,
        }
    }

    /// How safely the write is stored on this server, regardless of whether it is committed.
    fn stored(&self) -> CellState {
        if self.is_durable() {
            CellState::Durable
        } else if self.logged.is_some() || self.queued || self.in_snapshot || self.applied {
            CellState::Proposed
        } else if self.cut {
            CellState::Truncated
        } else {
            CellState::Missing
        }
    }

    fn state(&self, holder: &Holder<'_>, zxid: Zxid, committed: bool) -> CellState {
        let stored = self.stored();
        if !committed || !stored.is_held() || !self.is_own {
            return stored;
        }
        // A server that has only read a write from its log does not know that it is committed.
        let knew = self.in_snapshot || holder.host.knew(zxid);
        match holder.status {
            Some(status) if !knew && status.phase != Phase::Broadcast => stored,
            Some(status) if zxid <= status.applied => CellState::Applied,
            Some(status) if zxid <= status.committed || self.in_snapshot => CellState::Committed,
            None if self.in_snapshot || knew && self.is_durable() => CellState::Committed,
            Some(_) | None => stored,
        }
    }
}
