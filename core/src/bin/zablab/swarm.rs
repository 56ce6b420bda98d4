//! `zablab swarm`: generates a random script from each seed, and runs and checks the scripts on all cores.
//!
//! Each core takes the next seed when it has finished one. A failure is printed and saved at once, so a long search
//! loses nothing when it is stopped.

use std::cell::Cell;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc;
use std::time::{Duration, Instant};

use serde::Serialize;
use zablab_core::scenario::swarm::{self, Failure, Tally};

use crate::args::SwarmOptions;
use crate::output::file::Target;
use crate::output::{self, CliError};

#[derive(Serialize)]
struct SwarmSummary {
    seeds: u64,
    class: String,
    steps: u64,
    violations: u64,
    failures: Vec<Failed>,
}

#[derive(Serialize)]
struct Failed {
    seed: u64,
    reasons: Vec<String>,
    script: String,
}

/// To check determinism, scripts are run a second time. In class A (only faults that ZooKeeper must survive), one script in
/// this many is rerun. In class B (any fault), every script is.
const SECOND_RUN: u64 = 10;
/// How often progress is printed to standard error.
const TELL_EVERY: Duration = Duration::from_mins(1);

thread_local! {
    /// The seed whose script this thread is running, for the panic hook to print.
    static SEED: Cell<Option<u64>> = const { Cell::new(None) };
}

/// A release build aborts on a panic before any report is written, so the panic hook prints the seed.
fn name_seed_on_panic(class: char) {
    let usual = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        if let Some(seed) = SEED.get() {
            eprintln!("seed {seed} class {class}");
        }
        usual(info);
    }));
}

/// True when no seed failed.
pub fn run(options: &SwarmOptions) -> Result<bool, CliError> {
    if let Some(dir) = &options.save {
        // The first failure may take hours, which is too late to learn that it cannot be saved.
        script_file(dir, options.class.letter(), options.seeds.start)?;
    }
    name_seed_on_panic(options.class.letter());
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let begun = Instant::now();
    let is_endless = options.seeds.end == u64::MAX && options.time.is_none();
    let next = AtomicU64::new(options.seeds.start);
    let mut summary = SwarmSummary {
        seeds: 0,
        class: options.class.letter().to_string(),
        steps: 0,
        violations: 0,
        failures: Vec::new(),
    };
    std::thread::scope(|scope| {
        let (found, results) = mpsc::channel();
        for _ in 0..cores {
            let found = found.clone();
            scope.spawn(|| search(options, begun, &next, found));
        }
        drop(found);
        let mut told = begun;
        for result in results {
            summary.seeds += 1;
            match result {
                Ok(tally) => {
                    summary.steps += tally.steps;
                    summary.violations += u64::from(tally.violations);
                }
                Err(bad) => {
                    report(options, &bad)?;
                    summary.failures.push(Failed {
                        seed: bad.seed,
                        reasons: bad.reasons,
                        script: bad.script,
                    });
                }
            }
            if told.elapsed() > TELL_EVERY {
                told = Instant::now();
                let failed = summary.failures.len();
                eprintln!("{} scenarios, {failed} failed", summary.seeds);
            }
            // Nothing else would end the pipeline of a search whose reader has gone.
            if is_endless && output::has_lost_reader() {
                break;
            }
        }
        Ok(())
    })?;
    summary.failures.sort_by_key(|failed| failed.seed);
    let failed = summary.failures.len();
    if options.json {
        output::print_json(&summary)?;
    } else {
        let speed = summary.steps as f64 / begun.elapsed().as_secs_f64() / 1e6;
        output::print(&format!(
            "class {}: {} scenarios, {} steps, {} breaches that class {} allows, {failed} failed\n\
             {speed:.2} million steps a second on {cores} cores\n",
            summary.class, summary.seeds, summary.steps, summary.violations, summary.class,
        ))?;
        if failed > 0 {
            let seeds: Vec<String> = summary
                .failures
                .iter()
                .map(|it| it.seed.to_string())
                .collect();
            output::print(&format!("seeds that failed: {}\n", seeds.join(", ")))?;
        }
    }
    Ok(failed == 0)
}

/// Checks one seed after another, until none is left, the time is over or the receiver is gone.
fn search(
    options: &SwarmOptions,
    begun: Instant,
    next: &AtomicU64,
    found: mpsc::Sender<Result<Tally, Box<Failure>>>,
) {
    while options.time.is_none_or(|time| begun.elapsed() < time) {
        let seed = next.fetch_add(1, Ordering::Relaxed);
        if !options.seeds.contains(&seed) {
            return;
        }
        SEED.set(Some(seed));
        let twice = options.class.letter() == 'B' || seed.is_multiple_of(SECOND_RUN);
        if found
            .send(swarm::judge(seed, options.class, twice))
            .is_err()
        {
            return;
        }
    }
}

fn report(options: &SwarmOptions, bad: &Failure) -> Result<(), CliError> {
    match options.json {
        // Print the failure to standard error now, because an interrupted search never gets to write its JSON report.
        true => eprint!("{}", told(bad)),
        false => output::print(&told(bad))?,
    }
    let dir = options.save.as_deref().filter(|_| !bad.script.is_empty());
    dir.map_or(Ok(()), |dir| {
        script_file(dir, bad.class.letter(), bad.seed)?.write(&bad.script)
    })
}

fn told(bad: &Failure) -> String {
    let mut text = format!("seed {} class {}\n", bad.seed, bad.class.letter());
    for reason in &bad.reasons {
        text.push_str(&format!("  {reason}\n"));
    }
    text
}

fn script_file(dir: &Path, class: char, seed: u64) -> Result<Target, CliError> {
    let path = dir.join(format!("seed_{class}_{seed}.zab"));
    Target::chosen(&path, &[], "name another folder after --save")
}
