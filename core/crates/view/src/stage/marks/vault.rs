//! Draws the vault at the right edge, with a card for each backup, newest on top. Also draws the line that marks the point of a
//! restore.

use super::{Entrance, Layer, MarkCollector, fitting};
use crate::Lang;
use crate::stage::draw::{Shape, StageIcon, TextBox};
use crate::stage::facts::vault::{BackupStatus, Restore};
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::width::{bold, regular};
use zablab_store::phrase::Notation;

/// If the vault is short of space, its cards shrink to just the backups' names, so that up to this many stay visible. Older
/// backups are hidden.
const BY_NAME_MAX: usize = 5;

/// The progress of a restore and the writes that it discards, in several forms, longest first. The discarded writes are omitted
/// while the lesson is asking a question (`asks`), since they could reveal the answer.
pub(crate) fn restore_words(
    restore: &Restore,
    asks: bool,
    zxids: Notation,
    lang: Lang,
) -> Vec<String> {
    let point = zxids.of(restore.point);
    let Some(n) = restore.given_up else {
        return vec![
            say!(lang, "All disks were set back to {point} by hand", "所有磁盘已手动回退到 {point}"; point),
            say!(lang, "Set back to {point}", "已回退到 {point}"; point),
        ];
    };
    let state = match restore.is_done {
        true => say!(lang, "✓ Restored to {point}", "✓ 已恢复到 {point}"; point),
        false => say!(lang, "Restoring to {point}", "正在恢复到 {point}"; point),
    };
    let cost = match n {
        _ if asks => return vec![state],
        0 => lang
            .pick(
                "no write with an OK is given up",
                "没有放弃任何已成功的写入",
            )
            .to_owned(),
        1 => lang
            .pick("1 later write is given up", "放弃了之后的 1 次写入")
            .to_owned(),
        _ => say!(lang, "{n} later writes are given up", "放弃了之后的 {n} 次写入"; n),
    };
    let both = say!(lang, "{state}; {cost}", "{state}，{cost}"; state, cost);
    let seconds = restore.outage.map(|it| (it.as_ms() + 500) / 1_000);
    let mut texts = seconds.filter(|it| *it > 0).map_or_else(Vec::new, |s| {
        vec![
            say!(lang, "{both}; no write succeeded for {s} s", "{both}，写入中断了 {s} 秒"; both, s),
            say!(lang, "{state}; {n} given up; {s} s without writes", "{state}，放弃 {n} 个写入，中断 {s} 秒"; state, n, s),
        ]
    });
    texts.extend([both, state]);
    texts
}

impl MarkCollector<'_> {
    /// The area of the panel at the right edge. It reaches from the top of the servers to the bottom of the disks, but
    /// starts lower if a client is drawn on that side.
    pub(super) fn side(&self) -> Area {
        let (plan, m) = (self.plan, self.plan.metrics);
        let has_client = plan.has_clients
            && plan.clients_above.is_none()
            && self.outline.clients.iter().any(|(_, is_right)| *is_right);
        let top = match () {
            () if has_client => plan.memory_top + m.either(92.0, 56.0),
            () if plan.lanes == 0 => plan.network_top(),
            () => plan.memory_top,
        };
        let bottom = plan.disk_bottom + m.rim;
        area(plan.width - plan.side - 1.0, top, plan.side, bottom - top)
    }

    /// The area of the vault, sized for `most` backups. It extends above the top of the servers only if a backup's card would
    /// otherwise have fewer than three lines of text.
    fn vault_box(&self, most: usize) -> Area {
        let (plan, m) = (self.plan, self.plan.metrics);
        let mut side = self.side();
        let top = match plan.clients_above {
            _ if self.outline.has_store => side.center().y,
            _ if plan.lanes == 0 => side.y,
            Some(_) => plan.lane_y(0) + m.tag / 2.0 + 2.0,
            None if side.y > plan.memory_top => side.y,
            None => 2.0,
        };
        let bottom = side.bottom();
        side.height = side.height.min(bottom - top);
        let (lid, between) = (TextBox::height(1, &m) + 2.0, m.either(8.0, 4.0));
        let need = |lines| lid + between + (TextBox::height(lines, &m) + between) * most as f32;
        let wanted = (need(4) + TextBox::height(1, &m)).max(bottom - plan.disk_top + m.rim);
        let height = wanted.min(side.height).max(need(3).min(bottom - top));
        area(side.x, bottom - height, side.width, height)
    }

    /// Adds the vault and its backups. `most` is the number of backups to reserve space for.
    pub(super) fn vault(&mut self, most: usize) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let (vault, place) = (&self.scene.state.vault, self.vault_box(most));
        let (lid, between) = (TextBox::height(1, &m) + 2.0, m.either(8.0, 4.0));
        let room = place.height - lid - between + 0.01;
        let fit = |lines| (room / (TextBox::height(lines, &m) + between)) as usize;
        let hidden = (vault.backups.len()).saturating_sub(fit(2).max(fit(1).min(BY_NAME_MAX)));
        let ids: Vec<String> = vault.backups.iter().map(|it| it.name.to_string()).collect();
        let shown: Vec<_> = self
            .kept(&ids, hidden)
            .iter()
            .map(|at| &vault.backups[*at])
            .collect();
        let spare = room - (TextBox::height(1, &m) + between) * shown.len() as f32;
        let lines = (spare / (TextBox::height(1, &m) - TextBox::height(0, &m))) as usize;
        let cards = self.backup_cards(&shown, lines, place.width - m.either(32.0, 12.0));

        let name = lang.pick("vault", "备份库");
        let (names, hue) = match hidden {
            _ if vault.is_cut => (
                [
                    say!(lang, "{name}, cut off", "{name}连不上"; name),
                    lang.pick("cut off", "连不上").to_owned(),
                ],
                "hue-loss",
            ),
            0 => ([String::new(), name.to_owned()], "hue-copy"),
            _ => (
                [
                    say!(lang, "{name}, {hidden} more", "{name}，另 {hidden} 份"; name, hidden),
                    format!("{name} +{hidden}"),
                ],
                "hue-copy",
            ),
        };
        let shape = Shape::Cabinet(fitting(bold(m.small), place.width - 4.0, &names, hue));
        self.add(None, "vault", (Layer::Machine, place), shape).data =
            Some(("vault", "vault".to_owned(), ""));
        if vault.backups.is_empty() && place.height > lid + m.small + 4.0 {
            let texts = [
                lang.pick("no backup yet", "还没有备份"),
                lang.pick("empty", "空"),
            ];
            let words = fitting(regular(m.small), place.width - 8.0, &texts, "text-quiet");
            let at = point(place.center().x, place.center().y + lid / 2.0);
            self.label((None, "vault/empty"), at, words);
        }
        let (mut bottom, mut below) = (place.bottom(), None);
        for (backup, card) in shown.iter().zip(cards) {
            let height = TextBox::height(card.lines.len(), &m);
            let inset = m.either(11.0, 4.5);
            let own = area(
                place.x + inset,
                bottom - between - height,
                place.width - 2.0 * inset,
                height,
            );
            let key = format!("vault/{}", backup.name);
            self.add(None, &key, (Layer::Card, own), Shape::Card(card))
                .data = Some((
                "backup",
                backup.name.to_string(),
                state_word(&backup.status),
            ));
            if backup.parent.is_some() && backup.parent.as_ref() == below {
                let size = m.either(22.0, 13.0);
                let link = Area::around(
                    point(own.x + size * 0.3, own.bottom() + between / 2.0),
                    size,
                    size,
                );
                self.add(
                    None,
                    &format!("{key}/chain"),
                    (Layer::Record, link),
                    Shape::Icon(StageIcon::Chain, "hue-copy"),
                );
            }
            (bottom, below) = (own.y, Some(&backup.name));
        }
        self.restore_point();
    }

    fn restore_point(&mut self) {
        let (plan, Some(restore)) = (self.plan, &self.scene.restore) else {
            return;
        };
        let (first, last) = self.columns.extent();
        let y = plan.log_bottom - plan.row * self.rows.reach_of(restore.point);
        let line = area(first - 6.0, y, last - first + 12.0, 0.0);
        let mark = self.add(
            None,
            "restore-point",
            (Layer::Words, line),
            Shape::Line("restore-point"),
        );
        mark.entrance = Entrance::Grows;
    }
}

const fn state_word(status: &BackupStatus) -> &'static str {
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
