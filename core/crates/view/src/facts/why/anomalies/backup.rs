//! Why a backup cannot be used, or why a policy or log shipping makes no new one.

use std::sync::Arc;

use zablab_sim::world::vault::{CopyState, StopReason};
use zablab_sim::world::{Cause, Step, VaultEvent, World};
use zablab_store::base::ServerId;
use zablab_store::model::Zxid;
use zablab_store::storage::backup::{BrokenReason, ManifestState, NotRestorable};

use crate::facts::service::reached;
use crate::facts::vault_events;
use crate::facts::why::servers::{leader, serves};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BackupTrouble {
    Stalled,
    Stopped,
    Broken,
    FailedTrial,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BackupFailure {
    /// The backup, or the rule that has stalled.
    pub name: Arc<str>,
    pub source: ServerId,
    /// How far the backup reaches, or the last one that the rule has completed.
    pub zxid: Zxid,
    pub fault: BackupFault,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BackupFault {
    Stopped(StopReason),
    Broken(BrokenReason),
    FailedTrial(NotRestorable),
    /// The rest make a rule skip its turn.
    VaultCut,
    SourceOff,
    ParentDeleted(Arc<str>),
    /// The source gets no writes from the leader, so its log has nothing new.
    SourceBehind,
}

/// What a policy and log shipping have in common.
struct Schedule<'a> {
    name: &'a Arc<str>,
    source: ServerId,
    last: Option<&'a Arc<str>>,
}

fn schedules(world: &World) -> impl Iterator<Item = Schedule<'_>> {
    let ships = world.vault().ships.iter().map(|(name, ship)| Schedule {
        name,
        source: ship.order.from,
        last: Some(&ship.last),
    });
    ships.chain(world.vault().policy.iter().map(|rule| Schedule {
        name: &rule.order.name,
        source: rule.order.from,
        last: rule.last.as_ref(),
    }))
}

impl Schedule<'_> {
    fn zxid(&self, world: &World) -> Option<Zxid> {
        Some(world.vault().get(self.last?)?.zxid)
    }

    fn stall(&self, world: &World) -> Option<BackupFailure> {
        let (source, zxid) = (world.host(self.source), self.zxid(world));
        let fault = if world.vault().cut {
            BackupFault::VaultCut
        } else if !source.has_power() {
            BackupFault::SourceOff
        } else if let (Some(parent), None) = (self.last, zxid) {
            BackupFault::ParentDeleted(Arc::clone(parent))
        } else {
            let leader = leader(world)?;
            let committed = world.host(leader).process.as_ref()?.status().committed;
            let keeps_up = serves(source) && reached(world, leader).any(|it| it.id == source.id);
            // A new epoch has the counter 0 until its first write.
            let is_missed = committed > zxid? && committed.counter() > 0;
            (is_missed && !keeps_up).then_some(BackupFault::SourceBehind)?
        };
        Some(BackupFailure {
            name: Arc::clone(self.name),
            source: self.source,
            zxid: zxid.unwrap_or(Zxid::ZERO),
            fault,
        })
    }
}

impl BackupFailure {
    /// What is wrong in `world` with the backup or rule of this name.
    pub fn of(name: &Arc<str>, world: &World) -> Option<Self> {
        let Some(backup) = world.vault().get(name) else {
            return schedules(world).find(|it| it.name == name)?.stall(world);
        };
        let fault = match (&backup.manifest.state, &backup.work) {
            (ManifestState::Broken(why), _) => BackupFault::Broken(why.clone()),
            (_, CopyState::Stopped(why)) => BackupFault::Stopped(why.clone()),
            _ => {
                let (trial, tried_at) = backup.judged.as_ref()?;
                // A trial of an unfinished backup says nothing about the finished one.
                let why = trial.restorable.as_ref().err();
                BackupFault::FailedTrial(why.filter(|_| *tried_at >= backup.taken_at)?.clone())
            }
        };
        Some(Self {
            name: Arc::clone(name),
            source: backup.source,
            zxid: backup.zxid,
            fault,
        })
    }

    /// The rules whose turn has brought no backup in the step that led to `world`. A skipped turn
    /// has no event of its own.
    pub(crate) fn stalls(step: &Step, world: &World) -> Vec<Self> {
        if step.cause != Cause::Operator {
            return Vec::new();
        }
        let is_in_vain = |stall: &Self| match (&stall.fault, vault_events(step).next()) {
            (BackupFault::SourceBehind, Some(VaultEvent::NothingNew { server, .. })) => {
                *server == stall.source
            }
            (BackupFault::SourceBehind, _) => false,
            (_, event) => matches!(event, None | Some(VaultEvent::Retired { .. })),
        };
        let all = schedules(world).filter_map(|it| it.stall(world));
        all.filter(is_in_vain).collect()
    }

    /// Whether a rule that has stalled is still without a newer backup in `world`.
    pub(crate) fn has_not_caught_up(&self, world: &World) -> bool {
        schedules(world).any(|it| *it.name == self.name && it.zxid(world) <= Some(self.zxid))
    }

    pub(crate) const fn trouble(&self) -> BackupTrouble {
        match self.fault {
            BackupFault::Stopped(_) => BackupTrouble::Stopped,
            BackupFault::Broken(_) => BackupTrouble::Broken,
            BackupFault::FailedTrial(_) => BackupTrouble::FailedTrial,
            _ => BackupTrouble::Stalled,
        }
    }
}
