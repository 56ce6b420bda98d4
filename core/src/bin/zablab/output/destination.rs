//! Finds out what an output path leads to, behind its symbolic links.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{self, Component, Path, PathBuf, Prefix};

/// Each path is absolute.
pub enum Destination {
    New(PathBuf),
    Existing(PathBuf),
    /// A device or a named pipe.
    Device(PathBuf),
    /// Something that the shell has opened, such as `/dev/stdout`. It may be a regular file.
    Descriptor(PathBuf),
}

impl Destination {
    pub fn of(path: &Path) -> io::Result<Self> {
        let mut path = path::absolute(path)?;
        if is_windows_device(&path) {
            return Ok(Self::Device(path));
        }
        // A cycle of links is an error here, so the loop below ends.
        let kind = match path.metadata() {
            Ok(found) if found.is_file() => Self::Existing,
            Ok(found) if found.is_dir() => {
                let reason = "this is a folder, not a regular file";
                return Err(io::Error::new(ErrorKind::IsADirectory, reason));
            }
            Ok(_) => Self::Device,
            Err(error) if error.kind() == ErrorKind::NotFound => Self::New,
            Err(error) => return Err(error),
        };
        while !is_descriptor(&path) {
            let Ok(linked) = path.read_link() else {
                return Ok(kind(path));
            };
            path.pop();
            path.push(linked);
        }
        Ok(Self::Descriptor(path))
    }

    /// The regular file that a rename would make or replace.
    pub(super) fn file(&self) -> Option<&Path> {
        match self {
            Self::New(path) | Self::Existing(path) => Some(path),
            Self::Device(_) | Self::Descriptor(_) => None,
        }
    }

    pub(super) fn is_stdout(&self) -> bool {
        matches!(self, Self::Descriptor(path) if path.ends_with("1"))
    }

    /// Opens it for writing in place.
    pub(super) fn open(&self) -> io::Result<File> {
        match self {
            // Opened anew, it would have its own position, and printing would overwrite it.
            #[cfg(unix)]
            Self::Descriptor(_) if self.is_stdout() => Ok(rustix::io::dup(io::stdout())?.into()),
            Self::Descriptor(path) => File::options().append(true).open(path),
            Self::New(path) | Self::Existing(path) | Self::Device(path) => File::create(path),
        }
    }
}

fn is_descriptor(path: &Path) -> bool {
    let folder = path.parent().and_then(|folder| folder.canonicalize().ok());
    cfg!(unix) && folder.is_some() && folder == fs::canonicalize("/dev/fd").ok()
}

/// The absolute form of a name such as `NUL` begins with `\\.\`, as that of a pipe does.
fn is_windows_device(path: &Path) -> bool {
    matches!(
        path.components().next(),
        Some(Component::Prefix(prefix)) if matches!(prefix.kind(), Prefix::DeviceNS(_))
    )
}
