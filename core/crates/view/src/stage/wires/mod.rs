//! Draws each message as an arrow (a wire) with a label (a tag). The tag is filled while it travels. Afterwards the arrow stays
//! with an outlined tag, so the picture is still readable when paused.
//!
//! That is for the messages that arrive or are lost in the move. A message in flight has a marker
//! on its wire. A lesson's own chapters show only those that matter to them.

mod labels;
mod markers;
mod queues;
pub(crate) mod texts;

use std::rc::Rc;

use self::labels::LabelPlacer;
use self::markers::Marker;
use super::draw::{StageIcon, arrowhead};
use super::facts::scene::Scene;
use super::facts::sends::{DeliveryState, Send};
use super::layout::columns::StageColumns;
use super::layout::geometry::{Area, Coarse, Fine, Point, Route, mix, point, within};
use super::layout::outline::Outline;
use super::layout::plan::{Metrics, StagePlan};
use super::layout::routes::LinkPath;
use super::svg::{Canvas, Label, SvgGroup};
use super::tag::MessageLabel;
use super::timing::{REST, Timing};

/// The arrow for one message, or for several similar ones.
#[derive(Clone, Debug)]
pub(crate) struct Wire {
    pub(crate) send: Send,
    pub(crate) path: LinkPath,
    /// What a screen reader calls the message, however short its label is.
    pub(crate) name: String,
    /// The ids of the messages among which a press on the label chooses, if they can be several.
    pub(crate) marked: Vec<u64>,
    /// Whether this is a marker that travels to its receiver and leaves nothing behind.
    is_passing: bool,
    /// Whether the message was on its way in the picture before.
    resumes: bool,
    /// The distances along the route at which the message starts and stops moving. `times` holds the corresponding times.
    distances: (f32, f32),
    /// How far the label is beside the route at these two places.
    offsets: (Point, Point),
    pub(crate) times: (f32, f32),
    line: Rc<str>,
    /// The SVG for the end of the arrow: an arrowhead, a cross for a lost message, or the dotted rest of the way for one in
    /// flight.
    end: Rc<str>,
    /// The SVG of the label that travels along the arrow, drawn around the origin, and the label's width.
    flying: (Rc<str>, f32),
    resting: Option<Rc<str>>,
    label: Option<Label>,
}

/// What the wires of a move must know of the rest of the picture.
pub(crate) struct Surroundings {
    /// The texts and signs that no label may cover.
    pub(crate) taken: Vec<Area>,
    /// Where each delayed message waited before the move.
    pub(crate) delayed: Vec<(u64, Point)>,
}

/// Lays out the messages of `scene`, each starting where it was in the picture `before`.
pub(crate) fn of(
    (before, scene): (&Scene, &Scene),
    (plan, columns): (&StagePlan, &StageColumns),
    (outline, timing): (&Outline, &Timing),
    Surroundings {
        mut taken,
        mut delayed,
    }: Surroundings,
) -> Vec<Wire> {
    let earlier = match before.flights.iter().any(|it| it.is_shown) {
        true => at_rest(before, (plan, columns), outline, &mut taken.clone()).1,
        false => Vec::new(),
    };
    // A message that a lesson has shown and hidden again goes on from its place too.
    for spot in queues::spots(before, plan, columns, |it| it.was_shown && !it.is_shown) {
        let place = point(spot.x, spot.y);
        let messages = spot.flights.iter().flat_map(|it| &it.messages);
        delayed.extend(messages.map(|it| (it.id, place)));
    }
    let (mut wires, markers) = at_rest(scene, (plan, columns), outline, &mut taken);
    for wire in wires.iter_mut().filter(|it| !it.send.is_earlier) {
        let (send, route) = (&wire.send, wire.path.route);
        let mut lines = before.waiting.iter();
        let line = lines
            .find(|it| it.ids.contains(&send.id))
            .map(|it| it.sends[0].id);
        let waited = |id: u64| delayed.iter().find(|it| it.0 == id);
        let place = match waited(send.id).or_else(|| waited(line?)) {
            Some((_, at)) => Some(place_on(&route, *at)),
            None => earlier
                .iter()
                .find(|it| it.has(send))
                .map(|it| it.place_on(&route)),
        };
        wire.resumes = place.is_some();
        (wire.distances.0, wire.offsets.0) = place.unwrap_or_default();
        if send.course == DeliveryState::Lost {
            wire.end_at_cross(scene, (plan, columns), &taken);
        }
    }
    schedule(&mut wires, timing);
    let lost = wires
        .iter()
        .filter(|it| it.send.course == DeliveryState::Lost);
    let size = plan.metrics.tag * 0.8;
    taken.extend(lost.map(|it| Area::around(it.path.route.at(it.distances.1), size, size)));
    let taken = &mut taken;
    LabelPlacer {
        plan,
        columns,
        outline,
        taken,
    }
    .on_wires(&mut wires, DeliveryState::Lost);
    let is_drawn = |old: &Marker| wires.iter().any(|it| it.send.id == old.send().id);
    let untold = earlier.iter().filter(|it| !is_drawn(it));
    let passing = Vec::from_iter(untold.filter_map(|it| it.passing(scene, plan)));
    let flying = markers.iter().rev();
    let flying = flying.map(|it| it.wire((before, scene), &earlier, (plan, timing)));
    // What is still in flight lies below the arrows.
    flying.chain(passing).chain(wires).collect()
}

/// The arrows of a scene with the labels of those that arrive, and its markers.
fn at_rest<'a>(
    scene: &'a Scene,
    (plan, columns): (&StagePlan, &StageColumns),
    outline: &Outline,
    taken: &mut Vec<Area>,
) -> (Vec<Wire>, Vec<Marker<'a>>) {
    let mut wires: Vec<Wire> = Vec::new();
    // A sentence counts a message at a cut among the lost, but its marker shows it waiting.
    let is_marked = |send: &Send| {
        let shown = scene.flights.iter().filter(|it| it.is_shown);
        shown.flat_map(|it| &it.messages).any(|it| it.id == send.id)
    };
    let ends =
        |it: &&Send| it.course != DeliveryState::UnderWay && !scene.holds_up(it) && !is_marked(it);
    for send in scene.sends.iter().filter(ends) {
        let Some(mut path) = columns.path_of(plan, send) else {
            continue;
        };
        // Two arrows on one wire would not show which label goes which way.
        let is_answer = |it: &Wire| (it.send.to, it.send.from) == (send.from, send.to);
        let step = plan.metrics.tag + 3.0;
        if !scene.draws_all_messages
            && !path.is_arc
            && wires.iter().any(is_answer)
            && path.route.lane - step >= plan.network_top()
        {
            let route = &mut path.route;
            let outward = (route.to.x - route.from.x).signum() * step * 0.4;
            (route.from.x, route.to.x) = (route.from.x - outward, route.to.x + outward);
            (route.lane, path.ceiling) = (route.lane - step, plan.network_top());
        }
        wires.push(Wire::new(send, path, plan, outline));
    }
    let label = |wires: &mut [Wire], taken: &mut Vec<Area>| {
        let mut placer = LabelPlacer {
            plan,
            columns,
            outline,
            taken,
        };
        placer.beside_names(wires);
        placer.on_wires(wires, DeliveryState::Arrives);
    };
    let (unlabelled, fixed) = (wires.clone(), taken.len());
    label(&mut wires, taken);
    let mut markers = markers::placed(scene, (plan, columns), outline, taken);
    // Dots are pressed through a marker, so the labels give way if they leave room for none.
    if !markers.is_empty() && markers.iter().all(Marker::is_dot) {
        taken.truncate(fixed);
        (wires, markers) = (
            unlabelled,
            markers::placed(scene, (plan, columns), outline, taken),
        );
        label(&mut wires, taken);
    }
    (wires, markers)
}

/// How far along `route` a point is, and how far beside it.
fn place_on(route: &Route, at: Point) -> (f32, Point) {
    let (left, right) = (route.from.x.min(route.to.x), route.from.x.max(route.to.x));
    let distance = route.distance_to(within(at.x, left, right));
    let on_route = route.at(distance);
    (distance, point(at.x - on_route.x, at.y - on_route.y))
}

/// The messages of one wave leave together, and those with less of the way left arrive earlier.
fn schedule(wires: &mut [Wire], timing: &Timing) {
    for (phase, (start, flight)) in timing.phases.into_iter().enumerate() {
        let own = wires
            .iter()
            .filter(|it| it.send.phase == phase && !it.send.is_earlier);
        let farthest = own
            .map(|it| it.distances.1 - it.distances.0)
            .fold(1.0, f32::max);
        for wire in wires.iter_mut().filter(|it| it.send.phase == phase) {
            let share = (wire.distances.1 - wire.distances.0) / farthest;
            wire.times = (
                start,
                start + flight * if share > 0.0 { share.max(0.4) } else { 0.0 },
            );
        }
    }
    wires
        .iter_mut()
        .filter(|it| it.send.is_earlier)
        .for_each(Wire::hurry);
}

/// How far a lost message gets.
fn cross_distance(
    (send, scene): (&Send, &Scene),
    path: LinkPath,
    (plan, columns): (&StagePlan, &StageColumns),
    taken: &[Area],
) -> f32 {
    let (m, route) = (&plan.metrics, path.route);
    let crossed = columns
        .gaps
        .iter()
        .filter(|x| (route.from.x - **x) * (route.to.x - **x) < 0.0);
    let at_gap = crossed.map(|x| route.distance_to(*x)).reduce(f32::min);
    let farthest = route.length() - m.lane * 0.55;
    let wanted = match at_gap {
        Some(distance) => return distance,
        None if scene.state.is_cut(send.from, send.to) => route.distance_to(path.cut_point().x),
        // At a leader, many wires are too close to tell which has the cross.
        None if columns.servers.len() > 3 && send.is_between_servers() && !path.is_arc => within(
            route.distance_to(path.stretch.0),
            route.distance_to(path.stretch.1),
            farthest,
        ),
        None => farthest,
    };
    let is_free = |distance: &f32| {
        let cross = Area::around(route.at(*distance), m.tag * 0.7, m.tag * 0.7);
        !taken.iter().any(|it| it.overlaps(cross))
    };
    (0..(wanted / 4.0) as u32)
        .map(|it| wanted - it as f32 * 4.0)
        .find(is_free)
        .unwrap_or(wanted)
}

impl Wire {
    fn new(send: &Send, path: LinkPath, plan: &StagePlan, outline: &Outline) -> Self {
        let (m, route, length) = (&plan.metrics, path.route, path.route.length());
        let tag = MessageLabel::of(send, false, (plan, outline));
        let (mut line, mut end) = (Canvas::default(), Canvas::default());
        let thick = if send.word == "snap" {
            "flow-thick"
        } else {
            ""
        };
        line.write(format_args!(
            r#"<path d="{route}" pathLength="{}" class="flow {thick} {}"/>"#,
            Coarse(length),
            tag.hue
        ));
        arrowhead(&mut end, &route, &format!("fill-hue {}", tag.hue), m);
        let mut wire = Self {
            send: send.clone(),
            path,
            name: tag.text.clone(),
            marked: Vec::new(),
            is_passing: false,
            resumes: false,
            distances: (0.0, length),
            offsets: Default::default(),
            times: (0.0, 0.0),
            line: line.content(),
            end: end.content(),
            flying: Default::default(),
            resting: None,
            label: None,
        };
        wire.fly_as(&tag, m);
        wire
    }

    fn fly_as(&mut self, tag: &MessageLabel, m: &Metrics) {
        let place = Area::around(Point::default(), tag.width(m), m.tag);
        self.flying = (tag.draw(place, true, m), place.width);
    }

    /// A message that was already beyond the place of the loss is lost a little further on.
    fn end_at_cross(
        &mut self,
        scene: &Scene,
        (plan, columns): (&StagePlan, &StageColumns),
        taken: &[Area],
    ) {
        let (tag, route, mut end) = (plan.metrics.tag, self.path.route, Canvas::default());
        let wanted = cross_distance((&self.send, scene), self.path, (plan, columns), taken);
        let start = self.distances.0;
        self.distances.1 = match start < wanted {
            true => wanted,
            false => (start + tag).min(route.length() - tag * 0.5).max(start),
        };
        let tip = route.at(self.distances.1);
        end.circle(tip, tag * 0.42, "fill-paper");
        end.icon(StageIcon::Cross.markup(), tip, tag * 0.72, "hue-loss");
        self.end = end.content();
    }

    /// Skips the animation, so that the wire is in its final state from the start.
    pub(crate) const fn hurry(&mut self) {
        self.times = (-REST, -REST);
    }

    pub(crate) const fn label(&self) -> Option<&Label> {
        self.label.as_ref()
    }

    /// The time at which the wire's animation ends.
    pub(crate) fn end_time(&self) -> f32 {
        self.times.1 + REST
    }

    /// The SVG groups for the wire's line, its end and its tag at time `ms`. They are painted in separate layers.
    pub(crate) fn at(&self, ms: f32, width: f32) -> [Option<SvgGroup>; 3] {
        let (send, (start, stop)) = (&self.send, self.distances);
        let share = if ms >= self.times.1 {
            1.0
        } else {
            within(
                (ms - self.times.0) / (self.times.1 - self.times.0),
                0.0,
                1.0,
            )
        };
        let (distance, is_done) = (mix(start, stop, share), share >= 1.0);
        if is_done && self.is_passing {
            return [None, None, None];
        }
        let group = |part: &str, content: &Rc<str>| SvgGroup {
            key: format!("message{}/{part}", send.id).into(),
            attributes: Vec::new(),
            content: Rc::clone(content),
        };
        let named = |group: SvgGroup| {
            let state = match send.course {
                DeliveryState::Arrives if is_done => "arrived",
                DeliveryState::Lost if is_done => "lost",
                _ => "flies",
            };
            let group = match (self.marked.len(), send.course) {
                (count @ 1.., DeliveryState::UnderWay) => group.with("data-count", count),
                _ => group,
            };
            group
                .with("data-kind", "message")
                .with("data-id", send.id)
                .with("data-name", send.word)
                .with("data-state", state)
        };
        let drawn = if is_done && send.course == DeliveryState::Arrives {
            distance - 5.0
        } else {
            distance
        };
        let line =
            group("line", &self.line).with("stroke-dasharray", format!("{} 9999", Coarse(drawn)));
        let line = line.faded(if distance > 0.0 { 1.0 } else { 0.0 });
        let end = (is_done || send.course == DeliveryState::UnderWay && distance > 0.0)
            .then(|| group("end", &self.end));
        if !is_done {
            let arriving = if send.course == DeliveryState::UnderWay {
                1.0
            } else {
                0.35 + (stop - distance) / within(stop - start, 1.0, 50.0)
            };
            let (route, (from, to), half) = (&self.path.route, self.offsets, self.flying.1 / 2.0);
            let (at, first) = (route.at(distance), route.at(start).x + from.x);
            let x = at.x + mix(from.x, to.x, share);
            let (x, fitting) = if self.resumes {
                // At the picture's edge the label shrinks, because moving it could take it back.
                let x = if route.from.x < route.to.x {
                    x.max(first)
                } else {
                    x.min(first)
                };
                (x, within(x.min(width - x) / half, 0.35, 1.0))
            } else {
                (
                    within(x, half, width - half),
                    within(0.35 + distance / 50.0, 0.0, 1.0),
                )
            };
            let (size, at) = (
                fitting.min(arriving),
                point(x, at.y + mix(from.y, to.y, share)),
            );
            let is_visible = self.resumes || distance > 0.0;
            let tag = group("tag", &self.flying.0).with(
                "transform",
                format!("translate({at}) scale({})", Fine(size)),
            );
            return [
                Some(line),
                end,
                Some(named(tag.faded(if is_visible { 1.0 } else { 0.0 }))),
            ];
        }
        match &self.resting {
            Some(content) => {
                let shown = if send.course == DeliveryState::UnderWay {
                    1.0
                } else {
                    (ms - self.times.1) / REST
                };
                [
                    Some(line),
                    end,
                    Some(named(group("tag", content).faded(shown))),
                ]
            }
            None => [Some(named(line)), end, None],
        }
    }
}
