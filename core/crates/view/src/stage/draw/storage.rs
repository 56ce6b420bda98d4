//! Draws snapshots, the boxes of the vault and the external store, and the arrows of copies.

use super::{StageIcon, Words};
use crate::stage::layout::geometry::{Area, Track, area, point};
use crate::stage::layout::plan::Metrics;
use crate::stage::layout::width::regular;
use crate::stage::svg::Canvas;
use zablab_store::storage::FileName;

/// A snapshot file, drawn beside the log. Its top is level with the newest write that it may contain.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SnapshotShape {
    pub(crate) file: FileName,
    pub(crate) class: &'static str,
    /// The fraction of the box's height that represents writes made while the snapshot was being taken. The snapshot may or
    /// may not contain those writes.
    pub(crate) fuzzy: f32,
    /// The word written vertically in the box, or `None` if it has a title or an icon instead.
    pub(crate) word: Option<&'static str>,
}

/// A box with centred lines of text.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TextBox {
    pub(crate) class: &'static str,
    pub(crate) lines: Vec<Words>,
}

impl SnapshotShape {
    pub(super) fn draw(&self, c: &mut Canvas, place: Area, m: &Metrics) {
        let radius = 4.0_f32.min(place.width / 3.0);
        c.rect(place, radius, &format!("snapshot {}", self.class));
        let above = place.height * self.fuzzy;
        if above > 2.0 {
            let top = Area {
                height: above,
                ..place
            };
            c.rect(top.inset(1.0, 1.0), radius, "snapshot-fuzzy");
        }
        let place = area(place.x, place.y + above, place.width, place.height - above);
        let Some(word) = self.word else {
            return;
        };
        let hue = match self.class {
            "snapshot-damaged" => "hue-loss",
            _ => "hue-copy",
        };
        let (font, center) = (regular(m.small), place.center());
        let size = (place.width - 4.0).min(place.height - 2.0).min(m.tag * 0.8);
        let has_word =
            place.width >= m.small + 3.0 && place.height >= font.width(word) + size + 14.0;
        if has_word {
            let at = point(center.x, center.y - size / 2.0);
            c.upright(at, word, font, &format!("{hue} text-hue"));
        }
        if size >= 9.0 {
            let y = match has_word {
                true => place.bottom() - size / 2.0 - 4.0,
                false => center.y,
            };
            let icon = if hue == "hue-loss" {
                StageIcon::Cross
            } else {
                StageIcon::Tree
            };
            c.icon(icon.markup(), point(center.x, y), size, hue);
        }
    }
}

impl TextBox {
    /// The height of a card with this number of lines.
    pub(crate) fn height(lines: usize, m: &Metrics) -> f32 {
        (m.small + m.either(5.0, 1.5)) * lines as f32 + m.either(10.0, 5.0)
    }

    pub(super) fn draw(&self, c: &mut Canvas, place: Area, m: &Metrics) {
        c.rect(place, 4.0, &format!("card {}", self.class));
        let line = Self::height(1, m) - Self::height(0, m);
        let mut y = place.center().y - line * (self.lines.len() as f32 + 1.0) / 2.0;
        for it in &self.lines {
            y += line;
            c.centered(point(place.center().x, y), &it.text, it.font, it.class);
        }
    }
}

/// Draws this fraction of an arrow. It gets its head on arrival.
pub(super) fn arrow(c: &mut Canvas, track: &Track, level: f32, hue: &str) {
    let pen = format!("pen {hue}");
    if level < 1.0 {
        let points = (0..=64_u8).map(|it| track.at(level * f32::from(it) / 64.0));
        return c.line(&Vec::from_iter(points), &pen);
    }
    let (mut points, heading) = (track.points(), track.heading());
    let Some(tip) = points.pop() else { return };
    let behind = |back: f32, aside: f32| {
        point(
            tip.x - heading.x * back - heading.y * aside,
            tip.y - heading.y * back + heading.x * aside,
        )
    };
    points.push(behind(3.0, 0.0));
    c.line(&points, &pen);
    c.line(
        &[tip, behind(7.0, 4.0), behind(7.0, -4.0), tip],
        &format!("fill-hue {hue}"),
    );
}

/// Draws a box with a title at the top, such as the backup vault or the external store.
pub(super) fn cabinet(c: &mut Canvas, place: Area, name: &Words, m: &Metrics) {
    let lid = Area {
        height: TextBox::height(1, m) + 2.0,
        ..place
    };
    c.rect(
        place.inset(2.0, 0.0),
        4.0,
        &format!("cabinet {}", name.class),
    );
    c.rect(lid, 3.0, &format!("cabinet cabinet-lid {}", name.class));
    c.centered(
        lid.center(),
        &name.text,
        name.font,
        &format!("text-hue {}", name.class),
    );
}
