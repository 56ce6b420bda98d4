//! Finds the steps that the chart highlights: the causes and effects of an event, or the life of a
//! write.

use std::collections::BTreeSet;
use std::sync::Arc;

use zablab_sim::history::{StepIndex, causality};
use zablab_store::model::{Epoch, Zxid};
use zablab_view::frame::Zx;
use zablab_view::life::Life;

use crate::run::{BranchState, Run};

/// How many steps before and after a given step are searched for its causes and effects.
const REACH: u64 = 20_000;
/// For how many steps after its proposal a write is traced.
const LIFE: u64 = 1_200;

/// What stays bright in the chart, while the rest fades.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Highlight {
    /// The causes of the latest event, wherever the reader goes.
    Causes,
    /// The causes and effects of the step with this index.
    CausesOf(u64),
    Life(Zx),
}

/// The reader's choice, and its steps.
#[derive(Clone, Debug, Default)]
pub(crate) struct Highlighter {
    pub(crate) wanted: Option<Highlight>,
    /// What `steps` was found for, with the run's edition, the branch and its length.
    found_for: Option<(Highlight, u64, usize, u64)>,
    steps: Option<Arc<BTreeSet<u64>>>,
}

impl Highlighter {
    /// The highlighted steps, or `None` if the run has no such event or write.
    pub(crate) fn steps(&mut self, run: &Run) -> Option<Arc<BTreeSet<u64>>> {
        let (wanted, branch) = (self.wanted?, run.branch());
        let index = branch.timeline.briefs();
        let is_event = |step: &u64| index.get(*step).is_some_and(|it| it.loud);
        let wanted = match wanted {
            Highlight::Causes => Highlight::CausesOf((0..run.at()).rfind(is_event)?),
            other => other,
        };
        let key = Some((wanted, run.edition(), run.shown(), index.len()));
        if std::mem::replace(&mut self.found_for, key) != key {
            let mut steps = BTreeSet::new();
            match wanted {
                Highlight::CausesOf(step) => steps.extend(cone(index, step).into_iter().flatten()),
                Highlight::Life(zx) => steps.extend(life(branch, zx).iter().flat_map(Life::steps)),
                Highlight::Causes => {}
            }
            self.steps = (!steps.is_empty()).then(|| Arc::new(steps));
        }
        self.steps.clone()
    }
}

/// A step, and the events in its causal past and future.
fn cone(index: &StepIndex, of: u64) -> Option<impl Iterator<Item = u64>> {
    index.get(of)?;
    let (start, end) = (of.saturating_sub(REACH), (of + REACH).min(index.len()));
    let past = causality::past(index, of, start);
    let future = causality::future(index, of, end);
    Some((start..end).filter(move |&step| {
        let event = index.get(step).filter(|it| it.loud || step == of);
        event.is_some_and(|it| past.has_before(it.actor, step) || future.has_after(it.actor, step))
    }))
}

/// Traces a write through a branch, from the client's request to the snapshots and backups that
/// contain it.
pub(crate) fn life(branch: &BranchState, zx: Zx) -> Option<Life> {
    let zxid = Zxid::new(Epoch(zx.epoch), zx.counter);
    let proposed = branch.timeline.monitor().first_seen(zxid)?.0;
    let mut life = Life {
        zxid: zx,
        ..Life::default()
    };
    let index = branch.timeline.briefs();
    let sender = |step: u64| index.get(step)?.sender;
    let passed_on = sender(proposed);
    let asked = passed_on.and_then(sender).or(passed_on);
    let mut walk = branch.timeline.walk(asked.unwrap_or(proposed));
    while walk.at() < proposed.saturating_add(LIFE) {
        let here = walk.at();
        let is_loud = index.get(here).is_some_and(|brief| brief.loud);
        let Some(step) = walk.next(&branch.timeline) else {
            break;
        };
        if Some(here) == asked || Some(here) == passed_on {
            life.ask(&step, walk.world());
        } else if is_loud && here >= proposed {
            life.add_step(&step, zxid, walk.world());
        }
    }
    copies(&mut life, branch, zxid, proposed);
    Some(life)
}

/// Adds to `life` the copies of the write: for each server the first snapshot that contains it, and
/// the first backup that does.
fn copies(life: &mut Life, branch: &BranchState, zxid: Zxid, proposed: u64) {
    let monitor = branch.timeline.monitor();
    let mut seen = Vec::new();
    for (shown, copy) in branch.index.copies() {
        let step = shown - 1;
        let kind = (
            copy.backup.is_none().then_some(copy.server),
            copy.backup.is_some(),
        );
        let holds = copy.to >= zxid && monitor.leads_to(zxid, copy.to);
        if step < proposed || !holds || seen.contains(&kind) {
            continue;
        }
        seen.push(kind);
        match &copy.backup {
            Some(name) => life.backup(step, name),
            None => life.snapshot(step, copy.server, copy.to),
        }
    }
}
