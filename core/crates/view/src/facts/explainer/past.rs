//! Explains a lost write, a bad answer or a victory from the state of the moments that decided it.

use std::ops::Range;
use std::sync::Arc;

use zablab_sim::check::BrokenAssumption;
use zablab_sim::history::Recorded;
use zablab_sim::world::End::Server;
use zablab_sim::world::command::CommandClass;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Cause, Command, End, Message, Outcome, World};
use zablab_store::base::ServerId;
use zablab_store::model::{ErrorCode, Record, Request, TxnBody, Zxid};

use super::Explainer;
use crate::facts::incidents::{AnswerFlaw, BadAnswer, Incident, MessageFault};
use crate::facts::servers::log_index::LogIndex;
use crate::facts::why::hindrance::{blocked, is_between, slow_link, stopped, under_way};
use crate::facts::why::{
    Answer, Asked, ExpiryReason, Hindrance, Need, Obstacle, Question, Transit, Wait, actions,
    requests, servers, times_out,
};
use crate::facts::writes::{Gone, WriteId, WriteState};

/// How many steps a PROPOSAL is followed for.
const FOLLOWED_STEPS: u64 = 2_000;

type Incidents = [(u64, Incident)];

impl Explainer<'_> {
    /// A confirmed write comes before a newer one that nobody relied on.
    pub(super) fn newest_loss(self, incidents: &Incidents) -> Option<Answer> {
        let all = incidents.iter().filter_map(|(_, it)| match it {
            Incident::Discarded(it) => Some(it),
            _ => None,
        });
        let id = self
            .writes
            .id_of(&all.max_by_key(|it| it.was_confirmed)?.record);
        self.loss_of(&self.writes.state(id, &mut LogIndex::default()))
    }

    /// `None` unless the write was proposed and is gone.
    pub fn loss_of(self, write: &WriteState) -> Option<Answer> {
        let (gone, record) = (write.fate.gone()?, write.record.as_ref()?);
        let proposed = write.proposed_in.unwrap_or(0);
        let decided = match gone {
            Gone::Overruled { leader, epoch } => self
                .writes
                .established_in(leader, epoch)
                .map(|it| it.max(proposed)),
            _ => None,
        };
        let world = decided.map_or_else(
            || self.writes.world().clone(),
            |it| self.timeline.world_at(it),
        );
        let wait = Wait::new(
            Question::Gone(Arc::clone(record)),
            Need::History(gone),
            Vec::new(),
        );
        let mut answer = self.answer(wait, &world);
        if matches!(gone, Gone::Overruled { .. } | Gone::NoDisk) {
            let then = self
                .writes
                .in_world(&world)
                .state(write.id, &mut LogIndex::default());
            for id in write.lists.voters() {
                let (obstacle, causes) = match (
                    answer.wait.need.server(),
                    self.missed(id, (record, proposed), &world),
                ) {
                    (Some(leader), _)
                        if then.on(id).durable || then.on(id).is_held() && id != leader =>
                    {
                        (Obstacle::LeftOut, self.faults_between(id, leader, &world))
                    }
                    (_, Some(causes)) => (Obstacle::Lacked(record.zxid()), causes),
                    (_, None) => self.erasure(id, (record, proposed), &world),
                };
                answer.wait.hindrances.push(obstacle.at(id));
                actions::add(&mut answer.actions, causes);
            }
        } else {
            answer.actions.extend(self.restore_that_lost(write));
        }
        let violations = self.timeline.monitor().verdicts().violations();
        let mut own = violations.filter(|it| {
            write.is_broken_promise()
                && it.property.is_of_durability()
                && it.at.0 < self.writes.world().steps()
        });
        answer.setting = own.find_map(|it| {
            it.assumption.clone().filter(|it| {
                matches!(
                    it,
                    BrokenAssumption::SwitchOff(_) | BrokenAssumption::ForceSyncOff
                )
            })
        });
        answer.steps = [
            decided
                .map(|it| it - 1)
                .or(answer.actions.last().map(|it| it.at_step)),
            proposed.checked_sub(1),
        ];
        answer.is_cause_known = !answer.actions.is_empty() || gone == Gone::Displaced;
        Some(answer)
    }

    /// An earlier restore may have kept the write, so this is the last one that still found it.
    fn restore_that_lost(self, write: &WriteState) -> Option<Recorded> {
        let all = actions::so_far(self.timeline, self.writes.world()).iter();
        let mut restores = all.filter(|it| {
            Some(it.at_step) >= write.proposed_in
                && (matches!(*it.command, Command::Vault(VaultOrder::Restore(_)))
                    || matches!(it.command.class(), CommandClass::Restore(_)))
        });
        let first = restores.clone().next();
        let last = restores.rfind(|it| {
            let before = self.timeline.world_at(it.at_step);
            let then = self.writes.in_world(&before);
            let state = then.state(write.id, &mut LogIndex::default());
            state.fate.gone().is_none()
        });
        last.or(first).cloned()
    }

    fn faults_between(self, party: ServerId, other: ServerId, world: &World) -> Vec<Recorded> {
        let mut all = blocked(world, Server(party), Server(other));
        all.extend(slow_link(world, Server(party), Server(other)));
        actions::behind(&all, self.timeline, world)
    }

    /// The worlds just after each crash in `steps` that leave this server down.
    fn stops(self, id: ServerId, steps: Range<u64>) -> impl Iterator<Item = World> {
        let deaths = (steps.start.saturating_sub(1)..steps.end)
            .filter(move |it| self.timeline.index(*it).is_some_and(|it| it.died));
        let worlds = deaths.map(move |it| self.timeline.world_at(it + 1));
        worlds.filter(move |it| !it.host(id).is_up())
    }

    /// The causes of the first stop of a server after `since` steps.
    fn crash_of(self, id: ServerId, since: u64, until: &World) -> Vec<Recorded> {
        match self.stops(id, since..until.steps()).next() {
            Some(world) => self.causes_of_stop(id, &world),
            None => self.faults_between(id, id, until),
        }
    }

    /// What has stopped a server, and the lie of its disk if there was one.
    fn causes_of_stop(self, id: ServerId, world: &World) -> Vec<Recorded> {
        let mut found = self.faults_between(id, id, world);
        let mut earlier = actions::so_far(self.timeline, world)
            .iter()
            .filter(|_| world.host(id).disk.is_lying());
        found.extend(
            earlier
                .rfind(|it| {
                    it.command.server() == Some(id) && it.command.class().damage().is_some()
                })
                .cloned(),
        );
        found
    }

    /// Follows the PROPOSAL of a record to a server. Returns the actions that kept it away up to
    /// the moment `until`, or `None` if the server got it.
    fn missed(
        self,
        id: ServerId,
        (record, proposed): (&Record, u64),
        until: &World,
    ) -> Option<Vec<Recorded>> {
        let (timeline, first) = (self.timeline, proposed.checked_sub(1)?);
        let (mut walk, mut causes, mut sender) = (timeline.walk(first), Vec::new(), None);
        while walk.at() < until.steps().min(first + FOLLOWED_STEPS)
            && let Some(step) = walk.next(timeline)
        {
            if step.id.0 < first {
                continue;
            }
            let (world, from) = (walk.world(), *sender.get_or_insert(step.actor.end()));
            let carries = |it: &Message| {
                it.to == Server(id)
                    && it.payload.word() == "proposal"
                    && it.payload.zxid() == Some(record.zxid())
            };
            if from == Some(Server(id))
                || matches!(&step.cause, Cause::Delivered(it) if carries(it))
            {
                return world
                    .host(id)
                    .disk
                    .is_full()
                    .then(|| self.faults_between(id, id, world));
            }
            let (from, mut found) = (from?, Vec::new());
            if step.id.0 == first
                || step
                    .outcomes
                    .iter()
                    .any(|it| matches!(it, Outcome::Lost(it) if carries(it)))
            {
                found = blocked(world, Server(id), from);
                found.extend(stopped(world, from).into_iter().chain(slow_link(
                    world,
                    Server(id),
                    from,
                )));
                found.extend(under_way(world, (Server(id), from), &carries));
                found.extend(step.outcomes.iter().filter_map(|it| match it {
                    Outcome::Struck {
                        message,
                        delay: None,
                    } if is_between(message, Server(id), from) => {
                        Some(Obstacle::Message(Transit::Lost, Arc::clone(message)).at(id))
                    }
                    _ => None,
                }));
            }
            actions::add(&mut causes, actions::behind(&found, timeline, world));
        }
        // It may also have come in a snapshot, or later than it was followed.
        let mut damage = actions::so_far(timeline, until).iter().filter(|it| {
            it.at_step > first
                && it.command.server() == Some(id)
                && it.command.class().damage().is_some()
        });
        let had = damage.any(|it| {
            let before = timeline.world_at(it.at_step);
            self.writes
                .in_world(&before)
                .place(
                    id,
                    self.writes.id_of(record),
                    record.zxid(),
                    &mut LogIndex::default(),
                )
                .is_held()
        });
        (!had).then_some(causes)
    }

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
                let mut answer = self.answer(Wait::new(Question::Stale(asked), need, all), world);
                if answer.actions.is_empty() {
                    answer.actions = self.earlier_freeze(&answer.wait, server, world);
                    answer.is_cause_known |= !answer.actions.is_empty();
                }
                answer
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
                let mut answer = self.answer(Wait::new(question, wait.need, all), world);
                let name = &world.clients()[index].name;
                let ends = actions::so_far(timeline, self.writes.world()).iter().rfind(|it| {
                    it.at_step <= step && it.at >= sent.invoked
                        && matches!(&*it.command, Command::Drop { client } | Command::Expire { client } if client == name)
                });
                actions::add(&mut answer.actions, Vec::from_iter(ends.cloned()));
                if let Some(server) = sent.server.filter(|_| answer.actions.is_empty()) {
                    answer.actions =
                        self.interruptions(server, timeline.briefs().first_at(sent.invoked), world);
                }
                // Without some fault, a request does not stay unanswered.
                answer.is_cause_known = !answer.actions.is_empty()
                    || answer
                        .wait
                        .hindrances
                        .iter()
                        .any(|it| it.obstacle == Obstacle::NotStarted);
                match answer.is_cause_known {
                    true => answer,
                    false => self
                        .expiry(asked, step)
                        .filter(|it| it.is_cause_known)
                        .unwrap_or(answer),
                }
            }
        };
        answer.steps[0] = Some(decided);
        Some(answer)
    }

    /// A message that seems to travel may have waited for a frozen server, which has resumed since.
    fn earlier_freeze(self, wait: &Wait, server: ServerId, until: &World) -> Vec<Recorded> {
        let sent = wait.hindrances.iter().find_map(|it| match &it.obstacle {
            Obstacle::Message(_, message) => Some(message.step.0),
            _ => None,
        });
        let mut commands = actions::so_far(self.timeline, until).iter().rev();
        commands
            .find(|it| *it.command == Command::Resume(server) && Some(it.at_step) > sent)
            .filter(|_| sent.is_some())
            .map(|it| self.faults_between(server, server, &self.timeline.world_at(it.at_step)))
            .unwrap_or_default()
    }

    /// The faults that have cost a server its leader, or a leader its followers, after `since`
    /// steps. They may have been repaired before anybody noticed them.
    fn interruptions(self, server: ServerId, since: u64, until: &World) -> Vec<Recorded> {
        let (then, mut found) = (
            self.timeline.world_at(since),
            self.crash_of(server, since, until),
        );
        let leader = then
            .host(server)
            .process
            .as_ref()
            .and_then(|it| it.status().leader);
        if let Some(leader) =
            leader.filter(|_| found.is_empty() && !servers::serves(until.host(server)))
        {
            found = [
                self.faults_between(leader, server, &then),
                self.crash_of(leader, since, until),
            ]
            .concat();
            if found.is_empty() && servers::leader(&then) != Some(leader) {
                found.extend(
                    then.ensemble()
                        .voters
                        .iter()
                        .flat_map(|it| self.faults_between(*it, leader, &then)),
                );
            }
        }
        actions::add(&mut found, self.faults_between(server, server, &then));
        found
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
        answer.is_cause_known = matches!(
            error,
            ErrorCode::NoNode
                | ErrorCode::NodeExists
                | ErrorCode::BadVersion
                | ErrorCode::NotEmpty
                | ErrorCode::NoAuth
                | ErrorCode::NoChildrenForEphemerals
                | ErrorCode::BadArguments
        );
        if let Some(lost) = lost
            && let Question::Gone(record) = &lost.wait.question
        {
            answer
                .wait
                .hindrances
                .extend(servers::leader(world).map(|it| Obstacle::Lacked(record.zxid()).at(it)));
            (answer.actions, answer.steps[1], answer.is_cause_known) =
                (lost.actions, lost.steps[0], lost.is_cause_known);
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
        let world = timeline.world_at(at.unwrap_or(step));
        let mut faults = requests::connecting(&world, world.clients().get(index)?);
        faults.extend(stopped(&world, own));
        let actions = match reason {
            ExpiryReason::Ordered => Vec::from_iter(
                actions::so_far(timeline, &after)
                    .iter()
                    .find(|it| Some(it.at_step) == at)
                    .cloned(),
            ),
            ExpiryReason::Unknown => Vec::new(),
            _ => actions::behind(&faults, timeline, &world),
        };
        let wait = Wait::new(
            Question::Failed(asked),
            Need::Session,
            vec![Obstacle::Expired(reason).at(own)],
        );
        Some(Answer {
            wait,
            steps: [None, at],
            setting: None,
            scripted: Vec::new(),
            is_cause_known: !actions.is_empty(),
            actions,
        })
    }

    pub(super) fn newest_victory(self, incidents: &Incidents) -> Option<Answer> {
        let (step, victory) = incidents.iter().rev().find_map(|(step, it)| match it {
            Incident::Won(it) => Some((*step, it)),
            _ => None,
        })?;
        let leader = victory.leader;
        self.writes
            .world()
            .host(leader)
            .process
            .as_ref()
            .filter(|it| it.status().leader == Some(leader))?;
        let world = &self.timeline.world_at(step);
        let absent = victory
            .absent
            .iter()
            .flat_map(|id| servers::of_voter(world, *id, leader, true));
        let mut answer = self.answer(
            Wait::new(
                Question::Won(leader),
                Need::BestVote(victory.closest),
                absent.collect(),
            ),
            world,
        );
        answer.is_cause_known |= victory.absent.is_empty();
        // A voter with a higher id would have won with an equal log, so it is named too.
        let best = world.host(leader).process.as_ref()?.initial_vote().zxid;
        let write = self
            .writes
            .state(self.writes.named_by(best), &mut LogIndex::default());
        for &id in world
            .ensemble()
            .voters
            .iter()
            .rev()
            .filter(|it| !victory.absent.contains(it))
        {
            let is_rival = id > leader || victory.closest.is_some_and(|it| it.worse.leader == id);
            let is_behind = world
                .host(id)
                .process
                .iter()
                .any(|it| it.initial_vote().zxid < best);
            if let Some(it) = write
                .record
                .as_deref()
                .zip(write.proposed_in)
                .filter(|_| is_rival && is_behind)
            {
                answer
                    .wait
                    .hindrances
                    .insert(0, Obstacle::Lacked(best).at(id));
                answer.steps[1] = it.1.checked_sub(1);
                let mut causes = self
                    .missed(id, it, world)
                    .unwrap_or_else(|| self.erasure(id, it, world).1);
                // A missed write does not explain why the rival has no data at all.
                let mut process = world.host(id).process.iter();
                if process.any(|it| it.initial_vote().zxid <= Zxid::ZERO) {
                    let mut all = actions::so_far(self.timeline, world).iter();
                    causes.extend(all.rfind(|it| *it.command == Command::Wipe(id)).cloned());
                }
                actions::add(&mut answer.actions, causes);
            }
        }
        let is_level = victory.closest.is_none_or(|it| {
            (it.better.peer_epoch, it.better.zxid) == (it.worse.peer_epoch, it.worse.zxid)
        });
        answer.is_cause_known = answer.is_cause_known && is_level || !answer.actions.is_empty();
        answer.steps[0] = Some(step);
        // Once the run has moved on, an election that no fault decided raises no question.
        let mut later = actions::so_far(self.timeline, self.writes.world())
            .iter()
            .filter(|it| it.at_step > step);
        (!answer.actions.is_empty() || !later.any(|it| it.command.class().is_fault()))
            .then_some(answer)
    }

    /// What has taken a write from a server that got it after `since` steps, and the commands
    /// behind that.
    fn erasure(
        self,
        id: ServerId,
        (record, since): (&Record, u64),
        until: &World,
    ) -> (Obstacle, Vec<Recorded>) {
        let damage = actions::so_far(self.timeline, until).iter().rfind(|it| {
            it.at_step >= since
                && it.command.server() == Some(id)
                && it.command.class().damage().is_some()
        });
        if let Some(damage) = damage {
            return (Obstacle::LostCopy, vec![damage.clone()]);
        }
        let survived = |world: &World| {
            let (then, write) = (self.writes.in_world(world), self.writes.id_of(record));
            let place = then.place(id, write, record.zxid(), &mut LogIndex::default());
            place.durable
        };
        let mut stops = self.stops(id, since..until.steps());
        match stops.next() {
            // A copy that has outlived its crashes was cut off after the last of them, by a leader
            // that lacked it.
            Some(first) if survived(&first) => {
                let last = stops.take_while(survived).last().unwrap_or(first);
                (Obstacle::LeftOut, self.causes_of_stop(id, &last))
            }
            _ => (Obstacle::LostCopy, self.crash_of(id, since, until)),
        }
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
