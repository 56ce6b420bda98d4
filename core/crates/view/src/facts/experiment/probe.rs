//! Recognises the fact of a question in another run, whose steps and zxids differ.
//!
//! A request is known by the command that has sent it, and all else by a server, a client, a
//! backup or a property. A state is checked at the corresponding moment, and an event may come up
//! to [`EVENT_TAIL`] later.

use std::mem::discriminant;
use std::ops::Range;

use zablab_sim::history::{Recorded, Timeline};
use zablab_sim::protocol::zab::state::{Role, Status};
use zablab_sim::world::{Actor, Command, End, Invocation, RequestOutcome, Step, World};
use zablab_store::base::{ClientId, Duration, Instant, ServerId};
use zablab_store::model::{ErrorCode, Record};

use super::trial::State;
use crate::facts::explainer::Explainer;
use crate::facts::incidents::{AnswerFlaw, bad_answers};
use crate::facts::servers::log_index::LogIndex;
use crate::facts::service::Service;
use crate::facts::why::actions::so_far;
use crate::facts::why::{Answer, Need, Question, servers};
use crate::facts::writes::{WriteId, WriteState};

const EVENT_TAIL: Duration = Duration::from_s(2);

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
    /// The error that a failed request has got from a server.
    error: Option<ErrorCode>,
    /// Whether a write that is gone had got its OK.
    was_confirmed: bool,
    /// The original step of the command that the question is about, such as its request.
    pub(super) command: Option<u64>,
    /// The client of the request, and the part of its history that stands for it. A recipe chooses
    /// its requests itself, so any of its later ones does.
    requests: Option<(ClientId, Range<usize>)>,
    /// How long a replay goes on after the moment of the question.
    pub(super) tail: Duration,
    /// The server that has last begun to lead.
    winner: Option<ServerId>,
    is_past_moment: bool,
    has_arisen: bool,
}

impl Probe {
    /// Also returns the moment up to which commands can have had a part in the fact.
    pub(super) fn of(explainer: Explainer<'_>, answer: &Answer) -> Option<(Self, World)> {
        let (timeline, writes) = (explainer.timeline, explainer.writes);
        let (now, question) = (writes.world(), &answer.wait.question);
        let error = match answer.wait.need {
            // A replay repeats a retry whether or not the first attempt has failed.
            Need::Valid(error) if is_about_znode(error) => return None,
            Need::Valid(error) => Some(error),
            _ => None,
        };
        let write = match question {
            Question::Gone(record) => Some(writes.id_of(record)),
            Question::Stale(it)
            | Question::Failed(it)
            | Question::Unanswered(it, _)
            | Question::Waiting(it) => Some(WriteId::request(it.client, it.entry)),
            _ => None,
        };
        let mut probe = Self {
            question: question.clone(),
            error,
            was_confirmed: write.is_some_and(|id| {
                writes
                    .state(id, &mut LogIndex::default())
                    .is_broken_promise()
            }),
            command: None,
            requests: None,
            tail: EVENT_TAIL,
            winner: None,
            is_past_moment: false,
            has_arisen: false,
        };
        let mut event = answer.steps.into_iter().flatten().max().map(|it| it + 1);
        if let Some(WriteId::Request { client, entry }) = write {
            let entry = entry as usize;
            probe.requests = Some((client, entry..entry + 1));
            probe.command = command_of(timeline, now, client, entry);
            let ended = end_of(&now.clients()[usize::from(client.0)].history[entry]);
            event = ended.map(|at| timeline.briefs().first_at(Instant(at.0 + 1)));
        }
        // Whether a write is kept may show only after later repairs.
        let is_over = question.is_of_past() && !matches!(question, Question::Gone(_));
        let moment = match event.filter(|steps| is_over && *steps < now.steps()) {
            Some(steps) => timeline.world_at(steps),
            None => now.clone(),
        };
        if !question.is_of_past() {
            probe.tail = probe.remaining(now).divided_by(2);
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

    pub(super) const fn needs_checker(&self) -> bool {
        matches!(self.question, Question::Gone(_) | Question::Stale(_))
    }

    pub(super) const fn has_arisen(&self) -> bool {
        self.has_arisen
    }

    /// `world` is where a replay begins.
    pub(super) fn begin(&mut self, world: &World) {
        let leads =
            |id: &ServerId| is_leading(world.host(*id).process.as_ref().map(|it| it.status()));
        self.winner = servers::leader(world).or_else(|| world.config().machines().find(leads));
        if let Some((client, entries)) = &mut self.requests {
            let client = world.clients().get(usize::from(client.0));
            let made = client.map_or(0, |it| it.history.len());
            if entries.start >= made {
                *entries = made..if self.command.is_some() {
                    made
                } else {
                    usize::MAX
                };
            }
        }
    }

    pub(super) fn before_command(&mut self, recorded: &Recorded, world: &World) {
        if let Some((client, entries)) = &mut self.requests
            && self.command == Some(recorded.at_step)
            && let Some(client) = world.clients().get(usize::from(client.0))
        {
            *entries = client.history.len()..client.history.len() + 1;
        }
    }

    pub(super) fn pass_moment(&mut self, world: &World) {
        self.is_past_moment = true;
        self.has_arisen |= self.is_outcome_of_election(world);
    }

    pub(super) fn pass(&mut self, step: &Step, state: &State) {
        if let Actor::Server(id) = step.actor
            && is_leading(step.after)
            && !is_leading(step.before)
        {
            self.winner = Some(id);
            self.has_arisen |= self.is_past_moment && self.is_outcome_of_election(&state.world);
        }
        self.has_arisen |= match &self.question {
            Question::Stale(_) => bad_answers(step, &state.writes()).iter().any(|it| {
                matches!(it.flaw, AnswerFlaw::Stale { .. })
                    && self.requests.as_ref().is_some_and(|(client, entries)| {
                        it.client == *client && entries.contains(&(it.entry as usize))
                    })
            }),
            _ => false,
        };
    }

    fn is_outcome_of_election(&self, _world: &World) -> bool {
        match self.question {
            Question::Won(id) => self.winner == Some(id),
            _ => false,
        }
    }

    /// `None` if the fact has arisen by the end of a replay.
    pub(super) fn ending(&self, state: &mut State) -> Option<ReplayEnding> {
        let world = &state.world;
        match &self.question {
            _ if self.has_arisen => None,
            Question::Gone(record) => self.fate(record, state),
            Question::Failed(_) | Question::Unanswered(..) | Question::Waiting(_) => {
                self.reply(world)
            }
            Question::Won(_) => {
                Some(servers::leader(world).map_or(ReplayEnding::Otherwise, ReplayEnding::Leads))
            }
            _ => (!self.lasts(world)).then_some(ReplayEnding::Otherwise),
        }
    }

    /// Whether the question is about a state, and `world` has it.
    fn lasts(&self, world: &World) -> bool {
        match self.question {
            Question::Waiting(_) => self.asked(world).any(|it| end_of(it).is_none()),
            Question::NoLeader | Question::NoMajority(_) => !Service::of(world).takes_writes(),
            Question::NotServing(id) => !servers::serves(world.host(id)),
            _ => false,
        }
    }

    fn asked<'a>(&self, world: &'a World) -> impl Iterator<Item = &'a Invocation> {
        let (client, entries) = self.requests.clone().unzip();
        let client = client.and_then(|id| world.clients().get(usize::from(id.0)));
        let entries = entries.into_iter().flatten();
        entries.map_while(move |entry| Some(&**client?.history.get(entry)?))
    }

    /// A request that fails in another way, or sooner, has no better ending.
    fn reply(&self, world: &World) -> Option<ReplayEnding> {
        let mut ending = None;
        for asked in self.asked(world) {
            match &asked.outcome {
                RequestOutcome::Told { reply, .. } if Some(reply.outcome()) != self.error => {
                    ending.get_or_insert(ReplayEnding::Reply(reply.outcome()));
                }
                // A recipe may always have a new request under way.
                RequestOutcome::Pending
                    if self.command.is_none() && world.now().since(asked.invoked) < self.tail => {}
                _ => return None,
            }
        }
        // A recipe may have had no reason to make the request.
        ending.or(self.command.is_none().then_some(ReplayEnding::Otherwise))
    }

    fn fate(&self, record: &Record, state: &State) -> Option<ReplayEnding> {
        let (writes, mut logs) = (state.writes(), LogIndex::default());
        let is_gone = |write: &WriteState| match self.was_confirmed {
            true => write.is_broken_promise(),
            false => write.fate.gone().is_some(),
        };
        if let Some((client, entries)) = self.requests.as_ref().filter(|it| it.1.len() == 1) {
            let write = writes.of_request(*client, entries.start as u32, &mut logs);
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

const fn end_of(asked: &Invocation) -> Option<Instant> {
    match asked.outcome {
        RequestOutcome::Pending => None,
        RequestOutcome::Told { at, .. }
        | RequestOutcome::Unknown { at }
        | RequestOutcome::Expired { at } => Some(at),
    }
}

/// The step of the command that has made a request, or `None` for that of a recipe.
fn command_of(timeline: &Timeline, now: &World, client: ClientId, entry: usize) -> Option<u64> {
    let client = &now.clients()[usize::from(client.0)];
    let at = client.history[entry].invoked;
    let earlier = (0..entry)
        .rev()
        .take_while(|it| client.history[*it].invoked == at);
    let mut commands = so_far(timeline, now).iter().filter(|it| {
        it.at == at
            && matches!(*it.command, Command::Invoke { .. } | Command::Close { .. })
            && it.command.client() == Some(&client.name)
    });
    Some(commands.nth(earlier.count())?.at_step)
}
