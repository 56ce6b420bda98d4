//! The member lists that one server holds, and which sets of servers are a quorum for it.
//!
//! A server has an active list. While a reconfiguration is pending it also holds the proposed one, and a quorum must then be
//! a quorum of both. That rule is what keeps the old and the new members from deciding without each other.
//!
//! In ZooKeeper: `QuorumPeer.getQuorumVerifier`, `getLastSeenQuorumVerifier`, `SyncedLearnerTracker`.

use std::sync::Arc;

use zablab_store::base::ServerId;
use zablab_store::model::{Ensemble, Members, Zxid};

/// The active and the pending member list of one server, as held in its memory or in the files beside its `zoo.cfg`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Membership {
    pub active: Arc<Members>,
    /// A newer list that was proposed, but is not known to be committed. Its file is `zoo.cfg.dynamic.next`.
    pub pending: Option<Arc<Members>>,
}

impl Membership {
    /// The state of a server whose `zoo.cfg` names these members.
    pub(crate) fn from_zoo_cfg(ensemble: Ensemble) -> Self {
        let version = Zxid::ZERO;
        Self {
            active: Arc::new(Members { ensemble, version }),
            pending: None,
        }
    }

    /// The active list, and then the pending one if there is one.
    pub fn lists(&self) -> impl Iterator<Item = &Ensemble> {
        let lists = [Some(&self.active), self.pending.as_ref()];
        lists.into_iter().flatten().map(|list| &list.ensemble)
    }

    /// The pending list, unless it has the same members as the active one. That case occurs when the first leader proposes the list
    /// from `zoo.cfg` unchanged, only to give it a version.
    pub fn change(&self) -> Option<&Members> {
        let pending = self.pending.as_deref();
        pending.filter(|list| list.ensemble != self.active.ensemble)
    }

    /// True if `id` votes in either list. ZooKeeper: `FastLeaderElection.validVoter`.
    pub fn counts(&self, id: ServerId) -> bool {
        self.lists().any(|list| list.is_voter(id))
    }

    /// True if `id` votes in the pending list.
    pub(crate) fn will_vote(&self, id: ServerId) -> bool {
        self.pending
            .as_ref()
            .is_some_and(|list| list.ensemble.is_voter(id))
    }

    /// The voters of both lists, each once.
    pub fn voters(&self) -> impl Iterator<Item = ServerId> {
        let active = &self.active.ensemble;
        let pending = self.pending.iter().flat_map(|list| &list.ensemble.voters);
        let joining = pending.filter(|id| !active.is_voter(**id));
        active.voters.iter().chain(joining).copied()
    }
}
