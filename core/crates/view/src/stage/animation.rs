//! A move in a box, as a function from time to pictures.
//!
//! The marks before and after the move are paired by their keys. Each pair changes when its cause arrives. Whatever only
//! moves or fades keeps its content, so a page has little to redraw in a frame.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::columns::Columns;
use super::draw::Shape;
use super::geometry::{Area, Coarse, Fine, area, mix, point, within};
use super::marks::{self, Entrance, Mark};
use super::plan::Plan;
use super::scene::Scene;
use super::sends::Course;
use super::shot::Shot;
use super::svg::{Group, Label, Picture};
use super::timing::{CHANGE, LOSS, PAN, REST, STAGGER, TIMEOUT, Timing};
use super::wires::{self, Wire};
use crate::Lang;
use zablab_sim::world::End;
use zablab_store::base::{Order, ServerId};

/// One move, laid out.
#[derive(Debug)]
pub struct Animation {
    plan: Plan,
    columns: Columns,
    /// While the columns change their widths, the scene before the move goes from the old ones to the new.
    pan: Vec<Change>,
    changes: Vec<Change>,
    wires: Vec<Wire>,
}

/// A mark with what it looks like at rest.
#[derive(Clone, Debug)]
struct Drawn {
    mark: Mark,
    content: Rc<str>,
    labels: Vec<Label>,
}

/// The way of one mark through a move. Either end may be missing.
#[derive(Debug)]
struct Change {
    from: Option<Drawn>,
    to: Option<Drawn>,
    start: f32,
    length: f32,
    /// A message has brought it, so it comes from this box.
    source: Option<Area>,
}

impl Animation {
    pub(super) fn of(shot: &Shot, size: (f32, f32), lang: Lang) -> Self {
        let (outline, overlay) = (&*shot.outline, &shot.overlay);
        let plan = Plan::new(outline, size, overlay.buttons, lang);
        let columns = Columns::of(&plan, &shot.after, outline);
        let drawn = |columns: &Columns, scene: &Scene| {
            drawn(marks::of(&plan, columns, scene, (outline, overlay)), &plan)
        };
        let (timing, after) = (
            Timing::of(&shot.after, outline),
            drawn(&columns, &shot.after),
        );
        let labels: Vec<Label> = after.iter().flat_map(|it| it.labels.clone()).collect();
        let wires = wires::of(
            &shot.after.sends,
            (&plan, &columns),
            (outline, &timing),
            &labels,
        );
        let mut animation = Self {
            pan: Vec::new(),
            changes: Vec::new(),
            wires,
            plan: plan.clone(),
            columns,
        };
        if shot.is_still() {
            animation.changes = paired(after.clone(), after);
            animation.wires.iter_mut().for_each(Wire::hurry);
            return animation;
        }
        let old = Columns::of(&plan, &shot.before, outline);
        let widened = old.widened_like(&animation.columns);
        let before = drawn(&widened, &shot.before);
        if widened != old {
            animation.pan = paired(drawn(&old, &shot.before), before.clone());
            animation.pan.iter_mut().for_each(|it| it.length = PAN);
        }
        let mut changes = paired(before, after);
        animation.schedule(&mut changes, &shot.after, &timing);
        Self {
            changes,
            ..animation
        }
    }

    /// The time after which it is at rest.
    pub fn duration_ms(&self) -> u32 {
        let changes = self.changes.iter().map(|it| it.start + it.length);
        (changes
            .chain(self.wires.iter().map(Wire::end_time))
            .fold(0.0, f32::max)
            + self.pan_ms()) as u32
    }

    /// The picture so long after the move began.
    pub fn at(&self, ms: u32) -> Picture {
        let mut groups = Vec::new();
        let is_panning = (ms as f32) < self.pan_ms();
        let (changes, time) = if is_panning {
            (&self.pan, ms as f32)
        } else {
            (&self.changes, ms as f32 - self.pan_ms())
        };
        for change in changes {
            change.at(time, is_panning, &self.plan, &mut groups);
        }
        let time = ms as f32 - self.pan_ms();
        let mut wires: Vec<_> = self
            .wires
            .iter()
            .map(|it| it.at(time, self.plan.width))
            .collect();
        for layer in 0..3 {
            groups.extend(wires.iter_mut().filter_map(|it| it[layer].take()));
        }
        Picture {
            view_box: format!(
                "0 0 {} {}",
                Coarse(self.plan.width),
                Coarse(self.plan.height)
            ),
            groups,
        }
    }

    /// The whole picture, in the units of its view box.
    pub const fn area(&self) -> Area {
        area(0.0, 0.0, self.plan.width, self.plan.height)
    }

    /// Every text of the picture at rest.
    pub fn labels(&self) -> Vec<Label> {
        let marks = self
            .changes
            .iter()
            .flat_map(|it| &it.to)
            .flat_map(|it| &it.labels);
        marks
            .chain(self.wires.iter().filter_map(Wire::label))
            .cloned()
            .collect()
    }

    /// The room below each server for its buttons; none unless the overlay asked for some.
    pub fn button_areas(&self) -> Vec<(ServerId, Area)> {
        let (plan, m) = (&self.plan, &self.plan.metrics);
        let columns = self.columns.servers.iter().filter(|_| plan.buttons > 0.0);
        let below =
            |x: f32, width: f32| area(x, plan.disk_bottom + m.rim + 3.0, width, plan.buttons);
        columns
            .map(|it| {
                (
                    it.id,
                    below(it.x, it.width).inset(-(m.gap / 2.0 - 1.0).min(8.0), 0.0),
                )
            })
            .collect()
    }

    fn pan_ms(&self) -> f32 {
        if self.pan.is_empty() { 0.0 } else { PAN }
    }

    /// When the last message reaches an end, or that of one sender.
    fn arrival(&self, to: End, from: Option<ServerId>) -> Option<f32> {
        let arriving = self
            .wires
            .iter()
            .filter(|it| it.send.to == to && it.send.course == Course::Arrives);
        let own = arriving
            .clone()
            .find(|it| Some(it.send.from) == from.map(End::Server));
        own.map(|it| it.times.1)
            .or_else(|| arriving.map(|it| it.times.1).reduce(f32::max))
    }

    fn schedule(&self, changes: &mut [Change], scene: &Scene, timing: &Timing) {
        let mut records: BTreeMap<End, f32> = BTreeMap::new();
        for change in changes.iter_mut().filter(|it| it.differs()) {
            let Some(mark) = change
                .to
                .as_ref()
                .or(change.from.as_ref())
                .map(|it| &it.mark)
            else {
                continue;
            };
            let cause = mark
                .owner
                .and_then(|owner| self.arrival(owner, mark.sender));
            let is_new = change.from.is_none();
            let forces = scene
                .servers()
                .any(|(server, it)| it.forces && mark.owner == Some(End::Server(server.id)));
            // The name of an fsync comes before its effects, and goes before anything else happens.
            let is_name = matches!(mark.shape, Shape::Pill(..)) && (forces || change.to.is_none());
            let cause = cause
                .or(forces.then_some(timing.forced))
                .filter(|_| !is_name);
            let mut start = cause.unwrap_or(if is_new { REST / 2.0 } else { 0.0 });
            start += if change.to.is_some() { mark.delay } else { 0.0 };
            if let (Entrance::Arrives, Some(owner @ End::Server(id)), true) =
                (mark.entrance, mark.owner, is_new)
            {
                let earlier = records.entry(owner).or_default();
                start += *earlier;
                *earlier = (*earlier + STAGGER).min(4.0 * STAGGER);
                let token = self.columns.server(id).filter(|_| cause.is_some());
                change.source = token.map(|it| {
                    Area::around(
                        point(it.middle(), self.plan.memory_top),
                        it.token,
                        mark.area.height.min(24.0),
                    )
                });
            }
            (change.start, change.length) = match mark.entrance {
                _ if change.falls() && forces => (timing.forced - CHANGE, CHANGE),
                _ if change.is_thrown() => (start, LOSS),
                Entrance::Grows if is_new => (start, LOSS),
                Entrance::RunsDown if is_new => (start, TIMEOUT),
                _ => (start, CHANGE),
            };
        }
    }
}

/// Draws the marks, and leaves out optional ones whose words have no room.
fn drawn(marks: Vec<Mark>, plan: &Plan) -> Vec<Drawn> {
    let (mut all, mut optional) = (Vec::new(), Vec::new());
    for mark in marks {
        let canvas = mark.shape.draw(mark.area, mark.level, &plan.metrics);
        let list = if mark.is_optional {
            &mut optional
        } else {
            &mut all
        };
        list.push(Drawn {
            content: canvas.content(),
            labels: canvas.labels,
            mark,
        });
    }
    for it in optional {
        let covers = |own: &Label| {
            all.iter()
                .flat_map(|other: &Drawn| &other.labels)
                .any(|other| other.area.overlaps(own.area))
        };
        if !it.labels.iter().any(covers) {
            all.push(it);
        }
    }
    all
}

/// The changes in the order of painting. None of them has a time yet.
fn paired(before: Vec<Drawn>, after: Vec<Drawn>) -> Vec<Change> {
    let mut before: Vec<Option<Drawn>> = before.into_iter().map(Some).collect();
    let change = |from: Option<Drawn>, to: Option<Drawn>| Change {
        from,
        to,
        start: 0.0,
        length: 0.0,
        source: None,
    };
    let mut changes: Vec<Change> = Vec::new();
    for to in after {
        let from = before
            .iter_mut()
            .find_map(|it| it.take_if(|it| it.mark.key == to.mark.key));
        changes.push(change(from, Some(to)));
    }
    changes.splice(
        0..0,
        before
            .into_iter()
            .flatten()
            .map(|it| change(Some(it), None)),
    );
    changes.order_by_key(|it| it.to.as_ref().or(it.from.as_ref()).map(|it| it.mark.layer));
    changes
}

fn ease_out(share: f32) -> f32 {
    1.0 - (1.0 - share) * (1.0 - share) * (1.0 - share)
}

fn ease_both(share: f32) -> f32 {
    if share < 0.5 {
        2.0 * share * share
    } else {
        1.0 - 2.0 * (1.0 - share) * (1.0 - share)
    }
}

impl Drawn {
    fn group(&self) -> Group {
        let group = Group {
            key: Rc::clone(&self.mark.key),
            attributes: Vec::new(),
            content: Rc::clone(&self.content),
        };
        match &self.mark.data {
            Some((kind, id, "")) => group.with("data-kind", kind).with("data-id", id),
            Some((kind, id, state)) => group
                .with("data-kind", kind)
                .with("data-id", id)
                .with("data-state", state),
            None => group,
        }
    }

    /// The same in another box.
    fn group_in(&self, place: Area, level: f32, plan: &Plan) -> Group {
        let own = self.mark.area;
        let is_congruent =
            (own.width - place.width).abs() < 0.1 && (own.height - place.height).abs() < 0.1;
        match is_congruent && level == self.mark.level {
            true if (own.x, own.y) == (place.x, place.y) => self.group(),
            true => self.group().with(
                "transform",
                format!("translate({})", point(place.x - own.x, place.y - own.y)),
            ),
            false => Group {
                content: self.mark.shape.draw(place, level, &plan.metrics).content(),
                ..self.group()
            },
        }
    }

    /// The same while it gives way to its successor, which has the key and the attributes.
    fn leaving(&self, group: Group) -> Group {
        let mut attributes = group.attributes;
        attributes.retain(|(name, _)| !name.starts_with("data-"));
        Group {
            key: format!("{}/before", self.mark.key).into(),
            attributes,
            content: group.content,
        }
    }
}

impl Change {
    fn differs(&self) -> bool {
        self.from.as_ref().map(|it| &it.content) != self.to.as_ref().map(|it| &it.content)
    }

    fn entries(&self) -> Option<(&super::draw::Entry, &super::draw::Entry)> {
        match (
            &self.from.as_ref()?.mark.shape,
            &self.to.as_ref()?.mark.shape,
        ) {
            (Shape::Entry(from), Shape::Entry(to)) => Some((from, to)),
            _ => None,
        }
    }

    /// Is it a record that an fsync drops into the disk?
    fn falls(&self) -> bool {
        self.entries()
            .is_some_and(|(from, to)| !from.is_durable && to.is_durable && !to.look.is_gone())
    }

    /// Is it a record that is lost?
    fn is_thrown(&self) -> bool {
        self.entries()
            .is_some_and(|(from, to)| !from.look.is_gone() && to.look.is_gone())
    }

    fn at(&self, ms: f32, is_pan: bool, plan: &Plan, groups: &mut Vec<Group>) {
        let share = if ms >= self.start + self.length {
            1.0
        } else {
            (ms - self.start) / self.length.max(1.0)
        };
        let eased = if is_pan {
            ease_both(share)
        } else {
            ease_out(share)
        };
        match (&self.from, &self.to) {
            (_, to) if share >= 1.0 => groups.extend(to.as_ref().map(Drawn::group)),
            (from, _) if share <= 0.0 => groups.extend(from.as_ref().map(Drawn::group)),
            (Some(from), None) => groups.push(from.group().faded(1.0 - share * 1.6)),
            (None, Some(to)) => groups.push(match (to.mark.entrance, self.source) {
                (Entrance::Grows, _) => to.group_in(to.mark.area, eased, plan),
                (Entrance::RunsDown, _) => {
                    to.group_in(to.mark.area, mix(1.0, to.mark.level, share), plan)
                }
                (_, Some(source)) => {
                    let (place, own) = (source.toward(to.mark.area, eased), to.mark.area);
                    let scale = (place.width / own.width).min(1.0);
                    let corner = point(
                        place.center().x - own.center().x * scale,
                        place.center().y - own.center().y * scale,
                    );
                    to.group()
                        .with(
                            "transform",
                            format!("translate({corner}) scale({})", Fine(scale)),
                        )
                        .faded(share * 4.0)
                }
                _ if matches!(to.mark.shape, Shape::Words(_)) => {
                    to.group().faded(share * 2.0 - 1.0)
                }
                _ => to.group().faded(eased),
            }),
            (Some(from), Some(to)) => self.between((from, to), (share, eased), plan, groups),
            (None, None) => {}
        }
    }

    fn between(
        &self,
        (from, to): (&Drawn, &Drawn),
        (share, eased): (f32, f32),
        plan: &Plan,
        groups: &mut Vec<Group>,
    ) {
        let place = from.mark.area.toward(
            to.mark.area,
            if self.falls() { share * share } else { eased },
        );
        let (old, new) = (
            || from.group_in(place, from.mark.level, plan),
            || to.group_in(place, to.mark.level, plan),
        );
        if self.is_thrown() {
            // It is thrown aside and never straight down, because down means to the disk.
            let (own, center) = (from.mark.area, from.mark.area.center());
            let side = if center.x > plan.width * 0.75 {
                -1.0
            } else {
                1.0
            };
            let flies = point(
                center.x + side * eased * (own.width * 0.55).min(100.0),
                center.y + own.height * share * (4.4 * share - 3.6),
            );
            let transform = format!(
                "translate({flies}) rotate({}) scale({}) translate({})",
                Coarse(side * share * 40.0),
                Fine(1.0 - share * 0.6),
                point(-center.x, -center.y)
            );
            groups.push(new().faded(share * 1.5 - 0.3));
            groups.push(
                from.leaving(from.group())
                    .with("transform", transform)
                    .faded(2.2 - share * 2.2),
            );
        } else if from.mark.shape == to.mark.shape {
            groups.push(new());
        } else if self.falls() {
            groups.push(old());
        } else if matches!(to.mark.shape, Shape::Words(_)) {
            groups.push(if share < 0.5 {
                old().faded(1.0 - share * 2.0)
            } else {
                new().faded(share * 2.0 - 1.0)
            });
        } else {
            groups.push(from.leaving(old()).faded(2.0 - share * 2.0));
            groups.push(new().faded(within(share * 1.5, 0.0, 1.0)));
        }
    }
}
