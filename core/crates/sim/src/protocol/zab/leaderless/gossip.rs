//! A leaderless protocol that implements the misconception "the servers gossip until they are equal".
//!
//! A server confirms a write as soon as its own disk has it. Later it sends its new writes to a neighbour, which keeps those that
//! are newer than its own values and passes them on.
//!
//! The last writer wins, by the clock of the server that accepted the write. So of two successful writes to one node
//! only one survives, and the other client is never told. Deleted nodes and closed sessions are kept as tombstones, so
//! that an old message cannot bring them back. A server gossips only its last `commitLogCount` writes, and remembers
//! only those after a restart. ACL changes are not gossiped, because they have no timestamp.

use std::sync::Arc;

use super::super::packet::{Caller, Packet};
use super::super::peer::{Cx, Peer, RoleState};
use crate::protocol::machine::{Effect, Timer};
use zablab_store::base::{Duration, Mix, Ordered, ServerId, SessionId};
use zablab_store::model::request::{CreateMode, CreateOp};
use zablab_store::model::txn::Data;
use zablab_store::model::{Record, Request, Txn, TxnBody, TxnHeader, Zxid};
use zablab_store::tree::AuthId;

/// The shortest and the longest time between two gossip rounds.
const ROUND: [Duration; 2] = [Duration::from_ms(60), Duration::from_ms(140)];

/// The gossip state of a server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct GossipState {
    /// For each deleted path, the time of its last deletion, in milliseconds since 1970 by the clock of the server that
    /// accepted the delete.
    deleted: Ordered<String, i64>,
    /// Sessions that are over.
    closed: Ordered<SessionId, ()>,
    /// True while the timer for the next round is armed.
    planned: bool,
}

impl GossipState {
    pub(super) const fn is_planned(&self) -> bool {
        self.planned
    }
}

impl GossipState {
    /// Records tombstones for a transaction that was applied here.
    pub(super) fn note(&mut self, txn: &Txn) {
        match &txn.body {
            TxnBody::CloseSession { .. } => {
                self.closed.insert(txn.header.session, ());
            }
            body => self.note_deleted(body, txn.header.time_ms),
        }
    }

    fn note_deleted(&mut self, body: &TxnBody, at: i64) {
        match body {
            TxnBody::Delete { path } | TxnBody::DeleteContainer { path }
                if self.deleted.get(path) < Some(&at) =>
            {
                self.deleted.insert(path.clone(), at);
            }
            TxnBody::Multi(parts) => parts.iter().for_each(|part| self.note_deleted(part, at)),
            _ => {}
        }
    }
}

impl Peer {
    /// Schedules gossip about a write that was applied here.
    pub(in super::super) fn spread(&mut self, cx: &mut Cx<'_>, record: &Record) {
        self.leaderless.gossip.note(&record.txn);
        self.await_round(cx);
    }

    /// Schedules a gossip round if some neighbour may be behind.
    pub(super) fn await_round(&mut self, cx: &mut Cx<'_>) {
        if self.leaderless.gossip.planned || self.behind().is_empty() {
            return;
        }
        self.leaderless.gossip.planned = true;
        cx.out.push(Effect::Arm {
            timer: Timer::Turn,
            at_least: ROUND[0],
            at_most: ROUND[1],
        });
    }

    fn behind(&self) -> Vec<ServerId> {
        let newest = self.db.last_zxid;
        let neighbours = self.leaderless.neighbours.iter();
        let behind = neighbours.filter(|(_, told)| **told < newest);
        behind.map(|(id, _)| *id).collect()
    }

    /// Picks one neighbour that may be behind, and sends it the writes from the in-memory log that it has not been sent yet.
    /// The choice looks random, but is the same in each replay.
    pub(super) fn tell_a_neighbour(&mut self, cx: &mut Cx<'_>) {
        self.leaderless.gossip.planned = false;
        let (behind, newest) = (self.behind(), self.db.last_zxid);
        let chance = Mix::new().add(u64::from(self.id.0)).add(newest.0 as u64);
        let at = chance.value() % behind.len().max(1) as u64;
        let Some(neighbour) = behind.get(at as usize).copied() else {
            return;
        };
        let told = self.leaderless.neighbours.insert(neighbour, newest);
        let told = told.unwrap_or(Zxid::ZERO);
        let log = self.committed_log.iter();
        let news: Arc<[Arc<Record>]> = log.filter(|r| r.zxid() > told).cloned().collect();
        if !news.is_empty() {
            cx.out.send(neighbour, Packet::Gossip(news));
        }
        self.await_round(cx);
    }

    /// Handles the records that a neighbour gossiped.
    pub(in super::super) fn hear_news(&mut self, cx: &mut Cx<'_>, news: &[Arc<Record>]) {
        for record in news {
            let TxnHeader {
                session,
                cxid,
                time_ms,
                ..
            } = record.txn.header;
            let caller = Caller {
                session,
                cxid,
                ids: Arc::from([AuthId::superuser()]),
            };
            for request in self.newer(&record.txn.body, &record.txn.header) {
                self.carry_out(cx, time_ms, &caller, &request);
            }
        }
    }

    /// The requests that make a gossiped write take effect here. There are none if this server has the same or a newer
    /// value.
    fn newer(&mut self, body: &TxnBody, header: &TxnHeader) -> Vec<Request> {
        let at = header.time_ms;
        let request = match body {
            TxnBody::CreateSession { timeout_ms } if !self.knows(header.session) => {
                Some(Request::CreateSession {
                    timeout_ms: *timeout_ms,
                })
            }
            TxnBody::CloseSession { .. } if self.is_open(header.session) => {
                Some(Request::CloseSession)
            }
            TxnBody::Create {
                path,
                data,
                acl,
                ephemeral,
                ..
            } => match self.written(path) {
                Some(mine) => is_newer((at, data), &mine).then(|| set(path, data)),
                None if self.leaderless.gossip.deleted.get(path) >= Some(&at) => None,
                None => Some(Request::Create {
                    path: path.clone(),
                    data: data.clone(),
                    acl: acl.clone(),
                    mode: match ephemeral {
                        true => CreateMode::Ephemeral,
                        false => CreateMode::Persistent,
                    },
                    op: CreateOp::Create,
                }),
            },
            TxnBody::SetData { path, data, .. } => {
                let mine = self.written(path);
                let wins = mine.is_some_and(|mine| is_newer((at, data), &mine));
                wins.then(|| set(path, data))
            }
            TxnBody::Delete { path } | TxnBody::DeleteContainer { path } => {
                self.leaderless.gossip.note_deleted(body, at);
                let older = self.written(path).is_some_and(|(mine, _)| mine < at);
                older.then(|| Request::Delete {
                    path: path.clone(),
                    version: -1,
                })
            }
            TxnBody::Multi(parts) => {
                let parts = parts.iter();
                return parts.flat_map(|part| self.newer(part, header)).collect();
            }
            _ => None,
        };
        request.into_iter().collect()
    }

    fn is_open(&self, session: SessionId) -> bool {
        let RoleState::Leading(leading) = &self.part else {
            return false;
        };
        let tracked = leading.sessions.get(&session);
        tracked.is_some_and(|tracked| !tracked.closing)
    }

    /// True if this server knows the session, whether it is open or closed.
    fn knows(&self, session: SessionId) -> bool {
        let closed = self.leaderless.gossip.closed.get(&session).is_some();
        closed
            || matches!(&self.part, RoleState::Leading(leading) if leading.sessions.contains_key(&session))
    }

    /// A node's timestamp and value, including writes that are not committed yet. `None` if the node does not exist or is
    /// about to be deleted.
    fn written(&self, path: &str) -> Option<(i64, Option<Data>)> {
        let RoleState::Leading(leading) = &self.part else {
            return None;
        };
        let on_the_way = leading.outstanding.values().rev();
        let mut mine = on_the_way.filter(|proposal| proposal.record.txn.body.path() == Some(path));
        if let Some(proposal) = mine.next() {
            let txn = &proposal.record.txn;
            return match &txn.body {
                TxnBody::Create { data, .. } | TxnBody::SetData { data, .. } => {
                    Some((txn.header.time_ms, data.clone()))
                }
                _ => None,
            };
        }
        let node = self.db.tree.node(path)?;
        Some((node.stat.mtime, node.data.clone()))
    }
}

/// Compares two writes by time. Ties go to the greater value, so that all servers converge.
fn is_newer(theirs: (i64, &Option<Data>), mine: &(i64, Option<Data>)) -> bool {
    theirs > (mine.0, &mine.1)
}

fn set(path: &str, data: &Option<Data>) -> Request {
    Request::SetData {
        path: path.to_owned(),
        data: data.clone(),
        version: -1,
    }
}
