//! The vault and a restore in words, as rows of the [table](super::table) for screen readers.

use super::facts::vault::BackupFacts;
use super::facts::znodes::{self, ZnodeFacts};
use super::layout::rows::Rows;
use super::marks::{
    backup_words, failure_words, not_backed_up_words, rebuild_title, rebuilt_znodes, restore_words,
    transfer_words, trial_words,
};
use super::shot::Shot;
use super::words;
use crate::Lang;
use crate::facts::servers::files::SnapshotFile;

pub(super) fn rows(shot: &Shot, log_rows: &Rows, lang: Lang) -> Vec<Vec<String>> {
    let (scene, outline) = (&*shot.after, &*shot.outline);
    let mut rows = Vec::new();
    let mut add = |who: &str, cells: [Vec<String>; 3]| {
        let cells = cells.map(|it| it.join(lang.pick("; ", "；")));
        rows.push([who.to_owned()].into_iter().chain(cells).collect());
    };
    for backup in &scene.state.vault.backups {
        let said = backup_words(backup, outline, lang);
        let lines = [said.kind, said.range, said.size, said.status].into_iter();
        let mut state: Vec<String> = lines.filter_map(|it| it.into_iter().next()).collect();
        for it in scene.transfers.iter().filter(|it| it.backup == backup.name) {
            let (what, server) = (transfer_words(it, outline, lang).swap_remove(0), it.server);
            state.push(match it.is_back() {
                true => say!(lang, "to {server}: {what}", "发往 {server}：{what}"; server, what),
                false => say!(lang, "from {server}: {what}", "来自 {server}：{what}"; server, what),
            });
        }
        add(
            &said.name,
            [state, Vec::new(), contents(backup, shot, log_rows, lang)],
        );
    }
    if scene.chain.focus.is_some()
        && !shot.overlay.asks
        && let missing @ 1.. = scene.not_backed_up().count()
    {
        let [said, ..] = not_backed_up_words(missing, scene, lang);
        add(
            lang.pick("Vault", "备份库"),
            [vec![said], Vec::new(), Vec::new()],
        );
    }
    let [mut state, mut memory, mut files] = [const { Vec::new() }; 3];
    if let Some(restore) = &scene.restore {
        state.push(restore_words(restore, shot.overlay.asks, outline.zxids(), lang).swap_remove(0));
        if let Some((file, epoch)) = &restore.output {
            files = vec![snapshot(file, shot, lang), format!("epoch e{epoch}")];
        }
    }
    if let Some(rebuild) = &scene.rebuild {
        state.push(match rebuild.part {
            Some(_) => rebuild_title(rebuild, outline, lang).swap_remove(0),
            None => trial_words(rebuild, outline, lang)[0].clone(),
        });
        state.extend(
            rebuild
                .failure
                .iter()
                .map(|why| failure_words(why, outline, lang)[0].clone()),
        );
        memory = values(rebuilt_znodes(rebuild), shot);
    }
    if !state.is_empty() {
        add(lang.pick("Restore", "恢复"), [state, memory, files]);
    }
    rows
}

/// The snapshot and the records of a backup. Those that have a row of their own have values.
fn contents(backup: &BackupFacts, shot: &Shot, rows: &Rows, lang: Lang) -> Vec<String> {
    let (contents, zxids) = (&backup.contents, shot.outline.zxids());
    let mut said = Vec::from_iter(
        contents
            .snapshot
            .as_ref()
            .map(|it| snapshot(it, shot, lang)),
    );
    let mut boxes: Vec<_> = rows
        .split(&contents.zxids)
        .into_iter()
        .map(|(_, it)| it)
        .collect();
    if boxes.iter().map(|it| it.count()).sum::<u64>() != contents.zxids.count() {
        boxes = vec![contents.zxids.clone()];
    }
    for range in boxes {
        let number = words::ranges(&range, zxids).swap_remove(0);
        let single = range
            .last()
            .filter(|_| range.count() == 1 && !shot.overlay.is_quiet);
        said.push(
            match single.and_then(|it| contents.records((it, it)).next()) {
                Some(record) => format!("{number} {}", words::operation(record, lang)[0]),
                None => number,
            },
        );
    }
    said
}

fn snapshot(file: &SnapshotFile, shot: &Shot, lang: Lang) -> String {
    let titles = words::snapshot(file, shot.outline.zxids(), lang);
    let title = titles
        .into_iter()
        .find(|it| !it.is_empty())
        .unwrap_or_default();
    let znodes = znodes::in_snapshot(file.tree.as_ref(), &shot.after.paths);
    match &values(znodes, shot)[..] {
        [] => title,
        all => format!("{title} ({})", all.join(", ")),
    }
}

fn values(znodes: Vec<ZnodeFacts>, shot: &Shot) -> Vec<String> {
    let shown = znodes
        .into_iter()
        .filter(|it| !it.is_gone && !shot.overlay.is_quiet);
    shown
        .map(|it| format!("{} {}", it.path, it.value))
        .collect()
}
