//! Reads from a step that a server refuses a client or another server, and on what ground.

use zablab_sim::protocol::Decision;
use zablab_sim::protocol::decision::ReadOnlyRefusal;
use zablab_sim::world::{Actor, Cause, ClientState, End, Step, World};
use zablab_store::base::ServerId;
use zablab_store::model::{Epoch, Zxid};

use super::servers::serves;
use crate::facts::decisions;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub server: ServerId,
    pub party: End,
    pub ground: Ground,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ground {
    Zxid {
        seen: Zxid,
        have: Zxid,
    },
    /// Here it is a learner that refuses its leader.
    Epoch {
        offered: Epoch,
        accepted: Epoch,
    },
    /// The versions of the two member lists.
    Members {
        own: Zxid,
        newer: Zxid,
    },
    ReadOnly(ReadOnlyRefusal),
}

impl Refusal {
    /// `world` is the one after the step.
    pub fn of(step: &Step, world: &World) -> Option<Self> {
        let Actor::Server(server) = step.actor else {
            return None;
        };
        decisions(step).find_map(|decision| {
            let sender = match &step.cause {
                Cause::Delivered(it) => Some(it.from),
                _ => None,
            };
            let (party, ground) = match *decision {
                Decision::RefusedStaleServer { seen, have } => {
                    (sender?, Ground::Zxid { seen, have })
                }
                Decision::RefusedReadOnly { client, why } => {
                    (End::Client(client), Ground::ReadOnly(why))
                }
                Decision::RefusedEpoch { offered, accepted } => (
                    End::Server(step.before?.leader?),
                    Ground::Epoch { offered, accepted },
                ),
                Decision::LearnerHasNewerMembers { learner, version } => {
                    let peer = world.host(server).process.as_ref()?;
                    let (own, newer) = (peer.membership().active.version, version);
                    (End::Server(learner), Ground::Members { own, newer })
                }
                _ => return None,
            };
            Some(Self {
                server,
                party,
                ground,
            })
        })
    }

    /// The one of the two that has to stay outside.
    pub(crate) const fn outsider(&self) -> End {
        match self.ground {
            Ground::Epoch { .. } => End::Server(self.server),
            _ => self.party,
        }
    }

    /// Whether the outsider still tries to get in, and the ground is still there.
    pub(crate) fn lasts(&self, world: &World) -> bool {
        let Some(peer) = &world.host(self.server).process else {
            return false;
        };
        let is_outside = match self.outsider() {
            End::Client(id) => world.clients()[usize::from(id.0)].state == ClientState::Connecting,
            End::Server(id) => world.host(id).is_up() && !serves(world.host(id)),
        };
        is_outside
            && match (self.ground, self.party) {
                (Ground::Zxid { seen, .. }, _) => peer.db().last_zxid < seen,
                (Ground::Members { newer, .. }, _) => peer.membership().active.version < newer,
                (Ground::Epoch { offered, accepted }, End::Server(leader)) => {
                    let mut leader = world.host(leader).process.iter();
                    peer.status().accepted == accepted
                        && leader.any(|it| it.status().accepted == offered && it.serves())
                }
                _ => peer.is_read_only(),
            }
    }
}
