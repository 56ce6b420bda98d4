//! `cargo xtask fuzz`: feeds mutated inputs to one parser for a given time.
//!
//! An input that crashes a parser is saved to a file, whose path is printed.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use zablab_tests::fuzz::mutate::Mutator;
use zablab_tests::fuzz::{PARSERS, Parser, parser, seeds};

/// An input that takes longer than this counts as a hang.
const HANGS: Duration = Duration::from_secs(5);

#[derive(clap::Parser)]
struct Options {
    /// The parser; without one, all are listed
    #[arg(value_parser = find, requires = "job")]
    parser: Option<Parser>,
    /// How long to fuzz, or a file with one input to run again
    #[arg(group = "job", value_name = "SECONDS|FILE")]
    what: Option<String>,
    /// Write the parser's seed inputs to this folder
    #[arg(long, group = "job", value_name = "DIR", requires = "parser")]
    seeds: Option<String>,
}

fn main() -> ExitCode {
    let options = <Options as clap::Parser>::parse();
    let Some(parser) = options.parser else {
        PARSERS.iter().for_each(|it| println!("{}", it.name));
        return ExitCode::SUCCESS;
    };
    let what = options.what.unwrap_or_default();
    let done = match (options.seeds, what.parse()) {
        (Some(dir), _) => write_seeds(&parser, &dir),
        (None, Ok(seconds)) => go_on(&parser, Duration::from_secs(seconds)),
        (None, Err(_)) => again(&parser, &what),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::FAILURE
        }
    }
}

fn find(name: &str) -> Result<Parser, String> {
    parser(name).ok_or_else(|| {
        let names = PARSERS.map(|parser| parser.name);
        format!("there is no parser {name:?}; parsers: {}", names.join(" "))
    })
}

fn write_seeds(parser: &Parser, dir: &str) -> Result<(), String> {
    let bad = |e: std::io::Error| format!("{dir}: {e}");
    std::fs::create_dir_all(dir).map_err(bad)?;
    for (n, seed) in seeds(parser.name).into_iter().enumerate() {
        std::fs::write(Path::new(dir).join(format!("seed-{n}")), seed).map_err(bad)?;
    }
    Ok(())
}

fn again(parser: &Parser, file: &str) -> Result<(), String> {
    let input = std::fs::read(file).map_err(|e| format!("{file}: {e}"))?;
    try_one(parser, &input)
}

fn go_on(parser: &Parser, time: Duration) -> Result<(), String> {
    let start = Instant::now();
    let seed = std::process::id();
    let mut mutator = Mutator::new(seed.into(), seeds(parser.name));
    let mut inputs = 0_u64;
    while start.elapsed() < time {
        let input = mutator.next_input(parser.repair);
        inputs += 1;
        if let Err(why) = try_one(parser, &input) {
            let file = std::env::temp_dir().join(format!("{}-{seed}-{inputs}", parser.name));
            let kept = std::fs::write(&file, &input);
            kept.map_err(|e| format!("{why}; it could not be kept: {e}"))?;
            return Err(format!("{why}: {}", file.display()));
        }
    }
    let seconds = start.elapsed().as_secs();
    println!(
        "{}: {inputs} inputs in {seconds} s, numbers from {seed}",
        parser.name
    );
    Ok(())
}

fn try_one(parser: &Parser, input: &[u8]) -> Result<(), String> {
    let start = Instant::now();
    let ran = catch_unwind(AssertUnwindSafe(|| (parser.run)(input)));
    let took = start.elapsed();
    match ran {
        Err(_) => Err(format!("{} fell over an input", parser.name)),
        Ok(()) if took > HANGS => Err(format!("{} took {took:?} for an input", parser.name)),
        Ok(()) => Ok(()),
    }
}
