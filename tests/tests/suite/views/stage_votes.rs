//! Checks that the servers view draws only the votes that a sentence or a fault is about.

use std::collections::{BTreeMap, BTreeSet};

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::base::{Lang, StepId};
use zablab_core::world::{Cause, Outcome, Step};
use zablab_tests::{Extent, outages, seeds, sweep};
use zablab_view::incidents::{Incident, MessageFault};
use zablab_view::stage::{Animation, Overlay, Stage, Story};
use zablab_view::writes::Notes;

use super::stage_wires::{SIZES, attribute};

/// A failover, often with a fault that strikes its votes.
fn random_script(seed: u64) -> String {
    let mut dice = Dice::new(seed, Subject::Generator);
    let count = *dice.pick(&[3, 5, 5, 7]);
    let from = dice.between(1, count - 1);
    let to = from % (count - 1) + 1;
    let faults = [
        format!("lose {from} {to} notification"),
        format!("late {from} {to} notification 300ms"),
        format!("cut {from} {to}"),
        format!("slow {from} {to} 40ms"),
        String::new(),
    ];
    format!(
        "ensemble servers={count} seed={seed}\nuntil quiet\n{}\ncrash {count} process\nrun 1s",
        faults[seed as usize % faults.len()]
    )
}

/// The state of each vote that the picture shows at some time of its motion.
fn drawn_votes(animation: &Animation) -> BTreeMap<u64, String> {
    let times = (0..6).map(|it| animation.duration_ms() * it / 6);
    let groups = times
        .chain([u32::MAX])
        .flat_map(|ms| animation.at(ms).groups);
    let votes = groups.filter(|it| attribute(it, "data-name") == Some("notification"));
    votes
        .map(|it| {
            let [id, state] = ["data-id", "data-state"].map(|name| attribute(&it, name));
            let id = id.and_then(|id| id.parse().ok()).expect("an id");
            (id, state.expect("a state").to_owned())
        })
        .collect()
}

/// The votes that a `lose` or a `late` has struck, and those that had to wait behind them.
fn struck_votes(steps: &[Step]) -> BTreeSet<u64> {
    let (mut struck, mut ahead, mut is_hit) = (BTreeSet::new(), None, false);
    for outcome in steps.iter().flat_map(|it| &it.outcomes) {
        if let Outcome::Sent(it) | Outcome::Lost(it) = outcome {
            if is_hit {
                ahead = Some((it.from, it.to, it.due));
            }
            if is_hit
                || ahead
                    .is_some_and(|(from, to, due)| (from, to) == (it.from, it.to) && it.sent < due)
            {
                struck.insert(it.id);
            }
        }
        is_hit = matches!(outcome, Outcome::Struck { .. });
    }
    struck
}

sweep!(a_vote_is_drawn_only_in_the_move_about_it_or_when_a_fault_strikes_it);
fn a_vote_is_drawn_only_in_the_move_about_it_or_when_a_fault_strikes_it(extent: Extent) {
    let (mut told_count, mut lost_count, mut late_count) = (0, 0, 0);
    for seed in seeds::or_fresh(0..extent.seeds(150)) {
        let script = random_script(seed);
        let runner = outages::play(&mut script.lines().map(str::to_owned).collect());
        let (timeline, is_lesson) = (runner.timeline(), seed % 3 == 2);
        let (span, steps) = (0..timeline.len(), timeline.steps(0..timeline.len()));
        let stops = Vec::from_iter(span.clone().step_by(11).filter(|_| is_lesson));
        let story = Story {
            unplanned_from: (!is_lesson).then_some(0),
            ..Story::default()
        };
        let stage = Stage::of(timeline, &Notes::of(timeline), span, &stops, story);
        let struck = struck_votes(&steps);
        for (shown, moves) in stage.moves().iter().zip(1..) {
            let (shot, (width, height)) = (stage.shot(moves, Overlay::default()), SIZES[moves % 3]);
            let drawn = drawn_votes(&shot.animation(width, height, Lang::En));
            let place = format!("{}\n{script}", shown.line.en);
            let is_told = |id: u64| {
                let mut told = shown.told.iter().map(|StepId(it)| &steps[*it as usize]);
                told.any(|it| matches!(&it.cause, Cause::Delivered(it) if it.id == id))
            };
            for (id, state) in &drawn {
                let is_wanted = is_told(*id) && state == "arrived";
                assert!(is_wanted || struck.contains(id), "{id} {state}: {place}");
                told_count += usize::from(is_wanted);
            }
            for incident in &shown.incidents {
                let (count, vote) = match incident {
                    Incident::Struck(MessageFault::Lost, it) => (&mut lost_count, it),
                    Incident::Struck(MessageFault::Delayed(_), it) => (&mut late_count, it),
                    _ => continue,
                };
                assert!(shot.shows_fault_of(vote.id), "{place}");
                assert!(drawn.contains_key(&vote.id), "{place}");
                *count += 1;
            }
        }
    }
    assert!(
        told_count > 50 && lost_count > 0 && late_count > 0,
        "{told_count} {lost_count} {late_count}"
    );
}
