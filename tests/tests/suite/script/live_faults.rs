//! Tests that a live run accounts for its faults, so that no test passes because one has missed.

use serde_json::{Value, json};
use zablab_tests::frames;
use zablab_tests::rig::Rig;

fn status(rig: &Rig) -> Value {
    serde_json::to_value(rig.live.status()).expect("it is plain data")
}

#[test]
fn every_kind_of_armed_fault_is_named_until_it_strikes_and_when_it_does() {
    for fault in [
        "lose next request op=create nth=2",
        "lose next reply path=/b",
        "late next reply 10ms nth=2",
        "crash next reply process path=/b",
        "lose 3 2 proposal nth=2",
        "late 3 2 commit 1.3 10ms",
        "crash 2 process at=after-fsync zxid=1.3",
        "crash 2 power keep=none at=after-write zxid=1.3",
    ] {
        let mut rig = Rig::new("ensemble tick=2s\nuntil quiet");
        let socket = rig.connect(1);
        rig.run(&format!("expect not struck\n{fault}"));
        rig.live.received(socket, &frames::create(1, "/a", b""));
        rig.pass(100);
        for text in [rig.error_of("expect struck"), rig.live.unstruck_warning()] {
            assert!(
                text.as_ref().is_some_and(|text| text.contains(fault)),
                "{fault}: {text:?}"
            );
        }
        assert_eq!(rig.warnings, [""; 0]);
        rig.live.received(socket, &frames::create(2, "/b", b""));
        rig.run("until struck within=1s\nexpect struck 1\nexpect not struck 2");
        assert_eq!(rig.warnings, [format!("The fault has struck: {fault}")]);
        assert_eq!(rig.live.unstruck_warning(), None);
        rig.saved();
    }
}

#[test]
fn a_fault_that_is_dropped_or_disarmed_has_not_struck() {
    let mut rig = Rig::new("until quiet\ncrash 2 power at=during-snapshot");
    rig.run("crash 2 process\nexpect not struck\nlose next reply\ndisarm\nexpect not struck");
    rig.run("client a\nlose next request\na get /\nuntil struck");
    let unstruck = json!(["crash 2 power at=during-snapshot", "lose next reply"]);
    assert_eq!(status(&rig)["unstruck"], unstruck);
}

#[test]
fn only_a_fault_on_an_ended_session_gets_a_warning() {
    for fault in [
        "partition 1,2,3 c1",
        "cut 1 c1",
        "cut c1 1 one-way",
        "slow 1 c1 1s",
        "c1 drop",
        "lose 1 c1 reply",
        "lose next reply client=c1",
    ] {
        for (before, warnings) in [("", 0), ("expire c1\nrun 100ms", 1)] {
            let mut rig = Rig::new("until quiet");
            rig.connect(1);
            rig.run(&format!("{before}\n{fault}"));
            let ended = rig
                .warnings
                .iter()
                .filter(|text| text.contains("c1, whose session has ended"));
            assert_eq!(ended.count(), warnings, "{before} {fault}");
        }
    }
}

#[test]
fn a_test_can_name_the_leader_and_its_own_session() {
    let mut rig = Rig::new("until quiet");
    let socket = rig.connect(1);
    let id = i64::from_be_bytes(rig.sent[&socket][0][12..20].try_into().expect("8 bytes"));
    let client =
        json!({"name": "c1", "session": format!("{id:#x}"), "state": "connected", "server": 1});
    assert_eq!(status(&rig)["clients"], json!([client]));
    assert_eq!(status(&rig)["leader"], 3);
    assert!(rig.error_of("repeat 2 snapshot leader").is_some());
    rig.run(&format!(
        "cut Leader {id}\nlose next reply client={id}\nexpire {id:#X}"
    ));
    rig.run("crash leader power");
    assert_eq!(status(&rig)["leader"], Value::Null);
    let refusal = rig.error_of("crash leader power").unwrap_or_default();
    assert!(refusal.contains("until leader"), "{refusal}");
    let file = rig.saved();
    for line in ["cut 3 c1", "client=c1", "expire c1", "crash 3 power"] {
        assert!(file.contains(line), "{line}");
    }
}

#[test]
fn a_new_session_joins_the_first_group_of_a_partition() {
    for (lines, connects, is_warned) in [
        ("partition c1 1,2,3", false, false),
        ("partition c1 1,2,3\nheal c1 2", false, false),
        ("partition c1 1,2,3\nheal c1 1", true, false),
        ("partition c1 1,2,3\nheal", true, false),
        ("partition 1,2,3 c1", true, true),
    ] {
        let mut rig = Rig::new("until quiet");
        rig.connect(1);
        rig.run(lines);
        let second = rig.connect(1);
        assert_eq!(!rig.sent[&second].is_empty(), connects, "{lines}");
        assert_eq!(
            rig.warnings.concat().contains("partition c1 1,2,3"),
            is_warned,
            "{lines}"
        );
        rig.run("heal\nuntil session c2 connected");
        rig.saved();
    }
}
