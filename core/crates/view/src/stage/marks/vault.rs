//! Draws the vault with a band for each backup of the open chain, and tabs for the other backups.

use super::backup::{backup_name, backup_words, look, state_word};
use super::{Entrance, Layer, MarkCollector, fitting};
use crate::Lang;
use crate::stage::draw::{Shape, StageIcon, TextBox, Words};
use crate::stage::facts::restore::Rebuild;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::vault::{BackupFacts, BackupStatus};
use crate::stage::layout::geometry::{Area, area, point};
use crate::stage::layout::vault::{Band, VaultColumns, bands};
use crate::stage::layout::width::{bold, regular};
use crate::stage::layout::wrap;
use crate::stage::svg::TextAnchor;
use zablab_store::storage::backup::NotRestorable;

/// The least and the greatest width of a tab.
const TAB: (f32, f32) = (48.0, 190.0);

pub(crate) fn not_backed_up_words(n: u64, scene: &Scene, lang: Lang) -> [String; 3] {
    let is_copying = scene
        .chained()
        .any(|it| matches!(it.status, BackupStatus::Copying(_)));
    let long = match n {
        _ if is_copying => lang.pick("not copied yet", "尚未复制").to_owned(),
        _ if scene
            .state
            .vault
            .backups
            .iter()
            .any(|it| !it.status.is_whole() && !it.is_deleted()) =>
        {
            say!(lang, "{n} in no usable backup", "{n} 条没有可用的备份"; n)
        }
        1 => lang
            .pick("1 record is in no backup", "1 条记录尚未备份")
            .to_owned(),
        _ => say!(lang, "{n} records are in no backup", "{n} 条记录尚未备份"; n),
    };
    [
        long,
        say!(lang, "{n} not copied", "{n} 条未备份"; n),
        lang.pick("not copied", "未备份").to_owned(),
    ]
}

/// Every combination of a text of `first` with one of `second`.
fn pairs(first: &[String], between: &str, second: &[String]) -> Vec<String> {
    first
        .iter()
        .flat_map(|a| second.iter().map(move |b| format!("{a}{between}{b}")))
        .collect()
}

impl MarkCollector<'_> {
    pub(super) fn vault(&mut self) {
        let (plan, scene) = (self.plan, self.scene);
        let (columns, bands) = (VaultColumns::of(plan), bands(scene, &self.rows, plan));
        let has_band = |backup: &BackupFacts| {
            bands
                .iter()
                .flat_map(|it| &it.backups)
                .any(|it| it.name == backup.name)
        };
        let others: Vec<&BackupFacts> = scene
            .state
            .vault
            .backups
            .iter()
            .filter(|it| !has_band(it))
            .collect();
        let ids: Vec<String> = others.iter().map(|it| it.name.to_string()).collect();
        let widest = others.iter().map(|it| {
            regular(plan.metrics.small)
                .width(&backup_words(it, self.outline, plan.lang).signed_name())
                + 8.0
        });
        let fit = ((columns.inner.1 / widest.fold(TAB.0, f32::max)) as usize).max(1);
        let hidden = others
            .len()
            .saturating_sub(if plan.has_disk_line { fit } else { 0 });
        self.vault_box(&columns, hidden);
        let tabs: Vec<&BackupFacts> = self
            .kept(&ids, hidden)
            .iter()
            .map(|at| others[*at])
            .collect();
        self.tabs(&tabs, &columns);
        for (nth, band) in bands.iter().enumerate() {
            let below = bands[..nth].last().and_then(|it| it.backups.last());
            let is_linked = below.is_some_and(|it| it.status.is_whole())
                && !matches!(
                    band.backups[0].status,
                    BackupStatus::Deleted | BackupStatus::Needs { .. }
                );
            self.band(band, is_linked, &columns);
        }
        if columns.is_open {
            self.vault_records(&bands, &columns);
        }
        self.not_backed_up(&bands, &columns);
    }

    /// The place above the vault, beside the client that may stand there.
    pub(super) fn above_vault(&self) -> Area {
        let (plan, vault) = (self.plan, VaultColumns::of(self.plan).whole);
        let mut clients = self.outline.clients.iter();
        let has_client = plan.has_clients
            && plan.clients_above.is_none()
            && clients.any(|(_, is_right)| *is_right);
        let corner = if has_client {
            plan.metrics.wing - 4.0
        } else {
            0.0
        };
        area(
            vault.x + 2.0,
            plan.memory_top,
            vault.width - 4.0 - corner,
            vault.y - plan.memory_top,
        )
    }

    fn vault_box(&mut self, columns: &VaultColumns, hidden: usize) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let (vault, place) = (&self.scene.state.vault, columns.whole);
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
        if vault.backups.is_empty() {
            self.empty_vault(place);
        } else if self.plan.is_interactive
            && self.plan.znode_rows.is_some()
            && !self.outline.has_store
            && !self.shows_rebuild()
            && self.scene.transfers.is_empty()
        {
            let width = place.width.min(150.0);
            let texts = [
                lang.pick("Back up, restore…", "备份、恢复…"),
                lang.pick("Restore…", "恢复…"),
            ];
            self.vault_button(
                area(place.right() - width, place.y - m.tag - 5.0, width, m.tag),
                &texts,
            );
        }
    }

    fn vault_button(&mut self, button: Area, texts: &[&str]) {
        let m = self.plan.metrics;
        let lines = vec![fitting(
            bold(m.small),
            button.width - 3.0,
            texts,
            "hue-copy text-hue",
        )];
        self.add(
            None,
            "vault-button",
            (Layer::Card, button),
            Shape::Card(TextBox { class: "", lines }),
        );
    }

    fn empty_vault(&mut self, place: Area) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let mut middle = point(place.center().x, place.center().y + m.small);
        // The whole vault opens its menu, which an empty box would not suggest.
        if self.plan.is_interactive && self.outline.story.is_sandbox && place.height > 3.4 * m.tag {
            let button = area(
                place.x + 5.0,
                place.bottom() - m.tag - 7.0,
                place.width - 10.0,
                m.tag + 2.0,
            );
            let texts = [
                lang.pick("Back up…", "备份…"),
                lang.pick("Back up", "备份"),
                "+",
            ];
            self.vault_button(button, &texts);
            middle.y -= button.height * 0.6;
        }
        let texts = [
            lang.pick("no backup yet", "还没有备份"),
            lang.pick("empty", "空"),
        ];
        self.label(
            (None, "vault-empty"),
            middle,
            fitting(regular(m.small), place.width - 8.0, &texts, "text-quiet"),
        );
    }

    fn tabs(&mut self, backups: &[&BackupFacts], columns: &VaultColumns) {
        let (plan, font) = (self.plan, regular(self.plan.metrics.small));
        let pitch = ((columns.inner.1 + 3.0) / backups.len().max(1) as f32).min(TAB.1);
        for (nth, backup) in backups.iter().enumerate() {
            let place = area(
                columns.inner.0 + pitch * nth as f32,
                plan.log_bottom + 4.0,
                pitch - 3.0,
                font.size + 4.0,
            );
            let (said, room) = (
                backup_words(backup, self.outline, plan.lang),
                place.width - 4.0,
            );
            let name = said.signed_name();
            let about = match () {
                () if !backup.status.is_whole() && !backup.is_deleted() => said
                    .status
                    .iter()
                    .map(|it| it.trim_start_matches("✕ ").to_owned())
                    .collect(),
                () if backup.parent.is_some()
                    || said
                        .kind
                        .iter()
                        .any(|it| name.to_ascii_lowercase().contains(it)) =>
                {
                    said.range
                }
                () => [
                    pairs(&said.kind, plan.lang.pick(", ", "，"), &said.range),
                    said.range,
                ]
                .concat(),
            };
            let mut texts = pairs(
                std::slice::from_ref(&name),
                plan.lang.pick(": ", "："),
                &about,
            );
            texts.push(font.shortened(room, &name));
            let tone = if backup.is_deleted() {
                "text-struck text-quiet"
            } else {
                ""
            };
            self.backup_box(
                backup,
                ("tab", place),
                vec![fitting(font, room, &texts, tone)],
            );
        }
    }

    fn backup_box(&mut self, backup: &BackupFacts, (part, place): (&str, Area), lines: Vec<Words>) {
        let shape = Shape::Card(TextBox {
            class: look(&backup.status).0,
            lines,
        });
        let key = format!("vault/{}/{part}", backup.name);
        self.add(None, &key, (Layer::Band, place), shape).data = Some((
            "backup",
            backup.name.to_string(),
            state_word(&backup.status),
        ));
    }

    fn band(&mut self, band: &Band<'_>, is_linked: bool, columns: &VaultColumns) {
        let (plan, m) = (self.plan, self.plan.metrics);
        // A shared band takes the look and the menu of the backup that matters most.
        let matters = |it: &&&BackupFacts| {
            (
                !it.status.is_whole(),
                self.scene.chain.focus.as_ref() == Some(&it.name),
            )
        };
        let Some(main) = band.backups.iter().max_by_key(matters) else {
            return;
        };
        let has_base = band.backups[0].parent.is_none() || !columns.is_open;
        let left = if has_base {
            columns.inner.0
        } else {
            columns.records.0 - 2.0
        };
        let place = plan
            .in_rows(band.rows, left, columns.inner.0 + columns.inner.1 - left)
            .inset(0.0, -1.5);
        self.backup_box(main, ("band", place), Vec::new());
        let line = m.small + 1.0;
        let lines_fit = (((place.height - 2.0) / line) as usize).max(1);
        let lines = self.band_lines(band, main, columns, lines_fit);
        let top = place.center().y - line * (lines.len() as f32 - 1.0) / 2.0;
        let is_copied = self
            .scene
            .transfers
            .iter()
            .any(|it| it.backup == main.name && !it.is_back());
        for (nth, words) in lines.into_iter().enumerate() {
            let (key, at) = (
                format!("vault/{}/line{nth}", main.name),
                point(columns.names.0 + 4.0, top + line * nth as f32),
            );
            if let Some(mark) = self.label(
                (None, &key),
                at,
                Words {
                    anchor: TextAnchor::Start,
                    ..words
                },
            ) && is_copied
                && (nth > 0 || !main.status.is_whole())
            {
                mark.entrance = Entrance::Delivered(1.0);
            }
        }
        if !has_base && lines_fit < 2 + usize::from(main.status == BackupStatus::Verified) {
            self.increment_note(main, place, columns);
        }
        if is_linked {
            let link = Area::around(point(place.right() - 1.0, place.bottom()), 14.0, 14.0);
            self.add(
                None,
                &format!("vault/{}/chain", main.name),
                (Layer::Record, link),
                Shape::Icon(StageIcon::Chain, "hue-copy"),
            );
        }
    }

    /// Uses the room in which an increment has no snapshot for what its low band cannot say.
    fn increment_note(&mut self, backup: &BackupFacts, band: Area, columns: &VaultColumns) {
        // The arrows of a restore pass through that room.
        let has_arrows = |it: &Rebuild| {
            it.reads() || matches!(it.failure, Some(NotRestorable::ParentLost { .. }))
        };
        if self.scene.rebuild.as_ref().is_some_and(has_arrows) {
            return;
        }
        let said = backup_words(backup, self.outline, self.plan.lang);
        let (texts, class) = match backup.status {
            BackupStatus::Complete | BackupStatus::Verified | BackupStatus::Copying(_) => {
                ([said.kind, vec!["+".to_owned()]].concat(), "text-quiet")
            }
            _ => (said.status, look(&backup.status).1),
        };
        let words = fitting(
            regular(self.plan.metrics.small),
            columns.snapshot.1,
            &texts,
            class,
        );
        self.side_label(
            &format!("vault/{}/note", backup.name),
            (band.x - 4.0, band.center().y),
            words,
        );
    }

    /// At most `most` lines: the name, and then what else matters most.
    fn band_lines(
        &self,
        band: &Band<'_>,
        main: &BackupFacts,
        columns: &VaultColumns,
        most: usize,
    ) -> Vec<Words> {
        let (m, lang, room) = (self.plan.metrics, self.plan.lang, columns.names.1 - 7.0);
        let (font, said) = (bold(m.small), backup_words(main, self.outline, lang));
        let quiet = |texts: &[String]| fitting(regular(m.small), room, texts, "text-quiet");
        if let [oldest, .., newest] = band.backups[..] {
            let [oldest, newest] =
                [oldest, newest].map(|it| backup_name(&it.name, &self.outline.story, lang));
            let count = say!(lang, "{n} backups", "{n} 份备份"; n = band.backups.len());
            let texts = [
                format!("{oldest} … {newest}"),
                format!("… {newest}"),
                count,
                format!("×{}", band.backups.len()),
            ];
            let sign = if main.status.is_whole() {
                ""
            } else {
                said.sign()
            };
            return vec![fitting(
                font,
                room,
                &texts.map(|it| format!("{sign}{it}")),
                "",
            )];
        }
        let tone = look(&main.status).1;
        let status = fitting(font, room, &said.status, tone);
        let has_status = most > 1 && !status.text.is_empty();
        let name = if has_status {
            said.name.clone()
        } else {
            said.signed_name()
        };
        let beside = match main.status {
            _ if most > 1 => &[][..],
            BackupStatus::Copying(_) => &said.status,
            _ => &said.size,
        };
        let mut titles = pairs(std::slice::from_ref(&name), "  ", beside);
        // A tick may give way to the name, but a cross may not.
        let short = if main.status.is_whole() {
            said.name.clone()
        } else {
            name.clone()
        };
        titles.extend([name, short.clone()]);
        let class = match () {
            () if main.is_deleted() => "text-struck text-quiet",
            () if has_status => "",
            () => tone,
        };
        let mut lines = vec![fitting(font, room, &titles, class)];
        if lines[0].text.is_empty() {
            let wrapped = wrap::lines(&short, font, room);
            let name = if wrapped.len() <= most {
                wrapped
            } else {
                vec![&*short]
            };
            lines = name
                .iter()
                .map(|it| fitting(font, room, &[font.shortened(room, it)], class))
                .collect();
        }
        lines.push(status);
        if !columns.is_open {
            lines.push(quiet(&said.range));
        }
        let both = quiet(&pairs(
            &said.kind[..said.kind.len().min(1)],
            lang.pick(", ", "，"),
            &said.size,
        ));
        match both.text.is_empty() {
            true => lines.extend([quiet(&said.kind), quiet(&said.size)]),
            false => lines.push(both),
        }
        lines.retain(|it| !it.text.is_empty());
        lines.truncate(most);
        lines
    }

    /// Marks the rows by which the logs stand higher than the vault.
    fn not_backed_up(&mut self, bands: &[Band<'_>], columns: &VaultColumns) {
        let (plan, missing) = (self.plan, self.scene.not_backed_up());
        let rows = self.rows.split(&missing);
        let (Some(top), Some((first, _)), Some((last, _))) =
            (bands.last(), rows.first(), rows.last())
        else {
            return;
        };
        if *first <= top.rows.1 || last < first || self.overlay.asks {
            return;
        }
        let x = if columns.is_open {
            columns.records.0
        } else {
            columns.inner.0
        } + 4.0;
        let place = plan.in_rows((*first, *last), x, -4.0);
        let texts = not_backed_up_words(missing.count(), self.scene, plan.lang);
        let words = fitting(
            bold(plan.metrics.small),
            columns.whole.right() - x - 10.0,
            &texts,
            "",
        );
        if let Some(mark) = self.label(
            (None, "not-backed-up"),
            point(x + 5.0, place.center().y),
            Words {
                anchor: TextAnchor::Start,
                ..words
            },
        ) {
            mark.data = Some(("not-backed-up", missing.count().to_string(), ""));
            self.add(
                None,
                "not-backed-up/brace",
                (Layer::Record, place),
                Shape::Brace,
            );
        }
    }
}
