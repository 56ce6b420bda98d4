//! The state of each write at one moment: where it is, what became of it, and what its client was told.
//!
//! [`Writes`] combines the simulated world, the monitor (the invariant checker) and the [`Notes`] recorded from earlier steps.
//! Its main queries are:
//!
//! - [`Writes::log_of`]: the newest writes that one server has.
//! - [`Writes::place`]: the state of one write on one server.
//! - [`Writes::state`]: what became of a write ([`Fate`]), what its client knows ([`Told`]), and
//!   a [`WriteOnServer`] for each server.
//!
//! This is the only module of the views that decides whether a write is held, committed or lost. The others format what
//! it returns.
//!
//! A write is identified by a [`WriteId`], because a zxid is not enough: a request has none before
//! it is proposed, a wiped disk or a second leader can reuse one, and without a leader each server
//! assigns its own. The id of a client's request is [`WriteId::request`], and that of a transaction
//! is [`Writes::id_of`].
//!
//! [`Writes::at`] is cheap. A server's whole disk is read on first use, through a [`LogIndex`]. The
//! monitor and the [`Notes`] may come from a later moment of the same run, which does not change
//! the answers.

mod commits;
mod fate;
mod holder;
mod id;
mod leaderless;
mod notes;
mod place;
mod selection;
mod transit;

use std::cell::OnceCell;
use std::sync::Arc;

use crate::facts::servers::log_index::LogIndex;
use crate::facts::servers::past_decisions::Recall;
use holder::{Contents, Holder};
use zablab_sim::check::Monitor;
use zablab_sim::protocol::zab::Peer;
use zablab_sim::world::{Invocation, World};
use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::{Record, Zxid};

pub use crate::facts::servers::stamp::Stamp;
pub use commits::Commits;
pub use fate::{Fate, Gone, Told, WriteState};
pub use id::WriteId;
pub use notes::Notes;
pub use place::{HeldWrite, ServerLog, WriteOnServer};

/// All writes of a run at one moment.
pub struct Writes<'a> {
    world: &'a World,
    monitor: &'a Monitor,
    notes: &'a Notes,
    /// What each server has on disk and in memory, in id order. Each entry is computed on first use.
    contents: Vec<OnceCell<Contents>>,
}

impl<'a> Writes<'a> {
    /// The writes at the moment of `world`.
    pub fn at(world: &'a World, monitor: &'a Monitor, notes: &'a Notes) -> Self {
        Self {
            world,
            monitor,
            notes,
            contents: world.hosts().iter().map(|_| OnceCell::new()).collect(),
        }
    }

    /// The world at the moment that is described.
    pub const fn world(&self) -> &'a World {
        self.world
    }

    /// The same run at another moment.
    pub(crate) fn in_world<'b>(&self, world: &'b World) -> Writes<'b>
    where
        'a: 'b,
    {
        Writes::at(world, self.monitor, self.notes)
    }

    pub(crate) const fn notes(&self) -> &'a Notes {
        self.notes
    }

    /// The servers' recorded decisions up to this moment, such as log truncations and vote changes.
    pub(crate) fn recall(&self) -> Recall<'a> {
        self.notes.recall(self.steps())
    }

    /// The id of the write that this transaction belongs to.
    pub fn id_of(&self, record: &Record) -> WriteId {
        self.notes.id_of(Stamp::of(record))
    }

    /// The transaction of a write, once it is proposed. In a protocol without a leader each server makes its own transaction
    /// for the write, and this returns the first of them.
    pub fn record(&self, id: WriteId) -> Option<&'a Arc<Record>> {
        self.notes.record(id, self.steps())
    }

    /// All transactions that have had this zxid so far, newest first.
    pub fn with_zxid(&self, zxid: Zxid) -> impl Iterator<Item = &'a Arc<Record>> + use<'a> {
        let steps = self.steps();
        let is_seen = self.monitor.first_seen(zxid).is_some_and(|it| it.0 < steps);
        self.monitor.claimants(zxid, steps).filter(move |_| is_seen)
    }

    /// Every transaction that has been seen so far, ascending by zxid.
    pub fn transactions(&self) -> impl Iterator<Item = &'a Arc<Record>> + use<'a> {
        let steps = self.steps();
        let seen = self.monitor.seen().filter(move |(_, step)| step.0 < steps);
        seen.map(|(record, _)| record)
    }

    /// The commits of the whole run, including later ones. To ask about one moment, pass its step count to the methods of
    /// `Commits`.
    pub(crate) const fn commits(&self) -> &'a Commits {
        self.notes.commits()
    }

    /// The state of the request at `entry` of a client's history.
    pub(crate) fn of_request(
        &self,
        client: ClientId,
        entry: u32,
        logs: &mut LogIndex,
    ) -> WriteState {
        self.state(WriteId::request(client, entry), logs)
    }

    /// Whether the history that ends at `end` contains the write that [`Self::named_by`] returns
    /// for `zxid`.
    pub(crate) fn is_before(&self, zxid: Zxid, end: Zxid) -> bool {
        let id = self.named_by(zxid);
        let txn = self
            .record(id)
            .map_or_else(|| self.unread(id, zxid), |it| self.txn(it));
        self.leads_to(&txn, end)
    }

    /// The request of a write, if a client has made it by now.
    pub fn invocation(&self, id: WriteId) -> Option<&'a Invocation> {
        let WriteId::Request { client, entry } = id else {
            return None;
        };
        let client = self.world.clients().get(usize::from(client.0))?;
        client.history.get(entry as usize).map(|asked| &**asked)
    }

    fn steps(&self) -> u64 {
        self.world.steps()
    }

    fn peers(&self) -> impl Iterator<Item = &'a Peer> + use<'a> {
        self.world
            .hosts()
            .iter()
            .filter_map(|it| it.process.as_ref())
    }

    fn has_leader(&self) -> bool {
        self.world.config().protocol.has_leader()
    }

    fn holder(&self, server: ServerId, logs: &mut LogIndex) -> Holder<'_> {
        let host = self.world.host(server);
        let read = || Contents::of(host, self.world.config(), self.recall(), logs);
        Holder::new(
            host,
            self.contents[usize::from(server.0) - 1].get_or_init(read),
        )
    }
}
