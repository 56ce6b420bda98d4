//! The path along which the mark (small symbol) of a message moves.
//!
//! A mark is an HTML box with the height of its column and no width. Percentages are therefore relative to the column, and
//! a path stays correct when the window is resized.

use std::fmt;

/// The horizontal and vertical start and end of a mark's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MarkPath {
    across: Leg,
    down: Leg,
}

/// Start and end on one axis, in thousandths of a pixel or of a percent. They are integers because formatting floats
/// would add ten kilobytes to the page.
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

    /// The start and the end of the path, each as a CSS `translate(…)`.
    fn ends(self) -> [String; 2] {
        let transform = |of: fn(&Leg) -> u32| {
            let place = |leg: Leg| leg.place(of(&leg));
            format!("translate({},{})", place(self.across), place(self.down))
        };
        [transform(|leg| leg.from), transform(|leg| leg.to)]
    }

    /// The midpoint of the path, where the mark is drawn with reduced motion.
    pub(crate) fn at_rest(self) -> [String; 2] {
        [self.across, self.down].map(|leg| leg.place(u32::midpoint(leg.from, leg.to)))
    }

    /// Parses the output of [`fmt::Display`].
    fn parse(text: &str) -> Option<Self> {
        let mut words = text.split_whitespace();
        let mut leg = || {
            let from = words.next()?.parse().ok()?;
            let to = words.next()?.parse().ok()?;
            let percent = words.next()? == "%";
            Some(Leg { from, to, percent })
        };
        Some(Self {
            across: leg()?,
            down: leg()?,
        })
    }
}

/// Parses a `data-way` attribute into the transforms of both ends. It holds a [`MarkPath`] or two CSS positions, such as
/// `0px,50%;100%,50%`.
pub(super) fn ends(text: &str) -> Option<[String; 2]> {
    match text.split_once(';') {
        Some((from, to)) => Some([from, to].map(|place| format!("translate({place})"))),
        None => MarkPath::parse(text).map(MarkPath::ends),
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

/// Formats thousandths of a percent, such as `26.400%`.
pub(crate) fn percent(thousandths: impl Into<u64>) -> String {
    format!("{}%", Thousandths(thousandths.into()))
}

/// A number of thousandths, displayed with three decimals.
pub(crate) struct Thousandths(pub(crate) u64);

impl fmt::Display for Thousandths {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:03}", self.0 / 1_000, self.0 % 1_000)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
    fn a_way_survives_its_attribute() {
        let way = MarkPath::vertical(84, 65_875, 34_125);
        assert_eq!(MarkPath::parse(&way.to_string()), Some(way));
        assert_eq!(way.at_rest(), ["84.000px", "50.000%"]);
        assert_eq!(
            way.ends(),
            ["translate(84.000px,65.875%)", "translate(84.000px,34.125%)"]
        );
        assert_eq!(MarkPath::parse("1 2"), None);
        assert_eq!(ends(&way.to_string()), Some(way.ends()));
        let words = ends("1px,2%;calc(100% + 3px),4%");
        assert_eq!(
            words,
            Some(["translate(1px,2%)", "translate(calc(100% + 3px),4%)"].map(str::to_owned))
        );
    }
}
