//! Tests real programs as clients of the world: the bytes that they get, the checks of their runs, and their lines of script.

use zablab_core::history::{Timeline, classify};
use zablab_core::scenario::{parse, print, recorded};
use zablab_tests::frames::{self, ints, request, sized};
use zablab_tests::outside::{int_at, random_run, timeline_of};
use zablab_tests::rig::Rig;
use zablab_tests::{Extent, scripts, seeds, sweep};

/// Sends bytes, and returns the frames that arrive soon after.
fn ask(rig: &mut Rig, socket: u64, bytes: &[u8]) -> Vec<Vec<u8>> {
    let earlier = rig.sent[&socket].len();
    rig.live.received(socket, bytes);
    rig.pass(100);
    rig.sent[&socket][earlier..].to_vec()
}

fn word(rig: &mut Rig, server: u8, word: &str) -> String {
    let socket = rig.open(server, b"");
    String::from_utf8(ask(rig, socket, word.as_bytes()).concat()).expect("it is text")
}

#[track_caller]
fn assert_no_violation(mut timeline: Timeline, place: &str) {
    let (monitor, world) = timeline.monitor_mut();
    monitor.finish(world);
    let broken: Vec<_> = monitor.verdicts().violations().collect();
    assert!(broken.is_empty(), "{place}: {broken:#?}");
    assert_eq!(monitor.unjudged(), None, "{place}");
}

sweep!(
    #[ignore = "slow"]
    random_programs_break_no_guarantee_and_their_script_gives_the_same_run
);
fn random_programs_break_no_guarantee_and_their_script_gives_the_same_run(extent: Extent) {
    let (seeds, mut confirmed) = (extent.seeds(150), 0);
    for seed in seeds::or_fresh(1..=seeds) {
        let timeline = random_run(seed);
        let script = parse(&print::program(&recorded(&timeline))).expect("it was printed");
        let again = scripts::run(script, |_, _| {});
        assert_eq!(
            again.world().digest(),
            timeline.world().digest(),
            "seed {seed}"
        );
        // Only a program's own timeout ends a connection that has died in silence.
        let staying = timeline
            .world()
            .clients()
            .iter()
            .find(|it| !it.has_left() && !it.holds_dead_connection());
        assert_eq!(staying.map(|it| &it.name), None, "seed {seed}");
        confirmed += timeline
            .monitor()
            .ledger()
            .filter(|it| it.2.is_some())
            .count() as u64;
        assert_no_violation(timeline, &format!("seed {seed}"));
    }
    assert!(confirmed > 5 * seeds, "{confirmed}");
}

#[test]
fn replies_keep_their_xids_and_only_auth_overtakes() {
    let rig = &mut Rig::new("until quiet");
    let socket = rig.connect(1);
    let (ping, auth) = (
        request(-2, 11, &[]),
        request(-4, 100, &[ints(&[0]), sized(b"digest"), sized(b"a:b")]),
    );
    let burst = [
        frames::create(7, "/a", b""),
        ping.clone(),
        auth.clone(),
        frames::get(7, "/b"),
        ping,
        auth,
        frames::close(0),
    ];
    let replies = ask(rig, socket, &burst.concat());
    let headers: Vec<_> = replies
        .iter()
        .map(|it| (int_at(it, 4), int_at(it, 16)))
        .collect();
    assert_eq!(
        headers,
        [
            (-4, 0),
            (-4, 0),
            (7, 0),
            (-2, 0),
            (7, -101),
            (-2, 0),
            (0, 0)
        ]
    );
    assert!(rig.closed.contains(&socket));
}

#[test]
fn a_ping_makes_only_background_steps() {
    let rig = &mut Rig::new("until quiet");
    let socket = rig.connect(1);
    let before = rig.live.world().steps();
    assert_eq!(ask(rig, socket, &request(-2, 11, &[])).len(), 1);
    let timeline = timeline_of(rig);
    assert!(
        timeline
            .steps(before..timeline.len())
            .iter()
            .all(classify::is_background)
    );
}

#[test]
fn a_watch_that_is_renewed_with_any_xid_fires_for_a_missed_change() {
    let rig = &mut Rig::new("client a\na create /a\nuntil quiet");
    let socket = rig.connect(1);
    for xid in [-8, 5] {
        let renewal = request(xid, 101, &[ints(&[0, 0, 1]), sized(b"/a"), ints(&[0, 0])]);
        let replies = ask(rig, socket, &renewal);
        assert_eq!(
            replies[0],
            sized(&[ints(&[-1, -1, -1, 0, 3, 3]), sized(b"/a")].concat())
        );
        assert_eq!(int_at(&replies[1], 4), xid);
    }
    assert_no_violation(timeline_of(rig), "renewed");
}

#[test]
fn a_session_that_is_taken_over_without_its_zxid_may_read_older_data() {
    let rig = &mut Rig::new("ensemble sync-limit=40\nuntil quiet");
    let opened = rig.connect(1);
    let resume = frames::resume(&rig.sent[&opened][0]);
    // S3 still believes that it leads, while the others elect S2.
    rig.run("cut 1 3\ncut 2 3\ncrash 1 power\ncrash 2 power\nrestart 1\nrestart 2\nrun 2s");
    let first = rig.open(1, &resume);
    ask(rig, first, &frames::create(1, "/a", b""));
    let second = rig.open(3, &resume);
    assert_eq!(
        int_at(&ask(rig, second, &frames::get(1, "/a"))[1], 16),
        -101
    );
    assert!(rig.closed.contains(&first));
    assert_no_violation(timeline_of(rig), "taken over");
}

#[test]
fn an_old_handshake_gets_no_read_only_byte_and_an_expired_one_gets_zeros() {
    let rig = &mut Rig::new("until quiet");
    let old = rig.open(1, b"");
    let granted = ask(rig, old, &sized(&frames::handshake()[4..48])).concat();
    assert_eq!((int_at(&granted, 0), int_at(&granted, 8)), (36, 10_000));
    rig.run("expire c1\nrun 100ms");
    let again = rig.open(2, b"");
    let expired = sized(&[ints(&[0; 4]), sized(&[0; 16])].concat());
    assert_eq!(ask(rig, again, &frames::resume(&granted)), [expired]);
    assert_eq!(rig.closed, [old, again].into());
}

#[test]
fn a_read_only_server_takes_only_a_program_that_asks_for_it() {
    let rig = &mut Rig::new("ensemble read-only=yes local-sessions=yes stopped=2,3");
    assert_eq!(word(rig, 1, "isro"), "null");
    rig.pass(3_000);
    assert_eq!(word(rig, 1, "isro"), "ro");
    let writer = rig.connect(1);
    assert!(rig.closed.contains(&writer) && rig.sent[&writer].is_empty());
    let reader = rig.open(1, &[&frames::handshake()[..48], &[1]].concat());
    let replies = ask(rig, reader, &frames::create(1, "/a", b""));
    assert_eq!(
        (replies[0].last(), int_at(&replies[1], 16)),
        (Some(&1), -119)
    );
}

#[test]
fn a_server_beyond_a_partition_is_silent_for_newcomers_until_it_heals() {
    let rig = &mut Rig::new("until quiet\npartition 2,3 1");
    let socket = rig.connect(1);
    assert_eq!(word(rig, 1, "ruok"), "");
    assert!(rig.closed.is_empty() && rig.sent[&socket].is_empty());
    rig.run("heal\nuntil session c1 connected on=1");
    assert_eq!(word(rig, 1, "ruok"), "imok");
}

#[test]
fn programs_find_a_release_number_and_no_simulated_client_address() {
    let rig = &mut Rig::new("ensemble reconfig=yes profile=3.8.0\nuntil quiet");
    assert!(word(rig, 1, "envi").starts_with("Environment:\nzookeeper.version=3.8.0-"));
    assert!(word(rig, 3, "srvr").contains("\nMode: leader\n"));
    assert_eq!(word(rig, 1, "isro"), "rw");
    let socket = rig.connect(1);
    let reply = ask(rig, socket, &frames::get(1, "/zookeeper/config")).concat();
    let list = String::from_utf8_lossy(&reply[24..][..int_at(&reply, 20) as usize]);
    assert!(
        list.starts_with("server.1=zk1:2888:3888:participant\n") && !list.contains(';'),
        "{list}"
    );
}

#[test]
fn impossible_commands_are_refused_with_a_reason() {
    let rig = &mut Rig::new("until quiet");
    rig.connect(1);
    for (before, line, reason) in [
        ("", "c1 get /", "is a real program"),
        ("", "c1 close", "is a real program"),
        ("", "c1 read-only", "is a real program"),
        ("", "c1 recipe lock /l", "is a real program"),
        ("", "pause c1", "is a real program"),
        ("", "lose next reply op=setData", "create, set, delete"),
        ("", "crash next request power", "the word reply"),
        ("", "lose next reply create /lock", "op=create"),
        ("", "drop c1", "c1 drop"),
        ("", "ls /", "write: a ls /"),
        ("expire c1", "expire c1", "has no open session"),
        ("crash 3 power", "expire c1", "until leader"),
    ] {
        rig.run(before);
        let error = rig.error_of(line).unwrap_or_default();
        assert!(error.contains(reason), "{line}: {error}");
    }
}

#[test]
fn a_server_can_be_called_by_its_name_unless_a_client_has_it() {
    use zablab_core::scenario::{parse, print};

    let program = parse("client s2\ncrash S1 power\ncut s3 s2").expect("it is a script");
    assert!(print::program(&program).ends_with("crash 1 power\ncut 3 s2\n"));
}

#[test]
fn the_new_lines_print_as_they_are_written_and_their_words_can_still_name_clients() {
    let script = "zablab 1
outside c1 connect server=2 timeout=-1 session=0xffffffffffffffff password=hex:000102030405060708090a0b0c0d0e0f seen=0x100000002 read-only
outside c1 send op=-7 hex:
outside c1 hang-up
late next request 2s op=ls path=\"/a b\" client=c9 nth=3
crash next reply process
expire c1
client next server=1 timeout=4s
client expire server=1 timeout=4s
client outside server=1 timeout=4s
lose next 1 request
lose next request
expire get /a
outside get /a
";
    assert_eq!(print::program(&parse(script).expect("it is valid")), script);
}
