//! Follows the committed tree through a run: the tree that a client reads after a `sync`.
//!
//! A serving server applies only committed writes, so this is the tree of the one that is furthest ahead. It is remembered while
//! no server serves. A new leader's tree replaces it even if that is older, as it is after a restore.

use std::sync::Arc;

use super::decisions;
use zablab_sim::history::Timeline;
use zablab_sim::protocol::zab::state::Role;
use zablab_sim::protocol::zab::{Packet, Peer, Phase};
use zablab_sim::protocol::{Decision, Effect};
use zablab_sim::world::{Actor, End, Outcome, Payload, Step, World};
use zablab_store::base::ServerId;
use zablab_store::model::{Record, Zxid};
use zablab_store::tree::DataTree;

#[derive(Clone, Debug)]
pub(crate) struct Committed {
    pub(crate) tree: DataTree,
    pub(crate) zxid: Zxid,
}

impl Committed {
    /// The tree after `steps` steps. Without a leader there, the run is replayed from a moment that had one.
    pub(crate) fn at(timeline: &Timeline, steps: u64) -> Self {
        let mut back = 0;
        loop {
            let start = steps.saturating_sub(back);
            let mut walk = timeline.walk(start);
            while walk.at() < start && walk.next(timeline).is_some() {}
            let empty = (start == 0).then(|| Self {
                tree: DataTree::new(),
                zxid: Zxid::ZERO,
            });
            if let Some(mut committed) = Self::of_leader(walk.world()).or(empty) {
                while walk.at() < steps
                    && let Some(step) = walk.next(timeline)
                {
                    committed.follow(&step, walk.world());
                }
                return committed;
            }
            back = back * 4 + 256;
        }
    }

    /// The tree of the established leader, unless a running server is in a newer epoch.
    pub(crate) fn of_leader(world: &World) -> Option<Self> {
        let peers = || world.hosts().iter().filter_map(|it| it.process.as_ref());
        let newest = peers().map(|it| it.status().current).max()?;
        let leads = |it: &&Peer| {
            let status = it.status();
            (status.role, status.phase, status.current) == (Role::Leading, Phase::Broadcast, newest)
        };
        peers().find(leads).map(Self::of)
    }

    fn of(peer: &Peer) -> Self {
        Self {
            tree: peer.db().tree.clone(),
            zxid: peer.db().last_zxid,
        }
    }

    /// Takes in the step that led to `world`. Returns the writes to znodes that it is the first to apply.
    pub(crate) fn follow<'a>(&mut self, step: &'a Step, world: &World) -> Vec<&'a Arc<Record>> {
        let Actor::Server(id) = step.actor else {
            return Vec::new();
        };
        let Some(peer) = serving(world, id) else {
            return Vec::new();
        };
        let applied = step.outcomes.iter().filter_map(|it| match it {
            Outcome::Effect(Effect::Apply(record)) if record.zxid() > self.zxid => Some(record),
            _ => None,
        });
        let mut applied: Vec<_> = applied.collect();
        if !applied.is_empty()
            || decisions(step).any(|it| matches!(it, Decision::Established { .. }))
        {
            *self = Self::of(peer);
        }
        applied.retain(|it| !it.txn.body.is_error() && !it.txn.body.paths().is_empty());
        applied
    }

    /// Whether a read at this server misses a committed write. Every follower does so for an instant after each write, so it
    /// does not count while the COMMIT is on its way and on time.
    pub(crate) fn is_ahead_of(&self, server: ServerId, world: &World) -> bool {
        let host = world.host(server);
        let is_behind = |it: &Peer| {
            it.db().last_zxid < self.zxid && it.db().tree.difference(&self.tree).is_some()
        };
        let catches_up = world.in_flight().any(|it| {
            it.to == End::Server(server)
                && matches!(
                    it.payload,
                    Payload::Peer(Packet::Commit { .. } | Packet::Inform(..))
                )
                && it.payload.zxid() >= Some(self.zxid)
                && it.due <= it.sent + world.config().latency.hi
        });
        (host.paused || !catches_up) && host.process.as_ref().is_some_and(is_behind)
    }
}

/// The process of a server that is in the broadcast phase.
pub(crate) fn serving(world: &World, server: ServerId) -> Option<&Peer> {
    let process = world.host(server).process.as_ref();
    process.filter(|it| it.status().phase == Phase::Broadcast)
}
