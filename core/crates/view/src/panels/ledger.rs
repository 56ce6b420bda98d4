//! The ledger is the data of the "Writes" panel: what clients were told of their writes, and where each write is now.
//!
//! A write of *unknown* outcome is listed too. It may have happened, may still happen, or may be gone.
//!
//! The ledger is expensive for a long run, so it is computed only while its panel is open. All writes are counted, but only the
//! newest [`ROWS`] get a row.
//!
//! ZooKeeper has no equivalent. Its clients only see a reply or `CONNECTIONLOSS`.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use serde::Serialize;

use crate::facts::servers::log_index::LogIndex;
use crate::facts::writes::{Told, WriteOnServer, WriteState, Writes};
use crate::panels::full_view::frame::{CellState, Slot, Zx};
use crate::words::caption;
use zablab_sim::world::{Client, Invocation, RequestOutcome, World};
use zablab_store::base::{ClientId, Gather, Instant, Order, ServerId};
use zablab_store::model::{ErrorCode, Record, Request, Zxid};

pub use crate::facts::writes::{Fate, Gone};

/// The maximum number of rows in a view.
pub const ROWS: usize = 200;

/// The data of the "Writes" panel at one moment: what clients were told of their writes, and where each write is now.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct LedgerView {
    /// The writes that were confirmed or whose outcome is unknown, newest first.
    pub rows: Vec<LedgerRow>,
    /// The number of older rows that were left out.
    pub more: u64,
    /// The number of writes confirmed to a client.
    pub confirmed: u64,
    /// The number of confirmed writes that a majority of disks holds.
    pub kept: u64,
    /// The number of confirmed writes that are lost.
    pub lost: u64,
    /// The number of lost writes that a restore discarded on purpose, after announcing that it would.
    pub given_up: u64,
    /// The number of writes whose outcome is unknown.
    pub unknown: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct LedgerRow {
    pub client: ClientId,
    /// The index of the request in the client's history.
    pub entry: u32,
    pub name: String,
    /// A short description, like `create /orders/2`.
    pub request: String,
    /// The write's zxid, if it has one.
    pub zxid: Option<Zx>,
    /// The server that confirmed the write, or `None` if the connection broke first.
    pub told: Option<ServerId>,
    /// The time at which the client got the reply or lost its connection, in microseconds.
    pub at_us: u64,
    /// What became of the write.
    pub fate: Fate,
    /// The write's state on each server, in id order.
    pub slots: Vec<Slot>,
    /// The number of voters that hold the write durably.
    pub durable: u8,
    /// The number of voters in the member lists that apply to this write.
    pub voters: u8,
    /// The servers that have the write in their tree.
    pub applied: Vec<ServerId>,
    /// Whether the znode has since been deleted on all servers that applied the write.
    pub deleted: bool,
}

impl LedgerView {
    /// Builds the data of the "Writes" panel. `logs` is only a cache.
    pub fn of(writes: &Writes<'_>, logs: &mut LogIndex) -> Self {
        let mut listed = listed(writes.world());
        listed.order_by_key(|it| Reverse((it.at, it.client.id, it.entry)));
        let mut view = Self::default();
        for it in &listed {
            let write = writes.of_request(it.client.id, it.entry, logs);
            match write.told {
                Told::Ok(_) => {
                    view.confirmed += 1;
                    view.kept += u64::from(write.fate == Fate::Kept);
                }
                _ => view.unknown += 1,
            }
            if write.is_broken_promise() {
                view.lost += 1;
                view.given_up += u64::from(write.fate == Fate::Lost(Gone::Declared));
            }
            if view.rows.len() < ROWS {
                view.rows.push(row(writes.world(), it, &write));
            } else {
                view.more += 1;
            }
        }
        view
    }

    /// The zxids of all confirmed writes that are lost, in ascending order.
    pub fn lost(writes: &Writes<'_>, logs: &mut LogIndex) -> Vec<Zxid> {
        let listed = listed(writes.world()).into_iter();
        let all = listed.map(|it| writes.of_request(it.client.id, it.entry, logs));
        let lost = all.filter(WriteState::is_broken_promise);
        let zxids: BTreeSet<Zxid> = lost.filter_map(|write| write.zxid).gather();
        zxids.into_iter().collect()
    }
}

/// A write that was confirmed or whose outcome is unknown.
struct LedgerWrite<'a> {
    client: &'a Client,
    entry: u32,
    asked: &'a Invocation,
    at: Instant,
}

fn listed(world: &World) -> Vec<LedgerWrite<'_>> {
    let mut found = Vec::new();
    for client in world.clients() {
        for (entry, asked) in (0..).zip(client.history.iter()) {
            let at = match &asked.outcome {
                RequestOutcome::Told {
                    reply,
                    txn: Some(_),
                    at,
                    ..
                } if reply.outcome() == ErrorCode::Ok => *at,
                RequestOutcome::Unknown { at } => *at,
                _ => continue,
            };
            // Closing a session is not listed, because it writes no data that could be lost.
            if asked.request.is_write() && !matches!(*asked.request, Request::CloseSession) {
                found.push(LedgerWrite {
                    client,
                    entry,
                    asked,
                    at,
                });
            }
        }
    }
    found
}

fn row(world: &World, listed: &LedgerWrite<'_>, write: &WriteState) -> LedgerRow {
    // A restarted server has replayed its whole log into its tree, including uncommitted writes. So a write in the tree only
    // counts as applied if it was committed, or if the server is serving clients from that tree.
    let has_applied = |it: &&WriteOnServer| {
        it.in_data && it.state != CellState::Stray && write.fate.was_committed()
            || it.is_served(world)
    };
    let applied = write.places.iter().filter(has_applied);
    let applied: Vec<ServerId> = applied.map(|place| place.server).collect();
    let slot = |place: &WriteOnServer| match place.is_held()
        && write.fate.gone() != Some(Gone::Displaced)
    {
        true => Slot::of(place, world),
        false => Slot::of(&WriteOnServer::missing(place.server), world),
    };
    let shown = write
        .places
        .iter()
        .filter(|it| !world.host(it.server).is_spare);
    let record = write.record.as_ref();
    LedgerRow {
        client: listed.client.id,
        entry: listed.entry,
        name: listed.client.name.clone(),
        request: caption::answered(listed.asked),
        zxid: write.zxid.map(Into::into),
        told: match write.told {
            Told::Ok(server) => Some(server),
            _ => None,
        },
        at_us: listed.at.0,
        fate: write.fate,
        slots: shown.map(slot).collect(),
        durable: u8::try_from(write.durable_on.len()).unwrap_or(u8::MAX),
        voters: u8::try_from(write.lists.voters().count()).unwrap_or(u8::MAX),
        deleted: record.is_some_and(|record| is_deleted(world, record, &applied)),
        applied,
    }
}

/// Whether the znode that the record wrote has been deleted on all servers that applied it.
fn is_deleted(world: &World, record: &Record, applied: &[ServerId]) -> bool {
    let body = &record.txn.body;
    let Some(path) = body.data().and(body.path()) else {
        return false;
    };
    let has_none = |server: &ServerId| {
        let peer = world.host(*server).process.as_ref();
        let node = peer.and_then(|peer| peer.db().tree.node(path));
        // If the znode's `czxid` is later than this write, the znode was deleted and then created again.
        node.is_none_or(|node| node.stat.czxid > record.zxid())
    };
    !applied.is_empty() && applied.iter().all(has_none)
}
