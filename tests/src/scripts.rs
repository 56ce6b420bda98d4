//! Finds, reads and runs the test scripts.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use zablab_core::history::Timeline;
use zablab_core::lab::scenarios::{SCENARIOS, Scenario};
use zablab_core::protocol::{Decision, Effect};
use zablab_core::scenario::runner::Options;
use zablab_core::scenario::{Program, Progress, Runner, Witness, parse};
use zablab_core::world::step::{Outcome, Step};

use crate::sweep::{Extent, SAMPLE_LESSONS};

/// Every script below `tests/scripts` and every bundled lesson, in order.
pub fn all() -> Vec<PathBuf> {
    let mut found = Vec::new();
    collect(&root(), &mut found);
    found.extend(SCENARIOS.iter().map(|it| lesson(it.id)));
    found.sort();
    assert!(!found.is_empty(), "there are no scripts");
    found
}

/// The scripts of a sweep. The sample has the sampled lessons, and the folders on elections and recovery.
pub fn swept(extent: Extent) -> Vec<PathBuf> {
    let folders = ["election", "recovery"].map(|it| root().join(it));
    let sample = [&SAMPLE_LESSONS.map(lesson)[..], &folders].concat();
    let mut paths = all();
    paths.retain(|path| extent == Extent::Whole || sample.iter().any(|it| path.starts_with(it)));
    paths
}

/// Loads the script `tests/scripts/NAME.zab`.
pub fn named(name: &str) -> Program {
    read(&root().join(format!("{name}.zab")))
}

/// The file of a bundled lesson.
pub fn lesson(id: &str) -> PathBuf {
    root().join(format!("../../static/scenarios/{id}.md"))
}

/// The text of a script, or the script of a bundled lesson.
pub fn text(path: &Path) -> String {
    let id = path
        .file_name()
        .and_then(|it| it.to_str()?.strip_suffix(".md"));
    match id.and_then(Scenario::find) {
        Some(scenario) => scenario.script().to_owned(),
        None => fs::read_to_string(path).unwrap_or_else(|e| panic!("{}: {e}", path.display())),
    }
}

/// Reads a script that must be valid.
pub fn read(path: &Path) -> Program {
    parse(&text(path)).unwrap_or_else(|e| panic!("{}:{e}", path.display()))
}

/// Runs a script to its end and shows every step to `watch`.
pub fn run(program: Program, watch: impl FnMut(&Step, &Timeline)) -> Runner {
    let mut runner = Runner::new(Arc::new(program), Options::default());
    let progress = runner.finish_with(&mut Watch(watch));
    assert_eq!(progress, Progress::Finished);
    runner
}

/// The protocol decisions that a server reported in this simulation step, such as truncating its log.
pub fn decisions(step: &Step) -> impl Iterator<Item = &Decision> {
    step.outcomes.iter().filter_map(|outcome| match outcome {
        Outcome::Effect(Effect::Decide(decision)) => Some(decision),
        _ => None,
    })
}

struct Watch<F>(F);

impl<F: FnMut(&Step, &Timeline)> Witness for Watch<F> {
    fn step(&mut self, step: &Step, timeline: &Timeline) {
        (self.0)(step, timeline);
    }
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("scripts")
}

fn collect(dir: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(dir).expect("the folder can be read") {
        let path = entry.expect("the folder can be read").path();
        if path.is_dir() {
            collect(&path, found);
        } else if path.extension().is_some_and(|e| e == "zab") {
            found.push(path);
        }
    }
}
