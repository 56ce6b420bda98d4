//! The checker's own definition of a quorum.
//!
//! It deliberately repeats `Ensemble::is_quorum` in other terms. If the checks asked the function that the servers use, a wrong
//! majority would look right to them.

use super::servers::ServerSet;
use zablab_store::base::ServerId;
use zablab_store::model::{Ensemble, Quorum};

/// True if `servers` outweigh the other voters of `list`, or with groups, do so in more groups than not.
pub(super) fn is_quorum(list: &Ensemble, servers: impl IntoIterator<Item = ServerId>) -> bool {
    let mut present = ServerSet::default();
    servers.into_iter().for_each(|id| present.insert(id));
    outweighs_the_rest(list, present)
}

fn outweighs_the_rest(list: &Ensemble, present: ServerSet) -> bool {
    let side = |id: &ServerId| if present.contains(*id) { 1 } else { -1 };
    let Quorum::Hierarchical { group, weight } = &list.quorum else {
        return list.voters.iter().map(side).sum::<i64>() > 0;
    };
    let weight_of = |id: &ServerId| weight.get(id).map_or(1, |it| i64::from(*it));
    let side_of_group = |number: u8| {
        let members = group.iter().filter(|(_, it)| **it == number);
        let lead: i64 = members
            .clone()
            .map(|(id, _)| side(id) * weight_of(id))
            .sum();
        match members.map(|(id, _)| weight_of(id)).sum() {
            0_i64 => 0,
            _ if lead > 0 => 1,
            _ => -1,
        }
    };
    let last = group.values().copied().max().unwrap_or_default();
    (0..=last).map(side_of_group).sum::<i64>() > 0
}

/// True if a quorum of `one` and a quorum of `other` can have no server in common.
pub(super) fn can_be_disjoint(one: &Ensemble, other: &Ensemble) -> bool {
    subsets(&one.voters).any(|taken| {
        let rest = other.voters.iter().filter(|id| !taken.contains(**id));
        outweighs_the_rest(one, taken) && is_quorum(other, rest.copied())
    })
}

fn subsets(servers: &[ServerId]) -> impl Iterator<Item = ServerSet> {
    (0..1_u32 << servers.len()).map(|bits| {
        let mut subset = ServerSet::default();
        for (at, id) in servers.iter().enumerate() {
            if bits >> at & 1 == 1 {
                subset.insert(*id);
            }
        }
        subset
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use zablab_store::base::{Dice, rng::Subject};

    #[test]
    fn the_servers_and_the_checker_agree_and_two_quorums_always_meet() {
        for seed in crate::seeds::or_fresh(0..200) {
            let mut dice = Dice::new(seed, Subject::Generator);
            let mut list = Ensemble::majority(dice.between(1, 7) as u8, dice.below(3) as u8);
            if dice.chance(1, 2) {
                let voters = || list.voters.iter().copied();
                list.quorum = Quorum::Hierarchical {
                    group: voters().map(|id| (id, dice.below(4) as u8)).collect(),
                    weight: voters().map(|id| (id, dice.below(3) as u32)).collect(),
                };
            }
            let servers: Vec<ServerId> = list.servers().collect();
            for subset in subsets(&servers) {
                let theirs = list.is_quorum(subset.iter());
                assert_eq!(
                    is_quorum(&list, subset.iter()),
                    theirs,
                    "{list:?} {subset:?}"
                );
            }
            assert!(!can_be_disjoint(&list, &list), "{list:?}");
        }
    }
}
