//! Computes quorum sizes for display; only `Service` judges whether a set of servers is enough.
//!
//! A quorum is a majority, unless the run turns off `strict-quorum` or uses a protocol other
//! than ZAB.
//!
//! This is the number that the servers actually wait for, even if it is too low to be safe. The invariant checks and the Writes
//! panel always require a real majority.
//!
//! Each server uses its own member lists. A function that takes neither a list nor a server uses the ensemble's current list.

use std::collections::BTreeSet;

use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::{Membership, Protocol, Switch};
use zablab_sim::world::{End, Host, World};
use zablab_store::base::{Gather, ServerId};
use zablab_store::model::{Ensemble, Quorum};

/// The member lists (active and pending) that a server uses for its quorums. They are read from its files, so the server may be
/// down.
pub(crate) fn lists_of(world: &World, server: ServerId) -> &Membership {
    &world.host(server).member_files.membership
}

/// The member lists that each need a quorum: the active one, followed by the pending one if its members differ.
pub(crate) fn distinct(lists: &Membership) -> impl Iterator<Item = &Ensemble> {
    let change = lists.change().map(|it| &it.ensemble);
    [&lists.active.ensemble].into_iter().chain(change)
}

/// Whether exactly half of the voters count as a quorum.
pub(crate) fn half_decides(world: &World) -> bool {
    half_decides_in(world, world.ensemble())
}

fn half_decides_in(world: &World, list: &Ensemble) -> bool {
    !world.config().switches.on(Switch::StrictQuorum) && list.voters.len().is_multiple_of(2)
}

/// The number of voters that a server needs in order to be elected and to remain leader.
pub(crate) fn votes_needed_in(world: &World, list: &Ensemble) -> usize {
    list.majority_size() - usize::from(half_decides_in(world, list))
}

/// The number of voters that must have a write on disk before it is committed.
pub(crate) fn disks_needed(world: &World) -> usize {
    disks_needed_in(world, world.ensemble())
}

pub(crate) fn disks_needed_in(world: &World, list: &Ensemble) -> usize {
    match world.config().protocol {
        Protocol::Zab => votes_needed_in(world, list),
        protocol => protocol.disks_needed(list),
    }
}

/// How many of these servers vote in `list`.
pub(crate) fn count_in<'a>(
    list: &Ensemble,
    servers: impl IntoIterator<Item = &'a ServerId>,
) -> usize {
    servers.into_iter().filter(|id| list.is_voter(**id)).count()
}

/// The voters of the leader's member lists that follow it and that it can reach. This includes the leader itself if it is a
/// voter.
pub(crate) fn followers(world: &World, leader: ServerId) -> BTreeSet<ServerId> {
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

/// The member list, active or pending, in which the servers in `have` are furthest from a majority (the active list in a
/// tie). Once they are a majority of this list they are a majority of both, so the UI only needs to show progress in this
/// one.
pub(crate) fn weakest<'a>(lists: &'a Membership, have: &[ServerId]) -> &'a Ensemble {
    let lead =
        |list: &&Ensemble| count_in(list, have).cast_signed() - list.majority_size().cast_signed();
    let weakest = distinct(lists).min_by_key(lead);
    weakest.unwrap_or(&lists.active.ensemble)
}

/// Whether a server's vote and ACKs count, according to its leader's member lists, or to its own if it has no leader.
pub(crate) fn is_counted(world: &World, server: ServerId) -> bool {
    let peer = world.host(server).process.as_ref();
    let leader = peer.and_then(|peer| peer.status().leader);
    lists_of(world, leader.unwrap_or(server)).counts(server)
}

/// Whether it matters which servers acknowledge a write, so that no number says what is enough.
pub(crate) fn goes_by_weight(world: &World) -> bool {
    let config = world.config();
    world.ensemble().quorum != Quorum::Majority
        && config.protocol == Protocol::Zab
        && config.switches.on(Switch::StrictQuorum)
}
