//! Splits the page's wasm in two: what the first lesson runs, and the rest.
//!
//! ```text
//!   wasm-split tune WHOLE                         removes what the linker left over
//!   wasm-split mark WHOLE MARKED                  makes each function and each branch set a byte when it runs
//!   wasm-split cut WHOLE MARKS FIRST REST LINKED  splits WHOLE; MARKS has a line of those bytes for each playthrough
//!
//!   LINKED  the wasm before wasm-bindgen, with its relocations
//! ```
//! [`choice`] decides what goes into FIRST, and [`parts`] writes both files. Code that did not run still works, but has to wait
//! for REST.

mod choice;
mod coverage;
mod data;
mod flow;
mod inlining;
mod order;
mod outline;
mod parts;

use std::error::Error;
use std::fs;
use std::process::ExitCode;

use walrus::{Module, ModuleConfig};

use parts::Plan;

type Result<T, E = Box<dyn Error>> = std::result::Result<T, E>;

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let done = match args[..] {
        ["mark", whole, marked] => mark(whole, marked),
        ["tune", whole] => tune(whole),
        ["cut", whole, marks, first, rest, linked] => cut(whole, marks, [first, rest], linked),
        _ => Err("use: tune WHOLE, mark WHOLE MARKED, or cut WHOLE MARKS FIRST REST LINKED".into()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn read(file: &str) -> Result<Module> {
    let mut config = ModuleConfig::new();
    config.generate_producers_section(false);
    Ok(config.parse_file(file)?)
}

fn tune(whole: &str) -> Result<()> {
    let mut module = read(whole)?;
    for id in module.customs.iter().map(|it| it.0).collect::<Vec<_>>() {
        module.customs.delete(id);
    }
    walrus::passes::gc::run(&mut module);
    Ok(module.emit_wasm_file(whole)?)
}

fn mark(whole: &str, marked: &str) -> Result<()> {
    let mut module = read(whole)?;
    let (start, count) = coverage::mark(&mut module)?;
    println!("{start} {count}");
    Ok(module.emit_wasm_file(marked)?)
}

fn cut(whole: &str, marks: &str, [first, rest]: [&str; 2], linked: &str) -> Result<()> {
    let marks = fs::read_to_string(marks)?;
    let symbols = data::Symbols::read(&fs::read(linked)?)?;
    let plan = || {
        let mut module = read(whole)?;
        let coverage = coverage::read(&module, marks.trim())?;
        let chosen = choice::first_functions(&mut module, &coverage, &symbols);
        Plan::new(module, chosen, &symbols)
    };
    // Ordering takes a while, and is worth it only for the file that readers wait for.
    let ordered = order::by_similarity(&inlining::padded(plan()?.into_first())?)?;
    write(&ordered, first)?;
    write(&inlining::padded(plan()?.into_rest())?, rest)
}

/// Validates the module first, so that a mistake in rewriting it stops the build and not the page.
fn write(bytes: &[u8], file: &str) -> Result<()> {
    wasmparser::validate(bytes).map_err(|error| format!("{file} would be invalid: {error}"))?;
    Ok(fs::write(file, bytes)?)
}
