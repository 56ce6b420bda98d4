//! A trial replay: the tree that the real recovery code gives up to a record, and whether a
//! restore can lead there. It works on copies of the files, so no server changes.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::focus::ReplaySource;
use crate::facts::servers::disk::{DiskFacts, loaded_snapshot};
use crate::panels::inspect::{Operation, RestoreSource};
use crate::stage::facts::vault::{BackupFacts, VaultFacts};
use zablab_sim::protocol::Config;
use zablab_store::base::{Gather, ServerId};
use zablab_store::model::Zxid;
use zablab_store::storage::backup::{Excerpt, FirstSnapshot, trial_options, trial_outcome};
use zablab_store::storage::{
    Content, FileName, Finding, ReadFiles, RecoverOptions, StartRefusal, recover, scan, snapshot,
};
use zablab_store::tree::DataTree;

#[derive(Debug)]
pub(crate) struct Trial {
    /// The zxid and the source that were asked for.
    pub(super) asked: (Zxid, Option<ReplaySource>),
    /// The last zxid that the tree has. Damage or a gap may keep it before the wanted one.
    pub(super) reached: Zxid,
    /// Where the replay has begun, and the zxid of that snapshot. `None` if it could not begin.
    pub(super) base: Option<(ReplaySource, Zxid)>,
    pub(super) tree: Option<DataTree>,
    /// What has kept the replay from going further.
    pub(super) obstacle: Option<Obstacle>,
    pub(super) restore: Result<Operation, Obstacle>,
}

/// Why a replay ends early, or why a restore cannot lead to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Obstacle {
    NoSnapshot,
    UnusableBackup,
    Damage,
    Gap,
    /// The snapshot may hold later writes, so this tree may never have existed.
    FuzzyRange,
    /// The tree is not the one that the leader had.
    WrongDigest,
}

/// The files from which a trial may start.
#[derive(Clone, Copy)]
pub(super) struct TrialInput<'a> {
    pub(super) server: ServerId,
    pub(super) disk: &'a DiskFacts,
    pub(super) vault: &'a VaultFacts,
    pub(super) config: &'a Config,
    pub(super) may_restore: bool,
}

impl<'a> TrialInput<'a> {
    /// Without a `source`, a backup steps in if the disk does not lead to `stop`.
    pub(super) fn replay(self, stop: Zxid, source: Option<&ReplaySource>) -> Trial {
        let own = self.replay_from(stop, source);
        // The head has been moved to before the chosen start.
        if source.is_some() && own.obstacle == Some(Obstacle::NoSnapshot) {
            return Trial {
                asked: own.asked,
                ..self.replay(stop, None)
            };
        }
        let backup = self.backups_with(stop).next_back();
        let backup =
            backup.filter(|_| source.is_none() && (own.tree.is_none() || own.reached < stop));
        let other = backup.map(|it| self.replay_from(stop, Some(&it)));
        let best = other
            .filter(|it| it.tree.is_some() && it.reached == stop)
            .unwrap_or(own);
        Trial {
            asked: (stop, source.cloned()),
            ..best
        }
    }

    /// All places from which a replay to `stop` may begin: snapshots, newest first, and backups.
    pub(super) fn sources(self, stop: Zxid) -> Vec<ReplaySource> {
        let older = self
            .disk
            .snapshots
            .iter()
            .rev()
            .filter(|it| it.zxid <= stop);
        let snapshots = older.map(|it| ReplaySource::Snapshot(it.name.clone()));
        snapshots.chain(self.backups_with(stop)).collect()
    }

    fn backups_with(self, stop: Zxid) -> impl DoubleEndedIterator<Item = ReplaySource> + 'a {
        let has_it = move |it: &&BackupFacts| {
            let holds =
                it.contents.zxids.contains((stop, stop)) || it.contents.snapshot_end == stop;
            it.status.is_whole() && holds && stop >= it.contents.snapshot_end && stop > Zxid::ZERO
        };
        let backups = self.vault.backups.iter().filter(has_it);
        backups.map(|it| ReplaySource::Backup(Arc::clone(&it.name)))
    }

    fn files(self, source: Option<&ReplaySource>) -> Option<BTreeMap<FileName, Content>> {
        let disk = &self.disk.files;
        let is_wanted = |name: &FileName| match source {
            Some(ReplaySource::Snapshot(own)) => {
                own == name || snapshot::zxid_of(name) < Zxid::ZERO
            }
            _ => true,
        };
        if let Some(ReplaySource::Backup(name)) = source {
            return self.vault.stored.put_together(name).ok();
        }
        let names = disk.names().into_iter().filter(is_wanted);
        Some(
            names
                .filter_map(|it| Some((it.clone(), disk.content(&it)?.clone())))
                .gather(),
        )
    }

    /// Whether a cold backup that begins with this snapshot would hold the record.
    fn backup_reaches(self, snapshot: Zxid, record: Zxid) -> bool {
        let disk = &self.disk.files;
        Excerpt::of(disk, FirstSnapshot::At(snapshot))
            .is_some_and(|it| scan::last_zxid(&it.files(disk)).is_ok_and(|last| last >= record))
    }

    fn replay_from(self, stop: Zxid, source: Option<&ReplaySource>) -> Trial {
        let failed = |why| Trial {
            asked: (stop, source.cloned()),
            reached: stop,
            base: None,
            tree: None,
            obstacle: Some(why),
            restore: Err(why),
        };
        let Some(files) = self.files(source) else {
            return failed(Obstacle::UnusableBackup);
        };
        // A release's own defects in applying a record belong to the tree that it would get.
        let rules = self.config.recover_options().rules;
        let options = |until| RecoverOptions {
            stops_in_fuzzy_range: true,
            rules,
            ..trial_options(Some(until))
        };
        let mut recovery = recover(&files, &options(stop));
        let obstacle = match &recovery.outcome {
            Ok(_) => None,
            Err(StartRefusal::Gap(_) | StartRefusal::Disorder(_)) => Some(Obstacle::Gap),
            Err(_) => Some(Obstacle::Damage),
        };
        let Some(loaded) = loaded_snapshot(&recovery.report).map(|it| snapshot::zxid_of(it)) else {
            return failed(Obstacle::NoSnapshot);
        };
        if obstacle.is_some() {
            recovery = recover(&files, &options(recovery.last_logged.unwrap_or(loaded)));
        }
        let (Ok(database), Some(file)) = (&recovery.outcome, loaded_snapshot(&recovery.report))
        else {
            return failed(Obstacle::NoSnapshot);
        };
        let (reached, base) = (database.last_zxid, snapshot::zxid_of(file));
        let findings = recovery.report.iter().rev();
        let findings = findings.take_while(|it| !matches!(it, Finding::SnapshotLoaded { .. }));
        let flaw = findings.clone().find_map(|it| match it {
            // No record has the zxid of an epoch's start, so a replay can only pass it.
            Finding::SnapshotDigestNeverMet { zxid }
                if !zxid.is_epoch_start() || reached < *zxid =>
            {
                Some(Obstacle::FuzzyRange)
            }
            Finding::DigestMismatch { .. } => Some(Obstacle::WrongDigest),
            Finding::SnapshotDigestDiffers { zxid, .. } if *zxid == reached => {
                Some(Obstacle::WrongDigest)
            }
            _ => None,
        });
        // Without a digest, nobody knows where the fuzzy range ends. Only the log's end is safe.
        let has_digest = findings.clone().any(|it| {
            use Finding::{SnapshotDigestAgrees, SnapshotDigestDiffers, SnapshotDigestNeverMet};
            matches!(
                it,
                SnapshotDigestAgrees { .. }
                    | SnapshotDigestDiffers { .. }
                    | SnapshotDigestNeverMet { .. }
            )
        });
        let is_unsure = !has_digest
            && base > Zxid::ZERO
            && scan::last_zxid(&files).is_ok_and(|last| reached < last);
        // A restore applies the records without those defects.
        let differs = self.may_restore && rules != trial_options(None).rules && {
            let options = RecoverOptions {
                rules: trial_options(None).rules,
                ..options(reached)
            };
            let restored = recover(&files, &options).outcome;
            !restored.is_ok_and(|it| it.tree.difference(&database.tree).is_none())
        };
        let flaw = flaw.or(differs.then_some(Obstacle::WrongDigest));
        let flaw = flaw
            .or(is_unsure.then_some(Obstacle::FuzzyRange))
            .or(trial_outcome(&recovery, true)
                .err()
                .map(|_| Obstacle::WrongDigest));
        let asked = (stop, source.cloned());
        let (source, restored) = match source {
            Some(own @ ReplaySource::Backup(name)) => {
                (own.clone(), RestoreSource::Backup(name.to_string()))
            }
            _ => (
                ReplaySource::Snapshot(file.clone()),
                RestoreSource::Disk(self.server, base),
            ),
        };
        // Between two epochs, zxids do not show a gap. A backup ends at one that it suspects.
        let is_cut_short = self.may_restore
            && matches!(restored, RestoreSource::Disk(..))
            && reached.epoch() > base.epoch()
            && !self.backup_reaches(base, reached);
        let flaw = flaw.or(is_cut_short.then_some(Obstacle::Gap));
        Trial {
            asked,
            reached,
            base: Some((source, base)),
            tree: Some(database.tree.clone()),
            obstacle: obstacle.or((reached < stop).then_some(Obstacle::Gap)),
            restore: flaw.map_or(Ok(Operation::RestoreTo(reached, restored)), Err),
        }
    }
}
