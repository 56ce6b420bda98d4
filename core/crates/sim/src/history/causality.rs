//! The causal past and future of a step.
//!
//! This is Lamport's happens-before relation: the steps of one actor (a server or a client) are ordered, and a message is sent
//! before it arrives. The past or future of a step is called a cone, and is computed in one pass over the step index. A cone is
//! stored as one boundary per actor, because the past is a prefix of each actor's steps and the future is a suffix.
//!
//! Causality through the user is not modelled. Two consecutive commands are unrelated unless they
//! concern the same server.

use std::collections::BTreeMap;

use super::index::StepIndex;
use crate::world::Actor;

/// The causal past or future of a step. Actors without an entry have no steps in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cone {
    /// The step whose past or future this is.
    pub of: u64,
    /// The cone's boundary for each actor: in a causal past, that actor's last step in the cone, and in a causal future, its
    /// first.
    pub edge: BTreeMap<Actor, u64>,
}

impl Cone {
    /// True if the actor's step is in this causal past. Valid only on a result of [`past`].
    pub fn has_before(&self, actor: Actor, step: u64) -> bool {
        self.edge.get(&actor).is_some_and(|last| step <= *last)
    }

    /// True if the actor's step is in this causal future. Valid only on a result of [`future`].
    pub fn has_after(&self, actor: Actor, step: u64) -> bool {
        self.edge.get(&actor).is_some_and(|first| step >= *first)
    }
}

/// The causal past of `step`: all steps that led to it, going back no further than step `since`.
pub fn past(index: &StepIndex, step: u64, since: u64) -> Cone {
    let mut edge = BTreeMap::new();
    if let Some(brief) = index.get(step) {
        edge.insert(brief.actor, step);
    }
    for at in (since..=step).rev() {
        let Some(brief) = index.get(at) else {
            continue;
        };
        if edge.get(&brief.actor).is_none_or(|last| at > *last) {
            continue;
        }
        if let Some(sender) = brief.sender.filter(|s| *s >= since)
            && let Some(from) = index.get(sender)
        {
            let last = edge.entry(from.actor).or_insert(sender);
            *last = (*last).max(sender);
        }
    }
    Cone { of: step, edge }
}

/// The causal future of `step`, up to but not including `until`.
pub fn future(index: &StepIndex, step: u64, until: u64) -> Cone {
    let mut edge = BTreeMap::new();
    if let Some(brief) = index.get(step) {
        edge.insert(brief.actor, step);
    }
    for at in step + 1..until.min(index.len()) {
        let Some(brief) = index.get(at) else {
            continue;
        };
        let caused = brief
            .sender
            .and_then(|sender| Some((sender, index.get(sender)?.actor)))
            .is_some_and(|(sender, actor)| edge.get(&actor).is_some_and(|first| sender >= *first));
        if caused {
            edge.entry(brief.actor).or_insert(at);
        }
    }
    Cone { of: step, edge }
}
