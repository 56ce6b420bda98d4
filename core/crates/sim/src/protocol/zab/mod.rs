//! ZAB as a ZooKeeper server runs it: election, discovery, synchronisation, broadcast.
//!
//! ```text
//!                    ┌────────────────────────────────────────────────┐
//!                    ▼                                                │ silence, broken connection,
//!   Boot ─► recovery ─► LOOKING ── elected ──► LEADING / FOLLOWING /  │ no quorum, disk error
//!                       (election)             OBSERVING ─────────────┘
//!
//!   leader L                                     learner F
//!      │ ◄──────── FOLLOWERINFO acceptedEpoch ────── │   discovery
//!      │   quorum: epoch = max + 1, on disk          │
//!      │ ────────── LEADERINFO epoch ──────────────► │   acceptedEpoch on disk
//!      │ ◄──────── ACKEPOCH currentEpoch, zxid ───── │
//!      │   quorum: currentEpoch on disk              │
//!      │ ────────── DIFF | TRUNC | SNAP ───────────► │   synchronization
//!      │ ────────── PROPOSAL, COMMIT … ────────────► │
//!      │ ────────── NEWLEADER ─────────────────────► │   history durable, then currentEpoch
//!      │ ◄──────── ACK epoch.0 ───────────────────── │
//!      │   quorum: established                       │
//!      │ ────────── UPTODATE ──────────────────────► │   serves clients
//!      │                                             │
//!      │ ────────── PROPOSAL z ────────────────────► │   broadcast: append, fsync
//!      │ ◄──────── ACK z ─────────────────────────── │
//!      │   quorum of durable acks, in order          │
//!      │ ────────── COMMIT z ──────────────────────► │   apply, answer own clients
//! ```
//!
//! The files are organized by phase, and each holds both the leader's and the learner's side. The
//! exception is `learner.rs`, which handles the history that a learner receives. Only `peer.rs`
//! changes the role. ZooKeeper organizes its code by role instead (`Leader`, `Follower`, `Learner`,
//! `LearnerHandler`, `FastLeaderElection`, `SyncRequestProcessor`).
//!
//! # From a rule to its code
//! "ZAB on one page" states the protocol as 24 rules. A function that carries out a rule, or a part
//! of one, names it at the end of its comment, so a search for `Rule: Promise` finds that rule's
//! code. The names are ZabLab's own. `docs/reference/fidelity.md` lists ZooKeeper's methods for each.
//!
//! # What is volatile, what is durable
//! The log, the snapshots, `acceptedEpoch` and `currentEpoch` are durable. All fields of
//! [`peer::Peer`] are in memory. A crash drops them, and they can only be rebuilt by recovery from the
//! disk.
//!
//! # Threads as jobs
//! A real server's threads block on disk I/O, but a state machine cannot. Work that must wait for an
//! fsync is a *job* ([`jobs`]): the remaining disk steps and a continuation. While a learner's main
//! thread would be blocked, its packets are queued in order. A server that leaves its role lets its
//! jobs and its log queue finish before it votes, as a real one joins its threads. Before 3.9.3 a
//! learner did not wait (ZOOKEEPER-4712): see the switch `settle-before-vote`.
//!
//! # Caveats
//! - SNAP travels as one packet and is an exact image of one moment; a real one is streamed and fuzzy.
//! - A committed transaction is applied at once: there is no separate CommitProcessor queue.
//! - The election channel is one virtual link per pair, on which only the newest notification matters.
//!   The handshake of `QuorumCnxManager` and its rule that the larger id connects are not modelled.
//! - Observer masters are not modelled. Local sessions exist only in read-only mode.

mod boot;
pub mod broadcast;
mod clients;
pub mod discovery;
pub mod election;
pub mod jobs;
pub mod leaderless;
pub mod learner;
pub mod packet;
pub mod peer;
pub mod pipeline;
mod reading;
mod reconfig;
mod restore;
pub mod snapshots;
mod standalone;
pub mod state;
pub mod sync_plan;
pub mod synchronization;

pub use clients::sessions::TimeoutStart;
pub use clients::{connections, service};
pub use election::Vote;
pub use packet::Packet;
pub use peer::Peer;
pub use state::{Phase, Role, Status};
