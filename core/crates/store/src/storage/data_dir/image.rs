//! A disk image: the files of a real data directory, imported into a simulation run.
//!
//! An image's bytes determine what happens, so it is recorded as an input of the run, like a user's command. A script refers to
//! the image by a name that the user chose. A saved run also stores the image's SHA-256, so that a replay with different bytes
//! is detected.
//!
//! An image is read-only and has no pending writes. For a simulated disk, see
//! [`crate::storage::disk`].

use std::collections::BTreeMap;
use std::fmt;
use std::fmt::Write;

use sha2::{Digest, Sha256};

use crate::storage::content::Content;
use crate::storage::disk::ReadFiles;
use crate::storage::op::FileName;

/// The maximum number of bytes hashed at once.
const PIECE: u64 = 256 << 10;

#[derive(Clone, PartialEq, Eq)]
pub struct Image {
    /// The name by which scripts refer to this image.
    pub name: String,
    /// The digest of its files, 64 hexadecimal digits.
    pub sha256: String,
    files: BTreeMap<FileName, Content>,
}

/// Computes an image's digest incrementally. For each file in order, it hashes the name, a zero
/// byte, the length as 8 bytes, and the content without trailing zeros.
pub struct Digesting {
    name: String,
    files: BTreeMap<FileName, Content>,
    hash: Sha256,
    /// The number of files that are completely hashed.
    passed: usize,
    /// The offset in the current file, or `None` before its name is hashed.
    at: Option<u64>,
}

impl fmt::Debug for Image {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Image({:?}, {} files)", self.name, self.files.len())
    }
}

impl ReadFiles for Image {
    fn names(&self) -> Vec<FileName> {
        self.files.names()
    }

    fn content(&self, name: &str) -> Option<&Content> {
        self.files.content(name)
    }
}

impl Image {
    /// An image of these files.
    pub fn new(name: &str, files: BTreeMap<FileName, Content>) -> Self {
        let mut work = Digesting::new(name, files);
        while !work.advance(u64::MAX) {}
        work.finish()
    }

    pub const fn files(&self) -> &BTreeMap<FileName, Content> {
        &self.files
    }
}

impl Digesting {
    pub fn new(name: &str, files: BTreeMap<FileName, Content>) -> Self {
        Self {
            name: name.to_owned(),
            files,
            hash: Sha256::new(),
            passed: 0,
            at: None,
        }
    }

    /// Hashes about `bytes` more bytes. Returns true when all files are hashed.
    pub fn advance(&mut self, bytes: u64) -> bool {
        let mut left = bytes;
        while let Some((name, content)) = self.files.iter().nth(self.passed) {
            let at = *self.at.get_or_insert_with(|| {
                self.hash.update(name.as_bytes());
                self.hash.update([0]);
                self.hash.update(content.len().to_be_bytes());
                0
            });
            if at >= content.data_end() {
                (self.at, self.passed) = (None, self.passed + 1);
                continue;
            }
            if left == 0 {
                return false;
            }
            let end = content.data_end().min(at + PIECE.min(left));
            self.hash.update(content.read(at..end));
            left -= end - at;
            self.at = Some(end);
        }
        true
    }

    /// Returns the image. Call this after [`Self::advance`] has returned true.
    pub fn finish(self) -> Image {
        let mut sha256 = String::new();
        for byte in self.hash.finalize() {
            write!(sha256, "{byte:02x}").expect("writing to a string cannot fail");
        }
        Image {
            name: self.name,
            sha256,
            files: self.files,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_digest_knows_names_lengths_and_bytes_and_not_how_it_was_made() {
        let files = |name: &str, bytes: &[u8], len| {
            let mut content = Content::from(bytes);
            content.set_len(len);
            BTreeMap::from([(FileName::from(name), content)])
        };
        let digest = |files| Image::new("a", files).sha256;
        let one = digest(files("log.1", b"abc", 100));
        assert_ne!(one, digest(files("log.2", b"abc", 100)));
        assert_ne!(one, digest(files("log.1", b"abd", 100)));
        assert_ne!(one, digest(files("log.1", b"abc", 101)));
        let mut slow = Digesting::new("b", files("log.1", b"abc", 100));
        while !slow.advance(1) {}
        assert_eq!(one, slow.finish().sha256);
    }
}
