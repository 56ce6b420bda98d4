//! Runs a restore, and judges its data or its refusal by the test's own record.

use std::fs;

use serde_json::Value;
use zablab_core::model::Zxid;

use super::ensemble::{Entry, Values};
use super::vault::{Backup, Vault, zxid};
use crate::backup::Told;
use crate::program::zablab;

pub struct Restore {
    done: Told,
    /// The backup that was restored, with its history up to the restored zxid.
    used: Option<Backup>,
}

impl Restore {
    /// Checks that whatever is restored is the data of that backup at the zxid that is reported.
    fn run(vault: &Vault, point: &str) -> Self {
        let out = vault.room.join("out");
        let _ = fs::remove_dir_all(&out);
        let done = vault.run(&format!("restore --to out{point}"));
        assert_eq!(out.exists(), done.code == 0, "{done:?}");
        let used = (done.code == 0).then(|| {
            let said = done.json();
            let mut used = vault.get(&said["backup"]).expect("it exists").clone();
            used.history.retain(|it| it.zxid <= zxid(&said["zxid"]));
            let epoch = fs::read_to_string(out.join("version-2/currentEpoch"));
            assert_eq!(epoch.expect("it was written"), said["epoch"].to_string());
            assert!(
                said["epoch"].as_i64() >= Some(vault.epoch + 1_000),
                "{done:?}"
            );
            let found = zablab("recover", &[out], &[]).expect("a verdict");
            assert_eq!(found["zxid"], said["zxid"]);
            assert_eq!(
                Some(&values(&found)),
                used.history.last().map(|it| &it.values),
                "{done:?}"
            );
            assert!(!used.is_damaged, "{done:?}");
            used
        });
        Self { done, used }
    }

    fn entry(&self) -> Option<&Entry> {
        self.used.as_ref()?.history.last()
    }

    #[track_caller]
    fn check(&self, holds: bool) {
        assert!(holds, "{:#?}", self.done);
    }

    fn says(&self, words: &str) -> bool {
        self.done.err.contains(words)
    }

    /// The first and the last backup that a refusal names, which must have different histories.
    fn named<'a>(&self, vault: &'a Vault) -> [&'a Backup; 2] {
        let is_named = |it: &&Backup| self.says(&format!(" {}, taken", it.id));
        let named: Vec<&Backup> = vault.backups.iter().filter(is_named).collect();
        self.check(named.len() > 1 && !named[0].is_continued_by(named[named.len() - 1]));
        [named[0], named[named.len() - 1]]
    }

    pub fn end(vault: &Vault) -> Self {
        let (it, newest) = (
            Self::run(vault, ""),
            &vault.backups[vault.backups.len() - 1],
        );
        it.check(it.done.code == i32::from(newest.is_damaged || newest.has_failed));
        if it.done.code == 0 {
            it.check(it.entry() == newest.history.last());
            it.check(it.says("went back") || vault.backups.iter().all(|it| it.last <= newest.last));
        }
        it
    }

    pub fn until(vault: &Vault, zxid: Zxid) -> Self {
        let it = Self::run(vault, &format!(" --until {zxid:#x}"));
        let entry = |backup: &Backup| backup.history.iter().find(|it| it.zxid == zxid).cloned();
        let usable = vault
            .backups
            .iter()
            .filter(|it| !it.is_damaged && it.first <= zxid);
        let held: Vec<Entry> = usable.filter_map(entry).collect();
        match it.done.code {
            0 if held.is_empty() => it.check(it.says("has no transaction")),
            0 => it.check(held.iter().all(|held| Some(held) == it.entry())),
            1 => it.check(held.is_empty()),
            _ => {
                let [older, newer] = it.named(vault).map(entry);
                it.check(older.is_none() || older != newer);
            }
        }
        it
    }

    pub fn before(vault: &Vault, history: &[Entry], ms: i64) -> Self {
        let it = Self::run(vault, &format!(" --before {ms}"));
        let entry = |history: &[Entry]| history.iter().rfind(|it| it.ms < ms).cloned();
        let reaches = |backup: &Backup| backup.history.iter().any(|it| it.ms >= ms);
        let truth = entry(history);
        // A backup must also be able to tell that the write came before that time.
        let is_held = vault.backups.iter().any(|backup| {
            let is_dated =
                |it: &Entry| backup.logged.contains(&it.zxid) || backup.full_taken_ms < ms;
            let own = entry(&backup.history).filter(|it| it.zxid >= backup.first && is_dated(it));
            !backup.is_damaged && reaches(backup) && own.is_some() && own == truth
        });
        match it.done.code {
            0 => {
                let used = vault.get(&it.done.json()["backup"]).expect("it exists");
                it.check(it.entry() == entry(&used.history).as_ref());
                it.check(it.says("ends before") != reaches(used));
                let is_true = it.entry() == truth.as_ref();
                it.check(is_true || (!is_held && (it.says("ends before") || it.says("went back"))));
            }
            1 => it.check(!is_held),
            _ => _ = it.named(vault),
        }
        it
    }

    pub fn kind(&self) -> &'static str {
        match self.done.code {
            0 if self.says("ends before") || self.says("has no transaction") => "ends early",
            0 if self.says("passed over") => "fell back",
            0 => "exact",
            1 => "refused",
            _ => "ambiguous",
        }
    }

    /// The restored history, whose new epoch must be one that no server has reached.
    pub fn history(self, highest_epoch: i64) -> Option<Vec<Entry>> {
        self.check(self.used.is_none() || self.done.json()["epoch"].as_i64() > Some(highest_epoch));
        self.used.map(|it| it.history)
    }
}

pub fn values(recovered: &Value) -> Values {
    let znodes = recovered["tree"].as_object().expect("it has a tree").iter();
    let value = |znode: &Value| {
        let text = znode["data"].as_str().expect("it has a value");
        data_encoding::BASE64
            .decode(text.as_bytes())
            .expect("it is base64")
    };
    let ours = znodes.filter(|(path, _)| path.starts_with("/k"));
    ours.map(|(path, znode)| (path.clone(), value(znode)))
        .collect()
}
