//! Why the running voter with the highest id, whom a reader expects to win, has lost an election.

use zablab_sim::protocol::zab::Peer;
use zablab_sim::world::World;
use zablab_store::base::ServerId;

use crate::facts::service::runs;
use crate::facts::votes::VoteComparison;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Defeat {
    pub loser: ServerId,
    pub winner: ServerId,
    pub reason: DefeatReason,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DefeatReason {
    Outvoted(VoteComparison),
    Weightless,
    /// Its own member list does not name it as a voter.
    NoCandidate,
    /// Its vote would have won, but had no part in the election.
    Absent,
}

impl Defeat {
    /// `world` is that of the step in which `winner` ends its election.
    pub fn of(winner: &Peer, world: &World) -> Option<Self> {
        let voters = winner.ensemble().voters.iter().map(|id| world.host(*id));
        let rivals = voters.filter(|host| runs(host) && host.id > winner.id());
        let loser = rivals.max_by_key(|host| host.id)?.process.as_ref()?;
        let (better, worse) = (winner.initial_vote(), loser.initial_vote());
        let reason = if winner.ensemble().weight(loser.id()) == 0 {
            DefeatReason::Weightless
        } else if worse.leader != loser.id() {
            DefeatReason::NoCandidate
        } else if winner.beats(better, worse) {
            DefeatReason::Outvoted(VoteComparison::of(better, worse, world.config()))
        } else {
            DefeatReason::Absent
        };
        Some(Self {
            loser: loser.id(),
            winner: winner.id(),
            reason,
        })
    }
}
