//! Compares the public Rust interface with that of an earlier release, using `cargo-semver-checks`.

use anyhow::{Result, ensure};
use xshell::{Shell, cmd};

use crate::packages::{self, Missing};
use crate::{places, tools};

/// The commit of release 0.7.0.
const BASELINE: &str = "93423480";
/// `zablab-core` only re-exports the other five, and the tool does not follow re-exports from other crates.
const PACKAGES: [&str; 6] = ["store", "sim", "view", "script", "lab", "core"];

pub(crate) fn check(sh: &Shell) -> Result<()> {
    packages::git(sh)?;
    // If git refuses the whole checkout, its own message says why, and fetching would not help.
    cmd!(sh, "git rev-parse --git-dir").read()?;
    let has_baseline = cmd!(sh, "git cat-file -e {BASELINE}").run().is_ok();
    let how = format!("the commit {BASELINE}. In a shallow clone, run\n  git fetch --unshallow");
    ensure!(has_baseline, Missing(how));
    let tool = tools::provide(sh, &tools::SEMVER_CHECKS)?;
    // Without a release type, the tool would allow any break once the version goes from 0.1 to 0.2.
    cmd!(
        sh,
        "{tool} semver-checks --baseline-rev {BASELINE} --release-type minor --all-features"
    )
    .args(PACKAGES.map(|it| format!("--package=zablab-{it}")))
    // The tool builds each package apart. A common folder lets those builds share their dependencies.
    .env(
        "CARGO_BUILD_BUILD_DIR",
        places::cache().join("build/semver"),
    )
    .run()?;
    Ok(())
}
