//! Golden tests, which compare what ZabLab says with texts that a person has read: the output of
//! the test scripts, and the transcripts of what a reader is told.
//!
//! `ZABLAB_ACCEPT=1 cargo test --test golden` writes these texts again. Review the diff like a
//! change of code, and accept only what you can explain.

mod expected;
mod files;
mod reader;
mod scripts;
mod told;
mod transcripts;

use std::process::ExitCode;

use libtest_mimic::Arguments;

fn main() -> ExitCode {
    let mut trials = scripts::trials();
    trials.extend(transcripts::trials());
    libtest_mimic::run(&Arguments::from_args(), trials).exit_code()
}
