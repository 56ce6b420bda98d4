//! Runs the program `zablab` as a user does. These tests are in this package because Cargo gives the path of a program
//! only to the tests of its own package.

#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "only the engine is deterministic"
)]

mod arguments;
mod article_text;
mod backup;
mod chinese;
mod closed_pipe;
mod datadirs;
mod embed;
mod experiment;
mod explore;
mod figure;
mod layouts;
mod lesson;
mod live;
mod moves;
mod oracle;
mod output_files;
mod parallel;
mod program;
mod real_clients;
mod real_servers;
mod render;
mod render_again;
mod run_files;
mod verdicts;
