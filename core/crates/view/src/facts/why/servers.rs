//! What an ensemble without a leader, or a server that does not serve, is waiting for.

use zablab_sim::protocol::zab::Peer;
use zablab_sim::protocol::zab::broadcast::Leading;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::state::{Phase, Role};
use zablab_sim::world::End::Server;
use zablab_sim::world::{Host, Message, World};
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;

use super::hindrance::{blocked, disk_work, slow_link, stopped, under_way};
use super::{Electorate, Hindrance, Need, Obstacle, Purpose, Question, Wait};
use crate::facts::members::{machines, quorum};
use crate::facts::service::{self, Service, leads, runs};

pub(crate) fn all(world: &World) -> Vec<Wait> {
    if world.config().protocol.has_leader()
        && machines::in_service(world).count() > 1
        && !Service::of(world).takes_writes()
    {
        return vec![for_leader(world)];
    }
    let idle = machines::in_service(world).filter(|it| !serves(it));
    idle.map(|it| to_serve(world, it.id)).collect()
}

pub(crate) fn serves(host: &Host) -> bool {
    runs(host) && host.process.as_ref().is_some_and(Peer::serves)
}

/// The leader that can commit, if there is one.
pub(crate) fn leader(world: &World) -> Option<ServerId> {
    match Service::of(world) {
        Service::Led(leader) | Service::SplitBrain(leader, _) => Some(leader),
        _ => None,
    }
}

/// That a server does not serve, and the faults in its own wait.
pub(crate) fn not_serving(world: &World, id: ServerId) -> Vec<Hindrance> {
    let own = match leader(world) {
        None if world.config().protocol.has_leader() => for_leader(world),
        _ => to_serve(world, id),
    };
    let faults = own
        .hindrances
        .into_iter()
        .filter(|it| it.obstacle.is_fault() || it.obstacle == Obstacle::NotStarted);
    [Obstacle::NotServing.at(id)]
        .into_iter()
        .chain(faults)
        .collect()
}

fn running(world: &World, id: ServerId) -> Option<&Peer> {
    Some(world.host(id)).filter(|it| runs(it))?.process.as_ref()
}

/// Describes the voter that is nearest to leading.
fn for_leader(world: &World) -> Wait {
    let voters = world.ensemble().voters.iter().copied();
    let best = voters
        .clone()
        .filter_map(|it| running(world, it))
        .max_by_key(|it| {
            let (id, vote) = (it.id(), it.initial_vote());
            (
                Service::is_within_reach(world, id),
                it.ensemble().weight(id) > 0,
                it.role() == Role::Leading,
                it.election().is_some(),
                service::reached(world, id).count(),
                (vote.peer_epoch, vote.zxid, id),
            )
        });
    let question = match machines::in_service(world).find(|it| runs(it) && leads(it)) {
        Some(old) => Question::NoMajority(old.id),
        None => Question::NoLeader,
    };
    let Some(peer) = best else {
        let first = Server(world.ensemble().voters[0]);
        return Wait::new(
            question,
            Need::Election,
            voters
                .flat_map(|it| blocked(world, Server(it), first))
                .collect(),
        );
    };
    let (need, hindrances) = match peer.part() {
        RoleState::Leading(leading) => for_followers(world, peer, leading),
        _ => for_votes(world, peer),
    };
    Wait::new(question, need, hindrances)
}

pub(crate) fn quorum_of(
    world: &World,
    peer: &Peer,
    purpose: Purpose,
    mut have: Vec<ServerId>,
) -> Need {
    let lists = peer.membership();
    let needed = match purpose {
        Purpose::Acks(_) | Purpose::Followers => quorum::disks_needed_in,
        _ => quorum::votes_needed_in,
    };
    let of = Electorate::lacking(lists, &have, needed, world);
    have.retain(|it| of.voters.contains(it));
    Need::Quorum {
        server: peer.id(),
        purpose,
        have,
        of,
    }
}

/// No quorum waits for a voter of weight 0.
fn weighty_voters(peer: &Peer) -> impl Iterator<Item = ServerId> {
    let lists = peer.membership();
    (lists.voters()).filter(|id| lists.lists().any(|it| it.weight(*id) > 0))
}

fn for_votes(world: &World, peer: &Peer) -> (Need, Vec<Hindrance>) {
    let (own, election) = (peer.id(), peer.election());
    let received = election.iter().flat_map(|it| &it.received);
    let same = received.filter(|(_, it)| it.vote == peer.vote() && it.round == peer.round());
    let have = Vec::from_iter(same.map(|(id, _)| *id));
    let is_decided = election.is_some_and(|it| it.finalizing);
    let mut all = Vec::from_iter(is_decided.then(|| Obstacle::FinalWait.at(own)));
    for id in weighty_voters(peer) {
        all.extend(of_voter(world, id, own, !is_decided && !have.contains(&id)));
    }
    let need = election.map_or(Need::Election, |_| {
        quorum_of(world, peer, Purpose::Votes, have)
    });
    (need, all)
}

fn for_followers(world: &World, peer: &Peer, leading: &Leading) -> (Need, Vec<Hindrance>) {
    let own = peer.id();
    let (purpose, have) = match () {
        () if leading.phase == Phase::Broadcast => (
            Purpose::Followers,
            Vec::from_iter(quorum::followers(world, own)),
        ),
        () if leading.epoch_agreed => (
            Purpose::Logs,
            leading.newleader_acks.iter().copied().collect(),
        ),
        () if leading.epoch.is_some() => (
            Purpose::Promises,
            leading.epoch_acks.iter().copied().collect(),
        ),
        () => (
            Purpose::Reports,
            leading.announced.keys().copied().collect(),
        ),
    };
    let mut all = Vec::from_iter(disk_work(world, own).filter(|_| purpose != Purpose::Followers));
    for id in weighty_voters(peer) {
        all.extend(of_voter(world, id, own, id != own && !have.contains(&id)));
    }
    (quorum_of(world, peer, purpose, have), all)
}

/// What keeps `id` from supporting `wanted`. Of one that has done its part for now, only the faults
/// count, because they will stop the next part.
pub(crate) fn of_voter(
    world: &World,
    id: ServerId,
    wanted: ServerId,
    is_missing: bool,
) -> Vec<Hindrance> {
    let ends = (Server(id), Server(wanted));
    let mut all = blocked(world, ends.0, ends.1);
    let Some(peer) = running(world, id).filter(|_| is_missing && !world.is_cut(ends.0, ends.1))
    else {
        all.extend(slow_link(world, ends.0, ends.1));
        return all;
    };
    let is_leading = running(world, wanted).is_some_and(|it| it.role() == Role::Leading);
    match (peer.part(), peer.election()) {
        (RoleState::Learning(it), _) if it.leader == wanted && is_leading => {
            all.extend(catching_up(world, peer, wanted))
        }
        (RoleState::Learning(it), _) => {
            all.push(Obstacle::Follows(it.leader).at(id));
            all.extend(blocked(world, Server(it.leader), ends.0));
        }
        (RoleState::Leading(_), _) => all.push(Obstacle::Leads.at(id)),
        (_, None) => all.push(disk_work(world, id).unwrap_or(Obstacle::Connecting.at(id))),
        _ if peer.initial_vote().zxid == Zxid::UNTRUSTED => all.push(Obstacle::EmptyDisk.at(id)),
        (_, Some(it)) if it.finalizing && is_leading => all.push(Obstacle::FinalWait.at(id)),
        _ if id == wanted => {}
        _ if is_leading && is_unconfirmed(world, id, wanted) => {
            let obstacle = Obstacle::Unconfirmed {
                leader: wanted,
                is_established: leads(world.host(wanted)),
            };
            all.push(obstacle.at(id));
        }
        _ => {
            // A worse vote gets no answer, so it is the better one that has to be repeated.
            let is_better = running(world, wanted).is_some_and(|it| {
                it.election().is_some()
                    && (it.round() > peer.round()
                        || it.round() == peer.round() && peer.beats(it.vote(), peer.vote()))
            });
            let sender = if is_better { wanted } else { id };
            all.extend(votes_between(world, (id, wanted), (sender, is_leading)));
        }
    }
    all.extend(slow_link(world, ends.0, ends.1));
    all
}

/// A server that has heard of a leader from the leader itself joins only behind a quorum. If too
/// many wait like `id`, that quorum never forms.
fn is_unconfirmed(world: &World, id: ServerId, leader: ServerId) -> bool {
    let waits = |id: ServerId| {
        let election = running(world, id).and_then(Peer::election);
        let heard = election
            .filter(|it| !it.finalizing)
            .and_then(|it| it.settled.get(&leader));
        heard.is_some_and(|it| it.state == Role::Leading)
    };
    let others = service::reached(world, leader).map(|it| it.id);
    let able = Vec::from_iter(others.filter(|it| world.ensemble().is_voter(*it) && !waits(*it)));
    waits(id) && !service::is_enough(world, &able)
}

fn is_vote(message: &Message) -> bool {
    message.payload.word() == "notification"
}

/// The vote that travels between two servers, or else the one that `repeater` has to send again.
/// Only a server that knows its leader answers a vote.
fn votes_between(
    world: &World,
    (a, b): (ServerId, ServerId),
    (repeater, is_answered): (ServerId, bool),
) -> Vec<Hindrance> {
    let helps = |it: &Message| is_vote(it) && (is_answered || it.from == Server(repeater));
    let mut all = under_way(world, (Server(a), Server(b)), &helps);
    if !all
        .iter()
        .any(|it| matches!(it.obstacle, Obstacle::Message(..)))
    {
        all.push(Obstacle::RepeatsVote.at(repeater));
    }
    all
}

fn catching_up(world: &World, peer: &Peer, leader: ServerId) -> Vec<Hindrance> {
    let mut all = under_way(world, (Server(peer.id()), Server(leader)), &|it| {
        !is_vote(it)
    });
    all.extend(disk_work(world, peer.id()));
    if all.is_empty() {
        all.push(disk_work(world, leader).unwrap_or(Obstacle::Connecting.at(peer.id())));
    }
    all
}

/// The wait of one server while the ensemble takes writes.
fn to_serve(world: &World, server: ServerId) -> Wait {
    let (question, own) = (Question::NotServing(server), Server(server));
    let Some(leader) = leader(world) else {
        let mut all = blocked(world, own, own);
        all.extend(disk_work(world, server).filter(|_| stopped(world, own).is_none()));
        return Wait::new(question, Need::Running(server), all);
    };
    let mut all = [
        blocked(world, own, own),
        blocked(world, Server(leader), own),
    ]
    .concat();
    // To find the leader, a server has to hear of it from a quorum of its own member list.
    let supporters = quorum::followers(world, leader)
        .into_iter()
        .filter(|it| *it != server);
    let (far, near): (Vec<_>, Vec<_>) =
        supporters.partition(|it| *it != leader && world.is_cut(own, Server(*it)));
    let has_enough_near = service::commits_with(world, server, &near);
    if !has_enough_near {
        all.extend(
            far.into_iter()
                .flat_map(|it| blocked(world, Server(it), own)),
        );
    }
    all.extend(slow_link(world, own, Server(leader)));
    let Some(peer) = running(world, server) else {
        return Wait::new(question, Need::Running(server), all);
    };
    if running(world, leader).is_some_and(|it| it.status().accepted < peer.status().accepted) {
        all.push(Obstacle::NewerEpoch.at(server));
    }
    let Some(election) = peer.election() else {
        all.extend(of_voter(world, server, leader, true));
        return Wait::new(question, Need::CatchUp { server, leader }, all);
    };
    let settled = election
        .settled
        .iter()
        .filter(|(_, it)| it.vote.leader == leader);
    let heard = Vec::from_iter(settled.map(|(id, _)| *id));
    let others = heard.iter().copied().filter(|it| *it != leader);
    let is_quorum = service::commits_with(world, server, &Vec::from_iter(others.chain([leader])));
    for id in peer
        .membership()
        .voters()
        .filter(|it| *it != server && (*it == leader || !is_quorum))
    {
        match blocked(world, Server(id), own) {
            // If the voters in reach can confirm the leader, repairing another would not help.
            faults if !faults.is_empty() && has_enough_near => {}
            faults if !faults.is_empty() => all.extend(faults),
            _ if heard.contains(&id) && !is_quorum => {}
            _ => all.extend(votes_between(world, (id, server), (server, true))),
        }
    }
    Wait::new(
        question,
        Need::Confirmation {
            server,
            leader,
            of: Electorate::lacking(peer.membership(), &heard, quorum::votes_needed_in, world),
            heard,
        },
        all,
    )
}
