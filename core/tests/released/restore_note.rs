//! The note of a released restore still tells old logs from those of the restored server.
//!
//! `restored/data` was restored to `0x100000004`, with the new epoch 3. Each folder in
//! `restored/logs/` has a log that continues from there.

use std::fs;

use zablab_tests::released::Release;

use crate::{exit_code, printed_json};

/// The first release that wrote the note.
const RELEASE: &str = "93423480";
const DATA: &str = "restored/data";

fn add_log(release: &Release, name: &str) {
    let logs = fs::read_dir(release.root().join("restored/logs").join(name));
    for log in logs.expect("it is archived").flatten() {
        let to = release.root().join(DATA).join("version-2");
        fs::copy(log.path(), to.join(log.file_name())).expect("it is a copy");
    }
}

#[track_caller]
fn assert_verdict(release: &Release, code: i32, case: &str) {
    for verb in ["recover --check", "backup full --to checked --from"] {
        let line = format!("{verb} {DATA}");
        assert_eq!(exit_code(release, &line), code, "{case}: {line}");
    }
}

#[test]
fn an_old_log_is_told_by_its_zxid_its_epoch_and_its_time() {
    for (log, code) in [
        // This file begins before the restored zxid.
        ("same-file", 1),
        // These two have the same zxids, and only the second was written after the restore.
        ("before-the-restore", 1),
        ("standalone", 0),
        // These have the epochs 2 and 3, and their clocks suggest the opposite verdicts.
        ("earlier-epoch", 1),
        ("new-epoch", 0),
    ] {
        let release = Release::unpack(RELEASE);
        add_log(&release, log);
        assert_verdict(&release, code, log);
    }
}

#[test]
fn the_note_keeps_its_effect_while_its_server_is_started_backed_up_and_pruned() {
    let release = Release::unpack(RELEASE);
    let run = |line: &str| printed_json(&release, &format!("{line} --json")).expect(line);

    // Only the note shows that this server has not started yet, and so has no folder for its log.
    let [data, logs] = [DATA, "restored/wal"].map(|it| release.root().join(it));
    fs::create_dir(&logs).expect("it is a copy");
    let (data, logs) = (data.display(), logs.display());
    let config = format!("clientPort=2181\ndataDir={data}\ndataLogDir={logs}\n");
    let file = release.root().join("zoo.cfg");
    fs::write(file, config.replace('\\', "/")).expect("it is a copy");
    run("backup full --config zoo.cfg --to new");

    add_log(&release, "new-epoch");
    run(&format!("backup full --from {DATA} --to new"));
    assert_eq!(run("backup prune new --keep 1")["removed"][0], "full-1");
    run("backup restore --vault new --to out");
    run(&format!("diff {DATA} out"));

    add_log(&release, "same-file");
    assert_verdict(&release, 1, "an old log is back");
}
