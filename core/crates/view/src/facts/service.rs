//! Whether an ensemble can commit a write, and what is missing if it cannot.

use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::world::{End, Host, World};
use zablab_store::base::ServerId;

use crate::facts::members::{machines, quorum};

/// The state of the whole ensemble, as an outside observer knows it. The servers themselves may not have noticed it yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Service {
    /// This leader reaches enough followers to commit.
    Led(ServerId),
    /// Two leaders can each commit without the other.
    SplitBrain(ServerId, ServerId),
    /// The protocol has no leader, and some server runs.
    Leaderless,
    /// Only this many voters run.
    TooFew(usize),
    /// Enough voters run, but no server reaches more than this many, itself included.
    Partitioned(usize),
    /// Enough voters reach each other, but they have not established a leader.
    NoLeader,
}

impl Service {
    pub fn of(world: &World) -> Self {
        let running = || machines::in_service(world).filter(|it| runs(it));
        if !world.config().protocol.has_leader() {
            return running()
                .next()
                .map_or(Self::TooFew(0), |_| Self::Leaderless);
        }
        let mut leaders = running().filter(|it| can_commit(world, it));
        match (leaders.next(), leaders.next()) {
            (Some(one), Some(other)) => return Self::SplitBrain(one.id, other.id),
            (Some(leader), None) => return Self::Led(leader.id),
            (None, _) => {}
        }
        let voters = || running().filter(|it| world.ensemble().is_voter(it.id));
        let reach = |from: &Host| {
            let is_near = |to: &&Host| !world.is_cut(End::Server(from.id), End::Server(to.id));
            voters().filter(is_near).count()
        };
        let needed = quorum::disks_needed(world);
        match (voters().count(), voters().map(reach).max().unwrap_or(0)) {
            (count, _) if count < needed => Self::TooFew(count),
            (_, most) if most < needed => Self::Partitioned(most),
            _ => Self::NoLeader,
        }
    }

    pub const fn takes_writes(self) -> bool {
        matches!(self, Self::Led(_) | Self::SplitBrain(..) | Self::Leaderless)
    }
}

pub(crate) const fn runs(host: &Host) -> bool {
    host.process.is_some() && !host.paused
}

pub(crate) fn leads(host: &Host) -> bool {
    let status = host.process.as_ref().map(|it| it.status());
    status.is_some_and(|it| (it.role, it.phase) == (Role::Leading, Phase::Broadcast))
}

fn can_commit(world: &World, host: &Host) -> bool {
    leads(host) && {
        let followers = quorum::followers(world, host.id);
        let mut lists = quorum::distinct(quorum::lists_of(world, host.id));
        lists.all(|it| quorum::count_in(it, &followers) >= quorum::disks_needed_in(world, it))
    }
}
