//! Finds the steps of a branch at which stepping or playback stops.

use std::ops::Range;

use zablab_sim::history::classify::Milestone;
use zablab_sim::protocol::zab::state::Status;
use zablab_sim::world::Outcome;
use zablab_store::base::{Duration, Instant};

use super::BranchState;
use crate::base::unit::Unit;

/// The run counts as quiet when no server and no write has changed its state for this long. That is longer than the session
/// timeout of the reader's clients, so that a session expiry still counts as a consequence of the last command.
const QUIET: Duration = Duration::from_s(12);
/// The search for the point at which the run becomes quiet gives up after this much simulated time. A client's recipe (such as a
/// lock loop), periodic backups or a client that is refused again and again can keep a run busy forever.
const HORIZON: Duration = Duration::from_s(45);
const STEPS_MAX: u64 = 4_000;
/// A message that arrives within this time of the previous activity counts as part of that activity, so the run is not quiet
/// yet. The value exceeds the 500 ms delay of a slow link.
const ECHO: Duration = Duration::from_ms(600);

impl BranchState {
    /// Returns the position that one forward step of size `unit` reaches from `at`, or `None` if the steps simulated so far
    /// contain no such stop.
    pub(crate) fn next_stop(&self, unit: Unit, at: u64) -> Option<u64> {
        let beats = || self.timeline.recording().beats.iter().map(|b| b.at_step);
        match unit {
            Unit::Micro => self.next_instant(at),
            Unit::Beat => beats().filter(|beat| *beat > at).min(),
            Unit::Notable => {
                let broken = self.broken().filter(|broken| *broken > at).min();
                let found = [self.index.traces.next(unit, at), broken];
                found.into_iter().flatten().min()
            }
            Unit::Message | Unit::Phase => self.index.traces.next(unit, at),
        }
    }

    /// Returns the position that one backward step of size `unit` reaches from `at`, or 0 if there is no earlier stop.
    pub(crate) fn previous_stop(&self, unit: Unit, at: u64) -> u64 {
        let beats = || self.timeline.recording().beats.iter().map(|b| b.at_step);
        let found = match unit {
            Unit::Micro => Some(self.instant(at).start),
            Unit::Beat => beats().filter(|beat| *beat < at).max(),
            Unit::Notable => {
                let broken = self.broken().filter(|broken| *broken < at).max();
                self.index.traces.previous(unit, at).max(broken)
            }
            Unit::Message | Unit::Phase => self.index.traces.previous(unit, at),
        };
        found.unwrap_or(0)
    }

    /// The steps at which an invariant was first violated.
    pub(crate) fn broken(&self) -> impl Iterator<Item = u64> {
        let invariants = self.timeline.monitor().invariants();
        let broken = invariants
            .into_iter()
            .filter_map(|l| Some(l.verdict.violation()?.at.0 + 1));
        broken.collect::<Vec<_>>().into_iter()
    }

    /// Returns the position after all steps that happen at the same simulated time as the next step.
    fn next_instant(&self, at: u64) -> Option<u64> {
        let now = self.timeline.index(at)?.at;
        let end = self.instant(at + 1).end;
        // If the branch ends here but more events are due at the same simulated time, the position is not known yet.
        let goes_on = end == self.timeline.len() && self.timeline.next_at() == Some(now);
        (!goes_on).then_some(end)
    }

    /// Returns the range of steps that happen at the same simulated time as the step just before position `at`.
    pub(crate) fn instant(&self, at: u64) -> Range<u64> {
        let briefs = self.timeline.briefs();
        let Some(last) = briefs.get(at.saturating_sub(1)) else {
            return 0..0;
        };
        briefs.first_at(last.at)..briefs.first_at(Instant(last.at.0 + 1))
    }

    /// Returns the first step after `at` in which one of these happens: a quorum is lost or regained, a server starts
    /// serving, or a client gets a reply or loses its connection while it waits for one.
    pub(crate) fn next_news(&self, at: u64) -> Option<u64> {
        let news = |milestone| self.index.milestones.places(milestone, at).next();
        let news = [
            news(Milestone::QuorumLost),
            news(Milestone::QuorumBack),
            self.index.traces.next_news(at),
        ];
        news.into_iter().flatten().min()
    }

    /// Returns the step at which the activity that follows `at` dies down. It simulates a copy of the branch ahead to find
    /// that step. If the run stays busy, it returns the step of a notable event instead, or `None` if there is none.
    pub(crate) fn quiet_after(&self, at: u64) -> Option<u64> {
        self.end_of_activity(at, false)
    }

    /// Like [`Self::quiet_after`], but an expiry that follows long after another result is left
    /// for later. A client behind a split thus still has its session for the reader's next action.
    /// For the same reason, the result waits for a client that moves away from a dead server.
    pub(crate) fn result_after(&self, at: u64) -> Option<u64> {
        self.end_of_activity(at, true)
    }

    fn expires_session(&self, step: u64) -> bool {
        let gives_up = |outcome: &Outcome| matches!(outcome, Outcome::Expired { .. });
        self.index
            .milestones
            .places(Milestone::Expired, step)
            .next()
            == Some(step + 1)
            || self
                .timeline
                .steps(step..step + 1)
                .into_iter()
                .any(|step| step.outcomes.iter().any(gives_up))
    }

    fn end_of_activity(&self, at: u64, is_result: bool) -> Option<u64> {
        // Unlike `end`, this does not follow the retries of a client that finds no server.
        let mut settled = at;
        let (mut ahead, begin) = (self.clone(), self.time_after(at));
        let (mut end, mut changed, mut heard) = (at, begin, begin);
        for step in at..at + STEPS_MAX {
            if step == ahead.timeline.len() && !ahead.step() {
                return Some(end);
            }
            let now = ahead.timeline.index(step)?.at;
            if now.since(changed) > QUIET {
                return Some(end);
            }
            if now.since(begin) > HORIZON {
                break;
            }
            let traces = &ahead.index.traces;
            let reconnects = is_result && !traces.arrivals("connected", step..step + 1).is_empty();
            let size = if reconnects {
                Unit::Phase
            } else {
                traces.size(step)
            };
            if is_result
                && size >= Unit::Phase
                && now.since(changed) > ECHO
                && ahead.expires_session(step)
                && (ahead.next_news(at).is_some_and(|news| news <= step)
                    || ahead.last_new_role(at..step).is_some())
            {
                return Some(settled);
            }
            if size >= Unit::Phase {
                changed = now;
            }
            if size >= Unit::Phase || size == Unit::Message && now.since(heard) <= ECHO {
                (end, heard) = (step + 1, now);
            }
            if now.since(changed) <= ECHO {
                settled = end;
            }
        }
        let notable = ahead.index.traces.next(Unit::Notable, at);
        let news = ahead.next_news(at).or(notable);
        news.max(ahead.last_new_role(at..end))
    }

    /// Returns the last step in `range` at which a server enters a state (role, phase and leader) for the first time in that
    /// range. After that step, the servers only serve clients or repeat an earlier attempt, such as a failed election.
    fn last_new_role(&self, range: Range<u64>) -> Option<u64> {
        let place = |it: &Option<Status>| it.map(|it| (it.role, it.phase, it.leader));
        let (mut seen, mut last) = (Vec::new(), None);
        for step in self.timeline.steps(range) {
            let reached = (step.actor, place(&step.after));
            if place(&step.before) != reached.1 && !seen.contains(&reached) {
                seen.push(reached);
                last = Some(step.id.0 + 1);
            }
        }
        last
    }
}
