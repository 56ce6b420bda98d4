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

/// Any other error stands, because a second fsync can succeed although the data is lost.
#[cfg(unix)]
fn fall_back(file: &File, error: io::Error) -> io::Result<()> {
    use rustix::io::Errno;
    let unsupported = [Errno::NOTSUP, Errno::OPNOTSUPP, Errno::NOTTY, Errno::INVAL];
    match Errno::from_io_error(&error) {
        Some(errno) if unsupported.contains(&errno) => Ok(rustix::fs::fsync(file)?),
        _ => Err(error),
    }
}

#[cfg(all(test, unix))]
mod tests {
    use rustix::io::Errno;

    use super::fall_back;

    #[test]
    fn only_an_unsupported_sync_is_tried_in_the_other_way() {
        let file = tempfile::tempfile().expect("there is a folder for temporary files");
        assert!(fall_back(&file, Errno::NOTSUP.into()).is_ok());
        assert!(fall_back(&file, Errno::IO.into()).is_err());
        assert!(fall_back(&file, Errno::NOSPC.into()).is_err());
    }
}
