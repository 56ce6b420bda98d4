//! Checks that no input makes a parser panic or use too much memory. Each parser gets up to 100,000 inputs, which are random
//! mutations of valid ones.
//!
//! This program has no test harness, so that nothing else allocates while it measures the parsers' memory use.

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use peak_alloc::PeakAlloc;
    use zablab_tests::fuzz::mutate::Mutator;
    use zablab_tests::fuzz::{PARSERS, Parser, memory_max, seeds};

    #[global_allocator]
    static MEMORY: PeakAlloc = PeakAlloc;

    /// The number of mutated inputs for each parser.
    const INPUTS: u32 = 100_000;

    pub fn run() {
        for parser in PARSERS {
            let mut mutator = Mutator::new(7, seeds(parser.name));
            let mut worst = 0;
            // These two parsers read Markdown and run the script parser several times. They are far slower, so they get fewer
            // inputs.
            let inputs = if matches!(parser.name, "lesson" | "unit") {
                INPUTS / 20
            } else {
                INPUTS
            };
            for n in 0..inputs {
                let input = mutator.next_input(parser.repair);
                worst = worst.max(one(&parser, n, &input));
            }
            println!(
                "{}: {inputs} inputs, at most {worst} bytes over the input",
                parser.name
            );
        }
    }

    /// Runs a parser on its input number `n`, and asserts that it stays within the memory limit. Returns its peak memory use
    /// in bytes.
    fn one(parser: &Parser, n: u32, input: &[u8]) -> usize {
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
        taken
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    native::run();
}
