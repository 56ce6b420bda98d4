//! The Cargo commands behind the steps of a test run.
//!
//! Every native test command selects the default packages and features, as a plain `cargo test` does. Another selection
//! would turn on other features of the dependencies, and Cargo would compile the engine again.

use std::path::{Path, PathBuf};
use std::{env, thread};

use anyhow::{Result, ensure};
use xshell::{Cmd, Shell, cmd};

use super::request::Request;
use super::steps::run_logged;
use crate::shell::cargo;
use crate::tools::{self, Toolbox, WASM};
use crate::{browser, places};

/// The modules of the tests that need Java or kazoo. They are ignored like the long sweeps, but have steps of their own.
const REAL_SERVERS: &str = "real_servers::";
const REAL_CLIENTS: &str = "real_clients::";
/// The tests that run as wasm: the page's unit tests, and the check that the simulator computes the same digests in wasm
/// as in a native build. One command runs both, so the simulator is built only once.
const WASM_TESTS: &str = "--package=zablab-web --package=zablab-tests --lib --test=wasm";

pub(super) fn formatting(sh: &Shell) -> Result<()> {
    run_logged(cmd!(sh, "cargo fmt --all --check")).map(drop)
}

pub(super) fn lints(sh: &Shell) -> Result<()> {
    clippy(sh, "--all-features --all-targets")?;
    // `--all-targets` leaves out the tests that `cargo test` does not run.
    clippy(sh, "--all-features --test=page")
}

pub(super) fn wasm_lints(sh: &Shell) -> Result<()> {
    tools::wasm_target(sh)?;
    // The test profile checks each library with its unit tests. The binary has the page's library checked without them.
    clippy(
        sh,
        &format!("{WASM_TESTS} --bin=zablab-web --profile=test --target={WASM}"),
    )
}

fn clippy(sh: &Shell, selection: &str) -> Result<()> {
    run_logged(cargo(sh, &format!("clippy {selection}")).args(["--", "-D", "warnings"])).map(drop)
}

pub(super) fn rustdoc(sh: &Shell) -> Result<()> {
    tools::wasm_target(sh)?;
    for selection in [
        "--all-features",
        &format!("--package=zablab-web --target={WASM}"),
    ] {
        let doc = format!("doc --no-deps --document-private-items --quiet {selection}");
        run_logged(cargo(sh, &doc).env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    Ok(())
}

pub(super) fn native_tests(sh: &Shell, request: &Request) -> Result<()> {
    let skips = ["--", "--skip", REAL_SERVERS, "--skip", REAL_CLIENTS];
    let args = [&skips, &request.test_args()[..]].concat();
    if places::on_path("cargo-nextest").is_none() {
        return run_libtest(cargo(sh, "test --no-fail-fast").args(args));
    }
    run_logged(cargo(sh, "nextest run --no-fail-fast --failure-output=final").args(args))?;
    // nextest does not run the examples in the documentation.
    match request.filter {
        None => run_libtest(cargo(sh, "test --doc")),
        Some(_) => Ok(()),
    }
}

/// Starts real servers from data directories that the simulator wrote, and compares real ensembles with simulated ones.
pub(super) fn real_servers(sh: &Shell, request: &Request) -> Result<()> {
    run_libtest(cli_tests_in(sh, REAL_SERVERS, request))
}

/// Connects zkCli, Curator and kazoo to `zablab live`.
pub(super) fn real_clients(sh: &Shell, kazoo: &Path, request: &Request) -> Result<()> {
    // These tests mostly wait for timeouts, so two cores are enough for four of them.
    let test = cli_tests_in(sh, REAL_CLIENTS, request).arg("--test-threads=4");
    run_libtest(test.env("PYTHONPATH", kazoo))
}

/// Runs every test of a module that the native step skips, whether it is marked as ignored or not.
fn cli_tests_in<'a>(sh: &'a Shell, module: &str, request: &Request) -> Cmd<'a> {
    // The samples are ignored too, so only its name tells a whole sweep from a sample.
    let skip = (!request.all).then_some("--skip=::whole");
    let test = cargo(sh, "test --test=cli").args(["--", "--include-ignored", module]);
    test.args(skip)
}

pub(super) fn wasm_tests(sh: &Shell, tools: &Toolbox, request: &Request) -> Result<()> {
    let test = cargo(
        sh,
        &format!("test --profile=dev {WASM_TESTS} --target={WASM}"),
    );
    // A test keeps the browser's only thread busy. On a loaded machine that lasts longer than the 30 seconds for which a
    // WebDriver waits by default, and the driver itself may need more than the runner's five seconds to start.
    let capabilities = places::root().join("xtask/src/test/webdriver.json");
    let test = test
        .env("PATH", tools.path()?)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities)
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "120")
        .env("WASM_BINDGEN_TEST_TIMEOUT", "600");
    run_libtest(test.arg("--").args(request.test_args()))
}

pub(super) fn page_tests(
    sh: &Shell,
    page: &Path,
    axe: Option<PathBuf>,
    kazoo: Option<&Path>,
    request: &Request,
) -> Result<()> {
    // Some page tests start `zablab`, which Cargo builds only for the tests of its own package.
    run_logged(cargo(sh, "test --no-run --test=cli"))?;
    // Use one more thread than there are cores, because some test is usually idle while it waits for playback.
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let threads = env::var("RUST_TEST_THREADS").unwrap_or_else(|_| (cores + 1).to_string());
    let test = on_page(sh, page)
        .args(request.test_args())
        .args(browser::OTHERS.map(|it| format!("--skip=browsers::{}", it.test)))
        .env("RUST_TEST_THREADS", threads)
        .args((!request.release).then_some("--skip=release_only::"))
        .args((!request.wants_page_samples()).then_some("--skip=::sample"))
        .args(kazoo.is_none().then_some("--skip=kazoo"))
        .envs(kazoo.map(|folder| ("PYTHONPATH", folder)))
        .envs(axe.map(|axe| ("ZABLAB_AXE", axe)))
        .envs(browser::font_config().map(|file| ("FONTCONFIG_FILE", file)));
    run_libtest(test)
}

pub(super) fn other_browsers(sh: &Shell, page: &Path, names: &[&str]) -> Result<()> {
    let tests = names.iter().map(|name| format!("browsers::{name}"));
    run_libtest(on_page(sh, page).arg("--ignored").args(tests))
}

/// The page tests share their browsers, which nextest would prevent by giving each test a process of its own.
fn on_page<'a>(sh: &'a Shell, page: &Path) -> Cmd<'a> {
    cargo(sh, "test --test=page")
        .arg("--")
        .env("ZABLAB_DIST", page)
}

/// Runs `cargo test`, and fails if no test ran, so that a mistyped filter does not look like a pass.
fn run_libtest(test: Cmd) -> Result<()> {
    let lines = run_logged(test)?;
    let mut results = lines.iter().filter(|it| it.contains("test result:"));
    ensure!(
        results.any(|it| !it.contains(" 0 passed")),
        "no test has such a name"
    );
    Ok(())
}
