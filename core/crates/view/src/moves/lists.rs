//! Follows the member lists of all servers through a run, because a step is described by the lists that its server had then.

use zablab_sim::protocol::Membership;
use zablab_sim::world::{Actor, Host, Step, World};
use zablab_store::base::ServerId;

/// The lists of the server that acts in a step.
#[derive(Clone, Debug)]
pub(super) struct ListsInStep {
    pub(super) before: Membership,
    pub(super) after: Membership,
}

/// What a step does to the members of its server. A list that only gets a new version is no change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ListChange {
    Noted,
    Activated,
    Dropped,
}

/// The lists of every machine, in the order of their ids.
#[derive(Clone, Debug)]
pub(super) struct ListTracker(Vec<Membership>);

impl ListTracker {
    pub(super) fn new(world: &World) -> Self {
        let lists = |host: &Host| host.member_files.membership.clone();
        Self(world.hosts().iter().map(lists).collect())
    }

    /// Moves past a step. `world` must be the state right after it. Returns `None` if no server acts in the step.
    pub(super) fn pass(&mut self, step: &Step, world: &World) -> Option<ListsInStep> {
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
    pub(super) fn counts(&self, id: ServerId) -> bool {
        self.before.counts(id)
    }

    pub(super) fn change(&self) -> Option<ListChange> {
        let (before, after) = (&self.before, &self.after);
        match (before.change(), after.change()) {
            _ if before.active.ensemble != after.active.ensemble => Some(ListChange::Activated),
            (old, new @ Some(_)) if old != new => Some(ListChange::Noted),
            (Some(_), None) => Some(ListChange::Dropped),
            _ => None,
        }
    }
}
