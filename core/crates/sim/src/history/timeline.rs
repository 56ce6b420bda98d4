//! A timeline: a run that advances at its latest step, called the head, and can be viewed at any earlier step.

use std::sync::Arc;

use super::checkpoint::{Checkpoint, CheckpointGrowth, Checkpoints};
use super::index::{StepBrief, StepIndex};
use super::recording::{Beat, Recorded, Recording};
use super::trial;
use crate::check::blame::Replay;
use crate::check::{Monitor, Verdicts};
use crate::protocol::Config;
use crate::world::{Command, Refusal, Step, World};
use zablab_store::base::{Instant, ServerId, StepId, StepLog};
use zablab_store::storage::Image;

/// The maximum number of steps between two checkpoints when they are taken. Gaps grow once checkpoints are dropped to save
/// memory.
pub(crate) const INTERVAL: u64 = 1024;
/// The distance in steps between the extra worlds that are cached near the viewed position.
const CLOSE: u64 = 128;
/// The memory budget for checkpoints, in bytes.
pub(crate) const BUDGET: usize = 32 * 1024 * 1024;

/// What a timeline keeps besides its recording.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keep {
    /// Checkpoints and the step index.
    Everything,
    /// Keeps only the latest state and the recording, so viewing an earlier step replays from the start.
    NoHistory,
}

/// A simulation run that can be advanced, and viewed at any earlier step.
#[derive(Clone, Debug)]
pub struct Timeline {
    recording: Recording,
    keep: Keep,
    head: TimelineHead,
    last: Option<Step>,
    index: StepIndex,
    checkpoints: Checkpoints,
    growth: CheckpointGrowth,
    view: View,
    /// Whether the timeline searches for the cause of a property violation as soon as it occurs, by replaying its recording.
    finds_causes: bool,
}

/// The latest state of a run, and the monitor that checks its invariants.
#[derive(Clone, Debug)]
struct TimelineHead {
    world: World,
    monitor: Monitor,
}

/// The viewed position, and the worlds cached near it.
#[derive(Clone, Debug, Default)]
struct View {
    here: Option<Moment>,
    close: Vec<(u64, Arc<World>)>,
}

/// The state of a run at one step, past or latest.
#[derive(Clone, Debug)]
pub struct Moment {
    pub world: World,
    /// The results of the invariant checks up to this moment.
    pub verdicts: Verdicts,
    /// The last step that had happened; `None` at the start.
    pub step: Option<Step>,
}

impl Timeline {
    /// A run that has not begun.
    pub fn new(config: Arc<Config>, keep: Keep) -> Self {
        Self::starting_in(World::new(config), keep)
    }

    /// A run without steps whose servers hold these disks, from S1 on. It is only for looking at
    /// them: unlike `load`, it spares the monitor's pass over each log, and records nothing.
    pub fn of_disks<'a>(config: Arc<Config>, disks: impl Iterator<Item = &'a Image>) -> Self {
        let mut world = World::new(config);
        for (disk, id) in disks.zip(1..) {
            world.load(ServerId(id), disk);
        }
        Self::starting_in(world, Keep::NoHistory)
    }

    fn starting_in(world: World, keep: Keep) -> Self {
        let monitor = Monitor::new(world.config());
        let mut timeline = Self {
            recording: Recording::new(world.config().clone()),
            keep,
            head: TimelineHead { world, monitor },
            last: None,
            index: StepIndex::default(),
            checkpoints: Checkpoints::default(),
            growth: CheckpointGrowth::default(),
            view: View::default(),
            finds_causes: true,
        };
        timeline.checkpoint();
        timeline
    }

    /// Replays all commands of a recording, and then continues until the run has `steps` steps.
    pub fn replay(recording: &Recording, steps: u64, keep: Keep) -> Self {
        let mut timeline = Self::new(recording.config.clone(), keep);
        for recorded in &recording.commands {
            while timeline.len() < recorded.at_step && timeline.step().is_some() {}
            timeline.advance_to(recorded.at);
            let done = timeline.perform(Command::clone(&recorded.command));
            debug_assert!(done.is_ok(), "a recorded command was possible once");
        }
        while timeline.len() < steps && timeline.step().is_some() {}
        timeline.recording.beats = recording.beats.clone();
        timeline.recording.notes = recording.notes.clone();
        timeline
    }

    /// The latest state of the world.
    pub fn world(&self) -> &World {
        &self.head.world
    }

    /// The monitor, which has checked every step so far.
    pub fn monitor(&self) -> &Monitor {
        &self.head.monitor
    }

    /// Mutable access to the monitor, together with the latest world, for the checks at the end of a run.
    pub fn monitor_mut(&mut self) -> (&mut Monitor, &World) {
        (&mut self.head.monitor, &self.head.world)
    }

    /// Sets whether the timeline searches for the cause of a property violation as soon as it occurs.
    ///
    /// The search replays the run under other configurations, in which the timing can differ. A recording gives each command
    /// at a fixed time, but a script waits for conditions and so adapts. A caller that has the run's script therefore turns
    /// this off and calls [`Self::find_causes`] itself.
    pub fn set_finds_causes(&mut self, itself: bool) {
        self.finds_causes = itself;
    }

    /// Searches for the cause of each new property violation. `replay` must rerun the scenario under another configuration.
    pub fn find_causes(&mut self, replay: Replay<'_>) {
        self.head
            .monitor
            .find_causes(&self.recording.config, replay);
    }

    /// The user's inputs so far.
    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// The simulated time that the run has reached.
    pub fn now(&self) -> Instant {
        self.head.world.now()
    }

    /// Number of steps so far.
    pub fn len(&self) -> u64 {
        self.head.world.steps()
    }

    /// True before the first step.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn last(&self) -> Option<&Step> {
        self.last.as_ref()
    }

    /// When the next event is due.
    pub fn next_at(&self) -> Option<Instant> {
        self.head.world.next_at()
    }

    /// Advances the simulated clock to `at` without running a step. No step may be due before `at`.
    pub fn advance_to(&mut self, at: Instant) {
        self.head.world.advance_to(at);
    }

    /// Runs the next event and returns its step, or returns `None` if no event is scheduled.
    pub fn step(&mut self) -> Option<&Step> {
        self.step_until(Instant(u64::MAX))
    }

    /// Runs the next event if it is due at or before `limit`.
    pub fn step_until(&mut self, limit: Instant) -> Option<&Step> {
        let step = self.head.world.step_until(limit)?;
        Some(self.add_step(step))
    }

    /// Performs a command as the next step of the run, and records it.
    pub fn perform(&mut self, command: Command) -> Result<&Step, Refusal> {
        let command = Arc::new(command);
        let step = self.head.world.perform(&command)?;
        if self.head.world.keeps_history() {
            self.recording.commands.push(Recorded {
                at_step: step.id.0,
                at: step.at,
                command,
            });
        }
        Ok(self.add_step(step))
    }

    /// Drops the past, and neither records nor checks from now on, so that the run can go on in bounded memory. The verdicts
    /// stay as they are. Earlier steps cannot be viewed afterwards.
    pub fn forget_history(&mut self) {
        let empty = Self::new(Arc::clone(&self.recording.config), Keep::NoHistory);
        self.head = std::mem::replace(self, empty).head;
        self.head.world.forget_history();
        self.head.monitor.forget_history(&self.recording.config);
    }

    /// Gives a run that has not begun the rule of run files of format 1: a partition whose first
    /// group has no server does not apply to later clients.
    pub fn let_newcomers_escape(&mut self) {
        self.head.world.let_newcomers_escape();
        self.checkpoints = Checkpoints::default();
        self.checkpoint();
    }

    /// Adds a named marker (a beat) to the recording at the current step.
    pub fn beat(&mut self, name: &str) {
        let beat = self.named(name);
        self.recording.beats.push(beat);
    }

    /// Adds a user's note to the recording at the current step.
    pub fn note(&mut self, text: &str) {
        let note = self.named(text);
        self.recording.notes.push(note);
    }

    /// The summary of a step, or `None` if there is no such step or the timeline keeps no history.
    pub fn index(&self, step: u64) -> Option<StepBrief> {
        self.index.get(step)
    }

    /// The summaries of all steps.
    pub fn briefs(&self) -> &StepIndex {
        &self.index
    }

    /// Returns the state after the first `steps` steps, or the latest state if there are fewer. The result is cached, so seeking
    /// one step further replays only that step.
    pub fn seek(&mut self, steps: u64) -> &Moment {
        let steps = steps.min(self.len());
        let mut moment = self.start_for(steps);
        let close = steps.saturating_sub(INTERVAL);
        while moment.world.steps() < steps {
            let done = moment.world.steps();
            if done >= close && done.is_multiple_of(CLOSE) {
                self.view.keep(&moment.world);
            }
            moment.step = self.rerun(&mut moment.world);
        }
        moment.verdicts = self.monitor().verdicts().before(StepId(steps));
        self.view.here.insert(moment)
    }

    /// The result of the last seek.
    pub fn here(&self) -> Option<&Moment> {
        self.view.here.as_ref()
    }

    /// Returns a new timeline that shares the first `steps` steps with this one and omits all later commands. This
    /// timeline is unchanged.
    #[must_use]
    pub fn fork_at(&self, steps: u64) -> Self {
        let steps = steps.min(self.len());
        let start = self.checkpoints.nearest(steps);
        let start = start.expect("a timeline keeps its start");
        let mut fork = Self {
            recording: self.recording.before(steps),
            keep: self.keep,
            head: TimelineHead {
                world: start.world.clone(),
                monitor: start.monitor.clone(),
            },
            last: None,
            index: self.index_before(start),
            checkpoints: self.checkpoints.before(steps),
            growth: CheckpointGrowth::default(),
            view: View {
                here: None,
                close: self.view.close.up_to(steps).to_vec(),
            },
            finds_causes: false,
        };
        while fork.len() < steps {
            let step = self.rerun(&mut fork.head.world);
            let step = step.expect("what happened once happens again");
            fork.add_step(step);
        }
        fork.head.monitor.adopt_causes(self.monitor());
        fork.finds_causes = true;
        fork.last = fork
            .last
            .or_else(|| self.steps(steps.checked_sub(1)?..steps).pop());
        fork
    }

    /// Replays the past steps in `range` and returns them.
    pub fn steps(&self, range: std::ops::Range<u64>) -> Vec<Step> {
        let mut steps = Vec::new();
        if !range.is_empty() {
            self.replay_from(range.start, &mut |step| {
                steps.push(step.clone());
                step.id.0 + 1 < range.end
            });
        }
        steps
    }

    /// Replays the steps from `from` on, and calls `more` for each until it returns false.
    pub fn replay_from(&self, from: u64, more: &mut dyn FnMut(&Step) -> bool) {
        let mut walk = self.walk(from);
        while walk
            .next(self)
            .is_some_and(|step| step.id.0 < from || more(&step))
        {}
    }

    /// The world after the first `steps` steps, computed by replay. The viewed position does not change.
    pub fn world_at(&self, steps: u64) -> World {
        let steps = steps.min(self.len());
        let mut world = self.kept_before(steps).clone();
        while world.steps() < steps && self.rerun(&mut world).is_some() {}
        world
    }

    /// The step count of the last checkpoint before the message was sent, or `None` if there is no such message yet.
    pub(super) fn steps_before_message(&self, number: u64) -> Option<u64> {
        let sent = (1..=self.world().messages_sent()).contains(&number);
        let before = self.checkpoints.before_message(number).filter(|_| sent)?;
        Some(before.steps)
    }

    /// Bytes that this timeline keeps besides its latest state: checkpoints (an estimate, see [`super::checkpoint`]), step index
    /// and recording. Forks share some of them.
    pub fn bytes_retained(&self) -> usize {
        let commands = self.recording.commands.len() * size_of::<Recorded>();
        self.checkpoints.bytes() + self.index.bytes() + commands
    }

    pub fn checkpoints(&self) -> usize {
        self.checkpoints.len()
    }

    fn add_step(&mut self, step: Step) -> &Step {
        let TimelineHead { world, monitor } = &mut self.head;
        if !world.keeps_history() {
            return self.last.insert(step);
        }
        monitor.observe(&step, world);
        if self.finds_causes && monitor.has_untested_breach() {
            let (recording, end) = (&self.recording, world.now());
            monitor.find_causes(&recording.config, &|it| trial::play(recording, end, it));
        }
        if self.keep == Keep::Everything {
            self.index.push(&step);
            self.growth.count(&step);
            let since = self.checkpoints.last().map_or(0, |c| c.steps);
            if self.len() - since >= INTERVAL || self.growth.is_much() {
                self.checkpoint();
            }
        }
        self.last.insert(step)
    }

    fn checkpoint(&mut self) {
        let bytes = self.growth.settle(&self.head.world);
        let checkpoint = Checkpoint {
            steps: self.len(),
            world: self.head.world.clone(),
            monitor: self.head.monitor.clone(),
            bytes,
        };
        self.checkpoints.push(checkpoint, BUDGET);
    }

    /// The index up to a checkpoint. It is empty if no history is kept.
    fn index_before(&self, start: &Checkpoint) -> StepIndex {
        match self.keep {
            Keep::Everything => self.index.before(start.steps),
            Keep::NoHistory => StepIndex::default(),
        }
    }

    /// The moment from which a seek to `steps` starts. This is the target itself if it is the head or the viewed moment. Otherwise
    /// it is a stored moment strictly before the target, so that the last step is replayed and can be returned.
    fn start_for(&mut self, steps: u64) -> Moment {
        if steps == self.len() {
            return Moment::new(self.head.world.clone(), self.last.clone());
        }
        let here = self.view.here.take().filter(|h| h.world.steps() <= steps);
        let kept = self.kept_before(steps.saturating_sub(1));
        match here {
            Some(here) if here.world.steps() >= kept.steps() => here,
            _ => Moment::new(kept.clone(), None),
        }
    }

    /// The last stored world at or before `step`: a checkpoint, or one cached near the viewed position.
    pub(super) fn kept_before(&self, step: u64) -> &World {
        let start = self.checkpoints.nearest(step);
        let start = &start.expect("a timeline keeps its start").world;
        let close = self.view.nearest(step);
        close
            .filter(|it| it.steps() > start.steps())
            .unwrap_or(start)
    }

    /// Advances `world`, a past state of this run, by one step, and returns that step.
    pub(super) fn rerun(&self, world: &mut World) -> Option<Step> {
        let next = self.recording.commands_before(world.steps());
        match self.recording.commands.get(next) {
            Some(recorded) if recorded.at_step == world.steps() => {
                world.advance_to(recorded.at);
                let done = world.perform(&recorded.command);
                Some(done.expect("a recorded command was possible once"))
            }
            _ => world.step(),
        }
    }

    fn named(&self, name: &str) -> Beat {
        Beat {
            at_step: self.len(),
            name: name.to_owned(),
        }
    }
}

impl View {
    /// Caches a world, and evicts those that are far from it.
    fn keep(&mut self, world: &World) {
        let steps = world.steps();
        self.close
            .retain(|(s, _)| s.abs_diff(steps) <= 2 * INTERVAL);
        if let Err(place) = self.close.binary_search_by_key(&steps, |(s, _)| *s) {
            self.close.insert(place, (steps, Arc::new(world.clone())));
        }
    }

    fn nearest(&self, steps: u64) -> Option<&World> {
        self.close.up_to(steps).last().map(|(_, world)| &**world)
    }
}

impl Moment {
    fn new(world: World, step: Option<Step>) -> Self {
        Self {
            world,
            verdicts: Verdicts::default(),
            step,
        }
    }
}
