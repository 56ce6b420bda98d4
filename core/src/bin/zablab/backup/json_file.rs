//! Writes and reads the JSON files of a vault. Each says its format, and that of a later release
//! is refused.

use std::fs;
use std::io::{ErrorKind, Write};
use std::path::Path;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use zablab_core::storage::backup::SourceFault;

use super::failures::failed;
use super::places::create_file;
use super::store_dir::sync_dir;
use crate::fsync::fsync;

/// The format version that this release reads and writes.
const NOW: u64 = 1;

#[derive(Serialize)]
struct InFile<'a, T> {
    format: u64,
    #[serde(flatten)]
    content: &'a T,
}

/// Writes atomically: to `NAME.tmp`, which is synced and then renamed.
pub fn write(dir: &Path, name: &str, content: &impl Serialize) -> Result<(), SourceFault> {
    let (path, tmp) = (dir.join(name), dir.join(format!("{name}.tmp")));
    let format = NOW;
    let text = serde_json::to_vec_pretty(&InFile { format, content });
    let text = text.map_err(|e| failed(&path, &e))?;
    let written = create_file(&tmp).and_then(|mut file| {
        file.write_all(&text)?;
        fsync(&file)
    });
    let placed = written.and_then(|()| fs::rename(&tmp, &path));
    placed.map_err(|e| match e.kind() {
        ErrorKind::StorageFull => SourceFault::Full,
        _ => failed(&path, &e),
    })?;
    sync_dir(dir)
}

/// Returns the content, `None` if there is no such file, or the reason why it is invalid.
pub fn read<T: DeserializeOwned>(dir: &Path, name: &str) -> Result<Option<T>, String> {
    let text = match fs::read(dir.join(name)) {
        Ok(text) => text,
        Err(e) if e.kind() == ErrorKind::NotFound => return Ok(None),
        Err(e) => return Err(e.to_string()),
    };
    let mut value: Value = serde_json::from_slice(&text).map_err(|e| e.to_string())?;
    let format = value.as_object_mut().and_then(|all| all.remove("format"));
    match format.as_ref().and_then(Value::as_u64) {
        Some(NOW) => serde_json::from_value(value).map_err(|e| e.to_string()),
        Some(later) if later > NOW => Err(format!(
            "format {later} is of a later release, this one reads {NOW}"
        )),
        _ => Err("it does not say its format".to_owned()),
    }
}
