//! The narrow interface through which the checks read a world.
//!
//! It is implemented by the world, and by a stub for unit tests that build their steps by hand.

use super::survey::Survey;
use crate::protocol::Membership;
use crate::protocol::zab::Peer;
use crate::world::{RequestOutcome, World};
use zablab_store::base::{ClientId, ServerId, SessionId};
use zablab_store::model::{Epoch, Reply, Request, Zxid};
use zablab_store::storage::ReadFiles;
use zablab_store::storage::epochs::EpochFile;
use zablab_store::tree::Database;

/// A world as the checks see it.
pub(super) trait Observable {
    /// The database of a running server.
    fn database(&self, server: ServerId) -> Option<&Database>;
    /// Parses the server's files to find out what recovery would get from them.
    fn survey(&self, server: ServerId) -> Survey;
    /// The numbers in the files `acceptedEpoch` and `currentEpoch`, in that order. Each is `None` if its file is missing or
    /// does not hold a number.
    fn epochs(&self, server: ServerId) -> [Option<Epoch>; 2];
    /// The member lists in the files next to the server's `zoo.cfg`. Only the test stub returns `None`, and the checks then
    /// keep the list that the run began with.
    fn member_files(&self, _server: ServerId) -> Option<&Membership> {
        None
    }
    /// Whether the server runs without an ensemble.
    fn is_standalone(&self, _server: ServerId) -> bool {
        false
    }
    /// The reply to a client's request, if it has arrived.
    fn told(&self, client: ClientId, entry: u32) -> Option<ObservedReply<'_>>;
}

/// An answer that reached a client.
#[derive(Clone, Copy, Debug)]
pub(super) struct ObservedReply<'a> {
    pub session: SessionId,
    pub request: &'a Request,
    pub reply: &'a Reply,
    pub txn: Option<Zxid>,
}

impl Observable for World {
    fn database(&self, server: ServerId) -> Option<&Database> {
        self.host(server).process.as_ref().map(Peer::db)
    }

    fn survey(&self, server: ServerId) -> Survey {
        Survey::of(&self.host(server).disk, self.config())
    }

    fn epochs(&self, server: ServerId) -> [Option<Epoch>; 2] {
        let disk = &self.host(server).disk;
        // The checker does not use the servers' parser, so that a mistake there cannot hide itself.
        [EpochFile::Accepted, EpochFile::Current].map(|file| {
            let bytes = disk.content(file.name())?.to_vec();
            let text = String::from_utf8(bytes).ok()?;
            text.parse().ok().map(Epoch)
        })
    }

    fn member_files(&self, server: ServerId) -> Option<&Membership> {
        Some(&self.host(server).member_files.membership)
    }

    fn is_standalone(&self, server: ServerId) -> bool {
        self.config().standalone && self.host(server).ensemble().servers().count() == 1
    }

    fn told(&self, client: ClientId, entry: u32) -> Option<ObservedReply<'_>> {
        let client = self.clients().get(usize::from(client.0))?;
        let invocation = client.history.get(entry as usize)?;
        let RequestOutcome::Told { reply, txn, .. } = &invocation.outcome else {
            return None;
        };
        Some(ObservedReply {
            session: invocation.session,
            request: &invocation.request,
            reply,
            txn: *txn,
        })
    }
}
