//! The answer to a request as its client sees it: the reply, the watch that it has set, and the watches that it has triggered.

use zablab_sim::world::{Client, ClientState, Command, RequestOutcome};
use zablab_store::base::StepLog;
use zablab_store::model::{ErrorCode, Request};
use zablab_store::phrase::Phrase;
use zablab_view::caption;
use zablab_view::outcome::Service;
use zablab_view::watching::sets_watch;

use crate::base::client_log::ClientEvent;
use crate::base::zkcli;
use crate::playing::player::Player;
use crate::run::Run;

/// A longer line is cut in the heading. The console has all of it.
const QUOTED_MAX: usize = 48;

/// Describes the last command if a console or the client's view shows it, or if it `is_wanted`
/// anyway. A write without a reply is left out, since only the servers know its fate.
pub(super) fn request_outcome(player: &Player, is_wanted: bool) -> Option<Vec<Phrase>> {
    let (run, world) = (&player.run, player.run.world()?);
    let (step, command) = run.last_command()?;
    let log = &run.branch().index.clients;
    let typed = log
        .typed_after(step)
        .map(|(typed, _)| typed.text.trim().to_owned());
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
        let head = phrase!("“{line}” has no answer.", "“{line}”没有得到响应。"; line);
        return (!request.is_write()).then(|| vec![head, Service::of(world).sentence(world)]);
    };
    let (name, error) = (Phrase::client(&client.name), reply.outcome());
    let (head, detail) = match request {
        _ if error != ErrorCode::Ok => (
            phrase!("“{line}” returns {error}.", "“{line}”返回 {error}。"; line, error = error.name()),
            request.is_write().then(|| {
                phrase!(
                    "A rejected write changes no znode.",
                    "被拒绝的写入不会改动任何 znode。"
                )
            }),
        ),
        Request::CloseSession => (
            phrase!("{name} has closed its session.", "{name}关闭了会话。"; name),
            Some(phrase!(
                "Ephemeral znodes and watches end with their session.",
                "临时节点和 Watcher 随会话一起消失。"
            )),
        ),
        _ if request.is_write() => (
            match caption::deleted(request) {
                Some(path) => phrase!(
                    "“{line}” is committed, and has deleted {path}.",
                    "“{line}”已提交，删除了 {path}。"; line, path
                ),
                None => phrase!("“{line}” is committed.", "“{line}”已提交。"; line),
            },
            Some(
                phrase!("{name} has its OK from {server}.", "{name}收到了 {server} 的成功响应。"; name, server),
            ),
        ),
        _ => (
            phrase!("{server} has answered “{line}”.", "{server} 响应了“{line}”。"; server, line),
            (!matches!(request, Request::Sync { .. }))
                .then(|| phrase!("It asked no other server.", "它没有询问其他服务器。")),
        ),
    };
    let watch = match (sets_watch(request, error), request.path()) {
        (Some(true), Some(path)) => Some(phrase!(
            "{name} has set a watch on {path}.", "{name}在 {path} 上注册了 Watcher。"; name, path
        )),
        _ => caption::watch_result(request, error),
    };
    let sentences = [Some(head), detail, watch, notifications(run, step)];
    Some(sentences.into_iter().flatten().collect())
}

/// Describes the value that the server returned, if the last command was a read.
pub(super) fn read_outcome(player: &Player) -> Option<Vec<Phrase>> {
    let client = match player.run.last_command()? {
        (_, Command::Invoke { client, request }) if !request.is_write() => client,
        _ => return None,
    };
    let client = player
        .screen
        .frame()
        .clients
        .iter()
        .find(|it| it.name == *client)?;
    let (data, server) = client.request.as_ref()?.read.as_ref()?;
    Some(vec![
        phrase!("{server} answers “{data}”.", "{server} 返回“{data}”。"; server, data),
        phrase!(
            "A server answers a read from its own data, without asking any other.",
            "服务器直接用自己的数据响应读取，不会去问其他服务器。"
        ),
    ])
}

fn new_session(client: &Client) -> Option<Vec<Phrase>> {
    let server = client
        .server
        .filter(|_| client.state == ClientState::Connected)?;
    let head = phrase!("{name} has opened a session at {server}.", "{name}在 {server} 上建立了会话。"; name = Phrase::client(&client.name), server);
    Some(vec![head])
}

fn notifications(run: &Run, since: u64) -> Option<Phrase> {
    let events = run.branch().index.clients.up_to(run.at()).beyond(since);
    let is_notified = |client: &&Client| {
        events
            .iter()
            .any(|(_, (id, event))| *id == client.id && matches!(event, ClientEvent::Notified(_)))
    };
    let mut notified = run.world()?.clients().iter().filter(is_notified).peekable();
    notified.peek()?;
    let names = Phrase::list(notified.map(|client| Phrase::client(&client.name)));
    Some(phrase!("A watch event has reached {names}.", "{names} 收到了 Watcher 通知。"; names))
}
