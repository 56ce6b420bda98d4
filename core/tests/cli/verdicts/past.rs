//! Recovering a deleted value: from the log with `inspect`, and from an earlier tree with `recover --until`.

use std::fs;
use std::path::PathBuf;

use data_encoding::BASE64;
use zablab_core::storage::snapshot;

use super::{Past, put, run};
use crate::datadirs::scratch;

fn long() -> String {
    "host=db;".repeat(40)
}

fn past() -> Past {
    let past = Past::default()
        .create(1, "/db", "first")
        .create(2, "/bin", [0; 60]);
    past.set(3, "/db", &long())
        .delete(4, "/db")
        .create(5, "/later", "")
}

/// A folder whose directory `data` has the whole log, an empty snapshot, and a snapshot after the first four transactions.
fn home() -> PathBuf {
    let home = scratch("past");
    let files = past().write(&home.join("data"), 0);
    put(&files.join("snapshot.4"), snapshot::whole(&past().state(4)));
    home
}

#[test]
fn inspect_takes_a_directory_and_prints_whole_values() {
    let home = home();
    let whole = format!("  /db, 320 bytes: {}\n", long());
    run(&home, "inspect data --path /db").is(0, &[&whole, "delete /db", "snapshot.4"]);
    run(&home, "inspect data/version-2 --whole-values").is(0, &[&whole, &"00".repeat(60)]);
    run(&home, "inspect data")
        .is(0, &["--whole-values"])
        .lacks(&long());
    let shown = run(&home, "inspect data --json").json();
    let value = &shown["files"][1]["lines"][2]["values"][0];
    assert_eq!(value["data"], BASE64.encode(long().as_bytes()), "{shown}");

    let log = fs::read(home.join("data/version-2/log.1")).expect("it was written");
    fs::remove_file(home.join("data/version-2/log.1")).expect("it was written");
    put(&home.join("datalog/version-2/log.1"), log);
    run(&home, "inspect data --path /db").is(0, &[&whole, "the log is in datalog"]);
    run(&home, "inspect .").is(0, &["the data is in"]);
    fs::create_dir(home.join("empty")).expect("a folder of the test");
    run(&home, "inspect empty").is(2, &["no log and no snapshot"]);
}

#[test]
fn an_earlier_tree_has_the_deleted_value() {
    let home = home();
    run(&home, "recover data --until 0x3 --path /db").is(0, &["the tree at 0x3", &long()]);
    let found = run(&home, "recover data --until 0.3 --json").json();
    assert_eq!(
        found["tree"]["/db"]["data"],
        BASE64.encode(long().as_bytes())
    );
    assert!(found["tree"]["/later"].is_null());
    run(&home, "recover data --until 0x4 --path /db").is(0, &["there is no /db"]);
    run(&home, "recover data --until 0x9").is(2, &["the last one before it is 0x5"]);
    run(&home, "recover data --until 0x3 --check").is(2, &["--until"]);
}

#[test]
fn an_earlier_tree_is_exact_or_refused() {
    let home = home();
    let files = home.join("data/version-2");
    let fuzzy = snapshot::whole(&past().state(5));
    put(&files.join("snapshot.2"), fuzzy);
    let done = run(&home, "recover data --until 0x3 --path /");
    done.is(0, &["skips snapshot.2", &long()]).lacks("/later");
    fs::remove_file(files.join("snapshot.2")).expect("it was written");

    let mut log = fs::read(files.join("log.1")).expect("it was written");
    let in_last_record = log.len() - 10;
    log[in_last_record] ^= 1;
    put(&files.join("log.1"), log);
    fs::rename(files.join("snapshot.4"), home.join("kept")).expect("it moves");
    run(&home, "recover data --until 0x4").is(0, &["the tree at 0x4"]);
    run(&home, "recover data --until 0x5").is(2, &["there is no tree at 0x5"]);

    let mut holed = past();
    holed.0.remove(1);
    holed.write(&home.join("holed"), 0);
    run(&home, "recover holed --until 0x3").is(2, &["0x3 comes after 0x1"]);
    past().write(&home.join("purged"), 4);
    run(&home, "recover purged --until 0x3").is(2, &["oldest usable snapshot is of 0x4"]);
}
