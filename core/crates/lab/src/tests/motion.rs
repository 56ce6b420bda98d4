//! Tests of how messages in flight are animated between two simulation steps.

use super::*;
use crate::sweep;
use crate::sweep::Extent;

#[test]
fn a_message_flies_for_600_ms_and_never_back() {
    let mut lab = lab();
    lab.dispatch(Action::Seek(40));
    lab.dispatch(Action::Play);
    let (mut seen, mut followed) = (Vec::new(), None);
    for _ in 0..2_000 {
        lab.advance(10_000);
        let frame = lab.frame();
        let fresh = |id: &u64| lab.flight(*id).is_some_and(|it| it.progress() < 50);
        followed = followed.or_else(|| frame.messages.iter().map(|m| m.id).find(fresh));
        match followed {
            Some(id) if frame.messages.iter().any(|m| m.id == id) => {
                seen.push(lab.flight(id).expect("it is on the wire").progress());
            }
            Some(_) => break,
            None => {}
        }
    }
    assert!(seen.is_sorted(), "{seen:?}");
    assert!(
        (58..=200).contains(&seen.len()),
        "{} frames of 10 ms",
        seen.len()
    );
    assert!(seen.last().is_some_and(|p| *p > 950));
}

/// Returns the id and the progress of every message in flight.
fn places(lab: &Lab) -> Vec<(u64, u32)> {
    let frame = lab.frame();
    let ids = frame.messages.iter().map(|m| m.id);
    ids.map(|id| (id, lab.flight(id).expect("it is on the wire").progress()))
        .collect()
}

/// The largest forward and the largest backward movement of any message between two samples, in thousandths of its path.
fn went(before: &[(u64, u32)], now: &[(u64, u32)]) -> (u32, u32) {
    let both = before.iter().filter_map(|(id, old)| {
        let (_, new) = now.iter().find(|(other, _)| other == id)?;
        Some((new.saturating_sub(*old), old.saturating_sub(*new)))
    });
    both.fold((0, 0), |a, b| (a.0.max(b.0), a.1.max(b.1)))
}

sweep!(no_message_jumps_while_the_run_plays);
fn no_message_jumps_while_the_run_plays(extent: Extent) {
    for id in extent.lessons().map(|it| it.id) {
        let mut lab = Lab::open(Some(id));
        lab.dispatch(Action::Seek(0));
        lab.dispatch(Action::Play);
        let mut before = Vec::new();
        for _ in 0..3_000 {
            if !lab.advance(10_000) {
                lab.dispatch(Action::Play);
            }
            let now = places(&lab);
            let (forward, back) = went(&before, &now);
            let step = lab.frame().step;
            assert!(forward <= 18 && back == 0, "{id} {step}: {forward} {back}");
            before = now;
        }
    }
}

#[test]
fn an_edit_while_it_plays_leaves_messages_where_they_are() {
    let mut lab = lab();
    lab.dispatch(Action::Seek(40));
    lab.dispatch(Action::Play);
    let mut compared = 0;
    for _ in 0..12 {
        for _ in 0..20 {
            lab.advance(16_000);
        }
        let before = places(&lab);
        lab.dispatch(Action::Write(ServerId(1)));
        lab.advance(0);
        let now = places(&lab);
        let (forward, back) = went(&before, &now);
        assert!(forward <= 1 && back <= 1, "{before:?} {now:?}");
        compared += before.len();
    }
    assert!(compared > 5, "{compared} messages");
}

#[test]
fn until_the_next_step_is_due_nothing_is_shown_and_messages_keep_their_speed() {
    let mut lab = lab();
    assert_eq!(lab.wait_us(), None);
    lab.dispatch(Action::SetSpeed(Speed::Half));
    lab.dispatch(Action::Play);
    lab.advance(0);
    for _ in 0..200 {
        let wait_us = lab.wait_us().expect("it plays");
        let (version, ids) = (lab.version(), places(&lab));
        let before: Vec<_> = ids.iter().map(|(id, _)| lab.flight(*id)).collect();
        lab.advance(wait_us.saturating_sub(2));
        assert_eq!(lab.version(), version);
        for ((id, _), old) in ids.iter().zip(before) {
            let (old, new) = (old.expect("a flight"), lab.flight(*id).expect("a flight"));
            let gone_us = (old.gone_us + wait_us.saturating_sub(2)).min(old.whole_us);
            assert_eq!(new.whole_us, old.whole_us);
            assert!(new.gone_us.abs_diff(gone_us) <= 4, "{old:?} {new:?}");
        }
        lab.advance(4);
        assert_ne!(lab.version(), version);
    }
}

#[test]
fn while_a_question_is_open_messages_wait_where_they_are() {
    let mut lab = Lab::open(Some("fast-paxos"));
    lab.dispatch(Action::Play);
    while lab.advance(10_000) || !lab.is_asking() {
        lab.dispatch(Action::Play);
    }
    let before = places(&lab);
    assert!(before.len() >= 2, "{before:?}");
    for _ in 0..20 {
        lab.dispatch(Action::Play);
        lab.advance(500_000);
    }
    assert_eq!(went(&before, &places(&lab)).1, 0);
    assert_eq!(places(&lab).len(), before.len());
}
