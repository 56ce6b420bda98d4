//! Finds or installs trunk, which builds the page.

use std::path::{Path, PathBuf};

use super::{binstall, cargo_for_tools, program, version_of};
use crate::{places, shell};

/// The version that we install. Newer versions cannot be built with the project's Rust version.
const VERSION: &str = "0.21.14";
/// The oldest version that reads all options in `web/index.html`.
const OLDEST: [u32; 3] = [0, 21, 0];

pub(super) fn any() -> Result<PathBuf, String> {
    let home = places::tool("trunk", VERSION);
    let ours = program(&home.join("bin"), "trunk");
    let works = |trunk: &Path| version_of(trunk).is_some_and(|it| is_compatible(&it));
    let mut known = [ours.clone()].into_iter().chain(places::on_path("trunk"));
    if let Some(found) = known.find(|trunk| works(trunk)) {
        return Ok(found);
    }
    binstall::try_install("trunk", VERSION, &home);
    if !works(&ours) {
        build(&home)?;
    }
    Ok(ours)
}

fn is_compatible(version: &str) -> bool {
    let numbers: Result<Vec<u32>, _> = version.split('.').map(str::parse).collect();
    numbers.is_ok_and(|numbers| numbers[..] >= OLDEST[..])
}

/// Builds trunk. It needs no TLS, because we provide all tools that it would download, and no optimisation, because its own
/// work is only to copy files.
fn build(home: &Path) -> Result<(), String> {
    println!(
        "-- trunk {VERSION}: built once, in a few minutes. With `cargo binstall` it would be downloaded"
    );
    let mut cargo = cargo_for_tools();
    cargo
        .args([
            "install",
            "trunk",
            "--version",
            VERSION,
            "--locked",
            "--force",
        ])
        .args(["--no-default-features", "--profile", "dev", "--root"])
        .arg(home)
        .env("CARGO_PROFILE_DEV_DEBUG", "0")
        .env("CARGO_PROFILE_DEV_OPT_LEVEL", "0");
    shell::run(&mut cargo)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_release_from_the_oldest_one_on_is_compatible() {
        for version in [VERSION, "0.21.0", "0.22.1", "1.0.0"] {
            assert!(is_compatible(version), "{version}");
        }
        for version in ["0.20.3", "0.9.30", "0.21.0-alpha.1", "unknown", ""] {
            assert!(!is_compatible(version), "{version}");
        }
    }
}
