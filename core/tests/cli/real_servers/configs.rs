//! Compares the verdicts of `recover --check` on configurations with those of ZooKeeper's own parser, run in one Java process.
//! What the parser does not decide, such as ports and elections, is compared with running servers.
#![cfg(unix)]

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use zablab_tests::{Extent, sweep};

use crate::datadirs::{scratch, test_data};
use crate::verdicts::configs::{Case, GOOD, NETTY, cases};
use crate::verdicts::{members, run, starts};

/// Every key that the parser knows and that takes no path or host, and two that it does not know.
const KEYS: &str = "clientPort secureClientPort observerMasterPort clientPortListenBacklog tickTime maxClientCnxns \
    minSessionTimeout maxSessionTimeout initLimit syncLimit connectToLearnerMasterLimit electionAlg peerType \
    localSessionsEnabled localSessionsUpgradingEnabled quorumListenOnAllIPs syncEnabled standaloneEnabled \
    reconfigEnabled autopurge.snapRetainCount autopurge.purgeInterval sslQuorum portUnification \
    sslQuorumReloadCertFiles quorum.auth.enableSasl quorum.auth.serverRequireSasl quorum.auth.learnerRequireSasl \
    quorum.cnxn.threads.size jvm.pause.monitor jvm.pause.info-threshold.ms jvm.pause.warn-threshold.ms \
    jvm.pause.sleep.time.ms multiAddress.enabled multiAddress.reachabilityCheckEnabled \
    multiAddress.reachabilityCheckTimeoutMs oraclePath server.4 group.1 weight.1 version snapCount forceSync";
const VALUES: [&str; 8] = ["", "0", "3 ", "-1", "70000", "3000000000", "True", "no"];

/// Lines that define ensemble members. Each is also tried with one character left out or replaced.
const LINES: [&str; 4] = [
    "server.4=zk4:1:2;3;4",
    "server.4=zk4:1:2:observer;zk4:3",
    "server.4=[::1]:1:2;[::1]:3",
    "group.1=1:2:3",
];

fn more_lines() -> Vec<String> {
    let keys = KEYS.split_whitespace();
    let mut lines: Vec<String> = keys
        .flat_map(|key| VALUES.map(|value| format!("{key}={value}")))
        .collect();
    for line in LINES {
        for at in 0..line.len() {
            let changed = |sign| format!("{}{sign}{}", &line[..at], &line[at + 1..]);
            lines.extend(["", " ", ":", ";", "|"].map(changed));
        }
    }
    lines
}

#[test]
#[ignore = "starts real servers: cargo xtask test oracle"]
fn a_configuration_is_refused_exactly_when_zookeepers_parser_refuses_it() {
    let more = more_lines().into_iter();
    let more = more.map(|line| Case::of(&format!("{GOOD}{NETTY}\n{line}\n")));
    let homes: Vec<PathBuf> = cases()
        .into_iter()
        .chain(more)
        .map(|it| it.write())
        .collect();
    let oracle = test_data().join("oracle");
    let jars = Command::new("python3")
        .arg(oracle.join("server.py"))
        .arg("classpath")
        .output();
    let jars = String::from_utf8(jars.expect("python3 is here").stdout).expect("paths");
    // Give Java a hosts file, so that it sends no DNS queries.
    let hosts = scratch("hosts").join("hosts");
    fs::write(&hosts, "127.0.0.1 localhost zk1\n").expect("a file of the test");
    let done = Command::new("java")
        .arg(format!("-Djdk.net.hosts.file={}", hosts.display()))
        .args([
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
            "-cp",
            jars.trim(),
        ])
        .arg(oracle.join("Parse.java"))
        .args(homes.iter().map(|home| home.join("zoo.cfg")))
        .output()
        .expect("java is here");
    let told = String::from_utf8_lossy(&done.stdout);
    let complaints = String::from_utf8_lossy(&done.stderr);
    assert_eq!(told.lines().count(), homes.len(), "{complaints}");
    let mut wrong = Vec::new();
    for (home, theirs) in homes.iter().zip(told.lines()) {
        let ours = run(home, "recover --check --config zoo.cfg --as 3.8.0");
        if ours.code != i32::from(theirs != "accepted") {
            let config = fs::read(home.join("zoo.cfg")).expect("it was written");
            let config = String::from_utf8_lossy(&config);
            wrong.push(format!("{config}really {theirs}\nhere {}", ours.told));
        }
    }
    println!("{} configurations", homes.len());
    super::none(&wrong);
}

/// Starts a real server from each configuration, and returns the first letter of each one's mode.
fn modes(configs: impl IntoIterator<Item = PathBuf>) -> String {
    let script = test_data().join("oracle/start.py");
    let done = Command::new("python3").arg(script).args(configs).output();
    let done = done.expect("python3 is here");
    assert!(done.status.success(), "{done:?}");
    let modes: Vec<_> = serde_json::from_slice(&done.stdout).expect("it is JSON");
    modes.iter().map(members::letter).collect()
}

sweep!(
    #[ignore = "starts real servers: cargo xtask test oracle"]
    a_real_server_serves_exactly_when_the_check_passes
);
fn a_real_server_serves_exactly_when_the_check_passes(extent: Extent) {
    let cases = extent.every(3, starts::cases());
    super::none(&super::side_by_side(&cases, |(case, code, _)| {
        let config = case.write().join("zoo.cfg");
        let mode = modes([config.clone()]);
        let is_alike = *code == i32::from(mode == "-");
        is_alike
            .then_some(())
            .ok_or(format!("{}: really {mode}", config.display()))
    }));
}

sweep!(
    #[ignore = "starts real servers: cargo xtask test oracle"]
    real_servers_take_the_roles_that_their_member_list_gives_in_boot
);
fn real_servers_take_the_roles_that_their_member_list_gives_in_boot(extent: Extent) {
    super::none(&super::side_by_side(
        &extent.every(3, members::CASES),
        |(list, more, given, ours)| {
            let home = members::ensemble(list, more, given);
            let theirs = modes(given.iter().map(|it| home.join(format!("{it}.cfg"))));
            (theirs == *ours)
                .then_some(())
                .ok_or(format!("{list} {more}: really {theirs}, here {ours}"))
        },
    ));
}
