//! Why a session has expired. The reason is read from the world at the moment of the expiry,
//! because a client may learn of it only after a repair.

use zablab_sim::world::{Client, End, World};
use zablab_store::base::{Duration, ServerId};

use super::servers::serves;
use crate::facts::members::{machines, quorum};
use crate::facts::service::Service;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExpiryReason {
    Ordered,
    Frozen,
    /// These are all the servers of its connect string, and others did serve.
    KnowsOnly(Vec<ServerId>),
    AllDown,
    ReachesNone,
    /// None of these belonged to a leader's majority.
    ReachesOnly(Vec<ServerId>),
    Refused,
    /// A server would have taken the client, but this timeout ended first.
    TooLate(Duration),
    /// Only this server knew the session.
    Local(ServerId),
    /// Nobody timed the session out. A wipe or a restore removed it.
    Unknown,
}

/// Whether a server has to refuse a client for having seen a newer zxid.
pub(crate) fn is_behind(world: &World, server: ServerId, client: &Client) -> bool {
    let peer = world.host(server).process.as_ref();
    peer.is_some_and(|peer| peer.db().last_zxid < client.last_zxid)
}

impl ExpiryReason {
    pub(super) fn of_timeout(client: &Client, world: &World) -> Self {
        let (known, end) = (client.servers(), End::Client(client.id));
        let all = || machines::in_service(world).map(|host| host.id);
        let runs = |id: ServerId| world.host(id).is_up() && !world.host(id).paused;
        let works = |id: ServerId| match Service::of(world) {
            Service::Led(leader) if world.ensemble().is_voter(id) => {
                serves(world.host(id)) && quorum::followers(world, leader).contains(&id)
            }
            _ => serves(world.host(id)),
        };
        let is_near = |id: ServerId| runs(id) && !world.is_cut(end, End::Server(id));
        let reached: Vec<_> = all()
            .filter(|id| known.contains(id) && is_near(*id))
            .collect();
        let mut working = reached.iter().filter(|id| works(**id)).peekable();
        if client.paused {
            Self::Frozen
        } else if working.peek().is_some() {
            match working.all(|id| is_behind(world, *id, client)) {
                true => Self::Refused,
                false => Self::TooLate(Duration::from_ms(client.timeout_ms.unsigned_abs().into())),
            }
        } else if all().any(|id| works(id) && is_near(id)) {
            Self::KnowsOnly(known.to_vec())
        } else if !all().any(runs) {
            Self::AllDown
        } else if reached.is_empty() {
            Self::ReachesNone
        } else {
            Self::ReachesOnly(reached)
        }
    }
}
