//! Places the znodes of the client's view. The tree fans out downwards if it fits, and is an indented list otherwise. A list that
//! is too long scrolls row by row. A name may be wrapped, but is never shortened.

use super::content::{Znode, ZnodeLook};
use super::regions::Regions;
use crate::stage::draw::ZnodeCard;
use crate::stage::layout::geometry::{Area, Point, area, point, within};
use crate::stage::layout::plan::StagePlan;
use crate::stage::layout::width::{Font, bold, regular};
use crate::stage::layout::wrap;

/// The room beside a znode for the eye of a watch.
const EYE: f32 = 18.0;
const INDENT: f32 = 14.0;
/// Deeper znodes are not indented further, and show their whole path instead.
const DEPTH_MAX: usize = 4;
/// The height of the line below a list that scrolls.
pub(super) const COUNTER: f32 = 16.0;

/// How far a tree that is too large for the picture is scrolled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TreeScroll {
    pub first_row: usize,
    /// The first row when the end of the tree is shown.
    pub max: usize,
}

#[derive(Default)]
pub(super) struct PlacedTree {
    pub(super) rows: Vec<PlacedZnode>,
    pub(super) scroll: Option<TreeScroll>,
    pub(super) is_fan: bool,
}

pub(super) struct PlacedZnode {
    pub(super) index: usize,
    /// A znode that is higher than the list continues in further rows, which count from 1.
    pub(super) part: usize,
    pub(super) card: ZnodeCard,
    pub(super) area: Area,
    /// The line from the parent.
    pub(super) twig: Vec<Point>,
    /// The start of a line to a client. From its last point, no znode is in the way to the lanes.
    pub(super) exit: Vec<Point>,
}

#[derive(Clone, Copy)]
struct Style {
    font: f32,
    has_paths: bool,
    is_brief: bool,
    /// Whether the details follow the value on the same line.
    is_flat: bool,
    /// Without the root, its children show their paths.
    has_root: bool,
    room: f32,
}

pub(super) struct TreeLayout<'a> {
    pub(super) znodes: &'a [Znode<'a>],
    pub(super) regions: &'a Regions<'a>,
    pub(super) plan: &'a StagePlan,
    /// Whether the root has to be drawn even in a low picture.
    pub(super) needs_root: bool,
}

impl TreeLayout<'_> {
    /// A list that scrolls begins with `first_row`, or else so that it shows the znode at `focus`.
    pub(super) fn place(&self, first_row: Option<usize>, focus: usize) -> PlacedTree {
        let least = self.plan.metrics.small.min(13.0);
        let style = |font, has_paths, is_brief, has_root: bool| Style {
            font,
            has_paths,
            is_brief,
            is_flat: false,
            has_root: has_root || self.needs_root,
            room: f32::MAX,
        };
        let largest = if self.plan.width >= 900.0 { 19.0 } else { 16.0 };
        let (flat, brief) = (
            Style {
                is_flat: true,
                ..style(least, false, true, false)
            },
            style(least, false, true, false),
        );
        let leaves = self
            .znodes
            .windows(2)
            .filter(|it| it[1].depth <= it[0].depth)
            .count()
            + 1;
        let fans = [
            style(largest, true, false, true),
            style(16.0, true, false, true),
            style(16.0, false, false, true),
            style(14.0, true, false, true),
            style(14.0, false, false, true),
            style(16.0, true, false, false),
            style(14.0, true, false, false),
            style(14.0, false, false, false),
            style(14.0, false, true, true),
            style(least, true, false, false),
            style(least, false, false, false),
            brief,
            Style {
                room: (self.plan.width - 12.0) / leaves as f32 - 8.0,
                ..brief
            },
            flat,
        ];
        if self.regions.is_wide
            && let Some(rows) = fans.into_iter().find_map(|it| self.fan(it))
        {
            return PlacedTree {
                rows,
                is_fan: true,
                scroll: None,
            };
        }
        let lists = [
            style(14.0, false, false, true),
            style(least, false, true, true),
            style(least, false, true, false),
        ];
        let mut lists = lists.into_iter().map(|it| {
            self.list(
                Style {
                    is_flat: self.regions.is_wide,
                    ..it
                },
                None,
                0,
            )
        });
        lists
            .find(|it| it.scroll.is_none() && it.rows.iter().all(|it| it.card.lines.len() <= 2))
            .unwrap_or_else(|| self.list(flat, first_row, focus))
    }

    fn card(&self, znode: &Znode, style: Style) -> ZnodeCard {
        let name = match znode.parent {
            Some(parent @ 1..) if !style.has_paths && znode.depth <= DEPTH_MAX => {
                &znode.path[self.znodes[parent].path.len() + 1..]
            }
            _ => znode.path,
        };
        let (font, value, details) = (
            style.font,
            &*znode.value,
            &*znode.details[usize::from(style.is_brief)],
        );
        let room = style.room - ZnodeCard::padding(font).0;
        let after = |sign: &str, text: &str| {
            if text.is_empty() {
                String::new()
            } else {
                format!("{sign}{text}")
            }
        };
        let fits = |rest: &str| bold(font).width(name) + regular(font).width(rest) <= room;
        let (rest, below) = match (after(": ", value), after(" · ", details)) {
            (value, details) if style.is_flat && fits(&format!("{value}{details}")) => {
                (value + &details, String::new())
            }
            (value, _) if value.is_empty() || fits(&value) => (value, details.to_owned()),
            (_, details) => (String::new(), format!("“{value}”{details}")),
        };
        let wrapped = |text, font: Font| match font.width(text) {
            width if width > 0.0 && width <= room => vec![text],
            _ => wrap::lines(text, font, room),
        };
        let names = wrapped(name, bold(font))
            .into_iter()
            .map(|it| (it.to_owned(), rest.clone()));
        let below = wrapped(&below, regular(font))
            .into_iter()
            .map(|it| (String::new(), it.to_owned()));
        ZnodeCard {
            lines: names.chain(below).collect(),
            font,
            class: format!(
                "znode {} {}",
                znode.look.names().1,
                if znode.is_ephemeral {
                    "znode-ephemeral"
                } else {
                    ""
                }
            ),
            is_gone: znode.look == ZnodeLook::Deleted,
        }
    }

    /// Gives each subtree a strip of its own, with its root in the middle. `None` if that does not fit.
    fn fan(&self, style: Style) -> Option<Vec<PlacedZnode>> {
        let (znodes, width, first) = (self.znodes, self.plan.width, usize::from(!style.has_root));
        if znodes.len() > 64 {
            return None;
        }
        let cards: Vec<ZnodeCard> = znodes.iter().map(|it| self.card(it, style)).collect();
        if cards
            .iter()
            .any(|it| it.lines.iter().skip(1).any(|(name, _)| !name.is_empty()))
        {
            return None;
        }
        let spans = |gap: f32| {
            let (mut own, mut children) = (vec![0.0_f32; cards.len()], vec![0.0_f32; cards.len()]);
            for at in (0..cards.len()).rev() {
                own[at] = match children[at] > 0.0 {
                    true => (children[at] + 6.0).max(cards[at].size().0 + 3.0 * EYE),
                    false => cards[at].size().0 + gap,
                };
                znodes[at]
                    .parent
                    .into_iter()
                    .for_each(|it| children[it] += own[at]);
            }
            (own, children)
        };
        let mut heights = vec![0.0_f32; znodes.iter().map(|it| it.depth).max()? + 1 - first];
        for (znode, card) in znodes.iter().zip(&cards).skip(first) {
            heights[znode.depth - first] = heights[znode.depth - first].max(card.size().1);
        }
        let (bottom, corners) = (
            self.regions.lanes.y,
            [Some(self.regions.strip), self.regions.store],
        );
        let (free, levels) = (
            bottom - 2.0 - heights.iter().sum::<f32>(),
            heights.len() as f32,
        );
        let attempt = |(gap, is_tight): (f32, bool)| {
            let (own, children) = spans(gap);
            let least = style.font * 2.0 - 15.0;
            let rise = if is_tight {
                least
            } else {
                within(free / (levels - 0.7), least, 56.0)
            };
            let spare = free - rise * (levels - 1.0);
            if own[0] > width || spare < 0.0 {
                return None;
            }
            let top = 2.0 + if is_tight { spare } else { spare / 2.0 };
            let (mut next, mut rows) = (vec![0.0; cards.len()], Vec::<PlacedZnode>::new());
            for (index, znode) in znodes.iter().enumerate() {
                let left = znode.parent.map_or((width - own[0]) / 2.0, |it| next[it]);
                znode
                    .parent
                    .into_iter()
                    .for_each(|it| next[it] += own[index]);
                next[index] = left + (own[index] - children[index]) / 2.0;
                let Some(level) = znode.depth.checked_sub(first) else {
                    continue;
                };
                let (x, y, size) = (
                    left + own[index] / 2.0,
                    top + heights[..level].iter().sum::<f32>() + rise * level as f32,
                    cards[index].size(),
                );
                let place = area(x - size.0 / 2.0, y, size.0, size.1);
                let parent = znode
                    .parent
                    .and_then(|it| it.checked_sub(first))
                    .map(|it| rows[it].area);
                let twig = parent.map(|it| {
                    vec![
                        point(it.center().x, it.bottom()),
                        point(it.center().x, y - rise / 2.0),
                        point(x, y - rise / 2.0),
                        point(x, y),
                    ]
                });
                let exit = match children[index] > 0.0 {
                    true => vec![
                        point(place.right(), place.center().y),
                        point(left + own[index] - 2.0, place.center().y),
                    ],
                    false => vec![point(x, place.bottom())],
                };
                rows.push(PlacedZnode {
                    index,
                    part: 0,
                    card: cards[index].clone(),
                    area: place,
                    twig: twig.unwrap_or_default(),
                    exit,
                });
            }
            let collides = |it: &PlacedZnode| {
                corners
                    .iter()
                    .flatten()
                    .any(|corner| corner.overlaps(it.area.inset(-EYE, -rise / 2.0)))
            };
            (!rows.iter().any(collides)).then_some(rows)
        };
        [
            (72.0, false),
            (32.0, false),
            (8.0, false),
            (24.0, true),
            (8.0, true),
        ]
        .into_iter()
        .find_map(attempt)
    }

    fn list(&self, style: Style, first_row: Option<usize>, focus: usize) -> PlacedTree {
        let whole = self.list_rows(style);
        if self.flow(&whole, 0.0).len() == whole.len() {
            let columns = self.flow(&whole, 0.0).last().map_or(0.0, |it| it.x);
            // A child in another column than its parent is only recognised by its path.
            if columns == 0.0 || style.has_paths {
                return PlacedTree {
                    is_fan: false,
                    rows: self.arranged(whole, 0.0),
                    scroll: None,
                };
            }
        }
        if !style.has_paths && self.regions.is_wide {
            return self.list(
                Style {
                    has_paths: true,
                    ..style
                },
                first_row,
                focus,
            );
        }
        let mut rows = whole;
        let first_that_shows = |row: usize| {
            let shows = |first: &usize| first + self.flow(&rows[*first..], COUNTER).len() > row;
            (0..row).rev().take_while(shows).last().unwrap_or(row)
        };
        let max = first_that_shows(rows.len() - 1);
        let focused =
            || first_that_shows(rows.iter().position(|it| it.index == focus).unwrap_or(0));
        let first_row = first_row.unwrap_or_else(focused).min(max);
        rows.drain(..first_row);
        PlacedTree {
            is_fan: false,
            rows: self.arranged(rows, COUNTER),
            scroll: Some(TreeScroll { first_row, max }),
        }
    }

    /// The rows of the list with their indentations and sizes, all at the origin.
    fn list_rows(&self, style: Style) -> Vec<PlacedZnode> {
        let (list, first, mut rows) = (self.regions.list, usize::from(!style.has_root), Vec::new());
        let most = (list.height - COUNTER - ZnodeCard::padding(style.font).1)
            / ZnodeCard::line_height(style.font);
        for (index, znode) in self.znodes.iter().enumerate().skip(first) {
            let indent = INDENT * (znode.depth.min(DEPTH_MAX) - first) as f32;
            let whole = self.card(
                znode,
                Style {
                    room: list.width - indent - self.gutter(),
                    ..style
                },
            );
            for (part, lines) in whole.lines.chunks((most as usize).max(1)).enumerate() {
                let card = ZnodeCard {
                    lines: lines.to_vec(),
                    class: whole.class.clone(),
                    ..whole
                };
                let (width, height) = card.size();
                rows.push(PlacedZnode {
                    index,
                    part,
                    card,
                    area: area(indent, 0.0, width, height),
                    twig: Vec::new(),
                    exit: Vec::new(),
                });
            }
        }
        rows
    }

    const fn gutter(&self) -> f32 {
        if self.regions.is_wide {
            3.0 * EYE
        } else {
            EYE - 4.0
        }
    }

    /// The offsets of as many rows as fit, in as many columns as fit. The first row always gets one.
    fn flow(&self, rows: &[PlacedZnode], reserved: f32) -> Vec<Point> {
        let (list, mut at, mut width, mut all) =
            (self.regions.list, Point::default(), 0.0_f32, Vec::new());
        for row in rows {
            if at.y > 0.0 && at.y + row.area.height > list.height - reserved {
                at = point(at.x + std::mem::take(&mut width), 0.0);
            }
            width = width.max(row.area.right() + self.gutter());
            if at.x > 0.0 && (!self.regions.is_wide || at.x + width > list.width) {
                break;
            }
            all.push(at);
            at.y += row.area.height + if row.card.font > 13.0 { 8.0 } else { 3.0 };
        }
        all
    }

    fn arranged(&self, mut rows: Vec<PlacedZnode>, reserved: f32) -> Vec<PlacedZnode> {
        let (list, offsets) = (self.regions.list, self.flow(&rows, reserved));
        rows.truncate(offsets.len());
        let mut start = 0;
        for column in offsets.chunk_by(|a, b| a.x == b.x) {
            let rows = &mut rows[start..start + column.len()];
            start += column.len();
            let edge = list.x
                + column[0].x
                + rows.iter().map(|it| it.area.right()).fold(0.0, f32::max)
                + self.gutter()
                - 5.0;
            for (nth, offset) in column.iter().enumerate() {
                let own = rows[nth].area;
                let place = area(
                    list.x + offset.x + own.x,
                    list.y + offset.y,
                    own.width,
                    own.height,
                );
                let (x, y) = (place.x - INDENT / 2.0, place.center().y);
                if own.x > 0.0 && rows[nth].part == 0 {
                    let top = rows[..nth]
                        .iter()
                        .rfind(|it| it.area.x < x)
                        .map_or(list.y, |it| it.area.center().y);
                    rows[nth].twig = vec![point(x, top), point(x, y), point(place.x, y)];
                }
                (rows[nth].area, rows[nth].exit) =
                    (place, vec![point(place.right(), y), point(edge, y)]);
            }
        }
        rows
    }
}
