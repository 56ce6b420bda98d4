//! Replays a recorded client trace of a real server against one simulated server.
//!
//! A trace lists requests and the replies of a real server. Each request is encoded into the bytes that the recording
//! client sent, decoded as a server decodes it, and given to a [`Lone`] server. That is the same state machine as in a
//! simulated world, but standalone and without disk or network delays. Its reply is converted to the format of the
//! recording and compared.
//!
//! ```text
//!   step ─► body (bytes) ─► wire::decode ─► Lone (Peer) ─► answer (JSON) ─► compare ◄─ recorded reply
//!                                             │
//!                                             └─► events, connections that it closed
//! ```
//!
//! Values that a replay cannot reproduce are mapped: the time of each transaction, session ids, and the password of each session.
//! Time advances only while the recorded zxid is ahead of the simulated server's. That server then does its background work,
//! expiring sessions and removing container and TTL nodes, until the zxids agree.
//!
//! Elections and quorums are not tested here. The simulated world covers those.

mod answer;
mod body;
mod compare;
mod lone;
mod play;
mod trace;

pub use self::compare::Mismatch;
pub use self::lone::Lone;
pub use self::play::{TraceOutcome, play};
pub use self::trace::{Trace, TraceError};
