//! The state that the stage shows of each server and client: role, epochs, log records, data tree and so on.
//!
//! The animation groups similar simulation steps into moves, which reorders the steps. So the state after a move usually matches
//! no single moment of the run. It is assembled by reading each server and client right after the latest of its own steps shown
//! so far. This is correct because only its own steps and faults change a server, and no move spans a fault.

use std::sync::Arc;

use super::members::Lists;
use super::vault::VaultFacts;
use crate::facts::servers::disk::DiskFacts;
use crate::facts::servers::files::DiskFiles;
use crate::facts::servers::log_index::RecordDamage;
use crate::facts::servers::ranges::ZxidRanges;
use crate::facts::servers::server_row::{CellState, InLog};
use crate::facts::writes::{WriteId, WriteOnServer};
use crate::panels::clients::ClientView;
use zablab_sim::protocol::HaltReason;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::world::{self, End, ExternalStore};
use zablab_store::base::{ClientId, Duration, ServerId};
use zablab_store::model::{Epoch, Record, Zxid};
use zablab_store::tree::DataTree;

/// All servers and clients after a move.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// The servers, in the order of their ids.
    pub servers: Vec<Arc<Server>>,
    /// Indexed by client id. `None` for a client that has not acted yet.
    pub(crate) clients: Vec<Option<Arc<ClientFacts>>>,
    /// The groups of servers that can reach each other.
    pub sides: Vec<Vec<ServerId>>,
    /// The links that are cut.
    pub cuts: Vec<(End, End)>,
    /// Those of `cuts` that still work in the other direction, each as sender and receiver.
    pub(crate) one_way_cuts: Vec<(End, End)>,
    /// The slow links, each as a server or client and a server, with their extra latency.
    pub(crate) slow_links: Vec<((End, End), Duration)>,
    pub(crate) vault: Arc<VaultFacts>,
    /// The store outside ZooKeeper that lock holders write to, or `None` until the run uses it.
    pub(crate) store: Option<ExternalStore>,
    /// Whether exactly half of the voters already count as a quorum. Two leaders can then commit at the same time.
    pub(crate) half_decides: bool,
    /// The ids of the messages that carry a stale answer, in any move of the stage.
    pub(crate) stale_replies: Arc<[u64]>,
}

#[derive(Clone, Debug)]
pub struct Server {
    pub id: ServerId,
    pub is_observer: bool,
    /// Whether this is a machine that has not been added yet, and so is not drawn.
    pub is_spare: bool,
    /// Whether the server has no leader and serves reads from its own tree.
    pub is_read_only: bool,
    pub(crate) lists: Lists,
    /// The server's role, or the reason why it is not running.
    pub role: ShownRole,
    /// Whether the server's process is paused.
    pub is_frozen: bool,
    /// The leader that the server is connected or connecting to.
    pub follows: Option<ServerId>,
    /// The server's `acceptedEpoch`.
    pub accepted: Epoch,
    /// The server's `currentEpoch`.
    pub current: Epoch,
    /// The newest writes in the server's log or memory, in ascending zxid order.
    pub records: Vec<ServerWrite>,
    /// The first and last zxid of the older log records that are not in `records`.
    pub older: Option<(Zxid, Zxid)>,
    pub(crate) older_zxids: ZxidRanges,
    /// The zxid of the server's newest readable snapshot.
    pub snapshot: Option<Zxid>,
    /// The writes that this snapshot is sure to contain.
    pub(crate) in_snapshot: ZxidRanges,
    /// The server's data tree, or `None` while its process is down.
    pub tree: Option<DataTree>,
    pub(crate) ballot: Option<VoteState>,
    /// The round of the current or last election, or `None` if the process has not begun one.
    pub(crate) round: Option<u64>,
    pub(crate) quorums: Option<Quorums>,
    pub(crate) disk_fault: Option<DiskCondition>,
    /// How far the server's wall clock is ahead of the true time.
    pub(crate) clock_offset_ms: i64,
    pub(crate) files: DiskFiles,
    /// `None` if no part of the run is shown in the storage view.
    pub(crate) disk: Option<Arc<DiskFacts>>,
    /// The reason why the server refuses to start, if it does.
    pub(crate) refusal: Option<HaltReason>,
    /// The paths that are watched on this server, each with the watching client.
    pub(crate) watches: Vec<(Arc<str>, ClientId)>,
    /// For a leader, the sessions whose timeouts it tracks.
    pub(crate) sessions: Vec<SessionTimer>,
}

/// How much longer a leader will wait for a heartbeat from a client.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SessionTimer {
    pub(crate) client: ClientId,
    /// The fraction of the timeout that is left.
    pub(crate) left: f32,
    /// Whether the client sends no heartbeats, or its heartbeats do not arrive.
    pub(crate) is_silent: bool,
}

impl Server {
    /// Whether a picture of the log alone would leave out data that is on the disk.
    pub(crate) fn rests_on_snapshot(&self) -> bool {
        let mut logged = self.older_zxids.clone();
        for it in self
            .records
            .iter()
            .filter(|it| it.look != RecordLook::InSnapshot)
        {
            logged.add((it.zxid, it.zxid));
        }
        let has_unusable = self
            .files
            .newer
            .as_ref()
            .is_some_and(|it| it.zxid.counter() > 0);
        !self.in_snapshot.all().iter().all(|it| logged.contains(*it))
            || has_unusable && logged.last().is_none()
    }

    pub(crate) fn watchers(&self, path: &str) -> Vec<ClientId> {
        let own = self.watches.iter().filter(|(it, _)| &**it == path);
        own.map(|(_, client)| *client).collect()
    }
}

/// The role of a server, or the reason why it is not running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShownRole {
    /// The server leads an established epoch.
    Leader,
    /// The server follows a leader and serves clients.
    Follower,
    /// The server follows a leader and serves clients, but has no vote.
    Observer,
    /// The server takes part in an election.
    Looking,
    /// The server has won an election, but its epoch is not established yet.
    Elected,
    /// The server knows its leader, but does not serve clients yet.
    Joining,
    /// The server's process has started but is not voting yet.
    Starting,
    /// The server runs a protocol that has no leader.
    Peer,
    /// The server's machine is off.
    NoPower,
    /// The server's process has ended, or has not been started yet.
    Stopped,
    /// The server's process refuses to start, because of the files on its disk or because it is not in its own member list.
    Refuses,
}

impl ShownRole {
    pub(crate) const fn is_starting(self) -> bool {
        matches!(self, Self::Starting)
    }

    /// Whether the process is not running, so that the server has no memory to show.
    pub const fn is_down(self) -> bool {
        matches!(self, Self::NoPower | Self::Stopped | Self::Refuses)
    }
}

/// A write on one server.
#[derive(Clone, Debug)]
pub struct ServerWrite {
    pub id: WriteId,
    /// The zxid of the write on this server.
    pub zxid: Zxid,
    /// The log record of the write, if it is readable.
    pub record: Option<Arc<Record>>,
    /// The state of the write on this server, which decides how it is drawn.
    pub look: RecordLook,
    /// Whether the write is drawn inside the disk, instead of in the memory above the disk.
    pub is_durable: bool,
    /// Whether the write waits in a queue and is not in the log yet, because the server is still catching up.
    pub(crate) is_queued: bool,
}

/// How a record is drawn. The first four variants are the normal stages of a write, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RecordLook {
    /// Written or queued, but not fsynced.
    Volatile,
    /// Fsynced, but this server does not know that it is committed.
    Durable,
    /// This server knows that it is committed.
    Committed,
    /// Applied to the tree.
    Applied,
    /// The write is no longer in the log, but a snapshot contains it.
    InSnapshot,
    /// Intact, but after a damaged record, so recovery never reads it.
    Unreachable,
    /// In this server's tree, although the ensemble's history does not contain it.
    Stray,
    /// In this server's log, but never applied to its tree.
    Skipped,
    /// Overwritten by a concurrent write.
    Displaced,
    /// The log record is only partly written.
    Torn,
    /// The log record fails its checksum.
    Corrupt,
    /// The server lost the write without truncating it, for example in a power loss.
    Lost,
    /// The server truncated the write from its log, or its recovery dropped the torn record.
    Dropped,
    /// A restore discarded the write on purpose.
    Undone,
}

impl RecordLook {
    pub(crate) fn of(place: &WriteOnServer) -> Option<Self> {
        Some(match (place.record, place.state) {
            (InLog::Damaged(RecordDamage::Torn), _) => Self::Torn,
            (InLog::Damaged(RecordDamage::Corrupt), _) => Self::Corrupt,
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

    /// Whether the write is no longer on this server.
    pub(crate) const fn is_gone(self) -> bool {
        matches!(self, Self::Lost | Self::Dropped | Self::Undone)
    }
}

/// The vote of a server in an election.
#[derive(Clone, Debug)]
pub(crate) struct VoteState {
    pub(crate) vote: Vote,
    pub(crate) round: u64,
    /// The voters known to vote the same, including this server.
    pub(crate) agreeing: Vec<ServerId>,
    /// Whether the `agreeing` voters are a quorum, so that the server only waits briefly for a better vote before it decides.
    pub(crate) waits: bool,
}

/// The servers that have responded to a leader, for each stage of the protocol that needs a quorum.
#[derive(Clone, Debug)]
pub(crate) struct Quorums {
    pub(crate) reported: Vec<ServerId>,
    /// The epoch that the leader has proposed, and the voters that have accepted it.
    pub(crate) promised: Option<(Epoch, Vec<ServerId>)>,
    /// The servers that are synchronized with the leader's log, or `None` until a quorum has accepted the new epoch.
    /// Non-voters are included, because the new epoch may activate a member list in which the servers that formed the quorum
    /// are no longer voters.
    pub(crate) synced: Option<Vec<ServerId>>,
    /// The oldest uncommitted proposals, each with the voters that have acknowledged it.
    pub(crate) acks: Vec<(Zxid, Vec<ServerId>)>,
}

/// What is wrong with a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiskCondition {
    Full,
    Lying,
    Slow,
    /// The server is down, and its disk has no files at all.
    Empty,
}

#[derive(Clone, Debug)]
pub(crate) struct ClientFacts {
    pub(crate) view: ClientView,
    pub(crate) whole: world::Client,
    /// Whether the client's last request is a write that was confirmed and then lost.
    pub(crate) has_lost: bool,
    /// Whether the client's last request is a write that a restore discarded on purpose.
    pub(crate) is_undone: bool,
    /// Whether the client's last request is a read whose answer lacks a committed write.
    pub(crate) is_stale: bool,
}

impl State {
    pub fn server(&self, id: ServerId) -> Option<&Server> {
        self.servers.iter().map(|it| &**it).find(|it| it.id == id)
    }

    pub(crate) fn is_cut(&self, one: End, other: End) -> bool {
        self.cuts.contains(&(one, other)) || self.cuts.contains(&(other, one))
    }

    pub(crate) fn is_down(&self, end: End) -> bool {
        matches!(end, End::Server(id) if self.server(id).is_some_and(|it| it.role.is_down()))
    }

    /// Whether the server still acts as leader although another server leads a newer epoch, so that it can commit nothing.
    pub(crate) fn is_overtaken(&self, server: &Server) -> bool {
        // A leader can still commit if it has a different member list and a majority of that list follows it.
        let decides_apart = |other: &Server| {
            Self::lead_apart(server, other) && self.followers(server).gauge().is_enough()
        };
        let is_newer = |it: &Arc<Server>| {
            it.role == ShownRole::Leader && it.current > server.current && !decides_apart(it)
        };
        !self.half_decides && server.role == ShownRole::Leader && self.servers.iter().any(is_newer)
    }
}
