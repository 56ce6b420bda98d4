//! An end-to-end scenario with five servers, two leader crashes, and followers that lag by little and by much. Besides
//! the script's own expectations, these tests check how each follower was synchronised.

use std::collections::BTreeMap;

use zablab_core::base::ServerId;
use zablab_core::model::Zxid;
use zablab_core::protocol::Decision;
use zablab_core::protocol::zab::sync_plan::{SyncMode, SyncPlan, SyncReason};
use zablab_core::scenario::{Runner, parse};
use zablab_tests::scripts;

/// The script of the scenario. The wasm tests run the same script in a browser.
const SCRIPT: &str =
    include_str!("../../../scripts/scenario/two-leaders-fall-and-everybody-catches-up.zab");

/// For each learner, every synchronisation in order: the learner's last zxid, and the leader's plan (DIFF, TRUNC or SNAP).
type Plans = BTreeMap<ServerId, Vec<(Zxid, SyncPlan)>>;

fn run() -> (Runner, Plans) {
    let mut plans = Plans::new();
    let runner = scripts::run(parse(SCRIPT).expect("the script is valid"), |step, _| {
        for decision in scripts::decisions(step) {
            if let Decision::PlannedSync {
                learner,
                peer,
                plan,
            } = decision
            {
                plans.entry(*learner).or_default().push((*peer, *plan));
            }
        }
    });
    (runner, plans)
}

#[test]
fn everything_that_the_script_expects_holds_and_nothing_breaks() {
    let (runner, _) = run();
    let failed: Vec<_> = runner.checks().iter().filter(|c| !c.ok).collect();
    assert!(failed.is_empty(), "{failed:#?}");
    let monitor = runner.timeline().monitor();
    assert_eq!(monitor.verdicts().violations().count(), 0);
    for invariant in monitor.invariants() {
        assert_eq!(
            invariant.verdict.as_bool(),
            Some(true),
            "{}",
            invariant.name
        );
    }
    assert!(monitor.lost().is_empty());
}

#[test]
fn each_return_is_synchronised_by_the_right_plan() {
    let (_, plans) = run();
    let last = |server: u8| {
        let of = &plans[&ServerId(server)];
        *of.last().expect("it was synchronised")
    };
    // S5 had all committed transactions when it lost power, so it only needs the later ones.
    let extended = plans[&ServerId(5)].iter().map(|(_, plan)| plan.mode);
    assert!(extended.eq([SyncMode::Diff]), "{:?}", plans[&ServerId(5)]);
    // S4 has one transaction that no other server has.
    let (peer, plan) = last(4);
    assert_eq!((plan.mode, plan.count), (SyncMode::Trunc, 0));
    assert_eq!(plan.reason, SyncReason::Ahead { max: plan.zxid });
    assert_eq!(peer, plan.zxid.next());
    // S2 lacks the last ten transactions, which the leader still has in memory.
    let (peer, plan) = last(2);
    assert_eq!((plan.mode, plan.count), (SyncMode::Diff, 10));
    std::assert_matches!(plan.reason, SyncReason::InCommittedLog { min, .. } if min <= peer);
    // S1 lacks 600 transactions, but the leader keeps only 500 in memory.
    let (peer, plan) = last(1);
    assert_eq!((plan.mode, plan.count), (SyncMode::Snap, 0));
    assert_eq!(plan.zxid.counter(), 600);
    assert!(peer.epoch() < plan.zxid.epoch());
    std::assert_matches!(plan.reason, SyncReason::TooOld { min, .. } if min.counter() == 101);
}

#[test]
fn two_runs_are_the_same_run() {
    let ((first, _), (second, _)) = (run(), run());
    assert_eq!(first.world().steps(), second.world().steps());
    assert_eq!(first.world().digest(), second.world().digest());
}
