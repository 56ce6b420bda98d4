//! Locates the directories of the server that is backed up, and says what is known of its log.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use zablab_core::model::{Epoch, Zxid};
use zablab_core::protocol::Profile;
use zablab_core::storage::LastLog;
use zablab_core::storage::backup::{LastRecord, Source};
use zablab_core::storage::judge::RestoreNote;
use zablab_core::storage::scan::{self, zxid_in_name};

use super::chain::{Chain, Write};
use super::copy_check;
use super::failures::{ends_at, words};
use super::places::{apart, to_be};
use super::source_dir::{SourceDir, listed};
use super::vault::VaultDir;
use crate::args::TakeOptions;
use crate::output::CliError;
use crate::server_files::data_dir::{content, holds, restore_note, version_2};
use crate::server_files::layout::{self, MayLack, ServerDirs, Servers};
use crate::server_files::log_search;

pub struct Server {
    /// The canonical path of the snapshots, which identifies the source however it was spelled.
    pub name: String,
    pub dirs: ServerDirs,
    pub myid: Option<i64>,
    /// Whether an option says where the log is.
    pub is_log_named: bool,
    /// What a restore has noted in the directory.
    pub restored: Option<(Zxid, Epoch)>,
    snapshots: PathBuf,
    /// It need not exist if it comes from `zoo.cfg`.
    logs: PathBuf,
}

impl Server {
    pub fn of(options: &TakeOptions) -> Result<Self, CliError> {
        let dirs = locate(options)?;
        dirs.print_notes();
        log_is_known(&dirs)?;
        let server = Self::at(dirs, &options.to)?;
        if to_be(&server.logs)? != Path::new(&server.name) && holds(&server.snapshots, "log.") {
            let dir = server.snapshots.display();
            eprintln!("the logs in {dir} are left out: with --log-dir they lie there alone");
        }
        Ok(server)
    }

    /// Fails if the directories overlap with the vault.
    pub fn at(dirs: ServerDirs, vault: &Path) -> Result<Self, CliError> {
        let snapshots = version_2(&dirs.dir)?;
        let logs = match &dirs.log_dir {
            Some(dir) if dir.exists() => version_2(dir)?,
            Some(dir) => dir.clone(),
            None => snapshots.clone(),
        };
        let own = [&dirs.dir, &snapshots, &logs]
            .into_iter()
            .chain(&dirs.log_dir);
        let own: Vec<&Path> = own.map(PathBuf::as_path).filter(|it| it.exists()).collect();
        apart(vault, &own)?;
        let real = fs::canonicalize(&snapshots).map_err(|e| ends_at(&snapshots, &e))?;
        let config = dirs.config.as_ref();
        let has_one_dir =
            config.is_some_and(|it| it.log_dir.is_none() || it.log_dir == it.data_dir);
        // The check of the copied files warns of an unreadable note.
        let note = restore_note(&snapshots.join(RestoreNote::FILE));
        Ok(Self {
            name: real.display().to_string(),
            // Whoever may read only `version-2` can still back it up.
            myid: layout::myid(&dirs.dir)
                .ok()
                .flatten()
                .and_then(|(_, it)| it.meant()),
            is_log_named: dirs.log_dir.is_some() || has_one_dir,
            restored: note.ok().flatten().map(|it| (it.zxid, it.epoch)),
            dirs,
            snapshots,
            logs,
        })
    }

    /// Finds the server's backups in a vault. They may name one of the `earlier_paths` of its
    /// directory, or a link to it, and members on different machines may have the same path.
    pub fn claim(
        &self,
        vault: &mut VaultDir,
        earlier_paths: &BTreeSet<String>,
    ) -> Result<(), CliError> {
        let other_member = |vault: &VaultDir, source: &str| {
            let theirs = vault
                .catalog()
                .of_source(source)
                .rev()
                .find_map(|it| it.myid);
            theirs.zip(self.myid).filter(|(theirs, own)| theirs != own)
        };
        if let Some((theirs, own)) = other_member(vault, &self.name) {
            let why = format!(
                "its backups of {} are those of server {theirs}, and this is server {own}. Give \
                 each member a vault of its own",
                self.name
            );
            return Err(ends_at(vault.dir(), &why));
        }
        for source in BTreeSet::from_iter(vault.backups().map(|it| it.source.clone())) {
            let leads_here = fs::canonicalize(&source).is_ok_and(|it| it == Path::new(&self.name));
            if (leads_here || earlier_paths.contains(&source))
                && other_member(vault, &source).is_none()
            {
                vault.move_source(&source, &self.name);
            }
        }
        Ok(())
    }

    pub fn files(&self) -> SourceDir {
        SourceDir::new(self.snapshots.clone(), self.logs.clone())
    }

    /// This also finds an unreadable directory before anything is written.
    pub fn files_to_copy(&self) -> Result<SourceDir, CliError> {
        let mut source = self.files();
        source.names().map_err(|fault| words(&fault))?;
        if self.dirs.config.as_ref().is_some_and(|it| it.trust_empty) {
            source.trust_empty().map_err(|fault| words(&fault))?;
        }
        Ok(source)
    }

    /// Whether it still has the last record of a chain or, if that has none, its snapshot.
    pub fn has_end_of(&self, vault: &VaultDir, chain: &Chain) -> bool {
        let (files, full) = (self.files(), chain.root());
        let base = full.snapshot.as_ref().filter(|it| it.zxid == chain.last());
        let has_record = |end: &LastRecord| copy_check::has_record(&files.path(&end.file), 0, end);
        chain.tip().end().is_some_and(has_record)
            || base.is_some_and(|it| {
                copy_check::is_still_there(&it.file, &vault.dir_of(&full.id), &files)
            })
    }

    pub fn has_log(&self) -> bool {
        holds(&self.logs, "log.")
    }

    pub fn log_dir_name(&self) -> String {
        canonical(&self.logs)
    }

    pub fn last_logged(&self) -> Option<Write> {
        last_logged(&self.logs)
    }

    /// The log's `version-2`, if it should exist and does not. A copy of a log need not lie in
    /// such a folder, so this relies on `zoo.cfg` or on where earlier backups found the log.
    pub fn missing_log_dir(&self, known: &BTreeSet<String>) -> Option<String> {
        let dir = self.dirs.log_dir.as_ref()?.join("version-2");
        let config = self.dirs.config.as_ref();
        let is_configured = config.is_some_and(|it| it.log_dir == self.dirs.log_dir);
        let name = canonical(&dir);
        // The name of a folder that existed ends with a separator, so texts cannot be compared.
        let is_known = known.iter().any(|it| Path::new(it) == Path::new(&name));
        (!dir.is_dir() && (is_configured || is_known)).then_some(name)
    }
}

/// The last transaction in the logs of a directory, to which a server may be writing.
pub fn last_logged(dir: &Path) -> Option<Write> {
    let mut logs = listed(dir, |name| zxid_in_name(name, "log") >= Zxid::ZERO).ok()?;
    logs.sort_by_key(|name| zxid_in_name(name, "log"));
    logs.into_iter().rev().find_map(|name| {
        let bytes = content(&dir.join(&*name), &mut 0).ok()?;
        let file = BTreeMap::from([(name, bytes)]);
        let records = scan::records(&file, Zxid::ZERO, LastLog::MayBeTorn);
        let last = records.map_while(Result::ok).last()?.record;
        Some(Write {
            zxid: last.zxid(),
            ms: last.txn.header.time_ms,
        })
    })
}

/// A `dataLogDir` that does not exist may lie on an unmounted volume, and the snapshots are still
/// worth saving. If there are none, or if the path is misspelled, it is bad input.
fn locate(options: &TakeOptions) -> Result<ServerDirs, CliError> {
    let find = |may_lack| {
        let server = Servers {
            may_lack,
            ..options.server()
        };
        layout::places(&server, Profile::V3_8_0).map(|mut all| all.remove(0))
    };
    let may_be_unmounted = |dirs: &ServerDirs| {
        dirs.config.iter().all(|it| it.misread.is_empty())
            && version_2(&dirs.dir).is_ok_and(|it| holds(&it, "snapshot."))
    };
    let without_log = || find(MayLack::LogDir).ok().filter(may_be_unmounted);
    find(MayLack::Neither).or_else(|error| without_log().ok_or(error))
}

fn canonical(dir: &Path) -> String {
    to_be(dir).as_deref().unwrap_or(dir).display().to_string()
}

/// Refuses to leave out a log that may be the server's, because the backup would then lack the newest writes.
fn log_is_known(place: &ServerDirs) -> Result<(), CliError> {
    let searched = place.log_dir.is_none() && !place.is_at_home();
    if searched
        && !holds(&version_2(&place.dir)?, "log.")
        && !log_search::candidates(&place.dir).is_empty()
    {
        return Err(ends_at(
            &place.dir,
            &"name its log directory with --log-dir or --config",
        ));
    }
    Ok(())
}
