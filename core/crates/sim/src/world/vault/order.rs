//! The commands that an operator can give to the vault, which is where backups are kept.

use std::sync::Arc;

use zablab_store::base::{Duration, ServerId};
use zablab_store::model::Epoch;
use zablab_store::storage::backup::{CopyOrder, FirstSnapshot, RestorePoint};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VaultOrder {
    /// Takes a backup piece by piece. The server may be running.
    Take(TakeOrder),
    /// Ships a server's log continuously, as one incremental backup per period.
    Ship(ShipOrder),
    /// Resumes a stopped backup.
    Resume(Arc<str>),
    /// Stops a backup or log shipping.
    Stop(Arc<str>),
    /// Checks whether a backup can be restored, and up to which zxid.
    Verify(Arc<str>),
    /// Sets the backup policy. `None` removes it.
    Policy(Option<PolicyOrder>),
    /// Restores all servers from a backup together.
    Restore(RestoreOrder),
    /// A fault of the vault itself, or its repair.
    Fault(VaultFault),
}

/// A backup to be taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TakeOrder {
    pub from: ServerId,
    /// The name of the new backup.
    pub name: Arc<str>,
    /// The parent of an incremental backup, or `None` for a full one.
    pub parent: Option<Arc<str>>,
    /// Whether a full backup copies the snapshot or the logs first.
    pub order: CopyOrder,
    /// With `None`, a full backup begins with the newest snapshot.
    pub snapshot: Option<FirstSnapshot>,
    /// The copy rate in bytes per second.
    pub rate: u64,
}

/// A command to back up a server's log continuously, as one incremental backup per period.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShipOrder {
    pub from: ServerId,
    /// The name of this log shipping. Each of its incremental backups gets this name followed by a number.
    pub name: Arc<str>,
    /// The parent of the first incremental backup.
    pub parent: Arc<str>,
    pub every: Duration,
    /// The copy rate in bytes per second.
    pub rate: u64,
}

/// A policy for taking and deleting backups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PolicyOrder {
    pub from: ServerId,
    /// The name of the policy. Each of its backups gets this name followed by a number.
    pub name: Arc<str>,
    /// The interval between full backups.
    pub full: Duration,
    /// The interval between incremental backups, or `None` to take only full ones.
    pub incremental: Option<Duration>,
    /// The number of full backups to keep, each with its incremental backups. `None` sets no limit.
    pub keep: Option<u32>,
    /// Backups older than this are deleted, but only once there is a newer complete full backup. `None` sets no limit.
    pub age: Option<Duration>,
    /// The copy rate in bytes per second.
    pub rate: u64,
}

/// A restore of all servers together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestoreOrder {
    pub name: String,
    /// The servers to restore. The list must name every server of the ensemble, except those that are down with an empty disk.
    pub to: Vec<ServerId>,
    /// The point to restore to. `None` means the end of the backup.
    pub until: Option<RestorePoint>,
    /// Whether to close the sessions in the backup, which deletes their ephemeral znodes.
    pub drop_sessions: bool,
    /// A lower bound for the epoch in which the restored servers start. It lets an operator account for epochs that were
    /// used but are no longer recorded on any disk.
    pub epoch: Option<Epoch>,
}

/// A fault of the vault, or its repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VaultFault {
    /// Sets the capacity in bytes. `None` removes the limit.
    Capacity(Option<u64>),
    /// Cuts (true) or heals (false) the link between all servers and the vault.
    Cut(bool),
    /// Flips one bit of a file in a backup.
    Flip {
        backup: Arc<str>,
        /// File name in the backup.
        file: String,
        /// In bytes from the start of the file.
        offset: u64,
        /// Bit 0 (lowest) to 7.
        bit: u8,
    },
    /// Deletes a backup, even if others depend on it.
    Delete(Arc<str>),
}

/// The default copy rate in bytes per second.
pub const RATE: u64 = 64 << 10;

impl RestoreOrder {
    /// Restores a whole backup to these servers, and keeps its sessions.
    pub fn whole(name: &str, to: Vec<ServerId>) -> Self {
        Self {
            name: name.to_owned(),
            to,
            until: None,
            drop_sessions: false,
            epoch: None,
        }
    }
}

impl VaultOrder {
    /// The name of the backup or log shipping that this command concerns, if there is one.
    pub fn backup(&self) -> Option<&str> {
        match self {
            Self::Take(order) => Some(&order.name),
            Self::Ship(order) => Some(&order.name),
            Self::Resume(name) | Self::Stop(name) | Self::Verify(name) => Some(name),
            Self::Restore(order) => Some(&order.name),
            Self::Fault(VaultFault::Flip { backup, .. } | VaultFault::Delete(backup)) => {
                Some(backup)
            }
            Self::Policy(_) | Self::Fault(_) => None,
        }
    }

    /// The server that this command takes backups from, if the command names one.
    pub const fn server(&self) -> Option<ServerId> {
        match self {
            Self::Take(order) => Some(order.from),
            Self::Ship(order) => Some(order.from),
            Self::Policy(Some(order)) => Some(order.from),
            _ => None,
        }
    }
}
