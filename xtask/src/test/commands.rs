//! The Cargo commands behind the steps of a test run.
//!
//! Every native test command selects the default packages and features, as a plain `cargo test` does. Another selection
//! would turn on other features of the dependencies, and Cargo would compile the engine again.

use std::path::Path;
use std::{env, thread};

use anyhow::Result;
use xshell::{Cmd, Shell, cmd};

use super::quick::{REAL_CLIENT, REAL_SERVER};
use super::request::{Part, Request};
use super::steps::run_logged;
use crate::shell::{cargo, cargo_in_background};
use crate::tools::{self, Toolbox, WASM};
use crate::{browser, places};

/// The modules of the tests that need Java or kazoo. They are ignored like the long sweeps, but have steps of their own.
const REAL_SERVERS: &str = "real_servers::";
const REAL_CLIENTS: &str = "real_clients::";
/// These are programs that other tests start. By themselves they check nothing.
const FIXTURES: &str = "::fixture_";
/// The tests that run as wasm: the page's unit tests, and the check that the simulator computes the same digests in wasm
/// as in a native build. One command runs both, so the simulator is built only once.
const WASM_TESTS: &str = "--package=zablab-web --package=zablab-tests --lib --test=wasm";

pub(super) fn formatting(sh: &Shell) -> Result<()> {
    run_logged(cmd!(sh, "cargo fmt --all --check"))
}

pub(super) fn lints(sh: &Shell) -> Result<()> {
    native_lints(sh, "")
}

/// Clippy needs no linker and no SDK, so any machine can check that the tests compile elsewhere.
pub(super) fn lints_for(sh: &Shell, target: &str) -> Result<()> {
    tools::rust_target(sh, target)?;
    native_lints(sh, &format!("--target={target}"))
}

fn native_lints(sh: &Shell, options: &str) -> Result<()> {
    clippy(sh, &format!("--all-features --all-targets {options}"))?;
    // `--all-targets` leaves out the tests that `cargo test` does not run.
    clippy(sh, &format!("--all-features --test=page {options}"))
}

pub(super) fn wasm_lints(sh: &Shell) -> Result<()> {
    tools::rust_target(sh, WASM)?;
    // The test profile checks each library with its unit tests. The binary has the page's library checked without them.
    clippy(
        sh,
        &format!("{WASM_TESTS} --bin=zablab-web --profile=test --target={WASM}"),
    )
}

fn clippy(sh: &Shell, selection: &str) -> Result<()> {
    // Cargo locks the folder in which it builds, so clippy has its own, and no test waits for it.
    let clippy = cargo_in_background(sh, &format!("clippy {selection}"))
        .env("CARGO_TARGET_DIR", places::target().join("lints"));
    run_logged(clippy.args(["--", "-D", "warnings"]))
}

pub(super) fn rustdoc(sh: &Shell) -> Result<()> {
    tools::rust_target(sh, WASM)?;
    for selection in [
        "--all-features",
        &format!("--package=zablab-web --target={WASM}"),
    ] {
        let doc = format!("doc --no-deps --document-private-items --quiet {selection}");
        run_logged(cargo(sh, &doc).env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    Ok(())
}

pub(super) fn quick_native_tests(sh: &Shell) -> Cmd<'_> {
    cargo(sh, "test --no-fail-fast")
}

/// The native tests including the slow ones, except those that the quick part has just run.
pub(super) fn native_tests<'a>(sh: &'a Shell, request: &Request) -> Cmd<'a> {
    let selection = match request.wants(Part::Quick) {
        true => &["--tests", "--", "--ignored"][..],
        false => &["--", "--include-ignored"],
    };
    let runs_all_sweeps = request.all && request.filter.is_none();
    quick_native_tests(sh)
        .args(runs_all_sweeps.then_some("--profile=sweep"))
        .args(selection)
        .args(["--skip", REAL_SERVERS, "--skip", REAL_CLIENTS])
        .args(["--skip", FIXTURES])
        .args(request.skip_whole_sweeps())
        .args(&request.filter)
}

/// Starts real servers from data directories that the simulator wrote, and compares real ensembles with simulated ones.
pub(super) fn real_servers<'a>(sh: &'a Shell, request: &Request) -> Cmd<'a> {
    cli_tests_in(sh, REAL_SERVERS, request)
}

/// Connects zkCli, Curator and kazoo to `zablab live`.
pub(super) fn real_clients<'a>(sh: &'a Shell, kazoo: &Path, request: &Request) -> Cmd<'a> {
    // These tests mostly wait for timeouts, so two cores are enough for four of them.
    let test = cli_tests_in(sh, REAL_CLIENTS, request).arg("--test-threads=4");
    test.env("PYTHONPATH", kazoo)
}

/// Selects every test of a module that the native step skips, whether it is ignored or not.
fn cli_tests_in<'a>(sh: &'a Shell, module: &str, request: &Request) -> Cmd<'a> {
    let test = cli_tests(sh).args(["--include-ignored", module]);
    let done = [REAL_SERVER, REAL_CLIENT].map(|name| format!("--skip={name}"));
    test.args(request.skip_whole_sweeps())
        .args(done.iter().filter(|_| request.wants(Part::Quick)))
}

pub(super) fn cli_tests(sh: &Shell) -> Cmd<'_> {
    cargo(sh, "test --test=cli").arg("--")
}

/// With the profile of the development page, they share its build of the simulator and of Yew.
fn wasm_test_command() -> String {
    format!("test --profile=dev-page {WASM_TESTS} --target={WASM}")
}

pub(super) fn build_wasm_tests(sh: &Shell) -> Result<()> {
    run_logged(cargo_in_background(sh, &wasm_test_command()).arg("--no-run"))
}

pub(super) fn wasm_tests<'a>(sh: &'a Shell, tools: &Toolbox, request: &Request) -> Result<Cmd<'a>> {
    let test = cargo(sh, &wasm_test_command());
    // A test keeps the browser's only thread busy. On a loaded machine that lasts longer than the 30 seconds for which a
    // WebDriver waits by default, and the driver itself may need more than the runner's five seconds to start.
    let capabilities = places::root().join("xtask/src/test/webdriver.json");
    let test = test
        .env("PATH", tools.path()?)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities)
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "120")
        .env("WASM_BINDGEN_TEST_TIMEOUT", "600");
    Ok(test.arg("--").args(request.test_args()))
}

/// Some page tests start `zablab`, which Cargo builds only for the tests of its own package.
pub(super) fn build_program(sh: &Shell) -> Result<()> {
    run_logged(cargo(sh, "test --no-run --test=cli"))
}

pub(super) fn build_page_tests(sh: &Shell) -> Result<()> {
    run_logged(cargo(sh, "test --no-run --test=page"))
}

pub(super) fn page_tests<'a>(
    sh: &'a Shell,
    page: &Path,
    kazoo: Option<&Path>,
    request: &Request,
) -> Cmd<'a> {
    in_chromium(sh, page)
        .args(request.test_args())
        .args(browser::OTHERS.map(|it| format!("--skip=browsers::{}", it.test)))
        .args((!request.release).then_some("--skip=release_only::"))
        .args((!request.wants_page_samples()).then_some("--skip=::sample"))
        .args(kazoo.is_none().then_some("--skip=kazoo"))
        .envs(kazoo.map(|folder| ("PYTHONPATH", folder)))
}

pub(super) fn in_chromium<'a>(sh: &'a Shell, page: &Path) -> Cmd<'a> {
    // Use one more thread than there are cores, because some test is usually idle while it waits for playback.
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let threads = env::var("RUST_TEST_THREADS").unwrap_or_else(|_| (cores + 1).to_string());
    on_page(sh, page)
        .env("RUST_TEST_THREADS", threads)
        .envs(browser::axe_if_here().map(|axe| ("ZABLAB_AXE", axe)))
        .envs(browser::font_config().map(|file| ("FONTCONFIG_FILE", file)))
}

pub(super) fn other_browsers<'a>(sh: &'a Shell, page: &Path, names: &[&str]) -> Cmd<'a> {
    let tests = names.iter().map(|name| format!("browsers::{name}"));
    on_page(sh, page).arg("--ignored").args(tests)
}

fn on_page<'a>(sh: &'a Shell, page: &Path) -> Cmd<'a> {
    cargo(sh, "test --test=page")
        .arg("--")
        .env("ZABLAB_DIST", page)
}
