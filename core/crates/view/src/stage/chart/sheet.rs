//! Collects the SVG groups of a chart, keeps its texts apart, and plays its motion.
//!
//! A move first scrolls the chart if it needs room. Then its columns are uncovered from left to
//! right, and each arrow, sign and heading appears when the uncovered part reaches it. What the
//! move adds to older columns comes before that.

use std::rc::Rc;

use super::arrows::ArrowShape;
use super::controls::ChartControls;
use super::frame::{BANDS, Frame};
use super::model::Spot;
use crate::stage::layout::geometry::{Area, Coarse, area, mix, point, within};
use crate::stage::layout::width::Font;
use crate::stage::story::Overlay;
use crate::stage::svg::{Canvas, Label, SvgGroup};

/// The times of a move in milliseconds: to scroll, to uncover one column, and to uncover them all.
const SCROLL: f32 = 320.0;
const COLUMN: f32 = 700.0;
const SWEEP_MAX: f32 = 3_200.0;
pub(super) const FADE: f32 = 220.0;

/// An upper bound on the duration of a move that adds so many columns.
pub(super) fn motion_ms(columns: usize) -> f32 {
    SCROLL + (COLUMN * columns as f32).min(SWEEP_MAX) + 2.0 * FADE
}

/// A chart that is laid out and ready to be drawn at any time.
#[derive(Debug, Default)]
pub(crate) struct ChartPicture {
    /// The pieces that are uncovered, and those above them that appear at their own times.
    below: Vec<Piece>,
    above: Vec<Piece>,
    pub(crate) labels: Vec<Label>,
    pub(crate) controls: ChartControls,
    sweep: Sweep,
    /// How far to the right the columns stand when the move begins.
    scroll: f32,
    /// The y of each lane, and the corner up to which the blank future reaches.
    lanes: Vec<f32>,
    corner: (f32, f32),
}

/// The part of the chart that the move uncovers.
#[derive(Clone, Copy, Debug, Default)]
struct Sweep {
    from: f32,
    to: f32,
    /// The time for the older columns, and then for those that are uncovered.
    lead: f32,
    ms: f32,
}

#[derive(Debug)]
pub(super) struct Piece {
    pub(super) group: SvgGroup,
    pub(super) timing: PieceTiming,
}

#[derive(Debug)]
pub(super) enum PieceTiming {
    Always,
    /// The piece neither scrolls nor fades.
    Fixed,
    Appears(f32),
    /// The piece has the other content until then.
    Changes(f32, Rc<str>),
    /// The arrow grows between these times.
    Flies(f32, f32, ArrowShape),
}

/// A chart while it is being drawn.
pub(super) struct Sheet<'a> {
    pub(super) frame: &'a Frame<'a>,
    pub(super) overlay: &'a Overlay,
    /// The columns to which the present move adds something. On paper there are none.
    pub(super) fresh: &'a [usize],
    pub(super) is_highlighted: &'a dyn Fn(u64) -> bool,
    pub(super) picture: ChartPicture,
    /// The places that no further text may cover.
    pub(super) taken: Vec<Area>,
}

impl Sheet<'_> {
    /// Makes the fresh columns appear one after another, after the chart has scrolled so far.
    pub(super) fn animate(&mut self, scroll: f32) {
        let frame = self.frame;
        let fresh = || {
            frame
                .drawn_columns()
                .filter(|it| self.fresh.contains(&it.0))
        };
        let opened = || fresh().filter(|it| it.1.of_move == frame.moves);
        let lead = if opened().count() < fresh().count() {
            COLUMN
        } else {
            0.0
        };
        self.picture.scroll = scroll;
        self.picture.sweep = Sweep {
            from: opened().next().map_or(frame.end(), |it| it.2.x),
            to: frame.end(),
            lead,
            ms: (COLUMN * opened().count() as f32).min(SWEEP_MAX - lead),
        };
    }

    /// When the move reaches this x.
    pub(super) fn time(&self, x: f32) -> f32 {
        let Sweep { from, to, lead, ms } = self.picture.sweep;
        if x >= from && ms > 0.0 {
            return lead + within((x - from) / (to - from).max(1.0), 0.0, 1.0) * ms;
        }
        let mut older = self
            .frame
            .drawn_columns()
            .filter(|it| self.fresh.contains(&it.0));
        let own = older.find(|(_, _, it)| (it.x..=it.x + it.width).contains(&x));
        own.map_or(0.0, |(_, _, it)| (x - it.x) / it.width * lead)
    }

    pub(super) const fn is_animated(&self) -> bool {
        self.picture.duration_ms() > 0.0
    }

    /// Whether the present move draws what is at this spot.
    pub(super) const fn is_fresh(&self, spot: Spot) -> bool {
        spot.of_move == self.frame.moves && !self.fresh.is_empty()
    }

    /// Whether what is at this spot is in motion.
    pub(super) const fn moves(&self, spot: Spot) -> bool {
        self.is_fresh(spot) && self.is_animated()
    }

    /// The timing of something that belongs to `spot`, and begins at this x.
    pub(super) fn appearance(&self, spot: Spot, x: f32) -> PieceTiming {
        match self.moves(spot) {
            true => PieceTiming::Appears(self.time(x)),
            false => PieceTiming::Always,
        }
    }

    pub(super) fn is_free(&self, place: Area) -> bool {
        let frame = self.frame;
        place.x >= frame.scale.left - 1.0
            && place.right() <= frame.scale.right + 1.0
            && place.y >= frame.top - 2.0
            && place.bottom() <= frame.height
            && !self.taken.iter().any(|it| it.overlaps(place))
    }

    /// Writes the first of `texts` that has room around one of `centers`. It may move sideways to
    /// stay in the picture.
    pub(super) fn caption(
        &mut self,
        c: &mut Canvas,
        centers: &[(f32, f32)],
        texts: &[String],
        (font, class): (Font, &str),
    ) {
        let scale = &self.frame.scale;
        let tries = texts
            .iter()
            .flat_map(|it| centers.iter().map(move |at| (it, at)));
        for (text, (x, y)) in tries {
            let half = font.width(text) / 2.0 + 2.0;
            let x = x.min(scale.right - half).max(scale.left + half);
            let place = Area::around(point(x, *y), 2.0 * half, font.size);
            if self.is_free(place) {
                self.taken.push(place);
                let class = format!("text-on-paper {class}");
                return c.centered(place.center(), text, font, &class);
            }
        }
    }

    pub(super) fn group(&mut self, key: String, mut c: Canvas) -> SvgGroup {
        self.picture.labels.append(&mut c.labels);
        SvgGroup {
            key: key.into(),
            attributes: Vec::new(),
            content: c.content(),
        }
    }

    pub(super) fn add_below(&mut self, group: SvgGroup, timing: PieceTiming) {
        self.picture.below.push(Piece { group, timing });
    }

    pub(super) fn add_above(&mut self, group: SvgGroup, timing: PieceTiming) {
        if !group.content.is_empty() {
            self.picture.above.push(Piece { group, timing });
        }
    }

    pub(super) fn finish(mut self) -> ChartPicture {
        let frame = self.frame;
        self.picture.lanes = frame.lanes.iter().map(|(_, y)| *y).collect();
        self.picture.corner = (frame.scale.right + 2.0, frame.height);
        self.picture.sweep.to = frame.end();
        self.picture
    }
}

impl ChartPicture {
    const fn scroll_ms(&self) -> f32 {
        if self.scroll > 0.0 { SCROLL } else { 0.0 }
    }

    /// When the last column is uncovered.
    pub(super) const fn swept_ms(&self) -> f32 {
        self.scroll_ms() + self.sweep.lead + self.sweep.ms
    }

    pub(crate) const fn duration_ms(&self) -> f32 {
        if self.swept_ms() > 0.0 {
            self.swept_ms() + FADE
        } else {
            0.0
        }
    }

    pub(crate) fn at(&self, ms: f32) -> Vec<SvgGroup> {
        let rest = 1.0 - within(ms / SCROLL, 0.0, 1.0);
        let (shift, time) = (self.scroll * rest * rest, ms - self.scroll_ms());
        let (Sweep { from, to, lead, .. }, length) = (self.sweep, self.sweep.ms);
        let share = within((time - lead) / length.max(1.0), 0.0, 1.0);
        let edge = (length > 0.0 && share < 1.0).then(|| mix(from, to, share) + shift);
        let shown = |piece: &Piece| {
            let group = piece.group.clone();
            let group = match &piece.timing {
                PieceTiming::Fixed => return Some(group),
                PieceTiming::Appears(start) | PieceTiming::Flies(start, ..) if time <= *start => {
                    return None;
                }
                PieceTiming::Appears(start) => group.faded((time - start) / FADE),
                PieceTiming::Changes(at, earlier) if time < *at => SvgGroup {
                    content: Rc::clone(earlier),
                    ..group
                },
                PieceTiming::Flies(start, end, shape) if time < *end => SvgGroup {
                    content: shape.draw((time - start) / (end - start)).content(),
                    ..group
                },
                _ => group,
            };
            Some(match shift > 0.0 {
                true => group.with("transform", format!("translate({},0)", Coarse(shift))),
                false => group,
            })
        };
        let mut groups: Vec<SvgGroup> = self.below.iter().filter_map(shown).collect();
        groups.push(self.future(edge));
        groups.extend(self.above.iter().filter_map(shown));
        groups
    }

    /// The blank part on the right. During a move it begins at `edge`, and covers what is there.
    fn future(&self, edge: Option<f32>) -> SvgGroup {
        let (mut c, (right, bottom)) = (Canvas::default(), self.corner);
        let x = edge.unwrap_or(self.sweep.to).min(right);
        if edge.is_some() {
            let top = BANDS + 2.0;
            c.rect(area(x, top, right - x, bottom - top), 0.0, "fill-paper");
        }
        for y in &self.lanes {
            c.line(&[point(x, *y), point(right, *y)], "chart-rule");
        }
        SvgGroup {
            key: "chart/future".into(),
            attributes: Vec::new(),
            content: c.content(),
        }
    }
}
