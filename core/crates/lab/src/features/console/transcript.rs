//! Prints what a client has done up to the step that is shown, in the words of zkCli.sh.
//!
//! A typed line is printed as it was typed. Any other request, from a script, a menu or a recipe, is printed as the line that would
//! send it. Replies and events come from the client's history.
//!
//! The counterpart in ZooKeeper is `ZooKeeperMain` with its watcher `MyWatcher`.

use litemap::LiteMap;
use zablab_script::console::{ConsoleTask, Next, wording};
use zablab_script::scenario::print;
use zablab_sim::world::client::Invocation;
use zablab_sim::world::{Client, ClientState, RequestOutcome};
use zablab_store::base::{ClientId, Text};
use zablab_store::model::{ErrorCode, Reply, ReplyBody, Request, Zxid};

use crate::base::client_log::{ClientEvent, ConsoleLine, LineKind, TypedLine};
use crate::base::zkcli;
use crate::run::Run;

/// The maximum number of lines that are shown. Older ones are dropped.
const LINES_MAX: usize = 500;
/// The id of the lesson whose ensemble allows `reconfig`.
const RECONFIG_LESSON: &str = "reconfig";

#[derive(Default)]
pub(super) struct Transcript {
    pub(super) lines: Vec<ConsoleLine>,
    /// The number of the first line since the newest command of any client.
    pub(super) fresh_from: u64,
    /// The numbers of the lines that lead to a lesson, each with its id.
    pub(super) lessons: Vec<(u64, &'static str)>,
    name: String,
    /// Whether to save room: every prompt has only the client's name, and a watch event has no empty lines.
    is_brief: bool,
    hides_watches: bool,
    has_connected: bool,
    /// The typed command between two of its requests.
    typed: Option<ConsoleTask>,
    /// The commands that wait for a reply, by the index of their request. `None` is a request that zkCli.sh cannot send.
    open: LiteMap<usize, Option<ConsoleTask>>,
}

impl Transcript {
    pub(super) fn of(run: &Run, id: ClientId, name: &str, is_brief: bool) -> Self {
        let log = &run.branch().index.clients;
        let all = log.up_to(run.at()).iter().enumerate().rev();
        let own: Vec<_> = all
            .filter(|(_, (_, (it, _)))| *it == id)
            .take(LINES_MAX)
            .collect();
        let newest = log.last_input(run.at()).map_or(0, |(_, index)| index);
        let mut it = Self {
            name: name.to_owned(),
            is_brief,
            has_connected: own.len() == LINES_MAX,
            ..Self::default()
        };
        for (index, (at, (_, event))) in own.into_iter().rev() {
            match (event, run.client(id)) {
                (ClientEvent::Typed(line), _) => {
                    it.echo(line);
                    it.typed = line.task.clone().and_then(|task| it.go_on(task, None));
                }
                (ClientEvent::Local(line), _) => it.echo(line),
                (ClientEvent::Advised(text), _) => it.push(LineKind::Advice, Text::clone(text)),
                (ClientEvent::Asked(entry), _) if log.typed_after(at - 1).is_some() => {
                    if let Some(task) = it.typed.take() {
                        it.open.insert(*entry, Some(task));
                    }
                }
                (event, Some(client)) => _ = it.follow(event, client),
                (_, None) => {}
            }
            if index < newest {
                it.fresh_from = it.lines.len() as u64;
            }
        }
        for (number, line) in (0..).zip(&mut it.lines) {
            line.number = number;
        }
        it.lines.drain(..it.lines.len().saturating_sub(LINES_MAX));
        it
    }

    fn push(&mut self, kind: LineKind, text: Text) {
        self.lines.push(ConsoleLine::new(kind, text));
    }

    fn echo(&mut self, line: &TypedLine) {
        let prompt = match self.is_brief {
            true => brief_prompt(&self.name),
            false => line.prompt.clone(),
        };
        self.push(LineKind::Entered, Text::same(prompt + &line.text));
        self.lines.extend_from_slice(&line.output);
        self.hides_watches = !line.prints_watches;
    }

    fn follow(&mut self, event: &ClientEvent, client: &Client) -> Option<()> {
        match *event {
            ClientEvent::Asked(entry) => self.ask(entry, &client.history.get(entry)?.request),
            ClientEvent::Answered(entry) => self.answer(entry, client.history.get(entry)?)?,
            ClientEvent::Notified(entry) => {
                let event = &client.events.get(entry)?.event;
                // The release that the console imitates does not print the event's zxid.
                self.hear(wording::watched(
                    "SyncConnected",
                    event.kind.name(),
                    Some(&event.path),
                    None,
                ));
            }
            // zkCli.sh reports its first connection before its first prompt.
            ClientEvent::State(ClientState::Connected) if !self.has_connected => {
                self.has_connected = true
            }
            ClientEvent::State(state) => self.hear_state(match state {
                ClientState::Connecting => "Disconnected",
                ClientState::Connected => "SyncConnected",
                ClientState::Closed => "Closed",
                ClientState::Expired => "Expired",
            }),
            _ => {}
        }
        Some(())
    }

    fn ask(&mut self, entry: usize, request: &Request) {
        let Some(line) = zkcli::line_of(request) else {
            let call = print::request(request);
            self.push(
                LineKind::Entered,
                Text::same(format!("[API: {}] {call}", self.name)),
            );
            self.open.insert(entry, None);
            return;
        };
        self.push(
            LineKind::Entered,
            Text::same(brief_prompt(&self.name) + &line),
        );
        let task = zkcli::task_of(&line).and_then(|task| self.go_on(task, None));
        if task.is_some() {
            self.open.insert(entry, task);
        }
    }

    fn answer(&mut self, entry: usize, asked: &Invocation) -> Option<()> {
        let reply = reply_to(asked)?;
        match (self.open.remove(&entry)?, reply.outcome()) {
            (Some(task), _) => self.typed = self.go_on(task, Some(&reply)).or(self.typed.take()),
            (None, ErrorCode::Ok) => self.push(LineKind::Printed, Text::same("OK")),
            (None, error) => self.push(
                LineKind::Refused,
                Text::same(wording::keeper_error(error, asked.request.path())),
            ),
        }
        if reply.outcome() == ErrorCode::ReconfigDisabled {
            let advice = text!(
                "Reconfig is off by default. Open the lesson that allows it.",
                "reconfig 默认关闭。去看启用了它的那一课。"
            );
            self.lessons
                .push((self.lines.len() as u64, RECONFIG_LESSON));
            self.push(LineKind::Advice, advice);
        }
        if is_failed_auth(asked) {
            self.hear_state("AuthFailed");
        }
        Some(())
    }

    /// Returns the command if it has another request to send.
    fn go_on(&mut self, mut task: ConsoleTask, reply: Option<&Reply>) -> Option<ConsoleTask> {
        next_request(&mut task, reply, &mut self.lines).map(|_| task)
    }

    fn hear_state(&mut self, state: &str) {
        self.hear(wording::watched(state, "None", None, None));
    }

    fn hear(&mut self, mut lines: Vec<String>) {
        lines.retain(|it| !(self.hides_watches || self.is_brief && it.is_empty()));
        self.lines.extend(printed(LineKind::Heard, lines));
    }
}

pub(super) fn brief_prompt(name: &str) -> String {
    format!("[zk: {name}] ")
}

pub(super) fn printed(
    kind: LineKind,
    lines: impl IntoIterator<Item = String>,
) -> impl Iterator<Item = ConsoleLine> {
    lines
        .into_iter()
        .map(move |it| ConsoleLine::new(kind, Text::same(it)))
}

/// Passes a reply to a command, and adds what it prints to `output`. Returns `None` when the command has ended.
pub(super) fn next_request(
    task: &mut ConsoleTask,
    mut reply: Option<&Reply>,
    output: &mut Vec<ConsoleLine>,
) -> Option<Request> {
    let kind = match reply.is_some_and(|it| it.outcome() != ErrorCode::Ok) {
        true => LineKind::Refused,
        false => LineKind::Printed,
    };
    loop {
        match task.next(reply.take()) {
            Next::Print(lines) => output.extend(printed(kind, lines)),
            Next::Ask(request) => return Some(request),
            Next::Done => return None,
        }
    }
}

/// The result that the client library returns, or `None` while the request is pending.
pub(super) fn reply_to(asked: &Invocation) -> Option<Reply> {
    let error = match &asked.outcome {
        RequestOutcome::Pending => return None,
        RequestOutcome::Told { reply, .. } => return Some(Reply::clone(reply)),
        RequestOutcome::Unknown { .. } => ErrorCode::ConnectionLoss,
        RequestOutcome::Expired { .. } => ErrorCode::SessionExpired,
    };
    Some(Reply {
        zxid: Zxid::ZERO,
        error,
        body: ReplyBody::Empty,
    })
}

/// ZooKeeper's real client is unusable after such a request.
pub(super) fn is_failed_auth(asked: &Invocation) -> bool {
    matches!(*asked.request, Request::Auth { .. })
        && reply_to(asked).is_some_and(|it| it.error == ErrorCode::AuthFailed)
}
