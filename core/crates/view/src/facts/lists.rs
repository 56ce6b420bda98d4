//! Tracks each server's member lists through a run, because a step must be described with the lists that its server had at that
//! time.
//!
//! A list that only gets a new version, as from the first leader, makes no move.

use zablab_sim::protocol::Membership;
use zablab_sim::world::{Actor, Host, Step, World};
use zablab_store::base::ServerId;

/// The member lists (active and pending) of the acting server, before and after a step.
#[derive(Clone, Debug)]
pub(crate) struct ListsInStep {
    pub(crate) before: Membership,
    pub(crate) after: Membership,
}

/// How a step changes the member lists of its server: it stores a proposed list as pending (`Noted`), activates a list, or
/// drops the pending one. A new version with the same members does not count as a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ListChange {
    Noted,
    Activated,
    Dropped,
}

/// The member lists (active and pending) of every machine, in id order.
#[derive(Clone, Debug)]
pub(crate) struct ListTracker(Vec<Membership>);

impl ListTracker {
    pub(crate) fn new(world: &World) -> Self {
        let lists = |host: &Host| host.member_files.membership.clone();
        Self(world.hosts().iter().map(lists).collect())
    }

    /// Updates the tracked lists for a step, and returns those of the acting server, or `None` if no server acts. `world` must be
    /// the state right after the step.
    pub(crate) fn pass(&mut self, step: &Step, world: &World) -> Option<ListsInStep> {
        let Actor::Server(id) = step.actor else {
            if step.actor == Actor::World {
                *self = Self::new(world);
            }
            return None;
        };
        let after = world.host(id).member_files.membership.clone();
        let before = std::mem::replace(&mut self.0[usize::from(id.0) - 1], after.clone());
        Some(ListsInStep { before, after })
    }
}

impl ListsInStep {
    pub(crate) fn counts(&self, id: ServerId) -> bool {
        self.before.counts(id)
    }

    pub(crate) fn change(&self) -> Option<ListChange> {
        let (before, after) = (&self.before, &self.after);
        match (before.change(), after.change()) {
            _ if before.active.ensemble != after.active.ensemble => Some(ListChange::Activated),
            (old, new @ Some(_)) if old != new => Some(ListChange::Noted),
            (Some(_), None) => Some(ListChange::Dropped),
            _ => None,
        }
    }
}
