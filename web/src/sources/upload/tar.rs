//! Passes the members of a dropped tar archive to the simulator, which imports them as servers' disks.

use std::collections::BTreeMap;

use zablab_lab::{FileEvent, MemberEvent, Unpacking, Unread};

use super::inflate::Inflating;
use super::words::Skipped;
use super::{ImportStopped, Upload, UploadedFile};

/// The contents of the files read from the archive so far. They are kept until the archive ends, because a later member
/// may be a hard link to one of them, and a link has no bytes of its own. The simulator's size limit for an import also
/// bounds this memory.
#[derive(Default)]
struct Earlier {
    files: BTreeMap<String, BufferedBytes>,
    /// The file whose bytes are being read, unless it is skipped.
    open: Option<String>,
}

struct BufferedBytes {
    len: u64,
    /// The file's content as chunks with their offsets, leaving out the zeros with which a log is preallocated.
    parts: Vec<(u64, Vec<u8>)>,
}

impl Upload {
    pub(super) async fn tar(
        &mut self,
        source: UploadedFile<'_>,
        mut inflating: Inflating,
    ) -> Result<(), ImportStopped> {
        let (mut unpacking, mut earlier) = (Unpacking::new(), Earlier::default());
        let mut see = |upload: &mut Self, bytes: &[u8]| {
            let mut taken = Ok(());
            let pushed = unpacking.push_members(bytes, &mut |member| {
                if taken.is_ok() {
                    taken = upload.member(source, member, &mut earlier);
                }
            });
            taken?;
            pushed.map_err(|bad| upload.refuse(source, bad.text()))
        };
        let all = 0..source.len();
        if !self.unpack(source, all, &mut inflating, &mut see).await? {
            return Err(self.unread(source, Unread::Gzip));
        }
        if inflating.left_bytes_over() {
            self.skips.add(Skipped::AfterEnd, source.path);
        }
        let whole = unpacking.finish();
        whole.map_err(|bad| self.refuse(source, bad.text()))
    }

    fn member(
        &mut self,
        source: UploadedFile<'_>,
        member: MemberEvent<'_>,
        earlier: &mut Earlier,
    ) -> Result<(), ImportStopped> {
        match member {
            // Old archives store a directory as an empty file.
            MemberEvent::Piece(FileEvent::File { path, .. }) if path.ends_with('/') => {
                earlier.open = None
            }
            MemberEvent::Piece(FileEvent::File { path, len }) => {
                let path = source.path_of(path);
                earlier.open = None;
                if self.wants_member(&path)? {
                    self.piece(FileEvent::File { path: &path, len })?;
                    let parts = Vec::new();
                    earlier
                        .files
                        .insert(path.clone(), BufferedBytes { len, parts });
                    earlier.open = Some(path);
                }
            }
            MemberEvent::Piece(FileEvent::Bytes { offset, bytes }) => {
                let open = earlier.open.as_ref();
                let kept = open.and_then(|path| earlier.files.get_mut(path));
                if let Some((kept, last)) = kept.zip(bytes.iter().rposition(|byte| *byte != 0)) {
                    let bytes = &bytes[..=last];
                    self.piece(FileEvent::Bytes { offset, bytes })?;
                    kept.parts.push((offset, bytes.to_vec()));
                }
            }
            MemberEvent::HardLink { path, target } => {
                let path = source.path_of(path);
                if self.wants_member(&path)? {
                    match earlier.files.get(&source.path_of(target)) {
                        Some(kept) => self.copy(&path, kept)?,
                        None => self.skips.add(Skipped::Link, &path),
                    }
                }
            }
            // Report every skipped special member, such as a symbolic link. Even one whose name ZooKeeper would ignore may
            // stand for a server's directory.
            MemberEvent::Special { path } => self.skips.add(Skipped::Link, &source.path_of(path)),
            MemberEvent::AfterEnd => self.skips.add(Skipped::AfterEnd, source.path),
        }
        Ok(())
    }

    fn copy(&mut self, path: &str, kept: &BufferedBytes) -> Result<(), ImportStopped> {
        let len = kept.len;
        self.piece(FileEvent::File { path, len })?;
        for &(offset, ref bytes) in &kept.parts {
            self.piece(FileEvent::Bytes { offset, bytes })?;
        }
        Ok(())
    }
}
