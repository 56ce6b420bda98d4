//! Whether an ensemble is idle, as `until quiet` and a replay wait for it.

use super::classify::is_background_message;
use crate::protocol::zab::peer::{Peer, RoleState};
use crate::protocol::zab::state::{Phase, Role, Status};
use crate::world::{Client, ClientState, Host, World};
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;

/// What keeps the ensemble from being quiet.
#[derive(Clone, Copy, Debug)]
pub enum Activity<'a> {
    NoLeader,
    Paused(ServerId),
    NotServing(ServerId, Status),
    /// The last zxid that the server has applied, and the last one that the leader has logged.
    Behind(ServerId, Zxid, Zxid),
    Disk(ServerId),
    News(ServerId),
    Snapshot(ServerId),
    Proposals(ServerId),
    Client(&'a str),
    Message(&'a str),
}

/// The status of the established leader of the newest epoch.
pub fn leader(world: &World) -> Option<Status> {
    let peers = world.hosts().iter().filter_map(|it| it.process.as_ref());
    peers
        .map(Peer::status)
        .filter(|it| it.role == Role::Leading && it.phase == Phase::Broadcast)
        .max_by_key(|it| it.current)
}

/// The first reason why the ensemble is not quiet, if there is one.
pub fn activity(world: &World) -> Option<Activity<'_>> {
    let has_leader = world.config().protocol.has_leader();
    let lead = leader(world);
    if has_leader && lead.is_none() {
        return Some(Activity::NoLeader);
    }
    for host in world.hosts() {
        let Some(peer) = &host.process else {
            continue;
        };
        // Each server is compared with the leader's status. If the simulated protocol has no
        // leader, the server's own status is used instead.
        let lead = lead.filter(|_| has_leader).unwrap_or_else(|| peer.status());
        if let Some(why) = server_activity(host, peer, &lead) {
            return Some(why);
        }
    }
    let waits = |c: &&Client| c.pending() > 0 || c.state == ClientState::Connecting;
    if let Some(client) = world.clients().iter().find(waits) {
        return Some(Activity::Client(&client.name));
    }
    let flying = world
        .in_flight()
        .find(|m| !is_background_message(&m.payload));
    flying.map(|m| Activity::Message(m.payload.word()))
}

fn server_activity(host: &Host, peer: &Peer, lead: &Status) -> Option<Activity<'static>> {
    let (id, status) = (host.id, peer.status());
    if host.paused {
        return Some(Activity::Paused(id));
    }
    if !peer.serves() || status.phase != Phase::Broadcast || status.leader != lead.leader {
        return Some(Activity::NotServing(id, status));
    }
    // Use `<` and not `!=`, because `applied` can be higher: a new leader sets it to the first zxid
    // of its epoch, which no transaction has.
    if status.applied < lead.logged {
        return Some(Activity::Behind(id, status.applied, lead.logged));
    }
    if peer.waits_for_disk() {
        return Some(Activity::Disk(id));
    }
    if peer.has_more_to_tell() {
        return Some(Activity::News(id));
    }
    if peer.walk().is_some() {
        return Some(Activity::Snapshot(id));
    }
    match peer.part() {
        RoleState::Leading(l) if !l.outstanding.is_empty() => Some(Activity::Proposals(id)),
        _ => None,
    }
}
