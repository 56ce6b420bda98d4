//! Places the symbol of each message on its arrow in the space-time diagram: in the middle, unless it would overlap another
//! symbol there.

use super::{Arrow, ArrowEnd};
use crate::panels::full_view::frame::EndView;

/// The positions to try, in thousandths of the arrow's length.
const PLACES: [u32; 7] = [500, 380, 620, 270, 730, 440, 560];
/// The distances at which two symbols no longer overlap: horizontally in thousandths of a half cell, and vertically in
/// thousandths of a lane.
const APART: (i64, i64) = (1_200, 520);

/// A point in the diagram: `along` the time axis in thousandths of a half cell, and `across` the lanes in thousandths of a
/// lane.
#[derive(Clone, Copy, Debug)]
struct DiagramPoint {
    along: i64,
    across: i64,
}

/// Positions the symbol of `arrow` so that it avoids the symbols of `others`, which are given newest last. `line` returns the
/// lane number of a server or client.
pub(super) fn place(arrow: &mut Arrow, others: &[Arrow], line: impl Fn(EndView) -> i64) {
    let at = |arrow: &Arrow, way: u32| {
        let (from, to) = (line(arrow.from) * 1_000, line(arrow.to) * 1_000);
        let (leaves, ends) = (arrow.leaves as i64 * 1_000, arrow.ends as i64 * 1_000);
        let part = |from: i64, to: i64, way: u32| from + (to - from) * i64::from(way) / 1_000;
        // The arrow of a lost message stops short of the receiver's line, so scale its vertical extent down.
        let down = match arrow.end {
            ArrowEnd::Lost(done) => done * way / 1_000,
            _ => way,
        };
        DiagramPoint {
            along: part(leaves, ends, way),
            across: part(from, to, down),
        }
    };
    let taken: Vec<DiagramPoint> = others
        .iter()
        .map(|other| at(other, other.mark_at))
        .collect();
    let room = |way: u32| {
        let here = at(arrow, way);
        let clear = taken.iter().zip(others).map(|(point, other)| {
            let wide = i64::from(arrow.glyph.is_wide() || other.glyph.is_wide());
            let along = (point.along - here.along).abs() * 1_000 / (APART.0 * (1 + wide));
            let across = (point.across - here.across).abs() * 1_000 / APART.1;
            along.max(across)
        });
        clear.min().unwrap_or(i64::MAX).min(1_000)
    };
    let best = PLACES.iter().copied().enumerate();
    let best = best.max_by_key(|(order, way)| (room(*way), std::cmp::Reverse(*order)));
    arrow.mark_at = best.map_or(500, |(_, way)| way);
}
