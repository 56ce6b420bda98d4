//! Parses the text of a script into a [`Program`].
//!
//! The parser tracks declarations, so an unknown server or client is a parse error with a position, not a failure at
//! run time. It never panics on any input.
//!
//! `ScriptLines` splits the text into lines of tokens. The submodule for a line's verb, such as `client` or `fault`, then takes the
//! arguments one by one from `Args` and builds an [`Action`]. Leftover arguments are an error.

mod args;
mod client;
mod expected;
mod fact;
mod fault;
pub(crate) mod incremental;
mod lines;
mod members;
mod outside;
mod recipe;
mod setup;
mod suggest;
pub mod value;
mod vary;
mod vault;
mod zkcli;
mod znodes;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use self::args::{Args, Piece};
use self::lines::{ScriptLines, TokenLine};
use super::ast::{Action, Line, Program};
use super::decoding::{bytes_to_read, decode, decode_lossy};
use super::error::{Phrase, Position, Problem, ScriptError};
use super::token::TokenKind;
use super::typed;
use zablab_sim::world::command::{Endpoint, FAULTS, Fault};
use zablab_sim::world::config::Config;
use zablab_store::base::{Duration, Gather, Instant, ServerId, Text};

pub use self::client::VERBS as CLIENT_VERBS;
pub use self::fact::{CLIENT_FACTS, FACTS};
pub(crate) use self::outside::is_printable;
pub use self::value::parse_zxid;
pub(crate) use self::value::print_date;
pub use self::vary::{parse_with, variable_keys};

/// Largest script, in bytes.
pub const SCRIPT_BYTES_MAX: usize = 64 * 1024;
/// How much of a script's file is read.
pub const SCRIPT_FILE_BYTES: usize = bytes_to_read(SCRIPT_BYTES_MAX);
/// Largest number of commands in a script, with every `repeat` written out.
pub const COMMANDS_MAX: usize = 2_000;
/// Largest number of steps of a run.
pub const STEPS_MAX: u64 = 1_000_000;
/// The version of the script format that this parser reads.
pub(crate) const RULES_VERSION: u64 = 1;

/// The reserved verbs, which cannot name a client or a backup.
pub const VERBS: [&str; 32] = [
    "zablab",
    "ensemble",
    "load",
    "client",
    "crash",
    "restart",
    "pause",
    "resume",
    "cut",
    "partition",
    "heal",
    "slow",
    "lose",
    "late",
    "disk",
    "clock",
    "snapshot",
    "purge",
    "wipe",
    "store",
    "backup",
    "vault",
    "restore",
    "copy",
    "admin-restore",
    "run",
    "step",
    "until",
    "at",
    "expect",
    "beat",
    "note",
];

/// Verbs that were added after the first release. Stored scripts may use these words as names, so they are not reserved. Such a
/// word is read as a verb if a number follows it, or if no client has that name.
pub const UNRESERVED_VERBS: [&str; 5] = ["start", "repeat", "add", "members", "site"];

/// The unreserved verbs that `members.rs` parses.
const MEMBER_VERBS: [&str; 3] = ["add", "members", "site"];

/// The fault verbs in [`FAULTS`] that are not in `VERBS`, and a few others. They are not reserved, so that adding one cannot
/// break a stored script that uses the word as a name.
fn unreserved_fault_verbs<'a>() -> impl Iterator<Item = &'a str> + Clone {
    let verbs = FAULTS
        .iter()
        .map(Fault::verb)
        .chain(["disarm", "reseed", "expire", "outside", "delays", "what-if"]);
    verbs
        .filter(|it| !VERBS.contains(it))
        .map(|it| -> &'a str { it })
}

pub fn parse(text: &str) -> Result<Program, ScriptError> {
    parse_within(text, SCRIPT_BYTES_MAX, COMMANDS_MAX)
}

/// Parses the script of a saved run. A reader's actions have no limit, so it can be longer than
/// one that anybody writes. These limits lie above what a browser stores.
pub fn parse_saved(text: &str) -> Result<Program, ScriptError> {
    parse_within(text, 256 * SCRIPT_BYTES_MAX, 256 * COMMANDS_MAX)
}

fn parse_within(text: &str, bytes_max: usize, commands_max: usize) -> Result<Program, ScriptError> {
    incremental::refuse_run_file(text.as_bytes())?;
    let start = Position { line: 1, column: 1 };
    if text.len() > bytes_max {
        let problem = Problem::Limit {
            what: text!("bytes in a script", "字节（脚本长度）"),
            max: bytes_max as u64,
        };
        return Err(ScriptError::new(start, problem));
    }
    let text = typed::as_meant(text);
    let mut parser = Parser {
        commands_max,
        ..Parser::new(&text)
    };
    parser
        .all_lines()
        .map_err(|it| parser.explained(it, &text))?;
    if text.trim().is_empty() {
        let problem = Problem::Misplaced(text!("the script is empty", "脚本是空的"));
        return Err(ScriptError::new(start, problem));
    }
    Ok(parser.into_program())
}

/// Decodes and parses the bytes of a script. Invalid encoding is an error with a position.
pub fn parse_bytes(bytes: &[u8]) -> Result<Program, ScriptError> {
    // These may end within a character, and `parse` has a better reason to refuse them.
    if bytes.len() >= SCRIPT_FILE_BYTES || incremental::is_run_file(bytes) {
        return parse(&decode_lossy(bytes));
    }
    parse(&decode(bytes)?)
}

/// What the lines so far have declared.
#[derive(Clone, Debug)]
struct Scope {
    /// The highest machine id so far. An `add` line can raise it.
    last_machine: ServerId,
    sites: Vec<String>,
    /// The wall-clock time at the start of the run.
    clock_ms: i64,
    clients: BTreeSet<String>,
    /// In a line that is typed into a live run, a session id stands for its client's name.
    sessions: BTreeMap<i64, String>,
    /// In such a line, the word `leader` stands for this server.
    leader: Option<ServerId>,
    backups: BTreeSet<String>,
    /// The names of the backup policies and log shipping jobs. A backup that one of them takes gets that name with a number
    /// appended.
    rules: BTreeSet<String>,
}

struct Parser<'a> {
    lines: ScriptLines<'a>,
    scope: Scope,
    found: Vec<Line>,
    commands_max: usize,
    seen_any: bool,
    is_in_multi: bool,
}

impl<'a> Parser<'a> {
    fn new(text: &'a str) -> Self {
        Self {
            lines: ScriptLines::new(text),
            scope: Scope {
                last_machine: Config::default().last_machine(),
                sites: Vec::new(),
                clock_ms: Config::default().clock_ms,
                clients: BTreeSet::new(),
                sessions: BTreeMap::new(),
                leader: None,
                backups: BTreeSet::new(),
                rules: BTreeSet::new(),
            },
            found: Vec::new(),
            commands_max: COMMANDS_MAX,
            seen_any: false,
            is_in_multi: false,
        }
    }

    /// Finishes the program. The number of machines is fixed before a run begins, so machines that later lines declared are added
    /// to the configuration as spares.
    fn into_program(self) -> Program {
        let mut program = Program { lines: self.found };
        let mut config = Arc::unwrap_or_clone(program.config());
        let further = self.scope.last_machine.0 - config.last_machine().0;
        if further > 0 {
            config.spare += further;
            let action = Action::Ensemble(Arc::new(config));
            match &mut program.lines[0] {
                Line {
                    action: first @ Action::Ensemble(_),
                    ..
                } => *first = action,
                &mut Line { at, .. } => program.lines.insert(0, Line { at, action }),
            }
        }
        program
    }

    /// Replaces the error by advice, if its line of `text` is one of `zkCli.sh`.
    fn explained(&self, mut error: ScriptError, text: &str) -> ScriptError {
        let line = text.lines().nth(error.at.line as usize - 1);
        let line =
            line.filter(|_| !self.is_in_multi && !matches!(error.problem, Problem::Limit { .. }));
        if let Some(advice) =
            line.and_then(|it| zkcli::explain(it, &error.problem, &self.scope.clients))
        {
            error.problem = Problem::Misplaced(advice);
        }
        error
    }

    fn all_lines(&mut self) -> Result<(), ScriptError> {
        while let Some(source) = self.lines.next()? {
            self.line(source)?;
        }
        Ok(())
    }

    fn is_unreserved_verb(&self, source: &TokenLine, verb: &str) -> bool {
        let has_number = source
            .word(1)
            .is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit() || c == '$'));
        let first = source.word(0).filter(|it| it.eq_ignore_ascii_case(verb));
        first.is_some_and(|it| has_number || !self.scope.clients.contains(it))
    }

    fn line(&mut self, mut source: TokenLine) -> Result<(), ScriptError> {
        if self.is_unreserved_verb(&source, "repeat") {
            self.seen_any = true;
            return self.lines.repeat(source);
        }
        source.fill_in_round();
        let mut unreserved = unreserved_fault_verbs().chain(MEMBER_VERBS);
        let unreserved = unreserved.find(|it| self.is_unreserved_verb(&source, it));
        let is_repeated = source.round.is_some();
        let mut first = Piece {
            at: Position {
                line: source.line,
                column: source.tokens[0].column,
            },
            text: source.tokens[0].shown().to_owned(),
            quoted: !matches!(source.tokens[0].kind, TokenKind::Word(_)),
        };
        if first.quoted {
            return Err(first.expected(expected::VERB));
        }
        if self.found.len() >= self.commands_max {
            let problem = Problem::Limit {
                what: text!("commands in a script", "条脚本命令"),
                max: self.commands_max as u64,
            };
            return Err(ScriptError::new(first.at, problem));
        }
        if let Some(verb) = unreserved {
            first.text = verb.to_owned();
        } else if !self.scope.clients.contains(&first.text) {
            // Verbs are case-insensitive.
            let small = first.text.to_ascii_lowercase();
            if VERBS.contains(&small.as_str()) {
                first.text = small;
            }
        }
        let is_first = !std::mem::replace(&mut self.seen_any, true);
        let mut args = source.args(1)?;
        let action = match first.text.as_str() {
            "beat" if is_repeated => {
                let problem = Problem::Misplaced(text!(
                    "a chapter cannot be repeated; end the repeat before it",
                    "章节不能重复；请在它之前结束 repeat"
                ));
                return Err(ScriptError::new(first.at, problem));
            }
            "zablab" => {
                version(&first, args, is_first)?;
                return Ok(());
            }
            "ensemble" => self.ensemble(&first, &mut args)?,
            name if unreserved.is_none() && self.scope.clients.contains(name) => {
                let name = name.to_owned();
                self.client_line(name, &mut args)?
            }
            _ => verb(&first, &mut args, &mut self.scope)?,
        };
        args.finish()?;
        self.found.push(Line {
            at: first.at,
            action,
        });
        Ok(())
    }

    fn ensemble(&mut self, first: &Piece, args: &mut Args) -> Result<Action, ScriptError> {
        if !self.found.is_empty() {
            let problem = Problem::Misplaced(text!(
                "ensemble must be the first command",
                "ensemble 必须是第一条命令"
            ));
            return Err(ScriptError::new(first.at, problem));
        }
        let config = setup::ensemble(args)?;
        self.scope.last_machine = config.last_machine();
        self.scope.sites = config.sites.iter().map(|it| it.name.clone()).collect();
        self.scope.clock_ms = config.clock_ms;
        Ok(Action::Ensemble(Arc::new(config)))
    }

    /// Parses a line that begins with a client's name. A multi continues over the following lines.
    fn client_line(&mut self, name: String, args: &mut Args) -> Result<Action, ScriptError> {
        let reads = args.take("multi-read");
        if !reads && !args.take("multi") {
            let has_last = client::has_last_version(args);
            return client::action(name, args).map(|it| client::with_last_version(it, has_last));
        }
        let open = args.word(expected::OPEN)?;
        if open.text != "{" {
            return Err(open.expected(expected::OPEN));
        }
        let (mut operations, mut has_last) = (Vec::new(), false);
        self.is_in_multi = true;
        loop {
            let Some(source) = self.lines.next()? else {
                return Err(args.missing(sentence!(
                    "a line with } that ends this multi",
                    "以 } 结束此 multi 的一行"
                )));
            };
            let mut inner = source.args(0)?;
            has_last |= client::has_last_version(&inner);
            if inner.take("}") {
                inner.finish()?;
                self.is_in_multi = false;
                return Ok(match reads {
                    true => client::multi_read(name, operations),
                    false => client::with_last_version(client::multi(name, operations), has_last),
                });
            }
            operations.push(match reads {
                true => client::reading(&mut inner)?,
                false => client::operation(&mut inner)?,
            });
            inner.finish()?;
        }
    }
}

fn version(first: &Piece, mut args: Args, is_first: bool) -> Result<(), ScriptError> {
    if !is_first {
        let problem = Problem::Misplaced(text!(
            "zablab 1 must be the first line",
            "第一行必须是 zablab 1"
        ));
        return Err(ScriptError::new(first.at, problem));
    }
    let version = args.word(sentence!("the rules version, 1", "规则版本，即 1"))?;
    value::number(
        &version,
        sentence!("the rules version", "规则版本，即 1"),
        1,
        RULES_VERSION,
    )?;
    args.finish()
}

/// A line that begins with a verb.
fn verb(first: &Piece, args: &mut Args, scope: &mut Scope) -> Result<Action, ScriptError> {
    Ok(match first.text.as_str() {
        "client" => client::declaration(args, scope)?,
        "outside" => Action::Perform(Arc::new(outside::command(args, scope)?)),
        "run" => run(&args.word(expected::SPAN)?)?,
        "step" => Action::Step(step_count(args)?),
        "at" => at(&args.word(sentence!("an instant like 1.256s", "时刻，如 1.256s"))?)?,
        "until" => fact::until(args, scope)?,
        "expect" => Action::Expect(fact::claim(args, scope)?),
        "beat" => Action::Beat(beat(args)?),
        "note" => Action::Note(text(args)?),
        "what-if" => Action::WhatIf(what_if_number(args)?),
        "load" => vault::load(args, scope)?,
        "backup" | "vault" | "restore" | "copy" | "admin-restore" => {
            vault::action(&first.text, args, scope)?
        }
        verb if MEMBER_VERBS.contains(&verb) => {
            Action::Perform(Arc::new(members::command(verb, args, scope)?))
        }
        other => match fault::command(other, args, scope)? {
            Some(command) => Action::Perform(Arc::new(command)),
            None => return Err(unknown(first, args, scope)),
        },
    })
}

/// The error for a line whose first word is neither a verb nor a client.
fn unknown(first: &Piece, args: &mut Args, scope: &Scope) -> ScriptError {
    let second = args.next_if_any().map(|p| p.text).unwrap_or_default();
    if client::VERBS.contains(&first.text.as_str()) && scope.clients.contains(&second) {
        let meant = format!("{second} {}", first.text);
        return ScriptError::new(
            first.at,
            Problem::meant(expected::VERB, &first.text, &meant),
        );
    }
    if is_name(&first.text) && client::VERBS.contains(&second.as_str()) {
        let known = scope.clients.iter().map(String::as_str);
        return first.expected_word(
            sentence!(
                "a client; declare it with client NAME server=1",
                "客户端名（先用 client NAME server=1 声明）"
            ),
            known,
        );
    }
    let words = VERBS
        .into_iter()
        .chain(UNRESERVED_VERBS)
        .chain(unreserved_fault_verbs().filter(|it| !UNRESERVED_VERBS.contains(it)))
        .chain(scope.clients.iter().map(String::as_str));
    suggest::unknown(first, expected::VERB, suggest::OF_LINES, words)
}

/// The `1` of `S1`. People type that name because the page and all messages use it.
fn id_in_name(name: &str) -> Option<&str> {
    name.strip_prefix(['S', 's'])
        .filter(|it| it.parse::<u8>().is_ok())
}

fn run(piece: &Piece) -> Result<Action, ScriptError> {
    match piece.text.contains("..") {
        true => value::range(piece).map(Action::RunBetween),
        false => value::duration(piece).map(Action::Run),
    }
}

fn step_count(args: &mut Args) -> Result<u64, ScriptError> {
    match args.next_if_any() {
        Some(piece) => value::number(
            &piece,
            sentence!("the number of steps", "步数"),
            1,
            STEPS_MAX,
        ),
        None => Ok(1),
    }
}

fn what_if_number(args: &mut Args) -> Result<u64, ScriptError> {
    const WHAT: Phrase = sentence!("the number of the what-if", "“如果……”的序号");
    value::number(&args.word(WHAT)?, WHAT, 1, STEPS_MAX)
}

fn at(piece: &Piece) -> Result<Action, ScriptError> {
    let (instant, after) = match piece.text.split_once('+') {
        Some((instant, after)) => (instant, Some(after)),
        None => (piece.text.as_str(), None),
    };
    let offset = instant.chars().count() + 1;
    let instant = value::duration(&piece.part(0, instant))?;
    let after = after
        .map(|n| {
            value::number(
                &piece.part(offset, n),
                sentence!("the number of events", "事件数"),
                0,
                STEPS_MAX,
            )
        })
        .transpose()?;
    Ok(Action::At {
        instant: Instant::ZERO + instant,
        after,
    })
}

fn beat(args: &mut Args) -> Result<String, ScriptError> {
    let name = args.word(sentence!("the name of a beat", "本脚本中的章节名（beat）"))?;
    if is_name(&name.text) {
        return Ok(name.text);
    }
    refuse_long_name(&name, &name.text)?;
    Err(name.expected(sentence!(
        "a name of letters, digits, - and _",
        "由字母、数字、- 和 _ 组成的名称"
    )))
}

fn text(args: &mut Args) -> Result<String, ScriptError> {
    let piece = args.next(expected::QUOTED)?;
    if piece.quoted {
        return Ok(piece.text);
    }
    Err(piece.expected(expected::QUOTED))
}

const NAME_MAX: usize = 40;

/// True for a word that may name a client, a backup or a beat (a named moment in a script).
pub fn is_name(word: &str) -> bool {
    let good = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
    word.starts_with(char::is_alphabetic)
        && word.chars().all(good)
        && word.chars().count() <= NAME_MAX
}

/// Names the limit if the `name` in `piece` exceeds it.
fn refuse_long_name(piece: &Piece, name: &str) -> Result<(), ScriptError> {
    if name.chars().count() <= NAME_MAX {
        return Ok(());
    }
    Err(piece.expected(text!(
        "a name of at most {most} characters", "不超过 {most} 个字符的名称"; most = NAME_MAX
    )))
}

/// Parses a new name, which must not be a reserved verb.
fn fresh_name(piece: &Piece, what: Phrase) -> Result<String, ScriptError> {
    if VERBS.contains(&piece.text.as_str()) {
        return Err(piece.expected(
            text!("{what} that is not a verb", "{what}（不能是动词）"; what = Text::from(what)),
        ));
    }
    refuse_long_name(piece, &piece.text)?;
    if piece.quoted || !is_name(&piece.text) {
        return Err(piece.expected(text!(
            "{what} of letters, digits, - and _", "{what}（由字母、数字、- 和 _ 组成）"; what = Text::from(what)
        )));
    }
    Ok(piece.text.clone())
}

impl Scope {
    fn server(&self, piece: &Piece) -> Result<ServerId, ScriptError> {
        if piece.text.eq_ignore_ascii_case(LEADER) {
            let why = text!(
                "leader names a server only in zablab live, outside repeat, and while one leads; wait with until leader, or write the server's number",
                "只有在 zablab live 中、repeat 之外且已有 Leader 时，才能用 leader 指代服务器；请先用 until leader 等待，或直接写服务器编号"
            );
            return self
                .leader
                .ok_or_else(|| ScriptError::new(piece.at, Problem::Misplaced(why)));
        }
        let number = Piece {
            text: id_in_name(&piece.text).unwrap_or(&piece.text).to_owned(),
            ..*piece
        };
        let n = value::number(&number, expected::SERVER, 1, u64::from(self.last_machine.0))?;
        Ok(ServerId(n as u8))
    }

    fn servers(&self, piece: &Piece) -> Result<Vec<ServerId>, ScriptError> {
        let ids: Result<Vec<_>, _> = piece.split(',').iter().map(|p| self.server(p)).collect();
        let ids = ids?;
        let distinct: BTreeSet<ServerId> = ids.iter().copied().gather();
        if distinct.len() < ids.len() {
            return Err(piece.expected(sentence!("each server once", "每台服务器只写一次")));
        }
        Ok(ids)
    }

    fn known_client(&self, piece: &Piece) -> Option<String> {
        let by_session = || {
            let id = match piece.text.to_ascii_lowercase().strip_prefix("0x") {
                Some(digits) => i64::from_str_radix(digits, 16),
                None => piece.text.parse(),
            };
            self.sessions.get(&id.ok()?)
        };
        self.clients.get(&piece.text).or_else(by_session).cloned()
    }

    fn client(&self, piece: &Piece) -> Result<String, ScriptError> {
        if let Some(name) = self.known_client(piece) {
            return Ok(name);
        }
        let known = self.clients.iter().map(String::as_str);
        Err(piece.expected_word(expected::CLIENT, known))
    }

    fn endpoint(&self, piece: &Piece) -> Result<Endpoint, ScriptError> {
        if let Some(name) = self.known_client(piece) {
            return Ok(Endpoint::Client(name));
        }
        if piece.text.starts_with(|c: char| c.is_ascii_digit())
            || id_in_name(&piece.text).is_some()
            || piece.text.eq_ignore_ascii_case(LEADER)
        {
            return self.server(piece).map(Endpoint::Server);
        }
        let known = self.clients.iter().map(String::as_str);
        Err(piece.expected_word(expected::END, known))
    }

    /// A backup, or a log shipping or policy, which stands for its newest backup.
    fn restorable(&self, piece: &Piece) -> Result<String, ScriptError> {
        if self.rules.contains(&piece.text) {
            return Ok(piece.text.clone());
        }
        self.backup(piece).map_err(|_| {
            let known = self.backups.iter().chain(&self.rules).map(String::as_str);
            piece.expected_word(sentence!("a backup", "备份名"), known)
        })
    }

    fn backup(&self, piece: &Piece) -> Result<String, ScriptError> {
        let by_rule = || {
            let (rule, number) = piece.text.rsplit_once('-')?;
            let number = number.parse::<u32>().ok()?;
            (number > 0 && self.rules.contains(rule)).then_some(())
        };
        if self.backups.contains(&piece.text) || by_rule().is_some() {
            return Ok(piece.text.clone());
        }
        let known = self.backups.iter().map(String::as_str);
        Err(piece.expected_word(sentence!("a backup", "备份名"), known))
    }
}

const LEADER: &str = "leader";

/// The default of `until … within=`.
const WITHIN: Duration = Duration::from_s(60);
