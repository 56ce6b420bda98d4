//! Starts real servers from restored directories.

#![cfg(unix)]

use std::slice;

use serde_json::json;

use super::{run_oracle, starts_alike, verify};
use crate::oracle::backups::backed_up_and_restored;
use crate::oracle::damage::Homes;
use crate::program::{differences, program};
use crate::verdicts::hazards::copy;
use crate::verdicts::restores::{follow_advice, with_old_log};
use crate::verdicts::run;

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn the_advice_of_a_refused_restore_leaves_a_real_server_with_the_znode() {
    // `verify.py` makes `txn` the server's `dataLogDir`.
    let home = with_old_log("zk/data", "zk/txn");
    let line = "backup restore --vault vault --to zk/data --until 0x3";
    follow_advice(&home, &run(&home, line));
    assert_eq!(run(&home, line).code, 0);
    assert!(home.join("zk/data/version-2/zablab-restore").is_file());
    let theirs = verify(&[home.join("zk")], &[]).expect("a verdict");
    assert_eq!(theirs["zxid"], "0x3", "{theirs}");
    assert!(theirs["tree"]["/orders"].is_object(), "{theirs}");
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn a_real_server_has_the_same_tree_after_a_backup_and_a_restore() {
    for (name, digests) in [
        ("backup-bad-snapshot", "digest=true"),
        ("backup-root-multi", "digest=true"),
        ("past-1003", "digest=false"),
    ] {
        let homes = Homes::damaged(name, &[]);
        let out = backed_up_and_restored(&homes, name).expect(name);
        let [before, after] = [homes.data(), out]
            .map(|dir| verify(slice::from_ref(&dir), &["--option", digests]).expect("a verdict"));
        assert_eq!(
            differences(&before["tree"], &after["tree"]),
            [""; 0],
            "{name}"
        );
    }
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn the_oldest_backup_gets_a_new_epoch_and_reaches_a_left_out_member_that_starts_last() {
    let seen = run_oracle("backups/left_out.py", [program()]);
    let seen = seen.unwrap_or_else(|why| panic!("{why}"));
    for (moment, follower_serves, sync, on_left_out) in [
        ("after a write", true, "snap", "restored"),
        // A follower that got an empty DIFF stays at the backup's zxid until the first write.
        ("before any write", false, "snap", "restored"),
        // TRUNC leaves the later snapshot in place. No epoch prevents this, which is why the
        // recipes set every member's old data aside before any starts.
        ("first", true, "trunc", "abandoned"),
    ] {
        let expected = json!({
            "old client is served by":
                {"follower": follower_serves, "leader": true, "all, after a write": true},
            "epoch is new": true,
            "zxids used twice": [],
            "zk3 is synchronized by": sync,
            "/db": ["restored", "restored", on_left_out],
            "/db after a restart of zk3": ["restored", "restored", on_left_out],
            "/new": ["confirmed", "confirmed", "confirmed"],
        });
        assert_eq!(seen[moment], expected, "zk3 starts {moment}");
    }
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn real_servers_ignore_the_note_of_a_restore_and_their_own_log_is_no_old_one() {
    let home = with_old_log("zk/data", "zk/txn");
    let line = "backup restore --vault vault --to new/one --until 0x3";
    assert_eq!(run(&home, line).code, 0);
    let members = ["s1", "s2", "s3"].map(|it| home.join(it));
    for member in &members {
        copy(&home.join("new/one/version-2"), &member.join("version-2"));
    }
    assert_eq!(starts_alike(&members, "1,2,3", &[]), Ok(()));
    // A standalone server logs the session that reads its tree with an abandoned zxid.
    let kept = home.join("kept/version-2");
    verify(&members[..1], &["--keep", &kept.to_string_lossy()]).expect("a verdict");
    assert!(kept.join("zablab-restore").is_file() && kept.join("log.4").is_file());
    for line in ["recover kept --check", "backup full --from kept --to other"] {
        let done = run(&home, line);
        assert_eq!(done.code, 0, "{}", done.told);
    }
}
