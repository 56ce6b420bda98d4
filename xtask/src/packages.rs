//! Installs Debian packages.
//!
//! The callers do so only as root on Debian. Anywhere else they print the command that would install the packages.

use std::time::{Duration, Instant};
use std::{error, fmt, fs, thread};

use anyhow::{Result, ensure};
use xshell::{Cmd, Shell, cmd};

use crate::places;

/// A new machine often installs its updates during the first minutes.
const LOCK_TIMEOUT: Duration = Duration::from_secs(600);

/// The error for a tool that is not installed. Its text says what to install and how.
#[derive(Debug)]
pub(crate) struct Missing(pub(crate) String);

impl fmt::Display for Missing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl error::Error for Missing {}

/// Whether this runs as root on a Linux with `apt-get`, such as Debian in CI or a container. Only then may packages be
/// installed.
pub(crate) fn root_on_debian(sh: &Shell) -> bool {
    let root = || cmd!(sh, "id -u").read().is_ok_and(|id| id == "0");
    cfg!(target_os = "linux") && places::on_path("apt-get").is_some() && root()
}

/// Ubuntu has apt too, but its browsers are snaps, and their packages have other names.
pub(crate) fn is_ubuntu() -> bool {
    let system = fs::read_to_string("/etc/os-release").unwrap_or_default();
    system.lines().any(|line| line == "ID=ubuntu")
}

pub(crate) fn apt_get(sh: &Shell, packages: &[&str]) -> Result<()> {
    let apt = || cmd!(sh, "apt-get -qq").env("DEBIAN_FRONTEND", "noninteractive");
    run_when_unlocked(apt().arg("update"), LOCK_TIMEOUT)?;
    let install = apt().args(["install", "-y", "--no-install-recommends"]);
    run_when_unlocked(install.args(packages), LOCK_TIMEOUT)
}

/// Waits while another process holds one of apt's locks. apt's own `DPkg::Lock::Timeout` does not
/// cover the locks of the package lists and of the downloads.
fn run_when_unlocked(apt: Cmd, timeout: Duration) -> Result<()> {
    println!("$ {apt}");
    let apt = apt.env("LC_ALL", "C").ignore_status();
    let start = Instant::now();
    loop {
        let output = apt.output()?;
        if output.status.success() {
            return Ok(());
        }
        let complaint = String::from_utf8_lossy(&output.stderr);
        ensure!(
            complaint.contains("Could not get lock") && start.elapsed() < timeout,
            "`{apt}` failed ({})\n{}{complaint}",
            output.status,
            String::from_utf8_lossy(&output.stdout)
        );
        println!("-- waiting for another process that is using apt");
        thread::sleep(timeout / 100);
    }
}

/// Makes sure that git is installed.
pub(crate) fn git(sh: &Shell) -> Result<()> {
    if places::on_path("git").is_none() && root_on_debian(sh) {
        apt_get(sh, &["git"])?;
    }
    ensure!(places::on_path("git").is_some(), Missing("git".into()));
    Ok(())
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn apt_is_run_again_only_while_it_is_locked() -> Result<()> {
        let locked = "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7";
        let fails_once = r#"[ -e ran ] || { touch ran; echo "$0" >&2; exit 100; }"#;
        for (complaint, seconds, passes) in [
            (locked, 30, true),
            (locked, 0, false),
            ("E: Unable to locate package demo", 30, false),
        ] {
            let (sh, folder) = (Shell::new()?, tempfile::tempdir()?);
            sh.change_dir(folder.path());
            let apt = cmd!(sh, "sh -c {fails_once} {complaint}");
            let result = run_when_unlocked(apt, Duration::from_secs(seconds));
            assert_eq!(result.is_ok(), passes, "{complaint}: {result:?}");
        }
        Ok(())
    }
}
