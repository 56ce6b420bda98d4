//! The write that a reader follows: from its client to the disks, and what became of it.
//!
//! A lesson names it, and up to two more to stand beside it: the newest write of one client to one node. Elsewhere it
//! is the one under the lens. It is there before it has a number, and after it is lost: a story goes on when a write
//! does not.

use std::sync::Arc;

use serde::Serialize;

use super::caption;
use super::clients::{HISTORY, OutcomeView, data, outcome, place};
use super::own_logs::{self, OwnPlace};
use super::server_row::{Cell, ServerRow};
use zablab_sim::check::Monitor;
use zablab_sim::world::{Client, ClientState, End, Invocation, Payload, RequestOutcome, World};
use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::txn::{Data, TxnBody};
use zablab_store::model::{ErrorCode, Record, ReplyBody, Request, Zx, Zxid};

/// Which write a lesson is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Follow {
    /// The name of its client.
    pub client: String,
    /// The node that it writes to.
    pub path: String,
    /// What it writes there; anything, when nothing is said.
    pub data: Option<String>,
}

/// The write, as it was found at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Followed {
    client: ClientId,
    /// Index in the client's history; none before it was asked for.
    entry: Option<usize>,
    /// Its number, once a leader gave it one.
    pub(super) zxid: Option<Zxid>,
    /// What deleted the node again.
    pub(super) undone: Option<Zxid>,
    /// It opened a session that its client knows of: no request of its history.
    pub(super) opens: bool,
}

/// The write, for a reader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FollowedView {
    /// Whose.
    pub client: ClientId,
    /// Where its client stands, as in [`super::clients::ClientView::server`].
    pub server: Option<ServerId>,
    /// `create /orders/3`; empty before it was asked for.
    pub request: String,
    /// Its number, once a leader gave it one.
    pub zxid: Option<Zx>,
    /// Index of its column.
    pub column: Option<usize>,
    /// It has none, because it is one of the older ones that are not shown one by one.
    pub folded: bool,
    /// When its client asked for it, in microseconds.
    pub asked_us: Option<u64>,
    /// What its client knows.
    pub answer: Answer,
    /// It is on its way to the server that can give it a number.
    pub travels: bool,
    /// It is committed, and whoever leads has it: too many servers do for a leader without it.
    pub is_final: bool,
    /// No server has it, or the newest leader began without it: it will not come back.
    pub is_gone: bool,
    /// Servers that have deleted the node again.
    pub undone: Vec<ServerId>,
    /// Without a leader: what each server has of it. Its number and its column mean nothing there.
    pub own: Vec<OwnPlace>,
}

/// What a client read last of the nodes that a lesson is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReadView {
    /// Which client.
    pub client: ClientId,
    /// `/door`.
    pub path: String,
    /// What it got; nothing, when there is no such node. Of a list, how long it is.
    pub data: Option<String>,
    /// It read the names of the children, after its writes.
    pub is_list: bool,
    /// It has asked for nothing since.
    pub is_newest: bool,
    /// From which server.
    pub server: ServerId,
}

/// What a client knows of its write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Answer {
    /// It has not asked for it.
    NotSent,
    /// Nobody asked: the leader ends a session by itself.
    ByLeader,
    /// It got an answer, or waits for one, or never will get one.
    Asked(OutcomeView),
    /// It never got one, and has read since what it wrote.
    ReadBack,
}

/// Does a transaction delete this node? A session takes its own along.
fn deletes(body: &TxnBody, path: &str) -> bool {
    match body {
        TxnBody::Delete { .. } | TxnBody::DeleteContainer { .. } | TxnBody::CloseSession { .. } => {
            body.paths().contains(&path)
        }
        TxnBody::Multi(parts) => parts.iter().any(|part| deletes(part, path)),
        _ => false,
    }
}

impl Follow {
    /// The write at the moment of `world`; nothing when there is no such client yet.
    pub fn find(&self, world: &World, monitor: &Monitor) -> Option<Followed> {
        let client = world.client_named(&self.client)?;
        let is = |asked: &Arc<Invocation>| asked.request.is_write() && self.is_of(&asked.request);
        let entry = client.history.iter().rposition(is);
        let request = entry.map(|at| (client.history[at].session, client.history[at].cxid));
        let (mut zxid, mut undone) = (None, None);
        // The server may have added a number to the name.
        let mut path = &*self.path;
        for (record, _) in monitor.seen().filter(|(_, seen)| seen.0 < world.steps()) {
            if request == Some(record.txn.header.request()) {
                (zxid, undone) = (Some(record.zxid()), None);
                let mut made = record.txn.body.paths().into_iter();
                path = made.find(|made| self.names(made)).unwrap_or(path);
            } else if deletes(&record.txn.body, path) {
                undone = zxid.and(Some(record.zxid()));
            }
        }
        Some(Followed {
            client: client.id,
            entry,
            zxid,
            undone,
            opens: false,
        })
    }

    /// Is that its znode, also with the number that a sequential one gets?
    fn names(&self, path: &str) -> bool {
        let number = path.strip_prefix(&self.path);
        number.is_some_and(|n| n.is_empty() || n.len() == 10 && n.parse::<u32>().is_ok())
    }

    /// Is it the write that this request asks for?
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

/// The newest read of each client, if it was one of these nodes that it read.
pub fn reads(world: &World, of: &[Follow]) -> Vec<ReadView> {
    let read = |client: &Client| {
        let of_it = |asked: &&Arc<Invocation>| {
            let path = asked.request.path();
            !asked.request.is_write() && of.iter().any(|write| path == Some(&write.path))
        };
        // The list that it stands in tells of a write as long as nothing else was asked for.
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
                Some(String::from_utf8_lossy(data).into_owned())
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
    /// The same, with what became of its node since.
    pub fn of(record: &Record, world: &World, monitor: &Monitor) -> Option<Self> {
        let found = Self::by_record(world, record)?;
        let client = &world.clients()[usize::from(found.client.0)];
        let Some(entry) = found.entry else {
            return Some(found);
        };
        let request = &client.history[entry].request;
        let follow = Follow {
            client: client.name.clone(),
            path: request.path()?.to_owned(),
            data: written(request).map(|data| String::from_utf8_lossy(data).into()),
        };
        let same = follow
            .find(world, monitor)
            .filter(|same| same.zxid == found.zxid);
        Some(same.unwrap_or(found))
    }

    /// The write that a transaction carries out; nothing when its client asked for it long ago, or never.
    pub fn by_record(world: &World, record: &Record) -> Option<Self> {
        let (zxid, header) = (record.zxid(), &record.txn.header);
        let (session, cxid) = (header.session, header.cxid);
        let found = |client: &Client, entry: Option<usize>| Self {
            client: client.id,
            entry,
            zxid: Some(zxid),
            undone: None,
            opens: matches!(record.txn.body, TxnBody::CreateSession { .. }),
        };
        let asked = world.clients().iter().find_map(|client| {
            let all = client.history.iter().enumerate().rev().take(HISTORY);
            let mut theirs = all.filter(|(_, i)| (i.session, i.cxid) == (session, cxid));
            Some(found(client, Some(theirs.next()?.0)))
        });
        let whose = || {
            let mut clients = world.clients().iter();
            let client = clients.find(|client| client.session == session)?;
            Some(found(client, None))
        };
        match record.txn.body {
            TxnBody::CloseSession { .. } | TxnBody::CreateSession { .. } => asked.or_else(whose),
            _ => asked,
        }
    }

    /// Nobody asked for it: so it is only with the end of a session.
    pub(super) const fn is_by_leader(&self) -> bool {
        self.entry.is_none() && self.zxid.is_some() && !self.opens
    }

    /// For a reader. `column` is its place among the columns; the rest is what the ensemble makes of it.
    pub(super) fn view(
        self,
        world: &World,
        (column, folded): (Option<usize>, bool),
        rows: &[ServerRow],
        committed: bool,
        overruled: bool,
        undone: Vec<ServerId>,
    ) -> FollowedView {
        let voters = &world.config().ensemble;
        let holds = |row: &&ServerRow| cell(row, column, folded).state.is_held();
        let holders = || rows.iter().filter(holds).map(|row| row.id);
        let held = holders().next().is_some();
        let few = !voters.is_quorum(holders());
        let client = &world.clients()[usize::from(self.client.0)];
        let asked = self.entry.map(|at| &client.history[at]);
        let travels = self.zxid.is_none() && asked.is_some() && travels(world, client);
        // Without a server its client keeps it, and sends it later.
        let waits = |asked: &Invocation| {
            client.state == ClientState::Connecting
                && matches!(asked.outcome, RequestOutcome::Pending)
        };
        let sent = asked.is_some_and(|asked| {
            !waits(asked) && !matches!(outcome(&asked.outcome), OutcomeView::NeverSent)
        });
        let own = asked.map_or_else(Vec::new, |asked| own_logs::places(world, asked));
        let stands = own.iter().any(OwnPlace::stands);
        let held = held && own.is_empty() || stands;
        FollowedView {
            client: self.client,
            server: place(client),
            request: match asked {
                Some(asked) => caption::request(&asked.request),
                None if self.opens => "createSession".to_owned(),
                None if self.is_by_leader() => "closeSession".to_owned(),
                None => String::new(),
            },
            zxid: self.zxid.map(Into::into),
            column,
            folded,
            asked_us: asked.map(|asked| asked.invoked.0),
            answer: match self.is_by_leader() {
                true => Answer::ByLeader,
                false if self.opens => {
                    Answer::Asked(OutcomeView::Confirmed(self.zxid.map(Into::into)))
                }
                false => answer(client, self.entry),
            },
            travels,
            is_final: committed && !overruled && !few && own.is_empty() || stands,
            is_gone: sent && (overruled || !held && !travels),
            undone,
            own,
        }
    }
}

impl FollowedView {
    /// What a server has of it.
    pub fn cell(&self, row: &ServerRow) -> Cell {
        let own = self.own.iter().find(|own| own.server == row.id);
        own.map_or_else(|| cell(row, self.column, self.folded), |own| own.cell)
    }

    /// Its number on a server.
    pub fn number(&self, server: ServerId) -> Option<Zx> {
        let own = self.own.iter().find(|own| own.server == server);
        own.map_or(self.zxid, |own| own.zxid)
    }

    /// Does a server show other data, by a write that knew nothing of this one?
    pub fn is_displaced(&self, server: ServerId) -> bool {
        self.own
            .iter()
            .any(|own| own.server == server && own.displaced)
    }
}

/// Is a request of that client on its way to its server, or on to the leader? A cut link only delays it.
fn travels(world: &World, client: &Client) -> bool {
    let mut all = world.in_flight().chain(world.held_back());
    all.any(|message| match &message.payload {
        Payload::ToServer(_) => message.from == End::Client(client.id),
        Payload::Peer(packet) => {
            matches!(
                packet,
                zablab_sim::protocol::zab::packet::Packet::Request { .. }
            )
        }
        Payload::ToClient(_) => false,
    })
}

fn answer(client: &Client, entry: Option<usize>) -> Answer {
    let Some(at) = entry else {
        return Answer::NotSent;
    };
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
        OutcomeView::Unknown if client.history.iter().skip(at + 1).any(read) => Answer::ReadBack,
        known => Answer::Asked(known),
    }
}

/// What a server has of the write in a column, or of the older ones.
fn cell(row: &ServerRow, column: Option<usize>, folded: bool) -> Cell {
    match column {
        Some(at) => row.cells.get(at).copied().unwrap_or_default(),
        None if folded => row.fold,
        None => Cell::default(),
    }
}
