//! How many voters are enough in this run: a majority, unless `strict-quorum` is off or another protocol runs.
//!
//! This is the number that the servers actually wait for, even if it is too low to be safe. The invariant checks and the Writes
//! panel always require a real majority.
//!
//! Each server counts by its own member lists. A function that takes neither a list nor a server answers for the list in force.

use std::collections::BTreeSet;

use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::protocol::{Membership, Protocol, Switch};
use zablab_sim::world::{End, Host, World};
use zablab_store::base::{Gather, ServerId};
use zablab_store::model::Ensemble;

/// The member lists by which a server counts, whether it runs or not.
pub(super) fn lists_of(world: &World, server: ServerId) -> &Membership {
    &world.host(server).member_files.membership
}

/// The lists of which a quorum is needed: the active one, and then the pending one if its members differ.
pub(super) fn distinct(lists: &Membership) -> impl Iterator<Item = &Ensemble> {
    let change = lists.change().map(|it| &it.ensemble);
    [&lists.active.ensemble].into_iter().chain(change)
}

/// Whether exactly half of the voters count as a quorum.
pub(super) fn half_decides(world: &World) -> bool {
    half_decides_in(world, world.ensemble())
}

fn half_decides_in(world: &World, list: &Ensemble) -> bool {
    !world.config().switches.on(Switch::StrictQuorum) && list.voters.len().is_multiple_of(2)
}

/// The number of voters needed to elect a leader and keep it in office.
pub(super) fn votes_needed_in(world: &World, list: &Ensemble) -> usize {
    list.majority_size() - usize::from(half_decides_in(world, list))
}

/// The number of voters that must have a write on disk before it is committed.
pub(super) fn disks_needed(world: &World) -> usize {
    disks_needed_in(world, world.ensemble())
}

pub(super) fn disks_needed_in(world: &World, list: &Ensemble) -> usize {
    match world.config().protocol {
        Protocol::Zab => votes_needed_in(world, list),
        protocol => protocol.disks_needed(list),
    }
}

/// How many of these servers vote in `list`.
pub(super) fn count_in<'a>(
    list: &Ensemble,
    servers: impl IntoIterator<Item = &'a ServerId>,
) -> usize {
    servers.into_iter().filter(|id| list.is_voter(**id)).count()
}

/// Whether a quorum of each of its lists follows this leader. Otherwise it only claims to lead.
pub(super) fn is_followed(world: &World, leader: ServerId) -> bool {
    let followers = followers(world, leader);
    let mut lists = distinct(lists_of(world, leader));
    lists.all(|list| count_in(list, &followers) >= votes_needed_in(world, list))
}

/// The servers that follow `leader`, can be reached and vote in one of its lists. That may include the leader itself.
pub(super) fn followers(world: &World, leader: ServerId) -> BTreeSet<ServerId> {
    let follows = |host: &&Host| {
        let status = host.process.as_ref().map(Peer::status);
        let near = !world.is_cut(End::Server(leader), End::Server(host.id));
        host.id == leader
            || near
                && !host.paused
                && status.is_some_and(|s| s.leader == Some(leader) && s.role == Role::Following)
    };
    let lists = lists_of(world, leader);
    let voters = world.hosts().iter().filter(|h| lists.counts(h.id));
    voters.filter(follows).map(|host| host.id).gather()
}

/// The list in which these servers lack the most for a quorum. Among equals it is the active one. A bar that shows this list
/// reaches its mark exactly when the servers are a quorum of both.
pub(super) fn weakest<'a>(lists: &'a Membership, have: &[ServerId]) -> &'a Ensemble {
    let lead =
        |list: &&Ensemble| count_in(list, have).cast_signed() - list.majority_size().cast_signed();
    let weakest = distinct(lists).min_by_key(lead);
    weakest.unwrap_or(&lists.active.ensemble)
}

/// Whether a server's vote and ACKs count: for its leader if it has one, or else by its own lists.
pub(super) fn is_counted(world: &World, server: ServerId) -> bool {
    let peer = world.host(server).process.as_ref();
    let leader = peer.and_then(|peer| peer.status().leader);
    lists_of(world, leader.unwrap_or(server)).counts(server)
}

/// Two established leaders with different lists, if each is followed by a quorum of its own.
pub(super) fn two_ensembles(world: &World) -> Option<[ServerId; 2]> {
    let leads = |host: &&Host| {
        let status = host.process.as_ref().map(Peer::status);
        status.is_some_and(|it| (it.role, it.phase) == (Role::Leading, Phase::Broadcast))
    };
    let leaders = world.hosts().iter().filter(leads);
    let mut leaders = leaders.filter(|host| is_followed(world, host.id));
    let first = leaders.next()?;
    let second = leaders.find(|host| host.ensemble() != first.ensemble())?;
    Some([first.id, second.id])
}
