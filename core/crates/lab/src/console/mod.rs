//! Client consoles. A command that is entered at a client's prompt becomes part of the run.
//!
//! An entered line goes to the client's `Terminal`, which turns it into a request. The request is performed at the current step
//! as a `Command::Invoke`, and so becomes a line of the run's script. As the run plays, `hear` prints the replies and watch
//! events, and returns the next request of a command that needs several.
//!
//! A line that sends requests is one edit, so undoing it removes all of them. A paused run would never reply, so the console
//! starts playback and pauses again when the reply arrives. Any other action (play, pause, a step) cancels that automatic
//! pause.
//!
//! The commands and output of zkCli.sh are in [`zablab_script::console`]. A client keeps one session for life, so `connect`
//! creates another client, whose console inherits the printed lines.

mod terminal;

use std::collections::BTreeMap;
use std::sync::Arc;

use zablab_script::console::{Completion, ShellAction, complete};
use zablab_sim::world::{Client, Command, World};
use zablab_store::base::{ClientId, ServerId};
use zablab_store::model::Request;
use zablab_view::machines;
use zablab_view::{Text, status, tree};

use self::terminal::Terminal;
use crate::commands::{CONSOLE_TIMEOUT, free_name};
use crate::controls::next;
use crate::notice::NoticeKind;
use crate::player::Player;
use crate::run::Run;

pub use self::terminal::{ConsoleLine, LineKind};

/// All consoles of the run, with the one that is shown.
#[derive(Clone, Debug, Default)]
pub(crate) struct Consoles {
    all: BTreeMap<ClientId, Terminal>,
    chosen: Option<ClientId>,
    /// The branch and step up to which replies have been printed.
    heard: (usize, u64),
    /// Whether the run is playing only to get a reply, and is to pause when that reply arrives.
    plays: bool,
    /// Incremented whenever the content of a console changes.
    version: u64,
}

/// What a console shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConsoleView {
    /// The client whose console this is, or `None` while there are no clients.
    pub client: Option<ClientId>,
    /// The prompt, such as `[zk: s1(CONNECTED) 3] `.
    pub prompt: String,
    /// The printed lines, oldest first.
    pub lines: Vec<ConsoleLine>,
    /// The lines that the user has entered, oldest first.
    pub history: Vec<String>,
    /// A command is running.
    pub busy: bool,
}

/// The result of tab completion.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completed {
    /// The line up to the cursor, completed as far as it is unambiguous.
    pub before: String,
    /// The candidates, if there are several.
    pub offered: Vec<String>,
}

impl Consoles {
    pub(crate) fn choose(&mut self, client: ClientId) {
        self.chosen = Some(client);
        self.version += 1;
    }

    fn terminal(&mut self, client: &Client) -> &mut Terminal {
        let fresh = || Terminal::new(client);
        self.all.entry(client.id).or_insert_with(fresh)
    }

    /// Prints the replies that each client has received up to `at` (a branch index and a step), and returns the follow-up
    /// requests that the running commands send next.
    fn hear(&mut self, world: &World, at: (usize, u64), name: &str) -> Vec<(ClientId, Request)> {
        let moved = at.0 != self.heard.0 || at.1 < self.heard.1;
        self.heard = at;
        let mut asks = Vec::new();
        for client in world.clients() {
            let terminal = self.terminal(client);
            if moved {
                terminal.moved(client, &place(name, at.1));
            }
            let (next, changed) = terminal.hear(client);
            asks.extend(next.map(|request| (client.id, request)));
            self.version += u64::from(changed || moved);
        }
        asks
    }

    pub(crate) const fn version(&self) -> u64 {
        self.version
    }

    /// Cancels the automatic pause at the next reply, because the user has taken control of playback.
    pub(crate) const fn release_playback(&mut self) {
        self.plays = false;
    }

    pub(crate) const fn control<'a>(&'a mut self, player: &'a mut Player) -> ConsoleControl<'a> {
        ConsoleControl {
            consoles: self,
            player,
        }
    }

    /// Returns the console of the selected client, or of the first client if none is selected.
    pub(crate) fn view(&self, run: &Run) -> ConsoleView {
        let Some(client) = self.shown_client(run) else {
            return ConsoleView::default();
        };
        let fresh = Terminal::new(client);
        let terminal = self.all.get(&client.id).unwrap_or(&fresh);
        ConsoleView {
            client: Some(client.id),
            prompt: terminal.prompt(client),
            lines: terminal.lines.iter().cloned().collect(),
            history: terminal.shell.history().to_vec(),
            busy: terminal.is_busy(),
        }
    }

    /// Completes `before`, the text before the cursor. Paths are looked up in the tree of the client's server.
    pub(crate) fn complete(&self, run: &Run, before: &str) -> Completed {
        let client = self.shown_client(run);
        let server = client.and_then(|client| client.server);
        let children = |path: &str| match (run.world(), server) {
            (Some(world), Some(server)) => tree::children(world, server, path),
            _ => Vec::new(),
        };
        completed(before, complete(before, before.len(), &children))
    }

    fn shown_client<'a>(&self, run: &'a Run) -> Option<&'a Client> {
        let clients = run.world()?.clients();
        let chosen = self.chosen;
        let chosen = chosen.and_then(|id| clients.get(usize::from(id.0)));
        chosen.or(clients.first())
    }
}

/// The client consoles, together with the `Player` that holds the run on which their commands act.
pub(crate) struct ConsoleControl<'a> {
    consoles: &'a mut Consoles,
    player: &'a mut Player,
}

impl ConsoleControl<'_> {
    fn client(&self, id: ClientId) -> Option<Client> {
        self.player
            .run
            .world()?
            .clients()
            .get(usize::from(id.0))
            .cloned()
    }

    /// Applies `change` to the console of a client, if that client exists.
    fn at_console<T>(
        &mut self,
        id: ClientId,
        change: impl FnOnce(&mut Terminal, &Client) -> T,
    ) -> Option<T> {
        let client = self.client(id)?;
        self.consoles.version += 1;
        Some(change(self.consoles.terminal(&client), &client))
    }

    pub(crate) fn interrupt(&mut self, id: ClientId) {
        self.at_console(id, |terminal, _| {
            if terminal.is_busy() {
                terminal.stop(text!(
                    "Not waiting any more. The request may still be carried out.",
                    "已不再等待，但请求仍可能被执行。"
                ));
            }
        });
    }

    /// Runs an entered line, or queues it if the console is still running another command.
    pub(crate) fn enter(&mut self, id: ClientId, line: String) {
        self.consoles.chosen = Some(id);
        if self.consoles.all.get(&id).is_some_and(Terminal::is_busy) {
            self.at_console(id, |terminal, _| terminal.wait(line));
        } else {
            self.take_line(id, &line);
        }
    }

    fn take_line(&mut self, id: ClientId, line: &str) {
        let entered = self.at_console(id, |terminal, client| {
            let prompt = terminal.prompt(client);
            terminal.push(LineKind::Entered, Text::same(format!("{prompt}{line}")));
            let alive = terminal.is_alive(client);
            let entered = terminal.shell.enter(line, alive);
            let mut print = entered.print;
            // The last line gives the reason for the refusal, and the lines before it are the usage text.
            let why = print.pop_if(|_| entered.refused);
            terminal.print(LineKind::Printed, print);
            terminal.print(LineKind::Refused, why.into_iter().collect());
            if let Some(advice) = entered.advice {
                let instead = entered.nearest.map(|word| with_first_word(line, word));
                terminal.advise(advice, instead);
            }
            entered.run
        });
        match entered.flatten() {
            Some(ShellAction::Task(task)) => {
                let ask = self.at_console(id, |terminal, _| terminal.begin(*task));
                if let Some(request) = ask.flatten() {
                    self.ask(id, request, true);
                }
            }
            Some(ShellAction::Close) => self.close(id),
            Some(ShellAction::Quit) => {
                self.close(id);
                self.advise(
                    id,
                    text!(
                        "The console stays open. Type connect for a new session.",
                        "控制台仍然保留，输入 connect 可新建会话。"
                    ),
                );
            }
            Some(ShellAction::Connect { host }) => self.connect_again(id, host.as_deref()),
            Some(ShellAction::FourLetter { word, server }) => self.four_letters(id, word, server),
            None => {}
        }
    }

    /// Sends a request from a client. One entered line may send several requests. Only the first starts an undoable edit, so that
    /// they are undone together.
    fn ask(&mut self, id: ClientId, request: Request, first: bool) {
        if !first && !self.player.run.is_at_head() {
            self.refuse(
                id,
                text!(
                    "Stopped, because the run already continues differently after this moment.",
                    "已停止，因为此刻之后的运行已有另一种走向。"
                ),
            );
            return;
        }
        let request = Arc::new(request);
        let invoke = |client: Client| Command::Invoke {
            client: client.name,
            request: Arc::clone(&request),
        };
        let Some(command) = self.client(id).map(invoke) else {
            return;
        };
        match self.act(vec![command], first) {
            Ok(()) => {
                self.at_console(id, |terminal, client| terminal.asked(client, request));
            }
            Err(why) => self.refuse(id, why),
        }
    }

    /// Performs the commands and starts playback. If `edit` is false, they get no undo entry of their own, and are undone
    /// together with the previous edit.
    fn act(&mut self, commands: Vec<Command>, edit: bool) -> Result<(), Text> {
        self.player
            .try_perform(commands, edit)
            .map_err(|(_, why)| why)?;
        // Mark the new position as printed, or the console would report its own command as a jump to another step.
        self.consoles.heard = (self.player.run.shown(), self.player.run.at());
        if !self.player.clock.is_playing() {
            self.consoles.plays = true;
            next::play(self.player);
        }
        Ok(())
    }

    fn close(&mut self, id: ClientId) {
        let Some(Client { name: client, .. }) = self.client(id) else {
            return;
        };
        if let Err(why) = self.act(vec![Command::Close { client }], true) {
            self.refuse(id, why);
        }
    }

    fn connect_again(&mut self, id: ClientId, host: Option<&str>) {
        let Some(client) = self.client(id) else {
            return;
        };
        let servers = match host {
            None => Some(client.servers().to_vec()),
            Some(host) => host.split(',').map(server_of).collect(),
        };
        let servers = servers.unwrap_or_default();
        match servers.first() {
            Some(first) => self.connect(*first, servers.clone(), Some(&client)),
            None => self.refuse(
                id,
                text!(
                    "Expected the name of a server, such as s2:2181.",
                    "此处应为服务器名，例如 s2:2181。"
                ),
            ),
        }
    }

    /// Creates a client and shows its console. If the console is taken over from another client (`old`), that client's
    /// session is closed.
    pub(crate) fn connect(
        &mut self,
        server: ServerId,
        servers: Vec<ServerId>,
        old: Option<&Client>,
    ) {
        let Some(name) = self.player.run.world().map(free_name) else {
            return;
        };
        let leaves = old.filter(|old| old.takes_requests() && !old.paused);
        let mut commands = vec![Command::Client {
            name: name.clone(),
            server,
            servers,
            timeout: CONSOLE_TIMEOUT,
        }];
        commands.extend(leaves.map(|old| Command::Close {
            client: old.name.clone(),
        }));
        if let Err(why) = self.act(self.player.with_client_sides(commands), true) {
            match old {
                Some(old) => self.refuse(old.id, why),
                None => self.player.status.say(NoticeKind::Refused, why),
            }
            return;
        }
        let new = self
            .player
            .run
            .world()
            .and_then(|world| world.client_named(&name));
        let Some(new) = new.cloned() else { return };
        if let Some(terminal) = old.and_then(|old| self.consoles.all.get(&old.id)) {
            let terminal = terminal.taken_over(&new);
            self.consoles.all.insert(new.id, terminal);
        }
        self.consoles.terminal(&new);
        self.consoles.choose(new.id);
        self.advise(
            new.id,
            text!("This is client {name} now.", "现在是客户端 {name}。"; name),
        );
    }

    /// Prints a server's answer to a four-letter word. This does not change the run.
    fn four_letters(&mut self, id: ClientId, word: &str, server: Option<ServerId>) {
        let (Some(client), Some(world)) = (self.client(id), self.player.run.world()) else {
            return;
        };
        let server = server.or(client.server).unwrap_or(client.next_server());
        let known = machines::find(world, server).is_some();
        let lines = known.then(|| status::answer(world, server, word));
        self.at_console(id, |terminal, _| match lines {
            Some(lines) => terminal.print(LineKind::Printed, lines),
            None => terminal.push(
                LineKind::Refused,
                text!("there is no server {server}", "没有服务器 {server}"; server = server.0),
            ),
        });
    }

    fn refuse(&mut self, id: ClientId, why: Text) {
        self.at_console(id, |terminal, _| terminal.stop(why));
    }

    fn advise(&mut self, id: ClientId, advice: Text) {
        self.at_console(id, |terminal, _| terminal.advise(advice, None));
    }

    /// Prints in each console what its client has received up to the current step, and sends the follow-up requests of running
    /// commands. Playback pauses once the last command has its reply.
    pub(crate) fn print_replies(&mut self) {
        while self.hear_once() {}
        if self.consoles.plays && !self.awaits() {
            self.consoles.plays = false;
            // If the page shows the stage, playback goes on past the reply until nothing more happens.
            if self.player.staging().is_none() {
                self.player.clock.pause();
            }
            self.player.status.mark_changed();
            self.player.update_script();
        }
    }

    fn hear_once(&mut self) -> bool {
        let branch = self.player.run.branch();
        let Some(moment) = branch.timeline.here() else {
            return false;
        };
        let at = (self.player.run.shown(), self.player.run.at());
        let asks = self.consoles.hear(&moment.world, at, &branch.name);
        let all = self.consoles.all.iter_mut();
        let lines: Vec<_> = all
            .filter_map(|(id, terminal)| Some((*id, terminal.next_line()?)))
            .collect();
        let more = !asks.is_empty() || !lines.is_empty();
        for (id, request) in asks {
            self.ask(id, request, false);
        }
        for (id, line) in lines {
            self.take_line(id, &line);
        }
        more
    }

    /// Whether a console is waiting for a reply, or for a session to open or close.
    fn awaits(&self) -> bool {
        let busy = self.consoles.all.values().any(Terminal::is_busy);
        let opens = self
            .consoles
            .shown_client(&self.player.run)
            .is_some_and(|client| {
                client.is_active() && (client.session.0 == 0 || !client.takes_requests())
            });
        busy || opens
    }
}

/// The line that a console prints after a jump to another position.
fn place(branch: &str, step: u64) -> Text {
    text!("The run is shown at step {step} of {branch}.", "现在显示 {branch} 的第 {step} 步。"; step, branch)
}

/// Parses `s2:2181`, `S2` or `2`.
fn server_of(host: &str) -> Option<ServerId> {
    let name = host.split(':').next()?.trim();
    let number = name.trim_start_matches(['s', 'S']);
    number.parse().ok().map(ServerId)
}

/// Replaces the first word of a line.
fn with_first_word(line: &str, word: &str) -> String {
    let line = line.trim_start();
    let rest = line.find(char::is_whitespace).unwrap_or(line.len());
    format!("{word}{}", &line[rest..])
}

/// Inserts the only candidate, or the common prefix of several.
fn completed(before: &str, found: Completion) -> Completed {
    let kept = &before[..found.from];
    let common = |a: &str, b: &str| {
        let same = a.chars().zip(b.chars()).take_while(|(a, b)| a == b);
        same.map(|(a, _)| a.len_utf8()).sum::<usize>()
    };
    let before = match found.candidates.as_slice() {
        [] => before.to_owned(),
        // A completed command gets a trailing space. A completed path does not, because it may continue.
        [one] if kept.ends_with('/') => format!("{kept}{one}"),
        [one] => format!("{kept}{one} "),
        [first, others @ ..] => {
            let len = others.iter().map(|other| common(first, other)).min();
            format!("{kept}{}", &first[..len.unwrap_or(0)])
        }
    };
    let offered = match found.candidates.len() {
        1 => Vec::new(),
        _ => found.candidates,
    };
    Completed { before, offered }
}
