//! Finds the file that a shell would start for a command.

use std::ffi::OsStr;
use std::path::PathBuf;

/// On Windows, Rust tries only `.exe`, but Maven, Gradle and npm are batch files. Other kinds in
/// `PATHEXT`, such as `.js`, cannot be started without a shell.
pub fn executable(command: &OsStr) -> PathBuf {
    #[cfg(windows)]
    if let Ok(found) = which::which(command)
        && let Some(ending) = found.extension()
        && ["bat", "cmd", "com"]
            .iter()
            .any(|it| ending.eq_ignore_ascii_case(it))
    {
        return found;
    }
    command.into()
}

#[cfg(all(test, windows))]
mod tests {
    use std::process::Command;
    use std::{fs, io};

    use super::executable;

    #[test]
    fn a_batch_file_starts_in_place_of_the_unix_script_beside_it() -> io::Result<()> {
        let dir = tempfile::tempdir()?;
        let command = dir.path().join("mvn");
        fs::write(&command, "#!/bin/sh\n")?;
        fs::write(command.with_extension("cmd"), "@exit 7\r\n")?;
        let status = Command::new(executable(command.as_os_str())).status()?;
        assert_eq!(status.code(), Some(7));
        Ok(())
    }
}
