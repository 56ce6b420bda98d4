//! The simulated world. It owns the clock, the RNG, the network, the disks and the clients.
//!
//! ```text
//!   agenda (instant, number) ──► one event ──► a machine's input ──► its effects ──► new events
//!                                     └──────────────── Step ◄───────────┘
//! ```
//! A world is plain data: it can be cloned, compared and run twice with the same result. It never
//! fails; an invalid command is refused and changes nothing.
//!
//! # Fault model
//! - **Process crash**: memory is gone, the disk keeps everything written (durable or not); what the
//!   process had sent still arrives, then its connections close.
//! - **Power loss**: memory is gone, the disk keeps what is durable and at most a torn prefix of what
//!   is pending; its messages in flight are lost, and peers notice only by timeout.
//! - **Pause**: the process, a server's or a client's, handles nothing; what arrives waits in the kernel.
//! - **Cut**, in both directions or in one: what is sent is lost, and sent again when the link heals.
//!   A connection survives a cut that is shorter than the timeouts of its ends.
//! - **Lose**: one packet is lost, and its connection breaks there: links are FIFO, nothing behind it
//!   gets through. **Late**: one packet is delayed, with all later ones on that channel.
//! - Links never reorder and never corrupt.

pub mod agenda;
pub mod client;
pub mod command;
mod connections;
mod dice;
mod effects;
pub mod host;
mod links;
mod members;
pub mod message;
mod pausing;
mod perform;
pub mod programs;
pub mod recipe;
pub mod refusal;
mod sites;
pub mod step;
pub mod store;
mod traps;
pub mod vault;
pub mod watching;
#[allow(clippy::module_inception)]
pub mod world;

/// A re-export of the configuration, which is defined in the protocol layer.
pub mod config {
    pub use crate::protocol::config::*;
}

pub use client::{Client, ClientState, Invocation, Obstacle, RequestOutcome};
pub use command::{Command, CrashKind, CrashPoint, DiskFault, Endpoint, PacketMatch, SiteChange};
pub use config::{Config, Range};
pub use host::{DownReason, Host};
pub use members::MemberFiles;
pub use message::{End, Message, Payload};
pub use programs::Running;
pub use recipe::{Recipe, RecipeState, Standing};
pub use refusal::Refusal;
pub use step::{Actor, Cause, Outcome, Step};
pub use store::{Store, StoreWrite};
pub use vault::{Backup, BackupKind, RestoreOrder, Vault, VaultEvent, VaultOrder};
pub use world::World;
