//! Whose votes or ACKs a quorum needs, and which running servers are of no help.

use zablab_sim::protocol::Membership;
use zablab_sim::world::World;
use zablab_store::base::ServerId;
use zablab_store::model::{Ensemble, Quorum};

use super::Remark;
use crate::facts::members::{machines, quorum};
use crate::facts::service::runs;

/// The member list in which a quorum is missing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Electorate {
    pub voters: Vec<ServerId>,
    /// It is `None` if groups or weights decide.
    pub needed: Option<usize>,
    pub groups: Vec<Vec<ServerId>>,
    /// Whether a reconfig asks for this list, and it is not active yet.
    pub is_new: bool,
}

/// Why a running server does not count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exclusion {
    Unlisted,
    Observer,
    Weightless,
}

impl Electorate {
    pub(crate) fn of(list: &Ensemble, needed: usize, is_new: bool, world: &World) -> Self {
        let mut groups: Vec<Vec<ServerId>> = Vec::new();
        if let Quorum::Hierarchical { group, .. } = &list.quorum {
            for id in &list.voters {
                match groups
                    .iter_mut()
                    .find(|it| group.get(&it[0]) == group.get(id))
                {
                    Some(own) => own.push(*id),
                    None => groups.push(vec![*id]),
                }
            }
        }
        Self {
            groups,
            voters: list.voters.clone(),
            needed: (!quorum::goes_by_weight(world)).then_some(needed),
            is_new,
        }
    }

    /// During a reconfiguration, this is the list in which `have` is further from a quorum.
    pub(super) fn lacking(
        lists: &Membership,
        have: &[ServerId],
        needed: fn(&World, &Ensemble) -> usize,
        world: &World,
    ) -> Self {
        let list = quorum::weakest(lists, have);
        let is_new = *list != lists.active.ensemble;
        Self::of(list, needed(world, list), is_new, world)
    }
}

/// The servers that run in `world`, but do not count by the member lists of `counter`.
pub(crate) fn uncounted(world: &World, counter: ServerId) -> Option<Remark> {
    let lists = quorum::lists_of(world, counter);
    let running = machines::in_service(world).filter(|it| runs(it));
    let servers = Vec::from_iter(running.filter_map(|host| {
        let (id, active) = (host.id, &lists.active.ensemble);
        let why = match lists.counts(id) {
            true if !active.is_voter(id) || active.weight(id) > 0 => return None,
            true => Exclusion::Weightless,
            false if active.contains(id) => Exclusion::Observer,
            false => Exclusion::Unlisted,
        };
        Some((id, why))
    }));
    (!servers.is_empty()).then_some(Remark::Uncounted { counter, servers })
}
