//! How many voters are enough in this run: a majority, unless `strict-quorum` is off or another protocol runs.
//!
//! This is the number that the servers actually wait for, even if it is too low to be safe. The invariant checks and the Writes
//! panel always require a real majority.

use std::collections::BTreeSet;

use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::{Protocol, Switch};
use zablab_sim::world::{End, Host, World};
use zablab_store::base::{Gather, ServerId};

/// Whether exactly half of the voters count as a quorum.
pub(super) fn half_decides(world: &World) -> bool {
    let config = world.config();
    !config.switches.on(Switch::StrictQuorum) && config.ensemble.voters.len().is_multiple_of(2)
}

/// The number of voters needed to elect a leader and keep it in office.
pub(super) fn votes_needed(world: &World) -> usize {
    world.config().ensemble.majority_size() - usize::from(half_decides(world))
}

/// The number of voters that must have a write on disk before it is committed.
pub(super) fn disks_needed(world: &World) -> usize {
    match world.config().protocol {
        Protocol::Zab => votes_needed(world),
        protocol => protocol.disks_needed(&world.config().ensemble),
    }
}

/// Whether a quorum follows this leader. Otherwise it only claims to lead.
pub(super) fn is_followed(world: &World, leader: ServerId) -> bool {
    followers(world, leader).len() >= votes_needed(world)
}

/// Voters that follow `leader` and can be reached, itself included.
pub(super) fn followers(world: &World, leader: ServerId) -> BTreeSet<ServerId> {
    let follows = |host: &&Host| {
        let status = host.process.as_ref().map(Peer::status);
        let near = !world.is_cut(End::Server(leader), End::Server(host.id));
        host.id == leader
            || near
                && !host.paused
                && status.is_some_and(|s| s.leader == Some(leader) && s.role == Role::Following)
    };
    let voters = world
        .hosts()
        .iter()
        .filter(|h| world.config().ensemble.is_voter(h.id));
    voters.filter(follows).map(|host| host.id).gather()
}
