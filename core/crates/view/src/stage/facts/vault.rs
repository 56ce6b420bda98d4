//! What the stage shows of the backups in the vault.
//!
//! A deleted backup stays as an outline until the next chapter, or as long as another rests on it.

use std::sync::Arc;

use super::contents::BackupContents;
use super::restore::Restore;
use crate::facts::servers::cover::percent_copied;
use crate::facts::writes::Writes;
use zablab_sim::check::Monitor;
use zablab_sim::world::vault::{self, BackupKind, CopyState};
use zablab_store::base::{Instant, Order, ServerId};
use zablab_store::model::Zxid;
use zablab_store::storage::backup::{ManifestState, NotRestorable};
use zablab_store::storage::scan;

#[derive(Clone, Debug, Default)]
pub(crate) struct VaultFacts {
    /// The backups, in the order in which they were started.
    pub(crate) backups: Vec<BackupFacts>,
    /// Whether the link to the vault is cut.
    pub(crate) is_cut: bool,
    /// The restore of the whole ensemble that is in progress.
    pub(crate) restore: Option<Restore>,
    /// The files, for a trial replay.
    pub(crate) stored: vault::Vault,
}

#[derive(Clone, Debug)]
pub(crate) struct BackupFacts {
    pub(crate) name: Arc<str>,
    pub(crate) kind: BackupKind,
    pub(crate) source: ServerId,
    /// For an incremental backup, the backup that it continues.
    pub(crate) parent: Option<Arc<str>>,
    /// The last zxid of that parent.
    pub(crate) follows: Option<Zxid>,
    pub(crate) last: Zxid,
    pub(crate) status: BackupStatus,
    pub(crate) contents: Arc<BackupContents>,
    /// Tells the backup from an earlier one of the same name.
    begun_at: Instant,
    /// While it is being copied, the last zxid that its source had logged at the start.
    source_end: Option<Zxid>,
    pub(crate) bytes: u64,
}

/// What an operator knows of a backup. Damage is not known before a verification has found it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BackupStatus {
    /// The backup is being copied, and this percentage is done.
    Copying(u8),
    Stopped(u8),
    /// The backup failed and can never be completed.
    Broken,
    Complete,
    Verified,
    /// The backup's files are missing or have changed since they were copied.
    Damaged,
    /// The backup's files are intact, but a trial recovery from them fails.
    Unusable,
    /// The backup is incremental, and its ancestor `parent` is missing or unusable.
    Needs {
        parent: Arc<str>,
        /// Whether a verification has already rejected the backup because of its parent.
        is_refused: bool,
    },
    /// The backup has been deleted since playback last stopped.
    Deleted,
}

impl VaultFacts {
    /// Reads the vault. What an `earlier` reading has decoded is not decoded again.
    pub(crate) fn of(writes: &Writes<'_>, monitor: &Monitor, earlier: &Self) -> Self {
        let (world, vault) = (writes.world(), writes.world().vault());
        let mut all: Vec<_> = vault.iter().collect();
        all.order_by_key(|(_, it)| (it.begun_at, it.zxid, !it.stands_alone()));
        let failures = all.iter().filter_map(|(name, it)| {
            let why = it.judged.as_ref()?.0.restorable.as_ref().err()?;
            Some(failure(name, why))
        });
        let failures: Vec<(&Arc<str>, BackupStatus)> = failures.collect();
        let mut backups: Vec<BackupFacts> = Vec::new();
        for (name, backup) in all {
            let failure = failures.iter().find(|(it, _)| *it == name);
            let lacking = |name: &Arc<str>| {
                let parent = backups.iter().rfind(|it| it.name == *name);
                match parent.map(|it| &it.status) {
                    Some(status) if status.is_whole() => None,
                    Some(BackupStatus::Needs { parent, .. }) => Some(Arc::clone(parent)),
                    _ => Some(Arc::clone(name)),
                }
            };
            let parent = backup.manifest.parent.as_ref();
            let status = match (status(backup), failure) {
                (BackupStatus::Complete | BackupStatus::Verified, _)
                    if let Some(parent) = parent.and_then(lacking) =>
                {
                    BackupStatus::Needs {
                        parent,
                        is_refused: !backup.counts(),
                    }
                }
                (BackupStatus::Complete | BackupStatus::Verified, Some((_, failure))) => {
                    failure.clone()
                }
                (status, _) => status,
            };
            let known = earlier
                .get(name)
                .filter(|it| (it.begun_at, it.source) == (backup.begun_at, backup.source));
            let mut contents = known.map(|it| Arc::clone(&it.contents)).unwrap_or_default();
            contents.update(backup, (writes, monitor));
            let logged = || scan::last_zxid(&world.host(backup.source).disk).ok();
            let source_end = backup
                .work
                .job()
                .and_then(|_| known.and_then(|it| it.source_end).or_else(logged));
            backups.push(BackupFacts {
                source_end,
                name: Arc::clone(name),
                kind: backup.kind,
                source: backup.source,
                parent: parent.cloned(),
                follows: backup.manifest.follows_zxid,
                last: backup.zxid,
                status,
                contents,
                begun_at: backup.begun_at,
                bytes: backup.bytes(),
            });
        }
        Self {
            backups,
            is_cut: vault.cut,
            stored: vault.clone(),
            restore: Restore::running(writes),
        }
    }

    pub(crate) fn get(&self, name: &str) -> Option<&BackupFacts> {
        self.backups.iter().find(|it| *it.name == *name)
    }

    /// Adds the backups that were deleted since `before`. `is_seen` means that playback stopped
    /// there, so that the earlier deletions need not be shown any longer.
    pub(crate) fn keep_deleted(self: &mut Arc<Self>, before: &Arc<Self>, is_seen: bool) {
        if Arc::ptr_eq(self, before) && !is_seen {
            return;
        }
        for (at, backup) in before.backups.iter().enumerate() {
            // A rule withdraws an increment that finds nothing new.
            let is_withdrawn =
                matches!(backup.status, BackupStatus::Copying(_)) && backup.bytes == 0;
            if self.get(&backup.name).is_none() && !is_withdrawn {
                let backups = &mut Arc::make_mut(self).backups;
                backups.insert(at.min(backups.len()), backup.deleted());
            }
        }
        for old in before
            .backups
            .iter()
            .rev()
            .filter(|it| is_seen && it.is_deleted())
        {
            if self
                .backups
                .iter()
                .all(|it| it.parent.as_ref() != Some(&old.name))
            {
                Arc::make_mut(self)
                    .backups
                    .retain(|it| it.name != old.name || !it.is_deleted());
            }
        }
    }
}

impl BackupStatus {
    /// Whether the backup is complete and has no known damage.
    pub(crate) const fn is_whole(&self) -> bool {
        matches!(self, Self::Complete | Self::Verified)
    }
}

impl BackupFacts {
    fn deleted(&self) -> Self {
        Self {
            status: BackupStatus::Deleted,
            contents: Arc::default(),
            source_end: None,
            ..self.clone()
        }
    }

    /// The newest write of which the backup holds anything, or held anything before its deletion.
    pub(crate) fn top(&self) -> Zxid {
        match self.is_deleted() {
            true => self.last,
            false => self
                .contents
                .zxids
                .last()
                .or(self.follows)
                .unwrap_or_default()
                .max(self.contents.fuzzy_end()),
        }
    }

    /// Like [`Self::top`], but with the records that a running copy has set out to fetch.
    pub(crate) fn aim(&self) -> Zxid {
        self.top().max(self.source_end.unwrap_or_default())
    }

    pub(crate) fn is_deleted(&self) -> bool {
        self.status == BackupStatus::Deleted
    }
}

/// The status of the backup itself, ignoring the backups that it builds on.
fn status(backup: &vault::Backup) -> BackupStatus {
    match (&backup.manifest.state, &backup.work) {
        (ManifestState::Broken(_), _) => BackupStatus::Broken,
        (ManifestState::Taking { done, all }, CopyState::Running(_)) => {
            BackupStatus::Copying(percent_copied(*done, *all))
        }
        (ManifestState::Taking { done, all }, _) => {
            BackupStatus::Stopped(percent_copied(*done, *all))
        }
        (ManifestState::Whole, _) if backup.judged.is_some() && backup.counts() => {
            BackupStatus::Verified
        }
        (ManifestState::Whole, _) => BackupStatus::Complete,
    }
}

/// For a failed verification, returns the backup to blame (the verified one or one of its parents) and the status to show for it.
fn failure<'a>(verified: &'a Arc<str>, why: &'a NotRestorable) -> (&'a Arc<str>, BackupStatus) {
    match why {
        NotRestorable::PartMissing { backup, .. } | NotRestorable::ChecksumWrong { backup, .. } => {
            (backup, BackupStatus::Damaged)
        }
        _ => (verified, BackupStatus::Unusable),
    }
}
