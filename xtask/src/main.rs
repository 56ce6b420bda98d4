//! The project's tasks: `cargo xtask serve` shows the page, and `cargo xtask test` tests it.
//!
//! This is a thin sequence of calls to cargo, trunk, npm and apt-get, not a build system. Every step is printed, and is
//! a command that a person could type. It needs only a few small libraries, so that it builds in seconds on a bare
//! machine.
//!
//! ```text
//! places   the paths of the repository, the tools and the build caches
//! shell    the shell and the Cargo that the tasks use
//! files    copy and list folders
//! tools    wasm target, wasm-bindgen, trunk, mdBook: the user's own, prebuilt, or built here
//! packages Debian packages
//! browser  Chromium, chromedriver, fonts, axe-core: installs them, or prints how to
//! oracle   a real ZooKeeper: installs it, or prints how to
//! clients  kazoo, pytest and Curator: installs them, or prints how to
//! page     the release page in dist/
//! lessons  the bundled lessons, as the files that the page fetches
//! hook     what trunk runs after each build
//! manual   the README and docs/ as a book
//! book     the lessons as articles, beside a built page
//! single   the page as one HTML file
//! publish  packages, binaries and the public site
//! outside  tests `cargo install` and `npm install` outside of the repository
//! serve    trunk serve
//! live     `zablab live` with its page, and its figures
//! test     the steps of a test run, their order and their times
//! shot     pictures of the page, and its figures
//! pictures the pictures in the READMEs and the manual
//! fuzz     mutated inputs for every parser
//! judge    checks runs against ZooKeeper's TLA+ specification
//! ```

mod book;
mod browser;
mod clients;
mod files;
mod fuzz;
mod hook;
mod judge;
mod lessons;
mod live;
mod loading;
mod manual;
mod oracle;
mod outside;
mod packages;
mod page;
mod pictures;
mod places;
mod publish;
mod serve;
mod server_bench;
mod shell;
mod shot;
mod single;
mod styles;
mod test;
mod tools;

use std::process::ExitCode;

use anyhow::{Result, bail};

const USAGE: &str = "\
cargo xtask <task>

  serve [--no-open] [--port N] [--release]   show the page; installs what is missing
  live [SCRIPT] [options]                    `zablab live` with its page: an ensemble for real clients (live --help)
  test                                       the quick tests; with CI=true, all parts of the next line
  test PART...                               parts: quick lints native oracle wasm page browsers
  test all [PART...]                         the same with the whole sweeps, and with
                                             more parts: rustdoc platforms install
  test native|page FILTER                    the tests with FILTER in their name; page tests on a quickly built page
  build                                      leave the release page in dist/
  dist                                       the same, with the page as one HTML file, a zip and an npm package
  manual [FOLDER]                            build only the manual and check its links; FOLDER is a built page
  book FOLDER [ID... | --sample]             add the lessons as articles to a built page; ZABLAB_SITE=URL adds a sitemap
  pack [FOLDER]                              add the manual and those three to a page that is built already
  binary [PROGRAM | --arch ARCH]             the command line and the page of dist/ in an archive, in target/binaries/
  site [--tag TAG] [--push]                  add dist/ to the public site, in target/site/
  tag TAG                                    fail unless TAG names the version in Cargo.toml
  lessons FOLDER                             write the bundled lessons into a built page; trunk does that by itself
  setup                                      install the build tools and stop
  shot --out FILE [options]                  a picture of the page (shot --help lists the options)
  fuzz [parser...] [--seconds N]             changed inputs for every parser, 60 s each
  judge ZOOKEEPER RUN...                     is a run a behaviour of ZooKeeper's own specification?
  bench-page [options]                       the page's figures beside their budgets (bench-page --help)
  bench-live [PROGRAM]                       start-up, memory and idle time of `zablab live` beside three real servers
  bench-dirs [PROGRAM]                       time and memory for a directory of a million znodes, beside a real server
  screenshots [options]                      pictures of the moments that matter, in target/screenshots/
  pictures [NAME...] [options]               the pictures in the READMEs and the manual (pictures --help)
";

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("error: {why:#}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<()> {
    let sh = &shell::in_root()?;
    let args: Vec<String> = std::env::args().skip(1).collect();
    let (task, rest) = match args.split_first() {
        Some((task, rest)) => (task.as_str(), rest),
        None => ("", &args[..]),
    };
    match task {
        "serve" => serve::run(sh, rest),
        "live" => live::run(sh, rest),
        "quick-page" => live::build_page(sh),
        "bench-live" => server_bench::run(sh, task, "tests/clients/bench.py", rest),
        "bench-dirs" => server_bench::run(sh, task, "tests/oracle/bench_dirs.py", rest),
        "test" => test::run(rest),
        "build" => page::run(sh, rest),
        "dist" => publish::dist::run(sh, rest),
        "pack" => publish::dist::pack(sh, rest),
        "binary" => publish::binary::run(sh, rest),
        "site" => publish::site::run(rest),
        "tag" => publish::tag(rest),
        "trunk-hook" => hook::run(),
        "setup" => tools::run(sh, rest),
        "book" => book::run(sh, rest),
        "manual" => manual::run(sh, rest),
        "pictures" => pictures::run(sh, rest),
        "lessons" => lessons::run(rest),
        "fuzz" => fuzz::run(sh, rest),
        "judge" => judge::run(sh, rest),
        "shot" => shot::run(sh, "page-shot", rest),
        "bench-page" => shot::measure(sh, "page-bench", rest),
        "screenshots" => shot::run(sh, "page-screenshots", rest),
        "" | "help" | "--help" | "-h" => {
            print!("{USAGE}");
            Ok(())
        }
        other => bail!("there is no task `{other}`\n\n{USAGE}"),
    }
}
