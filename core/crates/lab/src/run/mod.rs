//! A run: its branches, the position that is shown, and the edits that can be undone.
//!
//! `Run` holds the state that an undo restores, and nothing that can be derived from that state. It does not depend on the parts
//! that use it, such as the console or the inspector. Each of those keeps its state in its own struct and reads the run through
//! `&Run`. [`crate::Lab`] owns the run and those parts, and updates them after the run has changed.

mod bookmarks;
mod branch;
mod branch_index;
pub mod breakpoints;
mod chapters;
pub mod compare;
pub(crate) mod cover;
mod coverage;
mod departure;
mod disk_names;
mod episode_names;
mod events;
mod last_action;
mod layouts;
mod milestones;
mod origin;
mod outages;
mod own_actions;
pub(crate) mod places;
mod recoveries;
mod replies;
mod script_run;
mod stops;
mod trace;
mod undo;
mod what_ifs;

use std::sync::Arc;

use zablab_sim::world::{Client, Command, World};
use zablab_store::base::{ClientId, Text};

use self::undo::UndoHistory;
use crate::content::lesson::{Lesson, LessonFiles};

pub use self::bookmarks::Bookmark;
pub(crate) use self::bookmarks::tidy_name;
pub(crate) use self::branch::BranchState;
pub(crate) use self::branch_index::BranchIndex;
pub(crate) use self::coverage::CopySpan;
pub(crate) use self::departure::DEPARTURE_NOTE;
pub(crate) use self::disk_names::with_aliases;
pub(crate) use self::episode_names::NamedEpisode;
pub use self::events::EventLine;
pub(crate) use self::events::{event, events};
pub(crate) use self::last_action::is_of_clients_link;
pub(crate) use self::layouts::replays_backup;
pub(crate) use self::origin::Origin;
pub(crate) use self::replies::step_told;
pub(crate) use self::script_run::{ScriptRun, Slice, script_notice};
pub(crate) use self::trace::words as message_words;
pub(crate) use self::undo::RunState;

/// The maximum number of branches that a run keeps.
const BRANCHES_MAX: usize = 32;

/// Identifies the position that is shown. While it stays the same, a panel can reuse the result of its last query.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shown {
    /// The number of edits so far.
    pub edition: u64,
    pub branch: usize,
    pub step: u64,
}

/// A position that the reader has bookmarked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MarkedStep {
    pub(crate) branch: String,
    pub(crate) step: u64,
    /// The bookmark's name. It is empty until the reader enters one.
    pub(crate) name: String,
}

/// A simulation with all its branches. There is always at least one branch, and exactly one is shown.
#[derive(Clone, Debug)]
pub(crate) struct Run {
    origin: Origin,
    lesson: Option<Arc<Lesson>>,
    branches: Vec<Arc<BranchState>>,
    shown: usize,
    at: u64,
    bookmarks: Vec<MarkedStep>,
    history: UndoHistory,
    edition: u64,
}

impl Run {
    pub(crate) fn new(main: BranchState) -> Self {
        Self {
            origin: Origin::of(None, &main),
            lesson: None,
            branches: vec![Arc::new(main)],
            shown: 0,
            at: 0,
            bookmarks: Vec::new(),
            history: UndoHistory::default(),
            edition: 0,
        }
    }

    pub(crate) const fn origin(&self) -> Origin {
        self.origin
    }

    pub(crate) const fn mark_as_run_file(&mut self) {
        self.origin = Origin::RunFile;
    }

    /// The lesson that the run began with, or `None` if it is the reader's own script.
    pub(crate) const fn lesson(&self) -> Option<&Arc<Lesson>> {
        self.lesson.as_ref()
    }

    pub(crate) fn set_lesson(&mut self, lesson: Option<Arc<Lesson>>) {
        self.origin = Origin::of(lesson.as_deref(), &self.branches[0]);
        self.lesson = lesson;
    }

    /// A number that grows with every edit, so that a cache can tell when it is stale. Seeking is not an edit.
    pub(crate) const fn edition(&self) -> u64 {
        self.edition
    }

    /// Marks the run as edited, for a change to data that is saved with the run but stored elsewhere, such as the breakpoints.
    pub(crate) const fn next_edition(&mut self) {
        self.edition += 1;
    }

    /// Makes this copy of an earlier state count as an edit of `later`.
    pub(crate) const fn succeed(&mut self, later: &Self) {
        self.edition = later.edition + 1;
    }

    /// The current position, as the number of steps of the shown branch that have happened.
    pub(crate) const fn at(&self) -> u64 {
        self.at
    }

    /// Moves the position within the shown branch, at most to its end.
    pub(crate) fn seek(&mut self, steps: u64) {
        self.at = self.branch_mut().timeline.seek(steps).world.steps();
    }

    pub(crate) fn is_at_head(&self) -> bool {
        self.at == self.branch().timeline.len()
    }

    /// Every branch, in the order in which they were begun.
    pub(crate) fn branches(&self) -> &[Arc<BranchState>] {
        &self.branches
    }

    /// The index of the shown branch in [`Self::branches`].
    pub(crate) const fn shown(&self) -> usize {
        self.shown
    }

    /// The shown branch.
    pub(crate) fn branch(&self) -> &BranchState {
        &self.branches[self.shown]
    }

    /// The shown branch, which is copied first if the undo history shares it.
    pub(crate) fn branch_mut(&mut self) -> &mut BranchState {
        Arc::make_mut(&mut self.branches[self.shown])
    }

    /// Returns a shared handle to the shown branch as it is now. [`Self::swap_branch`] can use it to discard steps simulated
    /// later.
    pub(crate) fn keep_branch(&self) -> Arc<BranchState> {
        Arc::clone(&self.branches[self.shown])
    }

    /// Replaces the branch at `index` with a longer or shorter version of the same history. This does not count as an edit.
    pub(crate) fn swap_branch(&mut self, index: usize, branch: Arc<BranchState>) {
        self.branches[index] = branch;
    }

    pub(crate) fn branch_named(&self, name: &str) -> Option<usize> {
        self.branches.iter().position(|branch| branch.name == name)
    }

    /// Every branch, and every one that an undo or a redo could bring back.
    pub(crate) fn reachable_branches(&self) -> impl Iterator<Item = &Arc<BranchState>> {
        self.history.branches().chain(&self.branches)
    }

    /// Returns a branch name that is unused, even among the branches that an undo or a redo could bring back.
    pub(crate) fn free_branch_name(&self) -> String {
        let number = |branch: &Arc<BranchState>| branch.name.strip_prefix('b')?.parse::<u32>().ok();
        let last = self.reachable_branches().filter_map(number).max();
        format!("b{}", last.unwrap_or(1) + 1)
    }

    /// Shows another branch, which must exist. The caller seeks afterwards.
    pub(crate) fn switch_to(&mut self, index: usize) {
        assert!(index < self.branches.len(), "there is no branch {index}");
        self.shown = index;
        self.edition += 1;
    }

    /// Adds a branch and shows it. The caller seeks afterwards.
    pub(crate) fn add_branch(&mut self, branch: BranchState) {
        self.branches.push(Arc::new(branch));
        self.switch_to(self.branches.len() - 1);
    }

    /// Replaces the shown branch with a changed version of it, such as one with further commands. This counts as an edit.
    pub(crate) fn extend_branch(&mut self, branch: BranchState) {
        self.branches[self.shown] = Arc::new(branch);
        self.edition += 1;
    }

    pub(crate) fn set_branch_title(&mut self, index: usize, title: Text) {
        if let Some(branch) = self.branches.get_mut(index) {
            Arc::make_mut(branch).title = title;
            self.edition += 1;
        }
    }

    /// Deletes a branch unless it is the only one. Its children become children of its parent. If the deleted branch was
    /// shown, its parent (or else the first branch) is shown instead, and the result is the step that the caller should seek
    /// to. In all other cases the result is `None`.
    pub(crate) fn delete_branch(&mut self, index: usize) -> Option<u64> {
        if index >= self.branches.len() || self.branches.len() == 1 {
            return None;
        }
        let name = self.branches[index].name.clone();
        self.begin_edit(text!("branch {name} deleted", "删除分支 {name}"; name));
        let gone = self.branches.remove(index);
        for branch in &mut self.branches {
            if branch.parent.as_ref() == Some(&name) {
                let branch = Arc::make_mut(branch);
                branch.parent.clone_from(&gone.parent);
                branch.from = match gone.parent {
                    Some(_) => branch.from.min(gone.from),
                    None => 0,
                };
            }
        }
        self.edition += 1;
        if self.shown != index {
            self.shown -= usize::from(self.shown > index);
            return None;
        }
        let parent = gone.parent.as_ref().and_then(|it| self.branch_named(it));
        self.shown = parent.unwrap_or(0);
        Some(self.at.min(gone.from))
    }

    /// The bookmarks of all branches.
    pub(crate) fn bookmarks(&self) -> &[MarkedStep] {
        &self.bookmarks
    }

    /// Returns the bookmarks for editing. A change to them is saved with the run, but cannot be undone.
    pub(crate) const fn edit_bookmarks(&mut self) -> &mut Vec<MarkedStep> {
        self.edition += 1;
        &mut self.bookmarks
    }

    pub(crate) const fn shown_moment(&self) -> Shown {
        Shown {
            edition: self.edition,
            branch: self.shown,
            step: self.at,
        }
    }

    /// The world at the position that is shown; none before the first seek.
    pub(crate) fn world(&self) -> Option<&World> {
        Some(&self.branch().timeline.here()?.world)
    }

    pub(crate) fn client(&self, id: ClientId) -> Option<&Client> {
        self.world()?.clients().get(usize::from(id.0))
    }

    /// The newest command before the position, with the number of steps before it.
    pub(crate) fn last_command(&self) -> Option<(u64, &Command)> {
        let recording = self.branch().timeline.recording();
        let last = recording.commands[..recording.commands_before(self.at)].last()?;
        Some((last.at_step, &last.command))
    }

    /// The source files of a lesson that the user has loaded. `None` for a lesson that ships with ZabLab, or if there is no
    /// lesson.
    pub(crate) fn teachers_files(&self) -> Option<&LessonFiles> {
        Some(self.lesson().filter(|it| !it.is_bundled())?.files())
    }

    /// Whether the shown history is the one that the lesson's script produces, as opposed to one that the reader has forked or
    /// changed.
    pub(crate) fn shows_authors_branch(&self) -> bool {
        self.lesson.is_some() && self.branch().source.is_some()
    }

    /// Fails with a message for the user if no further branch may be added.
    pub(crate) fn check_room_for_branch(&self) -> Result<(), Text> {
        match self.branches.len() < BRANCHES_MAX {
            true => Ok(()),
            false => Err(
                text!("At most {it} branches are kept.", "最多保留 {it} 个分支。"; it = BRANCHES_MAX),
            ),
        }
    }
}
