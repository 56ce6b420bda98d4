//! Installs Debian packages.
//!
//! The callers do so only as root on Debian. Anywhere else they print the command that would install the packages.

use crate::test::Stop;
use crate::{places, shell};

/// Whether this runs as root on a Linux with `apt-get`, such as Debian in CI or a container. Only then may packages be
/// installed.
pub(crate) fn root_on_debian() -> bool {
    let root = || shell::output(shell::command("id").arg("-u")).as_deref() == Some("0");
    cfg!(target_os = "linux") && places::on_path("apt-get").is_some() && root()
}

/// Installs Debian packages.
pub(crate) fn apt_get(packages: &[&str]) -> Result<(), Stop> {
    println!("-- Debian packages: {}", packages.join(" "));
    let quiet = ["-qq", "-o", "Dpkg::Use-Pty=0"];
    let mut update = shell::command("apt-get");
    shell::run(update.args(quiet).arg("update"))?;
    let mut install = shell::command("apt-get");
    install
        .args(quiet)
        .args(["install", "-y", "--no-install-recommends"])
        .args(packages)
        .env("DEBIAN_FRONTEND", "noninteractive");
    Ok(shell::run(&mut install)?)
}
