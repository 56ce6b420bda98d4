//! Builds the row of one server in the full view.

use super::phase;
use crate::Text;
use crate::facts::members::quorum;
use crate::facts::servers::cover;
use crate::facts::servers::epochs::epochs_of;
use crate::facts::servers::log_index::{LogIndex, Tail};
use crate::facts::servers::server_row::{Cell, DiskRow, Power, ServerRow, SnapshotView, VoteView};
use crate::facts::service;
use crate::facts::writes::{WriteState, Writes};
use crate::words::describe::findings;
use zablab_sim::protocol::machine::HaltReason;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::state::{Phase, Role, Status};
use zablab_sim::world::Host;
use zablab_sim::world::host::DownReason;
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;

/// A server with the data from which its row is built.
pub(crate) struct RowSource<'a> {
    pub(crate) host: &'a Host,
    /// The newest records of the server's log. Their zxids become columns of the UI's table of logs.
    pub(crate) tail: Tail,
    /// The zxids that the server has only in memory, or has recently truncated from its log.
    outside_log: Vec<Zxid>,
    writes: &'a Writes<'a>,
}

impl<'a> RowSource<'a> {
    pub(crate) fn of(
        host: &'a Host,
        tail: Tail,
        writes: &'a Writes<'a>,
        logs: &mut LogIndex,
    ) -> Self {
        Self {
            host,
            tail,
            outside_log: writes.outside_log(host.id, logs),
            writes,
        }
    }

    /// All zxids for which this server needs a column.
    pub(crate) fn zxids(&self) -> impl Iterator<Item = Zxid> + '_ {
        let logged = self.tail.records.iter().map(|r| r.zxid);
        logged
            .chain(self.outside_log.iter().copied())
            .chain(self.tail.damaged.iter().map(|(zxid, _)| *zxid))
    }

    /// This server's cell in the column of `zxid`. `column` is the write that the column stands for; this server may hold a
    /// different write under the same zxid.
    pub(crate) fn cell(&self, zxid: Zxid, column: &WriteState, logs: &mut LogIndex) -> Cell {
        let (server, writes) = (self.host.id, self.writes);
        let place = column.on(server);
        let is_alone = || writes.with_zxid(zxid).nth(1).is_none();
        if place.zxid == Some(zxid.into()) && is_alone() {
            return place.cell(column.told);
        }
        let Some(own) = writes.own(server, zxid, logs) else {
            return Cell::default();
        };
        let rival = own.id != column.id && own.place.is_held();
        Cell {
            other: rival || own.place.contradicted,
            rival,
            ..own.place.cell(writes.told(own.id))
        }
    }

    pub(crate) fn status(&self) -> Option<Status> {
        self.host.process.as_ref().map(Peer::status)
    }

    /// The row, without its cells.
    pub(crate) fn row(&self) -> ServerRow {
        let (host, world, recall) = (self.host, self.writes.world(), self.writes.recall());
        let peer = host.process.as_ref();
        let status = peer.map(Peer::status);
        let (accepted, current) = epochs_of(host);
        let alone = !world.config().protocol.has_leader();
        let in_step = status
            .filter(|s| !alone && s.role == Role::Leading && s.phase == Phase::Broadcast)
            .map(|_| quorum::followers(world, host.id));
        let differs = host.ensemble().voters != world.ensemble().voters
            || service::two_ensembles(world).is_some();
        ServerRow {
            id: host.id,
            observer: host.ensemble().observers.contains(&host.id),
            counts: quorum::is_counted(world, host.id),
            own_voters: differs.then(|| host.ensemble().voters.clone()),
            read_only: peer.is_some_and(Peer::is_read_only),
            power: power(host),
            refusal: refusal(host),
            role: status.map(|s| s.role),
            phase: status.map(|s| s.phase),
            leader: status.and_then(|s| s.leader),
            claims: in_step.is_some() && !service::stays_leader(world, host.id),
            alone,
            accepted: accepted.0,
            current: current.0,
            vote: peer.filter(|p| p.role() == Role::Looking).and_then(vote),
            ballot: peer
                .filter(|p| p.role() == Role::Looking)
                .and_then(|p| phase::ballot(p, recall)),
            sync: peer.and_then(|p| phase::syncing(p, recall)),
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
            spans: cover::spans(host, &self.tail.snapshots, recall),
            cells: Vec::new(),
            fold: Cell::default(),
            reaches: self.reaches().map(Into::into),
            disk: self.disk(),
        }
    }

    /// The newest transaction in this server's log or snapshots, whether or not it is fsynced.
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
                tail.snapshot()
                    .is_some_and(|end| end > last && !self.writes.is_before(last, end))
            }),
            file: tail.file.as_ref().map(ToString::to_string),
            durable: tail.durable,
            pending,
            lost: match host.process {
                Some(_) => 0,
                None => self.writes.recall().lost(host.id),
            },
            ends: tail.ends.clone(),
            syncing: pending > 0 && busy,
            full: host.disk.is_full(),
            lying: host.disk.is_lying(),
            slow: host.slow,
        }
    }
}

/// Whether the leader knows that this voter is synchronized with it.
fn has_acked(leader: Option<&Peer>, voter: ServerId) -> bool {
    leader.is_some_and(|peer| match peer.part() {
        RoleState::Leading(leading) => {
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
        Some(DownReason::NotStarted) => Power::NotStarted,
        Some(DownReason::Halted(reason)) => Power::Halted(crate::words::caption::halted(reason)),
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
