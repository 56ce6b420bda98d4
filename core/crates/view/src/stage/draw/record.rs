//! What lies on a disk: records and snapshots. No state depends on its hue alone; hatching, dashes and words repeat it.

use super::{Icon, strike};
use crate::stage::geometry::{Area, area, point};
use crate::stage::plan::Metrics;
use crate::stage::state::Look;
use crate::stage::svg::{Anchor, Canvas};
use crate::stage::width::{Font, regular};

/// A record, or a range of them.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::stage) struct Entry {
    pub(in crate::stage) look: Look,
    pub(in crate::stage) is_durable: bool,
    /// The move leaves it alone and the story is not about it, so it loses weight.
    pub(in crate::stage) is_settled: bool,
    /// An explanation is about it.
    pub(in crate::stage) is_pointed_at: bool,
    pub(in crate::stage) number: String,
    pub(in crate::stage) font: Font,
    pub(in crate::stage) words: String,
    /// The room between its edges and its texts.
    pub(in crate::stage) inset: f32,
}

impl Entry {
    pub(super) fn draw(&self, c: &mut Canvas, place: Area, m: &Metrics) {
        let (class, text) = match self.look {
            Look::Volatile => ("record-volatile", "hue-volatile text-hue"),
            Look::Durable => ("record-durable", "text-on-durable"),
            Look::Committed | Look::Applied if !self.is_durable => {
                ("record-committed record-floats", "")
            }
            Look::Committed | Look::Applied if self.is_settled => ("record-settled", ""),
            Look::Committed | Look::Applied => ("record-committed", ""),
            Look::InSnapshot => ("record-in-snapshot", "hue-copy text-hue"),
            Look::Stray | Look::Skipped | Look::Displaced | Look::Corrupt => {
                ("record-wrong", "hue-loss text-hue")
            }
            Look::Torn | Look::Lost | Look::Dropped => ("record-gone", "hue-loss text-hue"),
        };
        let pointed = if self.is_pointed_at {
            "record-pointed-at"
        } else {
            ""
        };
        c.rect(place, 4.0, &format!("record {class} {pointed}"));
        let mut middle = place.center().y;
        if self.look == Look::Applied && self.is_durable {
            let bar = if self.is_settled || place.height < 22.0 {
                2.5
            } else {
                m.either(5.0, 4.0)
            };
            c.rect(
                area(place.x, place.bottom() - bar, place.width, bar),
                1.5,
                "fill-hue hue-committed",
            );
            middle -= 1.0;
        }
        let width = self.font.width(&self.number);
        let is_aligned = !self.words.is_empty()
            || place.width > 110.0 && width + 2.0 * self.inset <= place.width;
        let left = if is_aligned {
            place.x + self.inset
        } else {
            place.center().x - width / 2.0
        };
        c.text(
            point(left, middle),
            Anchor::Start,
            &self.number,
            self.font,
            text,
        );
        let font = Font {
            size: m.small,
            is_bold: self.look == Look::Durable,
        };
        let class = if text.is_empty() { "text-quiet" } else { text };
        match self.number.is_empty() {
            true => c.centered(point(place.center().x, middle), &self.words, font, class),
            false => c.text(
                point(place.right() - self.inset, middle),
                Anchor::End,
                &self.words,
                font,
                class,
            ),
        }
        if self.look.is_gone() || self.look == Look::Displaced {
            strike(c, area(left - 3.0, place.y, width + 6.0, place.height));
        }
    }
}

pub(super) fn snapshot(c: &mut Canvas, place: Area, word: &str, m: &Metrics) {
    c.rect(place, 4.0_f32.min(place.width / 3.0), "snapshot");
    let (font, center) = (regular(m.small), place.center());
    let size = (place.width - 4.0).min(place.height - 2.0).min(m.tag * 0.8);
    let has_word = place.width >= m.small + 3.0 && place.height >= font.width(word) + size + 14.0;
    if has_word {
        c.upright(
            point(center.x, center.y - size / 2.0),
            word,
            font,
            "hue-copy text-hue",
        );
    }
    if size >= 9.0 {
        let y = if has_word {
            place.bottom() - size / 2.0 - 4.0
        } else {
            center.y
        };
        c.icon(Icon::Tree.markup(), point(center.x, y), size, "hue-copy");
    }
}
