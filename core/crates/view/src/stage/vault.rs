//! The vault in a scene: its backups, the files that travel in a move, and how far a restore is.

use std::sync::Arc;

use crate::cover::percent_copied;
use crate::writes::{WriteId, Writes};
use zablab_sim::world::vault::{self, BackupKind, Declared, Work};
use zablab_sim::world::{Cause, Command, Outcome, Step, VaultEvent};
use zablab_store::base::{Order, ServerId};
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::FileName;
use zablab_store::storage::backup::{NotRestorable, State};

#[derive(Clone, Debug, Default)]
pub(super) struct Vault {
    /// In the order in which they were begun.
    pub(super) backups: Vec<Backup>,
    /// No server reaches it.
    pub(super) is_cut: bool,
    /// The joint restore that is under way.
    pub(super) restore: Option<Restore>,
}

#[derive(Clone, Debug)]
pub(super) struct Backup {
    pub(super) name: Arc<str>,
    pub(super) kind: BackupKind,
    pub(super) source: ServerId,
    /// The backup that an increment goes on from, and the first write that it adds.
    pub(super) parent: Option<Arc<str>>,
    pub(super) first: Option<Zxid>,
    pub(super) last: Zxid,
    pub(super) status: Status,
    /// Those of the story's writes that a restore of it brings back.
    pub(super) writes: Vec<WriteId>,
}

/// What an operator knows of a backup. Damage is not known before a verification has found it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Status {
    /// So many percent are copied.
    Copying(u8),
    Stopped(u8),
    /// It will never be complete.
    Broken,
    Complete,
    Verified,
    /// Its bytes are not those that were copied.
    Damaged,
    /// Its bytes are right, and a trial recovery from them fails.
    Unusable,
    /// It rests on this backup, which is missing or of no use.
    Needs(Arc<str>),
    /// It has been deleted since the last stop.
    Deleted,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Restore {
    /// The last write that stays.
    pub(super) point: Zxid,
    /// The number of writes with an OK that it gives up.
    pub(super) given_up: usize,
    pub(super) is_done: bool,
}

/// Files on their way between a server and the vault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Transfer {
    pub(crate) server: ServerId,
    pub(super) backup: Arc<str>,
    pub(super) cargo: Cargo,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Cargo {
    File(FileName),
    AllFiles,
    /// A snapshot that is streamed from memory.
    Tree,
    /// The backup goes to the server.
    Back,
}

impl Transfer {
    /// Does it go from the vault to the server?
    pub(crate) fn is_back(&self) -> bool {
        self.cargo == Cargo::Back
    }
}

impl Vault {
    /// `named` are the records of the story's writes.
    pub(super) fn of(writes: &Writes<'_>, named: &[Arc<Record>]) -> Self {
        let (world, vault) = (writes.world(), writes.world().vault());
        let mut all: Vec<_> = vault.iter().collect();
        all.order_by_key(|(_, it)| (it.begun_at, it.zxid));
        let failures = all.iter().filter_map(|(name, it)| {
            let why = it.judged.as_ref()?.0.restorable.as_ref().err()?;
            Some(failure(name, why))
        });
        let failures: Vec<(&Arc<str>, Status)> = failures.collect();
        let mut backups: Vec<Backup> = Vec::new();
        for (name, backup) in all {
            let failure = failures.iter().find(|(it, _)| *it == name);
            let is_sound = |parent: &&Arc<str>| {
                let parent = backups.iter().find(|it| it.name == **parent);
                parent.is_some_and(|it| matches!(it.status, Status::Complete | Status::Verified))
            };
            let parent = backup.manifest.parent.as_ref();
            let status = match (status(backup), failure) {
                (Status::Complete | Status::Verified, _)
                    if let Some(parent) = parent.filter(|it| !is_sound(it)) =>
                {
                    Status::Needs(Arc::clone(parent))
                }
                (Status::Complete | Status::Verified, Some((_, failure))) => failure.clone(),
                (status, _) => status,
            };
            let ids = named.iter().map(|it| writes.id_of(it));
            backups.push(Backup {
                name: Arc::clone(name),
                kind: backup.kind,
                source: backup.source,
                parent: parent.cloned(),
                first: parent.and(backup.manifest.log()).map(|it| it.first),
                last: backup.zxid,
                status,
                writes: ids.filter(|it| writes.is_in_backup(*it, backup)).collect(),
            });
        }
        Self {
            backups,
            is_cut: vault.cut,
            restore: world
                .restoring()
                .map(|it| Restore::of(it.declared(), false)),
        }
    }

    /// Keeps the backups that have gone since `before` in their places. `is_seen` lets those go that had gone even earlier.
    pub(super) fn keep_deleted(self: &mut Arc<Self>, before: &Self, is_seen: bool) {
        if is_seen && self.backups.iter().any(Backup::is_deleted) {
            Arc::make_mut(self).backups.retain(|it| !it.is_deleted());
        }
        let earlier = before
            .backups
            .iter()
            .filter(|it| !(is_seen && it.is_deleted()));
        for (at, backup) in earlier.enumerate() {
            if self.backups.iter().all(|it| it.name != backup.name) {
                let backups = &mut Arc::make_mut(self).backups;
                let deleted = Backup {
                    status: Status::Deleted,
                    ..backup.clone()
                };
                backups.insert(at.min(backups.len()), deleted);
            }
        }
    }
}

impl Backup {
    fn is_deleted(&self) -> bool {
        self.status == Status::Deleted
    }
}

impl Restore {
    fn of(declared: &Declared, is_done: bool) -> Self {
        Self {
            point: declared.zxid,
            given_up: declared.lost.len(),
            is_done,
        }
    }

    /// The restore that one of these steps completes.
    pub(super) fn done_in(steps: &[Step]) -> Option<Self> {
        events(steps).find_map(|event| match event {
            VaultEvent::Restored { declared, .. } => Some(Self::of(declared, true)),
            _ => None,
        })
    }
}

/// What travels in these steps, once for each server.
pub(super) fn transfers(steps: &[Step]) -> Vec<Transfer> {
    let streamed = steps.iter().filter_map(|step| match &step.cause {
        Cause::Command(command) if let Command::AdminRestore { name, to } = &**command => {
            Some(Transfer {
                server: *to,
                backup: name.as_str().into(),
                cargo: Cargo::Back,
            })
        }
        _ => None,
    });
    let copied = events(steps).filter_map(|event| {
        let cargo = match event {
            VaultEvent::Copying { file, .. } => Cargo::File(file.clone()),
            VaultEvent::Taken {
                at_once: true,
                kind,
                ..
            } => match kind {
                BackupKind::Hot => Cargo::Tree,
                _ => Cargo::AllFiles,
            },
            VaultEvent::Staged { .. } | VaultEvent::CopiedBack { .. } => Cargo::Back,
            _ => return None,
        };
        Some(Transfer {
            server: event.server()?,
            backup: Arc::clone(event.backup()),
            cargo,
        })
    });
    let mut all: Vec<Transfer> = streamed.chain(copied).collect();
    all.order_by_key(|it| it.server);
    all.dedup_by_key(|it| it.server);
    all
}

fn events(steps: &[Step]) -> impl Iterator<Item = &VaultEvent> {
    let outcomes = steps.iter().flat_map(|it| &it.outcomes);
    outcomes.filter_map(|outcome| match outcome {
        Outcome::Vault(event) => Some(event),
        _ => None,
    })
}

/// How a backup stands by itself.
fn status(backup: &vault::Backup) -> Status {
    match (&backup.manifest.state, &backup.work) {
        (State::Broken(_), _) => Status::Broken,
        (State::Taking { done, all }, Work::Running(_)) => {
            Status::Copying(percent_copied(*done, *all))
        }
        (State::Taking { done, all }, _) => Status::Stopped(percent_copied(*done, *all)),
        (State::Whole, _) if backup.judged.is_some() && backup.counts() => Status::Verified,
        (State::Whole, _) => Status::Complete,
    }
}

/// Which backup of a chain a failed verification blames, and for what.
fn failure<'a>(verified: &'a Arc<str>, why: &'a NotRestorable) -> (&'a Arc<str>, Status) {
    match why {
        NotRestorable::PartMissing { backup, .. } | NotRestorable::ChecksumWrong { backup, .. } => {
            (backup, Status::Damaged)
        }
        _ => (verified, Status::Unusable),
    }
}
