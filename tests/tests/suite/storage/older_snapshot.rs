//! Tests backups that begin with an older snapshot.

use zablab_core::base::ServerId;
use zablab_core::scenario::parse;
use zablab_core::storage::{LastLog, scan};

use super::vault::{finished, refused};

/// The writes are 1.2 to 1.5, and S1 has snapshots at 0, 1.3 and 1.5.
const HISTORY: &str = "until quiet\nclient a server=3\na create /a\na create /b\nuntil quiet\n\
                       snapshot 1\nuntil quiet\na delete /a\na create /c\nuntil quiet\n\
                       snapshot 1\nuntil quiet\n";
const RESTORE: &str =
    "restore b to=1,2,3 until=1.3\nuntil quiet\nexpect znode /a\nexpect absent /c";

fn backup(kind: &str, snapshot: &str) -> String {
    format!(
        "backup {kind} from=1 as=b snapshot={snapshot}\nuntil backup b whole\nbackup verify b\n"
    )
}

#[test]
fn a_restore_reaches_back_before_the_newest_snapshot() {
    for kind in ["full", "cold"] {
        for (snapshot, first) in [("oldest", 0), ("0", 0), ("1.3", 0x1_0000_0003)] {
            let backup = backup(kind, snapshot);
            let runner = finished(&format!(
                "{HISTORY}{backup}expect verified b 1.5\n{RESTORE}"
            ));
            assert!(runner.passed(), "{backup}");
            let taken = runner.world().vault().get("b").expect("it was taken");
            let base = taken.manifest.snapshot.as_ref().expect("it is whole");
            assert_eq!(base.zxid.0, first, "{backup}");
        }
    }
}

#[test]
fn the_backup_ends_before_a_damaged_record() {
    let runner = finished(HISTORY);
    let disk = &runner.world().host(ServerId(1)).disk;
    let mut records = scan::records(disk, Default::default(), LastLog::MayBeTorn);
    let delete = records.nth(3).expect("it is logged").expect("it is sound");
    // The checksum, the length, the payload and the end byte each fail in their own way.
    let offsets = [7, 9, 20].map(|it| delete.offset + it);
    for offset in offsets.into_iter().chain([delete.end - 1]) {
        for kind in ["full", "cold"] {
            finished(&format!(
                "{HISTORY}disk 1 flip file={} offset={offset} bit=0\n\
                 {}expect verified b 1.3\n{RESTORE}",
                delete.file,
                backup(kind, "0")
            ));
        }
    }
}

#[test]
fn the_oldest_snapshot_is_not_one_before_a_hole() {
    let script = format!("{HISTORY}disk 1 tear\n{}", backup("cold", "oldest"));
    finished(&format!("{script}expect verified b 1.5"));
}

#[test]
fn a_wrong_snapshot_is_refused_with_a_next_step() {
    for kind in ["full", "cold"] {
        let error = refused(&format!("{HISTORY}{}", backup(kind, "1.4")));
        assert!(error.contains("one of these: 1.5, 1.3, 0.0"), "{error}");
    }
    let wiped = format!("{HISTORY}crash 1 process\nwipe 1\n");
    let error = refused(&(wiped + &backup("cold", "oldest")));
    assert!(error.contains("back up another server"), "{error}");
    for (kind, snapshot, advice) in [("hot", "0", "backup cold"), ("full", "first", "oldest")] {
        let error = parse(&backup(kind, snapshot)).expect_err("it makes no sense");
        assert!(error.to_string().contains(advice), "{error}");
    }
}
