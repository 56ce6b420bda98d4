//! Anchors: names for positions in a run, as used in links and typed by users. They have these forms:
//!
//! ```text
//!   beat:quorum          a named moment of the script; `beat:` may be omitted
//!   commit:1.3  e1·3     after the step that committed a transaction; also written 0x100000003
//!   crash:S1#2           the second crash of S1; without a number the first
//!   t=14  14             after this many steps
//!   t=14.2               in a lesson: the second move between steps 14 and 15
//!   3.2s  500ms          after all events of that instant
//! ```
//! The URL and the input field share this grammar. A move is a group of similar steps that are animated together. The first
//! three forms name an event, so they still lead to that event after an edit has moved it to another step.

use std::fmt;

use zablab_script::scenario::parse_zxid;
use zablab_store::base::{Instant, ServerId, Text};
use zablab_store::model::Zxid;

/// A name for a position in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// A named moment of the script.
    Beat(String),
    /// The commit of a transaction.
    Commit(Zxid),
    /// The n-th crash of a server, counted from 1.
    Crash(ServerId, u32),
    /// The position after this many steps.
    Step(u64),
    /// A position in the story view: a number of steps, and how far the next step has been shown. Some steps, such as a restart,
    /// are animated in several parts, and the second number counts those parts.
    Part(u64, u32),
    /// The position after all events of this instant.
    Time(Instant),
}

impl Anchor {
    /// Parses an anchor. A word that matches no other form is taken as the name of a `beat` (a named moment of the script).
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        match text.split_once([':', '=']) {
            Some(("beat", name)) if !name.is_empty() => return Some(Self::Beat(name.to_owned())),
            Some(("commit", zxid)) => return written_zxid(zxid).map(Self::Commit),
            Some(("crash", which)) => return crash(which),
            Some(("t", place)) if let Some((steps, part)) = place.split_once('.') => {
                return Some(Self::Part(steps.parse().ok()?, part.parse().ok()?));
            }
            Some(("t", steps)) => return steps.parse().ok().map(Self::Step),
            Some(_) => return None,
            None => {}
        }
        if let Ok(steps) = text.parse() {
            return Some(Self::Step(steps));
        }
        if let Some(at) = instant(text) {
            return Some(Self::Time(at));
        }
        if let Some(zxid) = written_zxid(text) {
            return Some(Self::Commit(zxid));
        }
        let is_name = |c: char| c.is_alphanumeric() || "-_.".contains(c);
        let named = text.starts_with(char::is_alphabetic) && text.chars().all(is_name);
        named.then(|| Self::Beat(text.to_owned()))
    }
}

/// Parses a zxid: `1.3`, `e1·3`, `e1.3` or hexadecimal.
pub(crate) fn written_zxid(text: &str) -> Option<Zxid> {
    let text = text.trim_prefix('e').replace('·', ".");
    parse_zxid(&text)
}

/// Parses `S1#2`, `1#2` or `S1`.
fn crash(text: &str) -> Option<Anchor> {
    let (server, time) = text.split_once('#').unwrap_or((text, "1"));
    let server = server.strip_prefix(['S', 's']).unwrap_or(server);
    let time = time.parse().ok().filter(|time| *time > 0)?;
    Some(Anchor::Crash(ServerId(server.parse().ok()?), time))
}

/// Parses a decimal number with a unit, such as `3.2s`, `500ms` or `20us`.
fn instant(text: &str) -> Option<Instant> {
    let unit_at = text.find(|c: char| !c.is_ascii_digit() && c != '.')?;
    let (number, unit) = text.split_at(unit_at);
    let per_unit: u64 = match unit {
        "us" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        "m" => 60_000_000,
        _ => return None,
    };
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    let mut us = whole.parse::<u64>().ok()?.checked_mul(per_unit)?;
    let mut worth = per_unit;
    for digit in part.chars() {
        worth /= 10;
        us = us.checked_add(worth * u64::from(digit.to_digit(10)?))?;
    }
    Some(Instant(us))
}

impl fmt::Display for Anchor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Beat(name) => write!(f, "beat:{name}"),
            Self::Commit(zxid) => write!(f, "commit:{zxid}"),
            Self::Crash(server, time) => write!(f, "crash:{server}#{time}"),
            Self::Step(steps) => write!(f, "t={steps}"),
            Self::Part(steps, part) => write!(f, "t={steps}.{part}"),
            Self::Time(at) => write!(f, "{}us", at.0),
        }
    }
}

pub(crate) fn syntax_help(text: &str) -> Text {
    text!(
        "“{text}” is not a moment. Type a step (14), a time (3.2s), a commit (e1·3), crash:S1#1, or \
             beat: and a name.",
        "无法定位到“{text}”。请输入步数（14）、时间（3.2s）、提交（e1·3）、crash:S1#1，或 beat: 加名称。";
        text
    )
}

/// A named position that the user can choose to go to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnchorOffer {
    /// The name, as [`Anchor::parse`] reads it.
    pub anchor: String,
    /// The label for the user.
    pub text: Text,
    /// The number of steps before the position.
    pub step: u64,
}
