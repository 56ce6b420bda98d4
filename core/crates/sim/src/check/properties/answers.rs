//! Checks properties S18 (watch events arrive in order) and S19 (writes are linearizable). At the end of a run, it passes all
//! replies and events that clients received to [`crate::check::history`], and reports the contradictions found.

use std::sync::Arc;

use crate::check::breach_detail::BreachDetail;
use crate::check::history::{Contradiction, ContradictionKind, Histories, ProposalOrder};
use crate::check::monitor::Monitor;
use crate::check::verdict::Property;
use crate::world::World;
use zablab_store::base::StepId;

/// The end-of-run check is skipped if a run has more requests and watch events than this. Each multi copies the model of
/// the tree, so the cost can be quadratic.
pub const REQUESTS_MAX: usize = 20_000;

/// Why the end-of-run check of watch order and linearizability (properties S18 and S19) was skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unjudged {
    /// The run has more than [`REQUESTS_MAX`] requests and notifications.
    TooLong,
    /// The run started from loaded disks, so the clients' requests do not explain the whole tree.
    Loaded,
    /// A restore of several servers from a backup has undone writes on purpose.
    Restored,
    /// A client has used a server in read-only mode, which may show writes that are never committed.
    ReadOnly,
}

impl Monitor {
    /// Why watch order and linearizability (properties S18 and S19) were not checked at the end of the run. `None` if they
    /// were checked, if the check has not been attempted yet, or if the protocol does not promise them.
    pub fn unjudged(&self) -> Option<Unjudged> {
        self.unjudged
    }

    /// Checks the replies and events that clients have received so far. [`Self::finish`] also does this.
    pub fn judge_answers(&mut self, world: &World) {
        if !self.findings.is_promised(Property::S19) {
            return;
        }
        self.unjudged = self.obstacle(world);
        for property in [Property::S18, Property::S19] {
            match self.unjudged {
                Some(_) => self.findings.verdicts.withdraw(property),
                None => self.findings.apply_to(property),
            }
        }
        if self.unjudged.is_some() {
            return;
        }
        let order = ProposalOrder::of(self.ghost.committed.iter().map(|record| &**record));
        let mut histories = Histories::told_in(world, Some(order));
        let mut faults = histories.judge_clients(world.clients());
        // If two leaders have committed side by side, the last commit need not be in the history
        // that has prevailed. The write to name is one that this history lacks.
        let is_missing = |it: &Contradiction| it.kind == ContradictionKind::Uncommitted;
        if faults.iter().any(is_missing) {
            let committed = self.ghost.committed.iter().map(|it| it.zxid());
            let newest = committed
                .filter(|it| !self.ghost.holders(*it).is_empty())
                .max();
            histories.order = (histories.order.zip(newest)).map(|(it, last)| it.ending_at(last));
            let lost = histories
                .judge_clients(world.clients())
                .into_iter()
                .find(is_missing);
            faults.splice(..0, lost);
        }
        for fault in faults {
            if let Some(property) = property(fault.kind) {
                let steps = self.confirmations(&fault);
                let what = BreachDetail::Contradiction(Arc::new(fault));
                self.findings.report(property, None, &steps, what);
            }
        }
    }

    fn obstacle(&self, world: &World) -> Option<Unjudged> {
        let clients = world.clients().iter();
        let size: usize = clients.map(|it| it.history.len() + it.events.len()).sum();
        if self.has_loaded {
            Some(Unjudged::Loaded)
        } else if self.restored_at.is_some() {
            Some(Unjudged::Restored)
        } else if world.clients().iter().any(|it| it.was_read_only) {
            Some(Unjudged::ReadOnly)
        } else {
            (size > REQUESTS_MAX).then_some(Unjudged::TooLong)
        }
    }

    /// The steps in which clients received the confirmation of the writes involved in a contradiction.
    fn confirmations(&self, fault: &Contradiction) -> Vec<StepId> {
        let named = fault.first.iter().chain(&fault.second);
        let entries = named.filter_map(|it| self.ghost.entry(it.zxid?));
        entries.filter_map(|entry| entry.confirmed).collect()
    }
}

/// The property that a kind of contradiction breaks. `None` for the order within a session, which `ClientOrder` already checks at
/// every step, and for a node that was merely not read back.
const fn property(kind: ContradictionKind) -> Option<Property> {
    match kind {
        ContradictionKind::ReplyOrder
        | ContradictionKind::WentBack
        | ContradictionKind::OwnWriteUnseen
        | ContradictionKind::NotReadBack => None,
        ContradictionKind::UnwatchedEvent
        | ContradictionKind::MissedEvent
        | ContradictionKind::EventOutOfPlace => Some(Property::S18),
        ContradictionKind::RealTime
        | ContradictionKind::WriteOrder
        | ContradictionKind::StaleAfterSync
        | ContradictionKind::SameZxid
        | ContradictionKind::WrongResult
        | ContradictionKind::WrongRead
        | ContradictionKind::Lost
        | ContradictionKind::Uncommitted
        | ContradictionKind::Misplaced
        | ContradictionKind::Unasked
        | ContradictionKind::WrongRecord => Some(Property::S19),
    }
}
