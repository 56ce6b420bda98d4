//! How far `backup full --oldest-snapshot` reaches back.

use super::manual::shell;
use super::nights::{ORDERS, START, TUESDAY, export, restore, vault_of};
use super::told_in;
use crate::datadirs::scratch;

#[test]
fn it_reaches_behind_later_snapshots_and_is_not_pruned_as_a_copy() {
    let room = vault_of(&[("full", TUESDAY)]);
    restore(&room, "--until 1.3").is(1, &["earliest point is 0x400000001", "--oldest-snapshot"]);
    for verb in ["full --oldest-snapshot", "incremental", "full", "full"] {
        told_in(&room, &format!("{verb} --from data --to vault")).is(0, &[]);
    }
    told_in(&room, "prune vault --keep 2").is(0, &[]);
    restore(&room, "--until 1.3").is(0, &["is at 0x100000003, from inc-3"]);
    restore(&room, "inc-3").is(0, &[]);
    shell(&room, "zablab diff data out").is(0, &[]);
}

#[test]
fn the_history_stays_in_order_if_a_later_backup_reaches_further_back() {
    let writes = "repeat 3 {\na set /order-1 \"$i\"\nuntil quiet\nsnapshot 1\nrun 1s\n}\n";
    let script = &[START, ORDERS, writes];
    let room = vault_of(&[("full", script), ("full --oldest-snapshot", script)]);
    let history = shell(&room, "zablab inspect vault --path /order-1").out;
    let records = history.lines().filter(|it| it.contains("cxid="));
    let zxids = Vec::from_iter(records.filter_map(|it| it.split(' ').nth(1)));
    assert!(zxids.len() == 4 && zxids.is_sorted(), "{history}");
}

#[test]
fn it_stops_at_a_snap_that_the_zxids_do_not_show() {
    // S1 misses the end of epoch 1, and its log goes on with the first zxid of epoch 2.
    let script = [
        "ensemble commit-log=2 snap-count=4 profile=3.9.4\nuntil quiet\nclient a server=3\n",
        "a create /first\nuntil quiet\ncrash 1 process\n",
        "repeat 12 {\na create /missed-$i\nuntil quiet\n}\n",
        "crash 2 process\nrun 3s\nrestart 2\nrun 5s\nrestart 1\nuntil sync 1 SNAP\nrun 3s\n",
        "repeat 2 {\na set /first \"$i\"\nuntil quiet\nsnapshot 1\nrun 1s\n}\n",
        // Only a real release keeps its old files after a SNAP, and it has these defects too.
        "expect property AckAfterDurable false\nexpect property NewLeaderAck false\n",
    ];
    // Without the snapshot that came by SNAP, only the replayed tree shows the missing writes.
    for (accident, base, why) in [
        (":", "snapshot.200000000", "is in no log"),
        (
            "rm data/version-2/snapshot.200000000",
            "snapshot.200000001",
            "its replay differs",
        ),
    ] {
        let room = scratch("snap");
        export(&room, &script);
        shell(&room, accident).is(0, &[]);
        let done = told_in(
            &room,
            "full --oldest-snapshot --from data --to vault --json",
        );
        done.is(0, &["snapshot.0 is not used", why]);
        assert_eq!(done.json()["backup"]["snapshot"]["file"], base);
        restore(&room, "--until 2.1").is(0, &[]);
        restore(&room, "").is(0, &[]);
        shell(&room, "zablab diff data out").is(0, &[]);
    }
}
