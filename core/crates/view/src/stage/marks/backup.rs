//! The labels and the look of a backup, for its tab in the vault and for the table.

use crate::Lang;
use crate::stage::facts::vault::{BackupFacts, BackupStatus};
use crate::stage::layout::outline::Outline;
use crate::stage::story::Story;
use crate::stage::words;
use zablab_sim::world::vault::BackupKind;

/// What is written on a backup. Each line comes in several lengths, the longest first.
pub(crate) struct BackupWords {
    pub(crate) name: String,
    pub(crate) kind: Vec<String>,
    pub(crate) status: Vec<String>,
    pub(crate) range: Vec<String>,
    pub(crate) size: Vec<String>,
}

pub(crate) fn backup_name(id: &str, story: &Story, lang: Lang) -> String {
    story
        .backup_name(id)
        .map_or(id, |it| it.get(lang))
        .to_owned()
}

pub(crate) fn backup_words(backup: &BackupFacts, outline: &Outline, lang: Lang) -> BackupWords {
    let (story, zxids) = (&outline.story, outline.zxids());
    let kind = match backup.kind {
        BackupKind::Full => [lang.pick("full", "全量"); 2],
        BackupKind::Incremental => [lang.pick("incremental", "增量"), lang.pick("incr.", "增量")],
        BackupKind::Cold => [
            lang.pick("cold, all files", "冷备，全部文件"),
            lang.pick("cold", "冷备"),
        ],
        BackupKind::Hot => [
            lang.pick("streamed, no log", "导出，无日志"),
            lang.pick("no log", "无日志"),
        ],
    };
    let last = zxids.of(backup.last);
    let range = match (&backup.parent, backup.contents.zxids.first()) {
        _ if backup.last.0 <= 0 || backup.is_deleted() => Vec::new(),
        (Some(parent), Some(first)) => {
            let range = words::range((first, backup.top())).english(zxids);
            vec![
                format!("{} + {range}", backup_name(parent, story, lang)),
                format!("+ {range}"),
            ]
        }
        _ => vec![
            say!(lang, "up to {last}", "到 {last}"; last),
            format!("…{last}"),
        ],
    };
    BackupWords {
        name: backup_name(&backup.name, story, lang),
        kind: kind
            .iter()
            .filter(|_| !backup.is_deleted())
            .map(|it| (*it).to_owned())
            .collect(),
        status: status(backup, story, lang),
        range,
        size: Vec::from_iter(
            backup
                .status
                .is_whole()
                .then(|| format!("{} B", backup.bytes)),
        ),
    }
}

impl BackupWords {
    /// The name, after the ✓ or ✕ of the status, for when the status has no line of its own.
    pub(crate) fn signed_name(&self) -> String {
        format!("{}{}", self.sign(), self.name)
    }

    pub(crate) fn sign(&self) -> &'static str {
        let has = |sign: &&str| self.status.first().is_some_and(|it| it.starts_with(sign));
        ["✓ ", "✕ "].into_iter().find(has).unwrap_or_default()
    }
}

fn status(backup: &BackupFacts, story: &Story, lang: Lang) -> Vec<String> {
    let one = |en: &str, zh: &str| vec![if lang == Lang::En { en } else { zh }.to_owned()];
    match &backup.status {
        BackupStatus::Copying(n) => vec![
            say!(lang, "copying, {n} %", "复制中 {n}%"; n),
            format!("{n} %"),
        ],
        BackupStatus::Stopped(n) => vec![
            say!(lang, "✕ stopped at {n} %", "✕ 停在 {n}%"; n),
            say!(lang, "stopped at {n} %", "停在 {n}%"; n),
            lang.pick("✕ stopped", "✕ 已中断").to_owned(),
        ],
        BackupStatus::Broken => [
            one("✕ can never be whole", "✕ 无法完成"),
            one("✕ broken", "✕ 失败"),
        ]
        .concat(),
        BackupStatus::Deleted => one("deleted", "已删除"),
        BackupStatus::Complete => Vec::new(),
        BackupStatus::Verified => one("✓ verified", "✓ 已校验"),
        BackupStatus::Damaged => one("✕ damaged", "✕ 已损坏"),
        BackupStatus::Unusable => [
            one("✕ cannot be restored", "✕ 无法恢复"),
            one("✕ unusable", "✕ 不可用"),
        ]
        .concat(),
        BackupStatus::Needs { parent, is_refused } => {
            let sign = if *is_refused { "✕ " } else { "" };
            vec![
                say!(lang, "{sign}needs {it}", "{sign}缺少 {it}"; sign, it = backup_name(parent, story, lang)),
                say!(lang, "{sign}unusable", "{sign}不可用"; sign),
            ]
        }
    }
}

/// The CSS classes of a backup's box and of its status.
pub(super) const fn look(status: &BackupStatus) -> (&'static str, &'static str) {
    match status {
        BackupStatus::Copying(_) => ("card-band card-open", "hue-copy text-hue"),
        BackupStatus::Stopped(_) => ("card-open", "hue-loss text-hue"),
        BackupStatus::Needs {
            is_refused: false, ..
        } => ("card-grey", "text-quiet"),
        BackupStatus::Broken
        | BackupStatus::Damaged
        | BackupStatus::Unusable
        | BackupStatus::Needs { .. } => ("card-bad", "hue-loss text-hue"),
        BackupStatus::Deleted => ("card-deleted", "text-quiet"),
        BackupStatus::Complete => ("card-band", ""),
        BackupStatus::Verified => ("card-band", "hue-committed text-hue"),
    }
}

/// The value of a backup's `data-state` attribute.
pub(crate) const fn state_word(status: &BackupStatus) -> &'static str {
    match status {
        BackupStatus::Copying(_) => "copying",
        BackupStatus::Stopped(_) => "stopped",
        BackupStatus::Broken => "broken",
        BackupStatus::Complete => "whole",
        BackupStatus::Verified => "verified",
        BackupStatus::Deleted => "deleted",
        BackupStatus::Damaged | BackupStatus::Unusable | BackupStatus::Needs { .. } => "unusable",
    }
}
