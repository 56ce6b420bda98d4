//! The simulated world. It owns the clock, the RNG, the network, the disks and the clients.
//!
//! The world takes the next event from its queue (the *agenda*), passes it to a server or client as an input, and carries out the
//! resulting effects, which schedule further events. The event and its results are returned as one [`Step`].
//!
//! A world is plain data: it can be cloned, compared and run twice with the same result. It never
//! fails; an invalid command is refused and changes nothing.
//!
//! # Fault model
//! - **Process crash**: memory is lost, and the disk keeps everything written, durable or not. Messages that the process had sent
//!   still arrive, and then its connections close.
//! - **Power loss**: memory is lost, and the disk keeps what is durable and possibly a first part of the unsynced data. The
//!   server's messages in flight are lost, and peers notice only by timeout.
//! - **Pause**: a server's or client's process handles nothing. Arriving messages wait in the kernel.
//! - **Cut**, in both directions or in one: messages are lost, and are retransmitted when the link heals. A connection survives a
//!   cut that is shorter than the timeouts of its ends.
//! - **Lose**: one packet is lost, which breaks its connection. Links are FIFO, so no later packet gets through.
//! - **Late**: one packet is delayed, together with all later ones on that channel.
//! - Links never reorder and never corrupt.

pub mod agenda;
pub mod aim;
pub mod client;
pub mod command;
mod connections;
mod dice;
mod effects;
pub mod host;
mod links;
mod members;
pub mod message;
pub mod outside;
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

pub use client::{Client, ClientState, Invocation, Obstacle, ReceivedEvent, RequestOutcome};
pub use command::{Command, CrashKind, CrashPoint, DiskFault, Endpoint, PacketMatch, SiteChange};
pub use config::{Config, Range};
pub use host::{DownReason, Host};
pub use members::MemberFiles;
pub use message::{End, Message, Payload};
pub use programs::Running;
pub use recipe::{Recipe, RecipeState, Standing};
pub use refusal::Refusal;
pub use step::{Actor, Cause, Outcome, Step};
pub use store::{ExternalStore, StoreWrite};
pub use vault::{Backup, BackupKind, RestoreOrder, Vault, VaultEvent, VaultOrder};
pub use world::World;
