//! The build tools: Rust's wasm target, wasm-bindgen and trunk.
//!
//! Building a tool takes minutes, so it is the last resort. A compatible one that the user already has comes first,
//! then a prebuilt one through `cargo binstall` where that is installed.

mod bindgen;
mod binstall;
mod trunk;

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::{places, shell};

pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// Where the tools are.
#[derive(Clone, Debug)]
pub(crate) struct Toolbox {
    /// The folder with `wasm-bindgen` and its companions.
    bindgen: PathBuf,
    trunk: PathBuf,
}

/// `cargo xtask setup`.
pub(crate) fn run(args: &[String]) -> Result<(), String> {
    if let Some(extra) = args.first() {
        return Err(format!("setup takes no argument, found `{extra}`"));
    }
    let tools = Toolbox::for_tests()?;
    println!("trunk:        {}", tools.trunk.display());
    println!("wasm-bindgen: {}", tools.bindgen.display());
    Ok(())
}

impl Toolbox {
    /// Provides only the tools that a development page needs.
    pub(crate) fn for_serving() -> Result<Self, String> {
        Self::with(bindgen::any)
    }

    /// Provides the tools for a release page: trunk, `wasm-split`, and our own wasm-bindgen, which prepares the wasm for
    /// splitting.
    pub(crate) fn for_release() -> Result<Self, String> {
        Self::with(|| bindgen::build(&["--bins"]))
    }

    /// Provides the build tools and `wasm-bindgen-test-runner`, which runs the wasm tests.
    pub(crate) fn for_tests() -> Result<Self, String> {
        Self::with(|| bindgen::build(&["--features", "test-runner"]))
    }

    fn with(bindgen: impl FnOnce() -> Result<PathBuf, String>) -> Result<Self, String> {
        wasm_target()?;
        Ok(Self {
            bindgen: bindgen()?,
            trunk: trunk::any()?,
        })
    }

    /// `trunk <args>`, with our wasm-bindgen first on PATH.
    pub(crate) fn trunk(&self, args: &[&str]) -> Result<Command, String> {
        let mut command = shell::command(&self.trunk);
        command.args(args).env("PATH", self.path()?);
        if env::var_os("NO_COLOR").is_some() {
            // Other programs accept any value of `NO_COLOR`, but trunk needs `true`.
            command.env("NO_COLOR", "true");
        }
        if places::ci() {
            command.arg("--locked");
            command.env("CARGO_TARGET_DIR", places::target());
        }
        Ok(command)
    }

    /// The program that splits the page's wasm in two.
    pub(crate) fn wasm_split(&self) -> Command {
        shell::command(self.bindgen.join("wasm-split"))
    }

    /// PATH with our wasm-bindgen before all others.
    pub(crate) fn path(&self) -> Result<OsString, String> {
        let mut folders = vec![self.bindgen.clone()];
        folders.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
        env::join_paths(folders).map_err(|error| format!("PATH cannot be extended: {error}"))
    }
}

/// Installs the standard library for wasm.
pub(crate) fn wasm_target() -> Result<(), String> {
    let mut ask = shell::command("rustc");
    let folder = shell::output(ask.args(["--print", "target-libdir", "--target", WASM]));
    if folder.is_some_and(|folder| Path::new(&folder).is_dir()) {
        return Ok(());
    }
    println!("-- Rust's standard library for {WASM}");
    shell::run(shell::command("rustup").args(["target", "add", WASM])).map_err(|why| {
        format!(
            "{why}\n  The page needs Rust's target {WASM}. With rustup: rustup target add {WASM}"
        )
    })
}

/// The path of a program in a folder.
fn program(folder: &Path, name: &str) -> PathBuf {
    folder.join(format!("{name}{}", env::consts::EXE_SUFFIX))
}

/// The version that a program reports, such as `0.21.14`, or `None` if it is missing or does not run on this machine.
fn version_of(program: &Path) -> Option<String> {
    let text = shell::output(shell::command(program).arg("--version"))?;
    text.split_whitespace().nth(1).map(str::to_owned)
}

/// A cargo command for building a tool. It builds for this machine, whatever target the user has configured.
fn cargo_for_tools() -> Command {
    let mut cargo = shell::command(shell::cargo_program());
    cargo
        .env_remove("CARGO_BUILD_TARGET")
        .env_remove("CARGO_TARGET_DIR");
    cargo
}
