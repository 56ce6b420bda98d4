//! The build tools: Rust's wasm target, wasm-bindgen, trunk and mdBook.

mod catalogue;
mod download;
mod install;
#[cfg(all(test, unix))]
mod tests;

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use xshell::{Cmd, Shell, cmd};

pub(crate) use self::catalogue::MDBOOK;
use self::catalogue::{BINDGEN, BINDGEN_WITH_TEST_RUNNER, TRUNK, Tool};
use self::install::Installer;
use crate::places;

pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// A position in a sequence of steps, which tells someone who waits how much is left.
#[derive(Clone, Copy, Debug)]
struct Step {
    number: u8,
    total: u8,
}

impl Step {
    const ONLY: Self = Self {
        number: 1,
        total: 1,
    };

    /// Three steps provide the tools, and the fourth is the work that needs them.
    const fn of_build(number: u8) -> Self {
        Self { number, total: 4 }
    }

    fn say(self, what: &str) {
        println!("[{}/{}] {what}", self.number, self.total);
    }
}

/// Where the tools are.
#[derive(Clone, Debug)]
pub(crate) struct Toolbox {
    /// The folder with `wasm-bindgen` and its companions.
    bindgen: PathBuf,
    trunk: PathBuf,
}

/// `cargo xtask setup`.
pub(crate) fn run(sh: &Shell) -> Result<()> {
    Toolbox::for_tests(sh)?;
    Installer::new(sh).provide(&MDBOOK, Step::of_build(4))?;
    Ok(())
}

/// Returns the path of a tool's program, after installing it if necessary.
pub(crate) fn provide(sh: &Shell, tool: &Tool) -> Result<PathBuf> {
    Installer::new(sh).provide(tool, Step::ONLY)
}

impl Toolbox {
    /// Provides only the tools that build the page.
    pub(crate) fn for_page(sh: &Shell) -> Result<Self> {
        Self::with(sh, &BINDGEN)
    }

    /// Provides the build tools and `wasm-bindgen-test-runner`, which runs the wasm tests.
    pub(crate) fn for_tests(sh: &Shell) -> Result<Self> {
        Self::with(sh, &BINDGEN_WITH_TEST_RUNNER)
    }

    fn with(sh: &Shell, bindgen: &Tool) -> Result<Self> {
        Step::of_build(1).say("Rust's wasm target");
        rust_target(sh, WASM)?;
        let installer = Installer::new(sh);
        let trunk = installer.provide(&TRUNK, Step::of_build(2))?;
        let mut bindgen = installer.provide(bindgen, Step::of_build(3))?;
        bindgen.pop();
        Ok(Self { bindgen, trunk })
    }

    /// Announces the last step, and returns `trunk <args>` with our wasm-bindgen first on PATH.
    pub(crate) fn trunk<'a>(&self, sh: &'a Shell, args: &[&str]) -> Result<Cmd<'a>> {
        Step::of_build(4).say("the page: compiling, which takes minutes the first time");
        let locked = places::ci().then_some("--locked");
        // Other programs accept any value of `NO_COLOR`, but trunk 0.21 needs `true`.
        let no_color = env::var_os("NO_COLOR").map(|_| ("NO_COLOR", "true"));
        let trunk = sh.cmd(&self.trunk).args(args).args(locked);
        // A prebuilt trunk would ask crates.io for a newer version at every start.
        let trunk = trunk.env("TRUNK_SKIP_VERSION_CHECK", "true");
        Ok(trunk.env("PATH", self.path()?).envs(no_color))
    }

    /// PATH with our wasm-bindgen before all others.
    pub(crate) fn path(&self) -> Result<OsString> {
        let mut folders = vec![self.bindgen.clone()];
        folders.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
        env::join_paths(folders).context("PATH cannot be extended")
    }
}

/// Installs the standard library for a target.
pub(crate) fn rust_target(sh: &Shell, target: &str) -> Result<()> {
    let folder = cmd!(sh, "rustc --print target-libdir --target {target}").read();
    if folder.is_ok_and(|folder| Path::new(&folder).is_dir()) {
        return Ok(());
    }
    let added = cmd!(sh, "rustup target add {target}").run();
    added.with_context(|| format!("this needs Rust's target {target}"))
}

/// The path of a program in a folder.
fn program(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}{}", env::consts::EXE_SUFFIX))
}

/// Runs a command without showing its output. If it fails, the error is its first complaint.
fn run_silently(command: Cmd) -> Result<()> {
    let output = command.quiet().ignore_status().output()?;
    if output.status.success() {
        return Ok(());
    }
    let complaints = String::from_utf8_lossy(&output.stderr);
    match complaints.trim().lines().next() {
        Some(line) => bail!("{line}"),
        None => bail!("{}", output.status),
    }
}
