//! `zablab bench`: measures the simulator's speed and memory use, and prints each result beside its budget (the limit to meet).
//!
//! A missed budget is reported, but the exit code is still 0, because the machine may just be slow. The web page is measured
//! separately by `cargo xtask bench-page`: time per frame, sizes, and wasm against native.
//!
//! Speeds are medians of several interleaved runs. For a seek (a jump to another step) or an edit (a command inserted at a past
//! step), the fastest repetition counts, because other load on the machine can only add time.
//!
//! The memory cost of history is measured by running the same simulation with and without keeping its past steps. It is shown
//! beside the simulator's own estimate of that cost, which decides when checkpoints are thinned out.

mod backups;
mod disks;
mod figure;
mod runs;

use serde::Serialize;
use zablab_core::history::{Keep, Timeline};

use self::figure::{Measurement, fastest, median, percentile};
use crate::args::BenchOptions;
use crate::output::{self, CliError};

#[derive(Serialize)]
struct BenchReport {
    figures: Vec<Measurement>,
    /// True when no budget is missed.
    ok: bool,
}

/// The number of events in a long run.
const LONG: u64 = 100_000;
/// The number of events in the longest run that is allowed.
const LONGEST: u64 = 1_000_000;
/// The number of znodes that are created for the benchmark that measures speed with a large tree.
const WRITES: u64 = 5_000;
/// The number of writes in a burst, all requested at one instant. It equals the most commands that a script may have.
const FLOOD: u64 = 2_000;
/// The number of seeks that are measured, enough for a 99th percentile.
const LOOKS: usize = 1_000;
/// The number of edits that are measured. An edit inserts a command at a past step, so the run forks there into a new branch.
const EDITS: usize = 100;
/// How many times each seek and each edit is measured. The fastest time counts.
const REPEATS: usize = 3;

/// The required limit and the goal for the memory that a run's recorded history takes, in bytes per event.
const BYTES: [Option<f64>; 2] = [Some(200.0), Some(64.0)];
/// The required limit and the goal for the time to jump to a step, in milliseconds.
const SEEK: [Option<f64>; 2] = [Some(5.0), Some(5.0)];

/// Runs the benchmarks and prints the results. Always returns true, because a missed budget does not fail the command.
pub fn run(options: &BenchOptions) -> Result<bool, CliError> {
    let mut figures = Vec::new();
    let mut tell = |more: Vec<Measurement>| -> Result<(), CliError> {
        if !options.json {
            let lines: String = more.iter().map(Measurement::line).collect();
            output::print(&lines)?;
        }
        figures.extend(more);
        Ok(())
    };
    if !options.json {
        output::print(&Measurement::heading())?;
    }
    if let Some(dir) = &options.backup {
        tell(backups::figures(dir, options.runs)?)?;
    } else {
        // Measure memory first. Later, the allocator would reuse memory that the other benchmarks have freed, and hide the growth.
        tell(histories())?;
        tell(speeds(options.runs))?;
        tell(looks())?;
        tell(edits())?;
        tell(replays(options.runs))?;
    }
    let ok = figures.iter().all(|f| f.ok != Some(false));
    if options.json {
        output::print_json(&BenchReport { figures, ok })?;
    }
    Ok(true)
}

/// Measures the memory needed to keep a run's past steps: in an idle run, with a steady writer, and with a burst of writes.
fn histories() -> Vec<Measurement> {
    let mut kept = Vec::new();
    let mut figures = Vec::new();
    let mut measure = |(measured, estimate), work: &dyn Fn(&mut Timeline)| {
        // All runs are kept alive, so that no freed memory is reused and the growth is real.
        let mut bare = runs::standing_with(Keep::NoHistory);
        let mut full = runs::standing();
        let without = runs::grown(&mut bare, work);
        let with = runs::grown(&mut full, work);
        let bytes = |all: u64| (all as f64 / full.len() as f64, "B/event");
        if let (Some(with), Some(without)) = (with, without) {
            let value = bytes(with.saturating_sub(without));
            figures.push(Measurement::at_most(measured, value, BYTES));
        }
        let value = bytes(full.bytes_retained() as u64);
        figures.push(Measurement::at_most(estimate, value, BYTES));
        kept.push((bare, full));
    };
    let idle = |run: &mut Timeline| runs::go_on(run, LONG);
    let steady = |run: &mut Timeline| runs::write_steadily(run, LONG, 60);
    let flood = |run: &mut Timeline| {
        runs::write_at_once(run, FLOOD);
        runs::go_on(run, LONG - FLOOD);
    };
    measure(
        (
            ("idle-history", "history, 100,000 events, idle"),
            ("idle-estimate", "    the engine's own estimate"),
        ),
        &idle,
    );
    measure(
        (
            ("writes-history", "history, 100,000 events, 1,667 writes"),
            ("writes-estimate", "    the engine's own estimate"),
        ),
        &steady,
    );
    measure(
        (
            (
                "flood-history",
                "history, 100,000 events, 2,000 writes at once",
            ),
            ("flood-estimate", "    the engine's own estimate"),
        ),
        &flood,
    );
    figures
}

/// Measures events per second in an idle run, with 5,000 znodes, and with a steady writer. The three alternate, so that a busy
/// machine slows them alike.
fn speeds(runs: usize) -> Vec<Measurement> {
    let mut idle = runs::standing();
    let mut full = runs::holding(WRITES);
    let (mut idles, mut fulls, mut writings) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..runs {
        idles.push(runs::rate(LONG, || runs::go_on(&mut idle, LONG)));
        fulls.push(runs::rate(LONG, || runs::go_on(&mut full, LONG)));
        let mut writing = full.clone();
        writings.push(runs::rate(LONG, || {
            runs::write_steadily(&mut writing, LONG, 20);
        }));
    }
    let [idle, full, writing] = [idles, fulls, writings].map(|rates| median(&rates));
    let events = "events/s";
    vec![
        Measurement::at_least(
            ("idle", "5 servers idle, checks and history on"),
            (idle, events),
            [Some(300_000.0), Some(1_000_000.0)],
        ),
        Measurement::at_least(
            ("holding", "the same while holding 5,000 writes"),
            (full, events),
            [None, None],
        ),
        Measurement::at_most(
            (
                "holding-times",
                "times slower with 5,000 writes held than without",
            ),
            (idle / full, "x"),
            [Some(2.0), Some(1.2)],
        ),
        Measurement::at_least(
            ("writing", "the same while writing: a write every 20 events"),
            (writing, events),
            [None, None],
        ),
    ]
}

/// The time to seek to a random step, and to step back.
fn looks() -> Vec<Measurement> {
    let mut steady = runs::standing();
    runs::write_steadily(&mut steady, LONG, 60);
    let mut flood = runs::standing();
    runs::write_at_once(&mut flood, FLOOD);
    runs::go_on(&mut flood, LONG - FLOOD);
    let mut longest = runs::standing();
    let rest = LONGEST - longest.len();
    runs::write_steadily(&mut longest, rest, 600);

    let times = fastest(REPEATS, || runs::seeks(&mut steady.clone(), LOOKS));
    let back = fastest(REPEATS, || {
        runs::steps_back(&mut steady.clone(), LOOKS as u64)
    });
    let flooded = fastest(REPEATS, || runs::seeks(&mut flood.clone(), LOOKS));
    let far = fastest(REPEATS, || runs::seeks(&mut longest.clone(), LOOKS));
    let at_most = |what, times: &[f64], hundredths, limits| {
        Measurement::at_most(what, (percentile(times, hundredths), "ms"), limits)
    };
    vec![
        at_most(
            ("seek-p50", "seek, 100,000 events, 1,667 writes: p50"),
            &times,
            50,
            [None, None],
        ),
        at_most(
            ("seek-p99", "seek, 100,000 events, 1,667 writes: p99"),
            &times,
            99,
            SEEK,
        ),
        at_most(
            (
                "flood-seek-p99",
                "seek, 100,000 events, 2,000 writes at once: p99",
            ),
            &flooded,
            99,
            SEEK,
        ),
        at_most(
            ("far-seek-p99", "seek, 1,000,000 events: p99"),
            &far,
            99,
            [None, Some(5.0)],
        ),
        at_most(("back-p99", "one step back: p99"), &back, 99, SEEK),
    ]
}

/// How fast a log is replayed, with large and with small records.
fn replays(runs: usize) -> Vec<Measurement> {
    let speed = |data| median(&(0..runs).map(|_| disks::replay(data)).collect::<Vec<_>>());
    let unit = "MB/s";
    vec![
        Measurement::at_least(
            ("replay", "recovery, 64 MiB of log, 1,000 bytes a record"),
            (speed(1_000), unit),
            [Some(200.0), None],
        ),
        Measurement::at_least(
            (
                "replay-small",
                "recovery, 64 MiB of log, 100 bytes a record",
            ),
            (speed(100), unit),
            [Some(200.0), None],
        ),
    ]
}

/// Measures the time from inserting a command at a past step, which forks the run, to the first frame of the new branch.
fn edits() -> Vec<Measurement> {
    let lab = runs::lab(LONG);
    let times = fastest(REPEATS, || runs::edits(&lab, EDITS));
    let limits = [Some(16.0), Some(16.0)];
    vec![
        Measurement::at_most(
            (
                "edit-p50",
                "edit in the past to first frame, 100,000 events: p50",
            ),
            (median(&times), "ms"),
            limits,
        ),
        Measurement::at_most(
            (
                "edit-p99",
                "edit in the past to first frame, 100,000 events: p99",
            ),
            (percentile(&times, 99), "ms"),
            limits,
        ),
    ]
}
