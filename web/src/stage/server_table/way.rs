//! The path of a message in the table.
//!
//! A mark is an HTML box with the height of its column and no width. Percentages are therefore relative to the column, and
//! a path stays correct when the window is resized.

use std::fmt;

use crate::widgets::percent::Thousandths;

/// The horizontal and vertical start and end of a mark's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MarkPath {
    across: Leg,
    down: Leg,
}

/// Start and end on one axis, in thousandths of a pixel or of a percent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Leg {
    from: u32,
    to: u32,
    percent: bool,
}

impl Leg {
    const fn px(from: u32, to: u32) -> Self {
        Self {
            from: from * 1_000,
            to: to * 1_000,
            percent: false,
        }
    }

    const fn percent(from: u32, to: u32) -> Self {
        Self {
            from,
            to,
            percent: true,
        }
    }

    fn place(self, at: u32) -> String {
        let unit = if self.percent { "%" } else { "px" };
        format!("{}{unit}", Thousandths(at.into()))
    }
}

impl MarkPath {
    /// A vertical path at `x` pixels, with its ends in thousandths of a percent of the height.
    pub(crate) const fn vertical(x: u32, from: u32, to: u32) -> Self {
        Self {
            across: Leg::px(x, x),
            down: Leg::percent(from, to),
        }
    }

    /// A horizontal path at half the height, with its ends in pixels.
    pub(crate) const fn horizontal(from: u32, to: u32) -> Self {
        Self {
            across: Leg::px(from, to),
            down: Leg::percent(50_000, 50_000),
        }
    }

    /// The midpoint of the path, where the mark is drawn.
    pub(crate) fn at_rest(self) -> [String; 2] {
        [self.across, self.down].map(|leg| leg.place(u32::midpoint(leg.from, leg.to)))
    }
}

impl fmt::Display for MarkPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let unit = |leg: Leg| if leg.percent { "%" } else { "px" };
        let Self { across, down } = self;
        write!(f, "{} {} {} ", across.from, across.to, unit(*across))?;
        write!(f, "{} {} {}", down.from, down.to, unit(*down))
    }
}
