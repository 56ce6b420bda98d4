//! The labels that the storage picture shares with its table. The longest form comes first.

use super::subject::Subject;
use super::trial::Obstacle;
use super::znodes::{ShownZnode, ZnodeNote};
use crate::Lang;
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::stage::marks::{backup_name, restore_words, role_words, trial_words};
use crate::stage::words;
use crate::telling::moves::recovery::precedes_all_writes;
use zablab_store::model::Record;
use zablab_store::storage::backup::NotRestorable;

impl Subject<'_> {
    pub(super) fn tree_title(&self, lang: Lang) -> &'static str {
        match &self.scene.rebuild {
            _ if self.trial.is_some() => lang.pick("trial replay", "试重放"),
            Some(it) if it.is_trial => lang.pick("trial restore", "试恢复"),
            Some(_) => lang.pick("restore", "恢复"),
            None => lang.pick("memory", "内存"),
        }
    }

    /// What the upper box says in place of znodes.
    pub(super) fn instead_of_znodes(&self, lang: Lang) -> Vec<String> {
        let one = |text: &str| vec![text.to_owned()];
        let failure = self
            .scene
            .rebuild
            .as_ref()
            .and_then(|it| it.failure.as_ref());
        match (self.trial, self.tree()) {
            (Some(_), _) if self.is_replay_postponed() => {
                one(lang.pick("Let go to replay.", "松开后重放。"))
            }
            (Some(trial), None) => trial.obstacle.map_or_default(|it| obstacle(it, lang)),
            (_, Some(_)) if !self.shows_data() => one(words::hidden(lang)),
            (_, Some(_)) => one(lang.pick("empty tree", "空的数据树")),
            (None, None) if let Some(why) = failure => vec![self.failure(why, lang)],
            (None, None) => {
                let role = role_words(&self.scene.state, self.server, lang)[0];
                let why = self.server.refusal.iter().filter(|_| self.explains());
                let why = why.flat_map(|it| {
                    let ([long, short], file) = words::refusal(it, lang);
                    let named =
                        file.map(|it| say!(lang, "{long} ({it})", "{long}（{it}）"; long, it));
                    named.into_iter().chain([long, short].map(str::to_owned))
                });
                let both = why.map(|why| say!(lang, "{role}: {why}", "{role}：{why}"; role, why));
                both.chain(one(role)).collect()
            }
        }
    }

    /// The verdict of a trial restore, or how far a restore has come.
    pub(super) fn restore_state(&self, lang: Lang) -> Vec<String> {
        let outline = &self.shot.outline;
        match (&self.scene.rebuild, &self.scene.restore) {
            (Some(trial), _) if trial.part.is_none() => {
                let [long, short] = trial_words(trial, outline, lang);
                let why = trial.failure.iter().map(|it| self.failure(it, lang));
                let both = why.map(|why| say!(lang, "{long}: {why}", "{long}：{why}"; long, why));
                Vec::from_iter(both)
                    .into_iter()
                    .chain([long, short])
                    .collect()
            }
            (_, Some(it)) => restore_words(it, !self.explains(), outline.zxids(), lang),
            _ => Vec::new(),
        }
    }

    fn failure(&self, why: &NotRestorable, lang: Lang) -> String {
        use NotRestorable as Why;
        let name = |id: &str| backup_name(id, self.story(), lang);
        let plain = match why {
            Why::ParentLost { parent, .. } => {
                return say!(lang, "‘{it}’ is missing", "缺少“{it}”"; it = name(parent));
            }
            Why::Incomplete { backup, .. } => {
                return say!(lang, "‘{it}’ is incomplete", "“{it}”不完整"; it = name(backup));
            }
            Why::ChecksumWrong { backup, .. } | Why::PartMissing { backup, .. } => {
                return say!(lang, "‘{it}’ is damaged", "“{it}”已损坏"; it = name(backup));
            }
            Why::SnapshotUnrepaired { .. } => lang.pick("the log ends too early", "日志不够长"),
            Why::NoSnapshot => lang.pick("no snapshot", "没有快照"),
            Why::Gap(_) | Why::Torn { .. } | Why::ChainBroken { .. } => {
                lang.pick("records are missing", "缺少记录")
            }
            Why::TxnDigest { .. } => lang.pick("the digest differs", "摘要不一致"),
            Why::Damaged(_) | Why::Poison(_) | Why::Fault(_) => {
                lang.pick("a file is unreadable", "有文件读不出来")
            }
        };
        plain.to_owned()
    }

    pub(super) fn znode_note(&self, znode: &ShownZnode, lang: Lang) -> Vec<String> {
        let (zxids, server) = (self.shot.outline.zxids(), self.server.id);
        let one = |en, zh| vec![lang.pick(en, zh).to_owned()];
        match &znode.note {
            ZnodeNote::Plain | ZnodeNote::Fresh | ZnodeNote::Copied => Vec::new(),
            ZnodeNote::Pending => one("not changed yet", "尚未改变"),
            ZnodeNote::Undecided => one("not committed", "未提交"),
            ZnodeNote::Orphan => one("its parent omits it", "父节点没有列出它"),
            ZnodeNote::CopiedThenChanged => one("copied, then changed", "先复制，后修改"),
            ZnodeNote::ChangedThenCopied => one("changed, then copied", "先修改，后复制"),
            ZnodeNote::Stale(it) => {
                vec![say!(lang, "stale: lacks {it}", "过时：缺 {it}"; it = zxids.of(*it))]
            }
            ZnodeNote::Ahead(it) => vec![
                say!(lang, "ahead: has {it} already", "超前：已有 {it}"; it = zxids.of(*it)),
                say!(lang, "ahead: has {it}", "超前：已有 {it}"; it = zxids.of(*it)),
            ],
            ZnodeNote::Repaired(was) => {
                let long = was.iter().filter(|it| !it.is_empty());
                let long =
                    long.map(|was| say!(lang, "repaired, was {was}", "已纠正，原为 {was}"; was));
                long.chain(one("repaired", "已纠正")).collect()
            }
            ZnodeNote::Differs(None) => {
                vec![say!(lang, "deleted on {server} now", "{server} 上现已删除"; server)]
            }
            ZnodeNote::Differs(Some(_)) if znode.value.is_none() => {
                one("created later", "之后才创建")
            }
            ZnodeNote::Differs(Some(now)) => vec![
                say!(lang, "“{now}” on {server} now", "{server} 上现为“{now}”"; now, server),
                lang.pick("changed later", "之后被修改").to_owned(),
            ],
        }
    }

    /// What a record does, or what the lesson calls it.
    pub(super) fn record_texts(&self, record: &Record, lang: Lang) -> Vec<String> {
        let named = self.story().writes.iter().zip(&self.scene.named_zxids);
        let named = named.filter(|(_, zxid)| self.story().is_bare && **zxid == Some(record.zxid()));
        let mut texts = Vec::from_iter(named.map(|(it, _)| it.name.get(lang).to_owned()));
        texts.extend(words::operation(record, lang));
        texts.retain(|_| self.shows_data());
        texts
    }
}

pub(super) fn obstacle(it: Obstacle, lang: Lang) -> Vec<String> {
    let forms = match it {
        Obstacle::NoSnapshot => [
            lang.pick(
                "No usable snapshot is this old, so no replay leads here.",
                "没有这么早的可用快照，无法重放到这里。",
            ),
            lang.pick("No usable snapshot is this old.", "没有这么早的可用快照。"),
        ],
        Obstacle::UnusableBackup => [
            lang.pick("This backup cannot be read whole.", "这份备份读不完整。"),
            "",
        ],
        Obstacle::Damage => [
            lang.pick(
                "The next record is damaged, so the replay ends here.",
                "下一条记录已损坏，重放到此为止。",
            ),
            lang.pick("The next record is damaged.", "下一条记录已损坏。"),
        ],
        Obstacle::Gap => [
            lang.pick("The log does not go on from here.", "日志在这里接不上了。"),
            lang.pick("The log ends here.", "日志到此为止。"),
        ],
        Obstacle::FuzzyRange => [
            lang.pick(
                "No restore: inside a fuzzy range, this tree may never have existed.",
                "无法恢复到这里：在模糊区间内，这棵树可能从未存在过。",
            ),
            lang.pick("No restore in a fuzzy range.", "模糊区间内无法恢复。"),
        ],
        Obstacle::WrongDigest => [
            lang.pick(
                "No restore: this is not the tree that the leader had.",
                "无法恢复到这里：这棵树与 Leader 当时的不一致。",
            ),
            lang.pick("No restore: a wrong tree.", "数据树有误，无法恢复。"),
        ],
    };
    forms.map(str::to_owned).to_vec()
}

/// What is remarkable about a snapshot file, and the value of its `data-state`.
pub(super) fn snapshot_state(file: &SnapshotFile, lang: Lang) -> (&'static str, &'static str) {
    match file.state {
        SnapshotState::Writing => (lang.pick("being written", "正在写"), "writing"),
        SnapshotState::Unforced => (lang.pick("not on disk yet", "未落盘"), "unforced"),
        SnapshotState::Unfinished => (lang.pick("✕ unfinished", "✕ 没写完"), "unfinished"),
        SnapshotState::Damaged => (lang.pick("✕ damaged", "✕ 已损坏"), "damaged"),
        SnapshotState::Whole if precedes_all_writes(file.zxid) && file.fuzzy_to.is_none() => {
            (lang.pick("an empty tree", "空的数据树"), "whole")
        }
        SnapshotState::Whole => ("", "whole"),
    }
}

pub(super) fn records(count: u64, lang: Lang) -> String {
    match count {
        1 => lang.pick("1 record", "1 条记录").to_owned(),
        _ => say!(lang, "{count} records", "{count} 条记录"; count),
    }
}

/// `/db: db-a`, and then its shorter forms.
pub(super) fn znode(path: &str, value: &str) -> [String; 2] {
    [path.to_owned(), words::short_path(path)].map(|path| match value {
        "" => path,
        _ => format!("{path}: {value}"),
    })
}
