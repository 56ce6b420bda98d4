//! Checks that no input makes a parser panic or use too much memory. Each parser gets up to 100,000 inputs, which are random
//! mutations of valid ones.
//!
//! The tests run one after the other on the main thread, so that nothing else allocates while one measures a parser's memory.

use std::process::ExitCode;

use libtest_mimic::{Arguments, Trial};
use peak_alloc::PeakAlloc;
use zablab_tests::fuzz::mutate::Mutator;
use zablab_tests::fuzz::{PARSERS, Parser, memory_max, seeds};

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

/// The number of mutated inputs for each parser. The sample has the first tenth of them.
const INPUTS: u32 = 100_000;

fn main() -> ExitCode {
    let trials = PARSERS.into_iter().flat_map(|parser| {
        let whole = trial(parser, "whole", INPUTS).with_ignored_flag(true);
        let is_slow = matches!(parser.name, "lesson" | "unit" | "connection");
        let sample = trial(parser, "sample", INPUTS / 10).with_ignored_flag(is_slow);
        [sample, whole]
    });
    let arguments = Arguments {
        test_threads: Some(1),
        ..Arguments::from_args()
    };
    libtest_mimic::run(&arguments, trials.collect()).exit_code()
}

fn trial(parser: Parser, extent: &str, inputs: u32) -> Trial {
    // Reading Markdown and simulating a run are far slower than the rest, so these parsers get fewer inputs.
    let inputs = match parser.name {
        "lesson" | "unit" | "connection" | "run-file" => inputs / 20,
        _ => inputs,
    };
    Trial::test(format!("fuzz::{}::{extent}", parser.name), move || {
        let mut mutator = Mutator::new(zablab_tests::seeds::first(7), seeds(parser.name));
        for n in 0..inputs {
            one(&parser, n, &mutator.next_input(parser.repair));
        }
        Ok(())
    })
}

/// Runs a parser on its input number `n`, and asserts that it stays within the memory limit.
fn one(parser: &Parser, n: u32, input: &[u8]) {
    MEMORY.reset_peak_usage();
    let before = MEMORY.current_usage();
    (parser.run)(input);
    let taken = MEMORY.peak_usage().saturating_sub(before);
    let most = memory_max(parser, input.len());
    assert!(
        taken <= most,
        "{} took {taken} bytes for the {} of input {n}, at most {most} are allowed",
        parser.name,
        input.len()
    );
}
