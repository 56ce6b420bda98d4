//! Judges in another run whether a client hears of the change that it has missed or heard of late.

use zablab_sim::world::{Invocation, RequestOutcome, Step, World};
use zablab_store::base::{ClientId, Duration, Instant};
use zablab_store::model::{Request, Zxid};

use super::probe::ReplayEnding;
use super::trial::State;
use super::write::TrackedWrite;
use crate::facts::explainer::Explainer;
use crate::facts::why::{PROMPT_WITHIN, WatchGap, reports};

#[derive(Clone, Debug)]
pub(super) struct TrackedWatch {
    client: ClientId,
    path: String,
    /// A notification that takes longer than this from the commit is late in any timing.
    patience: Duration,
    /// The zxid of the change, and the time of its commit.
    commit: Option<(Zxid, Instant)>,
    /// The number of steps after which the run had that commit.
    committed_in: u64,
}

impl TrackedWatch {
    /// `None` if it is the rule of watches that has kept the client from being told.
    pub(super) fn new(explainer: Explainer<'_>, gap: &WatchGap) -> Option<Self> {
        let committed_in = explainer.writes.commits().committed_in(gap.due)?;
        let at = explainer.timeline.index(committed_in - 1)?.at;
        let waited = explainer.writes.world().now().since(at);
        let patience = match gap.kind {
            kind if kind.is_undelivered() => waited.divided_by(2).max(PROMPT_WITHIN),
            kind if kind.is_missed() => return None,
            _ => gap.delay.divided_by(2).min(PROMPT_WITHIN),
        };
        Some(Self {
            client: gap.client,
            path: gap.path.clone(),
            patience,
            commit: Some((gap.due, at)),
            committed_in,
        })
    }

    pub(super) fn overdue_at(&self) -> Option<Instant> {
        Some(self.commit?.1 + self.patience)
    }

    /// A commit from before a replay begins is the same there.
    pub(super) fn begin(&mut self, world: &World) {
        self.commit.take_if(|_| world.steps() < self.committed_in);
    }

    /// `state` is the one after the step.
    pub(super) fn pass(&mut self, step: &Step, change: &TrackedWrite, state: &State) {
        let (writes, steps) = (state.writes(), state.world.steps());
        let commits = writes.commits();
        if self.commit.is_none() && commits.newest(steps) != commits.newest(steps - 1) {
            let mut found = change.found(state).into_iter();
            let committed = found.find(|it| writes.takes_effect(it));
            self.commit = committed.map(|it| (it.zxid(), step.at));
        }
    }

    /// `None` if the change has met the watch, and the client has not heard of it in time.
    pub(super) fn ending(&self, world: &World) -> Option<ReplayEnding> {
        match self.is_notified(world) {
            Some(true) => Some(ReplayEnding::Otherwise),
            Some(false) => None,
            None => Some(ReplayEnding::NoOccasion),
        }
    }

    /// `None` if no notification is due.
    fn is_notified(&self, world: &World) -> Option<bool> {
        let ((zxid, committed), overdue) = (self.commit?, self.overdue_at()?);
        let client = world.clients().get(usize::from(self.client.0))?;
        let mut history = client.history.iter().rev();
        let (asked, set) = history.find_map(|it| Some((it, self.set_at(it, zxid)?)))?;
        let path = asked.request.path()?;
        let is_one_shot = !matches!(*asked.request, Request::AddWatch { .. });
        let mut is_used = false;
        for event in &client.events {
            if event.at >= set && event.event.path.starts_with(path) {
                if reports(event, zxid, committed) && event.at <= overdue {
                    return Some(true);
                }
                let is_earlier = event
                    .event
                    .zxid
                    .map_or(event.at < committed, |it| it < zxid);
                is_used |= is_one_shot && is_earlier && *event.event.path == *path;
            }
        }
        (!is_used && overdue <= world.now()).then_some(false)
    }

    /// The time of a request's reply, if it has set this watch before the change `zxid`.
    fn set_at(&self, asked: &Invocation, zxid: Zxid) -> Option<Instant> {
        let RequestOutcome::Told { reply, at, .. } = &asked.outcome else {
            return None;
        };
        let is_own = match &*asked.request {
            Request::Exists { path, watch }
            | Request::GetData { path, watch }
            | Request::GetChildren { path, watch, .. } => *watch && **path == *self.path,
            Request::AddWatch { path, .. } => self.path.starts_with(&**path),
            _ => false,
        };
        (is_own && reply.zxid < zxid).then_some(*at)
    }
}
