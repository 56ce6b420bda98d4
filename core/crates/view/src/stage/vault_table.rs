//! The vault and a restore in words, as rows of the [table](super::table) for screen readers.

use super::marks::{backup_words, restore_words, transfer_words, trial_words};
use super::shot::Shot;
use super::words;
use crate::Lang;

pub(super) fn rows(shot: &Shot, lang: Lang) -> Vec<Vec<String>> {
    let (scene, outline) = (&*shot.after, &*shot.outline);
    let mut rows = Vec::new();
    let mut add = |who: &str, state: Vec<String>, disk: Vec<String>| {
        let [state, disk] = [state, disk].map(|it| it.join(lang.pick("; ", "；")));
        rows.push(vec![who.to_owned(), state, String::new(), disk]);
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
        add(&said.name, state, Vec::new());
    }
    let (mut state, mut files) = (Vec::new(), Vec::new());
    if let Some(restore) = &scene.restore {
        state.push(restore_words(restore, shot.overlay.asks, outline.zxids(), lang).swap_remove(0));
        if let Some((file, epoch)) = &restore.output {
            let titles = words::snapshot(file, outline.zxids(), lang);
            files.extend(titles.into_iter().find(|it| !it.is_empty()));
            files.push(format!("epoch e{epoch}"));
        }
    }
    let trial = scene.rebuild.as_ref().filter(|it| it.is_trial);
    state.extend(trial.map(|it| trial_words(it, outline, lang)[0].clone()));
    if !state.is_empty() {
        add(lang.pick("Restore", "恢复"), state, files);
    }
    rows
}
