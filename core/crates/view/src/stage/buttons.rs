//! Finds places for the round buttons that the page lays over a picture, so that they cover no label and no other button.

use super::animation::Animation;
use super::layout::geometry::{Area, Point, point, within};

/// The places that are still free.
pub(crate) struct ButtonPlaces {
    labels: Vec<Area>,
    buttons: Vec<Point>,
    whole: Area,
    /// The least distance between the centers of two buttons, and the radius of what is visible of one.
    pitch: f32,
    radius: f32,
}

impl Animation {
    /// The width of a round button in pixels, with 2 pixels of padding on each side.
    #[doc(hidden)]
    pub fn button_size(&self) -> f32 {
        let plan = &self.plan;
        match plan.width * plan.zoom < 899.5 || plan.height * plan.zoom < 439.5 {
            true => 24.0,
            false => 32.0,
        }
    }
}

impl ButtonPlaces {
    pub(crate) fn of(animation: &Animation) -> Self {
        let (size, zoom) = (animation.button_size(), animation.plan.zoom);
        Self {
            labels: animation.labels().iter().map(|it| it.area).collect(),
            buttons: Vec::new(),
            whole: animation.area(),
            pitch: size / zoom,
            radius: (size / 2.0 - 2.0) / zoom,
        }
    }

    /// Takes the free place that is nearest to `wanted`, at most a button's width away from it, or anywhere in `home`.
    pub(crate) fn take(&mut self, wanted: Point, home: Option<Area>) -> Option<(f32, f32)> {
        let near = Area::around(wanted, 2.0 * self.pitch, 2.0 * self.pitch);
        let region = home.map_or(near, |it| it.inset(self.radius * 0.8, -self.radius));
        let mut best = Some(wanted).filter(|it| self.is_free(*it));
        if best.is_none() {
            let step = self.radius / 4.0;
            for row in 0..=(region.height / step) as u32 {
                for column in 0..=(region.width / step) as u32 {
                    let at = point(
                        region.x + step * column as f32,
                        region.y + step * row as f32,
                    );
                    let is_nearer = best.is_none_or(|it| squared(at, wanted) < squared(it, wanted));
                    if is_nearer && self.is_free(at) {
                        best = Some(at);
                    }
                }
            }
        }
        self.buttons.extend(best);
        best.map(|it| (it.x, it.y))
    }

    fn is_free(&self, at: Point) -> bool {
        let distance = |it: Area| {
            squared(
                at,
                point(
                    within(at.x, it.x, it.right()),
                    within(at.y, it.y, it.bottom()),
                ),
            )
        };
        distance(self.whole.inset(self.radius, self.radius)) == 0.0
            && (self.buttons.iter()).all(|it| squared(at, *it) >= self.pitch * self.pitch)
            && (self.labels.iter()).all(|it| distance(*it) >= self.radius * self.radius)
    }
}

/// The square of the distance between two points.
fn squared(a: Point, b: Point) -> f32 {
    (a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y)
}
