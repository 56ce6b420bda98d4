//! Draws the messages in flight that a move is not about, as small pointed markers.
//!
//! They queue at their sender's end of the link's own stretch, the oldest in front. A queue that is
//! too long becomes one marker with a count, so that no message is left out. Votes wait above their
//! receiver, and a message that a partition holds up waits at the partition.

use std::rc::Rc;

use zablab_sim::world::End;

use super::Wire;
use super::labels::free_place;
use crate::Lang;
use crate::stage::facts::flights::InFlight;
use crate::stage::facts::scene::Scene;
use crate::stage::facts::sends::{DeliveryState, Send};
use crate::stage::layout::columns::StageColumns;
use crate::stage::layout::geometry::{Area, Coarse, Point, Route, point};
use crate::stage::layout::outline::Outline;
use crate::stage::layout::plan::{Metrics, StagePlan};
use crate::stage::layout::routes::LinkPath;
use crate::stage::layout::width::bold;
use crate::stage::svg::{Canvas, Label};
use crate::stage::tag::look;
use crate::stage::timing::{REST, Timing};

/// Markers set out when the move's own messages have arrived. They end within the time that the
/// servers take to change, so they make no move longer.
const FLIGHT_MS: f32 = 700.0;
const BETWEEN: f32 = 2.0;

/// One or more groups of messages that are drawn as one.
pub(super) struct Marker<'a> {
    flights: Vec<&'a InFlight>,
    path: LinkPath,
    area: Area,
    name: String,
    text: String,
}

pub(crate) fn name(flight: &InFlight, outline: &Outline, lang: Lang) -> String {
    let name = flight.send.name.get(lang);
    match flight.count {
        1 => format!("{name} {}", outline.label(&flight.send.about, lang))
            .trim_end()
            .to_owned(),
        count => format!("{name} ×{count}"),
    }
}

/// The markers of a scene, whose places are added to `taken`.
pub(super) fn placed<'a>(
    scene: &'a Scene,
    (plan, columns): (&StagePlan, &StageColumns),
    outline: &Outline,
    taken: &mut Vec<Area>,
) -> Vec<Marker<'a>> {
    let (m, mut markers) = (&plan.metrics, Vec::new());
    let queue_of = |it: &InFlight| {
        (
            it.send.round.is_none().then_some(it.send.from),
            it.send.to,
            it.is_held,
        )
    };
    let mut named = Vec::new();
    let mut rest = Vec::from_iter(scene.flights.iter().flatten());
    while let Some(&first) = rest.first() {
        let queue = Vec::from_iter(rest.extract_if(.., |it| queue_of(it) == queue_of(first)));
        let Some(path) = columns.path_of(plan, &first.send) else {
            continue;
        };
        let (is_vote, Route { from, to, .. }) = (first.send.round.is_some(), path.route);
        let (heading, (a, b)) = ((to.x - from.x).signum(), path.stretch);
        let room = match first.send.to {
            End::Server(id) if is_vote => columns.server(id).map_or(0.0, |it| it.width),
            _ => (a - b).abs(),
        };
        let width = |text: &str| {
            m.tag * if is_vote { 0.36 } else { 0.54 }
                + icon_width(text, is_vote, m)
                + bold(m.small).width(text)
        };
        let length_of = |all: &[(&[&InFlight], String)]| -> f32 {
            all.iter().map(|(_, text)| width(text) + BETWEEN).sum()
        };
        let parts = |size| {
            Vec::from_iter(
                queue
                    .chunks(size)
                    .map(|it| (it, short_text(it, room > m.tag * 2.4))),
            )
        };
        // The rest of the stretch is for the other direction, and for a label.
        let mut drawn = Some(parts(1))
            .filter(|it| length_of(it) <= room * if is_vote { 0.95 } else { 0.6 })
            .unwrap_or_else(|| parts(queue.len()));
        // One message of each kind that sets out is named, so that the icons can be learned.
        let word = first.send.name.get(plan.lang);
        if let [(_, text)] = &mut drawn[..]
            && first.is_new
            && !first.is_held
            && text.is_empty()
            && !is_vote
            && !named.contains(&word)
            && width(word) <= room * 1.1
            && is_alone(&first.send, scene)
        {
            word.clone_into(text);
            named.push(word);
        }
        let length = length_of(&drawn);
        let crossed = columns
            .gaps
            .iter()
            .copied()
            .filter(|x| first.is_held && (from.x - x) * (to.x - x) < 0.0);
        let nearer = |a: f32, b: f32| if (a - b) * heading < 0.0 { a } else { b };
        let gap = crossed.reduce(nearer);
        let mut tail = match gap {
            Some(gap) => gap - heading * (length + m.pad),
            None if is_vote => to.x - heading * length / 2.0,
            None => nearer(a, b),
        };
        for (flights, text) in drawn.into_iter().rev() {
            let (width, height) = (width(&text), m.tag * 0.76);
            let y = if is_vote {
                plan.lane_y(0)
            } else {
                path.rest_y(height)
            };
            let wanted = point(tail + heading * width / 2.0, y);
            let end = if gap.is_some() { wanted.x } else { to.x };
            let on_wire = (from.x.min(end).min(wanted.x), from.x.max(end).max(wanted.x));
            let levels =
                [0.0, -0.5, 0.5, -1.05, 1.05].map(|it| (y + it * height).max(height / 2.0));
            let free = [on_wire, (0.0, plan.width)].into_iter().find_map(|range| {
                let on = |y| free_place(point(wanted.x, y), (width, height), range, plan, taken);
                levels.into_iter().find_map(on)
            });
            let area = free.unwrap_or(Area::around(wanted, width, height));
            tail = area.center().x + heading * (width / 2.0 + BETWEEN);
            taken.push(area);
            let path = columns.path_of(plan, &flights[0].send).unwrap_or(path);
            let [from, to] = [flights[0].send.from, first.send.to].map(|it| scene.name_of(it));
            let what = name(flights[0], outline, plan.lang);
            let name = match count(&flights[1..]) {
                0 => format!("{what}, {from} → {to}"),
                more => format!("{what}, {from} → {to}, +{more}"),
            };
            markers.push(Marker {
                flights: flights.to_vec(),
                path,
                area,
                name,
                text,
            });
        }
    }
    markers
}

/// Whether nothing else arrives or travels on the link of this message.
fn is_alone(send: &Send, scene: &Scene) -> bool {
    let arriving = scene
        .sends
        .iter()
        .filter(|it| it.course == DeliveryState::Arrives);
    let mut all = arriving.chain(scene.flights.iter().flatten().map(|it| &it.send));
    all.all(|it| it.id == send.id || !it.shares_link(send))
}

fn count(flights: &[&InFlight]) -> usize {
    flights.iter().map(|it| it.count).sum()
}

/// The text on a marker that is not named: the candidate of votes, and the number of messages.
fn short_text(flights: &[&InFlight], has_room: bool) -> String {
    let first = flights[0].candidate;
    let candidate = first.filter(|_| has_room && flights.iter().all(|it| it.candidate == first));
    match (candidate, count(flights)) {
        (None, 1) => String::new(),
        (None, count) => format!("×{count}"),
        (Some(it), 1) => it.to_string(),
        (Some(it), count) => format!("{it}×{count}"),
    }
}

/// Votes are many and have little room, so a text takes the place of their icon.
fn icon_width(text: &str, is_vote: bool, m: &Metrics) -> f32 {
    if is_vote && !text.is_empty() {
        0.0
    } else {
        m.tag * 0.56
    }
}

impl Marker<'_> {
    pub(super) fn has(&self, send: &Send) -> bool {
        self.flights.iter().any(|it| {
            (it.send.from, it.send.to, it.send.word) == (send.from, send.to, send.word)
                && (it.send.id..=it.last).contains(&send.id)
        })
    }

    /// How far a message that waits here has come on its route.
    pub(super) fn distance_on(&self, route: &Route) -> f32 {
        match self.flights[0].send.round {
            Some(_) => (route.length() - self.area.width).max(0.0),
            None => route.distance_to(self.area.center().x),
        }
    }

    pub(super) fn wire(
        &self,
        (scene, earlier): (&Scene, &[Self]),
        timing: &Timing,
        plan: &StagePlan,
    ) -> Wire {
        let (m, send, route) = (&plan.metrics, &self.flights[0].send, self.path.route);
        // After a cut, a message is sent again under another id.
        let was_held = |it: &Self| {
            let first = it.flights[0];
            first.is_held
                && (first.send.from, first.send.to) == (send.from, send.to)
                && !self.flights[0].is_held
        };
        let before = earlier.iter().find(|it| it.has(send) || was_held(it));
        let stop = self.distance_on(&route);
        let start = match before {
            Some(it) => it.distance_on(&route),
            // It was drawn in another form, and must not seem to be sent twice.
            None if scene.holds_up(send) || !self.flights[0].is_new => stop,
            None => 0.0,
        };
        let mut line = Canvas::default();
        // A trail for every vote would bury the arrows of the move.
        if send.round.is_none() {
            let (length, hue) = (Coarse(route.length()), look(send.word, send.is_bad_news).0);
            line.write(format_args!(
                r#"<path d="{route}" pathLength="{length}" class="flow flow-thin {hue}"/>"#
            ));
        }
        let Area { width, height, .. } = self.area;
        let label = Label {
            text: self.text.clone(),
            area: self.area,
            size: m.small,
        };
        Wire {
            send: send.clone(),
            path: self.path,
            name: self.name.clone(),
            count: Some(count(&self.flights)),
            distances: (start, stop),
            times: match start == stop {
                true => (-REST, -REST),
                false => (timing.arrived, timing.arrived + FLIGHT_MS),
            },
            line: line.content(),
            end: Rc::default(),
            flying: (
                self.draw(Area::around(Point::default(), width, height), m),
                width,
            ),
            resting: Some((self.draw(self.area, m), label)),
        }
    }

    fn draw(&self, place: Area, m: &Metrics) -> Rc<str> {
        let (send, route, mut c) = (&self.flights[0].send, self.path.route, Canvas::default());
        let is_mixed = self.flights.iter().any(|it| it.send.word != send.word);
        let (hue, icon) = look(if is_mixed { "" } else { send.word }, send.is_bad_news);
        let (class, center) = (format!("pill pill-filled {hue}"), place.center());
        let (heading, mut tip) = ((route.to.x - route.from.x).signum(), place.height * 0.36);
        // Votes come from both sides, so their marker points nowhere.
        if send.round.is_some() {
            tip = 0.0;
            c.rect(place.inset(1.0, 1.0), place.height / 2.0, &class);
        } else {
            let (x, y) = (place.width / 2.0 - 1.0, place.height / 2.0 - 1.0);
            let corners = [
                (-x, 0.0),
                (-x, -y),
                (x - tip, -y),
                (x, 0.0),
                (x - tip, y),
                (-x, y),
                (-x, 0.0),
            ];
            c.line(
                &corners.map(|(x, y)| point(center.x + heading * x, center.y + y)),
                &class,
            );
        }
        let (text, size) = (&self.text, icon_width(&self.text, send.round.is_some(), m));
        let (middle, width) = (center.x - heading * tip * 0.4, bold(m.small).width(text));
        if size > 0.0 {
            c.icon(
                icon.markup(),
                point(middle - width / 2.0, center.y),
                size,
                "hue-paper",
            );
        }
        c.centered(
            point(middle + size / 2.0, center.y),
            text,
            bold(m.small),
            "text-hue hue-paper",
        );
        c.content()
    }
}
