//! Replays a student's attempt at a task from its start, enforces the rules, and checks the goals after every step.

use std::sync::Arc;

use zablab_script::scenario::book::Book;
use zablab_script::scenario::claim::ClaimContext;
use zablab_script::scenario::{
    Action, Options, Problem, Program, Progress, Runner, ScriptError, Witness, parse, print,
    recorded,
};
use zablab_sim::history::{Keep, Timeline};
use zablab_sim::world::{Cause, Command, Step, World};
use zablab_store::base::{Duration, StepLog, Text};

use super::Task;
use super::attempt::Attempt;
use super::dead_end::DeadEnd;
use super::rules::is_fault;
use super::shortfall::Shortfall;
use crate::content::lesson::Lesson;

/// The maximum number of steps of an attempt. With only heartbeats, that is about a quarter of an hour of simulated time.
pub(crate) const ATTEMPT_STEPS_MAX: u64 = 20_000;
/// How many simulated seconds to wait for a goal to come true by itself. This covers the longest session timeout, 40 seconds.
const WAIT_S: u64 = 60;

/// A lesson's run, simulated up to the start of its task. It can replay and judge any number of attempts.
#[derive(Clone, Debug)]
pub struct Judge {
    runner: Runner,
    watcher: GoalWatcher,
}

/// The result of an attempt.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AttemptOutcome {
    /// Whether all goals held at the same step.
    pub is_solved: bool,
    /// The number of faults used until the task was solved, or in the whole attempt if it was not.
    pub faults: u32,
}

/// Which goals held at each step of one replay, up to the first step at which all of them did.
#[derive(Clone, Debug, Default)]
pub(crate) struct GoalHistory {
    /// Each step at which the set of satisfied goals changed, with that set.
    changes: Vec<(u64, Vec<bool>)>,
    pub(crate) solved_at: Option<u64>,
    pub(crate) dead_end: Option<DeadEnd>,
    /// What is missing after the last action, before any wait.
    pub(crate) shortfall: Option<Shortfall>,
    faults: u32,
}

impl GoalHistory {
    pub(crate) fn holds(&self, goal: usize, steps: u64) -> bool {
        let now = self.changes.up_to(steps).last();
        now.is_some_and(|(_, held)| held[goal])
    }
}

/// A replay that has ended.
pub(crate) struct JudgedRun {
    pub(crate) timeline: Timeline,
    pub(crate) goals: GoalHistory,
    /// The reason why the replay had to stop early, unless the task was already solved by then.
    pub(crate) problem: Option<Text>,
}

#[derive(Clone, Debug)]
struct GoalWatcher {
    task: Arc<Task>,
    book: Book,
    /// Which goals held at each step. It is `None` until the task starts, because goals are not checked before that.
    history: Option<GoalHistory>,
}

impl GoalWatcher {
    fn judge(&mut self, timeline: &Timeline) {
        let Some(history) = self.history.as_mut().filter(|it| it.solved_at.is_none()) else {
            return;
        };
        let scene = ClaimContext {
            world: timeline.world(),
            monitor: timeline.monitor(),
            book: &self.book,
        };
        let goals = self.task.goals.iter();
        let held: Vec<bool> = goals
            .map(|goal| goal.claims.iter().all(|it| scene.holds(it)))
            .collect();
        if held.iter().all(|it| *it) {
            history.solved_at = Some(timeline.len());
        } else if let (None, Some((start, _))) = (history.dead_end, history.changes.first()) {
            history.dead_end = DeadEnd::find(&self.task, &scene, timeline, *start);
        }
        if history.changes.last().is_none_or(|(_, last)| *last != held) {
            history.changes.push((timeline.len(), held));
        }
    }

    fn note_shortfall(&mut self, timeline: &Timeline, start: &World) {
        let scene = ClaimContext {
            world: timeline.world(),
            monitor: timeline.monitor(),
            book: &self.book,
        };
        if let Some(history) = self.history.as_mut().filter(|it| it.solved_at.is_none()) {
            history.shortfall = Shortfall::find(&self.task, &scene, start);
        }
    }

    fn is_solved(&self) -> bool {
        let history = self.history.as_ref();
        history.is_some_and(|it| it.solved_at.is_some())
    }

    fn faults(&self) -> u32 {
        self.history.as_ref().map_or(0, |it| it.faults)
    }
}

impl Witness for GoalWatcher {
    fn step(&mut self, step: &Step, timeline: &Timeline) {
        self.book.note(step);
        if let (Cause::Command(command), Some(history)) = (&step.cause, &mut self.history) {
            history.faults += u32::from(is_fault(command));
        }
        self.judge(timeline);
    }
}

impl Judge {
    /// Plays a lesson up to the start of its task.
    ///
    /// # Errors
    /// When the lesson has no task with a goal, or its script fails on the way there.
    pub fn new(lesson: &Lesson) -> Result<Self, Text> {
        let task = lesson.task.clone().ok_or_else(|| {
            text!(
                "This lesson has no task with a goal.",
                "这节课没有带目标的任务。"
            )
        })?;
        let mut options = Options {
            keep: Keep::Everything,
            ..Options::default()
        };
        let program = parse(&task.preamble).map_err(|it| it.problem.text())?;
        let mut first = Runner::new(Arc::new(program), options).without_causes();
        if let Progress::Failed(error) = first.advance(u64::MAX) {
            return Err(error.problem.text());
        }
        // The script may have advanced the clock beyond its last step, but a student's attempt starts at the time of that
        // step. So replay the recorded commands, which end exactly there, instead of the script.
        let program = recorded(first.timeline());
        options.steps_max = first.timeline().len() + ATTEMPT_STEPS_MAX;
        let ensemble = Program::of([Action::Ensemble(program.config())]);
        let mut runner = Runner::new(Arc::new(ensemble), options).without_causes();
        let mut watcher = GoalWatcher {
            task,
            book: Book::default(),
            history: None,
        };
        for action in program.actions().skip(1) {
            let played = runner.play(action.clone(), &mut watcher);
            played.map_err(|it| it.problem.text())?;
        }
        watcher.history = Some(GoalHistory::default());
        watcher.judge(runner.timeline());
        Ok(Self { runner, watcher })
    }

    pub(crate) fn task(&self) -> &Arc<Task> {
        &self.watcher.task
    }

    /// The number of steps before the task.
    pub(crate) fn start(&self) -> u64 {
        self.runner.timeline().len()
    }

    /// Replays an attempt up to its end, or up to the moment at which it has solved the task.
    ///
    /// # Errors
    /// When a line cannot be read or carried out, is not allowed, or exceeds the budget or `ATTEMPT_STEPS_MAX`.
    pub fn replay(&self, attempt: &Attempt) -> Result<AttemptOutcome, Text> {
        let JudgedRun { goals, problem, .. } = self.play(self.read(attempt)?, false);
        problem.map_or(Ok(()), Err)?;
        Ok(AttemptOutcome {
            is_solved: goals.solved_at.is_some(),
            faults: goals.faults,
        })
    }

    /// The author's solution, up to the moment at which it has solved the task.
    ///
    /// # Errors
    /// When there is none, or it breaks a rule, or it does not reach the goal.
    pub fn solution(&self) -> Result<Attempt, Text> {
        let task = self.task();
        if !task.has_solution() {
            return Err(text!("There is no solution.", "没有参考解法。"));
        }
        let actions = task.read_actions(&task.solution);
        let replay = self.play(actions.map_err(|it| it.problem.text())?, true);
        replay.problem.map_or(Ok(()), Err)?;
        if let Some(end) = replay.goals.solved_at {
            return Ok(Attempt::of(&replay.timeline, self.start()..end));
        }
        let goals = task.goals.iter().enumerate();
        let missed = goals.filter(|(at, _)| !replay.goals.holds(*at, u64::MAX));
        let missed = Text::list(missed.flat_map(|(_, it)| it.claims.iter().map(print::claim)));
        Err(text!(
            "The goals never hold at one moment. In the end this is missing: {missed}.",
            "各项目标从未同时成立，最后还缺：{missed}。"; missed
        ))
    }

    /// Whether the goals come true even if the student does nothing but wait.
    pub(crate) fn is_solved_by_waiting(&self) -> bool {
        self.play(Vec::new(), true).goals.solved_at.is_some()
    }

    pub(crate) fn read(&self, attempt: &Attempt) -> Result<Vec<Action>, Text> {
        let actions = self.task().read_actions(&attempt.to_string());
        actions.map_err(|it| text!("Action {line}: {what}", "第 {line} 行操作：{what}"; line = it.at.line, what = it.problem.text()))
    }

    /// Replays actions from the start of the task. With `waits`, time passes after the last action, to see whether the goals then
    /// come true by themselves.
    pub(crate) fn play(&self, actions: Vec<Action>, waits: bool) -> JudgedRun {
        let Self {
            mut runner,
            mut watcher,
        } = self.clone();
        let mut problem = None;
        for action in actions {
            if watcher.is_solved() || problem.is_some() {
                break;
            }
            problem = self.refusal_of(&action, watcher.faults()).or_else(|| {
                let played = runner.play(action, &mut watcher);
                played.err().map(|it| explain(&it))
            });
        }
        watcher.note_shortfall(runner.timeline(), self.runner.world());
        let seconds = if waits && problem.is_none() {
            WAIT_S
        } else {
            0
        };
        for _ in 0..seconds {
            let second = Action::Run(Duration::from_s(1));
            if watcher.is_solved() || runner.play(second, &mut watcher).is_err() {
                break;
            }
        }
        JudgedRun {
            problem: problem.filter(|_| !watcher.is_solved()),
            goals: watcher.history.unwrap_or_default(),
            timeline: runner.into_timeline(),
        }
    }

    fn refusal_of(&self, action: &Action, faults: u32) -> Option<Text> {
        let command = match action {
            Action::Perform(command) => Command::clone(command),
            Action::WriteWithLastVersion { client, request } => Command::Invoke {
                client: client.clone(),
                request: Arc::clone(request),
            },
            Action::Load { .. } | Action::Ensemble(_) => {
                return Some(not_allowed(&print::action(action)));
            }
            _ => return None,
        };
        self.task().refusal(&command, faults)
    }
}

impl Task {
    /// Returns why this command is refused, if it is. `faults` is the number of faults that the student has injected so far.
    pub(crate) fn refusal(&self, command: &Command, faults: u32) -> Option<Text> {
        if !self.allowed.permits(command) && !self.permits_typed(command) {
            return Some(not_allowed(&print::command(command)));
        }
        let most = self
            .faults_max
            .filter(|it| is_fault(command) && faults >= *it)?;
        Some(text!(
            "“{line}” is one fault more than the task allows ({most}).",
            "“{line}”超出了任务允许的故障次数（{most} 次）。"; line = print::command(command), most
        ))
    }
}

fn not_allowed(line: &str) -> Text {
    let line: String = line.chars().take(60).collect();
    text!("The task does not allow “{line}”.", "任务不允许“{line}”。"; line)
}

fn explain(error: &ScriptError) -> Text {
    match error.problem {
        Problem::Limit { .. } => text!(
            "The attempt is longer than {most} steps.", "这次尝试超过了 {most} 步。"; most = ATTEMPT_STEPS_MAX
        ),
        _ => error.problem.text(),
    }
}
