//! Follows a run, and collects what fires in each step.

use zablab_sim::history::classify::is_background;
use zablab_sim::protocol::rules::Protocol;
use zablab_sim::protocol::zab::broadcast::Leading;
use zablab_sim::protocol::zab::learner::LearnStage;
use zablab_sim::protocol::zab::peer::RoleState;
use zablab_sim::protocol::zab::sync_plan::SyncMode;
use zablab_sim::protocol::zab::{Packet, Peer, Status, Vote};
use zablab_sim::protocol::{Decision, Switch};
use zablab_sim::world::{Actor, Cause, End, Host, Message, Outcome, Payload, Step, World};
use zablab_store::base::ServerId;
use zablab_store::model::Quorum;
use zablab_store::phrase::Phrase;

use super::Fired;
use crate::facts::decisions;
use crate::words::rules::{self, Phase, Rule, Sentence};

/// Whether a rule describes what this server does.
pub(crate) fn applies_to(rule: Rule, peer: &Peer) -> bool {
    let list = peer.ensemble();
    peer.config().protocol == Protocol::Zab
        && list.quorum == Quorum::Majority
        && !peer.is_standalone()
        && peer.membership().change().is_none()
        && match rule.actor() {
            rules::Actor::Any => list.contains(peer.id()),
            _ => list.is_voter(peer.id()),
        }
}

/// The part of a server's state that a step overwrites and does not record.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Earlier {
    pub(super) vote: Option<Vote>,
    /// Whether it is between NEWLEADER and its ACK.
    pub(super) is_adopting: bool,
    pub(super) has_adopted: bool,
    /// How its present or last leader synchronized it.
    pub(super) mode: Option<SyncMode>,
    /// A bit for each of its learners that has acknowledged NEWLEADER.
    synced: u32,
    is_changing_members: bool,
}

impl Earlier {
    fn followed_by(self, host: &Host) -> Self {
        let mut next = Self::default();
        let Some(peer) = &host.process else {
            return next;
        };
        next.vote = Some(peer.vote());
        next.is_changing_members = peer.membership().change().is_some();
        match peer.part() {
            RoleState::Looking => next.mode = self.mode,
            RoleState::Leading(leading) => {
                let synced = leading.learners.iter().filter(|(_, it)| it.synced);
                next.synced = synced.fold(0, |bits, (id, _)| bits | 1 << id.0);
            }
            RoleState::Learning(learning) => {
                next.is_adopting = !learning.plan.is_empty();
                next.has_adopted = learning.stage >= LearnStage::Synced;
                next.mode = learning.mode;
            }
        }
        next
    }

    pub(super) const fn had_synced(self, learner: ServerId) -> bool {
        self.synced & 1 << learner.0 != 0
    }
}

/// It must see every step of a run, in order.
pub(crate) struct RuleTracker(Vec<Earlier>);

impl RuleTracker {
    pub(crate) fn new(world: &World) -> Self {
        let hosts = world.hosts().iter();
        Self(hosts.map(|it| Earlier::default().followed_by(it)).collect())
    }

    /// Returns the server that acts, with its state before the step.
    fn update<'a>(&mut self, step: &Step, world: &'a World) -> Option<(&'a Peer, Earlier)> {
        let Actor::Server(id) = step.actor else {
            return None;
        };
        let (host, kept) = (world.host(id), &mut self.0[usize::from(id.0) - 1]);
        let earlier = std::mem::replace(kept, kept.followed_by(host));
        Some((host.process.as_ref()?, earlier))
    }

    pub(crate) fn skip(&mut self, step: &Step, world: &World) {
        self.update(step, world);
    }

    /// `world` must be the state right after the step.
    pub(crate) fn pass(&mut self, step: &Step, world: &World) -> Vec<Fired> {
        let Some((peer, earlier)) = self.update(step, world) else {
            return Vec::new();
        };
        let is_refused = step
            .outcomes
            .iter()
            .any(|it| matches!(it, Outcome::Refused(_)));
        if is_refused || earlier.is_changing_members || is_background(step) {
            return Vec::new();
        }
        let after = peer.status();
        let mut at = ServerStep {
            step,
            peer,
            earlier,
            before: step.before.unwrap_or(after),
            after,
            fired: Vec::new(),
        };
        at.joining();
        at.logging();
        decisions(step).for_each(|it| at.decided(it));
        at.serving();
        at.fired.retain(|it| applies_to(it.sentence.rule(), peer));
        at.fired
    }
}

/// One step of a server, and what has been found to fire in it.
pub(super) struct ServerStep<'a> {
    pub(super) step: &'a Step,
    /// The server after the step.
    pub(super) peer: &'a Peer,
    pub(super) earlier: Earlier,
    pub(super) before: Status,
    pub(super) after: Status,
    fired: Vec<Fired>,
}

impl<'a> ServerStep<'a> {
    fn decided(&mut self, decision: &Decision) {
        let Some(&sentence) = Sentence::of_decision(decision).first() else {
            return;
        };
        match sentence.rule().phase() {
            Phase::Election => self.of_election(sentence, decision),
            Phase::Discovery | Phase::Synchronization => self.of_epoch(sentence, decision),
            Phase::Broadcast => self.of_broadcast(sentence, decision),
            Phase::Detection => self.of_detection(sentence, decision),
            Phase::Storage => self.of_storage(sentence, decision),
        };
        if let Decision::WentLooking { .. } = decision {
            self.settling();
        }
    }

    pub(super) fn fire(&mut self, sentence: Sentence, values: Phrase) -> &mut Fired {
        self.fired.push_mut(Fired {
            sentence,
            server: self.peer.id(),
            step: self.step.id,
            is_waiting: false,
            has_open_writes: false,
            messages: Vec::new(),
            values,
        })
    }

    pub(super) fn has(&self, wanted: fn(&Decision) -> bool) -> bool {
        decisions(self.step).any(wanted)
    }

    pub(super) fn is_on(&self, switch: Switch) -> bool {
        self.peer.config().switches.on(switch)
    }

    pub(super) fn leading(&self) -> Option<&'a Leading> {
        match self.peer.part() {
            RoleState::Leading(leading) => Some(leading),
            _ => None,
        }
    }

    pub(super) fn sent(&self) -> impl DoubleEndedIterator<Item = &'a Message> + use<'a> {
        let step = self.step;
        step.outcomes.iter().filter_map(|outcome| match outcome {
            Outcome::Sent(it) | Outcome::Lost(it) if it.step == step.id => Some(&**it),
            _ => None,
        })
    }

    pub(super) fn sent_ids(&self, wanted: &dyn Fn(&Message) -> bool) -> Vec<u64> {
        self.sent()
            .filter(|it| wanted(it))
            .map(|it| it.id)
            .collect()
    }

    /// "`2 of 3`", for those of `servers` that count towards a quorum.
    pub(super) fn tally(&self, servers: &mut dyn Iterator<Item = &ServerId>) -> Phrase {
        let counts_all = !self.is_on(Switch::ObserversDoNotCount);
        let counted = servers.filter(|id| counts_all || self.peer.ensemble().is_voter(**id));
        self.out_of_voters(counted.count())
    }

    pub(super) fn out_of_voters(&self, count: usize) -> Phrase {
        let voters = self.peer.ensemble().voters.len();
        phrase!("`{count} of {voters}`", "`{count}/{voters}`"; count, voters)
    }
}

/// The packet of another server that starts the step.
pub(super) fn arrival(step: &Step) -> Option<(ServerId, &Packet)> {
    let Cause::Delivered(message) = &step.cause else {
        return None;
    };
    match (message.from, &message.payload) {
        (End::Server(from), Payload::Peer(packet)) => Some((from, packet)),
        _ => None,
    }
}
