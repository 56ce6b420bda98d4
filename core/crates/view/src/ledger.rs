//! The confirmed-write ledger: what clients were told of their writes, and where each write is now.
//!
//! ```text
//!   histories of the clients ──► who was told what, by whom, when; who never will be
//!   disks and processes      ──► which servers hold it, durably or not, and which have applied it: the cells of the bench
//!   the checks               ──► is it committed, and did a later leader go on without it?
//! ```
//! A promise is kept as long as a majority of disks would bring the write back. It is broken when no
//! disk holds it and no server shows it, or when the newest established leader began without it: then no server that follows
//! this leader will ever have it.
//!
//! A write of *unknown* outcome is listed too. It is found again by its session and request number in
//! what leaders have proposed. It may have happened, may still happen, or may be gone.
//!
//! Heavy for a long run, so it is no part of the frame: a panel pulls it while it is open. At most
//! [`ROWS`] rows are made, newest first; all are counted.
//!
//! In ZooKeeper: nothing. Its client sees the reply, or `CONNECTIONLOSS`, and no more.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Serialize;

use super::caption;
use super::frame::{Cell, CellState, OwnPlace, Slot, Zx};
use super::log_index::LogIndex;
use super::past_decisions::Recall;
use super::rows::{self, Source};
use super::{own_logs, quorum};
use zablab_sim::check::Monitor;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::world::{Client, Host, Invocation, RequestOutcome, World};
use zablab_store::base::{ClientId, Gather, Instant, Order, ServerId, SessionId};
use zablab_store::model::{Epoch, ErrorCode, Record, Request, Zxid};

/// Rows of a view at most.
pub const ROWS: usize = 200;

/// The ledger at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LedgerView {
    /// Writes that a client was told of, or never will be; newest first.
    pub rows: Vec<LedgerRow>,
    /// Older ones that were left out.
    pub more: u64,
    /// Writes that a client was told succeeded.
    pub confirmed: u64,
    /// Those of them that are lost.
    pub lost: u64,
    /// Those of the lost that a restore gave up, as it had listed before.
    pub given_up: u64,
    /// Writes of unknown outcome.
    pub unknown: u64,
}

/// One write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LedgerRow {
    /// Whose.
    pub client: ClientId,
    /// Index in the client's history.
    pub entry: u32,
    /// The client's name.
    pub name: String,
    /// `create /orders/2`.
    pub request: String,
    /// Its zxid, when it has one.
    pub zxid: Option<Zx>,
    /// The server that told the client; `None` when the connection broke first.
    pub told: Option<ServerId>,
    /// When the client was told, or lost its connection.
    pub at_us: u64,
    /// What became of it.
    pub fate: Fate,
    /// Where it is: one per server, in id order.
    pub slots: Vec<Slot>,
    /// Voters whose disks hold it for good.
    pub durable: u8,
    /// Voters in all.
    pub voters: u8,
    /// Servers that have it in their tree.
    pub applied: Vec<ServerId>,
    /// Their trees have no such znode any more: something deleted it since.
    pub deleted: bool,
}

/// What became of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Fate {
    /// It is committed, and a majority of disks holds it for good.
    Kept,
    /// It is committed, and too few disks hold it for good: a power loss may take it.
    AtRisk,
    /// Not committed; some disk holds it, so a leader may still bring it back.
    Open,
    /// It was committed and is gone.
    Lost(Gone),
    /// It was never committed and is gone. Nobody was told that it happened.
    Dropped(Gone),
    /// No leader has proposed it.
    NeverProposed,
}

/// Why a write is gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Gone {
    /// No disk holds it.
    NoDisk,
    /// A joint restore ended it, and said so before.
    Declared,
    /// Another transaction got its zxid later.
    Replaced,
    /// Without a leader: a write that knew nothing of it stands in its place.
    Displaced,
    /// The newest leader began without it.
    Overruled {
        /// The leader.
        leader: ServerId,
        /// Its epoch.
        epoch: i64,
    },
}

/// What the ledger is made from.
pub struct Books<'a> {
    /// The world at the moment shown.
    pub world: &'a World,
    /// The checks, at that moment or later.
    pub monitor: &'a Monitor,
    /// What was noted before.
    pub recall: Recall<'a>,
    /// Says whether the ensemble has committed a transaction by then.
    pub is_committed: Box<dyn Fn(Zxid) -> bool + 'a>,
}

impl LedgerView {
    /// The ledger of a moment. `logs` only saves work.
    pub fn of(books: &Books<'_>, logs: &mut LogIndex) -> Self {
        let mut writes = writes(books.world);
        writes.order_by_key(|write| std::cmp::Reverse((write.at, write.client.id, write.entry)));
        find_unknown(books, &mut writes);
        let places = Places::of(books, logs);
        let mut view = Self::default();
        for write in &writes {
            let row = places.row(write);
            match row.told {
                Some(_) => view.confirmed += 1,
                None => view.unknown += 1,
            }
            let lost = matches!(row.fate, Fate::Lost(_));
            view.lost += u64::from(lost && row.told.is_some());
            let given_up = row.fate == Fate::Lost(Gone::Declared) && row.told.is_some();
            view.given_up += u64::from(given_up);
            if view.rows.len() < ROWS {
                view.rows.push(row);
            } else {
                view.more += 1;
            }
        }
        view
    }

    /// The writes that a client was told of and that are lost, in order: all of them, without a row for
    /// each.
    pub fn lost(books: &Books<'_>, logs: &mut LogIndex) -> Vec<Zxid> {
        let places = Places::of(books, logs);
        let writes = writes(books.world).into_iter();
        let promised = writes.filter(|write| write.told.is_some());
        let gone = promised.filter(|write| places.gone(write).is_some());
        let zxids: BTreeSet<Zxid> = gone.filter_map(|write| write.zxid).gather();
        zxids.into_iter().collect()
    }
}

/// A write that a client was told of, or never will be.
struct Write<'a> {
    client: &'a Client,
    entry: u32,
    asked: &'a Invocation,
    at: Instant,
    told: Option<ServerId>,
    zxid: Option<Zxid>,
}

fn writes(world: &World) -> Vec<Write<'_>> {
    let mut found = Vec::new();
    for client in world.clients() {
        for (entry, asked) in client.history.iter().enumerate() {
            let (at, told, zxid) = match &asked.outcome {
                RequestOutcome::Told {
                    reply,
                    txn: Some(zxid),
                    at,
                    server,
                } if reply.outcome() == ErrorCode::Ok => (*at, Some(*server), Some(*zxid)),
                RequestOutcome::Unknown { at } => (*at, None, None),
                _ => continue,
            };
            // The end of a session is nothing to lose.
            if asked.request.is_write() && !matches!(*asked.request, Request::CloseSession) {
                found.push(Write {
                    client,
                    entry: u32::try_from(entry).unwrap_or(u32::MAX),
                    asked,
                    at,
                    told,
                    zxid,
                });
            }
        }
    }
    found
}

/// Looks for the transactions of writes whose clients know nothing.
fn find_unknown(books: &Books<'_>, writes: &mut [Write<'_>]) {
    let mut open: BTreeMap<(SessionId, i32), &mut Write<'_>> = writes
        .iter_mut()
        .filter(|write| write.told.is_none())
        .map(|write| ((write.asked.session, write.asked.cxid), write))
        .gather();
    if open.is_empty() {
        return;
    }
    for (record, seen) in books.monitor.seen() {
        let header = &record.txn.header;
        if seen.0 < books.world.steps()
            && let Some(write) = open.get_mut(&header.request())
        {
            write.zxid = Some(record.zxid());
        }
    }
}

/// Two writes can have one number: the newest of them that a quorum has carried out. Without a leader a number says
/// nothing anyway.
fn winner<'a>(world: &World, monitor: &'a Monitor, zxid: Zxid) -> Option<&'a Arc<Record>> {
    let claimants = || monitor.claimants(zxid, world.steps());
    claimants()
        .nth(1)
        .filter(|_| world.config().protocol.has_leader())?;
    claimants().find(|record| {
        let hosts = world.hosts().iter().filter(|host| has(host, zxid, record));
        world.config().ensemble.is_quorum(hosts.map(|host| host.id))
    })
}

/// The write that the column of a number is about: the first that got it, until every server has another.
pub fn in_column(world: &World, monitor: &Monitor, zxid: Zxid) -> Option<Arc<Record>> {
    let everywhere = |it: &&Arc<Record>| world.hosts().iter().all(|host| has(host, zxid, it));
    let first = monitor
        .transaction(zxid)
        .filter(|it| it.seen.0 < world.steps())?;
    Some(Arc::clone(
        winner(world, monitor, zxid)
            .filter(everywhere)
            .unwrap_or(first.record),
    ))
}

/// Has the write of that column won its number? Nothing where no two writes have it, or neither has.
pub fn has_won(world: &World, monitor: &Monitor, zxid: Zxid) -> Option<bool> {
    Some(*winner(world, monitor, zxid)? == in_column(world, monitor, zxid)?)
}

/// Who leads now, if it began without that transaction. Where two leaders commit at a time, each keeps its own.
pub fn overruled(world: &World, monitor: &Monitor, zxid: Zxid) -> Option<(Epoch, ServerId)> {
    let keeps = |host: &Host| {
        let status = host.process.as_ref().map(Peer::status);
        status.is_some_and(|it| {
            (it.role, it.phase, it.current) == (Role::Leading, Phase::Broadcast, zxid.epoch())
                && it.applied >= zxid
                && quorum::is_followed(world, host.id)
        })
    };
    let newest = monitor.overruled(zxid, world.steps());
    newest.filter(|_| !world.hosts().iter().any(keeps))
}

/// Is a write in the data of a running server, and not another with its number?
fn has(host: &Host, zxid: Zxid, record: &Record) -> bool {
    let peer = host.process.as_ref();
    peer.is_some_and(|peer| rows::shows(peer, zxid, record) == Some(true))
}

/// Whose a zxid is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Claim {
    Its,
    /// Its again: every server has loaded a backup with it.
    Restored,
    /// Its and another's: two leaders gave the number at a time, and each write is on some server.
    Shared,
    Anothers,
}

/// Where transactions are.
struct Places<'a> {
    books: &'a Books<'a>,
    /// One per server, in id order.
    servers: Vec<Source<'a>>,
}

impl<'a> Places<'a> {
    fn of(books: &'a Books<'a>, logs: &mut LogIndex) -> Self {
        let servers = books.world.hosts().iter().map(|host| {
            let tail = logs.tail(host.id, &host.disk, usize::MAX, Zxid(i64::MAX));
            Source::of(host, tail, books.recall, books.monitor)
        });
        let servers = servers.collect();
        Self { books, servers }
    }

    fn row(&self, write: &Write<'_>) -> LedgerRow {
        let world = self.books.world;
        let ensemble = &world.config().ensemble;
        let promised = write.told.is_some();
        let claim = write.zxid.map(|zxid| (zxid, self.claim(write, zxid)));
        // Of two writes with one number, the ensemble has committed one.
        let is_committed =
            |(zxid, claim)| claim != Claim::Shared && (self.books.is_committed)(zxid);
        let committed = write.zxid.is_some() && promised || claim.is_some_and(is_committed);
        let own = claim.filter(|(_, claim)| *claim != Claim::Anothers);
        let by_server = || self.slots(write, own.map(|(zxid, _)| zxid), committed);
        let gone = self.gone(write);
        let places = own_logs::places(world, write.asked);
        let slots: Vec<Slot> = self.own_slots(&places).unwrap_or_else(by_server);
        let voter = |slot: &&Slot| slot.durable && ensemble.is_voter(slot.server);
        let durable = slots.iter().filter(voter).map(|slot| slot.server);
        let durable: Vec<ServerId> = durable.collect();
        let on_quorum = ensemble.is_quorum(durable.iter().copied());
        // A server that has replayed its log has it in its data before it hears that it is committed.
        let record = write.zxid.and_then(|zxid| self.record(write, zxid));
        let replayed = |slot: &Slot| {
            let own = record.as_ref().filter(|_| slot.state.is_held());
            let host = world.host(slot.server);
            own.is_some_and(|it| committed && has(host, it.zxid(), it) || rows::serves(host, it))
        };
        let displaced = |id| places.iter().any(|own| own.server == id && own.displaced);
        let applied = slots
            .iter()
            .filter(|s| s.state == CellState::Applied && !displaced(s.server) || replayed(s));
        let applied: Vec<ServerId> = applied.map(|slot| slot.server).collect();
        LedgerRow {
            deleted: write
                .zxid
                .is_some_and(|zxid| self.is_deleted(zxid, &applied)),
            client: write.client.id,
            entry: write.entry,
            name: write.client.name.clone(),
            request: caption::answered(write.asked),
            zxid: write.zxid.map(Into::into),
            told: write.told,
            at_us: write.at.0,
            fate: fate(write, gone, committed, on_quorum),
            applied,
            durable: u8::try_from(durable.len()).unwrap_or(u8::MAX),
            voters: u8::try_from(ensemble.voters.len()).unwrap_or(u8::MAX),
            slots,
        }
    }

    /// Did something delete the znode that it wrote to, on all servers that have applied it?
    fn is_deleted(&self, zxid: Zxid, applied: &[ServerId]) -> bool {
        let known = self.books.monitor.transaction(zxid);
        let body = known.map(|known| &known.record.txn.body);
        let Some(path) = body
            .filter(|it| it.data().is_some())
            .and_then(|it| it.path())
        else {
            return false;
        };
        let mut hosts = self.books.world.hosts().iter();
        let has_none = |host: &Host| {
            let peer = host.process.as_ref().filter(|_| applied.contains(&host.id));
            let node = peer.and_then(|peer| peer.db().tree.node(path));
            // Somebody may have created it again since.
            node.is_none_or(|node| node.stat.czxid > zxid)
        };
        !applied.is_empty() && hosts.all(has_none)
    }

    /// Without a leader, a number says nothing: each server is asked for the write itself.
    fn own_slots(&self, places: &[OwnPlace]) -> Option<Vec<Slot>> {
        let gone = own_logs::is_gone(places);
        let slots = places
            .iter()
            .zip(self.books.world.hosts())
            .map(|(own, host)| {
                let cell = if gone { Cell::default() } else { own.cell };
                Slot::new(host.id, cell, host.process.is_none())
            });
        (!places.is_empty()).then(|| slots.collect())
    }

    /// Whose the zxid of a write is now. A disk that was emptied begins anew, and numbers are given twice.
    fn claim(&self, write: &Write<'_>, zxid: Zxid) -> Claim {
        let Books { world, monitor, .. } = self.books;
        let request = (write.asked.session, write.asked.cxid);
        let claimants: Vec<_> = monitor.claimants(zxid, world.steps()).collect();
        let (newest, older) = match claimants.as_slice() {
            [newest, older @ ..] if !older.is_empty() => (newest, older),
            _ => return Claim::Its,
        };
        let is_back = |record: &&&Arc<Record>| {
            let mut up = world.hosts().iter().filter_map(|it| it.process.as_ref());
            let shows = |peer| rows::shows(peer, zxid, record) == Some(true);
            up.next().is_some_and(shows) && up.all(shows)
        };
        let back = older.iter().find(is_back);
        let shown = |record: &&Arc<Record>| {
            let mut servers = self.servers.iter();
            servers.any(|it| has(it.host, zxid, record) || it.logs_own(record) == Some(true))
        };
        let shown: Vec<_> = claimants.iter().copied().filter(shown).collect();
        let is_own = |record: &&Arc<Record>| record.txn.header.request() == request;
        if back.is_none() && shown.len() > 1 && shown.iter().any(is_own) {
            return Claim::Shared;
        }
        match back {
            // It was written on top of the backup.
            _ if is_own(newest) && is_back(&newest) => Claim::Its,
            Some(back) if is_own(back) => Claim::Restored,
            None if is_own(newest) || shown.iter().any(is_own) => Claim::Its,
            _ => Claim::Anothers,
        }
    }

    fn gone(&self, write: &Write<'_>) -> Option<Gone> {
        let zxid = write.zxid?;
        let places = own_logs::places(self.books.world, write.asked);
        if !places.is_empty() {
            return own_logs::is_gone(&places).then_some(Gone::Displaced);
        }
        match self.claim(write, zxid) {
            Claim::Anothers => return Some(Gone::Replaced),
            Claim::Restored | Claim::Shared => return None,
            Claim::Its => {}
        }
        let Books { world, monitor, .. } = self.books;
        let declared = monitor.is_declared(zxid, world.steps());
        if let Some((epoch, leader)) = overruled(world, monitor, zxid) {
            if declared {
                return Some(Gone::Declared);
            }
            let epoch = epoch.0;
            return Some(Gone::Overruled { leader, epoch });
        }
        let record = self.record(write, zxid);
        let anywhere = self
            .servers
            .iter()
            .any(|it| it.has(zxid, record.as_deref()));
        let why = match declared {
            true => Gone::Declared,
            false => Gone::NoDisk,
        };
        (!anywhere).then_some(why)
    }

    /// What the bench shows of it; nothing when no number is its own.
    fn slots(&self, write: &Write<'_>, zxid: Option<Zxid>, committed: bool) -> Vec<Slot> {
        let Books { world, monitor, .. } = self.books;
        let fate = zxid.map_or_else(Default::default, |zxid| rows::Fate {
            committed,
            won: None,
            overruled: overruled(world, monitor, zxid),
            record: self.record(write, zxid),
        });
        let slots = self.servers.iter().map(|server| {
            let cell = zxid.map(|zxid| server.cell(zxid, &fate));
            let cell = cell.filter(|cell| cell.state != CellState::Truncated);
            let Host { id, process, .. } = server.host;
            Slot::new(*id, cell.unwrap_or_default(), process.is_none())
        });
        slots.collect()
    }

    /// Its own among the transactions with that number.
    fn record(&self, write: &Write<'_>, zxid: Zxid) -> Option<Arc<Record>> {
        let request = (write.asked.session, write.asked.cxid);
        let mut all = self.books.monitor.claimants(zxid, self.books.world.steps());
        all.find(|it| it.txn.header.request() == request).cloned()
    }
}

fn fate(write: &Write<'_>, gone: Option<Gone>, committed: bool, on_quorum: bool) -> Fate {
    match gone {
        _ if write.zxid.is_none() => Fate::NeverProposed,
        Some(gone) if committed => Fate::Lost(gone),
        Some(gone) => Fate::Dropped(gone),
        None if !committed => Fate::Open,
        None if on_quorum => Fate::Kept,
        None => Fate::AtRisk,
    }
}
