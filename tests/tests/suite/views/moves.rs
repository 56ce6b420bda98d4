//! Tests of moves. A move is a group of simulation steps that is animated at once, under one caption. The moves of some
//! lessons are compared with golden files, and those of random runs are checked against general rules.
//!
//! `ZABLAB_ACCEPT=1` rewrites the golden files in `tests/moves/`. Review the resulting diff like a change of code.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::Arc;

use zablab_core::base::StepId;
use zablab_core::history::{Beat, Timeline, classify};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::scenario::{Options, Runner, parse};
use zablab_core::view::Lang;
use zablab_core::view::moves::{self, Move, MoveKind};
use zablab_core::world::{Actor, Cause, Command, Outcome, Step};
use zablab_tests::scripts;
use zablab_tests::{Extent, seeds, sweep};

/// The lessons whose moves are compared with golden files. Together they cover writes, a power loss, elections, DIFF, TRUNC
/// and SNAP, a partition, an observer, recoveries and a restore.
const GOLDEN: [&str; 8] = [
    "leader-dies",
    "tail-truncated",
    "minority-partition",
    "observer-writes",
    "old-value",
    "half-a-write",
    "snapshot-photo",
    "point-in-time",
];
const WORDS_MAX: usize = 25;
/// The number of random runs for each fault class, unless `ZABLAB_SEEDS` asks for more.
const SEEDS: u64 = 150;

#[test]
fn lessons_have_their_golden_moves() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    for id in GOLDEN {
        let script = scripts::lesson(id);
        let runner = scripts::run(scripts::read(&script), |_, _| {});
        let timeline = runner.timeline();
        let text = moves::transcript(timeline, Lang::En);
        let golden = root.join(format!("moves/{id}.txt"));
        if std::env::var_os("ZABLAB_ACCEPT").is_some() {
            fs::write(&golden, &text).expect("the folder is there");
        }
        assert_eq!(
            text,
            fs::read_to_string(golden).expect("it is committed"),
            "{id}"
        );
    }
}

sweep!(the_moves_of_every_script_keep_the_rules);
fn the_moves_of_every_script_keep_the_rules(extent: Extent) {
    for path in scripts::swept(extent) {
        let program = Arc::new(scripts::read(&path));
        let mut runner = Runner::new(program, Options::default()).without_causes();
        runner.finish_with(&mut ());
        check(runner.timeline()).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
    }
}

sweep!(
    #[ignore = "slow"]
    the_moves_of_random_runs_keep_the_rules
);
fn the_moves_of_random_runs_keep_the_rules(extent: Extent) {
    let seeds = extent.seeds(SEEDS);
    for (seed, class) in
        seeds::or_fresh(1..=seeds).flat_map(|seed| [(seed, Class::A), (seed, Class::B)])
    {
        let (runner, _) = generate::play(seed, class);
        check(runner.timeline()).unwrap_or_else(|why| panic!("seed {seed} {class:?}: {why}"));
    }
}

sweep!(
    #[ignore = "slow"]
    the_moves_of_random_reconfigurations_keep_the_rules
);
fn the_moves_of_random_reconfigurations_keep_the_rules(extent: Extent) {
    let seeds = extent.seeds(SEEDS);
    for seed in seeds::or_fresh(1..=seeds) {
        let (runner, _) = generate::play_with_reconfigurations(seed);
        check(runner.timeline()).unwrap_or_else(|why| panic!("seed {seed}: {why}"));
    }
}

#[test]
fn a_message_that_is_late_is_not_gathered_with_those_on_time() {
    let script =
        "until quiet\nclient a server=3\nuntil quiet\nlate 3 1 proposal 300ms\na create /p\nrun 1s";
    let runner = scripts::run(parse(script).expect("it is valid"), |_, _| {});
    let moves = moves::of(runner.timeline());
    let lines = moves.iter().map(|it| it.line.en.as_str());
    let proposals: Vec<&str> = lines.filter(|it| it.contains("proposes e1·2")).collect();
    assert!(
        matches!(proposals[..], [first, second] if first.contains("S2 takes") && second.contains("S1 takes")),
        "{proposals:?}"
    );
}

#[test]
fn a_request_that_is_told_in_full_detail_keeps_its_watch() {
    let script = "until quiet\nclient a server=1\nuntil quiet\na ls / watch\nuntil quiet";
    let runner = scripts::run(parse(script).expect("it is valid"), |_, _| {});
    let moves = moves::of(runner.timeline());
    let [.., request, reply] = &moves[..] else {
        panic!("{moves:?}");
    };
    assert!(request.line.en.contains("getChildren / with a watch"));
    assert!(reply.line.en.ends_with("A watch is set."));
}

fn check(timeline: &Timeline) -> Result<(), String> {
    keep_the_rules(&moves::of(timeline), timeline, &timeline.recording().beats)
}

/// Checks that the moves are validly ordered. It uses only the steps, and none of the code that built the moves.
pub(super) fn keep_the_rules(
    moves: &[Move],
    timeline: &Timeline,
    chapters: &[Beat],
) -> Result<(), String> {
    if let Some(pair) = moves.windows(2).find(|it| it[0].position >= it[1].position) {
        return Err(format!("the positions do not rise: {pair:?}"));
    }
    // A move (one animation with a caption) may describe only the simulation steps that it
    // contains. The exceptions are moves that lead up to a step, such as the moment before a fault:
    // they describe a step of the next move. A recovery or restore may have several such moves in a
    // row.
    for (at, part) in moves.iter().enumerate() {
        let is_of_recovery =
            |it: &&Move| matches!(it.kind, MoveKind::Recovery(_) | MoveKind::Restore(_));
        let whole = match part.kind {
            MoveKind::Silence | MoveKind::BeforeFault => moves.get(at + 1),
            _ => moves[at..].iter().find(|it| !is_of_recovery(it)),
        };
        let steps = whole.map_or(&[][..], |it| &it.steps);
        if !part.told.iter().all(|step| steps.contains(step)) {
            return Err(format!("it tells of a step of another move: {part:?}"));
        }
    }
    let steps = timeline.steps(0..timeline.len());
    moves
        .iter()
        .try_for_each(|it| has_a_short_line(it, &steps))?;
    let mut place_of: BTreeMap<StepId, usize> = BTreeMap::new();
    for (place, it) in moves.iter().enumerate() {
        if let Some(twice) = it
            .steps
            .iter()
            .find(|step| place_of.insert(**step, place).is_some())
        {
            return Err(format!("step {} is in two moves", twice.0));
        }
    }
    let mut last_of: BTreeMap<Actor, usize> = BTreeMap::new();
    let (mut newest, mut floor) = (0, 0);
    for step in steps {
        let number = step.id.0;
        if !last_of.is_empty() && chapters.iter().any(|it| it.at_step == number) {
            floor = newest;
        }
        let place = match (place_of.get(&step.id), classify::is_background(&step)) {
            (Some(place), false) => *place,
            (None, true) => continue,
            (place, _) => return Err(format!("step {number} is in the move {place:?}: {step:?}")),
        };
        let sender = match &step.cause {
            Cause::Delivered(message) => place_of.get(&message.step).copied(),
            _ => None,
        };
        // The steps of each server or client must stay in order. Steps of `Actor::World` are exempt, because the script's
        // commands to different clients are independent of each other.
        let own = last_of
            .insert(step.actor, place)
            .filter(|_| step.actor != Actor::World);
        let fault = is_fault(&step).then_some(newest);
        if [sender, own, fault, Some(floor)]
            .into_iter()
            .flatten()
            .any(|cause| cause > place)
        {
            return Err(format!(
                "step {number} is shown before its cause: {:?}",
                moves[place].line.en
            ));
        }
        newest = newest.max(place);
        if is_fault(&step) {
            floor = place;
        }
    }
    Ok(())
}

fn is_fault(step: &Step) -> bool {
    let dies = step
        .outcomes
        .iter()
        .any(|it| matches!(it, Outcome::Died { .. }));
    dies || matches!(&step.cause, Cause::Command(it) if matches!(**it, Command::Partition(_) | Command::Restart(_)))
}

/// Checks that a move's caption is short. Moves of backups and restores are exempt, because they reuse the longer sentences
/// of the event list.
fn has_a_short_line(it: &Move, steps: &[Step]) -> Result<(), String> {
    let is_of_backups = it
        .steps
        .iter()
        .chain(&it.told)
        .map(|step| &steps[step.0 as usize])
        .any(|step| {
            let is_order =
                matches!(&step.cause, Cause::Command(it) if matches!(**it, Command::Vault(_)));
            is_order
                || step
                    .outcomes
                    .iter()
                    .any(|it| matches!(it, Outcome::Vault(_)))
        });
    let words = it.line.en.split_whitespace().count();
    match words > 0 && (words <= WORDS_MAX || is_of_backups) && !it.line.zh.is_empty() {
        true => Ok(()),
        false => Err(format!("{words} words: {it:?}")),
    }
}
