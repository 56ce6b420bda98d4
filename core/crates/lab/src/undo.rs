//! Undo and redo.
//!
//! An edit is undone by showing again what was there before: all branches, and the place in them.
//! Branches are shared, so a state costs little until one of them goes on. Moving about is no edit.

use std::sync::Arc;

use super::Lab;
use super::bookmarks::Mark;
use super::branch::BranchState;
use super::scenarios::Scenario;
use super::transport::NoticeKind;
use zablab_store::base::Text;

/// Edits that can be undone.
const DEPTH: usize = 32;

/// A moment that can be shown again.
#[derive(Clone, Debug)]
pub(super) struct UndoState {
    /// The edit that lies between this state and the one after it.
    pub(super) name: Text,
    pub(super) scenario: Option<&'static Scenario>,
    pub(super) branches: Vec<Arc<BranchState>>,
    pub(super) branch: usize,
    pub(super) at: u64,
    /// The bookmarks, where another run takes the place of this one.
    pub(super) bookmarks: Option<Vec<Mark>>,
}

/// What can be undone, and what can be done again; the nearest last.
#[derive(Clone, Debug, Default)]
pub(super) struct UndoHistory {
    pub(super) undo: Vec<UndoState>,
    pub(super) redo: Vec<UndoState>,
}

impl UndoHistory {
    /// An edit begins: `before` is what it changes.
    pub(super) fn edit(&mut self, before: UndoState) {
        self.redo.clear();
        if self.undo.len() == DEPTH {
            self.undo.remove(0);
        }
        self.undo.push(before);
    }

    /// Every branch of every state.
    pub(super) fn branches(&self) -> impl Iterator<Item = &Arc<BranchState>> {
        let states = self.undo.iter().chain(&self.redo);
        states.flat_map(|state| &state.branches)
    }
}

impl Lab {
    /// Shows what was there before the last edit.
    pub(super) fn undo(&mut self) {
        if let Some(state) = self.past.undo.pop() {
            let now = self.state_beside(&state);
            self.past.redo.push(now);
            self.bring_back(state, text!("Undone", "已撤销"));
        }
    }

    /// Does the edit again that was undone last.
    pub(super) fn redo(&mut self) {
        if let Some(state) = self.past.redo.pop() {
            let now = self.state_beside(&state);
            self.past.undo.push(now);
            self.bring_back(state, text!("Redone", "已重做"));
        }
    }

    /// What is shown now, to be brought back in place of `state`.
    fn state_beside(&self, state: &UndoState) -> UndoState {
        let mut now = self.undo_state(state.name.clone());
        now.bookmarks = state.bookmarks.as_ref().map(|_| self.bookmarks.clone());
        now
    }

    fn bring_back(&mut self, state: UndoState, done: Text) {
        self.playing = false;
        self.job = None;
        let name = &state.name;
        let text = text!("{done}: {name}", "{done}：{name}"; done, name);
        self.set_undo_state(state);
        self.say(NoticeKind::Done, text);
    }

    /// Everything that an undo brings back.
    pub(super) fn undo_state(&self, name: Text) -> UndoState {
        UndoState {
            name,
            scenario: self.scenario,
            branches: self.branches.clone(),
            branch: self.branch,
            at: self.at,
            bookmarks: None,
        }
    }

    pub(super) fn set_undo_state(&mut self, state: UndoState) {
        self.set_scenario(state.scenario);
        self.branches = state.branches;
        self.branch = state.branch;
        if let Some(bookmarks) = state.bookmarks {
            self.bookmarks = bookmarks;
        }
        self.edition += 1;
        self.hold_back();
        self.breakpoints.forget();
        self.events.clear();
        self.jump(state.at);
    }
}
