//! Why a session has expired. The reason is read from the world at the moment of the expiry,
//! because a client may learn of it only after a repair.

use zablab_sim::history::Timeline;
use zablab_sim::protocol::Decision;
use zablab_sim::world::{Client, Command, End, Outcome, Step, World};
use zablab_store::base::{Duration, ServerId};

use super::actions;
use super::servers::serves;
use crate::facts::decisions;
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
    /// Nobody timed the session out. A wipe or a restore removed it.
    Unknown,
}

pub(crate) fn times_out(step: &Step, who: &Client) -> bool {
    let gives_up =
        |it: &Outcome| matches!(it, Outcome::GaveUpSession { client } if *client == who.id);
    step.outcomes.iter().any(gives_up)
        || decisions(step)
            .any(|it| matches!(it, Decision::ExpiredSession { session } if *session == who.session))
}

/// Whether a server has to refuse a client for having seen a newer zxid.
pub(crate) fn is_behind(world: &World, server: ServerId, client: &Client) -> bool {
    let peer = world.host(server).process.as_ref();
    peer.is_some_and(|peer| peer.db().last_zxid < client.last_zxid)
}

impl ExpiryReason {
    /// The reason and its step. `timeout` is a step in which the session is known to time out.
    pub(crate) fn of(
        (timeline, now): (&Timeline, &World),
        who: &Client,
        timeout: Option<&Step>,
    ) -> (Self, Option<u64>) {
        let order = actions::so_far(timeline, now).iter().find(|it| {
            matches!(&*it.command, Command::Expire { client } if *client == who.name)
                && (timeline.world_at(it.at_step).client_named(&who.name))
                    .is_some_and(|then| then.session == who.session)
        });
        if let Some(order) = order {
            return (Self::Ordered, Some(order.at_step));
        }
        let earlier = timeline.monitor().seen().filter(|(record, step)| {
            record.txn.header.session == who.session
                && record.txn.body.is_of_session()
                && step.0 < now.steps()
                && timeline
                    .steps(step.0..step.0 + 1)
                    .iter()
                    .any(|it| times_out(it, who))
        });
        let step = earlier
            .map(|(_, step)| step.0)
            .chain(timeout.map(|it| it.id.0))
            .min();
        let reason = step.map_or(Self::Unknown, |step| {
            let world = timeline.world_at(step);
            Self::of_timeout(&world.clients()[usize::from(who.id.0)], &world)
        });
        (reason, step)
    }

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
