//! Checks the plurals and units in the moves and answers of random runs.

use zablab_core::history::{Keep, Timeline};
use zablab_core::scenario::generate::{self, Class};
use zablab_tests::{Extent, outages, sweep};
use zablab_view::why::Explainer;
use zablab_view::writes::{Notes, Writes};

use super::{assert_none, improvised, moves_of, seeds};

/// The words that may stand between a count and its noun.
const ADJECTIVES: [&str; 8] = [
    "old",
    "more",
    "other",
    "later",
    "missing",
    "ephemeral",
    "confirmed",
    "committed",
];
/// After these words, a number names something and counts nothing.
const NUMBERED: [&str; 5] = ["round", "epoch", "version", "attempt", "seed"];

/// The first place at which a plural follows "1", or milliseconds have five digits or more.
fn mistake(line: &str) -> Option<String> {
    let words = Vec::from_iter(line.split(' '));
    (0..words.len()).find_map(|at| {
        let (number, rest) = (words[at].trim_start_matches('('), &words[at + 1..]);
        let noun = rest.iter().find(|it| !ADJECTIVES.contains(it))?;
        let noun = noun.trim_end_matches(|it: char| !it.is_alphabetic());
        let is_plural = noun == "children"
            || noun.len() > 3 && noun.ends_with('s') && noun.chars().all(char::is_lowercase);
        let counts = at == 0 || !NUMBERED.contains(&words[at - 1]);
        let is_long = number.parse::<i64>().is_ok_and(|it| it.abs() >= 10_000);
        (number == "1" && counts && is_plural || is_long && noun == "ms")
            .then(|| format!("“{number} {noun}” in: {line}"))
    })
}

#[test]
fn a_wrong_plural_and_a_raw_duration_are_mistakes() {
    for line in [
        "S1 deletes 1 old files.",
        "That makes 1 of 1 voters.",
        "It has (1 children).",
        "The clock jumps by -3600000 ms.",
    ] {
        assert!(mistake(line).is_some(), "{line}");
    }
    for line in [
        "1 of 3 servers serves.",
        "Round 1 ends after 800 ms, in 1 s.",
    ] {
        assert_eq!(mistake(&line.to_lowercase()), None);
    }
}

/// The moves, and the answers after each quarter of the run.
fn lines_of(played: &Timeline) -> Vec<String> {
    let timeline = &Timeline::replay(played.recording(), played.len(), Keep::Everything);
    let notes = Notes::of(timeline);
    let mut lines = Vec::from_iter(moves_of(timeline).into_iter().map(|it| it.line.en));
    for quarter in 1..=4 {
        let world = &timeline.world_at(timeline.len() * quarter / 4);
        let writes = &Writes::at(world, timeline.monitor(), &notes);
        for answer in (Explainer { timeline, writes }).answers(0) {
            let sentences = answer.sentences(world).into_iter().map(|it| it.phrase);
            let all = sentences.chain([answer.question(world)]);
            lines.extend(all.map(|it| it.text().en));
        }
    }
    lines
}

sweep!(plurals_and_units_are_right);
fn plurals_and_units_are_right(extent: Extent) {
    let mut faults = Vec::new();
    for seed in seeds(extent.seeds(400)) {
        let runner = match seed % 4 {
            0 => generate::play(seed, Class::A).0,
            1 => generate::play(seed, Class::B).0,
            2 => generate::play_with_reconfigurations(seed).0,
            _ => outages::play(&mut improvised::script(seed)),
        };
        let lines = lines_of(runner.timeline());
        let wrong = lines.iter().find_map(|it| mistake(it));
        faults.extend(wrong.map(|it| format!("seed {seed}: {it}")));
    }
    assert_none(&faults);
}
