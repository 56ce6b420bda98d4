//! Judges a run with a fault.

use std::sync::Arc;

use zablab_core::base::Text;
use zablab_core::lab::explore::Outcome;
use zablab_core::live::{Baseline, ListedRequest, Miss};
use zablab_core::text;

use super::child::Exit;
use super::kept::Kept;
use super::plan::{PlannedFault, described};
use super::printed::Printed;
use super::run::Run;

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
    pub place: PlannedFault,
    pub verdict: Verdict,
    pub exit: Exit,
    pub sentence: Text,
    pub last_lines: Vec<String>,
    pub telling_line: Option<String>,
    /// How its requests up to the fault differ from those of the first run.
    pub difference: Option<Text>,
    pub kept: Option<Kept>,
}

impl Cell {
    pub fn of(place: &PlannedFault, run: &Run, baseline: &Baseline, usual: &Printed) -> Self {
        let verdict = match run.ended.exit {
            _ if run.struck.is_err() => Verdict::Missed,
            _ if run.ended.is_success() => Verdict::Holds,
            Exit::TimedOut(_) => Verdict::Hangs,
            Exit::Status(_) => Verdict::Fails,
        };
        let (nth, exit) = (place.nth, run.ended.text());
        let wanted = &baseline.first[place.index];
        let request = described(run.struck.map_or(wanted, |index| &run.requests[index]));
        let sentence = match run.struck {
            Ok(_) => {
                text!("At {request}, {fault}, and {exit}.", "执行 {request} 时，{fault}，{exit}。"; request, fault = place.row.clause(), exit)
            }
            Err(Miss::NoRequest) => {
                text!("Request {nth}, {request}, never comes, so no fault strikes, and {exit}.", "第 {nth} 个请求（{request}）始终没有出现，故障未触发，{exit}。"; nth, request, exit)
            }
            Err(Miss::NoEffect) => {
                text!("At {request}, the fault finds nothing to strike, and {exit}.", "执行 {request} 时，故障未能触发，{exit}。"; request, exit)
            }
            Err(Miss::ReconnectedTooLate) => text!(
                "At {request}, the client reconnects only after the commit, and {exit}. Let it reconnect sooner, or raise sync-limit in a set-up script.",
                "执行 {request} 时，客户端在提交之后才重连，{exit}。请让它更早重连，或在初始化脚本中调大 sync-limit。"; request, exit
            ),
        };
        Self {
            place: place.clone(),
            verdict,
            exit: run.ended.exit,
            sentence,
            last_lines: run.ended.output.last_lines(),
            telling_line: run.ended.output.telling_line(usual),
            difference: difference(place, run, baseline),
            kept: None,
        }
    }

    /// "reply-lost:3 fails"
    pub fn heading(&self) -> Text {
        let key = self.place.key();
        self.verdict
            .name()
            .map(|name| format!("{key} {}", name.to_lowercase()))
    }
}

/// Why a cell stays blank. Its fault has missed, but a right program cannot help that.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Blank {
    /// The run needed fewer repetitions of a read. The cells of the earlier ones test that code.
    SparePoll,
    SlowReconnect,
}

impl Blank {
    pub fn of(place: &PlannedFault, run: &Run, baseline: &Arc<Baseline>) -> Option<Self> {
        let wanted = &baseline.first[place.index];
        let earliest = baseline.first[..place.index].iter().position(|request| {
            (&request.client, request.operation, &request.path)
                == (&wanted.client, wanted.operation, &wanted.path)
        });
        let came_again = |index| {
            let mut finder = baseline.finder(index);
            run.requests.iter().any(|request| finder.finds(request))
        };
        match run.struck.err().filter(|_| run.ended.is_success())? {
            Miss::NoRequest if !wanted.is_write && earliest.is_some_and(came_again) => {
                Some(Self::SparePoll)
            }
            Miss::ReconnectedTooLate => Some(Self::SlowReconnect),
            _ => None,
        }
    }
}

/// Another order does no harm, but a request that the first run lacks has no cell. Those after
/// the fault do not count, because a program should react to it.
fn difference(place: &PlannedFault, run: &Run, baseline: &Baseline) -> Option<Text> {
    if run.struck == Err(Miss::NoRequest) {
        let expected = &baseline.first[place.index];
        return Some(text!(
            "request {nth} is missing, which was {request} of {client}",
            "第 {nth} 个请求（{client} 的 {request}）没有出现";
            nth = expected.nth, request = described(expected), client = expected.client
        ));
    }
    surplus(&run.requests[..run.struck.ok()?], baseline)
}

pub fn surplus(requests: &[ListedRequest], baseline: &Baseline) -> Option<Text> {
    let further = baseline.surplus(requests)?;
    Some(text!(
        "{client} sends {request} more often than in the first run",
        "{client} 发送 {request} 的次数比第一次运行多";
        client = further.client, request = described(further)
    ))
}
