//! Tests of the run that a reader begins by acting in the middle of a lesson.

use zablab_store::base::rng::{Dice, Subject};
use zablab_view::inspect::{MenuItem, Offer, Operation};
use zablab_view::moves::MovePosition;
use zablab_view::{Lang, Target, guarantee};

use super::menus::offers;
use super::moves::forward;
use super::*;
use crate::sweep;
use crate::sweep::Extent;

fn act(lab: &mut Lab, command: Command) {
    let (operation, watch) = (Operation::Do(command), false);
    lab.dispatch(Action::Act { operation, watch });
}

fn leader_dies_at(chapter: &str) -> Lab {
    let mut lab = Lab::open_story(Some("leader-dies"));
    lab.dispatch(Action::Go(format!("beat:{chapter}")));
    lab
}

pub(super) fn random_offer(lab: &mut Lab, dice: &mut Dice) -> Option<Offer> {
    let things = lab.shot()?.animation(1_220, 600, Lang::En).pressables();
    let menu = lab.menu_page(&dice.pick(&things).target)?;
    let items: Vec<&MenuItem> = menu.items.iter().collect();
    let mut offers = items.first().map(|_| dice.pick(&items))?.offers();
    offers.retain(|it| it.refusal.is_none());
    offers.first().map(|_| (*dice.pick(&offers)).clone())
}

/// Compares the closing answer with the checker's verdicts and with what the servers do.
fn assert_true_answer(lab: &Lab, place: &str) {
    let answer = lab.story_view().consequence;
    let answer = answer.unwrap_or_else(|| panic!("{place}: no answer"));
    let (said, run) = (unfolded(lab), lab.run());
    let place = format!("{place}: {said}");
    let verdicts = run.branch().timeline.monitor().verdicts();
    let broken = verdicts.violations().filter(|it| it.at.0 < run.at());
    let broken: Vec<_> = broken.collect();
    if said.contains("got an OK.") || said.contains("The servers have lost data") {
        // Without a leader, overwriting a concurrent write is how the protocol works, so the checker does not report it.
        let has_leader = run.branch().timeline.world().config().protocol.has_leader();
        return assert!(!broken.is_empty() || !has_leader, "{place}");
    }
    let mut new = broken.iter().filter(|it| it.at.0 >= run.own_start());
    match new.clone().next() {
        Some(_) => assert!(
            new.any(|it| said.contains(&guarantee::name(it.property).en)),
            "{place}"
        ),
        None => assert!(!said.contains("is broken"), "{place}"),
    }
    for row in &lab.frame().servers {
        if said.contains(&format!("{} leads, and ", row.id)) {
            assert_eq!(
                (&row.power, row.leader),
                (&Power::Up, Some(row.id)),
                "{place}"
            );
        }
    }
    assert!(!answer.head.zh.is_empty(), "{place}");
}

sweep!(
    #[ignore = "slow"]
    any_action_at_any_move_adds_only_itself_replays_and_is_answered
);
fn any_action_at_any_move_adds_only_itself_replays_and_is_answered(extent: Extent) {
    let mut tried = 0;
    for lesson in extent.lessons() {
        let mut reading = Lab::open_story(Some(lesson.id));
        if reading.is_sandbox() {
            continue;
        }
        let mut moves = vec![reading.clone()];
        while forward(&mut reading) {
            moves.push(reading.clone());
        }
        let mut dice = Dice::new(sweep::spread(lesson.id) as u64, Subject::Generator);
        for _ in 0..extent.pick(3, 8) {
            let mut lab = dice.pick(&moves).clone();
            if let Some(offer) = random_offer(&mut lab, &mut dice) {
                let place = format!("{} at {:?}, {}", lesson.id, lab.position(), offer.id);
                assert_own_run(lab, offer.operation, &place);
                tried += 1;
            }
        }
    }
    assert!(tried >= extent.pick(20, 600), "{tried}");
}

fn assert_own_run(mut lab: Lab, operation: Operation, place: &str) {
    let (before, seen) = (lab.clone(), lab.player().seen());
    let asked = lab.player().commands_of(&operation);
    lab.dispatch(Action::Act {
        operation: operation.clone(),
        watch: false,
    });
    finish(&mut lab);
    assert_eq!(lab.notice(), None, "{place}");
    let (own, main) = (lab.run().branch(), before.run().branch());
    let departure = own.departure().expect("the reader has left the lesson");
    assert!(
        lab.task().is_none() && own.agrees_with(main, departure),
        "{place}"
    );

    let commands = |it: &run::BranchState, end: u64| -> Vec<Command> {
        let all = it.timeline.recording().commands.iter();
        let all = all.filter(|it| (departure..end).contains(&it.at_step));
        all.map(|it| Command::clone(&it.command))
            .filter(|it| *it != Command::Disarm)
            .collect()
    };
    let added = commands(own, u64::MAX);
    if asked.is_empty() {
        // A message is lost or delayed where it was sent, and only what the reader has seen since then is repeated.
        let repeated = commands(main, seen.steps);
        assert!(added[1..].iter().all(|it| repeated.contains(it)), "{place}");
    } else {
        assert_eq!(added, asked, "{place}");
        assert_eq!(
            departure + u64::from(seen.is_before_fault),
            seen.steps,
            "{place}"
        );
        let all = &own.timeline.recording().commands;
        let first = all[all.len() - asked.len()].at_step;
        assert!(!own.timeline.world_at(first).has_armed_faults(), "{place}");
    }
    assert_true_answer(&lab, place);
    answers::assert_about_action(&before, &lab, &operation, place);

    let mut linked = before.clone();
    linked.dispatch(Action::Follow(lab.shared()));
    finish(&mut linked);
    assert_eq!(linked.notice(), None, "{place}");
    assert_eq!(linked.frame().digest, lab.frame().digest, "{place}");
    assert_eq!(consequence(&linked), consequence(&lab), "{place}");

    lab.dispatch(Action::BackToLesson);
    assert_eq!(lab.position(), before.position(), "{place}");
    assert_eq!(lab.story_view(), before.story_view(), "{place}");
    assert_eq!(
        (lab.results(), lab.saved()),
        (before.results(), None),
        "{place}"
    );
}

#[test]
fn the_leader_lives_whenever_a_follower_is_cut_off_before_its_crash_is_shown() {
    let mut reading = leader_dies_at("copies");
    let mut moves = 0;
    while reading.frame().servers[2].power == Power::Up {
        let mut lab = reading.clone();
        act(&mut lab, crash(2, CrashKind::Power));
        let said = unfolded(&lab);
        assert!(
            said.starts_with(
                "The write is committed. S2 has no power, but S1 and S3 are a majority."
            ) && said.contains("Your client got the OK for /orders/3 after"),
            "{said}"
        );
        assert!(
            said.ends_with("S3 leads, and 2 of 3 servers serve. There was no outage."),
            "{said}"
        );
        assert!(lab.script().contains("\ndisarm\n"));
        assert!(forward(&mut reading));
        moves += 1;
    }
    assert!(moves > 1);
}

#[test]
fn events_that_the_moves_have_put_off_are_shown_before_the_action() {
    let mut cases = 0;
    for id in ["happy-path", "election", "one-write"] {
        let mut reading = Lab::open_story(Some(id));
        while forward(&mut reading) {
            let seen = reading.player().seen();
            if seen.missing.is_empty() {
                continue;
            }
            let mut lab = reading.clone();
            let operation = Operation::Isolate(ServerId(1));
            lab.dispatch(Action::Act {
                operation,
                watch: true,
            });
            let place = format!("{id} {:?}", reading.position());
            assert!(lab.position() <= MovePosition::after(seen.steps), "{place}");
            while lab.position() < MovePosition::after(seen.steps) {
                let (direction, watch) = (Direction::Forward, false);
                lab.dispatch(Action::Move { direction, watch });
            }
            // The picture passes through the true state of the run in which the action happens.
            let now = lab.player().seen();
            assert_eq!(
                (now.steps, now.missing),
                (seen.steps, Vec::new()),
                "{place}"
            );
            cases += 1;
        }
    }
    assert!(cases > 3, "{cases}");
}

#[test]
fn a_server_that_is_shown_loading_a_damaged_log_cannot_lose_power_any_more() {
    let mut lab = Lab::open_story(Some("flipped-bit"));
    lab.dispatch(Action::Go("beat:flipped".to_owned()));
    let can_lose_power = |lab: &mut Lab| {
        let all = offers(lab, &Target::Server(ServerId(1)));
        all.iter().any(|it| it.id == "power-before-write")
    };
    assert!(forward(&mut lab) && can_lose_power(&mut lab));
    // One step loads the log and halts the server, and an action can only follow the whole step.
    assert!(forward(&mut lab) && lab.position().part == 1);
    assert!(!can_lose_power(&mut lab));
}

#[test]
fn undoing_all_actions_brings_the_open_question_back() {
    let mut lab = leader_dies_at("power-loss");
    assert!(lab.is_asking());
    act(&mut lab, crash(2, CrashKind::Power));
    act(&mut lab, Command::Restart(ServerId(3)));
    lab.dispatch(Action::Undo);
    lab.dispatch(Action::Undo);
    assert!(lab.is_asking() && lab.results().is_empty());
}
