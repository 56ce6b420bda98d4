//! Extracts from the simulated world the [state](super::state) that the picture shows of each server and client, such as roles,
//! epochs, log records and sessions.

use std::sync::Arc;

use super::members::Lists;
use super::state::{
    ClientFacts, DiskCondition, Quorums, RecordLook, Server, ServerWrite, SessionTimer, ShownRole,
    State, VoteState,
};
use super::vault::VaultFacts;
use crate::facts::incidents::is_stale_reply;
use crate::facts::members::quorum;
use crate::facts::servers::cover;
use crate::facts::servers::disk::DiskFacts;
use crate::facts::servers::epochs::{epochs_of, epochs_on_disk};
use crate::facts::servers::files::{DiskFiles, FileCache};
use crate::facts::servers::log_index::LogIndex;
use crate::facts::servers::server_row::InLog;
use crate::facts::writes::{Fate, Gone, WriteId, WriteOnServer, Writes};
use crate::panels::clients;
use crate::words::text::znode::owner_of;
use zablab_sim::protocol::HaltReason;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::connections::ServerConnection;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::state::{self, Phase};
use zablab_sim::world::host::DownReason;
use zablab_sim::world::{self, End, ExternalStore, Host, World};
use zablab_store::base::{ClientId, Duration, ServerId};
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::ReadFiles;

/// How many of the newest log records to read. If none of the records read is fsynced, the next larger number is tried, to find
/// the last durable record.
const RECORDS: [usize; 3] = [16, 64, 512];
/// The maximum number of proposals whose ACK counts are shown.
const COUNTS: usize = 3;

/// Builds the `State` to draw (servers, clients and network) from the simulated world at one moment.
pub(crate) struct StateBuilder<'a> {
    pub(crate) world: &'a World,
    pub(crate) writes: Writes<'a>,
    pub(crate) logs: &'a mut LogIndex,
    /// The cache of decoded files. It is `None` if the lesson's simplified picture shows no files, and then no files are read.
    pub(crate) snapshots: Option<&'a mut FileCache>,
    /// Whether to read all files of each disk, for the storage view.
    pub(crate) reads_disks: bool,
    /// The writes that the lesson is about. They stay in a server's list of records even when only a snapshot contains them.
    pub(crate) named: &'a [Arc<Record>],
}

impl StateBuilder<'_> {
    pub(crate) fn server(&mut self, id: ServerId) -> Server {
        let (host, config) = (self.world.host(id), self.world.config());
        let peer = host.process.as_ref();
        let mut log = self.writes.log_of(id, RECORDS[0], self.logs);
        for most in &RECORDS[1..] {
            if log.older.is_some() && log.entries.first().is_some_and(|it| !it.place.durable) {
                log = self.writes.log_of(id, *most, self.logs);
            }
        }
        let (older_zxids, in_snapshot) = self.writes.summary_of(id, &log, self.logs);
        let entries = log.entries.into_iter();
        let mut records: Vec<ServerWrite> = entries
            .filter_map(|it| held(it.id, it.zxid, it.record, &it.place))
            .collect();
        for record in self.named {
            let zxid = record.zxid();
            if let Err(at) = records.binary_search_by_key(&zxid, |it| it.zxid) {
                let write = self.writes.id_of(record);
                let place = self.writes.place(id, write, zxid, self.logs);
                let is_among_older = log.older.is_some_and(|(first, _)| zxid >= first);
                let found = held(write, zxid, Some(Arc::clone(record)), &place);
                records.splice(at..at, found.filter(|_| !is_among_older));
            }
        }
        let role = role(host, self.world);
        show_damage(&mut records, role, log.snapshot);
        for record in &mut records {
            record.is_queued &= role == ShownRole::Joining;
        }
        let (accepted, current) = match role {
            // It waits for its disk, so the picture shows the files until it votes.
            ShownRole::Starting => epochs_on_disk(host),
            _ => epochs_of(host),
        };
        let is_learner = matches!(
            role,
            ShownRole::Follower | ShownRole::Observer | ShownRole::Joining
        );
        Server {
            id,
            is_observer: host.ensemble().observers.contains(&id),
            is_spare: host.is_spare,
            is_read_only: peer.is_some_and(Peer::is_read_only),
            lists: Lists::of(self.world, id),
            role,
            is_frozen: host.paused,
            follows: peer
                .and_then(|it| it.status().leader)
                .filter(|_| is_learner),
            accepted,
            current,
            records,
            older: log.older,
            older_zxids,
            in_snapshot,
            snapshot: log.snapshot,
            tree: peer.map(|it| it.db().tree.clone()),
            ballot: peer.filter(|_| role == ShownRole::Looking).and_then(ballot),
            round: peer.map(Peer::round).filter(|it| *it > 0),
            quorums: peer.filter(|_| role != ShownRole::Peer).and_then(quorums),
            disk_fault: match () {
                () if host.is_spare => None,
                () if host.disk.is_full() => Some(DiskCondition::Full),
                () if host.disk.is_lying() => Some(DiskCondition::Lying),
                () if role.is_down() && host.disk.names().is_empty() => Some(DiskCondition::Empty),
                () => (host.slow > 1).then_some(DiskCondition::Slow),
            },
            clock_offset_ms: host.clock_offset_ms,
            files: (self.snapshots.as_mut()).map_or_else(DiskFiles::default, |it| {
                DiskFiles::of(host, config, log.snapshot, it)
            }),
            disk: (self.snapshots.as_mut().filter(|_| self.reads_disks))
                .map(|it| Arc::new(DiskFacts::of(host, config, self.logs, it))),
            refusal: match &host.down {
                Some(DownReason::Halted(why)) if role == ShownRole::Refuses => Some(why.clone()),
                _ => None,
            },
            watches: peer.map(watches).unwrap_or_default(),
            sessions: peer.map(|it| sessions(it, self.world)).unwrap_or_default(),
        }
    }

    /// Whether the write `had` is gone from the server altogether. A write that is merely older than the records read for the
    /// picture is not lost.
    pub(crate) fn has_lost(&mut self, server: ServerId, had: &ServerWrite) -> bool {
        RecordLook::of(&self.writes.place(server, had.id, had.zxid, self.logs)).is_none()
    }

    pub(crate) fn client(&mut self, client: &world::Client) -> ClientFacts {
        let last = client
            .history
            .len()
            .checked_sub(1)
            .and_then(|it| u32::try_from(it).ok());
        let reply = last.and_then(|it| self.writes.lagging_reply(WriteId::request(client.id, it)));
        let last = last.filter(|_| {
            client
                .history
                .last()
                .is_some_and(|it| it.request.is_write())
        });
        let state = last.map(|entry| self.writes.of_request(client.id, entry, self.logs));
        ClientFacts {
            view: clients::as_it_believes(self.world, client),
            has_lost: state.as_ref().is_some_and(|it| it.is_broken_promise()),
            is_undone: state.is_some_and(|it| it.fate == Fate::Lost(Gone::Declared)),
            is_stale: reply.is_some_and(|it| is_stale_reply(it, &self.writes)),
            whole: client.clone(),
        }
    }

    /// The state of all servers and clients.
    pub(crate) fn state(&mut self, vault: Arc<VaultFacts>) -> State {
        let world = self.world;
        let mut clients = vec![None; world.clients().len()];
        for client in clients::listed(world) {
            clients[usize::from(client.id.0)] = Some(Arc::new(self.client(client)));
        }
        let hosts = world.hosts().iter();
        State {
            servers: hosts.map(|it| Arc::new(self.server(it.id))).collect(),
            clients,
            sides: cover::groups(world),
            cuts: world.cuts().collect(),
            slow_links: slow_links(world),
            one_way_cuts: (world.cuts().flat_map(|(a, b)| [(a, b), (b, a)]))
                .filter(|(from, to)| !world.is_cut_from(*to, *from))
                .collect(),
            vault,
            store: store(world),
            half_decides: quorum::half_decides(world),
            stale_replies: Arc::default(),
        }
    }
}

fn held(
    id: WriteId,
    zxid: Zxid,
    record: Option<Arc<Record>>,
    place: &WriteOnServer,
) -> Option<ServerWrite> {
    let look = RecordLook::of(place)?;
    Some(ServerWrite {
        id,
        zxid,
        record,
        look,
        // `is_durable` also decides whether a record is drawn on the disk. So it is set for damaged records, although they are
        // unusable, and for writes in a snapshot that is not fsynced yet.
        is_durable: place.durable
            || matches!(
                look,
                RecordLook::Torn | RecordLook::Corrupt | RecordLook::InSnapshot
            ),
        is_queued: look == RecordLook::Volatile && place.record == InLog::No,
    })
}

pub(crate) fn store(world: &World) -> Option<ExternalStore> {
    let store = world.store();
    (store.fencing() || store.last().is_some()).then(|| store.clone())
}

/// Shows the effect of log damage. If the server has recovered, torn records are removed, although they are still in the file. If
/// it has yet to recover, the records after a corrupt one are marked unreachable, unless a snapshot covers the corrupt record.
fn show_damage(records: &mut Vec<ServerWrite>, role: ShownRole, snapshot: Option<Zxid>) {
    if !role.is_down() && role != ShownRole::Starting {
        return records.retain(|it| it.look != RecordLook::Torn);
    }
    let is_before =
        |it: &&mut ServerWrite| it.look != RecordLook::Corrupt || Some(it.zxid) <= snapshot;
    for record in records.iter_mut().skip_while(is_before) {
        if record.is_durable && record.look < RecordLook::InSnapshot {
            record.look = RecordLook::Unreachable;
        }
    }
}

fn watches(peer: &Peer) -> Vec<(Arc<str>, ClientId)> {
    let service = peer.service();
    let of = |(client, connection): (ClientId, &ServerConnection)| {
        let paths = service.watches().of(connection.conn).into_iter();
        paths.map(move |(path, ..)| (path, client))
    };
    service.connections().flat_map(of).collect()
}

fn sessions(peer: &Peer, world: &World) -> Vec<SessionTimer> {
    let RoleState::Leading(leading) = peer.part() else {
        return Vec::new();
    };
    let timers = leading.sessions.iter().filter_map(|(session, tracked)| {
        let client = owner_of(world, *session).filter(|_| !tracked.closing)?;
        let left_ms = tracked.expires.0.saturating_sub(world.now().0) / 1_000;
        let left = (left_ms as f32 / tracked.timeout_ms.max(1) as f32).min(1.0);
        Some(SessionTimer {
            client: client.id,
            left,
            // A client sends a heartbeat after a third of its timeout. If less than half of the timeout is left, a heartbeat has
            // been missed.
            is_silent: client.paused || !client.is_active() || left < 0.5,
        })
    });
    timers.collect()
}

pub(crate) fn role(host: &Host, world: &World) -> ShownRole {
    let Some(peer) = &host.process else {
        return match &host.down {
            Some(DownReason::Power) => ShownRole::NoPower,
            Some(DownReason::Halted(
                HaltReason::Refused(_) | HaltReason::Epochs(_) | HaltReason::NotAMember,
            )) => ShownRole::Refuses,
            _ => ShownRole::Stopped,
        };
    };
    let status = peer.status();
    match (status.role, status.phase == Phase::Broadcast) {
        (state::Role::Looking, _) if peer.election().is_none() => ShownRole::Starting,
        _ if !world.config().protocol.has_leader() => ShownRole::Peer,
        (state::Role::Looking, _) => ShownRole::Looking,
        (state::Role::Leading, true) => ShownRole::Leader,
        (state::Role::Leading, false) => ShownRole::Elected,
        (state::Role::Following, true) => ShownRole::Follower,
        (state::Role::Observing, true) => ShownRole::Observer,
        (state::Role::Following | state::Role::Observing, false) => ShownRole::Joining,
    }
}

pub(crate) fn ballot(peer: &Peer) -> Option<VoteState> {
    let election = peer.election()?;
    let lists = peer.membership();
    let heard = election.received.iter();
    let same = heard.filter(|(id, it)| it.vote == election.vote && **id != peer.id());
    let agreeing = [peer.id()].into_iter().chain(same.map(|(id, _)| *id));
    lists.counts(peer.id()).then(|| VoteState {
        vote: election.vote,
        round: peer.round(),
        agreeing: agreeing.filter(|id| lists.counts(*id)).collect(),
        waits: election.finalizing,
    })
}

fn quorums(peer: &Peer) -> Option<Quorums> {
    let RoleState::Leading(leading) = peer.part() else {
        return None;
    };
    let voters = |ids: &mut dyn Iterator<Item = &ServerId>| -> Vec<ServerId> {
        let voters = ids.filter(|id| peer.membership().counts(**id));
        voters.copied().collect()
    };
    let outstanding = leading.outstanding.iter().take(COUNTS);
    Some(Quorums {
        reported: voters(&mut leading.announced.keys()),
        promised: (leading.epoch).map(|epoch| (epoch, voters(&mut leading.epoch_acks.iter()))),
        synced: (leading.epoch_agreed).then(|| leading.newleader_acks.iter().copied().collect()),
        acks: outstanding
            .map(|(zxid, it)| (*zxid, voters(&mut it.acks.iter())))
            .collect(),
    })
}

fn slow_links(world: &World) -> Vec<((End, End), Duration)> {
    let servers = world.hosts().iter().map(|it| End::Server(it.id));
    let clients = world.clients().iter().map(|it| End::Client(it.id));
    let pairs = servers
        .clone()
        .chain(clients)
        .flat_map(|a| servers.clone().map(move |b| (a, b)));
    let links = pairs
        .filter(|(a, b)| a > b)
        .map(|(a, b)| ((a, b), world.slowness(a, b)));
    links.filter(|(_, by)| *by > Duration::ZERO).collect()
}
