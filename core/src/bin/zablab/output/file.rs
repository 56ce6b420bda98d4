//! Writes the output files of all verbs. Only a vault and a restore have their own way.
//!
//! A verb asks for a [`Target`] before it starts to work, so that a refusal comes at once. The
//! content goes into a draft beside the target, which is renamed or copied when it is whole.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use tempfile::TempPath;
use zablab_core::base::Text;
use zablab_core::text;

use super::destination::Destination;
use super::{CliError, io_reason, lang, protected};
use crate::fsync::fsync;

/// A path that may be written.
pub struct Target {
    path: PathBuf,
    destination: Destination,
    /// The next step, with which every error ends.
    advice: &'static str,
    is_private: bool,
}

struct Draft {
    path: TempPath,
    /// False if a rename could change who has access, or leave a hard link with the old content.
    may_rename: bool,
}

impl Target {
    /// A file whose name the verb chooses. Its folder is made when it is written.
    pub fn chosen(path: &Path, inputs: &[PathBuf], advice: &'static str) -> Result<Self, CliError> {
        let target = Self {
            path: path.to_owned(),
            destination: Destination::of(path)
                .map_err(|error| failure(path, &io_reason(&error), advice))?,
            advice,
            is_private: false,
        };
        target.check(inputs).map_err(|error| target.error(&error))?;
        Ok(target)
    }

    /// A file that the user names. A missing folder is taken for a typing mistake.
    pub fn named(path: &Path, inputs: &[PathBuf], advice: &'static str) -> Result<Self, CliError> {
        let target = Self::chosen(path, inputs, advice)?;
        match &target.destination {
            Destination::New(file) if !folder_of(file).is_dir() => {
                let reason = text!("this is not in an existing folder", "所在的目录不存在");
                Err(failure(path, &reason, advice))
            }
            _ => Ok(target),
        }
    }

    /// A file that must not exist yet.
    pub fn unused(path: &Path, advice: &'static str) -> Result<Self, CliError> {
        match path.symlink_metadata() {
            Ok(_) => Err(failure(
                path,
                &text!(
                    "is there already; nothing was written",
                    "已经存在，没有写入任何内容"
                ),
                advice,
            )),
            Err(_) => Self::chosen(path, &[], advice),
        }
    }

    pub fn write(&self, content: impl AsRef<[u8]>) -> Result<(), CliError> {
        self.write_with(|file| file.write_all(content.as_ref()))
            .map(drop)
    }

    pub fn write_with(
        &self,
        fill: impl FnOnce(&mut File) -> io::Result<()>,
    ) -> Result<File, CliError> {
        let (file, draft) = self.fill_draft(fill).map_err(|error| self.error(&error))?;
        self.finish(draft).map(|()| file)
    }

    /// Begins a regular file that only its owner can read, and returns it so that it can grow.
    pub fn begin_private(mut self, beginning: &str) -> Result<File, CliError> {
        if self.destination.file().is_none() {
            return Err(self.error(&io::Error::other("this is not a regular file")));
        }
        self.is_private = true;
        self.write_with(|file| file.write_all(beginning.as_bytes()))
    }

    fn check(&self, inputs: &[PathBuf]) -> io::Result<()> {
        match &self.destination {
            Destination::Existing(file) => {
                if let Some(reason) = protected::reason(file, inputs) {
                    return Err(io::Error::other(reason));
                }
                // A rename asks only for the permissions of the folder.
                if file.metadata()?.permissions().readonly() {
                    return Err(io::Error::other(
                        lang().pick("this file is read-only", "这个文件是只读的"),
                    ));
                }
                File::options().write(true).open(file).map(drop)
            }
            Destination::New(file) if folder_of(file).is_dir() => self.empty_draft(file).map(drop),
            _ => Ok(()),
        }
    }

    /// There is no draft if the content had to go straight to the target.
    fn fill_draft(
        &self,
        fill: impl FnOnce(&mut File) -> io::Result<()>,
    ) -> io::Result<(File, Option<Draft>)> {
        let (mut file, draft) = match self.destination.file().map(|file| self.empty_draft(file)) {
            Some(Ok((file, draft))) => (file, Some(draft)),
            Some(Err(error)) if !self.falls_back(&error) => return Err(error),
            _ => (self.destination.open()?, None),
        };
        match fill(&mut file) {
            Err(error) if self.destination.is_stdout() => super::forgive_closed(error)?,
            filled => filled?,
        }
        if matches!(self.destination, Destination::Existing(_)) {
            // Some volumes report only now that they are full.
            fsync(&file)?;
        }
        Ok((file, draft))
    }

    fn empty_draft(&self, file: &Path) -> io::Result<(File, Draft)> {
        fs::create_dir_all(folder_of(file))?;
        let mut options = File::options();
        options.write(true).create_new(true);
        #[cfg(unix)]
        if self.is_private || file.exists() {
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        }
        let make = || {
            tempfile::Builder::new()
                .prefix(".zablab-")
                .make_in(folder_of(file), |path| options.open(path))
        };
        let draft = make()?;
        let may_rename =
            self.is_private || !file.exists() || make_alike(draft.as_file(), file).unwrap_or(false);
        // The old mode without the old list or group may have opened that draft to others.
        let (file, path) = if may_rename { draft } else { make()? }.into_parts();
        Ok((file, Draft { path, may_rename }))
    }

    fn finish(&self, draft: Option<Draft>) -> Result<(), CliError> {
        let (Some(draft), Some(file)) = (draft, self.destination.file()) else {
            return Ok(());
        };
        let finished = match draft.may_rename {
            true => draft.path.persist(file).or_else(|failed| {
                if !self.falls_back(&failed.error) {
                    return Err(failed.error);
                }
                self.copy_in_place(&failed.path)
            }),
            false => self.copy_in_place(&draft.path),
        };
        finished.map_err(|error| self.error(&error))
    }

    fn copy_in_place(&self, draft: &Path) -> io::Result<()> {
        let (mut draft, mut file) = (File::open(draft)?, self.destination.open()?);
        io::copy(&mut draft, &mut file)?;
        fsync(&file)
    }

    /// A writable file can only be written in place if its folder is read-only, or if it is
    /// mounted into a container by itself.
    fn falls_back(&self, error: &io::Error) -> bool {
        use ErrorKind::{PermissionDenied, ReadOnlyFilesystem, ResourceBusy};
        !self.is_private
            && matches!(self.destination, Destination::Existing(_))
            && matches!(
                error.kind(),
                PermissionDenied | ReadOnlyFilesystem | ResourceBusy
            )
    }

    fn error(&self, error: &io::Error) -> CliError {
        failure(&self.path, &io_reason(error), self.advice)
    }
}

/// Replaces no file until all drafts are whole, so that a full disk does not mix old and new.
pub fn write_together(files: &[(Target, impl AsRef<[u8]>)]) -> Result<(), CliError> {
    let mut drafts = Vec::new();
    for (target, content) in files {
        let filled = target.fill_draft(|file| file.write_all(content.as_ref()));
        let (_, draft) = filled.map_err(|error| target.error(&error))?;
        drafts.push((target, draft));
    }
    drafts
        .into_iter()
        .try_for_each(|(target, draft)| target.finish(draft))
}

/// Gives the draft the old file's owner and mode. Returns whether it can then take its place.
#[cfg(target_os = "linux")]
fn make_alike(draft: &File, old: &Path) -> io::Result<bool> {
    use std::os::unix::fs::{MetadataExt, fchown};
    const LIST_BYTES_MAX: usize = 64 << 10;
    let access = |file: &File| {
        let lists = ["system.posix_acl_access", "system.nfs4_acl"].map(|name| {
            let mut list = vec![0; LIST_BYTES_MAX];
            let length = rustix::fs::fgetxattr(file, name, &mut list[..]).unwrap_or(0);
            list.truncate(length);
            list
        });
        file.metadata()
            .map(|it| (it.uid(), it.gid(), it.mode(), lists))
    };
    let old = File::options().write(true).open(old)?;
    let wanted = old.metadata()?;
    // Only root may give a file away, and some volumes have no permissions at all.
    let _ = fchown(draft, Some(wanted.uid()), Some(wanted.gid()));
    let _ = draft.set_permissions(wanted.permissions());
    Ok(wanted.nlink() <= 1 && access(draft)? == access(&old)?)
}

/// Access control lists cannot be read here without unsafe code, so any file may have one.
#[cfg(not(target_os = "linux"))]
fn make_alike(_: &File, _: &Path) -> io::Result<bool> {
    Err(ErrorKind::Unsupported.into())
}

fn folder_of(file: &Path) -> &Path {
    file.parent().unwrap_or(file)
}

fn failure(path: &Path, reason: &Text, advice: &str) -> CliError {
    CliError::at(
        path,
        &text!("{reason}; {advice}", "{reason}；{advice}"; reason, advice),
    )
}
