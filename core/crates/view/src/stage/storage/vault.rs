//! Draws the vault, with one row for each chain of backups.

use std::sync::Arc;

use super::focus::{ReplaySource, StorageFocus, StoragePress};
use super::sheet::{Ink, Sheet};
use super::snapshots::STUB;
use super::subject::Subject;
use super::words;
use super::znodes::{paths_below, value_in};
use crate::Lang;
use crate::panels::inspect::target::Target;
use crate::stage::facts::vault::{BackupFacts, BackupStatus};
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::marks::{BackupWords, Layer, backup_state, backup_words};
use crate::stage::svg::TextAnchor;
use zablab_store::base::Order;
use zablab_store::model::Zxid;
use zablab_store::phrase::Notation;

/// The chains in the order in which they were begun. A second increment of one parent begins a
/// chain of its own.
pub(super) fn chains<'a>(subject: &Subject<'a>) -> Vec<Vec<&'a BackupFacts>> {
    let mut chains: Vec<Vec<&BackupFacts>> = Vec::new();
    for backup in &subject.scene.state.vault.backups {
        let continues = |chain: &&mut Vec<&BackupFacts>| {
            chain.last().map(|it| &it.name) == backup.parent.as_ref()
        };
        match chains.iter_mut().rfind(continues) {
            Some(chain) => chain.push(backup),
            None => chains.push(vec![backup]),
        }
    }
    chains
}

impl Subject<'_> {
    pub(super) fn backup_words(&self, backup: &BackupFacts, lang: Lang) -> BackupWords {
        let mut shown = backup.clone();
        shown.status = self.status_of(backup);
        backup_words(&shown, &self.shot.outline, lang)
    }

    /// What the picture says of a backup. That it lacks a parent is a conclusion.
    pub(super) fn status_of(&self, backup: &BackupFacts) -> BackupStatus {
        match &backup.status {
            BackupStatus::Needs {
                is_refused: false, ..
            } if !self.explains() => BackupStatus::Complete,
            status => status.clone(),
        }
    }
}

impl Sheet<'_> {
    pub(super) fn draw_vault(&mut self) {
        let (subject, lang, Some(vault)) = (self.subject, self.lang, self.heights.vault) else {
            return;
        };
        let (scene, mut all) = (subject.scene, chains(&subject));
        let class = if scene.state.vault.is_cut {
            "storage-vault storage-cut"
        } else {
            "storage-vault"
        };
        self.plain("vault", (Layer::Machine, vault), class).data =
            Some(("vault", String::new(), ""));
        let (hidden, replay) = (
            all.len().saturating_sub(self.heights.chain_rows),
            subject.replay(),
        );
        let is_used = |it: &&BackupFacts| {
            replay
                .as_ref()
                .is_some_and(|own| own.source == ReplaySource::Backup(Arc::clone(&it.name)))
                || scene.transfers.iter().any(|own| own.backup == it.name)
                || scene.rebuild.iter().any(|own| own.backup == it.name)
        };
        let is_named = |it: &&BackupFacts| {
            subject.story().points_at(scene.steps, &it.name)
                || scene.restore.iter().any(|own| own.backup == it.name)
        };
        let mut kept = Vec::from_iter(0..all.len());
        kept.order_by_key(|at| {
            (
                all[*at].iter().any(is_used),
                all[*at].iter().any(is_named),
                *at,
            )
        });
        kept.drain(..hidden);
        kept.order();
        all = kept.iter().map(|at| all[*at].clone()).collect();
        let top = vault.y + 4.0;
        for (nth, chain) in all.iter().enumerate() {
            let row = area(
                0.0,
                top + self.heights.chain * nth as f32,
                0.0,
                self.heights.chain - 3.0,
            );
            let bars = Vec::from_iter(chain.iter().map(|it| (*it, self.draw_backup(it, row))));
            // Names come before records, because they may need a neighbour's room.
            bars.iter()
                .rev()
                .for_each(|(it, bar)| self.name_backup(it, *bar));
            bars.iter().for_each(|(it, bar)| self.fill_backup(it, *bar));
        }
        let mut name = lang.pick("vault", "备份库").to_owned();
        let said = name.clone();
        if hidden > 0 {
            name = format!("{name} +{hidden}");
        }
        let cut = say!(lang, "{name}, cut off", "{name}，已断开"; name);
        let texts = [
            if scene.state.vault.is_cut {
                &cut
            } else {
                &name
            },
            &name,
        ];
        let place = match self.is_wide || all.is_empty() {
            true => (vault.x + 12.0..vault.right(), top + 12.0, TextAnchor::Start),
            false => (
                0.0..vault.right() - 6.0,
                vault.bottom() - 14.0,
                TextAnchor::End,
            ),
        };
        self.note("vault/name", place, &texts, Ink::COPY.strong());
        // The backups come later, and so lie above the vault.
        let whole = crate::stage::Pressable {
            target: Target::Vault,
            id: "vault".to_owned(),
            name: said,
            area: vault.inset(3.0, 3.0),
            knob: None,
        };
        self.controls.menus.insert(0, whole);
        if all.is_empty() && self.has_controls && subject.shot.can_act {
            let texts = [
                lang.pick("Press here to take a backup.", "点这里做一次备份。"),
                lang.pick("Back up…", "备份…"),
            ];
            self.note(
                "vault/empty",
                (
                    self.axis.left.max(76.0)..vault.right(),
                    top + 12.0,
                    TextAnchor::Start,
                ),
                &texts,
                Ink::QUIET,
            );
        }
    }

    /// Draws the bar of a backup in its row, and returns its place.
    fn draw_backup(&mut self, backup: &BackupFacts, row: Area) -> Area {
        let (subject, key) = (self.subject, format!("backup/{}", backup.name));
        let left = match backup.follows.filter(|_| backup.parent.is_some()) {
            Some(end) => self.axis.x_after(end) + 2.0,
            None => self.axis.left - STUB,
        };
        let reach = |zxid: Zxid| (self.axis.x_after(zxid) - left - 2.0).max(5.0);
        let bar = area(left, row.y, reach(backup.aim()), row.height);
        let (filled, saved) = (
            reach(backup.top()),
            reach(backup.contents.snapshot_end) + 2.0,
        );
        let fuzzy = reach(backup.contents.fuzzy_end()) + 2.0;
        let status = subject.status_of(backup);
        let (class, snapshot) = match status {
            BackupStatus::Deleted => ("storage-deleted", ""),
            BackupStatus::Copying(_) => ("storage-backup snapshot-open", "storage-saved"),
            BackupStatus::Complete | BackupStatus::Verified => ("storage-backup", "storage-saved"),
            BackupStatus::Needs {
                is_refused: false, ..
            } => ("record record-grey", ""),
            BackupStatus::Stopped(_) => ("record record-wrong snapshot-open", "storage-spoilt"),
            _ => ("record record-wrong", "storage-spoilt"),
        };
        let mark = self.plain(&key, (Layer::Card, bar), class);
        mark.data = Some(("backup", backup.name.to_string(), backup_state(&status)));
        let ranges = backup
            .contents
            .zxids
            .all()
            .iter()
            .map(|it| crate::stage::words::range(*it).english(Notation::Page));
        mark.zxids = Some(Vec::from_iter(ranges).join(", "));
        self.point_at(&backup.name, bar);
        if let Some(file) = backup
            .contents
            .snapshot
            .as_ref()
            .filter(|_| !snapshot.is_empty())
        {
            let part = Area {
                width: saved.min(bar.width),
                ..bar
            }
            .inset(1.0, 1.0);
            let id = format!("{}/{}", backup.name, file.name);
            self.plain(&format!("{key}/snapshot"), (Layer::Record, part), snapshot)
                .data = Some(("backup-snapshot", id, ""));
            if fuzzy > saved {
                let range = area(
                    part.right(),
                    bar.y + 1.0,
                    fuzzy.min(bar.width) - saved - 1.0,
                    bar.height - 2.0,
                );
                self.plain(
                    &format!("{key}/fuzzy"),
                    (Layer::Record, range),
                    "storage-fuzzy",
                );
            }
        }
        if filled < bar.width {
            let rest = area(
                bar.x + filled,
                bar.y + 1.0,
                bar.width - filled - 1.0,
                bar.height - 2.0,
            );
            self.plain(
                &format!("{key}/rest"),
                (Layer::Record, rest),
                "storage-blank",
            );
        }
        if backup.parent.is_some() && bar.width > 24.0 {
            let link = Area::around(point(left - 2.0, bar.bottom() - 6.0), 13.0, 6.0);
            self.plain(&format!("{key}/link"), (Layer::Token, link), "storage-link");
        }
        bar
    }

    fn name_backup(&mut self, backup: &BackupFacts, bar: Area) {
        let (subject, lang, key) = (self.subject, self.lang, format!("backup/{}", backup.name));
        let status = subject.status_of(backup);
        let said = subject.backup_words(backup, lang);
        let (ink, status_ink) = match status {
            BackupStatus::Deleted => (Ink::STRUCK, Ink::QUIET),
            BackupStatus::Verified => (Ink::COPY.strong(), Ink::GOOD),
            BackupStatus::Complete | BackupStatus::Copying(_) => (Ink::COPY.strong(), Ink::COPY),
            BackupStatus::Needs {
                is_refused: false, ..
            } => (Ink::QUIET.strong(), Ink::QUIET),
            _ => (Ink::LOSS, Ink::LOSS),
        };
        let (y, name_key) = (bar.y + 12.5, format!("{key}/name"));
        let inside = |from: f32| (from..bar.right() - 3.0, y, TextAnchor::Start);
        let outside = |from: f32| (from.max(bar.right() + 8.0)..f32::MAX, y, TextAnchor::Start);
        let cut = self.font(ink).shortened(bar.width - 10.0, &said.name);
        let name = (self.text(&name_key, inside(bar.x + 6.0), &[&said.name], ink))
            .or_else(|| self.note(&name_key, outside(0.0), &[&said.name], ink))
            .or_else(|| self.text(&name_key, inside(bar.x + 6.0), &[cut], ink));
        let after = name.map_or(bar.x, Area::right) + 7.0;
        let (status_key, sign) = (format!("{key}/status"), [said.sign().trim()]);
        let below = (bar.x + 6.0..bar.right() - 3.0, y + 15.0, TextAnchor::Start);
        let has_second_line = bar.height > 34.0;
        let placed = match status {
            BackupStatus::Complete => self.text(&status_key, inside(after), &said.kind, Ink::COPY),
            BackupStatus::Verified => self.text(
                &status_key,
                inside(after),
                &[&said.status[0], sign[0]],
                status_ink,
            ),
            _ => None,
        };
        if placed.is_none() && !backup.is_deleted() {
            (self.text(
                &status_key,
                inside(after),
                &said.status[..said.status.len().min(1)],
                status_ink,
            ))
            .or_else(|| self.note(&status_key, outside(after), &said.status, status_ink))
            .or_else(|| {
                self.text(
                    &status_key,
                    below,
                    &said.status[..said.status.len() * usize::from(has_second_line)],
                    status_ink,
                )
            })
            .or_else(|| self.text(&status_key, inside(after), &sign, status_ink));
        }
        if backup.is_deleted() {
            let word = [lang.pick("deleted", "已删除")];
            self.text(&status_key, inside(after), &word, status_ink);
            return;
        }
        let (id, label) = (&backup.name, name.unwrap_or(bar));
        let spoken = say!(lang, "backup {id}", "备份 {id}"; id);
        self.menu(
            Target::Backup(id.to_string()),
            (format!("backup-{id}"), spoken),
            label,
        );
        let rest = area(
            after,
            bar.y + 3.0,
            bar.right() - after - 3.0,
            bar.height - 6.0,
        );
        if backup.status.is_whole() && subject.explains() && rest.width >= 24.0 {
            let source = Some(ReplaySource::Backup(Arc::clone(id)));
            let focus = StorageFocus {
                source,
                ..subject.focus.with_head(backup.top())
            };
            let spoken = say!(lang, "Replay {name} as a trial", "试重放“{name}”"; name = said.name);
            self.button(
                ("storage-backup", id.to_string()),
                spoken,
                rest,
                StoragePress::Focus(focus),
            );
        }
    }

    /// Writes the zxids into a bar, and the values too if it has a second line.
    fn fill_backup(&mut self, backup: &BackupFacts, bar: Area) {
        let (subject, key, contents) = (
            self.subject,
            format!("backup/{}", backup.name),
            &backup.contents,
        );
        let ink = if subject.status_of(backup).is_whole() {
            Ink::COPY
        } else {
            Ink::QUIET
        };
        let (y, has_values) = (bar.y + 12.5, bar.height > 34.0 && subject.shows_data());
        let saved = contents
            .snapshot
            .as_ref()
            .map_or(bar.x, |_| self.axis.x_after(contents.snapshot_end));
        let own = |zxid: Zxid| (zxid > contents.snapshot_end).then_some(zxid);
        let last = contents.zxids.last().and_then(own);
        let is_cell = |zxid: &Zxid| {
            self.axis
                .span_of(*zxid)
                .is_some_and(|it| it.end - it.start >= 30.0)
        };
        let cells = self.axis.cells.iter().rev().flat_map(|it| {
            let ranks = it.ranks.start..it.ranks.end.min(it.ranks.start + 24);
            ranks.rev().flat_map(|rank| {
                self.axis
                    .segments_in(&(rank..rank + 1))
                    .iter()
                    .map(move |it| it.zxid_at(rank))
            })
        });
        let held = cells
            .filter(|it| contents.zxids.contains((*it, *it)))
            .filter_map(own);
        let mut zxids = Vec::from_iter(last.into_iter().chain(held.filter(is_cell)));
        zxids.dedup();
        for zxid in zxids {
            let Some(span) = self.axis.span_of(zxid) else {
                continue;
            };
            let (own, is_wide) = (format!("{key}/{zxid}"), span.end - span.start >= 30.0);
            let left = if is_wide { span.start } else { saved };
            if self.area_of(&format!("{own}/zxid")).is_some() {
                continue;
            }
            self.text(
                &format!("{own}/zxid"),
                (left + 2.0..span.end - 10.0, y, TextAnchor::End),
                &[
                    self.zxid(zxid),
                    if span.end - span.start < 56.0 {
                        zxid.counter().to_string()
                    } else {
                        String::new()
                    },
                ],
                ink,
            );
            let record = contents
                .records((zxid, zxid))
                .next()
                .filter(|_| has_values && is_wide);
            let texts = record.map_or_default(|it| subject.record_texts(it, self.lang));
            self.text(
                &format!("{own}/value"),
                (left + 4.0..span.end - 10.0, y + 15.0, TextAnchor::End),
                &texts,
                Ink::PLAIN,
            );
            let edge = area(span.start - 2.0, bar.y + 1.0, 4.0, bar.height - 2.0);
            if is_wide
                && span.start > saved.max(bar.x) + 4.0
                && !self.taken.iter().any(|it| it.overlaps(edge))
            {
                let line = area(span.start, edge.y, 0.0, edge.height);
                self.add(
                    &format!("{own}/edge"),
                    (Layer::Words, line),
                    crate::stage::draw::Shape::Line("divider"),
                );
            }
        }
        let Some(file) = contents
            .snapshot
            .as_ref()
            .filter(|_| contents.snapshot_end > Zxid::ZERO)
        else {
            return;
        };
        let span = bar.x + 6.0..saved.min(bar.right()) - 8.0;
        let end = self.zxid(contents.snapshot_end);
        let texts = [say!(self.lang, "snapshot {end}", "快照 {end}"; end), end];
        self.text(
            &format!("{key}/zxid"),
            (span.clone(), y, TextAnchor::End),
            &texts,
            ink.strong(),
        );
        if let Some(tree) = file.tree.as_ref().filter(|_| has_values) {
            let znode =
                |path: Arc<str>| Some(words::znode(&path, &value_in(tree, &path)?)[0].clone());
            let mentioned = subject.story().mentioned_at(subject.scene.steps).to_vec();
            let mut paths = Vec::new();
            for path in mentioned.into_iter().chain(paths_below(tree, "/").take(6)) {
                if !paths.contains(&path) {
                    paths.push(path);
                }
            }
            let all = Vec::from_iter(paths.into_iter().filter_map(znode));
            let form = |count: usize| {
                let mut shown = all[..count].to_vec();
                shown.order();
                shown.join("   ")
                    + if count < all.len() || count > 5 {
                        "   …"
                    } else {
                        ""
                    }
            };
            let texts = Vec::from_iter((1..=all.len()).rev().map(form));
            self.text(
                &format!("{key}/znodes"),
                (span, y + 15.0, TextAnchor::Start),
                &texts,
                Ink::PLAIN,
            );
        }
    }
}
