//! Edits of the run: a command at the end of a branch extends that branch, and a command at an earlier step starts a new one. A
//! branch is one of the alternative histories of a run.

use zablab_sim::world::{Command, Step, World};
use zablab_store::base::Text;
use zablab_view::caption;
use zablab_view::inspect::{Operation, offers};

use super::Player;
use crate::base::commands::{is_restore, is_write, of_operation};
use crate::base::notice::NoticeKind;
use crate::run::BranchState;
use crate::run::replays_backup;

impl Player {
    /// Performs commands at the current step, as one undoable edit. If they are refused, a notice says why.
    pub(crate) fn perform(&mut self, commands: Vec<Command>) {
        if let Err((kind, why)) = self.try_perform(commands, true) {
            self.status.say(kind, why);
        }
    }

    pub(crate) fn perform_operation(&mut self, operation: &Operation) {
        self.perform(self.commands_of(operation));
    }

    pub(crate) fn commands_of(&self, operation: &Operation) -> Vec<Command> {
        let commands = self.run.world().map(|it| of_operation(it, operation));
        self.with_client_sides(commands.unwrap_or_default())
    }

    /// Keeps clients on their server's side of a split, except in a task, where each added cut would count as a fault.
    pub(crate) fn with_client_sides(&self, commands: Vec<Command>) -> Vec<Command> {
        match self.run.world() {
            Some(world) if !self.mode().is_task() => offers::with_client_sides(world, commands),
            _ => commands,
        }
    }

    /// The world in which a command would be performed, if the reader has seen a part of a later
    /// step. It is `None` for a reader who would leave a lesson just before its fault, because
    /// that step is then repeated without the fault.
    pub(crate) fn world_ahead(&self) -> Option<World> {
        let seen = self.seen();
        let repeats = seen.is_before_fault && self.leaves_lesson_at(seen.steps);
        let is_ahead = seen.steps > self.run.at() && !repeats;
        is_ahead.then(|| self.run.branch().timeline.world_at(seen.steps))
    }

    /// Performs either all commands or none. If `edit` is false, they get no undo entry of their own, and are undone together
    /// with the previous edit.
    pub(crate) fn try_perform(
        &mut self,
        commands: Vec<Command>,
        edit: bool,
    ) -> Result<(), (NoticeKind, Text)> {
        let (now, seen) = (self.run.branch(), self.seen());
        let leaves = self.leaves_lesson_at(seen.steps);
        // If the lesson's fault is about to be shown, its step is repeated without the fault.
        let repeats = leaves && seen.is_before_fault;
        let at = seen.steps - u64::from(repeats);
        let at_head = !leaves && at == now.timeline.len() && now.rest.is_none();
        // Steps that were only simulated ahead, to find the next place to stop, may be overwritten without starting a new branch.
        let foreseen = !leaves && now.foreseen.is_some_and(|from| at >= from);
        let extends = at_head || foreseen;
        if !extends {
            self.run
                .check_room_for_branch()
                .map_err(|why| (NoticeKind::Limit, why))?;
        }
        let mut branch = if at_head {
            now.clone()
        } else if foreseen {
            now.cut(at)
        } else {
            now.fork(at, self.run.free_branch_name())
        };
        if leaves {
            branch.note_departure();
            branch.disarm();
        }
        if repeats {
            branch.step();
        }
        let writes = commands.iter().any(is_write);
        let mut done = Text::default();
        for command in commands {
            // A backup before a restore only serves it.
            let names_edit = done.is_empty() || is_restore(&command);
            match branch.perform(command) {
                Ok(step) if names_edit => done = title(&step, &branch),
                Ok(_) => {}
                Err(refusal) => return Err((NoticeKind::Refused, refusal.text())),
            }
        }
        if writes {
            self.draft.client = None;
        }
        if edit {
            self.run.begin_edit(done.clone());
        }
        if leaves {
            self.reader.note_departure(Some(at), self.here());
        }
        let recording = branch.timeline.recording();
        let mut own = recording.commands[recording.commands_before(at)..].iter();
        if let Some(restore) = own.find(|it| replays_backup(&it.command)) {
            self.reader.layout_choice.restore = Some(restore.clone());
        }
        let shown = branch.timeline.len();
        if extends {
            self.run.extend_branch(branch);
        } else {
            branch.title = done;
            self.begin_branch(branch);
        }
        self.jump(shown);
        Ok(())
    }

    /// Whether a command after `steps` steps would be the reader's first one in the middle of a lesson. Outside the story view, a
    /// command at the end of the run only continues it.
    pub(crate) fn leaves_lesson_at(&self, steps: u64) -> bool {
        let (run, branch) = (&self.run, self.run.branch());
        match branch.departure() {
            Some(departure) => steps <= departure,
            None if branch.source.is_none() || self.mode().is_sandbox() => false,
            None if self.mode().is_story() => {
                run.lesson().is_some() || steps < branch.timeline.len()
            }
            None => {
                run.lesson().is_some()
                    && steps < branch.foreseen.unwrap_or(branch.whole().timeline.len())
            }
        }
    }

    /// Adds a branch that has already been simulated, such as a replay with one past event changed, and shows it at step `shown`.
    /// `message` builds the notice from the new branch and the name of the branch shown before.
    pub(crate) fn adopt(
        &mut self,
        mut branch: BranchState,
        shown: u64,
        message: impl FnOnce(&BranchState, &str) -> Text,
    ) {
        self.why = None;
        branch.name = self.run.free_branch_name();
        self.run.begin_edit(branch.title.clone());
        let text = message(&branch, &self.run.branch().name);
        self.run.add_branch(branch);
        self.jump(shown);
        self.status.say(NoticeKind::Branched, text);
    }

    fn own_actions_after(&self, steps: u64) -> usize {
        let branch = self.run.branch();
        let start = self.reader.unplanned_from(&self.run);
        let start = start.filter(|_| branch.source.is_none());
        let all = start.map_or_else(Vec::new, |start| branch.own_actions(start));
        all.iter().filter(|it| it[0].at_step >= steps).count()
    }

    fn begin_branch(&mut self, branch: BranchState) {
        let (name, old) = (branch.name.clone(), self.run.branch().name.clone());
        let from = branch.from;
        let dropped = self.own_actions_after(from);
        self.run.add_branch(branch);
        // Without a list of branches, the later actions are gone for the reader.
        if self.mode().hides_branches() {
            let text = match dropped {
                0 => return,
                1 => text!(
                    "This replaces one later action.",
                    "这个操作取代了之后的 1 个操作。"
                ),
                n => {
                    text!("This replaces {n} later actions.", "这个操作取代了之后的 {n} 个操作。"; n)
                }
            };
            return self.status.say(NoticeKind::Branched, text);
        }
        self.status.say(
            NoticeKind::Branched,
            text!(
                "New branch {name} from step {from}. {old} is kept.",
                "从第 {from} 步新建分支 {name}，{old} 已保留。";
                name, from, old
            ),
        );
    }
}

fn title(step: &Step, branch: &BranchState) -> Text {
    let said = caption::captions(step, branch.timeline.world());
    said.first()
        .map(caption::Caption::short)
        .unwrap_or_default()
}
