//! Finds or builds wasm-bindgen.
//!
//! Its version must equal the one in `Cargo.lock` exactly. If trunk finds any other version, it tries to download the right
//! one.

use std::path::{Path, PathBuf};

use anyhow::Result;
use xshell::Shell;

use super::{binstall, cargo_for_tools, program, version_of};
use crate::places;

const VERSION: &str = "0.2.130";
const NAME: &str = "wasm-bindgen";
/// Where trunk keeps the tools that it downloaded, below the user's cache: on Linux, macOS and Windows.
const TRUNK_CACHES: [&str; 3] = ["trunk", "dev.trunkrs.trunk", "trunkrs/trunk/cache"];

/// A folder with a compatible `wasm-bindgen`.
pub(super) fn any(sh: &Shell) -> Result<PathBuf> {
    let home = places::tool(NAME, VERSION);
    let works = |folder: &Path| version_of(sh, &program(folder, NAME)).as_deref() == Some(VERSION);
    let on_path = places::on_path(NAME).and_then(|it| Some(it.parent()?.to_owned()));
    let of_trunk = TRUNK_CACHES.map(|it| {
        places::user_cache()
            .join(it)
            .join(format!("{NAME}-{VERSION}"))
    });
    let prebuilt = home.join("bin");
    let mut known = on_path
        .into_iter()
        .chain(of_trunk)
        .chain([prebuilt.clone()]);
    if let Some(found) = known.find(|folder| works(folder)) {
        return Ok(found);
    }
    if !works(&built()) {
        binstall::try_install(sh, "wasm-bindgen-cli", VERSION, &home);
    }
    if works(&prebuilt) {
        return Ok(prebuilt);
    }
    build(sh, &["--bin", NAME])
}

/// Builds programs of `xtask/wasm-bindgen`, unless they are up to date, and returns their folder. `selection` holds the
/// cargo arguments that choose them, such as `--bin wasm-bindgen`.
pub(super) fn build(sh: &Shell, selection: &[&str]) -> Result<PathBuf> {
    if !built().is_dir() {
        println!("-- {NAME}: built once, in about a minute");
    }
    cargo_for_tools(sh)
        .args(["build", "--locked", "--manifest-path"])
        .arg("xtask/wasm-bindgen/Cargo.toml")
        .args(selection)
        .arg("--target-dir")
        .arg(target())
        .env("CARGO_FUTURE_INCOMPAT_REPORT_FREQUENCY", "never")
        .run()?;
    Ok(built())
}

fn target() -> PathBuf {
    places::cache().join("build/wasm-bindgen")
}

fn built() -> PathBuf {
    target().join("debug")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn locked_version(lock: &str, package: &str) -> Option<String> {
        let text = std::fs::read_to_string(places::root().join(lock)).expect(lock);
        let text = text.replace("\r\n", "\n");
        let (_, rest) = text.split_once(&format!("name = \"{package}\"\nversion = \""))?;
        rest.split('"').next().map(str::to_owned)
    }

    #[test]
    fn the_page_and_the_tools_agree_on_the_version() {
        for (lock, package) in [
            ("Cargo.lock", NAME),
            ("xtask/wasm-bindgen/Cargo.lock", "wasm-bindgen-cli"),
            ("xtask/wasm-bindgen/Cargo.lock", "zablab-wasm-bindgen"),
        ] {
            let locked = locked_version(lock, package);
            assert_eq!(locked.as_deref(), Some(VERSION), "{package}");
        }
    }
}
