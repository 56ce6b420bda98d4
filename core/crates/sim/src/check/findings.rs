//! Where the checks report: the first breach of each property, with its explanation.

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
    /// Broken properties whose assumption is only a suspect so far.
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

    /// True when nothing more can be learnt about a property.
    pub(super) fn is_broken(&self, property: Property) -> bool {
        self.verdicts.is_broken(property)
    }

    /// True when the protocol of this run says that the property holds.
    pub(super) const fn is_promised(&self, property: Property) -> bool {
        promises(self.protocol, property)
    }

    /// Says that a property is evaluated in this run.
    pub(super) fn apply_to(&mut self, property: Property) {
        self.verdicts.apply_to(property);
    }

    /// Reports a breach in this step; `since` are earlier steps that belong to it.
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

    /// A state that differs is explained by the tree that differs, when that is known.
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

/// Does a protocol say that this holds? Without a leader there are no epochs, no proposals and no common numbers. What is
/// left is what a client sees, and with timestamps the order itself.
const fn promises(protocol: Protocol, property: Property) -> bool {
    match protocol {
        Protocol::Zab | Protocol::WaitForAll => true,
        Protocol::ByTimestamp => matches!(property, Property::S3 | Property::S17),
        Protocol::Gossip => matches!(property, Property::S17),
    }
}
