//! The catalog of a released vault keeps its effects when the vault is read, continued and pruned.
//!
//! The tests look only at what the commands do, so the file may get another form. `catalog/zk` is
//! the server of both vaults in that folder, and has a write that no backup has.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use zablab_tests::released::Release;

use crate::{exit_code, list, printed_json, text};

/// The first release that wrote a catalog.
const RELEASE: &str = "93423480";
/// The release has pruned this vault once.
const VAULT: &str = "catalog/vault";
/// These are in the order in which they were taken, which is not that of their names.
const KEPT: [&str; 4] = ["weekly", "inc-4", "before-upgrade", "evening"];
/// This vault has one backup for each state of the log. Only `found` has a log, and the two after
/// it, `lost` and `unmounted`, look like the backups of an idle server without the catalog.
const NO_LOG: &str = "catalog/no-log";

fn run(release: &Release, line: &str) -> Value {
    printed_json(release, &format!("{line} --json")).expect(line)
}

pub fn edit(path: &Path, change: impl FnOnce(&mut Value)) {
    let bytes = fs::read(path).expect("it is archived");
    let mut value = serde_json::from_slice(&bytes).expect("it is JSON");
    change(&mut value);
    fs::write(path, value.to_string()).expect("it is a copy");
}

pub fn put_under(root: &Path, value: &mut Value) {
    match value {
        Value::String(path) if let Some(rest) = path.strip_prefix('/') => {
            let moved = rest
                .split('/')
                .fold(PathBuf::from(root), |to, it| to.join(it));
            *path = moved.display().to_string();
        }
        Value::Array(all) => all.iter_mut().for_each(|it| put_under(root, it)),
        Value::Object(all) => all.values_mut().for_each(|it| put_under(root, it)),
        _ => {}
    }
}

/// The paths in a vault begin at the archive's root, but after an upgrade the server is where it
/// was.
fn unpack_beside_its_server(vault: &str) -> Release {
    let release = Release::unpack(RELEASE);
    let root = fs::canonicalize(release.root()).expect("it was unpacked");
    let vault = root.join(vault);
    let entries = fs::read_dir(&vault).expect("it is archived").flatten();
    let manifests = entries.map(|it| it.path().join("manifest.json"));
    let files = manifests.chain([vault.join("_catalog.json")]);
    for file in files.filter(|it| it.is_file()) {
        edit(&file, |it| put_under(&root, it));
    }
    release
}

fn back_up(release: &Release, kind: &str, vault: &str) -> Value {
    let server = "--from catalog/zk/data --log-dir catalog/zk/wal";
    run(release, &format!("backup {kind} {server} --to {vault}"))
}

/// Restores without a name, and compares the result with the server in this folder of `catalog/`.
fn assert_restores(release: &Release, vault: &str, server: &str) {
    run(release, &format!("backup restore --vault {vault} --to out"));
    let server = format!("catalog/{server}/data:catalog/{server}/wal");
    run(release, &format!("diff {server} out"));
    fs::remove_dir_all(release.root().join("out")).expect("it was restored");
}

#[track_caller]
fn assert_newest_is_not_trusted(release: &Release, vault: &str) {
    for verb in ["restore --to out", "verify", "prune --keep 9"] {
        let line = format!("backup {verb} --vault {vault}");
        assert_eq!(exit_code(release, &line), 1, "{line}");
    }
}

#[test]
fn a_vanished_newest_backup_is_noticed_until_there_is_a_newer_one() {
    for is_pruned_again in [false, true] {
        let release = unpack_beside_its_server(VAULT);
        assert_restores(&release, VAULT, "evening");
        if is_pruned_again {
            run(&release, &format!("backup prune {VAULT} --keep 1"));
        }
        fs::remove_dir_all(release.root().join(VAULT).join("evening")).expect("it is a copy");
        assert_newest_is_not_trusted(&release, VAULT);
        back_up(&release, "full", VAULT);
        assert_restores(&release, VAULT, "zk");
    }
}

#[test]
fn the_order_of_the_backups_outlasts_a_clock_that_went_back() {
    let release = unpack_beside_its_server(VAULT);
    for (name, days) in KEPT.into_iter().zip(0_i64..) {
        let ms = 1_790_000_000_000 - days * 86_400_000;
        let manifest = release.root().join(VAULT).join(name).join("manifest.json");
        edit(&manifest, |it| {
            (it["started_ms"], it["taken_ms"]) = (json!(ms), json!(ms));
        });
    }
    assert_restores(&release, VAULT, "evening");
    let increment = back_up(&release, "incremental", VAULT);
    assert_eq!(increment["backup"]["parent"], "evening");
    let pruned = run(&release, &format!("backup prune {VAULT} --keep 1"));
    assert_eq!(pruned["removed"], json!(KEPT[..2]));
    assert_restores(&release, VAULT, "zk");
}

#[test]
fn backups_that_lack_their_log_are_neither_restored_unasked_nor_counted() {
    let release = unpack_beside_its_server(NO_LOG);
    assert_newest_is_not_trusted(&release, NO_LOG);
    back_up(&release, "full", NO_LOG);
    assert_restores(&release, NO_LOG, "zk");
    let pruned = run(&release, &format!("backup prune {NO_LOG} --keep 2"));
    let removed = Vec::from_iter(list(&pruned["removed"]).iter().map(text));
    assert_eq!(removed, ["unnamed", "still-unnamed", "empty"]);
}

/// Unless the place of the log is known, the second backup without a log fails.
#[test]
fn the_place_of_the_log_is_still_known_after_a_restore_and_a_prune() {
    let release = unpack_beside_its_server("vault");
    fs::remove_dir_all(release.root().join("data/s1")).expect("it is a copy");
    run(&release, "backup restore --vault vault --to data/s1");
    for _ in 0..2 {
        run(&release, "backup full --from data/s1 --to vault");
        run(&release, "backup prune vault --keep 1");
    }
}
