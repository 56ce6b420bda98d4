//! Prebuilt tools, for users who have installed `cargo binstall`.

use std::path::Path;

use crate::{places, shell};

/// Tries to put the programs of a package into `home/bin`. A failure is only reported: the caller looks whether the
/// program runs, and builds it otherwise.
pub(super) fn try_install(package: &str, version: &str, home: &Path) {
    if places::on_path("cargo-binstall").is_none() {
        return;
    }
    let mut cargo = super::cargo_for_tools();
    cargo
        .args(["binstall", "--no-confirm", "--force"])
        // Our own build is quicker than binstall's, and the other strategy takes binaries from a third party.
        .args(["--strategies", "crate-meta-data", "--root"])
        .arg(home)
        .arg(format!("{package}@{version}"));
    if let Err(why) = shell::run(&mut cargo) {
        println!("-- no prebuilt {package}: {why}");
    }
}
