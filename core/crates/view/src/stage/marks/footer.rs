//! Draws the footer, a strip below the disks. It shows the first of these that exists: file transfers, a restore, or the cause of
//! a broken guarantee.

use super::{Layer, MarkCollector, restore_words, trial_words};
use crate::Lang;
use crate::stage::draw::Shape;
use crate::stage::facts::cause::BreachCause;
use crate::stage::facts::restore::RestoreKind;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::transfer::Cargo;
use crate::stage::layout::geometry::{Area, area, point, within};
use crate::stage::layout::width::bold;
use crate::stage::story::Overlay;

/// The value of `data-state` for the cause of a broken guarantee, and its label, longest first.
pub(crate) fn cause_words(
    cause: &BreachCause,
    scene: &Scene,
    overlay: &Overlay,
    lang: Lang,
) -> (&'static str, Vec<String>) {
    let (state, texts) = match () {
        () if overlay.is_safe_again => (
            "over",
            vec![
                lang.pick(
                    "Committed writes were in danger, and are safe again",
                    "已提交的写入曾有危险，现在又安全了",
                ),
                lang.pick("Safe again", "又安全了"),
            ],
        ),
        () if cause.is_past(scene.steps) => (
            "earlier",
            vec![
                lang.pick(
                    "A guarantee broke before this restore",
                    "保证在这次恢复之前就已被破坏",
                ),
                lang.pick("Broken earlier", "此前已被破坏"),
            ],
        ),
        () => (
            "broken",
            cause.texts.iter().map(|it| it.get(lang)).collect(),
        ),
    };
    (state, texts.into_iter().map(str::to_owned).collect())
}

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
        // A tree that goes back into a memory travels above the servers.
        let mut transfers = self.scene.transfers.iter();
        if transfers.any(|it| it.cargo != Cargo::TreeBack) && self.plan.has_footer {
            return true;
        }
        if let Some(trial) = self.scene.rebuild.as_ref().filter(|it| it.is_trial) {
            let (state, hue) = match trial.failure {
                _ if trial.part.is_some() => ("running", "hue-copy"),
                Some(_) => ("failed", "hue-loss"),
                None => ("passed", "hue-committed"),
            };
            let texts = trial_words(trial, self.outline, lang);
            self.flag(
                ("trial-restore", state),
                self.plan.side_middle(),
                &texts,
                hue,
            );
        } else if let Some(restore) = &self.scene.restore {
            let texts = restore_words(restore, overlay.asks, self.outline.zxids(), lang);
            let (hue, state) = match restore.is_done {
                true if restore.kind != RestoreKind::Joint => ("hue-copy", "done"),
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
        let (state, texts) = cause_words(cause, self.scene, self.overlay, plan.lang);
        if state != "broken" {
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
        let x = column.map_or((first + last) / 2.0, |it| it.middle());
        self.flag(("cause", state), x, &texts, "hue-loss");
    }
}
