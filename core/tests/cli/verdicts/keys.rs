//! Keys of `zoo.cfg` that a server ignores, because they are misspelt.

use super::configs::{Case, GOOD, NETTY, check};
use super::run;

#[test]
fn a_misspelt_key_gets_a_note_and_passes() {
    for (typed, meant) in [
        ("autopurge.purgeInteval", "autopurge.purgeInterval"),
        ("autopurge.purgeinterval", "autopurge.purgeInterval"),
        ("autoPurge.snapRetianCount", "autopurge.snapRetainCount"),
        ("MAX_CLIENT_CNXNS", "maxClientCnxns"),
        ("dataLogsDir", "dataLogDir"),
        ("4lw.command.whitelist", "4lw.commands.whitelist"),
        ("zookeeper.forceSync", "forceSync"),
        ("ssl.quorum.keystore.type", "ssl.quorum.keyStore.type"),
        ("metricsProvider.httpport", "metricsProvider.httpPort"),
        ("sever.4", "server.4"),
        ("Server.12", "server.12"),
        ("authprovider.1", "authProvider.1"),
    ] {
        let note = format!("zoo.cfg:8: {typed} has no effect; did you mean {meant}?");
        let home = Case::of(&format!("{GOOD}{typed}=1")).write();
        check(&home).is(0, &[&note, "starts at"]);
        let found = run(&home, "recover --check --config zoo.cfg --json").json();
        assert_eq!(found["warnings"][0], note);
    }
}

#[test]
fn a_misspelt_data_directory_is_named_beside_the_refusal() {
    let home = Case::of(&GOOD.replace("dataDir", "datadir")).write();
    check(&home).is(1, &["dataDir is not set", "did you mean dataDir?"]);
}

#[test]
fn real_keys_and_those_of_plugins_get_no_note() {
    let lines = [
        NETTY,
        "clientPort=2181\nsecureClientPort=2281\nmaxCnxns=9\nmaxClientCnxns=9",
        "syncEnabled=true\nobserver.syncEnabled=true\nsnapCount=9\nversion=1a",
        "4lw.commands.whitelist=*\nfsync.warningthresholdms=9\nrequest_throttle_stall_time=9",
        "leader.closeSocketAsync=true\nlearner.closeSocketAsync=true\nmultiRead.maxOps=9",
        "ssl.crl=true\nssl.quorum.ocsp=true\nssl.quorum.client.keyStore.type=PEM",
        "authProvider.1=a.B\nauthProvider.sasl=a.B\ngroup.1=1:2:3\nweight.1=1",
        "metricsProvider.httpPort=7000\nmetricsProvider.httpsPort=7443",
        "metricsProvider.className=org.example.Own\nmetricsProvider.httpPorts=1,2",
        "example.plugin.timeout=9\nowner=us\nrack1=a",
    ];
    let home = Case::of(&format!("{GOOD}{}", lines.join("\n"))).write();
    check(&home).is(0, &[]).lacks("did you mean");
    let marked = Case::of(&format!("\u{feff}{GOOD}")).write();
    check(&marked)
        .is(0, &["byte order mark"])
        .lacks("did you mean");
}
