//! Tests of the chart's highlights: the causes of an event, and the life of a write.

use std::collections::BTreeSet;

use zablab_sim::world::Cause;
use zablab_view::frame::Zx;
use zablab_view::life::StationKind;

use super::*;

fn highlighted(lab: &mut Lab, wanted: Highlight) -> Option<Arc<BTreeSet<u64>>> {
    lab.highlight(Some(wanted));
    let player = lab.player_mut();
    player.highlighter.steps(&player.run)
}

/// The steps that send and deliver each message with this word and zxid.
fn arrows(lab: &Lab, word: &str, zxid: &str) -> Vec<(u64, u64)> {
    let timeline = &lab.run().branch().timeline;
    let steps = timeline.steps(0..timeline.len()).into_iter();
    let arrows = steps.filter_map(|step| match step.cause {
        Cause::Delivered(it)
            if it.payload.word() == word && it.payload.zxid().map(Zx::from) == Zx::named(zxid) =>
        {
            Some((it.step.0, step.id.0))
        }
        _ => None,
    });
    let arrows = Vec::from_iter(arrows);
    assert!(!arrows.is_empty(), "{word} {zxid}");
    arrows
}

fn after_the_write() -> Lab {
    at_end(&format!("{SCRIPT}run 100ms\n"))
}

#[test]
fn the_cone_of_an_ack_holds_its_proposal_and_the_commit() {
    let mut lab = after_the_write();
    let [proposals, acks, commits] =
        ["proposal", "ack", "commit"].map(|it| arrows(&lab, it, "e1·2"));
    let cone = highlighted(&mut lab, Highlight::CausesOf(acks[0].0)).expect("it is a step");
    let has = |(sent, arrived): &(u64, u64)| cone.contains(sent) && cone.contains(arrived);
    assert_eq!(proposals.iter().filter(|it| has(it)).count(), 1);
    assert!(has(&acks[0]) && !has(&acks[1]));
    assert!(commits.iter().all(has), "these are its effects");
    assert_eq!(highlighted(&mut lab, Highlight::CausesOf(u64::MAX)), None);
}

#[test]
fn the_causes_follow_the_reader() {
    let mut lab = after_the_write();
    let acks = arrows(&lab, "ack", "e1·2");
    for (own, other) in [(0, 1), (1, 0)] {
        lab.dispatch(Action::Seek(acks[own].0 + 1));
        let cone = highlighted(&mut lab, Highlight::Causes).expect("there is an event");
        assert!(cone.contains(&acks[own].0) && !cone.contains(&acks[other].0));
    }
    lab.dispatch(Action::Seek(0));
    assert_eq!(highlighted(&mut lab, Highlight::Causes), None);
}

#[test]
fn a_life_highlights_every_message_of_its_write_and_none_of_another() {
    let mut lab = after_the_write();
    let life = |zxid| Highlight::Life(Zx::named(zxid).expect("it is one"));
    let steps = highlighted(&mut lab, life("e1·2")).expect("it was written");
    for word in ["proposal", "ack", "commit"] {
        for (zxid, is_own) in [("e1·2", true), ("e1·1", false)] {
            for (sent, arrived) in arrows(&lab, word, zxid) {
                let found = [sent, arrived].map(|it| steps.contains(&it));
                assert_eq!(found, [is_own; 2], "{word} {zxid}");
            }
        }
    }
    assert_eq!(highlighted(&mut lab, life("e9·9")), None);
}

#[test]
fn the_life_of_a_write_goes_from_the_client_to_the_answer() {
    let lab = at_end(SCRIPT);
    let life = |zxid| lab.life(0, Zx::named(zxid).expect("it is one"));
    assert_eq!(life("e9·9"), None);
    let life = life("e1·2").expect("it was written");
    let kinds: Vec<_> = life.stations.iter().map(|s| s.kind).collect();
    assert_eq!(kinds[0], StationKind::Asked);
    for kind in [
        StationKind::Proposed,
        StationKind::Forced,
        StationKind::Committed,
        StationKind::Applied,
        StationKind::Told,
    ] {
        let known = life.stations.iter().any(|s| s.kind >= kind);
        assert!(known, "{kind:?} in {kinds:?}");
    }
    assert!(life.stations.is_sorted_by_key(|s| s.step));
    let said = life.stations.iter().map(|s| &s.text);
    assert!(said.clone().all(|t| !t.en.is_empty() && !t.zh.is_empty()));
}

#[test]
fn a_forwarded_write_and_a_backup_are_stations() {
    let script = "zablab 1
ensemble servers=3 seed=7
until leader within=5s
client a server=1
client b server=2
run 200ms
a create /x \"1\"
b create /y \"1\"
run 200ms
backup cold from=1 as=b1
";
    let lab = at_end(script);
    let lives = (1..8).filter_map(|counter| lab.life(0, Zx { epoch: 1, counter }));
    let stations: Vec<_> = lives.flat_map(|life| life.stations).collect();
    assert!(stations.iter().any(|s| s.kind == StationKind::Forwarded));
    assert!(stations.iter().any(|s| s.kind == StationKind::Backup));
}
