//! `cargo xtask live` and `bench-live`: run and measure `zablab live` from a checkout.

use std::env;
use std::io;
use std::path::absolute;
use std::process::Command;

use anyhow::{Result, bail, ensure};
use xshell::{Shell, cmd};

use crate::tools::Toolbox;
use crate::{oracle, page, places, publish, shell};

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
    let mut options = args.iter().filter_map(|it| it.split('=').next());
    !options.any(|it| matches!(it, "--page" | "--help" | "-h"))
}

/// `cargo xtask bench-live [PROGRAM]`. Without PROGRAM it builds the binary of a release.
pub(crate) fn bench(sh: &Shell, args: &[String]) -> Result<()> {
    let given = match args {
        [] => None,
        [program] if absolute(program)?.is_file() => Some(absolute(program)?),
        _ => bail!("bench-live takes no argument, or the path of a built `zablab`"),
    };
    ensure!(
        cfg!(target_os = "linux"),
        "bench-live reads /proc, so it needs Linux"
    );
    oracle::ready(sh)?;
    let program = given.map_or_else(|| publish::binary::build(sh), Ok)?;
    let modules = places::root().join("tests/oracle");
    let bench = cmd!(sh, "python3 -B tests/clients/bench.py {program}");
    Ok(bench.env("PYTHONPATH", modules).run()?)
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
