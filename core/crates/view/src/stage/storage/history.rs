//! What the storage view knows of a whole stage beyond its single scenes: what has left each disk,
//! which replay is under way, and what a disaster has cost.

use std::ops::Range;
use std::sync::Arc;

use crate::facts::servers::disk::{DiskFacts, LogFacts};
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::facts::servers::ranges::ZxidRanges;
use crate::stage::default_storage_server;
use crate::stage::facts::scene::{Activity, DiskActivity, Scene};
use crate::stage::facts::state::{RecordLook, Server, ShownRole};
use crate::telling::moves::{Move, MoveEvent, MoveKind, RecoveryPart};
use zablab_sim::check::DisasterCost;
use zablab_sim::history::Timeline;
use zablab_sim::world::vault::VaultOrder;
use zablab_sim::world::{Command, DiskFault, World};
use zablab_store::base::{Instant, ServerId};
use zablab_store::model::{Record, Zxid};
use zablab_store::storage::{Content, FileName, ReadFiles, snapshot};

/// A disk keeps this many outlines of lost records, and the values of this many in each.
const LOST_MAX: usize = 8;

#[derive(Debug)]
pub(crate) struct StorageHistory {
    /// The end of the run. It gives the settings, and the clients' names for their sessions.
    pub(super) world: World,
    pub(super) default_server: ServerId,
    /// One for each scene.
    pub(super) moments: Vec<Moment>,
    pub(super) disaster: Option<Disaster>,
    pub(super) flips: Vec<Flip>,
}

#[derive(Debug)]
pub(super) struct Moment {
    pub(super) scene: Arc<Scene>,
    pub(super) now: Instant,
    /// In the order of the scene's servers.
    pub(super) disks: Vec<DiskPast>,
}

/// What the picture still shows of a disk's past.
#[derive(Clone, Debug, Default)]
pub(super) struct DiskPast {
    pub(super) lost: Vec<LostRecords>,
    pub(super) deleted_logs: Vec<LogFacts>,
    /// The first few records of each.
    pub(super) deleted_records: Vec<Arc<Record>>,
    pub(super) deleted_snapshots: Vec<SnapshotFile>,
    pub(super) purge: Option<Purge>,
    /// The snapshot from which the server has just started, and the last zxid that it has replayed.
    pub(super) replay: Option<(FileName, Zxid)>,
}

#[derive(Clone, Debug)]
pub(super) struct LostRecords {
    pub(super) zxids: (Zxid, Zxid),
    pub(super) look: RecordLook,
    /// The first few of them.
    pub(super) records: Vec<Arc<Record>>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Purge {
    /// The oldest and the newest snapshot that stay, and how many do.
    pub(super) oldest: Zxid,
    pub(super) newest: Zxid,
    pub(super) kept: usize,
}

#[derive(Debug)]
pub(super) struct Disaster {
    pub(super) cost: DisasterCost,
    /// When a write succeeded again.
    pub(super) ends: Instant,
    pub(super) restore_begins: Option<Instant>,
}

/// A bit that a command has flipped.
#[derive(Debug)]
pub(super) struct Flip {
    pub(super) step: u64,
    pub(super) server: ServerId,
    pub(super) file: String,
    pub(super) offset: u64,
    pub(super) bit: u8,
}

impl StorageHistory {
    /// There is one more scene than there are moves, for the start.
    pub(crate) fn of(timeline: &Timeline, scenes: &[Arc<Scene>], moves: &[Move]) -> Self {
        let mut moments: Vec<Moment> = Vec::new();
        for (at, scene) in scenes.iter().enumerate() {
            let shown = at.checked_sub(1).map(|it| &moves[it]);
            let past = |(nth, (server, activity)): (usize, (&Server, &Activity))| {
                let mut past = DiskPast::default();
                if let Some((before, disk)) = moments.last().zip(server.disk.as_ref()) {
                    past = before.disks[nth].clone();
                    if before.scene.is_stop || before.scene.is_first {
                        past = DiskPast {
                            lost: past.lost,
                            ..DiskPast::default()
                        };
                    }
                    if let Some(old) = &before.scene.state.servers[nth].disk {
                        past.note_removals((old, disk), server, activity);
                    }
                }
                past.note_losses(scene, server, activity);
                past.note_replay(&scenes[at..], nth, shown);
                past
            };
            let last_step = scene.steps.checked_sub(1).and_then(|it| timeline.index(it));
            moments.push(Moment {
                scene: Arc::clone(scene),
                now: last_step.map_or(Instant::ZERO, |it| it.at),
                disks: scene.servers().enumerate().map(past).collect(),
            });
        }
        Self {
            world: timeline.world().clone(),
            default_server: default_storage_server(timeline),
            moments,
            disaster: Disaster::of(timeline),
            flips: flips(timeline),
        }
    }

    /// The moments that lead to the same stop as this one.
    pub(super) fn way_to_stop(&self, at: usize) -> Range<usize> {
        let is_stop = |it: &usize| self.moments[*it].scene.is_stop || *it == 0;
        let start = (0..at).rfind(is_stop).map_or(0, |it| it + 1);
        start..(at..self.moments.len()).find(is_stop).unwrap_or(at) + 1
    }
}

impl DiskPast {
    fn note_removals(
        &mut self,
        (old, disk): (&Arc<DiskFacts>, &Arc<DiskFacts>),
        server: &Server,
        activity: &Activity,
    ) {
        if Arc::ptr_eq(old, disk) {
            return;
        }
        let (present, end) = (disk.zxids(), |it: &DiskFacts, name: &str| {
            it.files.content(name).map(Content::data_end)
        });
        for log in &old.logs {
            let Some(now) = end(disk, &log.name) else {
                let records = log
                    .runs
                    .iter()
                    .flat_map(|it| old.records((&log.name, it.clone()), it.first));
                self.deleted_records
                    .extend(records.take(LOST_MAX).map(|(_, it)| it));
                self.deleted_logs.push(log.clone());
                // What damage had hidden in this file is gone with it.
                for lost in &mut self.lost {
                    let file = old.logs.iter().rfind(|it| it.zxid <= lost.zxids.0);
                    if lost.look == RecordLook::Unreachable
                        && file.is_some_and(|it| it.name == log.name)
                    {
                        lost.look = RecordLook::Lost;
                    }
                }
                continue;
            };
            let look = match () {
                // The bytes are still there, but a damaged length hides them.
                () if Some(now) >= end(old, &log.name) => RecordLook::Unreachable,
                () if server.role.is_down() => RecordLook::Lost,
                () => RecordLook::Dropped,
            };
            for run in &log.runs {
                for zxids in ZxidRanges::of((run.first, run.last))
                    .without(&present)
                    .all()
                {
                    let records = old.records((&log.name, run.clone()), zxids.0);
                    let records = records.take(LOST_MAX).map(|(_, it)| it).collect();
                    self.lost.push(LostRecords {
                        zxids: *zxids,
                        look,
                        records,
                    });
                }
            }
        }
        // A snapshot that gets its final name has not been deleted.
        let is_there = |it: &SnapshotFile| disk.snapshots.iter().any(|own| own.zxid == it.zxid);
        self.deleted_snapshots.extend(old.snapshots.iter().cloned());
        self.deleted_snapshots.retain(|it| !is_there(it));
        self.deleted_logs.retain(|log| {
            let is_back = |zxid: Zxid| present.contains((zxid, zxid));
            end(disk, &log.name).is_none() && !log.runs.iter().any(|it| is_back(it.last))
        });
        let is_counted = |it: &&SnapshotFile| {
            !matches!(it.state, SnapshotState::Writing | SnapshotState::Unfinished)
        };
        let kept = Vec::from_iter(disk.snapshots.iter().filter(is_counted).map(|it| it.zxid));
        if activity.disk_work == Some(DiskActivity::Purges)
            && let Some((&oldest, &newest)) = kept.first().zip(kept.last())
        {
            self.purge = Some(Purge {
                oldest,
                newest,
                kept: kept.len(),
            });
        }
    }

    /// Adds the losses that two states of the files do not show, and drops those that are mended.
    fn note_losses(&mut self, scene: &Scene, server: &Server, activity: &Activity) {
        let Some(disk) = &server.disk else { return };
        let restore = scene.restore.as_ref().filter(|it| it.is_done);
        let given_up = restore.iter().flat_map(|it| it.given_up.iter());
        let gone = activity
            .gone
            .iter()
            .filter_map(|it| Some((it.record.as_ref()?, it.look)));
        let mut newest = gone.chain(given_up.take(LOST_MAX).map(|it| (it, RecordLook::Undone)));
        let present = disk.zxids();
        for (record, look) in &mut newest {
            let zxid = record.zxid();
            if self
                .lost
                .iter()
                .all(|it| !(it.zxids.0..=it.zxids.1).contains(&zxid))
            {
                let records = vec![Arc::clone(record)];
                self.lost.push(LostRecords {
                    zxids: (zxid, zxid),
                    look,
                    records,
                });
            }
        }
        if let Some(restore) = restore {
            // A restore replaces all files, and what matters is where the history now ends.
            (self.deleted_logs, self.deleted_snapshots) = Default::default();
            self.lost
                .retain(|it| it.zxids.0 > restore.point || it.look == RecordLook::Undone);
        }
        let mut elsewhere = present;
        for run in self.deleted_logs.iter().flat_map(|it| &it.runs) {
            elsewhere.add((run.first, run.last));
        }
        for lost in &mut self.lost {
            let mut rest = ZxidRanges::of(lost.zxids).without(&elsewhere);
            // What was given up on purpose stays so, even if a snapshot still has its effects.
            if !matches!(lost.look, RecordLook::Dropped | RecordLook::Undone) {
                rest = rest.without(&server.in_snapshot);
            }
            lost.zxids = rest
                .all()
                .last()
                .copied()
                .unwrap_or((Zxid::ZERO, Zxid::ZERO));
        }
        self.lost.retain(|it| it.zxids.1 > Zxid::ZERO);
        self.lost
            .drain(..self.lost.len().saturating_sub(2 * LOST_MAX));
    }

    /// `scenes` begins with the present one. Only the end of a recovery tells its snapshot.
    fn note_replay(&mut self, scenes: &[Arc<Scene>], nth: usize, shown: Option<&Move>) {
        let disk = |scene: &Arc<Scene>| scene.state.servers[nth].disk.clone();
        let part = |scene: &Arc<Scene>| match scene.activities[nth].disk_work {
            Some(DiskActivity::Recovers(part)) if !scene.is_stop => Some(part),
            _ => None,
        };
        let loaded = || {
            disk(scenes.iter().find(|it| part(it).is_none())?)?
                .loaded
                .clone()
        };
        let (id, applied) = (
            scenes[0].state.servers[nth].id,
            disk(&scenes[0]).and_then(|it| it.applied),
        );
        let starts = shown.is_some_and(|it| {
            it.kind == MoveKind::Plain
                && it.topic.has(MoveEvent::Start)
                && it.topic.servers.contains(&id)
        });
        self.replay = match part(&scenes[0]) {
            Some(RecoveryPart::SkipsSnapshot) => None,
            Some(RecoveryPart::LoadsSnapshot) => {
                loaded().map(|it| (it.clone(), snapshot::zxid_of(&it)))
            }
            Some(RecoveryPart::Replays(_, last) | RecoveryPart::DropsTail(last)) => {
                loaded().map(|it| (it, last))
            }
            None if starts => loaded().zip(applied),
            // A start from a snapshot alone is old news once the server serves.
            None => self.replay.take().filter(|(file, reached)| {
                let role = scenes[0].state.servers[nth].role;
                let serves = matches!(role, ShownRole::Leader | ShownRole::Follower);
                // A new epoch raises the zxid of a tree, but does not change it.
                let is_last =
                    disk(&scenes[0]).is_some_and(|it| it.zxids().last() <= Some(*reached));
                let is_same =
                    applied.is_some_and(|it| it == *reached || it.is_epoch_start() && is_last);
                is_same && (!serves || snapshot::zxid_of(file) < *reached)
            }),
        };
    }
}

impl Disaster {
    fn of(timeline: &Timeline) -> Option<Self> {
        let cost = timeline.monitor().disaster_cost()?;
        let (begins, ends) = cost.last_before.zip(cost.first_after)?;
        let mut commands = timeline.recording().commands.iter();
        let restore = commands.find(|it| {
            let restores = matches!(
                *it.command,
                Command::Vault(VaultOrder::Restore(_))
                    | Command::Copy { .. }
                    | Command::AdminRestore { .. }
            );
            restores && (begins..=ends).contains(&it.at)
        });
        Some(Self {
            cost,
            ends,
            restore_begins: restore.map(|it| it.at),
        })
    }
}

fn flips(timeline: &Timeline) -> Vec<Flip> {
    let commands = timeline.recording().commands.iter();
    let flips = commands.filter_map(|it| match &*it.command {
        Command::Disk {
            server,
            fault: DiskFault::Flip { file, offset, bit },
        } => Some(Flip {
            step: it.at_step,
            server: *server,
            file: file.clone(),
            offset: *offset,
            bit: *bit,
        }),
        _ => None,
    });
    flips.collect()
}
