//! Explains a request that has failed, got no answer or read old data.

use std::sync::Arc;

use zablab_sim::world::End::Server;
use zablab_sim::world::{End, World};
use zablab_store::base::ServerId;
use zablab_store::model::{ErrorCode, Request, TxnBody};

use super::{Explainer, Incidents};
use crate::facts::incidents::{AnswerFlaw, BadAnswer, Incident, MessageFault};
use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::{
    Answer, Asked, ExpiryReason, Hindrance, Need, Obstacle, Question, Transit, Wait, requests,
    servers, times_out,
};
use crate::facts::writes::WriteId;

impl Explainer<'_> {
    /// The newest of each client. An answer that is stale or missing says more than an error.
    pub(super) fn bad_answers(self, incidents: &Incidents) -> Vec<Answer> {
        let newest = self
            .writes
            .world()
            .clients()
            .iter()
            .rev()
            .filter_map(|client| {
                let own = incidents.iter().filter_map(|(step, it)| match it {
                    Incident::BadAnswer(it)
                        if it.client == client.id
                            && it.flaw != AnswerFlaw::CommittedUnknowingly =>
                    {
                        Some((*step, it))
                    }
                    _ => None,
                });
                own.max_by_key(|(step, it)| {
                    (
                        !matches!(it.flaw, AnswerFlaw::Error(_)),
                        *step,
                        std::cmp::Reverse(it.entry),
                    )
                })
            });
        newest
            .take(3)
            .filter_map(|(step, it)| self.bad_answer(step, it, incidents))
            .collect()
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
                all.extend(losses(incidents, (&all, world), server));
                let need = Need::OwnTree { server, missing };
                self.answer(Wait::new(Question::Stale(asked), need, all), world)
            }
            AnswerFlaw::Error(error) => self.error(asked, error, world),
            AnswerFlaw::SessionExpired => self.expiry(asked, step)?,
            AnswerFlaw::Unanswered | AnswerFlaw::CommittedUnknowingly => {
                let wait = requests::oldest(world, world.clients().get(index)?)?;
                let record = self.writes.record(WriteId::request(bad.client, bad.entry));
                let question = Question::Unanswered(
                    asked.clone(),
                    record.is_some_and(|it| self.writes.takes_effect(it)),
                );
                let mut all = wait.hindrances;
                let sent = self
                    .writes
                    .invocation(WriteId::request(bad.client, bad.entry))?;
                if let Some(server) = sent.server {
                    let lost = losses(incidents, (&all, world), server);
                    all.retain(|it| lost.is_none() || it.obstacle != Obstacle::Disconnected);
                    all.splice(..0, lost);
                }
                self.answer(Wait::new(question, wait.need, all), world)
            }
        };
        answer.steps[0] = Some(decided);
        Some(answer)
    }

    /// A znode, or the parent of a new one, may be missing because its create is gone.
    fn error(self, asked: Asked, error: ErrorCode, world: &World) -> Answer {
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

    fn expiry(self, asked: Asked, step: u64) -> Option<Answer> {
        let (timeline, own) = (self.timeline, End::Client(asked.client));
        let (after, index) = (timeline.world_at(step + 1), usize::from(asked.client.0));
        let client = &after.clients()[index];
        let last = timeline
            .steps(step..step + 1)
            .pop()
            .filter(|it| times_out(it, client));
        let (reason, at) = ExpiryReason::of((timeline, &after), client, last.as_ref());
        let wait = Wait::new(
            Question::Failed(asked),
            Need::Session,
            vec![Obstacle::Expired(reason).at(own)],
        );
        Some(Answer {
            wait,
            steps: [None, at],
        })
    }
}

/// The lost or delayed message that has just broken a connection of `server`. The state shows only
/// that the connection is gone.
fn losses(
    incidents: &Incidents,
    (known, world): (&[Hindrance], &World),
    server: ServerId,
) -> Option<Hindrance> {
    known
        .iter()
        .find(|it| matches!(it.obstacle, Obstacle::Disconnected | Obstacle::NotServing))?;
    let earlier = incidents
        .iter()
        .rev()
        .skip_while(|(step, _)| *step > world.steps());
    let mut struck = earlier.filter_map(|(_, it)| match it {
        Incident::Struck(MessageFault::Lost, it)
            if world.now() <= it.sent + world.config().tick =>
        {
            Some((Transit::Lost, it))
        }
        Incident::Struck(MessageFault::Delayed(_), it) if world.now() <= it.due => {
            Some((Transit::Delayed, it))
        }
        _ => None,
    });
    let is_own = |end: End| matches!(end, Server(_)) || known.iter().any(|it| it.party == end);
    let (transit, message) = struck.find(|(_, it)| {
        it.payload.word() != "notification"
            && [it.from, it.to].contains(&Server(server))
            && is_own(it.from)
            && is_own(it.to)
    })?;
    Some(Obstacle::Message(transit, Arc::clone(message)).at(server))
}
