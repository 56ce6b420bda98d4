//! Data types for the actions that the user can perform on a selected item, such as crashing a server or dropping a message.
//!
//! The `zablab-lab` crate executes an operation, explains why it cannot be done, and writes it as a line of script.

use std::sync::Arc;

use zablab_sim::world::Command;
use zablab_store::base::{Duration, ServerId, Text};
use zablab_store::model::{Request, Zxid};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operation {
    /// Performs a command at the moment shown. If the user has rewound, the run forks there, and the fork omits the later
    /// commands.
    Do(Command),
    /// Cuts all links of a server.
    Isolate(ServerId),
    /// A client of the given server sends a write.
    Write(ServerId),
    /// A client of the given server sends the given request.
    Ask(ServerId, Arc<Request>),
    /// A new client connects to the given server.
    Connect(ServerId),
    /// Forks the run with one past event changed, and replays the user's later commands in the fork.
    WhatIf(PastChange),
    /// Cuts the power of every server and empties its disk.
    LoseAllDisks,
    /// Restores all servers to a zxid.
    RestoreTo(Zxid, RestoreSource),
}

/// The files from which [`Operation::RestoreTo`] restores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RestoreSource {
    /// A backup in the vault, by its name.
    Backup(String),
    /// A new cold backup of this server, which begins with the snapshot of this zxid.
    Disk(ServerId, Zxid),
}

/// One change to the past. The user's later commands are replayed after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PastChange {
    /// The message with this id is lost. As with TCP, a connection cannot skip a message, so its connection breaks.
    Lost(u64),
    /// The message with this id is delayed, and so is everything behind it on its channel.
    Late(u64, Duration),
    /// The user command that was performed in this step is left out.
    Without(u64),
    /// An extra command is performed after a number of steps.
    Done {
        /// The number of steps before the command.
        after: u64,
        command: Command,
    },
}

/// An operation with its label, as a menu lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The offer's id on the page, like `crash-power`. It is unique among the offers for one target.
    pub id: String,
    /// What the operation does, in a few words.
    pub label: Text,
    /// The operation's effect, if the label does not make that clear.
    pub effect: Text,
    pub operation: Operation,
    /// Whether the page marks the operation as dangerous. This is set for operations that can lose data, and for any crash
    /// of a server.
    pub destructive: bool,
    /// The operation as a line of script. Empty while the operation cannot be done.
    pub line: String,
    /// Why the operation cannot be done now, or `None` if it can.
    pub refusal: Option<Text>,
}

/// A group of related offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offers {
    /// The group's heading, like `Disk`.
    pub name: Text,
    pub all: Vec<Offer>,
}

impl Offer {
    /// Creates an offer that is not marked as destructive.
    pub(super) fn new(id: &str, label: Text, operation: Operation) -> Self {
        Self {
            id: id.to_owned(),
            label,
            effect: Text::default(),
            operation,
            destructive: false,
            line: String::new(),
            refusal: None,
        }
    }

    /// An offer to perform a command at the moment shown.
    pub fn command(id: &str, label: Text, command: Command) -> Self {
        Self::new(id, label, Operation::Do(command))
    }

    /// Disables this action with the reason `why`, even if the simulation would accept its command.
    pub(super) fn refused(self, why: Text) -> Self {
        Self {
            refusal: Some(why),
            ..self
        }
    }

    pub fn with_effect(self, effect: Text) -> Self {
        Self { effect, ..self }
    }

    /// Marks the operation as dangerous, so that the page shows a warning sign on it.
    pub(super) fn destructive(self) -> Self {
        Self {
            destructive: true,
            ..self
        }
    }
}

impl Offers {
    pub(super) fn new(name: Text, all: Vec<Offer>) -> Self {
        Self { name, all }
    }
}

/// The names that a lesson gives to backups, each after the backup's name in the script.
pub(super) type BackupNames<'a> = &'a [(String, Text)];

pub(super) fn backup_name(names: BackupNames, id: &str) -> Text {
    let found = names.iter().find(|(it, _)| it == id);
    found.map_or_else(|| Text::same(id), |(_, name)| name.clone())
}
