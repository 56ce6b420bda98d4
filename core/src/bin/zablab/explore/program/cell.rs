//! The rows and cells of a program's map, and how a run is judged.

use zablab_core::base::{Duration, Text};
use zablab_core::lab::explore::Outcome;
use zablab_core::live::{ListedRequest, RequestFault};
use zablab_core::text;
use zablab_core::world::aim::Leg;

use super::child::Exit;
use super::kept::Kept;
use super::run::Run;
use super::shortened;

const REQUEST_LENGTH_MAX: usize = 90;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Row {
    RequestLost,
    ReplyLost,
    LeaderKilled,
    Expired,
}

impl Row {
    pub const ALL: [Self; 4] = [
        Self::RequestLost,
        Self::ReplyLost,
        Self::LeaderKilled,
        Self::Expired,
    ];

    pub const fn key(self) -> &'static str {
        match self {
            Self::RequestLost => "request-lost",
            Self::ReplyLost => "reply-lost",
            Self::LeaderKilled => "leader-killed",
            Self::Expired => "expired",
        }
    }

    pub fn name(self) -> Text {
        match self {
            Self::RequestLost => text!("the request is lost", "请求丢失"),
            Self::ReplyLost => text!("the reply is lost", "响应丢失"),
            Self::LeaderKilled => text!("the leader is killed", "Leader 被杀掉"),
            Self::Expired => text!("the session expires", "会话过期"),
        }
    }

    pub const fn fault(self, repair_after: Duration) -> RequestFault {
        match self {
            Self::RequestLost => RequestFault::Lose(Leg::Request),
            Self::ReplyLost => RequestFault::Lose(Leg::Reply),
            Self::LeaderKilled => RequestFault::KillLeader { repair_after },
            Self::Expired => RequestFault::Expire,
        }
    }
}

/// A fault and the request that it strikes.
#[derive(Clone, Copy)]
pub struct Place {
    pub row: Row,
    /// The request's index in the list of the first run.
    pub index: usize,
    pub nth: u32,
}

impl Place {
    /// The value of `--cell`.
    pub fn key(self) -> String {
        format!("{}:{}", self.row.key(), self.nth)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    Fails,
    Hangs,
    Missed,
}

impl Verdict {
    pub const ALL: [Self; 4] = [Self::Holds, Self::Fails, Self::Hangs, Self::Missed];

    pub const fn word(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Fails => "fails",
            Self::Hangs => "hangs",
            Self::Missed => "missed",
        }
    }

    pub fn name(self) -> Text {
        match self {
            Self::Holds => text!("Holds", "通过"),
            Self::Fails => text!("Fails", "失败"),
            Self::Hangs => text!("Hangs", "卡住"),
            Self::Missed => text!("Missed", "故障未触发"),
        }
    }

    /// The outcome of a script's map whose symbol and colour it has.
    pub const fn drawn_as(self) -> Outcome {
        match self {
            Self::Holds => Outcome::Holds,
            Self::Fails => Outcome::Fails,
            Self::Hangs => Outcome::Unavailable,
            Self::Missed => Outcome::Dropped,
        }
    }
}

pub struct Cell {
    pub place: Place,
    pub verdict: Verdict,
    pub exit: Exit,
    pub sentence: Text,
    pub last_lines: Option<Text>,
    /// How its requests up to the fault differ from those of the first run.
    pub difference: Option<Text>,
    pub kept: Option<Kept>,
}

impl Cell {
    pub fn of(place: Place, run: &Run, first: &[ListedRequest]) -> Self {
        let verdict = match run.ended.exit {
            _ if !run.has_struck => Verdict::Missed,
            Exit::TimedOut(_) => Verdict::Hangs,
            Exit::Status(status) if status.success() => Verdict::Holds,
            Exit::Status(_) => Verdict::Fails,
        };
        let (nth, exit) = (place.nth, run.ended.exit.text());
        let sentence = match run.requests.get(place.index).map(described) {
            None => {
                text!("Request {nth} never comes, so no fault strikes, and {exit}.", "第 {nth} 个请求始终没有出现，故障未触发，{exit}。"; nth, exit)
            }
            Some(request) if run.has_struck => {
                text!("At {request}, {fault}, and {exit}.", "执行 {request} 时，{fault}，{exit}。"; request, fault = place.row.name(), exit)
            }
            Some(request) => {
                text!("At {request}, the fault finds nothing to strike, and {exit}.", "执行 {request} 时，故障未能触发，{exit}。"; request, exit)
            }
        };
        Self {
            place,
            verdict,
            exit: run.ended.exit,
            sentence,
            last_lines: run.ended.last_lines(),
            difference: difference(first, &run.requests, place.index),
            kept: None,
        }
    }
}

/// "create /lock/a-"
pub fn described(request: &ListedRequest) -> String {
    let path = request.path.as_deref().unwrap_or_default();
    shortened(
        format!("{} {path}", request.operation).trim_end(),
        REQUEST_LENGTH_MAX,
    )
}

/// Compares only up to the request that is `struck`, because a program should react to the fault.
fn difference(first: &[ListedRequest], again: &[ListedRequest], struck: usize) -> Option<Text> {
    first[..=struck]
        .iter()
        .enumerate()
        .find_map(|(index, expected)| {
            let found = match again.get(index) {
                Some(found) if is_alike(expected, found, first) => return None,
                Some(found) => Text::same(described(found)),
                None => text!("missing", "没有出现"),
            };
            Some(text!(
                "request {nth} is {found}, but in the first run it was {expected}",
                "第 {nth} 个请求：{found}（第一次运行中是 {expected}）";
                nth = expected.nth, found, expected = described(expected)
            ))
        })
}

/// Names with a digit may differ, as UUIDs, times and process ids do. But if the first run has the
/// same path elsewhere, it is not random, and the order has changed.
fn is_alike(expected: &ListedRequest, found: &ListedRequest, first: &[ListedRequest]) -> bool {
    let is_new = || first.iter().all(|request| request.path != found.path);
    expected.operation == found.operation
        && (expected.path == found.path || fixed_names(expected).eq(fixed_names(found)) && is_new())
}

fn fixed_names(request: &ListedRequest) -> impl Iterator<Item = Option<&str>> {
    let names = request.path.iter().flat_map(|path| path.split('/'));
    names.map(|name| (!name.contains(|sign: char| sign.is_ascii_digit())).then_some(name))
}
