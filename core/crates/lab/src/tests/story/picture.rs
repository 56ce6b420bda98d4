//! Tests that the picture of a sandbox agrees with the world after random actions.

use std::collections::BTreeMap;

use super::menus::offers;
use super::*;
use crate::seeds;
use zablab_sim::world::{Command, End, Endpoint, Message, Outcome, World};
use zablab_store::base::Duration;
use zablab_store::base::rng::{Dice, Subject};
use zablab_view::inspect::{Operation, PastChange};
use zablab_view::stage::{Animation, Area, Overlay, Shot, Stage, Story};
use zablab_view::{Lang, Target};

/// The stage on a laptop, in a frame and on a phone.
const SIZES: [(u32, u32); 3] = [(1_220, 504), (696, 302), (378, 366)];

fn sandbox(seed: u64) -> (Lab, Dice, u8) {
    let count = [3, 5, 7][seed as usize % 3];
    (
        Lab::open_story(Some(&format!("playground-{count}"))),
        Dice::new(seed, Subject::Generator),
        count,
    )
}

fn act(lab: &mut Lab, operation: Operation) {
    lab.dispatch(Action::Act {
        operation,
        watch: false,
    });
}

fn any_server(dice: &mut Dice, count: u8) -> ServerId {
    ServerId(1 + dice.below(count.into()) as u8)
}

/// Performs a random one of the entries in a server's menu whose ids begin with one of `ids`.
fn choose(lab: &mut Lab, dice: &mut Dice, count: u8, ids: &[&str]) {
    let mut all = offers(lab, &Target::Server(any_server(dice, count)));
    all.retain(|it| ids.iter().any(|id| it.id.starts_with(id)));
    if !all.is_empty() {
        act(lab, dice.pick(&all).operation.clone());
    }
}

/// Every move of the run. Moves reorder steps, so only those at which a reader has paused, here
/// after every `stride` steps, come with a world.
fn moves(lab: &Lab, stride: usize) -> Vec<(Shot, Option<World>)> {
    let branch = lab.run().branch();
    let timeline = &branch.timeline;
    let span = timeline.recording().beats[0].at_step..timeline.len();
    let stops: Vec<u64> = span.clone().step_by(stride).chain([span.end]).collect();
    let story = Story {
        is_sandbox: true,
        ..Story::default()
    };
    let stage = Stage::of(timeline, &branch.index.notes, span, &stops, story);
    let with_world = |at| {
        let position = stage.position(at);
        let is_stop = position.part == 0 && stops.contains(&position.steps);
        (
            stage.still(at, Overlay::default()).interactive(true),
            is_stop.then(|| timeline.world_at(position.steps)),
        )
    };
    (0..=stage.moves().len()).map(with_world).collect()
}

/// Lays a move out, and checks that no text covers another.
fn drawn(shot: &Shot, (width, height): (u32, u32)) -> Animation {
    let lang = [Lang::En, Lang::Zh][usize::from(width == SIZES[1].0)];
    let animation = shot.animation(width, height, lang);
    let labels = animation.labels();
    for (at, label) in labels.iter().enumerate() {
        let covered = labels[..at].iter().find(|it| it.area.overlaps(label.area));
        assert_eq!(covered, None, "{label:?} at {width}: {}", shot.line.en);
    }
    animation
}

fn area_of(animation: &Animation, target: &Target) -> Option<Area> {
    animation
        .pressables()
        .iter()
        .find(|it| it.target == *target)
        .map(|it| it.area)
}

fn x_of(animation: &Animation, end: End) -> Option<f32> {
    let target = match end {
        End::Server(id) => Target::Server(id),
        End::Client(id) => Target::Client(id),
    };
    Some(area_of(animation, &target)?.center().x)
}

fn zigzags(animation: &Animation) -> Vec<f32> {
    let groups = animation.at(u32::MAX).groups;
    let lines = groups.iter().filter(|it| it.key.starts_with("partition"));
    lines
        .filter_map(|it| {
            it.content
                .split_once('M')?
                .1
                .split(' ')
                .next()?
                .parse()
                .ok()
        })
        .collect()
}

fn messages_in_state(animation: &Animation, state: &str) -> Vec<u64> {
    let groups = animation.at(u32::MAX).groups;
    let id = |group: &zablab_view::stage::SvgGroup| {
        let all: BTreeMap<_, _> = group.attributes.iter().cloned().collect();
        (all.get("data-kind")? == "message" && all["data-state"] == state)
            .then(|| all["data-id"].parse().ok())?
    };
    groups.iter().filter_map(id).collect()
}

#[test]
fn the_first_screen_has_both_clients_and_the_vault() {
    for seed in seeds::or_fresh(0..3) {
        let shot = sandbox(seed).0.shot().expect("a stage");
        for animation in SIZES.map(|size| drawn(&shot, size)) {
            for target in [
                Target::Client(ClientId(0)),
                Target::Client(ClientId(1)),
                Target::Vault,
            ] {
                // A phone has no room for an empty vault.
                let is_wanted = target != Target::Vault || animation.area().width > 500.0;
                assert_eq!(
                    area_of(&animation, &target).is_some(),
                    is_wanted,
                    "{target:?}"
                );
            }
        }
    }
}

#[test]
fn a_client_stands_on_its_side_of_a_partition() {
    let (mut checked, mut of_third, mut in_three_parts) = (0, 0, 0);
    for seed in seeds::or_fresh(0..6) {
        let (mut lab, mut dice, count) = sandbox(seed);
        if seed % 2 == 1 {
            act(&mut lab, Operation::Connect(any_server(&mut dice, count)));
        }
        for ids in [
            &["isolate", "cut-off"][..],
            &["write"],
            &["heal", "write"],
            &["isolate"],
        ] {
            choose(&mut lab, &mut dice, count, ids);
        }
        for (nth, (shot, world)) in moves(&lab, 40).into_iter().enumerate() {
            let Some(world) = world else { continue };
            let animation = drawn(&shot, SIZES[nth % 3]);
            let zigzags = zigzags(&animation);
            for client in world
                .clients()
                .iter()
                .filter(|it| it.is_active() && !zigzags.is_empty())
            {
                let end = End::Client(client.id);
                let Some(x) = x_of(&animation, end) else {
                    assert!(world.clients().len() > 2, "seed {seed}");
                    continue;
                };
                let reaches = |id: &ServerId| !world.is_cut(end, End::Server(*id));
                let is_beside = |id: ServerId| {
                    let other = x_of(&animation, End::Server(id)).expect("it is drawn");
                    zigzags.iter().all(|it| (x < *it) == (other < *it))
                };
                // A client may reach both sides, and then belongs with its own server.
                let wanted: Vec<ServerId> = match client.server.filter(reaches) {
                    Some(own) => vec![own],
                    None => (1..=count).map(ServerId).filter(reaches).collect(),
                };
                assert!(
                    wanted.is_empty() || wanted.into_iter().any(is_beside),
                    "{end:?} at {}\n{}",
                    world.steps(),
                    lab.script()
                );
                checked += 1;
                of_third += usize::from(client.id.0 == 2);
                in_three_parts += usize::from(zigzags.len() == 2);
            }
        }
    }
    assert!(
        checked > 100 && of_third > 10 && in_three_parts > 10,
        "{checked} {of_third} {in_three_parts}"
    );
}

/// The messages that were sent from step `start` on, or else those that were lost.
fn traffic(lab: &Lab, start: u64, are_lost: bool) -> Vec<Arc<Message>> {
    let timeline = &lab.run().branch().timeline;
    let outcomes = timeline
        .steps(start..timeline.len())
        .into_iter()
        .flat_map(|it| it.outcomes);
    outcomes
        .filter_map(|it| match (it, are_lost) {
            (Outcome::Sent(message), false) | (Outcome::Lost(message), true) => Some(message),
            _ => None,
        })
        .collect()
}

#[test]
fn a_delayed_message_is_on_its_wire_until_it_arrives_or_is_lost() {
    let (mut waits, mut behind, mut losses, mut arrivals) = (0, 0, 0, 0);
    for seed in seeds::or_fresh(0..9) {
        let (mut lab, mut dice, count) = sandbox(seed);
        let start = lab.run().at();
        act(&mut lab, Operation::Write(ServerId(1)));
        let mut sent = traffic(&lab, start, false);
        sent.retain(|it| {
            it.payload.word() == "proposal" || seed % 2 == 1 && it.payload.word() != "ping"
        });
        let late = Arc::clone(dice.pick(&sent));
        let by = Duration::from_ms(*dice.pick(&[500, 1_000, 3_000]));
        act(&mut lab, Operation::WhatIf(PastChange::Late(late.id, by)));
        choose(&mut lab, &mut dice, count, &["write", "crash-power"]);
        let lab = at_end(&format!("{}\nrun 1s\n", lab.script()));

        let (mut is_shown_lost, mut has_waited) = (false, false);
        for (nth, (shot, world)) in moves(&lab, 23).into_iter().enumerate() {
            let animation = drawn(&shot, SIZES[nth % 3]);
            let shown = messages_in_state(&animation, "waits");
            is_shown_lost |= messages_in_state(&animation, "lost").contains(&late.id);
            has_waited |= shown.contains(&late.id);
            let Some(world) = world else { continue };
            let place = format!("seed {seed}, step {}: {shown:?}", world.steps());
            let held: Vec<_> = world
                .in_flight()
                .filter(|it| (it.from, it.conn) == (late.from, late.conn) && it.id >= late.id)
                .collect();
            assert!(
                shown.iter().all(|id| held.iter().any(|it| it.id == *id)),
                "{place}"
            );
            if held.first().is_none_or(|it| it.id != late.id) {
                continue;
            }
            assert_eq!(shown.first(), Some(&late.id), "{place}");
            waits += 1;
            let commit = held.iter().find(|it| it.payload.word() == "commit");
            if let Some(commit) = commit.filter(|it| it.id != late.id && nth % 3 == 0) {
                let [first, second] = [late.id, commit.id]
                    .map(|id| area_of(&animation, &Target::Message(id)).expect(&place).x);
                assert_eq!(
                    first < second,
                    x_of(&animation, late.to) < x_of(&animation, late.from),
                    "{place}"
                );
                behind += 1;
            }
        }
        let is_lost = traffic(&lab, start, true).iter().any(|it| it.id == late.id);
        assert_eq!((has_waited, is_shown_lost), (true, is_lost), "seed {seed}");
        *if is_lost { &mut losses } else { &mut arrivals } += 1;
    }
    assert!(
        waits > 20 && behind > 3 && losses > 0 && arrivals > 0,
        "{waits} {behind} {losses} {arrivals}"
    );
}

/// The znodes that a server shows, each with its height.
fn znodes(animation: &Animation, server: ServerId) -> BTreeMap<String, f32> {
    animation
        .pressables()
        .into_iter()
        .filter_map(|it| match it.target {
            Target::Znode(id, path) if id == server => Some((path, it.area.y)),
            _ => None,
        })
        .collect()
}

#[test]
fn znodes_keep_their_places_and_equal_servers_show_the_same_ones() {
    let (mut kept, mut compared) = (0, 0);
    for seed in seeds::or_fresh(0..5) {
        let (lab, mut dice, count) = sandbox(seed);
        let mut script = lab.script().to_string();
        for _ in 0..10 {
            let path = dice.pick(&["/a", "/a/b", "/key", "/orders", "/x", "/zone"]);
            let server = any_server(&mut dice, count).0;
            script += &match dice.below(8) {
                0 => format!("\ncrash {server} process\nrestart {server}\nrun 2s"),
                1 => format!("\na delete {path}\nrun 50ms"),
                2 => format!("\nb set {path} \"longer-value\"\nrun 50ms"),
                _ => format!("\nb create {path} \"v1\"\nrun 50ms"),
            };
        }
        let mut before: BTreeMap<String, f32> = BTreeMap::new();
        for (shot, world) in moves(&at_end(&script), 31) {
            let animation = drawn(&shot, SIZES[[0, 2, 0, 1, 1][seed as usize % 5]]);
            let (mut now, mut by_tree) = (BTreeMap::new(), BTreeMap::new());
            for server in (1..=count).map(ServerId) {
                let shown = znodes(&animation, server);
                for (path, place) in &shown {
                    if let Some(old) = now
                        .insert(path.clone(), *place)
                        .or(before.get(path).copied())
                    {
                        assert!(
                            (old - place).abs() < 0.1,
                            "seed {seed}, {path}: {}",
                            shot.line.en
                        );
                        kept += 1;
                    }
                }
                let peer = world
                    .as_ref()
                    .and_then(|it| it.host(server).process.as_ref());
                // A comparison of votes takes the place of the znodes.
                if let Some(tree) = peer.map(|it| &it.db().tree).filter(|_| !shown.is_empty()) {
                    let paths: Vec<String> = shown.into_keys().collect();
                    assert!(
                        paths.iter().all(|it| tree.node(it).is_some()),
                        "seed {seed}"
                    );
                    if let Some(other) = by_tree.insert(tree.digest(), paths.clone()) {
                        assert_eq!(paths, other, "seed {seed}: {}", shot.line.en);
                        compared += usize::from(paths.len() > 1);
                    }
                }
            }
            before = now;
        }
    }
    assert!(kept > 500 && compared > 20, "{kept} {compared}");
}

/// The `data-id` and `data-state` of what is drawn of one kind on one server.
fn of_kind(animation: &Animation, server: ServerId, kind: &str) -> BTreeMap<String, String> {
    let groups = animation.at(u32::MAX).groups.into_iter();
    let own = groups.filter(|it| it.key.starts_with(&format!("{server}/")));
    own.filter_map(|group| {
        let all: BTreeMap<_, _> = group.attributes.into_iter().collect();
        (all.get("data-kind")? == kind).then(|| {
            (
                all["data-id"].clone(),
                all.get("data-state").cloned().unwrap_or_default(),
            )
        })
    })
    .collect()
}

#[test]
fn nothing_in_a_sandbox_moves_vanishes_or_changes_colour_without_an_event() {
    let (mut trees, mut dead) = (0, 0);
    for seed in seeds::or_fresh(0..9) {
        let (lab, mut dice, count) = sandbox(seed);
        let size = SIZES[seed as usize / 3 % 3];
        let first = drawn(&lab.shot().expect("a stage"), size);
        let mut script = lab.script().to_string();
        for round in 0..3 {
            let (server, steps) = (
                any_server(&mut dice, count).0,
                dice.between(2, 4 * u64::from(count)),
            );
            let left = Vec::from_iter((1..server.max(2)).map(|it| it.to_string())).join(",");
            let (fault, repair) = match dice.below(4) {
                0 => (format!("partition {count},b {left},a"), "heal".to_owned()),
                1 => (format!("crash {count} power"), format!("restart {count}")),
                2 => (
                    format!("snapshot {server}\npause {server}"),
                    format!("resume {server}"),
                ),
                _ => (format!("crash {server} power"), format!("restart {server}")),
            };
            script +=
                &format!("\na create /k{round}\nstep {steps}\n{fault}\nrun 3s\n{repair}\nrun 3s");
        }
        let mut stopped: BTreeMap<ServerId, BTreeMap<String, String>> = BTreeMap::new();
        for (shot, _) in moves(&at_end(&script), 500) {
            let (animation, place) = (drawn(&shot, size), format!("{}\n{script}", shot.line.en));
            // The button of a narrow server has no free corner, and avoids the labels.
            if count == 3 || size.0 > 1_000 {
                assert_eq!(animation.power_buttons(), first.power_buttons(), "{place}");
            }
            for server in &shot.scene().state.servers {
                let (id, target) = (server.id, Target::Server(server.id));
                assert_eq!(
                    area_of(&animation, &target),
                    area_of(&first, &target),
                    "{place}"
                );
                assert_eq!(of_kind(&animation, id, "epoch").len(), 1, "{id}: {place}");
                let has_data = server
                    .tree
                    .as_ref()
                    .is_some_and(|it| it.iter_children("/").count() > 1);
                if has_data && of_kind(&animation, id, "ballot").len() < 2 {
                    assert!(!znodes(&animation, id).is_empty(), "{id}: {place}");
                    trees += 1;
                }
                let old = stopped.remove(&id).unwrap_or_default();
                if server.role.is_down() {
                    let now = of_kind(&animation, id, "entry");
                    for (record, state) in now.iter().filter(|it| !it.0.ends_with("folded")) {
                        assert!(
                            old.get(record).is_none_or(|it| it == state),
                            "{record}: {place}"
                        );
                        dead += 1;
                    }
                    stopped.insert(id, now);
                }
            }
        }
    }
    assert!(trees > 500 && dead > 100, "{trees} {dead}");
}

#[test]
fn losing_or_delaying_a_message_in_flight_stops_at_its_cross_or_clock() {
    let mut tried = 0;
    for seed in seeds::or_fresh(0..40) {
        let (mut lab, mut dice, count) = sandbox(seed);
        lab.dispatch(Action::StayPaused);
        let ends = (
            Endpoint::Server(ServerId(2)),
            Endpoint::Server(ServerId(count)),
        );
        let is_resent = seed % 8 > 5;
        if is_resent {
            act(&mut lab, Operation::Do(Command::Cut(ends.0, ends.1)));
        }
        act(&mut lab, Operation::Write(ServerId(1)));
        for _ in 0..dice.between(1, 6) {
            lab.dispatch(Action::Move {
                direction: Direction::Forward,
                watch: false,
            });
        }
        if is_resent {
            act(&mut lab, Operation::Do(Command::Heal(None)));
        }
        let picture = |lab: &Lab| drawn(&lab.shot().expect("a stage"), SIZES[0]);
        let flying = messages_in_state(&picture(&lab), "flies");
        let Some(&newest) = flying.iter().max() else {
            continue;
        };
        let id = if is_resent {
            newest
        } else {
            *dice.pick(&flying)
        };
        let (change, state) = match seed % 2 {
            0 => (PastChange::Lost(id), "lost"),
            _ => (PastChange::Late(id, Duration::from_ms(1_000)), "waits"),
        };
        let trace = lab
            .run()
            .branch()
            .timeline
            .message_trace(id)
            .expect("it was sent");
        if trace.message.step.0 != trace.sent {
            assert!(
                offers(&mut lab, &Target::Message(id))
                    .iter()
                    .all(|it| it.id != "what-if-lost")
            );
            continue;
        }
        act(&mut lab, Operation::WhatIf(change));
        assert!(
            messages_in_state(&picture(&lab), state).contains(&id),
            "seed {seed}, {id}\n{}",
            lab.script()
        );
        tried += 1;
    }
    assert!(tried > 16, "{tried}");
}
