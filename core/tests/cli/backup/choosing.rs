//! Which backup and which epoch a restore takes from a vault, and what `list` promises.

use std::fs;
use std::process::Command;

use serde_json::json;

use super::nights::{
    ELECTIONS, EMPTY, MONDAY, ORDERS, START, TUESDAY, back_up, copy, damage, restore, vault_of,
};
use super::{tamper, told_by, told_in};
use crate::program::program;
use crate::verdicts::run;

/// A time between 0x100000003 and 0x100000004.
const MONDAY_NOON: &str = "--before 2026-01-01T00:00:02Z";

#[test]
fn a_point_comes_from_the_newest_chain_that_has_it() {
    let room = vault_of(&[("full", MONDAY), ("full", MONDAY), ("full", TUESDAY)]);
    for point in ["--until 1.3", MONDAY_NOON] {
        let done = restore(&room, point);
        done.is(
            0,
            &[
                "is at 0x100000003, from full-2",
                "last write was at 2026-01-01T00:00:01.",
            ],
        );
        assert_eq!(done.err, "");
        restore(&room, &format!("full-3 {point}")).is(1, &["earliest point is 0x400000001"]);
    }
    restore(&room, "--until 2.1").is(1, &["ends at 0x100000005", "full-3 begins at 0x400000001"]);
    restore(&room, "--before 2026-01-01T00:00:12Z").is(1, &["ends at 0x100000005", "name full-2"]);
    restore(&room, "--before 2026-01-01T00:00:05Z")
        .is(0, &["full-2 ends before", "next point is 0x400000001"]);
    restore(&room, "--before 2025-01-01T00:00Z").is(1, &["earliest point is 0x0"]);
}

#[test]
fn a_write_with_a_wrong_time_does_not_hide_the_later_ones_silently() {
    let jump = "clock 3 +30m\na create /early\nuntil quiet\nclock 3 -30m\n";
    let room = vault_of(&[("full", &[START, jump, ORDERS])]);
    restore(&room, "--before 2026-01-01T00:01Z").is(0, &["clock went back, so 0x100000006"]);
}

#[test]
fn a_damaged_chain_is_passed_over_unless_only_it_has_the_point() {
    let later: &[&str] = &[START, ORDERS, ELECTIONS];
    let room = vault_of(&[("full", MONDAY), ("full", MONDAY), ("incremental", later)]);
    for (file, used) in [
        ("inc-3/currentEpoch", "from full-2"),
        ("full-2/snapshot.0", "from full-1"),
    ] {
        damage(&room, file);
        for point in ["--until 1.3", MONDAY_NOON] {
            restore(&room, point).is(0, &["is at 0x100000003", used, "was passed over"]);
        }
        restore(&room, "--before 2026-01-01T00:00:05Z").is(0, &["is at 0x100000005", used]);
        for point in ["", "--until 2.1", "--before 2026-01-01T00:00:12Z"] {
            restore(&room, point).is(1, &["has changed since it was copied"]);
        }
    }
}

#[test]
fn the_epoch_is_above_that_of_every_backup() {
    let room = vault_of(&[("full", MONDAY), ("full", TUESDAY)]);
    let says = [
        "epoch 1004 for every member",
        "highest is 4",
        "--epoch",
        "aside before any starts",
    ];
    restore(&room, "full-1").is(0, &says);
    for file in ["acceptedEpoch", "currentEpoch"] {
        let epoch = fs::read_to_string(room.join("out/version-2").join(file));
        assert_eq!(epoch.expect(file), "1004");
    }
    restore(&room, "full-1 --epoch 3").is(0, &["warning: epoch 3 is not above 4"]);
    assert_eq!(restore(&room, "full-1 --epoch 5").err, "");
    restore(&room, "full-2 --epoch 3").is(1, &["at least e4"]);
    // An epoch in which nothing was written is only in the epoch files.
    fs::write(room.join("data/version-2/acceptedEpoch"), "9").expect("ours");
    told_in(&room, "incremental --from data --to vault").is(0, &[]);
    restore(&room, "full-1").is(0, &["epoch 1009"]);
    fs::write(room.join("vault/inc-3/manifest.json"), "{").expect("ours");
    restore(&room, "full-1").is(0, &["epoch 1009", "inc-3 cannot be read"]);
    fs::remove_file(room.join("vault/inc-3/manifest.json")).expect("ours");
    restore(&room, "").is(1, &["inc-3 may be the newest"]);
    restore(&room, "full-2").is(0, &["epoch 1009", "manifest.json is missing"]);
}

#[test]
fn a_second_restore_does_not_reuse_the_epoch_of_the_first() {
    let room = vault_of(&[("full", MONDAY), ("full", TUESDAY)]);
    restore(&room, "").is(0, &["epoch 1004"]);
    fs::write(room.join("zoo.cfg"), "dataDir=out\n").expect("ours");
    let says = ["Epoch says 1004", "--epoch above", "such as 2004"];
    told_in(&room, "restore --vault vault --to new --config zoo.cfg").is(2, &says);
    assert!(!room.join("new").exists());
    let (restored, aside) = (room.join("out/version-2"), room.join("out/version-2.old"));
    fs::rename(&restored, &aside).expect("ours");
    told_in(&room, "restore --vault vault --to out").is(2, &says);
    told_in(&room, "restore --vault vault --to out --epoch 2004").is(0, &["epoch 2004"]);
    // The data from before any restore is no obstacle.
    fs::remove_dir_all(&restored).expect("ours");
    for file in ["acceptedEpoch", "currentEpoch"] {
        fs::write(aside.join(file), "1003").expect("ours");
    }
    told_in(&room, "restore --vault vault --to out").is(0, &["epoch 1004"]);
}

#[test]
fn a_time_beyond_the_end_gets_a_warning() {
    let room = vault_of(&[("full", MONDAY)]);
    restore(&room, "--before 9000-01-01T00:00Z").is(
        0,
        &[
            "full-1 ends before 9000",
            "0x100000005 (2026-01-01T00:00:03.",
            "may be missing",
        ],
    );
}

#[test]
fn a_directory_that_went_back_is_reported_and_its_histories_are_not_mixed() {
    let room = vault_of(&[("full", MONDAY)]);
    let says = [
        "went back",
        "a lower zxid than the 0x100000005 of the earlier full-1",
    ];
    back_up(&room, "full", EMPTY).is(0, &says);
    assert_eq!(back_up(&room, "full", EMPTY).err, "");
    restore(&room, "").is(0, &says);
    told_in(&room, "list vault").is(0, &says);
    restore(&room, "--until 1.3").is(0, &["from full-1", "went back"]);
    back_up(&room, "full", &[START, &ORDERS.replace("paid", "open")]).is(0, &[]);
    for point in ["--until 1.3", MONDAY_NOON] {
        restore(&room, point).is(2, &["which backup?", "full-1, taken", "full-4, taken"]);
        restore(&room, &format!("full-1 {point}")).is(0, &[]);
    }
}

#[test]
fn a_backup_is_not_resumed_with_the_log_of_another_history() {
    let snapshot = "snapshot 1\nrun 1s\n";
    let room = vault_of(&[("full", &[START, ORDERS, snapshot])]);
    let vault = room.join("vault");
    tamper(&vault, "full-1", |it| {
        it["state"] = json!({"taking": {"done": 1, "all": 2}})
    });
    fs::rename(vault.join("full-1"), vault.join("full-1.taking")).expect("ours");
    back_up(
        &room,
        "full",
        &[START, &ORDERS.replace("paid", "open"), snapshot],
    )
    .is(0, &["resumed"]);
    restore(&room, "").is(0, &[]);
    assert_eq!(run(&room, "diff data out").code, 0);
}

#[test]
fn a_pruned_time_does_not_fall_back_to_the_history_before_a_restore() {
    let room = vault_of(&[("full", MONDAY)]);
    let january = json!(1_767_225_700_000_i64);
    tamper(&room.join("vault"), "full-1", |it| {
        (it["started_ms"], it["taken_ms"]) = (january.clone(), january);
    });
    back_up(
        &room,
        "full",
        &[&START.replace("servers=3", "clock=2026-03-01T00:00:00Z")],
    );
    restore(&room, "--before 2026-02-01T00:00Z").is(1, &["no backup covers", "name full-1"]);
    restore(&room, "--before 2026-01-01T00:01Z").is(0, &["from full-1", "given up"]);
}

#[test]
fn the_attempt_on_a_wiped_directory_is_cleared_and_a_vault_is_not_taken_for_stray_data() {
    let room = vault_of(&[("full", MONDAY)]);
    fs::remove_dir_all(room.join("data/version-2")).expect("ours");
    told_in(&room, "full --from data --to vault").is(1, &[]);
    told_in(&room, "verify --vault vault").is(1, &["failed: full-2"]);
    back_up(&room, "full", MONDAY).is(0, &[]);
    told_in(&room, "verify --vault vault").is(0, &[]);
    assert!(
        run(&room, "recover vault")
            .told
            .contains("full-1 is a backup")
    );
}

#[test]
fn a_snapshot_without_a_log_conflicts_only_if_its_data_differs() {
    for (value, code) in [("paid", 0), ("open", 2)] {
        let other = vault_of(&[("full", &[START, &ORDERS.replace("paid", value)])]);
        restore(&other, "--until 1.3").is(0, &[]);
        let room = vault_of(&[("full", MONDAY)]);
        fs::remove_dir_all(room.join("data")).expect("ours");
        fs::rename(other.join("out"), room.join("data")).expect("ours");
        told_in(&room, "full --from data --to vault").is(0, &[]);
        restore(&room, "--until 1.3").is(code, &["full-1", "full-2"]);
    }
}

#[test]
fn two_sources_give_a_candidate_each() {
    let room = vault_of(&[("full", MONDAY), ("full", TUESDAY)]);
    copy(&room, "full-1", "other", |it| {
        it["source"] = json!("/elsewhere")
    });
    restore(&room, "--until 1.3").is(2, &["which backup?", "full-1 of", "other of /elsewhere"]);
}

#[test]
fn the_list_shows_points_and_gaps_from_the_manifests_alone() {
    let room = vault_of(&[("full", EMPTY), ("incremental", MONDAY), ("full", TUESDAY)]);
    let ms = restore(&room, "inc-2 --json").json()["last_write_ms"].clone();
    fs::remove_file(room.join("vault/inc-2/log.100000001")).expect("ours");
    let says = [
        "full-1..inc-2",
        "no point between 0x100000005 and 0x400000001",
    ];
    told_in(&room, "list vault").is(0, &says);
    let list = told_in(&room, "list vault --json").json();
    let end = json!({"backup": "inc-2", "zxid": "0x100000005", "earliest_ms": ms, "latest_ms": ms});
    assert_eq!(list["chains"][0]["first"]["zxid"], "0x0");
    assert_eq!(
        [&list["chains"][0]["last"], &list["gaps"][0]["after"]],
        [&end; 2]
    );
    assert_eq!(list["gaps"][0]["before"], list["chains"][1]["first"]);
    fs::remove_dir_all(room.join("vault/full-1")).expect("ours");
    told_in(&room, "list vault").is(0, &["none, because full-1 is missing"]);
}

#[test]
#[ignore = "slow"]
fn among_a_thousand_backups_only_one_chain_is_read_with_few_open_files() {
    let room = vault_of(&[("full", MONDAY), ("incremental", MONDAY), ("full", TUESDAY)]);
    // A restore that loaded one of the copies of this backup would report the damage.
    damage(&room, "full-3/snapshot.400000001");
    for n in 3..=500 {
        copy(&room, "inc-2", &format!("inc-{n}"), |it| {
            it["parent"] = json!(format!("inc-{}", n - 1))
        });
        copy(&room, "full-3", &format!("copy-{n}"), |_| {});
    }
    let mut limited = Command::new("sh");
    limited
        .args(["-c", "ulimit -n 64 && exec \"$0\" \"$@\""])
        .arg(program())
        .current_dir(&room);
    let done = told_by(
        limited,
        &[
            "restore", "--vault", "vault", "--to", "out", "--until", "1.3",
        ],
    );
    assert_eq!(done.is(0, &["from inc-500"]).err, "");
    fs::remove_dir_all(room).expect("ours");
}
