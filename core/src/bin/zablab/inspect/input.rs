//! A file to inspect. Its first and last bytes tell what it is, so the rest is read only when its turn comes.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::PathBuf;

use zablab_core::live::refuse_run_file;
use zablab_core::storage::snapshot::{self, items::Items};
use zablab_core::storage::{Content, Corrupt, FileName, Packing, log_writer};

use crate::output::{self, CliError};
use crate::server_files::data_dir;

/// How many bytes are read at each end of a file.
const END_BYTES: u64 = 64;

pub struct Input {
    pub path: PathBuf,
    pub name: FileName,
    /// The first and last bytes at their offsets, or everything if `is_loaded`.
    pub ends: Content,
    /// A pipe can be read only once, so it is loaded whole.
    is_loaded: bool,
    /// Whether a whole vault was named, whose files overlap and are too many to list each.
    pub is_of_vault: bool,
}

impl Input {
    pub fn open(path: PathBuf, is_of_vault: bool) -> Result<Self, CliError> {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let mut input = Self {
            name: name.as_ref().into(),
            ends: Content::default(),
            is_loaded: !path.is_file(),
            is_of_vault,
            path,
        };
        input.ends = match input.is_loaded {
            true => data_dir::content(&input.path, &mut 0)?,
            false => input.read_ends().map_err(|e| input.unreadable(&e))?,
        };
        let start = input.ends.read(0..input.ends.len().min(END_BYTES));
        refuse_run_file(&start).map_err(|e| output::bad_script(&input.path, &e))?;
        Ok(input)
    }

    /// The content decides before the name, because a snapshot downloaded from ZooKeeper's AdminServer may have any name.
    pub fn is_snapshot(&self) -> bool {
        let start = self.ends.read(0..4);
        start != log_writer::MAGIC
            && (start == snapshot::MAGIC
                || self.packing() != Packing::Plain
                || self.name.starts_with("snapshot."))
    }

    pub fn packing(&self) -> Packing {
        Packing::of_bytes(&self.ends)
    }

    pub fn content(&self) -> Result<Content, CliError> {
        match self.is_loaded {
            true => Ok(self.ends.clone()),
            false => data_dir::content(&self.path, &mut 0),
        }
    }

    /// Opens the file as a snapshot. The inner error says why it is none.
    pub fn items(&self) -> Result<Result<Items, Corrupt>, CliError> {
        if self.is_loaded {
            return Ok(Items::open(self.packing(), self.ends.clone(), true));
        }
        let file = File::open(&self.path).map_err(|e| self.unreadable(&e))?;
        Ok(Items::stream(self.packing(), file, true))
    }

    fn read_ends(&self) -> io::Result<Content> {
        let mut file = File::open(&self.path)?;
        let mut ends = Content::default();
        for offset in [0, file.metadata()?.len().saturating_sub(END_BYTES)] {
            let mut bytes = Vec::new();
            file.seek(SeekFrom::Start(offset))?;
            (&file).take(END_BYTES).read_to_end(&mut bytes)?;
            ends.write(offset, &bytes);
        }
        Ok(ends)
    }

    fn unreadable(&self, error: &io::Error) -> CliError {
        CliError::Input(format!("{}: {error}", self.path.display()))
    }
}
