//! A vault that a release has pruned keeps its data, and what it knew of the deleted backups.
//!
//! Its server was restored to an earlier state after `inc-4`. The backup that showed this is among
//! the pruned ones. `pruned/data/` has the directory as each remaining backup found it.

use std::fs;
use std::process::Command;

use serde_json::{Value, json};
use zablab_tests::released::Release;

use crate::{each_entry_of, list, printed_json, same, text};

/// The first release that could prune.
const RELEASE: &str = "313934a9";
/// These are in the order in which they were taken, which is not that of their names.
const KEPT: [&str; 6] = [
    "full-3",
    "inc-4",
    "weekly",
    "inc-7",
    "before-upgrade",
    "inc-9",
];
const PRUNED: [&str; 3] = ["full-1", "inc-2", "full-5"];
/// The server's directory, with a write that no backup has.
const LATER: &str = "pruned/data/later";

fn run(release: &Release, line: &str) -> Value {
    printed_json(release, &format!("{line} --json")).expect(line)
}

fn archived(release: &Release, path: &str) -> Value {
    serde_json::from_str(&release.text(path)).expect("it is JSON")
}

/// Without a name, `restore` chooses the backup. Returns what it has printed.
fn assert_restores(release: &Release, name: Option<&str>, data: &str) -> Value {
    let name = name.map(|it| format!(" {it}")).unwrap_or_default();
    let line = format!("backup restore{name} --vault pruned/vault --to out");
    let restored = run(release, &line);
    run(release, &format!("diff pruned/data/{data} out"));
    fs::remove_dir_all(release.root().join("out")).expect("it was restored");
    restored
}

/// The archive's manifests have a neutral path, but after an upgrade the server is where it was.
fn unpack_beside_its_server() -> Release {
    let release = Release::unpack(RELEASE);
    run(&release, &format!("backup full --from {LATER} --to probe"));
    let today = archived(&release, "probe/full-1/manifest.json");
    for name in KEPT {
        let path = format!("pruned/vault/{name}/manifest.json");
        let mut manifest = archived(&release, &path);
        manifest["source"] = today["source"].clone();
        // This machine's clock may be behind the release's, so all backups become a year older.
        for key in ["started_ms", "taken_ms"] {
            manifest[key] = json!(manifest[key].as_i64().map(|it| it - 365 * 86_400_000));
        }
        fs::write(release.root().join(path), manifest.to_string()).expect("it is a copy");
    }
    release
}

#[test]
fn its_chains_are_listed_verified_and_restored_to_their_data() {
    let release = Release::unpack(RELEASE);
    let chains = |listed: Value| {
        let chain = |it: &Value| json!([it["backups"], it["first"]["zxid"], it["last"]["zxid"]]);
        Vec::from_iter(list(&listed["chains"]).iter().map(chain))
    };
    assert_eq!(
        chains(run(&release, "backup list pruned/vault")),
        chains(archived(&release, "pruned/list.json"))
    );
    run(&release, "backup verify --vault pruned/vault");
    for name in KEPT {
        assert_restores(&release, Some(name), name);
    }
    assert_restores(&release, None, "inc-9");
}

#[test]
fn a_restore_chooses_the_same_point_and_epoch() {
    let release = Release::unpack(RELEASE);
    each_entry_of(&release, "pruned/restores.json", |_| true, same_restore);
}

fn same_restore(release: &Release, line: &str, then: &Value) -> Result<(), String> {
    let now = printed_json(release, &format!("{line} --to out --json"))?;
    fs::remove_dir_all(release.root().join("out")).expect("it was restored");
    let keys = ["zxid", "digest", "epoch"];
    keys.iter()
        .try_for_each(|key| same(key, &now[key], &then[key]))
}

#[test]
fn it_is_continued_and_pruned_again_without_losing_the_abandoned_writes() {
    let release = unpack_beside_its_server();
    for (kind, removed) in [("incremental", "weekly"), ("full", "before-upgrade")] {
        run(
            &release,
            &format!("backup {kind} --from {LATER} --to pruned/vault"),
        );
        let pruned = run(&release, "backup prune pruned/vault --keep 1");
        let names = Vec::from_iter(list(&pruned["removed"]).iter().map(text));
        assert!(names.contains(&removed), "{pruned}");
        assert_restores(&release, None, "later");
        assert_restores(&release, Some("inc-4"), "inc-4");
    }
}

#[test]
fn its_pruned_names_are_not_used_again() {
    let release = unpack_beside_its_server();
    run(&release, "backup prune pruned/vault --keep 1");
    for name in PRUNED {
        let output = Command::new(env!("CARGO_BIN_EXE_zablab"))
            .args(["backup", "full", "--from", LATER])
            .args(["--to", "pruned/vault", "--as", name])
            .current_dir(release.root())
            .output()
            .expect("it starts");
        assert_eq!(output.status.code(), Some(2), "{output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("pruned,"));
    }
}

#[test]
fn its_highest_epoch_outlasts_the_backups_that_had_it() {
    let release = Release::unpack(RELEASE);
    for name in &KEPT[2..] {
        fs::remove_dir_all(release.root().join("pruned/vault").join(name)).expect("it is a copy");
    }
    let then = archived(&release, "pruned/restores.json");
    assert_eq!(
        assert_restores(&release, Some("inc-4"), "inc-4")["epoch"],
        then["backup restore --vault pruned/vault"]["epoch"]
    );
}
