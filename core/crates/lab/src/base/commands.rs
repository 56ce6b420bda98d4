//! Turns a menu operation into commands of the engine, and checks commands without changing the run.

use std::sync::Arc;

use zablab_script::scenario::print;
use zablab_sim::world::vault::{BackupKind, FirstSnapshot, RestoreOrder, RestorePoint, VaultOrder};
use zablab_sim::world::{Client, ClientState, Command, CrashKind, Endpoint, Recipe, World};
use zablab_store::base::{Duration, ServerId, Text};
use zablab_store::model::{Request, Zxid};
use zablab_view::inspect::{Operation, RestoreSource, free_backup_name, next_write};
use zablab_view::live::steady_writer;
use zablab_view::machines;

/// The session timeout that zkCli.sh asks for.
pub(crate) const CONSOLE_TIMEOUT: Duration = Duration::from_s(30);

/// Returns the engine commands for a menu operation. A what-if operation has none, because it changes a past event instead.
pub(crate) fn of_operation(world: &World, operation: &Operation) -> Vec<Command> {
    match operation {
        // The strip follows one steady writer, so a new one replaces the old.
        Operation::Do(
            command @ Command::Recipe {
                recipe: Recipe::Write { .. },
                ..
            },
        ) => {
            let stop = steady_writer(world).map(|it| Command::Stop {
                client: it.name.clone(),
            });
            stop.into_iter().chain([command.clone()]).collect()
        }
        Operation::Do(command) => vec![command.clone()],
        Operation::Isolate(server) => vec![isolation(world, *server)],
        Operation::Connect(server) => {
            vec![new_client(world, *server, CONSOLE_TIMEOUT)]
        }
        Operation::Write(server) => request_via(world, *server, Arc::new(next_write(world))),
        Operation::Ask(server, request) => request_via(world, *server, Arc::clone(request)),
        Operation::RestoreTo(zxid, source) => restore_to(world, *zxid, source),
        Operation::LoseAllDisks => {
            let running = machines::in_service(world).filter(|host| host.process.is_some());
            let crashes = running.map(|host| Command::Crash {
                server: host.id,
                kind: CrashKind::Power,
            });
            let wipes = machines::in_service(world).map(|host| Command::Wipe(host.id));
            crashes.chain(wipes).collect()
        }
        Operation::WhatIf(_) => Vec::new(),
    }
}

/// Returns a restore of all servers, after the cold backup that it needs if its source is a disk.
fn restore_to(world: &World, zxid: Zxid, source: &RestoreSource) -> Vec<Command> {
    let mut commands = Vec::new();
    let name = match source {
        RestoreSource::Backup(name) => name.clone(),
        RestoreSource::Disk(from, snapshot) => {
            let name = free_backup_name(world, "b");
            commands.push(Command::Backup {
                kind: BackupKind::Cold,
                from: *from,
                name: name.clone(),
                snapshot: Some(FirstSnapshot::At(*snapshot)),
            });
            name
        }
    };
    commands.push(Command::Vault(VaultOrder::Restore(RestoreOrder {
        until: Some(RestorePoint::Zxid(zxid)),
        ..RestoreOrder::whole(&name, in_service(world))
    })));
    commands
}

pub(crate) fn in_service(world: &World) -> Vec<ServerId> {
    machines::in_service(world).map(|host| host.id).collect()
}

pub(crate) const fn is_restore(command: &Command) -> bool {
    matches!(command, Command::Vault(VaultOrder::Restore(_)))
}

pub(crate) fn is_write(command: &Command) -> bool {
    match command {
        Command::Invoke { request, .. } => request.is_write(),
        Command::Recipe { recipe, .. } => matches!(recipe, Recipe::Write { .. }),
        _ => false,
    }
}

/// Returns a partition with one server on one side and all other servers and clients on the other.
fn isolation(world: &World, server: ServerId) -> Command {
    let me = Endpoint::Server(server);
    let servers = machines::in_service(world).map(|h| Endpoint::Server(h.id));
    let clients = world
        .clients()
        .iter()
        .map(|c| Endpoint::Client(c.name.clone()));
    let others: Vec<Endpoint> = servers.chain(clients).filter(|end| *end != me).collect();
    Command::Partition(vec![others, vec![me]])
}

/// Returns the commands that send a request through a client of `server`. If no client is ready, the first command creates one.
fn request_via(world: &World, server: ServerId, request: Arc<Request>) -> Vec<Command> {
    let ready = |c: &&Client| {
        c.server == Some(server)
            && c.state == ClientState::Connected
            && !c.paused
            && c.takes_requests()
    };
    let mut commands = Vec::new();
    let name = match world.clients().iter().find(ready) {
        Some(client) => client.name.clone(),
        None => {
            commands.push(new_client(world, server, Duration::from_s(10)));
            free_name(world)
        }
    };
    commands.push(Command::Invoke {
        client: name,
        request,
    });
    commands
}

/// Returns the command with which a client of `server` reads a znode, or `None` if no client is connected there.
pub(crate) fn read_via(world: &World, server: ServerId, path: &str) -> Option<Command> {
    let is_here = |it: &&Client| it.server == Some(server) && it.state == ClientState::Connected;
    let client = world.clients().iter().find(is_here)?.name.clone();
    let (path, watch) = (path.to_owned(), false);
    let request = Arc::new(Request::GetData { path, watch });
    Some(Command::Invoke { client, request })
}

/// Returns the command that creates a client which connects to `server` first.
fn new_client(world: &World, server: ServerId, timeout: Duration) -> Command {
    Command::Client {
        name: free_name(world),
        server,
        servers: Vec::new(),
        timeout,
    }
}

/// Returns the first unused client name out of a to z, then w1, w2 and so on.
pub(crate) fn free_name(world: &World) -> String {
    free_names(world)
        .next()
        .expect("there are more names than clients")
}

pub(crate) fn free_names(world: &World) -> impl Iterator<Item = String> {
    let letters = ('a'..='z').map(String::from);
    let numbers = (1..).map(|n| format!("w{n}"));
    letters
        .chain(numbers)
        .filter(|name| world.client_named(name).is_none())
}

/// Checks whether commands could be performed, without changing the world. Returns their script lines, or the reason for the
/// first refusal. For a single simple command, such as a crash, the server's state is enough to tell. Anything else is tried
/// on a copy of the world.
pub(crate) fn dry_run(world: &World, commands: &[Command]) -> Result<String, Text> {
    let refusal = match commands {
        [Command::Crash { server, .. } | Command::CrashAt { server, .. }]
        | [Command::Snapshot(server, _) | Command::Purge { server, .. }] => {
            world.refuses_up(*server)
        }
        [Command::Restart(server) | Command::Start(server) | Command::Wipe(server)] => {
            world.refuses_down(*server)
        }
        [Command::Heal(None) | Command::Clock { .. }] => None,
        _ => {
            let mut world = world.clone();
            let refused = |command: &Command| world.perform(&Arc::new(command.clone())).err();
            commands.iter().find_map(refused)
        }
    };
    let lines: Vec<String> = commands.iter().map(print::command).collect();
    refusal.map_or(Ok(lines.join("\n")), |refusal| Err(refusal.text()))
}
