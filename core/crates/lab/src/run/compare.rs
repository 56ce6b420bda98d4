//! Compares two branches: where they diverge, what then happens in each, and how their final states differ.
//!
//! The comparison lists the events of both branches in time order, starting at the first step that differs. It also compares the
//! servers, the acknowledged writes and the invariants at the end of each branch.
//!
//! The first difference is found by comparing the digests of the steps, which are hashes of the run up to each step. The fork
//! point would not do, because a branch may continue exactly like its parent for a while.

use zablab_sim::check::verdict::Verdict;
use zablab_sim::world::Host;
use zablab_store::base::Text;
use zablab_store::model::Zxid;
use zablab_view::caption;

use crate::base::unit::Unit;
use crate::run::{BranchState, EventLine, Run, event};

/// The maximum number of events shown for each branch.
const EVENTS: usize = 40;
/// The maximum number of steps of each branch that are replayed to find those events.
const STEPS: u64 = 1_500;
/// The maximum number of acknowledged writes that are listed.
const WRITES: usize = 8;

/// Two branches side by side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    pub names: [String; 2],
    /// The index of the first step that differs, or `None` if the branches are identical. To show that step, seek to
    /// `differs + 1`.
    pub differs: Option<u64>,
    /// The events from that step on, in time order.
    pub rows: Vec<ComparisonRow>,
    /// The state of both branches after their last simulated step.
    pub ends: Vec<FinalState>,
    /// The end time of each branch, in microseconds.
    pub ends_us: [u64; 2],
}

/// The events of both branches at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparisonRow {
    pub at_us: u64,
    pub events: [Option<EventLine>; 2],
    /// The same event happens in both branches.
    pub same: bool,
}

/// One aspect of the final state of both branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FinalState {
    /// The subject: a server, the acknowledged writes or an invariant.
    pub what: Text,
    /// Its state in each branch.
    pub sides: [Text; 2],
}

impl FinalState {
    pub fn same(&self) -> bool {
        self.sides[0] == self.sides[1]
    }
}

/// The two branches that are compared. They are kept by name, because indices change when a branch is deleted.
#[derive(Clone, Debug, Default)]
pub(crate) struct ComparedBranches {
    names: Option<[String; 2]>,
}

impl ComparedBranches {
    /// Selects the two branches to compare. `None` ends the comparison.
    pub(crate) fn choose(&mut self, run: &Run, pair: Option<(usize, usize)>) {
        let name = |at: usize| run.branches().get(at).map(|branch| branch.name.clone());
        self.names = pair.and_then(|(left, right)| Some([name(left)?, name(right)?]));
    }

    pub(crate) fn indices(&self, run: &Run) -> Option<(usize, usize)> {
        let [left, right] = self.names.as_ref()?;
        Some((run.branch_named(left)?, run.branch_named(right)?))
    }

    /// Returns the first step in which the compared branches differ, or `None` if they are identical or neither of them is shown.
    pub(crate) fn first_difference(&self, run: &Run) -> Option<u64> {
        let (left, right) = self.indices(run)?;
        let other = match run.shown() {
            shown if shown == left => right,
            shown if shown == right => left,
            _ => return None,
        };
        let other = &run.branches()[other].index.traces;
        run.branch().index.traces.first_difference(other)
    }
}

/// Compares two branches. Returns `None` if either does not exist.
pub(crate) fn compare(run: &Run, left: usize, right: usize) -> Option<Comparison> {
    let sides = [run.branches().get(left)?, run.branches().get(right)?];
    let traces = sides.map(|branch| &branch.index.traces);
    let differs = traces[0].first_difference(traces[1]);
    let rows = differs.map(|from| rows(sides.map(|branch| events(branch, from))));
    Some(Comparison {
        names: sides.map(|branch| branch.name.clone()),
        differs,
        rows: rows.unwrap_or_default(),
        ends: ends(sides.map(|branch| &**branch)),
        ends_us: sides.map(|branch| branch.timeline.now().0),
    })
}

/// Returns the event lines of step `from` and of the later steps with a protocol event, such as a proposal or a commit.
fn events(branch: &BranchState, from: u64) -> Vec<EventLine> {
    let world = branch.timeline.world();
    let steps = branch.timeline.steps(from..from + STEPS);
    let told = steps.iter().filter(|step| {
        let step = step.id.0;
        step == from || branch.index.traces.next(Unit::Phase, step) == Some(step + 1)
    });
    told.take(EVENTS).map(|step| event(step, world)).collect()
}

fn rows([left, right]: [Vec<EventLine>; 2]) -> Vec<ComparisonRow> {
    let (mut left, mut right) = (left.into_iter().peekable(), right.into_iter().peekable());
    let mut rows = Vec::new();
    loop {
        let next = [left.peek(), right.peek()].into_iter().flatten();
        let Some(at_us) = next.map(|event| event.at_us).min() else {
            return rows;
        };
        let is_next = |event: &EventLine| event.at_us == at_us;
        let events = [left.next_if(is_next), right.next_if(is_next)];
        let same = match &events {
            [Some(a), Some(b)] => (&a.who, &a.text, &a.change) == (&b.who, &b.text, &b.change),
            _ => false,
        };
        rows.push(ComparisonRow {
            at_us,
            events,
            same,
        });
    }
}

fn ends(sides: [&BranchState; 2]) -> Vec<FinalState> {
    let hosts = sides.map(|branch| branch.timeline.world().hosts());
    let mut ends = Vec::new();
    let mut add = |what, sides| ends.push(FinalState { what, sides });
    let pairs = hosts[0].iter().zip(hosts[1]);
    for (a, b) in pairs.filter(|(a, b)| !a.is_spare || !b.is_spare) {
        add(Text::same(a.id.to_string()), [a, b].map(server_state));
    }
    let writes = sides.map(confirmed);
    let only = |mine: usize| {
        let other = &writes[1 - mine];
        let only: Vec<&(Zxid, u64)> = writes[mine].iter().filter(|w| !other.contains(w)).collect();
        said(writes[mine].len(), &only)
    };
    add(text!("writes with OK", "返回成功的写入"), [0, 1].map(only));
    let [left, right] = sides.map(|branch| branch.timeline.monitor().invariants());
    for (a, b) in left.iter().zip(&right) {
        add(
            Text::same(a.name),
            [&a.verdict, &b.verdict].map(verdict_text),
        );
    }
    ends
}

/// Describes a server's role, its epoch, and its last logged and last committed zxids.
fn server_state(host: &Host) -> Text {
    if host.is_spare {
        return text!("not added", "未添加");
    }
    let Some(process) = &host.process else {
        return text!("down", "已停止");
    };
    let status = process.status();
    let paused = match host.paused {
        true => text!("frozen, ", "已冻结，"),
        false => Text::default(),
    };
    text!(
        "{paused}{role}, epoch {epoch}, log up to {logged}, committed up to {committed}",
        "{paused}{role}，epoch {epoch}，日志至 {logged}，已提交至 {committed}";
        paused, role = caption::role(status.role), epoch = status.current, logged = status.logged.on_page(), committed = status.committed.on_page()
    )
}

/// Returns the zxid and the content hash of each acknowledged write.
fn confirmed(branch: &BranchState) -> Vec<(Zxid, u64)> {
    let ledger = branch.timeline.monitor().ledger();
    let told = ledger.filter(|(_, _, told)| told.is_some());
    told.map(|(record, _, _)| (record.zxid(), record.hash))
        .collect()
}

fn said(count: usize, only: &[&(Zxid, u64)]) -> Text {
    if only.is_empty() {
        return Text::same(count.to_string());
    }
    let mut names: Vec<String> = only
        .iter()
        .take(WRITES)
        .map(|w| w.0.on_page().to_string())
        .collect();
    if only.len() > WRITES {
        names.push("…".to_owned());
    }
    let names = names.join(" ");
    text!("{count}, only here: {names}", "{count}，仅此分支有：{names}"; count, names)
}

fn verdict_text(verdict: &Verdict) -> Text {
    match verdict {
        Verdict::Holds => text!("holds", "成立"),
        Verdict::Broken(violation) => {
            text!("broken at step {at}", "第 {at} 步起不成立"; at = violation.at.0 + 1)
        }
        Verdict::NotApplicable => text!("not applicable", "不适用"),
    }
}
