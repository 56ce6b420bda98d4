//! Passes the members of a dropped zip to the simulator, which imports them as servers' disks.
//!
//! Only the central directory at the end of a zip has every member's length, so it is read first. The members are then
//! read piece by piece like any other file, because a zip of preallocated logs can be larger than the page's memory.

use std::io;

use js_sys::Uint8Array;
use rawzip::{CompressionMethod, MAX_CENTRAL_DIRECTORY_RECORD_SIZE, ReaderAt, ZipLocator};
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;
use zablab_lab::FileEvent;

use super::inflate::Inflating;
use super::words::{self, Skipped};
use super::{ImportStopped, Upload, UploadedFile};

/// The central directory must lie within this many bytes of the end, which is enough for some 30,000 members.
const TAIL: u64 = 4 << 20;
/// The length of the fixed part of a member's local header. Its last two fields are the lengths of the file name and of the
/// extra fields, both of which come after it.
const HEADER: u64 = 30;

/// A file in the central directory.
struct ZipEntry {
    path: String,
    header_at: u64,
    packed_len: u64,
    len: u64,
    crc: u32,
    method: CompressionMethod,
    is_encrypted: bool,
    is_link: bool,
}

/// The last bytes of a zip file. They are read in advance, because `rawzip` reads synchronously while a browser reads files
/// only asynchronously.
struct ZipTail {
    start: u64,
    bytes: Vec<u8>,
}

impl ReaderAt for ZipTail {
    fn read_at(&self, buffer: &mut [u8], offset: u64) -> io::Result<usize> {
        let offset = offset.checked_sub(self.start);
        self.bytes
            .read_at(buffer, offset.ok_or(io::ErrorKind::FileTooLarge)?)
    }
}

/// The files in a zip, or `None` if its central directory is damaged or not entirely in the tail.
fn entries(tail: &ZipTail) -> Option<Vec<ZipEntry>> {
    let mut buffer = vec![0; MAX_CENTRAL_DIRECTORY_RECORD_SIZE];
    let end = tail.start + tail.bytes.len() as u64;
    let zip = ZipLocator::new()
        .locate_in_reader(tail, &mut buffer, end)
        .ok()?;
    let (mut list, mut all) = (zip.entries(&mut buffer), Vec::new());
    while let Some(entry) = list.next_entry().ok()? {
        all.push(ZipEntry {
            // Zips made by Windows PowerShell 5 have backslashes in their paths.
            path: String::from_utf8_lossy(entry.file_path().as_bytes()).replace('\\', "/"),
            header_at: entry.local_header_offset(),
            packed_len: entry.compressed_size_hint(),
            len: entry.uncompressed_size_hint(),
            crc: entry.crc32(),
            method: entry.compression_method(),
            is_encrypted: entry.flags().is_encrypted(),
            is_link: entry.mode().is_symlink(),
        });
    }
    let whole = all.len() as u64 == zip.entries_hint();
    all.retain(|entry| !entry.path.ends_with('/'));
    whole.then_some(all)
}

/// The paths of the files in a zip. There are none if it cannot be read.
pub(crate) async fn paths_in_zip(file: &Blob) -> Vec<String> {
    let start = (file.size() as u64).saturating_sub(TAIL);
    let read = async {
        let tail = file.slice_with_f64(start as f64).ok()?;
        let bytes = Uint8Array::new(&JsFuture::from(tail.array_buffer()).await.ok()?).to_vec();
        entries(&ZipTail { start, bytes })
    };
    read.await.into_iter().flatten().map(|it| it.path).collect()
}

impl Upload {
    pub(super) async fn zip(&mut self, source: UploadedFile<'_>) -> Result<(), ImportStopped> {
        let start = source.len().saturating_sub(TAIL);
        let bytes = self.bytes(source, start..source.len()).await?;
        let Some(entries) = entries(&ZipTail { start, bytes }) else {
            return Err(self.refuse(source, words::no_zip_list()));
        };
        for entry in &entries {
            let path = source.path_of(&entry.path);
            if entry.is_link {
                self.skips.add(Skipped::Link, &path);
            } else if self.wants_member(&path)? {
                let len = entry.len;
                self.piece(FileEvent::File { path: &path, len })?;
                self.zip_member(source, entry).await?;
            }
        }
        Ok(())
    }

    async fn zip_member(
        &mut self,
        source: UploadedFile<'_>,
        entry: &ZipEntry,
    ) -> Result<(), ImportStopped> {
        let mut inflating = match entry.method {
            _ if entry.is_encrypted => {
                return Err(self.refuse(source, words::encrypted(&entry.path)));
            }
            CompressionMethod::STORE => Inflating::Stored,
            CompressionMethod::DEFLATE => Inflating::deflate(),
            _ => return Err(self.refuse(source, words::unknown_method(&entry.path))),
        };
        let damaged = |upload: &Self| upload.refuse(source, words::damaged(&entry.path));
        let at = entry.header_at.min(source.len());
        let header = self.bytes(source, at..at + HEADER).await?;
        let [b'P', b'K', 3, 4, .., n0, n1, e0, e1] = header[..] else {
            return Err(damaged(self));
        };
        let [name, extra] = [[n0, n1], [e0, e1]].map(|len| u64::from(u16::from_le_bytes(len)));
        let start = at + HEADER + name + extra;
        let range = start..start.saturating_add(entry.packed_len);

        let (mut offset, mut crc) = (0, crc32fast::Hasher::new());
        let mut see = |upload: &mut Self, bytes: &[u8]| {
            upload.piece(FileEvent::Bytes { offset, bytes })?;
            crc.update(bytes);
            offset += bytes.len() as u64;
            Ok(())
        };
        let whole = self.unpack(source, range, &mut inflating, &mut see).await?;
        match whole && (offset, crc.finalize()) == (entry.len, entry.crc) {
            true => Ok(()),
            false => Err(damaged(self)),
        }
    }
}
