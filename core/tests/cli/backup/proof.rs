//! The accidents in which a job must not pass, the ordinary events in which it must, and what the
//! other verbs then make of its verdicts.

use std::fs::{self, File};

use serde_json::json;
use zablab_core::model::Zxid;

use super::job::write_with_two_acls;
use super::job::{MONDAY_END, after_days, fails_in_one_line, fulls, set_up, write};
use super::job_room::{DAY_MS, JobRoom, RENAME_HOST, taken};
use super::manual::shell;
use super::nights::{MONDAY, ORDERS, START, damage, export, restore};
use super::stand_in::Answer;
use super::told_in;
use crate::datadirs::unpack;
use crate::program::program;

/// Leaves only snapshots and logs from after the writes so far. A failed write is logged too.
const PURGE: &str = "repeat 80 {\na delete /none\nuntil quiet\n}\nrun 1s\npurge 1\nrun 1s\n";
const BUSY_START: &str = "ensemble servers=3 snap-count=10\nuntil quiet\nclient a\nuntil quiet\n";

/// Gives the server the data of a script, and lets it report that.
fn serve(room: &JobRoom, script: &[&str]) {
    export(&room.dir, script);
    answer_from_files(room);
}

fn answer_from_files(room: &JobRoom) {
    let found = shell(&room.dir, "zablab recover data --json");
    let nodes = found.json()["tree"].as_object().expect("it is a map").len();
    room.server.answers(Answer::At(found.zxid(), nodes - 4));
}

/// A vault with one good backup of the script's data.
fn backed_up(script: &[&str], options: &str) -> JobRoom {
    let room = JobRoom::new("proof");
    serve(&room, script);
    room.init(options).is(0, &[]);
    room.run().is(0, &[]);
    room
}

/// The volumes have come back empty, and the server has passed its old zxid and purged its log.
fn wipe(room: &JobRoom, writes: &str) {
    serve(room, &[BUSY_START, "run 1s\n", PURGE, writes]);
}

fn accept(room: &JobRoom) {
    told_in(&room.dir, "accept vault").is(0, &["accepted that", "stays until"]);
}

#[test]
fn a_wiped_ensemble_fails_every_run_until_it_is_accepted() {
    let room = backed_up(MONDAY, "--keep-days 1");
    told_in(&room.dir, "accept vault").is(0, &["nothing to accept"]);
    for day in 0..4 {
        wipe(
            &room,
            &"a create /beat sequential\nuntil quiet\n".repeat(day + 1),
        );
        let says = ["does not continue full-1", "zablab backup accept"];
        fails_in_one_line(&room.run(), 1, &says);
        room.let_pass(DAY_MS);
    }
    // Neither a lost catalog nor a manual command ends the alarm.
    room.sh("rm vault/_catalog.json; zablab backup full --from data --to vault");
    room.run().is(1, &["does not continue full-1"]);
    told_in(&room.dir, "prune vault --keep 1").is(1, &["kept full-1", "Nobody has accepted"]);
    told_in(&room.dir, "verify --vault vault").is(1, &["Nobody has accepted"]);
    told_in(&room.dir, "list vault").is(0, &["(gap)", "Nobody has accepted"]);
    let refused = restore(&room.dir, "--json").is(1, &[]).json();
    let last = refused["candidates"].as_array().and_then(|it| it.last());
    let command = last
        .and_then(|it| it["command"].as_str())
        .expect("it names one");
    assert_eq!(shell(&room.dir, command).is(0, &[]).json()["nodes"], 8);
    accept(&room);
    for day in 5..9 {
        wipe(
            &room,
            &"a create /beat sequential\nuntil quiet\n".repeat(day),
        );
        room.run().is(0, &[]);
        room.let_pass(DAY_MS);
    }
    told_in(&room.dir, "prune vault --keep 1").is(0, &["kept full-1"]);
    restore(&room.dir, "full-1").is(0, &["8 nodes"]);
}

#[test]
fn across_a_purge_the_trees_show_a_break() {
    let keep = "a create /keep \"1\"\nuntil quiet\n";
    let other = |line: &str| format!("{line}\nuntil quiet\n");
    let (set, temp) = (
        other("a set /keep \"2\""),
        other("a create /t\na delete /t"),
    );
    let idle = other("a delete /none").repeat(2);
    for (before, after, says) in [
        // The application has created its znode again, under the same zxid.
        (
            &*idle,
            ["run 1s\n", keep, ""],
            "\"/keep\" has another ctime",
        ),
        // An older copy was restored by hand.
        (&temp, ["", keep, ""], "\"/\" has a lower cversion"),
        (
            &set.repeat(2),
            ["", keep, &(idle.clone() + &set)],
            "has no higher version",
        ),
        (&set, ["", keep, ""], "\"/keep\" has an older value"),
        (
            &other("a delete /keep"),
            ["", keep, ""],
            "\"/keep\" did not exist then",
        ),
        (
            &idle,
            [&idle, &idle, keep],
            "all persistent znodes are gone",
        ),
    ] {
        let room = backed_up(&[BUSY_START, keep, before], "");
        serve(&room, &[BUSY_START, &after.concat(), PURGE]);
        fails_in_one_line(&room.run(), 1, &[says]);
        accept(&room);
        room.run().is(0, &[]);
        restore(&room.dir, "").is(0, &[]);
    }
}

#[test]
fn a_backup_by_hand_does_not_hide_a_break() {
    let room = backed_up(MONDAY, "");
    wipe(&room, "");
    room.sh("zablab backup full --from data --to vault");
    fails_in_one_line(&room.run(), 1, &["inc-3 does not continue full-1"]);
}

#[test]
fn prune_compares_the_trees_of_backups_that_no_job_has_judged() {
    let room = JobRoom::new("proof");
    export(&room.dir, MONDAY);
    room.sh("zablab backup full --from data --to vault");
    // The clock of this history is earlier, so the manifests show nothing.
    for writes in [1, 2, 3] {
        let more = "a create /beat\nuntil quiet\n".repeat(writes);
        export(&room.dir, &[BUSY_START, "a create /beat\n", PURGE, &more]);
        room.sh("zablab backup full --from data --to vault");
    }
    let pruned = told_in(&room.dir, "prune vault --keep 1 --json")
        .is(0, &["went back"])
        .json();
    assert_eq!(pruned["removed"], json!(["full-2", "full-3"]));
    told_in(&room.dir, "list vault").is(0, &["went back after full-1"]);
}

#[test]
fn a_restore_explains_a_break_and_settles_the_earlier_one() {
    let room = backed_up(MONDAY, "--keep-days 1");
    wipe(&room, "");
    room.run().is(1, &[]);
    restore(&room.dir, "full-1 --until 1.3").is(0, &[]);
    room.sh("rm -r data/version-2; mv out/version-2 data");
    answer_from_files(&room);
    room.run().is(0, &["went back"]);
    restore(&room.dir, "").is(0, &["6 nodes"]);
    // The note stays in the directory, but explains only that restore.
    room.sh("cp data/version-2/zablab-restore .");
    serve(&room, &[START]);
    room.sh("cp zablab-restore data/version-2");
    room.run().is(1, &["does not continue"]);
}

#[test]
fn a_server_on_other_files_fails_the_job_until_it_is_back() {
    for (answer, says) in [
        (
            Answer::At(Zxid(0x1_0000_0003), 2),
            "after it had confirmed 0x100000005",
        ),
        (
            Answer::At(Zxid(0x1_0000_0003), 0),
            "after it had confirmed 0x100000005",
        ),
        (
            Answer::At(MONDAY_END, 1),
            "node count was 6, and that of the copy is 9",
        ),
        (Answer::Standalone(MONDAY_END, 4), "ran standalone"),
    ] {
        let room = backed_up(MONDAY, "");
        room.server.answers(answer);
        fails_in_one_line(&room.run(), 1, &[says]);
        fails_in_one_line(&room.run(), 1, &[says]);
        // Neither a job without an answer nor a backup by hand makes the vault forget it.
        room.server.answers(Answer::NotServing);
        room.run().is(1, &[]);
        room.sh("zablab backup full --from data --to vault");
        restore(&room.dir, "").is(1, &[says, "full-1 ends at"]);
        restore(&room.dir, "inc-2").is(0, &[says]);
        told_in(&room.dir, "list vault").is(0, &[says]);
        told_in(&room.dir, "verify --vault vault").is(1, &[says]);
        room.server.answers(Answer::At(MONDAY_END, 4));
        room.run().is(0, &[]);
        assert_eq!(restore(&room.dir, "").is(0, &[]).err, "");
    }
}

#[test]
fn only_a_member_may_not_be_standalone() {
    let room = set_up("");
    room.server.answers(Answer::Standalone(MONDAY_END, 4));
    room.run().is(0, &[]);
    room.server.answers(Answer::At(MONDAY_END, 4));
    room.run().is(0, &[]);
    room.server.answers(Answer::Standalone(MONDAY_END, 4));
    room.run().is(1, &["zablab backup accept"]);
    room.sh("printf 'initLimit=5\nsyncLimit=5\nserver.1=a:1:2\nserver.2=b:1:2' >> zoo.cfg");
    accept(&room);
    room.run().is(0, &[]);
    restore(&room.dir, "").is(0, &[]);
}

#[test]
fn the_count_of_a_busy_server_neither_fails_nor_clears_a_backup() {
    let room = backed_up(MONDAY, "");
    room.server.answers(Answer::Busy(MONDAY_END, 4));
    room.run().is(0, &[]);
    room.server.answers(Answer::At(MONDAY_END, 9));
    room.run().is(1, &["node count"]);
    room.sh("zablab backup incremental --from data --to vault");
    room.server.answers(Answer::Busy(MONDAY_END, 9));
    room.run().is(1, &["node count"]);
}

#[test]
fn a_lost_epoch_without_digests_fails_the_job() {
    let room = JobRoom::new("proof");
    unpack("jobs", &room.dir);
    let hour = |number: u8, zxid: i64, znodes: usize| {
        room.sh(&format!("rm -rf data; cp -r lost-epoch/hour-{number} data"));
        room.server.answers(Answer::At(Zxid(zxid), znodes));
        room.init("").is(0, &[]);
        room.run()
    };
    // The real server reported 9, 16 and 16.
    hour(1, 0x1_0000_0006, 4).is(0, &[]);
    hour(2, 0x3_0000_0002, 11).is(1, &["node count was 16"]);
    restore(&room.dir, "").is(1, &["full-1 ends at"]);
    restore(&room.dir, "--until 3.2").is(1, &["name it"]);
    restore(&room.dir, "--until 1.6").is(0, &[]);
    hour(3, 0x3_0000_0070, 11).is(1, &["leads to other data"]);
    room.run().is(0, &[]);
    restore(&room.dir, "").is(0, &["15 nodes"]);
    restore(&room.dir, "--until 3.2").is(1, &["name it"]);
}

#[test]
fn a_gap_gets_a_warning_and_is_as_short_as_the_server_allows() {
    let room = backed_up(&[BUSY_START, ORDERS], "");
    serve(&room, &[BUSY_START, ORDERS, PURGE]);
    let done = room.run();
    assert!(
        done.is(0, &[]).err.contains("no backup restores a point"),
        "{done:?}"
    );
    let oldest = shell(&room.dir, "ls data/version-2 | grep snapshot | head -n 1").out;
    assert!(
        room.dir.join("vault/full-3").join(oldest.trim()).is_file(),
        "{oldest}"
    );
    assert_eq!(room.run().is(0, &[]).err, "");
}

#[test]
fn without_the_restore_check_a_gap_is_named_and_the_chain_before_it_stays() {
    let room = backed_up(MONDAY, "--restore-check off --keep-days 1");
    wipe(&room, "");
    room.run()
        .is(0, &["whether the history goes on across a gap"]);
    for day in 1..5 {
        room.let_pass(DAY_MS);
        wipe(
            &room,
            &"a create /beat sequential\nuntil quiet\n".repeat(day),
        );
        room.run().is(0, &[]);
    }
    assert!(room.backups().contains("full-1") && !room.backups().contains("full-3"));
}

#[test]
fn a_server_that_goes_on_without_a_write_that_it_reported_has_a_break() {
    let room = backed_up(MONDAY, "");
    room.server.answers(Answer::At(Zxid(0x1_0000_0009), 8));
    room.run().is(1, &["does not have 0x100000009"]);
    room.server.answers(Answer::At(MONDAY_END, 4));
    room.run().is(1, &["it lacks the write 0x100000009"]);
    restore(&room.dir, "").is(1, &[]);
    accept(&room);
    room.run().is(0, &[]);
}

#[test]
fn a_break_is_found_again_if_it_could_not_be_stored() {
    let room = backed_up(MONDAY, "");
    wipe(&room, "");
    room.sh("echo > vault/_breaks.json");
    assert_eq!(
        taken(room.run().is(1, &["_breaks.json cannot be read"])).len(),
        1
    );
    room.sh("rm vault/_breaks.json");
    room.run().is(1, &["does not continue full-1"]);
}

#[test]
fn a_manifest_that_is_put_back_makes_its_chain_good_again() {
    let room = after_days("", 1);
    room.run().is(0, &[]);
    room.sh("mv vault/full-1/manifest.json .");
    room.run().is(1, &["full-1 ("]);
    room.sh("mv manifest.json vault/full-1");
    room.run().is(0, &[]);
    assert!(
        !told_in(&room.dir, "verify --vault vault")
            .is(0, &[])
            .out
            .contains("bad")
    );
}

#[test]
fn a_restore_on_another_host_may_be_a_drill() {
    let room = backed_up(MONDAY, "");
    restore(&room.dir, "--until 1.3").is(0, &[]);
    room.sh("rm -r data/version-2; mv out/version-2 data");
    room.sh(RENAME_HOST);
    answer_from_files(&room);
    room.run()
        .is(1, &["restored to 0x100000003 on another host"]);
    restore(&room.dir, "").is(1, &["full-1 ends at"]);
}

#[test]
fn an_announced_move_holds_for_the_next_container() {
    let room = backed_up(MONDAY, "");
    wipe(&room, "");
    room.sh(RENAME_HOST);
    room.run().is(2, &["--moved"]);
    room.init("--moved").is(0, &[]);
    room.sh(RENAME_HOST);
    room.run().is(1, &["does not continue full-1"]);
}

#[test]
fn an_unconfirmed_end_is_named_and_its_truncation_is_no_break() {
    let room = JobRoom::new("proof");
    export(
        &room.dir,
        &[START, ORDERS, "a create /never\nuntil quiet\n"],
    );
    room.server.answers(Answer::At(MONDAY_END, 4));
    room.init("").is(0, &[]);
    room.run().is(0, &[]);
    restore(&room.dir, "").is(0, &["9 nodes", "`--until 0x100000005` leaves them out"]);
    assert_eq!(
        restore(&room.dir, "--until 1.5").is(0, &["8 nodes"]).err,
        ""
    );
    serve(&room, MONDAY);
    room.run().is(0, &[]);
    restore(&room.dir, "").is(0, &["8 nodes"]);
}

#[test]
fn a_backup_without_the_servers_word_is_restored_with_a_warning() {
    let room = backed_up(MONDAY, "");
    room.server.answers(Answer::NotServing);
    room.run().is(1, &[]);
    let says = ["inc-2 may lack writes"];
    restore(&room.dir, "").is(0, &says);
    told_in(&room.dir, "list vault").is(0, &says);
    told_in(&room.dir, "verify --vault vault").is(0, &says);
    // Other data is no break until a server vouches for it, but nobody gets it unasked.
    wipe(&room, "");
    room.server.answers(Answer::NotServing);
    room.run().is(1, &[]);
    restore(&room.dir, "").is(1, &["does not continue the earlier backups"]);
    serve(&room, MONDAY);
    room.run().is(0, &[]);
}

#[test]
fn restore_knows_what_a_job_could_not_copy() {
    let room = backed_up(MONDAY, "");
    write(&room, 9);
    room.sh("rm data/version-2/snapshot.*");
    room.sh("printf X | dd of=data/version-2/log.100000001 bs=1 seek=300 conv=notrunc");
    assert!(taken(room.run().is(1, &["given up"])).is_empty());
    restore(&room.dir, "").is(1, &["lacks writes up to 0x10000000a", "out full-1"]);
    restore(&room.dir, "--until 1.5").is(0, &[]);
    restore(&room.dir, "full-1").is(0, &[]);
}

#[test]
fn a_chain_with_other_data_is_restored_only_by_name() {
    let room = set_up("");
    write_with_two_acls(&room);
    room.run().is(0, &[]);
    room.sh("mv snapshot.100000006 data/version-2");
    room.run().is(1, &[]);
    let says = ["a job has found full-1 to be bad"];
    restore(&room.dir, "--until 1.3").is(1, &says);
    restore(&room.dir, "full-1").is(0, &says);
    told_in(&room.dir, "verify --vault vault full-1").is(1, &says);
    told_in(&room.dir, "list vault").is(0, &says);
    told_in(&room.dir, "prune vault --keep 2").is(0, &says);
}

#[test]
fn the_jobs_take_turns_at_the_checksums_of_older_chains() {
    let room = after_days("", 4);
    room.run().is(0, &[]);
    assert_eq!(fulls(&room).len(), 5);
    room.sh("cp -r vault/inc-4 copy");
    damage(&room.dir, "inc-4/log.100000001");
    let alarms = |room: &JobRoom| [(); 4].map(|()| room.run().code).iter().sum::<i32>();
    assert_eq!(alarms(&room), 1);
    told_in(&room.dir, "list vault").is(0, &["found full-3 to be bad", "inc-4 is damaged"]);
    room.sh("cp copy/* vault/inc-4");
    assert_eq!(alarms(&room), 0);
    assert!(!told_in(&room.dir, "list vault").out.contains("bad"));
}

#[test]
fn writes_that_a_follower_has_logged_twice_are_backed_up() {
    let room = JobRoom::new("proof");
    unpack("jobs", &room.dir);
    room.sh("cp -r logged-twice/follower1 data");
    // The real server reported 383.
    room.server.answers(Answer::At(Zxid(0x1_0000_0ea1), 378));
    room.init("").is(0, &[]);
    // The first backup ends before the repeats, and the increment has them.
    room.sh("mv data/version-2/log.100000af6 .; zablab backup full --from data --to vault");
    room.sh("mv log.100000af6 data/version-2; zablab backup full --from data --to plain");
    assert_eq!(taken(room.run().is(0, &[])), ["inc-2"]);
    for point in ["0x100000ea1", "0x100000e00", "0x100000b00"] {
        restore(&room.dir, &format!("--until {point}")).is(0, &[]);
        let tree = |line: &str| shell(&room.dir, line).json()["tree"].take();
        let leaders = format!("zablab recover logged-twice/leader1 --until {point} --json");
        let [mut restored, mut leaders] = ["zablab recover out --json", &leaders].map(tree);
        for tree in [&mut restored, &mut leaders] {
            tree["/zookeeper/config"].take();
        }
        assert_eq!(restored, leaders, "{point}");
    }
}

#[test]
fn a_new_container_passes_if_its_files_continue_the_backups() {
    let room = set_up("");
    for script in [
        &[BUSY_START][..],
        &[BUSY_START, ORDERS],
        &[BUSY_START, ORDERS, PURGE],
    ] {
        serve(&room, script);
        room.sh(RENAME_HOST);
        room.run().is(0, &[]);
        room.sh("! grep old- vault/_job.json");
    }
}

#[test]
fn tls_is_suspected_only_of_a_port_that_has_never_answered() {
    let room = set_up("");
    room.server.answers(Answer::Nothing);
    room.run().is(1, &["maxClientCnxns", "--server-check off"]);
    room.server.answers(Answer::At(MONDAY_END, 4));
    room.run().is(0, &[]);
    room.server.answers(Answer::Nothing);
    assert!(!room.run().is(1, &["maxClientCnxns"]).err.contains("TLS"));
}

#[test]
fn init_refuses_an_observer_that_writes_no_log() {
    let room = set_up("");
    let lines = "initLimit=5\nsyncLimit=5\nsyncEnabled=false\nserver.2=b:1:2\nserver.3=c:1:2";
    room.sh(&format!("printf '{lines}\nserver.1=a:1:2' >> zoo.cfg"));
    room.init("").is(0, &[]);
    room.sh("echo :observer >> zoo.cfg");
    room.init("")
        .is(2, &["zoo.cfg:6", "an observer writes no log"]);
}

#[test]
fn the_crontab_line_keeps_the_link_to_the_program() {
    let room = set_up("");
    room.sh(&format!(
        "mkdir bin; ln -s {} bin/zablab",
        program().display()
    ));
    let line = format!("* {}/bin/zablab backup run", room.dir.display());
    for call in [
        "PATH=$PWD/bin:$PATH zablab",
        "bin/zablab",
        "$PWD/bin/zablab",
    ] {
        shell(
            &room.dir,
            &format!("{call} backup init vault --config zoo.cfg"),
        )
        .is(0, &[&line]);
    }
    shell(&room.dir, "zablab backup init 'a\nb' --config zoo.cfg").is(2, &["line break"]);
}

#[test]
fn the_records_of_a_vault_have_a_size_limit() {
    for file in ["full-1/manifest.json", "_catalog.json", "_breaks.json"] {
        let room = backed_up(MONDAY, "");
        let huge = File::create(room.dir.join("vault").join(file)).expect("ours");
        huge.set_len(3 << 30).expect("it is sparse");
        told_in(&room.dir, "verify --vault vault").is(1, &["limit of 64 MiB"]);
        assert_ne!(restore(&room.dir, "").code, 0);
        fs::remove_dir_all(&room.dir).expect("ours");
    }
}
