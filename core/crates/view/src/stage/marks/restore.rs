//! Draws what a restore does to the disks: its point, its new files and the raised epoch.

use std::sync::Arc;

use super::backup::backup_name;
use super::{Entrance, Layer, MarkCollector, Pile, fitting};
use crate::Lang;
use crate::facts::servers::files::{SnapshotFile, SnapshotState};
use crate::stage::draw::Shape;
use crate::stage::facts::restore::{Rebuild, Restore, RestoreKind};
use crate::stage::facts::state::Server;
use crate::stage::layout::columns::ServerColumn;
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::width::bold;
use crate::stage::words;
use zablab_sim::world::End;
use zablab_store::model::{Epoch, Record};
use zablab_store::phrase::Notation;

/// A longer list of writes is not read at a glance.
const NAMED_MAX: usize = 4;

/// The progress of a restore and the writes that it discards, in several forms, longest first. The
/// discarded writes are omitted while the lesson is asking a question (`asks`), since they could
/// reveal the answer.
pub(crate) fn restore_words(
    restore: &Restore,
    asks: bool,
    zxids: Notation,
    lang: Lang,
) -> Vec<String> {
    let point = zxids.of(restore.point);
    let state = match restore.kind {
        RestoreKind::Copied => {
            say!(lang, "All disks were set back to {point} by hand", "所有磁盘已手动回退到 {point}"; point)
        }
        RestoreKind::Loaded => {
            say!(lang, "The data in memory was set back to {point}", "内存中的数据已回退到 {point}"; point)
        }
        RestoreKind::Joint if restore.is_done => {
            say!(lang, "✓ Restored to {point}", "✓ 已恢复到 {point}"; point)
        }
        RestoreKind::Joint => say!(lang, "Restoring to {point}", "正在恢复到 {point}"; point),
    };
    let short = say!(lang, "Back to {point}", "恢复到 {point}"; point);
    let mut texts = Vec::new();
    for cost in given_up_words(&restore.given_up, lang)
        .iter()
        .filter(|_| !asks)
    {
        let [both, brief] = [&state, &short]
            .map(|state| say!(lang, "{state}; {cost}", "{state}，{cost}"; state, cost));
        let seconds = restore.outage.map(|it| (it.as_ms() + 500) / 1_000);
        texts.extend(seconds.filter(|it| *it > 0).map(|s| {
            say!(lang, "{both}; no write succeeded for {s} s", "{both}；写入中断了 {s} 秒"; both, s)
        }));
        texts.extend([both, brief]);
    }
    texts.extend([state, short]);
    texts
}

/// Names the writes, or only the first ones, and finally just counts them.
fn given_up_words(records: &[Arc<Record>], lang: Lang) -> Vec<String> {
    let n = records.len();
    if n == 0 {
        let none = lang.pick(
            "no write with an OK is given up",
            "没有放弃任何已成功的写入",
        );
        return vec![none.to_owned()];
    }
    let mut texts = Vec::new();
    for named in (1..=n.min(NAMED_MAX)).rev() {
        let names = records[..named].iter();
        let names = Vec::from_iter(names.map(|it| words::operation(it, lang).swap_remove(0)));
        let list = names.join(lang.pick(", ", "、"));
        texts.push(match n - named {
            0 => say!(lang, "given up: {list}", "放弃：{list}"; list),
            more => {
                say!(lang, "given up: {list} and {more} more", "放弃：{list} 及另外 {more} 次写入"; list, more)
            }
        });
    }
    texts.push(say!(lang, "writes given up: {n}", "放弃 {n} 次写入"; n));
    texts
}

/// The progress or the verdict of a trial restore, longest form first.
pub(crate) fn trial_words(trial: &Rebuild, outline: &Outline, lang: Lang) -> [String; 2] {
    let (name, point) = (
        backup_name(&trial.backup, &outline.story, lang),
        outline.zxids().of(trial.point),
    );
    match trial.failure {
        _ if trial.part.is_some() => [
            say!(
                lang,
                "Trial restore of ‘{name}’, at {it}",
                "正在试恢复“{name}”，已到 {it}";
                name, it = outline.zxids().of(trial.reached)
            ),
            lang.pick("Trial restore", "正在试恢复").to_owned(),
        ],
        Some(_) => [
            say!(lang, "✕ ‘{name}’ cannot be restored", "✕“{name}”无法恢复"; name),
            lang.pick("✕ cannot be restored", "✕ 无法恢复").to_owned(),
        ],
        None => [
            say!(lang, "✓ ‘{name}’ can be restored, up to {point}", "✓“{name}”可以恢复到 {point}"; name, point),
            say!(lang, "✓ can be restored to {point}", "✓ 可以恢复到 {point}"; point),
        ],
    }
}

impl MarkCollector<'_> {
    /// Draws one line through the disks, and names what lies on either side of it.
    pub(super) fn restore_point(&mut self) {
        let (plan, Some(restore)) = (self.plan, &self.scene.restore) else {
            return;
        };
        let (first, last) = self.columns.extent();
        let y = plan.level(self.rows.reach_of(restore.point));
        let line = area(first - 5.0, y, last - first + 9.0, 0.0);
        let mark = self.add(
            None,
            "restore-point",
            (Layer::Card, line),
            Shape::Line("restore-point"),
        );
        (mark.entrance, mark.data) = (
            Entrance::Grows,
            Some(("restore-point", restore.point.on_page().to_string(), "")),
        );
        if plan.has_no_margin() {
            return;
        }
        let (font, x) = (bold(plan.metrics.small), first - 11.0);
        let point = self.outline.zxids().of(restore.point);
        let texts = [
            say!(plan.lang, "up to {point}", "恢复到 {point}"; point),
            point,
        ];
        self.side_label(
            "restore-point/name",
            (x, y + font.size * 0.75),
            fitting(font, x, &texts, "hue-copy text-hue"),
        );
        let servers = self.scene.servers();
        let boxes: Vec<_> = servers
            .flat_map(|it| Pile::of(self.scene, it, &self.rows).stacks)
            .collect();
        // New writes may stand above those that are given up, or even take their zxids.
        let is_given_up = |row: &usize| {
            boxes
                .iter()
                .filter(|it| it.row == *row)
                .all(|it| it.look.is_gone())
        };
        let rows = (self.rows.reach_of(restore.point) as usize..plan.rows).take_while(is_given_up);
        if let Some(top) = rows
            .filter(|row| boxes.iter().any(|it| it.row == *row))
            .max()
            .map(|it| plan.row_y(it))
            && restore.is_done
        {
            let brace = area(first - 7.0, top, 4.0, y - top - 3.0);
            self.add(None, "given-up/brace", (Layer::Record, brace), Shape::Brace);
            self.side_label(
                "given-up",
                (x, brace.center().y),
                fitting(font, x, &[plan.lang.pick("given up", "已放弃")], ""),
            );
        }
    }

    /// Draws the files that wait beside the server's own, and returns the width that they take.
    pub(super) fn staged_files(&mut self, server: &Server, inner: Area) -> f32 {
        let restore = self
            .scene
            .restore
            .as_ref()
            .filter(|it| it.staged.contains(&server.id));
        let Some((file, epoch)) = restore.and_then(|it| it.output.as_ref()) else {
            return 0.0;
        };
        let (plan, owner) = (self.plan, Some(End::Server(server.id)));
        let width = inner.width * if inner.width > 130.0 { 0.62 } else { 0.36 };
        let foot = area(inner.right() - width, 0.0, width, 0.0);
        let place = self.snapshot_place(file, self.rows.reach_of(file.zxid), foot);
        let id = format!("{}/{}", server.id, file.zxid.on_page());
        self.snapshot_box((owner, "staged"), ("staged", id), file, place);
        if plan.has_disk_line {
            let words = fitting(
                bold(plan.metrics.small),
                width,
                &[format!("epoch e{epoch}"), format!("e{epoch}")],
                "hue-copy text-hue",
            );
            self.label(
                (owner, "staged/epoch"),
                point(foot.center().x, plan.disk_line_y()),
                words,
            );
        }
        width + 3.0
    }

    /// The snapshot that a restore has just put on the disk, if no record stands beside it. It
    /// then takes the disk's whole width, and so has room for its title.
    pub(super) fn restored_snapshot<'s>(
        &self,
        server: &'s Server,
        pile: &Pile<'_>,
    ) -> Option<&'s SnapshotFile> {
        let restore = self.scene.restore.as_ref().filter(|it| it.is_done)?;
        let file = server
            .files
            .newest()
            .filter(|it| it.zxid == restore.point && it.state == SnapshotState::Whole)?;
        let top = self.rows.row_of(file.fuzzy_to.unwrap_or(file.zxid))?;
        pile.stacks.iter().all(|it| it.row > top).then_some(file)
    }

    pub(super) fn raised_epoch(&mut self, column: &ServerColumn, old: Epoch, new: Epoch) {
        let (plan, font) = (self.plan, bold(self.plan.metrics.small));
        let texts = [
            format!("epoch e{old} → e{new}"),
            format!("e{old}→e{new}"),
            format!("epoch e{new}"),
            format!("e{new}"),
        ];
        // An empty disk had no epoch.
        let text = font.fitting(column.width - 2.0, &texts[if old.0 > 0 { 0 } else { 2 }..]);
        let width = (font.width(&text) + 16.0).min(column.width);
        let place = Area::around(
            point(column.middle(), plan.disk_line_y() + 2.0),
            width,
            font.size + 9.0,
        );
        let mark = self.add(
            Some(End::Server(column.id)),
            "raised-epoch",
            (Layer::Words, place),
            Shape::Flag(text, "hue-copy"),
        );
        mark.data = Some(("epoch", format!("{}/e{new}", column.id), "raised"));
    }
}
