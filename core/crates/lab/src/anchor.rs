//! Names of moments: what a link, a field or a person calls a place in a run.
//!
//! ```text
//!   beat:quorum          a named moment of the script; its bare name does too
//!   commit:1.3  e1·3     behind the step that committed a transaction; 0x100000003 does too
//!   crash:S1#2           the second death of S1; without a number the first
//!   t=14  14             after so many steps
//!   t=14.2               in a story: the second move on the way from there to the next step
//!   3.2s  500ms          after all events of that instant
//! ```
//! One grammar, for the address and for the field. A name means what it says: it leads to the same
//! moment after an edit that moved it to another step.

use std::fmt;

use super::Lab;
use super::transport::{Mark, NoticeKind};
use zablab_script::scenario::parse_zxid;
use zablab_store::base::{Instant, ServerId, Text};
use zablab_store::model::Zxid;
use zablab_view::moves::Position;

/// Moments that are offered.
const OFFERED: usize = 24;

/// A name of a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// A named moment of the script.
    Beat(String),
    /// A transaction is committed.
    Commit(Zxid),
    /// A server dies, for which time, from 1.
    Crash(ServerId, u32),
    /// So many steps have happened.
    Step(u64),
    /// So many steps have happened, and a story has shown so many moves of the way to the next.
    Part(u64, u32),
    /// All events of that instant have happened.
    Time(Instant),
}

impl Anchor {
    /// Reads a name. A word that is nothing else may be a beat.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        match text.split_once([':', '=']) {
            Some(("beat", name)) if !name.is_empty() => return Some(Self::Beat(name.to_owned())),
            Some(("commit", zxid)) => return entry(zxid).map(Self::Commit),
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
        if let Some(zxid) = entry(text) {
            return Some(Self::Commit(zxid));
        }
        let is_name = |c: char| c.is_alphanumeric() || "-_.".contains(c);
        let named = text.starts_with(char::is_alphabetic) && text.chars().all(is_name);
        named.then(|| Self::Beat(text.to_owned()))
    }
}

/// `1.3`, `e1·3`, `e1.3` or hexadecimal.
fn entry(text: &str) -> Option<Zxid> {
    let text = text.strip_prefix('e').unwrap_or(text).replace('·', ".");
    parse_zxid(&text)
}

/// `S1#2`, `1#2`, `S1`.
fn crash(text: &str) -> Option<Anchor> {
    let (server, time) = text.split_once('#').unwrap_or((text, "1"));
    let server = server.strip_prefix(['S', 's']).unwrap_or(server);
    let time = time.parse().ok().filter(|time| *time > 0)?;
    Some(Anchor::Crash(ServerId(server.parse().ok()?), time))
}

/// `3.2s`, `500ms`, `20us`: digits, at most one point, a unit.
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

fn unread(text: &str) -> Text {
    text!(
        "“{text}” is not a moment. Type a step (14), a time (3.2s), a commit (e1·3), crash:S1#1, or \
             beat: and a name.",
        "“{text}”不是一个时刻。可写步数（14）、时间（3.2s）、提交（e1·3）、crash:S1#1，或 beat: 加名称。";
        text
    )
}

/// A moment that has a name of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The name, as [`Anchor::parse`] reads it.
    pub anchor: String,
    /// What it is called.
    pub text: Text,
    /// Shown after so many steps.
    pub step: u64,
}

impl Lab {
    /// Where an anchor leads on the branch that is shown, or why it leads nowhere.
    pub fn find(&self, anchor: &Anchor) -> Result<u64, Text> {
        let branch = self.run.branch();
        let len = branch.timeline.len();
        match anchor {
            Anchor::Beat(name) => branch.beat(name).ok_or_else(|| self.no_beat(name)),
            Anchor::Commit(zxid) => branch.index.commits().committed_in(*zxid).ok_or_else(|| {
                text!(
                    "{zxid} is not committed on this branch so far.",
                    "目前这个分支上 {zxid} 尚未提交。";
                    zxid = zxid.on_page()
                )
            }),
            Anchor::Crash(server, time) => {
                let mut deaths = branch.index.deaths_of(*server);
                let found = deaths.nth(*time as usize - 1);
                found.ok_or_else(|| {
                    let times = branch.index.deaths_of(*server).count();
                    text!(
                        "{server} crashes {times} times on this branch, so there is no crash {time}.",
                        "这个分支上 {server} 共宕机 {times} 次，没有第 {time} 次。";
                        server, times, time
                    )
                })
            }
            Anchor::Step(step) | Anchor::Part(step, _) if *step <= len => Ok(*step),
            Anchor::Step(step) | Anchor::Part(step, _) => Err(text!(
                "There is no step {step}. This run has {len} steps so far.",
                "没有第 {step} 步，这次运行目前共 {len} 步。";
                step, len
            )),
            Anchor::Time(at) if *at <= branch.timeline.now() => {
                Ok(branch.timeline.briefs().first_at(Instant(at.0 + 1)))
            }
            Anchor::Time(_) => {
                let ms = branch.timeline.now().0 / 1_000;
                let end = format!("{}.{:03}", ms / 1_000, ms % 1_000);
                Err(
                    text!("This run has only reached {end} s so far.", "这次运行目前只到 {end} 秒。"; end),
                )
            }
        }
    }

    fn no_beat(&self, name: &str) -> Text {
        let names = self.beats().join(", ");
        if names.is_empty() {
            return text!(
                "This run has no chapter “{name}”. It has no chapters at all.",
                "这次运行没有章节“{name}”，也没有其他章节。";
                name
            );
        }
        text!(
            "This run has no chapter “{name}”. It has: {names}.",
            "这次运行没有章节“{name}”。现有：{names}。";
            name, names
        )
    }

    /// Where a name leads on the branch that is shown, or what is wrong with it.
    pub fn place_of(&self, text: &str) -> Result<u64, Text> {
        match Anchor::parse(text) {
            Some(anchor) => self.find(&anchor),
            None => Err(unread(text.trim())),
        }
    }

    /// Goes to the moment of that name, or says what is wrong with the name. A place behind the end
    /// is the end.
    pub(super) fn go(&mut self, text: &str) {
        match self.place_of(text) {
            Ok(step) => {
                self.jump(step);
                if let Some(Anchor::Part(steps, part)) = Anchor::parse(text) {
                    self.stage_at(Position { steps, part });
                }
                if let Some(Anchor::Beat(name)) = Anchor::parse(text) {
                    self.turn_to(&name);
                }
            }
            Err(why) => {
                if let Some(Anchor::Step(_) | Anchor::Part(..) | Anchor::Time(_)) =
                    Anchor::parse(text)
                {
                    self.jump(u64::MAX);
                }
                self.say(NoticeKind::Refused, why);
            }
        }
    }

    /// What the moment that is shown is called best: by its meaning if it has one.
    pub fn anchor(&self) -> Anchor {
        let (branch, at) = (self.run.branch(), self.run.at());
        if let part @ 1.. = self.position().part {
            return Anchor::Part(at, part);
        }
        let here = self.chapters_reached_here();
        // Only in a teacher's lesson is each of several chapters at one step a stop of its own.
        if let Some(beat) = self.lesson_files().and(here.last()).or(here.first()) {
            return Anchor::Beat(beat.name.clone());
        }
        if let Some((server, time)) = branch.index.death_at(at) {
            return Anchor::Crash(server, time);
        }
        let commits = branch.index.commits().all().iter();
        let mut commits = commits.filter(|(step, _)| *step == at);
        match (commits.next(), commits.next()) {
            (Some((_, zxid)), None) => Anchor::Commit(*zxid),
            _ => Anchor::Step(at),
        }
    }

    /// Moments worth going to, in order: beats, deaths, and the last commits.
    pub fn places(&self) -> Vec<Offer> {
        let offer = |mark: Mark| {
            Some(Offer {
                anchor: mark.anchor?,
                text: mark.name,
                step: mark.step,
            })
        };
        let offers = self.marks().into_iter().filter_map(offer);
        offers.take(OFFERED).collect()
    }
}
