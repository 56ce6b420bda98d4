//! `cargo xtask shot`, `screenshots` and `bench-page`: take pictures of the page and measure it.
//!
//! All of them are programs in the test crate, which has the code that drives a browser.

use std::env;

use anyhow::Result;
use xshell::Shell;

use crate::tasks::has_option;
use crate::tools::Toolbox;
use crate::{browser, page, places, shell};

/// Runs the program `bin` of the test crate. The page is built first if `--build` is given, or if `dist/` holds none and
/// neither `--url` nor `--help` is given.
pub(crate) fn run(sh: &Shell, bin: &str, args: &[String]) -> Result<()> {
    start(sh, bin, "test", args)
}

/// Like `run`, but builds the program with full optimization, because it compares the native simulator's speed with the
/// page's.
pub(crate) fn measure(sh: &Shell, bin: &str, args: &[String]) -> Result<()> {
    start(sh, bin, "measure", args)
}

fn start(sh: &Shell, bin: &str, profile: &str, args: &[String]) -> Result<()> {
    let build = has_option(args, &["--build"]);
    let elsewhere = has_option(args, &["--url", "--help", "-h"]);
    if build || !elsewhere && !places::dist().join("index.html").is_file() {
        page::build(sh, &Toolbox::for_page(sh)?)?;
    }
    // The arguments may name files relative to the user's folder.
    sh.change_dir(env::current_dir()?);
    shell::cargo(sh, "run --quiet --package=zablab-tests --features=tools")
        .args(["--profile", profile, "--bin", bin, "--"])
        .args(args.iter().filter(|arg| *arg != "--build"))
        .env("RUST_BACKTRACE", "0")
        .envs(browser::axe_if_here().map(|axe| ("ZABLAB_AXE", axe)))
        .env(
            "ZABLAB_DIST",
            env::var_os("ZABLAB_DIST").unwrap_or_else(|| places::dist().into()),
        )
        .run()?;
    Ok(())
}
