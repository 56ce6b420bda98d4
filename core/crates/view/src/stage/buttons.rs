//! Finds places for the one-press buttons that the page lays over a picture, so that they cover no label and no other button.

use super::animation::Animation;
use super::draw::Shape;
use super::layout::geometry::{Area, Point, area, point, within};
use crate::Lang;
use zablab_sim::world::{Command, SiteChange};
use zablab_store::base::ServerId;

/// A button on the frame of a site.
#[derive(Clone, Debug, PartialEq)]
pub struct SiteButton {
    /// The button's name in the page's attributes: `east/power` or `east/network`.
    pub id: String,
    pub label: String,
    pub is_power: bool,
    /// Whether a press repairs a fault that the site has, instead of causing it.
    pub repairs: bool,
    pub command: Command,
    pub center: (f32, f32),
}

impl SiteButton {
    fn of(name: &str, change: SiteChange, lang: Lang) -> Self {
        let is_power = matches!(change, SiteChange::PowerOff | SiteChange::PowerOn);
        Self {
            id: format!("{name}/{}", if is_power { "power" } else { "network" }),
            label: match change {
                SiteChange::PowerOff => {
                    say!(lang, "Cut the power of site {name}", "让机房 {name} 断电"; name)
                }
                SiteChange::PowerOn => {
                    say!(lang, "Restore the power of site {name}", "恢复机房 {name} 的供电"; name)
                }
                SiteChange::Cut => say!(lang, "Cut off site {name}", "让机房 {name} 断网"; name),
                SiteChange::Heal => {
                    say!(lang, "Reconnect site {name}", "恢复机房 {name} 的网络"; name)
                }
            },
            is_power,
            repairs: matches!(change, SiteChange::PowerOn | SiteChange::Heal),
            command: Command::Site {
                name: name.to_owned(),
                change,
            },
            center: (0.0, 0.0),
        }
    }
}

/// The places that are still free.
struct ButtonPlaces {
    labels: Vec<Area>,
    buttons: Vec<Point>,
    whole: Area,
    /// The least distance between the centers of two buttons, and the radius of what is visible of one.
    pitch: f32,
    radius: f32,
}

impl Animation {
    /// The two buttons of each site: one for its link to the outside, and one for its power.
    pub fn site_buttons(&self) -> Vec<SiteButton> {
        self.place_site_buttons(&mut ButtonPlaces::of(self))
    }

    /// The center of each server's power button, if it has a free place. It is in the server's upper right corner, or in the
    /// lower one of a narrow server, where a press that is meant for the menu does not hit it.
    pub fn power_buttons(&self) -> Vec<(ServerId, (f32, f32))> {
        let (plan, mut free) = (&self.plan, ButtonPlaces::of(self));
        self.place_site_buttons(&mut free);
        let (size, bottom) = (free.pitch, plan.disk_bottom + plan.metrics.rim);
        let places = self.columns.servers.iter().filter_map(|it| {
            // In a sandbox this corner stays free, so the button never has to move aside.
            if plan.znode_rows.is_some() && it.width >= it.token * 1.4 + size * 1.9 {
                let corner = (it.x + it.width - size * 0.52, plan.memory_top + size * 0.5);
                return Some((it.id, corner));
            }
            let wanted = match it.width >= it.token * 1.5 + size * 2.3 {
                true => point(it.x + it.width - size * 0.65, plan.memory_top + size * 0.65),
                // The labels of a log are centered, so a button in the corner rarely has to move aside.
                false => point(it.x + it.width - free.radius, bottom + size * 0.2),
            };
            let home = area(it.x, plan.memory_top, it.width, bottom - plan.memory_top);
            Some((it.id, free.take(wanted, Some(home))?))
        });
        places.collect()
    }

    /// The button on the zigzag of a partition that repairs it. It stays out of the lanes, so that it need not move aside for
    /// messages.
    pub fn repair_button(&self) -> Option<Area> {
        let (plan, x) = (&self.plan, *self.columns.gaps.first()?);
        let (height, labels) = (self.button_size() / plan.zoom, self.labels());
        let ys = [
            plan.network_top() - height / 2.0,
            plan.memory_top - height / 2.0,
            plan.disk_top,
            plan.disk_bottom,
        ];
        let places = ys.map(|y| Area::around(point(x, y), height * 2.4, height));
        let is_free = |it: &Area| {
            it.y >= 0.0
                && !self
                    .columns
                    .clients
                    .iter()
                    .any(|seat| seat.area.overlaps(*it))
                && !labels
                    .iter()
                    .any(|label| label.area.overlaps(it.inset(-3.0, 1.0)))
        };
        Some(places.into_iter().find(is_free).unwrap_or(places[2]))
    }

    fn place_site_buttons(&self, free: &mut ButtonPlaces) -> Vec<SiteButton> {
        let (plan, mut all) = (&self.plan, Vec::new());
        for mark in self.final_marks() {
            let (Some(("site", site, _)), Shape::Site(faults)) = (&mark.data, &mark.shape) else {
                continue;
            };
            let (frame, pitch) = (mark.area, plan.site_button());
            let last = frame.right() - pitch / 2.0 - 2.0;
            let places = match plan.has_buttons_beside_name(frame) {
                true => [last - pitch, last].map(|x| point(x, plan.site_label_y())),
                false => [frame.x + pitch / 2.0, last].map(|x| point(x, frame.y - pitch * 0.2)),
            };
            let changes = [
                if faults.is_cut {
                    SiteChange::Heal
                } else {
                    SiteChange::Cut
                },
                if faults.is_off {
                    SiteChange::PowerOn
                } else {
                    SiteChange::PowerOff
                },
            ];
            all.extend(
                changes
                    .into_iter()
                    .zip(places)
                    .filter_map(|(change, place)| {
                        Some(SiteButton {
                            center: free.take(place, Some(frame))?,
                            ..SiteButton::of(site, change, plan.lang)
                        })
                    }),
            );
        }
        all
    }

    /// The width of a button in pixels, with 2 pixels of padding on each side.
    pub fn button_size(&self) -> f32 {
        let plan = &self.plan;
        match plan.width * plan.zoom < 899.5 || plan.height * plan.zoom < 439.5 {
            true => 24.0,
            false => 32.0,
        }
    }
}

impl ButtonPlaces {
    fn of(animation: &Animation) -> Self {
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
    fn take(&mut self, wanted: Point, home: Option<Area>) -> Option<(f32, f32)> {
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
