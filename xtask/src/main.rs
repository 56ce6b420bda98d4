//! The project's tasks: `cargo xtask serve` shows the page, and `cargo xtask test` tests it.
//!
//! This is a thin sequence of calls to cargo, trunk, npm and apt-get, not a build system. Every step is printed, and is
//! a command that a person could type. It needs only a few small libraries, so that it builds in seconds on a bare
//! machine.
//!
//! ```text
//! tasks    the tasks and their arguments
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
mod notices;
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
mod tasks;
mod test;
mod tools;

use std::process::ExitCode;

fn main() -> ExitCode {
    let matches = tasks::command().get_matches();
    match shell::in_root().and_then(|sh| tasks::run(&sh, &matches)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("error: {why:#}");
            ExitCode::FAILURE
        }
    }
}
