//! Checks that every link has a wire of its own, and that every message in flight is on it.

use std::collections::BTreeMap;

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::base::{Lang, StepId};
use zablab_core::history::{Timeline, classify};
use zablab_core::world::{Cause, End, Message, Outcome, Step};
use zablab_tests::{Extent, outages, seeds, sweep};
use zablab_view::incidents::Incident;
use zablab_view::stage::{Animation, Overlay, Stage, Story, SvgGroup};
use zablab_view::writes::Notes;

pub(super) const SIZES: [(u32, u32); 3] = [(976, 414), (696, 318), (378, 332)];

fn staged(script: &str, check: impl FnOnce(&Timeline, &Stage)) {
    let runner = outages::play(&mut script.lines().map(str::to_owned).collect());
    let timeline = runner.timeline();
    let story = Story {
        unplanned_from: Some(0),
        is_sandbox: script.contains("# sandbox"),
        ..Story::default()
    };
    let notes = Notes::of(timeline);
    check(
        timeline,
        &Stage::of(timeline, &notes, 0..timeline.len(), &[], story),
    );
}

fn drawn(stage: &Stage, moves: usize, (width, height): (u32, u32)) -> Animation {
    stage
        .shot(moves, Overlay::default())
        .animation(width, height, Lang::En)
}

pub(super) fn attribute<'a>(group: &'a SvgGroup, name: &str) -> Option<&'a str> {
    group
        .attributes
        .iter()
        .find(|it| it.0 == name)
        .map(|it| &*it.1)
}

/// The number of messages that the markers stand for. Each marker must be pressable.
fn marked(animation: &Animation) -> usize {
    let (targets, mut sum) = (animation.pressables(), 0);
    for group in &animation.at(u32::MAX).groups {
        if let Some((count, id)) = attribute(group, "data-count").zip(attribute(group, "data-id")) {
            assert!(targets.iter().any(|it| it.id == format!("message-{id}")));
            let listed = animation
                .messages_with(id.parse().expect("an id"), false)
                .len();
            assert_eq!(listed.to_string(), count);
            sum += listed;
        }
    }
    sum
}

/// No marker of a single message overtakes another.
fn check_queues(animation: &Animation, steps: &[Step]) {
    let places = places(animation, steps);
    for (id, (ends, x)) in &places {
        let mut later = places.range(id + 1..).map(|it| it.1);
        assert!(
            later.all(|it| it.0 != *ends || it.1 < *x),
            "{id}: {places:?}"
        );
    }
}

/// For each message between servers that has its own marker on a wire, its ends and the x of its
/// middle in the direction of travel.
fn places(animation: &Animation, steps: &[Step]) -> BTreeMap<u64, ((End, End), f32)> {
    let (targets, groups) = (animation.pressables(), animation.at(u32::MAX).groups);
    let single = groups
        .iter()
        .filter(|it| attribute(it, "data-count") == Some("1"));
    single
        .filter_map(|group| {
            let id: u64 = attribute(group, "data-id")?.parse().ok()?;
            let area = targets
                .iter()
                .find(|it| it.id == format!("message-{id}"))?
                .area;
            let ends = steps
                .iter()
                .flat_map(|it| &it.outcomes)
                .find_map(|it| match it {
                    Outcome::Sent(it) if it.id == id => Some((it.from, it.to)),
                    _ => None,
                })?;
            let x = area.center().x * if ends.0 < ends.1 { 1.0 } else { -1.0 };
            matches!(ends, (End::Server(_), End::Server(_))).then_some((id, (ends, x)))
        })
        .collect()
}

fn is_visible(message: &Message) -> bool {
    !classify::is_background_message(&message.payload)
}

sweep!(the_markers_and_listed_votes_add_up_to_the_messages_in_flight_and_cover_no_label);
fn the_markers_and_listed_votes_add_up_to_the_messages_in_flight_and_cover_no_label(
    extent: Extent,
) {
    let mut total = 0;
    for seed in seeds::or_fresh(0..extent.seeds(80)) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let count = *dice.pick(&[3, 4, 5, 7]);
        let [own, other] = [0; 2].map(|_| dice.between(1, count));
        let faults = [
            format!("crash {count} process"),
            format!("crash {other} power"),
            format!("pause {other}"),
            format!("lose {count} {} commit", other.min(count - 1)),
        ];
        let script = format!(
            "ensemble servers={count} seed={seed}\nuntil quiet\nclient a server={own}\n\
             until quiet\nrepeat {} a create /n$i\nstep {}\n{}\nrun 1s",
            dice.between(1, 3),
            dice.between(1, 12),
            dice.pick(&faults)
        );
        let script = script + ["", "\n# sandbox"][seed as usize % 2];
        staged(&script, |timeline, stage| {
            let steps = timeline.steps(0..timeline.len());
            let mut flying = BTreeMap::new();
            for (shown, moves) in stage.moves().iter().zip(1..) {
                for step in shown.steps.iter().map(|StepId(it)| &steps[*it as usize]) {
                    if let Cause::Delivered(it) | Cause::Dropped(it) = &step.cause {
                        flying.insert(it.id, false);
                    }
                    for outcome in &step.outcomes {
                        match outcome {
                            Outcome::Sent(it) => _ = flying.entry(it.id).or_insert(is_visible(it)),
                            Outcome::Lost(it) => _ = flying.insert(it.id, false),
                            _ => {}
                        }
                    }
                }
                let wanted = flying.values().filter(|it| **it).count();
                let animation = drawn(stage, moves, SIZES[moves % 3]);
                let scene = stage.scene(moves);
                let votes = scene.state.servers.iter().map(|it| scene.votes_to(it.id));
                let offered = marked(&animation) + votes.flatten().count();
                assert_eq!(offered, wanted, "{}\n{script}", shown.line.en);
                let labels = animation.labels();
                for (at, one) in labels.iter().enumerate() {
                    let covered = labels[..at].iter().find(|it| it.area.overlaps(one.area));
                    assert!(covered.is_none(), "{one:?} {covered:?}\n{script}");
                }
                check_queues(&drawn(stage, moves, SIZES[0]), &steps);
                for incident in &shown.incidents {
                    if let Incident::Struck(fault, message) = incident
                        && fault.is_loss()
                        && is_visible(message)
                    {
                        let mut groups = animation.at(u32::MAX).groups.into_iter();
                        assert!(
                            groups.any(|it| attribute(&it, "data-state") == Some("lost")),
                            "{}\n{script}",
                            shown.line.en
                        );
                    }
                }
                total += wanted;
            }
        });
    }
    assert!(total > 200, "{total}");
}

#[test]
fn a_message_waits_at_a_cut_until_it_heals_or_its_connection_ends() {
    let cut = "until quiet\nclient a server=3\nuntil quiet\npartition 3 1,2\na create /x\nrun 50ms";
    for (then, waiting) in [
        ("", 2),
        ("heal", 2),
        ("heal\nrun 1s", 0),
        ("crash 3 power", 0),
    ] {
        staged(&format!("{cut}\n{then}"), |_, stage| {
            let animation = drawn(stage, stage.moves().len(), SIZES[0]);
            assert_eq!(marked(&animation), waiting, "{then}");
            let groups = animation.at(u32::MAX).groups;
            let is_lost = |it| attribute(it, "data-state") == Some("lost");
            assert_eq!(
                groups.iter().any(is_lost),
                then.starts_with("crash"),
                "{then}"
            );
        });
    }
}

#[test]
fn a_lesson_adds_markers_only_to_complete_a_broadcast() {
    let script = "ensemble servers=5\nuntil quiet\nclient a server=1\nuntil quiet\npause 2\nbeat start\na create /x\nrun 90ms";
    staged(script, |timeline, _| {
        for is_bare in [false, true] {
            let span = timeline.recording().beats[0].at_step..timeline.len();
            let stage = Stage::of(
                timeline,
                &Notes::of(timeline),
                span,
                &[],
                Story {
                    is_bare,
                    ..Story::default()
                },
            );
            let groups = (1..=stage.moves().len())
                .flat_map(|it| drawn(&stage, it, SIZES[0]).at(u32::MAX).groups);
            let markers = Vec::from_iter(groups.filter(|it| attribute(it, "data-count").is_some()));
            assert_eq!(markers.is_empty(), is_bare);
            assert!(
                markers
                    .iter()
                    .all(|it| matches!(attribute(it, "data-name"), Some("proposal" | "commit")))
            );
        }
    });
}

#[test]
fn only_a_slow_link_is_wavy() {
    for (then, wanted) in [
        ("", vec![true, false]),
        ("slow 1 3 0ms", vec![false, false]),
    ] {
        staged(
            &format!("until quiet\nslow 3 1 200ms\n{then}"),
            |_, stage| {
                let groups = drawn(stage, stage.moves().len(), SIZES[0])
                    .at(u32::MAX)
                    .groups;
                let links = groups.iter().filter(|it| it.key.ends_with("/link/S3"));
                assert_eq!(
                    Vec::from_iter(links.map(|it| it.content.contains("slow"))),
                    wanted
                );
            },
        );
    }
}

#[test]
fn the_wires_of_a_leader_nest_without_touching() {
    for (count, leader) in (3..=9).flat_map(|count| [(count, count), (count, count / 2 + 1)]) {
        let each = |verb: &str, rest: &str| {
            String::from_iter((leader + 1..=count).map(|id| format!("{verb} {id} {rest}\n")))
        };
        let (stop, start) = (each("crash", "process"), each("restart", ""));
        staged(
            &format!("ensemble servers={count}\n{stop}run 1s\n{start}run 1s"),
            |_, stage| {
                for size in SIZES {
                    let groups = drawn(stage, stage.moves().len(), size).at(u32::MAX).groups;
                    let links = groups
                        .iter()
                        .filter(|it| it.key.ends_with(&format!("/link/S{leader}")));
                    let wires = Vec::from_iter(links.map(|it| extent_of(&it.content)));
                    assert_eq!(wires.len(), count - 1);
                    for (at, a) in wires.iter().enumerate() {
                        for b in &wires[..at] {
                            let spans = |a: &[f32; 3], b: &[f32; 3]| {
                                a[0] + 2.0 < b[0] && b[1] + 2.0 < a[1] && a[2] + 2.0 < b[2]
                            };
                            let are_apart = a[1] + 2.0 < b[0] || b[1] + 2.0 < a[0];
                            assert!(
                                are_apart || spans(a, b) || spans(b, a),
                                "{count} {size:?}: {a:?} {b:?}"
                            );
                        }
                    }
                }
            },
        );
    }
}

/// The left end, the right end and the top of a wire, read from the control points of its path.
fn extent_of(svg: &str) -> [f32; 3] {
    let path = svg.split('"').nth(1).expect("a path");
    let words = path.split(|it: char| it.is_ascii_alphabetic() || it == ' ');
    let numbers = Vec::from_iter(words.filter_map(|it| it.parse::<f32>().ok()));
    let (from, top, to) = (numbers[0], numbers[8], numbers[numbers.len() - 3]);
    [from.min(to), from.max(to), top]
}
