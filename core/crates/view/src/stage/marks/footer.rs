//! Draws the footer, a strip below the disks. It shows the first of these that exists: file transfers, a restore, or the cause of
//! a broken guarantee.

use super::{Entrance, Layer, MarkCollector, restore_words};
use crate::Lang;
use crate::stage::draw::{Shape, TransferArrow};
use crate::stage::facts::cause::BreachCause;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::vault::{self, Cargo};
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::layout::width::bold;
use crate::stage::story::Story;

impl MarkCollector<'_> {
    /// Adds the footer, the strip below the disks. Returns false if it adds nothing, so that the caller can put a legend
    /// there. Nothing is added if there is nothing to show, or if a bracket takes up the space.
    pub(super) fn footer(&mut self) -> bool {
        let (overlay, lang) = (self.overlay, self.plan.lang);
        if overlay.bracket.is_some() {
            return false;
        }
        let cause = BreachCause::shown(&self.outline.causes, self.scene.steps);
        let (first, last) = self.columns.extent();
        if !self.scene.transfers.is_empty() && self.plan.has_footer {
            self.transfers();
        } else if let Some(restore) = &self.scene.restore {
            let texts = restore_words(restore, overlay.asks, self.outline.zxids(), lang);
            let (hue, state) = match restore.is_done {
                true if restore.given_up.is_none() => ("hue-copy", "done"),
                true => ("hue-committed", "done"),
                false => ("hue-copy", "running"),
            };
            self.flag(("restore", state), (first + last) / 2.0, &texts, hue);
        } else if let Some(cause) = cause.filter(|_| !overlay.asks && !overlay.asks_later) {
            self.cause(cause);
        } else {
            return false;
        }
        true
    }

    fn flag(
        &mut self,
        (kind, state): (&'static str, &'static str),
        x: f32,
        texts: &[String],
        hue: &'static str,
    ) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let text = bold(m.small).fitting(plan.width - m.tag - 2.0, texts);
        let width = bold(m.small).width(&text) + m.tag;
        let x = within(x, width / 2.0 + 1.0, plan.width - width / 2.0 - 1.0);
        let place = Area::around(point(x, plan.footer_y()), width, m.tag);
        if !text.is_empty() && plan.has_footer {
            self.add(None, kind, (Layer::Words, place), Shape::Flag(text, hue))
                .data = Some((kind, kind.to_owned(), state));
        }
    }

    fn cause(&mut self, cause: &BreachCause) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let (first, last) = self.columns.extent();
        let lang = plan.lang;
        let over = match () {
            () if self.overlay.is_safe_again => Some((
                "over",
                [
                    lang.pick(
                        "Committed writes were in danger, and are safe again",
                        "已提交的写入曾有危险，现在又安全了",
                    ),
                    lang.pick("Safe again", "又安全了"),
                ],
            )),
            () if cause.is_past(self.scene.steps) => Some((
                "earlier",
                [
                    lang.pick(
                        "A guarantee broke before this restore",
                        "保证在这次恢复之前就已被破坏",
                    ),
                    lang.pick("Broken earlier", "此前已被破坏"),
                ],
            )),
            () => None,
        };
        if let Some((state, texts)) = over {
            let texts = texts.map(str::to_owned);
            return self.flag(("cause", state), (first + last) / 2.0, &texts, "hue-slate");
        }
        let column = cause.server.and_then(|it| self.columns.server(it));
        if let Some(column) = column {
            let reach = (m.gap / 2.0).min(6.0).min(plan.width - last - 2.0);
            let top = match cause.is_disk {
                true => plan.disk_top - m.rim - reach,
                false => plan.memory_top - reach,
            };
            let bottom = plan.disk_bottom + m.rim + reach.min(3.0);
            let ring = area(
                column.x - reach,
                top,
                column.width + 2.0 * reach,
                bottom - top,
            );
            self.add(
                None,
                "cause/ring",
                (Layer::Outline, ring),
                Shape::Frame("cause"),
            );
            // A vertical line connects the server to the label. Start it below the member lists and site names, so that it does
            // not cross them.
            let from = bottom.max(plan.foot);
            let stem = area(column.middle(), from, 0.0, plan.footer_y() - from);
            if plan.has_footer {
                self.add(
                    None,
                    "cause/stem",
                    (Layer::Outline, stem),
                    Shape::Line("cause"),
                );
            }
        }
        let texts: Vec<String> = cause
            .texts
            .iter()
            .map(|it| it.get(plan.lang).to_owned())
            .collect();
        let x = column.map_or((first + last) / 2.0, |it| it.middle());
        self.flag(("cause", "broken"), x, &texts, "hue-loss");
    }

    /// Adds the file transfers. They share one lane and one label, which goes on the longest arrow.
    fn transfers(&mut self) {
        let (plan, m) = (self.plan, self.plan.metrics);
        let vault = plan.side_middle();
        let mut legs: Vec<(f32, &vault::VaultTransfer)> = Vec::new();
        for column in &self.columns.servers {
            let own = self
                .scene
                .transfers
                .iter()
                .find(|it| it.server == column.id);
            legs.extend(own.map(|it| (column.middle(), it)));
        }
        let nearest = legs.last().map_or(0.0, |(x, _)| *x);
        for (nth, (x, transfer)) in legs.into_iter().enumerate() {
            let texts = if nth == 0 {
                transfer_words(transfer, self.scene, &self.outline.story, plan.lang)
            } else {
                Vec::new()
            };
            let beside =
                |room: f32| bold(m.small).fitting(room - TransferArrow::width("", &m), &texts);
            // If the label does not fit on the arrow, place it to the left of the arrow.
            let (text, rests_at) = match beside(vault - nearest - m.lane * 0.8) {
                text if text.is_empty() => {
                    let text = beside(x - m.lane * 0.4);
                    let half = TransferArrow::width(&text, &m) / 2.0;
                    (text, x - m.lane * 0.4 - half + 1.0)
                }
                text => (text, (nearest + vault) / 2.0),
            };
            let (from, to) = match transfer.is_back() {
                true => (vault, x),
                false => (x, vault),
            };
            let place = area(from, plan.foot + 2.0, to - from, 0.0);
            let shape = Shape::Transfer(TransferArrow {
                lane: plan.footer_y(),
                text,
                rests_at,
            });
            let key = format!("transfer{}/{}", self.scene.steps, transfer.server);
            let mark = self.add(
                None,
                &key,
                (if nth == 0 { Layer::Token } else { Layer::Words }, place),
                shape,
            );
            mark.entrance = Entrance::Travels;
            mark.data = Some((
                "transfer",
                format!("{}/{}", transfer.backup, transfer.server),
                "",
            ));
        }
    }
}

/// The label of a transfer in several forms, longest first.
pub(crate) fn transfer_words(
    transfer: &vault::VaultTransfer,
    scene: &Scene,
    story: &Story,
    lang: Lang,
) -> Vec<String> {
    let snapshot = lang.pick("snapshot", "快照");
    let texts = match &transfer.cargo {
        Cargo::File(name) if name.starts_with("log.") => {
            vec![&**name, lang.pick("log", "日志")]
        }
        Cargo::File(name) => vec![&**name, snapshot],
        Cargo::AllFiles => vec![
            lang.pick("all files", "全部文件"),
            lang.pick("files", "文件"),
        ],
        Cargo::Tree => vec![lang.pick("tree from memory", "内存中的数据树"), snapshot],
        Cargo::Back => return chain(&transfer.backup, scene, story, lang),
    };
    texts.into_iter().map(str::to_owned).collect()
}

/// The label for restoring the backup `name`, longest form first. For an incremental backup, the long form also lists the backups
/// that it builds on, unless the lesson gives it a display name.
fn chain(name: &str, scene: &Scene, story: &Story, lang: Lang) -> Vec<String> {
    let backups = &scene.state.vault.backups;
    let parent = |name: &&str| {
        backups
            .iter()
            .find(|it| *it.name == **name)?
            .parent
            .as_deref()
    };
    let mut chain: Vec<&str> = std::iter::successors(Some(name), parent)
        .take(backups.len().max(1))
        .collect();
    chain.reverse();
    let mut texts = match story.backup_name(name) {
        Some(called) => vec![called.get(lang).to_owned()],
        None => vec![chain.join(" + "), name.to_owned()],
    };
    texts.push(lang.pick("backup", "备份").to_owned());
    texts
}
