//! Checks that the replies that clients received are consistent with one sequential history.
//!
//! The other checks look inside the servers. This one uses only the clients' histories: their requests, replies and
//! watch events, with their times. It applies the writes to a sequential model of the tree ([`model`]) in zxid order,
//! using the zxids as linearization points, and checks every reply against that model.
//!
//! The checks are in three modules: `clients` checks the order of the replies, `sequence` checks their content against the model,
//! and `watches` checks the watch events.
//!
//! It does not search over possible orders, because a reply's zxid fixes its position. Some transactions appear in no reply:
//! writes with an unknown outcome, session expirations and container deletions. For these alone, it looks up whether and where
//! they happened in the list of committed transactions ([`ProposalOrder`]). Their effects are still computed from the request, and a
//! recorded failure must match the model's.
//!
//! # What is checked
//!
//! - A write that was answered before another was sent has the lower zxid. A failed write takes a zxid too, but changes
//!   nothing.
//! - Within a session, writes have increasing zxids, replies arrive in request order, and no reply reflects an older
//!   state than a previous one, even from another server.
//! - Reads after `sync` see every write that was confirmed before the sync was sent. The exception is a server that
//!   still follows a leader of an earlier epoch. A leader answers a sync without a quorum, so a deposed leader that has
//!   not noticed yet answers too (ZooKeeper, *Consistency Guarantees*; ZOOKEEPER-2136).
//! - At the end, every confirmed write can be read back from every server.
//!
//! # What is allowed
//!
//! - `SESSIONMOVED` and `SESSIONEXPIRED`: the model does not track who owns a session, so these replies are accepted
//!   and change nothing.
//! - `NOTEMPTY` for a delete of a node whose last children were removed by a session close: the leader does not
//!   decrement the child count until the close is applied (`PrepRequestProcessor.pRequest2Txn`, `closeSession`).
//! - `ctime` and `mtime` are not compared, because they come from the leader's clock, which can jump.
//! - Access control lists are not read back, only their version.
//! - An error that the model cannot produce, such as `NOAUTH`, an exceeded quota or a bad argument, is accepted and
//!   changes nothing. The model also ignores the nodes below `/zookeeper`, which servers write themselves.

mod clients;
mod contradiction;
pub mod model;
mod order;
mod sequence;
mod watches;

pub use contradiction::{Contradiction, ContradictionKind, OperationName};
pub use order::{OrderedWrite, ProposalOrder};

use crate::world::World;
use crate::world::client::{Client, Invocation, ReceivedEvent, RequestOutcome};
use zablab_store::model::{Reply, Zxid};

/// The requests and answers of one client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientHistory {
    pub name: String,
    /// The client's requests, in order.
    pub asked: Vec<Invocation>,
    /// The watch events that it received, in order.
    pub heard: Vec<ReceivedEvent>,
    /// True if this client reads every node back at the end of the run.
    pub last: bool,
}

/// The histories of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Histories {
    pub stories: Vec<ClientHistory>,
    /// The order of the committed transactions. It is needed for those that appear in no reply, such as session expirations.
    /// With `None`, the checks assume that there were no such transactions.
    pub order: Option<ProposalOrder>,
}

#[derive(Clone, Copy, Debug)]
struct Answered<'a> {
    story: &'a ClientHistory,
    entry: usize,
    asked: &'a Invocation,
    reply: &'a Reply,
    txn: Option<Zxid>,
    at: zablab_store::base::Instant,
    server: zablab_store::base::ServerId,
}

impl Histories {
    /// Collects the histories of all clients in `world`. The parameter `last` is a name prefix: clients whose name starts
    /// with it are expected to read every node back at the end of the run.
    pub fn of(world: &World, order: Option<ProposalOrder>, last: &str) -> Self {
        let mut histories = Self::told_in(world, order);
        for story in &mut histories.stories {
            story.last = story.name.starts_with(last);
        }
        histories
    }

    /// Like `of`, but no client is expected to read every node back at the end of the run.
    pub(crate) fn told_in(world: &World, order: Option<ProposalOrder>) -> Self {
        let stories = world.clients().iter().map(|client| ClientHistory {
            name: client.name.clone(),
            asked: client.history.iter().map(|i| (**i).clone()).collect(),
            heard: client.events.iter().map(|n| (**n).clone()).collect(),
            last: false,
        });
        Self {
            stories: stories.collect(),
            order,
        }
    }

    /// Runs all checks and returns the contradictions.
    pub fn judge(&self) -> Vec<Contradiction> {
        self.judge_clients(&[])
    }

    /// Like `judge`, but allows for what outside clients do with their watches. `owners` has the client of each history.
    pub(super) fn judge_clients(&self, owners: &[Client]) -> Vec<Contradiction> {
        let mut faults = clients::judge(self);
        faults.extend(sequence::judge(self));
        faults.extend(watches::judge(self, owners));
        faults
    }

    /// All requests that received a reply.
    fn answered(&self) -> impl Iterator<Item = Answered<'_>> {
        self.stories.iter().flat_map(ClientHistory::answered)
    }
}

impl ClientHistory {
    fn answered(&self) -> impl Iterator<Item = Answered<'_>> {
        let one = |(entry, asked)| Answered::of(self, entry, asked);
        self.asked.iter().enumerate().filter_map(one)
    }

    fn named(&self, entry: usize) -> OperationName {
        let asked = &self.asked[entry];
        let zxid = match &asked.outcome {
            RequestOutcome::Told { reply, txn, .. } => Some(txn.unwrap_or(reply.zxid)),
            _ => None,
        };
        OperationName {
            client: self.name.clone(),
            entry: entry as u32,
            word: asked.request.word(),
            path: asked.request.path().unwrap_or_default().to_owned(),
            zxid,
        }
    }
}

impl<'a> Answered<'a> {
    fn of(story: &'a ClientHistory, entry: usize, asked: &'a Invocation) -> Option<Self> {
        match &asked.outcome {
            RequestOutcome::Told {
                reply,
                txn,
                at,
                server,
            } => Some(Self {
                story,
                entry,
                asked,
                reply,
                txn: *txn,
                at: *at,
                server: *server,
            }),
            _ => None,
        }
    }

    fn named(&self) -> OperationName {
        self.story.named(self.entry)
    }

    /// The zxid in the reply's header or, for a write, the zxid of its transaction, whichever is higher.
    fn zxid(&self) -> Zxid {
        self.reply.zxid.max(self.txn.unwrap_or_default())
    }
}
