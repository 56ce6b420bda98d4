//! Writes and reads the manifest file of a backup.
//!
//! A manifest is untrusted input, because anyone with write access to the vault (the directory that holds the backups)
//! can edit it. So a file name that leads to another directory is refused, and so is the format of a later release.

use std::fs;
use std::io::{ErrorKind, Write};
use std::path::{Component, Path};

use serde::Serialize;
use serde_json::Value;
use zablab_core::storage::backup::{Manifest, SourceFault};

use super::failures::failed;
use super::places::create_file;
use super::store_dir::sync_dir;

pub const MANIFEST: &str = "manifest.json";
/// The temporary name under which the manifest is written.
pub const UNFINISHED: &str = "manifest.json.tmp";
/// The JSON key of the format version.
const FORMAT: &str = "format";
/// The format version that this release reads and writes.
const NOW: u64 = 1;

#[derive(Serialize)]
struct InFile<'a> {
    format: u64,
    #[serde(flatten)]
    manifest: &'a Manifest,
}

/// Writes a manifest atomically: to a temporary file, which is synced and then renamed.
pub fn write(dir: &Path, manifest: &Manifest) -> Result<(), SourceFault> {
    let path = dir.join(MANIFEST);
    let tmp = dir.join(UNFINISHED);
    let format = NOW;
    let text = serde_json::to_vec_pretty(&InFile { format, manifest });
    let text = text.map_err(|e| failed(&path, &e))?;
    let written = create_file(&tmp).and_then(|mut file| {
        file.write_all(&text)?;
        file.sync_all()
    });
    let placed = written.and_then(|()| fs::rename(&tmp, &path));
    placed.map_err(|e| match e.kind() {
        ErrorKind::StorageFull => SourceFault::Full,
        _ => failed(&path, &e),
    })?;
    sync_dir(dir)
}

/// Returns the manifest of a directory, `None` if it has none, or the reason why it is invalid.
pub fn read(dir: &Path) -> Result<Option<Manifest>, String> {
    let text = match fs::read(dir.join(MANIFEST)) {
        Ok(text) => text,
        Err(e) if e.kind() == ErrorKind::NotFound => return Ok(None),
        Err(e) => return Err(e.to_string()),
    };
    let mut value: Value = serde_json::from_slice(&text).map_err(|e| e.to_string())?;
    let format = value.as_object_mut().and_then(|all| all.remove(FORMAT));
    match format.as_ref().and_then(Value::as_u64) {
        Some(NOW) => {}
        Some(later) if later > NOW => {
            return Err(format!(
                "format {later} is of a later release, this one reads {NOW}"
            ));
        }
        _ => return Err("it does not say its format".to_owned()),
    }
    let manifest: Manifest = serde_json::from_value(value).map_err(|e| e.to_string())?;
    if let Some(name) = manifest.names().find(|name| !is_plain(name)) {
        return Err(format!("{name:?} is no file of a server"));
    }
    Ok(Some(manifest))
}

/// Returns true for the name of a log, a snapshot or an epoch file that has no directory part.
fn is_plain(name: &str) -> bool {
    let mut parts = Path::new(name).components();
    let alone =
        matches!((parts.next(), parts.next()), (Some(Component::Normal(it)), None) if it == name);
    let known =
        name.starts_with("log.") || name.starts_with("snapshot.") || name.ends_with("Epoch");
    alone && known
}
