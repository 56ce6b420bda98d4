//! Configurations that a server refuses, and odd ones that it accepts. `real_servers::configs` gives the same table
//! to ZooKeeper's own parser.

use std::fs;
use std::path::{Path, PathBuf};

use super::{member, put, run};
use crate::datadirs::scratch;

/// A valid configuration of seven lines. `HOME` stands for the folder of a test case.
pub const GOOD: &str = "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=HOME/data\n\
    server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\n";
pub const NETTY: &str = "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory";
const ALONE: &str = "dataDir=HOME/data\nclientPort=2181\n";
const SINGLE: &str = "initLimit=10\nsyncLimit=5\ndataDir=HOME/data\nstandaloneEnabled=false\nserver.1=zk1:2888:3888\n";
const STATIC: &str = "initLimit=10\nsyncLimit=5\ndataDir=HOME/data\ndynamicConfigFile=HOME/zoo.cfg.dynamic.100000000\n";
const DYNAMIC: &str = "server.1=zk1:2888:3888:participant;0.0.0.0:2181\nserver.2=zk2:2888:3888:participant;0.0.0.0:2181\n";

/// Lines that make a server reject the configuration when they are appended to [`GOOD`].
const REFUSED: [&str; 50] = [
    "syncLimit=5)",
    "syncLimit=5 # ticks",
    "syncLimit=\"5\"",
    "syncLimit=",
    "initLimit=0",
    "initLimit=10\u{a0}",
    "tickTime=0",
    "tickTime=2s",
    "maxClientCnxns=2147483648",
    "clientPort=65536",
    "clientPort=-1",
    "clientPortAddress=127.0.0.1",
    "clientPortAddress=127.0.0.1:2181\nclientPort=2181",
    "clientPortAddress=10.0.0.256\nclientPort=2181",
    "clientPortAddress=127.0.0.1\nclientPort=0",
    "secureClientPortAddress=127.0.0.1",
    "ssl.authProvider=own\nsecureClientPort=2281",
    "minSessionTimeout=50000",
    "maxSessionTimeout=3000",
    "electionAlg=0",
    "peerType=follower",
    "reconfigEnabled=yes",
    "quorum.auth.learnerRequireSasl=true",
    "quorum.auth.serverRequireSasl=true\nquorum.auth.enableSasl=true",
    "metricsProvider.className=org.apache.zookeeper.metrics.Prometheus",
    "dataLogDir=",
    "dataLogDir=.",
    "ssl.keyStore.location=C:\\users\\zk",
    "server.4=",
    "server.4=zk4:2888:3888 ",
    "server.4=zk4:2888:3888;2181\t",
    "server.4=zk4:2888",
    "server.4=zk4:2888:2888",
    "server.4=zk4:2888:70000",
    "server.4=zk4:2888:3888:voter",
    "server.4=zk4:2888:3888:2181",
    "server.4=zk4:2888:3888;2181;tls",
    "server.4=::1:2888:3888",
    "server.4=[::1:2888:3888",
    "server.4=zk4:2888:3888|zk5:2888:3888",
    "server.x=zk4:2888:3888",
    "server.1=zk1:2888:3888;2182\nclientPort=2181",
    "server.1=zk1:2888:3888;2181\nclientPort=2181\nclientPortAddress=127.0.0.1",
    "server.1=zk1:2888:3888\ngroup.1=2:3",
    "group.1=1:2:3 ",
    "group.1=1:2:3:4",
    "group.1=1:2:3:1",
    "groupId=zookeeper",
    "weight.1=heavy\ngroup.1=1:2:3",
    "version=3.8.0",
];

/// Lines that a server accepts when they are appended to [`GOOD`].
const ACCEPTED: [&str; 23] = [
    "",
    "syncLimit = +5 \t",
    "syncLimit=x\nsyncLimit:5",
    "syncLimit=\\\n   5",
    "# C:\\users\\中文",
    "autopurge.snapRetainCount=-1",
    "minSessionTimeout=-1",
    "clientPort=0",
    "clientPortAddress=::1\nclientPort=2181",
    "clientPortAddress=zk1\nclientPort=2181",
    "peerType=OBSERVER",
    "reconfigEnabled=TRUE",
    "snapshot.trust.empty=yes",
    "no such setting",
    "metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider",
    "ssl.authProvider=own\nauthProvider.own=org.example.Own\nsecureClientPort=2281",
    "server.4=zk4:2888:3888:Observer ",
    "server.4=[::1]:2888:3888;[::1]:2181",
    "server.4=zk4:2888:3888;",
    "server.2=zk2:2888:3888;2182\nclientPort=2181",
    "server.1=zk1:2888:3888;zk1:2181\nclientPort=2181",
    "group.1=1:2\ngroup.2=3\nweight.3=0",
    "version=1a",
];

/// A server's files, and the expected message if it does not start.
pub struct Case {
    config: Vec<u8>,
    dynamic: Option<String>,
    myid: Option<&'static str>,
    says: Option<&'static str>,
}

impl Case {
    pub fn of(config: &str) -> Self {
        Self {
            config: config.into(),
            dynamic: None,
            myid: Some("1\n"),
            says: None,
        }
    }

    fn myid(self, myid: Option<&'static str>) -> Self {
        Self { myid, ..self }
    }

    fn dynamic(self, lines: &str) -> Self {
        let dynamic = Some(lines.to_owned());
        Self { dynamic, ..self }
    }

    fn refused(self, says: &'static str) -> Self {
        let says = Some(says);
        Self { says, ..self }
    }

    /// A new folder with `zoo.cfg` and `data`.
    pub fn write(&self) -> PathBuf {
        let home = scratch("config");
        let data = home.join("data");
        member(&data, self.myid.unwrap_or_default());
        if self.myid.is_none() {
            fs::remove_file(data.join("myid")).expect("it was just written");
        }
        let config = match str::from_utf8(&self.config) {
            Ok(text) => text.replace("HOME", &home.to_string_lossy()).into(),
            Err(_) => self.config.clone(),
        };
        put(&home.join("zoo.cfg"), config);
        if let Some(lines) = &self.dynamic {
            put(&home.join("zoo.cfg.dynamic.100000000"), lines);
        }
        home
    }
}

pub fn cases() -> Vec<Case> {
    let with = |lines: &str| Case::of(&format!("{GOOD}{lines}\n"));
    let without = |line: &str| Case::of(&GOOD.replace(line, ""));
    let mut cases: Vec<Case> = ACCEPTED
        .map(|lines| with(&format!("{lines}\n{NETTY}")))
        .into();
    cases.extend(REFUSED.map(|lines| with(lines).refused("does not start: zoo.cfg:8: ")));
    for myid in ["1 \n", " 1", "\u{feff}1", "", "one", "\n1"] {
        for config in [GOOD, ALONE] {
            cases.push(Case::of(config).myid(Some(myid)).refused("data/myid:1: "));
        }
    }
    for myid in ["0", "255", "1001", "-5", "9223372036854775807"] {
        let config = GOOD.replace("server.1", &format!("server.{myid}"));
        cases.push(Case::of(&config).myid(Some(myid)));
    }
    let utf_16 = format!("\u{feff}{GOOD}");
    let utf_16 = utf_16.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let observer = "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888:observer";
    let in_dynamic = |more: &str| Case::of(STATIC).dynamic(&format!("{DYNAMIC}{more}"));
    cases.extend([
        Case::of(&GOOD.replace('\n', "\r\n")).myid(Some("+01\r\nmore")),
        Case::of(&format!("\u{feff}{GOOD}")),
        Case::of(ALONE).myid(None),
        Case::of(&format!("{ALONE}server.1=zk1:2888:3888")).myid(Some("7")),
        Case::of(SINGLE),
        in_dynamic(""),
        Case {
            config: utf_16,
            ..Case::of("").refused("zoo.cfg:1: the file is in UTF-16")
        },
        Case::of(&format!("\u{feff}{ALONE}")).refused("zoo.cfg:1: a byte order mark"),
        Case::of(&format!("\u{feff}{SINGLE}")).refused("initLimit is not set"),
        without("initLimit=10\n").refused("initLimit is not set"),
        without("syncLimit=5\n").refused("syncLimit is not set"),
        without("dataDir=HOME/data\n").refused("dataDir is not set"),
        with("tickTime=-1").refused("zoo.cfg:8: minSessionTimeout"),
        with("weight.1=2").refused("zoo.cfg:5: there are groups or weights"),
        with("").myid(None).refused("there is no myid"),
        with("").myid(Some("4")).refused("no server.4"),
        with("server.-1=zk4:1:2").myid(Some("-1")).refused("is -1"),
        Case::of(SINGLE).myid(None).refused("there is no myid"),
        Case::of(SINGLE).myid(Some("2")).refused("no server.2"),
        Case::of(&SINGLE.replace("server.1", "#")).refused("zoo.cfg:4: "),
        Case::of(&format!("{ALONE}{observer}")).refused("zoo.cfg:4: "),
        Case::of(STATIC).refused("zoo.cfg:4: "),
        Case::of(&format!("{STATIC}{DYNAMIC}"))
            .dynamic(DYNAMIC)
            .refused("zoo.cfg:5: server.1 must not stand beside"),
        Case::of(&format!("{STATIC}clientPort=2182"))
            .dynamic(DYNAMIC)
            .refused("100000000:1: "),
        in_dynamic("version=100000000").refused("100000000:3: "),
        in_dynamic("tickTime=2000").refused("100000000:3: "),
        in_dynamic("server.3=zk3").refused("100000000:3: "),
        in_dynamic("").myid(Some("3")).refused("no server.3"),
    ]);
    cases
}

pub fn check(home: &Path) -> super::Done {
    run(home, "recover --check --config zoo.cfg")
}

#[test]
#[ignore = "slow"]
fn a_configuration_is_refused_with_its_line_or_passed_with_what_was_not_judged() {
    for case in cases() {
        let done = check(&case.write());
        println!("{}", String::from_utf8_lossy(&case.config));
        match case.says {
            Some(says) => done.is(1, &[says, "what to do: "]),
            None => done.is(0, &["starts at 0x100000001", "not judged: host names"]),
        };
    }
}

#[test]
fn a_broken_configuration_still_leads_to_the_data() {
    let home = Case::of(&format!("{GOOD}syncLimit=5)\npeerType=x")).write();
    let found = run(&home, "recover --config zoo.cfg --json")
        .is(0, &[])
        .json();
    assert_eq!(found["started"], false);
    assert_eq!(found["error"], found["setupErrors"][0]);
    assert!(found["setupErrors"][1].to_string().contains("zoo.cfg:9"));
    assert!(found["tree"]["/a"].is_object(), "{found}");
    run(&home, "backup full --config zoo.cfg --to vault").is(0, &[]);
    member(&home.join("two"), "2");
    let refused = "a real server does not start: zoo.cfg:8";
    run(&home, "boot data two --config zoo.cfg").is(1, &[refused, "once that is mended"]);
}

#[test]
fn what_depends_on_the_release_or_on_a_flag_can_be_said() {
    let home = Case::of(&format!("{GOOD}clientPort=0\nclientPortAddress=zk1")).write();
    check(&home).is(1, &["zoo.cfg:9"]);
    run(&home, "recover --check --config zoo.cfg --as 3.9.4").is(0, &[]);
    let home = Case::of(&format!("{GOOD}server.3=zk3:1:2|zk4:1:2")).write();
    check(&home).is(1, &["--multi-address"]);
    run(&home, "recover --check --config zoo.cfg --multi-address").is(0, &[]);
}

#[test]
fn directories_are_looked_for_where_a_server_looks() {
    let home = scratch("paths");
    member(&home.join("zk/数据"), "1");
    let check = || run(&home, "recover --check --config zk/conf/zoo.cfg");
    put(&home.join("zk/conf/zoo.cfg"), "dataDir=数据");
    check().is(2, &["zoo.cfg:1", "Latin-1", "dataDir=\\u6570\\u636e"]);
    put(&home.join("zk/conf/zoo.cfg"), "dataDir=\\u6570\\u636e");
    check().is(0, &["working directory", "zk/数据"]);
}

#[test]
fn a_copy_is_not_refused_for_a_dynamic_file_of_another_machine() {
    let home = Case::of(&STATIC.replace("HOME", "/elsewhere")).write();
    let check = || run(&home, "recover --check data --config zoo.cfg");
    check().is(0, &["the members are not known"]);
    let others = DYNAMIC.replace("server.1", "server.3");
    put(&home.join("zoo.cfg.dynamic.100000000"), others);
    check().is(1, &["no server.1"]);
}
