//! Formats steps as readable lines of text, for `zablab run` and for the expected outputs of tests (golden files). For example:
//!
//! ```text
//!    0.412  S3 looking ⇨ leading discovery
//!    0.622  S3 numbers the write 1.2 (create /p) and sends PROPOSAL to all voters.
//!    0.622  S3 → S1,S2 PROPOSAL 1.2 create /p
//!    0.622  S3 log.100000001 +100 B (1.2 create /p)
//!    0.630  S3 commits 1.2 and sends COMMIT.
//!    1.000  S3 loses power. All that it had written was on disk.
//! ```
//!
//! The sentences are the page's [`Caption`]s, with zxids in script notation. Between them is the
//! trace of what the page would draw: messages, bytes and state changes. Every line has a [`Kind`],
//! and a [`Filter`] selects the kinds, so that a run of a minute can fit on a page. Commands are
//! not printed here because they are already lines of the script; `scenario::transcript` merges the
//! two.

mod kind;
pub(crate) mod packet;
mod stored;
pub mod znode;

use std::fmt;

pub use self::kind::{Filter, Kind};
pub use self::stored::{node, record};
use super::caption::{self, Caption};
use crate::words::caption::breach;
use crate::words::describe::{findings, wire};
use zablab_sim::check::Violation;
use zablab_sim::history::classify::is_background_message;
use zablab_sim::protocol::Effect;
use zablab_sim::protocol::zab::state::{Role, Status};
use zablab_sim::world::World;
use zablab_sim::world::message::{End, Message};
use zablab_sim::world::step::{Actor, Cause, Outcome, Step};
use zablab_store::base::{Instant, Lang, Text};
pub use zablab_store::phrase::{Notation, Phrase, ToPhrase, Wording};
use zablab_store::storage::{FileOp, SyncTarget};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextLine {
    pub at: Instant,
    pub text: String,
}

impl fmt::Display for TextLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (s, ms) = (self.at.0 / 1_000_000, self.at.0 / 1_000 % 1_000);
        write!(f, "{s:>5}.{ms:03}  {}", self.text)
    }
}

/// Formats a violation as a line such as:
/// `!! Guarantee LeaderCompleteness is broken: S2 leads epoch 2 but lacks the committed write 1.7.`
pub fn violation(v: &Violation, world: &World) -> String {
    violation_in(Lang::En, v, world)
}

/// Like [`violation`], in either language.
pub fn violation_in(lang: Lang, v: &Violation, world: &World) -> String {
    let what = breach::what_phrase(&v.what, world).get(lang, &Wording::new(Notation::Script));
    let why = v.assumption.as_ref().map(breach::assumption);
    let why = why.map(|why| text!(" {why}", "{why}"; why));
    say!(
        lang, "!! Guarantee {title} is broken: {what}{why}", "!! 保证 {title} 被破坏：{what}{why}";
        title = v.property.title(), what, why = why.unwrap_or_default()
    )
}

/// The lines of one step that pass `filter`. `world` is the world after the step.
pub fn step_lines(step: &Step, world: &World, filter: Filter) -> Vec<TextLine> {
    step_lines_in(Lang::En, step, world, filter)
}

/// Like [`step_lines`], with the sentences in either language. The fields of a message and the
/// names of states are not translated.
pub fn step_lines_in(lang: Lang, step: &Step, world: &World, filter: Filter) -> Vec<TextLine> {
    let mut page = StepPrinter {
        lang,
        step,
        world,
        filter,
        lines: Vec::new(),
    };
    page.cause();
    for caption in caption::captions(step, world) {
        page.caption(&caption);
    }
    page.recovery();
    let mut outcomes = step.outcomes.as_slice();
    while let Some((first, rest)) = outcomes.split_first() {
        let used = page.outcome(first, rest);
        outcomes = &outcomes[used..];
    }
    page.transition();
    page.lines
}

struct StepPrinter<'a> {
    lang: Lang,
    step: &'a Step,
    world: &'a World,
    filter: Filter,
    lines: Vec<TextLine>,
}

impl StepPrinter<'_> {
    fn say(&mut self, kind: Kind, text: impl FnOnce(&Self) -> String) {
        if self.filter.wants(kind) {
            let (at, text) = (self.step.at, text(self));
            self.lines.push(TextLine { at, text });
        }
    }

    fn caption(&mut self, caption: &Caption) {
        if let Some(kind) = kind::of_caption(caption) {
            self.say(kind, |p| p.worded(&caption.phrase()));
        }
    }

    fn worded(&self, phrase: &Phrase) -> String {
        phrase.get(self.lang, &Wording::new(Notation::Script))
    }

    /// The name of the step's actor.
    fn actor(&self) -> String {
        let end = self.step.actor.end();
        end.map_or_else(|| "the world".to_owned(), |end| self.end(end))
    }

    fn end(&self, end: End) -> String {
        wire::name(end, self.world)
    }

    fn message(&self, m: &Message) -> String {
        let (from, to) = (self.end(m.from), self.end(m.to));
        format!("{from} → {to} {}", packet::payload(&m.payload))
    }

    fn cause(&mut self) {
        match &self.step.cause {
            Cause::Delivered(m) => {
                if let Some(session) = packet::session(self.lang, &self.end(m.to), m) {
                    self.say(Kind::Client, |_| session);
                }
                if !is_background_message(&m.payload) {
                    self.say(
                        Kind::Detail,
                        |p| say!(p.lang, "{m} arrives", "{m} 送达"; m = p.message(m)),
                    );
                }
            }
            Cause::Dropped(m) => {
                let kind = kind::of_message(&m.payload);
                self.say(kind, |p| {
                    say!(p.lang, "{m} arrives, and nobody listens", "{m} 送达，但无人接收"; m = p.message(m))
                });
            }
            _ => {}
        }
    }

    /// Prints what the server's recovery found on its disk, if this step starts a server.
    fn recovery(&mut self) {
        let (Cause::Boot, Actor::Server(server)) = (&self.step.cause, self.step.actor) else {
            return;
        };
        let Some(report) = &self.world.host(server).recovery else {
            return;
        };
        for (finding, line) in findings::lines(report) {
            let kind = match findings::is_unusual(finding) {
                true => Kind::Reason,
                false => Kind::Disk,
            };
            self.say(kind, |p| format!("{server} {}", p.worded(&line)));
        }
    }

    /// Prints the outcome `first`, together with any outcomes in `rest` that share its line. Returns the number of outcomes
    /// consumed.
    fn outcome(&mut self, first: &Outcome, rest: &[Outcome]) -> usize {
        match first {
            Outcome::Sent(m) => return self.sent(m, rest),
            Outcome::Lost(m) => {
                let kind = kind::of_lost(&m.payload);
                self.say(
                    kind,
                    |p| say!(p.lang, "{m} is lost", "{m} 丢失"; m = p.message(m)),
                );
            }
            Outcome::Effect(effect) => self.effect(effect),
            Outcome::Refused(effect) => self.refused(effect),
            Outcome::Died {
                server,
                lost: Some(lost),
                ..
            } => {
                for what in packet::power_loss(lost) {
                    self.say(Kind::Crash, |p| format!("{server} {}", what.get(p.lang)));
                }
            }
            _ => {}
        }
        1
    }

    /// Prints a sent message. Consecutive sends of the same payload share one line. Returns the
    /// number of outcomes used.
    fn sent(&mut self, message: &Message, rest: &[Outcome]) -> usize {
        let what = packet::payload(&message.payload);
        let same = |m: &Message| m.from == message.from && packet::payload(&m.payload) == what;
        let mut to = vec![message.to];
        let mut used = 1;
        for next in rest {
            match next {
                Outcome::Sent(m) if same(m) => to.push(m.to),
                Outcome::Struck { .. } => {}
                _ => break,
            }
            used += 1;
        }
        self.say(kind::of_message(&message.payload), |p| {
            let names: Vec<String> = to.iter().map(|e| p.end(*e)).collect();
            format!("{} → {} {what}", p.end(message.from), names.join(","))
        });
        used
    }

    /// Prints a write that failed because the disk is full. Other refused effects get no line.
    fn refused(&mut self, effect: &Effect) {
        let what = match effect {
            Effect::Append { record, ops } => {
                format!("{} ({})", appended(ops).0, packet::txn(record))
            }
            Effect::Write(FileOp::Write { name, .. }) => name.to_string(),
            _ => return,
        };
        self.say(Kind::Disk, |p| say!(p.lang, "{who} cannot write {what}", "{who} 无法写入 {what}"; who = p.actor(), what));
    }

    fn effect(&mut self, effect: &Effect) {
        match effect {
            Effect::Append { record, ops } => self.say(Kind::Disk, |p| {
                let (file, bytes) = appended(ops);
                let txn = packet::txn(record);
                format!("{} {file} +{bytes} B ({txn})", p.actor())
            }),
            Effect::Write(op) => self.say(Kind::Disk, |p| {
                format!("{} {}", p.actor(), file_op(op).get(p.lang))
            }),
            Effect::Sync { target, .. } if target.is_nothing() => {}
            Effect::Sync { target, .. } => self.say(Kind::Disk, |p| match target {
                SyncTarget::Files(names) => format!("{} fsync {}", p.actor(), names.join(" ")),
                SyncTarget::Directory => {
                    say!(p.lang, "{who} fsync the directory", "{who} fsync 目录"; who = p.actor())
                }
            }),
            _ => {}
        }
    }

    /// Prints a change of the server's role, leader or phase.
    fn transition(&mut self) {
        let (Actor::Server(server), Some(now)) = (self.step.actor, self.step.after) else {
            return;
        };
        let Some(was) = self.step.before else {
            return self.say(Kind::State, |p| say!(p.lang, "{server} is up, {role}", "{server} 已启动，{role}"; server, role = role(now)));
        };
        if (was.role, was.leader) != (now.role, now.leader) {
            self.say(Kind::State, |_| {
                let roles = format!("{server} {} ⇨ {}", role(was), role(now));
                match now.role {
                    Role::Looking => roles,
                    _ => format!("{roles} {}", now.phase.word()),
                }
            });
        } else if was.phase != now.phase {
            self.say(Kind::State, |_| {
                let (from, to) = (was.phase.word(), now.phase.word());
                format!("{server} {} {from} ⇨ {to}", role(now))
            });
        }
    }
}

/// Formats a role like `following(3)`, `leading`, `looking` or `observing(3)`. The number is the id of the leader.
fn role(status: Status) -> String {
    match (status.role, status.leader) {
        (Role::Following | Role::Observing, Some(leader)) => {
            format!("{}({})", status.role.word(), leader.0)
        }
        _ => status.role.word().to_owned(),
    }
}

/// The file that a record was appended to, and the size of the record in bytes.
fn appended(ops: &[FileOp]) -> (&str, usize) {
    let mut writes = ops.iter().filter_map(|op| match op {
        FileOp::Write { name, bytes, .. } => Some((&**name, bytes.len())),
        _ => None,
    });
    writes.next_back().unwrap_or(("no file", 0))
}

fn file_op(op: &FileOp) -> Text {
    match op {
        FileOp::Create { name } => text!("creates {name}", "创建 {name}"; name),
        FileOp::Write { name, bytes, .. } => Text::same(format!("{name} +{} B", bytes.len())),
        FileOp::SetLen { name, len } => {
            text!("{name} is now {len} B long", "{name} 的长度变为 {len} B"; name, len)
        }
        FileOp::Rename { from, to } => {
            text!("renames {from} to {to}", "把 {from} 改名为 {to}"; from, to)
        }
        FileOp::Unlink { name } => text!("removes {name}", "删除 {name}"; name),
    }
}
