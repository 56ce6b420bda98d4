//! Remembers the lost messages, crashes and timeouts that have broken a connection between two
//! servers. The state of a later moment shows only that somebody is disconnected or votes, and not
//! what began it.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use zablab_sim::protocol::zab::Peer;
use zablab_sim::world::{End, Message, World};
use zablab_store::base::ServerId;

use super::Explainer;
use crate::facts::incidents::{Incident, MessageFault};
use crate::facts::service::Service;
use crate::facts::why::{Answer, Hindrance, Obstacle, Question, Transit, actions, hindrance};
use crate::facts::writes::WriteId;

struct Break {
    message: Arc<Message>,
    /// Both servers, each with whether it has stopped serving since the loss.
    ends: [(ServerId, bool); 2],
    /// It lasts until one of them serves again, is down or is cut off from the other.
    steps: Range<u64>,
}

#[derive(Default)]
pub(super) struct Breaks {
    losses: Vec<Break>,
    /// The last step count at which each server was down, unless it has served since.
    down_at: BTreeMap<ServerId, u64>,
    /// The leader of each running server that has one, after the last step.
    leaders: BTreeMap<ServerId, ServerId>,
    /// The step count at which a follower gave up on a leader that has led ever since.
    left_at: BTreeMap<(ServerId, ServerId), u64>,
}

impl Breaks {
    /// `world` is the state after the step that has these incidents.
    pub(super) fn note(&mut self, incidents: &[Incident], world: &World) {
        for incident in incidents {
            if let Incident::Struck(MessageFault::Lost, message) = incident
                && let (End::Server(from), End::Server(to)) = (message.from, message.to)
                && message.payload.word() != "notification"
            {
                self.losses.push(Break {
                    message: Arc::clone(message),
                    ends: [(from, false), (to, false)],
                    steps: world.steps()..u64::MAX,
                });
            }
        }
        for host in world.hosts() {
            match host.process.as_ref().map(Peer::serves) {
                None => _ = self.down_at.insert(host.id, world.steps()),
                Some(true) => _ = self.down_at.remove(&host.id),
                Some(false) => {}
            }
        }
        self.note_departures(world);
        for open in self.losses.iter_mut().filter(|it| it.steps.end == u64::MAX) {
            if world.is_cut(open.message.from, open.message.to) {
                open.steps.end = world.steps();
            }
            for (id, has_left) in &mut open.ends {
                match world.host(*id).process.as_ref().map(Peer::serves) {
                    Some(false) => *has_left = true,
                    Some(true) if !*has_left => {}
                    Some(true) | None => open.steps.end = world.steps(),
                }
            }
        }
    }

    fn note_departures(&mut self, world: &World) {
        let leader_of = |id: ServerId| world.host(id).process.as_ref()?.status().leader;
        for host in world.hosts() {
            let (id, now) = (host.id, leader_of(host.id));
            let earlier = match now {
                Some(leader) => self.leaders.insert(id, leader),
                None => self.leaders.remove(&id),
            };
            let Some(leader) = earlier.filter(|it| Some(*it) != now) else {
                continue;
            };
            // A crash or a lost message explains the departure better than a fault of that moment.
            let is_broken = |it: &Break| {
                let ends = it.ends.map(|(end, _)| end);
                it.steps.end == u64::MAX && ends.contains(&id) && ends.contains(&leader)
            };
            if host.is_up() && !self.losses.iter().any(is_broken) {
                self.left_at.insert((id, leader), world.steps());
            } else {
                self.left_at.remove(&(id, leader));
            }
        }
        self.left_at
            .retain(|(_, leader), _| leader_of(*leader) == Some(*leader));
    }
}

/// The faults that can have made a follower give up on a leader that still leads. A full disk
/// cannot, because a leader steps down when a write fails. A slow link can if a round trip takes
/// `syncLimit` or longer.
fn causes_of_timeout(world: &World, leader: ServerId, follower: ServerId) -> Vec<Hindrance> {
    let (from, to) = (End::Server(leader), End::Server(follower));
    let mut all = hindrance::blocked(world, from, to);
    all.retain(|it| it.obstacle != Obstacle::DiskFull);
    let round_trip = (world.delays().0.hi + world.slowness(from, to)).times(2);
    let is_too_slow = world.host(follower).process.as_ref().is_some_and(|peer| {
        let config = peer.config();
        round_trip >= config.tick.times(u64::from(config.sync_limit))
    });
    if is_too_slow {
        all.extend(hindrance::slow_link(world, from, to));
    }
    all
}

impl Explainer<'_> {
    /// Names what has stopped the voters whose ACKs a leader lacks now, and what kept the leader
    /// from them when they gave up on it. That fault may have been repaired since.
    pub(super) fn blame_departures(self, answer: &mut Answer, breaks: &Breaks) {
        if answer.wait.question.is_of_past() {
            return;
        }
        for id in answer.wait.missing_followers(self.writes.world()) {
            let mut causes = Vec::new();
            if let Some(leader) = answer.wait.need.server()
                && let Some(at) = breaks.left_at.get(&(id, leader))
            {
                let world = self.timeline.world_at(*at);
                causes = actions::behind(
                    &causes_of_timeout(&world, leader, id),
                    self.timeline,
                    &world,
                );
            }
            if let Some(at) = breaks.down_at.get(&id) {
                let world = self.timeline.world_at(*at);
                let stop = hindrance::stopped(&world, End::Server(id));
                causes.extend(actions::behind(stop.as_slice(), self.timeline, &world));
            }
            answer.is_cause_known |= !causes.is_empty();
            actions::add(&mut answer.actions, causes);
        }
    }

    /// Names the losses whose breaks had a part in the moment of the answer.
    pub(super) fn blame_breaks(self, answer: &mut Answer, breaks: &Breaks) {
        let wait = &answer.wait;
        let at = match wait.question {
            Question::Gone(_) | Question::Failed(_) => return,
            _ if wait.question.is_of_past() => answer.steps[0].unwrap_or(0),
            _ => self.writes.world().steps(),
        };
        // A request may fail only when the others have recovered from the break.
        let from = match &wait.question {
            Question::Unanswered(it, _) => {
                let sent = self
                    .writes
                    .invocation(WriteId::request(it.client, it.entry));
                sent.map_or(at, |it| self.timeline.briefs().first_at(it.invoked))
            }
            _ => at,
        };
        let overlaps = |it: &&Break| it.steps.start <= at && from < it.steps.end;
        for Break { message, .. } in breaks.losses.iter().filter(overlaps) {
            let (world, ends) = (self.timeline.world_at(at), [message.from, message.to]);
            let is_named = wait.question.subject().is_some_and(|it| ends.contains(&it))
                || wait.hindrances.iter().any(|it| {
                    matches!(it.obstacle, Obstacle::Disconnected | Obstacle::NotServing)
                        && ends.contains(&it.party)
                });
            if is_named || !Service::of(&world).takes_writes() {
                let loss = Obstacle::Message(Transit::Lost, Arc::clone(message)).at(message.to);
                let causes = actions::behind(&[loss], self.timeline, &world);
                answer.is_cause_known |= !causes.is_empty();
                actions::add(&mut answer.actions, causes);
            }
        }
    }
}
