//! Recognises the fact of a question in another run, whose steps and zxids differ.
//!
//! A request is known by the command that has sent it, a write and a watch by what they do, and an
//! election and a rule's backup by their time. All else is known by a server, a client, a name or a
//! property. A state is checked at the corresponding moment, and an event may come up to
//! [`EVENT_TAIL`] later.

use zablab_sim::history::Recorded;
use zablab_sim::protocol::zab::state::{Role, Status};
use zablab_sim::world::{Actor, End, Outcome, RecipeState, Step, World};
use zablab_store::base::{ClientId, Duration, Instant, ServerId, SessionId};
use zablab_store::model::ErrorCode;

use super::moment;
use super::request::{TrackedRequest, reply_to};
use super::trial::State;
use super::watch::TrackedWatch;
use super::write::TrackedWrite;
use crate::facts::explainer::Explainer;
use crate::facts::incidents::{AnswerFlaw, BadAnswer, bad_answers};
use crate::facts::service::{Service, runs};
use crate::facts::vault_events;
use crate::facts::why::anomalies::{BackupFailure, Restores, Rivalry};
use crate::facts::why::{
    Answer, Author, Claim, ClientFact, Need, Question, Refusal, ends_session, servers,
};

pub(super) const EVENT_TAIL: Duration = Duration::from_s(2);

/// How a run ends that lacks the fact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayEnding {
    /// It lacks what the fact is about, such as the election or the change that a watch reports.
    /// So it does not show whether the fact would have arisen.
    NoOccasion,
    Kept,
    /// The write is gone too, but its client has not got OK.
    Unconfirmed,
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
    /// The write that is gone, that a read has lacked, or that a watch should have reported.
    write: Option<TrackedWrite>,
    watch: Option<TrackedWatch>,
    claim: Option<Claim>,
    /// The newest refusal between the two parties of the question.
    refusal: Option<Refusal>,
    restores: Restores,
    /// Whether the latest election has ended as the question says.
    is_same_election: bool,
    /// Until the replay has reached this time of the original run, a like event is another one.
    not_before: Option<Instant>,
    is_past_moment: bool,
    /// Whether the replay has had the session, claim, backup or restore of the question.
    has_occasion: bool,
    has_arisen: bool,
}

impl Probe {
    /// Also returns the moment up to which commands can have had a part in the fact.
    pub(super) fn of(explainer: Explainer<'_>, answer: &Answer) -> Option<(Self, World)> {
        let (timeline, writes) = (explainer.timeline, explainer.writes);
        let (now, question) = (writes.world(), &answer.wait.question);
        let (mut refusal, mut watch, mut claim, mut missing) = (None, None, None, None);
        match &answer.wait.need {
            Need::OwnTree { missing: zxid, .. } => missing = Some(*zxid),
            Need::Client(fact) => match &**fact {
                // A replay repeats a retry whether or not the first attempt has failed.
                ClientFact::Written(_, it) if matches!(it.author, Author::FirstAttempt(..)) => {
                    return None;
                }
                ClientFact::Refused(it) => refusal = Some(*it),
                ClientFact::ClaimLost(it) => claim = Some(it.claim.clone()),
                ClientFact::Watch(gap) => {
                    (watch, missing) = (Some(TrackedWatch::new(explainer, gap)?), Some(gap.due));
                }
                _ => {}
            },
            _ => {}
        }
        let record = match question {
            Question::Gone(record) => Some(record),
            _ => missing.and_then(|it| writes.with_zxid(it).next()),
        };
        let write = record.map(|it| TrackedWrite::new(explainer, it));
        let request = (question.request(writes)).and_then(|it| TrackedRequest::of(explainer, it));
        let error = (request
            .as_ref()
            .and_then(|it| reply_to(it.asked(now).next()?)))
        .filter(|_| matches!(question, Question::Failed(_)));
        let event = moment::end_of_event(timeline, now, answer, request.as_ref(), watch.as_ref());
        let moment = match event.filter(|steps| *steps < now.steps()) {
            Some(steps) => timeline.world_at(steps),
            None => now.clone(),
        };
        let mut probe = Self {
            question: question.clone(),
            command: (request.as_ref().and_then(|it| it.command))
                .or_else(|| moment::order_of(timeline, &moment, question)),
            tail: EVENT_TAIL,
            not_before: (write.as_ref().and_then(|it| it.not_before))
                .or_else(|| moment::earliest(explainer, &moment, question)),
            request,
            error,
            write,
            watch,
            claim,
            refusal,
            restores: Restores::default(),
            is_same_election: false,
            is_past_moment: false,
            has_occasion: false,
            has_arisen: false,
        };
        if probe.lasts(&moment) {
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

    /// Whether the faults that make the occasion are named if no other one is to blame. That a
    /// server was stopped for its restore, or so that a request could be made, explains nothing.
    pub(super) const fn blames_occasion(&self) -> bool {
        !matches!(
            self.question,
            Question::Restore { .. } | Question::Failed(_)
        )
    }

    pub(super) const fn needs_checker(&self) -> bool {
        self.write.is_some() || matches!(self.question, Question::Stale(_) | Question::Broken(_))
    }

    pub(super) const fn has_arisen(&self) -> bool {
        self.has_arisen
    }

    /// `world` is where a replay begins.
    pub(super) fn begin(&mut self, world: &World) {
        self.not_before.take_if(|it| *it < world.now());
        self.request.iter_mut().for_each(|it| it.begin(world));
        self.write.iter_mut().for_each(|it| it.begin(world));
        self.watch.iter_mut().for_each(|it| it.begin(world));
    }

    /// The replay has just performed this command, which has led to `world`.
    pub(super) fn note_command(&mut self, recorded: &Recorded, world: &World) {
        self.has_occasion |= self.latest_start() == Some(recorded.at_step);
        (self.request.iter_mut()).for_each(|it| it.note_command(recorded, world));
        (self.write.iter_mut()).for_each(|it| it.note_command(recorded, world));
    }

    /// The replay stands at `world`, which corresponds to this time of the original run.
    pub(super) fn reach(&mut self, original: Instant, world: &World) {
        if self.not_before.take_if(|it| *it <= original).is_some() {
            self.request.iter_mut().for_each(|it| it.skip_ended(world));
            self.write.iter_mut().for_each(|it| it.from = world.steps());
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
        let client = (self.client()).and_then(|id| world.clients().get(usize::from(id.0)));
        let ends_own_session = || client.is_some_and(|it| ends_session(step, it));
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
            Question::Watch { .. } => {
                if let Some((watch, change)) = self.watch.as_mut().zip(self.write.as_ref()) {
                    watch.pass(step, change, state);
                }
                false
            }
            Question::SessionEnded(_) => {
                self.has_occasion |= client.is_some_and(|it| it.session != SessionId(0));
                ends_own_session()
            }
            Question::ClaimLost(id) => {
                self.has_occasion |= client.and_then(|it| Claim::of(it.recipe()?)) == self.claim;
                self.has_occasion && (ends_own_session() || loses_claim(step, *id))
            }
            Question::Refused { server, party } => {
                let refusal = Refusal::of(step, world);
                let own = refusal.filter(|it| (it.server, it.party) == (*server, *party));
                self.refusal = own.or(self.refusal);
                false
            }
            Question::TwoLeaders(..) => Rivalry::of(world).is_some(),
            Question::Backup(name, trouble) => {
                let vault = world.vault();
                let own = match moment::rule_of(name, *trouble, world) {
                    None => (vault.get(name).is_some() || vault.is_schedule(name)).then_some(name),
                    rule => (vault_events(step).map(|it| it.backup()))
                        .find(|it| moment::rule_of(it, *trouble, world) == rule),
                };
                self.has_occasion |= own.is_some();
                let failure = own.and_then(|it| BackupFailure::of(it, world));
                failure.is_some_and(|it| it.trouble() == *trouble)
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
        let given = |has_occasion: bool| match has_occasion {
            true => ReplayEnding::Otherwise,
            false => ReplayEnding::NoOccasion,
        };
        Some(match (&self.question, servers::leader(world)) {
            _ if self.has_arisen || self.request.is_none() && self.lasts(world) => return None,
            (Question::Gone(_), _) => self.write.as_ref()?.fate(state)?,
            (Question::Watch { .. }, _) => self.watch.as_ref()?.ending(world)?,
            (Question::Failed(_) | Question::Unanswered(..) | Question::Waiting(_), _) => {
                self.request.as_ref()?.reply(world, self.error, self.tail)?
            }
            (Question::Stale(_), _) => given(
                (self.request.as_ref()?.asked(world)).any(|it| reply_to(it).is_some())
                    && self.write.iter().all(|it| !it.found(state).is_empty()),
            ),
            (Question::Won(own), Some(id)) if id != *own => ReplayEnding::Leads(id),
            (Question::NotWon(own), Some(id)) if id == *own => ReplayEnding::Leads(id),
            (
                Question::Won(_)
                | Question::NotWon(_)
                | Question::SessionEnded(_)
                | Question::ClaimLost(_)
                | Question::Backup(..)
                | Question::Restore { .. },
                _,
            ) => given(self.has_occasion),
            _ => ReplayEnding::Otherwise,
        })
    }

    /// Whether the question is about a state, and `world` has it.
    fn lasts(&self, world: &World) -> bool {
        match self.question {
            Question::Waiting(_) if let Some(request) = &self.request => request.lacks_reply(world),
            Question::NoLeader | Question::NoMajority(_) => !Service::of(world).takes_writes(),
            Question::NotServing(id) => !servers::serves(world.host(id)),
            Question::Refused { .. } => self.refusal.is_some_and(|it| it.lasts(world)),
            _ => false,
        }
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
