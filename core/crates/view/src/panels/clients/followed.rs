//! Tracks one write, the *followed* write, from its client to the disks, so that the page can show its progress.
//!
//! A lesson names a client and a znode, and so selects that client's newest write to that znode. It can select up to two more
//! writes for comparison. Outside lessons, the followed write is the highlighted one. A write can be followed even before it has
//! a zxid and after it is lost.

use std::sync::Arc;

use serde::Serialize;

use crate::facts::servers::log_index::LogIndex;
use crate::facts::servers::server_row::CellState;
use crate::facts::writes::{Fate, Told, WriteId, WriteOnServer, WriteState, Writes};
use crate::panels::clients::{OutcomeView, data, outcome, place};
use crate::words::caption;
use crate::words::value;
use zablab_sim::world::{Client, Invocation, RequestOutcome, World};
use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::txn::{Data, TxnBody};
use zablab_store::model::{ErrorCode, ReplyBody, Request, Zx, Zxid};

/// Identifies the write that a lesson is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Follow {
    /// The name of the client that sends the write.
    pub client: String,
    /// The path of the znode that is written.
    pub path: String,
    /// The data that is written, or `None` to match any data.
    pub data: Option<String>,
}

/// The actual write that matches a [`Follow`] at one point in the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Followed {
    client: ClientId,
    /// The id of the write. Until the client has requested the write, this is the id of the client's next request.
    pub(crate) id: WriteId,
    /// The later write that deleted the znode, if any.
    undone: Option<WriteId>,
}

/// The followed write, as the page shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FollowedView {
    pub client: ClientId,
    /// The server next to which the write's client is drawn, as in [`crate::panels::clients::ClientView::server`].
    pub server: Option<ServerId>,
    /// The request, like `create /orders/3`. Empty until the client has sent it.
    pub request: String,
    /// The write's zxid, once a leader has assigned one.
    pub zxid: Option<Zx>,
    /// The index of the write's column in the UI's table of logs, which has a row per server and a column per transaction.
    /// `None` if the write has no column of its own.
    pub column: Option<usize>,
    /// Whether the write is so old that the UI's table of logs has collapsed its column.
    pub folded: bool,
    /// When the client requested the write, in microseconds.
    pub asked_us: Option<u64>,
    /// What the client knows about the outcome.
    pub answer: ClientOutcome,
    /// What has become of the write, such as committed or lost. `travels`, `is_final` and `is_gone` are derived from this.
    pub fate: Fate,
    /// Whether the request is on its way to the server that assigns its zxid.
    pub travels: bool,
    /// Whether the write is committed, and so many servers have it that every future leader will have it too.
    pub is_final: bool,
    /// Whether the write was sent but will not take effect, or is lost. A server may still have a copy.
    pub is_gone: bool,
    /// The servers on which a later write has deleted the znode.
    pub undone: Vec<ServerId>,
    /// The state of the write on each machine, in id order, including spare machines that have not been added yet.
    pub places: Vec<WriteOnServer>,
    /// The voters on whose disks the write would survive a power loss.
    pub durable_on: Vec<ServerId>,
    /// The voters of the member list in which the write needs a quorum.
    pub voters: Vec<ServerId>,
    /// During a reconfiguration, the voters of the proposed member list, if the write needs a majority of them too.
    pub next_voters: Option<Vec<ServerId>>,
    /// The server that answered OK.
    pub told_by: Option<ServerId>,
    /// The names of the backups that contain the write.
    pub backups: Vec<String>,
}

/// A client's last read of a znode that the lesson is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReadView {
    pub client: ClientId,
    pub path: String,
    /// The data that the client read, or `None` if the znode does not exist. If `is_list` is true, the number of children
    /// instead.
    pub data: Option<String>,
    /// Whether the client listed the children of the znode's parent instead of reading the znode.
    pub is_list: bool,
    /// Whether this read is still the client's newest request.
    pub is_newest: bool,
    pub server: ServerId,
}

/// What a client knows of its write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ClientOutcome {
    /// The client has not sent the request yet.
    NotSent,
    /// No client requested it: the leader closes an expired session by itself.
    ByLeader,
    /// The client has sent the request, with this outcome so far.
    Asked(OutcomeView),
    /// The client never got a reply, but has since read the data that it wrote.
    ReadBack,
}

/// Whether a transaction deletes this znode. Closing a session deletes its ephemerals.
fn deletes(body: &TxnBody, path: &str) -> bool {
    match body {
        TxnBody::Delete { .. } | TxnBody::DeleteContainer { .. } | TxnBody::CloseSession { .. } => {
            body.paths().contains(&path)
        }
        TxnBody::Multi(parts) => parts.iter().any(|part| deletes(part, path)),
        _ => false,
    }
}

/// The last write after `id` that deletes the znode at `path`.
fn undone(writes: &Writes<'_>, id: WriteId, path: &str) -> Option<WriteId> {
    let zxid = writes.record(id)?.zxid();
    let later = writes.transactions().filter(|it| it.zxid() > zxid);
    let last = later.filter(|it| deletes(&it.txn.body, path)).last()?;
    Some(writes.id_of(last))
}

impl Follow {
    /// Finds the write at this moment, or returns `None` if the client does not exist yet.
    pub fn find(&self, writes: &Writes<'_>) -> Option<Followed> {
        let client = writes.world().client_named(&self.client)?;
        let is = |asked: &Arc<Invocation>| asked.request.is_write() && self.is_of(&asked.request);
        let entry = client.history.iter().rposition(is);
        let entry = u32::try_from(entry.unwrap_or(client.history.len())).ok()?;
        let id = WriteId::request(client.id, entry);
        // For a sequential znode, the server has appended a number to the name.
        let made = writes.record(id).map(|record| record.txn.body.paths());
        let made = made.into_iter().flatten().find(|made| self.names(made));
        Some(Followed {
            client: client.id,
            id,
            undone: undone(writes, id, made.unwrap_or(&self.path)),
        })
    }

    /// Whether `path` is the znode of this write, with or without the suffix of a sequential znode.
    fn names(&self, path: &str) -> bool {
        let number = path.strip_prefix(&self.path);
        number.is_some_and(|n| n.is_empty() || n.len() == 10 && n.parse::<u32>().is_ok())
    }

    /// Whether `request` has this write's path and, if specified, its data. A delete never matches, but a read can, so the
    /// caller must check that the request is a write.
    pub fn is_of(&self, request: &Request) -> bool {
        let data = || written(request).map(|data| String::from_utf8_lossy(data));
        !matches!(request, Request::Delete { .. })
            && request.path() == Some(&self.path)
            && (self.data.is_none() || self.data.as_deref() == data().as_deref())
    }
}

fn written(request: &Request) -> Option<&Data> {
    match request {
        Request::Create { data, .. } | Request::SetData { data, .. } => data.as_ref(),
        _ => None,
    }
}

/// For each client, the result of its newest read of any znode that the writes in `of` name. A client is left out if that
/// read has no reply, or a reply with neither data nor children. A reply that the znode does not exist is included.
pub fn reads(world: &World, of: &[Follow]) -> Vec<ReadView> {
    let read = |client: &Client| {
        let of_it = |asked: &&Arc<Invocation>| {
            let path = asked.request.path();
            !asked.request.is_write() && of.iter().any(|write| path == Some(&write.path))
        };
        // A `getChildren` of the parent also counts as a read of the znode, but only while it is the client's newest request.
        let lists = |asked: &&Arc<Invocation>| {
            let path = asked.request.path();
            let parent =
                |write: &Follow| write.path.rsplit_once('/').map(|(parent, _)| parent) == path;
            matches!(*asked.request, Request::GetChildren { .. }) && of.iter().any(parent)
        };
        let listed = client.history.last().filter(lists);
        let asked = listed.or_else(|| client.history.iter().rfind(of_it))?;
        let RequestOutcome::Told { reply, server, .. } = &asked.outcome else {
            return None;
        };
        let data = match &reply.body {
            _ if reply.error == ErrorCode::NoNode => None,
            ReplyBody::Data { data, .. } => {
                let data = data.as_deref().unwrap_or_default();
                Some(value::label(data))
            }
            ReplyBody::Children { names, .. } => Some(names.len().to_string()),
            _ => return None,
        };
        Some(ReadView {
            client: client.id,
            path: asked.request.path()?.to_owned(),
            data,
            is_newest: client
                .history
                .last()
                .is_some_and(|it| Arc::ptr_eq(it, asked)),
            is_list: listed.is_some(),
            server: *server,
        })
    };
    world.clients().iter().filter_map(read).collect()
}

impl Followed {
    /// Follows the write with this zxid, and also looks up the later write, if any, that deleted its znode. Returns `None`
    /// if there is no such write, or if it belongs to no client.
    pub fn named_by(zxid: Zxid, writes: &Writes<'_>) -> Option<Self> {
        let found = Self::of(writes.named_by(zxid), writes)?;
        let body = &writes.record(found.id)?.txn.body;
        let path = body.path().filter(|path| !deletes(body, path));
        Some(Self {
            undone: path.and_then(|path| undone(writes, found.id, path)),
            ..found
        })
    }

    /// Follows a write if it belongs to a client: one of its requests, or the opening or closing of
    /// its session.
    pub(crate) fn of(id: WriteId, writes: &Writes<'_>) -> Option<Self> {
        let client = match id {
            WriteId::Request { client, .. } => client,
            WriteId::Other(_) | WriteId::Unread(_) => {
                let txn = &writes
                    .record(id)
                    .filter(|it| it.txn.body.is_of_session())?
                    .txn;
                let mut clients = writes.world().clients().iter();
                clients.find(|it| it.session == txn.header.session)?.id
            }
        };
        Some(Self {
            client,
            id,
            undone: None,
        })
    }

    /// Builds the view of this write. `columns` are the zxids that have a column in the UI's table of logs.
    pub(crate) fn view(
        self,
        writes: &Writes<'_>,
        columns: &[Zxid],
        logs: &mut LogIndex,
    ) -> FollowedView {
        let world = writes.world();
        let write = writes.state(self.id, logs);
        let client = &world.clients()[usize::from(self.client.0)];
        let asked = writes.invocation(self.id);
        let zxid = write.zxid.map(Into::into);
        let (request, answer) = match (self.id, asked, write.told) {
            (WriteId::Request { entry, .. }, Some(asked), _) => (
                caption::request(&asked.request),
                answer(client, entry as usize),
            ),
            (WriteId::Request { .. }, None, _) => (String::new(), ClientOutcome::NotSent),
            (.., Told::Session) => (
                "createSession".to_owned(),
                ClientOutcome::Asked(OutcomeView::Confirmed(zxid)),
            ),
            _ => ("closeSession".to_owned(), ClientOutcome::ByLeader),
        };
        let undone = self.undone.map(|id| writes.state(id, logs).places);
        let has_deleted = |it: &WriteOnServer| match world.host(it.server).is_up() {
            true => it.state == CellState::Applied,
            false => it.durable,
        };
        let undone = undone.into_iter().flatten().filter(has_deleted);
        let is_older = |zxid: Zxid| columns.first().is_some_and(|first| zxid < *first);
        let backups = world.vault().iter();
        let backups = backups.filter(|(_, backup)| writes.is_in_backup(self.id, backup));
        FollowedView {
            client: self.client,
            server: place(client),
            request,
            zxid,
            column: write
                .zxid
                .and_then(|zxid| columns.binary_search(&zxid).ok()),
            folded: write.zxid.is_some_and(is_older) && write.fate.gone().is_none(),
            asked_us: asked.map(|asked| asked.invoked.0),
            answer,
            fate: write.fate,
            travels: write.fate == Fate::OnItsWay,
            is_final: is_final(world, &write),
            is_gone: write.fate == Fate::NeverProposed || write.fate.gone().is_some(),
            undone: undone.map(|place| place.server).collect(),
            told_by: match write.told {
                Told::Ok(server) => Some(server),
                _ => None,
            },
            backups: backups.map(|(name, _)| name.to_string()).collect(),
            voters: write.lists.active.ensemble.voters.clone(),
            next_voters: write.lists.change().map(|it| it.ensemble.voters.clone()),
            places: write.places,
            durable_on: write.durable_on,
        }
    }
}

fn is_final(world: &World, write: &WriteState) -> bool {
    let config = world.config();
    let holders = write.places.iter().filter(|it| it.is_held());
    match write.fate {
        Fate::Kept => true,
        Fate::AtRisk => {
            let mut lists = [&write.lists.active.ensemble, world.ensemble()].into_iter();
            let holders = holders.map(|it| it.server);
            !config.protocol.has_leader() || lists.all(|list| list.is_quorum(holders.clone()))
        }
        Fate::NotSent
        | Fate::OnItsWay
        | Fate::NeverProposed
        | Fate::Open
        | Fate::Lost(_)
        | Fate::Dropped(_) => false,
    }
}

fn answer(client: &Client, at: usize) -> ClientOutcome {
    let asked = &client.history[at];
    let known = outcome(&asked.outcome);
    let read = |later: &Arc<Invocation>| {
        let got = data(&later.outcome).and_then(|(data, _)| data);
        later.request.path() == asked.request.path()
            && !later.request.is_write()
            && got == written(&asked.request).map(|data| &**data)
            && matches!(outcome(&later.outcome), OutcomeView::Confirmed(_))
    };
    match known {
        OutcomeView::Unknown if client.history.iter().skip(at + 1).any(read) => {
            ClientOutcome::ReadBack
        }
        known => ClientOutcome::Asked(known),
    }
}
