//! Recognises the fact of a question in another run, whose steps and zxids differ.
//!
//! A request is known by the command that has sent it, and all else by a server, a client, a
//! backup or a property. A state is checked at the corresponding moment, and an event may come up
//! to [`EVENT_TAIL`] later.

use std::mem::discriminant;

use zablab_sim::history::Recorded;
use zablab_sim::protocol::zab::state::{Role, Status};
use zablab_sim::world::{Actor, End, Outcome, RecipeState, Step, World};
use zablab_store::base::{ClientId, Duration, Instant, ServerId};
use zablab_store::model::{ErrorCode, Record};

use super::moment;
use super::request::TrackedRequest;
use super::trial::State;
use crate::facts::explainer::Explainer;
use crate::facts::incidents::{AnswerFlaw, BadAnswer, bad_answers};
use crate::facts::servers::log_index::LogIndex;
use crate::facts::service::{Service, runs};
use crate::facts::why::anomalies::{BackupFailure, Restores, Rivalry};
use crate::facts::why::{
    Answer, Author, ClientFact, Need, Question, Refusal, ends_session, servers,
};
use crate::facts::writes::{WriteId, WriteState};

pub(super) const EVENT_TAIL: Duration = Duration::from_s(2);

/// How a run ends that lacks the fact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayEnding {
    Kept,
    Reply(ErrorCode),
    Leads(ServerId),
    /// No more is known than that the fact does not arise.
    Otherwise,
}

#[derive(Clone, Debug)]
pub(super) struct Probe {
    question: Question,
    /// The original step of the command that the question is about, such as its request.
    pub(super) command: Option<u64>,
    /// How long a replay goes on after the moment of the question.
    pub(super) tail: Duration,
    request: Option<TrackedRequest>,
    /// The error that a failed request has got from a server.
    error: Option<ErrorCode>,
    /// Whether a write that is gone had got its OK.
    was_confirmed: bool,
    /// How many notifications the client of a watch had got at the moment of the question.
    notifications: usize,
    /// The newest refusal between the two parties of the question.
    refusal: Option<Refusal>,
    restores: Restores,
    /// Whether the latest election has ended as the question says.
    is_same_election: bool,
    /// Until the replay has reached this time of the original run, a like event is another one.
    not_before: Option<Instant>,
    is_past_moment: bool,
    has_arisen: bool,
}

impl Probe {
    /// Also returns the moment up to which commands can have had a part in the fact.
    pub(super) fn of(explainer: Explainer<'_>, answer: &Answer) -> Option<(Self, World)> {
        let (timeline, writes) = (explainer.timeline, explainer.writes);
        let (now, question) = (writes.world(), &answer.wait.question);
        let (error, refusal) = match &answer.wait.need {
            Need::Valid(error) => (Some(*error), None),
            Need::Client(fact) => match &**fact {
                // A replay repeats a retry whether or not the first attempt has failed.
                ClientFact::Written(_, it) if matches!(it.author, Author::FirstAttempt(..)) => {
                    return None;
                }
                ClientFact::Written(error, _) | ClientFact::Reconfig(error, _) => {
                    (Some(*error), None)
                }
                ClientFact::NeverCreated(_) => (Some(ErrorCode::NoNode), None),
                ClientFact::Refused(refusal) => (None, Some(*refusal)),
                _ => (None, None),
            },
            _ => (None, None),
        };
        let write = question.request(writes);
        let request = match write {
            Some(WriteId::Request { client, entry }) => {
                Some(TrackedRequest::new(timeline, now, client, entry as usize))
            }
            _ => None,
        };
        let event = moment::end_of_event(timeline, now, answer, request.as_ref());
        let moment = match event.filter(|steps| *steps < now.steps()) {
            Some(steps) => timeline.world_at(steps),
            None => now.clone(),
        };
        let mut probe = Self {
            question: question.clone(),
            command: (request.as_ref().and_then(|it| it.command))
                .or_else(|| moment::order_of(timeline, &moment, question)),
            tail: EVENT_TAIL,
            request,
            error,
            was_confirmed: write.is_some_and(|id| {
                writes
                    .state(id, &mut LogIndex::default())
                    .is_broken_promise()
            }),
            notifications: notifications(question, &moment),
            refusal,
            restores: Restores::default(),
            is_same_election: false,
            not_before: moment::earliest(timeline, &moment, question),
            is_past_moment: false,
            has_arisen: false,
        };
        if let Some(at) = moment::overdue_at(timeline, answer) {
            probe.tail = at.since(moment.now());
        } else if probe.lasts(&moment) {
            probe.tail = probe.remaining(&moment).divided_by(2);
        }
        Some((probe, moment))
    }

    /// How long a state goes on without further commands. It is checked halfway through that, since
    /// a request that has just been sent is waiting in any run.
    fn remaining(&self, now: &World) -> Duration {
        let (mut world, limit) = (now.clone(), now.now() + EVENT_TAIL);
        while self.lasts(&world) {
            if world.step_until(limit).is_none() {
                return EVENT_TAIL;
            }
        }
        world.now().since(now.now())
    }

    pub(super) fn client(&self) -> Option<ClientId> {
        match self.question.subject()? {
            End::Client(id) => Some(id),
            End::Server(_) => None,
        }
    }

    /// A restore is followed from its command on, so no replay may begin after that.
    pub(super) fn latest_start(&self) -> Option<u64> {
        self.command
            .filter(|_| matches!(self.question, Question::Restore { .. }))
    }

    /// An error about a znode is the right answer for the data, and the record says why.
    pub(super) fn is_explained_by_record(&self) -> bool {
        self.error.is_some_and(is_about_znode)
    }

    pub(super) const fn needs_checker(&self) -> bool {
        matches!(
            self.question,
            Question::Gone(_) | Question::Stale(_) | Question::Broken(_)
        )
    }

    pub(super) const fn has_arisen(&self) -> bool {
        self.has_arisen
    }

    /// `world` is where a replay begins.
    pub(super) fn begin(&mut self, world: &World) {
        if let Question::Won(id) = self.question {
            self.is_same_election =
                is_leading(world.host(id).process.as_ref().map(|it| it.status()));
        }
        if let Some(request) = &mut self.request {
            request.begin(world);
        }
    }

    pub(super) fn before_command(&mut self, recorded: &Recorded, world: &World) {
        if let Some(request) = &mut self.request
            && self.command == Some(recorded.at_step)
        {
            request.comes_next(world);
        }
    }

    /// The replay stands at `world`, which corresponds to this time of the original run.
    pub(super) fn reach(&mut self, original: Instant, world: &World) {
        if self.not_before.take_if(|it| *it <= original).is_some()
            && let Some(request) = &mut self.request
        {
            request.skip_ended(world);
        }
    }

    /// An earlier election with the same result does not count if another has followed it.
    pub(super) fn pass_moment(&mut self, world: &World) {
        self.reach(Instant(u64::MAX), world);
        self.is_past_moment = true;
        self.has_arisen |= self.is_same_election;
    }

    /// `state` is the one after the step.
    pub(super) fn pass(&mut self, step: &Step, state: &State) {
        let world = &state.world;
        let winner = match step.actor {
            Actor::Server(id) if is_leading(step.after) && !is_leading(step.before) => Some(id),
            _ => None,
        };
        let ends_session_of = |id: ClientId| {
            let client = world.clients().get(usize::from(id.0));
            client.is_some_and(|it| ends_session(step, it))
        };
        self.has_arisen |= match &self.question {
            _ if self.not_before.is_some() => false,
            Question::Won(id) | Question::NotWon(id) if let Some(winner) = winner => {
                self.is_same_election = match self.question {
                    Question::Won(_) => winner == *id,
                    _ => winner < *id && runs(world.host(*id)),
                };
                self.is_past_moment && self.is_same_election
            }
            Question::Stale(_) => {
                let answers = bad_answers(step, &state.writes());
                answers.iter().any(|it| self.is_own_stale_read(it))
            }
            Question::SessionEnded(id) => ends_session_of(*id),
            Question::ClaimLost(id) => ends_session_of(*id) || loses_claim(step, *id),
            Question::Refused { server, party } => {
                let refusal = Refusal::of(step, world);
                let own = refusal.filter(|it| (it.server, it.party) == (*server, *party));
                self.refusal = own.or(self.refusal);
                false
            }
            Question::TwoLeaders(..) => Rivalry::of(world).is_some(),
            Question::Backup(name, trouble) => {
                BackupFailure::of(name, world).is_some_and(|it| it.trouble() == *trouble)
            }
            Question::Restore {
                server, is_undone, ..
            } => (self.restores.pass(step, world))
                .is_some_and(|it| (it.server, it.is_undone()) == (*server, *is_undone)),
            Question::Broken(property) => {
                state.monitor.verdicts().of(*property).violation().is_some()
            }
            _ => false,
        };
    }

    fn is_own_stale_read(&self, answer: &BadAnswer) -> bool {
        matches!(answer.flaw, AnswerFlaw::Stale { .. })
            && self.request.as_ref().is_some_and(|it| {
                it.client == answer.client && it.entries.contains(&(answer.entry as usize))
            })
    }

    /// `None` if the fact has arisen by the end of a replay.
    pub(super) fn ending(&self, state: &State) -> Option<ReplayEnding> {
        let world = &state.world;
        match &self.question {
            _ if self.has_arisen => None,
            Question::Gone(record) => self.fate(record, state),
            Question::Failed(_) | Question::Unanswered(..) | Question::Waiting(_) => {
                self.request.as_ref()?.reply(world, self.error, self.tail)
            }
            Question::Won(_) | Question::NotWon(_) if let Some(id) = servers::leader(world) => {
                Some(ReplayEnding::Leads(id))
            }
            _ => (!self.lasts(world)).then_some(ReplayEnding::Otherwise),
        }
    }

    /// Whether the question is about a state, and `world` has it.
    fn lasts(&self, world: &World) -> bool {
        match self.question {
            Question::Waiting(_) if let Some(request) = &self.request => request.lacks_reply(world),
            Question::NoLeader | Question::NoMajority(_) => !Service::of(world).takes_writes(),
            Question::NotServing(id) => !servers::serves(world.host(id)),
            Question::Refused { .. } => self.refusal.is_some_and(|it| it.lasts(world)),
            Question::Watch { .. } => notifications(&self.question, world) <= self.notifications,
            _ => false,
        }
    }

    fn fate(&self, record: &Record, state: &State) -> Option<ReplayEnding> {
        let (writes, mut logs) = (state.writes(), LogIndex::default());
        let is_gone = |write: &WriteState| match self.was_confirmed {
            true => write.is_broken_promise(),
            false => write.fate.gone().is_some(),
        };
        if let Some(request) = self.request.as_ref().filter(|it| it.entries.len() == 1) {
            let write = writes.of_request(request.client, request.entries.start as u32, &mut logs);
            return match write.fate.was_committed() && write.fate.gone().is_none() {
                true => Some(ReplayEnding::Kept),
                // A write that is not even proposed is missing from the data all the same.
                false => {
                    (self.was_confirmed && !is_gone(&write)).then_some(ReplayEnding::Otherwise)
                }
            };
        }
        let kind = discriminant(&record.txn.body);
        let mut alike = writes
            .transactions()
            .filter(|it| discriminant(&it.txn.body) == kind);
        let is_any_gone = alike.any(|it| is_gone(&writes.state(writes.id_of(it), &mut logs)));
        (!is_any_gone).then_some(ReplayEnding::Otherwise)
    }
}

const fn is_about_znode(error: ErrorCode) -> bool {
    matches!(
        error,
        ErrorCode::NoNode
            | ErrorCode::NodeExists
            | ErrorCode::BadVersion
            | ErrorCode::NotEmpty
            | ErrorCode::NoAuth
            | ErrorCode::NoChildrenForEphemerals
            | ErrorCode::BadArguments
    )
}

fn is_leading(status: Option<Status>) -> bool {
    status.is_some_and(|it| it.role == Role::Leading)
}

fn loses_claim(step: &Step, own: ClientId) -> bool {
    step.outcomes.iter().any(|it| {
        matches!(it, Outcome::Recipe { client, standing, .. }
            if *client == own && standing.state == RecipeState::Lost)
    })
}

/// How many the watch of a question has had.
fn notifications(question: &Question, world: &World) -> usize {
    let Question::Watch { client, path, .. } = question else {
        return 0;
    };
    let client = world.clients().get(usize::from(client.0));
    let events = client.into_iter().flat_map(|it| &it.events);
    events.filter(|it| it.event.path.starts_with(path)).count()
}
