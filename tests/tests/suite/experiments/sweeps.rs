//! Tests the runs of an experiment: their scripts, their order, their failures and their limits.

use std::sync::Arc;

use zablab_core::lab::experiment::{RUN_STEPS_MAX, SWEEP_STEPS_MAX, Sweep};
use zablab_core::scenario::{Options, Runner, parse};
use zablab_core::view::experiment::RUNS;

use super::{SET_UP, experiment, swept};

const HEAD: &str = "# vary: servers=3,5\n# measure: messages\n";

#[test]
fn the_size_of_the_slices_changes_no_result_and_rounds_appear_whole() {
    let script = format!("{HEAD}{SET_UP}a recipe write /n\nrun 1s..2s\n");
    let (whole, mut sliced) = (swept(&script), Sweep::new(experiment(&script)));
    while sliced.is_busy() {
        let before = sliced.steps();
        sliced.advance(7);
        assert!(sliced.steps() <= before + 7);
        let runs = &sliced.results().runs;
        assert_eq!(runs[0].len(), runs[1].len());
    }
    assert_eq!(sliced.results(), whole.results());
    assert_eq!(
        (whole.results().rounds(), whole.results().remarks()),
        (RUNS, vec![])
    );
}

#[test]
fn a_run_is_reseeded_where_its_script_opens_and_watched_from_its_first_fault() {
    let client = "until quiet\nclient a server=1\nuntil quiet\n";
    for (commands, after_reseed, watched) in [
        (
            "a create /x\nbeat start\na get /x\nrun 1s\ncrash 2 power\n",
            "a get",
            "crash 2",
        ),
        (
            "repeat 2 {\nrun 1s\na create /x$i\n}\n",
            "a create /x1",
            "a create /x1",
        ),
        (
            "beat other\na get /x\nbeat start\n",
            "beat other",
            "beat other",
        ),
        ("run 1s..2s\npause 1\n", "pause 1", "pause 1"),
        ("", "until quiet", "until quiet"),
    ] {
        let sweep = swept(&format!("{HEAD}{client}{commands}"));
        let (script, result) = (sweep.script(1, 5), &sweep.results().runs[1][5]);
        let lines = Vec::from_iter(script.text.lines());
        let reseed = lines
            .iter()
            .position(|it| *it == "reseed 6")
            .expect(commands);
        assert!(
            lines[reseed + 1].starts_with(after_reseed),
            "{}",
            script.text
        );
        assert!(lines[script.line].starts_with(watched), "{}", script.text);
        let end_of = |lines: &[&str]| {
            let program = Arc::new(parse(&lines.join("\n")).expect("it is valid"));
            let mut runner = Runner::new(program, Options::default());
            runner.finish_with(&mut ());
            (runner.world().steps(), runner.world().now())
        };
        assert_eq!(
            end_of(&lines[..script.line]).0,
            result.watch_from,
            "{commands}"
        );
        assert_eq!(
            end_of(&lines[..reseed]).1..end_of(&lines).1,
            result.span,
            "{commands}"
        );
    }
}

#[test]
fn the_runs_are_spread_over_each_range_even_in_the_set_up() {
    let sweep = swept(&format!("{HEAD}run 1s..12s\nbeat start\nrun 0s..22s\n"));
    for (k, run) in (0..).zip(&sweep.results().runs[0]) {
        assert_eq!(run.span.start.0, 1_500_000 + k * 1_000_000);
        assert_eq!(
            run.span.end.since(run.span.start).as_ms(),
            1_000 + k * 2_000
        );
    }
}

#[test]
fn a_failed_run_is_kept_with_its_reason_and_left_out_of_the_mean() {
    let sweep = swept(&format!(
        "{HEAD}{SET_UP}a create /x\nuntil quiet\nexpect leader 3\n"
    ));
    let results = sweep.results();
    assert_eq!([0, 1].map(|it| results.failures(it)), [0, RUNS]);
    assert_eq!([0, 1].map(|it| results.mean(it, 0)), [Some(7.0), None]);
    assert_eq!(results.runs[1][0].values, [Some(13.0)]);
    let why = &results.sentence(1, 0)[1].en;
    assert!(
        why.starts_with("Line 9 of its script: “expect leader 3” does not hold: "),
        "{why}"
    );
    assert!(results.remarks()[0].en.ends_with("11 of 22."));

    for commands in ["restart 1\nbeat start\n", "beat start\nrestart 1\n"] {
        let sweep = swept(&format!("{HEAD}{commands}"));
        assert_eq!(sweep.results().failures(0), RUNS, "{commands}");
    }
}

#[test]
fn a_loss_fails_a_run_unless_losses_are_measured() {
    let commands = format!(
        "ensemble servers=1\n{SET_UP}a create /x\nuntil reply a OK\ncrash 1 power keep=none\n\
         restart 1\nuntil leader\n"
    );
    let with = |measure| {
        swept(&format!(
            "# vary: force-sync=yes,no\n# measure: {measure}\n{commands}"
        ))
    };
    let (lost, latency) = (with("lost"), with("latency"));
    assert_eq!(lost.results().mean(0, 0), Some(0.0));
    assert!(lost.results().mean(1, 0) >= Some(1.0));
    assert_eq!([0, 1].map(|it| latency.results().failures(it)), [0, RUNS]);
}

#[test]
fn a_measure_with_nothing_to_count_says_why() {
    let sweep = swept(&format!(
        "# vary: servers=3,5\n# measure: outage, replayed\n{SET_UP}run 1s\n"
    ));
    let remarks = sweep.results().remarks();
    assert!(remarks[0].en.contains("recipe write") && remarks[1].en.contains("No server starts"));
    assert_eq!(sweep.results().mean(0, 0), None);
}

#[test]
fn an_endless_run_fails_and_a_long_sweep_is_cut_short_after_a_whole_round() {
    let sweep = swept(&format!("{HEAD}{SET_UP}run 24h\n"));
    let results = sweep.results();
    assert!(results.is_cut_short && results.rounds() < RUNS);
    assert!((SWEEP_STEPS_MAX..SWEEP_STEPS_MAX + 2 * RUN_STEPS_MAX).contains(&sweep.steps()));
    assert_eq!(results.planned_runs(), 2 * results.rounds());
    assert!(results.remarks()[0].en.contains("cut short"));
    assert!(
        results.sentence(0, 0)[1]
            .en
            .contains("at most 100000 steps")
    );
}

#[test]
#[ignore = "slow"]
fn a_long_sweep_over_a_range_plays_every_part_of_it() {
    let sweep = swept(&format!("{HEAD}{SET_UP}run 900s..1000s\n"));
    assert!(
        sweep.steps() > SWEEP_STEPS_MAX / 10 * 11,
        "{}",
        sweep.steps()
    );
    assert_eq!(sweep.results().rounds(), RUNS);
}
