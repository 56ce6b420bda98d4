//! Tests the driver of a live run: its set-up, the names of clients, bad connections and typed lines.

use zablab_core::base::{Duration, Instant};
use zablab_core::live::{Limits, Live, default_set_up};
use zablab_core::scenario::{Images, parse, print};
use zablab_tests::frames;
use zablab_tests::rig::Rig;

fn usual() -> Rig {
    Rig::new(&print::program(&default_set_up(1_800_000_000_123)))
}

fn names(rig: &Rig) -> Vec<&str> {
    rig.live
        .world()
        .clients()
        .iter()
        .map(|it| &*it.name)
        .collect()
}

#[test]
fn real_time_begins_when_the_servers_that_can_serve_do() {
    let mut rig = usual();
    assert_eq!(rig.live.world().config().tick, Duration::from_s(2));
    rig.run("expect synced 1\nexpect synced 2\nexpect synced 3");
    Rig::new("partition 1,2 3").run("expect synced 1\nexpect not synced 3");
    assert_eq!(Rig::new("ensemble stopped=2,3").live.now(), Instant::ZERO);
    let wrong = parse("until quiet\nexpect crash 1").expect("it is well-formed");
    let error = Live::start(wrong, Images::new(), Limits::default()).expect_err("S1 runs");
    assert!(
        error
            .to_string()
            .starts_with("2:1: expect crash 1 failed: S1 is"),
        "{error}"
    );
}

#[test]
fn a_name_belongs_to_a_session_and_failed_attempts_use_none_up() {
    let mut rig = Rig::new("ensemble stopped=2,3\nclient c2");
    for _ in 0..20 {
        let refused = rig.connect(1);
        assert!(rig.closed.contains(&refused) && rig.sent[&refused].is_empty());
    }
    rig.run("start 2\nuntil quiet");
    let first = rig.connect(1);
    let mut granted = rig.sent[&first][0].clone();
    let moved = rig.open(2, &frames::resume(&granted));
    rig.run("until session c1 connected on=2");
    assert!(rig.closed.contains(&first));
    assert_eq!(names(&rig), ["c2", "c1"]);

    // This byte is part of the password.
    granted[30] ^= 1;
    for _ in 0..3 {
        let stranger = rig.open(1, &frames::resume(&granted));
        rig.pass(100);
        assert!(rig.closed.contains(&stranger) && !rig.closed.contains(&moved));
    }
    let last = rig.connect(1);
    assert_eq!(names(&rig), ["c2", "c1", "c3"]);
    rig.live.received(last, &frames::close(1));
    rig.run("run 100ms\nexpire c1\nrun 100ms");
    let ends = [
        "c3 has closed its session.",
        "The session of c1 has expired.",
    ];
    assert!(
        rig.notices.ends_with(&ends.map(String::from)),
        "{:?}",
        rig.notices
    );
    rig.saved();
}

#[test]
fn bad_and_stalled_connections_are_closed_alone() {
    let mut rig = usual();
    let (good, half) = (rig.connect(1), rig.connect(1));
    rig.live.received(half, &frames::get(1, "/")[..7]);
    let mute = rig.open(1, b"");
    let bad = [
        frames::ints(&[2 << 20]),
        frames::ints(&[-1]),
        frames::sized(b"x"),
    ]
    .map(|it| rig.open(1, &it));
    rig.pass(9_000);
    assert_eq!(rig.closed, bad.into());
    rig.pass(1_000);
    assert!(rig.closed.contains(&half) && rig.closed.contains(&mute));
    for byte in frames::create(1, "/a", b"1") {
        rig.live.received(good, &[byte]);
    }
    rig.run("until data /a \"1\"");
    rig.saved();
}

#[test]
fn a_burst_waits_in_its_socket_and_is_answered_in_order() {
    let mut rig = usual();
    let socket = rig.connect(1);
    let burst: Vec<u8> = (1..=5_000).flat_map(|xid| frames::get(xid, "/")).collect();
    rig.live.received(socket, &burst);
    rig.live.hold(socket, true);
    rig.pass(15_000);
    assert_eq!(
        (rig.sent[&socket].len(), rig.live.wants_bytes(socket)),
        (101, false)
    );
    rig.live.hold(socket, false);
    rig.pass(1_000);
    let xids = rig.sent[&socket][1..].iter().map(|it| &it[4..8]);
    assert!(xids.eq((1..=5_000).map(i32::to_be_bytes)));
    assert!(rig.live.wants_bytes(socket));
}

#[test]
fn typed_lines_wait_for_each_other_but_the_page_does_not() {
    let mut rig = usual();
    let typed = ["until crash 2", "run 3s", "", "until session c1 connected"];
    typed.iter().for_each(|it| rig.live.type_line(it));
    rig.pass(5_000);
    assert_eq!(rig.answers, []);
    rig.live.submit(7, "crash 2 process");
    for (ms, answers) in [(0, 2), (2_999, 2), (1, 4)] {
        rig.pass(ms);
        assert_eq!(rig.answers.len(), answers);
    }
    rig.connect(1);
    let done = rig.answers.iter().filter(|it| it.ok).map(|it| &*it.line);
    assert!(done.eq(["crash 2 process"].into_iter().chain(typed)));
}

#[test]
fn a_wrong_line_gets_its_reason_and_the_run_goes_on() {
    let mut rig = usual();
    for (line, reason) in [
        ("crahs 1", "did you mean \"crash\""),
        ("restart 1", "server 1 is up"),
        ("expect crash 1", "failed: S1 is"),
        ("until crash 1 within=1s", "failed: S1 is"),
        ("cut 1 c1", "c1"),
        ("client a bogus=1", "bogus"),
        ("ensemble servers=5", "running already"),
        ("add 4", "spare="),
        ("expect crash 4", "from 1 to 3"),
        ("at 1ms", "has passed"),
        ("ls /", "zkCli"),
        ("outside c1 connect server=1 timeout=1000", "real program"),
        (&"x".repeat(70_000), "at most 65536"),
    ] {
        let error = rig.error_of(line).unwrap_or_default();
        assert!(error.contains(reason), "{line}: {error}");
    }
    rig.run("\u{feff}client a\r\nrepeat 2 {\na multi {\ncreate /n$i “x”\n}\nuntil reply a OK\n}\nexpect committed /n2\nstep 3");
    rig.saved();
}
