//! The advice for a server whose data lies beside the place that it reads, or that is set up for
//! another release.

use std::fs;
use std::path::PathBuf;

use super::configs::check;
use super::{Past, member, put, run, zxid};
use crate::datadirs::scratch;

const BACKUP: &str = "backup full --config zoo.cfg --to vault";

/// A standalone server with one znode in `data`, and these further lines in its `zoo.cfg`.
fn server(lines: &str) -> PathBuf {
    let home = scratch("advice");
    member(&home.join("data"), "1");
    put(&home.join("zoo.cfg"), format!("dataDir=data\n{lines}\n"));
    home
}

const MEMBERS: &str = "initLimit=10\nsyncLimit=5\n\
    server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888";
const WITH_LEADER: &str = "only while the others have a leader without it";

#[test]
fn a_member_without_myid_and_data_is_told_to_check_its_mount_first() {
    let mount = "what to do: first check that the volume of data is mounted";
    let home = server(MEMBERS);
    check(&home).is(0, &[]).lacks("mounted");
    fs::remove_file(home.join("data/myid")).expect("it was written");
    check(&home)
        .is(1, &["what to do: make myid"])
        .lacks("mounted");

    fs::remove_dir_all(home.join("data/version-2")).expect("it was written");
    check(&home).is(1, &["no myid", mount, "Only if it is mounted: make myid"]);
    // A new ensemble looks the same, so it must still pass.
    put(&home.join("data/myid"), "1");
    let says = ["there is no data in data", mount, WITH_LEADER];
    check(&home).is(0, &says);
    run(&home, "recover --check data").is(0, &says);
    let verdict = run(&home, "recover --check --config zoo.cfg --json").json();
    assert!(verdict["warnings"].to_string().contains("mounted volume"));
    assert!(verdict["next"].to_string().contains(WITH_LEADER));
    member(&home.join("two"), "2");
    member(&home.join("three"), "3");
    run(&home, "boot data two three").is(0, &[says[0]]);

    fs::create_dir(home.join("data/version-2")).expect("it is new");
    check(&home).is(0, &says);
    put(&home.join("data/initialize"), "");
    check(&home).is(0, &[]).lacks("mounted");
}

#[test]
fn no_file_is_to_be_written_before_the_mount_of_an_empty_directory_is_checked() {
    let first = |dir| format!("what to do: first check that the volume of {dir} is mounted");
    let without_log = |lines: &str| {
        let home = server(&format!("dataLogDir=logs\n{lines}"));
        fs::remove_file(home.join("data/version-2/log.100000001")).expect("it was written");
        fs::create_dir(home.join("logs")).expect("it is new");
        home
    };
    let home = without_log(MEMBERS);
    check(&home).is(0, &[&first("logs"), WITH_LEADER]);
    put(&home.join("data/version-2/currentEpoch"), "2");
    check(&home).is(1, &[&first("logs"), "mounted: write 2 into acceptedEpoch"]);
    check(&without_log("datadir.autocreate=false"))
        .is(1, &[&first("logs"), "mounted: make the directory"])
        .lacks("member");

    let home = server("dataDir=empty\ndataLogDir=data");
    fs::remove_file(home.join("data/version-2/snapshot.0")).expect("it was written");
    fs::create_dir(home.join("empty")).expect("it is new");
    check(&home).is(1, &[&first("empty"), "snapshot.trust.empty=true"]);
}

#[test]
fn a_member_whose_newest_log_is_empty_waits_for_a_leader() {
    let home = server(MEMBERS);
    put(&home.join("data/version-2/log.100000002"), "");
    check(&home).is(1, &["what to do: move log.100000002 out", WITH_LEADER]);
}

#[test]
fn a_misread_path_is_explained_by_its_cause() {
    let comment = ["the comment is part of the path", "a line of its own"];
    for key in ["dataDir", "dataLogDir"] {
        for (value, code, says) in [
            ("data # snapshots", 1, &comment[..]),
            ("data#snapshots", 1, &comment),
            ("data\t// snapshots", 1, &comment),
            ("data # 快照", 2, &comment),
            ("data\u{3000}#스냅샷", 2, &comment),
            ("\"data\"", 1, &["remove the quotes"]),
            ("data\u{a0}", 2, &["an invisible space"]),
            ("${ZK_HOME}/data", 1, &["in full"]),
            (r"C:\zk\one", 1, &["backslash", "\"C:zkone\"", "write / or"]),
            (r"C:\\zk\temp", 1, &["backslash"]),
            (r"D:\数据", 2, &["backslash"]),
        ] {
            let home = server(&format!("{key}={value}"));
            fs::remove_file(home.join("data/version-2/log.100000001")).expect("it was written");
            check(&home)
                .is(code, says)
                .lacks("mount it")
                .lacks("Latin-1");
            run(&home, BACKUP).is(2, says);
        }
    }
    let home = server("dataDir=data # snapshots");
    fs::create_dir(home.join("data # snapshots")).expect("it is new");
    check(&home).is(1, &["must not start", "where there is no data"]);
    Past::default().write(&home.join("data # snapshots"), 0);
    check(&home).is(0, &comment);
    run(&home, BACKUP).is(0, &comment);
    check(&server("dynamicConfigFile=members # all")).is(1, &["what to do: move the comment"]);
}

#[test]
fn a_deliberate_escape_in_a_path_is_no_mistake() {
    let home = server(r"dataDir=C\:\\zk\ \u6570");
    member(&home.join(r"C:\zk 数"), "1");
    check(&home).is(0, &[]).lacks("backslash");
}

#[test]
fn a_comment_after_another_value_is_named_but_a_hash_in_a_name_is_not() {
    let home = server("snapshot.trust.empty=true # for the upgrade");
    check(&home).is(0, &["zoo.cfg:2: the comment is part of the value"]);
    let home = server("dataDir=zk#1\nssl.keyStore.password=a#b");
    member(&home.join("zk#1"), "1");
    check(&home).is(0, &[]).lacks("comment");
}

#[test]
fn files_at_the_wrong_level_are_named_after_the_server_has_written_its_own() {
    for folder in [
        "data",
        "data/version-2/version-2",
        "data/data/version-2",
        "data/../version-2",
        "logs",
    ] {
        let home = server("dataLogDir=logs");
        let log = |dir: &str| home.join(dir).join("version-2/log.100000001");
        put(&log("logs"), "");
        fs::rename(log("data"), log("logs")).expect("it was written");
        put(&home.join("data/log.txt"), "");
        check(&home).is(0, &[]).lacks("does not look");
        put(&home.join(folder).join("log.1"), "");
        put(&home.join(folder).join("snapshot.0"), "");
        let says = format!("in {folder}, where the server does not look: log.1, snapshot.0;");
        check(&home).is(0, &[&says]);
        run(&home, BACKUP).is(0, &[&says]);
        fs::remove_file(log("logs")).expect("it was moved here");
        check(&home).is(0, &[&says, "starts at 0x0"]);
    }
}

#[test]
fn a_log_without_a_snapshot_is_backed_up_if_it_is_trusted_and_complete() {
    for (first, is_complete) in [
        (1, true),
        (zxid(1, 1), true),
        (5, false),
        (zxid(2, 1), false),
    ] {
        let home = server("dataDir=old\nsnapshot.trust.empty=true");
        let write = |past: &Past| {
            let files = past.write(&home.join("old"), 0);
            fs::remove_file(files.join("snapshot.0")).expect("it was written");
        };
        let past = Past::default().create(first, "/order", "new");
        write(&past);
        let advice = [
            "what to do: ",
            "snapshot.trust.empty=true",
            "copy its directories",
        ];
        run(&home, "backup full --from old --to vault").is(1, &advice);
        if !is_complete {
            run(&home, BACKUP).is(1, &advice);
            continue;
        }
        run(&home, &format!("{BACKUP} --order log-first")).is(0, &[]);
        run(&home, BACKUP).is(0, &[]);
        assert!(!home.join("old/version-2/snapshot.0").exists());
        write(&past.set(first + 1, "/order", "paid"));
        run(&home, "backup incremental --config zoo.cfg --to vault").is(0, &[]);
        run(&home, "backup verify --vault vault").is(0, &[]);
        run(&home, "backup restore --vault vault --to new").is(0, &[]);
        let wanted = run(&home, "recover --config zoo.cfg --json").json();
        let restored = run(&home, "recover new --json").json();
        assert!(restored["tree"]["/order"].is_object(), "{restored}");
        assert_eq!(restored["tree"], wanted["tree"]);
    }
}

#[test]
fn a_purge_interval_with_a_unit_fails_only_for_a_named_release() {
    let with = |value| server(&format!("autopurge.purgeInterval={value}"));
    for home in ["30m", "1D", "500ms"].map(with) {
        let says = ["zoo.cfg:2: the unit in autopurge.purgeInterval needs ZooKeeper 3.10"];
        check(&home).is(0, &says);
        run(&home, "recover --check --config zoo.cfg --as 3.9.4").is(1, &says);
    }
    for home in ["30min", "1.5h", "30 m", "5Ms", "h"].map(with) {
        check(&home).is(1, &["must be a whole number"]);
    }
}

#[test]
fn a_release_without_a_profile_gets_a_tip_by_behaviour_and_not_by_spelling() {
    let home = server("");
    for verb in ["recover data", "run leader-dies"] {
        let done = run(&home, &format!("{verb} --as 3.8.6"));
        done.is(2, &["from 3.8.5 on", "as 3.9.4 does"])
            .lacks("similar");
    }
    put(&home.join("a.zab"), "ensemble profile=3.8.6");
    run(&home, "run a.zab")
        .is(2, &["try both"])
        .lacks("did you mean");
    run(&home, "recover data --as zablap").is(2, &["similar"]);
}
