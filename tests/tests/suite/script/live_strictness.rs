//! Tests that a live run is no more lenient than real servers, or says so.

use zablab_core::base::Dice;
use zablab_core::base::rng::Subject;
use zablab_core::live::names_delays;
use zablab_tests::frames::{self, ints, request, sized};
use zablab_tests::outside::int_at;
use zablab_tests::rig::{Rig, replayed};
use zablab_tests::{Extent, seeds, sweep};

fn ask(rig: &mut Rig, socket: u64, bytes: &[u8]) -> Vec<u8> {
    rig.live.received(socket, bytes);
    rig.pass(100);
    rig.sent[&socket].last().cloned().unwrap_or_default()
}

fn multi(op: i32, parts: &[(i32, Vec<u8>)]) -> Vec<u8> {
    let header = |op| [ints(&[op]), vec![u8::from(op < 0)], ints(&[-1])].concat();
    let parts = parts
        .iter()
        .flat_map(|(op, body)| [header(*op), body.clone()]);
    request(1, op, &parts.chain([header(-1)]).collect::<Vec<_>>())
}

fn acl(permissions: i32) -> Vec<u8> {
    [ints(&[1, permissions]), sized(b"world"), sized(b"anyone")].concat()
}

#[test]
fn children_come_in_the_order_that_a_real_server_gave() {
    let mut rig = Rig::new("client a\na create /o\nrepeat 5 a create /o/lock- sequential\nrun 2s");
    let socket = rig.connect(1);
    let body = || [sized(b"/o"), vec![0]].concat();
    let real = [1, 0, 4, 3, 2]
        .map(|n| sized(format!("lock-{n:010}").as_bytes()))
        .concat();
    for frame in [
        request(1, 8, &[body()]),
        request(1, 12, &[body()]),
        multi(22, &[(8, body())]),
    ] {
        let reply = ask(&mut rig, socket, &frame);
        assert!(
            reply.windows(real.len()).any(|part| part == real),
            "{}",
            reply.escape_ascii()
        );
    }
}

#[test]
fn the_members_are_listed_without_reconfiguration_too() {
    let mut rig = Rig::new("ensemble servers=2 observers=1\nuntil quiet");
    let socket = rig.connect(1);
    let reply = ask(&mut rig, socket, &frames::get(1, "/zookeeper/config"));
    let (list, stat) = reply[24..].split_at(int_at(&reply, 20) as usize);
    assert_eq!(
        String::from_utf8_lossy(list),
        "server.1=zk1:2888:3888:participant\nserver.2=zk2:2888:3888:participant\n\
         server.3=zk3:2888:3888:observer\nversion=0"
    );
    let exists = request(2, 3, &[sized(b"/zookeeper/config"), vec![0]]);
    assert_eq!(&ask(&mut rig, socket, &exists)[20..], stat);
}

#[test]
fn a_word_waits_for_a_paused_server_and_conf_needs_a_quorum() {
    let mut rig = Rig::new("ensemble stopped=2,3\nrun 1s\npause 1");
    let sockets = [b"ruok", b"conf"].map(|word| rig.open(1, word));
    rig.run("run 20s\nresume 1");
    assert_eq!(rig.sent[&sockets[0]], [b"imok"]);
    assert!(rig.sent[&sockets[1]][0].ends_with(b"not currently serving requests\n"));
}

#[test]
fn each_difference_from_a_real_servers_defaults_is_named_once() {
    let mut rig = Rig::new("until quiet");
    let sockets: Vec<u64> = (0..60).map(|_| rig.connect(1)).collect();
    assert_eq!(rig.warnings.len(), 1);
    rig.connect(1);
    rig.connect(1);
    for socket in &sockets[58..] {
        let body = [sized(b"/t"), sized(b""), acl(31), ints(&[5, 0, 9_000])];
        ask(&mut rig, *socket, &request(1, 21, &body));
        ask(&mut rig, *socket, &request(2, 102, &[sized(b"")]));
    }
    let words = ["than the 10000 ms", "maxClientCnxns", "TTL", "SASL"];
    assert_eq!(rig.warnings.len(), words.len());
    for (warning, word) in rig.warnings.iter().zip(words) {
        assert!(warning.contains(word), "{warning}");
    }
}

#[test]
fn the_usual_limit_of_a_session_timeout_gets_no_warning() {
    let mut rig = Rig::new("ensemble tick=2s\nuntil quiet");
    rig.connect(1);
    assert_eq!(rig.warnings, [""; 0]);
}

#[test]
fn shortened_delays_are_recorded_and_make_a_write_quick() {
    assert!(names_delays("ensemble latency=1ms..5ms") && names_delays("ensemble fsync=3ms"));
    assert!(!names_delays(
        "# latency=1ms\nclient fsync\nnote \"fsync=1s\""
    ));
    let mut rig = Rig::new("client a\nuntil session a connected\nrun 1s");
    rig.live.shorten_delays();
    rig.run("a create /a\nuntil reply a OK within=3ms");
    rig.saved();
}

/// A well-formed operation, whose op code and flags need not fit each other.
fn random_operation(dice: &mut Dice) -> (i32, Vec<u8>) {
    let paths = [
        "/a",
        "/a",
        "/a/b",
        "/a/",
        "/b",
        "/",
        "/zookeeper",
        "/zookeeper/x",
        "/zookeeper/config",
        "/zookeeper/quota/a",
        "/zookeeper/quota/a/zookeeper_limits",
        "/zookeeper/quota/a/zookeeper_stats",
    ];
    let path = sized(dice.pick(&paths).as_bytes());
    let data = dice
        .pick(&[ints(&[-1]), sized(b""), sized(b"count=2,bytes=-1")])
        .clone();
    let (acl, version) = (
        acl(*dice.pick(&[31, 31, 31, 30, 23])),
        ints(&[*dice.pick(&[-1, -1, 0])]),
    );
    let flags = dice.below(8) as i32;
    let op = *dice.pick(&[
        1, 15, 19, 21, 1, 15, 2, 5, 7, 13, 3, 4, 12, 6, 103, 104, 106, 18,
    ]);
    let rest = match op {
        1 | 15 | 19 => [data, acl, ints(&[flags])].concat(),
        21 => [data, acl, ints(&[flags, 0, 500])].concat(),
        2 | 13 => version,
        5 => [data, version].concat(),
        7 => [acl, version].concat(),
        106 => ints(&[flags % 2]),
        18 => ints(&[1 + flags % 3]),
        _ => vec![u8::from(dice.chance(1, 2))],
    };
    (op, [path, rest].concat())
}

sweep!(
    #[ignore = "slow"]
    without_faults_only_a_release_breaks_a_guarantee_and_names_the_cause
);
fn without_faults_only_a_release_breaks_a_guarantee_and_names_the_cause(extent: Extent) {
    let (mut wrong, mut explained) = (Vec::new(), 0);
    for seed in seeds::or_fresh(1..=extent.seeds(400)) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let profile = *dice.pick(&["zablab", "zablab", "3.8.0", "3.9.4"]);
        let mut rig = Rig::new(&format!(
            "ensemble seed={seed} profile={profile}\nuntil quiet"
        ));
        let mut sockets = [rig.connect(1), rig.connect(3)];
        for _ in 0..80 {
            let socket = &mut sockets[dice.below(2) as usize];
            if rig.closed.contains(socket) {
                *socket = rig.connect(2);
            }
            let (op, body) = random_operation(&mut dice);
            let frame = if dice.chance(1, 4) {
                multi(
                    *dice.pick(&[14, 14, 22]),
                    &[(op, body), random_operation(&mut dice)],
                )
            } else {
                request(1, op, &[body])
            };
            rig.live.received(*socket, &frame);
            rig.pass(*dice.pick(&[0, 0, 5, 50, 4_000]));
        }
        let (replay, _) = replayed(&rig.saved(), u64::MAX);
        let verdicts = replay.timeline().expect("it has run").monitor().verdicts();
        for breach in verdicts.violations() {
            if profile != "zablab" && breach.assumption.is_some() {
                explained += 1;
            } else {
                wrong.push(format!("seed {seed}, {profile}: {breach:?}"));
            }
        }
    }
    assert!(wrong.is_empty() && explained > 0, "{}", wrong.join("\n"));
}
