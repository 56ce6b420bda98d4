//! Finds the cause of a fact by replaying the run without its faults.
//!
//! A fault that is present need not have made a difference, and one that is over may have. So
//! nothing is blamed unless a replay without it lacks the fact. Any change also shifts the timing,
//! so that must hold in most of five timings: the run's own, and four with other random delays.
//!
//! A replay that also lacks the occasion, such as the change that a watch should report, proves
//! nothing. So the faults that make the occasion stay in, and the others are tested.
//!
//! `search` decides which replay is needed next, `trial` runs it, and `probe` recognises the fact.
//! `path` says which faults have acted, and they are preferred to others that would be enough.

mod moment;
mod path;
mod probe;
mod request;
mod search;
mod suspects;
mod trial;
mod watch;
mod write;

use std::sync::Arc;

use zablab_sim::history::replay::{Replay, ScheduleReader};
use zablab_sim::history::{Recorded, Timeline};
use zablab_sim::world::World;
use zablab_store::base::{Duration, Order};

use self::probe::Probe;
use self::search::{Search, Variant};
use self::trial::{Start, Trial};
use super::explainer::Explainer;
use super::why::Answer;

pub use probe::ReplayEnding;
pub use suspects::ConfigChange;

pub(crate) const TIMINGS: u8 = 5;
/// All replays for one answer take at most this many steps, which is about a second on the page.
const STEPS_MAX: u64 = 100_000;

/// What the replays have shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub blame: Blame,
    /// A setting with which the fact does not arise, although all commands are given.
    pub setting: Option<(ConfigChange, Tally)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Blame {
    /// The run has no command that could be blamed, or the fact needs none. No sentence says so.
    NoFault,
    /// The fact arises without all such commands too, except for those that a restore needs.
    Regardless,
    Undetermined(Doubt),
    /// Each group is enough to bring the fact about. The tally is of replays without all of them.
    Commands(Vec<Vec<Recorded>>, Tally),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// Other timings do not confirm what the run's own suggests.
    Timing,
    OverBudget,
    /// The fact arises without the newest faults, and there are older ones.
    OlderFaults,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// How the replays that lack the fact end. One of them is in the run's own timing.
    pub ending: ReplayEnding,
    /// In how many timings the fact does not arise.
    pub prevented: u8,
    /// In how many it arises if nothing is changed.
    pub reproduced: u8,
}

/// The run without the blamed commands, in the run's own timing.
#[derive(Clone, Debug)]
pub struct OtherRun {
    /// The number of steps that it shares with the run.
    pub from: u64,
    pub replay: Replay,
    /// How long it goes on after the replay's end.
    pub tail: Duration,
}

/// A search in progress.
#[derive(Clone, Debug)]
pub struct Experiment {
    search: Search,
    probe: Probe,
    /// The state in which the fact is asked about.
    moment: World,
    /// The start of the replays that leave out commands, and of those that change a setting.
    starts: [Option<Start>; 2],
    work: Option<Work>,
    steps: u64,
}

#[derive(Clone, Debug)]
enum Work {
    Reading(usize, Box<ScheduleReader>),
    Trying(Variant, Box<Trial>),
}

impl Finding {
    pub const fn is_conclusive(&self) -> bool {
        self.setting.is_some() || !matches!(self.blame, Blame::Undetermined(_))
    }

    /// The blamed commands, oldest first.
    pub fn commands(&self) -> Vec<&Recorded> {
        let Blame::Commands(groups, _) = &self.blame else {
            return Vec::new();
        };
        let mut all = Vec::from_iter(groups.iter().flatten());
        all.order_by_key(|it| it.at_step);
        all
    }
}

impl Experiment {
    /// `None` if the record alone answers the question.
    pub fn new(explainer: Explainer<'_>, answer: &Answer) -> Option<Self> {
        let (probe, moment) = Probe::of(explainer, answer)?;
        let search = Search::new(explainer, answer, &moment, &probe);
        let from = [search.first_step(), probe.latest_start()]
            .into_iter()
            .flatten()
            .min();
        let fork = Start::at(explainer, from.unwrap_or(moment.steps()));
        Some(Self {
            search,
            probe,
            moment,
            starts: [Some(fork), None],
            work: None,
            steps: 0,
        })
    }

    /// Simulates at most `steps` steps, and returns the finding once there is one. `timeline` must
    /// be that of the question, or continue it.
    pub fn advance(&mut self, timeline: &Timeline, steps: u64) -> Option<Finding> {
        let mut finding = self.search_on(timeline, steps)?;
        if self.probe.is_explained_by_record() && finding.commands().is_empty() {
            finding.blame = Blame::NoFault;
        }
        Some(finding)
    }

    fn search_on(&mut self, timeline: &Timeline, steps: u64) -> Option<Finding> {
        for _ in 0..steps {
            match &mut self.work {
                _ if self.steps >= STEPS_MAX => return Some(self.search.finding_so_far()),
                None => match self.search.finding() {
                    Ok(finding) => return Some(finding),
                    Err(variant) => self.work = Some(self.begin(variant, timeline)),
                },
                Some(Work::Reading(index, reader)) => {
                    if let Some((schedule, start)) =
                        reader.step(timeline).zip(self.starts[*index].as_mut())
                    {
                        (start.schedule, self.work) = (Some(Arc::new(schedule)), None);
                    }
                }
                Some(Work::Trying(variant, trial)) => {
                    if let Some(result) = trial.step() {
                        self.search.note(*variant, result);
                        self.work = None;
                    }
                }
            }
            self.steps += 1;
        }
        None
    }

    pub fn finish(&mut self, timeline: &Timeline) -> Finding {
        let finding = self.advance(timeline, u64::MAX);
        finding.expect("the budget ends every search")
    }

    /// The steps simulated so far.
    pub const fn steps(&self) -> u64 {
        self.steps
    }

    /// `None` unless commands are blamed.
    pub fn other_run(&self, finding: &Finding) -> Option<OtherRun> {
        let omitted = Vec::from_iter(finding.commands().iter().map(|it| it.at_step));
        let start = self.starts[0].as_ref().filter(|_| !omitted.is_empty())?;
        Some(OtherRun {
            from: start.steps(),
            replay: Replay::new(start.schedule.clone()?, omitted),
            tail: self.probe.tail,
        })
    }

    fn begin(&mut self, variant: Variant, timeline: &Timeline) -> Work {
        let index = usize::from(variant.setting.is_some());
        let start = self.starts[index].get_or_insert_with(|| Start::new(timeline.world().config()));
        let Some(schedule) = start.schedule.clone() else {
            let reader = ScheduleReader::new(timeline, start.steps(), &self.moment);
            return Work::Reading(index, Box::new(reader));
        };
        let replay = Replay::new(schedule, self.search.steps_of(variant.omitted));
        let trial = Trial::new(start, variant, replay, self.probe.clone());
        Work::Trying(variant, Box::new(trial))
    }
}
