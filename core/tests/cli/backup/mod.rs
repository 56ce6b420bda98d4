//! Tests `zablab backup` on generated data directories. A vault is the directory that holds the backups.
//!
//! - The tests in this file kill a command at many different moments. The source directory must stay unchanged, the
//!   interrupted backup must be marked incomplete, and running the command again must complete it.
//! - `sources` tests different kinds of data directories, `vaults` tests unusable vaults, `bar` tests the progress bar, and
//!   `odd` tests foreign files in a vault.
//! - `choosing` and `pruning` test vaults with several chains, and `weeks` a vault's whole life.
//! - `accidents` tests lost logs and damaged vaults, and `manual` the printed commands.
//! - `job` tests `init` and `run`, and `proof` the accidents that a job must notice.
//! - `moves` tests the other verbs after a move or a copy.
#![cfg(unix)]

mod accidents;
mod bar;
mod choosing;
mod job;
mod job_room;
pub mod manual;
mod moves;
mod nights;
mod odd;
mod oldest;
mod proof;
mod pruning;
mod sources;
mod stand_in;
mod vaults;
mod weeks;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant, SystemTime};

use serde_json::Value;
use zablab_core::base::SessionId;
use zablab_core::model::{Acl, Txn, TxnBody, TxnHeader, Zxid};
use zablab_core::storage::{encode_txn, log_writer, snapshot};
use zablab_core::tree::Database;
use zablab_tests::{Extent, sweep};

use crate::datadirs::scratch;
use crate::program::{program, zablab};

/// The number of moments at which a command is killed.
const KILLS: u32 = 20;
const NODES: i64 = 6_000;

/// Creates a data directory with an empty snapshot and `logs` preallocated log files. Each logged transaction creates a 1 KB
/// znode.
fn data_dir(home: &Path, logs: i64) {
    let dir = home.join("version-2");
    fs::create_dir_all(&dir).expect("a folder of the test");
    fs::write(dir.join("snapshot.0"), snapshot::whole(&Database::new())).expect("written");
    fs::write(dir.join("currentEpoch"), "0").expect("written");
    for file in 0..logs {
        add_log(&dir, file * NODES / 4);
    }
}

fn add_log(dir: &Path, from: i64) {
    let name = log_writer::file_name(Zxid(from + 1));
    fs::write(dir.join(&*name), log_bytes(from)).expect("written");
}

/// The bytes of a log that creates a quarter of the `NODES` znodes, starting with znode number `from`. It ends with
/// preallocated zeros, as a server leaves them.
fn log_bytes(from: i64) -> Vec<u8> {
    let mut bytes = log_writer::header().to_vec();
    for n in from..from + NODES / 4 {
        bytes.extend_from_slice(&log_writer::frame(&encode_txn(&create(n))));
    }
    bytes.resize(bytes.len() + 70_000, 0);
    bytes
}

fn create(n: i64) -> Txn {
    let body = TxnBody::Create {
        path: format!("/n{n}"),
        data: Some(vec![n as u8; 1_000].into()),
        acl: Acl::open(),
        ephemeral: false,
        parent_cversion: n as i32 + 1,
        create2: false,
    };
    txn(n + 1, body)
}

/// A transaction that writes this many bytes to the first znode.
fn set(zxid: i64, bytes: usize) -> Txn {
    let body = TxnBody::SetData {
        path: "/n0".into(),
        data: Some(vec![zxid as u8 | 1; bytes].into()),
        version: zxid as i32,
    };
    txn(zxid, body)
}

fn txn(zxid: i64, body: TxnBody) -> Txn {
    Txn {
        header: TxnHeader {
            session: SessionId(1),
            cxid: 1,
            zxid: Zxid(zxid),
            time_ms: 1_767_225_600_000 + zxid - 1,
        },
        body,
        digest: None,
    }
}

/// Every file with its bytes and the time of its last change.
fn state(dir: &Path) -> Vec<(PathBuf, Vec<u8>, SystemTime)> {
    let mut files: Vec<_> = fs::read_dir(dir.join("version-2"))
        .expect("there")
        .map(|entry| {
            let entry = entry.expect("there");
            let changed = entry.metadata().and_then(|found| found.modified());
            let bytes = fs::read(entry.path()).expect("there");
            (entry.path(), bytes, changed.expect("known"))
        })
        .collect();
    files.sort();
    files
}

fn backup(options: &[&str]) -> Value {
    zablab("backup", &[], options).unwrap_or_else(|why| panic!("{options:?}: {why}"))
}

/// What a command printed, and its exit code.
#[derive(Debug)]
struct Told {
    command: String,
    code: i32,
    out: String,
    err: String,
}

impl Told {
    fn of(mut program: Command) -> Self {
        let done = program.output().expect("it starts");
        Self {
            command: format!("{program:?}"),
            code: done.status.code().expect("nobody killed it"),
            out: String::from_utf8_lossy(&done.stdout).into_owned(),
            err: String::from_utf8_lossy(&done.stderr).into_owned(),
        }
    }

    #[track_caller]
    fn is(&self, code: i32, says: &[&str]) -> &Self {
        let all = format!("{}{}", self.out, self.err);
        assert_eq!(self.code, code, "{}: {all}", self.command);
        for words in says {
            assert!(
                all.contains(words),
                "{}: no {words:?} in {all}",
                self.command
            );
        }
        self
    }

    /// The `zxid` of the JSON.
    fn zxid(&self) -> Zxid {
        let json = self.json();
        let digits = json["zxid"].as_str().and_then(|it| it.strip_prefix("0x"));
        Zxid(i64::from_str_radix(digits.expect("it has one"), 16).expect("it is a number"))
    }

    fn json(&self) -> Value {
        serde_json::from_str(&self.out).unwrap_or_else(|_| panic!("no JSON: {self:?}"))
    }
}

fn told_in(room: &Path, line: &str) -> Told {
    let mut command = Command::new(program());
    command.current_dir(room);
    told_by(command, &line.split_whitespace().collect::<Vec<_>>())
}

fn told(options: &[&str]) -> Told {
    told_by(Command::new(program()), options)
}

fn told_by(mut program: Command, options: &[&str]) -> Told {
    program.arg("backup").args(options);
    Told::of(program)
}

/// Runs a command and kills it after this time. Returns true if it had already finished.
fn killed(options: &[&str], after: Duration) -> bool {
    let mut child = Command::new(program())
        .arg("backup")
        .args(options)
        .stdout(Stdio::null())
        .spawn()
        .expect("it starts");
    let start = Instant::now();
    let runs = |child: &mut Child| child.try_wait().expect("it is ours").is_none();
    while start.elapsed() < after && runs(&mut child) {
        std::thread::sleep(Duration::from_millis(1));
    }
    child.kill().expect("it is ours");
    child.wait().expect("it ends").success()
}

/// How long a command takes when nobody kills it.
fn time_of(options: &[&str]) -> Duration {
    program();
    let start = Instant::now();
    backup(options);
    start.elapsed()
}

/// Edits the manifest of a backup.
fn tamper(vault: &Path, id: &str, change: impl FnOnce(&mut Value)) {
    let path = vault.join(id).join("manifest.json");
    let told_there = fs::read_to_string(&path).expect("there");
    let mut manifest: Value = serde_json::from_str(&told_there).expect("a manifest");
    change(&mut manifest);
    fs::write(&path, manifest.to_string()).expect("written");
}

fn text(path: &Path) -> &str {
    path.to_str().expect("a path of the test")
}

sweep!(
    #[ignore = "slow"]
    a_backup_that_is_killed_is_whole_or_says_that_it_is_not
);
fn a_backup_that_is_killed_is_whole_or_says_that_it_is_not(extent: Extent) {
    let room = scratch("kill-backup");
    let home = room.join("home");
    data_dir(&home, 3);
    let first = room.join("first");
    let full = |vault: &Path| -> Vec<String> {
        [
            "full",
            "--from",
            text(&home),
            "--to",
            text(vault),
            "--rate",
            "8M",
        ]
        .map(str::to_owned)
        .to_vec()
    };
    let words = full(&first);
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let whole = time_of(&words);
    let before = state(&home);
    let mut interrupted = 0;
    let kills = extent.pick(KILLS / 4, KILLS);
    for kill in 1..=kills {
        let vault = room.join(format!("vault-{kill}"));
        let words = full(&vault);
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let ended = killed(&words, whole * kill / kills);
        assert_eq!(state(&home), before, "the source was changed");
        if vault.exists() {
            let listed = backup(&["list", "--vault", text(&vault)]);
            for known in listed["backups"].as_array().expect("a list") {
                let is_whole = known["state"] == "whole";
                assert!(!ended || is_whole);
                let judged = backup(&["verify", "--vault", text(&vault)]);
                assert_eq!(judged["backups"][0]["restorable"], is_whole, "{judged}");
                interrupted += u32::from(!is_whole);
            }
        }
        // The next command resumes the backup, or takes a new one.
        let answer = backup(&["full", "--from", text(&home), "--to", text(&vault)]);
        assert_eq!(answer["whole"], true);
        let judged = backup(&["verify", "--vault", text(&vault)]);
        for judged in judged["backups"].as_array().expect("a list") {
            assert_eq!(
                (&judged["restorable"], &judged["last"]),
                (&true.into(), &"0x1194".into())
            );
        }
        let left: Vec<_> = fs::read_dir(&vault)
            .expect("there")
            .filter(|e| {
                e.as_ref()
                    .is_ok_and(|e| e.path().to_string_lossy().ends_with(".taking"))
            })
            .collect();
        assert!(left.is_empty(), "{left:?}");
        fs::remove_dir_all(&vault).expect("ours");
    }
    assert!(
        interrupted > extent.pick(0, 3),
        "only {interrupted} were interrupted"
    );
}

sweep!(
    #[ignore = "slow"]
    an_increment_that_is_killed_harms_no_backup_and_is_resumed
);
fn an_increment_that_is_killed_harms_no_backup_and_is_resumed(extent: Extent) {
    let kills = extent.pick(3, 12);
    for kill in 0..kills {
        let room = scratch("kill-increment");
        let (home, vault) = (room.join("home"), room.join("vault"));
        let files = home.join("version-2");
        data_dir(&home, 0);
        // The full backup ends within the first log, so the increment begins with the rest of a file.
        fs::write(files.join("log.1"), &log_bytes(0)[..500_000]).expect("written");
        let take = |verb| [verb, "--from", text(&home), "--to", text(&vault)];
        let full = backup(&take("full"));
        (0..3).for_each(|log| add_log(&files, log * NODES / 4));
        let before = state(&home);

        let mut command = Command::new(program());
        command
            .arg("backup")
            .args(take("incremental"))
            .args(["--rate", "2M"]);
        let mut child = command.stdout(Stdio::null()).spawn().expect("it starts");
        let copied = || -> u64 {
            let files = fs::read_dir(vault.join("inc-2.taking"))
                .into_iter()
                .flatten()
                .flatten();
            files
                .filter_map(|file| Some(file.metadata().ok()?.len()))
                .sum()
        };
        while copied() <= 3_000_000 * kill / (kills - 1)
            && child.try_wait().expect("it is ours").is_none()
        {
            std::thread::sleep(Duration::from_millis(2));
        }
        child.kill().expect("it is ours");
        assert!(
            !child.wait().expect("it ends").success(),
            "it was not interrupted"
        );
        assert!(state(&home) == before, "the source was changed");
        let restore = |to: &str| {
            backup(&[
                "restore",
                "--vault",
                text(&vault),
                "--to",
                text(&room.join(to)),
            ])
        };
        assert_eq!(restore("meanwhile")["zxid"], full["zxid"]);

        add_log(&files, 3 * NODES / 4);
        let resumed = backup(&take("incremental"));
        assert!(
            resumed["resumed"] == true && resumed["whole"] == true,
            "{resumed}"
        );
        let wanted =
            zablab("recover", std::slice::from_ref(&home), &["--no-tree"]).expect("a verdict");
        let got = restore("afterwards");
        assert_eq!(
            (&got["zxid"], &got["digest"]),
            (&wanted["zxid"], &wanted["digest"])
        );
        fs::remove_dir_all(&room).expect("ours");
    }
}

sweep!(
    #[ignore = "slow"]
    a_restore_that_is_killed_leaves_a_whole_directory_or_none
);
fn a_restore_that_is_killed_leaves_a_whole_directory_or_none(extent: Extent) {
    let room = scratch("kill-restore");
    let (home, vault) = (room.join("home"), room.join("vault"));
    data_dir(&home, 4);
    backup(&["full", "--from", text(&home), "--to", text(&vault)]);
    let first = room.join("first");
    let whole = time_of(&["restore", "--vault", text(&vault), "--to", text(&first)]);
    let good = state(&first);
    let in_vault = || fs::read(vault.join("full-1/manifest.json")).expect("there");
    let manifest = in_vault();
    let kills = extent.pick(KILLS / 4, KILLS);
    for kill in 1..=kills {
        let to = room.join(format!("to-{kill}"));
        let words = ["restore", "--vault", text(&vault), "--to", text(&to)];
        killed(&words, whole * kill / kills);
        assert_eq!(in_vault(), manifest);
        if !to.join("version-2").exists() {
            assert_eq!(backup(&words)["restored"], true);
        }
        let bytes = |dir: &[(PathBuf, Vec<u8>, SystemTime)]| -> Vec<(String, Vec<u8>)> {
            let name = |path: &Path| {
                path.file_name()
                    .expect("a file")
                    .to_string_lossy()
                    .into_owned()
            };
            // The note of a restore ends with its time, which is all that may differ.
            let timeless = |path: &Path, bytes: &[u8]| {
                let mut bytes = bytes.to_vec();
                if path.ends_with("zablab-restore") {
                    let time = bytes.iter_mut().rev().skip(1);
                    time.take_while(|it| it.is_ascii_digit())
                        .for_each(|it| *it = b'0');
                }
                bytes
            };
            dir.iter()
                .map(|(path, bytes, _)| (name(path), timeless(path, bytes)))
                .collect()
        };
        assert!(bytes(&state(&to)) == bytes(&good), "another directory");
        assert!(!to.join("version-2.restoring").exists());
        fs::remove_dir_all(&to).expect("ours");
    }
}

#[test]
fn increments_go_on_and_a_cut_log_breaks_the_chain() {
    let room = scratch("chain");
    let (home, vault) = (room.join("home"), room.join("vault"));
    data_dir(&home, 1);
    let take = |verb: &str| backup(&[verb, "--from", text(&home), "--to", text(&vault)]);
    assert_eq!(take("full")["zxid"], "0x5dc");
    add_log(&home.join("version-2"), NODES / 4);
    let more = take("incremental");
    assert_eq!(
        (&more["zxid"], &more["backup"]["parent"]),
        (&"0xbb8".into(), &"full-1".into())
    );
    let list = backup(&["list", "--vault", text(&vault)]);
    assert_eq!(list["backups"].as_array().map(Vec::len), Some(2));

    let restored = room.join("restored");
    let before = "2026-01-01T00:00:02Z";
    let words = [
        "restore",
        "--vault",
        text(&vault),
        "--to",
        text(&restored),
        "--before",
        before,
    ];
    let answer = backup(&words);
    assert_eq!(
        (&answer["zxid"], &answer["epoch"]),
        (&"0x7d0".into(), &1_000.into())
    );
    let there = zablab("recover", &[restored], &["--no-tree"]).expect("a verdict");
    assert_eq!(there["zxid"], "0x7d0");
    let elsewhere = room.join("far");
    let far = [
        "restore",
        "--vault",
        text(&vault),
        "--to",
        text(&elsewhere),
        "--until",
        "2.1",
    ];
    assert_eq!(backup(&far)["restored"], false);

    let log = home
        .join("version-2")
        .join(&*log_writer::file_name(Zxid(NODES / 4 + 1)));
    let bytes = fs::read(&log).expect("there");
    fs::write(&log, &bytes[..200_000]).expect("cut");
    let broken = take("incremental");
    assert_eq!(broken["whole"], false);
    assert!(
        broken["why"]
            .as_str()
            .is_some_and(|why| why.contains("Take a full backup"))
    );
    // A flipped bit in the vault is detected.
    let kept = vault.join("full-1").join(&*log_writer::file_name(Zxid(1)));
    let mut bytes = fs::read(&kept).expect("there");
    bytes[5_000] ^= 1;
    fs::write(&kept, bytes).expect("spoiled");
    let judged = backup(&["verify", "--vault", text(&vault), "full-1"]);
    assert_eq!(judged["backups"][0]["restorable"], false);
}
