//! What tells one server from another in a map. Servers share a row only if nothing does.

use zablab_script::scenario::ast::{Fact, On};
use zablab_script::scenario::print;
use zablab_sim::history::Recording;
use zablab_sim::world::command::{Affected, Endpoint, PacketMatch};
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, End, Host, World};
use zablab_store::base::{Duration, ServerId};
use zablab_store::model::Quorum;

/// How a server is set up at one moment, apart from its place in the protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Traits {
    is_member: bool,
    is_voter: bool,
    group: Option<u8>,
    weight: u32,
    site: Option<String>,
    impaired_links: Vec<Link>,
    /// For each client, whether it is connected to this server, and whether it ever could be.
    clients: Vec<(bool, bool)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Link {
    other: End,
    /// Outwards and inwards.
    is_cut: [bool; 2],
    delay: Duration,
}

impl Traits {
    pub(super) fn of(host: &Host, world: &World) -> Self {
        let (id, list, me) = (host.id, world.ensemble(), End::Server(host.id));
        let clients = world.clients().iter().filter(|client| client.is_active());
        let servers = world.hosts().iter().map(|host| End::Server(host.id));
        let ends = servers.chain(clients.clone().map(|client| End::Client(client.id)));
        let links = ends.map(|other| Link {
            other,
            is_cut: [world.is_cut_from(me, other), world.is_cut_from(other, me)],
            delay: world.slowness(me, other),
        });
        Self {
            is_member: list.contains(id),
            is_voter: list.is_voter(id),
            group: match &list.quorum {
                Quorum::Hierarchical { group, .. } => group.get(&id).copied(),
                Quorum::Majority => None,
            },
            weight: list.weight(id),
            site: world.config().site_of(id).map(|site| site.name.clone()),
            impaired_links: links
                .filter(|link| link.is_cut.contains(&true) || link.delay > Duration::ZERO)
                .collect(),
            clients: clients
                .map(|client| (client.server == Some(id), client.servers().contains(&id)))
                .collect(),
        }
    }
}

/// The lines that have acted on a server, without its number, so that two servers with the same
/// past compare as equal. This covers whatever a command can do to a disk, a clock or a process.
pub(super) fn past_of(id: ServerId, recording: &Recording) -> Vec<String> {
    let commands = recording.commands.iter().map(|done| &*done.command);
    let line = |command: &Command| match command {
        Command::Vault(VaultOrder::Restore(order)) => {
            order.to.contains(&id).then(|| print::command(command))
        }
        _ => (command.server() == Some(id))
            .then(|| print::command(command).replacen(&id.0.to_string(), "", 1)),
    };
    commands.filter_map(line).collect()
}

pub(super) fn named_by_command(command: &Command) -> Vec<ServerId> {
    match (command, command.affected()) {
        (Command::Vault(VaultOrder::Restore(order)), _) => order.to.clone(),
        (_, Affected::Packet(packet)) => ends_of(packet),
        _ => Vec::from_iter(command.server()),
    }
}

pub(super) fn named_by_fact(fact: &Fact) -> Vec<ServerId> {
    let listed = |on: &On| match on {
        On::Servers(ids) => ids.clone(),
        On::All => Vec::new(),
    };
    match fact {
        Fact::Leader(Some(Some(id)))
        | Fact::Role(id, _)
        | Fact::RoleInRound(id, ..)
        | Fact::Sync(id, _)
        | Fact::Refused { by: id, .. }
        | Fact::SnapshotHas { server: id, .. }
        | Fact::File { server: id, .. }
        | Fact::Session { on: Some(id), .. }
        | Fact::Epoch { server: id, .. }
        | Fact::ReadOnly(id)
        | Fact::Started(id, _)
        | Fact::Crash(id)
        | Fact::Synced(id) => vec![*id],
        Fact::Data { on, .. }
        | Fact::Absent { on, .. }
        | Fact::Applied { on, .. }
        | Fact::Stored { on, .. }
        | Fact::Members { on, .. }
        | Fact::Pending { on, .. } => listed(on),
        Fact::Znode(znode) => listed(&znode.on),
        Fact::Sent(packet) | Fact::Arrived(packet) => ends_of(packet),
        Fact::Votes {
            voters,
            candidate,
            seen_by,
        } => [&voters[..], &[*candidate], seen_by].concat(),
        Fact::Equal(ids) => ids.clone(),
        _ => Vec::new(),
    }
}

fn ends_of(packet: &PacketMatch) -> Vec<ServerId> {
    let server = |end: &Endpoint| match end {
        Endpoint::Server(id) => Some(*id),
        Endpoint::Client(_) => None,
    };
    [&packet.from, &packet.to]
        .into_iter()
        .filter_map(server)
        .collect()
}
