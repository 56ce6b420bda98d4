//! Checks the telling of runs that are not lessons. The checks use the steps and the world after
//! each of them, and none of the logic that has found or worded the facts.

mod anomalies;
mod blame;
mod blame_examples;
mod blame_occasions;
mod cases;
mod claims;
mod clients;
mod completeness;
mod grammar;
mod improvised;
mod outline;
mod reading;
mod upkeep;
mod views;
mod why;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use zablab_core::base::{ServerId, StepId};
use zablab_core::history::{Timeline, classify};
use zablab_core::model::{Record, Zxid};
use zablab_core::protocol::{Decision, Effect};
use zablab_core::scenario::generate::{self, Class};
use zablab_core::storage::{LastLog, scan};
use zablab_core::world::{Cause, Outcome, Step, World};
use zablab_tests::{Extent, outages, sweep};
use zablab_view::incidents::Incident;
use zablab_view::moves::{self, Move};
use zablab_view::writes::Notes;

/// `Err` says what is wrong.
type Verdict = Result<(), String>;

macro_rules! ensure {
    ($condition:expr $(, $shown:expr)* $(,)?) => {
        let holds: bool = $condition;
        if !holds {
            return Err(format!("{}: {:?}", stringify!($condition), ($(&$shown,)*)));
        }
    };
}
use ensure;

/// A run with every state that it had.
struct Played<'a> {
    timeline: &'a Timeline,
    steps: Vec<Step>,
    /// The world before each step, and the last one.
    worlds: Vec<World>,
    /// The step in which each message is read, by its id.
    arrivals: BTreeMap<u64, StepId>,
}

impl<'a> Played<'a> {
    fn of(timeline: &'a Timeline) -> Self {
        let mut walk = timeline.walk(0);
        let (mut steps, mut worlds) = (Vec::new(), vec![walk.world().clone()]);
        let mut arrivals = BTreeMap::new();
        while let Some(step) = walk.next(timeline) {
            if let Cause::Delivered(message) | Cause::Dropped(message) = &step.cause {
                arrivals.insert(message.id, step.id);
            }
            worlds.push(walk.world().clone());
            steps.push(step);
        }
        Self {
            timeline,
            steps,
            worlds,
            arrivals,
        }
    }

    fn step(&self, id: StepId) -> &Step {
        &self.steps[id.0 as usize]
    }

    fn before(&self, step: &Step) -> &World {
        &self.worlds[step.id.0 as usize]
    }

    fn after(&self, step: &Step) -> &World {
        &self.worlds[step.id.0 as usize + 1]
    }

    fn up_to(&self, step: &Step) -> &[Step] {
        &self.steps[..=step.id.0 as usize]
    }

    /// Whether the servers have had one history so far, so that "the committed tree" exists.
    fn has_one_history(&self, step: &Step) -> bool {
        let restores = |it: &Step| {
            classify::classes(it).any(|it| it.milestone == Some(classify::Milestone::Restored))
        };
        let mut violations = self.timeline.monitor().verdicts().violations();
        self.after(step).config().protocol.has_leader()
            && violations.all(|it| it.at > step.id)
            && !self.up_to(step).iter().any(restores)
    }
}

fn effects(step: &Step) -> impl Iterator<Item = &Effect> {
    step.outcomes.iter().filter_map(|it| match it {
        Outcome::Effect(effect) => Some(effect),
        _ => None,
    })
}

fn decisions(step: &Step) -> impl Iterator<Item = &Decision> {
    effects(step).filter_map(|it| match it {
        Effect::Decide(decision) => Some(decision),
        _ => None,
    })
}

/// The readable records on a server's disk.
fn log_of(world: &World, id: ServerId) -> Vec<Arc<Record>> {
    let all = scan::records(&world.host(id).disk, Zxid::ZERO, LastLog::MayBeTorn);
    all.map_while(|it| Some(it.ok()?.record)).collect()
}

fn moves_of(timeline: &Timeline) -> Vec<Move> {
    moves::of_script(timeline, &Notes::of(timeline))
}

fn incidents(moves: &[Move]) -> impl Iterator<Item = &Incident> + Clone {
    moves.iter().flat_map(|it| &it.incidents)
}

/// Checks a whole run, and adds the kinds of incident and sentence that it has checked to `seen`.
fn check(timeline: &Timeline, seen: &mut BTreeSet<&'static str>) -> Verdict {
    check_moves(&Played::of(timeline), &moves_of(timeline), seen)
}

fn check_moves(run: &Played<'_>, told: &[Move], seen: &mut BTreeSet<&'static str>) -> Verdict {
    for shown in told {
        let place = |why| format!("{:?} {}\n{why}", shown.at, shown.line.en);
        for incident in &shown.incidents {
            seen.insert(claims::check(run, shown, incident).map_err(place)?);
        }
        reading::check(run, shown, seen).map_err(place)?;
    }
    completeness::check(run, told)
}

fn seeds(count: u64) -> std::ops::Range<u64> {
    let first = zablab_tests::seeds::first(0);
    first..first + count
}

fn assert_none(faults: &[String]) {
    assert!(
        faults.is_empty(),
        "{} runs:\n{}",
        faults.len(),
        faults.join("\n\n")
    );
}

sweep!(an_improvised_run_is_told_truly_and_wholly);
fn an_improvised_run_is_told_truly_and_wholly(extent: Extent) {
    let (mut seen, mut faults) = (BTreeSet::new(), Vec::new());
    for seed in seeds(extent.seeds(extent.pick(800, 2_000))) {
        let upkeep = seed.is_multiple_of(4).then(|| upkeep::script(seed));
        for mut lines in upkeep.into_iter().chain([improvised::script(seed)]) {
            let runner = outages::play(&mut lines);
            let fault = check(runner.timeline(), &mut seen).err();
            let script = lines.join("; ");
            faults.extend(fault.map(|why| format!("seed {seed}: {why}\nscript: {script}")));
        }
    }
    assert_none(&faults);
    let all = claims::KINDS
        .into_iter()
        .chain(reading::CLAIMS.map(|it| it.0));
    let missing = Vec::from_iter(all.filter(|it| !seen.contains(it)));
    assert!(
        missing.len() <= extent.pick(6, 0),
        "never checked: {missing:?}"
    );
}

sweep!(
    #[ignore = "slow"]
    a_run_of_the_swarm_is_told_truly_and_wholly
);
fn a_run_of_the_swarm_is_told_truly_and_wholly(extent: Extent) {
    let mut faults = Vec::new();
    // These runs have three servers that refuse clients, a leader that has joined another, and a
    // log record that a loaded backup has undone.
    let rare = [7_300_099, 7_300_130, 910_309];
    for seed in seeds(extent.seeds(150)).chain(rare) {
        let (runner, _) = match seed % 3 {
            0 => generate::play(seed, Class::A),
            1 => generate::play(seed, Class::B),
            _ => generate::play_with_reconfigurations(seed),
        };
        let fault = check(runner.timeline(), &mut BTreeSet::new()).err();
        faults.extend(fault.map(|why| format!("seed {seed}: {why}")));
    }
    assert_none(&faults);
}
