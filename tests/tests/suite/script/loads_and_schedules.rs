//! Tests of the script features that experiments need: a writer with a rate, a wait that is a
//! range, and the restore of a schedule's newest backup.

use zablab_core::base::{Duration, Instant};
use zablab_core::scenario::{Progress, Runner, print, recorded};
use zablab_core::world::client::Client;
use zablab_tests::rig::Rig;

use super::loops_and_messages::{passes, played};

const ONE_SERVER: &str = "ensemble servers=1\nuntil quiet\nclient a\na create /n\nuntil quiet\n";

fn writer(runner: &Runner) -> &Client {
    &runner.world().clients()[0]
}

/// When the writer made each `setData`.
fn turns(runner: &Runner) -> Vec<Instant> {
    let requests = writer(runner).history.iter();
    let writes = requests.skip(1).filter(|it| it.request.is_write());
    writes.map(|it| it.invoked).collect()
}

fn script_of(runner: &Runner) -> String {
    print::program(&recorded(runner.timeline()))
}

#[test]
fn a_rate_is_exact_and_even_although_the_disk_is_slow() {
    for rate in [1, 3, 7, 400, 1_600] {
        let script = ONE_SERVER.replace("servers=1", "servers=1 fsync=200ms");
        let script = format!("{script}a recipe write /n per-second={rate}\nrun 1100ms\n");
        let turns = turns(&passes(&script));
        assert_eq!(turns[rate].since(turns[0]), Duration::from_s(1), "{rate}");
        for [earlier, later] in turns.array_windows() {
            let gap = later.since(*earlier).as_us();
            assert!(gap.abs_diff(1_000_000 / rate as u64) <= 1, "{rate}: {gap}");
        }
    }
}

#[test]
fn without_a_rate_the_writer_still_waits_for_each_reply() {
    let script = ONE_SERVER.replace("servers=1", "servers=1 fsync=600ms");
    let turns = turns(&passes(&format!("{script}a recipe write /n\nrun 2s\n")));
    assert_eq!(turns[1].since(turns[0]), Duration::from_ms(750));
}

#[test]
fn a_writer_with_a_rate_holds_at_most_a_thousand_requests() {
    let script = "a recipe write /n per-second=10000\nrun 20ms\npause 1\nrun 500ms\n";
    let runner = passes(&format!("{ONE_SERVER}{script}"));
    assert_eq!(writer(&runner).pending(), 1_000);
}

#[test]
fn a_writer_with_a_rate_outlives_a_delete_a_lost_leader_and_its_session() {
    for fault in ["b delete /n", "crash 3 power", "expire a"] {
        let runner = passes(&format!(
            "until leader 3\nclient a server=1\nclient b server=2\nuntil quiet\n\
             a recipe write /n per-second=200\nrun 100ms\n{fault}\nrun 5s\n\
             expect recipe a producing\na stop\nuntil quiet\nexpect reply a OK\nexpect znode /n\n"
        ));
        let again = passes(&script_of(&runner));
        assert_eq!(again.world().digest(), runner.world().digest(), "{fault}");
    }
}

#[test]
fn a_writer_with_a_rate_gives_up_without_a_parent() {
    let script = "a recipe write /no/n per-second=1000\nrun 1s\nexpect recipe a failed\n";
    assert_eq!(turns(&passes(&format!("{ONE_SERVER}{script}"))).len(), 1);
}

#[test]
fn a_range_is_the_same_run_as_its_middle() {
    for (range, middle) in [("1s..3s", "2s"), ("0s..1500ms", "750ms"), ("1s..1s", "1s")] {
        let [ranged, plain] = [range, middle].map(|time| {
            let runner = passes(&format!("{ONE_SERVER}a recipe write /n\nrun {time}\n"));
            (runner.timeline().now(), runner.world().digest())
        });
        assert_eq!(ranged, plain, "{range}");
    }
}

/// The line that a run records for `restore logs`, after these lines and a first full backup.
fn restored(lines: &str) -> String {
    let runner = passes(&format!(
        "{ONE_SERVER}a recipe write /n\nbackup full from=1 as=base\nuntil backup base whole\n\
         {lines}\nrestore logs to=1\nrun 1s\nexpect leader 1\n"
    ));
    let script = script_of(&runner);
    assert_eq!(passes(&script).world().digest(), runner.world().digest());
    let line = script.lines().find(|it| it.starts_with("restore"));
    line.expect("it was recorded").to_owned()
}

#[test]
fn a_schedule_stands_for_its_newest_whole_backup() {
    const SHIP: &str = "backup ship from=1 parent=base as=logs every=1s";
    const POLICY: &str = "backup policy from=1 full=2s incremental=1s keep=1 as=logs";
    for (schedule, lines, backup) in [
        (SHIP, "run 11500ms", "logs-11"),
        (SHIP, "run 2500ms\nbackup stop logs\nrun 3s", "logs-2"),
        (SHIP, "until backup logs-3 taking", "logs-2"),
        (SHIP, "run 2500ms\nvault delete logs-2", "logs-1"),
        (SHIP, "run 500ms", "base"),
        (SHIP, "run 2500ms\nbackup cold from=1 as=logs", "logs"),
        (POLICY, "run 3500ms", "logs-4"),
        (POLICY, "run 2500ms\nbackup policy off\nrun 3s", "logs-3"),
        (POLICY, "backup cold from=1 as=logs\nrun 2500ms", "logs"),
    ] {
        let lines = format!("{schedule}\n{lines}");
        assert_eq!(
            restored(&lines),
            format!("restore {backup} to=1"),
            "{lines}"
        );
    }
}

#[test]
fn a_restore_without_a_backup_says_so() {
    for (lines, message) in [
        (
            "backup policy from=1 full=1s\nrestore policy to=1",
            "policy has no whole backup yet",
        ),
        // A name that ends in a number does not make a schedule of its beginning.
        (
            "backup cold from=1 as=b\nbackup cold from=1 as=b-1\nvault delete b\nrestore b to=1",
            "there is no backup \"b\"",
        ),
    ] {
        let script = format!("{ONE_SERVER}{lines}");
        let (_, Progress::Failed(error)) = played(&script) else {
            panic!("it was restored: {lines}");
        };
        assert_eq!(error.at.line as usize, script.lines().count());
        assert!(error.problem.to_string().contains(message), "{error}");
    }
}

#[test]
fn a_live_run_takes_all_three_and_its_file_replays() {
    let mut rig = Rig::new(ONE_SERVER);
    rig.run("backup policy from=1 full=1s\na recipe write /n per-second=20");
    let began = rig.live.now();
    rig.run("run 2s..3s");
    assert!((2_500..2_600).contains(&rig.live.now().since(began).as_ms()));
    rig.run("a stop\nrestore policy to=1\nuntil leader");
    let file = rig.saved();
    assert!(file.contains("restore policy-3 to=1"), "{file}");
    assert!(file.contains("per-second=20"), "{file}");
}
