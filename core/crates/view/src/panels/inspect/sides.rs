//! Splits of the network, and the side that each client is on.
//!
//! In the engine a client has no location: it reaches every server to which its link is not cut. A reader expects it to stay with
//! its server, so the menus add the commands that say so.

use std::sync::Arc;

use super::operation::{Offer, Offers, Operation};
use crate::facts::members::machines;
use crate::facts::servers::cover::groups;
use zablab_sim::world::{Client, Command, End, Endpoint, World};
use zablab_store::base::{Order, ServerId};

/// Offers to cut a server off: alone, with any one other among more than three servers, and with two neighbours among more than five.
pub(super) fn splits(id: ServerId, world: &World) -> Offers {
    let offer = |id: &str, label, servers: &[ServerId]| {
        let effect = text!("Clients stay with their server", "客户端仍连着各自的服务器");
        Offer::command(id, label, cut_off(world, servers)).with_effect(effect)
    };
    let servers: Vec<ServerId> = machines::in_service(world).map(|it| it.id).collect();
    let (mut all, count) = (Vec::new(), servers.len());
    all.extend((count > 1).then(|| offer("cut-off", text!("Cut it off", "隔离它"), &[id])));
    for &other in servers.iter().rev().filter(|it| **it != id && count > 3) {
        let label = text!("Cut off {id} and {other}", "隔离 {id} 和 {other}"; id, other);
        all.push(offer(&format!("isolate-{other}"), label, &[id, other]));
    }
    for three in servers
        .windows(3)
        .filter(|it| it.contains(&id) && count > 5)
    {
        let (a, b, c) = (three[0], three[1], three[2]);
        let label = text!("Cut off {a}, {b} and {c}", "隔离 {a}、{b} 和 {c}"; a, b, c);
        all.push(offer(&format!("isolate-{a}-{b}-{c}"), label, three));
    }
    Offers::new(text!("Partition", "网络分区"), all)
}

/// The partition that separates these servers and their clients from all others.
pub fn cut_off(world: &World, servers: &[ServerId]) -> Command {
    let clients = world.clients().iter();
    let clients = clients.filter(|it| home(world, it).is_some_and(|it| servers.contains(&it)));
    let clients = clients.map(|it| Endpoint::Client(it.name.clone()));
    let servers = servers.iter().map(|it| Endpoint::Server(*it));
    partition(world, servers.chain(clients).collect())
}

/// Clients that a partition does not name are in its first group, so only the other servers are listed there.
pub(super) fn partition(world: &World, apart: Vec<Endpoint>) -> Command {
    let servers = machines::in_service(world).map(|it| Endpoint::Server(it.id));
    let others = servers.filter(|it| !apart.contains(it)).collect();
    Command::Partition(vec![others, apart])
}

/// The server at which a client is placed. A client without a connection tries all servers in turn, also those beyond a split,
/// so only a server that it can reach counts.
fn home(world: &World, client: &Client) -> Option<ServerId> {
    let mut known = client.server.iter().chain(client.servers()).copied();
    known.find(|it| client.is_active() && !world.is_cut(End::Client(client.id), End::Server(*it)))
}

/// Adds the cuts and repairs that keep clients on the side of their server, if the first command creates a client, or cuts or
/// repairs a single link.
pub fn with_client_sides(before: &World, mut commands: Vec<Command>) -> Vec<Command> {
    let Some(
        first @ (Command::Client { .. }
        | Command::Cut(..)
        | Command::CutOneWay { .. }
        | Command::Heal(Some(_))),
    ) = commands.first()
    else {
        return commands;
    };
    let mut after = before.clone();
    if after.perform(&Arc::new(first.clone())).is_err() {
        return commands;
    }
    let (sides, rest) = ([before, &after].map(groups), commands.split_off(1));
    for client in after.clients() {
        let Some(home) = home(&after, client) else {
            continue;
        };
        let is_new = before.client_named(&client.name).is_none();
        for server in machines::in_service(&after).map(|it| it.id) {
            let is_near = |at: usize| {
                sides[at]
                    .iter()
                    .any(|it| it.contains(&home) && it.contains(&server))
            };
            let is_cut = after.is_cut(End::Client(client.id), End::Server(server));
            let (a, b) = (
                Endpoint::Client(client.name.clone()),
                Endpoint::Server(server),
            );
            match (is_new || is_near(0), is_near(1)) {
                (true, false) if !is_cut => commands.push(Command::Cut(a, b)),
                (false, true) if is_cut => commands.push(Command::Heal(Some((a, b)))),
                _ => {}
            }
        }
    }
    commands.extend(rest);
    commands
}

impl Offer {
    /// If the offer splits the servers in two, the servers that it cuts off, in ascending order, and the number of the others.
    pub fn split(&self) -> Option<(Vec<ServerId>, usize)> {
        let Operation::Do(Command::Partition(groups)) = &self.operation else {
            return None;
        };
        let servers = |group: &[Endpoint]| -> Vec<ServerId> {
            let ids = group.iter().filter_map(|it| match it {
                Endpoint::Server(id) => Some(*id),
                Endpoint::Client(_) => None,
            });
            ids.collect()
        };
        let [others, apart] = &groups[..] else {
            return None;
        };
        let mut apart = servers(apart);
        apart.order();
        (!apart.is_empty()).then(|| (apart, servers(others).len()))
    }
}
