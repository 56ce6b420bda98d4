//! The events that report the progress and result of backups and restores. The vault is the storage that holds the backups.

use std::sync::Arc;

use super::BackupKind;
use zablab_store::base::{Mix, ServerId};
use zablab_store::model::{Epoch, Zxid};
use zablab_store::storage::FileName;
use zablab_store::storage::backup::{BrokenReason, SourceFault, TrialResult};

/// An event in a backup, a restore or the upkeep of the backup storage (the vault).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VaultEvent {
    /// A backup is started or resumed.
    Begun {
        backup: Arc<str>,
        server: ServerId,
        kind: BackupKind,
        /// For an incremental backup, the backup that it continues.
        parent: Option<Arc<str>>,
        /// Whether it is resumed after a stop.
        again: bool,
    },
    /// Part of a file is copied to the backup storage.
    Copying {
        backup: Arc<str>,
        server: ServerId,
        file: FileName,
        /// The offset in the file at which the copied bytes start.
        from: u64,
        bytes: u64,
        /// The bytes of the backup copied so far.
        done: u64,
        /// The total size, as far as it is known.
        all: u64,
    },
    /// A snapshot of the server being backed up is unusable, so an older snapshot is copied instead.
    PassedOver {
        backup: Arc<str>,
        server: ServerId,
        /// The snapshot that was skipped.
        file: FileName,
    },
    /// A backup is complete.
    Taken {
        backup: Arc<str>,
        server: ServerId,
        kind: BackupKind,
        /// The size of its files, without preallocated zeros.
        bytes: u64,
        /// The last transaction in it.
        zxid: Zxid,
        /// Whether the whole backup took one step, so that there was no [`Self::Begun`].
        at_once: bool,
    },
    /// The server's log has no new records since the parent backup, so no incremental backup is made.
    NothingNew {
        /// The backup that would have been made.
        backup: Arc<str>,
        server: ServerId,
    },
    /// A backup stopped before the end. It can be resumed.
    Stopped {
        backup: Arc<str>,
        server: ServerId,
        why: StopReason,
        /// The bytes copied so far.
        done: u64,
        /// The total size, as far as it is known.
        all: u64,
    },
    /// A backup failed and cannot be resumed.
    Broken {
        backup: Arc<str>,
        server: ServerId,
        why: BrokenReason,
    },
    /// A backup was verified by a trial recovery.
    Verified {
        backup: Arc<str>,
        verdict: Arc<TrialResult>,
    },
    /// The backup policy deletes backups that are too old or too many.
    Retired {
        /// The name of the backup policy.
        backup: Arc<str>,
        /// The backups that are deleted.
        gone: Arc<[Arc<str>]>,
        /// The backups that the policy would delete, but keeps because another backup depends on them.
        held: Arc<[Held]>,
    },
    /// The files of one server were replaced by those of a backup.
    CopiedBack {
        backup: Arc<str>,
        server: ServerId,
        /// The size of the files, without preallocated zeros.
        bytes: u64,
    },
    /// A restore of all servers together begins. The payload says which writes the restore will keep and which it will lose.
    Declared(Declared),
    /// A restore has copied the backup's files to a server, but has not replaced the server's own files yet.
    Staged {
        backup: Arc<str>,
        server: ServerId,
        bytes: u64,
    },
    /// The restore of all servers together is done: every server has the new files, and starts.
    Restored {
        /// What the restore keeps and loses, updated with the writes that were confirmed after it began.
        declared: Declared,
        /// The new epoch, which the restore wrote to the servers' epoch files.
        epoch: Epoch,
    },
    /// The restore of all servers together is aborted. No server has lost a file.
    GivenUp {
        backup: Arc<str>,
        /// The server that prevented the restore, because it is running or its disk is full.
        server: ServerId,
    },
}

/// A backup that is kept because another depends on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Held {
    /// The backup that is kept.
    pub parent: Arc<str>,
    /// The backup that depends on it.
    pub child: Arc<str>,
}

/// Why a backup stopped halfway.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// An operator stopped it.
    Operator,
    /// The server being backed up lost power.
    SourceDown,
    /// Reading from the server or writing to the backup storage failed.
    Fault(SourceFault),
}

/// What a restore of all servers together keeps and discards.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Declared {
    pub backup: Arc<str>,
    pub servers: Arc<[ServerId]>,
    /// The last transaction that is kept.
    pub zxid: Zxid,
    /// The writes that were confirmed to clients and that the restore discards, oldest first.
    pub lost: Arc<[Zxid]>,
    /// The number of ephemeral znodes that the restore deletes because it drops their sessions.
    pub ephemerals: u32,
    pub drop_sessions: bool,
}

impl VaultEvent {
    /// The name of the backup, or of the backup rule (a policy or log shipping), that this event concerns.
    pub fn backup(&self) -> &Arc<str> {
        match self {
            Self::Declared(declared) | Self::Restored { declared, .. } => &declared.backup,
            Self::Begun { backup, .. }
            | Self::Copying { backup, .. }
            | Self::PassedOver { backup, .. }
            | Self::Taken { backup, .. }
            | Self::NothingNew { backup, .. }
            | Self::Stopped { backup, .. }
            | Self::Broken { backup, .. }
            | Self::Verified { backup, .. }
            | Self::Retired { backup, .. }
            | Self::CopiedBack { backup, .. }
            | Self::Staged { backup, .. }
            | Self::GivenUp { backup, .. } => backup,
        }
    }

    /// The server that this event concerns, if there is exactly one.
    pub const fn server(&self) -> Option<ServerId> {
        match self {
            Self::Begun { server, .. }
            | Self::Copying { server, .. }
            | Self::PassedOver { server, .. }
            | Self::Taken { server, .. }
            | Self::NothingNew { server, .. }
            | Self::Stopped { server, .. }
            | Self::Broken { server, .. }
            | Self::CopiedBack { server, .. }
            | Self::Staged { server, .. }
            | Self::GivenUp { server, .. } => Some(*server),
            Self::Verified { .. }
            | Self::Retired { .. }
            | Self::Declared(_)
            | Self::Restored { .. } => None,
        }
    }

    /// Whether this event only reports the progress of a longer operation.
    pub const fn is_progress(&self) -> bool {
        matches!(
            self,
            Self::Copying { .. } | Self::NothingNew { .. } | Self::Staged { .. }
        )
    }

    /// Whether this event reports a copy that was completed in a single step.
    pub const fn is_at_once(&self) -> bool {
        matches!(
            self,
            Self::Taken { at_once: true, .. } | Self::CopiedBack { .. }
        )
    }

    pub(in crate::world) fn mix(&self, digest: Mix) -> Mix {
        let server = self.server().map_or(0, |server| u64::from(server.0));
        let place = if self.is_at_once() { 32 } else { 0 };
        let digest = digest.add(self.number() << 48 | server << place);
        match self {
            Self::Copying { from, bytes, .. } => digest.add(*from).add(*bytes),
            Self::Taken { bytes, zxid, .. } => digest.add(*bytes).add(zxid.0 as u64),
            Self::Stopped { done, .. } => digest.add(*done),
            Self::Verified { verdict, .. } => {
                let last = verdict.restorable.as_ref().map_or(-1, |range| range.last.0);
                digest.add(last as u64)
            }
            Self::Retired { gone, held, .. } => {
                digest.add((gone.len() as u64) << 32 | held.len() as u64)
            }
            Self::CopiedBack { bytes, .. } | Self::Staged { bytes, .. } => digest.add(*bytes),
            Self::Declared(d) => d.mix(digest),
            Self::Restored { declared, epoch } => declared.mix(digest.add(epoch.0 as u64)),
            Self::Begun { .. }
            | Self::PassedOver { .. }
            | Self::NothingNew { .. }
            | Self::Broken { .. }
            | Self::GivenUp { .. } => digest,
        }
    }

    const fn number(&self) -> u64 {
        match self {
            Self::Taken { at_once: true, .. } => 10,
            Self::CopiedBack { .. } => 11,
            Self::Declared(_) => 12,
            Self::Staged { .. } => 13,
            Self::Restored { .. } => 14,
            Self::GivenUp { .. } => 15,
            Self::Begun { .. } => 16,
            Self::Copying { .. } => 17,
            Self::PassedOver { .. } => 18,
            Self::Taken { .. } => 19,
            Self::NothingNew { .. } => 20,
            Self::Stopped { .. } => 21,
            Self::Broken { .. } => 22,
            Self::Verified { .. } => 23,
            Self::Retired { .. } => 24,
        }
    }
}

impl Declared {
    fn mix(&self, digest: Mix) -> Mix {
        digest.add(self.zxid.0 as u64).add(self.lost.len() as u64)
    }
}
