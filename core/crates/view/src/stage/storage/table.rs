//! The storage picture in words, for a screen reader: a row for the tree, and for each file, backup
//! and server.

use super::snapshots::SnapshotPlace;
use super::subject::Subject;
use super::words::{self, snapshot_state};
use crate::Lang;
use crate::facts::servers::log_index::RecordDamage;
use crate::stage::facts::state::RecordLook;

use crate::stage::marks::role_words;
use crate::stage::{Table, words as stage_words};
use zablab_store::model::Zxid;

/// The most rows for logs, for snapshots and for backups, and the most values in one row.
const ROWS_MAX: usize = 40;
const VALUES_MAX: usize = 12;

impl Subject<'_> {
    pub(super) fn table(&self, lang: Lang) -> Table {
        let (outline, mut rows) = (&self.shot.outline, Vec::new());
        let range = |it: (Zxid, Zxid)| stage_words::range(it).english(outline.zxids());
        let mut add = |name: &str, mut said: Vec<String>| {
            said.retain(|it| !it.is_empty());
            rows.push(vec![name.to_owned(), said.join(lang.pick("; ", "；"))]);
        };
        let znodes = self
            .znodes(VALUES_MAX)
            .into_iter()
            .filter(|_| self.shows_data());
        let mut tree = Vec::from_iter(znodes.map(|it| {
            let value = it.value.as_deref().unwrap_or(lang.pick("absent", "不存在"));
            let note = self
                .znode_note(&it, lang)
                .into_iter()
                .next()
                .map(|it| format!(" ({it})"));
            format!("{} {value}{}", it.path, note.unwrap_or_default())
        }));
        tree.extend(
            self.instead_of_znodes(lang)
                .into_iter()
                .take(usize::from(tree.is_empty())),
        );
        tree.extend(
            self.head_label(lang)
                .into_iter()
                .chain(self.restore_state(lang).into_iter().take(1)),
        );
        let obstacle = self
            .trial
            .and_then(|it| it.restore.as_ref().err().copied().or(it.obstacle));
        tree.extend(obstacle.map(|it| words::obstacle(it, lang).swap_remove(0)));
        add(self.tree_title(lang), tree);
        if let Some(part) = self.opened_part(lang) {
            let fields = part
                .fields
                .iter()
                .map(|it| format!("{} {} B {}", it.name, it.at.end - it.at.start, it.meaning));
            add(&part.titles[0], fields.collect());
        }
        if let Some(disaster) = self.disaster() {
            add(
                lang.pick("clock", "时钟"),
                self.cost_words(disaster, lang)
                    .into_iter()
                    .filter_map(|it| it.into_iter().next())
                    .collect(),
            );
        }
        let deleted = lang.pick("deleted", "已删除");
        for log in &self.past.deleted_logs[self.past.deleted_logs.len().saturating_sub(ROWS_MAX)..]
        {
            add(&log.name, vec![deleted.to_owned()]);
        }
        for log in &self.disk.logs[self.disk.logs.len().saturating_sub(ROWS_MAX)..] {
            let mut said = Vec::new();
            for run in &log.runs {
                let look = match run.damage {
                    Some(RecordDamage::Torn) => RecordLook::Torn,
                    Some(RecordDamage::Corrupt) => RecordLook::Corrupt,
                    None if run.is_hidden => self.evident(RecordLook::Unreachable),
                    None if run.is_durable => RecordLook::Durable,
                    None => RecordLook::Volatile,
                };
                said.push(format!(
                    "{} {}",
                    range((run.first, run.last)),
                    stage_words::look(look, true, false, lang)[0]
                ));
            }
            let newest = log
                .runs
                .last()
                .filter(|_| Some(&log.name) == self.disk.logs.last().map(|it| &it.name));
            let records = newest.into_iter().flat_map(|it| {
                self.disk.records(
                    (&log.name, it.clone()),
                    Zxid(it.last.0 + 1 - VALUES_MAX as i64),
                )
            });
            said.extend(records.filter_map(|(_, it)| {
                Some(format!(
                    "{} {}",
                    outline.zxids().of(it.zxid()),
                    self.record_texts(&it, lang).first()?
                ))
            }));
            add(&log.name, said);
        }
        for lost in &self.past.lost {
            add(
                &range(lost.zxids),
                vec![stage_words::look(self.evident(lost.look), true, false, lang)[0].to_owned()],
            );
        }
        let bars = self.snapshot_bars();
        for (file, place) in &bars[bars.len().saturating_sub(ROWS_MAX)..] {
            let end = outline.zxids().of(file.zxid);
            let fuzzy = file.fuzzy_to.map(
                |it| say!(lang, "fuzzy up to {it}", "模糊区间到 {it}"; it = outline.zxids().of(it)),
            );
            let state = if *place == SnapshotPlace::Deleted {
                deleted
            } else {
                snapshot_state(file, lang).0
            };
            let mut said = vec![
                say!(lang, "up to {end}", "到 {end}"; end),
                fuzzy.unwrap_or_default(),
                state.to_owned(),
            ];
            let is_open = self.shows_data()
                && self
                    .discussed_snapshot()
                    .is_some_and(|it| std::ptr::eq(it, *file));
            for tree in file.tree.iter().filter(|_| is_open) {
                let paths = super::znodes::paths_below(tree, "/").take(VALUES_MAX);
                said.extend(paths.map(|it| {
                    format!(
                        "{it} {}",
                        super::znodes::value_in(tree, &it).unwrap_or_default()
                    )
                }));
            }
            add(&file.name, said);
        }
        let backups = &self.scene.state.vault.backups;
        for backup in &backups[backups.len().saturating_sub(ROWS_MAX)..] {
            let said = self.backup_words(backup, lang);
            let lines = [said.kind, said.range, said.size, said.status].into_iter();
            add(
                &said.name,
                lines.filter_map(|it| it.into_iter().next()).collect(),
            );
        }
        for server in self.scene.state.in_service() {
            let last = server.records.last().map(|it| outline.zxids().of(it.zxid));
            add(
                &server.id.to_string(),
                vec![
                    role_words(&self.scene.state, server, lang)[0].to_owned(),
                    last.unwrap_or_default(),
                ],
            );
        }
        let head = [lang.pick("Name", "名称"), lang.pick("State", "状态")]
            .map(str::to_owned)
            .to_vec();
        Table { head, rows }
    }
}
