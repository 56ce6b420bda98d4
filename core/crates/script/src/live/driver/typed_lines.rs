//! The script lines that are given to a live run.
//!
//! A waiting line of a script drives the clock. Here the caller does, so a line only watches the run, and several can wait at once.

use std::collections::VecDeque;

use serde::{Deserialize, Serialize};

use super::{Live, Output};
use crate::console;
use crate::live::set_up::failed;
use crate::scenario::ast::{Claim, Fact, Line};
use crate::scenario::parser::SCRIPT_BYTES_MAX;
use crate::scenario::parser::incremental::{LineParser, OpenBlock};
use crate::scenario::{Action, Problem, Program, print};
use zablab_sim::world::Command;
use zablab_store::base::Instant;

/// A claim may name this many outside clients that have not connected yet.
const COMING_CLIENTS: usize = 256;

/// The result of a line, in the shape of its JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    pub ok: bool,
    pub line: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error_zh: Option<String>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct TypedLines {
    parser: LineParser,
    /// The lines of standard input that wait for an earlier one.
    queue: VecDeque<String>,
    block: OpenBlock,
    waiting: Vec<BegunLine>,
}

/// A line that has begun. It has several actions if it is a `repeat`.
#[derive(Clone, Debug)]
struct BegunLine {
    ticket: Option<u64>,
    line: String,
    actions: VecDeque<Action>,
    /// The time and the number of steps when the first of `actions` began.
    since: (Instant, u64),
}

impl BegunLine {
    fn deadline(&self) -> Option<Instant> {
        match self.actions.front()? {
            Action::Run(span) | Action::Until { within: span, .. } => Some(self.since.0 + *span),
            Action::RunBetween(range) => Some(self.since.0 + range.middle()),
            Action::At { instant, .. } => Some(*instant),
            _ => None,
        }
    }
}

impl TypedLines {
    pub(super) fn after(set_up: &Program) -> Self {
        let mut typed = Self::default();
        set_up
            .with_config(set_up.config())
            .actions()
            .for_each(|it| typed.declare(it));
        typed
    }

    pub(super) fn deadlines(&self) -> impl Iterator<Item = Instant> {
        self.waiting.iter().filter_map(BegunLine::deadline)
    }

    /// Lets later lines name the machines, sites and backups that an action has made. The clients are taken from the world.
    fn declare(&mut self, action: &Action) {
        self.parser.parse(&print::action(action)).ok();
    }
}

impl Live {
    /// Takes a line of standard input. It begins when the earlier ones are done, and gets exactly one answer. The lines of a block
    /// are acknowledged at once, and the closing one gets the block's result.
    pub fn type_line(&mut self, line: &str) {
        self.typed.queue.push_back(line.to_owned());
        self.react();
    }

    /// Takes a line or a whole block that begins at once.
    pub fn submit(&mut self, ticket: u64, line: &str) {
        self.begin(Some(ticket), line, line);
        self.react();
    }

    pub(super) fn continue_lines(&mut self) {
        loop {
            let steps = self.world().steps();
            for job in std::mem::take(&mut self.typed.waiting) {
                self.work_on(job);
            }
            while self.typed.waiting.iter().all(|it| it.ticket.is_some())
                && let Some(line) = self.typed.queue.pop_front()
            {
                match self.typed.block.add(&line) {
                    Some(text) => self.begin(None, &line, &text),
                    None if self.typed.block.bytes() > SCRIPT_BYTES_MAX => {
                        self.typed.block = OpenBlock::default();
                        self.answer(None, &line, Some(too_long()));
                    }
                    None => self.answer(None, &line, None),
                }
            }
            // A command of one line may be what another one waits for.
            if self.world().steps() == steps {
                return;
            }
        }
    }

    fn begin(&mut self, ticket: Option<u64>, line: &str, text: &str) {
        match self.parse(text) {
            Ok(lines) => self.work_on(BegunLine {
                ticket,
                line: line.to_owned(),
                actions: lines.into_iter().map(|it| it.action).collect(),
                since: (self.now(), self.world().steps()),
            }),
            Err(problem) => self.answer(ticket, line, Some(problem)),
        }
    }

    fn parse(&mut self, text: &str) -> Result<Vec<Line>, Problem> {
        if text.trim_end().len() > SCRIPT_BYTES_MAX {
            return Err(too_long());
        }
        let present = self
            .runner
            .world()
            .clients()
            .iter()
            .map(|it| it.name.clone());
        let parser = &mut self.typed.parser;
        parser.set_aliases(self.runner.leader(), self.runner.world().clients());
        parser.set_clients(present.clone());
        parser.try_typed(text).or_else(|error| {
            // The advice for a line of zkCli names a client, and only a simulated one could follow it.
            if console::parse(text).is_ok() {
                let simulated = self
                    .runner
                    .world()
                    .clients()
                    .iter()
                    .filter(|it| !it.is_outside());
                parser.set_clients(simulated.map(|it| it.name.clone()));
                return parser.try_typed(text).map_err(|it| it.problem);
            }
            parser.set_clients(present.chain(self.sockets.coming_names().take(COMING_CLIENTS)));
            let only_claims =
                |lines: &Vec<Line>| lines.iter().all(|it| claim_of(&it.action).is_some());
            parser
                .try_typed(text)
                .ok()
                .filter(only_claims)
                .ok_or(error.problem)
        })
    }

    fn work_on(&mut self, mut job: BegunLine) {
        while let Some(action) = job.actions.front() {
            match self.attempt(action, &job) {
                Ok(true) => {}
                Ok(false) => return self.typed.waiting.push(job),
                Err(problem) => return self.answer(job.ticket, &job.line, Some(problem)),
            }
            job.actions.pop_front();
            job.since = (self.now(), self.world().steps());
        }
        self.answer(job.ticket, &job.line, None);
    }

    /// Returns whether the action is done.
    fn attempt(&mut self, action: &Action, job: &BegunLine) -> Result<bool, Problem> {
        let (now, next) = (self.now(), self.world().next_at());
        // As in a script, a wait includes the events at its last instant.
        let is_over = job
            .deadline()
            .is_none_or(|end| end <= now && next.is_none_or(|it| it > end));
        let needs_history = match action {
            Action::Beat(_) | Action::Note(_) => true,
            _ => claim_of(action).is_some_and(|it| is_about_history(&it.fact)),
        };
        match action {
            _ if needs_history && self.purging.is_some() => Err(Problem::Misplaced(text!(
                "this line needs the history, which ended at the limit of the recording; use a fact about the present, such as data or synced",
                "这一行需要历史记录，但记录已达到上限；请改用描述当前状态的条件，如 data 或 synced"
            ))),
            Action::Until { claim, .. } if !is_over => Ok(self.runner.holds(claim)),
            Action::Until { claim, .. } | Action::Expect(claim) => {
                match self.runner.objection(claim) {
                    Some(saw) => Err(failed(&print::action(action), &saw)),
                    None => Ok(true),
                }
            }
            Action::Run(_) | Action::RunBetween(_) => Ok(is_over),
            // The runner refuses an instant that has passed.
            Action::At { instant, .. } if *instant >= job.since.0 => Ok(is_over),
            Action::Step(count) => {
                Ok(next.is_none() || self.world().steps() >= job.since.1 + count)
            }
            Action::Perform(command) if matches!(**command, Command::Outside { .. }) => {
                Err(Problem::Misplaced(text!(
                    "only a real program can act as an outside client; declare a simulated one with client NAME",
                    "只有真实的程序才能充当外部客户端；模拟的客户端请用 client NAME 声明"
                )))
            }
            Action::Load { .. } => Err(Problem::Misplaced(text!(
                "put load into the script that sets up the ensemble",
                "请把 load 写在初始化集群的脚本中"
            ))),
            _ => {
                self.act(action.clone())?;
                if let Action::Perform(command) = action {
                    self.warn_of_ended_sessions(command, job.ticket);
                }
                self.typed.declare(action);
                self.sockets.retry_words();
                Ok(true)
            }
        }
    }

    fn answer(&mut self, ticket: Option<u64>, line: &str, problem: Option<Problem>) {
        let answer = Answer {
            ok: problem.is_none(),
            line: line.trim().to_owned(),
            error: problem.as_ref().map(Problem::to_string),
            error_zh: problem.map(|it| it.text().zh),
        };
        self.outputs.push(Output::Answer { ticket, answer });
    }
}

fn too_long() -> Problem {
    Problem::Limit {
        what: text!("bytes in a line or block", "字节（每行或每个块）"),
        max: SCRIPT_BYTES_MAX as u64,
    }
}

const fn claim_of(action: &Action) -> Option<&Claim> {
    match action {
        Action::Until { claim, .. } | Action::Expect(claim) => Some(claim),
        _ => None,
    }
}

/// Whether a fact is read from the monitor, or from past transactions, requests or events.
const fn is_about_history(fact: &Fact) -> bool {
    match fact {
        Fact::Sent(packet) | Fact::Arrived(packet) => packet.zxid.is_some(),
        Fact::Committed(_)
        | Fact::Applied { .. }
        | Fact::Stored { .. }
        | Fact::Lost(_)
        | Fact::Lamp { .. }
        | Fact::Property { .. }
        | Fact::Declared(_)
        | Fact::Rpo(_)
        | Fact::Rto(_)
        | Fact::Refused { .. }
        | Fact::Reply { .. }
        | Fact::Request(_)
        | Fact::Event { .. }
        | Fact::Notified { .. } => true,
        _ => false,
    }
}
