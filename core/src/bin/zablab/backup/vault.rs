//! A vault: a directory with one subdirectory for each backup. The suffix of a subdirectory's name shows the state of its backup.
//!
//! ```text
//!   VAULT/  .lock  b1/  manifest.json  snapshot.0  log.1      whole
//!                  b2.taking/  manifest.json  log.1           being taken, interrupted, or given up
//!                  b3.beginning/  manifest.json               not begun: it becomes b3.taking
//!           .busy  _pruning/                                  being deleted
//!                  _pruned.json                               what is known of deleted backups
//!                  _catalog.json                              the backups' order and verdicts
//!                  _breaks.json                               where the server's history broke
//!                  _job.json                                  what `backup init` has set up
//! ```
//! A backup is renamed to its final name once all its files are on disk. A process that changes the vault holds the
//! lock, and writes the name of its backup into `.busy`. A complete backup that was interrupted just before the
//! rename is renamed when the vault is next opened for writing.
//!
//! Only files that this program created are ever removed. A directory with an unreadable manifest is reported and left
//! alone.

use std::collections::BTreeMap;
use std::fmt;
use std::fs::{self, File, TryLockError};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::Serialize;
use zablab_core::storage::backup::{
    BackupExtent, BackupId, Link, Links, Manifest, ManifestState, NotRestorable, SourceFault, Way,
    chain_of,
};

use super::breaks::{Break, Breaks};
use super::catalog::{Catalog, Entry};
use super::failures::{ends_at, failed, refused, unwritable, words, words_at};
use super::json_file::Unreadable;
use super::log_state::LogState;
use super::manifest_file::{self, MANIFEST, UNFINISHED};
use super::places::{create_file, inherit_owner, is_there, make_dirs, open_lock};
use super::pruned::Pruned;
use super::source_dir::{SourceDir, listed};
use super::store_dir::sync_dir;
use super::verdict::{Fault, Verdict};
use crate::output::CliError;
use crate::server_files::data_dir::CONTENT_MAX;

const TAKING: &str = ".taking";
const BEGINNING: &str = ".beginning";
const LOCK: &str = ".lock";
/// The name is not in the lock file, because Windows lets nobody else read a locked file.
const BUSY: &str = ".busy";
pub const PRUNING: &str = "_pruning";
const NAME_MAX: usize = 64;
/// How many times a process that wants to change the vault tries to get its lock. Retrying helps because a process that only
/// reads the vault holds the lock just for a moment.
const LOCK_TRIES: u32 = 4;
const LOCK_WAIT: Duration = Duration::from_millis(25);

pub struct VaultDir {
    dir: PathBuf,
    /// The backups, oldest first.
    backups: Vec<StoredBackup>,
    /// The position of each backup in `backups`.
    index: BTreeMap<BackupId, usize>,
    unreadable: Vec<UnreadableBackup>,
    /// Finished backups whose temporary folder is there too, as in a mirror that was first made
    /// while they were being taken.
    leftovers: Vec<BackupId>,
    pruned: Result<Pruned, String>,
    breaks: Result<Breaks, String>,
    /// It lists every backup, also those that the file does not.
    catalog: Catalog,
    catalog_fault: Option<Unreadable>,
    /// The position of each backup in the catalog.
    positions: BTreeMap<BackupId, usize>,
    /// The backup that another process is taking right now.
    busy: Option<String>,
    lock: Option<File>,
}

/// A backup and its directory.
struct StoredBackup {
    manifest: Manifest,
    dir: PathBuf,
}

/// A backup whose manifest is missing or cannot be used.
#[derive(Serialize)]
pub struct UnreadableBackup {
    pub name: String,
    pub why: String,
}

impl UnreadableBackup {
    pub fn id(&self) -> &str {
        self.name.strip_suffix(TAKING).unwrap_or(&self.name)
    }
}

impl fmt::Display for UnreadableBackup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} cannot be read: {}", self.name, self.why)
    }
}

impl VaultDir {
    /// Opens a vault for reading.
    pub fn read(dir: &Path) -> Result<Self, CliError> {
        if !dir.is_dir() {
            return Err(ends_at(dir, &"there is no such vault"));
        }
        let busy = busy(dir);
        let mut vault = Self::open(dir)?;
        vault.busy = busy;
        Ok(vault)
    }

    /// Locks a vault for writing, and creates it if needed.
    pub fn change(dir: &Path) -> Result<Self, CliError> {
        if is_there(dir) && !dir.is_dir() {
            return Err(ends_at(dir, &"a vault is a directory, and this is none"));
        }
        make_dirs(dir)?;
        let path = dir.join(LOCK);
        let lock = open_lock(&path).map_err(|e| unwritable(&path, &e))?;
        let mut tries = (0..LOCK_TRIES).map(|at| {
            std::thread::sleep(LOCK_WAIT * at);
            lock.try_lock()
        });
        let held = tries.find(|held| !matches!(held, Err(TryLockError::WouldBlock)));
        drop(tries);
        match held {
            Some(Ok(())) => {
                let mut vault = Self::open_to_change(dir)?;
                vault.lock = Some(lock);
                Ok(vault)
            }
            Some(Err(TryLockError::Error(e))) => Err(ends_at(&path, &e)),
            Some(Err(TryLockError::WouldBlock)) | None => Err(ends_at(
                dir,
                &"another backup is being taken into this vault, or it is being pruned",
            )),
        }
    }

    /// Reads a locked vault again after a change, and keeps the lock.
    pub fn reload(&mut self) -> Result<(), CliError> {
        let mut vault = Self::open_to_change(&self.dir)?;
        vault.lock = self.lock.take();
        *self = vault;
        Ok(())
    }

    fn open_to_change(dir: &Path) -> Result<Self, CliError> {
        // The name of an earlier backup may still be there.
        let _ = fs::remove_file(dir.join(BUSY));
        let mut vault = Self::open(dir)?;
        vault.name_what_is_whole()?;
        Ok(vault)
    }

    fn open(dir: &Path) -> Result<Self, CliError> {
        let mut vault = Self {
            dir: dir.to_path_buf(),
            backups: Vec::new(),
            index: BTreeMap::new(),
            unreadable: Vec::new(),
            leftovers: Vec::new(),
            pruned: Ok(Pruned::default()),
            breaks: Ok(Breaks::default()),
            catalog: Catalog::default(),
            catalog_fault: None,
            positions: BTreeMap::new(),
            busy: None,
            lock: None,
        };
        let mut dirs = Vec::new();
        for entry in fs::read_dir(dir).map_err(|e| ends_at(dir, &e))? {
            let path = entry.map_err(|e| ends_at(dir, &e))?.path();
            if path.is_dir() {
                dirs.push(path);
            }
        }
        // Sort the directories, so that the finished backup `b1` is found before a leftover `b1.taking`.
        dirs.sort();
        for dir in dirs {
            vault.look_at(dir);
        }
        // These are read last, so that they have the backups that were taken or pruned meanwhile.
        match Catalog::read(dir) {
            Ok(catalog) => vault.catalog = catalog,
            Err(why) => vault.catalog_fault = Some(why),
        }
        vault.pruned = Pruned::read(dir);
        vault.breaks = Breaks::read(dir);
        vault.follow_moves();
        vault.put_in_order();
        vault.note_lost_backups();
        Ok(vault)
    }

    /// Makes the backups of the directory `from` count as backups of `to`, where it is now. The
    /// manifests stay as they are, and the next backup saves the new name in the catalog.
    pub fn move_source(&mut self, from: &str, to: &str) {
        for entry in &mut self.catalog.backups {
            if from != to && entry.source.as_deref() == Some(from) {
                (entry.source, entry.has_moved) = (Some(to.to_owned()), true);
            }
        }
        self.follow_moves();
    }

    fn follow_moves(&mut self) {
        for entry in self.catalog.backups.iter().filter(|it| it.has_moved) {
            if let Some((at, source)) = self.index.get(&entry.id).zip(entry.source.as_ref()) {
                self.backups[*at].manifest.source.clone_from(source);
            }
        }
    }

    fn put_in_order(&mut self) {
        let mut readable: Vec<&Manifest> = self.backups().collect();
        readable.sort_by_key(|it| it.zxid());
        let mut found = Vec::new();
        // A backup that never got its name was never reported as taken.
        for backup in self.unreadable.iter().filter(|it| it.id() == it.name) {
            let id = BackupId::from(backup.id());
            let outline = manifest_file::outline(&self.dir.join(&*id));
            let child = self.backups().find(|it| it.parent.as_ref() == Some(&id));
            // Of a backup and a copy of its folder, the readable one counts as the newer.
            let ms = outline.as_ref().map(|it| it.taken_ms.saturating_sub(1));
            let (source, parent) = outline.map_or((None, None), |it| (Some(it.source), it.parent));
            let entry = Entry {
                id,
                source,
                parent,
                ..Entry::default()
            };
            found.push((entry, ms.or(child.map(|it| it.started_ms))));
        }
        found.extend(readable.iter().map(|it| (Entry::of(it), Some(it.taken_ms))));
        self.catalog.complete(found);
        let listed = self.catalog.backups.iter();
        self.positions = listed.map(|it| it.id.clone()).zip(0..).collect();
        self.backups
            .sort_by_key(|it| self.positions[&it.manifest.id]);
        self.index = self.backups().map(|it| it.id.clone()).zip(0..).collect();
    }

    /// Reports the listed backups that have no manifest. Users may delete old folders by hand, so
    /// a missing folder counts only if a restore would take an older backup in its place.
    fn note_lost_backups(&mut self) {
        let whole = self.backups().filter(|it| it.is_whole());
        let newest: BTreeMap<String, usize> = whole
            .map(|it| (it.source.clone(), self.position(&it.id)))
            .collect();
        for (at, Entry { id, source, .. }) in self.catalog.backups.iter().enumerate() {
            if self.get(id).is_some()
                || self.was_pruned(id)
                || self.unreadable.iter().any(|it| it.id() == &**id)
            {
                continue;
            }
            let in_its_place = source.as_ref().and_then(|it| newest.get(it));
            let why = match self.folder_of(id) {
                Some(dir) if !is_there(&dir.join(MANIFEST)) => format!("{MANIFEST} is missing"),
                None if in_its_place.is_some_and(|it| *it < at) => "its folder is gone".to_owned(),
                _ => continue,
            };
            let name = id.to_string();
            self.unreadable.push(UnreadableBackup { name, why });
        }
    }

    fn look_at(&mut self, dir: PathBuf) {
        let name = dir.file_name().unwrap_or_default().to_string_lossy();
        let name = name.into_owned();
        if name.ends_with(BEGINNING) || name == PRUNING {
            return;
        }
        let why = match manifest_file::read(&dir) {
            Ok(None) if looks_like_a_backup(&name, &dir) => format!("{MANIFEST} is missing"),
            Ok(None) => return,
            Ok(Some(manifest)) if name.strip_suffix(TAKING).unwrap_or(&name) != &*manifest.id => {
                format!("it belongs to backup {}", manifest.id)
            }
            Ok(Some(manifest)) if let Some(named) = self.get(&manifest.id) => {
                if named.is_whole() && named.started_ms == manifest.started_ms {
                    return self.leftovers.push(manifest.id);
                }
                format!(
                    "there is another backup {0}, so move {name} away",
                    manifest.id
                )
            }
            Ok(Some(manifest)) => {
                self.index.insert(manifest.id.clone(), self.backups.len());
                return self.backups.push(StoredBackup { manifest, dir });
            }
            // The root of a volume has folders such as `lost+found`, which only root may read.
            Err(_) if check_name(name.strip_suffix(TAKING).unwrap_or(&name)).is_err() => return,
            Err(why) => format!("{MANIFEST}: {why}"),
        };
        self.unreadable.push(UnreadableBackup { name, why });
    }

    fn name_what_is_whole(&mut self) -> Result<(), CliError> {
        for at in 0..self.backups.len() {
            let StoredBackup { manifest, dir } = &self.backups[at];
            let named = self.dir.join(&*manifest.id);
            if !manifest.is_whole() || *dir == named {
                continue;
            }
            if is_there(&named) {
                let (dir, named) = (dir.display(), named.display());
                eprintln!("{dir} is whole, and cannot get its name: move {named} away");
                continue;
            }
            self.settle(&manifest.id.clone()).map_err(|e| words(&e))?;
            self.backups[at].dir = named;
        }
        Ok(())
    }

    /// The backups in the vault, oldest first.
    pub fn backups(&self) -> impl DoubleEndedIterator<Item = &Manifest> + Clone {
        self.backups.iter().map(|kept| &kept.manifest)
    }

    pub fn unreadable(&self) -> &[UnreadableBackup] {
        &self.unreadable
    }

    pub fn print_leftovers(&self) {
        for id in &self.leftovers {
            let dir = self.taking_dir(id);
            eprintln!(
                "{} is a leftover of the finished {id}, and can be deleted",
                dir.display()
            );
        }
    }

    /// Returns true if another process is taking this backup right now.
    pub fn is_busy(&self, backup: &Manifest) -> bool {
        !backup.is_whole() && self.busy.as_deref() == Some(&*backup.id)
    }

    pub fn get(&self, id: &str) -> Option<&Manifest> {
        self.kept(id).map(|kept| &kept.manifest)
    }

    fn kept(&self, id: &str) -> Option<&StoredBackup> {
        self.index.get(id).map(|at| &self.backups[*at])
    }

    pub fn dir(&self) -> &Path {
        &self.dir
    }

    pub fn dir_of(&self, id: &str) -> PathBuf {
        // A backup that was begun after the vault was opened has not been renamed yet.
        self.kept(id)
            .map_or_else(|| self.taking_dir(id), |kept| kept.dir.clone())
    }

    pub const fn catalog(&self) -> &Catalog {
        &self.catalog
    }

    pub const fn catalog_fault(&self) -> Option<&Unreadable> {
        self.catalog_fault.as_ref()
    }

    /// A backup that was begun after the vault was opened comes last.
    pub fn position(&self, id: &str) -> usize {
        self.positions.get(id).copied().unwrap_or(usize::MAX)
    }

    pub fn entry(&self, id: &str) -> Option<&Entry> {
        self.catalog.backups.get(self.position(id))
    }

    pub fn log_state(&self, id: &str) -> Option<&LogState> {
        self.entry(id)?.log.as_ref()
    }

    pub fn verdict(&self, id: &str) -> Option<&Verdict> {
        self.entry(id)?.verdict.as_ref()
    }

    pub fn fault(&self, id: &str) -> Option<&Fault> {
        self.entry(id)?.fault.as_ref()
    }

    /// Changes the entry of a backup. An unreadable catalog stays until a new backup replaces it.
    pub fn amend(&mut self, id: &str, change: impl FnOnce(&mut Entry)) -> Result<(), CliError> {
        let at = self.position(id);
        self.catalog.backups.get_mut(at).map(change);
        if self.catalog_fault.is_some() {
            return Ok(());
        }
        let mut catalog = self.catalog.clone();
        catalog.backups.retain(|it| !self.is_incomplete(&it.id));
        self.save(&catalog)
    }

    /// Lists a backup as the newest. That comes before its manifest says "whole", so that a killed
    /// process leaves no whole backup without its place and its warning.
    pub fn record(&self, new: Entry) -> Result<(), CliError> {
        let mut catalog = self.catalog.clone();
        let is_kept = |it: &Entry| it.id != new.id && self.folder_of(&it.id).is_some();
        catalog.backups.retain(is_kept);
        catalog.backups.retain(|it| !self.is_incomplete(&it.id));
        catalog.log_dirs.extend(new.log_dir.clone());
        catalog.backups.push(new);
        self.save(&catalog)
    }

    fn is_incomplete(&self, id: &str) -> bool {
        self.get(id).is_some_and(|it| !it.is_whole())
    }

    fn save(&self, catalog: &Catalog) -> Result<(), CliError> {
        let written = catalog.write(&self.dir);
        written.map_err(|e| words_at(&self.dir, &e))
    }

    /// Oldest first. There is none if their file is unreadable.
    pub fn breaks(&self) -> &[Break] {
        self.breaks.as_ref().map_or(&[], |it| &it.breaks)
    }

    /// The breaks that nobody has accepted.
    pub fn open_breaks(&self) -> impl DoubleEndedIterator<Item = &Break> {
        self.breaks().iter().filter(|it| !it.is_accepted)
    }

    pub fn breaks_fault(&self) -> Option<&String> {
        self.breaks.as_ref().err()
    }

    pub fn change_breaks(&mut self, change: impl FnOnce(&mut Breaks)) -> Result<(), CliError> {
        let breaks = self.breaks.as_mut().map_err(|why| refused(why))?;
        change(breaks);
        breaks.write(&self.dir).map_err(|e| words_at(&self.dir, &e))
    }

    /// The temporary name is tried first, because another process may be renaming the folder.
    fn folder_of(&self, id: &str) -> Option<PathBuf> {
        let names = [self.taking_dir(id), self.dir.join(id)];
        names.into_iter().find(|it| is_there(it))
    }

    pub fn pruned(&self) -> Result<&Pruned, &String> {
        self.pruned.as_ref()
    }

    fn was_pruned(&self, id: &str) -> bool {
        self.pruned().is_ok_and(|it| it.names.contains(id))
    }

    pub fn refuse_if_empty(&self) -> Result<(), CliError> {
        match self.backups.is_empty() && self.unreadable.is_empty() {
            true => Err(refused("this vault is empty")),
            false => Ok(()),
        }
    }

    /// The latest interrupted backup with this kind, copy order and source, and with this parent if one is given.
    pub fn interrupted(
        &self,
        kind: BackupExtent,
        way: Way,
        source: &str,
        parent: Option<&str>,
    ) -> Option<&Manifest> {
        self.backups().rfind(|backup| {
            let taking = matches!(backup.state, ManifestState::Taking { .. });
            let same = backup.kind == kind && backup.way == way && backup.source == source;
            taking && same && parent.is_none_or(|parent| backup.parent.as_deref() == Some(parent))
        })
    }

    /// An unused name, such as `full-3`.
    pub fn free_name(&self, kind: BackupExtent) -> String {
        let word = match kind {
            BackupExtent::Full => "full",
            BackupExtent::Incremental => "inc",
        };
        let taken = self.backups.len() + self.pruned().map_or(0, |it| it.names.len());
        let names = (taken + 1..).map(|n| format!("{word}-{n}"));
        let mut names = names.filter(|it| !self.was_pruned(it) && self.entry(it).is_none());
        let free = |name: &String| {
            let ends = ["", TAKING, BEGINNING].iter();
            !ends
                .map(|end| self.dir.join(format!("{name}{end}")))
                .any(|dir| is_there(&dir))
        };
        names.find(free).expect("numbers do not end")
    }

    /// Removes the permanently failed backups of the data directory `source`. They can never be completed.
    pub fn clear(&mut self, source: &str) -> Result<(), CliError> {
        let given_up = |kept: &StoredBackup| {
            let broken = matches!(kept.manifest.state, ManifestState::Broken(_));
            // While a wiped server has no `version-2`, its data directory is the source.
            let of = Path::new(&kept.manifest.source);
            broken
                && (of == Path::new(source) || of.join("version-2") == Path::new(source))
                && kept.dir == self.taking_dir(&kept.manifest.id)
        };
        for kept in self.backups.iter().filter(|kept| given_up(kept)) {
            fs::remove_dir_all(&kept.dir).map_err(|e| ends_at(&kept.dir, &e))?;
        }
        Ok(())
    }

    /// The directory of a backup until it is complete.
    pub fn taking_dir(&self, id: &str) -> PathBuf {
        self.dir.join(format!("{id}{TAKING}"))
    }

    /// Creates the directory of a new backup, with only its manifest in it.
    pub fn begin(&mut self, manifest: &Manifest) -> Result<PathBuf, CliError> {
        let id = &*manifest.id;
        check_name(id)?;
        if self.was_pruned(id) {
            return Err(refused(&format!(
                "{id} was pruned, and a name is used only once: choose another"
            )));
        }
        let (taking, beginning) = (
            self.taking_dir(id),
            self.dir.join(format!("{id}{BEGINNING}")),
        );
        if let Some(there) = [self.dir.join(id), taking.clone()]
            .iter()
            .find(|dir| is_there(dir))
        {
            return Err(ends_at(there, &"it is there already, and stays as it is"));
        }
        if is_there(&beginning) {
            remove_beginning(&beginning)?;
        }
        make_dirs(&beginning)?;
        inherit_owner(&beginning);
        if let Err(fault) = manifest_file::write(&beginning, manifest) {
            remove_beginning(&beginning)?;
            return Err(words(&fault));
        }
        fs::rename(&beginning, &taking).map_err(|e| unwritable(&taking, &e))?;
        sync_dir(&self.dir).map_err(|e| words(&e))?;
        Ok(taking)
    }

    /// Tells readers of the vault which backup is being taken.
    pub fn tell_busy(&self, id: &str) -> Result<(), CliError> {
        let path = self.dir.join(BUSY);
        let told = create_file(&path).and_then(|mut file| file.write_all(id.as_bytes()));
        told.map_err(|e| unwritable(&self.dir, &e))
    }

    /// Renames a complete backup to its final name.
    pub fn settle(&self, id: &str) -> Result<(), SourceFault> {
        let (from, to) = (self.taking_dir(id), self.dir.join(id));
        fs::rename(&from, &to).map_err(|e| failed(&to, &e))?;
        sync_dir(&self.dir)
    }

    /// A backup and its ancestors. The backup may be one that is not finished yet.
    fn manifests_to(&self, tip: &Manifest) -> Result<Vec<Manifest>, NotRestorable> {
        let find = |id: &str| Some(tip).filter(|it| *it.id == *id).or(self.get(id));
        chain_of(&tip.id, |id| find(id).cloned())
    }

    /// A backup and its ancestors, with their files.
    pub fn links(&self, tip: &Manifest) -> Result<Links<SourceDir>, NotRestorable> {
        let link = |manifest: Manifest| {
            let files = SourceDir::of_backup(self.dir_of(&manifest.id));
            Link { manifest, files }
        };
        Ok(self.manifests_to(tip)?.into_iter().map(link).collect())
    }

    /// Like `get`, but with an error that says why there is no such backup.
    pub fn known(&self, id: &str) -> Result<&Manifest, CliError> {
        let mut unreadable = self.unreadable.iter();
        let unreadable = unreadable.find(|one| one.name == id);
        self.get(id).ok_or_else(|| match unreadable {
            Some(one) => refused(&one.to_string()),
            None if self.was_pruned(id) => refused(&format!("the backup {id} was pruned")),
            None => refused(&format!("there is no backup {id} in this vault")),
        })
    }

    /// Returns a message if the backup and its ancestors together are too large to hold in memory for a verify or a restore.
    pub fn too_long(&self, tip: &Manifest) -> Option<String> {
        let (id, chain) = (&tip.id, self.manifests_to(tip).ok()?);
        let bytes = chain
            .iter()
            .map(Manifest::bytes)
            .fold(0, u64::saturating_add);
        (bytes > CONTENT_MAX).then(|| {
            format!(
                "limit reached: {id} and what it goes on from are {bytes} bytes, and at most \
                 {CONTENT_MAX} are verified or restored, as they are kept in memory"
            )
        })
    }
}

/// Such a directory holds at most a manifest. With other files in it, this fails and keeps them.
fn remove_beginning(dir: &Path) -> Result<(), CliError> {
    for name in [MANIFEST, UNFINISHED] {
        let _ = fs::remove_file(dir.join(name));
    }
    fs::remove_dir(dir).map_err(|e| ends_at(dir, &e))
}

/// The name must be one of ours, because users may keep plain copies of a server in a vault.
fn looks_like_a_backup(name: &str, dir: &Path) -> bool {
    let number = name.strip_prefix("full-").or(name.strip_prefix("inc-"));
    number.is_some_and(|it| it.parse::<u64>().is_ok())
        && listed(dir, manifest_file::is_plain).is_ok_and(|files| !files.is_empty())
}

/// The name of the backup that another process is taking into this vault, if any.
fn busy(dir: &Path) -> Option<String> {
    let lock = File::open(dir.join(LOCK)).ok()?;
    match lock.try_lock_shared() {
        Err(TryLockError::WouldBlock) => fs::read_to_string(dir.join(BUSY)).ok(),
        Ok(()) | Err(TryLockError::Error(_)) => None,
    }
}

/// Refuses a name that is not safe as a directory name in the vault.
pub fn check_name(id: &str) -> Result<(), CliError> {
    let fits = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let good = id.len() <= NAME_MAX
        && id.starts_with(|c: char| c.is_ascii_alphanumeric())
        && id.chars().all(fits)
        && ![TAKING, BEGINNING].iter().any(|end| id.ends_with(end));
    good.then_some(()).ok_or_else(|| {
        refused(&format!(
            "{id:?} is no name for a backup: letters, digits, - _ . up to {NAME_MAX}"
        ))
    })
}
