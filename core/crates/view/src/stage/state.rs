//! What the engine says of each server and client, read right after a step of theirs.
//!
//! Moves are another order of the run, so the state after a move is in general no moment of the world. But a server changes
//! only in its own steps and in faults, and no move reaches across a fault. So the state after a move is put together from
//! each server and client as it was after the last of its steps that has been shown.

use std::sync::Arc;

use crate::clients::{self, ClientView};
use crate::log_index::{Damage, LogIndex};
use crate::server_row::{CellState, InLog};
use crate::writes::{Place, WriteId, Writes};
use crate::{cover, quorum};
use zablab_sim::protocol::HaltReason;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::peer::Part;
use zablab_sim::protocol::zab::state::{self, Phase};
use zablab_sim::world::host::DownReason;
use zablab_sim::world::{self, End, Host, World};
use zablab_store::base::ServerId;
use zablab_store::model::{Epoch, Record, Zxid};
use zablab_store::storage::epochs;
use zablab_store::tree::DataTree;

/// The newest records of a log that are read. Where none of them is forced, more are, to find where the forced ones end.
const RECORDS: [usize; 3] = [16, 64, 512];
/// Proposals whose ACKs are counted in the picture.
const COUNTS: usize = 3;

/// All servers and clients after a move.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// In the order of their ids.
    pub servers: Vec<Arc<Server>>,
    /// In the order of their creation. Those that have not acted yet are missing.
    pub(super) clients: Vec<Option<Arc<Client>>>,
    /// The groups of servers that can reach each other.
    pub sides: Vec<Vec<ServerId>>,
    /// Links on which nothing passes.
    pub cuts: Vec<(End, End)>,
    /// Two leaders can both commit, because half of the voters are enough.
    half_decides: bool,
}

/// A server.
#[derive(Clone, Debug)]
pub struct Server {
    /// Which one.
    pub id: ServerId,
    /// It never votes.
    pub is_observer: bool,
    /// What it is, or why it does not run.
    pub role: Role,
    /// Its process is paused.
    pub is_frozen: bool,
    /// The leader that it is connected to, or tries to be.
    pub follows: Option<ServerId>,
    /// Its acceptedEpoch.
    pub accepted: Epoch,
    /// Its currentEpoch.
    pub current: Epoch,
    /// The newest writes in its log or its memory, ascending.
    pub records: Vec<Held>,
    /// The first and the last record of its log before those.
    pub older: Option<(Zxid, Zxid)>,
    /// Its newest snapshot that can be read.
    pub snapshot: Option<Zxid>,
    /// Its data, while it runs.
    pub tree: Option<DataTree>,
    pub(super) ballot: Option<Ballot>,
    pub(super) quorums: Option<Quorums>,
    pub(super) disk_fault: Option<DiskFault>,
}

/// What a server is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It leads an established epoch.
    Leader,
    /// It serves under a leader.
    Follower,
    /// The same without a vote.
    Observer,
    /// It takes part in an election.
    Looking,
    /// It has won one, and its epoch is not established yet.
    Elected,
    /// It knows its leader and does not serve yet.
    Joining,
    /// Its process has begun and does not vote yet.
    Starting,
    /// It runs in a protocol without a leader.
    Peer,
    /// Its machine is off.
    NoPower,
    /// Its process has ended.
    Stopped,
    /// Its process will not start from this disk.
    Refuses,
}

impl Role {
    /// Is there no process, and so no memory?
    pub const fn is_down(self) -> bool {
        matches!(self, Self::NoPower | Self::Stopped | Self::Refuses)
    }
}

/// A write on one server.
#[derive(Clone, Debug)]
pub struct Held {
    /// Which write.
    pub id: WriteId,
    /// Its number on this server.
    pub zxid: Zxid,
    /// What it does, if that can be read.
    pub record: Option<Arc<Record>>,
    /// How far it has come here.
    pub look: Look,
    /// It is drawn in the disk, and not floating above it.
    pub is_durable: bool,
}

/// How a record is drawn. The first four are the way of a write, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Look {
    /// Written or queued, and not forced.
    Volatile,
    /// Forced, and not known here to be committed.
    Durable,
    /// Known here to be committed.
    Committed,
    /// In the tree.
    Applied,
    /// No record is left of it, but a snapshot holds it.
    InSnapshot,
    /// In the tree of this server, although the ensemble went on without it.
    Stray,
    /// In the log of this server, whose tree went on without it.
    Skipped,
    /// Overwritten by a write that knew nothing of it.
    Displaced,
    /// Its record is half written.
    Torn,
    /// Its record fails the checksum.
    Corrupt,
    /// This move took it away.
    Lost,
    /// This move cut it from the log.
    Dropped,
}

impl Look {
    fn of(place: &Place) -> Option<Self> {
        Some(match (place.record, place.state) {
            (InLog::Damaged(Damage::Torn), _) => Self::Torn,
            (InLog::Damaged(Damage::Corrupt), _) => Self::Corrupt,
            (_, CellState::Missing | CellState::Truncated) => return None,
            _ if place.displaced => Self::Displaced,
            (_, CellState::Stray) => Self::Stray,
            (InLog::Whole, _) if place.contradicted => Self::Skipped,
            (InLog::Purged, _) => Self::InSnapshot,
            (_, CellState::Proposed) => Self::Volatile,
            (_, CellState::Durable) => Self::Durable,
            (_, CellState::Committed) => Self::Committed,
            (_, CellState::Applied) => Self::Applied,
        })
    }

    /// Is the write no longer on this server?
    pub const fn is_gone(self) -> bool {
        matches!(self, Self::Lost | Self::Dropped)
    }
}

/// The vote of a server in an election.
#[derive(Clone, Debug)]
pub(super) struct Ballot {
    pub(super) vote: Vote,
    pub(super) round: u64,
    /// The voters that it knows to vote the same, itself included.
    pub(super) agreeing: Vec<ServerId>,
    /// They are enough, and it only waits for a better vote.
    pub(super) waits: bool,
}

/// The voters that a leader has heard from, for each thing that needs a quorum.
#[derive(Clone, Debug)]
pub(super) struct Quorums {
    pub(super) reported: Vec<ServerId>,
    /// The epoch that it has offered, and who has accepted it.
    pub(super) promised: Option<(Epoch, Vec<ServerId>)>,
    /// Who has its log, once enough have accepted the epoch.
    pub(super) synced: Option<Vec<ServerId>>,
    /// The oldest proposals that are not committed.
    pub(super) acks: Vec<(Zxid, Vec<ServerId>)>,
}

/// What is wrong with a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DiskFault {
    Full,
    Lying,
    Slow,
}

/// A client.
#[derive(Clone, Debug)]
pub(super) struct Client {
    pub(super) view: ClientView,
    pub(super) whole: world::Client,
    /// Its last request is a write that got its OK and is lost.
    pub(super) has_lost: bool,
}

/// Reads servers and clients from one world.
pub(super) struct Reader<'a> {
    pub(super) world: &'a World,
    pub(super) writes: Writes<'a>,
    pub(super) logs: &'a mut LogIndex,
    /// The writes that the story names. They keep their rows when only a snapshot holds them.
    pub(super) named: &'a [Arc<Record>],
}

impl Reader<'_> {
    pub(super) fn server(&mut self, id: ServerId) -> Server {
        let (host, config) = (self.world.host(id), self.world.config());
        let peer = host.process.as_ref();
        let mut log = self.writes.log_of(id, RECORDS[0], self.logs);
        for most in &RECORDS[1..] {
            if log.older.is_some() && log.entries.first().is_some_and(|it| !it.place.durable) {
                log = self.writes.log_of(id, *most, self.logs);
            }
        }
        let entries = log.entries.into_iter();
        let mut records: Vec<Held> = entries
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
        let (accepted, current) = epochs_of(host, role);
        let is_learner = matches!(role, Role::Follower | Role::Observer | Role::Joining);
        Server {
            id,
            is_observer: !config.ensemble.is_voter(id),
            role,
            is_frozen: host.paused,
            follows: peer
                .and_then(|it| it.status().leader)
                .filter(|_| is_learner),
            accepted,
            current,
            records,
            older: log.older,
            snapshot: log.snapshot,
            tree: peer.map(|it| it.db().tree.clone()),
            ballot: peer.filter(|_| role == Role::Looking).and_then(ballot),
            quorums: peer.filter(|_| role != Role::Peer).and_then(quorums),
            disk_fault: match () {
                () if host.disk.is_full() => Some(DiskFault::Full),
                () if host.disk.is_lying() => Some(DiskFault::Lying),
                () => (host.slow > 1).then_some(DiskFault::Slow),
            },
        }
    }

    /// Is a write that this server had nowhere on it any more? One that only left the newest records is still there.
    pub(super) fn has_lost(&mut self, server: ServerId, had: &Held) -> bool {
        Look::of(&self.writes.place(server, had.id, had.zxid, self.logs)).is_none()
    }

    pub(super) fn client(&mut self, client: &world::Client) -> Client {
        let last = client
            .history
            .len()
            .checked_sub(1)
            .and_then(|it| u32::try_from(it).ok());
        let last = last.filter(|_| {
            client
                .history
                .last()
                .is_some_and(|it| it.request.is_write())
        });
        let state = last.map(|entry| self.writes.of_request(client.id, entry, self.logs));
        Client {
            view: clients::as_it_believes(self.world, client),
            has_lost: state.is_some_and(|it| it.is_broken_promise()),
            whole: client.clone(),
        }
    }

    /// Everybody.
    pub(super) fn state(&mut self) -> State {
        let world = self.world;
        let hosts = world.hosts().iter();
        State {
            servers: hosts.map(|it| Arc::new(self.server(it.id))).collect(),
            clients: (world.clients().iter())
                .map(|it| Some(Arc::new(self.client(it))))
                .collect(),
            sides: cover::groups(world),
            cuts: world.cuts().collect(),
            half_decides: quorum::half_decides(world),
        }
    }
}

impl State {
    /// The server of that id.
    pub fn server(&self, id: ServerId) -> Option<&Server> {
        self.servers.iter().map(|it| &**it).find(|it| it.id == id)
    }

    pub(super) fn is_cut(&self, one: End, other: End) -> bool {
        self.cuts.contains(&(one, other)) || self.cuts.contains(&(other, one))
    }

    pub(super) fn is_down(&self, end: End) -> bool {
        matches!(end, End::Server(id) if self.server(id).is_some_and(|it| it.role.is_down()))
    }

    /// Does it lead although another server leads a newer epoch, so that it can commit nothing?
    pub(super) fn is_overtaken(&self, server: &Server) -> bool {
        let is_newer = |it: &Arc<Server>| it.role == Role::Leader && it.current > server.current;
        !self.half_decides && server.role == Role::Leader && self.servers.iter().any(is_newer)
    }
}

/// How many voters a leader needs to be elected and established, and how many to commit.
pub(super) fn needed(world: &World) -> (usize, usize) {
    (quorum::votes_needed(world), quorum::disks_needed(world))
}

fn held(id: WriteId, zxid: Zxid, record: Option<Arc<Record>>, place: &Place) -> Option<Held> {
    let look = Look::of(place)?;
    Some(Held {
        id,
        zxid,
        record,
        look,
        // A damaged record is drawn in the disk although it is of no use, and so is a snapshot that is not forced yet.
        is_durable: place.durable || matches!(look, Look::Torn | Look::Corrupt | Look::InSnapshot),
    })
}

fn role(host: &Host, world: &World) -> Role {
    let Some(peer) = &host.process else {
        return match &host.down {
            Some(DownReason::Power) => Role::NoPower,
            Some(DownReason::Halted(HaltReason::Refused(_) | HaltReason::Epochs(_))) => {
                Role::Refuses
            }
            _ => Role::Stopped,
        };
    };
    let status = peer.status();
    match (status.role, status.phase == Phase::Broadcast) {
        (state::Role::Looking, _) if peer.election().is_none() => Role::Starting,
        _ if !world.config().protocol.has_leader() => Role::Peer,
        (state::Role::Looking, _) => Role::Looking,
        (state::Role::Leading, true) => Role::Leader,
        (state::Role::Leading, false) => Role::Elected,
        (state::Role::Following, true) => Role::Follower,
        (state::Role::Observing, true) => Role::Observer,
        (state::Role::Following | state::Role::Observing, false) => Role::Joining,
    }
}

/// A process that has not read its disk yet knows no epoch, but the files are there.
fn epochs_of(host: &Host, role: Role) -> (Epoch, Epoch) {
    let status = host.process.as_ref().map(Peer::status);
    match status.filter(|_| role != Role::Starting) {
        Some(status) => (status.accepted, status.current),
        None => epochs::read(&host.disk, Zxid::ZERO, true)
            .map_or_else(|_| Default::default(), |it| (it.accepted, it.current)),
    }
}

fn ballot(peer: &Peer) -> Option<Ballot> {
    let election = peer.election()?;
    let ensemble = &peer.config().ensemble;
    let heard = election.received.iter();
    let same = heard.filter(|(id, it)| it.vote == election.vote && **id != peer.id());
    let agreeing = [peer.id()].into_iter().chain(same.map(|(id, _)| *id));
    ensemble.is_voter(peer.id()).then(|| Ballot {
        vote: election.vote,
        round: peer.round(),
        agreeing: agreeing.filter(|id| ensemble.is_voter(*id)).collect(),
        waits: election.finalizing,
    })
}

fn quorums(peer: &Peer) -> Option<Quorums> {
    let Part::Leading(leading) = peer.part() else {
        return None;
    };
    let voters = |ids: &mut dyn Iterator<Item = &ServerId>| -> Vec<ServerId> {
        let voters = ids.filter(|id| peer.config().ensemble.is_voter(**id));
        voters.copied().collect()
    };
    let outstanding = leading.outstanding.iter().take(COUNTS);
    Some(Quorums {
        reported: voters(&mut leading.announced.keys()),
        promised: (leading.epoch).map(|epoch| (epoch, voters(&mut leading.epoch_acks.iter()))),
        synced: (leading.epoch_agreed).then(|| voters(&mut leading.newleader_acks.iter())),
        acks: outstanding
            .map(|(zxid, it)| (*zxid, voters(&mut it.acks.iter())))
            .collect(),
    })
}
