//! The actions of an own run, which can be replayed and left out.

use zablab_sim::history::Recorded;
use zablab_store::base::{Instant, Text};
use zablab_view::moves::MovePosition;

use super::Lab;
use crate::Activity;
use crate::features::action::ReplayAction;
use crate::features::removal::{name_of, title_of};
use crate::features::what_if::WhatIfReplay;
use crate::playing::controls::{acting, moves};

/// When the user changes a past event, at most this many steps are replayed at once. A longer replay continues in the background
/// with a progress bar.
pub(super) const REPLAYED_AT_ONCE: u64 = 20_000;

/// A list has this many actions on either side of the present one.
const LISTED: usize = 40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnAction {
    pub index: usize,
    pub title: Text,
    /// The title, or a shorter name for it that fits beside a dot.
    pub name: Text,
    pub at: Instant,
    pub is_fault: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OwnActions {
    pub listed: Vec<OwnAction>,
    /// How many have begun at the moment shown.
    pub done: usize,
    pub total: usize,
}

impl Lab {
    pub fn own_actions(&self) -> OwnActions {
        let (all, seen) = (self.commands_by_action(), self.player.seen().steps);
        let done = all.partition_point(|it| it[0].at_step < seen);
        let near = all
            .iter()
            .enumerate()
            .take(done + LISTED)
            .skip(done.saturating_sub(LISTED));
        let listed = near.map(|(index, it)| OwnAction {
            index,
            title: title_of(it),
            name: name_of(it),
            at: it[0].at,
            is_fault: it[0].command.class().is_fault(),
        });
        OwnActions {
            listed: listed.collect(),
            done,
            total: all.len(),
        }
    }

    /// Whether the actions are somebody else's, and the reader has not added to them.
    pub(crate) fn is_shared_run(&self) -> bool {
        self.player.shared_edition == Some(self.player.run.edition())
            && !self.commands_by_action().is_empty()
    }

    fn start_of_actions(&self) -> Option<u64> {
        let is_own = matches!(self.activity(), Activity::Sandbox | Activity::OwnRun(_));
        self.player
            .reader
            .unplanned_from(&self.player.run)
            .filter(|_| is_own)
    }

    fn commands_by_action(&self) -> Vec<&[Recorded]> {
        let branch = self.player.run.branch();
        self.start_of_actions()
            .map_or_else(Vec::new, |it| branch.own_actions(it))
    }

    pub(super) fn replay(&mut self, action: ReplayAction) {
        let Some(start) = self.start_of_actions() else {
            return;
        };
        let (all, end) = (
            self.commands_by_action(),
            self.player.run.branch().timeline.len(),
        );
        match action {
            ReplayAction::TakeOver => self.player.shared_edition = None,
            ReplayAction::ToStart => self.player.pause_at(start),
            ReplayAction::PlayFromStart => {
                self.player.pause_at(start);
                acting::play_to(&mut self.player, end, true);
            }
            ReplayAction::GoTo(index) if let Some(it) = all.get(index) => {
                let (first, count) = (it[0].at_step, it.len() as u64);
                self.player.pause_at(first + count);
                if !self.keeps_writing() {
                    moves::show_edit(&mut self.player, MovePosition::after(first), end, false);
                }
            }
            ReplayAction::Without(index) if let Some(it) = all.get(index) => {
                let replay = WhatIfReplay::without(&self.player.run, it, &all[index + 1..]);
                self.jobs.replay(replay, &mut self.player);
                self.work(REPLAYED_AT_ONCE);
            }
            ReplayAction::GoTo(_) | ReplayAction::Without(_) => {}
        }
    }
}
