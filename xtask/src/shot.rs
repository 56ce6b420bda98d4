//! `cargo xtask shot`, `screenshots` and `bench-page`: take pictures of the page and measure it.
//!
//! All of them are programs in the test crate, which has the code that drives a browser.

use std::env;

use crate::tools::Toolbox;
use crate::{browser, page, places, shell};

/// Runs the program `bin` of the test crate. The page is built first if `--build` is given, or if `dist/` holds none and
/// neither `--url` nor `--help` is given.
pub(crate) fn run(bin: &str, args: &[String]) -> Result<(), String> {
    start(bin, "test", args)
}

/// Like `run`, but builds the program with full optimization, because it compares the native simulator's speed with the
/// page's.
pub(crate) fn measure(bin: &str, args: &[String]) -> Result<(), String> {
    start(bin, "measure", args)
}

fn start(bin: &str, profile: &str, args: &[String]) -> Result<(), String> {
    let build = args.iter().any(|arg| arg == "--build");
    let elsewhere = args.iter().any(|arg| arg == "--url" || arg == "--help");
    if build || !elsewhere && !places::dist().join("index.html").is_file() {
        page::build(&Toolbox::for_release()?)?;
    }
    let mut cargo = shell::command(shell::cargo_program());
    cargo
        .args([
            "run",
            "--quiet",
            "--profile",
            profile,
            "-p",
            "zablab-tests",
            "--features",
            "page,tools",
            "--bin",
        ])
        .args([bin, "--"])
        .args(args.iter().filter(|arg| *arg != "--build"))
        .current_dir(env::current_dir().unwrap_or_else(|_| places::root()))
        .env("RUST_BACKTRACE", "0")
        .envs(browser::axe_if_here().map(|axe| ("ZABLAB_AXE", axe)))
        .env(
            "ZABLAB_DIST",
            env::var_os("ZABLAB_DIST").unwrap_or_else(|| places::dist().into()),
        );
    shell::run(&mut cargo)
}
