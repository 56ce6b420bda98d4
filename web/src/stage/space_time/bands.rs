//! The bands above the space-time plot. Each names the leader and its epoch, or else what the ensemble is doing: discovery,
//! synchronization, or "no leader" during an election.

use std::ops::Range;

use yew::prelude::*;
use zablab_view::Lang;
use zablab_view::frame::Phase;
use zablab_view::space_time::{Band, Tile};

use super::axis::Axis;
use super::space_time_words as words;

/// Draws the bands above one tile (a section of the diagram). `badge` is the pixel range of the badge that shows the
/// current time. A band's label that would overlap the badge is moved past it.
pub(super) fn bands(tile: &Tile, axis: Axis, lang: Lang, badge: Range<i64>) -> Html {
    let last = tile.bands.len().saturating_sub(1);
    let one = |(at, band): (usize, &Band)| {
        let (from, to) = (axis.along(band.from), axis.along(band.to));
        let class = if band.era.phase == Phase::Broadcast {
            "era"
        } else {
            "era none"
        };
        let middle = 50_000;
        let text = words::era(lang, band.era);
        let width = width(&text) + 10;
        let covered = from + 8 < badge.end && from + 8 + width > badge.start;
        let start = if covered { badge.end + 5 } else { from + 8 };
        let end = start + width;
        let begins = at > 0 || tile.index == 0;
        html! {
            <>
                { axis.line(classes!(class), (from, middle), (to, middle)) }
                if begins {
                    { axis.at((from, middle), tick(axis)) }
                }
                if end <= to || at == last && end <= to + 8 {
                    { axis.at((start, middle), label(axis, text, width)) }
                }
            </>
        }
    };
    html! { <g>{ for tile.bands.iter().enumerate().map(one) }</g> }
}

fn tick(axis: Axis) -> Html {
    let d = if axis.down { "M-6 0H6" } else { "M0-6V6" };
    html! { <path class="eratick" {d} /> }
}

fn label(axis: Axis, text: String, width: i64) -> Html {
    let turn = axis.down.then_some("rotate(90)");
    html! {
        <g transform={turn}>
            <rect class="brkbg" x="-3" y="-9" width={width.to_string()} height="18" />
            <text class="brkl" x="2" y=".5">{ text }</text>
        </g>
    }
}

/// Estimates the width of a label in pixels.
fn width(text: &str) -> i64 {
    let halves = text.chars().map(|c| if c.is_ascii() { 13 } else { 26 });
    halves.sum::<i64>() / 2
}
