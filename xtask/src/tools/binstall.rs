//! Prebuilt tools, for users who have installed `cargo binstall`.

use std::path::Path;

use xshell::Shell;

use crate::places;

/// Tries to install the programs of a package into `home/bin`. A failure is only printed, because the caller checks whether
/// the program runs, and otherwise builds it.
pub(super) fn try_install(sh: &Shell, package: &str, version: &str, home: &Path) {
    if places::on_path("cargo-binstall").is_none() {
        return;
    }
    let binstall = super::cargo_for_tools(sh)
        .args(["binstall", "--no-confirm", "--force"])
        // Use only the binaries that the package itself publishes. Of binstall's other strategies, one compiles more slowly
        // than our own build, and the other takes binaries from a third party.
        .args(["--strategies", "crate-meta-data", "--root"])
        .arg(home)
        .arg(format!("{package}@{version}"));
    if let Err(why) = binstall.run() {
        println!("-- no prebuilt {package}: {why}");
    }
}
