//! `cargo xtask live`: runs `zablab live` from a checkout.

use std::env;
use std::io;
use std::process::Command;

use anyhow::{Result, ensure};
use xshell::Shell;

use crate::tasks::has_option;
use crate::tools::Toolbox;
use crate::{page, places, shell};

/// Builds the page and the command line, then hands over to `zablab live` with all arguments.
pub(crate) fn run(sh: &Shell, args: &[String]) -> Result<()> {
    // The test profile optimises the engine, and builds several times faster than a release.
    let mut live = shell::cargo(sh, "run --profile=test --bin=zablab")
        .arg("--manifest-path")
        .arg(places::root().join("Cargo.toml"))
        .args(["--", "live"]);
    if needs_page(args) {
        // With `--json`, standard output belongs to the ensemble. Only a separate process can redirect all that the build prints.
        let mut build = Command::from(sh.cmd(env::current_exe()?).arg("quick-page"));
        ensure!(
            build.stdout(io::stderr()).status()?.success(),
            "the page was not built"
        );
        live = live.arg("--page").arg(places::quick_page());
    }
    // The arguments may name files relative to the user's folder.
    shell::hand_over(Command::from(live.args(args)).current_dir(env::current_dir()?))
}

/// The task `quick-page`, which only [`run`] calls.
pub(crate) fn build_page(sh: &Shell) -> Result<()> {
    page::build_quickly(sh, &Toolbox::for_page(sh)?).map(drop)
}

fn needs_page(args: &[String]) -> bool {
    !has_option(args, &["--page", "--help", "-h"])
}

#[cfg(test)]
mod tests {
    use super::needs_page;

    #[test]
    fn the_page_is_built_unless_one_is_given_or_help_is_wanted() {
        let needs =
            |line: &str| needs_page(&line.split(' ').map(str::to_owned).collect::<Vec<_>>());
        assert!(needs("five.zab --page-port 9000"));
        assert!(!needs("--page dist") && !needs("--json --page=dist") && !needs("--help"));
    }
}
