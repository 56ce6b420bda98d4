//! Checks, from the SVG alone, that messages only move forwards and rest at their receivers.

use std::collections::BTreeMap;

use zablab_core::base::Lang;
use zablab_core::base::rng::{Dice, Subject};
use zablab_core::history::Timeline;
use zablab_core::world::{End, Message, Outcome};
use zablab_tests::{Extent, outages, seeds, sweep};
use zablab_view::Target;
use zablab_view::stage::{Animation, Area, Overlay, Stage, Story, SvgGroup};
use zablab_view::writes::Notes;

use super::stage_wires::{SIZES, attribute};

/// How many pictures of each move are compared.
const FRAMES: u32 = 6;

fn random_script(seed: u64) -> String {
    let mut dice = Dice::new(seed, Subject::Generator);
    let count = *dice.pick(&[3, 3, 4, 5, 5, 7, 9]);
    let [own, other] = [0; 2].map(|_| dice.between(1, count - 1));
    let late = format!("late {count} {other} commit 300ms");
    let faults = [
        format!("crash {count} process"),
        format!("crash {other} power"),
        format!("pause {other}\nrun 20ms\nresume {other}"),
        format!("lose {count} {other} commit"),
        format!("slow {count} {other} 40ms"),
        format!("cut {count} {other}\nrun 20ms\nheal"),
        format!("cut {other} {count} one-way"),
        format!("partition {other} {count}\nrun 20ms\nheal"),
        format!("{late}\nrun 20ms\npause {other}\nrun 500ms\nresume {other}"),
        late.replace("300ms", "1010ms"),
        late,
    ];
    format!(
        "ensemble servers={count} seed={seed}\nuntil quiet\nclient a server={own}\nuntil quiet\n\
         repeat {} a create /n$i\nstep {}\n{}\nrun 1s",
        dice.between(1, 4),
        dice.between(1, 16),
        dice.pick(&faults)
    )
}

/// Every third run is staged as a lesson's own chapters are, with many stops.
fn stage_of(timeline: &Timeline, seed: u64) -> Stage {
    let span = 0..timeline.len();
    let is_lesson = seed % 3 == 2;
    let stops = Vec::from_iter(span.clone().step_by(7).filter(|_| is_lesson));
    let story = Story {
        unplanned_from: (!is_lesson).then_some(0),
        is_sandbox: seed % 3 == 1,
        ..Story::default()
    };
    Stage::of(timeline, &Notes::of(timeline), span, &stops, story)
}

fn numbers(text: &str) -> Vec<f32> {
    let words = text.split(|it: char| !it.is_ascii_digit() && !"-.".contains(it));
    words.filter_map(|it| it.parse().ok()).collect()
}

/// The x of the middle of a label, which is either moved by a transform or drawn in its place.
fn middle(tag: &SvgGroup) -> f32 {
    if let Some(transform) = attribute(tag, "transform") {
        return numbers(transform)[0];
    }
    let corners = numbers(tag.content.split('"').nth(1).expect("a shape"));
    let xs = corners.iter().copied().step_by(2);
    (xs.clone().fold(f32::MAX, f32::min) + xs.fold(f32::MIN, f32::max)) / 2.0
}

/// 1 if the wire of a message leads to the right, and -1 otherwise.
fn heading(groups: &[SvgGroup], id: u64) -> f32 {
    let key = format!("message{id}/line");
    let line = groups.iter().find(|it| *it.key == key).expect("a wire");
    let path = numbers(line.content.split('"').nth(1).expect("a path"));
    (path[path.len() - 3] - path[0]).signum()
}

/// The x and the heading of each message in flight. At rest, one without a marker of its own is at
/// that of the message ahead of it.
fn places(
    animation: &Animation,
    ms: u32,
    sent: &BTreeMap<u64, Message>,
) -> BTreeMap<u64, (f32, f32)> {
    let groups = animation.at(ms).groups;
    let flying = groups.iter().filter(|it| {
        attribute(it, "data-state") == Some("flies") && attribute(it, "opacity") != Some("0")
    });
    let id_of = |tag| {
        attribute(tag, "data-id")
            .and_then(|it| it.parse().ok())
            .expect("an id")
    };
    let place = |tag| (id_of(tag), (middle(tag), heading(&groups, id_of(tag))));
    let drawn: BTreeMap<u64, (f32, f32)> = flying.map(place).collect();
    let queue = |id: &u64| (sent[id].from, sent[id].to);
    let mut places = drawn.clone();
    for marker in drawn.keys().filter(|_| ms == u32::MAX) {
        for id in animation.messages_with(*marker, false) {
            let ahead = drawn
                .range(..=id)
                .rfind(|(other, _)| queue(other) == queue(&id));
            places.extend(ahead.map(|(_, x)| (id, *x)));
        }
    }
    places
}

/// The label and the heading of each message that waits behind a clock.
fn delayed(animation: &Animation, sent: &BTreeMap<u64, Message>) -> Vec<(u64, Area, f32)> {
    let (groups, parties) = (animation.at(u32::MAX).groups, parties(animation));
    let waits = |id: u64| {
        groups.iter().any(|it| {
            *it.key == format!("message{id}/waits") && attribute(it, "data-state") == Some("waits")
        })
    };
    let all = animation.pressables().into_iter();
    all.filter_map(|label| match label.target {
        Target::Message(id) if waits(id) => {
            let [from, to] = [sent[&id].from, sent[&id].to].map(|it| parties[&it].center().x);
            Some((id, label.area, (to - from).signum()))
        }
        _ => None,
    })
    .collect()
}

fn parties(animation: &Animation) -> BTreeMap<End, Area> {
    let all = animation.pressables().into_iter();
    all.filter_map(|it| match it.target {
        Target::Server(id) => Some((End::Server(id), it.area)),
        Target::Client(id) => Some((End::Client(id), it.area)),
        _ => None,
    })
    .collect()
}

/// An arrived label is no further from the middle of its receiver than a name and a bend are wide.
fn check_arrivals(animation: &Animation, sent: &BTreeMap<u64, Message>) -> Result<usize, String> {
    let (parties, targets, mut count) = (parties(animation), animation.pressables(), 0);
    for group in &animation.at(u32::MAX).groups {
        let id = attribute(group, "data-id").and_then(|it| it.parse().ok());
        let label = targets
            .iter()
            .find(|it| Some(&it.target) == id.map(Target::Message).as_ref());
        let mut texts = group.content.split("<text").skip(1);
        let is_drawn_on_wire = group.key.starts_with("message") && group.key.ends_with("/tag");
        if is_drawn_on_wire && texts.any(|it| it.contains(['×', '+'])) {
            return Err(format!("a message has a count: {}", group.content));
        }
        if let (Some("arrived"), Some(id), Some(label)) =
            (attribute(group, "data-state"), id, label)
            && let Some(receiver) = parties.get(&sent[&id].to)
        {
            let x = receiver.center().x;
            if (label.area.x - x).max(x - label.area.right()) > 2.0 * label.area.height {
                return Err(format!("{label:?} is far from {receiver:?}"));
            }
            count += 1;
        }
    }
    Ok(count)
}

sweep!(no_message_moves_backwards_and_each_rests_at_its_receiver);
fn no_message_moves_backwards_and_each_rests_at_its_receiver(extent: Extent) {
    let (mut advances, mut arrivals, mut faults) = (0, 0, Vec::new());
    for seed in seeds::or_fresh(0..extent.seeds(200)) {
        let script = random_script(seed);
        let runner = outages::play(&mut script.lines().map(str::to_owned).collect());
        let timeline = runner.timeline();
        let outcomes = timeline
            .steps(0..timeline.len())
            .into_iter()
            .flat_map(|it| it.outcomes);
        let sent = BTreeMap::from_iter(outcomes.filter_map(|it| match it {
            Outcome::Sent(it) | Outcome::Lost(it) => Some((it.id, Message::clone(&it))),
            _ => None,
        }));
        let (stage, (width, height)) = (stage_of(timeline, seed), SIZES[(seed / 3 % 3) as usize]);
        let (mut last, mut fronts, mut ends) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        for moves in 1..=stage.moves().len() {
            let shot = stage.shot(moves, Overlay::default());
            let animation = shot.animation(width, height, Lang::En);
            let mut fail = |what: String| {
                faults.push(format!(
                    "seed {seed}, move {moves}, {:?}: {what}",
                    shot.line.en
                ));
            };
            // When the servers or clients slide, their wires do too.
            let middles = parties(&animation)
                .into_iter()
                .map(|(end, it)| (end, it.center().x));
            let middles = BTreeMap::from_iter(middles);
            if middles != ends {
                (last, fronts, ends) = (BTreeMap::new(), BTreeMap::new(), middles);
            }
            let times = (0..FRAMES).map(|it| animation.duration_ms() * it / FRAMES);
            for ms in times.chain([u32::MAX]) {
                for (id, (x, heading)) in places(&animation, ms, &sent) {
                    let gain = (x - last.insert(id, x).unwrap_or(x)) * heading;
                    if gain < -0.5 {
                        let Message {
                            from, to, payload, ..
                        } = &sent[&id];
                        let name = format!("{} {id} from {from:?} to {to:?}", payload.word());
                        fail(format!("{name} goes back by {} at {ms} ms", -gain));
                    }
                    advances += usize::from(gain > 0.5);
                }
            }
            // A waiting label grows at its back when another message joins it.
            for (id, label, heading) in delayed(&animation, &sent) {
                let front = label.center().x * heading + label.width / 2.0;
                if fronts
                    .insert(id, front)
                    .is_some_and(|old| front < old - 0.5)
                {
                    fail(format!("the delayed message {id} goes back"));
                }
                last.insert(id, label.center().x);
            }
            match check_arrivals(&animation, &sent) {
                Ok(count) => arrivals += count,
                Err(what) => fail(what),
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(advances > 1_000 && arrivals > 100, "{advances} {arrivals}");
}

#[test]
fn messages_that_a_move_is_not_about_advance_with_it_and_carry_name_and_zxid() {
    let script = "ensemble servers=3\nuntil quiet\nclient a server=3\nuntil quiet\n\
        slow 3 1 20ms\na create /x\nrun 1s";
    let runner = outages::play(&mut script.lines().map(str::to_owned).collect());
    let (stage, mut xs) = (stage_of(runner.timeline(), 0), Vec::new());
    for moves in 1..=stage.moves().len() {
        let animation = stage
            .shot(moves, Overlay::default())
            .animation(976, 414, Lang::En);
        let groups = animation.at(u32::MAX).groups;
        let marker = groups.iter().find(|it| {
            attribute(it, "data-state") == Some("flies") && it.content.contains("PROPOSAL e1·2")
        });
        xs.extend(marker.map(middle));
    }
    xs.dedup();
    assert!(
        xs.len() >= 3 && xs.is_sorted_by(|earlier, later| earlier > later),
        "{xs:?}"
    );
}
