//! The time axis of the space-time diagram: its direction, and the conversion of positions to SVG coordinates.
//!
//! The time axis is divided into equal slots called columns. Positions are counted in half columns, so that the middle of
//! a column is a whole number. Coordinates along the axis are pixels from the start of the first rendered tile (a section
//! of the diagram). Coordinates across it are thousandths of a percent, so the diagram can change its height without being
//! rendered again.

use yew::prelude::*;
use zablab_view::frame::EndView;
use zablab_view::space_time::{Lane, lanes};

use crate::widgets::context::{Layout, PageContext};
use crate::widgets::percent::percent;

/// The direction, scale and origin of the time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Axis {
    /// Whether time runs from top to bottom instead of from left to right.
    pub(super) down: bool,
    /// The width in pixels of a column (one slot of the time axis). It is even, so that half a column is a whole number of
    /// pixels.
    pub(super) pitch: u64,
    /// The position at which the first rendered tile starts, in half columns.
    pub(super) start: u64,
}

/// A point: pixels along the time axis, and thousandths of a percent across it.
pub(super) type PlotPoint = (i64, u32);

impl Axis {
    pub(super) fn of(context: &PageContext) -> Self {
        let (down, pitch) = match context.layout {
            Layout::Widescreen if context.width >= 1800 => (false, 44),
            Layout::Widescreen => (false, 40),
            Layout::Embed => (false, 34),
            Layout::Phone => (true, 44),
        };
        Self {
            down,
            pitch,
            start: 0,
        }
    }

    /// The CSS class that gives the columns the width `pitch`.
    pub(super) const fn class(self) -> &'static str {
        match self.pitch {
            34 => "p34",
            40 => "p40",
            _ => "p44",
        }
    }

    /// The room for the names of the servers and clients in front of their lines, in pixels along the time axis.
    pub(super) const fn names(self) -> u64 {
        if self.down { 28 } else { 46 }
    }

    /// Converts a length in half columns to pixels.
    pub(super) const fn px(self, halves: u64) -> u64 {
        halves * self.pitch / 2
    }

    /// Converts a position in half columns to pixels from the start of the first rendered tile.
    pub(super) fn along(self, half: u64) -> i64 {
        (half as i64 - self.start as i64) * self.pitch as i64 / 2
    }

    /// Converts values along and across the time axis to `[x, y]`. The same swap converts `x` and `y` to `[along, across]`.
    pub(super) fn turned<T>(self, along: T, across: T) -> [T; 2] {
        if self.down {
            [across, along]
        } else {
            [along, across]
        }
    }

    pub(super) fn line(self, class: Classes, from: PlotPoint, to: PlotPoint) -> Html {
        let ([x1, y1], [x2, y2]) = (self.place(from), self.place(to));
        html! { <line {class} {x1} {y1} {x2} {y2} /> }
    }

    /// A line with an arrow head.
    pub(super) fn arrow(self, class: Classes, from: PlotPoint, to: PlotPoint) -> Html {
        let ([x1, y1], [x2, y2]) = (self.place(from), self.place(to));
        html! { <line {class} {x1} {y1} {x2} {y2} marker-end="url(#ah)" /> }
    }

    /// Places a small drawing with its origin at `point`.
    pub(super) fn at(self, point: PlotPoint, drawing: Html) -> Html {
        let [x, y] = self.place(point);
        html! { <svg class="ov" {x} {y} width="1" height="1">{ drawing }</svg> }
    }

    /// Places the shared SVG definition `href` at `point`, with a `<use>` element.
    pub(super) fn stamp(self, point: PlotPoint, href: &'static str, class: Classes) -> Html {
        let [x, y] = self.place(point);
        html! { <use {href} {x} {y} {class} /> }
    }

    /// A rectangle that covers all lines of the diagram between the pixel positions `from` and `to` on the time axis.
    pub(super) fn across(self, class: Classes, from: i64, to: i64) -> Html {
        let [x, y] = self.turned(from.to_string(), "0".to_owned());
        let [width, height] = self.turned((to - from).max(0).to_string(), "100%".to_owned());
        html! { <rect {class} {x} {y} {width} {height} /> }
    }

    pub(super) fn place(self, (along, across): PlotPoint) -> [String; 2] {
        self.turned(along.to_string(), percent(across))
    }
}

/// The position of a server's or client's line across the time axis, or 0 if it has no line.
pub(super) fn height(all: &[Lane], end: EndView) -> u32 {
    lanes::lane_of(all, end).map_or(0, |lane| lane.at)
}
