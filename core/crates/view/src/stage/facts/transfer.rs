//! The data that travels between a server and the vault in one move.

use std::sync::Arc;

use super::vault::VaultFacts;
use crate::facts::servers::ranges::ZxidRanges;
use crate::facts::vault_events;
use zablab_sim::world::{BackupKind, Cause, Command, Step, VaultEvent};
use zablab_store::base::{Order, ServerId};
use zablab_store::model::Zxid;
use zablab_store::storage::{FileName, snapshot};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct VaultTransfer {
    pub(crate) server: ServerId,
    pub(crate) backup: Arc<str>,
    pub(crate) cargo: Cargo,
    /// Whether the snapshot travels, wholly or in part.
    pub(crate) has_snapshot: bool,
    /// The records that the backup gains. One that is only half copied is not among them.
    pub(crate) records: ZxidRanges,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cargo {
    File(FileName),
    AllFiles,
    /// The server streams its tree from memory to the vault.
    Tree,
    /// A streamed tree goes back into the memory of a running server.
    TreeBack,
    /// The files of a backup and its parents replace those on the disk.
    FilesBack,
    /// The files that a restore has written are put beside those on the disk.
    Restored,
}

impl VaultTransfer {
    /// The transfers in these steps, at most one per server.
    pub(crate) fn all(steps: &[Step], before: &VaultFacts, after: &VaultFacts) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for (server, backup, cargo) in steps.iter().filter_map(cargo) {
            let has_snapshot =
                !matches!(&cargo, Cargo::File(it) if snapshot::zxid_of(it) < Zxid::ZERO);
            if let Some(known) = all.iter_mut().find(|it| it.server == server) {
                known.has_snapshot |= has_snapshot;
                continue;
            }
            let had = before.get(&backup).and_then(|it| it.contents.zxids.last());
            let records = after
                .get(&backup)
                .map(|it| it.contents.zxids.after(had.unwrap_or_default()));
            all.push(Self {
                server,
                backup,
                cargo,
                has_snapshot,
                records: records.unwrap_or_default(),
            });
        }
        all.order_by_key(|it| it.server);
        all
    }

    /// Whether the data goes from the vault to the server.
    pub(crate) const fn is_back(&self) -> bool {
        self.cargo.is_back()
    }
}

impl Cargo {
    pub(crate) const fn is_back(&self) -> bool {
        matches!(self, Self::TreeBack | Self::FilesBack | Self::Restored)
    }
}

/// What travels between a server and the vault in this step, and for which backup.
pub(crate) fn cargo(step: &Step) -> Option<(ServerId, Arc<str>, Cargo)> {
    if let Cause::Command(command) = &step.cause
        && let Command::AdminRestore { name, to } = &**command
    {
        return Some((*to, name.as_str().into(), Cargo::TreeBack));
    }
    vault_events(step).find_map(|event| {
        let cargo = match event {
            VaultEvent::Copying { file, .. } => Cargo::File(file.clone()),
            VaultEvent::Taken {
                kind: BackupKind::Hot,
                ..
            } => Cargo::Tree,
            VaultEvent::Taken { at_once: true, .. } => Cargo::AllFiles,
            VaultEvent::CopiedBack { .. } => Cargo::FilesBack,
            VaultEvent::Staged { .. } => Cargo::Restored,
            _ => return None,
        };
        Some((event.server()?, Arc::clone(event.backup()), cargo))
    })
}
