//! Whether an ensemble can commit a write, and what is missing if it cannot. Every view asks
//! here, and the answer follows the protocol's own rule with its groups, weights and switches.

use zablab_sim::protocol::quorum::{may_commit, may_lead};
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::world::{End, Host, World};
use zablab_store::base::ServerId;

use crate::facts::members::{machines, quorum};

/// The state of the whole ensemble, as an outside observer knows it. The servers themselves may not have noticed it yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
        let voters = running().map(|it| it.id);
        let voters = Vec::from_iter(voters.filter(|id| world.ensemble().is_voter(*id)));
        if !is_enough(world, &voters) {
            return Self::TooFew(voters.len());
        }
        if voters.iter().any(|id| Self::is_within_reach(world, *id)) {
            return Self::NoLeader;
        }
        let sizes = voters.iter().map(|id| voters_reached(world, *id).len());
        Self::Partitioned(sizes.max().unwrap_or(0))
    }

    /// Whether a server's links lead to enough running voters to elect a leader and to commit.
    pub fn is_within_reach(world: &World, from: ServerId) -> bool {
        is_enough(world, &voters_reached(world, from))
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

/// The running servers whose links to `from` are whole. They include `from` if it runs.
pub(crate) fn reached(world: &World, from: ServerId) -> impl Iterator<Item = &Host> {
    let is_linked = move |it: &Host| !world.is_cut(End::Server(from), End::Server(it.id));
    world
        .hosts()
        .iter()
        .filter(move |it| runs(it) && is_linked(it))
}

fn voters_reached(world: &World, from: ServerId) -> Vec<ServerId> {
    let all = reached(world, from).map(|it| it.id);
    all.filter(|id| world.ensemble().is_voter(*id)).collect()
}

pub(crate) fn is_enough(world: &World, set: &[ServerId]) -> bool {
    let (config, list) = (world.config(), world.ensemble());
    may_commit(config, list, set) && (may_lead(config, list, set) || !config.protocol.has_leader())
}

fn can_commit(world: &World, host: &Host) -> bool {
    leads(host)
        && commits_with(
            world,
            host.id,
            &Vec::from_iter(quorum::followers(world, host.id)),
        )
}

/// Whether the ACKs of `set` would let `leader` commit.
pub(crate) fn commits_with(world: &World, leader: ServerId, set: &[ServerId]) -> bool {
    let mut lists = quorum::lists_of(world, leader).lists();
    lists.all(|list| may_commit(world.config(), list, set))
}

/// Whether a leader has enough followers not to step down. Under `wait-for-all`, that is fewer than
/// it needs to commit.
pub(crate) fn stays_leader(world: &World, leader: ServerId) -> bool {
    let followers = Vec::from_iter(quorum::followers(world, leader));
    let mut lists = quorum::lists_of(world, leader).lists();
    lists.all(|list| may_lead(world.config(), list, &followers))
}

/// Two established leaders with different member lists, each followed by a quorum of its own list.
pub(crate) fn two_ensembles(world: &World) -> Option<[ServerId; 2]> {
    let mut leaders = world
        .hosts()
        .iter()
        .filter(|it| leads(it) && stays_leader(world, it.id));
    let first = leaders.next()?;
    let second = leaders.find(|host| host.ensemble() != first.ensemble())?;
    Some([first.id, second.id])
}

/// Whether the run has a single machine so far.
pub(crate) fn has_one_server(world: &World) -> bool {
    world.hosts().iter().filter(|it| !it.is_spare).count() == 1
}
