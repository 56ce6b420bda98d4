//! Checks that the engine is deterministic across platforms: each run must give the same digest (hash of all steps)
//! natively and in wasm.
//!
//! Both builds compare their results with `tests/digests.txt`. The native build rewrites that file with
//! `ZABLAB_ACCEPT=1 cargo test --test wasm`. `cargo xtask test wasm` runs these tests in a browser, where
//! `usize` has only 32 bits.
//!
//! Each line of the file describes one run: its name, its number of steps, its digest, and the properties that it
//! violates. The runs are all scripts of the project, and random scripts, both with faults that ZooKeeper must survive
//! and with arbitrary faults. The line of a lesson's experiment has a hash of the numbers of all
//! its runs.

use std::fmt::Write;
use std::sync::Arc;

#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::{wasm_bindgen_test as test, wasm_bindgen_test_configure};
use zablab_core::base::Mix;
use zablab_core::history::{Keep, Timeline};
use zablab_core::lab::experiment::Sweep;
use zablab_core::lab::scenarios::SCENARIOS;
use zablab_core::scenario::generate::{self, Class};
use zablab_core::scenario::{Options, Progress, Runner, parse};
use zablab_tests::compiled;

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test_configure!(run_in_browser);

/// The expected results, which the native and the wasm build both compare with.
const DIGESTS: &str = include_str!("../digests.txt");
/// The number of random scenarios for each fault class.
const SEEDS: u64 = 12;

#[test]
fn every_script_has_the_same_digest_everywhere() {
    compare("script ", &scripts());
}

#[test]
fn random_scenarios_have_the_same_digest_everywhere() {
    compare("seed ", &seeds());
}

#[test]
fn experiments_have_the_same_numbers_everywhere() {
    compare("experiment ", &experiments());
}

/// Seeking to earlier steps of a recorded run must reproduce the same states.
#[test]
fn looking_back_gives_the_same_digest_everywhere() {
    let (runner, _) = generate::play(1, Class::A);
    let end = runner.timeline();
    let (steps, digest) = (end.len(), end.world().digest());
    let mut again = Timeline::replay(end.recording(), steps, Keep::Everything);
    assert_eq!(again.world().digest(), digest, "the whole run");
    for part in 1..8 {
        again.seek(steps * part / 8);
    }
    assert_eq!(
        again.seek(steps).world.digest(),
        digest,
        "after looking back"
    );
    let early = again.seek(steps / 3).world.digest();
    let fork = again.fork_at(steps / 3);
    assert_eq!(fork.world().digest(), early, "a branch");
}

fn scripts() -> String {
    let mut lines = String::new();
    for (name, text) in compiled::scripts() {
        let program = parse(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut runner = Runner::new(Arc::new(program), Options::default());
        if let Progress::Failed(error) = runner.finish_with(&mut ()) {
            panic!("{name}: {error}");
        }
        add(&mut lines, &format!("script {name}"), &runner);
    }
    lines
}

fn seeds() -> String {
    let mut lines = String::new();
    for class in [Class::A, Class::B] {
        for seed in 1..=SEEDS {
            let (runner, _) = generate::play(seed, class);
            add(
                &mut lines,
                &format!("seed {}{seed}", class.letter()),
                &runner,
            );
        }
    }
    lines
}

fn experiments() -> String {
    let mut lines = String::new();
    for scenario in SCENARIOS.iter() {
        for block in scenario.lesson().experiments() {
            let sweep = Sweep::finished(block.experiment().expect("it is valid"));
            let runs = sweep.results().runs.iter().flatten();
            let numbers = runs.flat_map(|run| &run.values);
            let bits = numbers.map(|it| it.map_or(u64::MAX, f64::to_bits));
            let (steps, digest) = (sweep.steps(), bits.fold(Mix::new(), Mix::add).value());
            lines += &format!(
                "experiment {}: {steps} steps, {digest:#018x}\n",
                scenario.id
            );
        }
    }
    assert!(!lines.is_empty(), "some lessons have an experiment");
    lines
}

fn add(lines: &mut String, name: &str, runner: &Runner) {
    let timeline = runner.timeline();
    let (steps, digest) = (timeline.len(), timeline.world().digest());
    let broken = timeline.monitor().verdicts().violations();
    let broken: Vec<&str> = broken.map(|v| v.property.name()).collect();
    let broken = broken.join(" ");
    let line = format!("{name}: {steps} steps, {digest:#018x}, broken: {broken}");
    writeln!(lines, "{}", line.trim_end()).expect("writing to a string cannot fail");
}

/// Asserts that `found` equals the lines of this kind in `digests.txt`.
fn compare(kind: &str, found: &str) {
    #[cfg(not(target_arch = "wasm32"))]
    if std::env::var_os("ZABLAB_ACCEPT").is_some() {
        accept::write(&[scripts(), seeds(), experiments()].concat());
        return;
    }
    let expected: Vec<&str> = DIGESTS.lines().filter(|l| l.starts_with(kind)).collect();
    let found: Vec<&str> = found.lines().collect();
    let missing = expected.iter().filter(|l| !found.contains(l));
    let new = found.iter().filter(|l| !expected.contains(l));
    let differences: Vec<String> = missing
        .map(|l| format!("- {l}"))
        .chain(new.map(|l| format!("+ {l}")))
        .collect();
    assert!(
        expected == found,
        "tests/digests.txt (-) and this machine (+) differ:\n{}\n\
         When the engine was changed on purpose: ZABLAB_ACCEPT=1 cargo test --test wasm",
        differences.join("\n"),
    );
}

#[cfg(not(target_arch = "wasm32"))]
mod accept {
    use std::path::Path;

    /// Rewrites all of `digests.txt` at once, so that the order in which the tests run does not matter.
    pub(super) fn write(all: &str) {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("digests.txt");
        std::fs::write(&file, all).expect("the file can be written");
    }
}
