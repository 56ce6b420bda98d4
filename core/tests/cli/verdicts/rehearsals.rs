//! `boot` tells what the logs of real servers would: why one stays out, and every digest alarm.

use std::path::PathBuf;

use super::{Past, put, run, zxid};
use crate::datadirs::scratch;

const BOOT: &str = "boot s1 s2 s3 --order 1,2,3";

/// Creates in epoch 1, with their digests.
fn history(writes: usize) -> Past {
    (1..=writes).fold(Past::default(), |past, n| {
        let mut past = past.create(zxid(1, n as i64), &format!("/n{n}"), "");
        past.0[n - 1].digest = Some(past.state(n).tree.digest());
        past
    })
}

/// Two servers with three writes, and a third with a history of its own.
fn ensemble(third: &Past, snapshot_after: usize) -> PathBuf {
    let home = scratch("rehearsal");
    history(3).write(&home.join("s1"), 0);
    history(3).write(&home.join("s2"), 0);
    third.write(&home.join("s3"), snapshot_after);
    home
}

#[test]
fn a_member_with_a_higher_epoch_says_why_it_stays_out() {
    let home = ensemble(&history(3), 0);
    run(&home, BOOT).is(0, &[]).lacks("stays out");
    let why = "stays out: it has accepted epoch 4, which is higher than the leader's epoch 2";
    put(&home.join("s3/version-2/acceptedEpoch"), "4");
    run(&home, BOOT).is(1, &[why]).lacks("can win");
    put(&home.join("s3/version-2/currentEpoch"), "4");
    run(&home, BOOT).is(
        1,
        &[why, "can win the next election", "every member a copy"],
    );
    run(&home, "boot s1 s2 s3 --order 3,1,2").is(0, &["server 3: leader"]);
}

#[test]
fn a_member_without_a_quorum_says_so_and_a_refused_one_points_to_recover() {
    let home = ensemble(&history(3), 0);
    for server in ["s1", "s2"] {
        put(&home.join(server).join("version-2/log.100000004"), "");
    }
    run(&home, BOOT).is(1, &["stays out: S3", "what to do: zablab recover"]);
}

#[test]
fn an_alarm_at_the_start_outlasts_a_truncation() {
    let mut holed = history(5);
    holed.0.remove(3);
    let home = ensemble(&holed, 0);
    run(&home, BOOT).is(
        1,
        &[
            "TRUNC",
            "digest mismatch at 0x100000005",
            "the trees are equal",
        ],
    );
    let booted = run(&home, &format!("{BOOT} --json")).json();
    assert_eq!(booted["servers"]["3"]["digestMismatches"], "1");
    assert_eq!(booted["servers"]["1"]["digestMismatches"], "0");
}

#[test]
fn a_diff_onto_another_tree_raises_an_alarm() {
    let other = history(1).create(zxid(1, 2), "/other", "");
    run(&ensemble(&other, 2), BOOT).is(1, &["digest mismatch at 0x100000003"]);
    run(&ensemble(&history(2), 2), BOOT)
        .is(0, &[])
        .lacks("mismatch");
}
