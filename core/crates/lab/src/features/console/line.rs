//! Reads a line at a client's prompt, and either answers it at once or starts it in the run.

use std::sync::Arc;

use zablab_script::console::{Entered, Shell, ShellAction, typing_hint};
use zablab_sim::world::{Client, ClientState, Command, World};
use zablab_store::base::{ClientId, ServerId, Text};
use zablab_view::{machines, status};

use super::input::with_first_word;
use super::running::{Opening, RunningLine, invoke};
use super::transcript::{brief_prompt, is_failed_auth, next_request, printed};
use crate::base::client_log::{ClientEvent, ConsoleLine, LineKind, TypedLine};
use crate::base::commands::{CONSOLE_TIMEOUT, free_name};
use crate::playing::player::Player;

/// Returns the prompt, such as `[zk: s1(CONNECTED) 3] `.
pub(super) fn prompt(shell: &Shell, client: &Client) -> String {
    let state = match client.state {
        _ if has_failed_auth(client) => "AUTH_FAILED",
        ClientState::Connecting => "CONNECTING",
        ClientState::Connected if client.is_read_only => "CONNECTEDREADONLY",
        ClientState::Connected => "CONNECTED",
        ClientState::Closed | ClientState::Expired => "CLOSED",
    };
    let server = client.server.unwrap_or(client.servers()[0]);
    shell.prompt(&format!("s{}", server.0), state)
}

fn has_failed_auth(client: &Client) -> bool {
    client.last().is_some_and(|it| is_failed_auth(it))
}

/// Returns `None` if the line has not changed the run.
pub(super) fn enter(
    player: &mut Player,
    shell: &mut Shell,
    id: ClientId,
    text: &str,
    watch: bool,
) -> Option<RunningLine> {
    let (names, client) = (player.console_names(), player.run.client(id));
    let names = names.get(..=usize::from(id.0))?;
    let name = names.last()?;
    let prompt = client.map_or_else(|| brief_prompt(name), |it| prompt(shell, it));
    let is_alive = client.is_none_or(|it| it.takes_requests() && !has_failed_auth(it));
    let mut entered = shell.enter(text, is_alive);
    let action = entered.run.take();
    let mut line = TypedLine {
        prompt,
        text: text.to_owned(),
        command: shell.history().last().cloned().unwrap_or_default(),
        output: output_of(entered, text),
        task: None,
        prints_watches: shell.prints_watches(),
    };
    let world = player.run.world()?;
    let opening = action.map_or(Ok(None), |it| open(world, id, names, it, &mut line));
    let started = opening
        .transpose()
        .map(|it| RunningLine::start(player, id, &Arc::new(line.clone()), it?, watch));
    match started {
        Some(Ok(running)) => return Some(running),
        Some(Err(why)) => line.output = vec![ConsoleLine::new(LineKind::Refused, why)],
        None => {}
    }
    player.log(id, ClientEvent::Local(Arc::new(line)));
    None
}

fn output_of(mut entered: Entered, text: &str) -> Vec<ConsoleLine> {
    // The last line gives the reason for the refusal, and the lines before it are the usage text.
    let why = entered.print.pop_if(|_| entered.refused);
    let nearest = entered.nearest.map(|word| with_first_word(text, word));
    let advice = typing_hint(text).or(entered.advice.map(|advice| (advice, nearest)));
    let advice = advice.map(|(advice, instead)| ConsoleLine {
        instead,
        ..ConsoleLine::new(LineKind::Advice, advice)
    });
    printed(LineKind::Printed, entered.print)
        .chain(printed(LineKind::Refused, why))
        .chain(advice)
        .collect()
}

/// Finds the first commands of a line, if it has any. `names` ends with the line's client, and those that do not exist yet are
/// created, so that the consoles keep their order.
fn open(
    world: &World,
    id: ClientId,
    names: &[String],
    action: ShellAction,
    line: &mut TypedLine,
) -> Result<Option<Opening>, Text> {
    let index = usize::from(id.0);
    let (name, client) = (names[index].clone(), world.clients().get(index));
    let missing = names.iter().enumerate().skip(world.clients().len());
    let mut opening = Opening {
        setup: missing
            .map(|(nth, name)| new_client(name.clone(), nth_server(world, nth), Vec::new()))
            .collect(),
        command: Some(Command::Close {
            client: name.clone(),
        }),
        successor: None,
    };
    let mut advise = |text| line.output.push(ConsoleLine::new(LineKind::Advice, text));
    match action {
        ShellAction::Task(task) => {
            let mut output = Vec::new();
            let Some(request) = next_request(&mut task.clone(), None, &mut output) else {
                line.output.append(&mut output);
                return Ok(None);
            };
            (opening.command, line.task) = (Some(invoke(name, request)), Some(*task));
        }
        ShellAction::Close => {}
        ShellAction::Quit => advise(text!(
            "The console stays open. Type connect for a new session.",
            "控制台仍然保留，输入 connect 可新建会话。"
        )),
        ShellAction::Connect { host } => {
            let servers = match host {
                None => client.map(|it| it.servers().to_vec()).unwrap_or_default(),
                Some(hosts) => hosts.split(',').map(server_of).collect::<Result<_, _>>()?,
            };
            let first = servers.first().copied().unwrap_or(nth_server(world, index));
            // A client keeps one session for life, so a further session needs another client.
            let (successor, name) = match opening.setup.pop() {
                Some(_) => (id, name),
                None => (ClientId(world.clients().len() as _), free_name(world)),
            };
            advise(
                text!("The new session belongs to client {name}.", "新会话属于客户端 {name}。"; name),
            );
            opening.setup.push(new_client(name, first, servers));
            opening
                .command
                .take_if(|_| client.is_none_or(|it| !it.takes_requests() || it.paused));
            opening.successor = Some(successor);
        }
        ShellAction::FourLetter { word, server } => {
            let own = client.map(|it| it.server.unwrap_or(it.next_server()));
            let server = server.or(own).unwrap_or(nth_server(world, index));
            if machines::find(world, server).is_none() {
                return Err(
                    text!("there is no server {server}", "没有服务器 {server}"; server = server.0),
                );
            }
            line.output.extend(printed(
                LineKind::Printed,
                status::answer(world, server, word),
            ));
            return Ok(None);
        }
    }
    Ok(Some(opening))
}

/// Starts a client that tries this server first, as if zkCli.sh had been started for it.
pub(super) fn connect(player: &mut Player, server: ServerId) -> Option<Result<RunningLine, Text>> {
    let world = player.run.world()?;
    let (id, name) = (ClientId(world.clients().len() as _), free_name(world));
    let line = TypedLine {
        prompt: brief_prompt(&name),
        text: format!("connect s{}:2181", server.0),
        command: String::new(),
        output: Vec::new(),
        task: None,
        prints_watches: true,
    };
    let opening = Opening {
        setup: vec![new_client(name, server, Vec::new())],
        command: None,
        successor: Some(id),
    };
    Some(RunningLine::start(
        player,
        id,
        &Arc::new(line),
        opening,
        true,
    ))
}

const fn new_client(name: String, server: ServerId, servers: Vec<ServerId>) -> Command {
    Command::Client {
        name,
        server,
        servers,
        timeout: CONSOLE_TIMEOUT,
    }
}

/// Spreads the consoles over the running servers.
pub(super) fn nth_server(world: &World, nth: usize) -> ServerId {
    let running: Vec<_> = machines::in_service(world)
        .filter(|it| it.is_up())
        .collect();
    running
        .iter()
        .cycle()
        .nth(nth)
        .map_or(ServerId(1), |it| it.id)
}

/// Parses `s2:2181`, `S2` or `2`.
fn server_of(host: &str) -> Result<ServerId, Text> {
    let name = host.split(':').next().unwrap_or_default().trim();
    let number = name.trim_start_matches(['s', 'S']).parse();
    number.map(ServerId).map_err(|_| {
        text!(
            "Expected the name of a server, such as s2:2181.",
            "此处应为服务器名，例如 s2:2181。"
        )
    })
}
