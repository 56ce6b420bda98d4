//! `cargo xtask test`: runs the project's checks.
//!
//! A plain run is the [`quick`] part alone. CI and `all` begin with it, and go on to the other
//! parts, which test what is shipped.
//!
//! In this diagram, an arrow means "runs before", and parallel lines run at the same time:
//!
//! ```text
//!          ┌─► slow tests ─► real servers ─┐
//!   quick ─┼─► tools ─► release page ──────┴─► real clients ─► page tests ─┬─► other browsers
//!          └─► at a low priority: lints ─► compile the wasm tests ─────────┴─► wasm tests
//! ```
//! Linking the release page occupies one core for minutes, so it runs beside the native steps. Real
//! servers and clients mostly wait, and the last line uses the time that they leave. After a step
//! fails, the later steps still run unless they need its output.

mod commands;
mod libtest;
mod quick;
mod request;
mod steps;

use std::path::PathBuf;
use std::sync::OnceLock;
use std::thread;

use anyhow::Result;
use xshell::Shell;

use self::libtest::Totals;
pub(crate) use self::request::HELP;
use self::request::{Part, Request};
use self::steps::Steps;
use crate::tools::Toolbox;
use crate::{book, browser, clients, oracle, outside, page, places, single};

const OTHER_PLATFORMS: [&str; 2] = ["x86_64-pc-windows-msvc", "aarch64-apple-darwin"];

/// Runs what the arguments ask for.
pub(crate) fn run(words: &[String], release: bool) -> Result<()> {
    let run = TestRun {
        request: Request::new(words, release, places::ci())?,
        steps: Steps::new(places::ci()),
        totals: Totals::default(),
    };
    if let Some(duration) = run.request.duration() {
        println!("On two cores, this takes {duration}.");
    }
    if run.request.wants(Part::Quick) {
        run.quick();
    }
    run.parts_of_ci();
    run.long_parts();
    run.steps.summary(&run.totals, &run.request.left_out())
}

struct TestRun {
    request: Request,
    steps: Steps,
    totals: Totals,
}

/// What is installed for the requested parts.
struct Installed {
    tools: Option<Toolbox>,
    other_browsers: Vec<&'static str>,
    has_oracle: bool,
    has_curator: bool,
    kazoo: Option<PathBuf>,
    mkdocs: Option<PathBuf>,
}

impl TestRun {
    fn parts_of_ci(&self) {
        let Self {
            request,
            steps,
            totals,
        } = self;
        let wants = |part| request.wants(part);
        if wants(Part::Formatting) && !wants(Part::Quick) {
            steps.step("formatting", commands::formatting);
        }
        let installed = OnceLock::new();
        let installed = || installed.get_or_init(|| self.install());
        let has_wasm_tests = || wants(Part::Wasm) && installed().tools.is_some();
        thread::scope(|scope| {
            let background = scope.spawn(|| {
                if wants(Part::Lints) {
                    steps.step("lints", commands::lints);
                    // Installing may add the wasm target, and rustup cannot run twice at once.
                    installed();
                    steps.step("lints for wasm", commands::wasm_lints);
                }
                let compile = || steps.step("compile the wasm tests", commands::build_wasm_tests);
                has_wasm_tests() && compile().is_some()
            });
            let page = scope.spawn(|| {
                let tools = installed().tools.as_ref()?;
                let needs_page = wants(Part::Page) || !installed().other_browsers.is_empty();
                needs_page.then(|| self.build_page(tools)).flatten()
            });
            if wants(Part::Native) {
                steps.step("native tests", |sh| {
                    totals.run(commands::native_tests(sh, request))
                });
            }
            let installed = installed();
            if installed.has_oracle {
                steps.step("tests against real ZooKeeper servers", |sh| {
                    totals.run(commands::real_servers(sh, request))
                });
            }
            // Real clients have timeouts of their own, so no compiler may have their priority.
            let page = page.join().expect("a step does not panic");
            let kazoo = installed.kazoo.as_deref();
            if let Some(kazoo) = kazoo.filter(|_| installed.has_curator) {
                steps.step("tests with real clients", |sh| {
                    totals.run(commands::real_clients(sh, kazoo, request))
                });
            }
            if let Some(page) = page.as_ref().filter(|_| wants(Part::Page)) {
                steps.step("page tests", |sh| {
                    commands::build_program(sh)?;
                    let mkdocs = installed.mkdocs.as_ref().map(|it| ("ZABLAB_MKDOCS", it));
                    totals.run(commands::page_tests(sh, page, kazoo, request).envs(mkdocs))
                });
            }
            scope.spawn(|| {
                let is_compiled = background.join().expect("a step does not panic");
                if let Some(tools) = installed.tools.as_ref().filter(|_| is_compiled) {
                    steps.step("wasm tests", |sh| {
                        totals.run(commands::wasm_tests(sh, tools, request)?)
                    });
                }
            });
            if let Some(page) = page.filter(|_| !installed.other_browsers.is_empty()) {
                steps.step("tests in other browsers", |sh| {
                    totals.run(commands::other_browsers(
                        sh,
                        &page,
                        &installed.other_browsers,
                    ))
                });
            }
        });
    }

    /// One thread installs everything, because apt cannot run twice at once.
    fn install(&self) -> Installed {
        let steps = &self.steps;
        let wants = |part| self.request.wants(part);
        let in_browser = wants(Part::Wasm) || self.request.wants_built_page();
        let provide = match wants(Part::Wasm) {
            true => Toolbox::for_tests,
            false => Toolbox::for_page,
        };
        let tools = in_browser.then(|| self.browser_tools(provide)).flatten();
        if wants(Part::Page) {
            steps.step("axe-core", browser::axe);
        }
        let other_browsers = self.other_browsers();
        let has_oracle =
            wants(Part::Oracle) && steps.step("ZooKeeper and Java", oracle::ready).is_some();
        let has_curator = has_oracle && steps.step("Curator", clients::curator).is_some();
        let needs_kazoo = has_curator || wants(Part::Page);
        let kazoo = needs_kazoo
            .then(|| steps.step("kazoo and pytest", clients::kazoo))
            .flatten();
        let install = |sh: &Shell| clients::pip_install(sh, "mkdocs", "tests/mkdocs.txt");
        let mkdocs = (self.request.all && wants(Part::Page))
            .then(|| steps.step("MkDocs", install))
            .flatten();
        Installed {
            mkdocs,
            tools,
            other_browsers,
            has_oracle,
            has_curator,
            kazoo,
        }
    }

    fn long_parts(&self) {
        let steps = &self.steps;
        let wants = |part| self.request.wants(part);
        if wants(Part::Rustdoc) {
            steps.step("links of the documentation", commands::rustdoc);
        }
        if wants(Part::Platforms) {
            for target in OTHER_PLATFORMS {
                steps.step(&format!("lints for {target}"), |sh| {
                    commands::lints_for(sh, target)
                });
            }
        }
        if wants(Part::Install) {
            steps.step("cargo install --git", outside::command_line);
        }
    }

    /// Provides the build tools. Returns `None` if they or the browser for the tests cannot be installed.
    fn browser_tools(&self, provide: fn(&Shell) -> Result<Toolbox>) -> Option<Toolbox> {
        let tools = self.steps.step("build tools", provide);
        let name = "Chromium and chromedriver, for the wasm tests and the page tests";
        self.steps.step(name, browser::chromium).and(tools)
    }

    /// Installs Firefox and WebKit if they were requested, and returns the test names of those that are ready.
    fn other_browsers(&self) -> Vec<&'static str> {
        let Request { filter, .. } = &self.request;
        let wanted = browser::OTHERS.iter().filter(|it| {
            self.request.wants(Part::Browsers) && filter.as_ref().is_none_or(|name| name == it.test)
        });
        let ready = wanted.filter(|it| self.steps.step(it.name, |sh| it.install(sh)).is_some());
        ready.map(|it| it.test).collect()
    }

    /// Builds the page, and returns the folder that the browser tests should open.
    fn build_page(&self, tools: &Toolbox) -> Option<PathBuf> {
        let steps = &self.steps;
        if !self.request.release {
            let page = steps.step("development page", |sh| page::build_quickly(sh, tools))?;
            steps.step("book", |sh| book::add_sample(sh, &page));
            return Some(page);
        }
        let dist = places::dist();
        steps.step("release page", |sh| page::build(sh, tools))?;
        if !self.request.wants(Part::Page) {
            return Some(dist);
        }
        steps.step("page as one file", |_| single::save(&dist));
        let installed = steps.step("npm install of the page", |sh| outside::page(sh, &dist));
        Some(installed.unwrap_or(dist))
    }
}
