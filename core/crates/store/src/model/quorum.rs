//! The voters and observers of an ensemble, and which sets of servers form a quorum.
//!
//! Majority: more than half of the voters. Hierarchical: more than half of the groups that have any
//! weight, each with more than half of its weight. ZooKeeper: `QuorumMaj`, `QuorumHierarchical`.

use std::collections::BTreeMap;

use litemap::LiteMap;

use crate::base::ServerId;

/// The rule that says which sets of voters are quorums.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Quorum {
    /// More than half of the voters.
    Majority,
    /// Groups of weighted voters.
    Hierarchical {
        /// Group of each voter.
        group: BTreeMap<ServerId, u8>,
        /// Weight of each voter; a missing one is 1.
        weight: BTreeMap<ServerId, u32>,
    },
}

/// A member list: who votes, who observes, and which voters form a quorum.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ensemble {
    /// Voters in id order.
    pub voters: Vec<ServerId>,
    /// Observers in id order. They follow the leader but never count towards a quorum.
    pub observers: Vec<ServerId>,
    pub quorum: Quorum,
}

impl Ensemble {
    /// An ensemble with majority quorums. The voters get the ids from 1 up, and the observers get the next ids.
    pub fn majority(voters: u8, observers: u8) -> Self {
        Self {
            voters: (1..=voters).map(ServerId).collect(),
            observers: (voters + 1..=voters + observers).map(ServerId).collect(),
            quorum: Quorum::Majority,
        }
    }

    /// The voters, and then the observers.
    pub fn servers(&self) -> impl Iterator<Item = ServerId> + '_ {
        self.voters.iter().chain(&self.observers).copied()
    }

    /// True when `id` votes.
    pub fn is_voter(&self, id: ServerId) -> bool {
        self.voters.contains(&id)
    }

    /// True when `id` is a voter or an observer.
    pub fn contains(&self, id: ServerId) -> bool {
        self.is_voter(id) || self.observers.contains(&id)
    }

    /// The voting weight of server `id`. A server of weight 0 cannot be elected leader.
    pub fn weight(&self, id: ServerId) -> u32 {
        match &self.quorum {
            Quorum::Majority => u32::from(self.is_voter(id)),
            Quorum::Hierarchical { weight, .. } => weight.get(&id).copied().unwrap_or(1),
        }
    }

    /// True if the voters in `set` form a quorum. This is always the correct rule. The deliberately broken one, which applies
    /// when the user turns the `strict-quorum` switch off, is in the protocol's `quorum::may_lead`.
    pub fn is_quorum(&self, set: impl IntoIterator<Item = ServerId>) -> bool {
        match &self.quorum {
            Quorum::Majority => {
                let votes = set.into_iter().filter(|id| self.is_voter(*id)).count();
                votes > self.voters.len() / 2
            }
            Quorum::Hierarchical { group, .. } => {
                let mut have: LiteMap<u8, u32> = LiteMap::new();
                for id in set {
                    if let Some(g) = group.get(&id) {
                        *have.entry(*g).or_default() += self.weight(id);
                    }
                }
                self.groups_won(group, &have)
            }
        }
    }

    fn groups_won(&self, group: &BTreeMap<ServerId, u8>, have: &LiteMap<u8, u32>) -> bool {
        let mut total: LiteMap<u8, u32> = LiteMap::new();
        for (id, g) in group {
            *total.entry(*g).or_default() += self.weight(*id);
        }
        total.retain(|_, w| *w > 0);
        let won = total
            .iter()
            .filter(|(g, w)| have.get(*g).copied().unwrap_or(0) > **w / 2)
            .count();
        won > total.len() / 2
    }

    /// The number of voters in the smallest majority.
    pub fn majority_size(&self) -> usize {
        self.voters.len() / 2 + 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(list: &[u8]) -> Vec<ServerId> {
        list.iter().copied().map(ServerId).collect()
    }

    #[test]
    fn majorities_of_every_size() {
        for (voters, needed) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (9, 5)] {
            let e = Ensemble::majority(voters, 2);
            let all: Vec<u8> = (1..=voters).collect();
            assert!(e.is_quorum(ids(&all[..needed])), "{voters} voters");
            assert!(!e.is_quorum(ids(&all[..needed - 1])), "{voters} voters");
            assert_eq!(e.majority_size(), needed);
        }
    }

    #[test]
    fn observers_never_count() {
        let e = Ensemble::majority(3, 2);
        assert!(!e.is_quorum(ids(&[1, 4, 5])));
    }

    #[test]
    fn hierarchical_needs_most_groups_and_most_weight_in_each() {
        let group = (1..=9).map(|i| (ServerId(i), (i - 1) / 3)).collect();
        let e = Ensemble {
            quorum: Quorum::Hierarchical {
                group,
                weight: BTreeMap::from([(ServerId(9), 0)]),
            },
            ..Ensemble::majority(9, 0)
        };
        assert!(e.is_quorum(ids(&[1, 2, 4, 5])));
        assert!(!e.is_quorum(ids(&[1, 2, 3, 4, 7])));
        assert!(!e.is_quorum(ids(&[1, 2, 7, 9])));
        assert!(e.is_quorum(ids(&[1, 2, 7, 8])));
    }
}
