//! Takes, damages and prunes the backups of a week, and remembers what each one should hold.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

use serde_json::{Value, json};
use zablab_core::base::rng::Dice;
use zablab_core::model::Zxid;
use zablab_core::scenario::parse_zxid;
use zablab_core::storage::{LastLog, scan};

use super::ensemble::{Ensemble, Entry, image};
use crate::backup::{Told, tamper, told_in};
use crate::datadirs::scratch;
use crate::program::program;

#[derive(Clone)]
pub struct Backup {
    pub id: String,
    /// The names from the full backup to this one.
    pub chain: Vec<String>,
    /// The server's history when the backup was taken.
    pub history: Vec<Entry>,
    /// The zxid at which the chain's snapshot was finished.
    pub first: Zxid,
    pub last: Zxid,
    /// The chain has the times of these transactions only.
    pub logged: BTreeSet<Zxid>,
    pub full_taken_ms: i64,
    pub is_damaged: bool,
    /// It was taken, but reported as lacking its log.
    pub has_failed: bool,
    is_last_of_its_history: bool,
}

pub struct Vault {
    pub room: PathBuf,
    /// The whole backups that are not pruned, oldest first.
    pub backups: Vec<Backup>,
    /// The highest epoch of the directory at any backup.
    pub epoch: i64,
    pruned: BTreeSet<String>,
    /// If false, the backups keep the real time, as if their clock were far ahead of the servers'.
    has_simulated_times: bool,
}

pub fn zxid(text: &Value) -> Zxid {
    text.as_str().and_then(parse_zxid).expect("it is a zxid")
}

impl Vault {
    pub fn new(seed: u64) -> Self {
        Self {
            room: scratch(&format!("week-{seed}")),
            backups: Vec::new(),
            epoch: 0,
            pruned: BTreeSet::new(),
            has_simulated_times: !seed.is_multiple_of(4),
        }
    }

    pub fn run(&self, line: &str) -> Told {
        told_in(&self.room, &format!("{line} --vault vault --json"))
    }

    pub fn take(&mut self, verb: &str, ensemble: &Ensemble, on_disk: &[Entry]) -> bool {
        ensemble.export(&self.room.join("data/version-2"));
        let before = self.backups.last().cloned();
        let line = format!("{verb} --from data --log-dir data --to vault --json");
        let done = told_in(&self.room, &line);
        self.note_new_backup(ensemble, on_disk);
        if let (0, Some(before), Some(new)) = (done.code, before, self.backups.last()) {
            assert_ne!(new.id, before.id, "{done:?}");
            match done.err.contains("directory went back") {
                true => assert!(!before.is_continued_by(new), "{done:?}"),
                false => assert!(new.last >= before.last, "{done:?}"),
            }
        }
        let is_taken = done.code < 2 && done.json()["whole"] == true;
        if let Some(new) = self.backups.last().filter(|_| is_taken) {
            assert_eq!(done.code, i32::from(new.has_failed), "{done:?}");
        }
        is_taken
    }

    /// Kills a backup once it has copied a file. A short one may be complete by then.
    pub fn interrupt(&mut self, verb: &str, ensemble: &Ensemble) {
        ensemble.export(&self.room.join("data/version-2"));
        let before = self.manifests();
        let mut command = Command::new(program());
        command.args([
            "backup",
            verb,
            "--from",
            "data:data",
            "--to",
            "vault",
            "--rate",
            "20K",
        ]);
        command
            .current_dir(&self.room)
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        let mut child = command.spawn().expect("it starts");
        let has_copied = |it: &(String, Value)| !before.contains(it) && it.1["files"] != json!([]);
        while !self.manifests().iter().any(has_copied)
            && child.try_wait().expect("it is ours").is_none()
        {
            std::thread::sleep(Duration::from_millis(2));
        }
        child.kill().expect("it is ours");
        child.wait().expect("it ends");
        self.note_new_backup(ensemble, &ensemble.history);
    }

    /// Each manifest with the name of its folder.
    fn manifests(&self) -> Vec<(String, Value)> {
        let dirs = fs::read_dir(self.room.join("vault"))
            .into_iter()
            .flatten()
            .flatten();
        let read = |dir: fs::DirEntry| {
            let bytes = fs::read(dir.path().join("manifest.json")).ok()?;
            Some((
                dir.file_name().into_string().ok()?,
                serde_json::from_slice(&bytes).ok()?,
            ))
        };
        dirs.filter_map(read).collect()
    }

    fn note_new_backup(&mut self, ensemble: &Ensemble, on_disk: &[Entry]) {
        let is_new = |it: &Value| it["state"] == "whole" && self.get(&it["id"]).is_none();
        let Some((dir, manifest)) = self.manifests().into_iter().find(|it| is_new(&it.1)) else {
            return;
        };
        let id = manifest["id"].as_str().expect("it has a name").to_owned();
        assert!(!self.pruned.contains(&id), "{id} is used again");
        let mut taken_ms = manifest["taken_ms"].as_i64().expect("it has a time");
        if self.has_simulated_times {
            // Several backups may be taken while the simulated clock stands still.
            taken_ms = ensemble.now_ms() - 50 + (self.backups.len() + self.pruned.len()) as i64;
            tamper(&self.room.join("vault"), &dir, |it| {
                (it["started_ms"], it["taken_ms"]) = (taken_ms.into(), taken_ms.into());
            });
        }
        let (parent, base) = (self.get(&manifest["parent"]), &manifest["snapshot"]);
        let finished = if base["fuzzy_to"].is_null() {
            "zxid"
        } else {
            "fuzzy_to"
        };
        let first = parent.map_or_else(|| zxid(&base[finished]), |it| it.first);
        let source = self.room.join("data/version-2");
        let logs = scan::records(image(&source).files(), first, LastLog::MayBeTorn);
        let mut logged = parent.map_or(BTreeSet::new(), |it| it.logged.clone());
        logged.extend(logs.flatten().map(|it| it.record.zxid()));
        let catalog = fs::read(self.room.join("vault/_catalog.json")).expect("it was written");
        let catalog: Value = serde_json::from_slice(&catalog).expect("it is JSON");
        let entry = catalog["backups"].as_array().and_then(|it| it.last());
        let has_failed = entry.expect("it is listed")["log"].is_object();
        let new = Backup {
            has_failed,
            chain: [
                parent.map_or(Vec::new(), |it| it.chain.clone()),
                vec![id.clone()],
            ]
            .concat(),
            id,
            history: on_disk.to_vec(),
            first,
            last: first.max(on_disk[on_disk.len() - 1].zxid),
            logged,
            full_taken_ms: parent.map_or(taken_ms, |it| it.full_taken_ms),
            is_damaged: parent.is_some_and(|it| it.is_damaged),
            is_last_of_its_history: false,
        };
        let epoch = fs::read_to_string(source.join("acceptedEpoch")).expect("it has started");
        self.epoch = self.epoch.max(epoch.parse().expect("it is a number"));
        // Only a server that has really lost writes may raise that alarm.
        let has_lost_writes = self.backups.iter().any(|it| !it.is_continued_by(&new));
        assert!(
            !has_failed || (has_lost_writes && new.logged.is_empty()),
            "{catalog}"
        );
        if let Some(before) = self.backups.last_mut() {
            before.is_last_of_its_history = new.last < before.last;
        }
        self.backups.push(new);
    }

    pub fn get(&self, id: &Value) -> Option<&Backup> {
        self.backups.iter().find(|it| *id == it.id)
    }

    /// Changes a byte in the first file of a backup.
    pub fn damage(&mut self, dice: &mut Dice) {
        let id = dice.pick(&self.backups).id.clone();
        let found = self.manifests().into_iter().find(|it| it.1["id"] == id);
        let (dir, manifest) = found.expect("it is in the vault");
        let name = manifest["files"][0]["name"]
            .as_str()
            .expect("it has a file");
        let path = self.room.join("vault").join(dir).join(name);
        let mut bytes = fs::read(&path).expect("it is there");
        bytes[0] = bytes[0].wrapping_add(1);
        fs::write(path, bytes).expect("ours");
        for backup in &mut self.backups {
            backup.is_damaged |= backup.chain.contains(&id);
        }
    }

    /// Returns true if a backup was deleted.
    pub fn prune(&mut self, keep: usize) -> bool {
        let (done, all) = (
            self.run(&format!("prune --keep {keep}")),
            self.backups.clone(),
        );
        assert!(
            done.code == 0
                || (done.code == 1
                    && (all.iter().any(|it| it.is_damaged) || all[all.len() - 1].has_failed)),
            "{done:?}"
        );
        let left = self.manifests();
        let stays = |backup: &Backup| left.iter().any(|it| it.1["id"] == backup.id);
        let newest = &all[all.len() - 1];
        let is_one_history = all.windows(2).all(|it| it[0].is_continued_by(&it[1]));
        // `good` counts the kept sets, and `states` those that are no copy of a newer one.
        let (mut good, mut states) = (0, Vec::<&Backup>::new());
        for full in all.iter().rev().filter(|it| it.chain.len() == 1) {
            let set: Vec<&Backup> = all.iter().filter(|it| it.chain[0] == full.id).collect();
            assert!(set.iter().all(|it| stays(it) == stays(full)), "{done:?}");
            let is_needed = |it: &&Backup| it.id == newest.id || it.is_last_of_its_history;
            let is_copy = states.last().is_some_and(|newer| {
                set.iter()
                    .all(|it| it.last == newer.last && it.history == newer.history)
            });
            if (states.len() < keep && !is_copy) || set.iter().any(is_needed) {
                assert!(stays(full), "{} is gone: {done:?}", full.id);
            } else if states.len() >= keep
                && is_one_history
                && !set[set.len() - 1].loses_every_znode_until(newest)
                && self.epoch < 1_000
                && self.pruned.is_empty()
            {
                assert!(!stays(full), "{} stays: {done:?}", full.id);
            }
            if set.iter().all(|it| !it.is_damaged) && !set[set.len() - 1].has_failed {
                good += usize::from(stays(full));
                states.extend((!is_copy).then_some(full));
            }
        }
        assert!(good >= keep || all.iter().all(stays), "{done:?}");
        self.pruned
            .extend(self.backups.extract_if(.., |it| !stays(it)).map(|it| it.id));
        self.backups.len() < all.len()
    }
}

impl Backup {
    /// Whether it has znodes, and clients have deleted each by the time of a backup that continues
    /// it. Without the log in between, nothing tells that from a wipe.
    fn loses_every_znode_until(&self, later: &Self) -> bool {
        let (own, since) = later.history.split_at(self.history.len());
        let is_deleted = |path| since.iter().any(|it| !it.values.contains_key(path));
        let znodes = &own[own.len() - 1].values;
        !znodes.is_empty() && znodes.keys().all(is_deleted)
    }

    pub fn is_continued_by(&self, later: &Self) -> bool {
        later.history.starts_with(&self.history) && later.last >= self.last
    }
}
