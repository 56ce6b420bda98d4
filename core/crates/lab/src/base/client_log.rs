//! What each client of a branch has sent and received, and what the reader has typed, in the order of the steps.
//!
//! The consoles are printed from this log, so they follow every seek, fork and undo.
//!
//! A console is printed from this log, so its output follows seeks and undo.

use std::sync::Arc;

use zablab_script::console::ConsoleTask;
use zablab_sim::world::{ClientState, Outcome, Step, World};
use zablab_store::base::{ClientId, StepLog, Text};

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

impl ConsoleLine {
    pub(crate) const fn new(kind: LineKind, text: Text) -> Self {
        Self {
            number: 0,
            kind,
            text,
            instead: None,
        }
    }
}

/// A line that the reader has entered.
#[derive(Clone, Debug)]
pub(crate) struct TypedLine {
    pub(crate) prompt: String,
    pub(crate) text: String,
    /// The text that `task` was parsed from, which for `redo` is the repeated line.
    pub(crate) command: String,
    /// What is printed before any reply.
    pub(crate) output: Vec<ConsoleLine>,
    /// The command before its first request.
    pub(crate) task: Option<ConsoleTask>,
    pub(crate) prints_watches: bool,
}

#[derive(Clone, Debug)]
pub(crate) enum ClientEvent {
    /// The command of this step is the first one of a typed line.
    Typed(Arc<TypedLine>),
    /// The command of this step is a further request of that line, as in `deleteall`.
    Continued(Arc<TypedLine>),
    /// A line that has not changed the run, such as `help` or a mistake.
    Local(Arc<TypedLine>),
    Advised(Arc<Text>),
    /// A request begins or ends. The number is its index in the client's history.
    Asked(usize),
    Answered(usize),
    /// The index of a watch event in the client's list.
    Notified(usize),
    State(ClientState),
}

pub(crate) type LogEntry = (u64, (ClientId, ClientEvent));

#[derive(Clone, Debug, Default)]
pub(crate) struct ClientLog {
    events: Vec<LogEntry>,
    /// For each client, the number of requests and the state that the events add up to. No outcome of a step reports either.
    known: Vec<(usize, ClientState)>,
}

impl ClientLog {
    pub(crate) fn note(&mut self, step: &Step, world: &World) {
        let at = step.id.0 + 1;
        for outcome in &step.outcomes {
            let (client, entries) = match outcome {
                Outcome::Told { client, entry, .. } => (*client, std::slice::from_ref(entry)),
                Outcome::Unknown { client, entries } | Outcome::Expired { client, entries } => {
                    (*client, &entries[..])
                }
                Outcome::Notified { client, entry } => {
                    self.push(at, *client, ClientEvent::Notified(*entry as usize));
                    continue;
                }
                _ => continue,
            };
            for entry in entries.iter().map(|it| *it as usize) {
                // In an expired session, a request fails in the step in which it is made.
                self.note_requests(at, client, entry + 1);
                self.push(at, client, ClientEvent::Answered(entry));
            }
        }
        for client in world.clients() {
            self.note_requests(at, client.id, client.history.len());
            if self.known(client.id).1 != client.state {
                self.push(at, client.id, ClientEvent::State(client.state));
            }
        }
    }

    fn note_requests(&mut self, at: u64, client: ClientId, count: usize) {
        for entry in self.known(client).0..count {
            self.push(at, client, ClientEvent::Asked(entry));
        }
    }

    fn known(&mut self, client: ClientId) -> &mut (usize, ClientState) {
        let index = usize::from(client.0);
        if index >= self.known.len() {
            self.known.resize(index + 1, (0, ClientState::Connecting));
        }
        &mut self.known[index]
    }

    fn push(&mut self, at: u64, client: ClientId, event: ClientEvent) {
        match event {
            ClientEvent::Asked(entry) => self.known(client).0 = entry + 1,
            ClientEvent::State(state) => self.known(client).1 = state,
            _ => {}
        }
        self.events.push((at, (client, event)));
    }

    /// Adds what the reader did at position `at`. A line stands before the events that its command has caused.
    pub(crate) fn insert(&mut self, at: u64, client: ClientId, event: ClientEvent) {
        let is_cause = matches!(event, ClientEvent::Typed(_) | ClientEvent::Continued(_));
        let index = self.up_to(at - u64::from(is_cause)).len();
        self.events.insert(index, (at, (client, event)));
    }

    #[must_use]
    pub(crate) fn before(&self, steps: u64) -> Self {
        let mut log = Self::default();
        for (at, (client, event)) in self.up_to(steps) {
            log.push(*at, *client, event.clone());
        }
        log
    }

    pub(crate) fn up_to(&self, steps: u64) -> &[LogEntry] {
        self.events.up_to(steps)
    }

    /// The line behind the command that follows `steps` steps, and whether that command is the line's first.
    pub(crate) fn typed_after(&self, steps: u64) -> Option<(&Arc<TypedLine>, bool)> {
        match self.up_to(steps + 1).beyond(steps).first()? {
            (_, (_, ClientEvent::Typed(line))) => Some((line, true)),
            (_, (_, ClientEvent::Continued(line))) => Some((line, false)),
            _ => None,
        }
    }

    /// The client of the newest input, or one that has been notified since.
    pub(crate) fn last_active(&self, steps: u64) -> Option<ClientId> {
        let (client, index) = self.last_input(steps)?;
        let notified = self.up_to(steps)[index..]
            .iter()
            .find(|(_, (_, it))| matches!(it, ClientEvent::Notified(_)));
        Some(notified.map_or(client, |(_, (it, _))| *it))
    }

    /// The client that has made the newest request or entered the newest line, and the index of that event.
    pub(crate) fn last_input(&self, steps: u64) -> Option<(ClientId, usize)> {
        let events = self.up_to(steps);
        let index = events.iter().rposition(|(at, (_, event))| match event {
            ClientEvent::Asked(_) => self.typed_after(at - 1).is_none(),
            other => matches!(other, ClientEvent::Typed(_) | ClientEvent::Local(_)),
        })?;
        let (_, (client, _)) = events[index];
        Some((client, index))
    }
}
