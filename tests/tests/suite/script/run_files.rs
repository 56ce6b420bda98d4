//! Tests that a run file repeats its live run, and what becomes of it when it is idle, full, cut or edited.

use zablab_core::base::rng::Subject;
use zablab_core::base::{Dice, Duration, ServerId};
use zablab_core::history::Keep;
use zablab_core::live::{Limits, ReplayProgress, RunFileEnding, RunReplay, has_last_line};
use zablab_core::storage::ReadFiles;
use zablab_core::world::outside::PLACES_MAX;
use zablab_tests::rig::{Rig, replayed, sample_file};
use zablab_tests::{Extent, frames, seeds, sweep};

const SET_UPS: [&str; 4] = [
    "ensemble seed=SEED tick=2s",
    // Fixed delays put many events on one instant.
    "ensemble seed=SEED latency=1ms..1ms fsync=1ms..1ms snap-count=10",
    "ensemble seed=SEED read-only=yes local-sessions=yes stopped=2,3",
    "ensemble seed=SEED\nclient a\na create /a \"0\"\nuntil quiet\nbeat ready",
];

/// `S` and `T` stand for servers, and `C` for a client.
const LINES: [&str; 24] = [
    "crash S power",
    "crash S process",
    "restart S",
    "restart T",
    "repeat 3 restart $i",
    "pause S",
    "resume S",
    "resume T",
    "cut S T",
    "cut S C",
    "partition 1,2 3",
    "heal",
    "heal",
    "expire C",
    "C drop",
    "lose S C reply",
    "lose next reply op=create",
    "late next request 300ms",
    "step 3",
    "until leader within=1s",
    "run 7ms",
    "snapshot S",
    "a set /a \"S\"",
    "note \"S\"",
];

fn act_at_random(rig: &mut Rig, dice: &mut Dice) {
    let server = dice.between(1, 3) as u8;
    let socket = (rig.sent.len() as u64).saturating_sub(dice.between(1, 4));
    let granted = rig.sent.get(&socket).and_then(|it| it.first()).cloned();
    match (dice.below(24), granted) {
        (0, Some(granted)) => drop(rig.open(server, &frames::resume(&granted))),
        (1, _) => drop(rig.open(server, &frames::handshake())),
        (2, _) => match dice.below(3) {
            0 => rig.live.closed(socket),
            1 => rig.live.received(socket, &frames::close(1)),
            _ => rig
                .live
                .received(socket, &frames::ints(&[dice.below(30) as i32])),
        },
        (3 | 4, _) => {
            let line = dice
                .pick(&LINES)
                .replace('S', &server.to_string())
                .replace('T', &(server % 3 + 1).to_string());
            let client = (rig.live.world().clients().len() as u64).saturating_sub(dice.below(3));
            rig.live
                .type_line(&line.replace('C', &format!("c{client}")));
        }
        (5, _) => rig.live.want_news(),
        (6..=9, _) => rig.pass(*dice.pick(&[1, 2, 30, 30, 300, 2_000])),
        (10, _) => rig
            .live
            .advance_to(rig.live.now() + Duration::from_us(dice.below(3_000))),
        _ => {
            let path = dice.pick(&["/a", "/a", "/a/b", "/订单，１", "/a b#\"{", "{"]);
            let data = *dice.pick::<&[u8]>(&[
                b"",
                b"1",
                b"\xff\0",
                b"a\r\nzablab end",
                "“$i”\u{2028}".as_bytes(),
            ]);
            let frame = dice.pick(&frames::assorted(path, data)).clone();
            for piece in frame.chunks(dice.between(1, 80) as usize) {
                rig.live.received(socket, piece);
            }
        }
    }
}

sweep!(
    #[ignore = "slow"]
    random_live_runs_replay_to_their_digest_in_any_pieces
);
fn random_live_runs_replay_to_their_digest_in_any_pieces(extent: Extent) {
    let (seeds, mut replies) = (extent.seeds(500), 0);
    for seed in seeds::or_fresh(1..=seeds) {
        let mut dice = Dice::new(seed, Subject::Generator);
        let mut rig = Rig::new(&dice.pick(&SET_UPS).replace("SEED", &seed.to_string()));
        (0..400).for_each(|_| act_at_random(&mut rig, &mut dice));
        let file = rig
            .saved()
            .replace('\n', dice.pick::<&str>(&["\n", "\r\n"]));
        replies += rig.sent.values().map(|it| it.len() as u64).sum::<u64>();

        let (mut replay, mut rest) = (RunReplay::new(Keep::Everything), file.chars());
        loop {
            match replay.advance(dice.below(50), &mut ()) {
                ReplayProgress::More => {}
                ReplayProgress::NeedsInput if !rest.as_str().is_empty() => {
                    replay.feed(
                        &rest
                            .by_ref()
                            .take(dice.below(200) as usize)
                            .collect::<String>(),
                    );
                }
                end => {
                    break assert_eq!(
                        end,
                        ReplayProgress::Ended(RunFileEnding::Complete),
                        "seed {seed}"
                    );
                }
            }
        }
        assert_eq!(
            (replay.difference(), replay.line() as usize),
            (None, file.lines().count())
        );
        let timeline = replay.into_timeline().expect("it has run");
        assert_eq!(
            timeline.world().digest(),
            rig.live.world().digest(),
            "seed {seed}"
        );
        assert_eq!(
            timeline.monitor().verdicts().violations().next(),
            None,
            "seed {seed}"
        );
    }
    assert!(replies > 20 * seeds, "only {replies} replies");
}

#[test]
fn an_idle_run_writes_only_while_a_page_waits() {
    let mut rig = Rig::new("ensemble tick=2s");
    rig.pass(3_600_000);
    assert_eq!(rig.file.lines().count(), 4);
    assert!(rig.file.contains("data and credentials"));
    let seen = |rig: &Rig| {
        replayed(&rig.file, u64::MAX)
            .0
            .into_timeline()
            .expect("it has begun")
    };
    rig.live.want_news();
    let steps = rig.live.world().steps();
    rig.pass(1);
    assert_eq!(seen(&rig).len(), steps);

    rig.open(1, &frames::handshake());
    rig.live.want_news();
    rig.pass(60);
    assert_ne!(seen(&rig).world().clients()[0].session.0, 0);

    let mut dead = Rig::new("ensemble stopped=all");
    dead.live.want_news();
    dead.pass(1_000);
    assert_eq!(seen(&dead).now(), dead.live.now());
}

#[track_caller]
fn assert_ends_at_limit(rig: &mut Rig, limits: Limits) {
    rig.live.finish();
    rig.pass(0);
    let (replay, end) = replayed(&rig.file, limits.steps + 1);
    assert_eq!(
        (end, replay.difference()),
        (ReplayProgress::Ended(RunFileEnding::Limit), None)
    );
    assert!(rig.file.len() as u64 <= limits.bytes && has_last_line(&rig.file));
    assert_eq!(
        rig.notices
            .iter()
            .filter(|it| it.contains("its limit"))
            .count(),
        1
    );
}

#[test]
#[ignore = "slow"]
fn at_any_limit_the_file_keeps_the_beginning_and_the_servers_go_on() {
    let by_steps = (0..200).map(|steps| Limits {
        steps,
        ..Limits::default()
    });
    let by_bytes = (60..160).map(|it| Limits {
        bytes: it * 10,
        ..Limits::default()
    });
    for limits in by_steps.chain(by_bytes) {
        let mut rig = Rig::with_limits("ensemble", limits);
        let socket = rig.connect(1);
        for xid in 1..=30 {
            rig.live
                .received(socket, &frames::create(xid, &format!("/n{xid}"), b"1"));
            rig.pass(3);
        }
        rig.run("until quiet\nexpect data /n30 \"1\"");
        assert_eq!(rig.sent[&socket].len(), 31);
        assert!(
            rig.error_of("expect lost none")
                .is_some_and(|it| it.contains("needs the history"))
        );
        assert_ends_at_limit(&mut rig, limits);
    }
}

#[test]
fn after_the_limit_neither_history_nor_disks_grow() {
    let mut rig = Rig::with_limits(
        "ensemble servers=1",
        Limits {
            steps: 0,
            ..Limits::default()
        },
    );
    let socket = rig.connect(1);
    for xid in 1..=1_000 {
        rig.live
            .received(socket, &frames::set(xid, "/", &[b'x'; 40_000]));
        rig.pass(50);
    }
    assert_eq!(rig.sent[&socket].len(), 1_001);
    let (world, disk) = (rig.live.world(), &rig.live.world().host(ServerId(1)).disk);
    let bytes: u64 = disk
        .names()
        .iter()
        .filter_map(|it| Some(disk.content(it)?.len()))
        .sum();
    assert!((4 << 20..24 << 20).contains(&bytes), "{bytes} bytes");
    assert!(world.clients()[0].history.len() < 500);
}

#[test]
#[ignore = "slow"]
fn ended_sessions_free_their_place() {
    let mut rig = Rig::new("ensemble servers=1");
    for _ in 0..PLACES_MAX + 50 {
        let socket = rig.open(1, &[frames::handshake(), frames::close(1)].concat());
        rig.pass(100);
        assert_eq!(rig.sent[&socket].len(), 2);
    }
    assert!(rig.live.world().clients().len() <= PLACES_MAX);
    assert_ends_at_limit(&mut rig, Limits::default());
}

#[test]
fn a_file_that_is_cut_anywhere_gives_its_beginning() {
    let file = sample_file();
    let first = file.find("client a").expect("it follows the ensemble line");
    for length in (first..file.len() - 1).rev().step_by(3) {
        let (replay, end) = replayed(&file[..length], u64::MAX);
        assert_eq!(
            (end, replay.difference()),
            (ReplayProgress::Ended(RunFileEnding::Cut), None),
            "{length}"
        );
    }
}
