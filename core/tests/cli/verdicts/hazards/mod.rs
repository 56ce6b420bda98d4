//! Every verb, and the page's import, gives the same verdict on files that hold the wrong data.

mod missing_log;
mod random;

use std::fs;
use std::path::{Path, PathBuf};

use zablab_core::lab::{Action, Lab, Profile};
use zablab_core::view::import::ImportVerdictView;

use super::restores::with_old_log;
use super::{Past, put, run, zxid};
use crate::datadirs::{recorded, scratch, unpack, unpacked};

const MUST_NOT: &str = "must not start";
const NOTE: &str = "version-2/zablab-restore";

fn files(dir: &Path) -> Vec<(String, Vec<u8>)> {
    let entries = fs::read_dir(dir).expect("a folder of the test").flatten();
    let read = |it: fs::DirEntry| {
        let name = it.file_name().to_string_lossy().into_owned();
        (name, fs::read(it.path()).expect("it is listed"))
    };
    entries.map(read).collect()
}

pub fn copy(from: &Path, to: &Path) {
    for (name, bytes) in files(from) {
        put(&to.join(name), bytes);
    }
}

/// The page after a data directory was dropped on it.
fn dropped(dir: &Path) -> Lab {
    let mut lab = Lab::new("ensemble servers=3").expect("it is a script");
    let id = lab.begin_import(0);
    for (name, bytes) in files(&dir.join("version-2")) {
        lab.import_file(id, &format!("zk/version-2/{name}"), bytes.len() as u64);
        lab.import_bytes(id, 0, &bytes);
    }
    lab.end_import(id);
    while lab.work(500) {}
    lab
}

/// The page's verdict on a data directory.
fn imported(dir: &Path, release: Profile) -> ImportVerdictView {
    let mut lab = dropped(dir);
    lab.dispatch(Action::Judge(release));
    while lab.work(500) {}
    let verdict = lab.imported().and_then(|it| it.disks[0].verdict.clone());
    verdict.expect("it is judged")
}

#[track_caller]
fn no_start(home: &Path, dir: &str, why: &str, advice: &str) {
    let why = format!("{MUST_NOT}: {why}");
    run(home, &format!("recover {dir}")).is(0, &["starts at", &why]);
    run(home, &format!("recover {dir} --check")).is(1, &[&why, advice]);
    run(home, &format!("boot {dir} {dir} {dir}")).is(1, &[&why, advice]);
    let page = imported(&home.join(dir), Profile::V3_8_0);
    assert!(
        page.starts && page.must_not_start && page.text.en == why,
        "{page:?}"
    );
    assert!(page.next.is_some_and(|it| it.en.contains(advice)));
}

#[track_caller]
fn all_accept(home: &Path, dir: &str) {
    run(home, &format!("recover {dir} --check")).is(0, &[]);
    run(home, &format!("boot {dir} {dir} {dir}")).is(0, &[]);
    run(home, &format!("backup full --from {dir} --to good")).is(0, &[]);
    assert!(!imported(&home.join(dir), Profile::V3_8_0).must_not_start);
}

#[test]
fn a_copy_without_the_log_before_its_snapshot_is_refused_until_it_has_that_log() {
    let home = scratch("gap");
    unpack("gap", &home);
    let gap = home.join("gap");
    copy(&gap.join("copy/version-2"), &home.join("zk/version-2"));
    let why = "the writes between 0x200000076 and 0x20000007a are missing";
    let advice = "copy the log that comes just before log.20000007a";
    no_start(&home, "zk", why, advice);
    let checked = run(&home, "recover zk --check --json").json();
    assert!(checked["started"] == true && checked["mustNotStart"][0] == why);
    let booted = run(&home, "boot zk zk zk --json").json();
    assert_eq!(booted["servers"]["2"]["mustNotStart"][0], why);
    run(&home, "recover zk --check --as zablab").is(1, &["does not start", advice]);
    for order in ["snapshot-first", "log-first"] {
        run(
            &home,
            &format!("backup full --from zk --to vault --order {order}"),
        )
        .is(
            1,
            &[advice, "Do not start a server", "running since before"],
        );
    }
    copy(&gap.join("forgotten"), &home.join("zk/version-2"));
    all_accept(&home, "zk");
}

#[test]
fn a_digest_shows_that_the_end_of_an_epoch_is_missing() {
    let home = scratch("digest");
    let mut past = Past::default()
        .create(zxid(1, 1), "/a", "")
        .create(zxid(1, 2), "/b", "")
        .create(zxid(2, 1), "/c", "");
    for at in 0..3 {
        past.0[at].digest = Some(past.state(at + 1).tree.digest());
    }
    past.0.remove(1);
    past.write(&home.join("zk"), 1);
    let why = "the tree does not have the digest that was logged with 0x200000001";
    no_start(&home, "zk", why, "copy log.200000001, the logs before it");
}

#[test]
#[ignore = "slow"]
fn no_directory_that_a_real_server_left_has_a_hazard() {
    for name in recorded() {
        // Only these rules read the files of every release and setting.
        run(unpacked(), &format!("recover {name} --as zablab"))
            .is(0, &["starts at"])
            .lacks(MUST_NOT);
    }
}

#[test]
fn an_old_log_beside_a_copy_of_a_restore_is_refused_only_with_the_note() {
    let home = with_old_log("zk/data", "far");
    run(
        &home,
        "backup restore --vault vault --to new/one --until 0x3",
    )
    .is(0, &[]);
    all_accept(&home, "new/one");
    let data = home.join("zk/data/version-2");
    copy(&home.join("new/one/version-2"), &data);
    let why = "log.1 has old writes that undo the restore to 0x3";
    let advice = "move log.1 and all other old logs away";
    for verb in [
        "recover --check",
        "backup incremental --to vault --from",
        "backup full --to vault --from",
    ] {
        run(&home, &format!("{verb} zk/data:far")).is(1, &[why, advice]);
    }
    copy(&home.join("far/version-2"), &data);
    no_start(&home, "zk/data", why, advice);
    let note = home.join("zk/data").join(NOTE);
    put(&note, "zxid=");
    run(&home, "recover --check zk/data").is(0, &["zablab-restore cannot be read"]);
    fs::remove_file(note).expect("it was written");
    all_accept(&home, "zk/data");
}

#[test]
fn a_log_that_begins_after_the_restore_is_told_by_its_epoch_and_its_time() {
    let (long_ago, later) = (0, i64::MAX / 2);
    for (next, time_ms, code) in [
        (zxid(1, 2), long_ago, 1),
        (zxid(1, 2), later, 0),
        (zxid(2, 1), later, 1),
        (zxid(1_002, 1), long_ago, 0),
    ] {
        let home = scratch("noted");
        let past = Past::default().create(zxid(1, 1), "/a", "");
        past.write(&home.join("old"), 0);
        run(&home, "backup full --from old --to vault").is(0, &[]);
        run(&home, "backup restore --vault vault --to zk").is(0, &[]);
        let mut past = past.delete(next, "/a");
        past.0[1].header.time_ms = time_ms;
        // The snapshot that a server takes at its start does not change the verdict.
        for snapshot_after in [1, 2] {
            let files = past.write(&home.join("zk"), snapshot_after);
            put(&files.join("acceptedEpoch"), "1002");
            put(&files.join("currentEpoch"), "1002");
            run(&home, "recover zk --check").is(code, &[]);
            run(&home, "backup full --from zk --to new").is(code, &[]);
        }
    }
}

/// Restores `/a` into `zk`, and returns a history in which the write `next` has changed it since.
fn restored_before(home: &Path, next: i64, time_ms: i64, deletes: bool) -> Past {
    let past = Past::default().create(zxid(1, 1), "/a", "");
    past.write(&home.join("old"), 0);
    run(home, "backup full --from old --to vault").is(0, &[]);
    run(home, "backup restore --vault vault --to zk").is(0, &[]);
    let mut past = match deletes {
        true => past.delete(next, "/a"),
        false => past.set(next, "/a", "new"),
    };
    past.0[1].header.time_ms = time_ms;
    past
}

#[test]
fn an_old_snapshot_beside_a_restore_is_refused_until_it_is_moved_away() {
    for (next, deletes) in [(zxid(1, 2), true), (zxid(1, 2), false), (zxid(2, 1), false)] {
        let home = scratch("old-snapshot");
        let past = restored_before(&home, next, 0, deletes);
        let files = past.write(&home.join("zk"), 1);
        past.write(&home.join("zk"), 2);
        let advice = "all old snapshots, but keep the restored snapshot.100000001";
        run(&home, "recover zk --check").is(1, &[advice]);
        fs::remove_file(files.join(format!("log.{next:x}"))).expect("it was written");
        let why = format!("snapshot.{next:x} has old writes that undo the restore to 0x100000001");
        let advice = format!("move snapshot.{next:x} and all other old snapshots away");
        no_start(&home, "zk", &why, &advice);
        run(&home, "backup full --from zk --to new").is(1, &[&why, &advice]);
        fs::remove_file(files.join(format!("snapshot.{next:x}"))).expect("it was written");
        all_accept(&home, "zk");
    }
}

#[test]
fn the_snapshot_of_a_restored_server_passes_without_its_log() {
    for (next, time_ms) in [(zxid(1, 2), i64::MAX / 2), (zxid(1_002, 1), 0)] {
        let home = scratch("new-snapshot");
        let files = restored_before(&home, next, time_ms, false).write(&home.join("zk"), 2);
        put(&files.join("acceptedEpoch"), "1002");
        put(&files.join("currentEpoch"), "1002");
        all_accept(&home, "zk");
    }
}

#[test]
fn no_advice_beside_a_restore_leads_back_to_the_abandoned_data() {
    let home = scratch("set-aside");
    let past = restored_before(&home, zxid(1, 2), 0, true);
    copy(
        &past.write(&home.join("old"), 0),
        &home.join("zk/version-2.old"),
    );
    let (found, back) = (
        "version-2.old, where the server does not look",
        "to start from it",
    );
    for verb in ["recover", "inspect", "backup full --to new --from"] {
        run(&home, &format!("{verb} zk"))
            .is(0, &[found])
            .lacks(back);
    }
    let boot = "boot old old zk --order 1,2,3";
    let wipe = "everything but acceptedEpoch";
    run(&home, boot).is(1, &["it was restored"]).lacks(wipe);
    fs::remove_file(home.join("zk").join(NOTE)).expect("the restore wrote it");
    run(&home, boot).is(1, &[back, wipe]);
}

#[test]
fn the_mismatches_after_a_loss_share_one_line() {
    let home = scratch("flood");
    let mut past = Past::default();
    for n in 1..=30 {
        past = past.create(zxid(1, n), &format!("/n{n}"), "");
        past.0[n as usize - 1].digest = Some(past.state(n as usize).tree.digest());
    }
    past.0.remove(1);
    past.write(&home.join("zk"), 0);
    let range = "after 28 writes, from 0x100000003 to 0x10000001e";
    let checked = run(&home, "recover zk --check");
    assert_eq!(
        checked
            .is(1, &[range])
            .told
            .matches("has other data")
            .count(),
        1
    );
    assert_eq!(
        run(&home, "recover zk --json").json()["digestMismatches"],
        28
    );
    let page = imported(&home.join("zk"), Profile::V3_8_0);
    let lines = page
        .report
        .iter()
        .filter(|it| it.text.en.contains("has other data"));
    assert_eq!((lines.count(), page.mismatches), (1, 28));
}

#[test]
fn no_advice_on_epoch_files_lowers_the_promise() {
    for (accepted, current, advice, raised) in [
        (
            "3",
            "1",
            "move currentEpoch away and start again. Keep acceptedEpoch",
            false,
        ),
        (
            "3",
            "x",
            "move currentEpoch away, keep acceptedEpoch",
            false,
        ),
        ("3", "4", "write 4 into acceptedEpoch", true),
        ("x", "4", "write the highest number in any member's", true),
    ] {
        let home = scratch("promise");
        let files = Past::default().create(zxid(2, 1), "/a", "").write(&home, 0);
        put(&files.join("acceptedEpoch"), accepted);
        put(&files.join("currentEpoch"), current);
        run(&home, "recover . --check").is(1, &[advice]);
        run(&home, "boot . . .").is(1, &[advice]);
        match raised {
            true => put(&files.join("acceptedEpoch"), "4"),
            false => fs::remove_file(files.join("currentEpoch")).expect("it was written"),
        }
        run(&home, "boot . . .").is(0, &[if raised { "epochs 5/5" } else { "epochs 4/4" }]);
    }
}

/// Three members with the same zxids, of which `odd` comes from another ensemble.
fn mirrored(odd: u8) -> PathBuf {
    let home = scratch("mirror");
    for server in 1..=3 {
        let colour = if server == odd { "blue" } else { "red" };
        let past = Past::default().create(zxid(1, 1), "/colour", colour);
        past.write(&home.join(format!("s{server}")), 0);
    }
    home
}

#[test]
fn unequal_trees_are_named_with_advice_that_makes_them_equal() {
    for (odd, others, order) in [(2, "1, 3", "1,3,2"), (3, "1, 2", "1,2,3")] {
        let home = mirrored(odd);
        let says = format!("server {odd} differs from that of servers {others} in /colour\n");
        run(&home, "boot s1 s2 s3").is(1, &[&says, "everything but acceptedEpoch"]);
        let files = home.join(format!("s{odd}/version-2"));
        fs::remove_dir_all(&files).expect("it was written");
        put(&files.join("acceptedEpoch"), "1");
        run(&home, &format!("boot s1 s2 s3 --order {order}")).is(0, &[]);
    }
}

#[test]
fn a_member_with_a_higher_promise_rejoins_without_breaking_it() {
    let (home, boot) = (mirrored(3), "boot s1 s2 s3 --order 1,2,3");
    put(&home.join("s3/version-2/acceptedEpoch"), "7");
    run(&home, boot).is(1, &["raise every lower acceptedEpoch to 7"]);
    fs::remove_dir_all(home.join("s3")).expect("it was written");
    for server in ["s1", "s2", "s3"] {
        put(&home.join(server).join("version-2/acceptedEpoch"), "7");
    }
    run(&home, boot).is(0, &["epochs 8/8"]);
}

#[test]
fn the_page_and_the_command_line_begin_with_the_same_release() {
    let home = scratch("usual-release");
    let files = Past::default().create(1, "/a", "1").write(&home, 0);
    // The releases disagree about an empty last log.
    put(&files.join("log.2"), "");
    run(&home, "recover . --check --as 3.9.4").is(0, &[]);
    run(&home, "recover . --check").is(1, &["does not start"]);
    let shown = dropped(&home).imported().expect("the disk is shown");
    let starts = shown.disks[0].verdict.as_ref().map(|it| it.starts);
    assert_eq!(starts, Some(false));
    let usual = format!("[default: {}]", shown.profile.name());
    run(&home, "recover --help").is(0, &[&usual]);
}
