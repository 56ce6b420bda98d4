//! Checks each measure against a count made by another route.

use std::fmt::Write;
use std::sync::Arc;

use zablab_core::base::rng::Subject;
use zablab_core::base::{Dice, Instant};
use zablab_core::history::Timeline;
use zablab_core::lab::experiment::Sweep;
use zablab_core::model::ErrorCode;
use zablab_core::scenario::transcript::tell;
use zablab_core::scenario::{Options, Runner, Show, Witness, parse};
use zablab_core::view::experiment::{Measure, RUNS, Results, RunResult};
use zablab_core::view::live::LiveLog;
use zablab_core::view::text::Filter;
use zablab_core::world::{RequestOutcome, Step, World};
use zablab_tests::{Extent, seeds, sweep};

use super::trace::Counts;
use super::{SET_UP, experiment, swept};

sweep!(each_measure_agrees_with_the_trace_of_the_runs_own_script);
fn each_measure_agrees_with_the_trace_of_the_runs_own_script(extent: Extent) {
    let mut above_zero = [0; Measure::ALL.len()];
    for seed in seeds::or_fresh(0..extent.seeds(400)) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let mut sweep = Sweep::new(experiment(&random_script(&mut dice)));
        let run = dice.below(3) as usize;
        while sweep.results().rounds() <= run {
            sweep.advance(dice.between(1, 500));
        }
        for (value, runs) in sweep.results().runs.iter().enumerate() {
            let script = sweep.script(value, run).text;
            let values = compare(&runs[run], &script, &format!("seed {seed}:\n{script}"));
            for (count, value) in above_zero.iter_mut().zip(values) {
                *count += usize::from(value > Some(0.0));
            }
        }
    }
    assert!(above_zero.iter().all(|it| *it > 3), "{above_zero:?}");
}

/// A writer, a few faults and repairs, and perhaps a disaster at the end.
fn random_script(dice: &mut Dice) -> String {
    let (servers, observers) = *dice.pick(&[(1, 0), (3, 0), (3, 0), (3, 1), (5, 0)]);
    let varied = dice.pick(&["snap-count=6,30", "fsync=1ms..3ms,20ms", "sync-limit=2,6"]);
    let rate = dice.pick(&["", "", " per-second=3", " per-second=40"]);
    let mut script = format!(
        "# vary: {varied}\n# measure: lost\n\
         ensemble servers={servers} observers={observers} tick=200ms snap-count=16 \
         max-session-timeout=60s seed={}\n\
         until quiet\nclient a server=1 timeout=60s\nuntil quiet\na create /n\nuntil quiet\n\
         backup full from=1 as=base\nuntil backup base whole\nbeat start\n\
         a recipe write /n{rate}\nrun 500ms..1500ms\n",
        dice.below(1_000)
    );
    for _ in 0..dice.below(4) {
        let (id, time) = (dice.between(1, servers), dice.between(10, 2_500));
        let (fault, repair) = match dice.below(5) {
            0 => (format!("crash {id} power"), format!("restart {id}")),
            1 => (format!("crash {id} process"), format!("restart {id}")),
            2 if servers > 1 => (format!("cut {id} {}", id % servers + 1), "heal".to_owned()),
            2 | 3 => (format!("pause {id}"), format!("resume {id}")),
            _ => (format!("snapshot {id}"), String::new()),
        };
        let after = dice.between(100, 2_000);
        writeln!(script, "{fault}\nrun {time}ms\n{repair}\nrun {after}ms").expect("it is a string");
    }
    if dice.chance(1, 3) {
        script += "a stop\nrun 500ms\n";
        let all = Vec::from_iter((1..=servers + observers).map(|it| it.to_string()));
        script.extend(all.iter().map(|id| format!("crash {id} power\n")));
        script += &format!("restore base to={}\nuntil leader\n", all.join(","));
    }
    script
}

/// Plays a script as `zablab run --verbose` does.
fn played(script: &str) -> (Runner, String) {
    let program = Arc::new(parse(script).expect("the script of a run is valid"));
    let (runner, mut trace) = (Runner::new(program, Options::default()), String::new());
    let told = tell(
        runner.without_causes(),
        Show::new(Filter::everything()),
        |text| {
            trace += text;
            Ok::<_, ()>(())
        },
    );
    (told.expect("a string takes any text").0, trace)
}

/// Returns the run's value for each measure.
fn compare(run: &RunResult, script: &str, case: &str) -> [Option<f64>; 8] {
    assert_eq!(run.failure, None, "{case}");
    let value = |measure| run.tally.value(measure, &run.span);
    let lost = value(Measure::Lost).expect("nothing lost is 0");
    assert_eq!(run.values, [Some(lost)], "{case}");
    let (runner, trace) = played(&format!("{script}expect rpo {lost}\n"));
    assert!(runner.all_held(), "{case}");
    assert_eq!(runner.world().now(), run.span.end, "{case}");

    let counts = Counts::of(&trace);
    let per = |count: u64, all: u64| (all > 0).then(|| count as f64 / all as f64);
    let exact = [
        (Measure::Latency, latency(runner.world(), run.span.start)),
        (Measure::Messages, per(counts.messages, counts.writes)),
        (Measure::Replayed, counts.replayed.map(|it| it as f64)),
        (
            Measure::Snapshots,
            per(100 * counts.snapshots, counts.writes_on_servers),
        ),
        (Measure::FalseAlarms, Some(counts.false_alarms as f64)),
        (Measure::Lost, Some(counts.given_up.unwrap_or(0) as f64)),
    ];
    for (measure, expected) in exact {
        assert_eq!(value(measure), expected, "{measure:?}, {counts:?}, {case}");
    }
    let fsyncs = [counts.fsyncs - counts.unfinished_fsyncs, counts.fsyncs];
    let [least, most] = fsyncs.map(|it| per(it, counts.writes_on_servers));
    let found = value(Measure::Fsyncs);
    assert!(
        least <= found && found <= most,
        "{found:?} fsyncs, {counts:?}, {case}"
    );
    // The trace has whole milliseconds.
    let outage = value(Measure::Outage).expect("a client keeps writing") * 1_000.0;
    let gap = counts.longest_gap.expect("a client keeps writing") as f64;
    assert!(
        (outage - gap).abs() <= 1.0,
        "outage of {outage} ms, {counts:?}, {case}"
    );
    Measure::ALL.map(value)
}

/// The mean latency by the client's own history.
fn latency(world: &World, since: Instant) -> Option<f64> {
    let history = world.clients()[0].history.iter();
    let times = history.filter_map(|asked| match &asked.outcome {
        RequestOutcome::Told { reply, at, txn, .. } if txn.is_some() && *at > since => {
            (reply.error == ErrorCode::Ok).then(|| at.since(asked.invoked).as_us())
        }
        _ => None,
    });
    let times = Vec::from_iter(times);
    let all = times.len() as u64 * 1_000;
    (all > 0).then(|| times.iter().sum::<u64>() as f64 / all as f64)
}

#[test]
fn a_write_through_a_follower_takes_six_hops_and_one_fsync() {
    let sweep = swept(&format!(
        "# vary: fsync=5ms,40ms\n# measure: latency, messages\nensemble latency=2ms\n{SET_UP}\
         a create /n\nuntil quiet\n"
    ));
    let results = sweep.results();
    assert_eq!(results.range(0, 0), Some((17.0, 17.0)));
    assert_eq!(results.range(1, 0), Some((52.0, 52.0)));
    assert_eq!(results.mean(1, 1), Some(7.0));
    assert_eq!(results.runs[0].len(), RUNS);
    let sentences = results.sentence(0, 0);
    assert_eq!(
        sentences[0].en,
        "A write waits 17 ms for its OK, on average."
    );
    assert_eq!(
        sentences[1].en,
        "The servers exchange 7 messages for 1 write."
    );
}

#[test]
fn an_unfinished_outage_counts_until_the_end_of_the_run() {
    let sweep = swept(&format!(
        "# vary: servers=1,2\n# measure: outage\n{SET_UP}\
         a recipe write /n\nrun 1100ms\ncrash 1 power\nrun 5s\n"
    ));
    let (least, greatest) = sweep.results().range(1, 0).expect("it is measured");
    assert!(5.0 < least && greatest < 5.25, "{least}..{greatest}");
}

#[test]
fn a_figure_keeps_the_digits_that_matter() {
    for (measure, value, figure) in [
        (Measure::Fsyncs, 0.131, "0.13"),
        (Measure::Fsyncs, 0.999, "1.00"),
        (Measure::Latency, 20.6, "21"),
        (Measure::Latency, 9.96, "10"),
        (Measure::Messages, 7.0, "7"),
        (Measure::Messages, 13.26, "13.3"),
        (Measure::Outage, 0.25, "0.25"),
        (Measure::Outage, 4.96, "5.0"),
        (Measure::Lost, 0.36, "0.4"),
    ] {
        assert_eq!(measure.figure(value), figure, "{measure:?} {value}");
    }
}

/// A log, and each step with the world after it.
#[derive(Default)]
struct Logged(LiveLog, Vec<(Step, World)>);

impl Witness for Logged {
    fn step(&mut self, step: &Step, timeline: &Timeline) {
        self.0.note(step, timeline.world());
        self.1.push((step.clone(), timeline.world().clone()));
    }
}

#[test]
fn the_counts_of_keep_writing_are_steady_and_survive_a_fork_at_any_step() {
    let script = format!(
        "{SET_UP}a recipe write /n\nrun 2s\ncrash 2 power\nrun 25s\npause 3\nrun 3s\nresume 3\n"
    );
    let mut logged = Logged::default();
    let program = Arc::new(parse(&script).expect("it is valid"));
    Runner::new(program, Options::default()).finish_with(&mut logged);
    let Logged(log, steps) = logged;
    let counts = |log: &LiveLog, world: &World| {
        [Measure::Messages, Measure::Fsyncs].map(|it| log.recent(it, world))
    };
    let during = |seconds: std::ops::Range<u64>| {
        let worlds = steps.iter().map(|(_, world)| world);
        worlds.filter(move |it| seconds.contains(&(it.now().0 / 1_000_000)))
    };
    // With one follower gone, a write needs four messages, and still one fsync on each disk.
    assert!(during(24..27).count() > 100);
    for world in during(24..27) {
        assert_eq!(
            counts(&log, world),
            [Some(4.0), Some(1.0)],
            "{}",
            world.now()
        );
    }
    for cut in (0..steps.len()).step_by(37) {
        let mut fork = log.before(cut as u64);
        for (step, world) in &steps[cut..] {
            fork.note(step, world);
        }
        assert_eq!(format!("{fork:?}"), format!("{log:?}"), "a fork at {cut}");
    }
}

#[test]
fn an_fsync_that_ends_while_its_server_is_frozen_counts_once() {
    let sweep = swept(&format!(
        "# vary: fsync=10ms,20ms\n# measure: fsyncs\nensemble servers=1 latency=1ms\n{SET_UP}\
         a create /n\nrun 5ms\npause 1\nrun 100ms\nresume 1\nuntil reply a OK\n"
    ));
    assert_eq!(sweep.results().range(0, 0), Some((1.0, 1.0)));
}

/// The results of three servers with a writer, which then play `commands`.
fn with_writer(measure: &str, path: &str, commands: &str) -> Results {
    let head = format!("# vary: sync-limit=2,4\n# measure: {measure}\nensemble servers=3\n");
    let script = format!("{head}{SET_UP}a recipe write {path}\nrun 1s\n{commands}");
    swept(&script).results().clone()
}

#[test]
fn an_outage_that_outlasts_the_writer_is_called_a_lower_bound() {
    let outage = "pause 1\nrun 2s\n";
    let cut = with_writer("outage", "/n", outage);
    assert!(cut.sentence(0, 0)[0].en.contains("for at least 2."));
    assert!(cut.remarks()[0].en.contains("longer than shown"));
    let whole = with_writer("outage", "/n", &format!("{outage}resume 1\nrun 5s\n"));
    assert!(!whole.sentence(0, 0)[0].en.contains("at least"));
    assert_eq!(whole.remarks(), []);
}

#[test]
fn a_writer_that_gives_up_fails_its_run_instead_of_shortening_the_outage() {
    let results = with_writer("outage", "/no/parent", "");
    assert_eq!((results.failures(0), results.mean(0, 0)), (RUNS, None));
}

#[test]
fn a_frozen_leader_is_said_to_stay_only_if_it_confirms_a_write_again() {
    let said = |commands| with_writer("false-alarms", "/n", commands).sentence(1, 0)[0].clone();
    let stays = "and stays the leader";
    assert!(
        said("pause 3\nrun 500ms\nresume 3\nrun 1s\n")
            .en
            .contains(stays)
    );
    assert!(!said("crash 2 power\npause 3\nrun 5s\n").en.contains(stays));
}
