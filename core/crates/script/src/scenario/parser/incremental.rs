//! Parses a script whose lines arrive one by one while it runs, as those of a live run do.

use super::super::ast::{Action, Line};
use super::super::decoding::decode_lossy;
use super::super::error::{Problem, ScriptError};
use super::super::token::{self, TokenKind};
use super::super::typed;
use super::lines::ScriptLines;
use super::{Parser, Scope};
use zablab_sim::world::Client;
use zablab_store::base::ServerId;

/// A parser that remembers the declarations of earlier lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct LineParser {
    /// `None` before the first line, which alone may be the `ensemble` line.
    scope: Option<Scope>,
}

impl LineParser {
    /// Parses one line or one whole block. Positions count from the start of `text`.
    pub(crate) fn parse(&mut self, text: &str) -> Result<Vec<Line>, ScriptError> {
        let machines = self.scope.as_ref().map(|it| it.last_machine);
        let mut parser = match self.scope.take() {
            None => Parser::new(text),
            Some(scope) => Parser {
                commands_max: super::COMMANDS_MAX,
                lines: ScriptLines::new(text),
                scope,
                found: Vec::new(),
                seen_any: true,
                is_in_multi: false,
            },
        };
        let parsed = parser.all_lines().map_err(|it| parser.explained(it, text));
        let scope = self.scope.insert(parser.scope);
        parsed?;
        let (Some(machines), Some(first)) = (machines, parser.found.first()) else {
            return Ok(parser.found);
        };
        let why = match first.action {
            Action::Ensemble(_) => text!(
                "the ensemble is running already; put this line first in the script that sets it up",
                "集群已在运行；请把这一行写在初始化脚本的开头"
            ),
            _ if scope.last_machine > machines => text!(
                "this run has only {count} machines; reserve more with spare= in the ensemble line",
                "本次运行只有 {count} 台机器；请在 ensemble 行中用 spare= 预留更多"; count = machines.0
            ),
            _ => return Ok(parser.found),
        };
        Err(ScriptError::new(first.at, Problem::Misplaced(why)))
    }

    /// Parses what a person typed, and keeps none of its declarations, because the line may yet be refused.
    pub(crate) fn try_typed(&self, text: &str) -> Result<Vec<Line>, ScriptError> {
        let text = typed::as_meant(text);
        let lines = self.clone().parse(&text)?;
        if lines.len() <= 1 {
            return Ok(lines);
        }
        // The leader may have changed by the time that a later round of a `repeat` runs.
        let mut parser = self.clone();
        if let Some(scope) = &mut parser.scope {
            scope.leader = None;
        }
        parser.parse(&text)
    }

    /// Lets lines name a server as `leader`, and a client by its session id.
    pub(crate) fn set_aliases(&mut self, leader: Option<ServerId>, clients: &[Client]) {
        if let Some(scope) = &mut self.scope {
            let with_session = clients.iter().filter(|client| client.session.0 != 0);
            scope.leader = leader;
            scope.sessions.clear();
            scope
                .sessions
                .extend(with_session.map(|client| (client.session.0, client.name.clone())));
        }
    }

    /// Replaces the clients that lines may name.
    pub(crate) fn set_clients(&mut self, names: impl Iterator<Item = String>) {
        if let Some(scope) = &mut self.scope {
            scope.clients.clear();
            scope.clients.extend(names);
        }
    }
}

/// Collects lines until every `multi {` and `repeat N {` among them is closed.
#[derive(Clone, Debug, Default)]
pub(crate) struct OpenBlock {
    text: String,
    depth: usize,
}

impl OpenBlock {
    /// Adds a line, and returns the collected text once it is complete.
    pub(crate) fn add(&mut self, line: &str) -> Option<String> {
        self.text.push_str(line);
        self.text.push('\n');
        self.depth = self.depth.saturating_add_signed(depth_change(line));
        (self.depth == 0).then(|| std::mem::take(&mut self.text))
    }

    pub(crate) fn bytes(&self) -> usize {
        self.text.len()
    }
}

fn depth_change(line: &str) -> isize {
    if !line.contains('{') && !line.contains('}') {
        return 0;
    }
    let tokens = token::tokens(line, 1).unwrap_or_default();
    let is = |token: &token::Token, word: &str| matches!(&token.kind, TokenKind::Word(it) if it.eq_ignore_ascii_case(word));
    let takes_block = |token| {
        ["multi", "multi-read", "repeat"]
            .iter()
            .any(|it| is(token, it))
    };
    match tokens.as_slice() {
        [first, ..] if is(first, "}") => -1,
        [head @ .., last] if is(last, "{") && head.iter().any(takes_block) => 1,
        _ => 0,
    }
}

/// Whether a file that begins with these bytes is a run file of any format, and so no script.
pub fn is_run_file(start: &[u8]) -> bool {
    let text = decode_lossy(&start[..start.len().min(1024)]);
    // A file that was appended to another has its byte order mark in the middle.
    let mut lines = (text.split(['\n', '\r'])).map(|it| it.trim_start_matches('\u{feff}').trim());
    let first = lines.find(|it| !it.is_empty() && !it.starts_with('#'));
    first.is_some_and(|it| it.split_whitespace().take(2).eq(["zablab", "live"]))
}

/// Says what to do with a run file where another kind of file is needed.
pub fn refuse_run_file(start: &[u8]) -> Result<(), ScriptError> {
    if !is_run_file(start) {
        return Ok(());
    }
    let why = text!(
        "this is a run file of zablab live; replay it with zablab run FILE, or drop it onto the page",
        "这是 zablab live 的运行文件；请用 zablab run FILE 回放，或把它拖到页面上"
    );
    Err(ScriptError::on_line(1, Problem::Misplaced(why)))
}
