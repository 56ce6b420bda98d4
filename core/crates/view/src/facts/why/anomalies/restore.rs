//! Follows a restored server until its data has prevailed, is refused or is replaced again.

use std::sync::Arc;

use zablab_sim::history::{Recorded, Timeline};
use zablab_sim::protocol::zab::sync_plan::{SyncMode, SyncPlan};
use zablab_sim::protocol::{Decision, Effect, HaltReason};
use zablab_sim::world::{Actor, Cause, Command, Outcome, Step, VaultEvent, World};
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;

use crate::facts::why::actions;

/// How far before its first step a tracker looks for a restore whose fate is still open.
const SEARCHED_STEPS: u64 = 3_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedRestore {
    pub backup: Arc<str>,
    pub server: ServerId,
    /// The backup's last zxid.
    pub zxid: Zxid,
    pub fault: RestoreFault,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RestoreFault {
    /// The restore of all servers is given up, because this one runs.
    Running,
    /// The same, because its disk is full.
    DiskFull,
    Refused(HaltReason),
    Undone {
        leader: ServerId,
        mode: SyncMode,
    },
}

impl FailedRestore {
    pub(crate) const fn is_undone(&self) -> bool {
        matches!(self.fault, RestoreFault::Undone { .. })
    }
}

#[derive(Clone, Debug)]
struct RestoredServer {
    backup: Arc<str>,
    server: ServerId,
    zxid: Zxid,
    /// A tree that the admin command has loaded takes over the server's zxid, so only a SNAP
    /// replaces it.
    is_loaded: bool,
    /// What its leader has last decided to send, if that changes its data.
    undoing: Option<RestoreFault>,
}

impl RestoredServer {
    fn is_changed_by(&self, plan: &SyncPlan) -> bool {
        match plan.mode {
            SyncMode::Snap => plan.zxid != self.zxid,
            _ if self.is_loaded => false,
            SyncMode::Trunc => true,
            SyncMode::Diff => plan.count > 0,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Restores(Vec<RestoredServer>);

impl Restores {
    /// A server is often started by a later action than the one that has restored it.
    pub(crate) fn new(timeline: &Timeline, world: &World) -> Self {
        let is_recent = |it: &&Recorded| {
            it.at_step + SEARCHED_STEPS >= world.steps()
                && matches!(
                    *it.command,
                    Command::Copy { .. } | Command::AdminRestore { .. }
                )
        };
        let recent = || actions::so_far(timeline, world).iter().filter(is_recent);
        let mut restores = Self::default();
        if let (Some(first), Some(last)) = (recent().next(), recent().next_back()) {
            let mut walk = timeline.walk(first.at_step);
            while walk.at() < world.steps()
                && (walk.at() <= last.at_step || !restores.0.is_empty())
                && let Some(step) = walk.next(timeline)
            {
                restores.pass(&step, walk.world());
            }
        }
        restores
    }

    /// Takes in the step that led to `world`.
    pub(crate) fn pass(&mut self, step: &Step, world: &World) -> Option<FailedRestore> {
        if let Cause::Command(command) = &step.cause
            && let Command::Copy { name, to } | Command::AdminRestore { name, to } = &**command
        {
            self.0.retain(|it| it.server != *to);
            self.0.push(RestoredServer {
                backup: name.as_str().into(),
                server: *to,
                zxid: world.vault().get(name)?.zxid,
                is_loaded: matches!(**command, Command::AdminRestore { .. }),
                undoing: None,
            });
        }
        let mut outcomes = step.outcomes.iter();
        outcomes.find_map(|outcome| match (outcome, step.actor) {
            (Outcome::Effect(effect), Actor::Server(id)) => self.follow(id, effect),
            (Outcome::Vault(VaultEvent::GivenUp { backup, server }), _) => Some(FailedRestore {
                backup: Arc::clone(backup),
                server: *server,
                zxid: world.vault().get(backup).map_or(Zxid::ZERO, |it| it.zxid),
                fault: match world.host(*server).is_up() {
                    true => RestoreFault::Running,
                    false => RestoreFault::DiskFull,
                },
            }),
            (Outcome::Vault(VaultEvent::Restored { .. }), _) => {
                self.0.clear();
                None
            }
            _ => None,
        })
    }

    fn follow(&mut self, actor: ServerId, effect: &Effect) -> Option<FailedRestore> {
        if let Effect::Decide(Decision::PlannedSync { learner, plan, .. }) = effect {
            let learner = self.0.iter_mut().find(|it| it.server == *learner)?;
            learner.undoing = learner.is_changed_by(plan).then_some(RestoreFault::Undone {
                leader: actor,
                mode: plan.mode,
            });
            return None;
        }
        let index = self.0.iter().position(|it| it.server == actor)?;
        let (backup, zxid) = (Arc::clone(&self.0[index].backup), self.0[index].zxid);
        let fault = match effect {
            Effect::Halt(why @ (HaltReason::Refused(_) | HaltReason::Epochs(_))) => {
                RestoreFault::Refused(why.clone())
            }
            Effect::Decide(Decision::AckedNewLeader { .. }) => self.0.remove(index).undoing?,
            // Its data is now the history, so the other copies of the backup merely catch up.
            Effect::Decide(Decision::Established { .. }) => {
                self.0.retain(|it| it.backup != backup);
                return None;
            }
            Effect::Decide(Decision::FreshDisk { .. }) => {
                self.0.remove(index);
                return None;
            }
            _ => return None,
        };
        Some(FailedRestore {
            backup,
            server: actor,
            zxid,
            fault,
        })
    }
}
