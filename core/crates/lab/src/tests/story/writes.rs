//! Tests of how the page describes a write that is not simply committed: one that is never sent, overruled, lost, or logged by a
//! majority that has no leader.

use super::gallery::{at_each_beat, unveiled};
use super::*;
use zablab_view::Target;
use zablab_view::writes::{Fate, Gone};

const READY: &str = "ensemble servers=3 seed=4\nuntil leader 3\nuntil quiet\nclient a server=3 servers=3\nuntil quiet\n";

fn said(lab: &Lab) -> String {
    let said = playing::story::consequence_since(lab.player(), 0)
        .unwrap_or_default()
        .own;
    format!("{} {}", said.head.en, said.text.en)
}

/// Runs a script and adds one harmless command, because the page reports an outcome only after the reader has done something.
fn touched(script: &str) -> Lab {
    let mut lab = at_end(script);
    lab.dispatch(Action::Perform(Command::Heal(None)));
    lab
}

#[test]
fn a_write_that_was_never_sent_is_not_called_gone() {
    let mut lab = unveiled("observer-writes");
    lab.dispatch(Action::SeekBeat("alone".to_owned()));
    let frame = lab.frame();
    let write = frame.followed.as_ref().expect("the lesson names one");
    assert_eq!((write.fate, write.is_gone), (Fate::NotSent, false));
    assert_eq!(lab.ledger().rows[0].fate, Fate::NotSent);
}

#[test]
fn a_write_on_a_majority_of_disks_is_not_called_undecided() {
    let lab = touched(&format!(
        "{READY}crash 3 power at=before-commit\na create /p\nrun 20ms"
    ));
    assert!(
        said(&lab).starts_with("The write is stored, but not committed yet."),
        "{}",
        said(&lab)
    );
}

#[test]
fn an_overruled_write_that_is_still_on_a_disk_is_not_said_to_be_nowhere() {
    let lab = touched(&format!(
        "{READY}partition 1,2 3,a\na create /p\nrun 100ms\ncrash 3 power\nuntil leader 2 within=60s"
    ));
    let frame = lab.frame();
    let write = frame.followed.as_ref().expect("there is a write");
    std::assert_matches!(write.fate, Fate::Dropped(Gone::Overruled { .. }));
    assert_eq!(write.durable_on, [ServerId(3)]);
    assert!(
        said(&lab).contains("S3 logged the write but did not lead the new epoch"),
        "{}",
        said(&lab)
    );
}

#[test]
#[ignore = "slow"]
fn line_and_consequence_agree_when_two_wiped_servers_begin_anew() {
    let script = "a create /p\nuntil quiet\ncrash 1 power\ncrash 2 power\ncrash 3 power\nwipe 1\nwipe 2\nrestart 1\nrestart 2\nrun 3s\nrestart 3\nrun 3s";
    let mut lab = touched(&format!("{READY}{script}"));
    let end = lab.transport().total;
    let mut fates = Vec::new();
    for step in (0..=end).rev() {
        lab.dispatch(Action::Seek(step));
        let frame = lab.frame();
        let Some(write) = frame
            .followed
            .as_ref()
            .filter(|it| it.request == "create /p")
        else {
            continue;
        };
        let line = frame.verdict.as_ref().expect("it has a column");
        let disks = line.slots.iter().filter(|slot| slot.durable).count();
        assert_eq!(disks, write.durable_on.len());
        assert_eq!(line.fact.en.contains("lost"), write.is_gone, "{step}");
        let is_safe = ["is committed.", "is committed, without"]
            .iter()
            .any(|words| said(&lab).contains(words));
        assert!(!is_safe || disks >= 2, "{step}");
        fates.push(write.fate);
    }
    assert!(fates.contains(&Fate::AtRisk), "{fates:?}");
    lab.dispatch(Action::Seek(end));
    assert!(
        said(&lab).starts_with("A write is lost"),
        "{} {fates:?}",
        said(&lab)
    );
}

#[test]
fn the_inspector_calls_a_lost_write_lost() {
    let mut seen = 0;
    at_each_beat("ok-before-disk", |beat, lab| {
        for row in lab.ledger().rows {
            let target = Target::Transaction(row.zxid.expect("it was proposed"));
            let about = lab.explain(&target).expect("it is known").about;
            let is_lost = matches!(row.fate, Fate::Lost(_));
            assert_eq!(about.en.contains("lost"), is_lost, "{beat}: {}", about.en);
            seen += usize::from(is_lost);
        }
    });
    assert!(seen > 0);
}

#[test]
fn the_inspector_does_not_rely_on_majorities_where_half_is_enough() {
    let mut lab = unveiled("half-elects");
    lab.dispatch(Action::Seek(u64::MAX));
    let zx = *lab.frame().columns.shown.last().expect("there are writes");
    let why = lab
        .explain(&Target::Transaction(zx))
        .expect("it is known")
        .why;
    assert!(!format!("{why:?}").contains("always share"), "{why:?}");
}

#[test]
fn a_backup_does_not_hold_an_older_write_that_its_leader_began_without() {
    let script = "partition 1,2 3,a\na create /p\nrun 100ms\ncrash 3 power\nuntil leader 2 within=60s\nclient b server=2\nb create /q\nuntil reply b OK\nbackup cold from=2 as=b1\nrun 1s";
    let lab = at_end(&format!("{READY}{script}"));
    let world = lab.run().world().expect("it is at its end");
    let writes = lab.run().branch().writes(world);
    let backups = ["a", "b"].map(|name| {
        let client = world.client_named(name).expect("the script makes it").id;
        let id = zablab_view::writes::WriteId::request(client, 0);
        assert!(writes.record(id).is_some());
        writes.is_in_backup(id, world.vault().get("b1").expect("it was taken"))
    });
    assert_eq!(backups, [false, true]);
}
