//! What has changed among the servers: votes, the leader, its followers, and who has stopped.

use std::collections::BTreeSet;

use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::state::{Role, Status};
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::command::CommandClass;
use zablab_sim::world::{Actor, Command, DownReason, End, Outcome, Step, World};
use zablab_store::base::ServerId;

use super::{Absence, Aftermath, CatchUp, EnsembleChange, Parties, parties};
use crate::facts::members::{machines, quorum};
use crate::facts::service::{self, Service};
use crate::facts::votes::VoteComparison;
use crate::facts::why::actions::so_far;
use crate::facts::why::servers::serves;

impl Aftermath<'_> {
    /// Who has been won over in an election that was going on, or still is.
    pub(super) fn voted(&self) -> Option<EnsembleChange> {
        let elected = self.elected();
        let new_choice = |id: ServerId| {
            let old = vote(self.before, id).map(|vote| vote.leader);
            let followed = status(self.now, id)?.leader;
            let followed = followed.filter(|_| old.is_some() && elected == followed);
            let new = vote(self.now, id).map(|vote| vote.leader).or(followed)?;
            (new != id && Some(new) != old).then_some(new)
        };
        let mut hosts = self.now.hosts().iter();
        let (first, candidate) = hosts.find_map(|host| Some((host.id, new_choice(host.id)?)))?;
        let who = self.servers(|id| new_choice(id) == Some(candidate))?;
        let votes = vote(self.now, first).zip(vote(self.before, first));
        let by = votes
            .map(|(new, old)| VoteComparison::of(new, old, self.now.config()))
            .filter(|it| it.holds() && who.len() == 1)
            .map(|it| it.by);
        Some(EnsembleChange::Voted { who, candidate, by })
    }

    /// The present leader, if it was established after the command.
    fn elected(&self) -> Option<ServerId> {
        let establishes = |it: &Decision| matches!(it, Decision::Established { .. });
        leader(self.now).filter(|leader| self.decisions_of(*leader).any(establishes))
    }

    pub(crate) fn new_leader(&self) -> Option<EnsembleChange> {
        let elected = self.elected()?;
        Some(match leader(self.before) == Some(elected) {
            true => EnsembleChange::ElectedAgain(elected),
            false => EnsembleChange::NewLeader(elected),
        })
    }

    /// How a server that serves now has last caught up with the present leader.
    fn catch_up(&self, id: ServerId) -> Option<CatchUp> {
        let plans = self
            .decisions_of(leader(self.now)?)
            .filter_map(|it| match it {
                Decision::PlannedSync { learner, plan, .. } if *learner == id => Some(CatchUp {
                    mode: plan.mode,
                    had_missed: plan.count > 0,
                }),
                _ => None,
            });
        plans.last().filter(|_| serves(self.now.host(id)))
    }

    pub(crate) fn in_sync(&self) -> Option<EnsembleChange> {
        let who = self.servers(|id| self.catch_up(id).is_some())?;
        Some(EnsembleChange::InSync(who, leader(self.now)?))
    }

    /// After an election all servers catch up, so only the command's own is named.
    pub(crate) fn joined(&self) -> Option<EnsembleChange> {
        let is_new_leader = self.elected().is_some();
        let is_news = |id| !is_new_leader || self.command.server() == Some(id);
        let way_of = |id| self.catch_up(id).filter(|_| is_news(id));
        let how = self.now.hosts().iter().find_map(|host| way_of(host.id))?;
        let newcomers = self.servers(|id| way_of(id) == Some(how) && !serves(self.before.host(id)));
        Some(EnsembleChange::Joined {
            who: self.servers(|id| way_of(id) == Some(how))?,
            leader: leader(self.now)?,
            how,
            was_serving: newcomers.is_none(),
        })
    }

    pub(super) fn looking(&self) -> Option<EnsembleChange> {
        let looks = |world, id| status(world, id).is_some_and(|it| it.role == Role::Looking);
        let is_led = Service::of(self.now).takes_writes();
        let is_news = |id| serves(self.before.host(id)) || is_led && !looks(self.before, id);
        let who = self.servers(|id| is_news(id) && looks(self.now, id))?;
        Some(EnsembleChange::Looking(who))
    }

    pub(crate) fn starting(&self) -> Option<EnsembleChange> {
        let (Command::Start(id) | Command::Restart(id)) = *self.command else {
            return None;
        };
        let host = self.now.host(id);
        (host.is_up() && !serves(host)).then_some(EnsembleChange::Starting(id))
    }

    /// The servers that have exited by themselves, unless the reader has dealt with them since.
    pub(crate) fn halted(&self) -> Vec<EnsembleChange> {
        let halts = |it: &Outcome| matches!(it, Outcome::Effect(Effect::Halt(_)));
        let halted = self.now.hosts().iter().filter_map(|host| {
            let Some(DownReason::Halted(why)) = &host.down else {
                return None;
            };
            let is_own = |step: &&Step| step.actor == Actor::Server(host.id);
            let mut own = self.steps.iter().filter(is_own);
            let last = own.rfind(|step| step.outcomes.iter().any(halts))?.id.0;
            let commands = so_far(self.timeline, self.now).iter().rev();
            let mut later = commands.take_while(|it| it.at_step > last);
            later
                .all(|it| it.command.server() != Some(host.id))
                .then(|| EnsembleChange::Halted(host.id, why.clone()))
        });
        halted.collect()
    }

    pub(crate) fn writes_stop(&self) -> Option<EnsembleChange> {
        let [did, does] = [self.before, self.now].map(|it| Service::of(it).takes_writes());
        (did && !does).then_some(EnsembleChange::WritesStop)
    }

    pub(crate) fn lost_followers(&self) -> Option<EnsembleChange> {
        let [old, new] = [self.before, self.now].map(with_leader);
        let who = self.servers(|id| !new.is_empty() && old.contains(&id) && !new.contains(&id))?;
        Some(EnsembleChange::WritesGoOn(Some(who)))
    }

    /// This reads only the present world, so that it also holds for several actions at once.
    pub(crate) fn remaining_quorum(&self) -> Option<EnsembleChange> {
        use Absence::{CutOff, Down, Frozen, NoPower};
        let (leader, list) = (End::Server(leader(self.now)?), self.now.ensemble());
        let absence = |id| match self.now.host(id) {
            host if host.down == Some(DownReason::Power) => Some(NoPower),
            host if !host.is_up() => Some(Down),
            host if host.paused => Some(Frozen),
            _ => self.now.is_cut(End::Server(id), leader).then_some(CutOff),
        };
        let group = |kind| Some((kind, self.servers(|id| absence(id) == Some(kind))?));
        let absent = Vec::from_iter(
            [NoPower, Down, Frozen, CutOff]
                .into_iter()
                .filter_map(group),
        );
        let present = with_leader(self.now);
        let voters = self.servers(|id| present.contains(&id) && list.is_voter(id))?;
        (!absent.is_empty()).then(|| EnsembleChange::Quorum {
            absent,
            is_majority: voters.len() >= list.majority_size(),
            voters,
        })
    }

    pub(super) fn none_to_spare(&self) -> Option<EnsembleChange> {
        let can_spare_one = |world| {
            let (leader, all) = (leader(world)?, with_leader(world));
            let without = |one| Vec::from_iter(all.iter().copied().filter(|id| *id != one));
            let is_spare = |one: &ServerId| service::commits_with(world, leader, &without(*one));
            Some(all.iter().any(is_spare))
        };
        let is_fault = self.command.class() == CommandClass::Fault;
        (is_fault && can_spare_one(self.before)? && !can_spare_one(self.now)?)
            .then_some(EnsembleChange::NoneToSpare)
    }

    pub(super) fn servers(&self, is_meant: impl Fn(ServerId) -> bool) -> Option<Parties> {
        let meant = machines::in_service(self.now).filter(|host| is_meant(host.id));
        parties(meant.map(|host| End::Server(host.id)))
    }
}

/// The only leader that can commit.
fn leader(world: &World) -> Option<ServerId> {
    match Service::of(world) {
        Service::Led(leader) => Some(leader),
        _ => None,
    }
}

fn with_leader(world: &World) -> BTreeSet<ServerId> {
    leader(world).map_or_else(BTreeSet::new, |it| quorum::followers(world, it))
}

pub(super) fn status(world: &World, server: ServerId) -> Option<Status> {
    Some(world.host(server).process.as_ref()?.status())
}

/// The vote of a voter that is in an election.
fn vote(world: &World, server: ServerId) -> Option<Vote> {
    let host = world.host(server);
    let peer = host.process.as_ref()?;
    let votes = peer.status().role == Role::Looking && host.ensemble().is_voter(server);
    Some(peer.election()?.vote).filter(|vote| votes && vote.leader.0 > 0)
}
