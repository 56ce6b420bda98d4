//! Keeps the output and the run file of a run. Each map gets a new folder, so that nothing is
//! overwritten and no file of an earlier map passes for one of this.

use std::fs::{self, DirBuilder};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use zablab_core::base::Text;
use zablab_core::text;

use super::run::Run;
use crate::output::CliError;
use crate::output::file::Target;

const ADVICE: &str = "name another folder with --keep";
const DEFAULT_PARENT: &str = "zablab-runs";

pub struct Keeper {
    parent: Option<PathBuf>,
    /// It is made for the first run that is kept.
    folder: OnceLock<io::Result<PathBuf>>,
}

/// The paths of a run's files.
pub struct Kept {
    pub output: String,
    pub run_file: String,
}

impl Kept {
    pub fn text(&self) -> Text {
        let lines = [
            text!("output    {path}", "程序输出  {path}"; path = self.output),
            text!("run file  {path}", "运行文件  {path}"; path = self.run_file),
        ];
        Text::joined(
            lines.map(|line| line.map(|line| format!("  {line}"))),
            "\n",
            "\n",
        )
    }
}

impl Keeper {
    pub fn new(parent: Option<&Path>) -> Result<Self, CliError> {
        if let Some(parent) = parent {
            let trial = new_folder(parent, "map").and_then(fs::remove_dir);
            trial.map_err(|error| unwritable(parent, &error))?;
        }
        Ok(Self {
            parent: parent.map(Path::to_owned),
            folder: OnceLock::new(),
        })
    }

    pub fn keep(&self, name: &str, run: &Run) -> Result<Kept, CliError> {
        let parent = self.parent.as_deref().unwrap_or(Path::new(DEFAULT_PARENT));
        // The runs are not wasted if the current folder is read-only.
        let folder = self.folder.get_or_init(|| {
            new_folder(parent, "map").or_else(|_| new_folder(&std::env::temp_dir(), "zablab-map"))
        });
        let folder = folder.as_ref().map_err(|error| unwritable(parent, error))?;
        let write = |extension: &str, bytes: &[u8]| -> Result<String, CliError> {
            let path = folder.join(name).with_extension(extension);
            Target::unused(&path, ADVICE)?.write(bytes)?;
            Ok(path.display().to_string())
        };
        Ok(Kept {
            output: write("txt", &run.ended.output.bytes())?,
            run_file: write("zabrun", run.run_file.as_bytes())?,
        })
    }
}

fn new_folder(parent: &Path, name: &str) -> io::Result<PathBuf> {
    fs::create_dir_all(parent)?;
    let builder = &mut DirBuilder::new();
    // A run file contains the credentials that the program sent.
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
    let mut number = 1;
    loop {
        let folder = parent.join(format!("{name}-{number}"));
        match builder.create(&folder) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => number += 1,
            made => return made.map(|()| folder),
        }
    }
}

fn unwritable(path: &Path, error: &io::Error) -> CliError {
    let path = path.display();
    CliError::Input(format!("{path}: {error}; {ADVICE}"))
}
