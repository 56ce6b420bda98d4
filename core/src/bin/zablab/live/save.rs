//! The file of `--save`. It grows with the run, so even a killed process leaves what had happened until then.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::fsync::fsync;
use crate::output::CliError;

pub struct SaveFile {
    path: PathBuf,
    file: io::Result<File>,
}

impl SaveFile {
    /// Replaces an existing file only once `beginning` has been written, and never replaces the `script`.
    pub fn create(path: &Path, script: Option<&Path>, beginning: &str) -> Result<Self, CliError> {
        let file = replace(path, script, beginning).map_err(|e| {
            let path = path.display();
            CliError::Input(format!("{path}: {e}; name another file after --save"))
        })?;
        Ok(Self {
            path: path.to_owned(),
            file: Ok(file),
        })
    }

    /// Returns a warning for the first failure. Nothing is written after it, because a file with a gap would not replay.
    pub fn append(&mut self, text: &str) -> Option<String> {
        let error = self.file.as_mut().ok()?.write_all(text.as_bytes()).err()?;
        let warning = incomplete(&self.path, &error);
        self.file = Err(error);
        Some(warning)
    }

    pub fn finish(self) -> Result<(), CliError> {
        let done = self.file.and_then(|file| fsync(&file));
        done.map_err(|e| CliError::Input(incomplete(&self.path, &e)))
    }
}

fn incomplete(path: &Path, error: &io::Error) -> String {
    let path = path.display();
    format!("{path}: {error}; the file has only the beginning of the run")
}

fn replace(path: &Path, script: Option<&Path>, beginning: &str) -> io::Result<File> {
    let target = fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    if script.is_some_and(|it| fs::canonicalize(it).is_ok_and(|it| it == target)) {
        return Err(io::Error::other("this is the script"));
    }
    match fs::symlink_metadata(&target) {
        Ok(old) if !old.is_file() => return Err(io::Error::other("this is not a regular file")),
        Ok(old) if old.permissions().readonly() => {
            return Err(io::Error::other("this file is read-only"));
        }
        _ => {}
    }
    let draft = target.with_file_name(format!(".zablab-{}.tmp", std::process::id()));
    let mut options = File::options();
    // The file will contain credentials.
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut file = options.write(true).create_new(true).open(&draft)?;
    let written = file.write_all(beginning.as_bytes());
    let placed = written.and_then(|()| fs::rename(&draft, &target));
    if placed.is_err() {
        let _ = fs::remove_file(&draft);
    }
    placed.map(|()| file)
}
