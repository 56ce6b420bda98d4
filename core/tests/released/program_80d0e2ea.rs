//! A program that uses what the release 80d0e2ea added for Rust programs. It is never adapted: when
//! it no longer compiles or passes, the promise of compatibility is broken.

use std::sync::Arc;

use zablab_core::history::Keep;
use zablab_core::lab::scenarios::Scenario;
use zablab_core::lab::task::Judge;
use zablab_core::lab::{Lab, sandbox};
use zablab_core::live::{RunReplay, is_run_file};
use zablab_core::scenario::{Options, Progress, Runner, parse};

#[test]
fn a_script_asks_whether_its_fault_has_struck() {
    let script = "zablab 1
ensemble servers=3
until quiet
client a server=1
until quiet
lose next reply op=create
expect struck
a create /x
run 1s
expect struck
";
    let program = parse(script).expect("the script is correct");
    let mut runner = Runner::new(Arc::new(program), Options::default());
    assert_eq!(runner.finish_with(&mut ()), Progress::Finished);
    let checks = runner
        .checks()
        .iter()
        .filter(|check| check.text.contains("struck"));
    assert_eq!(Vec::from_iter(checks.map(|check| check.ok)), [false, true]);
}

#[test]
fn the_beginning_of_a_run_file_of_format_2_is_replayed() {
    let file = "zablab live 2\nensemble servers=3\nat 1s+0\nbeat ready\n";
    assert!(is_run_file(file.as_bytes()));
    let mut replay = RunReplay::new(Keep::NoHistory);
    replay.feed(file);
    replay.advance(u64::MAX, &mut ());
    assert!(replay.runner().is_some());
}

#[test]
fn the_task_of_a_new_lesson_is_judged() {
    let scenario = Scenario::find("access-control").expect("it is bundled");
    let judge = Judge::new(&scenario.lesson()).expect("it has a task");
    let solution = judge.solution().expect("it has a solution");
    assert!(judge.replay(&solution).expect("it runs").is_solved);
}

#[test]
fn a_deprecated_method_still_answers() {
    let lab = Lab::new(&sandbox(5, 0, "")).expect("the script is correct");
    assert_eq!((lab.first_voters(), lab.is_live()), (5, false));
}
