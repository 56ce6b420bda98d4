//! Checks over random runs what the replays of "Why?" blame. The run without the blamed commands is
//! built anew as an ordinary timeline, and its ending is read from the servers and clients.

use std::collections::BTreeMap;

use zablab_core::base::rng::{Dice, Subject};
use zablab_core::base::{Instant, ServerId};
use zablab_core::history::replay::{Replay, Replayed, ScheduleReader};
use zablab_core::history::{Keep, Recorded, Timeline};
use zablab_core::protocol::zab::state::Role;
use zablab_core::scenario::generate::{self, Class};
use zablab_core::scenario::print;
use zablab_core::world::{ClientState, Command, RequestOutcome, World};
use zablab_tests::{Extent, sweep};
use zablab_view::why::{
    Answer, Blame, Experiment, Explainer, Finding, OtherRun, Question, ReplayEnding,
};
use zablab_view::writes::{Notes, Writes};

use super::why::{is_survivable, played, serves};
use super::{Verdict, assert_none, ensure, improvised, log_of, seeds};

pub(super) struct Tested {
    pub(super) answer: Answer,
    pub(super) finding: Finding,
    pub(super) other: Option<OtherRun>,
    is_offered: bool,
}

impl Tested {
    pub(super) fn blamed(&self) -> String {
        let all = self.finding.commands().into_iter();
        Vec::from_iter(all.map(|it| print::command(&it.command))).join("; ")
    }
}

/// The answers after `steps` steps that the record alone does not give, tested in such slices.
pub(super) fn tested(timeline: &Timeline, steps: u64, slice: u64) -> Vec<Tested> {
    let (world, notes) = (timeline.world_at(steps), Notes::of(timeline));
    let writes = &Writes::at(&world, timeline.monitor(), &notes);
    let explainer = Explainer { timeline, writes };
    let offered = explainer.questions(0);
    let test = |answer: Answer| {
        let mut experiment = Experiment::new(explainer, &answer)?;
        let finding = std::iter::repeat_with(|| experiment.advance(timeline, slice));
        let finding = finding.flatten().next()?;
        Some(Tested {
            other: experiment.other_run(&finding),
            is_offered: offered.contains(&answer),
            answer,
            finding,
        })
    };
    explainer.answers(0).into_iter().filter_map(test).collect()
}

struct Repeated(Timeline);

impl Replayed for Repeated {
    fn world(&self) -> &World {
        self.0.world()
    }

    fn step_until(&mut self, limit: Instant) -> bool {
        self.0.step_until(limit).is_some()
    }

    fn advance_to(&mut self, at: Instant) {
        self.0.advance_to(at);
    }

    fn repeat(&mut self, recorded: &Recorded) {
        _ = self.0.perform(Command::clone(&recorded.command));
    }
}

fn replayed(timeline: &Timeline, from: u64, mut replay: Replay) -> Timeline {
    let mut run = Repeated(timeline.fork_at(from));
    run.0.set_finds_causes(false);
    while replay.step(&mut run) {}
    run.0
}

/// A replay from `from` steps to `end`, without the commands of the steps `omitted`.
pub(super) fn schedule(timeline: &Timeline, from: u64, end: &World, omitted: Vec<u64>) -> Replay {
    let mut reader = ScheduleReader::new(timeline, from, end);
    let schedule = std::iter::repeat_with(|| reader.step(timeline));
    Replay::new(schedule.flatten().next().expect("it ends").into(), omitted)
}

pub(super) fn built(timeline: &Timeline, OtherRun { from, replay, tail }: OtherRun) -> Timeline {
    let mut other = replayed(timeline, from, replay);
    let end = other.now() + tail;
    while other.step_until(end).is_some() {}
    other
}

pub(super) fn leads(world: &World, id: ServerId) -> bool {
    let mut peer = world.host(id).process.iter();
    serves(world, id) && peer.any(|it| it.role() == Role::Leading)
}

sweep!(a_replay_with_nothing_left_out_is_the_same_run);
fn a_replay_with_nothing_left_out_is_the_same_run(extent: Extent) {
    for seed in seeds(extent.seeds(200)) {
        // The swarm's scripts wait for conditions, and improvised ones for times and steps.
        let timeline = &match seed % 4 {
            0 => {
                let runner = generate::play(seed, Class::A).0;
                let run = runner.timeline();
                Timeline::replay(run.recording(), run.len(), Keep::Everything)
            }
            _ => played(&mut improvised::script(seed)),
        };
        let from = timeline.len() * (seed % 3) / 3;
        let end = timeline.world_at(timeline.len());
        let replay = schedule(timeline, from, &end, Vec::new());
        // Further events may be due at the last instant.
        let again = replayed(timeline, from, replay).world_at(timeline.len());
        assert_eq!(again.digest(), end.digest(), "seed {seed}");
    }
}

pub(super) fn check_other_run(timeline: &Timeline, it: &Tested) -> Verdict {
    let Blame::Commands(_, tally) = &it.finding.blame else {
        ensure!(it.other.is_none());
        return Ok(());
    };
    let other = built(timeline, it.other.clone().ok_or("there is no other run")?);
    let world = other.world();
    let leads = |id| leads(world, id);
    let machines = || world.config().machines();
    match (&it.answer.wait.question, tally.ending) {
        (_, ReplayEnding::NoOccasion) => {}
        (_, ReplayEnding::Leads(id)) => {
            ensure!(leads(id));
        }
        (Question::Gone(record), ReplayEnding::Kept) if let Some(path) = record.txn.body.path() => {
            let has_it = |id| {
                log_of(world, id)
                    .iter()
                    .any(|it| it.txn.body.path() == Some(path))
            };
            ensure!(machines().any(has_it));
        }
        (
            Question::Failed(asked) | Question::Unanswered(asked, _) | Question::Waiting(asked),
            ending,
        ) => {
            let mut history = world.clients()[usize::from(asked.client.0)].history.iter();
            ensure!(history.any(|it| it.request == asked.request
                && matches!(&it.outcome, RequestOutcome::Told { reply, .. }
                    if [ReplayEnding::Otherwise, ReplayEnding::Reply(reply.outcome())].contains(&ending))));
        }
        (Question::NoLeader | Question::NoMajority(_), _) => {
            ensure!(machines().any(leads));
        }
        (Question::NotServing(id), _) => {
            ensure!(serves(world, *id));
        }
        (Question::SessionEnded(id), _) => {
            ensure!(world.clients()[usize::from(id.0)].state != ClientState::Expired);
        }
        (Question::Broken(property), _) => {
            ensure!(
                other
                    .monitor()
                    .verdicts()
                    .of(*property)
                    .violation()
                    .is_none()
            );
        }
        _ => {}
    }
    Ok(())
}

/// Adds a fault that changes no more than the timing, and returns its line.
fn add_decoy(lines: &mut Vec<String>, seed: u64) -> String {
    let dice = &mut Dice::new(seed, Subject::Clients);
    let one = dice.between(1, 3);
    let other = one % 3 + 1;
    let decoy = match dice.below(3) {
        0 => format!("slow {one} {other} 1ms"),
        1 => format!("disk {one} slow=2x"),
        _ => format!("clock {one} +1h"),
    };
    // The first five lines are the set-up.
    lines.insert(
        dice.between(5, lines.len() as u64 - 1) as usize,
        decoy.clone(),
    );
    decoy
}

sweep!(only_what_made_a_difference_is_blamed);
fn only_what_made_a_difference_is_blamed(extent: Extent) {
    let (mut counts, mut faults) = (BTreeMap::<&str, u64>::new(), Vec::new());
    let runs = extent.seeds(400);
    for seed in seeds(runs) {
        let mut lines = improvised::script(seed);
        // Most scripts end with all faults repaired, so half of them are asked earlier.
        if seed % 2 == 0 {
            lines.truncate(lines.len() * 2 / 3);
        }
        let decoy = add_decoy(&mut lines, seed);
        let timeline = &played(&mut lines);
        let all = tested(timeline, timeline.len(), u64::MAX);
        let place = format!("seed {seed}: {}", lines.join("; "));
        let mut count = |name, holds: bool| *counts.entry(name).or_default() += u64::from(holds);
        // A wait that is simply under way is longer even with a slightly slower disk.
        let mut offered = all.iter().filter(|it| it.is_offered);
        let is_blamed = offered.any(|it| it.blamed().split("; ").any(|line| line == decoy));
        count("runs that blame the decoy", is_blamed);
        for it in &all {
            if is_survivable(&lines) {
                count("survivable answers", true);
                count("undetermined", !it.finding.is_conclusive());
            }
            count("answers", true);
            count("answers that blame", it.other.is_some());
            let fault = check_other_run(timeline, it).err();
            faults
                .extend(fault.map(|why| format!("{why}\n{:?}\n{place}", it.answer.wait.question)));
        }
        if seed % 8 == 0 {
            let sliced = tested(timeline, timeline.len(), 7);
            let findings = |all: &[Tested]| Vec::from_iter(all.iter().map(|it| it.finding.clone()));
            assert_eq!(findings(&sliced), findings(&all), "{place}");
        }
    }
    println!("{runs} runs: {counts:?}");
    assert_none(&faults);
    assert!(counts["answers that blame"] > runs / 2, "{counts:?}");
    // Requests that are milliseconds apart race, and then even such a fault can decide.
    assert!(
        counts["runs that blame the decoy"] <= runs / 50 + 1,
        "{counts:?}"
    );
    assert!(
        10 * counts["undetermined"] < counts["survivable answers"],
        "{counts:?}"
    );
}

sweep!(a_run_without_faults_gets_no_blame);
fn a_run_without_faults_gets_no_blame(extent: Extent) {
    let mut count = 0;
    for seed in seeds(extent.seeds(100)) {
        let mut lines = improvised::script(seed);
        let kept = ["ensemble", "run", "step", "client", "a", "b"];
        lines.retain(|line| {
            line != "b drop" && kept.contains(&line.split(' ').next().unwrap_or(""))
        });
        let timeline = &played(&mut lines);
        for recorded in timeline.recording().commands.iter().step_by(4) {
            for it in tested(timeline, recorded.at_step + 1, u64::MAX) {
                assert_eq!(it.finding.blame, Blame::NoFault, "seed {seed}");
                count += 1;
            }
        }
    }
    assert!(count > 0);
}
