//! The answer to a request as its client sees it: the reply, the watch that it has set, and the watches that it has triggered.

use zablab_sim::world::{Client, ClientState, Command, RequestOutcome};
use zablab_store::base::{StepLog, Text};
use zablab_store::model::{ErrorCode, Request};
use zablab_view::caption;
use zablab_view::outcome::Service;

use crate::client_log::ClientEvent;
use crate::consequence::Consequence;
use crate::player::Player;
use crate::run::Run;
use crate::zkcli;

/// A longer line is cut in the heading. The console has all of it.
const QUOTED_MAX: usize = 48;

/// Describes the last command if a console or the client's view shows it, or if it `is_wanted`
/// anyway. A write without a reply is left out, since only the servers know its fate.
pub(super) fn request_outcome(player: &Player, is_wanted: bool) -> Option<Consequence> {
    let (run, world) = (&player.run, player.run.world()?);
    let (step, command) = run.last_command()?;
    let log = &run.branch().index.clients;
    let typed = log
        .typed_after(step)
        .map(|(it, _)| it.text.trim().to_owned());
    if !is_wanted && typed.is_none() && !player.shows_consoles() && !player.shows_clients_view() {
        return None;
    }
    let client = match command {
        Command::Client { name, .. } => return new_session(world.client_named(name)?),
        Command::Invoke { client, .. } | Command::Close { client } => world.client_named(client)?,
        _ => return None,
    };
    let asked =
        log.up_to(step + 1)
            .beyond(step)
            .iter()
            .find_map(|(_, (_, event))| match event {
                ClientEvent::Asked(entry) => client.history.get(*entry),
                _ => None,
            })?;
    let request = &*asked.request;
    let mut line = typed
        .or_else(|| zkcli::line_of(request))
        .unwrap_or_else(|| caption::request(request));
    if let Some((end, _)) = line.char_indices().nth(QUOTED_MAX) {
        line.replace_range(end.., "…");
    }
    let RequestOutcome::Told { reply, server, .. } = &asked.outcome else {
        let head = text!("“{line}” has no answer.", "“{line}”没有得到响应。"; line);
        return (!request.is_write())
            .then(|| told(head, vec![Service::of(world).sentence(world).text()]));
    };
    let (name, error) = (&client.name, reply.outcome());
    let (head, detail) = match request {
        _ if error != ErrorCode::Ok => (
            text!("“{line}” returns {error}.", "“{line}”返回 {error}。"; line, error = error.name()),
            request.is_write().then(|| {
                text!(
                    "A rejected write changes no znode.",
                    "被拒绝的写入不会改动任何 znode。"
                )
            }),
        ),
        Request::CloseSession => (
            text!("Client {name} has closed its session.", "客户端 {name} 关闭了会话。"; name),
            Some(text!(
                "Ephemeral znodes and watches end with their session.",
                "临时节点和 watch 随会话一起消失。"
            )),
        ),
        _ if request.is_write() => (
            text!("“{line}” is committed.", "“{line}”已提交。"; line),
            Some(
                text!("Client {name} has its OK from {server}.", "客户端 {name} 收到了 {server} 的成功响应。"; name, server),
            ),
        ),
        _ => (
            text!("{server} has answered “{line}”.", "{server} 响应了“{line}”。"; server, line),
            (!matches!(request, Request::Sync { .. }))
                .then(|| text!("It asked no other server.", "它没有询问其他服务器。")),
        ),
    };
    let watch = watched_path(request, error).map(|path| text!("Client {name} has set a watch on {path}.", "客户端 {name} 在 {path} 上注册了 watch。"; name, path));
    Some(told(
        head,
        [detail, watch, notifications(run, step)]
            .into_iter()
            .flatten()
            .collect(),
    ))
}

fn told(head: Text, sentences: Vec<Text>) -> Consequence {
    Consequence {
        head,
        text: Text::joined(sentences, " ", ""),
        is_success: false,
    }
}

fn new_session(client: &Client) -> Option<Consequence> {
    let server = client
        .server
        .filter(|_| client.state == ClientState::Connected)?;
    let head = text!("Client {name} has opened a session at {server}.", "客户端 {name} 在 {server} 上建立了会话。"; name = client.name, server);
    Some(told(head, Vec::new()))
}

/// Only `exists` leaves a watch on a znode that is missing.
fn watched_path(request: &Request, error: ErrorCode) -> Option<&str> {
    match (request, error) {
        (Request::Exists { watch: true, .. }, ErrorCode::Ok | ErrorCode::NoNode)
        | (
            Request::GetData { watch: true, .. }
            | Request::GetChildren { watch: true, .. }
            | Request::AddWatch { .. },
            ErrorCode::Ok,
        ) => request.path(),
        _ => None,
    }
}

fn notifications(run: &Run, since: u64) -> Option<Text> {
    let events = run.branch().index.clients.up_to(run.at()).beyond(since);
    let is_notified = |it: &&Client| {
        events
            .iter()
            .any(|(_, (id, event))| *id == it.id && matches!(event, ClientEvent::Notified(_)))
    };
    let names: Vec<_> = run
        .world()?
        .clients()
        .iter()
        .filter(is_notified)
        .map(|it| it.name.clone())
        .collect();
    (!names.is_empty()).then(|| text!("A watch event has reached {names}.", "{names} 收到了 watch 通知。"; names = Text::list(names)))
}
