//! `cargo xtask test`: runs all of the project's checks.
//!
//! In this diagram, an arrow means "runs before", and parallel lines run at the same time:
//!
//! ```text
//!                                                 ┌─► wasm tests ───┐ ┌─► documentation
//!   formatting, tools ─┬─► lints ─► test programs ┴─► native tests ─┴─┴─► real servers ─┬─► page tests ─► browsers
//!                      └─► release page ─► npm install ─┬───────────────────────────────┘
//!                                                       └─► cargo install
//! ```
//! Linking the release page occupies one core for minutes, so it runs in parallel with the other steps. The tests with real
//! servers and browsers need all cores, so the documentation and `cargo install` run at low priority. After a step fails, the
//! later steps still run unless they need its output.

mod programs;
mod request;
mod steps;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use self::programs::{NATIVE, Program};
use self::request::{Part, Request};
use self::steps::Steps;
pub(crate) use self::steps::Stop;
use crate::shell::{self, cargo};
use crate::tools::{self, Toolbox, WASM};
use crate::{browser, oracle, outside, page, places, single};

/// The test program that feeds mutated inputs to the parsers. It has no test harness, so it takes no filter and counts as
/// one test. `quick` leaves it out.
const FUZZ: &str = "fuzz";
/// Parts of the names of the tests that `quick` leaves out, because they try many random runs or moments.
const LONG_TESTS: [&str; 4] = ["swarm::", "histories::", "random", "that_is_killed"];

/// Runs what the arguments ask for.
pub(crate) fn run(args: &[String]) -> Result<(), String> {
    let run = TestRun {
        request: Request::parse(args)?,
        steps: Steps::new(places::ci()),
    };
    run.all();
    run.steps.summary()
}

struct TestRun {
    request: Request,
    steps: Steps,
}

impl TestRun {
    fn all(&self) {
        let steps = &self.steps;
        let wants = |part| self.request.wants(part);
        if wants(Part::Formatting) {
            steps.step("formatting", || sh(&["fmt", "--all", "--check"]));
        }
        // Install everything before the steps start to run in parallel, because apt cannot run twice at once.
        let in_browser = wants(Part::Wasm) || self.request.wants_built_page();
        let tools = in_browser.then(|| self.browser_tools()).flatten();
        let axe = wants(Part::Page).then(|| steps.step("axe-core", browser::axe));
        let others = self.other_browsers();
        let oracle = wants(Part::Oracle).then(|| steps.step("ZooKeeper and Java", oracle::ready));
        let git = wants(Part::Install).then(|| steps.step("git", outside::git));

        thread::scope(|scope| {
            let (tools, git, has_others) = (tools.as_ref(), git.flatten(), !others.is_empty());
            let page = scope.spawn(move || {
                let tools = tools.filter(|_| wants(Part::Page) || has_others);
                let page = tools.and_then(|tools| self.build_page(tools));
                if let Some(git) = git {
                    scope.spawn(move || {
                        self.step_when_idle("cargo install --git", || outside::command_line(&git));
                    });
                }
                page
            });
            if wants(Part::Lints) {
                self.lints();
            }
            let programs = self.build_programs();
            let wasm = tools.filter(|_| wants(Part::Wasm)).map(|tools| {
                scope.spawn(move || steps.step_aside("wasm tests", || wasm_tests(tools)))
            });
            if wants(Part::Native) && !programs.is_empty() {
                self.native_tests(&programs);
            }
            if let Some(wasm) = wasm {
                wasm.join().expect("a step does not panic");
            }
            // The documentation build holds Cargo's lock while it runs, so start it only when no other step needs that
            // lock.
            if wants(Part::Lints) && !self.request.quick {
                scope.spawn(|| self.step_when_idle("links of the documentation", documentation));
            }
            if let (Some(Some(())), Some(cli)) = (oracle, named(&programs, "cli")) {
                self.real_servers(cli);
            }
            let page = page.join().expect("a step does not panic");
            if let (Some(page), Some(program)) = (page, named(&programs, "page")) {
                if wants(Part::Page) {
                    self.page_tests(program, &page, axe.flatten());
                }
                if has_others {
                    self.other_browser_tests(program, &page, &others);
                }
            }
        });
    }

    fn step_when_idle(&self, name: &str, work: impl FnOnce() -> Result<(), Stop>) {
        self.steps.step_aside(name, || shell::at_low_priority(work));
    }

    /// Provides the build tools. Returns `None` if they or the browser for the tests cannot be installed.
    fn browser_tools(&self) -> Option<Toolbox> {
        let tools = self.steps.step("build tools", || {
            Ok(if self.request.wants(Part::Wasm) {
                Toolbox::for_tests()?
            } else if self.request.wants_quick_page() {
                Toolbox::for_serving()?
            } else {
                Toolbox::for_release()?
            })
        });
        let name = "Chromium and chromedriver, for the wasm tests and the page tests";
        self.steps.step(name, browser::chromium).and(tools)
    }

    /// Installs Firefox and WebKit if they were requested, and returns the test names of those that are ready.
    fn other_browsers(&self) -> Vec<&'static str> {
        let Request { filter, .. } = &self.request;
        let wanted = browser::OTHERS.iter().filter(|it| {
            self.request.wants(Part::Browsers) && filter.as_ref().is_none_or(|name| name == it.test)
        });
        let ready = wanted.filter(|it| self.steps.step(it.name, || it.install()).is_some());
        ready.map(|it| it.test).collect()
    }

    fn lints(&self) {
        let clippy = |which: &[&str], targets: &[&str]| {
            sh(&[&["clippy"], which, targets, &["--", "-D", "warnings"]].concat())
        };
        self.steps
            .step("lints", || clippy(&NATIVE_CODE, &["--all-targets"]));
        self.steps.step("lints for wasm", || {
            tools::wasm_target()?;
            // The test profile checks each library with its unit tests. The binary has the page's library checked without them.
            clippy(&WASM_TESTS, &["--bin=zablab-web", "--profile=test"])
        });
    }

    /// Builds the test programs that the wanted parts need; none if that fails.
    fn build_programs(&self) -> Vec<Program> {
        let selection: Vec<&str> = [
            (Part::Native, "--tests"),
            (Part::Oracle, "--test=cli"),
            (Part::Page, "--test=page"),
            (Part::Browsers, "--test=page"),
        ]
        .into_iter()
        .filter_map(|(part, targets)| self.request.wants(part).then_some(targets))
        .collect();
        if selection.is_empty() {
            return Vec::new();
        }
        let build = || Ok(programs::build(&selection)?);
        self.steps.step("test programs", build).unwrap_or_default()
    }

    fn native_tests(&self, programs: &[Program]) {
        let Request { quick, filter, .. } = &self.request;
        self.steps.step("native tests", || {
            let (mut count, mut failures) = (0, Vec::new());
            for program in programs.iter().filter(|it| it.name != "page") {
                // A filter that is the name of a program selects all of its tests.
                let filter = filter.as_ref().filter(|it| **it != program.name);
                let is_fuzz = program.name == FUZZ;
                if is_fuzz && (*quick || filter.is_some()) {
                    continue;
                }
                let mut command = program.command();
                command.args(filter);
                if *quick {
                    command.args(LONG_TESTS.iter().flat_map(|name| ["--skip", name]));
                }
                match self.run_timed(program, &mut command) {
                    Ok(ran) => count += ran + usize::from(is_fuzz),
                    Err(why) => failures.push(why),
                }
            }
            if failures.is_empty() {
                return some_ran(count);
            }
            Err(Stop::Failed(failures.join("\n")))
        });
        if !quick && filter.is_none() {
            let examples = || sh(&[&["test", "--doc"], NATIVE].concat());
            self.steps.step("examples in the documentation", examples);
        }
    }

    /// Runs the tests that need real ZooKeeper servers. They start servers from data directories that the simulator wrote,
    /// and compare real ensembles with simulated ones.
    fn real_servers(&self, cli: &Program) {
        self.steps.step("tests against real ZooKeeper servers", || {
            some_ran(self.run_timed(cli, cli.command().args(["--ignored", "real_servers::"]))?)
        });
    }

    /// Builds the page, and returns the folder that the browser tests should open.
    fn build_page(&self, tools: &Toolbox) -> Option<PathBuf> {
        let steps = &self.steps;
        if self.request.wants_quick_page() {
            return steps.step_aside("quick page", || Ok(page::build_quickly(tools)?));
        }
        let dist = places::dist();
        steps.step_aside("release page", || Ok(page::build(tools)?))?;
        if !self.request.wants(Part::Page) {
            return Some(dist);
        }
        steps.step_aside("page as one file", || Ok(single::save(&dist)?));
        let installed = steps.step_aside("npm install of the page", || outside::page(&dist));
        Some(installed.unwrap_or(dist))
    }

    fn page_tests(&self, program: &Program, page: &Path, axe: Option<PathBuf>) {
        self.steps.step("page tests", || {
            let mut command = program.command();
            command.args(&self.request.filter).env("ZABLAB_DIST", page);
            command.envs(axe.map(|axe| ("ZABLAB_AXE", axe)));
            command.envs(browser::font_config().map(|file| ("FONTCONFIG_FILE", file)));
            if std::env::var_os("RUST_TEST_THREADS").is_none() {
                // Use one more thread than there are cores, because some test is usually idle while it waits for playback.
                let cores = thread::available_parallelism().map_or(1, usize::from);
                command.env("RUST_TEST_THREADS", (cores + 1).to_string());
            }
            some_ran(self.run_timed(program, &mut command)?)
        });
    }

    fn other_browser_tests(&self, program: &Program, page: &Path, names: &[&str]) {
        self.steps.step("tests in other browsers", || {
            let mut command = program.command();
            command.arg("--ignored").env("ZABLAB_DIST", page);
            command.args(names.iter().map(|name| format!("browsers::{name}")));
            some_ran(self.run_timed(program, &mut command)?)
        });
    }

    /// Runs a test program, notes the times of its tests, and returns how many there were.
    fn run_timed(&self, program: &Program, command: &mut Command) -> Result<usize, String> {
        let mut tests = Vec::new();
        let result = shell::run_reading(command, |line| {
            shell::say(line);
            tests.extend(program.timed(line));
        });
        let count = tests.len();
        self.steps.note(tests);
        result.map(|()| count)
    }
}

/// The Cargo arguments that select the native code: everything but the page, which runs only as wasm and is checked for
/// that target.
const NATIVE_CODE: [&str; 3] = ["--workspace", "--exclude=zablab-web", "--all-features"];
const PAGE_CODE: [&str; 3] = ["--package=zablab-web", "--target", WASM];

fn documentation() -> Result<(), Stop> {
    for which in [NATIVE_CODE, PAGE_CODE] {
        let doc = ["doc", "--no-deps", "--document-private-items", "--quiet"];
        shell::run(cargo(&[&doc[..], &which].concat()).env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    Ok(())
}

/// The Cargo arguments for the tests that run as wasm: the page's unit tests, and the check that the simulator computes
/// the same digests in wasm as in a native build. One command runs both, so the simulator is built only once.
const WASM_TESTS: [&str; 6] = [
    "--package=zablab-web",
    "--package=zablab-tests",
    "--lib",
    "--test=wasm",
    "--target",
    WASM,
];

fn wasm_tests(tools: &Toolbox) -> Result<(), Stop> {
    let mut cargo = cargo(&[&["test", "--profile=dev"], &WASM_TESTS[..]].concat());
    // A test keeps the browser's only thread busy. On a loaded machine that lasts longer than the 30 seconds for which a
    // WebDriver waits by default, and the driver itself may need more than the runner's five seconds to start.
    let capabilities = places::root().join("xtask/src/test/webdriver.json");
    cargo
        .env("PATH", tools.path()?)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", capabilities)
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "120")
        .env("WASM_BINDGEN_TEST_TIMEOUT", "600");
    Ok(shell::run(&mut cargo)?)
}

fn named<'a>(programs: &'a [Program], name: &str) -> Option<&'a Program> {
    programs.iter().find(|program| program.name == name)
}

/// Fails if no test ran, so that a mistyped filter does not look like a pass.
fn some_ran(count: usize) -> Result<(), Stop> {
    match count {
        0 => Err(Stop::Failed("no test has such a name".to_owned())),
        _ => Ok(()),
    }
}

fn sh(args: &[&str]) -> Result<(), Stop> {
    Ok(shell::run(&mut cargo(args))?)
}
