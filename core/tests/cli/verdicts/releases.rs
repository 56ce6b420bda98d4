//! What `--as` changes about a `zoo.cfg`, and what it advises for a release that it does not know.

use super::configs::{Case, GOOD, NETTY, check};
use super::{Done, member, put, run};
use crate::datadirs::scratch;

const PROMETHEUS: &str =
    "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";

fn check_as(release: &str, lines: &str) -> Done {
    let home = Case::of(&format!("{GOOD}{lines}\n")).write();
    let line = format!("recover --check --config zoo.cfg --as {release}");
    run(&home, &line)
}

#[test]
fn every_verdict_that_is_wrong_for_3_10_leads_to_that_release() {
    for (lines, usual, older) in [
        ("clientPort=2181\nsecureClientPort=2281", 1, 1),
        ("clientPort=8080", 0, 0),
        ("clientPort=8080\nautopurge.purgeInterval=30m", 0, 1),
        ("server.1=zk1:2888:8080", 1, 1),
        ("server.1=zk1:2888:3888;2181;2281", 1, 1),
        ("server.2=zk2:2888:3888;;2281", 0, 1),
    ] {
        let next = ["use --as 3.10.0"];
        check(&Case::of(&format!("{GOOD}{lines}")).write()).is(usual, &next);
        check_as("3.8.0", lines).is(older, &next);
        check_as("3.9.4", lines).is(older, &next);
        check_as("3.10.0", lines)
            .is(0, &["starts at"])
            .lacks("zoo.cfg:");
    }
}

#[test]
fn release_3_10_has_faults_of_its_own() {
    let nio = NETTY.replace("Netty", "NIO");
    let metrics = |lines: &str| format!("{PROMETHEUS}\n{lines}");
    for (lines, code, says) in [
        (&*format!("secureClientPort=2281\n{nio}"), 1, "names NIO"),
        ("admin.serverPort=3888", 0, "starts"),
        ("admin.serverPort=3888\nadmin.enableServer=1", 0, "starts"),
        ("admin.serverPort=3888\nadmin.enableServer=True", 1, "both"),
        ("autopurge.purgeInterval=30min", 1, "must be a whole number"),
        ("autopurge.purgeInterval=597", 0, "overflows"),
        ("autopurge.purgeInterval=30d", 0, "overflows"),
        (PROMETHEUS, 1, "Prometheus needs a port"),
        (&metrics("metricsProvider.httpPort=3888"), 1, "both 3888"),
        (&metrics("metricsProvider.httpsPort=3888"), 1, "both 3888"),
        (
            &metrics("metricsProvider.httpsPort=7443\nclientPort=7000"),
            0,
            "starts",
        ),
        (
            &metrics("metricsProvider.httpsPort=7000\nmetricsProvider.httpPort=7000"),
            0,
            "starts",
        ),
    ] {
        check_as("3.10.0", lines).is(code, &[says]).lacks("--as");
    }
    for (release, hours) in [("3.10.0", 596), ("3.9.4", 597)] {
        let done = check_as(release, &format!("autopurge.purgeInterval={hours}"));
        done.is(0, &[]).lacks("overflows");
    }
}

#[test]
fn release_3_10_behaves_as_3_9_4_in_every_verb() {
    let home = scratch("releases");
    for id in ["1", "2"] {
        member(&home.join(id), id);
    }
    // A server of 3.8.0 does not start with an empty last log.
    put(&home.join("1/version-2/log.100000002"), "");
    run(&home, "recover 1 --check").is(1, &["does not start"]);
    put(&home.join("a.zab"), "ensemble servers=3\nuntil leader");
    for verb in ["recover 1 --check", "boot 1 2", "diff 1 2", "run a.zab"] {
        let told = |release| {
            let done = run(&home, &format!("{verb} --as {release}"));
            done.is(0, &[]).told.clone()
        };
        assert_eq!(told("3.10.0"), told("3.9.4"), "{verb}");
    }
    for verb in ["explore", "replay"] {
        run(&home, &format!("{verb} --help")).is(0, &["3.9.4, 3.10.0"]);
    }
}

#[test]
fn a_backup_reads_the_lines_of_3_10_without_being_told() {
    let lines = "server.1=zk1:2888:3888;2181;2281\nautopurge.purgeInterval=30m";
    let home = Case::of(&format!("{GOOD}{lines}")).write();
    run(&home, "backup full --config zoo.cfg --to vault").is(0, &[]);
}

#[test]
fn a_release_in_between_gets_its_own_next_step() {
    let home = scratch("releases");
    let both = "use --as 3.9.4, and then check with --as 3.8.0";
    for (release, says) in [
        ("3.7.2", &["up to 3.8.4, use --as 3.8.0"][..]),
        ("3.8.4", &["up to 3.8.4, use --as 3.8.0"]),
        ("3.8.5", &["from 3.8.5 on", both]),
        ("3.9.2", &["3.9.0 to 3.9.2", both]),
        ("3.9.3", &["on, use --as 3.9.4"]),
        ("v3.9.7-1", &["on, use --as 3.9.4"]),
        ("3.9", &["on, use --as 3.9.4"]),
        ("3.10", &["use --as 3.10.0"]),
        ("3.10.1", &["use --as 3.10.0"]),
    ] {
        run(&home, &format!("recover data --as {release}")).is(2, says);
    }
}
