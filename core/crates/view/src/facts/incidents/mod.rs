//! Finds the incidents of a run: the events that its telling must not leave out.
//!
//! A step says what one server did and knew. An incident says what that meant, which takes the
//! state of the other servers, the fates of the writes and the checker's verdicts.

mod answers;
mod clients;
mod discards;
mod election;
mod messages;
mod news;
mod stalls;
mod takeover;

use std::mem::discriminant;
use std::sync::Arc;

use zablab_sim::check::{Monitor, Property, Violation};
use zablab_sim::history::Timeline;
use zablab_sim::history::classify::is_background;
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{
    Actor, End, Message, Outcome, RecipeState, Running, Step, VaultEvent, World,
};
use zablab_store::base::{ClientId, ServerId, StepId};
use zablab_store::model::Zxid;

use super::why::anomalies::{BackupFailure, FailedRestore, Restores, Rivalry};
use super::why::{Refusal, SessionEnd, Wait, WatchGap};

pub(crate) use super::departures::FaultyMessage;
pub use super::votes::VoteComparison;
pub use answers::{AnswerFlaw, BadAnswer};
pub(crate) use answers::{is_stale_reply, missed_writes, of as bad_answers};
pub(crate) use discards::LeadersCopy;
pub use discards::{Discard, DiscardedWrite};
pub use election::Victory;
pub use messages::MessageFault;
pub use news::SenderState;
pub use takeover::Revival;

use super::decisions;
use super::departures::AimedMessages;
use super::lists::{ListTracker, ListsInStep};
use super::watching::RenewedWatches;
use super::writes::{Notes, Writes};

#[derive(Clone, Debug)]
pub enum Incident {
    /// A fault loses or holds up a message.
    Struck(MessageFault, Arc<Message>),
    SessionEnded(SessionEnd),
    RefusedAgain(Refusal),
    WatchesRenewed(ClientId, ServerId, RenewedWatches),
    LateNotification(WatchGap),
    DiskFull(ServerId, RefusedWrite),
    Discarded(DiscardedWrite),
    /// `is_first` is false if an earlier violation has the same cause.
    Breach {
        violation: Violation,
        is_first: bool,
    },
    BadAnswer(BadAnswer),
    Won(Victory),
    /// A wait has lasted for a tick.
    Stalled(Wait),
    /// A backup is interrupted, or can no longer be completed.
    BackupStopped(VaultEvent),
    /// A client's recipe has lost its lock, leadership or place.
    ClaimLost(ClientId, Box<Running>),
    /// A server acts on what it has heard from or about this party, whose state has changed since.
    OldNews(End, SenderState),
    /// A leader begins its epoch while another still acts as leader.
    TwoLeaders(Rivalry),
    /// A policy or log shipping begins to miss its turns.
    BackupStalled(BackupFailure),
    RestoreFailed(FailedRestore),
    Revived(Revival),
    /// A new leader gives the session of a silent client its whole timeout again.
    TimeoutRestarted(ServerId, ClientId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefusedWrite {
    Record(Zxid),
    /// The file acceptedEpoch, without which a server promises nothing.
    Promise,
    Other,
}

impl Incident {
    /// Whether one sentence can tell both.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Struck(one, _), Self::Struck(other, _)) => one == other,
            (Self::SessionEnded(one), Self::SessionEnded(other)) => one.is_like(other),
            (Self::RefusedAgain(one), Self::RefusedAgain(other)) => {
                discriminant(&one.ground) == discriminant(&other.ground)
            }
            (Self::WatchesRenewed(.., one), Self::WatchesRenewed(.., other)) => one == other,
            (Self::LateNotification(one), Self::LateNotification(other)) => {
                (one.client, &one.path, one.kind) == (other.client, &other.path, other.kind)
            }
            (Self::DiskFull(_, one), Self::DiskFull(_, other)) => {
                discriminant(one) == discriminant(other)
            }
            (Self::Discarded(one), Self::Discarded(other)) => {
                (one.how, one.standing()) == (other.how, other.standing())
            }
            (
                Self::Breach { is_first, .. },
                Self::Breach {
                    is_first: other, ..
                },
            ) => !is_first && !other,
            (Self::BadAnswer(one), Self::BadAnswer(other)) => one.is_like(other),
            (Self::TimeoutRestarted(one, _), Self::TimeoutRestarted(other, _)) => one == other,
            (Self::Won(one), Self::Won(other)) => one.leader == other.leader,
            (Self::OldNews(one, is), Self::OldNews(other, too)) => (one, is) == (other, too),
            _ => false,
        }
    }

    /// Whether the client itself learns of this, so that the caption of its step says it already.
    pub(crate) const fn is_failed_request(&self) -> bool {
        use AnswerFlaw::{Error, SessionExpired, Unanswered};
        matches!(
            self,
            Self::BadAnswer(BadAnswer {
                flaw: Error(_) | Unanswered | SessionExpired,
                ..
            })
        )
    }

    /// Whether a reader who knows of `earlier` only needs this one counted.
    pub(crate) fn repeats(&self, earlier: &Self) -> bool {
        self.is_like(earlier)
            && match (self, earlier) {
                (Self::Struck(fault, one), Self::Struck(_, other)) => {
                    !fault.is_aimed() && (one.from, one.to) == (other.from, other.to)
                }
                (Self::DiskFull(one, _), Self::DiskFull(other, _)) => one == other,
                (Self::Discarded(_) | Self::Breach { .. }, _) => false,
                _ => true,
            }
    }

    /// Whether a later incident can count as a repetition of this one. A discarded write or an
    /// aimed fault, for example, is told in full every time.
    pub(crate) fn is_repeatable(&self) -> bool {
        self.repeats(self)
    }
}

/// What is known of a step beyond the step itself.
#[derive(Debug, Default)]
pub(crate) struct StepFacts {
    pub(crate) lists: Option<ListsInStep>,
    pub(crate) broken_by: Option<FaultyMessage>,
    pub(crate) vote_change: Option<VoteComparison>,
    pub(crate) leaders_copy: Option<LeadersCopy>,
    pub(crate) incidents: Vec<Incident>,
}

/// Follows a run from any step on.
pub(crate) struct FactTracker<'a> {
    timeline: &'a Timeline,
    /// Without notes, as for a lesson, no disk is read and no write or answer is judged.
    notes: Option<&'a Notes>,
    lists: ListTracker,
    clients: clients::ClientEvents,
    aimed: AimedMessages,
    election: election::Elections,
    discards: discards::Discards,
    stalls: stalls::Stalls,
    restores: Restores,
    /// The backup rules that have stalled, as long as the reason lasts.
    stalled_backups: Vec<BackupFailure>,
}

impl<'a> FactTracker<'a> {
    pub(crate) fn new(timeline: &'a Timeline, notes: Option<&'a Notes>, world: &World) -> Self {
        let writes = notes.map(|it| Writes::at(world, timeline.monitor(), it));
        Self {
            timeline,
            notes,
            clients: clients::ClientEvents::default(),
            stalls: stalls::Stalls::default(),
            lists: ListTracker::new(world),
            aimed: AimedMessages::default(),
            election: election::Elections::new(world),
            discards: discards::Discards::new(writes.as_ref()),
            restores: notes.map_or_else(Restores::default, |_| Restores::new(timeline, world)),
            stalled_backups: Vec::new(),
        }
    }

    /// Takes in the step that led to `world`.
    pub(crate) fn pass(&mut self, step: &Step, world: &World) -> StepFacts {
        let mut facts = StepFacts {
            lists: self.lists.pass(step, world),
            broken_by: self.aimed.pass(step, world),
            ..StepFacts::default()
        };
        let (incidents, monitor) = (&mut facts.incidents, self.timeline.monitor());
        // A fault can be aimed at a heartbeat, and a check can fail at any step.
        incidents.extend(messages::struck(step, world, &self.aimed));
        if !is_background(step) {
            incidents.extend(news::outdated(step, world));
            incidents.extend(refused_writes(step, world));
            incidents.extend(
                step.outcomes
                    .iter()
                    .filter_map(|it| aborted_work(it, world)),
            );
            incidents.extend(self.election.victory(step, world).map(Incident::Won));
            facts.vote_change = self.election.pass(step, world);
            facts.leaders_copy = self.discards.note_plans(step, world, self.timeline);
            if let Some(notes) = self.notes {
                let writes = Writes::at(world, monitor, notes);
                incidents.extend(self.clients.pass(step, self.timeline, &writes));
                let answers = answers::of(step, &writes);
                let lost = self.clients.lost_requests(&answers, &writes);
                incidents.extend(answers.into_iter().chain(lost).map(Incident::BadAnswer));
                let discarded = self.discards.pass(step, &writes);
                incidents.extend(discarded.into_iter().map(Incident::Discarded));
            }
        }
        if self.notes.is_some() {
            incidents.extend(breaches(step.id, monitor));
            let stall = self.stalls.pass(step, world, self.timeline);
            incidents.extend(stall.map(Incident::Stalled));
            self.add_anomalies(step, world, incidents);
        }
        facts
    }

    fn add_anomalies(&mut self, step: &Step, world: &World, incidents: &mut Vec<Incident>) {
        if decisions(step).any(|it| matches!(it, Decision::Established { .. })) {
            incidents.extend(Rivalry::of(world).map(Incident::TwoLeaders));
            let revival = Revival::of(self.timeline, step, world);
            // After a restore, what it brings back matters more than the timeouts.
            match revival {
                Some(it) => incidents.push(Incident::Revived(it)),
                None => incidents.extend(takeover::restarted_timeouts(step, world)),
            }
        }
        incidents.extend(self.restores.pass(step, world).map(Incident::RestoreFailed));
        let known = &mut self.stalled_backups;
        known.retain(|it| BackupFailure::of(&it.name, world).as_ref() == Some(it));
        for stall in BackupFailure::stalls(step, world) {
            if !known.contains(&stall) {
                known.push(stall.clone());
                incidents.push(Incident::BackupStalled(stall));
            }
        }
    }
}

fn aborted_work(outcome: &Outcome, world: &World) -> Option<Incident> {
    match outcome {
        Outcome::Vault(event @ (VaultEvent::Broken { .. } | VaultEvent::Stopped { .. })) => {
            Some(Incident::BackupStopped(event.clone()))
        }
        Outcome::Recipe {
            client, standing, ..
        } if standing.state == RecipeState::Lost => {
            let mut running = world.clients()[usize::from(client.0)].recipe().cloned()?;
            running.standing = standing.clone();
            Some(Incident::ClaimLost(*client, running.into()))
        }
        _ => None,
    }
}

fn refused_writes(step: &Step, world: &World) -> Option<Incident> {
    let Actor::Server(server) = step.actor else {
        return None;
    };
    let promises = || decisions(step).any(|it| matches!(it, Decision::AcceptedEpoch { .. }));
    let what = step.outcomes.iter().find_map(|it| match it {
        Outcome::Refused(Effect::Append { record, .. }) => {
            Some(RefusedWrite::Record(record.zxid()))
        }
        Outcome::Refused(_) if promises() => Some(RefusedWrite::Promise),
        Outcome::Refused(_) => Some(RefusedWrite::Other),
        _ => None,
    });
    // Until a process learns of a failed write, it skips further ones on a repaired disk too.
    world
        .host(server)
        .disk
        .is_full()
        .then_some(Incident::DiskFull(server, what?))
}

fn breaches(step: StepId, monitor: &Monitor) -> impl Iterator<Item = Incident> {
    // Of several violations in one step, the loss of a committed write explains the others.
    let order = |it: &Violation| (it.at, it.property != Property::S9, it.property);
    let all = || monitor.verdicts().violations();
    all()
        .filter(move |it| it.at == step)
        .filter_map(move |violation| {
            let mut earlier = all()
                .filter(|it| order(it) < order(violation) && it.assumption == violation.assumption);
            let first = earlier.next();
            // After such a loss, the checker's trees and digests differ from every server's. Naming
            // these checks would suggest a faulty recovery, or that a server has noticed.
            let restates_loss = matches!(violation.property, Property::S14 | Property::S15)
                && first
                    .into_iter()
                    .chain(earlier)
                    .any(|it| it.property == Property::S9);
            (!restates_loss).then(|| Incident::Breach {
                violation: violation.clone(),
                is_first: first.is_none(),
            })
        })
}
