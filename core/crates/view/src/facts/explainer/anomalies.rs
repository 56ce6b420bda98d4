//! Explains broken guarantees, two leaders, and backups and restores that fail.

use std::sync::Arc;

use zablab_sim::check::Property;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, End};

use super::{Explainer, Incidents};
use crate::facts::incidents::{Discard, Incident};
use crate::facts::why::anomalies::{Anomaly, BackupFailure, Rivalry};
use crate::facts::why::{Answer, Need, Question, Wait, actions};
use crate::facts::writes::Gone;

/// A full vault stops one shipment after another, and a few of them say it all.
const BACKUPS_MAX: usize = 3;
/// How far before a restore the failure of a backup is looked for.
const SEARCHED_STEPS: u64 = 3_000;

impl Anomaly {
    pub fn question(&self) -> Question {
        match self {
            Self::Defeat(it) => Question::NotWon(it.loser),
            Self::Rivalry(it) => Question::TwoLeaders(it.older.leader, it.newer.leader),
            Self::Backup(it) => Question::Backup(Arc::clone(&it.name), it.trouble()),
            Self::Restore(it) => Question::Restore {
                backup: Arc::clone(&it.backup),
                server: it.server,
                is_undone: it.is_undone(),
            },
            Self::Breach(it) => Question::Broken(it.property),
        }
    }

    pub(super) fn answer(self, step: Option<u64>) -> Answer {
        let wait = Wait::new(self.question(), Need::Anomaly(self.into()), Vec::new());
        Answer::new(wait, [None, step])
    }
}

impl Explainer<'_> {
    pub(super) fn rivalry(self) -> Option<Answer> {
        let world = self.writes.world();
        let rivalry = Rivalry::of(world)?;
        let began = (self.writes).established_in(rivalry.newer.leader, rivalry.newer.epoch.0);
        let last = self.last_step(End::Server(rivalry.older.leader), world);
        let mut answer = Anomaly::Rivalry(rivalry).answer(last);
        answer.steps[0] = began.and_then(|it| it.checked_sub(1));
        Some(answer)
    }

    /// The first violation of each cause, and the one that a reader can see: servers that differ.
    pub(super) fn breaches(incidents: &Incidents) -> Vec<Answer> {
        let (mut all, mut has_difference) = (Vec::new(), false);
        for (step, incident) in incidents {
            if let Incident::Breach {
                violation,
                is_first,
            } = incident
            {
                let differs = matches!(violation.property, Property::S5 | Property::S15);
                if *is_first || all.is_empty() || differs && !has_difference {
                    all.push(Anomaly::Breach(violation.clone()).answer(Some(*step)));
                }
                has_difference |= differs;
            }
        }
        all
    }

    pub(super) fn newest_failed_restore(incidents: &Incidents) -> Option<Answer> {
        incidents.iter().rev().find_map(|(step, it)| match it {
            Incident::RestoreFailed(it) => Some(Anomaly::Restore(it.clone()).answer(Some(*step))),
            _ => None,
        })
    }

    /// The backups that have failed after `since` steps and are not repaired, newest first.
    pub(super) fn failed_backups(self, since: u64, incidents: &Incidents) -> Vec<Answer> {
        let world = self.writes.world();
        let mut named = Vec::from_iter(incidents.iter().filter_map(|(step, it)| match it {
            Incident::BackupStopped(event) => Some((*step, event.backup())),
            Incident::BackupStalled(stall) => Some((*step, &stall.name)),
            _ => None,
        }));
        for recorded in actions::so_far(self.timeline, world) {
            if let Command::Vault(VaultOrder::Verify(name)) = &*recorded.command
                && recorded.at_step >= since
            {
                named.push((recorded.at_step, name));
            }
        }
        let failed = named.into_iter().rev().filter_map(|(step, name)| {
            Some(Anomaly::Backup(BackupFailure::of(name, world)?).answer(Some(step)))
        });
        let mut all: Vec<Answer> = Vec::new();
        for answer in self.behind_loss(since, incidents).into_iter().chain(failed) {
            let is_new = all
                .iter()
                .all(|it| it.wait.question != answer.wait.question);
            if is_new && all.len() < BACKUPS_MAX {
                all.push(answer);
            }
        }
        all
    }

    /// The failure that has kept a write out of the backups, if a restore has then given it up.
    fn behind_loss(self, since: u64, incidents: &Incidents) -> Option<Answer> {
        let (restored, lost) = incidents.iter().rev().find_map(|(step, it)| match it {
            Incident::Discarded(it) if it.how == Discard::Gone(Gone::Declared) => {
                Some((*step, it.record.zxid()))
            }
            _ => None,
        })?;
        let world = &self.timeline.world_at(restored);
        let vault = world.vault();
        let has_it = |name: &Arc<str>| vault.get(name).is_some_and(|it| it.counts());
        let is_safe = (vault.iter()).any(|(name, it)| has_it(name) && it.zxid >= lost);
        // The search replays steps, which most restores can do without.
        let may_have_failed = !vault.ships.is_empty()
            || vault.policy.is_some()
            || vault.iter().any(|(name, _)| !has_it(name));
        if is_safe || !may_have_failed {
            return None;
        }
        let earlier = self.incidents(since.min(restored.saturating_sub(SEARCHED_STEPS)));
        let mut earlier = earlier.into_iter().rev().filter(|it| it.0 < restored);
        earlier.find_map(|(step, incident)| {
            let failure = match incident {
                Incident::BackupStalled(it) if it.has_not_caught_up(world) => it,
                Incident::BackupStopped(event) => BackupFailure::of(event.backup(), world)?,
                _ => return None,
            };
            Some(Anomaly::Backup(failure).answer(Some(step)))
        })
    }
}
