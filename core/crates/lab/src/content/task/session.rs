//! The state of the student's current attempt at a task: the result of checking it, and the data that the page shows.

use std::sync::Arc;

use zablab_sim::history::{Recorded, Timeline};
use zablab_sim::world::Command;
use zablab_store::base::Text;

use super::{Attempt, Judge, Task, is_fault};
use crate::base::client_log::ClientLog;
use crate::content::lesson::Prose;
use crate::content::lesson::guide::Guide;
use crate::content::lesson::task::judge::GoalHistory;
use crate::content::lesson::task::shortfall::Shortfall;
use crate::content::lesson::task::{Goal, attempt, words};

/// What the page shows of a task at the current step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskView {
    /// The task's heading, without the leading word "Task".
    pub title: Text,
    /// What the author asks for.
    pub prose: Prose,
    /// The goals, which must all hold at the same step.
    pub goals: Vec<GoalView>,
    /// What the student has done so far.
    pub actions: Vec<ActionView>,
    /// How many of those actions are faults.
    pub faults: u32,
    /// The most faults that the student may use, if there is a limit.
    pub faults_max: Option<u32>,
    /// Whether the run is still at the start of the task: the student has done nothing, and no time has passed.
    pub is_at_start: bool,
    /// Whether the last step was a client's request that has not reached a server yet.
    pub is_request_waiting: bool,
    /// Whether the run has come to rest: it stands at its last recorded step, and playback is not running.
    pub is_quiet: bool,
    /// Whether the task is solved: all goals held together at this step or an earlier one. The run
    /// stops at that step, or in a typed task at the end of that line.
    pub is_solved: bool,
    /// Why a solution works. It may be empty.
    pub explanation: Text,
    /// The hints, which are revealed one by one on request.
    pub hints: Vec<Text>,
    /// Whether the lesson has a solution to show.
    pub has_solution: bool,
    /// Whether `actions` are those of the author's solution instead of the student's.
    pub shows_solution: bool,
    /// Why this attempt cannot count: it is too long, or it was edited outside of the task.
    pub problem: Option<Text>,
    /// Set if a typed line has put a goal out of reach.
    pub dead_end: Option<DeadEndView>,
}

/// An action after which a goal cannot be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DeadEndView {
    /// The index in [`TaskView::actions`].
    pub action: usize,
    /// The index in [`TaskView::goals`].
    pub goal: usize,
}

/// One goal of a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalView {
    /// The author's label for the goal, or else a generated one.
    pub label: Text,
    /// Whether the goal holds at the current step.
    pub holds: bool,
}

/// One thing that the student did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionView {
    /// A few words, such as `Cut S2–S3`.
    pub label: Text,
    /// Whether the action counts against the task's limit on faults.
    pub is_fault: bool,
}

/// The [`Judge`] of the current lesson's task, with the cached result of the last attempt that it checked.
#[derive(Clone, Debug)]
pub(crate) struct TaskSession {
    judge: Judge,
    /// The number of steps and the hash of the run that was checked last. `goals` and `problem` are the results of that check.
    judged: Option<(u64, u64)>,
    goals: GoalHistory,
    problem: Option<Text>,
    shows_solution: bool,
}

impl TaskSession {
    pub(crate) fn new(judge: Judge) -> Self {
        Self {
            judge,
            judged: None,
            goals: GoalHistory::default(),
            problem: None,
            shows_solution: false,
        }
    }

    pub(crate) const fn judge(&self) -> &Judge {
        &self.judge
    }

    pub(crate) fn is_of(&self, task: &Arc<Task>) -> bool {
        Arc::ptr_eq(self.judge.task(), task)
    }

    /// Checks the exercise's goals at the steps of `timeline` and during one more simulated minute without commands, unless
    /// the result is cached. Returns the step at which the exercise is solved, or `None` if it stays unsolved.
    pub(crate) fn judge_run(&mut self, timeline: &Timeline) -> Option<u64> {
        let run = Some((timeline.len(), timeline.world().digest()));
        if self.judged != run {
            let actions = attempt::actions(timeline, self.judge.start()..timeline.len());
            let replay = self.judge.play(actions, true);
            (self.judged, self.goals, self.problem) = (run, replay.goals, replay.problem);
        }
        self.goals.solved_at
    }

    pub(crate) fn is_solved(&self, at: u64) -> bool {
        self.goals.solved_at.is_some_and(|it| it <= at)
    }

    fn commands<'a>(&self, timeline: &'a Timeline, at: u64) -> &'a [Recorded] {
        let recording = timeline.recording();
        let first = recording.commands_before(self.judge.start());
        &recording.commands[first..recording.commands_before(at).max(first)]
    }

    pub(crate) fn faults(&self, timeline: &Timeline, at: u64) -> u32 {
        let commands = self.commands(timeline, at).iter();
        commands.filter(|it| is_fault(&it.command)).count() as u32
    }

    /// Returns the student's commands, each with the number of steps before it. Creating a client in order to send a request
    /// counts as part of that request, and all requests of a typed line count as one.
    pub(crate) fn actions<'a>(
        &self,
        timeline: &'a Timeline,
        log: &ClientLog,
        at: u64,
    ) -> Vec<(u64, &'a Recorded)> {
        let (mut actions, mut new_client) = (Vec::new(), None);
        for done in self.commands(timeline, at) {
            let begins = new_client.take().unwrap_or(done.at_step);
            match *done.command {
                Command::Client { .. } => new_client = Some(begins),
                _ if matches!(log.typed_after(done.at_step), Some((_, false))) => {}
                _ => actions.push((begins, done)),
            }
        }
        actions
    }

    pub(crate) fn view(
        &self,
        timeline: &Timeline,
        log: &ClientLog,
        at: u64,
        guide: &Guide,
    ) -> TaskView {
        let task = self.judge.task();
        let goal = |(index, goal): (usize, &Goal)| GoalView {
            label: goal.label.clone(),
            holds: self.goals.holds(index, at),
        };
        let action = |(_, done): (u64, &Recorded)| {
            let typed = log.typed_after(done.at_step).map(|(it, _)| it.text.clone());
            let line = typed.or_else(|| task.line_for(&done.command));
            ActionView {
                label: match done.command.client().zip(line) {
                    Some((client, line)) => Text::same(format!("{client}: {line}")),
                    None => words::past_action(&done.command, guide),
                },
                is_fault: is_fault(&done.command),
            }
        };
        TaskView {
            title: task.title.clone(),
            prose: task.prose.clone(),
            goals: task.goals.iter().enumerate().map(goal).collect(),
            actions: self
                .actions(timeline, log, at)
                .into_iter()
                .map(action)
                .collect(),
            faults: self.faults(timeline, at),
            faults_max: task
                .allowed
                .has_only_requests()
                .then_some(0)
                .or(task.faults_max),
            is_at_start: at <= self.judge.start(),
            is_request_waiting: attempt::requester(timeline, at).is_some(),
            is_quiet: at == timeline.len(),
            // The reader steps through a solution up to its last reply.
            is_solved: self.is_solved(at) && (!self.shows_solution || at == timeline.len()),
            explanation: task.explanation.clone(),
            hints: task.hints.clone(),
            has_solution: task.has_solution(),
            shows_solution: self.shows_solution,
            problem: self.problem.clone(),
            dead_end: self.dead_end(timeline, log, at),
        }
    }

    fn dead_end(&self, timeline: &Timeline, log: &ClientLog, at: u64) -> Option<DeadEndView> {
        let end = self
            .goals
            .dead_end
            .filter(|end| end.at <= at && self.goals.solved_at.is_none())?;
        let actions = self.actions(timeline, log, at);
        let action = actions
            .iter()
            .rposition(|(begins, _)| *begins <= end.cause)?;
        Some(DeadEndView {
            action,
            goal: end.goal,
        })
    }

    /// What the end of the attempt lacks. A typed task has none, because each of its lines is
    /// answered in its console.
    pub(crate) fn shortfall(&self) -> Option<&Shortfall> {
        let shortfall = self.goals.shortfall.as_ref();
        shortfall.filter(|_| !self.judge.task().is_typed)
    }

    pub(crate) const fn set_shows_solution(&mut self, shows: bool) {
        self.shows_solution = shows;
    }

    /// What the student has done in the first `at` steps, or `None` while the author's solution is shown.
    pub(crate) fn attempt(&self, timeline: &Timeline, at: u64) -> Option<Attempt> {
        (!self.shows_solution).then(|| Attempt::of(timeline, self.judge.start()..at))
    }

    pub(crate) fn forbids(&self, timeline: &Timeline, at: u64, command: &Command) -> bool {
        self.judge
            .task()
            .refusal(command, self.faults(timeline, at))
            .is_some()
    }
}
