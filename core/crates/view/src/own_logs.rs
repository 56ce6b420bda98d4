//! One write where no leader numbers the writes: each server has its own place for it, or none.
//!
//! ```text
//!   S1   … 4 your write                 stands
//!   S2   … 4 your write │ 5 another      the other knew nothing of it: displaced
//!   S3   … 4 another                     not here
//! ```
//! A later write that was taken where this one was known replaces it as in any system. One that was taken elsewhere
//! displaces it, and nobody is told.

use std::sync::Arc;

use serde::Serialize;

use super::server_row::{Cell, CellState, InLog};
use zablab_sim::world::{Host, Invocation, RequestOutcome, World};
use zablab_store::base::{ServerId, SessionId};
use zablab_store::model::{Record, Zx, Zxid};
use zablab_store::storage::scan::{self, LastLog};

/// What a server has of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct OwnPlace {
    /// Which server.
    pub server: ServerId,
    /// Its number there.
    pub zxid: Option<Zx>,
    /// How far it has come there.
    pub cell: Cell,
    /// Other data stands there now, by a write that knew nothing of this one.
    pub displaced: bool,
}

impl OwnPlace {
    /// It is there, and not displaced.
    pub(super) fn stands(&self) -> bool {
        self.cell.state.is_held() && !self.displaced
    }
}

/// A request: the session, and its number there.
type Asked = (SessionId, i32);

/// What each server has of the write that was asked for so; nothing where there is a leader.
pub(super) fn places(world: &World, write: &Invocation) -> Vec<OwnPlace> {
    if world.config().protocol.has_leader() {
        return Vec::new();
    }
    let asked = (write.session, write.cxid);
    let path = write.request.path().unwrap_or_default();
    let teller_of_it = teller(world, asked);
    let place = |host: &Host| {
        let log = log(host);
        let mine = position(&log, asked);
        OwnPlace {
            server: host.id,
            zxid: mine.map(|at| log[at].zxid().into()),
            cell: Cell {
                state: state(host, mine.is_some()),
                durable: mine.is_some(),
                told: mine.is_some() && teller_of_it == Some(host.id),
                record: match mine {
                    Some(_) => InLog::Whole,
                    None => InLog::No,
                },
                ..Cell::default()
            },
            displaced: mine.is_some() && is_displaced(world, host, &log, asked, path),
        }
    };
    world.hosts().iter().map(place).collect()
}

/// Without a leader: no server shows it any more.
pub(super) fn is_gone(places: &[OwnPlace]) -> bool {
    !places.is_empty() && !places.iter().any(OwnPlace::stands)
}

/// The writes from `first` on that are displaced on a server, by its own numbers.
pub(super) fn displaced(world: &World, host: &Host, first: Zxid) -> Vec<Zxid> {
    if world.config().protocol.has_leader() {
        return Vec::new();
    }
    let log = log(host);
    let found = log.iter().filter(|it| {
        let path = it.txn.body.path().filter(|_| it.zxid() >= first);
        path.is_some_and(|path| is_displaced(world, host, &log, it.txn.header.request(), path))
    });
    found.map(|it| it.zxid()).collect()
}

/// What a server has carried out; of a dead one, what its disk holds.
fn log(host: &Host) -> Vec<Arc<Record>> {
    match &host.process {
        Some(peer) => peer.committed_log().cloned().collect(),
        None => scan::records(&host.disk, Zxid::ZERO, LastLog::MayBeTorn)
            .map_while(Result::ok)
            .map(|found| found.record)
            .collect(),
    }
}

fn position(log: &[Arc<Record>], asked: Asked) -> Option<usize> {
    log.iter().rposition(|it| it.txn.header.request() == asked)
}

fn state(host: &Host, found: bool) -> CellState {
    match (found, &host.process) {
        (false, _) => CellState::Missing,
        (true, Some(_)) => CellState::Applied,
        (true, None) => CellState::Durable,
    }
}

/// The server that gave the client its answer.
fn teller(world: &World, asked: Asked) -> Option<ServerId> {
    let all = world
        .clients()
        .iter()
        .flat_map(|client| client.history.iter());
    let mut its = all.filter(|it| (it.session, it.cxid) == asked);
    match its.next()?.outcome {
        RequestOutcome::Told { server, .. } => Some(server),
        _ => None,
    }
}

fn is_displaced(world: &World, host: &Host, log: &[Arc<Record>], asked: Asked, path: &str) -> bool {
    let node = host
        .process
        .as_ref()
        .and_then(|peer| peer.db().tree.node(path));
    let Some(node) = node else {
        return false;
    };
    let newest = log.iter().rfind(|it| it.zxid() == node.stat.mzxid);
    let Some(winner) = newest.map(|it| it.txn.header.request()) else {
        return false;
    };
    let origin = teller(world, winner).and_then(|id| world.hosts().iter().find(|it| it.id == id));
    let knew = origin.is_some_and(|origin| {
        let log = self::log(origin);
        position(&log, asked).is_some_and(|mine| Some(mine) < position(&log, winner))
    });
    winner != asked && !knew
}
