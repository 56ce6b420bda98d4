//! The console of one client: its printed lines and its running command.
//!
//! The `Shell` parses an entered line into a `ConsoleTask`, which yields requests one at a time. The simulation sends each request,
//! which adds an entry to the client's history. `hear` checks that entry for a reply, a lost connection or an expired session,
//! and passes the result back to the task.
//!
//! The printed lines are not part of the run. Replies are never made up: a command waits for an entry in the client's history. If
//! that entry disappears because the run was rewound, the command stops and says so.
//!
//! At most [`LINES_MAX`] lines are kept, and at most [`AHEAD_MAX`] lines are queued behind the running command.
//!
//! The counterpart in ZooKeeper is `ZooKeeperMain` with its watcher `MyWatcher`.

use std::collections::VecDeque;
use std::sync::Arc;

use zablab_script::console::{ConsoleTask, Next, Shell, wording};
use zablab_sim::world::client::RequestOutcome;
use zablab_sim::world::{Client, ClientState};
use zablab_store::base::{Instant, Text};
use zablab_store::model::{ErrorCode, Reply, ReplyBody, Request};

/// The maximum number of lines that are kept. Older ones are dropped.
pub const LINES_MAX: usize = 500;
/// The maximum number of lines that can be queued behind a running command.
const AHEAD_MAX: usize = 16;

/// A line of a console.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleLine {
    /// The line's sequence number in this console.
    pub number: u64,
    pub kind: LineKind,
    /// The text of the line. Output that imitates zkCli.sh is the same in both languages.
    pub text: Text,
    /// A corrected command to suggest, if there is one.
    pub instead: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineKind {
    /// The prompt and the user's input.
    Entered,
    /// What a command printed.
    Printed,
    /// Why a command was refused.
    Refused,
    /// A watch or connection event that the client received.
    Heard,
    /// A hint from ZabLab that zkCli.sh would not print.
    Advice,
}

/// The console of a client.
#[derive(Clone, Debug)]
pub(super) struct Terminal {
    pub(super) shell: Shell,
    pub(super) lines: VecDeque<ConsoleLine>,
    printed: u64,
    task: Option<ConsoleTask>,
    asked: Option<PendingRequest>,
    ahead: VecDeque<String>,
    state: ClientState,
    events: usize,
    /// Whether authentication has failed. ZooKeeper's real client is unusable after that.
    proof_refused: bool,
}

/// The request whose reply the running command waits for.
#[derive(Clone, Debug)]
struct PendingRequest {
    entry: usize,
    request: Arc<Request>,
    invoked: Instant,
}

impl Terminal {
    /// Creates a console that prints only what the client receives from now on.
    pub(super) fn new(client: &Client) -> Self {
        Self {
            shell: Shell::new(),
            lines: VecDeque::new(),
            printed: 0,
            task: None,
            asked: None,
            ahead: VecDeque::new(),
            state: client.state,
            events: client.events.len(),
            proof_refused: false,
        }
    }

    /// Returns a console for `client` that starts with the lines of this console.
    pub(super) fn taken_over(&self, client: &Client) -> Self {
        Self {
            shell: self.shell.clone(),
            lines: self.lines.clone(),
            printed: self.printed,
            ..Self::new(client)
        }
    }

    pub(super) const fn is_busy(&self) -> bool {
        self.task.is_some()
    }

    /// Whether the client has a session or is trying to get one.
    pub(super) fn is_alive(&self, client: &Client) -> bool {
        client.takes_requests() && !self.proof_refused
    }

    /// Returns the prompt, such as `[zk: s1(CONNECTED) 3] `.
    pub(super) fn prompt(&self, client: &Client) -> String {
        let state = match client.state {
            _ if self.proof_refused => "AUTH_FAILED",
            ClientState::Connecting => "CONNECTING",
            ClientState::Connected if client.is_read_only => "CONNECTEDREADONLY",
            ClientState::Connected => "CONNECTED",
            ClientState::Closed | ClientState::Expired => "CLOSED",
        };
        let server = client.server.unwrap_or(client.servers()[0]);
        self.shell.prompt(&format!("s{}", server.0), state)
    }

    // --- lines ---

    pub(super) fn push(&mut self, kind: LineKind, text: Text) {
        if self.lines.len() == LINES_MAX {
            self.lines.pop_front();
        }
        let number = self.printed;
        self.printed += 1;
        self.lines.push_back(ConsoleLine {
            number,
            kind,
            text,
            instead: None,
        });
    }

    pub(super) fn print(&mut self, kind: LineKind, lines: Vec<String>) {
        for line in lines {
            self.push(kind, Text::same(line));
        }
    }

    /// Prints a hint, optionally with a command to enter instead.
    pub(super) fn advise(&mut self, text: Text, instead: Option<String>) {
        self.push(LineKind::Advice, text);
        if let Some(line) = self.lines.back_mut() {
            line.instead = instead;
        }
    }

    /// Prints a note that the run has jumped to another position, unless that note is already the last line. Stops the running
    /// command if its request does not exist at the new position.
    pub(super) fn moved(&mut self, client: &Client, text: &Text) {
        self.state = client.state;
        self.events = client.events.len();
        self.proof_refused = false;
        let gone = |asked: &PendingRequest| asked.outcome(client).is_none();
        if self.asked.as_ref().is_some_and(gone) {
            self.stop(text!(
                "Stopped, because the request does not exist yet at this moment.",
                "已停止，因为此刻还没有提出该请求。"
            ));
        }
        let said = |line: &ConsoleLine| line.kind == LineKind::Advice && line.text == *text;
        if !self.lines.is_empty() && !self.lines.back().is_some_and(said) {
            self.advise(text.clone(), None);
        }
    }

    // --- commands ---

    /// Queues a line, unless the queue is full.
    pub(super) fn wait(&mut self, line: String) {
        if self.ahead.len() < AHEAD_MAX {
            return self.ahead.push_back(line);
        }
        let why = text!(
            "Too many lines are waiting already.",
            "等待执行的行太多了。"
        );
        self.push(LineKind::Refused, why);
    }

    /// Returns the next queued line if no command is running.
    pub(super) fn next_line(&mut self) -> Option<String> {
        match self.is_busy() {
            true => None,
            false => self.ahead.pop_front(),
        }
    }

    /// Starts a command and returns its first request.
    pub(super) fn begin(&mut self, task: ConsoleTask) -> Option<Request> {
        self.task = Some(task);
        self.go_on(None)
    }

    /// Records that the client has sent the request, so that its reply can be recognized.
    pub(super) fn asked(&mut self, client: &Client, request: Arc<Request>) {
        self.asked = client.last().map(|last| PendingRequest {
            entry: client.history.len() - 1,
            request,
            invoked: last.invoked,
        });
    }

    /// Aborts the running command, clears the queue and prints the reason.
    pub(super) fn stop(&mut self, why: Text) {
        self.task = None;
        self.asked = None;
        self.ahead.clear();
        self.push(LineKind::Refused, why);
    }

    /// Prints what the client has received since the last call. Returns the next request to send, and whether the console
    /// changed.
    pub(super) fn hear(&mut self, client: &Client) -> (Option<Request>, bool) {
        let before = (self.printed, self.state, self.is_busy());
        self.hear_events(client);
        let mut next = None;
        if let Some(answer) = self.asked.as_ref().map(|asked| asked.outcome(client)) {
            match answer {
                None => self.stop(text!(
                    "Stopped, because the request was undone.",
                    "已停止，因为该请求已被撤销。"
                )),
                Some(None) => {}
                Some(Some(reply)) => {
                    let asked = self.asked.take();
                    let proof =
                        asked.is_some_and(|asked| matches!(*asked.request, Request::Auth { .. }));
                    next = self.go_on(Some(&reply));
                    if proof && reply.error == ErrorCode::AuthFailed {
                        self.refuse_proof();
                    }
                }
            }
        }
        self.hear_state(client);
        let after = (self.printed, self.state, self.is_busy());
        (next, before != after)
    }

    fn go_on(&mut self, reply: Option<&Reply>) -> Option<Request> {
        let refused = reply.is_some_and(|reply| reply.outcome() != ErrorCode::Ok);
        let kind = match refused {
            true => LineKind::Refused,
            false => LineKind::Printed,
        };
        let mut reply = reply;
        loop {
            match self.task.as_mut()?.next(reply.take()) {
                Next::Print(lines) => self.print(kind, lines),
                Next::Ask(request) => return Some(request),
                Next::Done => self.task = None,
            }
        }
    }

    fn hear_events(&mut self, client: &Client) {
        let known = self.events.min(client.events.len());
        self.events = client.events.len();
        if !self.shell.prints_watches() {
            return;
        }
        for heard in client.events.iter().skip(known) {
            let event = &heard.event;
            let zxid = event.zxid.map(|zxid| zxid.0);
            let lines =
                wording::watched("SyncConnected", event.kind.name(), Some(&event.path), zxid);
            self.print(LineKind::Heard, lines);
        }
    }

    /// Prints a change of the connection state. zkCli.sh reports such changes in the same format as watch events.
    fn hear_state(&mut self, client: &Client) {
        if self.state == client.state {
            return;
        }
        self.state = client.state;
        let word = match client.state {
            ClientState::Connecting => "Disconnected",
            ClientState::Connected => "SyncConnected",
            ClientState::Closed => "Closed",
            ClientState::Expired => "Expired",
        };
        self.hear_connection(word);
    }

    fn hear_connection(&mut self, state: &str) {
        if self.shell.prints_watches() {
            let lines = wording::watched(state, "None", None, None);
            self.print(LineKind::Heard, lines);
        }
    }

    /// Marks the client as unusable, because ZooKeeper's real client gives up after a failed authentication.
    fn refuse_proof(&mut self) {
        self.proof_refused = true;
        self.hear_connection("AuthFailed");
    }
}

impl PendingRequest {
    /// Returns `None` if the request is not in the client's history, and `Some(None)` while it is pending.
    fn outcome(&self, client: &Client) -> Option<Option<Reply>> {
        let found = client.history.get(self.entry)?;
        if found.invoked != self.invoked || found.request != self.request {
            return None;
        }
        let failed = |error| Reply {
            zxid: client.last_zxid,
            error,
            body: ReplyBody::Empty,
        };
        Some(match &found.outcome {
            RequestOutcome::Pending => None,
            RequestOutcome::Told { reply, .. } => Some(Reply::clone(reply)),
            RequestOutcome::Unknown { .. } => Some(failed(ErrorCode::ConnectionLoss)),
            RequestOutcome::Expired { .. } => Some(failed(ErrorCode::SessionExpired)),
        })
    }
}
