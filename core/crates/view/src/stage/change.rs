//! Animates one mark from its state before a move to its state afterwards: it glides, fades, falls or is thrown away.
//!
//! A mark that only moves or fades keeps its content, so the page has little to redraw per animation frame.

use std::rc::Rc;

use super::draw::{RecordBox, Shape};
use super::layout::geometry::{Area, Coarse, Fine, mix, point, within};
use super::layout::plan::StagePlan;
use super::marks::{Entrance, Layer, Mark};
use super::svg::{Label, SvgGroup};
use super::timing::HANDOVER;
use zablab_store::base::Order;

/// A mark (a drawn element of the picture) with its rendered SVG.
#[derive(Clone, Debug)]
pub(crate) struct RenderedMark {
    pub(crate) mark: Mark,
    content: Rc<str>,
    pub(crate) labels: Vec<Label>,
}

/// How one mark changes during an animation. `from` is `None` if it appears, and `to` if it disappears.
#[derive(Debug)]
pub(crate) struct MarkChange {
    pub(crate) from: Option<RenderedMark>,
    pub(crate) to: Option<RenderedMark>,
    pub(crate) start: f32,
    pub(crate) length: f32,
    /// The area from which a newly appearing element flies in, if a message delivered it or it is read or copied from
    /// another element.
    pub(crate) source: Option<Area>,
}

/// Renders the marks to SVG. An optional mark is dropped if its text would overlap another mark's text.
pub(crate) fn drawn(marks: Vec<Mark>, plan: &StagePlan) -> Vec<RenderedMark> {
    let (mut all, mut optional) = (Vec::new(), Vec::new());
    for mark in marks {
        let mut canvas = mark.shape.draw(mark.area, mark.level, &plan.metrics);
        if mark.is_travelling() {
            canvas.labels.clear();
        }
        let list = if mark.is_optional {
            &mut optional
        } else {
            &mut all
        };
        list.push(RenderedMark {
            content: canvas.content(),
            labels: canvas.labels,
            mark,
        });
    }
    for it in optional {
        let covers = |own: &Label| {
            all.iter()
                .flat_map(|other: &RenderedMark| &other.labels)
                .any(|other| other.area.overlaps(own.area))
        };
        if !it.labels.iter().any(covers) {
            all.push(it);
        }
    }
    all
}

/// Matches each drawn element in `before` with the one in `after` that has the same key. Returns their transitions in painting
/// order, without start times yet.
pub(crate) fn paired(before: Vec<RenderedMark>, after: Vec<RenderedMark>) -> Vec<MarkChange> {
    let mut before: Vec<Option<RenderedMark>> = before
        .into_iter()
        .map(|it| Some(it).filter(|it| !it.mark.is_travelling()))
        .collect();
    let change = |from: Option<RenderedMark>, to: Option<RenderedMark>| MarkChange {
        from,
        to,
        start: 0.0,
        length: 0.0,
        source: None,
    };
    let mut changes: Vec<MarkChange> = Vec::new();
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
    changes.order_by_key(MarkChange::layer);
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

impl RenderedMark {
    fn group(&self) -> SvgGroup {
        let group = SvgGroup {
            key: Rc::clone(&self.mark.key),
            attributes: Vec::from_iter(self.mark.zxids.clone().map(|it| ("data-zxids", it))),
            content: Rc::clone(&self.content),
        };
        let group = match &self.mark.shape {
            Shape::Tag(tag) if let Some(word) = tag.word => group.with("data-name", word),
            _ => group,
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

    /// The SVG group of this mark, drawn at `place` instead of the mark's own area.
    fn group_in(&self, place: Area, level: f32, plan: &StagePlan) -> SvgGroup {
        let own = self.mark.area;
        let is_congruent =
            (own.width - place.width).abs() < 0.1 && (own.height - place.height).abs() < 0.1;
        match is_congruent && level == self.mark.level {
            true if (own.x, own.y) == (place.x, place.y) => self.group(),
            true => self.group().with(
                "transform",
                format!("translate({})", point(place.x - own.x, place.y - own.y)),
            ),
            false => SvgGroup {
                content: self.mark.shape.draw(place, level, &plan.metrics).content(),
                ..self.group()
            },
        }
    }

    /// Turns the group into the half of a cross-fade that fades out. The group that fades in keeps the key and the `data-`
    /// attributes.
    fn leaving(&self, group: SvgGroup) -> SvgGroup {
        let mut attributes = group.attributes;
        attributes.retain(|(name, _)| !name.starts_with("data-"));
        SvgGroup {
            key: format!("{}/before", self.mark.key).into(),
            attributes,
            content: group.content,
        }
    }
}

impl MarkChange {
    pub(crate) fn layer(&self) -> Option<Layer> {
        self.to
            .as_ref()
            .or(self.from.as_ref())
            .map(|it| it.mark.layer)
    }

    pub(crate) fn differs(&self) -> bool {
        self.from.as_ref().map(|it| &it.content) != self.to.as_ref().map(|it| &it.content)
    }

    fn entries(&self) -> Option<(&RecordBox, &RecordBox)> {
        match (
            &self.from.as_ref()?.mark.shape,
            &self.to.as_ref()?.mark.shape,
        ) {
            (Shape::Entry(from), Shape::Entry(to)) => Some((from, to)),
            _ => None,
        }
    }

    /// Whether this change moves a log record from memory down to the disk, because an fsync has made it durable.
    pub(crate) fn falls(&self) -> bool {
        self.entries()
            .is_some_and(|(from, to)| !from.is_durable && to.is_durable && !to.look.is_gone())
    }

    /// Whether the mark is a log record that gets lost in this move. Such a record is animated as being thrown away.
    pub(crate) fn is_thrown(&self) -> bool {
        self.entries()
            .is_some_and(|(from, to)| !from.look.is_gone() && to.look.is_gone())
    }

    pub(crate) fn at(&self, ms: f32, is_pan: bool, plan: &StagePlan, groups: &mut Vec<SvgGroup>) {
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
            (_, Some(to)) if let Entrance::Carried(track, _) = to.mark.entrance => {
                if 0.0 < share && share < 1.0 && !is_pan {
                    let (own, elapsed) = (to.mark.area, ms - self.start);
                    let center = track.at(elapsed / (self.length - HANDOVER));
                    let mut place = Area::around(center, own.width, own.height);
                    place.x = within(place.x, 0.0, plan.width - own.width);
                    groups.push(
                        to.group_in(place, 1.0, plan)
                            .faded(elapsed.min(self.length - elapsed) / HANDOVER),
                    );
                }
            }
            (_, to) if share >= 1.0 => groups.extend(to.as_ref().map(RenderedMark::group)),
            (from, _) if share <= 0.0 => groups.extend(from.as_ref().map(RenderedMark::group)),
            (Some(from), None) => groups.push(from.group().faded(1.0 - share * 1.6)),
            (None, Some(to)) => groups.push(match (to.mark.entrance, self.source) {
                (Entrance::Grows, _) => to.group_in(to.mark.area, eased, plan),
                (Entrance::Travels, _) => to.group_in(to.mark.area, share, plan),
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
        (from, to): (&RenderedMark, &RenderedMark),
        (share, eased): (f32, f32),
        plan: &StagePlan,
        groups: &mut Vec<SvgGroup>,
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
            // A lost record flies sideways, because falling straight down means that it reaches the
            // disk.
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
