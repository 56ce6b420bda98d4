//! Records confirmed writes, outages, faults and elections, from the moment at which a client first keeps writing.

use std::ops::Range;
use std::sync::Arc;

use super::measure::Measure;
use super::tally::{Tally, TallyKind, steady_writer};
use crate::facts::decisions;
use crate::facts::servers::log_index::LogIndex;
use crate::facts::writes::{Fate, Gone, Notes, Writes};
use zablab_sim::check::Monitor;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::zab::Packet;
use zablab_sim::protocol::zab::sync_plan::{SyncMode, SyncPlan};
use zablab_sim::world::{Actor, Cause, Command, Outcome, Payload, Step, VaultEvent, World};
use zablab_store::base::{Duration, Instant, ServerId, StepLog};

/// How far back the counts of a run that is being watched reach.
const RECENT: Duration = Duration::from_s(20);

/// A step that is not routine, and so gets a picture of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LiveEvent {
    Command(Arc<Command>),
    /// A server has started, has given up its role, or is about to catch up.
    NewRole,
    /// A candidate has seen a quorum of votes for itself.
    Votes,
    Leads(ServerId),
    /// A server whose log differs from the leader's receives DIFF, TRUNC or SNAP.
    CatchesUp(ServerId, SyncPlan),
    CaughtUp,
}

/// Confirmed writes that are gone, as the ascending numbers of their OKs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Losses {
    /// A restore has given these up on purpose.
    pub(super) undone: Vec<usize>,
    pub(super) lost: Vec<usize>,
}

/// Each list is ordered by the number of steps after which its entries hold.
#[derive(Clone, Debug, Default)]
pub struct LiveLog {
    pub(super) tally: Tally,
    /// Each entry is complete, because a restore can bring writes back.
    losses: Vec<(u64, Arc<Losses>)>,
    pub(super) events: Vec<(u64, (Instant, LiveEvent))>,
    plans: Vec<(u64, (ServerId, SyncPlan))>,
}

impl LiveLog {
    /// Records a step. `world` is the state right after it.
    pub fn note(&mut self, step: &Step, world: &World) {
        if self.tally.periods.is_empty() && steady_writer(world).is_none() {
            return;
        }
        self.tally.note(step, world);
        let steps = step.id.0 + 1;
        for decision in decisions(step) {
            if let Decision::PlannedSync { learner, plan, .. } = decision {
                self.plans.push((steps, (*learner, *plan)));
            }
        }
        if let Some(event) = self.event_of(step) {
            self.events.push((steps, (step.at, event)));
        }
    }

    /// Records which confirmed writes are gone. It follows [`Self::note`] for the same step.
    pub fn note_losses(&mut self, step: &Step, world: &World, monitor: &Monitor, notes: &Notes) {
        if self.tally.events.is_empty() {
            return;
        }
        // Reading every disk is slow, so it waits for a restore or a broken guarantee, and is then
        // repeated only where a server's history can change.
        let steps = world.steps();
        let broken = || monitor.verdicts().violations();
        let restores =
            |outcome: &Outcome| matches!(outcome, Outcome::Vault(VaultEvent::Restored { .. }));
        let may_change = match self.event_at(steps) {
            Some(LiveEvent::Command(command)) => command.client().is_none(),
            event => matches!(event, Some(LiveEvent::Leads(_) | LiveEvent::CaughtUp)),
        };
        let is_due = step.outcomes.iter().any(restores)
            || broken().any(|violation| may_change || violation.at == step.id)
            || may_change && !self.losses.is_empty();
        if !is_due || self.tally.confirmed(steps) == 0 {
            return;
        }
        let (writes, mut logs) = (Writes::at(world, monitor, notes), LogIndex::default());
        let mut losses = Losses::default();
        for (_, event) in &self.tally.events {
            let TallyKind::Ok { write, number, .. } = event.kind else {
                continue;
            };
            match writes.state(write, &mut logs).fate {
                Fate::Lost(Gone::Declared) => losses.undone.push(number),
                Fate::Lost(_) => losses.lost.push(number),
                _ => {}
            }
        }
        if self.losses.last().is_none_or(|(_, last)| **last != losses) {
            self.losses.push((steps, Arc::new(losses)));
        }
    }

    pub(super) fn losses_at(&self, steps: u64) -> Arc<Losses> {
        let last = self.losses.up_to(steps).last();
        last.map(|(_, losses)| Arc::clone(losses))
            .unwrap_or_default()
    }

    fn event_of(&self, step: &Step) -> Option<LiveEvent> {
        if let Cause::Command(command) = &step.cause {
            let is_readers = !matches!(**command, Command::Outside { .. });
            return is_readers.then(|| LiveEvent::Command(Arc::clone(command)));
        }
        let Actor::Server(server) = step.actor else {
            return None;
        };
        let catch_up = || {
            let (_, (_, plan)) = self.plans.iter().rfind(|(_, (it, _))| *it == server)?;
            Some(*plan).filter(changes_log)
        };
        if let Cause::Delivered(message) = &step.cause {
            match message.payload {
                Payload::Peer(Packet::Diff { .. } | Packet::Trunc { .. } | Packet::Snap { .. }) => {
                    return Some(LiveEvent::CatchesUp(server, catch_up()?));
                }
                Payload::Peer(Packet::UpToDate) => return catch_up().map(|_| LiveEvent::CaughtUp),
                _ => {}
            }
        }
        decisions(step).find_map(|it| match it {
            Decision::WentLooking { .. } | Decision::Recovered { .. } => Some(LiveEvent::NewRole),
            Decision::PlannedSync { plan, .. } if changes_log(plan) => Some(LiveEvent::NewRole),
            Decision::QuorumOfVotes { vote } if vote.leader == server => Some(LiveEvent::Votes),
            Decision::Established { .. } => Some(LiveEvent::Leads(server)),
            _ => None,
        })
    }

    /// The log of the first `steps` steps, for a fork.
    #[must_use]
    pub fn before(&self, steps: u64) -> Self {
        Self {
            tally: self.tally.before(steps),
            losses: self.losses.up_to(steps).to_vec(),
            events: self.events.up_to(steps).to_vec(),
            plans: self.plans.up_to(steps).to_vec(),
        }
    }

    /// When the steady writing began that goes on after `steps` steps.
    pub fn writing_since(&self, steps: u64) -> Option<Instant> {
        self.tally.writing_since(steps)
    }

    pub(super) fn first_start(&self, steps: u64) -> Option<Instant> {
        let (_, (at, _)) = self.tally.periods.up_to(steps).first()?;
        Some(*at)
    }

    /// The positions around `steps` between which steady writing neither begins nor ends.
    pub fn period(&self, steps: u64) -> Range<u64> {
        let periods = &self.tally.periods;
        let start = periods.up_to(steps).last().map_or(0, |it| it.0);
        start..periods.beyond(steps).first().map_or(u64::MAX, |it| it.0)
    }

    /// The event of the last of the first `steps` steps.
    pub fn event_at(&self, steps: u64) -> Option<&LiveEvent> {
        let (at, (_, event)) = self.events.up_to(steps).last()?;
        (*at == steps).then_some(event)
    }

    /// A measure over the 20 seconds before the moment of `world`. It counts from the first OK in
    /// them to the last, because a write that is half done would make the number flicker.
    pub fn recent(&self, measure: Measure, world: &World) -> Option<f64> {
        let (last, _) = self.tally.last_ok(world.steps())?;
        let window = Instant(world.now().0.saturating_sub(RECENT.as_us()))..last;
        let mut events = self.tally.events(&window);
        let first = events.find(|it| matches!(it.kind, TallyKind::Ok { .. }))?;
        let span = first.at + Duration::from_us(1)..last;
        self.tally.value(measure, &span)
    }
}

fn changes_log(plan: &SyncPlan) -> bool {
    plan.mode != SyncMode::Diff || plan.count > 0
}
