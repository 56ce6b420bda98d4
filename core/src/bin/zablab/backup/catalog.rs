//! The file in which a vault keeps what its manifests cannot say: the order of the backups, and
//! whether each found its server's log. It also shows that a backup existed if its manifest is
//! lost. Earlier releases ignore the file, so a vault may hold backups that it does not list.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use serde::{Deserialize, Serialize};
use zablab_core::storage::backup::{BackupId, Manifest, SourceFault};

use super::json_file::{self, Unreadable};
use super::log_state::LogState;

pub const FILE: &str = "_catalog.json";

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Catalog {
    /// In the order of their completion.
    pub backups: Vec<Entry>,
    /// The directories in which any backup has found a log, even one that is pruned by now.
    pub log_dirs: BTreeSet<String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Entry {
    pub id: BackupId,
    /// `None` if the manifest was unreadable when the backup was listed. Its parent is then
    /// unknown, too.
    pub source: Option<String>,
    pub parent: Option<BackupId>,
    /// `None` for the backup of an earlier release.
    pub log: Option<LogState>,
}

impl Entry {
    pub fn of(manifest: &Manifest, log: Option<LogState>) -> Self {
        Self {
            id: manifest.id.clone(),
            source: Some(manifest.source.clone()),
            parent: manifest.parent.clone(),
            log,
        }
    }
}

impl Catalog {
    pub fn read(vault: &Path) -> Result<Self, Unreadable> {
        json_file::read(vault, FILE).map(Option::unwrap_or_default)
    }

    pub fn write(&self, vault: &Path) -> Result<(), SourceFault> {
        if Self::read(vault).is_err() {
            // It may be a later release's file, or only have the wrong owner.
            let _ = fs::rename(vault.join(FILE), vault.join(format!("{FILE}.unreadable")));
        }
        json_file::write_for_all_readers(vault, FILE, self)
    }

    /// Adds the backups that are not listed, each after the last one that is older by the clock.
    /// `found` has all backups of the vault. One without a time may be the newest.
    pub fn complete(&mut self, found: Vec<(Entry, Option<i64>)>) {
        let described = found.iter().filter(|(it, _)| it.source.is_some());
        let times: BTreeMap<BackupId, Option<i64>> =
            described.map(|(it, ms)| (it.id.clone(), *ms)).collect();
        // The position of a backup that was unreadable is only an upper bound.
        self.backups
            .retain(|it| it.source.is_some() || !times.contains_key(&it.id));
        let mut listed: BTreeSet<BackupId> = self.backups.iter().map(|it| it.id.clone()).collect();
        let listed_times = self.backups.iter().map(|it| *times.get(&it.id)?);
        let listed_times: Vec<Option<i64>> = listed_times.collect();
        let numbered = self.backups.drain(..).enumerate();
        let mut all: Vec<_> = numbered.map(|(at, it)| ((Some(at), None), it)).collect();
        for (entry, ms) in found {
            if listed.insert(entry.id.clone()) {
                let is_older = |it: &Option<i64>| ms.is_none() || (it.is_some() && *it <= ms);
                let after = listed_times.iter().rposition(is_older);
                all.push(((after, Some(ms.unwrap_or(i64::MAX))), entry));
            }
        }
        all.sort_by_key(|(key, _)| *key);
        self.backups = all.into_iter().map(|(_, entry)| entry).collect();
    }
}
