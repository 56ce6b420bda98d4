//! A vault that a release has set up for `backup run` goes on working with the same policy.
//!
//! The tests look only at what the commands do, so `_job.json` may get another form. `job/zk` is
//! the server of all vaults in that folder, and has a write that no backup has. `job/srvr.txt` is
//! its answer to `srvr`, and `job/data/` has its directory as each backup of `job/vault` found it.

use std::fs;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::thread;
use std::time::SystemTime;

use serde_json::{Value, json};
use zablab_tests::released::Release;

use crate::catalog::{edit, put_under};
use crate::{exit_code, list, printed_json};

/// The first release that had the job.
const RELEASE: &str = "4d669788";
/// It was set up with `--full-every 3d --keep-days 30`. Its second chain began three days after the
/// first, and an hour before its last backup.
const VAULT: &str = "job/vault";
const CHAINS: [&[&str]; 2] = [&["full-1", "inc-2", "inc-3"], &["full-4", "inc-5"]];
/// It was set up with `--server-check off --restore-check off`.
const UNCHECKED: &str = "job/unchecked";
/// The first of its two chains has lost a file, and a job has raised the alarm for that.
const ALARMED: &str = "job/alarmed";
const HOUR_MS: i64 = 3_600_000;

fn run(release: &Release, line: &str) -> Value {
    printed_json(release, &format!("{line} --json")).expect(line)
}

/// Stands in for the server's client port, and returns that port.
fn serve(answer: String) -> u16 {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port is free");
    let port = listener.local_addr().expect("it is bound").port();
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let mut word = [0; 4];
            if stream.read_exact(&mut word).is_ok() && word == *b"srvr" {
                let _ = stream.write_all(answer.as_bytes());
            }
        }
    });
    port
}

fn manifests(release: &Release, vault: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(release.root().join(vault)).expect("it is archived");
    let all = entries.flatten().map(|it| it.path().join("manifest.json"));
    all.filter(|it| it.is_file()).collect()
}

/// Moves all backups in time, so that the newest has this age.
fn set_age(release: &Release, vault: &str, hours: i64) {
    let now = SystemTime::UNIX_EPOCH.elapsed().expect("the clock is set");
    let listed = run(release, &format!("backup list {vault}"));
    let times = list(&listed["backups"]).iter();
    let newest = times.filter_map(|it| it["taken_ms"].as_i64()).max();
    let shift = now.as_millis() as i64 - hours * HOUR_MS - newest.expect("it has a backup");
    for manifest in manifests(release, vault) {
        edit(&manifest, |it| {
            for key in ["started_ms", "taken_ms"] {
                it[key] = json!(it[key].as_i64().map(|ms| ms + shift));
            }
        });
    }
}

/// The archive has neutral paths and a neutral host, but after an upgrade the server is where it
/// was, and the last job ran an hour ago.
fn unpack_beside_its_server(vault: &str, is_serving: bool) -> Release {
    let release = Release::unpack(RELEASE);
    let root = fs::canonicalize(release.root()).expect("it was unpacked");
    let [job, catalog] = ["_job.json", "_catalog.json"].map(|it| root.join(vault).join(it));
    for file in manifests(&release, vault).iter().chain([&job, &catalog]) {
        edit(file, |it| put_under(&root, it));
    }
    let host = gethostname::gethostname().to_string_lossy().to_lowercase();
    edit(&job, |it| it["member"]["host"] = json!(host));
    set_age(&release, vault, 1);

    let port = serve(match is_serving {
        true => release.text("job/srvr.txt"),
        false => "This ZooKeeper instance is not currently serving requests\n".to_owned(),
    });
    let folder = release.root().display().to_string().replace('\\', "/");
    let config = (release.text("job/zoo.cfg"))
        .replace("dataDir=", &format!("dataDir={folder}"))
        .replace("clientPort=2181", &format!("clientPort={port}"));
    fs::write(root.join("job/zoo.cfg"), config).expect("it is a copy");
    release
}

fn chains(release: &Release, vault: &str) -> Vec<Value> {
    let listed = run(release, &format!("backup list {vault}"));
    let all = list(&listed["chains"]).iter();
    all.map(|it| it["backups"].clone()).collect()
}

/// Without a name, `restore` chooses the backup, which must have the server's present data.
fn assert_restores(release: &Release, vault: &str, name: Option<&str>) {
    let (name, data) = match name {
        Some(name) => (format!(" {name}"), format!("job/data/{name}")),
        None => (String::new(), "job/zk".to_owned()),
    };
    let line = format!("backup restore{name} --vault {vault} --to out");
    run(release, &line);
    run(release, &format!("diff {data} out"));
    fs::remove_dir_all(release.root().join("out")).expect("it was restored");
}

#[test]
fn its_chains_are_listed_verified_and_restored_to_their_data() {
    let release = Release::unpack(RELEASE);
    assert_eq!(json!(chains(&release, VAULT)), json!(CHAINS));
    run(&release, &format!("backup verify --vault {VAULT}"));
    for name in CHAINS.concat() {
        assert_restores(&release, VAULT, Some(name));
    }
    let line = format!("backup restore --vault {VAULT} --to out");
    run(&release, &line);
    run(&release, "diff job/data/inc-5 out");
}

#[test]
fn the_next_job_continues_the_newest_chain_with_an_increment() {
    let release = unpack_beside_its_server(VAULT, true);
    run(&release, &format!("backup run {VAULT}"));
    let continued = json!([CHAINS[0], ["full-4", "inc-5", "inc-6"]]);
    assert_eq!(json!(chains(&release, VAULT)), continued);
    run(&release, &format!("backup verify --vault {VAULT}"));
    assert_restores(&release, VAULT, None);
    for name in CHAINS.concat() {
        assert_restores(&release, VAULT, Some(name));
    }
}

/// The default policy would begin a chain after one day, and delete the first after seven.
#[test]
fn its_policy_says_when_a_chain_begins_and_when_one_is_deleted() {
    let release = unpack_beside_its_server(VAULT, true);
    for day in 1..=35 {
        set_age(&release, VAULT, 24);
        run(&release, &format!("backup run {VAULT}"));
        let chains = chains(&release, VAULT);
        let has_first = chains[0][0] == "full-1";
        match day {
            1..=2 => assert_eq!(chains.len(), 2, "day {day}: {chains:?}"),
            3 => assert_eq!(chains.len(), 3, "{chains:?}"),
            4..=28 => assert!(has_first, "day {day}: {chains:?}"),
            35 => assert!(!has_first, "{chains:?}"),
            _ => {}
        }
    }
    assert_restores(&release, VAULT, None);
}

#[test]
fn its_checks_stay_on_or_off() {
    let release = unpack_beside_its_server(VAULT, false);
    assert_eq!(exit_code(&release, &format!("backup run {VAULT}")), 1);

    let release = unpack_beside_its_server(UNCHECKED, false);
    let report = run(&release, &format!("backup run {UNCHECKED}"));
    assert!(list(&report["not_checked"]).len() >= 2, "{report}");
    assert_restores(&release, UNCHECKED, None);
}

#[test]
fn it_is_still_tied_to_its_member() {
    let release = unpack_beside_its_server(VAULT, true);
    fs::write(release.root().join("job/zk/myid"), "2\n").expect("it is a copy");
    assert_eq!(exit_code(&release, &format!("backup run {VAULT}")), 2);
    assert_eq!(json!(chains(&release, VAULT)), json!(CHAINS));
}

#[test]
fn an_alarm_that_it_has_raised_does_not_come_again() {
    let release = unpack_beside_its_server(ALARMED, true);
    run(&release, &format!("backup run {ALARMED}"));
    assert_restores(&release, ALARMED, None);
}
