//! Compares what the views say about a settled ensemble with the fate of a real write.

use std::collections::BTreeSet;
use std::sync::Arc;

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::scenario::{Options, Runner, parse};
use zablab_core::view::live::{self, LiveLog};
use zablab_core::view::outcome::Service;
use zablab_tests::{Extent, seeds, sweep};

/// Each with its number of servers.
const ENSEMBLES: [(&str, u64); 8] = [
    ("servers=5", 5),
    ("servers=3 observers=2", 5),
    ("servers=3 groups=1,2,3 weights=1:3", 3),
    ("servers=5 groups=1,2,3/4,5 weights=5:0", 5),
    ("servers=9 groups=1,2,3/4,5,6/7,8,9", 9),
    ("servers=4 off=strict-quorum", 4),
    ("servers=4 groups=1,2,3,4 weights=1:5 off=strict-quorum", 4),
    ("servers=3 protocol=wait-for-all", 3),
];

fn played(script: &str) -> Runner {
    let program = Arc::new(parse(script).expect(script));
    let mut runner = Runner::new(program, Options::default()).without_causes();
    runner.finish_with(&mut ());
    runner
}

fn with_faults(settings: &str, servers: u64, seed: u64) -> String {
    let mut dice = Dice::new(seed, Subject::Generator);
    let mut script = format!("ensemble {settings} seed={seed}\nuntil quiet\n");
    for id in 1..=servers {
        match dice.below(12) {
            0 => script += &format!("crash {id} power\n"),
            1 => script += &format!("crash {id} process\n"),
            2 => script += &format!("pause {id}\n"),
            3 => script += &format!("cut {id} {} one-way\n", id % servers + 1),
            _ => {}
        }
    }
    if dice.chance(1, 3) {
        let border = dice.between(1, servers - 1);
        for near in 1..=border {
            script.extend((border + 1..=servers).map(|far| format!("cut {near} {far}\n")));
        }
    }
    script + "run 20s\n"
}

sweep!(an_ensemble_is_said_to_take_writes_exactly_if_one_commits);
fn an_ensemble_is_said_to_take_writes_exactly_if_one_commits(extent: Extent) {
    let mut seen = BTreeSet::new();
    for seed in seeds::or_fresh(0..extent.seeds(extent.pick(800, 2_000))) {
        let (settings, servers) = ENSEMBLES[seed as usize % ENSEMBLES.len()];
        let script = with_faults(settings, servers, seed);
        let said = Service::of(played(&script).world());
        // A client at each server tries a write, so that the trial needs no knowledge of a leader.
        let each = |line: fn(u64) -> String| String::from_iter((1..=servers).map(line));
        let writes = each(|id| format!("client c{id} server={id}\nc{id} create /x{id}\n"));
        let replies = each(|id| format!("expect reply c{id} OK\n"));
        let trial = played(&format!("{script}{writes}run 200ms\n{replies}"));
        let commits = trial
            .checks()
            .iter()
            .rev()
            .take(servers as usize)
            .any(|it| it.ok);
        let stayed = Service::of(trial.world()) == said;
        // An election may end during the trial, and then the ensemble had not settled.
        if stayed || said != Service::NoLeader {
            assert_eq!(said.takes_writes(), commits, "{said:?}\n{script}");
            seen.insert((settings, commits));
        }
    }
    let both = |(it, _): &&(&str, u64)| seen.contains(&(it, true)) && seen.contains(&(it, false));
    assert!(
        ENSEMBLES.iter().filter(both).count() >= extent.pick(5, 8),
        "{seen:?}"
    );
}

#[test]
fn the_text_for_a_steady_writer_follows_the_rule_of_the_run() {
    for (settings, says) in [
        (
            "servers=4 off=strict-quorum stopped=1,2",
            "S4 leads, with 2 of 4",
        ),
        (
            "servers=3 groups=1,2,3 weights=1:3 stopped=1",
            "by groups and weights",
        ),
        (
            "servers=3 protocol=wait-for-all stopped=1",
            "a write needs 3",
        ),
    ] {
        let script = format!("ensemble {settings}\nclient a server=3\na recipe write /x\nrun 3s");
        let status = live::status(&LiveLog::default(), played(&script).world());
        let (_, text) = status.expect("a client keeps writing");
        assert!(text.en.contains(says), "{settings}: {text:?}");
    }
}
