//! Tests that a mistaken delete can be undone in a sandbox.

use zablab_sim::world::DiskFault;
use zablab_store::model::Zxid;
use zablab_view::Target;
use zablab_view::inspect::{Operation, RestoreSource};

use super::menus::{choose, offers};
use super::*;

const S1: ServerId = ServerId(1);

fn act(lab: &mut Lab, operation: Operation) {
    let watch = false;
    lab.dispatch(Action::Act { operation, watch });
    finish(lab);
}

fn enter(lab: &mut Lab, line: &str) {
    let (client, text, watch) = ("a".to_owned(), line.to_owned(), false);
    lab.dispatch(Action::Type {
        client,
        text,
        watch,
    });
}

fn last_zxid(lab: &Lab) -> Zxid {
    let world = lab.run().world().expect("a moment");
    world
        .host(S1)
        .process
        .as_ref()
        .expect("it runs")
        .db()
        .last_zxid
}

/// A sandbox with `/app` and two children.
fn sandbox() -> Lab {
    let mut lab = Lab::open_story(Some("playground-3"));
    lab.dispatch(Action::ShowConsoles(true));
    for path in ["/app", "/app/db", "/app/q"] {
        enter(&mut lab, &format!("create {path}"));
    }
    lab
}

fn from_disk(zxid: Zxid) -> Operation {
    Operation::RestoreTo(zxid, RestoreSource::Disk(S1, Zxid::ZERO))
}

fn backups(lab: &Lab) -> usize {
    lab.run().world().expect("a moment").vault().iter().count()
}

#[test]
fn a_delete_is_undone_without_a_backup_in_one_action() {
    for (line, path) in [("delete /app/db", "/app/db"), ("deleteall /app", "/app")] {
        for has_later_snapshot in [false, true] {
            let mut lab = sandbox();
            let point = last_zxid(&lab);
            enter(&mut lab, line);
            if has_later_snapshot {
                act(
                    &mut lab,
                    Operation::Do(Command::Snapshot(S1, Default::default())),
                );
            }
            let before = lab.own_actions().total;
            assert_eq!(lab.refusal_of(&from_disk(point)), None);
            act(&mut lab, from_disk(point));
            assert!(lab.znode(S1, "/app/db").is_some(), "{}", lab.script());
            let said = unfolded(&lab);
            assert!(
                said.contains(&format!("{path} is back. Given up: {line}.")),
                "{said}"
            );
            let actions = lab.own_actions();
            assert_eq!(actions.total, before + 1);
            assert_eq!(
                actions.listed[before].name.en,
                format!("Restore to {}", point.on_page())
            );
            lab.dispatch(Action::Undo);
            assert!(lab.znode(S1, "/app/db").is_none());
            assert_eq!((backups(&lab), lab.own_actions().total), (0, before));
        }
    }
}

#[test]
fn a_restored_ensemble_is_restored_again_from_its_disk_or_from_the_backup() {
    let mut lab = sandbox();
    let first = last_zxid(&lab);
    enter(&mut lab, "delete /app/db");
    let second = last_zxid(&lab);
    act(&mut lab, from_disk(first));
    act(
        &mut lab,
        Operation::RestoreTo(first, RestoreSource::Disk(S1, first)),
    );
    assert_eq!(backups(&lab), 2);
    assert!(lab.znode(S1, "/app/db").is_some());
    act(
        &mut lab,
        Operation::RestoreTo(second, RestoreSource::Backup("b1".to_owned())),
    );
    assert!(lab.znode(S1, "/app/db").is_none() && lab.znode(S1, "/app/q").is_some());
}

#[test]
fn a_refused_restore_leaves_no_backup_behind() {
    let mut lab = sandbox();
    let (point, script) = (last_zxid(&lab), lab.script());
    act(&mut lab, from_disk(point.next()));
    assert!(lab.player().status.notice().is_some());
    assert_eq!((backups(&lab), lab.script()), (0, script));

    let (server, fault) = (ServerId(2), DiskFault::Full);
    act(&mut lab, Operation::Do(Command::Disk { server, fault }));
    let why = lab.refusal_of(&from_disk(point)).expect("a disk is full");
    assert_eq!(why.en, "the disk of server 2 is full");
    act(&mut lab, from_disk(point));
    assert!(lab.player().status.notice().is_some());
    assert_eq!(backups(&lab), 0);
}

#[test]
fn the_vault_offers_the_points_before_the_last_deletes() {
    let mut lab = sandbox();
    for line in ["create /x", "delete /x", "deleteall /app -b 1"] {
        enter(&mut lab, line);
    }
    choose(&mut lab, &Target::Vault, &["full"]);
    while lab.advance(1_000_000) {}
    let all = offers(&mut lab, &Target::Backup("b1".to_owned()));
    let labels = all
        .iter()
        .filter_map(|it| it.label.en.strip_prefix("Restore b1 to just before "));
    assert_eq!(Vec::from_iter(labels), ["deleteall /app", "delete /x"]);
    choose(&mut lab, &Target::Vault, &["restore", "restore-before-b1"]);
    while lab.advance(1_000_000) {}
    assert!(lab.znode(S1, "/app/q").is_some() && lab.znode(S1, "/x").is_none());
}
