//! Draws the records in the vault, and data on its way. Neither is ever green, because a backup
//! does not know what was committed.

use crate::stage::layout::geometry::{Area, Track, area, point};
use crate::stage::layout::plan::Metrics;
use crate::stage::layout::width::{Font, bold};
use crate::stage::svg::{Canvas, TextAnchor};

const INSET: f32 = 4.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CopyLook {
    Stored,
    /// On its way, or being replayed.
    Active,
    Replayed,
    /// After the restore point, or in a backup that cannot be restored.
    Unused,
    Missing,
}

/// A box with a zxid at the left and what it stands for at the right.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CopyBox {
    pub(crate) look: CopyLook,
    pub(crate) number: String,
    pub(crate) words: String,
}

impl CopyLook {
    /// The value of `data-state`.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Stored => "stored",
            Self::Active => "active",
            Self::Replayed => "replayed",
            Self::Unused => "unused",
            Self::Missing => "missing",
        }
    }

    const fn font(self, m: &Metrics) -> Font {
        Font {
            size: m.small,
            is_bold: matches!(self, Self::Active | Self::Missing),
        }
    }
}

impl CopyBox {
    /// Takes the longest forms that fit into `width`.
    pub(crate) fn fitting(
        look: CopyLook,
        (numbers, texts): (&[String], &[String]),
        width: f32,
        m: &Metrics,
    ) -> Self {
        let (font, room) = (look.font(m), width - 2.0 * INSET);
        let number = font.fitting(room, numbers);
        let words = font.fitting(room - font.width(&number) - 4.0, texts);
        Self {
            look,
            number,
            words,
        }
    }

    /// The width at which the texts have ample room.
    pub(crate) fn width(&self, m: &Metrics) -> f32 {
        bold(m.small).width(&self.number) + bold(m.small).width(&self.words) + 5.0 * INSET
    }

    pub(super) fn draw(&self, c: &mut Canvas, place: Area, m: &Metrics) {
        let (class, text) = match self.look {
            CopyLook::Stored | CopyLook::Replayed => ("record-copy", ""),
            CopyLook::Active => ("record-active", "text-reverse"),
            CopyLook::Unused => ("record-unused", "text-quiet"),
            CopyLook::Missing => ("record-gone", "hue-loss text-hue"),
        };
        c.rect(place, 3.0, &format!("record {class}"));
        if self.look == CopyLook::Replayed {
            c.rect(
                area(place.x, place.bottom() - 2.0, place.width, 2.5),
                1.0,
                "fill-hue hue-copy",
            );
        }
        let (font, y) = (self.look.font(m), place.center().y);
        if self.number.is_empty() {
            return c.centered(place.center(), &self.words, font, text);
        }
        c.text(
            point(place.x + INSET, y),
            TextAnchor::Start,
            &self.number,
            font,
            text,
        );
        c.text(
            point(place.right() - INSET, y),
            TextAnchor::End,
            &self.words,
            font,
            text,
        );
    }
}

pub(super) fn arrow(c: &mut Canvas, track: &Track, hue: &str) {
    let (mut points, heading) = (track.points(), track.heading());
    let Some(tip) = points.pop() else { return };
    let behind = |back: f32, aside: f32| {
        point(
            tip.x - heading.x * back - heading.y * aside,
            tip.y - heading.y * back + heading.x * aside,
        )
    };
    points.push(behind(3.0, 0.0));
    c.line(&points, &format!("pen {hue}"));
    c.line(
        &[tip, behind(7.0, 4.0), behind(7.0, -4.0), tip],
        &format!("fill-hue {hue}"),
    );
}
