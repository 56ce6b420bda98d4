//! Explains a request that has failed, got no answer or read old data.

use std::cmp::Reverse;
use std::sync::Arc;

use zablab_sim::history::Timeline;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::world::End::Server;
use zablab_sim::world::{Client, End, Message, RecipeState, RequestOutcome, World};
use zablab_store::base::{ClientId, Instant, ServerId};
use zablab_store::model::{ErrorCode, Request, TxnBody, Zxid};

use super::{Explainer, Incidents, clients};
use crate::facts::departures;
use crate::facts::incidents::{AnswerFlaw, BadAnswer, Incident};
use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::{
    Answer, Asked, Author, ClientFact, Electorate, Hindrance, LastWrite, Need, NewList, Obstacle,
    Question, Transit, Wait, disputed_path, requests, servers,
};
use crate::facts::writes::WriteId;

impl Explainer<'_> {
    /// For each client, its newest error and the newest answer that was stale or missing. An error
    /// that such an answer has followed is no longer of interest.
    pub(super) fn bad_answers(self, incidents: &Incidents) -> Vec<Answer> {
        use AnswerFlaw::{Error, Stale, Unanswered};
        let of_client = |client: &Client| {
            let newest = |is_wanted: fn(AnswerFlaw) -> bool| {
                let all = incidents
                    .iter()
                    .filter_map(|(step, incident)| match incident {
                        Incident::BadAnswer(it) if it.client == client.id && is_wanted(it.flaw) => {
                            Some((*step, it))
                        }
                        _ => None,
                    });
                all.max_by_key(|(step, bad)| (*step, Reverse(bad.entry)))
            };
            let silent = newest(|flaw| matches!(flaw, Stale { .. } | Unanswered));
            let error = newest(|flaw| matches!(flaw, Error(_)) && !flaw.is_of_ended_session())
                .filter(|error| silent.is_none_or(|other| other.0 < error.0))
                .filter(|(_, bad)| !is_expected_by_recipe(client, &bad.request));
            let answer = |(step, bad)| self.bad_answer(step, bad, incidents);
            let first = error.and_then(|(_, bad)| self.first_attempt(bad));
            let all = [
                error.and_then(answer),
                first.or_else(|| silent.and_then(answer)),
            ];
            Vec::from_iter(all.into_iter().flatten())
        };
        let clients = self.writes.world().clients().iter().rev();
        let all = clients.map(of_client).filter(|it| !it.is_empty());
        all.take(3).flatten().collect()
    }

    /// Why the attempt that has caused an error got no answer. That may be long ago.
    fn first_attempt(self, retry: &BadAnswer) -> Option<Answer> {
        let write = LastWrite::of(self.writes, retry.client, retry.entry)?;
        let Author::FirstAttempt(client, entry) = write.author else {
            return None;
        };
        self.unanswered(client, entry)
    }

    /// Why an earlier request got no answer. Only the steps during which it waited are replayed.
    pub(super) fn unanswered(self, client: ClientId, entry: u32) -> Option<Answer> {
        let first = self.writes.invocation(WriteId::request(client, entry))?;
        let RequestOutcome::Unknown { at } = first.outcome else {
            return None;
        };
        let (timeline, steps) = (self.timeline, self.timeline.briefs());
        let end = steps.first_at(Instant(at.0 + 1));
        let world = timeline.world_at(end.min(self.writes.world().steps()));
        let writes = &self.writes.in_world(&world);
        let incidents = Explainer { timeline, writes }.incidents(steps.first_at(first.invoked));
        incidents
            .iter()
            .find_map(|(step, incident)| match incident {
                Incident::BadAnswer(it)
                    if (it.client, it.entry, it.flaw)
                        == (client, entry, AnswerFlaw::Unanswered) =>
                {
                    self.bad_answer(*step, it, &incidents)
                }
                _ => None,
            })
    }

    fn bad_answer(self, step: u64, bad: &BadAnswer, incidents: &Incidents) -> Option<Answer> {
        let asked = Asked {
            client: bad.client,
            entry: bad.entry,
            request: Arc::clone(&bad.request),
        };
        let (timeline, index) = (self.timeline, usize::from(bad.client.0));
        // The server's answer is decided when it is sent.
        let decided = match bad.flaw {
            AnswerFlaw::Stale { .. } | AnswerFlaw::Error(_) => {
                timeline.index(step)?.sender.unwrap_or(step)
            }
            _ => step,
        };
        let world = &timeline.world_at(decided);
        let mut answer = match bad.flaw {
            AnswerFlaw::Stale { server, missing } => {
                let own = world.host(server).process.as_ref()?.status().leader;
                let all = servers::leader(world)
                    .or(own)
                    .map(|it| requests::from_leader(world, server, it));
                let mut all = all.unwrap_or_else(|| servers::not_serving(world, server));
                all.extend(losses(timeline, incidents, &all, world, server));
                let need = Need::OwnTree { server, missing };
                self.answer(Wait::new(Question::Stale(asked), need, all), world)
            }
            AnswerFlaw::Error(error) => self.error(asked, error, world),
            // The session's end has its own question, and the others only accompany a flaw.
            AnswerFlaw::SessionExpired | AnswerFlaw::OwnAttempt(_) | AnswerFlaw::NeverProposed => {
                return None;
            }
            AnswerFlaw::Unanswered | AnswerFlaw::CommittedUnknowingly => {
                let wait = requests::oldest(world, world.clients().get(index)?)?;
                let record = self.writes.record(WriteId::request(bad.client, bad.entry));
                let question = Question::Unanswered(
                    asked.clone(),
                    record.is_some_and(|it| self.writes.takes_effect(it)),
                );
                let (mut all, fate) = (wait.hindrances, self.fate_of(&asked, step));
                let sent = self
                    .writes
                    .invocation(WriteId::request(bad.client, bad.entry))?;
                if let Some(server) = sent.server {
                    let lost = losses(timeline, incidents, &all, world, server);
                    all.retain(|it| lost.is_none() || it.obstacle != Obstacle::Disconnected);
                    all.splice(..0, lost);
                }
                let mut answer = self.answer(Wait::new(question, wait.need, all), world);
                answer.remarks.extend(fate);
                answer
            }
        };
        answer.steps[0] = Some(decided);
        answer.at = Some(timeline.index(decided)?.at);
        Some(answer)
    }

    /// A znode, or the parent of a new one, may be missing because its create is gone.
    fn error(self, asked: Asked, error: ErrorCode, world: &World) -> Answer {
        if let Some((fact, step)) = self.cause_of_error(&asked, error, world) {
            return clients::of_fact(Question::Failed(asked), fact, [None, step]);
        }
        let path = asked.request.path().filter(|_| error == ErrorCode::NoNode);
        let lost = path.and_then(|path| {
            let path = match *asked.request {
                Request::Create { .. } => path.rsplit_once('/')?.0,
                _ => path,
            };
            let then = self.writes.in_world(world);
            let last = then
                .transactions()
                .filter(|it| it.txn.body.path() == Some(path))
                .last()?;
            let creates = matches!(last.txn.body, TxnBody::Create { .. });
            self.loss_of(&then.state(then.id_of(last), &mut LogIndex::default()))
                .filter(|_| creates)
        });
        let mut answer = self.answer(
            Wait::new(Question::Failed(asked), Need::Valid(error), Vec::new()),
            world,
        );
        if let Some(lost) = lost
            && let Question::Gone(record) = &lost.wait.question
        {
            answer
                .wait
                .hindrances
                .extend(servers::leader(world).map(|it| Obstacle::Lacked(record.zxid()).at(it)));
            answer.steps[1] = lost.steps[0];
        }
        answer
    }

    /// The list that a reconfig has asked for, as the leader saw it in the step that refused it.
    fn new_list(self, asked: &Asked) -> Option<(NewList, u64)> {
        let Request::ChangeMembers(change) = &*asked.request else {
            return None;
        };
        let id = WriteId::request(asked.client, asked.entry);
        let step = self
            .writes
            .state(id, &mut LogIndex::default())
            .proposed_in?
            - 1;
        let Server(leader) = self.timeline.index(step)?.actor.end()? else {
            return None;
        };
        let world = &self.timeline.world_at(step);
        let peer = world.host(leader).process.as_ref()?;
        let RoleState::Leading(leading) = peer.part() else {
            return None;
        };
        let list = change.applied_to(peer.ensemble())?;
        let (mut present, mut observing) = (Vec::new(), Vec::new());
        for &id in &list.voters {
            match leading.learners.get(&id) {
                _ if id == leader => present.push(id),
                Some(it) if !it.participant => observing.push(id),
                Some(it) if it.forwarding => present.push(id),
                _ => {}
            }
        }
        let new = NewList {
            of: Electorate::of(&list, list.majority_size(), true, world),
            present,
            observing,
        };
        Some((new, step))
    }

    /// What the record says about an error beyond its condition, and the step that shows it.
    fn cause_of_error(
        self,
        asked: &Asked,
        error: ErrorCode,
        world: &World,
    ) -> Option<(ClientFact, Option<u64>)> {
        if asked.request.is_reconfig() {
            let lacks_quorum = error == ErrorCode::NewConfigNoQuorum;
            let (list, step) = lacks_quorum.then(|| self.new_list(asked)).flatten().unzip();
            return Some((ClientFact::Reconfig(error, list), step));
        }
        if let Some(write) = LastWrite::of(self.writes, asked.client, asked.entry) {
            let count = self.writes.commits().committed_in(write.zxid);
            return Some((ClientFact::Written(error, write), count.map(|it| it - 1)));
        }
        let id = WriteId::request(asked.client, asked.entry);
        let path = disputed_path(self.writes.invocation(id)?)?;
        let mut earlier = self.writes.in_world(world).transactions();
        // A run that begins with imported disks has an unknown past.
        (error == ErrorCode::NoNode
            && self.timeline.monitor().origin() == Zxid::ZERO
            && !earlier.any(|it| it.txn.body.paths().contains(&path)))
        .then(|| (ClientFact::NeverCreated(path.to_owned()), None))
    }
}

/// A recipe finds out by errors what exists around its znode, and goes on.
fn is_expected_by_recipe(client: &Client, request: &Request) -> bool {
    let (Some(running), Some(path)) = (client.recipe(), request.path()) else {
        return false;
    };
    running.standing.state != RecipeState::Failed
        && (path.starts_with(&*running.path) || running.path.starts_with(path))
}

/// The lost or delayed message that has just broken a connection of `server`. The state shows only
/// that the connection is gone.
fn losses(
    timeline: &Timeline,
    incidents: &Incidents,
    known: &[Hindrance],
    world: &World,
    server: ServerId,
) -> Option<Hindrance> {
    known
        .iter()
        .find(|it| matches!(it.obstacle, Obstacle::Disconnected | Obstacle::NotServing))?;
    let is_recent = |it: &Message| world.now() <= it.due + world.config().tick;
    let (first, _) = incidents.iter().find(|(_, it)| {
        matches!(it, Incident::Struck(fault, message) if fault.is_aimed() && is_recent(message))
    })?;
    let is_own = |end: End| matches!(end, Server(_)) || known.iter().any(|it| it.party == end);
    let causes = departures::replay(timeline, *first..world.steps() + 1, drop);
    let cause = causes.into_iter().rfind(|it| {
        let ends = [it.message.from, it.message.to];
        ends.contains(&Server(server)) && ends.into_iter().all(is_own)
    })?;
    let transit = if cause.is_lost {
        Transit::Lost
    } else {
        Transit::Delayed
    };
    Some(Obstacle::Message(transit, cause.message).at(server))
}
