//! Writes and reads the JSON files of a vault. Each says its format, and that of a later release
//! is refused.

use std::io::{self, ErrorKind, Read, Write};
use std::path::Path;
use std::{fmt, fs};

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use zablab_core::storage::backup::SourceFault;

use super::failures::not_written;
use super::places::{create_file, let_all_read};
use super::store_dir::sync_dir;
use crate::fsync::fsync;

/// The format version that this release reads and writes.
const NOW: u64 = 1;
/// A manifest needs about 500 bytes for each file, and a catalog as much for each backup.
const BYTES_MAX: u64 = 64 << 20;

#[derive(Serialize)]
struct InFile<'a, T> {
    format: u64,
    #[serde(flatten)]
    content: &'a T,
}

/// Why a file cannot be used.
pub enum Unreadable {
    Denied,
    Invalid(String),
}

impl Unreadable {
    /// The message for a file that a job cannot write anew.
    pub fn with_advice(&self, path: &Path) -> String {
        let next = match self {
            Self::Denied => "",
            Self::Invalid(_) => "; get it back from a copy of the vault, or move it away",
        };
        format!("{} cannot be read: {self}{next}", path.display())
    }
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Denied => "Permission denied; give all files of the vault to its owner",
            Self::Invalid(why) => why,
        })
    }
}

/// Writes atomically: to `NAME.tmp`, which is synced and then renamed.
pub fn write(dir: &Path, name: &str, content: &impl Serialize) -> Result<(), SourceFault> {
    write_with(dir, name, content, |_| {})
}

/// For the files that hold none of a server's data, and that every user of the vault needs.
pub fn write_for_all_readers(
    dir: &Path,
    name: &str,
    content: &impl Serialize,
) -> Result<(), SourceFault> {
    write_with(dir, name, content, let_all_read)
}

fn write_with(
    dir: &Path,
    name: &str,
    content: &impl Serialize,
    set_access: fn(&fs::File),
) -> Result<(), SourceFault> {
    let (path, tmp) = (dir.join(name), dir.join(format!("{name}.tmp")));
    let format = NOW;
    let written = create_file(&tmp).and_then(|mut file| {
        set_access(&file);
        file.write_all(&serde_json::to_vec_pretty(&InFile { format, content })?)?;
        fsync(&file)
    });
    let placed = written.and_then(|()| fs::rename(&tmp, &path));
    placed.map_err(|e| not_written(&path, &e))?;
    sync_dir(dir)
}

/// Returns `None` if there is no such file.
pub fn read<T: DeserializeOwned>(dir: &Path, name: &str) -> Result<Option<T>, Unreadable> {
    match bytes(&dir.join(name)) {
        Ok(text) => parse(&text).map(Some).map_err(Unreadable::Invalid),
        Err(e) if e.kind() == ErrorKind::NotFound => Ok(None),
        Err(e) if e.kind() == ErrorKind::PermissionDenied => Err(Unreadable::Denied),
        Err(e) => Err(Unreadable::Invalid(e.to_string())),
    }
}

/// Fails for a file that is too large to be one of ours.
pub fn bytes(path: &Path) -> io::Result<Vec<u8>> {
    let mut text = Vec::new();
    let mut file = fs::File::open(path)?.take(BYTES_MAX + 1);
    if file.read_to_end(&mut text)? as u64 > BYTES_MAX {
        let why = format!("it is larger than the limit of {} MiB", BYTES_MAX >> 20);
        return Err(io::Error::other(why));
    }
    Ok(text)
}

fn parse<T: DeserializeOwned>(text: &[u8]) -> Result<T, String> {
    let mut value: Value = serde_json::from_slice(text).map_err(|e| e.to_string())?;
    let format = value.as_object_mut().and_then(|all| all.remove("format"));
    match format.as_ref().and_then(Value::as_u64) {
        Some(NOW) => serde_json::from_value(value).map_err(|e| e.to_string()),
        Some(later) if later > NOW => Err(format!(
            "format {later} is of a later release, this one reads {NOW}"
        )),
        _ => Err("it does not say its format".to_owned()),
    }
}
