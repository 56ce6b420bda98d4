//! The shell in which the tasks run their commands.

use std::process::Command;

use anyhow::Result;
use xshell::{Cmd, Shell};

use crate::places;

/// A shell in the root of the repository, in which Cargo builds into [`places::target`].
pub(crate) fn in_root() -> Result<Shell> {
    let sh = Shell::new()?;
    sh.change_dir(places::root());
    if let Some(folder) = places::lasting_target() {
        sh.set_var("CARGO_TARGET_DIR", folder);
        // The next clone compiles our crates anew, so incremental compilation would only cost time.
        sh.set_var("CARGO_INCREMENTAL", "0");
    }
    Ok(sh)
}

/// Cargo with the words of `args`. In CI, `--locked` follows them, so the caller adds
/// `--` and the arguments of another program afterwards.
pub(crate) fn cargo<'a>(sh: &'a Shell, args: &str) -> Cmd<'a> {
    with_words(sh.cmd("cargo"), args)
}

/// Like [`cargo`], but at a low priority, so that it does not make tests with timeouts fail.
pub(crate) fn cargo_in_background<'a>(sh: &'a Shell, args: &str) -> Cmd<'a> {
    match places::on_path("nice").filter(|_| cfg!(unix)) {
        Some(nice) => with_words(sh.cmd(nice).arg("cargo"), args),
        None => cargo(sh, args),
    }
}

fn with_words<'a>(cargo: Cmd<'a>, args: &str) -> Cmd<'a> {
    let locked = places::ci().then_some("--locked");
    cargo.args(args.split_whitespace()).args(locked)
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
