//! A branch: one of the alternative histories of a run. It holds a timeline of simulation steps, an index of those steps, and the
//! text of the script that produced them.

use std::sync::Arc;

use zablab_script::scenario::{Action, print, recorded};
use zablab_sim::history::Timeline;
use zablab_sim::world::{Command, Refusal, Step, World};
use zablab_store::base::{Instant, Text};
use zablab_view::moves::ScriptChapter;
use zablab_view::writes::Writes;

use super::BranchIndex;
use super::layouts::ScriptLayout;
use crate::content::lesson::script::beat_of;

/// One of the alternative histories of a run.
#[derive(Clone, Debug)]
pub(crate) struct BranchState {
    /// The name of the branch, such as `main`, `b2` or `b3`.
    pub(crate) name: String,
    /// A description of the action that created the branch, or the title that the user has given it since.
    pub(crate) title: Text,
    /// The step at which the branch forked from its parent.
    pub(crate) from: u64,
    /// The name of the branch from which this one forked.
    pub(crate) parent: Option<String>,
    pub(crate) timeline: Timeline,
    pub(crate) index: BranchIndex,
    /// The script that the branch was loaded from. It is `None` in a fork, even before any command is added to it, and
    /// becomes `None` when the user adds a command. So `None` means that this is the user's own run.
    pub(crate) source: Option<Arc<str>>,
    /// The whole branch, if this one has been truncated at an unanswered question.
    pub(crate) rest: Option<Arc<BranchState>>,
    /// The position after which the steps are provisional: they were simulated only to find where playback should pause. A new
    /// command may overwrite them without forking the branch.
    pub(crate) foreseen: Option<u64>,
    /// The chapters that the loaded script's episodes make. Only a plain script uses them.
    pub(crate) script_chapters: Arc<[ScriptChapter]>,
    /// Unlike `source`, this outlasts the user's commands.
    pub(crate) script_layout: ScriptLayout,
}

impl BranchState {
    /// Returns a view for looking up the state of each client write in `world`, which must be a state of this branch.
    pub(crate) fn writes<'a>(&'a self, world: &'a World) -> Writes<'a> {
        Writes::at(world, self.timeline.monitor(), &self.index.notes)
    }

    /// The first branch of a run.
    pub(crate) fn main(timeline: Timeline, index: BranchIndex) -> Self {
        Self {
            name: "main".to_owned(),
            title: Text::default(),
            from: 0,
            parent: None,
            timeline,
            index,
            source: None,
            rest: None,
            foreseen: None,
            script_chapters: Arc::default(),
            script_layout: ScriptLayout::default(),
        }
    }

    /// Simulates the next event at the end of the branch. Returns false if there is none.
    pub(crate) fn step(&mut self) -> bool {
        self.step_until(Instant(u64::MAX))
    }

    /// Simulates the next event at the end of the branch, if it is due by `limit`. Returns false otherwise.
    pub(crate) fn step_until(&mut self, limit: Instant) -> bool {
        let Some(step) = self.timeline.step_until(limit).cloned() else {
            return false;
        };
        self.index.note(&step, &self.timeline);
        true
    }

    /// Performs a user's command at the end of the branch.
    pub(crate) fn perform(&mut self, command: Command) -> Result<Step, Refusal> {
        let step = self.timeline.perform(command)?.clone();
        self.index.note(&step, &self.timeline);
        self.source = None;
        self.foreseen = None;
        Ok(step)
    }

    /// A new branch that shares the first `steps` steps of this one.
    pub(crate) fn fork(&self, steps: u64, name: String) -> Self {
        Self {
            name,
            from: steps,
            parent: Some(self.name.clone()),
            ..Self::main(self.timeline.fork_at(steps), self.index.before(steps))
        }
    }

    /// Returns the step of the `beat` (a named moment of the script) with this name.
    pub(crate) fn beat(&self, name: &str) -> Option<u64> {
        let mut beats = self.timeline.recording().beats.iter();
        Some(beats.find(|beat| beat.name == name)?.at_step)
    }

    /// A copy of this branch that ends after `steps` steps. Like a fork, it has no `source` and no `rest`, but it keeps this
    /// branch's name, title and parent.
    pub(crate) fn cut(&self, steps: u64) -> Self {
        Self {
            title: self.title.clone(),
            from: self.from,
            parent: self.parent.clone(),
            script_chapters: Arc::clone(&self.script_chapters),
            script_layout: self.script_layout.clone(),
            ..self.fork(steps, self.name.clone())
        }
    }

    /// The branch as a script: the text that it was loaded from if that is unchanged, or else one generated from its recording.
    pub(crate) fn script(&self) -> String {
        self.script_with_places().0
    }

    /// Returns the script's text, and a list of `(step, line)` pairs in step order. Each pair says that the script line has been
    /// executed by that step.
    pub(crate) fn script_with_places(&self) -> (String, Vec<(u64, u32)>) {
        match &self.source {
            Some(source) => (source.to_string(), self.index.lines().to_vec()),
            None => self.recorded(),
        }
    }

    fn recorded(&self) -> (String, Vec<(u64, u32)>) {
        let (what_ifs, recording) = (&self.index.what_ifs, self.timeline.recording());
        let program = what_ifs.added_to(&recorded(&self.timeline), recording);
        let mut commands = recording.commands.iter().map(|c| c.at_step + 1);
        let mut beats = recording.beats.iter().map(|beat| beat.at_step);
        let mut notes = recording.notes.iter().map(|note| note.at_step);
        let mut places = Vec::new();
        // Line 1 of a printed script is the version header, `zablab 1`.
        let mut line = 2;
        for action in program.actions() {
            let done = match action {
                Action::Perform(_) | Action::Load { .. } => commands.next(),
                Action::Beat(_) => beats.next(),
                Action::Note(_) => notes.next(),
                _ => None,
            };
            places.extend(done.map(|done| (done, line)));
            line += u32::try_from(print::action(action).lines().count()).unwrap_or(1);
        }
        (print::program(&program), places)
    }

    /// The whole branch, including any steps that an unanswered question still hides.
    pub(crate) fn whole(&self) -> &Self {
        self.rest.as_deref().unwrap_or(self)
    }

    /// Returns a copy that ends after `steps` steps, at the chapter named `beat`, where a question is asked. The copy keeps the
    /// whole branch in `rest`.
    pub(crate) fn up_to_question(self: &Arc<Self>, steps: u64, beat: &str) -> Self {
        let text = self.source.as_deref().unwrap_or_default();
        let mut length = 0;
        let has_beat = text.split_inclusive('\n').any(|line| {
            length += line.len();
            beat_of(line) == Some(beat)
        });
        Self {
            from: 0,
            parent: None,
            source: has_beat.then(|| text[..length].into()),
            rest: Some(Arc::clone(self)),
            ..self.fork(steps, self.name.clone())
        }
    }

    /// Returns the simulated time right after `steps` steps, which is zero before the first step.
    pub(crate) fn time_after(&self, steps: u64) -> Instant {
        let last = steps.checked_sub(1).and_then(|at| self.timeline.index(at));
        last.map(|last| last.at).unwrap_or_default()
    }

    /// Whether this branch and `run` are identical in their first `steps` steps.
    pub(crate) fn agrees_with(&self, run: &Self, steps: u64) -> bool {
        self.index.traces.agrees_with(&run.index.traces, steps)
    }

    /// Simulates this branch until it has caught up with the first `steps` steps of the other branch, `run`. If the two are
    /// identical so far, it stops after `steps` steps too. Otherwise it stops at the simulated time `at`, which defaults to
    /// the time that `run` has reached after `steps` steps.
    pub(crate) fn keep_up_with(&mut self, run: &Self, steps: u64, at: Option<Instant>) {
        let at = at.unwrap_or_else(|| run.time_after(steps));
        loop {
            let len = self.timeline.len();
            if len >= steps && self.agrees_with(run, steps) || !self.step_until(at) {
                break;
            }
        }
        if at > self.timeline.now() {
            self.timeline.advance_to(at);
        }
    }

    /// Whether this is a branch that the reader has started but not yet added a command to.
    pub(crate) fn is_untouched(&self) -> bool {
        let mut commands = self.timeline.recording().commands.iter();
        self.parent.is_some()
            && self.source.is_none()
            && !commands.any(|done| done.at_step >= self.from && *done.command != Command::Disarm)
    }
}
