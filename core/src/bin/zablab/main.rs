//! The native command line of ZabLab.
//!
//! It only reads files and sockets, calls the engine and prints the result. With `--json`, standard output holds nothing but JSON,
//! and everything else goes to standard error. The exit code is 0 when the command reached its result, 1 when an
//! expectation, check or comparison failed, and 2 when the input was bad.

#![allow(
    clippy::disallowed_macros,
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "only the engine is deterministic"
)]

// These two replace the standard macros in all modules below. Those panic if standard error is
// closed, as in `2>&1 | head -1`, and the panic's exit code would hide the command's own.
macro_rules! eprint {
    ($($text:tt)+) => { $crate::output::print_to_stderr(format_args!($($text)+)) };
}
macro_rules! eprintln {
    () => { eprint!("\n") };
    ($($text:tt)+) => { eprint!("{}\n", format_args!($($text)+)) };
}

mod args;
mod backup;
mod bench;
mod boot;
mod diff;
mod embed;
mod exactness;
mod experiment;
mod explore;
mod export;
mod figure;
mod fsync;
mod inspect;
mod lesson;
mod live;
mod output;
mod recover;
mod replay;
mod run;
mod server_files;
mod shrink;
mod swarm;

use std::process::ExitCode;

use self::args::CliVerb;
use self::output::CliError;

fn main() -> ExitCode {
    let words: Vec<_> = std::env::args_os().collect();
    let done = match args::parse(words.clone()) {
        Ok(mut verb) => {
            lesson::name::complete(&mut verb);
            output::set_lang(verb.lang());
            carry_out(verb)
        }
        Err(error) if error.use_stderr() => Err(CliError::Input(args::explain(&error, &words))),
        Err(help) => output::print(&help.to_string()).map(|()| true),
    };
    match done {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(CliError::Input(message) | CliError::NoSpace(message)) => {
            eprintln!("{message}");
            ExitCode::from(2)
        }
    }
}

/// Runs the command. Returns false if an expectation, check or comparison failed.
fn carry_out(verb: CliVerb) -> Result<bool, CliError> {
    match verb {
        CliVerb::Run(options) => run::run(&options),
        CliVerb::Live(options) => live::run(&options),
        CliVerb::Replay(options) => replay::run(&options),
        CliVerb::Boot(options) => boot::run(&options),
        CliVerb::Explore(options) => explore::run(&options),
        CliVerb::Experiment(options) => experiment::run(&options),
        CliVerb::Export(options) => export::run(&options),
        CliVerb::Figure(options) => figure::run(&options),
        CliVerb::Embed(options) => embed::run(&options),
        CliVerb::Inspect(options) => inspect::run(&options),
        CliVerb::Diff(options) => diff::run(&options),
        CliVerb::Recover(options) => recover::run(&options),
        CliVerb::Swarm(options) => swarm::run(&options),
        CliVerb::Shrink(options) => shrink::run(&options),
        CliVerb::Bench(options) => bench::run(&options),
        CliVerb::Backup(verb) => backup::run(&verb),
        CliVerb::Lesson(options) => lesson::run(&options),
        CliVerb::Completions { shell } => output::print(&args::completions(shell)).map(|()| true),
    }
}
