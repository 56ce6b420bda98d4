//! An index of past events that a script's conditions can test, but that the simulation's state does not keep: which transactions
//! wrote to each znode, how each follower or observer was last synchronised, which messages were sent, and which clients were
//! refused.

use std::collections::{BTreeMap, BTreeSet};

use litemap::LiteMap;
use zablab_sim::protocol::zab::sync_plan::SyncPlan;
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::client::Obstacle;
use zablab_sim::world::message::{End, Message};
use zablab_sim::world::step::{Cause, Outcome, Step};
use zablab_store::base::{ClientId, ServerId, SessionId};
use zablab_store::model::{Request, TxnBody, Zxid};

/// An index of the writes, synchronisations, messages and refused clients in the steps so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Book {
    writes: BTreeMap<String, BTreeSet<Zxid>>,
    asked: BTreeMap<(SessionId, i32), Zxid>,
    syncs: LiteMap<ServerId, SyncPlan>,
    pub(super) sent: Messages,
    pub(super) arrived: Messages,
    refusals: Vec<(ClientId, ServerId)>,
    /// Whether everything that grows with the number of transactions is left out.
    is_brief: bool,
}

/// An index of the messages of a run, with one entry for each kind of message: a combination of sender, receiver and packet
/// type. Most messages are heartbeats, so the index stays small.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Messages {
    /// For each [`End::link_to`], the few packet types that it has carried.
    links: LiteMap<u64, Vec<(&'static str, SeenMessages)>>,
    commands: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct SeenMessages {
    /// The number of commands that had been performed when the last message of this kind was seen.
    after_commands: u64,
    /// The zxids in the messages of this kind, in ascending order and without duplicates.
    zxids: Vec<Zxid>,
}

impl Messages {
    fn note(&mut self, message: &Message, is_brief: bool) {
        let word = message.payload.word();
        let kinds = self
            .links
            .entry(message.from.link_to(message.to))
            .or_default();
        // The packets of elections and synchronisations come first, and the frequent ones later.
        let at = kinds
            .iter()
            .rposition(|(it, _)| *it == word)
            .unwrap_or_else(|| {
                kinds.push((word, SeenMessages::default()));
                kinds.len() - 1
            });
        let seen = &mut kinds[at].1;
        seen.after_commands = self.commands;
        if let Some(zxid) = message.payload.zxid().filter(|_| !is_brief)
            && let Err(at) = seen.zxids.binary_search(&zxid)
        {
            seen.zxids.insert(at, zxid);
        }
    }

    fn find(&self, (from, to, word): (End, End, &str)) -> Option<&SeenMessages> {
        let mut kinds = self.links.get(&from.link_to(to))?.iter();
        kinds.find(|(it, _)| *it == word).map(|(_, seen)| seen)
    }

    /// Whether a message with this sender, receiver and packet type was seen. Without a zxid, only messages since the last command
    /// count, because every election sends the same packet types.
    pub(super) fn has(&self, kind: (End, End, &str), zxid: Option<Zxid>) -> bool {
        self.find(kind).is_some_and(|seen| match zxid {
            Some(zxid) => seen.zxids.binary_search(&zxid).is_ok(),
            None => seen.after_commands == self.commands,
        })
    }

    /// The highest zxid in the messages of this kind. `None` if there was no such message, and `Some(None)` if none had a zxid.
    pub(super) fn last(&self, kind: (End, End, &str)) -> Option<Option<Zxid>> {
        Some(self.find(kind)?.zxids.last().copied())
    }
}

impl Book {
    /// Adds a step to the index.
    pub fn note(&mut self, step: &Step) {
        match &step.cause {
            Cause::Command(_) => {
                self.sent.commands += 1;
                self.arrived.commands += 1;
            }
            Cause::Delivered(message) => self.arrived.note(message, self.is_brief),
            _ => {}
        }
        for outcome in &step.outcomes {
            match outcome {
                Outcome::Sent(message) => self.sent.note(message, self.is_brief),
                Outcome::TurnedAway {
                    client,
                    server,
                    why: Obstacle::NotServing | Obstacle::ReadOnly | Obstacle::Behind,
                    ..
                } if !self.was_refused(*client, *server) => self.refusals.push((*client, *server)),
                Outcome::Effect(Effect::Propose(record)) if !self.is_brief => {
                    let (header, zxid) = (record.txn.header, record.zxid());
                    self.asked.insert(header.request(), zxid);
                    self.note_body(&record.txn.body, zxid);
                }
                Outcome::Effect(Effect::Decide(Decision::PlannedSync {
                    learner, plan, ..
                })) => {
                    self.syncs.insert(*learner, *plan);
                }
                _ => {}
            }
        }
    }

    pub(super) fn forget_transactions(&mut self) {
        self.is_brief = true;
        self.writes.clear();
        self.asked.clear();
    }

    fn note_body(&mut self, body: &TxnBody, zxid: Zxid) {
        match body {
            TxnBody::Multi(operations) => {
                for operation in operations {
                    self.note_body(operation, zxid);
                }
            }
            TxnBody::CloseSession { paths: Some(paths) } => {
                for path in paths {
                    self.writes.entry(path.clone()).or_default().insert(zxid);
                }
            }
            _ => {
                if let Some(path) = body.path() {
                    self.writes.entry(path.to_owned()).or_default().insert(zxid);
                }
            }
        }
    }

    /// Transactions proposed so far that write to a node, newest first.
    pub fn writes(&self, path: &str) -> impl Iterator<Item = Zxid> {
        self.writes.get(path).into_iter().flatten().rev().copied()
    }

    /// The transaction that a client's request became.
    pub fn zxid_of(&self, session: SessionId, cxid: i32) -> Option<Zxid> {
        self.asked.get(&(session, cxid)).copied()
    }

    pub(super) fn was_refused(&self, client: ClientId, server: ServerId) -> bool {
        self.refusals.contains(&(client, server))
    }

    /// How a leader last synchronised this follower or observer.
    pub(crate) fn sync_of(&self, learner: ServerId) -> Option<&SyncPlan> {
        self.syncs.get(&learner)
    }
}

/// True when a request writes to that node.
pub fn writes_to(request: &Request, path: &str) -> bool {
    match request {
        Request::Multi(operations) => operations.iter().any(|r| writes_to(r, path)),
        _ => request.is_write() && request.path() == Some(path),
    }
}
