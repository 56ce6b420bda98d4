//! Draws the boxes of the storage view: records, files, snapshots, backups and buttons.

use super::Words;
use crate::stage::layout::geometry::{Area, Coarse, area, point};
use crate::stage::svg::Canvas;

/// A box with centred lines of text.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Tile {
    pub(crate) class: &'static str,
    pub(crate) radius: f32,
    pub(crate) lines: Vec<Words>,
    pub(crate) trim: TileTrim,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum TileTrim {
    Plain,
    /// Further boxes show behind its left edge.
    Stack,
    /// It breaks off at its right edge.
    Torn,
    /// It is a folder, with a tab above it that has this offset, width and height.
    Tab(f32, f32, f32),
    /// It has a chevron at each end, of this class.
    Arrows(&'static str),
    /// A line leads to the middle of its upper edge, from a point that is so far from there.
    Twig(f32, f32),
}

impl Tile {
    pub(super) fn draw(&self, c: &mut Canvas, mut place: Area) {
        let Self { class, radius, .. } = *self;
        match self.trim {
            TileTrim::Stack => {
                for _ in 0..2 {
                    c.rect(place, radius, class);
                    place = area(place.x + 3.0, place.y, place.width - 3.0, place.height);
                }
            }
            TileTrim::Twig(across, down) => {
                let top = point(place.center().x, place.y);
                let (root, bend) = (
                    point(top.x + across, top.y + down),
                    top.y + down.min(-20.0) * 0.6,
                );
                let (out, into) = (point(root.x, bend), point(top.x, bend));
                c.path(&format_args!("M{root}C{out} {into} {top}"), "twig");
            }
            _ => {}
        }
        match self.trim {
            TileTrim::Tab(offset, width, height) => {
                folder(c, place, (offset, width, height), class)
            }
            _ => c.rect(place, radius.min(place.height / 2.0), class),
        }
        match self.trim {
            TileTrim::Torn => {
                let reach = (place.width * 0.06).min(5.0);
                let corner = |nth: u8| {
                    let x = place.right() - reach * if nth.is_multiple_of(2) { 1.0 } else { 3.0 };
                    point(x, place.y + place.height * f32::from(nth) / 6.0)
                };
                c.line(&[0, 1, 2, 3, 4, 5, 6].map(corner), "crack");
                place.width -= 3.0 * reach;
            }
            TileTrim::Arrows(class) => {
                let y = place.center().y;
                for (tip, back) in [(place.x + 9.0, 5.0), (place.right() - 9.0, -5.0)] {
                    c.line(
                        &[
                            point(tip + back, y - 5.0),
                            point(tip, y),
                            point(tip + back, y + 5.0),
                        ],
                        class,
                    );
                }
            }
            _ => {}
        }
        let pitch = (place.height / 2.0 - 2.0).min(19.0);
        let mut y = place.center().y - pitch * (self.lines.len() as f32 + 1.0) / 2.0;
        for it in &self.lines {
            y += pitch;
            c.centered(point(place.center().x, y), &it.text, it.font, it.class);
        }
    }
}

fn folder(c: &mut Canvas, place: Area, (offset, width, height): (f32, f32, f32), class: &str) {
    const ROUND: f32 = 5.0;
    let (left, right) = (
        place.x + offset,
        (place.x + offset + width).min(place.right()),
    );
    let mut corners = vec![point(place.x, place.bottom()), point(place.x, place.y)];
    corners.extend([point(left, place.y), point(left, place.y - height)]);
    corners.extend([point(right, place.y - height), point(right, place.y)]);
    corners.extend([
        point(place.right(), place.y),
        point(place.right(), place.bottom()),
    ]);
    // Where the tab is flush with a side, that side has no corner.
    corners.retain(|it| {
        let is_flush = it.x == place.x && left == place.x || it.x == place.right() && right == it.x;
        it.y != place.y || !is_flush || height == 0.0
    });
    let mut data = String::new();
    for (nth, corner) in corners.iter().enumerate() {
        let toward = |step: usize| {
            let other = corners[(nth + step) % corners.len()];
            let near = |own: f32, other: f32| own + ((other - own) / 2.0).clamp(-ROUND, ROUND);
            point(near(corner.x, other.x), near(corner.y, other.y))
        };
        let verb = if nth == 0 { 'M' } else { 'L' };
        let [x, y] = [corner.x, corner.y].map(Coarse);
        data += &format!("{verb}{}Q{x} {y} {}", toward(corners.len() - 1), toward(1));
    }
    c.path(&format_args!("{data}Z"), class);
}
