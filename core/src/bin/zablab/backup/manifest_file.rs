//! Writes and reads the manifest file of a backup.
//!
//! A manifest is untrusted input, because anyone with write access to the vault (the directory that holds the backups)
//! can edit it. So a file name that leads to another directory is refused.

use std::path::{Component, Path};

use serde::Deserialize;
use zablab_core::storage::backup::{BackupId, Manifest, SourceFault};

use super::json_file;

pub const MANIFEST: &str = "manifest.json";
/// The temporary name under which the manifest is written.
pub const UNFINISHED: &str = "manifest.json.tmp";

pub fn write(dir: &Path, manifest: &Manifest) -> Result<(), SourceFault> {
    json_file::write(dir, MANIFEST, manifest)
}

/// Returns the manifest of a directory, `None` if it has none, or the reason why it is invalid.
pub fn read(dir: &Path) -> Result<Option<Manifest>, String> {
    let Some(manifest) = json_file::read::<Manifest>(dir, MANIFEST).map_err(|e| e.to_string())?
    else {
        return Ok(None);
    };
    if let Some(name) = manifest.names().find(|name| !is_plain(name)) {
        return Err(format!("{name:?} is no file of a server"));
    }
    Ok(Some(manifest))
}

/// The fields that place a backup among the others.
#[derive(Deserialize)]
pub struct Outline {
    pub source: String,
    pub parent: Option<BackupId>,
    pub taken_ms: i64,
}

/// This may succeed where [`read`] refuses a manifest, as it does a later format.
pub fn outline(dir: &Path) -> Option<Outline> {
    serde_json::from_slice(&json_file::bytes(&dir.join(MANIFEST)).ok()?).ok()
}

/// Returns true for the name of a log, a snapshot or an epoch file that has no directory part.
pub fn is_plain(name: &str) -> bool {
    let mut parts = Path::new(name).components();
    let alone =
        matches!((parts.next(), parts.next()), (Some(Component::Normal(it)), None) if it == name);
    let known =
        name.starts_with("log.") || name.starts_with("snapshot.") || name.ends_with("Epoch");
    alone && known
}
