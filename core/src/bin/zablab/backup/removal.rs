//! Deletes a backup, so that a killed process leaves it either whole or gone. Its directory is
//! first renamed to one that does not count as a backup.

use std::fs;
use std::path::{Path, PathBuf};

use zablab_core::storage::backup::Manifest;

use super::failures::{ends_at, refused, words};
use super::manifest_file::{self, MANIFEST, UNFINISHED};
use super::places::is_there;
use super::source_dir::listed;
use super::store_dir::sync_dir;
use super::vault::{PRUNING, VaultDir};
use crate::output::CliError;

pub fn remove(vault: &VaultDir, id: &str) -> Result<(), CliError> {
    let dir = vault.dir_of(id);
    fs::rename(&dir, vault.dir().join(PRUNING)).map_err(|e| ends_at(&dir, &e))?;
    // After a power loss, the backup must not come back without its files or its parent.
    sync_dir(vault.dir()).map_err(|e| words(&e))?;
    finish(vault)
}

/// Deletes the renamed backup, if there is one.
pub fn finish(vault: &VaultDir) -> Result<(), CliError> {
    let dir = vault.dir().join(PRUNING);
    if !is_there(&dir) {
        return Ok(());
    }
    if let Ok(Some(manifest)) = manifest_file::read(&dir) {
        let files = own_files(&dir, &manifest);
        for path in files.map_err(|why| refused(&format!("{why}: move it away")))? {
            fs::remove_file(&path).map_err(|e| ends_at(&path, &e))?;
        }
    }
    fs::remove_dir(&dir).map_err(|e| ends_at(&dir, &format!("{e}: move it away")))
}

/// The files of a backup, with the manifest last because it identifies the others. Fails if
/// somebody has put anything else there, or if the directory lies outside the vault.
pub fn own_files(dir: &Path, manifest: &Manifest) -> Result<Vec<PathBuf>, String> {
    if dir.is_symlink() {
        return Err(format!("{} is a symbolic link", dir.display()));
    }
    let mut files = Vec::new();
    for name in listed(dir, |name| name != MANIFEST).map_err(|e| e.to_string())? {
        let is_own = match manifest.is_whole() {
            true => manifest.files.iter().any(|part| part.name == name),
            // The manifest does not yet name the files that were being copied.
            false => manifest_file::is_plain(&name) || &*name == UNFINISHED,
        };
        let path = dir.join(&*name);
        if !is_own || path.is_dir() {
            return Err(format!("{} is no part of a backup", path.display()));
        }
        files.push(path);
    }
    files.push(dir.join(MANIFEST));
    Ok(files)
}
