//! What `backup init` and `backup run` do in one case each. `weeks::scheduled` mixes the cases.

use std::{fs, thread};

use serde_json::json;
use zablab_core::model::Zxid;
use zablab_core::storage::{encode_txn, log_writer, snapshot};
use zablab_core::tree::{AclId, Database, NodeStat, Znode};

use super::job_room::{DAY_MS, HOUR_MS, JobRoom, taken};
use super::manual::shell;
use super::nights::{MONDAY, ORDERS, START, TUESDAY, copy, damage, export, restore};
use super::stand_in::Answer;
use super::{Told, create, told_in};
use crate::datadirs::unpack;
use crate::program::program;

pub(super) const MONDAY_END: Zxid = Zxid(0x1_0000_0005);

pub(super) fn set_up(options: &str) -> JobRoom {
    let room = JobRoom::new("job");
    export(&room.dir, MONDAY);
    room.server.answers(Answer::At(MONDAY_END, 4));
    room.init(options).is(0, &[]);
    room
}

/// Gives the server this many writes after its first, and a snapshot of them.
pub(super) fn write(room: &JobRoom, count: i64) {
    let writes = format!("repeat {count} {{\na create /n$i\nuntil quiet\n}}\nsnapshot 1\nrun 1s\n");
    export(&room.dir, &[START, &writes]);
    room.server
        .answers(Answer::At(Zxid(0x1_0000_0001 + count), count as usize));
}

/// A vault whose job has run on each of these days. The next day has begun.
pub(super) fn after_days(options: &str, days: i64) -> JobRoom {
    let room = JobRoom::new("job");
    for day in 1..=days {
        write(&room, day);
        if day == 1 {
            room.init(options).is(0, &[]);
        }
        room.run().is(0, &[]);
        room.let_pass(DAY_MS);
    }
    write(&room, days + 1);
    room
}

pub(super) fn fulls(room: &JobRoom) -> Vec<String> {
    let mut names = Vec::from_iter(
        room.backups()
            .into_iter()
            .filter(|it| it.starts_with("full")),
    );
    names.sort_by_key(String::len);
    names
}

#[track_caller]
pub(super) fn fails_in_one_line(done: &Told, code: i32, says: &[&str]) {
    assert_eq!(done.is(code, says).err.lines().count(), 1, "{done:?}");
}

#[test]
fn the_printed_line_runs_without_a_path_and_is_silent() {
    let room = set_up("");
    // The relative directory must be found from cron's working directory too.
    let config = format!("clientPort={}\ndataDir=data\n", room.server.port);
    fs::write(room.dir.join("zoo.cfg"), config).expect("ours");
    let printed = shell(
        &room.dir,
        "zablab backup init 'my 100% vault' --config zoo.cfg",
    );
    printed.is(
        0,
        &[
            "server 1 on",
            "1 day",
            "7 days",
            "the first run deletes nothing",
        ],
    );
    let line = printed
        .out
        .lines()
        .last()
        .and_then(|it| it.strip_prefix("30 * * * * "));
    let line = line.expect("it ends with the line");
    assert!(
        line.contains(&*program().to_string_lossy()) && line.contains(r"\%"),
        "{line}"
    );
    let done = shell(
        &room.dir,
        &format!("cd /; PATH=; {}", line.replace(r"\%", "%")),
    );
    assert_eq!((done.code, &*done.out, &*done.err), (0, "", ""));
    assert!(room.dir.join("my 100% vault/full-1").is_dir());
}

#[test]
fn a_vault_that_is_not_there_is_never_created() {
    let room = set_up("");
    room.sh("rm -r vault");
    fails_in_one_line(&room.run(), 2, &["Mount its volume"]);
    room.sh("mkdir vault");
    fails_in_one_line(&room.run(), 2, &["Mount its volume"]);
    room.sh("rmdir vault");
}

#[test]
fn a_vault_belongs_to_one_member() {
    let room = set_up("");
    room.run().is(0, &[]);
    room.sh("echo 2 > data/myid");
    fails_in_one_line(&room.run(), 2, &["for server 1 on", "this is server 2 on"]);
    room.init("--moved").is(2, &["a vault of its own"]);
    room.sh(r#"echo 1 > data/myid; sed -i.old 's/"host": "/"host": "old-/' vault/_job.json"#);
    // Another ensemble has used the same zxids and names at other times.
    export(&room.dir, &[START, "run 1s\n", ORDERS]);
    fails_in_one_line(&room.run(), 2, &["on old-", "--moved"]);
    export(&room.dir, MONDAY);
    room.init("").is(2, &["add --moved"]);
    room.init("--moved").is(0, &[]);
    assert_eq!(taken(room.run().is(0, &[])), ["inc-2"]);
}

#[test]
fn the_backups_follow_a_directory_that_moves() {
    let room = set_up("");
    room.run().is(0, &[]);
    room.sh("mv data disk2; sed -i.old 's,/data$,/disk2,' zoo.cfg");
    room.init("--keep-days 3").is(0, &[]);
    assert_eq!(taken(room.run().is(0, &[])), ["inc-2"]);
    assert_eq!(taken(room.run().is(0, &[])), ["inc-3"]);
    restore(&room.dir, "").is(0, &["from inc-3"]);
}

#[test]
fn init_adopts_a_vault_and_lists_what_the_first_run_deletes() {
    let room = JobRoom::new("job");
    for day in 1..=5 {
        write(&room, day);
        told_in(&room.dir, "full --from data --to vault").is(0, &[]);
        room.let_pass(DAY_MS);
    }
    copy(&room.dir, "full-1", "other", |it| {
        it["source"] = json!("/elsewhere")
    });
    room.init("--keep-days 3 --full-every 12H")
        .is(0, &["may delete full-1\n", "12 hours"]);
    let again = room.init("--restore-check on --json").json();
    assert_eq!(again["would_remove"], json!(["full-1", "full-2"]));
    assert_eq!(
        room.run().is(0, &[]).json()["removed"],
        again["would_remove"]
    );
    assert!(room.backups().contains("other"));
}

#[test]
fn without_the_servers_word_the_job_copies_and_deletes_nothing() {
    let room = after_days("--keep-days 1", 2);
    for (answer, says) in [
        (Answer::NotServing, "is not serving"),
        (Answer::ReadOnly(MONDAY_END), "is read-only"),
        (Answer::Nothing, "maxClientCnxns"),
        (Answer::Never, "does not answer within 5s"),
        (
            Answer::At(Zxid(0x1_0000_0009), 8),
            "does not have 0x100000009",
        ),
        // That server does not use this directory, whose snapshot is newer.
        (
            Answer::At(Zxid(0x1_0000_0002), 1),
            "does not have 0x100000002",
        ),
        // The leader of a later epoch has other epoch files.
        (
            Answer::At(Zxid(0x2_0000_0000), 4),
            "does not have 0x200000000",
        ),
    ] {
        room.server.answers(answer);
        let done = room.run();
        fails_in_one_line(&done, 1, &[says]);
        assert!(!taken(&done).is_empty() && room.backups().contains("full-1"));
    }
    restore(&room.dir, "").is(1, &["which its server reported", "name it"]);
    write(&room, 8);
    room.run().is(0, &[]);
    assert_eq!(fulls(&room), ["full-3", "full-5"]);
}

#[test]
fn a_new_leader_without_a_write_is_backed_up() {
    let room = set_up("");
    room.sh("printf 2 > data/version-2/currentEpoch; printf 2 > data/version-2/acceptedEpoch");
    room.server.answers(Answer::At(Zxid(0x2_0000_0000), 4));
    room.run().is(0, &[]);
    // A leader that has written no snapshot still needs its log.
    room.sh("rm data/version-2/log.*");
    fails_in_one_line(&room.run(), 1, &["has lost files"]);
}

#[test]
fn the_job_waits_for_a_log_that_lags() {
    let room = set_up("");
    room.sh("cp data/version-2/log.100000001 log");
    export(&room.dir, &[START]);
    thread::scope(|scope| {
        scope.spawn(|| {
            room.server.wait_until_asked();
            room.sh("mv log data/version-2/log.100000001");
        });
        told_in(&room.dir, "run vault --wait 1m").is(0, &["full-1", "up to 0x100000005"]);
    });
}

/// Without a digest, such a snapshot would not show that it has parts of later writes.
#[test]
fn a_snapshot_from_after_the_answer_does_not_stand_in_for_the_log() {
    let room = set_up("");
    write(&room, 8);
    room.sh("mv data/version-2/snapshot.100000009 .");
    export(&room.dir, MONDAY);
    thread::scope(|scope| {
        scope.spawn(|| {
            room.server.wait_until_asked();
            room.sh("mv snapshot.100000009 data/version-2");
        });
        told_in(&room.dir, "run vault --wait 2s").is(1, &["that the running server uses"]);
    });
}

#[test]
fn a_check_that_is_off_is_named() {
    let room = set_up("");
    room.sh("sed -i.old s/clientPort/secureClientPort/ zoo.cfg");
    fails_in_one_line(&room.run(), 1, &["--server-check off"]);
    room.init("").is(2, &["--server-check off"]);
    room.init("--server-check OFF").is(0, &[]);
    room.init("--restore-check off").is(0, &[]);
    let says = [
        "not checked: whether the backup has",
        "not checked: whether a restore",
    ];
    told_in(&room.dir, "run vault").is(0, &says);
    // The checksums are still compared.
    damage(&room.dir, "full-1/log.100000001");
    fails_in_one_line(&room.run(), 1, &["full-4 is good", "full-1 ("]);
    room.run().is(0, &[]);
}

#[test]
fn a_full_backup_is_due_by_the_policy_and_leaves_no_gap() {
    let room = set_up("--full-every 2h");
    assert_eq!(taken(&room.run()), ["full-1"]);
    room.let_pass(HOUR_MS);
    assert_eq!(taken(&room.run()), ["inc-2"]);
    room.let_pass(HOUR_MS - 10_000);
    export(&room.dir, TUESDAY);
    room.server.answers(Answer::At(Zxid(0x4_0000_0001), 4));
    assert_eq!(taken(room.run().is(0, &[])), ["inc-3", "full-4"]);
    restore(&room.dir, "--until 3.1").is(0, &["from inc-3"]);
}

#[test]
fn the_chain_of_the_first_day_stays_whatever_the_clock_does() {
    let room = after_days("--keep-days 3", 5);
    room.let_pass(365 * DAY_MS);
    room.run().is(0, &[]);
    assert_eq!(fulls(&room), ["full-5", "full-7", "full-9", "full-11"]);
    room.let_pass(-365 * DAY_MS);
    room.run().is(0, &[]);
    for count in [7, 8] {
        room.let_pass(DAY_MS);
        write(&room, count);
        assert_eq!(taken(room.run().is(0, &[])).len(), 2);
    }
    assert_eq!(fulls(&room), ["full-9", "full-11", "full-14", "full-16"]);
}

#[test]
fn a_bad_chain_raises_one_alarm_and_does_not_count() {
    let room = after_days("--keep-days 1", 3);
    assert_eq!(fulls(&room), ["full-3", "full-5"]);
    damage(&room.dir, "full-5/snapshot.100000004");
    fails_in_one_line(&room.run(), 1, &["is good", "full-5 (", "only once"]);
    assert_eq!(taken(room.run().is(0, &[])).len(), 1);
    assert_eq!(fulls(&room)[..2], ["full-3", "full-5"]);
    room.let_pass(DAY_MS);
    write(&room, 5);
    room.run().is(0, &[]);
    assert!(!room.backups().contains("full-5"));
}

#[test]
fn on_a_full_volume_only_expired_chains_make_room() {
    let room = after_days("--keep-days 9", 4);
    let Some(done) = room.run_on_full_volume() else {
        return eprintln!("skipped, because this system gives no user a small file system");
    };
    fails_in_one_line(&done, 1, &["no space is left", "--keep-days"]);
    assert_eq!(fulls(&room).len(), 4);
    room.sh("! ls vault | grep -e taking -e beginning");
    room.init("--keep-days 1").is(0, &[]);
    damage(&room.dir, "full-5/snapshot.100000004");
    room.run_on_full_volume().expect("it worked before");
    // `full-3` is the second good chain until there is a new one.
    assert_eq!(fulls(&room)[..3], ["full-3", "full-5", "full-7"]);
    room.run();
    room.run().is(0, &[]);
}

/// Real files from before and after a SNAP at an election, whose snapshot a purge has removed.
fn around_a_purged_snap(case: &str) -> JobRoom {
    let room = JobRoom::new("snap");
    unpack("snap", &room.dir);
    room.sh(&format!("mv {case}/* .; cp -r before data"));
    room
}

#[test]
fn an_increment_does_not_trust_a_change_of_epoch() {
    for (case, nodes) in [
        ("snap-purged", "306 nodes"),
        ("snap-purged-digests", "311 nodes"),
    ] {
        let room = around_a_purged_snap(case);
        told_in(&room.dir, "full --from data --to vault").is(0, &[]);
        room.sh("rm -r data; mv after data");
        told_in(&room.dir, "incremental --from data --to vault").is(1, &["Take a full backup"]);
        told_in(&room.dir, "full --from data --to vault").is(0, &[]);
        restore(&room.dir, "").is(0, &[nodes]);
    }
}

/// With an older snapshot beside them, only a replay shows the SNAP.
#[test]
fn an_increment_that_is_not_exact_gives_way_to_a_full_backup() {
    for (case, end, says, (before, znodes)) in [
        (
            "snap-purged",
            0x2_0000_01a4,
            "an earlier log is missing",
            (37, 302),
        ),
        (
            "snap-purged-digests",
            0x2_0000_01bd,
            "does not have the digest",
            (35, 307),
        ),
    ] {
        let room = around_a_purged_snap(case);
        room.init("").is(0, &[]);
        room.server.answers(Answer::At(Zxid(0x1_0000_002a), before));
        room.run().is(0, &[]);
        room.sh("rm -r data; mv after data; cp before/version-2/snapshot.* data/version-2");
        room.sh("cp -r vault plain; zablab backup incremental --from data --to plain");
        let verified = told_in(&room.dir, "verify --vault plain");
        assert!(
            !verified.out.contains("loads the same data"),
            "{verified:?}"
        );
        room.server.answers(Answer::At(Zxid(end), znodes));
        assert_eq!(taken(room.run().is(0, &[says])), ["full-3"]);
        assert_eq!(room.backups().len(), 2);
        restore(&room.dir, "").is(0, &[&format!("{} nodes", znodes + 4)]);
    }
}

/// Logs one more write, and leaves beside `data` a snapshot in which its znode has another ACL. No
/// digest covers an ACL, so only a comparison with that snapshot shows the difference.
pub(super) fn write_with_two_acls(room: &JobRoom) {
    let with_acl = |rights: &str| {
        let last = format!("a create /x acl=world:anyone:{rights}\nuntil quiet\n");
        export(&room.dir, &[START, ORDERS, &last, "snapshot 1\nrun 1s\n"]);
    };
    with_acl("r");
    room.sh("mv data/version-2/snapshot.100000006 .");
    with_acl("rw");
    room.sh("rm data/version-2/snapshot.100000006");
    room.server.answers(Answer::At(Zxid(0x1_0000_0006), 5));
}

#[test]
fn an_increment_that_disagrees_with_the_server_gives_way_to_a_full_backup() {
    let room = set_up("");
    room.run().is(0, &[]);
    write_with_two_acls(&room);
    room.sh("mv snapshot.100000006 data/version-2");
    let done = room.run();
    // No election lies in between, so the earlier chain may be at fault too.
    done.is(
        1,
        &["full-3 is good", "snapshot.100000006 leads to other data"],
    );
    assert_eq!(taken(&done), ["full-3"]);
    restore(&room.dir, "").is(0, &[]);
    let found = shell(&room.dir, "zablab recover out --json").json();
    assert_eq!(found["tree"]["/x"]["acl"][0]["perms"], 1);
}

#[test]
fn a_snapshot_so_large_that_it_is_streamed_is_compared_too() {
    let room = set_up("");
    room.run().is(0, &[]);
    write_with_two_acls(&room);
    let mut other = Database::new();
    other.last_zxid = Zxid(0x1_0000_0006);
    for path in ["/a", "/b", "/c"] {
        let data = Some(vec![1; 500_000].into());
        let node = Znode::new(data, AclId::OPEN, NodeStat::default());
        other.tree.insert_raw(path, node);
    }
    let file = room.dir.join("data/version-2/snapshot.100000006");
    fs::write(file, snapshot::whole(&other)).expect("written");
    room.run()
        .is(1, &["snapshot.100000006 leads to other data"]);
}

#[test]
fn a_chain_that_reaches_the_snapshot_with_other_data_raises_the_alarm() {
    let room = set_up("");
    write_with_two_acls(&room);
    room.sh("zablab backup full --from data --to vault");
    room.sh("mv snapshot.100000006 data/version-2");
    fails_in_one_line(
        &room.run(),
        1,
        &["full-1 (The server's snapshot.100000006 leads"],
    );
    room.run().is(0, &[]);
}

#[test]
fn a_snap_during_the_copy_is_noticed() {
    let room = around_a_purged_snap("snap-purged");
    room.init("--restore-check off").is(0, &[]);
    room.server.answers(Answer::At(Zxid(0x1_0000_002a), 37));
    // The new write needs no missed znode, so only the name of the SNAP's snapshot shows the gap.
    room.sh("cp data/version-2/snapshot.100000000 snapshot.100000099");
    // The record is appended, so the zeros at the end of the log must go.
    room.sh("head -c 3918 before/version-2/log.100000001 > data/version-2/log.100000001");
    let record = log_writer::frame(&encode_txn(&create(0x2_0000_0000)));
    fs::write(room.dir.join("record"), record).expect("a file of the test");
    thread::scope(|scope| {
        scope.spawn(|| {
            room.sh("until test -d vault/full-1.taking; do sleep 0.01; done");
            room.sh("cp snapshot.* data/version-2; cat record >> data/version-2/log.100000001");
            room.server.answers(Answer::At(Zxid(0x2_0000_0001), 38));
        });
        let done = told_in(&room.dir, "run vault --rate 1K --wait 1ms --json");
        assert_eq!(taken(done.is(0, &[])), ["full-2"]);
    });
}

#[test]
fn damage_that_a_failed_job_finds_raises_its_alarm_later() {
    let room = after_days("", 2);
    room.run().is(0, &[]);
    damage(&room.dir, "full-5/snapshot.100000004");
    room.server.answers(Answer::NotServing);
    fails_in_one_line(&room.run(), 1, &["not serving"]);
    write(&room, 3);
    fails_in_one_line(&room.run(), 1, &["full-5 ("]);
    room.sh("rm -r vault/full-1");
    fails_in_one_line(&room.run(), 1, &["inc-2 (", "full-1"]);
    room.run().is(0, &[]);
}

#[test]
fn damaged_records_of_the_vault_stop_the_pruning_and_not_the_backup() {
    let room = after_days("--keep-days 1", 3);
    room.sh("echo > vault/_catalog.json; mv vault/_pruned.json pruned");
    room.init("").is(0, &["Run init again", "deletes nothing"]);
    assert_eq!(
        room.run().is(0, &["_catalog.json"]).json()["removed"],
        json!([])
    );
    room.sh("echo > vault/_pruned.json");
    assert_eq!(
        taken(room.run().is(1, &["_pruned.json cannot be read"])).len(),
        1
    );
    room.sh("mv pruned vault/_pruned.json");
    assert_ne!(room.run().is(0, &[]).json()["removed"], json!([]));
}
