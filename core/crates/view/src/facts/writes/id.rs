//! Identifiers for writes that do not depend on their zxids.

use std::fmt;

use crate::facts::servers::stamp::Stamp;
use zablab_store::base::ClientId;
use zablab_store::model::Zxid;

/// Identifies a write, from before it is sent until after it is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WriteId {
    /// A client's request. Session and cxid cannot identify it, because it has neither before it is
    /// sent, and a session id can be reused after a restore.
    Request {
        /// The client that asked.
        client: ClientId,
        /// The index in that client's history.
        entry: u32,
    },
    /// A transaction that no client requested in this run: either a server created it, or it was on an imported disk.
    Other(Stamp),
    /// A transaction that no server in this run could read, because it is damaged or only in an
    /// imported snapshot.
    Unread(Zxid),
}

impl WriteId {
    /// The request at `entry` of a client's history.
    pub const fn request(client: ClientId, entry: u32) -> Self {
        Self::Request { client, entry }
    }
}

/// A short key without spaces, the same at every moment of a run.
impl fmt::Display for WriteId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Request { client, entry } => write!(f, "c{}-{entry}", client.0),
            Self::Other(Stamp(hash)) => write!(f, "t{hash:x}"),
            Self::Unread(zxid) => write!(f, "z{:x}", zxid.0),
        }
    }
}
