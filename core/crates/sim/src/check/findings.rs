//! Collects the results of the checks: the first violation of each correctness property, with its explanation.

use super::assumption::{Assumptions, BrokenAssumption};
use super::breach_detail::BreachDetail;
use super::verdict::{Property, Verdicts, Violation};
use crate::protocol::Protocol;
use zablab_store::base::{Order, ServerId, StepId};

/// All findings of a run so far.
#[derive(Clone, Debug)]
pub(super) struct Findings {
    pub verdicts: Verdicts,
    pub assumptions: Assumptions,
    /// The broken properties whose suspected cause has not been tested by replay yet.
    pub untested: Vec<Property>,
    protocol: Protocol,
    /// The step under examination.
    pub step: StepId,
}

impl Findings {
    pub(super) fn new(assumptions: Assumptions, protocol: Protocol) -> Self {
        let mut verdicts = Verdicts::default();
        let early = |p: &&Property| **p <= Property::S17 && promises(protocol, **p);
        Property::ALL
            .iter()
            .filter(early)
            .for_each(|p| verdicts.apply_to(*p));
        Self {
            verdicts,
            assumptions,
            untested: Vec::new(),
            protocol,
            step: StepId(0),
        }
    }

    /// True if the property is already broken, so that further checks can be skipped.
    pub(super) fn is_broken(&self, property: Property) -> bool {
        self.verdicts.is_broken(property)
    }

    /// True if the protocol of this run guarantees the property.
    pub(super) const fn is_promised(&self, property: Property) -> bool {
        promises(self.protocol, property)
    }

    /// Marks a property as evaluated in this run.
    pub(super) fn apply_to(&mut self, property: Property) {
        self.verdicts.apply_to(property);
    }

    /// Reports a violation in the current step, unless the property is already broken or this run's protocol does not
    /// guarantee it. `since` lists the earlier steps that contributed to it. `concerned` is the server, if any, whose faults
    /// are the first suspects for the cause.
    pub(super) fn report(
        &mut self,
        property: Property,
        concerned: Option<ServerId>,
        since: &[StepId],
        what: BreachDetail,
    ) {
        if self.is_broken(property) || !promises(self.protocol, property) {
            return;
        }
        let mut witness = since.to_vec();
        witness.push(self.step);
        witness.order();
        witness.dedup();
        let assumption = self.told_by_the_tree(&what);
        let assumption = assumption.or_else(|| self.assumptions.suspect(property, concerned));
        self.untested.push(property);
        let violation = Violation {
            property,
            at: self.step,
            witness,
            what,
            assumption,
        };
        self.verdicts.keep(violation);
    }

    /// If `what` says that a server serves a wrong state, and that server has already violated property S14 (the tree
    /// matches the history), returns the broken assumption that explains the S14 violation, since it explains this one too.
    fn told_by_the_tree(&self, what: &BreachDetail) -> Option<BrokenAssumption> {
        let BreachDetail::ServesOtherState { server, .. } = what else {
            return None;
        };
        let trees = self.verdicts.of(Property::S14);
        let found = trees.violation()?;
        let same =
            matches!(&found.what, BreachDetail::TreeDiffers { server: s, .. } if s == server);
        found.assumption.clone().filter(|_| same)
    }
}

/// Whether a protocol guarantees a property. A leaderless protocol has no epochs or proposals, so it is held only to property S17
/// (a session sees its operations in order). `by-timestamp` is also held to property S3 (a zxid names only one transaction).
const fn promises(protocol: Protocol, property: Property) -> bool {
    match protocol {
        Protocol::Zab | Protocol::WaitForAll => true,
        Protocol::ByTimestamp => matches!(property, Property::S3 | Property::S17),
        Protocol::Gossip => matches!(property, Property::S17),
    }
}
