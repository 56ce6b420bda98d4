//! The shell in which the tasks run their commands.

use std::process::Command;

use anyhow::Result;
use xshell::{Cmd, Shell};

use crate::places;

/// A shell in the root of the repository. In CI, Cargo builds into a folder that outlives the clone.
pub(crate) fn in_root() -> Result<Shell> {
    let sh = Shell::new()?;
    sh.change_dir(places::root());
    if places::ci() {
        sh.set_var("CARGO_TARGET_DIR", places::target());
        // CI builds nothing twice, so incremental compilation would only cost time.
        sh.set_var("CARGO_INCREMENTAL", "0");
    }
    Ok(sh)
}

/// Cargo with the words of `args`. In CI, `--locked` follows them, so the caller adds
/// `--` and the arguments of another program afterwards.
pub(crate) fn cargo<'a>(sh: &'a Shell, args: &str) -> Cmd<'a> {
    let locked = places::ci().then_some("--locked");
    sh.cmd("cargo").args(args.split_whitespace()).args(locked)
}

/// Replaces this process with the command, so that signals reach it directly.
#[cfg(unix)]
pub(crate) fn hand_over(command: &mut Command) -> Result<()> {
    use std::os::unix::process::CommandExt;
    let why = command.exec();
    anyhow::bail!("{} does not start: {why}", command.get_program().display())
}

#[cfg(not(unix))]
pub(crate) fn hand_over(command: &mut Command) -> Result<()> {
    let status = command.status()?;
    anyhow::ensure!(
        status.success(),
        "{} failed",
        command.get_program().display()
    );
    Ok(())
}
