//! Draws the vault as a pile of tabs beside the disks, the oldest backup at the bottom.
//!
//! ```text
//!   ┌───── vault ─────┐
//!   │ [ Monday      ] │   It is as high as the disks, and grows up to the top of the servers.
//!   │ [ + e1·5–6    ] │   After that the tabs lose lines, and at last the oldest are counted.
//!   │ [ Sunday      ] │
//!   │ [ up to e1·4  ] │
//! ```

use super::backup::{backup_words, look, state_word};
use super::{Layer, MarkCollector, fitting};
use crate::stage::draw::{Shape, StageIcon, TextBox, Words};
use crate::stage::facts::vault::BackupFacts;
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::layout::width::{bold, regular};

/// The margin around the tabs, and the gap between two of them.
const MARGIN: f32 = 5.0;
const GAP: f32 = 3.0;
/// How much higher than its least a tab is if there is room.
const AMPLE: f32 = 8.0;

/// Every combination of a text of `first` with one of `second`.
fn pairs(first: &[String], between: &str, second: &[String]) -> Vec<String> {
    first
        .iter()
        .flat_map(|a| second.iter().map(move |b| format!("{a}{between}{b}")))
        .collect()
}

impl<'a> MarkCollector<'a> {
    pub(super) fn vault(&mut self) {
        let (plan, m, scene) = (self.plan, self.plan.metrics, self.scene);
        let (backups, low) = (&scene.state.vault.backups, self.lowest_vault());
        // The button of a sandbox stands on the vault.
        let button = plan.znode_rows.map_or(0.0, |_| m.tag + 6.0);
        let highest = match self.outline.has_store {
            true => low.y,
            false => (self.side().y.max(plan.memory_top) + button).min(low.y),
        };
        let frame = TextBox::height(1, &m) + 2.0 + 2.0 * MARGIN - GAP;
        let room = low.bottom() - highest - frame;
        let (share, least) = (room / backups.len().max(1) as f32, |lines| {
            TextBox::height(lines, &m)
        });
        let lines = (2..=3).rfind(|it| least(*it) <= share).unwrap_or(1);
        let pitch = within(share, least(lines), least(lines) + AMPLE);
        let kept = self.kept_backups((room / pitch + 0.01) as usize);
        let top = (low.bottom() - frame - pitch * kept.len() as f32).min(low.y);
        let whole = area(low.x, top, low.width, low.bottom() - top);
        self.vault_box(whole, backups.len() - kept.len());
        for (nth, backup) in kept.iter().enumerate() {
            let y = whole.bottom() - MARGIN + GAP - pitch * (nth + 1) as f32;
            let place = area(whole.x, y, whole.width, pitch - GAP).inset(MARGIN + 1.0, 0.0);
            self.tab(backup, kept[..nth].last().copied(), place, lines);
        }
    }

    /// At most `most` backups. The oldest give way first, but not those that the chapter points at.
    fn kept_backups(&self, most: usize) -> Vec<&'a BackupFacts> {
        let mut kept = Vec::from_iter(&self.scene.state.vault.backups);
        let is_other =
            |it: &&BackupFacts| !self.outline.story.points_at(self.scene.steps, &it.name);
        while kept.len() > most {
            kept.remove(kept.iter().position(is_other).unwrap_or(0));
        }
        kept
    }

    /// The vault with its lid level with those of the disks.
    fn lowest_vault(&self) -> Area {
        let (side, m) = (self.side(), &self.plan.metrics);
        let top = self.plan.disk_top + m.rim + 1.0 - TextBox::height(1, m);
        area(side.x, top, side.width, side.bottom() - top)
    }

    /// The place above a vault that has not grown, beside the client that may stand there.
    pub(super) fn above_vault(&self) -> Area {
        let (plan, vault) = (self.plan, self.lowest_vault());
        let corner = match self.has_client_at_side() {
            true => plan.metrics.wing - 4.0,
            false => 0.0,
        };
        area(
            vault.x + 2.0,
            plan.memory_top,
            vault.width - 4.0 - corner,
            vault.y - plan.memory_top,
        )
    }

    fn vault_box(&mut self, place: Area, hidden: usize) {
        let (m, lang) = (self.plan.metrics, self.plan.lang);
        let vault = &self.scene.state.vault;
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

    fn tab(
        &mut self,
        backup: &BackupFacts,
        below: Option<&BackupFacts>,
        place: Area,
        lines: usize,
    ) {
        let key = format!("vault/{}/", backup.name);
        let shape = Shape::Card(TextBox {
            class: look(&backup.status).0,
            lines: self.tab_lines(backup, place.width - 6.0, lines),
        });
        let data = (
            "backup",
            backup.name.to_string(),
            state_word(&backup.status),
        );
        self.add(None, &format!("{key}tab"), (Layer::Band, place), shape)
            .data = Some(data);
        if (self.scene.rebuild.as_ref()).is_some_and(|it| it.reads() && it.backup == backup.name) {
            let frame = Shape::Frame("reading");
            self.add(None, &format!("{key}reading"), (Layer::Card, place), frame);
        }
        if below.is_some_and(|it| it.status.is_whole() && backup.parent.as_ref() == Some(&it.name))
            && !backup.is_deleted()
        {
            let link = Area::around(point(place.right(), place.bottom() + GAP / 2.0), 14.0, 14.0);
            let icon = Shape::Icon(StageIcon::Chain, "hue-copy");
            self.add(None, &format!("{key}chain"), (Layer::Record, link), icon);
        }
    }

    /// The name, the range and the status in at most `most` lines. If both do not fit, the status
    /// of a backup that is not whole matters more than its range.
    fn tab_lines(&self, backup: &BackupFacts, room: f32, most: usize) -> Vec<Words> {
        let (size, lang) = (self.plan.metrics.small, self.plan.lang);
        let (said, tone) = (
            backup_words(backup, self.outline, lang),
            look(&backup.status).1,
        );
        let (is_whole, comma) = (backup.status.is_whole(), lang.pick(", ", "，"));
        let line = |texts: &[String], class| fitting(regular(size), room, texts, class);
        let name = match most == 1 || most == 2 && is_whole {
            true => said.signed_name(),
            false => said.name.clone(),
        };
        let class = if backup.is_deleted() {
            "text-struck text-quiet"
        } else {
            ""
        };
        let title = fitting(
            bold(size),
            room,
            &[bold(size).shortened(room, &name)],
            class,
        );
        let mut lines = match most {
            1 => {
                let about = if is_whole { &said.range } else { &said.status };
                let about = about.iter().map(|it| it.trim_start_matches("✕ "));
                let colon = lang.pick(": ", "：");
                let mut texts = Vec::from_iter(about.map(|it| format!("{name}{colon}{it}")));
                texts.push(regular(size).shortened(room, &name));
                vec![line(&texts, class)]
            }
            2 if is_whole => vec![title, line(&said.range, "")],
            2 => {
                let texts = [pairs(&said.status, comma, &said.range), said.status].concat();
                vec![title, line(&texts, tone)]
            }
            _ if said.status.is_empty() => {
                let texts = [pairs(&said.kind, comma, &said.size), said.kind].concat();
                vec![title, line(&said.range, ""), line(&texts, "text-quiet")]
            }
            _ => vec![title, line(&said.range, ""), line(&said.status, tone)],
        };
        lines.retain(|it| !it.text.is_empty());
        lines
    }
}
