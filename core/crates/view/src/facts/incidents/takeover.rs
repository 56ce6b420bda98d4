//! Finds what the start of an epoch does to sessions and to deleted znodes.

use zablab_sim::history::Timeline;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::zab::{Peer, TimeoutStart};
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Actor, Client, Command, End, Step, World};
use zablab_store::base::{ClientId, Duration};
use zablab_store::model::Zxid;

use super::Incident;
use crate::facts::committed::Committed;
use crate::facts::decisions;
use crate::facts::why::actions;

/// The znodes that were gone, and exist again because a restored server has begun to lead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Revival {
    pub paths: Vec<String>,
    /// One of them that is ephemeral, with its client, which has given up that session.
    pub orphan: Option<(String, ClientId)>,
}

impl Revival {
    /// `world` is the state right after the step.
    pub(super) fn of(timeline: &Timeline, step: &Step, world: &World) -> Option<Self> {
        let (leader, history) = new_leader(step, world)?;
        let mut commands = actions::so_far(timeline, world).iter().rev();
        let backup = commands.find_map(|it| match &*it.command {
            Command::Copy { name, to } if *to == leader.id() => Some(name),
            Command::Vault(VaultOrder::Restore(order)) => Some(&order.name),
            _ => None,
        })?;
        // A leader that has more than the backup has taken part in a later history.
        if history > world.vault().get(backup)?.zxid {
            return None;
        }
        let (before, tree) = (Committed::at(timeline, step.id.0), &leader.db().tree);
        let mut paths = Vec::new();
        for (path, node) in tree.iter() {
            if node.stat.czxid <= before.zxid && before.tree.node(path).is_none() {
                paths.push(path.to_string());
            }
        }
        let mut gone = world.clients().iter().filter(|it| !it.is_active());
        let orphan = gone.find_map(|client| {
            let mut own = tree.ephemerals_of(client.session);
            let path = own.find(|it| before.tree.node(it).is_none())?;
            Some((path.to_string(), client.id))
        });
        (!paths.is_empty()).then_some(Self { paths, orphan })
    }
}

/// A new leader starts the timeout of every session again. That matters only for a client that
/// is silent, because the next heartbeat of any other would have done the same.
pub(super) fn restarted_timeouts(step: &Step, world: &World) -> Vec<Incident> {
    let Some((leader, _)) = new_leader(step, world) else {
        return Vec::new();
    };
    let is_silent = |client: &Client| {
        let timeout = Duration::from_ms(client.timeout_ms.unsigned_abs().into());
        let is_cut = |id: &_| world.is_cut(End::Client(client.id), End::Server(*id));
        client.paused
            || !client.is_active()
            || client.servers().iter().all(is_cut)
            || step.at >= client.last_heard + timeout
    };
    let mut found = Vec::new();
    for client in world.clients() {
        let tracked = leader.tracked(client.session);
        if tracked.is_some_and(|it| it.start == TimeoutStart::NewLeader) && is_silent(client) {
            found.push(Incident::TimeoutRestarted(leader.id(), client.id));
        }
    }
    found
}

/// The server that begins its epoch in this step, and the last zxid of its history.
fn new_leader<'a>(step: &Step, world: &'a World) -> Option<(&'a Peer, Zxid)> {
    decisions(step).find_map(|it| match (it, step.actor) {
        (Decision::Established { history, .. }, Actor::Server(id)) => {
            Some((world.host(id).process.as_ref()?, *history))
        }
        _ => None,
    })
}
