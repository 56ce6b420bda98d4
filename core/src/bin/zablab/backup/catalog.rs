//! The file in which a vault keeps what its manifests cannot say: the order of the backups, whose
//! they are, whether each found its server's log, and what the jobs have found. It also shows that
//! a backup existed if its manifest is lost. Early releases ignore the file, so a vault may hold
//! backups that it lacks.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Not;
use std::path::Path;

use serde::{Deserialize, Serialize};
use zablab_core::storage::backup::{BackupId, Manifest, SourceFault};

use super::json_file::{self, Unreadable};
use super::log_state::LogState;
use super::verdict::{Fault, Hex, Verdict};

pub const FILE: &str = "_catalog.json";

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Catalog {
    /// In the order of their completion.
    pub backups: Vec<Entry>,
    /// The directories in which any backup has found a log, even one that is pruned by now.
    pub log_dirs: BTreeSet<String>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Entry {
    pub id: BackupId,
    /// `None` if the manifest was unreadable when the backup was listed. Its parent is then
    /// unknown, too.
    pub source: Option<String>,
    pub parent: Option<BackupId>,
    /// `None` for the backup of an earlier release.
    pub log: Option<LogState>,
    /// Where it found the log. Release 0.7.0 noted that only for the whole vault.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub log_dir: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub myid: Option<i64>,
    /// Whether the directory has moved since the backup, so that `source` overrides the manifest's.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub has_moved: bool,
    /// `None` if it was taken by hand, or by the job of release 0.8.0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verdict: Option<Verdict>,
    /// What is wrong with the chains that begin with this backup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fault: Option<Fault>,
    /// The highest zxid that the server reported to a job which then failed to copy it, while this
    /// backup was the newest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub not_copied: Option<Hex>,
}

impl Entry {
    pub fn of(manifest: &Manifest) -> Self {
        Self {
            id: manifest.id.clone(),
            source: Some(manifest.source.clone()),
            parent: manifest.parent.clone(),
            ..Self::default()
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

    /// The backups of one data directory, oldest first.
    pub fn of_source(&self, source: &str) -> impl DoubleEndedIterator<Item = &Entry> {
        let all = self.backups.iter();
        all.filter(move |it| it.source.as_deref() == Some(source))
    }

    /// The directories in which the backups of one data directory have found its log.
    pub fn log_dirs_of(&self, source: &str) -> BTreeSet<&String> {
        let is_alone = self.of_source(source).count() == self.backups.len();
        let is_unnoted = |it: &Entry| it.log == Some(LogState::Found) && it.log_dir.is_none();
        match is_alone && self.backups.iter().any(is_unnoted) {
            true => self.log_dirs.iter().collect(),
            false => self.of_source(source).flat_map(|it| &it.log_dir).collect(),
        }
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
