//! Breakpoints: conditions on the engine's steps at which playback and stepping stop.
//!
//! The steps of the current branch that meet a [`Condition`] are its hits. They are marked on the timeline, counted in the list
//! of breakpoints, and used as places to stop.
//!
//! A condition has a text form (`leader`, `commit:1.7`, `fsync:2`, `message:proposal`), so that a set of them can be saved.
//! Hits are looked up in the branch's index and extended as the branch grows, so nothing is replayed.

use std::fmt;

use zablab_script::scenario::parse_zxid;
use zablab_sim::history::StepKind;
use zablab_sim::history::classify::Milestone;
use zablab_sim::world::Actor;
use zablab_store::base::{Order, ServerId, StepLog, Text};
use zablab_store::model::Zxid;

use self::Condition::Reached;
use crate::run::{BranchState, Run, message_words};

/// The maximum number of breakpoints that can be set at a time.
const MAX: usize = 32;

/// The kind of event at which a breakpoint stops the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The run reaches a milestone, such as the election of a leader, a new epoch or a snapshot.
    Reached(Milestone),
    /// Any transaction is committed.
    AnyCommit,
    /// The transaction with this zxid is committed.
    Commit(Zxid),
    /// An acknowledged write is lost.
    WriteLost,
    /// An fsync of log records ends on the given server.
    Fsync(ServerId),
    /// A message of this type arrives.
    Message(&'static str),
    /// An invariant is violated.
    LampRed,
}

/// The conditions without a parameter, in the order in which they are listed.
const PLAIN: [(Condition, &str); 12] = [
    (Reached(Milestone::Leader), "leader"),
    (Reached(Milestone::Epoch), "epoch"),
    (Reached(Milestone::QuorumLost), "quorum-lost"),
    (Reached(Milestone::QuorumBack), "quorum-back"),
    (Condition::AnyCommit, "commit"),
    (Reached(Milestone::Truncated), "truncated"),
    (Condition::WriteLost, "write-lost"),
    (Reached(Milestone::Expired), "expired"),
    (Reached(Milestone::SnapshotBegun), "snapshot-begun"),
    (Reached(Milestone::SnapshotDone), "snapshot-done"),
    (Reached(Milestone::Restored), "restored"),
    (Condition::LampRed, "lamp-red"),
];

impl Condition {
    /// Parses the text form that [`fmt::Display`] writes, such as `commit:1.7`.
    pub fn parse(text: &str) -> Option<Self> {
        if let Some((plain, _)) = PLAIN.iter().find(|(_, word)| *word == text) {
            return Some(plain.clone());
        }
        match text.split_once(':')? {
            ("commit", zxid) => parse_zxid(zxid).map(Self::Commit),
            ("fsync", server) => server.parse().ok().map(|id| Self::Fsync(ServerId(id))),
            ("message", word) => message_words()
                .find(|known| *known == word)
                .map(Self::Message),
            _ => None,
        }
    }

    pub fn text(&self) -> Text {
        match self {
            Reached(Milestone::Leader) => text!("a leader is established", "Leader 就位"),
            Reached(Milestone::Epoch) => text!("a new epoch is agreed", "新 epoch 达成一致"),
            Reached(Milestone::QuorumLost) => text!("the majority is lost", "不再过半"),
            Reached(Milestone::QuorumBack) => text!("a majority serves again", "恢复过半"),
            Self::AnyCommit => text!("any commit", "任一提交"),
            Self::Commit(zxid) => text!(
                "commit of {zxid}",
                "提交 {zxid}";
                zxid = zxid.on_page()
            ),
            Reached(Milestone::Truncated) => text!("a log is truncated", "日志被截断"),
            Self::WriteLost => text!("a write with OK is lost", "已返回成功的写入丢失"),
            Self::Fsync(server) => text!("fsync done on {server}", "{server} 完成 fsync"; server),
            Self::Message(word) => {
                text!("{word} arrives", "{word} 到达"; word = zablab_view::names::wire_name(word))
            }
            Reached(Milestone::Expired) => text!("a session expires", "会话过期"),
            Reached(Milestone::SnapshotBegun) => text!("a snapshot begins", "快照开始"),
            Reached(Milestone::SnapshotDone) => text!("a snapshot ends", "快照完成"),
            Reached(Milestone::Restored) => text!("a restore is done", "恢复完成"),
            Self::LampRed => text!("a guarantee is broken", "任一检查项不成立"),
        }
    }

    /// Returns the steps after `after` at which the condition is met, in ascending order.
    fn hits(&self, branch: &BranchState, after: u64) -> Vec<u64> {
        let len = branch.timeline.len();
        let commits = |wanted: Option<Zxid>| {
            let later = branch.index.commits().all().beyond(after).iter();
            let fits = later.filter(|(_, z)| wanted.is_none_or(|wanted| *z == wanted));
            fits.map(|(at, _)| *at).collect()
        };
        match self {
            Reached(milestone) => branch.index.milestones.places(*milestone, after).collect(),
            Self::AnyCommit => commits(None),
            Self::Commit(zxid) => commits(Some(*zxid)),
            Self::Message(word) => branch.index.traces.arrivals(word, after..len),
            Self::Fsync(server) => {
                let is = |step: &u64| {
                    let brief = branch.timeline.index(*step);
                    brief.is_some_and(|b| {
                        b.kind == StepKind::Synced && b.actor == Actor::Server(*server)
                    }) && branch.index.traces.is_message(*step)
                };
                (after..len).filter(is).map(|step| step + 1).collect()
            }
            Self::WriteLost | Self::LampRed => {
                let invariants = branch.timeline.monitor().invariants().into_iter();
                let invariants = invariants.filter(|l| *self == Self::LampRed || l.name == "I1");
                let broken = invariants.filter_map(|l| Some(l.verdict.violation()?.at.0 + 1));
                let mut hits: Vec<u64> = broken.filter(|at| *at > after).collect();
                hits.order_by_key(|at| *at);
                hits.dedup();
                hits
            }
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Commit(zxid) => write!(f, "commit:{zxid}"),
            Self::Fsync(server) => write!(f, "fsync:{}", server.0),
            Self::Message(word) => write!(f, "message:{word}"),
            plain => {
                let found = PLAIN.iter().find(|(known, _)| known == plain);
                f.write_str(found.map_or("", |(_, word)| word))
            }
        }
    }
}

/// A breakpoint as it is listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breakpoint {
    /// The condition as text, for [`crate::Action::Break`].
    pub id: String,
    pub text: Text,
    pub on: bool,
    /// How often the condition is met in the steps simulated so far.
    pub hits: u32,
}

/// The breakpoints that are set, with their hits on the current branch.
#[derive(Clone, Debug, Default)]
pub(crate) struct Breakpoints {
    set: Vec<Condition>,
    /// The name of the branch that `hits` belong to, and how many of its steps have been searched.
    searched: Option<(String, u64)>,
    /// Steps in ascending order, each with the index of the first condition that is met there.
    hits: Vec<(u64, usize)>,
}

impl Breakpoints {
    pub(crate) fn replace(&mut self, set: Vec<Condition>) {
        self.set = set;
        self.forget();
    }

    /// Drops the cached steps at which breakpoints are hit, because the branch was replaced or truncated.
    pub(crate) fn forget(&mut self) {
        self.searched = None;
        self.hits.clear();
    }

    /// Finds the hits among the steps that were added to the branch since the last call.
    pub(crate) fn update(&mut self, branch: &BranchState) {
        if self.set.is_empty() {
            return self.hits.clear();
        }
        let len = branch.timeline.len();
        let after = match &self.searched {
            Some((name, after)) if *name == branch.name && *after <= len => *after,
            _ => {
                self.hits.clear();
                0
            }
        };
        if self.searched.is_some() && after == len {
            return;
        }
        let mut new = Vec::new();
        for (at, condition) in self.set.iter().enumerate() {
            let hits = condition.hits(branch, after);
            new.extend(hits.into_iter().map(|hit| (hit, at)));
        }
        new.order();
        new.dedup_by_key(|(hit, _)| *hit);
        self.hits.extend(new);
        self.searched = Some((branch.name.clone(), len));
    }

    pub(crate) fn conditions(&self) -> &[Condition] {
        &self.set
    }

    /// Sets or clears a breakpoint. Breakpoints are saved with the run, so the run's edit counter is incremented, although
    /// the change cannot be undone like an edit.
    pub(crate) fn switch(&mut self, run: &mut Run, id: &str, on: bool) {
        let Some(condition) = Condition::parse(id) else {
            return;
        };
        self.set.retain(|known| *known != condition);
        if on && self.set.len() < MAX {
            self.set.push(condition);
        }
        self.forget();
        run.next_edition();
    }

    /// The hits found by the last [`Self::update`], in order.
    pub(crate) fn hits(&self) -> impl Iterator<Item = (u64, &Condition)> {
        self.hits.iter().map(|(hit, at)| (*hit, &self.set[*at]))
    }

    /// The first step after `at` that hits a breakpoint, among the steps simulated so far.
    pub(crate) fn next_hit(&mut self, branch: &BranchState, at: u64) -> Option<u64> {
        self.update(branch);
        self.hits.beyond(at).first().map(|(hit, _)| *hit)
    }

    pub(crate) fn previous_hit(&mut self, branch: &BranchState, at: u64) -> Option<u64> {
        self.update(branch);
        let earlier = self.hits.up_to(at.checked_sub(1)?);
        earlier.last().map(|(hit, _)| *hit)
    }

    /// Returns the condition that is met by the step leading to position `at`.
    pub(crate) fn hit_at(&mut self, branch: &BranchState, at: u64) -> Option<&Condition> {
        self.update(branch);
        let found = self.hits.binary_search_by_key(&at, |(hit, _)| *hit).ok()?;
        Some(&self.set[self.hits[found].1])
    }

    /// Lists the breakpoints for display: first every parameterless condition, set or not, then the other conditions that are
    /// set.
    pub(crate) fn list(&self, branch: &BranchState) -> Vec<Breakpoint> {
        let set = &self.set;
        let plain = PLAIN.iter().map(|(condition, _)| condition);
        let own = set
            .iter()
            .filter(|own| plain.clone().all(|plain| plain != *own));
        let listed = |condition: &Condition| Breakpoint {
            id: condition.to_string(),
            text: condition.text(),
            on: set.contains(condition),
            hits: u32::try_from(condition.hits(branch, 0).len()).unwrap_or(u32::MAX),
        };
        plain.clone().chain(own).map(listed).collect()
    }
}
