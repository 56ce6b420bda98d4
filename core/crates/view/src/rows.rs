//! One server as one row.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::log_index::{Damage, Tail};
use super::past_decisions::Recall;
use super::server_row::{
    Cell, CellState, DiskRow, InLog, Power, ServerRow, SnapshotView, VoteView,
};
use super::{Text, cover, findings, phase, quorum};
use zablab_sim::check::Monitor;
use zablab_sim::protocol::machine::HaltReason;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::peer::Part;
use zablab_sim::protocol::zab::state::{Phase, Role, Status};
use zablab_sim::world::host::DownReason;
use zablab_sim::world::{Host, World};
use zablab_store::base::{Gather, ServerId};
use zablab_store::model::{Epoch, Record, TxnBody, Zxid};
use zablab_store::storage::epochs;

/// What became of a transaction.
#[derive(Clone, Debug, Default)]
pub(super) struct Fate {
    /// The ensemble has committed it.
    pub(super) committed: bool,
    /// See [`super::ledger::has_won`].
    pub(super) won: Option<bool>,
    /// This leader began this epoch without it.
    pub(super) overruled: Option<(Epoch, ServerId)>,
    /// What it was.
    pub(super) record: Option<Arc<Record>>,
}

/// A server and what its row is made of.
pub(super) struct Source<'a> {
    pub(super) host: &'a Host,
    /// The newest part of its log.
    pub(super) tail: Tail,
    /// Zxids it has in memory and not in its log.
    pub(super) memory: BTreeSet<Zxid>,
    /// Zxids it cut away lately.
    pub(super) cut: Vec<Zxid>,
    /// Zxids of which it told a client.
    pub(super) told: BTreeSet<Zxid>,
    /// What was noted before.
    recall: Recall<'a>,
    monitor: &'a Monitor,
}

impl<'a> Source<'a> {
    pub(super) fn of(host: &'a Host, tail: Tail, recall: Recall<'a>, monitor: &'a Monitor) -> Self {
        let memory = host.process.as_ref().map(in_memory).unwrap_or_default();
        Self {
            host,
            tail,
            memory,
            cut: recall.ghosts(host.id),
            told: BTreeSet::new(),
            recall,
            monitor,
        }
    }

    /// Every zxid this server gives a column to.
    pub(super) fn zxids(&self) -> impl Iterator<Item = Zxid> + '_ {
        let logged = self.tail.records.iter().map(|r| r.zxid);
        logged
            .chain(self.memory.iter().copied())
            .chain(self.cut.iter().copied())
            .chain(self.tail.damaged.iter().map(|(zxid, _)| *zxid))
    }

    /// What it holds of one transaction.
    pub(super) fn cell(&self, zxid: Zxid, fate: &Fate) -> Cell {
        let shown = self.shown(zxid, fate.record.as_deref());
        if fate
            .overruled
            .is_some_and(|(epoch, _)| self.epochs().1 >= epoch)
        {
            return self.overruled(zxid, shown, fate.committed);
        }
        // Who has gone on without a transaction has not applied it, whatever numbers came later. Its data tells.
        // Of two writes with its number, this server may have the one that is not committed.
        let is_own = fate.record.as_ref().and_then(|it| self.logs_own(it));
        let has_it = shown == Some(true) || is_own == Some(true);
        let not_this = fate.won.is_some_and(|won| won != has_it);
        let stands = fate.overruled.is_none() || shown == Some(true);
        let committed = fate.committed && stands && !not_this;
        let state = self.state(zxid, committed);
        let applied = self.status().is_some_and(|status| status.applied >= zxid);
        let state = match (state, shown) {
            (CellState::Applied, Some(false)) if is_own != Some(false) => CellState::Committed,
            (CellState::Missing | CellState::Truncated, Some(true)) if applied => {
                CellState::Applied
            }
            (CellState::Missing | CellState::Truncated, Some(true)) => CellState::Stray,
            (state, _) => state,
        };
        let other = applied && committed && shown == Some(false);
        let rival = is_own.map_or(other, |own| !own && shown != Some(true));
        Cell {
            state,
            // A backup that was loaded into memory leaves another write in the log.
            durable: match is_own == Some(false) && !rival {
                true => self.covers(self.tail.durable_snapshot(), zxid),
                false => self.is_durable(zxid),
            },
            told: state.is_held() && !not_this && self.told.contains(&zxid),
            record: self.record(zxid),
            other: other || rival,
            rival,
            displaced: false,
        }
    }

    /// Is the record with its number in this log that very write? Nothing without such a record.
    pub(super) fn logs_own(&self, record: &Record) -> Option<bool> {
        Some(self.tail.find(record.zxid())?.request == record.txn.header.request())
    }

    /// Is it anywhere on this server: in a log, a snapshot, a queue, or the data?
    pub(super) fn has(&self, zxid: Zxid, record: Option<&Record>) -> bool {
        self.tail.find(zxid).is_some()
            || self.covers(self.tail.snapshot(), zxid)
            || self.memory.contains(&zxid)
            || self
                .host
                .process
                .as_ref()
                .is_some_and(|it| remembers(it, zxid))
            || self.shown(zxid, record) == Some(true)
    }

    pub(super) fn status(&self) -> Option<Status> {
        self.host.process.as_ref().map(Peer::status)
    }

    /// See [`shows`].
    pub(super) fn shown(&self, zxid: Zxid, record: Option<&Record>) -> Option<bool> {
        let (peer, record) = (self.host.process.as_ref()?, record?);
        match record.txn.body {
            // A session does not keep its zxid, so it tells only where the log does not.
            TxnBody::CreateSession { .. } if self.tail.find(zxid).is_none() => peer
                .db()
                .sessions
                .get(&record.txn.header.session)
                .map(|_| true),
            _ => shows(peer, zxid, record),
        }
    }

    /// The epochs that it has accepted and joined. What the leader of the second had, it has.
    fn epochs(&self) -> (Epoch, Epoch) {
        match self.status() {
            Some(status) => (status.accepted, status.current),
            None => epochs::read(&self.host.disk, Zxid::ZERO, true).map_or_else(
                |_| Default::default(),
                |found| (found.accepted, found.current),
            ),
        }
    }

    /// What is left here of a transaction that the leader did not have. Bytes in an old log file do not count: no
    /// recovery reads them any more.
    fn overruled(&self, zxid: Zxid, shown: Option<bool>, committed: bool) -> Cell {
        // Half a record is nothing that could be cut away.
        let had = self.damage(zxid).is_none() && self.zxids().any(|known| known == zxid);
        let logged = self.record(zxid) == InLog::Whole && self.tail.snapshot() < Some(zxid);
        if logged {
            // Nobody has cut it away, or it came back: the next start reads it.
            let applied = committed && shown == Some(true);
            return Cell {
                state: match applied {
                    true => CellState::Applied,
                    false => self.state(zxid, false),
                },
                durable: self.is_durable(zxid),
                told: applied && self.told.contains(&zxid),
                record: InLog::Whole,
                ..Cell::default()
            };
        }
        let state = match shown {
            Some(true) => CellState::Stray,
            _ if had => CellState::Truncated,
            _ => CellState::Missing,
        };
        Cell {
            state,
            ..Cell::default()
        }
    }

    fn damage(&self, zxid: Zxid) -> Option<Damage> {
        let damaged = &self.tail.damaged;
        let found = damaged.binary_search_by_key(&zxid, |(zxid, _)| *zxid);
        found.ok().map(|at| damaged[at].1)
    }

    fn record(&self, zxid: Zxid) -> InLog {
        match (self.damage(zxid), self.tail.snapshot()) {
            // Half a record is left behind in its file when the whole one comes again.
            (None | Some(Damage::Torn), _) if self.tail.find(zxid).is_some() => InLog::Whole,
            (Some(damage), _) => InLog::Damaged(damage),
            (None, snapshot) if self.covers(snapshot, zxid) => InLog::Purged,
            (None, _) => InLog::No,
        }
    }

    /// Is it in a snapshot? A server that took another course has a higher number, and not this write.
    fn covers(&self, snapshot: Option<Zxid>, zxid: Zxid) -> bool {
        snapshot.is_some_and(|end| self.monitor.leads_to(zxid, end))
    }

    /// A power loss would leave it here.
    fn is_durable(&self, zxid: Zxid) -> bool {
        self.tail.find(zxid).is_some_and(|it| it.durable)
            || self.covers(self.tail.durable_snapshot(), zxid)
    }

    fn state(&self, zxid: Zxid, committed: bool) -> CellState {
        let log = match self.tail.find(zxid) {
            Some(record) if record.durable => CellState::Durable,
            Some(_) => CellState::Proposed,
            None if self.memory.contains(&zxid) => CellState::Proposed,
            None if self.cut.contains(&zxid) => CellState::Truncated,
            None => CellState::Missing,
        };
        if !committed {
            return log;
        }
        let in_snapshot = self.covers(self.tail.snapshot(), zxid);
        let here = log.is_held() || in_snapshot;
        let host = self.host;
        match &host.process {
            Some(peer) => {
                let status = peer.status();
                let here = here || remembers(peer, zxid);
                match here && knows(host, zxid, in_snapshot) {
                    true if zxid <= status.applied => CellState::Applied,
                    true if zxid <= status.committed || in_snapshot => CellState::Committed,
                    _ => log,
                }
            }
            None if in_snapshot => CellState::Committed,
            // Other servers may know more than it did.
            None if log == CellState::Durable && host.knew(zxid) => CellState::Committed,
            None => log,
        }
    }

    /// The row, without its cells.
    pub(super) fn row(&self, world: &World) -> ServerRow {
        let host = self.host;
        let peer = host.process.as_ref();
        let status = peer.map(Peer::status);
        let (accepted, current) = self.epochs();
        let alone = !world.config().protocol.has_leader();
        let in_step = status
            .filter(|s| !alone && s.role == Role::Leading && s.phase == Phase::Broadcast)
            .map(|_| quorum::followers(world, host.id));
        ServerRow {
            id: host.id,
            observer: !world.config().ensemble.is_voter(host.id),
            power: power(host),
            refusal: refusal(host),
            role: status.map(|s| s.role),
            phase: status.map(|s| s.phase),
            leader: status.and_then(|s| s.leader),
            claims: in_step
                .as_ref()
                .is_some_and(|set| set.len() < quorum::votes_needed(world)),
            alone,
            accepted: accepted.0,
            current: current.0,
            vote: peer.filter(|p| p.role() == Role::Looking).and_then(vote),
            ballot: peer
                .filter(|p| p.role() == Role::Looking)
                .and_then(|p| phase::ballot(world, p, self.recall)),
            sync: peer.and_then(|p| phase::syncing(p, self.recall)),
            quorum: in_step.map(|set| {
                let whole = set.iter().filter(|id| has_acked(peer, **id));
                u8::try_from(whole.count()).unwrap_or(u8::MAX)
            }),
            snapshot: peer.and_then(|p| {
                let walk = p.walk()?;
                Some(SnapshotView {
                    zxid: walk.zxid.into(),
                    done: walk.nodes_done(),
                    total: p.db().tree.len() as u64,
                })
            }),
            spans: cover::spans(host, &self.tail.snapshots, self.recall),
            cells: Vec::new(),
            fold: Cell::default(),
            reaches: self.reaches().map(Into::into),
            disk: self.disk(),
        }
    }

    /// A power loss would leave what it holds of everything before `first`.
    pub(super) fn is_durable_before(&self, first: Zxid) -> bool {
        let mut older = self.tail.records.iter().rev().filter(|r| r.zxid < first);
        older.next().is_some_and(|r| r.durable)
            || self.is_durable(first)
            || self.tail.durable_snapshot().is_some()
    }

    /// The newest transaction on this disk, forced or not.
    fn reaches(&self) -> Option<Zxid> {
        let last = self.tail.newest.max(self.tail.snapshot());
        last.filter(|z| z.counter() > 0)
    }

    fn disk(&self) -> DiskRow {
        let (host, tail) = (self.host, &self.tail);
        let pending = tail.written - tail.durable;
        let busy = host
            .process
            .as_ref()
            .is_some_and(|p| !p.pipeline().is_idle());
        DiskRow {
            replaced: tail.newest.is_some_and(|last| {
                tail.snapshot() > Some(last) && !self.covers(tail.snapshot(), last)
            }),
            file: tail.file.as_ref().map(ToString::to_string),
            durable: tail.durable,
            pending,
            lost: match host.process {
                Some(_) => 0,
                None => self.recall.lost(host.id),
            },
            ends: tail.ends.clone(),
            syncing: pending > 0 && busy,
            full: host.disk.is_full(),
            lying: host.disk.is_lying(),
            slow: host.slow,
        }
    }
}

/// Has the leader heard that this voter has its whole log?
fn has_acked(leader: Option<&Peer>, voter: ServerId) -> bool {
    leader.is_some_and(|peer| match peer.part() {
        Part::Leading(leading) => {
            let learner = leading.learners.get(&voter);
            peer.id() == voter || learner.is_some_and(|learner| learner.synced)
        }
        _ => false,
    })
}

fn power(host: &Host) -> Power {
    match &host.down {
        None if host.paused => Power::Paused,
        None => Power::Up,
        Some(DownReason::Power) => Power::PowerLost,
        Some(DownReason::Process) => Power::Killed,
        Some(DownReason::Halted(reason)) => Power::Halted(super::caption::halted(reason)),
    }
}

fn refusal(host: &Host) -> Option<Text> {
    match &host.down {
        Some(DownReason::Halted(HaltReason::Refused(why))) => Some(findings::refusal(why)),
        Some(DownReason::Halted(HaltReason::Epochs(why))) => Some(findings::epochs(why)),
        _ => None,
    }
}

fn vote(peer: &Peer) -> Option<VoteView> {
    let election = peer.election()?;
    Some(VoteView {
        leader: Some(election.vote.leader).filter(|id| id.0 > 0)?,
        zxid: election.vote.zxid.into(),
        round: peer.round(),
    })
}

/// Transactions that a process knows and has not appended.
fn in_memory(peer: &Peer) -> BTreeSet<Zxid> {
    let queued = peer.pipeline().queued().map(|q| q.record.zxid());
    let mut zxids: BTreeSet<Zxid> = queued.gather();
    match peer.part() {
        Part::Looking => {}
        Part::Leading(leading) => zxids.extend(leading.outstanding.keys()),
        Part::Learning(learning) => {
            zxids.extend(learning.pending.iter().map(|r| r.zxid()));
            zxids.extend(learning.not_logged.iter().map(|r| r.zxid()));
        }
    }
    zxids
}

/// Is it among the last committed transactions in memory, or the end of a tree that was loaded there?
fn remembers(peer: &Peer, zxid: Zxid) -> bool {
    let newest = peer.committed_log().rev();
    newest
        .take_while(|r| r.zxid() >= zxid)
        .any(|r| r.zxid() == zxid)
        || peer.status().applied == zxid
}

/// Does a server know that a write is committed? What it only read from its log may not be.
fn knows(host: &Host, zxid: Zxid, in_snapshot: bool) -> bool {
    let serves = |peer: &Peer| peer.status().phase == Phase::Broadcast;
    in_snapshot || host.process.as_ref().is_some_and(serves) || host.knew(zxid)
}

/// Is a write to one znode in the data of this server? Nothing when a later write hides it, or when it leaves no trace
/// there.
pub(super) fn shows(peer: &Peer, zxid: Zxid, record: &Record) -> Option<bool> {
    let body = &record.txn.body;
    if matches!(
        body,
        TxnBody::Delete { .. }
            | TxnBody::DeleteContainer { .. }
            | TxnBody::SetAcl { .. }
            | TxnBody::Check { .. }
    ) {
        return None;
    }
    match peer.db().tree.node(body.path()?) {
        // A number that was given twice can stand for two writes to one znode.
        Some(node) if node.stat.mzxid == zxid => {
            Some(body.data().is_none_or(|data| *data == node.data))
        }
        Some(node) if node.stat.czxid == zxid => Some(true),
        Some(node) if node.stat.mzxid > zxid => None,
        Some(_) => Some(false),
        // It may have been deleted since.
        None => None,
    }
}

/// Can a client read that write from this server now?
pub(super) fn serves(host: &Host, record: &Record) -> bool {
    host.process.as_ref().is_some_and(|peer| {
        peer.status().phase == Phase::Broadcast && shows(peer, record.zxid(), record) == Some(true)
    })
}
