//! Draws the conclusions around the files: what a purge has kept and why, where a restore has led,
//! and how many records a restart would replay or no backup holds.

use super::sheet::{Ink, Sheet};
use super::words;
use crate::facts::servers::files::SnapshotState;
use crate::stage::draw::Shape;
use crate::stage::facts::vault::BackupFacts;
use crate::stage::layout::geometry::area;
use crate::stage::marks::Layer;
use crate::stage::svg::TextAnchor;
use zablab_store::model::Zxid;
use zablab_store::storage::ReadFiles;

impl Sheet<'_> {
    pub(super) fn draw_notes(&mut self) {
        let subject = self.subject;
        self.draw_restore_point();
        if subject.explains() {
            self.explain_purge();
            self.count_records();
        }
        let (disk, server) = (self.heights.disk, subject.server);
        let (accepted, current, files) = (server.accepted, server.current, &subject.disk.files);
        let is_at_risk = |name: &&str| files.file(name).is_some() && !files.name_is_durable(name);
        let at_risk = ["currentEpoch", "acceptedEpoch"]
            .into_iter()
            .find(is_at_risk);
        let (texts, ink) = match (subject.activity.raised_from, at_risk) {
            (Some(old), _) => (
                vec![format!("epoch e{old} → e{current}")],
                Ink::COPY.strong(),
            ),
            _ if !subject.shot.outline.has_epochs || files.names().is_empty() => return,
            (None, Some(name)) => {
                let epoch = if name == "currentEpoch" {
                    current
                } else {
                    accepted
                };
                let text = say!(
                    self.lang,
                    "{name} {epoch}, name not on disk",
                    "{name} {epoch}，文件名未落盘";
                    name, epoch
                );
                (vec![text], Ink::WARM)
            }
            (None, None) => {
                let long = format!("acceptedEpoch {accepted}, currentEpoch {current}");
                (vec![long, format!("epoch {current}")], Ink::QUIET)
            }
        };
        let head = subject
            .head()
            .map_or(disk.right(), |it| self.axis.x_after(it));
        let (bottom, top) = (disk.bottom() - 13.0, disk.y + 12.0);
        for (right, y) in [(disk.right(), bottom), (disk.right(), top), (head, top)] {
            let place = (0.0..right - 12.0, y, TextAnchor::End);
            if let place @ Some(_) = self.note("disk/epochs", place, &texts, ink) {
                return self.bytes_button(&at_risk.unwrap_or("currentEpoch").into(), 0, place);
            }
        }
    }

    fn draw_restore_point(&mut self) {
        let (subject, lang) = (self.subject, self.lang);
        let Some(restore) = subject
            .scene
            .restore
            .as_ref()
            .filter(|it| it.is_done && subject.trial.is_none())
        else {
            return;
        };
        let (x, top) = (self.axis.x_after(restore.point), self.heights.tape.y);
        let bar = self.area_of(&format!("backup/{}", restore.backup));
        let bottom = bar.unwrap_or(self.heights.disk).bottom();
        // On a phone, the line would cross the backup's name.
        let end = bar.filter(|_| !self.is_wide).map_or(bottom, |it| it.y);
        let mark = self.add(
            "restore-point",
            (Layer::Words, area(x, top, 0.0, end - top)),
            Shape::Line("restore-point"),
        );
        mark.data = Some(("restore-point", restore.point.on_page().to_string(), ""));
        let texts = [lang.pick("restored to here", "恢复到了这里")];
        let place = |y: f32| (x + 8.0..f32::MAX, y, TextAnchor::Start);
        let beside_snapshot = self.heights.snapshots_top() + 11.0;
        let rows = [bottom - 12.0, beside_snapshot];
        for y in rows.into_iter().filter(|y| *y < bottom - 8.0) {
            if self
                .note("restore-point/name", place(y), &texts, Ink::COPY.strong())
                .is_some()
            {
                break;
            }
        }
    }

    fn explain_purge(&mut self) {
        let (subject, lang, gap) = (self.subject, self.lang, self.heights.gap());
        let Some(purge) = subject.past.purge.filter(|_| subject.trial.is_none()) else {
            return;
        };
        let (from, to) = (
            self.axis.x_after(purge.oldest),
            self.axis.x_of(self.axis.len()),
        );
        if gap.height >= 28.0 {
            let texts = [
                lang.pick(
                    "needed to replay from the oldest snapshot that stays",
                    "从保留的最旧快照重放，需要这些记录",
                ),
                lang.pick("needed for a replay", "重放需要"),
            ];
            let y = gap.bottom() - (gap.height * 0.25).min(12.0);
            self.bracket(
                "purge/needed",
                from..to - 4.0,
                (y, y - 11.0),
                &texts.map(str::to_owned),
            );
        }
        let oldest_log = subject
            .disk
            .logs
            .first()
            .filter(|it| it.zxid <= purge.oldest);
        let next = subject.disk.zxids().after(purge.oldest).first();
        if let Some((log, next)) = oldest_log.zip(next) {
            let it = self.zxid(next);
            let text = match log.runs.iter().any(|run| run.contains(next)) {
                true => say!(lang, "this file stays for {it}", "为了 {it}，这个文件要保留"; it),
                false => {
                    say!(lang, "its name leaves open whether it has {it}", "单看文件名，它可能含有 {it}"; it)
                }
            };
            let place = (
                0.0..from - 8.0,
                self.heights.snapshots_top() + 9.0,
                TextAnchor::End,
            );
            self.note("purge/stays", place, &[text], Ink::STRONG);
        }
        let bars = [purge.oldest, purge.newest].map(|it| self.area_of(&format!("snapshot/{it}")));
        if let [Some(first), Some(last)] = bars {
            let (x, n) = (last.right() + 14.0, purge.kept);
            let texts = [
                say!(lang, "the newest {n} stay", "保留最新的 {n} 个"; n),
                say!(lang, "{n} stay", "留 {n} 个"; n),
            ];
            let place = (
                x + 8.0..f32::MAX,
                (first.y + last.bottom()) / 2.0,
                TextAnchor::Start,
            );
            if self
                .note("purge/kept", place, &texts, Ink::STRONG)
                .is_some()
            {
                let corners = [
                    (x - 5.0, first.y),
                    (x, first.y),
                    (x, last.bottom()),
                    (x - 5.0, last.bottom()),
                ];
                self.shape("purge/brace", Layer::Outline, &corners, "storage-bracket");
            }
        }
    }

    /// Draws a bracket below the records after a zxid, and says how many they are.
    fn count_after(
        &mut self,
        key: &str,
        (zxid, y): (Zxid, f32),
        text: &dyn Fn(&str, u64) -> String,
    ) {
        let later = self.subject.disk.zxids().after(zxid);
        if let Some(last) = later.last() {
            let (count, span) = (
                words::records(later.count(), self.lang),
                self.axis.x_after(zxid)..self.axis.x_after(last),
            );
            self.bracket(
                key,
                span,
                (y + 4.0, y + 15.0),
                &[text(&count, later.count())],
            );
        }
    }

    fn count_records(&mut self) {
        let (subject, lang, below_tape) = (self.subject, self.lang, self.heights.snapshots_top());
        if let Some(trial) = subject.trial {
            if trial.restore.is_ok() && subject.shot.can_act && !subject.is_replay_postponed() {
                let text = |n: &str, _| say!(lang, "a restore gives up {n}", "恢复会放弃 {n}"; n);
                self.count_after("count/given-up", (trial.reached, below_tape), &text);
            }
            return;
        }
        // A lesson's text says what matters in it.
        let is_unplanned = subject
            .story()
            .unplanned_from
            .is_some_and(|it| it <= subject.scene.steps);
        if !is_unplanned || subject.replay().is_some() || subject.scene.restore.is_some() {
            return;
        }
        let is_sound = subject.disk.runs().all(|(_, it)| it.is_readable());
        let usable = subject
            .disk
            .snapshots
            .iter()
            .rfind(|it| it.state == SnapshotState::Whole);
        if let Some(snapshot) = usable.filter(|_| is_sound && self.heights.snapshot_rows > 0) {
            let text = |n: &str, _| say!(lang, "a restart would replay {n}", "重启要重放 {n}"; n);
            self.count_after("count/replay", (snapshot.zxid, below_tape), &text);
        }
        let whole = subject
            .scene
            .state
            .vault
            .backups
            .iter()
            .filter(|it| it.status.is_whole());
        if let Some((top, vault)) = whole.map(BackupFacts::top).max().zip(self.heights.vault) {
            let text = |n: &str, count| match count {
                1 => say!(lang, "{n} is in no backup", "{n}不在任何备份里"; n),
                _ => say!(lang, "{n} are in no backup", "{n}不在任何备份里"; n),
            };
            self.count_after("count/backup", (top, vault.y + 4.0), &text);
        }
    }
}
