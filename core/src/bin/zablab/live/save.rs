//! The file of `--save`. It grows with the run, so even a killed process leaves what had happened until then.

use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use crate::fsync::fsync;
use crate::output::CliError;
use crate::output::file::Target;

pub struct SaveFile {
    path: PathBuf,
    file: io::Result<File>,
}

impl SaveFile {
    /// Replaces an existing file only once `beginning` has been written, and never replaces an
    /// input.
    pub fn begin(path: &Path, inputs: &[PathBuf], beginning: &str) -> Result<Self, CliError> {
        let target = Target::named(path, inputs, "name another file after --save")?;
        // The file will contain credentials.
        let file = target.begin_private(beginning)?;
        Ok(Self {
            path: path.to_owned(),
            file: Ok(file),
        })
    }

    /// Returns a warning for the first failure. Nothing is written after it, because a file with a
    /// gap would not replay.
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
