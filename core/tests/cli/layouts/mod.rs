//! Tests with data directories laid out as container images, copy tools and people leave them. `recover`, `boot` and `diff` must
//! find the data or say where it is. Unusual file contents are tested in `files`.
#![cfg(unix)]

mod files;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;
use zablab_core::base::SessionId;
use zablab_core::model::{Acl, Txn, TxnBody, TxnHeader, Zxid};
use zablab_core::storage::{Content, RecoverOptions, recover, snapshot};
use zablab_core::tree::{Database, TreeRules};

use crate::datadirs::scratch;
use crate::datadirs::test_data;
use crate::program::{program, zablab};

/// The data directories of three servers whose logs end at three different zxids. S3 has the longest log.
fn member_dirs(place: &str) -> Vec<PathBuf> {
    let script = test_data().join("scripts/export/three-disks-end-at-three-places.zab");
    let home = scratch(place);
    let member = |id: u8| {
        let out = home.join(format!("zk{id}"));
        let options = [
            "--server",
            &id.to_string(),
            "--out",
            &out.display().to_string(),
        ]
        .map(str::to_owned);
        let options: Vec<&str> = options.iter().map(String::as_str).collect();
        zablab("export", std::slice::from_ref(&script), &options).expect("a disk");
        out
    };
    (1..=3).map(member).collect()
}

/// Uses the layout of the official container image: `data` and `datalog`, each with its `version-2`.
fn set_log_apart(member: &Path) {
    let [data, log] = ["data", "datalog"].map(|name| member.join(name).join("version-2"));
    fs::create_dir_all(&log).expect("a folder");
    fs::create_dir_all(member.join("data")).expect("a folder");
    fs::rename(member.join("version-2"), &data).expect("it moves");
    fs::rename(member.join("myid"), member.join("data/myid")).expect("it moves");
    for entry in fs::read_dir(&data).expect("a folder") {
        let path = entry.expect("a file").path();
        let name = path.file_name().expect("a name").to_owned();
        if name.to_string_lossy().starts_with("log.") {
            fs::rename(&path, log.join(name)).expect("it moves");
        }
    }
}

/// Boots the ensemble, and returns the mode and the zxid of each server.
fn start(dirs: &[PathBuf]) -> Vec<(Value, Value)> {
    let booted = zablab("boot", dirs, &[]).expect("an ensemble");
    let of = |id: &str| {
        let server = &booted["servers"][id];
        (server["mode"].clone(), server["zxid"].clone())
    };
    ["1", "2", "3"].map(of).to_vec()
}

fn ends(dir: &Path, options: &[&str]) -> (String, Option<i32>) {
    let done = Command::new(program())
        .arg("recover")
        .arg(dir)
        .args(options)
        .output();
    let done = done.expect("it runs");
    let told = String::from_utf8_lossy(&done.stdout).into_owned();
    (told, done.status.code())
}

#[test]
fn a_log_in_a_directory_of_its_own_is_found() {
    let dirs = member_dirs("logs-apart");
    let wanted = start(&dirs);
    assert_eq!(wanted[2].0, "leader", "{wanted:?}");
    dirs.iter().for_each(|dir| set_log_apart(dir));
    let data: Vec<PathBuf> = dirs.iter().map(|dir| dir.join("data")).collect();
    let named = dirs.iter().map(|dir| {
        let dir = dir.display();
        PathBuf::from(format!("{dir}/data:{dir}/datalog"))
    });
    assert_eq!(start(&dirs), wanted, "the folder above");
    assert_eq!(start(&data), wanted, "the data alone");
    assert_eq!(start(&named.collect::<Vec<_>>()), wanted, "both named");
    let differ = zablab("diff", &data[..2], &[]).expect("a comparison");
    assert_eq!(differ["equal"], false);
    assert!(
        differ["notes"][0]
            .as_str()
            .is_some_and(|note| note.contains("datalog"))
    );
}

#[test]
fn each_server_finds_its_own_log_among_those_of_the_others() {
    for (data, log) in [("zk#-data", "zk#-datalog"), ("data/zk#", "txnlog/zk#")] {
        let dirs = member_dirs("logs-by-name");
        let wanted = start(&dirs);
        let home = scratch("volumes");
        let named = |form: &str, id: usize| home.join(form.replace('#', &id.to_string()));
        for (id, dir) in (1..).zip(&dirs) {
            set_log_apart(dir);
            for (from, to) in [("data", named(data, id)), ("datalog", named(log, id))] {
                fs::create_dir_all(&to).expect("a folder");
                fs::rename(dir.join(from), to).expect("it moves");
            }
        }
        assert_eq!(
            start(&[1, 2, 3].map(|id| named(data, id))),
            wanted,
            "{data}"
        );
    }
}

#[test]
fn a_log_that_may_be_anothers_is_named_and_not_read() {
    let dirs = member_dirs("unclear-log");
    let home = scratch("unclear");
    for (dir, name) in dirs.iter().zip(["one", "two"]) {
        set_log_apart(dir);
        fs::rename(dir.join("data"), home.join(name)).expect("it moves");
    }
    fs::rename(dirs[1].join("datalog"), home.join("logs")).expect("it moves");
    let told = ends(&home.join("one"), &[]).0;
    assert!(told.contains("not clear whose"), "{told}");
    assert!(!told.contains("replays"), "{told}");
}

#[test]
fn a_directory_belongs_to_the_server_of_its_myid() {
    let mut dirs = member_dirs("myid");
    let wanted = start(&dirs);
    dirs.rotate_left(1);
    assert_eq!(start(&dirs), wanted);
    fs::remove_file(dirs[0].join("myid")).expect("it was there");
    let booted = zablab("boot", &dirs, &[]).expect("an ensemble");
    let notes = booted["servers"]["1"]["notes"].to_string();
    assert!(notes.contains("has no myid"), "{notes}");
}

#[test]
fn epoch_files_of_another_ensemble_are_told_with_what_to_do() {
    let member = member_dirs("epochs").remove(0);
    assert_eq!(ends(&member, &["--check"]).1, Some(0));
    fs::write(member.join("version-2/currentEpoch"), "0").expect("it can be written");
    let (told, code) = ends(&member, &["--check"]);
    assert_eq!(code, Some(1), "{told}");
    assert!(
        told.contains("as a member of an ensemble it does not start"),
        "{told}"
    );
    assert!(told.contains("what to do: "), "{told}");
    assert_eq!(ends(&member, &[]).1, Some(0), "a verdict was reached");
}

#[test]
fn data_one_folder_too_deep_is_named() {
    let member = member_dirs("too-deep").remove(0);
    let away = member.join("away");
    fs::rename(member.join("version-2"), &away).expect("it moves");
    fs::create_dir(member.join("version-2")).expect("a folder");
    fs::rename(away, member.join("version-2/version-2")).expect("it moves");
    let told = ends(&member, &[]).0;
    assert!(
        told.contains("version-2/version-2, where the server does not look"),
        "{told}"
    );
}

/// A snapshot with this many znodes of 100 KB each.
fn large_snapshot(nodes: i64) -> Vec<u8> {
    let mut db = Database::new();
    for n in 1..=nodes {
        let txn = Txn {
            header: TxnHeader {
                session: SessionId(1),
                cxid: 1,
                zxid: Zxid(n),
                time_ms: 1_767_225_600_000 + n,
            },
            body: TxnBody::Create {
                path: format!("/n{n}"),
                data: Some(vec![n as u8; 100_000].into()),
                acl: Acl::open(),
                ephemeral: false,
                parent_cversion: n as i32,
                create2: false,
            },
            digest: None,
        };
        db.apply(&txn, TreeRules::v3_9_4());
    }
    snapshot::whole(&db)
}

/// A large snapshot is not loaded into memory, but read while the tree is built.
#[test]
fn a_large_snapshot_gives_the_tree_that_it_gives_in_memory() {
    let dir = scratch("streamed").join("version-2");
    fs::create_dir_all(&dir).expect("a folder");
    let bytes = large_snapshot(20);
    assert!(bytes.len() > 1 << 20);
    let files = BTreeMap::from([("snapshot.14".into(), Content::from(&bytes[..]))]);
    let in_memory = recover(&files, &RecoverOptions::V3_9_4).outcome;
    let digest = in_memory.expect("it is sound").tree.digest();
    fs::write(dir.join("snapshot.14"), bytes).expect("written");

    let found = zablab("recover", &[dir], &["--no-tree"]).expect("a verdict");
    assert_eq!(found["snapshot"], "snapshot.14", "{found}");
    assert_eq!(found["digest"], digest.to_string(), "{found}");
    assert_eq!(
        found["warnings"].as_array().map(Vec::len),
        Some(1),
        "only the log is missing: {found}"
    );
}

/// The program at first loads only the last bytes of each older snapshot. When the newest snapshot turns out to be damaged,
/// it must load the previous one in full.
#[test]
fn behind_a_damaged_snapshot_the_next_one_is_read() {
    let dir = scratch("large").join("version-2");
    fs::create_dir_all(&dir).expect("a folder");
    for nodes in [20, 21, 22] {
        let mut bytes = large_snapshot(nodes);
        assert!(bytes.len() > 1 << 20);
        if nodes == 22 {
            bytes[1_000_000] ^= 1;
        }
        fs::write(dir.join(format!("snapshot.{nodes:x}")), bytes).expect("written");
    }
    let found = zablab("recover", &[dir], &["--no-tree"]).expect("a verdict");
    assert_eq!(found["snapshot"], "snapshot.15", "{found}");
    assert_eq!(found["zxid"], "0x15");
    let warnings = found["warnings"].as_array().expect("two");
    let says = |at: usize, what: &str| warnings[at].as_str().is_some_and(|it| it.contains(what));
    assert_eq!(warnings.len(), 2, "{found}");
    assert!(says(0, "no log") && says(1, "snapshot.16"), "{found}");
}
