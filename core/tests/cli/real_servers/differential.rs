//! Checks that real servers start from random simulated disks as the engine predicts for their release, defects included.
//!
//! Starting a real ensemble takes seconds, while a simulated one takes a millisecond. So many seeds are simulated, and the
//! disks of a seed go to real servers only if their simulated start shows a behaviour that no seed chosen so far has shown.

use std::collections::BTreeSet;
use std::fs;
use std::mem::discriminant;

use zablab_core::protocol::zab::sync_plan::SyncReason;
use zablab_core::protocol::{Decision, Profile};
use zablab_core::scenario::parse;
use zablab_tests::outages::{self, Outages};
use zablab_tests::{Extent, scripts, seeds, sweep};

use super::{export_from, none, side_by_side, starts_alike};
use crate::datadirs::scratch;

const SEEDS: u64 = 200;
const ENSEMBLES: usize = 8;

sweep!(
    #[ignore = "starts real servers: cargo xtask test oracle"]
    real_servers_start_from_random_disks_as_the_profile_of_their_release
);
fn real_servers_start_from_random_disks_as_the_profile_of_their_release(extent: Extent) {
    let first = seeds::first(1);
    let mut candidates: Vec<_> = (first..first + SEEDS).filter_map(candidate).collect();
    let mut covered = BTreeSet::new();
    let mut chosen = Vec::new();
    for _ in 0..ENSEMBLES {
        let news = |at: &usize| candidates[*at].traits.difference(&covered).count();
        let best = (0..candidates.len())
            .max_by_key(news)
            .expect("some seeds start");
        let best = candidates.swap_remove(best);
        covered.extend(best.traits.iter().cloned());
        chosen.push(best);
    }
    let from_snapshot = |it: &String| it.starts_with("DIFF from a snapshot");
    assert!(
        first != 1 || covered.iter().any(from_snapshot),
        "{covered:?}"
    );
    // The first ones show the most behaviours.
    chosen.truncate(extent.pick(2, ENSEMBLES));
    none(&side_by_side(
        &chosen,
        |Candidate { seed, script, .. }| {
            let path = scratch("random").join("random.zab");
            fs::write(&path, script.lines.join("\n")).map_err(|error| error.to_string())?;
            let exported = export_from(&path, "random", &[]).into_iter();
            let disks: Vec<_> = exported.map(|(_, disk)| disk).collect();
            let order = script.order.map(|it| it.to_string()).join(",");
            starts_alike(&disks, &order, &["--as", "3.8.0"])
                .map_err(|why| format!("seed {seed}: {why}"))
        },
    ));
}

struct Candidate {
    seed: u64,
    script: Outages,
    /// The ways in which the learners are synchronized when this ensemble starts.
    traits: BTreeSet<String>,
}

/// Simulates the random script of a seed and restarts its servers. Returns `None` unless all of them synchronize again. Disks
/// from which a server refuses to start are tested one at a time in `cli/oracle`.
fn candidate(seed: u64) -> Option<Candidate> {
    let mut script = outages::generate(seed, Profile::V3_8_0);
    let steps = outages::play(&mut script.lines).timeline().len();
    let [a, b, c] = script.order;
    let start = format!(
        "\nrestart {a}\nrestart {b}\nuntil synced {a} within=2s\nuntil synced {b} within=2s\nrestart {c}\nuntil synced {c} within=2s"
    );
    let program = parse(&(script.lines.join("\n") + &start)).expect("it is valid");
    let mut traits = BTreeSet::new();
    let runner = scripts::run(program, |step, timeline| {
        for decision in scripts::decisions(step).filter(|_| step.id.0 >= steps) {
            if let Decision::PlannedSync { learner, plan, .. } = decision {
                let leads = step.after.and_then(|it| it.leader).expect("a leader plans");
                let leader = timeline.world().host(leads).process.as_ref();
                let is_fresh = leader.is_some_and(|it| it.committed_log().next().is_none());
                let source = match plan.reason {
                    SyncReason::InDiskLog { .. } if is_fresh => "from a snapshot",
                    _ if is_fresh => "with nothing in memory",
                    _ => "after a replay",
                };
                let (reason, is_late) = (discriminant(&plan.reason), learner.0 == c);
                traits.insert(format!(
                    "{} {source} {reason:?} {is_late}",
                    plan.mode.word()
                ));
            }
        }
    });
    let has_started = runner.checks().iter().rev().take(3).all(|check| check.ok);
    has_started.then_some(Candidate {
        seed,
        script,
        traits,
    })
}
