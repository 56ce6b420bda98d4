//! Tests of splitting the network from the menus: the sides of clients, and the marks of cut links.

use super::menus::offers;
use super::*;
use crate::seeds;
use zablab_sim::world::{End, RequestOutcome, World};
use zablab_store::base::rng::{Dice, Subject};
use zablab_view::{Lang, Target};

fn act(lab: &mut Lab, target: &Target, id: &str) {
    let offer = offers(lab, target).into_iter().find(|it| it.id == id);
    let operation = offer
        .unwrap_or_else(|| panic!("{target:?} has no {id}"))
        .operation;
    lab.dispatch(Action::Act {
        operation,
        watch: false,
    });
}

fn at(lab: &mut Lab, server: u8, id: &str) {
    act(lab, &Target::Server(ServerId(server)), id);
}

fn world(lab: &Lab) -> &World {
    lab.run().world().expect("a moment")
}

#[test]
fn a_server_is_cut_off_alone_with_any_other_or_with_two_neighbours() {
    for (id, wanted) in [
        ("sandbox-3", "2|2"),
        ("sandbox-5", "2|4 25|3 24|3 23|3 12|3"),
        ("sandbox-7", "2|6 27|5 26|5 25|5 24|5 23|5 12|5 123|4 234|4"),
    ] {
        let all = offers(&mut Lab::open_story(Some(id)), &Target::Server(ServerId(2)));
        let splits = all
            .iter()
            .filter_map(|it| it.split())
            .map(|(apart, others)| {
                let apart: String = apart.iter().map(|it| it.0.to_string()).collect();
                format!("{apart}|{others}")
            });
        assert_eq!(splits.collect::<Vec<_>>().join(" "), wanted);
    }
}

#[test]
fn a_client_of_the_minority_gets_no_ok_however_the_split_came_about() {
    for (is_early, by_links) in [(false, false), (false, true), (true, false), (true, true)] {
        let mut lab = Lab::open_story(Some("sandbox-5"));
        if is_early {
            at(&mut lab, 4, "write");
        }
        match by_links {
            // The leader's links go last, so that the client has no reason to move before the split is complete.
            true => (0..6).for_each(|nth| {
                let (a, b) = (ServerId(4 + nth / 3), ServerId(1 + nth % 3));
                let mut all = offers(&mut lab, &Target::Server(a)).into_iter();
                let operation = all
                    .find(|it| it.id == format!("cut-{b}"))
                    .expect("a cut")
                    .operation;
                lab.dispatch(Action::Act {
                    operation,
                    watch: nth < 5,
                });
                lab.dispatch(Action::Hold);
            }),
            false => at(&mut lab, 5, "isolate-S4"),
        }
        let newest = |lab: &Lab| world(lab).clients().last().expect("a client").clone();
        let target = match is_early {
            true => Target::Client(newest(&lab).id),
            false => Target::Server(ServerId(5)),
        };
        act(&mut lab, &target, "write");
        let replayed = at_end(&format!("{}\nrun 20s\n", lab.script()));
        let client = newest(&replayed);
        let is_cut =
            |id| world(&replayed).is_cut(End::Client(client.id), End::Server(ServerId(id)));
        assert_eq!(
            [1, 2, 3, 4, 5].map(is_cut),
            [true, true, true, false, false],
            "{}",
            lab.script()
        );
        assert!(!matches!(
            client.last().expect("a write").outcome,
            RequestOutcome::Told { .. }
        ));
        at(&mut lab, 5, "heal");
        assert_eq!(world(&lab).cuts().count(), 0);
    }
}

#[test]
#[ignore = "slow"]
fn after_random_cuts_exactly_the_cut_links_are_marked_and_no_client_spans_a_split() {
    let (mut signs, mut splits) = (0, 0);
    for seed in seeds::or_fresh(0..8) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let count = *dice.pick(&[3, 5]);
        let mut lab = Lab::open_story(Some(&format!("sandbox-{count}")));
        let links = (1..=count).flat_map(|b| (1..b).map(move |a| (ServerId(a), ServerId(b))));
        let links: Vec<_> = links.collect();
        for _ in 0..6 {
            let (a, b) = *dice.pick(&links);
            let is_cut = world(&lab).is_cut(End::Server(a), End::Server(b));
            match dice.below(6) {
                0 => at(&mut lab, b.0, "write"),
                _ if is_cut => act(&mut lab, &Target::Link(a, b), "heal"),
                1 => at(&mut lab, b.0, "cut-off"),
                2 => act(&mut lab, &Target::Link(a, b), &format!("cut-{b}-{a}")),
                _ => act(&mut lab, &Target::Link(a, b), "cut"),
            }
            let (world, sides) = (world(&lab), lab.frame().groups.clone());
            let animation = lab.shot().expect("a stage").animation(1_220, 600, Lang::En);
            let svg = animation.at(u32::MAX).to_svg("");
            let has_zigzag = svg.contains("data-kind=\"gap\"");
            assert_eq!(animation.repair_button().is_some(), has_zigzag);
            for &(a, b) in &links {
                let is_cut = |from, to| world.is_cut_from(End::Server(from), End::Server(to));
                let is_across =
                    has_zigzag && sides.iter().any(|it| it.contains(&a) != it.contains(&b));
                let has = |from, to, state| {
                    svg.contains(&format!("data-id=\"{from}-{to}\" data-state=\"{state}\""))
                };
                let drawn = [has(a, b, "both-ways"), has(b, a, "one-way")];
                let wanted = [is_cut(a, b) && !is_across, is_cut(b, a) && !is_cut(a, b)];
                assert_eq!(drawn, wanted, "{a}-{b}\n{}", lab.script());
                signs += usize::from(drawn.contains(&true));
            }
            for client in world.clients().iter().filter(|it| it.is_active()) {
                let reaches =
                    |id: &ServerId| !world.is_cut(End::Client(client.id), End::Server(*id));
                let reached = sides.iter().filter(|it| it.iter().any(reaches));
                assert_eq!(reached.count(), 1, "{}\n{}", client.name, lab.script());
                splits += usize::from(sides.len() > 1);
            }
        }
    }
    assert!(signs > 20 && splits > 3, "{signs} {splits}");
}

#[test]
fn a_client_at_another_server_takes_the_steady_writing_over() {
    let mut lab = Lab::open_story(Some("sandbox-3"));
    at(&mut lab, 2, "write");
    at(&mut lab, 1, "write");
    lab.dispatch(Action::KeepWriting {
        path: "/stock".to_owned(),
        from: 7,
    });
    let first = Target::Client(world(&lab).clients()[0].id);
    act(&mut lab, &first, "writer");
    lab.dispatch(Action::Pause);
    let script = lab.script();
    assert!(
        script.contains("\nb stop\na recipe write /stock"),
        "{script}"
    );
    assert!(lab.keeps_writing() && offers(&mut lab, &first).iter().all(|it| it.id != "writer"));
}
