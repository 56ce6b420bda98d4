//! The state of all servers and messages between two events of the diagram. It is passed from one tile (a section of the diagram)
//! to the next.
//!
//! The state can also be read from the world at any step, so a tile can be computed without the tiles before it. Background
//! steps, such as pings, never change the state.

use litemap::LiteMap;

use super::{DiagramRole, Era};
use crate::facts::members::machines;
use crate::facts::service;
use crate::panels::full_view::frame::{Phase, Role};
use zablab_sim::history::{StepIndex, classify};
use zablab_sim::world::{Host, Message, World};
use zablab_store::base::{ServerId, StepId};
use zablab_store::model::Zxid;

/// What the space-time diagram needs to know about the servers and the messages in flight, between two events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct DiagramState {
    pub(super) servers: LiteMap<ServerId, ServerLine>,
    pub(super) era: Era,
    /// The messages in flight, by id.
    pub(super) wire: LiteMap<u64, Flying>,
}

/// A server's role and disk activity, as its line in the diagram shows them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ServerLine {
    pub(super) life: DiagramRole,
    /// The first and last record that are written but not yet fsynced.
    pub(super) written: Option<(Zxid, Zxid)>,
    /// The zxid of the snapshot that the server is writing, if any.
    pub(super) snapshot: Option<Zxid>,
}

/// A message on the wire.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Flying {
    pub(super) message: std::sync::Arc<Message>,
    pub(super) leaves: u64,
    /// Whether the message is queued behind a snapshot transfer.
    pub(super) waits: bool,
}

impl DiagramState {
    pub(super) fn of(world: &World, index: &StepIndex) -> Self {
        let mut state = Self {
            servers: LiteMap::new(),
            era: era(world),
            wire: LiteMap::new(),
        };
        for host in machines::in_service(world) {
            state.servers.insert(host.id, server(host, world));
        }
        for message in world.in_flight() {
            if !classify::is_background_message(&message.payload) {
                let leaves = leaves(message, index);
                let flying = Flying {
                    message: message.clone(),
                    leaves,
                    waits: world.waits_behind_tree(message),
                };
                state.wire.insert(message.id, flying);
            }
        }
        state
    }
}

pub(super) fn server(host: &Host, world: &World) -> ServerLine {
    ServerLine {
        life: standing(host, world),
        written: world.unforced(host.id),
        snapshot: host.process.as_ref().and_then(|p| Some(p.walk()?.zxid)),
    }
}

fn standing(host: &Host, world: &World) -> DiagramRole {
    let Some(process) = &host.process else {
        return DiagramRole::Down;
    };
    if host.paused {
        return DiagramRole::Paused;
    }
    let status = process.status();
    match status.role {
        Role::Looking => DiagramRole::Looking,
        Role::Following => DiagramRole::Following,
        Role::Observing => DiagramRole::Observing,
        Role::Leading if !world.config().protocol.has_leader() => DiagramRole::Following,
        Role::Leading => {
            let newer = world.hosts().iter().filter_map(|h| h.process.as_ref());
            let overtaken = newer.map(|p| p.status()).any(|other| {
                other.role == Role::Leading
                    && other.phase == Phase::Broadcast
                    && other.current > status.current
            });
            let has_own_ensemble =
                || service::two_ensembles(world).is_some_and(|it| it.contains(&host.id));
            if overtaken && !has_own_ensemble() {
                DiagramRole::Claims
            } else {
                DiagramRole::Leading
            }
        }
    }
}

/// The phase, leader and epoch of the ensemble. If several servers lead, it prefers the one that a quorum follows, then the one
/// in the most advanced phase, then the one with the newest epoch.
pub(super) fn era(world: &World) -> Era {
    // A frozen leader still counts while the others follow it.
    let leads = |id| service::stays_leader(world, id);
    let has_leader = world.config().protocol.has_leader();
    let running = world.hosts().iter().filter(|_| has_leader);
    let running = running.filter(|host| !host.paused || leads(host.id));
    let leading = running.filter_map(|host| {
        let status = host.process.as_ref()?.status();
        (status.role == Role::Leading).then_some((status.phase, status.current, host.id))
    });
    match leading.max_by_key(|(phase, current, id)| (leads(*id), *phase, *current)) {
        None => Era {
            phase: Phase::Election,
            leader: None,
            epoch: None,
        },
        Some((phase, current, leader)) => Era {
            phase,
            leader: Some(leader),
            epoch: (phase == Phase::Broadcast).then_some(current.0),
        },
    }
}

/// The position, in half cells, at which a message was sent.
fn leaves(message: &Message, index: &StepIndex) -> u64 {
    let StepId(step) = message.step;
    let quiet = || index.cells_before(step) * 2;
    index.cell(step).map_or_else(quiet, |cell| cell * 2 + 1)
}
