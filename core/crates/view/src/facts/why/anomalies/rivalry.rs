//! Two servers that have each begun an epoch, and both still act as leader.

use zablab_sim::world::World;
use zablab_store::base::{Duration, Order, ServerId};
use zablab_store::model::Epoch;

use crate::facts::members::quorum;
use crate::facts::service::{leads, stays_leader};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rivalry {
    pub older: LeaderClaim,
    pub newer: LeaderClaim,
    pub end: RivalryEnd,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderClaim {
    pub leader: ServerId,
    pub epoch: Epoch,
    /// The other voters that follow it and that it can reach.
    pub followers: Vec<ServerId>,
}

/// What the older leader is waiting for before it steps down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RivalryEnd {
    /// Its followers have to be silent for syncLimit, which is this long.
    Timeout(Duration),
    /// It is frozen, and notices nothing.
    Thaw,
    /// By its own rules it has a quorum.
    Never,
}

impl Rivalry {
    /// Of more than two leaders, this takes those with the newest epochs.
    pub fn of(world: &World) -> Option<Self> {
        let config = world.config();
        let leaders = world.hosts().iter().filter(|host| leads(host));
        let mut all = Vec::from_iter(leaders.filter_map(|host| {
            let followers = quorum::followers(world, host.id).into_iter();
            Some(LeaderClaim {
                leader: host.id,
                epoch: host.process.as_ref()?.status().current,
                followers: followers.filter(|id| *id != host.id).collect(),
            })
        }));
        all.order_by_key(|it| it.epoch);
        let (newer, older) = (all.pop()?, all.pop()?);
        let end = if world.host(older.leader).paused {
            RivalryEnd::Thaw
        } else if stays_leader(world, older.leader) {
            RivalryEnd::Never
        } else {
            RivalryEnd::Timeout(Duration(config.tick.0 * u64::from(config.sync_limit)))
        };
        let has_leaders = config.protocol.has_leader();
        has_leaders.then_some(Self { older, newer, end })
    }
}
