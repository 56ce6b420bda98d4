//! Points, rectangles, and the routes of the lines (wires) along which messages travel.

use std::fmt;

/// Points on a quarter circle at equal angles, as (1 - cos, sin). Using a table keeps pictures
/// identical on every machine.
const QUARTER: [(f32, f32); 7] = [
    (0.0, 0.0),
    (0.034, 0.259),
    (0.134, 0.5),
    (0.293, 0.707),
    (0.5, 0.866),
    (0.741, 0.966),
    (1.0, 1.0),
];
/// For a cubic Bézier curve that approximates a quarter circle, the distance of its control points from the corner that it
/// rounds, as a fraction of the radius.
const HANDLE: f32 = 0.448;

/// A box, in the units of the picture's view box.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    /// The left edge.
    pub x: f32,
    /// The top edge.
    pub y: f32,
    pub width: f32,
    pub height: f32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f32,
    pub y: f32,
}

/// The path of a message line. It runs vertically from `from` to the height `lane`, horizontally along the lane, and vertically
/// to `to`, with rounded corners.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Route {
    pub(crate) from: Point,
    pub(crate) to: Point,
    pub(crate) lane: f32,
    pub(crate) radius: f32,
}

/// Formats a number for SVG with at most one decimal. The standard float formatting would add 10 KB
/// to the wasm binary.
pub(crate) struct Coarse(pub(crate) f32);

/// A number that is written with three decimals, for scales and opacities.
pub(crate) struct Fine(pub(crate) f32);

pub const fn area(x: f32, y: f32, width: f32, height: f32) -> Area {
    Area {
        x,
        y,
        width,
        height,
    }
}

pub const fn point(x: f32, y: f32) -> Point {
    Point { x, y }
}

/// Clamps `value`. Unlike `f32::clamp`, it does not panic if `low > high`, but returns `low`.
pub(crate) const fn within(value: f32, low: f32, high: f32) -> f32 {
    value.min(high).max(low)
}

pub(crate) const fn mix(from: f32, to: f32, share: f32) -> f32 {
    from + (to - from) * share
}

impl Area {
    pub const fn around(center: Point, width: f32, height: f32) -> Self {
        area(
            center.x - width / 2.0,
            center.y - height / 2.0,
            width,
            height,
        )
    }

    pub const fn right(self) -> f32 {
        self.x + self.width
    }

    pub const fn bottom(self) -> f32 {
        self.y + self.height
    }

    /// Whether the two areas overlap.
    pub const fn overlaps(self, other: Self) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }

    pub const fn center(self) -> Point {
        point(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    pub(crate) const fn inset(self, x: f32, y: f32) -> Self {
        area(
            self.x + x,
            self.y + y,
            self.width - 2.0 * x,
            self.height - 2.0 * y,
        )
    }

    pub(crate) const fn toward(self, to: Self, share: f32) -> Self {
        area(
            mix(self.x, to.x, share),
            mix(self.y, to.y, share),
            mix(self.width, to.width, share),
            mix(self.height, to.height, share),
        )
    }
}

impl Route {
    /// The size of the rounded corners: their horizontal extent, signed by the direction of travel, and their vertical extent at
    /// the start and at the end.
    fn corners(&self) -> (f32, f32, f32) {
        let across = self.to.x - self.from.x;
        let rise = |end: Point| within(end.y - self.lane, -self.radius, self.radius);
        (
            within(across / 2.0, -self.radius, self.radius),
            rise(self.from),
            rise(self.to),
        )
    }

    fn points(&self) -> impl Iterator<Item = Point> + Clone {
        let ((side, first, last), Self { from, to, lane, .. }) = (self.corners(), *self);
        let out =
            QUARTER.map(|(along, up)| point(from.x + side * along, lane + first * (1.0 - up)));
        let into = QUARTER.map(|(along, up)| point(to.x - side * (1.0 - up), lane + last * along));
        [from].into_iter().chain(out).chain(into).chain([to])
    }

    fn pieces(&self) -> impl Iterator<Item = (Point, Point, f32)> {
        let length =
            |a: Point, b: Point| ((b.x - a.x) * (b.x - a.x) + (b.y - a.y) * (b.y - a.y)).sqrt();
        let points = self.points();
        points
            .clone()
            .zip(points.skip(1))
            .map(move |(a, b)| (a, b, length(a, b)))
    }

    /// The route with small waves along its horizontal part.
    pub(crate) fn wavy(&self) -> Vec<Point> {
        const WAVE: [f32; 6] = [0.0, 1.7, 1.7, 0.0, -1.7, -1.7];
        let points =
            (0..(self.length() / 2.0) as usize).map(|nth| match self.at(nth as f32 * 2.0) {
                it if it.y == self.lane => point(it.x, it.y + WAVE[nth % WAVE.len()]),
                it => it,
            });
        points.chain([self.to]).collect()
    }

    pub(crate) fn length(&self) -> f32 {
        self.pieces().map(|(.., length)| length).sum()
    }

    /// The point at this distance along the route.
    pub(crate) fn at(&self, mut distance: f32) -> Point {
        for (a, b, length) in self.pieces() {
            if distance < length {
                let share = distance.max(0.0) / length;
                return point(mix(a.x, b.x, share), mix(a.y, b.y, share));
            }
            distance -= length;
        }
        self.to
    }

    /// The distance along the route at which it first reaches the horizontal position `x`, or half the route's length if it
    /// never does.
    pub(crate) fn distance_to(&self, x: f32) -> f32 {
        let mut distance = 0.0;
        for (a, b, length) in self.pieces() {
            if a.x != b.x && (a.x - x) * (b.x - x) <= 0.0 {
                return distance + length * (x - a.x) / (b.x - a.x);
            }
            distance += length;
        }
        distance / 2.0
    }
}

/// The way that copied data takes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Track {
    route: Route,
}

impl Track {
    /// Vertically to the height `y`, along it, and vertically to `to`.
    pub(crate) const fn along(from: Point, y: f32, to: Point) -> Self {
        Self {
            route: Route {
                from,
                to,
                lane: y,
                radius: 9.0,
            },
        }
    }

    pub(crate) fn points(&self) -> Vec<Point> {
        self.route.points().collect()
    }

    /// The point after this fraction of the way.
    pub(crate) fn at(&self, share: f32) -> Point {
        self.route.at(self.route.length() * share)
    }

    /// The direction in which the way ends, as a vector of length 1.
    pub(crate) fn heading(&self) -> Point {
        point(0.0, (self.route.to.y - self.route.lane).signum())
    }
}

impl fmt::Display for Route {
    /// Writes the route as the `d` attribute of an SVG path.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ((side, first, last), Self { from, to, lane, .. }) = (self.corners(), *self);
        let out = [
            point(from.x, lane + first * HANDLE),
            point(from.x + side * HANDLE, lane),
            point(from.x + side, lane),
        ];
        let into = [
            point(to.x - side * HANDLE, lane),
            point(to.x, lane + last * HANDLE),
            point(to.x, lane + last),
        ];
        write!(
            f,
            "M{from}V{}C{} {} {}",
            Coarse(lane + first),
            out[0],
            out[1],
            out[2]
        )?;
        write!(
            f,
            "H{}C{} {} {}V{}",
            Coarse(to.x - side),
            into[0],
            into[1],
            into[2],
            Coarse(to.y)
        )
    }
}

impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", Coarse(self.x), Coarse(self.y))
    }
}

fn decimal(f: &mut fmt::Formatter<'_>, value: f32, unit: u32, digits: usize) -> fmt::Result {
    let scaled = (value.abs() * unit as f32 + 0.5) as u32;
    let sign = if value < 0.0 && scaled > 0 { "-" } else { "" };
    match scaled % unit {
        0 => write!(f, "{sign}{}", scaled / unit),
        rest => write!(f, "{sign}{}.{rest:0digits$}", scaled / unit),
    }
}

impl fmt::Display for Coarse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        decimal(f, self.0, 10, 1)
    }
}

impl fmt::Display for Fine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        decimal(f, self.0, 1_000, 3)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_short_and_keep_their_sign() {
        let written = [12.0, -0.04, -3.26, 0.95].map(|it| Coarse(it).to_string());
        assert_eq!(written, ["12", "0", "-3.3", "1"]);
        assert_eq!(Fine(0.05).to_string(), "0.050");
    }

    #[test]
    fn a_route_passes_its_lane_between_its_ends() {
        let (from, to) = (point(300.0, 90.0), point(100.0, 80.0));
        let route = Route {
            from,
            to,
            lane: 40.0,
            radius: 20.0,
        };
        assert_eq!((route.at(0.0), route.at(route.length() + 1.0)), (from, to));
        let middle = route.at(route.distance_to(200.0));
        assert!(
            (middle.x - 200.0).abs() < 0.01 && middle.y == 40.0,
            "{middle:?}"
        );
    }
}
