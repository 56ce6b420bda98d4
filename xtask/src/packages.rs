//! Installs Debian packages.
//!
//! The callers do so only as root on Debian. Anywhere else they print the command that would install the packages.

use std::{error, fmt};

use anyhow::{Result, ensure};
use xshell::{Shell, cmd};

use crate::places;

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

pub(crate) fn apt_get(sh: &Shell, packages: &[&str]) -> Result<()> {
    let quiet = ["-qq", "-o", "Dpkg::Use-Pty=0"];
    cmd!(sh, "apt-get {quiet...} update").run()?;
    let install = cmd!(
        sh,
        "apt-get {quiet...} install -y --no-install-recommends {packages...}"
    );
    Ok(install.env("DEBIAN_FRONTEND", "noninteractive").run()?)
}

/// Makes sure that git is installed.
pub(crate) fn git(sh: &Shell) -> Result<()> {
    if places::on_path("git").is_none() && root_on_debian(sh) {
        apt_get(sh, &["git"])?;
    }
    ensure!(places::on_path("git").is_some(), Missing("git".into()));
    Ok(())
}
