//! Checks that the cause reported for a violated guarantee is the real one: once that cause is removed, the same script must
//! keep the guarantee.

use std::sync::Arc;

use zablab_core::base::ServerId;
use zablab_core::check::{BrokenAssumption, DamageKind, Property, Violation};
use zablab_core::history::{Keep, Timeline};
use zablab_core::protocol::{Profile, Switch};
use zablab_core::scenario::{Runner, parse};
use zablab_tests::{Extent, seeds, sweep};
use zablab_tests::{outages, scripts};

const SEEDS: u64 = 120;

fn run(script: &str) -> Runner {
    scripts::run(parse(script).expect("it is valid"), |_, _| {})
}

fn breaches(timeline: &Timeline) -> Vec<Violation> {
    timeline
        .monitor()
        .verdicts()
        .violations()
        .cloned()
        .collect()
}

fn cause(timeline: &Timeline, property: Property) -> Option<BrokenAssumption> {
    let verdict = timeline.monitor().verdicts().of(property);
    verdict
        .violation()
        .expect("it is broken")
        .assumption
        .clone()
}

/// If `cause` is that bug fixes were turned off, returns their names. Otherwise returns an empty list.
fn corrections(cause: &BrokenAssumption) -> Vec<&'static str> {
    match cause {
        BrokenAssumption::SwitchOff(switch) => vec![switch.card().name],
        BrokenAssumption::Several(causes) => causes.iter().flat_map(corrections).collect(),
        _ => Vec::new(),
    }
}

sweep!(
    #[ignore = "slow"]
    under_a_release_every_breach_is_cured_by_the_corrections_that_it_names
);
/// When the engine imitates a real release, each violation names the missing corrections (bug fixes) that caused it. Turning
/// them on must remove the violation; otherwise the engine has a bug. This test misses engine bugs that a correction happens
/// to avoid, so `core/tests/cli/real_servers/differential.rs` also starts real servers from the same random disks.
fn under_a_release_every_breach_is_cured_by_the_corrections_that_it_names(extent: Extent) {
    let mut cured = 0;
    for (seed, profile) in seeds::or_fresh(1..=extent.seeds(SEEDS))
        .flat_map(|it| [(it, Profile::V3_8_0), (it, Profile::V3_9_4)])
    {
        let outages::Outages { mut lines, order } = outages::generate(seed, profile);
        lines.extend(order.map(|server| format!("restart {server}")));
        lines.push("run 2s".to_owned());
        if breaches(outages::play(&mut lines).timeline()).is_empty() {
            continue;
        }
        let script = lines.join("\n");
        for breach in breaches(run(&script).timeline()) {
            let named = breach
                .assumption
                .as_ref()
                .map(corrections)
                .unwrap_or_default();
            assert!(!named.is_empty(), "{breach:?}\n{script}");
            let mut again = lines.clone();
            again[0] = format!("{} on={}", lines[0], named.join(","));
            let left = breaches(outages::play(&mut again).timeline());
            let stays = left.iter().any(|it| it.property == breach.property);
            assert!(!stays, "{named:?} does not cure {breach:?}\n{script}");
            cured += 1;
        }
    }
    assert!(cured > extent.pick(0, 50), "only {cured} breaches");
}

/// A script whose violations are caused by the missing bug fix `settle-before-vote`. The same properties usually break
/// because a fix for TRUNC is missing, but this run has no TRUNC, so that fix must not be blamed.
const LOG_QUEUE_WRITES_ON: &str = "\
    ensemble servers=3 seed=424 profile=3.8.0 max-session-timeout=10m
    client c1 server=1 servers=1 timeout=10m
    until session c1 connected within=3s
    c1 create /n2 \"2\" ephemeral
    client c3 server=2 servers=2 timeout=10m
    client c7 server=3 servers=3 timeout=10m
    until session c7 connected within=3s
    crash 3 process at=after-ack
    run 500ms";

#[test]
fn the_cause_comes_from_the_run_with_or_without_its_script() {
    let wanted = Some(BrokenAssumption::SwitchOff(Switch::SettleBeforeVote));
    let runner = run(LOG_QUEUE_WRITES_ON);
    let scripted = runner.timeline();
    // A run that the user made by clicking has no script, only a recording of its inputs. It must report the same cause, and
    // so must a branch forked from it.
    let clicked = Timeline::replay(scripted.recording(), scripted.len(), Keep::Everything);
    let branch = clicked.fork_at(clicked.len());
    for timeline in [scripted, &clicked, &branch] {
        for property in [Property::S5, Property::S14, Property::S15] {
            assert_eq!(cause(timeline, property), wanted, "{property:?}");
        }
    }
}

#[test]
fn what_follows_from_a_wipe_names_it_and_not_a_later_damage_or_a_correction() {
    for profile in Profile::ALL {
        let runner = run(&format!(
            "ensemble profile={}
            until quiet
            client a server=3
            until quiet
            crash 1 process
            a create /x
            until reply a OK
            crash 2 process
            crash 3 process
            wipe 2
            disk 3 tear
            restart 1
            restart 2
            until leader
            client b server=1
            b create /y
            until reply b OK",
            profile.name()
        ));
        for property in [Property::S5, Property::S8, Property::S13, Property::S14] {
            let Some(BrokenAssumption::Damaged(damage)) = cause(runner.timeline(), property) else {
                panic!("{profile:?} {property:?} names no damage");
            };
            assert_eq!(
                (damage.server, damage.kind),
                (ServerId(2), DamageKind::Wiped)
            );
        }
    }
}

#[test]
fn two_causes_that_each_break_a_guarantee_are_both_named() {
    let script = "ensemble off=fsync-before-ack\nuntil quiet\nslow 2 3 50ms\ndisk 2 lying\nclient a server=3\nrun 1s";
    let Some(BrokenAssumption::Several(causes)) = cause(run(script).timeline(), Property::S10)
    else {
        panic!("one cause is not enough");
    };
    std::assert_matches!(
        &causes[..],
        [BrokenAssumption::Damaged(damage), BrokenAssumption::SwitchOff(Switch::FsyncBeforeAck)]
            if damage.kind == DamageKind::Lying
    );
}

#[test]
fn a_runner_without_causes_names_no_correction() {
    let program = Arc::new(parse(LOG_QUEUE_WRITES_ON).expect("it is valid"));
    let mut runner = Runner::new(program, Default::default()).without_causes();
    runner.finish_with(&mut ());
    let untried = Some(BrokenAssumption::SwitchesUntried);
    assert_eq!(cause(runner.timeline(), Property::S5), untried);
}
