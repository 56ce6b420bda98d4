//! Why a server changes its vote, and why a leader wins. A decision records neither the vote that
//! was given up nor the count, and a server forgets both when its election ends.

use litemap::LiteMap;
use zablab_sim::protocol::Decision;
use zablab_sim::protocol::zab::election::Vote;
use zablab_sim::protocol::zab::{Packet, Peer};
use zablab_sim::world::{Actor, Cause, End, Payload, Step, World};
use zablab_store::base::ServerId;

use crate::facts::decisions;
use crate::facts::votes::VoteComparison;
use crate::facts::why::anomalies::Defeat;

#[derive(Clone, Debug)]
pub struct Victory {
    pub leader: ServerId,
    /// The leader against the best candidate among its voters, if it has beaten any.
    pub closest: Option<VoteComparison>,
    /// The voters that have not voted for it, and so were perhaps never compared with it.
    pub absent: Vec<ServerId>,
    /// Its voters with weight 0, who cannot win whatever they have.
    pub weightless: Vec<ServerId>,
    pub defeat: Option<Defeat>,
    pub is_only_voter: bool,
}

/// A server's part in its latest election.
#[derive(Debug)]
struct Ballot {
    round: u64,
    own: Vote,
    cast: Vote,
    /// The servers from which it has received the vote that it has cast.
    agreeing: Vec<ServerId>,
}

#[derive(Debug, Default)]
pub(super) struct Elections(LiteMap<ServerId, Ballot>);

impl Elections {
    pub(super) fn new(world: &World) -> Self {
        let mut all = Self::default();
        for peer in world.hosts().iter().filter_map(|it| it.process.as_ref()) {
            all.note(peer, None);
        }
        all
    }

    /// `voter` has just sent the same vote, which a server no longer records once it has a quorum.
    fn note(&mut self, peer: &Peer, voter: Option<ServerId>) {
        let received = peer.election().into_iter().flat_map(|it| &it.received);
        let agreeing = received.filter(|(_, it)| it.vote.leader == peer.vote().leader);
        let mut agreeing = Vec::from_iter(agreeing.map(|(id, _)| *id).chain(voter));
        if let Some(earlier) = self.0.get(&peer.id())
            && earlier.cast == peer.vote()
            && peer.election().is_some_and(|it| it.finalizing)
            && earlier.round == peer.round()
        {
            agreeing.retain(|it| !earlier.agreeing.contains(it));
            agreeing.extend(&earlier.agreeing);
        }
        let ballot = Ballot {
            round: peer.round(),
            own: peer.initial_vote(),
            cast: peer.vote(),
            agreeing,
        };
        self.0.insert(peer.id(), ballot);
    }

    /// Takes in the step that led to `world`, and returns the last change of vote in it.
    pub(super) fn pass(&mut self, step: &Step, world: &World) -> Option<VoteComparison> {
        let peer = acting(step, world)?;
        let mut cast = self.0.get(&peer.id()).map(|it| it.cast);
        let mut change = None;
        for decision in decisions(step) {
            match *decision {
                Decision::StartedRound { vote, .. } => cast = Some(vote),
                Decision::AdoptedVote { vote, .. } => change = Some(vote).zip(cast.replace(vote)),
                // In a new round, the vote that has come is compared with the server's own claim.
                Decision::JoinedRound { .. } => {
                    let (new, own) = (peer.vote(), peer.initial_vote());
                    let is_changed = cast.replace(own) != Some(new) && new != own;
                    change = is_changed.then_some((new, own));
                }
                _ => {}
            }
        }
        if peer.election().is_some() {
            self.note(peer, voter(step, peer));
        }
        change.map(|(new, old)| VoteComparison::of(new, old, world.config()))
    }

    /// The election that the acting server wins in a step that has not been passed yet.
    pub(super) fn victory(&self, step: &Step, world: &World) -> Option<Victory> {
        let peer = acting(step, world)?;
        let leader = decisions(step).find_map(|it| match *it {
            Decision::Elected { leader, .. } | Decision::JoinedEstablished { leader, .. } => {
                (leader == peer.id()).then_some(leader)
            }
            _ => None,
        })?;
        // A server whose vote is still on its way has been convinced all the same.
        let has_voted = |id: &ServerId| {
            let now = world.host(*id).process.as_ref();
            voter(step, peer) == Some(*id)
                || self
                    .0
                    .get(&leader)
                    .is_some_and(|it| it.agreeing.contains(id))
                || now.is_some_and(|it| (it.vote(), it.round()) == (peer.vote(), peer.round()))
        };
        let others = peer
            .ensemble()
            .voters
            .iter()
            .copied()
            .filter(|it| *it != leader);
        let (voters, absent): (Vec<ServerId>, _) = others.partition(has_voted);
        let (weightless, voters): (_, Vec<ServerId>) = voters
            .iter()
            .partition(|it| peer.ensemble().weight(**it) == 0);
        let claims = voters.iter().filter_map(|id| Some(self.0.get(id)?.own));
        let beaten = claims.filter(|it| *it != Vote::NOBODY && peer.beats(peer.vote(), *it));
        let best = beaten.reduce(|best, it| if peer.beats(it, best) { it } else { best });
        let closest = best.map(|it| VoteComparison::of(peer.vote(), it, world.config()));
        Some(Victory {
            leader,
            closest,
            absent,
            weightless,
            defeat: Defeat::of(peer, world),
            is_only_voter: peer.ensemble().voters.len() == 1,
        })
    }
}

fn acting<'a>(step: &Step, world: &'a World) -> Option<&'a Peer> {
    match step.actor {
        Actor::Server(id) => world.host(id).process.as_ref(),
        _ => None,
    }
}

/// The sender of the vote that arrives in a step, if it names the receiver's candidate.
fn voter(step: &Step, peer: &Peer) -> Option<ServerId> {
    let Cause::Delivered(message) = &step.cause else {
        return None;
    };
    match (&message.payload, message.from) {
        (Payload::Peer(Packet::Notification { vote, .. }), End::Server(from)) => {
            (vote.leader == peer.vote().leader).then_some(from)
        }
        _ => None,
    }
}
