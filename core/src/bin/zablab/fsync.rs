//! Makes a file durable on every kind of volume.

use std::fs::File;
use std::io;

/// On macOS, `sync_all` uses `F_FULLFSYNC`, which most network shares refuse. They accept `fsync`.
pub fn fsync(file: &File) -> io::Result<()> {
    let synced = file.sync_all();
    #[cfg(unix)]
    let synced = synced.or_else(|error| fall_back(file, error));
    synced
}

/// Some network shares cannot sync a directory in any way, which must not prevent a backup.
pub fn fsync_dir(dir: &File) -> io::Result<()> {
    match fsync(dir) {
        #[cfg(unix)]
        Err(error) if is_unsupported(&error) => Ok(()),
        Err(error) if error.kind() == io::ErrorKind::Unsupported => Ok(()),
        synced => synced,
    }
}

/// Any other error stands, because a second fsync can succeed although the data is lost.
#[cfg(unix)]
fn fall_back(file: &File, error: io::Error) -> io::Result<()> {
    match is_unsupported(&error) {
        true => Ok(rustix::fs::fsync(file)?),
        false => Err(error),
    }
}

#[cfg(unix)]
fn is_unsupported(error: &io::Error) -> bool {
    use rustix::io::Errno;
    let unsupported = [Errno::NOTSUP, Errno::OPNOTSUPP, Errno::NOTTY, Errno::INVAL];
    Errno::from_io_error(error).is_some_and(|errno| unsupported.contains(&errno))
}

#[cfg(all(test, unix))]
mod tests {
    use rustix::io::Errno;

    use super::*;

    #[test]
    fn only_an_unsupported_sync_is_tried_in_the_other_way() {
        let file = tempfile::tempfile().expect("there is a folder for temporary files");
        assert!(fall_back(&file, Errno::NOTSUP.into()).is_ok());
        assert!(fall_back(&file, Errno::IO.into()).is_err());
        assert!(fall_back(&file, Errno::NOSPC.into()).is_err());
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn only_a_directory_may_be_impossible_to_sync() {
        // A pipe answers with EINVAL, as a directory on such a share does.
        let (_, pipe) = io::pipe().expect("a pipe is made");
        let pipe = File::from(std::os::fd::OwnedFd::from(pipe));
        assert!(fsync(&pipe).is_err());
        assert!(fsync_dir(&pipe).is_ok());
    }
}
