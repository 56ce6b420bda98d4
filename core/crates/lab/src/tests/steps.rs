//! Tests of stepping forward and back by every step size, such as a message or a chapter, and of where stepping and playback
//! stop.

use super::*;
use crate::Condition;

/// A run with a crash, an election, a commit and named moments.
fn crashed() -> Lab {
    let mut lab = Lab::open(Some("leader-power-loss"));
    lab.dispatch(Action::Seek(0));
    lab
}

fn step(lab: &mut Lab, unit: Unit, direction: Direction) -> u64 {
    lab.dispatch(Action::StepBy(unit, direction));
    finish(lab);
    lab.frame().step
}

/// Steps forward by `unit` from the start to the end of the recorded run, and returns the step numbers at which it stops.
fn stops(lab: &mut Lab, unit: Unit, most: usize) -> Vec<u64> {
    lab.dispatch(Action::Seek(0));
    let total = lab.transport().total;
    let mut stops = vec![0];
    while stops.len() <= most {
        let at = step(lab, unit, Direction::Forward);
        if at > total || stops.last() == Some(&at) {
            break;
        }
        stops.push(at);
    }
    stops
}

#[test]
#[ignore = "slow"]
fn in_every_unit_back_leads_where_forward_came_from() {
    let mut lab = crashed();
    for unit in Unit::ALL {
        let forward = stops(&mut lab, unit, 60);
        assert!(forward.len() > 3, "{unit:?}: {forward:?}");
        let last = *forward.last().expect("there is one");
        lab.dispatch(Action::Seek(last));
        let frame = lab.frame();
        for stop in forward.iter().rev().skip(1) {
            assert_eq!(step(&mut lab, unit, Direction::Back), *stop, "{unit:?}");
        }
        for stop in forward.iter().skip(1) {
            assert_eq!(step(&mut lab, unit, Direction::Forward), *stop, "{unit:?}");
        }
        assert_eq!(*lab.frame(), *frame, "{unit:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_stop_of_a_coarser_unit_is_one_of_the_finer_ones() {
    let mut lab = crashed();
    let total = lab.transport().total;
    let all = |lab: &mut Lab, unit| {
        let mut found = stops(lab, unit, 5_000);
        found.retain(|at| *at <= total);
        found
    };
    let message = all(&mut lab, Unit::Message);
    let phase = all(&mut lab, Unit::Phase);
    let notable = all(&mut lab, Unit::Notable);
    assert!(message.len() > phase.len() && phase.len() > notable.len());
    assert!(phase.iter().all(|at| message.contains(at)));
    assert!(notable.iter().all(|at| phase.contains(at)));
}

#[test]
#[ignore = "slow"]
fn beats_are_the_named_moments_and_behind_them_comes_the_end() {
    let mut lab = crashed();
    let marks = lab.transport().marks;
    let beats = marks.iter().filter(|m| m.kind == MarkKind::Beat);
    for beat in beats {
        assert_eq!(step(&mut lab, Unit::Beat, Direction::Forward), beat.step);
    }
    let total = lab.transport().total;
    assert_eq!(step(&mut lab, Unit::Beat, Direction::Forward), total);
    // The script has no further beat (named moment) to step to, so the run is not extended.
    assert_eq!(step(&mut lab, Unit::Beat, Direction::Forward), total);
    assert_eq!(lab.transport().total, total);
}

#[test]
fn what_happens_at_one_instant_is_one_micro_step() {
    let mut lab = crashed();
    let total = lab.transport().total;
    let mut group = None;
    while group.is_none() && lab.frame().step < total {
        let before = lab.frame().step;
        let at = step(&mut lab, Unit::Micro, Direction::Forward);
        if at > before + 1 {
            group = Some((before, at));
        }
    }
    let (before, at) = group.expect("events are concurrent somewhere in this run");
    assert_eq!(u64::from(lab.transport().concurrent), at - before - 1);
    let events = lab.concurrent();
    assert_eq!(events.len() as u64, at - before);
    assert!(events.iter().all(|e| e.at_us == events[0].at_us));
}

#[test]
#[ignore = "slow"]
fn behind_the_head_every_unit_finds_the_next_thing_or_says_that_it_is_quiet() {
    for unit in Unit::ALL {
        let mut lab = crashed();
        let total = lab.transport().total;
        lab.dispatch(Action::Seek(total));
        let at = step(&mut lab, unit, Direction::Forward);
        if unit == Unit::Micro {
            assert!(at > total);
            continue;
        }
        // Only heartbeats would follow, so no step is added.
        assert_eq!((at, lab.transport().total), (total, total), "{unit:?}");
        let said = lab.notice().expect("it is said").text.en;
        assert!(said.starts_with("Nothing more will happen"), "{said}");
        let command = crash(2, CrashKind::Power);
        lab.dispatch(Action::Perform(command));
        let fault = lab.frame().step;
        assert!(step(&mut lab, unit, Direction::Forward) > fault, "{unit:?}");
    }
}

#[test]
fn the_unit_is_message_in_a_sandbox_and_what_the_reader_chose_then() {
    let mut lab = lab();
    assert_eq!(lab.transport().unit, Unit::Message);
    lab.dispatch(Action::SetUnit(Unit::Phase));
    lab.dispatch(Action::StepUnit(Direction::Forward));
    finish(&mut lab);
    let by_unit = lab.frame().step;
    lab.dispatch(Action::Seek(0));
    assert_eq!(step(&mut lab, Unit::Phase, Direction::Forward), by_unit);
}

#[test]
#[ignore = "slow"]
fn every_breakpoint_is_hit_in_some_scenario_and_stops_there() {
    let mut missing: Vec<String> = lab().breakpoints().into_iter().map(|b| b.id).collect();
    missing
        .extend(["fsync:1", "message:proposal", "message:reply", "commit:1.1"].map(str::to_owned));
    for id in scenarios::SCENARIOS.iter().map(|it| it.id) {
        let mut lab = Lab::open(Some(id));
        for condition in missing.clone() {
            lab.dispatch(Action::Break(condition.clone(), true));
            let listed = lab.breakpoints();
            let listed = listed.iter().find(|b| b.id == condition && b.on);
            let hits = listed.expect("it is set").hits;
            if hits > 0 {
                lab.dispatch(Action::Seek(0));
                for hit in 0..hits.min(20) {
                    lab.dispatch(Action::StepHit(Direction::Forward));
                    let at = lab.frame().step;
                    assert!(at > 0, "{id}: {condition} {hit}");
                    let flags = lab.transport().marks;
                    let near = |m: &&TimelineMark| m.kind == MarkKind::Flag && m.step <= at;
                    assert!(flags.iter().any(|m| near(&m)), "{id}: {condition}");
                }
                missing.retain(|left| *left != condition);
            }
            lab.dispatch(Action::Break(condition, false));
        }
    }
    missing.retain(|left| left != "truncated");
    assert_eq!(missing, Vec::<String>::new());
}

#[test]
fn playback_and_steps_stop_at_a_breakpoint() {
    let mut lab = crashed();
    let commits = |lab: &Lab| {
        let listed = lab.breakpoints();
        listed.iter().find(|b| b.id == "commit").map(|b| b.hits)
    };
    assert!(commits(&lab) > Some(2));
    lab.dispatch(Action::Break("commit:1.2".to_owned(), true));
    step(&mut lab, Unit::Beat, Direction::Forward);
    let beat = lab.frame().step;
    let at = step(&mut lab, Unit::Beat, Direction::Forward);
    assert!(lab.frame().step > beat);
    assert_eq!(lab.anchor().to_string(), "commit:1.2");
    lab.dispatch(Action::Seek(beat));
    play(&mut lab, 5_000);
    assert_eq!((lab.frame().step, lab.is_playing()), (at, false));
    assert!(lab.notice().is_some_and(|n| n.text.en.contains("e1·2")));
    // Playback can continue past the breakpoint, and the breakpoint is saved with the run.
    lab.dispatch(Action::Play);
    assert!(lab.is_playing());
    let kept = lab.saved().expect("a breakpoint is worth keeping");
    let mut again = Lab::open(None);
    again.dispatch(Action::Restore(kept));
    finish(&mut again);
    let on: Vec<String> = again
        .breakpoints()
        .into_iter()
        .filter(|b| b.on)
        .map(|b| b.id)
        .collect();
    assert_eq!(on, ["commit:1.2"]);
}

#[test]
fn a_breakpoint_is_judged_as_the_branch_grows() {
    let mut lab = lab();
    lab.dispatch(Action::Seek(u64::MAX));
    lab.dispatch(Action::Break("commit".to_owned(), true));
    let total = lab.transport().total;
    let frame = lab.frame();
    let mut leaders = frame
        .servers
        .iter()
        .filter(|row| row.role == Some(Role::Leading));
    let leader = leaders.next().expect("one leads").id;
    lab.dispatch(Action::Write(leader));
    lab.dispatch(Action::StepHit(Direction::Forward));
    finish(&mut lab);
    assert!(lab.frame().step > total);
    let found = lab.frame().step;
    lab.dispatch(Action::StepHit(Direction::Back));
    assert!(lab.frame().step < total);
    lab.dispatch(Action::StepHit(Direction::Forward));
    finish(&mut lab);
    assert_eq!(lab.frame().step, found);
}

#[test]
fn conditions_survive_their_text() {
    for text in [
        "leader",
        "quorum-lost",
        "commit:2.7",
        "fsync:3",
        "message:ack",
        "lamp-red",
    ] {
        let read = Condition::parse(text).expect(text);
        assert_eq!(read.to_string(), text);
        let said = read.text();
        assert!(!said.en.is_empty() && !said.zh.is_empty());
    }
    for text in ["", "commits", "commit:x", "fsync:", "message:nonsense"] {
        assert_eq!(Condition::parse(text), None, "{text}");
    }
}

#[test]
fn pings_of_servers_and_clients_are_no_stops_and_no_events() {
    let mut lab = lab();
    let total = lab.transport().total;
    lab.dispatch(Action::Seek(total));
    // Servers and the client go on pinging; nothing else happens.
    lab.dispatch(Action::Step(300));
    finish(&mut lab);
    let pings = |lab: &Lab| {
        let said = lab.event_page().past;
        said.iter()
            .filter(|e| e.text.en.contains("heartbeat"))
            .count()
    };
    assert!(pings(&lab) > 0, "{:?}", lab.events());
    lab.dispatch(Action::FilterEvents(EventFilter {
        kind: EventCategory::NoSmallTalk,
        text: String::new(),
    }));
    finish(&mut lab);
    assert_eq!(pings(&lab), 0);
    while lab.frame().step > total {
        lab.dispatch(Action::StepBy(Unit::Message, Direction::Back));
        let shown = lab.events();
        let last = shown.last().expect("there are events");
        assert!(!last.text.en.contains("heartbeat"), "{last:?}");
    }
}

#[test]
fn after_the_readers_own_fault_a_step_back_undoes_a_step_forward() {
    let mut lab = Lab::open(Some("happy-path"));
    lab.dispatch(Action::Go("t=100".to_owned()));
    lab.dispatch(Action::Perform(crash(3, CrashKind::Power)));
    let crashed = lab.frame().step;
    assert!(step(&mut lab, Unit::Beat, Direction::Forward) > crashed);
    assert_eq!(step(&mut lab, Unit::Beat, Direction::Back), crashed);
    assert_eq!(step(&mut lab, Unit::Beat, Direction::Back), 100);
}
