//! Draws each message as an arrow (a wire) with a label (a tag). The tag is filled while it travels. Afterwards the arrow stays
//! with an outlined tag, so the picture is still readable when paused.
//!
//! When the motion has ended, each wire has its own tag if there is room. Otherwise each bundle of similar messages has one tag.

use std::rc::Rc;

use super::draw::{StageIcon, arrowhead};
use super::facts::scene::Scene;
use super::facts::sends::{DeliveryState, Send};
use super::layout::bundles::{bundles, lanes_needed};
use super::layout::columns::StageColumns;
use super::layout::geometry::{Area, Coarse, Fine, Point, Route, mix, point, within};
use super::layout::outline::Outline;
use super::layout::plan::StagePlan;
use super::svg::{Canvas, Label, SvgGroup};
use super::tag::MessageLabel;
use super::timing::{REST, Timing};

/// How far along its arrow a message is drawn while it is still in flight, as a fraction.
const HALFWAY: f32 = 0.5;

/// The arrow for one message, or for several similar ones.
#[derive(Clone, Debug)]
pub(crate) struct Wire {
    pub(crate) send: Send,
    pub(crate) route: Route,
    /// The distances along the route at which the message starts and stops moving. `times` holds the corresponding times.
    distances: (f32, f32),
    pub(crate) times: (f32, f32),
    /// The time at which the arrow's final label starts to fade in. That is when the last message of its bundle (a group of
    /// similar messages) arrives.
    rests_from: f32,
    line: Rc<str>,
    /// The SVG for the end of the arrow: an arrowhead, a cross for a lost message, or the dotted rest of the way for one in
    /// flight.
    end: Rc<str>,
    /// The SVG of the label that travels along the arrow, drawn around the origin, and the label's width.
    flying: (Rc<str>, f32),
    resting: Option<(Rc<str>, Label)>,
}

/// Lays out the arrows of `scene`. `taken` are the texts that the arrows' labels must not cover.
pub(crate) fn of(
    (before, scene): (&Scene, &Scene),
    (plan, columns): (&StagePlan, &StageColumns),
    (outline, timing): (&Outline, &Timing),
    taken: &[Label],
) -> Vec<Wire> {
    let mut wires: Vec<Wire> = Vec::new();
    if plan.lanes == 0 {
        return wires;
    }
    let mut taken: Vec<Area> = taken.iter().map(|it| it.area).collect();
    let order = outline.drawn_in(scene);
    let mut sends = scene.sends.clone();
    sends.retain(|it| !scene.holds_up(it));
    // Delayed messages have the highest lane to themselves.
    let lanes = (plan.lanes - usize::from(!scene.waiting.is_empty())).max(1);
    // Omit the messages left over from an earlier animation if there are too few lanes (horizontal tracks for arrows).
    let has_room = lanes_needed(&sends, &order) <= plan.lanes;
    sends.retain(|it| has_room || !it.is_earlier);
    let bundles = bundles(&sends, &order, lanes);
    let mut members: Vec<std::ops::Range<usize>> = Vec::new();
    for bundle in &bundles {
        let first = wires.len();
        let routed = bundle
            .sends
            .iter()
            .filter_map(|it| Some((*it, columns.route(plan, (it.from, it.to), bundle.lane)?)));
        // Omit a message that is still in flight if its arrow would overlap the arrow of a message that arrives or is lost now.
        let is_taken = |route: &Route| {
            let told = wires
                .iter()
                .filter(|it| it.send.course != DeliveryState::UnderWay);
            told.into_iter()
                .any(|it| it.route.shares_lane(route, plan.metrics.token))
        };
        let routed: Vec<_> = routed
            .filter(|(send, route)| send.course != DeliveryState::UnderWay || !is_taken(route))
            .collect();
        wires.extend(
            routed
                .into_iter()
                .map(|(send, route)| Wire::new(send, route, (plan, columns), outline)),
        );
        members.push(first..wires.len());
    }
    // A message that has waited goes on from its place beside the receiver.
    for wire in wires.iter_mut().filter(|it| before.holds_up(&it.send)) {
        let stop = wire.distances.1;
        wire.distances.0 = (stop - 2.0 * wire.flying.1).max(stop * HALFWAY);
    }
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
    let lost = wires
        .iter()
        .filter(|it| it.send.course == DeliveryState::Lost);
    let size = plan.metrics.tag * 0.8;
    let crosses: Vec<Area> = lost
        .map(|it| Area::around(it.route.at(it.distances.1), size, size))
        .collect();
    taken.extend(crosses);
    for (bundle, members) in bundles.iter().zip(members) {
        name(
            &mut wires[members],
            bundle.is_mixed,
            (plan, outline),
            &mut taken,
        );
    }
    wires
        .iter_mut()
        .filter(|it| it.send.is_earlier)
        .for_each(Wire::hurry);
    // Omit a message that is still in flight if there was no room for its label, since an unlabeled arrow says nothing.
    wires.retain(|it| it.send.course != DeliveryState::UnderWay || it.resting.is_some());
    wires
}

/// Places the final labels for a group of similar messages so that they overlap nothing.
fn name(
    wires: &mut [Wire],
    is_mixed: bool,
    (plan, outline): (&StagePlan, &Outline),
    taken: &mut Vec<Area>,
) {
    let (m, rests_from) = (
        &plan.metrics,
        wires.iter().map(|it| it.times.1).fold(0.0, f32::max),
    );
    wires.iter_mut().for_each(|it| it.rests_from = rests_from);
    let Some(first) = wires.first() else {
        return;
    };
    let ends = |it: &Wire| match it.send.course {
        DeliveryState::Lost => [it.route.from.x, it.route.at(it.distances.1).x],
        _ => [it.route.from.x, it.route.to.x],
    };
    let mut legs: Vec<f32> = Vec::new();
    // Put the label on the part of the arrow that the message has traveled, so that a lost message does not seem to have arrived.
    let some_arrive = wires
        .iter()
        .any(|it| it.send.course == DeliveryState::Arrives);
    let is_lost = !some_arrive && first.send.course == DeliveryState::Lost;
    for x in wires
        .iter()
        .filter(|it| !some_arrive || it.send.course == DeliveryState::Arrives)
        .flat_map(ends)
    {
        if legs.iter().all(|it| (it - x).abs() > m.token) {
            legs.insert(legs.partition_point(|it| *it < x), x);
        }
    }
    let is_under_way = first.send.course == DeliveryState::UnderWay;
    let fans_in = wires.iter().any(|it| it.send.from != first.send.from);
    let is_star = !fans_in || wires.iter().all(|it| it.send.to == first.send.to);
    let need = MessageLabel::of(&first.send, false, (plan, outline)).width(m) + m.lane * 1.2;
    let has_room = is_star
        && wires.iter().all(|it| it.send.course == first.send.course)
        && wires.len() <= 4
        && legs.len() > wires.len()
        && legs.windows(2).all(|it| it[1] - it[0] > need);
    let widest = legs.windows(2).fold((0.0, legs[0]), |best, it| {
        match it[1] - it[0] > best.0 + 1.0 {
            true => (it[1] - it[0], (it[0] + it[1]) / 2.0),
            false => best,
        }
    });
    let for_all = if widest.0 > need * 0.7 {
        widest.1
    } else {
        (legs[0] + legs[legs.len() - 1]) / 2.0
    };
    let tagged = if has_room || is_under_way {
        wires.len()
    } else {
        1
    };
    for (nth, wire) in wires.iter_mut().take(tagged).enumerate() {
        let [from, to] = ends(wire);
        let (own, hub) = if fans_in { (from, to) } else { (to, from) };
        let beside = legs
            .iter()
            .filter(|it| (*it - own) * (hub - own) > 0.0 && (*it - own).abs() > m.token);
        let next = beside.fold(hub, |best, it| {
            if (it - own).abs() < (best - own).abs() {
                *it
            } else {
                best
            }
        });
        let wanted = match () {
            () if is_under_way => wire.route.at(wire.distances.1).x,
            // The middle of a long arrow may be above a server that the message only passes.
            () if has_room && !fans_in && outline.story.is_sandbox() => {
                let reach = need / 2.0 + m.lane;
                own + within((next - own) / 2.0, -reach, reach)
            }
            () if has_room => (own + next) / 2.0,
            () if is_lost && (to - from).abs() < need => {
                to - within(to - from, -1.0, 1.0) * (need - m.lane * 0.3) / 2.0
            }
            // The arrow is shorter than its label, so put the label beside it.
            () if legs.len() == 1 => {
                legs[0] + within(plan.width / 2.0 - legs[0], -1.0, 1.0) * need / 2.0
            }
            () => for_all,
        };
        // The messages of the discovery phase have long names. If the full label would cover a short arrow completely, leave
        // out the message's details.
        let is_long = matches!(wire.send.word, "followerinfo" | "observerinfo" | "ackepoch");
        let hides_wire = is_long && need - m.lane * 0.6 > (to - from).abs();
        for is_short in [is_mixed && !has_room || hides_wire, true] {
            let tag = MessageLabel::of(&wire.send, is_short, (plan, outline));
            let reach = match () {
                () if is_under_way => (to - from).abs() / 2.0,
                () if nth == 0 => plan.width,
                () => m.tag,
            };
            if let Some(place) = free_place(
                point(wanted, wire.route.lane),
                (tag.width(m), reach),
                plan,
                taken,
            ) {
                taken.push(place);
                wire.resting = Some((tag.draw(place, is_under_way, m), tag.label(place, m)));
                break;
            }
        }
    }
}

/// The free area for a label that is nearest to `wanted`, at most `reach` to its left or right.
fn free_place(
    wanted: Point,
    (width, reach): (f32, f32),
    plan: &StagePlan,
    taken: &[Area],
) -> Option<Area> {
    let shifts = (0..=(reach / 3.0) as u32).flat_map(|it| [it as f32 * 3.0, it as f32 * -3.0]);
    let at = |shift: f32| {
        let x = within(
            wanted.x + shift,
            width / 2.0 + 1.0,
            plan.width - width / 2.0 - 1.0,
        );
        Area::around(point(x, wanted.y), width, plan.metrics.tag)
    };
    let is_free = |place: &Area| {
        place.right() <= plan.width && !taken.iter().any(|it| it.overlaps(place.inset(-3.0, 0.0)))
    };
    shifts.map(at).find(is_free)
}

impl Wire {
    fn new(
        send: &Send,
        route: Route,
        (plan, columns): (&StagePlan, &StageColumns),
        outline: &Outline,
    ) -> Self {
        let (m, length) = (&plan.metrics, route.length());
        let start = if send.resumes { length * HALFWAY } else { 0.0 };
        let crossed = columns
            .gaps
            .iter()
            .filter(|x| (route.from.x - **x) * (route.to.x - **x) < 0.0);
        let at_gap = crossed.map(|x| route.distance_to(*x)).reduce(f32::min);
        let stop = match send.course {
            DeliveryState::Arrives => length,
            DeliveryState::UnderWay => length * HALFWAY,
            DeliveryState::Lost => at_gap.unwrap_or(length - m.lane * 0.55),
        };
        let tag = MessageLabel::of(send, false, (plan, outline));
        let (mut line, mut end, tip) = (Canvas::default(), Canvas::default(), route.at(stop));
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
        match send.course {
            DeliveryState::Arrives | DeliveryState::UnderWay => {
                if send.course == DeliveryState::UnderWay {
                    end.path(&route, &format!("flow flow-ahead {}", tag.hue));
                }
                let class = if send.course == DeliveryState::Arrives {
                    "fill-hue"
                } else {
                    "pill"
                };
                arrowhead(&mut end, &route, &format!("{class} {}", tag.hue), m);
            }
            DeliveryState::Lost => {
                end.circle(tip, m.tag * 0.42, "fill-paper");
                end.icon(StageIcon::Cross.markup(), tip, m.tag * 0.72, "hue-loss");
            }
        }
        let width = tag.width(m);
        Self {
            send: send.clone(),
            route,
            distances: (start.min(stop), stop),
            times: (0.0, 0.0),
            rests_from: 0.0,
            line: line.content(),
            end: end.content(),
            flying: (
                tag.draw(Area::around(Point::default(), width, m.tag), true, m),
                width,
            ),
            resting: None,
        }
    }

    /// Skips the animation, so that the wire is in its final state from the start.
    pub(crate) const fn hurry(&mut self) {
        (self.times, self.rests_from) = ((-REST, -REST), -REST);
    }

    pub(crate) fn label(&self) -> Option<&Label> {
        self.resting.as_ref().map(|(_, label)| label)
    }

    /// The time at which the wire's animation ends.
    pub(crate) fn end_time(&self) -> f32 {
        self.rests_from + REST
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
                0.35 + (stop - distance) / 50.0
            };
            let (size, at) = (
                within(0.35 + distance / 50.0, 0.0, 1.0).min(arriving),
                self.route.at(distance),
            );
            let half = self.flying.1 * size / 2.0 + 1.0;
            let at = point(within(at.x, half, width - half), at.y);
            let tag = group("tag", &self.flying.0).with(
                "transform",
                format!("translate({at}) scale({})", Fine(size)),
            );
            return [
                Some(line),
                end,
                Some(named(tag.faded(if distance > 0.0 { 1.0 } else { 0.0 }))),
            ];
        }
        match &self.resting {
            Some((content, _)) => {
                let shown = if send.course == DeliveryState::UnderWay {
                    1.0
                } else {
                    (ms - self.rests_from) / REST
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
