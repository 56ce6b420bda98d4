//! Selects the hindrances that are worth telling, and judges whether they hold up a wait at all.

use std::mem::discriminant;

use zablab_sim::world::{End, World};
use zablab_store::base::ServerId;

use super::hindrance::is_between;
use super::{Hindrance, Need, Obstacle, Question, Transit, Wait};
use crate::facts::service::{commits_with, is_enough};

/// The rank of an obstacle that keeps its party from doing anything.
const STOPPED: u8 = 0;

impl Obstacle {
    /// Of one party's obstacles, that with the lowest rank makes the others idle. One without a
    /// rank is always told.
    const fn rank(&self) -> Option<u8> {
        Some(match self {
            Self::Down | Self::NotStarted | Self::Halted(_) | Self::Frozen => STOPPED,
            Self::Cut { .. } | Self::Message(Transit::Lost | Transit::Delayed, _) => 1,
            Self::Follows(_) | Self::Leads => 1,
            Self::DiskFull | Self::EmptyDisk | Self::NewerEpoch | Self::Unconfirmed { .. } => 2,
            Self::SlowLink(_) | Self::SlowDisk => 3,
            Self::Message(..) | Self::Fsync | Self::FinalWait | Self::RepeatsVote => 4,
            Self::Connecting | Self::Disconnected => 4,
            _ => return None,
        })
    }

    /// Whether a run without faults has it too, for a moment.
    pub(crate) const fn is_routine(&self) -> bool {
        matches!(
            self,
            Self::Message(Transit::Travelling, _)
                | Self::Fsync
                | Self::FinalWait
                | Self::RepeatsVote
                | Self::Connecting
                | Self::NotServing
        )
    }

    const fn far_end(&self) -> Option<End> {
        match *self {
            Self::Cut { to, .. } | Self::SlowLink(to) => Some(to),
            _ => None,
        }
    }
}

impl Wait {
    /// The hindrances that a sentence names: one for each party, which may concern several links.
    pub fn told(&self) -> Vec<Hindrance> {
        let felt = || self.hindrances.iter().filter(|it| self.is_felt(it));
        let is_foremost = |own: &&Hindrance| {
            let ranked = felt().filter(|it| it.party == own.party && it.obstacle.rank().is_some());
            let foremost = ranked.min_by_key(|it| it.obstacle.rank());
            own.obstacle.rank().is_none()
                || foremost.is_some_and(|it| {
                    it == *own || it.is_of_kind(own) && it.obstacle.far_end().is_some()
                })
        };
        felt().filter(is_foremost).cloned().collect()
    }

    /// A link matters only between parties that run, and a slow one only while it is awaited.
    fn is_felt(&self, hindrance: &Hindrance) -> bool {
        let (party, mut all) = (hindrance.party, self.hindrances.iter());
        let Some(other) = hindrance.obstacle.far_end() else {
            return true;
        };
        let is_stopped = |it: &Hindrance| it.party == other && it.obstacle.rank() == Some(STOPPED);
        let is_awaited = |it: &Hindrance| match &it.obstacle {
            Obstacle::Message(_, message) => is_between(message, party, other),
            Obstacle::Connecting => it.party == party,
            _ => false,
        };
        !all.clone().any(is_stopped)
            && (hindrance.obstacle != Obstacle::SlowLink(other) || all.any(is_awaited))
    }

    /// Whether the protocol is simply at work, whatever has happened to servers that it can spare.
    pub(crate) fn is_healthy(&self, world: &World) -> bool {
        let mut lasting = self.told();
        lasting.retain(|it| !it.obstacle.is_routine());
        !self.is_held_up_by(&lasting, world)
    }

    pub(crate) fn is_held_up_by(&self, obstacles: &[Hindrance], world: &World) -> bool {
        let (own, leader) = match (&self.question, &self.need) {
            (Question::NoMajority(_), _) | (_, Need::Election) => return true,
            (Question::NoLeader, Need::Quorum { server, .. }) => (*server, *server),
            (_, Need::Confirmation { server, leader, .. }) => (*server, *leader),
            _ => return !obstacles.is_empty(),
        };
        // Its voters may already follow a server that has a quorum and waits for a better vote.
        let is_decided = self.hindrances.contains(&Obstacle::FinalWait.at(own));
        let concerns = |it: &Hindrance, id: ServerId| match it.obstacle.far_end() {
            Some(far) => id != own && [it.party, far].contains(&End::Server(id)),
            None => it.party == End::Server(id),
        };
        let is_free = |id: &ServerId| !obstacles.iter().any(|it| concerns(it, *id));
        let voters = world.ensemble().voters.iter().copied();
        let free = Vec::from_iter(voters.filter(|id| is_free(id) && (*id != own || own == leader)));
        // A server that wants to join counts by its own member list.
        let has_quorum = is_enough(world, &free)
            && commits_with(world, leader, &free)
            && commits_with(world, own, &free);
        !(is_free(&own) && is_free(&leader) && (is_decided || has_quorum))
    }
}

impl Hindrance {
    pub(crate) fn is_of_kind(&self, other: &Self) -> bool {
        self.party == other.party && discriminant(&self.obstacle) == discriminant(&other.obstacle)
    }
}
