//! The traits `Source`, which a backup reads files from, and `Store`, which it writes them to.
//!
//! `Source` is implemented for simulated disks and for in-memory backups. Code that reads real directories has its own
//! implementation. A source may change between two calls: files can grow or vanish.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::manifest::FilePart;
use crate::storage::content::Content;
use crate::storage::disk::ReadFiles;
use crate::storage::op::FileName;

/// Why an operation on a source or a store failed. It can be retried, but a backup gives up on a file that is `Gone`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum SourceFault {
    /// The file does not exist, or has been deleted.
    Gone(FileName),
    /// The store has no space left.
    Full,
    /// The source or the store cannot be reached.
    Cut,
    /// Any other error, with the message from the source or store.
    Failed(Arc<str>),
}

/// A readable set of files: either a server's files that are being backed up, or the files of a stored backup.
pub trait Source {
    /// The names of the files that currently exist.
    fn names(&self) -> Result<Vec<FileName>, SourceFault>;

    /// The length of a file now.
    fn len(&self, name: &FileName) -> Result<u64, SourceFault>;

    /// Appends `len` bytes from offset `at` to `to`, or fewer at the end of the file. On an error, `to` is unchanged.
    fn append(
        &self,
        name: &FileName,
        at: u64,
        len: u64,
        to: &mut Vec<u8>,
    ) -> Result<(), SourceFault>;

    /// Reads a range of a file into a new buffer.
    fn read(&self, name: &FileName, at: u64, len: u64) -> Result<Vec<u8>, SourceFault> {
        let mut bytes = Vec::new();
        self.append(name, at, len, &mut bytes)?;
        Ok(bytes)
    }

    /// The approximate size of a file without preallocated zeros. It is used only to report progress.
    fn used(&self, name: &FileName) -> Result<u64, SourceFault> {
        self.len(name)
    }

    /// The whole content of a file, if it is in memory and can be shared without copying.
    fn shared(&self, _name: &FileName) -> Option<Content> {
        None
    }
}

impl<R: ReadFiles> Source for R {
    fn names(&self) -> Result<Vec<FileName>, SourceFault> {
        Ok(ReadFiles::names(self))
    }

    fn len(&self, name: &FileName) -> Result<u64, SourceFault> {
        there(self, name).map(Content::len)
    }

    fn append(
        &self,
        name: &FileName,
        at: u64,
        len: u64,
        to: &mut Vec<u8>,
    ) -> Result<(), SourceFault> {
        let content = there(self, name)?;
        to.extend_from_slice(&content.read(at..at.saturating_add(len)));
        Ok(())
    }

    fn used(&self, name: &FileName) -> Result<u64, SourceFault> {
        there(self, name).map(Content::data_end)
    }

    fn shared(&self, name: &FileName) -> Option<Content> {
        self.content(name).cloned()
    }
}

fn there<'a>(files: &'a impl ReadFiles, name: &FileName) -> Result<&'a Content, SourceFault> {
    files
        .content(name)
        .ok_or_else(|| SourceFault::Gone(name.clone()))
}

/// The destination of a backup or a restore. If a backup holds only the tail of a file, that tail is stored under the file's
/// name, starting at offset 0.
pub trait Store {
    /// Creates an empty file, replacing any file with that name.
    fn create(&mut self, name: &FileName) -> Result<(), SourceFault>;

    /// Appends bytes to a file. `at` is the offset at which they start.
    fn write(&mut self, name: &FileName, at: u64, bytes: &[u8]) -> Result<(), SourceFault>;

    /// Makes a completely written file durable.
    fn finish(&mut self, name: &FileName) -> Result<(), SourceFault>;

    /// Removes a file that was started but will not be finished.
    fn discard(&mut self, name: &FileName) -> Result<(), SourceFault>;

    /// Removes every file that is not in `parts`, such as one left by an interrupted backup.
    fn keep_only(&mut self, parts: &[FilePart]) -> Result<(), SourceFault>;

    /// Returns the store's own hasher, if it has one. Otherwise the caller hashes the bytes that it writes.
    fn digester(&mut self) -> Option<&mut dyn Digester> {
        None
    }
}

/// A store that hashes the written bytes itself, concurrently with other work.
pub trait Digester {
    /// The SHA-256 of all bytes written since the last file was created, in hexadecimal digits.
    fn digest(&mut self) -> Result<String, SourceFault>;
}

impl Store for BTreeMap<FileName, Content> {
    fn create(&mut self, name: &FileName) -> Result<(), SourceFault> {
        self.insert(name.clone(), Content::default());
        Ok(())
    }

    fn write(&mut self, name: &FileName, at: u64, bytes: &[u8]) -> Result<(), SourceFault> {
        let file = self.get_mut(name);
        let file = file.ok_or_else(|| SourceFault::Gone(name.clone()))?;
        file.write(at, bytes);
        Ok(())
    }

    fn finish(&mut self, _name: &FileName) -> Result<(), SourceFault> {
        Ok(())
    }

    fn discard(&mut self, name: &FileName) -> Result<(), SourceFault> {
        self.remove(name);
        Ok(())
    }

    fn keep_only(&mut self, parts: &[FilePart]) -> Result<(), SourceFault> {
        self.retain(|name, _| parts.iter().any(|part| part.name == *name));
        Ok(())
    }
}
