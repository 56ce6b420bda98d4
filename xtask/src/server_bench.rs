//! `cargo xtask bench-live`, `bench-dirs` and `bench-costs`: measure the command line beside real
//! ZooKeeper servers.

use std::path::PathBuf;

use anyhow::{Result, ensure};
use xshell::{Shell, cmd};

use crate::{oracle, places, publish};

/// Runs the Python `script` of a `task` on the given program, or else on the binary of a release.
pub(crate) fn run(sh: &Shell, task: &str, script: &str, given: Option<PathBuf>) -> Result<()> {
    ensure!(cfg!(target_os = "linux"), "{task} needs Linux");
    oracle::ready(sh)?;
    let program = given.map_or_else(|| publish::binary::build(sh), Ok)?;
    let modules = places::root().join("tests/oracle");
    let bench = cmd!(sh, "python3 -B {script} {program}");
    Ok(bench.env("PYTHONPATH", modules).run()?)
}
