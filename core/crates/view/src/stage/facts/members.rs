//! What the stage shows of each server's member lists, the quorums in them, and the sites (data centres).

use std::sync::Arc;

use super::scene::{Count, Counted, Scene};
use super::state::{Server, ShownRole, State};
use crate::facts::members::quorum;
use zablab_sim::protocol::Site;
use zablab_sim::world::{End, World};
use zablab_store::base::ServerId;
use zablab_store::model::{Ensemble, Members, Zxid};

/// The active and pending member lists of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Lists {
    pub(crate) active: MemberList,
    /// The member list of a pending reconfiguration. `None` if there is none, or if it has the same members as the active list.
    pub(crate) pending: Option<MemberList>,
    discovers_with_pending: bool,
}

/// A member list, with the size of its quorums in this run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MemberList {
    members: Arc<Members>,
    /// The number of voters needed to elect and establish a leader. `to_commit` is the number needed to commit a write.
    to_lead: usize,
    to_commit: usize,
}

/// The progress towards a quorum in one member list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Gauge {
    pub(crate) have: Vec<ServerId>,
    /// The voters that are not in `have` yet.
    pub(crate) missing: Vec<ServerId>,
    pub(crate) voters: usize,
    pub(crate) need: usize,
}

/// The faults that affect a whole site (data centre): a power cut, or being cut off from all other servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SiteFaults {
    pub(crate) is_off: bool,
    pub(crate) is_cut: bool,
}

impl MemberList {
    pub(crate) fn ensemble(&self) -> &Ensemble {
        &self.members.ensemble
    }

    pub(crate) fn version(&self) -> Zxid {
        self.members.version
    }
}

impl Lists {
    pub(crate) fn of(world: &World, server: ServerId) -> Self {
        let own = quorum::lists_of(world, server);
        let list = |members: &Arc<Members>| MemberList {
            members: Arc::clone(members),
            to_lead: quorum::votes_needed_in(world, &members.ensemble),
            to_commit: quorum::disks_needed_in(world, &members.ensemble),
        };
        Self {
            active: list(&own.active),
            pending: own.change().and(own.pending.as_ref()).map(list),
            discovers_with_pending: world.config().profile.discovers_with_pending_list(),
        }
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &MemberList> {
        [&self.active].into_iter().chain(&self.pending)
    }

    /// Whether the server `id` is a voter in the active or the pending member list.
    pub(crate) fn counts(&self, id: ServerId) -> bool {
        self.all().any(|it| it.ensemble().is_voter(id))
    }

    /// Whether `self` and `other` have the same members in their lists, ignoring the lists' versions.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        let (own, other) = (self.all(), other.all());
        own.map(MemberList::ensemble)
            .eq(other.map(MemberList::ensemble))
    }

    /// The member lists that must each reach a quorum for `of`, such as an election or a proposal's ACKs. The pending list
    /// is left out for a write that was proposed before the reconfiguration. It is also left out for the discovery phase if
    /// a real ZooKeeper release is simulated.
    pub(crate) fn asked_for(&self, of: Counted) -> Self {
        let is_asked = |pending: &MemberList| match of {
            Counted::Reports | Counted::Promises(_) => self.discovers_with_pending,
            Counted::Acks(zxid) => zxid >= pending.version(),
            Counted::Votes(_) | Counted::Logs | Counted::Followers => true,
        };
        Self {
            pending: self.pending.clone().filter(is_asked),
            ..self.clone()
        }
    }
}

impl Count {
    /// Whether quorums of both the old and the new member list are needed, because a reconfiguration is pending.
    pub(crate) const fn is_joint(&self) -> bool {
        self.lists.pending.is_some()
    }

    pub(crate) fn gauge_of(&self, list: &MemberList) -> Gauge {
        let ensemble = list.ensemble();
        // If the run simulates the bug in which observers count towards a quorum, `have` includes observers. Keep them, to show
        // what the leader counted.
        let is_counted = |id: &ServerId| match self.is_joint() {
            true => ensemble.is_voter(*id),
            false => ensemble.contains(*id),
        };
        let voters = ensemble.voters.iter().copied();
        Gauge {
            have: self.have.iter().copied().filter(is_counted).collect(),
            missing: voters.filter(|id| !self.have.contains(id)).collect(),
            voters: ensemble.voters.len(),
            need: match self.of {
                Counted::Acks(_) => list.to_commit,
                _ => list.to_lead,
            },
        }
    }

    /// The progress towards a quorum in the active member list.
    pub(crate) fn gauge(&self) -> Gauge {
        self.gauge_of(&self.lists.active)
    }
}

impl Gauge {
    pub(crate) const fn is_enough(&self) -> bool {
        self.have.len() >= self.need
    }
}

impl State {
    /// The servers without the spare machines.
    pub(crate) fn in_service(&self) -> impl Iterator<Item = &Server> + Clone {
        self.servers
            .iter()
            .map(|it| &**it)
            .filter(|it| !it.is_spare)
    }

    /// Whether the server is not an observer, and either its own member lists or those of its leader do not have it as a
    /// voter.
    pub(crate) fn is_outsider(&self, server: &Server) -> bool {
        let leader = server.follows.and_then(|it| self.server(it));
        let is_left_out = |by: &Server| !by.lists.counts(server.id);
        !server.is_observer && (is_left_out(server) || leader.is_some_and(is_left_out))
    }

    /// The quorum count of `leader` and the followers that can reach it and are not frozen.
    pub(crate) fn followers(&self, leader: &Server) -> Count {
        let follows = |it: &&Server| {
            (it.role, it.follows) == (ShownRole::Follower, Some(leader.id))
                && !it.is_frozen
                && !self.is_cut(End::Server(leader.id), End::Server(it.id))
        };
        let others = self.in_service().filter(follows).map(|it| it.id);
        Count {
            of: Counted::Followers,
            have: [leader.id].into_iter().chain(others).collect(),
            lists: leader.lists.clone(),
        }
    }

    /// Whether both servers are leaders, with different member lists whose majorities need not overlap.
    pub(crate) fn lead_apart(one: &Server, other: &Server) -> bool {
        let (own, others) = (one.lists.active.ensemble(), other.lists.active.ensemble());
        (one.role, other.role) == (ShownRole::Leader, ShownRole::Leader)
            && own != others
            && own.can_decide_apart_from(others)
    }

    pub(crate) fn faults_of(&self, site: &Site) -> SiteFaults {
        let is_inside = |it: &&Server| site.servers.contains(&it.id);
        let inside = self.in_service().filter(is_inside);
        let outside = self.in_service().filter(|it| !is_inside(it));
        let is_cut = |one: &Server| {
            let mut others = outside.clone();
            others.all(|other| self.is_cut(End::Server(one.id), End::Server(other.id)))
        };
        SiteFaults {
            is_off: inside.clone().all(|it| it.role == ShownRole::NoPower),
            is_cut: outside.clone().next().is_some() && inside.clone().all(is_cut),
        }
    }
}

impl Scene {
    /// In a split brain, shows the number of followers on each leader, so the user can see that each has a majority of its own
    /// member list. A leader that already shows a count, for example of ACKs, is skipped.
    pub(crate) fn count_rivals(&mut self) {
        let state = &self.state;
        for (server, activity) in state.servers.iter().zip(&mut self.activities) {
            let has_rival = state.in_service().any(|it| State::lead_apart(server, it));
            if has_rival && activity.counts.is_empty() {
                activity.counts.push(state.followers(server));
            }
        }
    }
}
