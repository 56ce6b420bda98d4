//! The shapes that only the client's view has: a znode with its whole name, and a line around corners.

use crate::stage::layout::geometry::{Area, Point, mix, point, within};
use crate::stage::layout::plan::Metrics;
use crate::stage::layout::width::{bold, regular};
use crate::stage::svg::{Canvas, TextAnchor};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ZnodeCard {
    /// Each line is a piece of the name and the text after it. A line without a name holds details.
    pub(crate) lines: Vec<(String, String)>,
    pub(crate) font: f32,
    pub(crate) class: String,
    pub(crate) is_gone: bool,
}

impl ZnodeCard {
    pub(crate) const fn line_height(font: f32) -> f32 {
        font * 1.25
    }

    /// What the border adds to the width and to the height of the text.
    pub(crate) const fn padding(font: f32) -> (f32, f32) {
        (font * 3.0 - 20.0, font * 1.5 - 11.0)
    }

    /// The font size of the text after the name, and the widths of both.
    fn measure(&self, (name, rest): &(String, String)) -> (f32, f32, f32) {
        let size = if name.is_empty() {
            within(self.font * 0.86, self.font.min(13.0), self.font)
        } else {
            self.font
        };
        (size, bold(self.font).width(name), regular(size).width(rest))
    }

    pub(crate) fn size(&self) -> (f32, f32) {
        let (across, down) = Self::padding(self.font);
        let widths = self
            .lines
            .iter()
            .map(|it| self.measure(it))
            .map(|(_, name, rest)| name + rest);
        (
            widths.fold(self.font, f32::max) + across,
            self.lines.len() as f32 * Self::line_height(self.font) + down,
        )
    }

    pub(super) fn draw(&self, c: &mut Canvas, place: Area) {
        c.rect(
            place,
            (place.height / 2.0).min(self.font * 1.1),
            &self.class,
        );
        let (name_class, detail_class) = match self.is_gone {
            true => ("text-quiet text-struck", "hue-loss text-hue"),
            false => ("", "text-quiet"),
        };
        for (nth, line @ (name, rest)) in self.lines.iter().enumerate() {
            let down =
                (nth as f32 - (self.lines.len() - 1) as f32 / 2.0) * Self::line_height(self.font);
            let (middle, (size, left, right)) = (
                point(place.center().x, place.center().y + down),
                self.measure(line),
            );
            if name.is_empty() || rest.is_empty() {
                c.centered(middle, name, bold(self.font), name_class);
                c.centered(middle, rest, regular(size), detail_class);
            } else {
                // Both texts are anchored where they meet, because the real font is narrower than the measured one.
                let x = middle.x + (left - right) / 2.0;
                c.text(
                    point(x - 0.1, middle.y),
                    TextAnchor::End,
                    name,
                    bold(self.font),
                    name_class,
                );
                c.text(
                    point(x, middle.y),
                    TextAnchor::Start,
                    rest,
                    regular(size),
                    if self.is_gone { detail_class } else { "" },
                );
            }
        }
    }
}

/// Horizontal and vertical pieces with rounded corners, in the coordinates of the picture.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Trail {
    pub(crate) points: Vec<Point>,
    pub(crate) class: &'static str,
    /// The name of the message that travels along the line, which then is an arrow in the colour of `class`.
    pub(crate) message: Option<String>,
    /// Whether the line remains when the message has arrived.
    pub(crate) stays: bool,
}

impl Trail {
    pub(crate) const fn line(points: Vec<Point>, class: &'static str) -> Self {
        Self {
            points,
            class,
            message: None,
            stays: true,
        }
    }

    /// Draws the first `level` of the line. The travelling name stays within `bounds`.
    pub(super) fn draw(&self, c: &mut Canvas, bounds: Area, level: f32, m: &Metrics) {
        let points = self.up_to(level);
        let (&[.., before, end], true) = (&points[..], self.stays || level < 1.0) else {
            return;
        };
        let mut data = format!("M{}", points[0]);
        for it in points.windows(3) {
            let radius = (distance(it[0], it[1]).min(distance(it[1], it[2])) / 2.0).min(14.0);
            data += &format!(
                "L{}Q{} {}",
                along(it[1], it[0], radius),
                it[1],
                along(it[1], it[2], radius)
            );
        }
        let (Some(name), hue) = (&self.message, self.class) else {
            return c.path(&format_args!("{data}L{end}"), self.class);
        };
        c.path(
            &format_args!("{data}L{}", along(end, before, 4.0)),
            &format!("flow {hue}"),
        );
        if level < 1.0 {
            let width = bold(m.small).width(name) + m.tag;
            let center = point(
                within(end.x, bounds.x + width / 2.0, bounds.right() - width / 2.0),
                end.y,
            );
            c.rect(
                Area::around(center, width, m.tag),
                m.tag / 2.0,
                &format!("pill pill-filled {hue}"),
            );
            c.centered(center, name, bold(m.small), "text-reverse");
        } else {
            let base = along(end, before, 9.0);
            let (x, y) = ((end.y - base.y) * 0.6, (end.x - base.x) * 0.6);
            c.line(
                &[
                    end,
                    point(base.x + x, base.y - y),
                    point(base.x - x, base.y + y),
                ],
                &format!("fill-hue {hue}"),
            );
        }
    }

    fn up_to(&self, level: f32) -> Vec<Point> {
        let pieces = self
            .points
            .windows(2)
            .map(|it| (it[0], it[1], distance(it[0], it[1])));
        let mut left = pieces.clone().map(|it| it.2).sum::<f32>() * level;
        let mut points = Vec::from_iter(self.points.first().copied());
        for (from, to, length) in pieces {
            if length.min(left) > 0.1 {
                points.push(along(from, to, length.min(left)));
            }
            left -= length;
        }
        points
    }
}

fn distance(a: Point, b: Point) -> f32 {
    (a.x - b.x).abs() + (a.y - b.y).abs()
}

fn along(from: Point, toward: Point, length: f32) -> Point {
    let share = length / distance(from, toward).max(0.01);
    point(mix(from.x, toward.x, share), mix(from.y, toward.y, share))
}
