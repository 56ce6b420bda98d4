//! Executes a script line by line.
//!
//! A runner holds a [`Timeline`] and a position in a program. [`Runner::advance`] returns after a limited number of steps,
//! so that a page stays responsive while a long script runs. Events are reported to a [`Witness`], such as the transcript of
//! `zablab run` or the page.
//!
//! A command is performed at once. `run`, `step`, `until` and `at` run the simulation until their wait is over. `expect` evaluates
//! its condition (a *claim*) at once and records the result.
//!
//! The end-of-run checks are made before the final expectations of a script, so that these can refer to their results.
//!
//! A failed claim does not stop the run. A command that the simulation refuses does stop it, because the later lines assume that
//! the command took effect.

mod interrupt;
mod last_version;
mod schedule;
mod streaming;
mod trial;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::ast::{Action, Claim, Fact, Line, Program};
use super::book::Book;
use super::claim::ClaimContext;
use super::error::{Position, Problem, ScriptError};
use super::parser::STEPS_MAX;
use super::print;
use zablab_sim::check::liveness::calm;
use zablab_sim::check::verdict::INVARIANTS;
use zablab_sim::check::{Property, Violation};
use zablab_sim::history::{Keep, Timeline};
use zablab_sim::protocol::{Profile, Switches};
use zablab_sim::world::config::Config;
use zablab_sim::world::step::Step;
use zablab_sim::world::{Command, World};
use zablab_store::base::{Duration, Instant, Text};
use zablab_store::storage::Image;

/// How to run a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// How much of the run's history to keep.
    pub keep: Keep,
    /// Overrides the ZooKeeper release that the script asks for. Bug fixes that the script turns off stay off.
    pub profile: Option<Profile>,
    /// The step limit of the run.
    pub steps_max: u64,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            keep: Keep::NoHistory,
            profile: None,
            steps_max: STEPS_MAX,
        }
    }
}

/// The result of one `expect` or `until`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub at: Position,
    /// The condition as script text.
    pub text: String,
    pub ok: bool,
    /// The actual state, if the condition failed.
    pub saw: Option<Text>,
}

/// Whether a run has finished.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// There is more to do.
    More,
    /// The script is at its end.
    Finished,
    /// A line cannot be carried out; the run stays where it is.
    Failed(ScriptError),
}

/// A listener that is told the events of a run in order.
pub trait Witness {
    /// Called when a line of the script starts to run.
    fn line(&mut self, _at: Instant, _line: &Line) {}
    /// Called after each step.
    fn step(&mut self, _step: &Step, _timeline: &Timeline) {}
    /// Called after the condition of an `expect` or `until` is evaluated.
    fn check(&mut self, _at: Instant, _check: &Check) {}
}

/// Ignores all events.
impl Witness for () {}

/// Runs a script.
#[derive(Clone, Debug)]
pub struct Runner {
    program: Arc<Program>,
    options: Options,
    timeline: Timeline,
    book: Book,
    next: usize,
    wait: Option<Wait>,
    here: (Instant, u64),
    checks: Vec<Check>,
    calm_since: Option<Instant>,
    /// The length of the run when the end-of-run checks were last made.
    ended_at: Option<u64>,
    end: Option<Progress>,
    images: Images,
    /// Whether the runner automatically searches for the cause of each violated property. That search replays the whole
    /// script.
    finds_causes: bool,
}

/// Data directories by their names in scripts.
pub type Images = BTreeMap<String, Arc<Image>>;

/// The name of the beat (a named moment in a script) after which no more faults are injected.
pub const CALM: &str = "calm";

/// The line number of the first action in a printed script, after `zablab 1`.
const FIRST_LINE: u32 = 2;

/// What the current line waits for.
#[derive(Clone, Copy, Debug)]
enum Wait {
    /// Waits until this time, including all events at it.
    To(Instant),
    /// Waits until this many of the events at this simulated time have happened.
    Events(Instant, u64),
    /// Waits for this many events.
    Steps(u64),
    /// Waits until the condition of an `until` line holds, or until this deadline.
    Claim(Instant),
}

impl Runner {
    pub fn new(program: Arc<Program>, options: Options) -> Self {
        let mut config = program.config();
        if let Some(profile) = options.profile {
            config = Arc::new(under_profile(&config, profile));
        }
        Self::under(config, program, options)
    }

    /// Turns off the replays that find the cause of a violated property, for callers that run many scripts and only need to know
    /// which properties break.
    #[must_use]
    pub fn without_causes(mut self) -> Self {
        self.finds_causes = false;
        self
    }

    fn under(config: Arc<Config>, program: Arc<Program>, options: Options) -> Self {
        let mut timeline = Timeline::new(config, options.keep);
        timeline.set_finds_causes(false);
        Self {
            program,
            options,
            timeline,
            finds_causes: true,
            book: Book::default(),
            next: 0,
            wait: None,
            here: (Instant::ZERO, 0),
            checks: Vec::new(),
            calm_since: None,
            ended_at: None,
            end: None,
            images: Images::new(),
        }
    }

    /// Supplies the data directories that the script may load.
    #[must_use]
    pub fn with_images(mut self, images: Images) -> Self {
        self.images = images;
        self
    }

    fn image(&self, name: &str, sha256: Option<&str>) -> Result<Arc<Image>, Problem> {
        let image = self.images.get(name);
        let image = image.ok_or_else(|| Problem::NoImage(name.to_owned()))?;
        if sha256.is_some_and(|digest| digest != image.sha256) {
            return Err(Problem::OtherImage(name.to_owned()));
        }
        Ok(Arc::clone(image))
    }

    /// Runs at most `budget` steps.
    pub fn advance(&mut self, budget: u64) -> Progress {
        self.advance_with(budget, &mut ())
    }

    /// Runs at most `budget` steps and reports them to `witness`.
    pub fn advance_with(&mut self, budget: u64, witness: &mut impl Witness) -> Progress {
        let last = self.timeline.len().saturating_add(budget);
        while self.end.is_none() {
            if self.timeline.len() >= last {
                return Progress::More;
            }
            let went = match self.wait {
                Some(wait) => self.go_on(wait, witness),
                None => self.begin_line(witness),
            };
            if let Err(error) = went {
                self.end = Some(Progress::Failed(error));
            }
        }
        self.end.clone().unwrap_or(Progress::Finished)
    }

    /// Runs to the end.
    pub fn finish_with(&mut self, witness: &mut impl Witness) -> Progress {
        self.advance_with(u64::MAX, witness)
    }

    /// Appends a line and runs it, without ending the run. The random scenario generator uses this, and so does the check of
    /// a student's attempt at an exercise. All earlier lines must have run. After this call, the cause of a violation is no
    /// longer searched for automatically, because that replays a script that is still growing.
    /// The swarm searches for it once, when its scenario has ended.
    pub fn play(&mut self, action: Action, witness: &mut impl Witness) -> Result<(), ScriptError> {
        self.play_up_to(action, u64::MAX, witness)
    }

    /// Like [`Self::play`], but returns in the middle of the line once the run has `steps` steps.
    pub fn play_up_to(
        &mut self,
        action: Action,
        steps: u64,
        witness: &mut impl Witness,
    ) -> Result<(), ScriptError> {
        let line = self.program.lines.len() as u32 + FIRST_LINE;
        let at = Position { line, column: 1 };
        self.finds_causes = false;
        Arc::make_mut(&mut self.program)
            .lines
            .push(Line { at, action });
        self.play_lines(steps, witness)
    }

    /// Runs the remaining lines until the run has `steps` steps, without ending the run.
    pub(crate) fn play_lines(
        &mut self,
        steps: u64,
        witness: &mut impl Witness,
    ) -> Result<(), ScriptError> {
        while self.next < self.program.lines.len() && self.timeline.len() < steps {
            match self.wait {
                Some(wait) => self.go_on(wait, witness)?,
                None => self.begin_line(witness)?,
            }
        }
        Ok(())
    }

    /// Ends the run and makes the end-of-run checks.
    pub fn close(&mut self) {
        if self.end.is_none() {
            self.judge_liveness();
            self.judge_the_end();
            self.find_causes_if_asked();
            self.end = Some(Progress::Finished);
        }
    }

    /// Whether only expectations remain.
    fn is_at_the_end(&self) -> bool {
        let mut rest = self.program.lines[self.next..].iter();
        rest.all(|line| matches!(line.action, Action::Expect(_)))
    }

    /// Makes the end-of-run checks, unless they were already made at this step.
    fn judge_the_end(&mut self) {
        let steps = self.timeline.len();
        if self.ended_at != Some(steps) {
            self.ended_at = Some(steps);
            let (monitor, world) = self.timeline.monitor_mut();
            monitor.finish(world);
        }
    }

    /// The run so far.
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Consumes the runner and returns its timeline. This does not make the end-of-run checks, which `close` does.
    pub fn into_timeline(mut self) -> Timeline {
        self.timeline.set_finds_causes(true);
        self.timeline
    }

    pub fn world(&self) -> &World {
        self.timeline.world()
    }

    pub fn program(&self) -> &Program {
        &self.program
    }

    /// The line that runs next or is waiting.
    pub fn line(&self) -> Option<&Line> {
        self.program.lines.get(self.next)
    }

    /// Whether `expect` would find this claim true now.
    pub fn holds(&self, claim: &Claim) -> bool {
        self.scene().holds(claim)
    }

    /// The results so far.
    pub fn checks(&self) -> &[Check] {
        &self.checks
    }

    /// True if every `expect` and `until` so far succeeded.
    pub fn all_held(&self) -> bool {
        self.checks.iter().all(|c| c.ok)
    }

    /// The violated properties that the script does not expect. A script expects a violation by naming the property or its
    /// invariant in an `expect` or `until`.
    ///
    /// Violations that follow from others are left out:
    /// - S9 (committed writes survive), if the script expects a lost write.
    /// - S5 and S14 (wrong data), if the script expects a wrong tree digest (S15).
    /// - The client-side properties S18 (watch order) and S19 (linearizable writes), if a safety property of the servers is
    ///   violated.
    pub fn unforeseen(&self) -> Vec<Property> {
        let verdicts = self.timeline.monitor().verdicts();
        let broken = verdicts.violations().map(|v| v.property);
        let inside = |v: &Violation| v.property.is_safety() && !v.property.is_of_clients();
        let follows = |p: Property| match p {
            Property::S5 | Property::S14 => self.is_foreseen(Property::S15),
            _ => p.is_of_clients() && verdicts.violations().any(inside),
        };
        broken
            .filter(|p| !self.is_foreseen(*p) && !follows(*p))
            .collect()
    }

    fn is_foreseen(&self, property: Property) -> bool {
        self.program.actions().any(|action| match action {
            Action::Expect(claim) | Action::Until { claim, .. } => says_broken(claim, property),
            _ => false,
        })
    }

    /// True if every `expect` and `until` succeeded, and no property is violated unexpectedly.
    pub fn passed(&self) -> bool {
        self.all_held() && self.unforeseen().is_empty()
    }

    fn begin_line(&mut self, witness: &mut dyn Witness) -> Result<(), ScriptError> {
        let program = Arc::clone(&self.program);
        let Some(line) = program.lines.get(self.next) else {
            self.close();
            return Ok(());
        };
        let now = self.timeline.now();
        witness.line(now, line);
        let fail = |problem| Err(ScriptError::new(line.at, problem));
        match &line.action {
            Action::Ensemble(_) | Action::WhatIf(_) => {}
            Action::Note(text) => self.timeline.note(text),
            Action::Beat(name) => self.beat(name),
            Action::Perform(command) => match schedule::resolved(self.world(), command) {
                Ok(command) => self.perform(command, line.at, witness)?,
                Err(problem) => return fail(problem),
            },
            Action::WriteWithLastVersion { client, request } => {
                match last_version::command(self.world(), client, request) {
                    Ok(command) => self.perform(command, line.at, witness)?,
                    Err(problem) => return fail(problem),
                }
            }
            Action::Run(d) => self.wait = Some(Wait::To(now + *d)),
            Action::RunBetween(range) => self.wait = Some(Wait::To(now + range.middle())),
            Action::Step(n) => self.wait = Some(Wait::Steps(*n)),
            Action::At { instant, .. } if *instant < now => {
                return fail(Problem::Misplaced(text!(
                    "this instant has passed already",
                    "这个时刻已经过去"
                )));
            }
            Action::At {
                instant,
                after: None,
            } => self.wait = Some(Wait::To(*instant)),
            Action::At {
                instant,
                after: Some(n),
            } => self.wait = Some(Wait::Events(*instant, *n)),
            Action::Until { within, .. } => self.wait = Some(Wait::Claim(now + *within)),
            Action::Expect(claim) => {
                let property = named_property(claim);
                if property.is_some_and(|it| !it.is_safety()) {
                    self.judge_liveness();
                }
                if self.is_at_the_end() {
                    self.judge_the_end();
                } else if property.is_some_and(Property::is_of_clients) {
                    let (monitor, world) = self.timeline.monitor_mut();
                    monitor.judge_answers(world);
                }
                self.find_causes_if_asked();
                let ok = self.scene().holds(claim);
                self.judged(line.at, claim, ok, None, witness);
            }
            Action::Load {
                dir,
                server,
                sha256,
            } => {
                let image = self.image(dir, sha256.as_deref());
                let image = image.map_err(|problem| ScriptError::new(line.at, problem))?;
                let command = Command::Load {
                    server: *server,
                    image,
                };
                self.perform(command, line.at, witness)?;
            }
        }
        if self.wait.is_none() {
            self.next += 1;
        }
        Ok(())
    }

    fn perform(
        &mut self,
        command: Command,
        at: Position,
        witness: &mut dyn Witness,
    ) -> Result<(), ScriptError> {
        self.make_room(at)?;
        let step = self.timeline.perform(command);
        self.book
            .note(step.map_err(|it| ScriptError::new(at, Problem::Refused(it)))?);
        self.tell(witness);
        Ok(())
    }

    /// Records a beat (a named moment). The beat `calm` starts the fault-free period over which liveness is checked.
    fn beat(&mut self, name: &str) {
        self.timeline.beat(name);
        if name == CALM {
            let (monitor, world) = self.timeline.monitor_mut();
            monitor.begin_calm(world);
            self.calm_since = Some(world.now());
        }
    }

    /// Checks liveness if the fault-free period was long enough.
    fn judge_liveness(&mut self) {
        let long_enough = |since: Instant| {
            let (now, config) = (self.timeline.now(), self.timeline.world().config());
            now >= since + calm(config)
        };
        if self.calm_since.is_some_and(long_enough) {
            let (monitor, world) = self.timeline.monitor_mut();
            monitor.judge_liveness(world);
        }
    }

    /// Runs one step of a waiting line, or finishes the line.
    fn go_on(&mut self, wait: Wait, witness: &mut dyn Witness) -> Result<(), ScriptError> {
        let program = Arc::clone(&self.program);
        let line = &program.lines[self.next];
        match wait {
            Wait::To(instant) => {
                if !self.step_before(instant, true, line.at, witness)? {
                    self.timeline.advance_to(instant);
                    self.line_done();
                }
            }
            Wait::Events(instant, wanted) => self.go_to_event(instant, wanted, line.at, witness)?,
            Wait::Steps(left) => {
                self.step_before(Instant(u64::MAX), true, line.at, witness)?;
                match left {
                    0 | 1 => self.line_done(),
                    _ => self.wait = Some(Wait::Steps(left - 1)),
                }
            }
            Wait::Claim(deadline) => {
                let Action::Until { claim, within } = &line.action else {
                    unreachable!("only until waits for a claim")
                };
                if self.scene().holds(claim) {
                    self.judged(line.at, claim, true, Some(*within), witness);
                    self.line_done();
                } else if !self.step_before(deadline, true, line.at, witness)? {
                    self.timeline.advance_to(deadline);
                    let ok = self.scene().holds(claim);
                    self.judged(line.at, claim, ok, Some(*within), witness);
                    self.line_done();
                }
            }
        }
        Ok(())
    }

    /// Advances towards a position like `at 1.256s+2`: all events before the instant, and then `wanted` events at it.
    fn go_to_event(
        &mut self,
        instant: Instant,
        wanted: u64,
        at: Position,
        witness: &mut dyn Witness,
    ) -> Result<(), ScriptError> {
        if self.step_before(instant, false, at, witness)? {
            return Ok(());
        }
        self.timeline.advance_to(instant);
        let done = self.events_at(instant);
        if done == wanted {
            self.line_done();
            return Ok(());
        }
        let more = done < wanted && self.step_before(instant, true, at, witness)?;
        let problem = Problem::Misplaced(text!(
            "there is no such event at this instant",
            "这个时刻没有这样的事件"
        ));
        if more {
            Ok(())
        } else {
            Err(ScriptError::new(at, problem))
        }
    }

    /// Runs the next event if it is due before `instant`, or at it if `inclusive`. Returns whether it did.
    fn step_before(
        &mut self,
        instant: Instant,
        inclusive: bool,
        at: Position,
        witness: &mut dyn Witness,
    ) -> Result<bool, ScriptError> {
        let Some(limit) = instant.0.checked_sub(u64::from(!inclusive)) else {
            return Ok(false);
        };
        if self.timeline.next_at().is_none_or(|next| next.0 > limit) {
            return Ok(false);
        }
        self.make_room(at)?;
        let Some(step) = self.timeline.step_until(Instant(limit)) else {
            return Ok(false);
        };
        self.book.note(step);
        let now = step.at;
        self.here = (now, self.events_at(now) + 1);
        self.tell(witness);
        Ok(true)
    }

    /// How many events have happened at this instant, which must not be in the past.
    fn events_at(&self, instant: Instant) -> u64 {
        if self.here.0 == instant {
            self.here.1
        } else {
            0
        }
    }

    fn make_room(&self, at: Position) -> Result<(), ScriptError> {
        let max = self.options.steps_max;
        if self.timeline.len() < max {
            return Ok(());
        }
        let what = text!("steps in a run", "步（每次运行）");
        Err(ScriptError::new(at, Problem::Limit { what, max }))
    }

    fn line_done(&mut self) {
        self.wait = None;
        self.next += 1;
    }

    fn tell(&mut self, witness: &mut dyn Witness) {
        self.find_causes_if_asked();
        if let Some(step) = self.timeline.last() {
            witness.step(step, &self.timeline);
        }
    }

    fn scene(&self) -> ClaimContext<'_> {
        ClaimContext {
            world: self.timeline.world(),
            monitor: self.timeline.monitor(),
            book: &self.book,
        }
    }

    fn judged(
        &mut self,
        at: Position,
        claim: &Claim,
        ok: bool,
        within: Option<Duration>,
        witness: &mut dyn Witness,
    ) {
        let saw = (!ok).then(|| self.scene().reason(claim));
        let text = match within {
            Some(within) => format!("until {} within={within}", print::claim(claim)),
            None => format!("expect {}", print::claim(claim)),
        };
        let check = Check { at, text, ok, saw };
        witness.check(self.timeline.now(), &check);
        self.checks.push(check);
    }
}

/// True if the condition of an `expect` or `until` says that `property` is violated.
fn says_broken(claim: &Claim, property: Property) -> bool {
    match &claim.fact {
        Fact::Lamp { name, green } => {
            *green == claim.not && INVARIANTS.iter().any(|l| l.0 == name && l.1 == property)
        }
        Fact::Property { name, holds } => {
            *holds == claim.not && Property::from_name(name) == Some(property)
        }
        Fact::Lost(target) => target.is_some() != claim.not && property == Property::S9,
        _ => false,
    }
}

/// The property that the condition of an `expect` or `until` names, if any.
fn named_property(claim: &Claim) -> Option<Property> {
    match &claim.fact {
        Fact::Property { name, .. } => Property::from_name(name),
        _ => None,
    }
}

/// The configuration with another release. Bug fixes that were explicitly turned off stay off.
pub fn under_profile(config: &Config, profile: Profile) -> Config {
    let own = config.profile.switches();
    let named = config.switches.off().filter(|s| own.on(*s));
    let switches = named.fold(profile.switches(), |s: Switches, w| s.with(w, false));
    let usual = config.extended_types == config.profile.knows_extended_types();
    Config {
        extended_types: match usual {
            true => profile.knows_extended_types(),
            false => config.extended_types,
        },
        profile,
        switches,
        ..config.clone()
    }
}
